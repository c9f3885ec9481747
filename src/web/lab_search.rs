//! Lab calls that search for a failure and minimize one.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab, with};
use super::lab_time::aborted;
use super::promises::promise;
use js_sys::Promise;
use netsplit_base::json::SAFE_INTEGER_MAX;
use netsplit_lab::failure::{Arriving, FailureRow, SearchRow, ShortestRow};
use netsplit_search::{Limits, Outcome, RandomSearch, Shrinker};
use netsplit_timeline::Error;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Events between checks of the time budget. It is small because some events take milliseconds.
const SLICE: u64 = 4;
/// Default number of additional timelines that a call tries.
const RUNS: u64 = 2_000;
/// Default number of additional events that a call executes.
const EVENTS: u64 = 2_000_000;

/// A running search, shared so that the page can poll its progress.
pub(super) type Searching = Rc<RefCell<Option<Box<RandomSearch>>>>;

#[wasm_bindgen]
impl Lab {
    /// Searches timelines that continue from the cursor for one that violates a property, within the limits in the options.
    /// Another search for the same property from the same cursor continues where the last one ended. A failure becomes a new
    /// branch; the cursor does not move. The lab stays usable during the search, and `searched` reports progress.
    ///
    /// @deprecated Use `explore`.
    #[cfg(feature = "tools")]
    #[wasm_bindgen(js_name = searchFailure, unchecked_return_type = "Promise<Result<Searched>>")]
    pub fn search_failure(&self, #[wasm_bindgen(unchecked_optional_param_type = "SearchOptions")] options: JsValue) -> Promise {
        let searching = Rc::clone(&self.searching);
        let begun = self.with(|opened, read| {
            opened.check_can_branch()?;
            let signal = read.signal(&options)?;
            let more = |name: &str, place: &str, default| {
                read.whole_or(&read.property(&options, name, "options")?, place, SAFE_INTEGER_MAX, default)
            };
            let (runs, events) = (more("runs", "options.runs", RUNS)?, more("events", "options.events", EVENTS)?);
            let wanted = wanted_property(opened, read, &options)?;
            let mut slot = searching.try_borrow_mut().map_err(|_| read.problem("busy", "", &[]))?;
            let known = slot.take().filter(|known| known.wanted() == wanted && opened.playback.session().is_at(known));
            let futures = known.unwrap_or_else(|| {
                opened.playback.settle();
                #[allow(deprecated)]
                let futures = opened.playback.random_search();
                Box::new(match wanted {
                    Some(property) => futures.only(property),
                    None => futures,
                })
            });
            let limits = Limits { runs: futures.runs().saturating_add(runs), events: futures.events().saturating_add(events) };
            *slot = Some(futures);
            Ok((limits, signal))
        });
        let (limits, signal) = match begun {
            Ok(begun) => begun,
            Err(problem) => return Promise::resolve(&answer(Err(problem))),
        };
        let opened = Rc::clone(&self.opened);
        let mut arriving = None;
        promise(move |spent| {
            let sliced = with(&opened, |opened, read| {
                let mut slot = searching.try_borrow_mut().map_err(|_| read.problem("busy", "", &[]))?;
                // Another search took its place.
                let Some(futures) = slot.as_mut() else { return Err(read.problem("replaced", "", &[])) };
                search_slice(opened, read, (futures, limits), &mut arriving, aborted(&signal), spent)
            });
            sliced.transpose().map(|searched| answer(searched.map(|searched| row(&searched))))
        })
    }

    /// The progress of the last search; null if there was none.
    #[cfg(feature = "tools")]
    #[wasm_bindgen(unchecked_return_type = "Searched | null")]
    pub fn searched(&self) -> JsValue {
        let futures = self.searching.try_borrow().ok();
        let searched = futures.as_ref().and_then(|slot| slot.as_deref()).map(searched);
        row(&searched)
    }

