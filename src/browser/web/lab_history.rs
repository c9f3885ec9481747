//! Lab calls for the History view, and the options that it shares with history files.

use super::answers::{Fallible, answer, row};
use super::arguments::{Arguments, is_absent};
use super::lab::{Lab, OpenLab};
use super::lab_drawing::view_options;
use netsplit_drawing::layout::Naming;
use netsplit_judge::Model;
use netsplit_lab::playback::Playback;
use netsplit_shared_views::history::{Position, standings, workload_check};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The option `history` of a picture.
pub(super) struct HistoryLook {
    pub(super) model: Model,
    pub(super) position: Position,
    pub(super) lanes_only: bool,
}

/// The property `model`; linearizability if it is absent.
fn model_of(read: Arguments, options: &JsValue, place: &str) -> Fallible<Model> {
    let name = read.property(options, "model", place)?;
    if is_absent(&name) {
        return Ok(Model::Linearizable);
    }
    read.choice(&name, &format!("{place}.model"), &Model::ALL.map(|model| (model.name(), model)))
}

impl HistoryLook {
    pub(super) fn read(read: Arguments, options: &JsValue) -> Fallible<HistoryLook> {
        const PLACE: &str = "options.history";
        let look = read.property(options, "history", "options")?;
        let index = |key: &str| -> Fallible<Option<u32>> {
            let value = read.property(&look, key, PLACE)?;
            Ok(if is_absent(&value) {
                None
            } else {
                Some(read.whole(&value, &format!("{PLACE}.{key}"), u32::MAX.into())? as u32)
            })
        };
        Ok(HistoryLook {
            model: model_of(read, &look, PLACE)?,
            position: index("from")?.map(Position::From).or(index("up_to")?.map(Position::UpTo)).unwrap_or_default(),
            lanes_only: read.flag_or_not(&read.property(&look, "lanes_only", PLACE)?, "options.history.lanes_only")?,
        })
    }
}

#[wasm_bindgen]
impl Lab {
    /// How the run stands with each consistency model at the cursor, strongest first. Empty if no models judge it.
    #[wasm_bindgen(unchecked_return_type = "StandingRow[]")]
    pub fn standings(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "{ there?: boolean; run?: Which }")] options: JsValue,
    ) -> JsValue {
        self.list(|opened, read| {
            opened.on_branch(read, &options, |lab| row(&standings(lab.run().checks().judged_run(), read.lang)))
        })
    }

    /// The verdict that the History view shows instead of `standings`, in a run of your own nodes; otherwise null.
    #[wasm_bindgen(js_name = historyCheck, unchecked_return_type = "Result<HistoryCheck | null>")]
    pub fn history_check(
        &self,
        #[wasm_bindgen(unchecked_optional_param_type = "{ there?: boolean; run?: Which }")] options: JsValue,
    ) -> JsValue {
        answer(self.with(|opened, read| {
            opened.on_branch(read, &options, |lab| row(&workload_check(lab.run().checks().judged_run(), read.lang)))
        }))
    }

    /// The operations that the History view shows with these options and `lanes_only`.
    #[wasm_bindgen(js_name = historyPage, unchecked_return_type = "Result<HistoryPage>")]
    pub fn history_page(&self, #[wasm_bindgen(unchecked_param_type = "PaintOptions")] options: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let (look, (size, ..)) = (HistoryLook::read(read, &options)?, view_options(read, &options, Naming::None)?);
            opened.on_branch(read, &options, |lab| row(&lab.stage().history(look.model).page(look.position, &size)))
        }))
    }
}

impl OpenLab {
    /// Reads `options.run` on the current branch, or on the compared one if `options.there` is set.
    pub(super) fn on_branch<T>(&mut self, read: Arguments, options: &JsValue, work: impl FnOnce(&Playback) -> T) -> Fallible<T> {
        let run = self.run_in(read, options)?;
        if !read.flag_or_not(&read.property(options, "there", "options")?, "options.there")? {
            return Ok(self.playback.run().with_focus(run, || work(&self.playback)));
        }
        self.playback
            .comparison()
            .on_other(|lab| lab.run().with_focus(run, || work(lab)))
            .ok_or_else(|| read.problem("bad-choice", "options.there", &[("choices", "false")]))
    }
}
