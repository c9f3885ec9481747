//! Lab calls that move an action to another time, and that sweep all its times.

use super::answers::{Fallible, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab, empty_list, with};
use super::lab_exercise::progress_listener;
use super::lab_time::aborted;
use super::promises::sliced;
use js_sys::{Function, Promise};
use netsplit_json::SAFE_INTEGER_MAX;
use netsplit_lab::moves::{MoveOptions, PendingMove, Sweep, SweepOptions};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The greatest value of a sweep's option `samples`.
const SAMPLES_MAX: u64 = 4_096;

/// A sweep that a promise works on.
struct SweepJob {
    sweep: Sweep,
    /// The caller's `AbortSignal`, if any.
    signal: JsValue,
    /// The caller's `onProgress`.
    listener: Option<Function>,
}

/// A move that a promise works on.
struct MoveJob {
    pending: PendingMove,
    /// The caller's `AbortSignal`, if any.
    signal: JsValue,
}

#[wasm_bindgen]
impl Lab {
    /// Your faults, repairs and requests on this branch, with the times to which they can move. The actions of one press share a row.
    #[wasm_bindgen(unchecked_return_type = "Movable[]")]
    pub fn movable(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.moves().movable())
    }

    /// Pauses, and shows the run in which the actions of a `movable` row happen at the allowed time nearest to `at_us`. The cursor
    /// keeps its time unless `until_us` is given. Reads show the previous run until the promise resolves. Each preview replaces the last one. `cancelMove`
    /// ends it, and `moveAction` or any other change of the run keeps it.
    #[wasm_bindgen(js_name = previewMove, unchecked_return_type = "Promise<Result<Moved>>")]
    pub fn preview_move(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number[]")] ids: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] at_us: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "MoveOptions")] options: JsValue,
    ) -> Promise {
        self.move_job(&ids, &at_us, &options, false)
    }

    /// Like `previewMove`, but keeps the run as one new branch. Until you act there, `undo` returns to the branch before it.
    #[wasm_bindgen(js_name = moveAction, unchecked_return_type = "Promise<Result<Moved>>")]
    pub fn move_action(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number[]")] ids: JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] at_us: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "MoveOptions")] options: JsValue,
    ) -> Promise {
        self.move_job(&ids, &at_us, &options, true)
    }

    /// Ends a preview, and restores the branch and the cursor from before it.
    #[wasm_bindgen(js_name = cancelMove)]
    pub fn cancel_move(&self) {
        let _ = self.with(|opened, _| {
            opened.playback.mover().cancel();
            opened.remember_plan();
            Ok(())
        });
    }

    /// How the run ends for each time of the actions of a `movable` row. It samples the times and bisects the borders, so it can
    /// miss a narrow stretch. The lab stays usable and unchanged.
    #[cfg(feature = "tools")]
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Sweep>>")]
    pub fn sweep(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number[]")] ids: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "SweepOptions")] options: JsValue,
    ) -> Promise {
        let begun = self.with(|opened, read| {
            let signal = read.signal(&options)?;
            let listener = progress_listener(read, &options)?;
            let ids = action_ids(read, &ids)?;
            let sweep = opened.playback.sweeper().begin(&ids, sweep_options(read, &options)?)?;
            Ok(SweepJob { sweep, signal, listener })
        });
        let lab = Rc::clone(&self.opened);
        sliced(begun, move |job, spent| job.work(&lab, spent))
    }

    /// Moves the actions `ids` to the time `at_us` and replays the run in slices, so that the page stays responsive. The result
    /// is a new branch if `is_kept`, and otherwise a preview.
    fn move_job(&self, ids: &JsValue, at_us: &JsValue, options: &JsValue, is_kept: bool) -> Promise {
        let begun = self.with(|opened, read| {
            let signal = read.signal(options)?;
            let at_us = read.whole(at_us, "at_us", SAFE_INTEGER_MAX)?;
            let until_us = optional_number(read, options, "until_us", SAFE_INTEGER_MAX)?;
            let limit_us = optional_number(read, options, "limit_us", SAFE_INTEGER_MAX)?;
            let ids = action_ids(read, ids)?;
            let pending = opened.playback.mover().begin(&ids, at_us, MoveOptions { is_kept, until_us, limit_us })?;
            Ok(MoveJob { pending, signal })
        });
        let lab = Rc::clone(&self.opened);
        sliced(begun, move |job, spent| job.work(&lab, spent))
    }
}

impl SweepJob {
    /// Sweeps until the time budget is spent, and tells the listener of new samples. Returns the result once it is complete.
    fn work(&mut self, lab: &RefCell<Option<OpenLab>>, spent: &mut dyn FnMut() -> bool) -> Fallible<Option<JsValue>> {
        let samples_before = self.sweep.samples();
        let is_aborted = aborted(&self.signal);
        let is_done = with(lab, |opened, read| {
            if is_aborted {
                return Err(read.problem("aborted", "", &[]));
            }
            opened.playback.sweeper().work(&mut self.sweep, &mut |_| spent())
        })?;
        if let Some(listener) = &self.listener
            && self.sweep.samples() > samples_before
        {
            // A listener's exception does not end the sweep.
            let _ = listener.call1(&JsValue::UNDEFINED, &row(&self.sweep.row()));
        }
        if is_done { Ok(Some(row(&self.sweep.row()))) } else { Ok(None) }
    }
}

impl MoveJob {
    /// Plays the moved run until the time budget is spent. Returns the result once the lab shows that run.
    fn work(&mut self, lab: &RefCell<Option<OpenLab>>, spent: &mut dyn FnMut() -> bool) -> Fallible<Option<JsValue>> {
        with(lab, |opened, read| {
            if aborted(&self.signal) {
                return Err(read.problem("aborted", "", &[]));
            }
            let Some(moved) = opened.playback.mover().work(&mut self.pending, &mut |_| spent())? else { return Ok(None) };
            opened.remember_plan();
            Ok(Some(row(&moved)))
        })
    }
}

fn action_ids(read: Arguments, ids: &JsValue) -> Fallible<Vec<u32>> {
    read.data(ids, "ids")
}

/// Reads an option that is a whole number up to `max`, unless the caller left it out.
pub(super) fn optional_number(read: Arguments, options: &JsValue, name: &str, max: u64) -> Fallible<Option<u64>> {
    let value = read.property(options, name, "options")?;
    if is_absent(&value) {
        return Ok(None);
    }
    let number = read.whole(&value, &format!("options.{name}"), max)?;
    Ok(Some(number))
}

fn sweep_options(read: Arguments, options: &JsValue) -> Fallible<SweepOptions> {
    let mut sweep = SweepOptions::default();
    sweep.from_us = optional_number(read, options, "from_us", SAFE_INTEGER_MAX)?;
    sweep.to_us = optional_number(read, options, "to_us", SAFE_INTEGER_MAX)?;
    sweep.until_us = optional_number(read, options, "until_us", SAFE_INTEGER_MAX)?;
    sweep.limit_us = optional_number(read, options, "limit_us", SAFE_INTEGER_MAX)?;
    sweep.samples = match optional_number(read, options, "samples", SAMPLES_MAX)? {
        Some(samples) => samples as u32,
        None => SweepOptions::default().samples,
    };
    Ok(sweep)
}
