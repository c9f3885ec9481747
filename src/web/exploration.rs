//! The handles of the explorer: an `Exploration` coordinates a search, and a `Searcher` does its tasks in a worker.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::foreign::chunk;
use super::lab::{Lab, OpenLab, lesson_for, with};
use super::lab_compare::grafting;
use super::lab_files::OwnLesson;
use super::lab_time::aborted;
use super::panic;
use super::promises::sliced;
use crate::lab::explore::{Dispatcher, Runner};
use crate::search::{Coordinator, Finding, Query};
use crate::view::problem::Problem;
use crate::view::sentences::finding_rows;
use crate::words::Lang;
use js_sys::{Promise, Uint8Array};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The content of a handle, which its promises share; `None` once it is freed.
type Shared<T> = Rc<RefCell<Option<T>>>;

/// A search of the explorer, from `Lab.explore`. `run` carries it out on this thread. To use workers, give each a `Searcher` for
/// the `query`, pass it the bytes from `nextTask`, and return its results to `report`. The finding is the same either way.
#[wasm_bindgen]
pub struct Exploration {
    dispatcher: Shared<Dispatcher>,
    /// The lab whose run is searched.
    lab: Shared<OpenLab>,
    /// The id of the built-in lesson that a finding keeps.
    scenario: Option<String>,
    own: Option<Rc<OwnLesson>>,
    read: Arguments,
}

#[wasm_bindgen]
impl Exploration {
    /// Searches on this thread, in slices, until the search ends. After the error `aborted`, another call goes on.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Explored>>")]
    pub fn run(&self, #[wasm_bindgen(unchecked_optional_param_type = "JobOptions")] options: JsValue) -> Promise {
        let (dispatcher, read) = (Rc::clone(&self.dispatcher), self.read);
        let begun = read.signal(&options).and_then(|signal| {
            self.with(|dispatcher| {
                dispatcher.recall();
                Ok((Runner::new(&dispatcher.query).ok_or_else(|| foreign(read, "query"))?, signal))
            })
        });
        sliced(begun, move |(runner, signal), spent| {
            if aborted(signal) {
                return Err(read.problem("aborted", "", &[]));
            }
            borrow(&dispatcher, read, |dispatcher| {
                Ok(dispatcher.work_with(runner, spent).then(|| row(&dispatcher.explorer.progress())))
            })
        })
    }

    /// What the search has covered so far, and why it has ended; null after `free`.
    #[wasm_bindgen(unchecked_return_type = "Explored")]
    pub fn progress(&self) -> JsValue {
        self.with(|dispatcher| Ok(row(&dispatcher.explorer.progress()))).unwrap_or(JsValue::NULL)
    }

    /// The shrunk finding as numbered sentences. By default they are in the language that the lab had at the start.
    #[wasm_bindgen(unchecked_return_type = "Result<Counterexample>")]
    pub fn finding(&self, #[wasm_bindgen(unchecked_optional_param_type = "Lang")] lang: JsValue) -> JsValue {
        answer(self.found().and_then(|finding| {
            let lang = if is_absent(&lang) { self.read.lang } else { self.read.lang(&lang, "lang")? };
            Ok(row(&finding_rows(&finding, lang)))
        }))
    }

    /// Whether there is a finding that `branch` can add to the lab. If its size, rules or settings differ, only `open` shows it.
    #[wasm_bindgen(js_name = isBranch)]
    pub fn is_branch(&self) -> bool {
        self.found()
            .and_then(|finding| with(&self.lab, |opened, _| Ok(opened.playback.is_branch(&finding.plan))))
            .unwrap_or(false)
    }

    /// Adds the finding to the lab as a branch, unless the current branch leads to it. The cursor does not move.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Grafted>>")]
    pub fn branch(&self) -> Promise {
        let begun = self.found().and_then(|Finding { plan, property, position, moment, .. }| {
            with(&self.lab, |opened, read| {
                if !opened.playback.is_branch(&plan) {
                    return Err(read.problem("other-run", "", &[]));
                }
                let graft = opened.playback.graft_finding(&plan.interventions, moment.at_us, property.as_deref());
                Ok((graft.map_err(|error| opened.problem(&error))?, position))
            })
        });
        grafting(&self.lab, begun)
    }

    /// Opens the finding in a lab of its own, at its last event. That lab has its `link`, `plan` and `scenarioFile`.
    #[wasm_bindgen(unchecked_return_type = "Result<Lab>")]
    pub fn open(&self) -> JsValue {
        answer(self.found().and_then(|finding| {
            let lesson = lesson_for(self.read, self.scenario.as_deref(), self.own.as_deref())?;
            let mut opened = OpenLab::open(self.read.lang, finding.plan, lesson, self.own.clone())?;
            opened.playback.seek_event(finding.position);
            opened.playback.work(&mut |_| false);
            Ok(Lab::from(opened).into())
        }))
    }

    /// The bytes from which a worker opens its `Searcher`.
    #[wasm_bindgen(unchecked_return_type = "Result<Uint8Array>")]
    pub fn query(&self) -> JsValue {
        answer(self.with(|dispatcher| Ok(bytes(&dispatcher.query))))
    }

