//! The Lab call that minimizes a failure.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab, with};
use super::lab_time::aborted;
use super::promises::promise;
use js_sys::Promise;
use netsplit_lab::failure::{Arriving, FailureRow, ShortestRow};
use netsplit_timeline::Error;
use netsplit_timeline::shrink::Shrinker;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Events between checks of the time budget. It is small because some events take milliseconds.
const SLICE: u64 = 4;

#[wasm_bindgen]
impl Lab {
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
            let shortest = opened.playback.shortener().begin(&id);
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
            *arriving = Some(with_problem(opened, |opened| opened.playback.shortener().begin_branch(best))?);
        } else if spent() {
            return Ok(None);
        }
    }
    let found = arrive(opened, arriving, spent)?;
    Ok(found.map(|found| ShortestRow::new(opened.playback.run(), shortest, found)))
}

/// Creates the branch of a failure.
fn arrive(
    opened: &mut OpenLab,
    arriving: &mut Option<Arriving>,
    spent: &mut dyn FnMut() -> bool,
) -> Fallible<Option<FailureRow>> {
    let Some(arriving) = arriving else { return Ok(None) };
    with_problem(opened, |opened| opened.playback.shortener().arrive(arriving, &mut |_| spent()))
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
