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
use js_sys::{Promise, Uint8Array};
use netsplit_lab::explore::{Dispatcher, Runner};
use netsplit_scenario::OriginKind;
use netsplit_search::{Coordinator, Finding, Query};
use netsplit_shared_views::problem::Problem;
use netsplit_shared_views::sentences::finding_rows;
use netsplit_timeline::Graft;
use netsplit_words::Lang;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The content of a handle, which its promises share; `None` once it is freed.
type Shared<T> = Rc<RefCell<Option<T>>>;

/// A search that a promise works on, on this thread.
struct LocalSearch {
    runner: Runner,
    /// The caller's `AbortSignal`, if any.
    signal: JsValue,
}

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
    /// The origin that a finding inherits.
    origin: OriginKind,
    read: Arguments,
}

#[wasm_bindgen]
impl Exploration {
    /// Searches on this thread, in slices, until the search ends. After the error `aborted`, another call goes on.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Explored>>")]
    pub fn run(&self, #[wasm_bindgen(unchecked_optional_param_type = "JobOptions")] options: JsValue) -> Promise {
        let dispatcher = Rc::clone(&self.dispatcher);
        let read = self.read;
        sliced(self.begin_locally(&options), move |search, spent| {
            if aborted(&search.signal) {
                return Err(read.problem("aborted", "", &[]));
            }
            borrow(&dispatcher, read, |dispatcher| {
                let has_ended = dispatcher.work_with(&mut search.runner, spent);
                if has_ended { Ok(Some(row(&dispatcher.explorer.progress()))) } else { Ok(None) }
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
        answer(self.finding_in(&lang))
    }

    /// Whether there is a finding that `branch` can add to the lab. If its size, rules or settings differ, only `open` shows it.
    #[wasm_bindgen(js_name = isBranch)]
    pub fn is_branch(&self) -> bool {
        let Ok(finding) = self.found() else { return false };
        with(&self.lab, |opened, _| Ok(opened.playback.run().branch_list().could_include(&finding.plan))).unwrap_or(false)
    }

    /// Adds the finding to the lab as a branch, unless the current branch leads to it. The cursor does not move.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Grafted>>")]
    pub fn branch(&self) -> Promise {
        grafting(&self.lab, self.begin_graft())
    }

    /// Opens the finding in a lab of its own, at its last event. That lab has its `link`, `plan` and `scenarioFile`.
    #[wasm_bindgen(unchecked_return_type = "Result<Lab>")]
    pub fn open(&self) -> JsValue {
        answer(self.open_finding().map(JsValue::from))
    }

    /// The bytes from which a worker opens its `Searcher`.
    #[wasm_bindgen(unchecked_return_type = "Result<Uint8Array>")]
    pub fn query(&self) -> JsValue {
        answer(self.with(|dispatcher| Ok(bytes(&dispatcher.query))))
    }

    /// The next task for any worker; null if the search has ended or waits for a report.
    #[wasm_bindgen(js_name = nextTask, unchecked_return_type = "Uint8Array | null")]
    pub fn next_task(&self) -> JsValue {
        match self.with(|dispatcher| Ok(dispatcher.next_task())) {
            Ok(Some(task)) => bytes(&task),
            Ok(None) | Err(_) => JsValue::NULL,
        }
    }

    /// Takes the result of `Searcher.run`. The value says whether the search has ended.
    #[wasm_bindgen(unchecked_return_type = "Result<boolean>")]
    pub fn report(&self, #[wasm_bindgen(unchecked_param_type = "Uint8Array")] report: JsValue) -> JsValue {
        answer(self.accept_report(&report).map(JsValue::from))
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
        let keeps_lesson = !opened.playback.run().is_pair();
        Ok(Exploration {
            dispatcher: Rc::new(RefCell::new(Some(dispatcher))),
            lab: Rc::clone(&lab.opened),
            scenario: if keeps_lesson { opened.built_in_id().map(str::to_owned) } else { None },
            own: if keeps_lesson { opened.own.clone() } else { None },
            origin: opened.playback.run().origin_kind().inherited(),
            read,
        })
    }

    fn with<T>(&self, work: impl FnOnce(&mut Dispatcher) -> Fallible<T>) -> Fallible<T> {
        borrow(&self.dispatcher, self.read, work)
    }

    /// A copy of the search's finding. Fails with `no-finding` if there is none, or if the search has not ended.
    fn found(&self) -> Fallible<Finding> {
        self.with(|dispatcher| match dispatcher.explorer.finding() {
            Some(finding) if dispatcher.explorer.is_over() => Ok(finding.clone()),
            _ => Err(self.read.problem("no-finding", "", &[])),
        })
    }

    /// Prepares a search on this thread, which also takes over the tasks that have no report yet.
    fn begin_locally(&self, options: &JsValue) -> Fallible<LocalSearch> {
        let signal = self.read.signal(options)?;
        self.with(|dispatcher| {
            dispatcher.recall();
            let Some(runner) = Runner::new(&dispatcher.query) else { return Err(bad_data(self.read, "query")) };
            Ok(LocalSearch { runner, signal })
        })
    }

    /// The finding's sentences as a JavaScript value. Without `lang`, they are in the language that the lab had when the search
    /// began.
    fn finding_in(&self, lang: &JsValue) -> Fallible<JsValue> {
        let finding = self.found()?;
        let lang = if is_absent(lang) { self.read.lang } else { self.read.lang(lang, "lang")? };
        Ok(row(&finding_rows(&finding, lang)))
    }

    /// Begins to add the finding to the lab as a branch. Returns the remaining work, which is `None` if the current branch
    /// already leads there, and the finding's event position. Fails with `other-run` if its size, rules or settings differ from
    /// the lab's.
    fn begin_graft(&self) -> Fallible<(Option<Graft>, u64)> {
        let Finding { plan, property, position, moment, .. } = self.found()?;
        with(&self.lab, |opened, read| {
            if !opened.playback.run().branch_list().could_include(&plan) {
                return Err(read.problem("other-run", "", &[]));
            }
            match opened.playback.grafter().begin_finding(&plan.interventions, moment.at_us, property.as_deref()) {
                Ok(graft) => Ok((graft, position)),
                Err(error) => Err(opened.problem(&error)),
            }
        })
    }

    /// A new lab with the finding's plan and the searched run's lesson, played to the finding's last event.
    fn open_finding(&self) -> Fallible<Lab> {
        let finding = self.found()?;
        let lesson = lesson_for(self.read, self.scenario.as_deref(), self.own.as_deref())?;
        let mut opened = OpenLab::open(self.read.lang, finding.plan, lesson, self.own.clone(), self.origin.clone())?;
        opened.playback.seek_event(finding.position);
        opened.playback.work(&mut |_| false);
        Ok(Lab::from(opened))
    }

    /// Passes a worker's report to the search, and returns whether the search has ended.
    fn accept_report(&self, report: &JsValue) -> Fallible<bool> {
        let report = chunk(self.read, report)?;
        self.with(|dispatcher| {
            let is_accepted = dispatcher.report(&report);
            if !is_accepted {
                return Err(bad_data(self.read, "report"));
            }
            Ok(dispatcher.explorer.is_over())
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
        answer(Searcher::for_query(&query).map(JsValue::from))
    }

    /// Does a task from `Exploration.nextTask` in slices, and returns its report. Fails with `busy` until the previous one is done.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Uint8Array>>")]
    pub fn run(&self, #[wasm_bindgen(unchecked_param_type = "Uint8Array")] task: JsValue) -> Promise {
        let runner = Rc::clone(&self.runner);
        sliced(self.begin_task(&task), move |(), spent| {
            let report = borrow(&runner, ENGLISH, |runner| Ok(runner.work(spent)))?;
            Ok(report.map(|report| bytes(&report)))
        })
    }

    /// Frees the searcher's memory. Later calls return the error `freed`.
    pub fn free(&self) {
        free(&self.runner);
    }
}

impl Searcher {
    /// A searcher for the bytes of a query, unless a panic has stopped the module.
    fn for_query(query: &JsValue) -> Fallible<Searcher> {
        if panic::stopped() {
            return Err(ENGLISH.problem("stopped", "", &[]));
        }
        let query = chunk(ENGLISH, query)?;
        let Some(runner) = Runner::new(&query) else { return Err(bad_data(ENGLISH, "query")) };
        Ok(Searcher { runner: Rc::new(RefCell::new(Some(runner))) })
    }

    /// Gives the bytes of a task to the runner, which does only one at a time.
    fn begin_task(&self, task: &JsValue) -> Fallible<()> {
        let task = chunk(ENGLISH, task)?;
        borrow(&self.runner, ENGLISH, |runner| {
            if runner.is_busy() {
                return Err(ENGLISH.problem("busy", "", &[]));
            }
            let is_accepted = runner.begin(&task);
            if is_accepted { Ok(()) } else { Err(bad_data(ENGLISH, "task")) }
        })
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
fn bad_data(read: Arguments, what: &str) -> Problem {
    read.problem("bad-data", what, &[("why", &format!("not a {what} of this search"))])
}