    /// The next task for any worker; null if the search has ended or waits for a report.
    #[wasm_bindgen(js_name = nextTask, unchecked_return_type = "Uint8Array | null")]
    pub fn next_task(&self) -> JsValue {
        self.with(|dispatcher| Ok(dispatcher.next_task())).ok().flatten().map_or(JsValue::NULL, |task| bytes(&task))
    }

    /// Takes the result of `Searcher.run`. The value says whether the search has ended.
    #[wasm_bindgen(unchecked_return_type = "Result<boolean>")]
    pub fn report(&self, #[wasm_bindgen(unchecked_param_type = "Uint8Array")] report: JsValue) -> JsValue {
        answer(chunk(self.read, &report).and_then(|report| {
            self.with(|dispatcher| match dispatcher.report(&report) {
                true => Ok(dispatcher.explorer.is_over().into()),
                false => Err(foreign(self.read, "report")),
            })
        }))
    }

    /// Makes `nextTask` repeat the tasks that have no report yet. Call it after ending workers.
    pub fn recall(&self) {
        let _ = self.with(|dispatcher| {
            dispatcher.recall();
            Ok(())
        });
    }

    /// Frees the search's memory. Later calls return the error `freed`.
    pub fn free(&self) {
        free(&self.dispatcher);
    }
}

impl Exploration {
    pub(super) fn new(lab: &Lab, opened: &OpenLab, query: &Query) -> Fallible<Exploration> {
        let read = opened.read();
        let dispatcher = Dispatcher::new(query).map_err(|error| Problem::of_plan(read.lang, error))?;
        // The lesson of a pair is about both runs.
        let keeps_lesson = !opened.playback.is_pair();
        Ok(Exploration {
            dispatcher: Rc::new(RefCell::new(Some(dispatcher))),
            lab: Rc::clone(&lab.opened),
            scenario: opened.built_in_id().filter(|_| keeps_lesson).map(str::to_owned),
            own: opened.own.clone().filter(|_| keeps_lesson),
            read,
        })
    }

    fn with<T>(&self, work: impl FnOnce(&mut Dispatcher) -> Fallible<T>) -> Fallible<T> {
        borrow(&self.dispatcher, self.read, work)
    }

    fn found(&self) -> Fallible<Finding> {
        self.with(|Dispatcher { explorer, .. }| {
            let finding = explorer.finding().filter(|_| explorer.is_over());
            finding.cloned().ok_or_else(|| self.read.problem("no-finding", "", &[]))
        })
    }
}

/// Does the tasks of an `Exploration`, one at a time. It needs no lab, so it can live in a worker.
#[wasm_bindgen]
pub struct Searcher {
    runner: Shared<Runner>,
}

const ENGLISH: Arguments = Arguments { lang: Lang::En };

#[wasm_bindgen]
impl Searcher {
    /// Opens a searcher for the bytes from `Exploration.query`.
    #[wasm_bindgen(unchecked_return_type = "Result<Searcher>")]
    pub fn open(#[wasm_bindgen(unchecked_param_type = "Uint8Array")] query: JsValue) -> JsValue {
        if panic::stopped() {
            return answer(Err(ENGLISH.problem("stopped", "", &[])));
        }
        let runner = chunk(ENGLISH, &query).and_then(|query| Runner::new(&query).ok_or_else(|| foreign(ENGLISH, "query")));
        answer(runner.map(|runner| Searcher { runner: Rc::new(RefCell::new(Some(runner))) }.into()))
    }

    /// Does a task from `Exploration.nextTask` in slices, and returns its report. Fails with `busy` until the previous one is done.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Uint8Array>>")]
    pub fn run(&self, #[wasm_bindgen(unchecked_param_type = "Uint8Array")] task: JsValue) -> Promise {
        let runner = Rc::clone(&self.runner);
        let begun = chunk(ENGLISH, &task).and_then(|task| {
            borrow(&runner, ENGLISH, |runner| match runner.is_busy() {
                true => Err(ENGLISH.problem("busy", "", &[])),
                false => runner.begin(&task).then_some(()).ok_or_else(|| foreign(ENGLISH, "task")),
            })
        });
        sliced(begun, move |(), spent| borrow(&runner, ENGLISH, |runner| Ok(runner.work(spent).map(|report| bytes(&report)))))
    }

    /// Frees the searcher's memory. Later calls return the error `freed`.
    pub fn free(&self) {
        free(&self.runner);
    }
}

/// Works on a handle's content, unless it was freed, has stopped, or is at work right now.
fn borrow<S, T>(shared: &Shared<S>, read: Arguments, work: impl FnOnce(&mut S) -> Fallible<T>) -> Fallible<T> {
    if panic::stopped() {
        return Err(read.problem("stopped", "", &[]));
    }
    let mut content = shared.try_borrow_mut().map_err(|_| read.problem("busy", "", &[]))?;
    work(content.as_mut().ok_or_else(|| read.problem("freed", "", &[]))?)
}

fn free<T>(shared: &Shared<T>) {
    if let Ok(mut content) = shared.try_borrow_mut() {
        *content = None;
    }
}

fn bytes(bytes: &[u8]) -> JsValue {
    Uint8Array::from(bytes).into()
}

/// The error for bytes that are damaged, or belong to another search.
fn foreign(read: Arguments, what: &str) -> Problem {
    read.problem("bad-data", what, &[("why", &format!("not a {what} of this search"))])
}