    /// Minimizes a failure on the current branch: drops each of your actions without which the property is still violated, and no
    /// later. If any action was dropped, the result is a new branch. The cursor does not move.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Shortest>>")]
    pub fn shortest(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] property: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "JobOptions")] options: JsValue,
    ) -> Promise {
        let begun = self.with(|opened, read| {
            let signal = read.signal(&options)?;
            let id = read.text(&property, "property")?;
            #[allow(deprecated)]
            let shortest = opened.playback.shortest(&id);
            let shortest = shortest.ok_or_else(|| read.problem("not-fallen", "property", &[("property", &id)]))?;
            Ok((shortest, signal))
        });
        let (mut shortest, signal) = match begun {
            Ok(begun) => begun,
            Err(problem) => return Promise::resolve(&answer(Err(problem))),
        };
        let opened = Rc::clone(&self.opened);
        let mut arriving = None;
        promise(move |spent| {
            let sliced =
                with(&opened, |opened, read| shortest_slice(opened, read, &mut shortest, &mut arriving, aborted(&signal), spent));
            sliced.transpose().map(|shorter| answer(shorter.map(|shorter| row(&shorter))))
        })
    }
}

fn wanted_property(opened: &OpenLab, read: Arguments, options: &JsValue) -> Fallible<Option<&'static str>> {
    let property = read.property(options, "property", "options")?;
    let choices: Vec<_> = opened.playback.session().systems().properties().into_iter().map(|id| (id, id)).collect();
    (!is_absent(&property)).then(|| read.choice(&property, "options.property", &choices)).transpose()
}

fn searched(futures: &RandomSearch) -> SearchRow {
    SearchRow { runs: futures.runs(), events: futures.events(), tried: futures.tried(), found: None }
}

fn search_slice(
    opened: &mut OpenLab,
    read: Arguments,
    (futures, limits): (&mut RandomSearch, Limits),
    arriving: &mut Option<Arriving>,
    aborted: bool,
    spent: &mut dyn FnMut() -> bool,
) -> Fallible<Option<SearchRow>> {
    if aborted {
        return Err(read.problem("aborted", "", &[]));
    }
    while arriving.is_none() {
        match futures.slice(limits, SLICE) {
            Some(Outcome::Exhausted) => return Ok(Some(searched(futures))),
            Some(Outcome::Failure(failure)) => *arriving = Some(with_problem(opened, |opened| opened.playback.found(failure))?),
            None if spent() => return Ok(None),
            None => {}
        }
    }
    let found = arrive(opened, arriving, spent)?;
    Ok(found.map(|found| SearchRow { found: Some(found), ..searched(futures) }))
}

fn shortest_slice(
    opened: &mut OpenLab,
    read: Arguments,
    shortest: &mut Shrinker,
    arriving: &mut Option<Arriving>,
    aborted: bool,
    spent: &mut dyn FnMut() -> bool,
) -> Fallible<Option<ShortestRow>> {
    if aborted {
        return Err(read.problem("aborted", "", &[]));
    }
    while arriving.is_none() {
        if shortest.slice(SLICE) {
            let best = shortest.best().clone();
            *arriving = Some(with_problem(opened, |opened| opened.playback.shortened(best))?);
        } else if spent() {
            return Ok(None);
        }
    }
    let found = arrive(opened, arriving, spent)?;
    Ok(found.map(|found| opened.playback.shortest_row(shortest, found)))
}

/// Creates the branch of a failure.
fn arrive(
    opened: &mut OpenLab,
    arriving: &mut Option<Arriving>,
    spent: &mut dyn FnMut() -> bool,
) -> Fallible<Option<FailureRow>> {
    let Some(arriving) = arriving else { return Ok(None) };
    with_problem(opened, |opened| opened.playback.arrive(arriving, &mut |_| spent()))
}

fn with_problem<T>(opened: &mut OpenLab, work: impl FnOnce(&mut OpenLab) -> Result<T, Error>) -> Fallible<T> {
    work(opened).map_err(|error| opened.problem(&error))
}

impl Arguments {
    /// The option `signal`. Fails if it is already aborted.
    pub(super) fn signal(self, options: &JsValue) -> Fallible<JsValue> {
        let signal = self.property(options, "signal", "options")?;
        if !is_absent(&signal) && !signal.is_object() {
            return Err(self.problem("bad-data", "options.signal", &[("why", "not an AbortSignal")]));
        }
        if aborted(&signal) { Err(self.problem("aborted", "", &[])) } else { Ok(signal) }
    }
}
