//! Lab calls that return rows: nodes, messages, logs, events, marks, operations, verdicts.

use super::answers::{Fallible, answer, row};
use super::arguments::Arguments;
use super::lab::{Lab, OpenLab, empty_list, with};
use super::promises::promise;
use js_sys::Promise;
use netsplit_base::{Level, NodeId};
use netsplit_json::SAFE_INTEGER_MAX;
use netsplit_lab::board::controls::SystemControls;
use netsplit_lab::call_rows::StepState;
use netsplit_lab::inspect::settings::RunSettings;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::rows::TimeBarRow;
use netsplit_scenario::predicate::Shown;
use netsplit_shared_views::rows;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// All nodes, by number.
    #[wasm_bindgen(unchecked_return_type = "NodeRow[]")]
    pub fn nodes(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().inspector().nodes())
    }

    /// A node as it was just before an event of this branch; null if that has not been played, or there is no such node.
    #[wasm_bindgen(js_name = nodeBefore, unchecked_return_type = "Promise<Result<NodeRow | null>>")]
    pub fn node_before(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] id: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] n: JsValue,
    ) -> Promise {
        let begun = self.with(|opened, read| {
            let id = NodeId(read.whole(&id, "id", u16::MAX.into())? as u16);
            let n = read.whole(&n, "n", SAFE_INTEGER_MAX)?;
            Ok(opened.playback.run().session().log().before(n).map(|before| (id, before)))
        });
        let (id, mut before) = match begun {
            Ok(Some(begun)) => begun,
            Ok(None) => return Promise::resolve(&answer(Ok(JsValue::NULL))),
            Err(problem) => return Promise::resolve(&answer(Err(problem))),
        };
        let opened = Rc::clone(&self.opened);
        promise(move |spent| {
            let worked = with(&opened, |opened, _| Ok(opened.playback.run().inspector().node_before(id, &mut before, spent)));
            worked.transpose().map(|found| answer(found.map(|found| row(&found))))
        })
    }

    /// Messages in flight.
    #[wasm_bindgen(unchecked_return_type = "MessageRow[]")]
    pub fn messages(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().inspector().messages())
    }

    /// The groups of nodes with the same job, such as clients or regions. Every node is in one of them.
    #[wasm_bindgen(unchecked_return_type = "GroupRow[]")]
    pub fn groups(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().inspector().groups())
    }

    /// Links that currently have a fault.
    #[wasm_bindgen(unchecked_return_type = "LinkRow[]")]
    pub fn links(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().inspector().links())
    }

    /// Nodes that are down or paused, traitors, faults in the system's own terms, and cuts, each in a sentence.
    #[wasm_bindgen(unchecked_return_type = "FaultRow[]")]
    pub fn faults(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().inspector().faults())
    }

    /// Entries of a node's log from position `first` to `last`, as far as they exist; at most ten thousand.
    #[wasm_bindgen(unchecked_return_type = "EntryRow[]")]
    pub fn log(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] node: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] first: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] last: JsValue,
    ) -> JsValue {
        self.list(|opened, read| {
            let node = NodeId(read.whole(&node, "node", u16::MAX.into())? as u16);
            let first = read.whole(&first, "first", SAFE_INTEGER_MAX)?;
            let last = read.whole(&last, "last", SAFE_INTEGER_MAX)?;
            Ok(row(&opened.playback.run().inspector().log(node, first, last)))
        })
    }

    /// Events of this branch by index, from `from` to before `to`, as far as they exist; at most ten thousand.
    #[wasm_bindgen(unchecked_return_type = "EventRow[]")]
    pub fn events(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] from: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] to: JsValue,
    ) -> JsValue {
        self.list(|opened, read| {
            let from = read.whole(&from, "from", SAFE_INTEGER_MAX)?;
            let to = read.whole(&to, "to", SAFE_INTEGER_MAX)?;
            Ok(row(&opened.playback.run_mut().events(from..to)))
        })
    }

    /// The event with this id; null if it lies after the cursor, or is no longer in memory.
    #[wasm_bindgen(js_name = eventById, unchecked_return_type = "EventRow | null")]
    pub fn event_by_id(&self, #[wasm_bindgen(unchecked_param_type = "Id")] id: JsValue) -> JsValue {
        self.with(|opened, read| Ok(row(&opened.playback.run().event_log().row_by_id(read.data(&id, "id")?))))
            .unwrap_or(JsValue::NULL)
    }

    /// The outcome of the message with this id; null if it has not been delivered or lost before the cursor.
    #[wasm_bindgen(unchecked_return_type = "Fate | null")]
    pub fn fate(&self, #[wasm_bindgen(unchecked_param_type = "Id")] message: JsValue) -> JsValue {
        let fate = self.with(|opened, read| {
            let message = read.data(&message, "message")?;
            Ok(row(&opened.playback.run().event_log().fate(message)))
        });
        fate.unwrap_or(JsValue::NULL)
    }

    /// Number of events executed on this branch.
    #[wasm_bindgen(js_name = eventCount)]
    pub fn event_count(&self) -> f64 {
        self.with(|opened, _| Ok(opened.playback.run().session().log().event_count() as f64)).unwrap_or_default()
    }

    /// The last events of a level up to the cursor, newest last; at most ten thousand.
    #[wasm_bindgen(js_name = recentEvents, unchecked_return_type = "EventRow[]")]
    pub fn recent_events(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Level")] level: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] most: JsValue,
    ) -> JsValue {
        self.list(|opened, read| {
            let levels = [("story", Level::Story), ("protocol", Level::Protocol), ("everything", Level::Everything)];
            let level = read.choice(&level, "level", &levels)?;
            let most = read.whole(&most, "most", u32::MAX.into())?;
            Ok(row(&opened.playback.run().event_log().recent(level, most as usize)))
        })
    }

    /// The marks of this branch, in order.
    #[wasm_bindgen(unchecked_return_type = "Mark[]")]
    pub fn marks(&self) -> JsValue {
        self.get(empty_list(), |opened| TimeBar::of(opened.playback.run()).marks())
    }

    /// The leaders, lock holders, partitions, commits, faults and violations of this branch.
    #[wasm_bindgen(js_name = timeBar, unchecked_return_type = "TimeBar")]
    pub fn time_bar(&self) -> JsValue {
        self.get(row(&TimeBarRow::default()), |opened| TimeBar::of(opened.playback.run()).row())
    }

    /// The last operations of clients, oldest first; at most ten thousand.
    #[wasm_bindgen(unchecked_return_type = "OperationRow[]")]
    pub fn operations(&self, #[wasm_bindgen(unchecked_param_type = "number")] most: JsValue) -> JsValue {
        self.list(|opened, read| {
            let most = read.whole(&most, "most", u32::MAX.into())?;
            Ok(row(&opened.playback.run().inspector().operations(most as usize)))
        })
    }

    /// Every property, in the current state at the cursor.
    #[wasm_bindgen(unchecked_return_type = "VerdictRow[]")]
    pub fn verdicts(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().checks().verdicts())
    }

    /// The scenario's steps: done or not, and the action that does them in the current state.
    #[wasm_bindgen(unchecked_return_type = "StepState[]")]
    pub fn steps(&self) -> JsValue {
        self.get(empty_list(), |opened| {
            let Some(lesson) = &opened.lesson else { return Vec::new() };
            let run = opened.playback.run().session().whole();
            let cluster = &run.naming();
            let done = opened.playback.run().steps().done();
            let (open, ends) = (done.iter().position(|done| !done), opened.playback.run().steps().ends());
            let step = |(i, done): (usize, bool)| StepState {
                done,
                text: rows::step_text(opened.read().lang, lesson, i),
                until: lesson.steps.get(i).map(|step| Shown { predicate: &step.until, cluster }.to_string()).unwrap_or_default(),
                action: lesson.action(i, run).and_then(Result::ok),
                actions: if open == Some(i) { opened.playback.run().steps().due_actions() } else { Vec::new() },
                due: open == Some(i) && opened.playback.run().steps().due_action().is_some(),
                missed_us: ends[i].filter(|end| !end.met).map(|end| end.at_us),
            };
            done.into_iter().enumerate().map(step).collect()
        })
    }

    /// The scenario's goal was reached, at or before the cursor.
    pub fn goal(&self) -> bool {
        self.with(|opened, _| Ok(opened.playback.run().steps().goal_reached())).unwrap_or_default()
    }

    /// Whether a step or the goal did not come true in time, so that the scenario's explanation does not describe this run.
    pub fn missed(&self) -> bool {
        self.with(|opened, _| Ok(opened.playback.run().steps().ends().iter().flatten().any(|end| !end.met))).unwrap_or_default()
    }

    /// The settings and rules in which this run differs from its scenario or, without one, from free play or the empty cluster.
    #[wasm_bindgen(unchecked_return_type = "Change[]")]
    pub fn changes(&self) -> JsValue {
        self.get(empty_list(), |opened| RunSettings::of(opened.playback.run()).changes())
    }

    /// The pending events. `act({choose: item})` triggers one now.
    #[wasm_bindgen(unchecked_return_type = "EnabledRow[]")]
    pub fn enabled(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().inspector().enabled())
    }

    /// Whether all links hold their messages, so that the user delivers them; null if the run does not offer that. While they do
    /// and the run is paused, `act` also completes the disk writes that follow.
    #[wasm_bindgen(js_name = byHand, unchecked_return_type = "boolean | null")]
    pub fn by_hand(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| SystemControls::of(opened.playback.run()).by_hand())
    }

    /// What a traitor can do to a message, including `truth` and `silent`; null if the system has no traitors.
    #[wasm_bindgen(unchecked_return_type = "Lie[] | null")]
    pub fn lies(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().inspector().lies())
    }

    /// The traitors at the cursor, by node, with their behavior and the messages that convict them.
    #[wasm_bindgen(unchecked_return_type = "Traitor[]")]
    pub fn traitors(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.run().inspector().traitors())
    }

    /// The next draft of a traitor that writes its messages; null if there is none. `act({traitor: {node, act: {tell}}})` sends it.
    #[wasm_bindgen(unchecked_return_type = "Turn | null")]
    pub fn turn(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().inspector().turn())
    }

    /// The words of the run's mode for a term of the page, such as `clients`; null if the usual words apply.
    #[wasm_bindgen(unchecked_return_type = "string | null")]
    pub fn term(&self, #[wasm_bindgen(unchecked_param_type = "string")] term: JsValue) -> JsValue {
        self.get(JsValue::NULL, |opened| opened.playback.run().labels().term(&term.as_string().unwrap_or_default()))
    }

    /// The list that a call returns, or an empty one after an error.
    pub(super) fn list(&self, read: impl FnOnce(&mut OpenLab, Arguments) -> Fallible<JsValue>) -> JsValue {
        self.with(read).unwrap_or_else(|_| empty_list())
    }
}
