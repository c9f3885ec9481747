//! Lab calls that move an action to another time, and that sweep all its times.

use super::answers::{Fallible, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, empty_list, with};
use super::lab_exercise::progress_listener;
use super::lab_time::aborted;
use super::promises::sliced;
use crate::base::json::SAFE_INTEGER_MAX;
use crate::lab::playback::SweepOptions;
use js_sys::Promise;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The greatest value of a sweep's option `samples`.
const SAMPLES_MAX: u64 = 4_096;

#[wasm_bindgen]
impl Lab {
    /// Your faults, repairs and requests on this branch, with the times to which they can move. The actions of one press share a row.
    #[wasm_bindgen(unchecked_return_type = "Movable[]")]
    pub fn movable(&self) -> JsValue {
        self.get(empty_list(), |opened| opened.playback.movable())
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
            opened.playback.cancel_move();
            opened.remember_plan();
            Ok(())
        });
    }

    /// How the run ends for each time of the actions of a `movable` row. It samples the times and bisects the borders, so it can
    /// miss a narrow stretch. The lab stays usable and unchanged.
    #[wasm_bindgen(unchecked_return_type = "Promise<Result<Sweep>>")]
    pub fn sweep(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number[]")] ids: JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "SweepOptions")] options: JsValue,
    ) -> Promise {
        let begun = self.with(|opened, read| {
            let (signal, listener) = (read.signal(&options)?, progress_listener(read, &options)?);
            Ok((opened.playback.sweep_begin(&numbers(read, &ids)?, sweep_options(read, &options)?)?, signal, listener))
        });
        let opened = Rc::clone(&self.opened);
        sliced(begun, move |(sweep, signal, listener), spent| {
            let (known, is_aborted) = (sweep.samples(), aborted(signal));
            let is_done = with(&opened, |opened, read| match is_aborted {
                true => Err(read.problem("aborted", "", &[])),
                false => opened.playback.sweep_work(sweep, &mut |_| spent()),
            })?;
            if let Some(listener) = listener.as_ref().filter(|_| sweep.samples() > known) {
                // A listener's exception does not end the sweep.
                let _ = listener.call1(&JsValue::UNDEFINED, &row(&sweep.row()));
            }
            Ok(is_done.then(|| row(&sweep.row())))
        })
    }

    fn move_job(&self, ids: &JsValue, at_us: &JsValue, options: &JsValue, is_kept: bool) -> Promise {
        let begun = self.with(|opened, read| {
            let (signal, at_us) = (read.signal(options)?, read.whole(at_us, "at_us", SAFE_INTEGER_MAX)?);
            let until_us = option(read, options, "until_us", SAFE_INTEGER_MAX)?;
            let limit_us = option(read, options, "limit_us", SAFE_INTEGER_MAX)?;
            Ok((opened.playback.move_within_begin(&numbers(read, ids)?, at_us, is_kept, until_us, limit_us)?, signal))
        });
        let opened = Rc::clone(&self.opened);
        sliced(begun, move |(pending, signal), spent| {
            with(&opened, |opened, read| {
                if aborted(signal) {
                    return Err(read.problem("aborted", "", &[]));
                }
                let moved = opened.playback.move_work(pending, &mut |_| spent())?;
                Ok(moved.inspect(|_| opened.remember_plan()).map(|moved| row(&moved)))
            })
        })
    }
}

fn numbers(read: Arguments, ids: &JsValue) -> Fallible<Vec<u32>> {
    read.data(ids, "ids")
}

fn option(read: Arguments, options: &JsValue, name: &str, max: u64) -> Fallible<Option<u64>> {
    let value = read.property(options, name, "options")?;
    (!is_absent(&value)).then(|| read.whole(&value, &format!("options.{name}"), max)).transpose()
}

fn sweep_options(read: Arguments, options: &JsValue) -> Fallible<SweepOptions> {
    let number = |name: &str, max: u64| option(read, options, name, max);
    Ok(SweepOptions {
        from_us: number("from_us", SAFE_INTEGER_MAX)?,
        to_us: number("to_us", SAFE_INTEGER_MAX)?,
        until_us: number("until_us", SAFE_INTEGER_MAX)?,
        limit_us: number("limit_us", SAFE_INTEGER_MAX)?,
        samples: number("samples", SAMPLES_MAX)?.map_or(SweepOptions::default().samples, |samples| samples as u32),
    })
}
