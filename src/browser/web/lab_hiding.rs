//! Lab calls for *Hide the answers*.

use super::answers::{answer, row};
use super::lab::Lab;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// Leaves only the question in the `questionViews`, or brings the answers back. While they are hidden, a violation gets no
    /// chip, no mark on the time bar and no pause, and a run's summary has no counts. The run and its verdicts stay the same.
    #[wasm_bindgen(js_name = hideAnswers, unchecked_return_type = "Result<null>")]
    pub fn hide_answers(&self, #[wasm_bindgen(unchecked_param_type = "boolean")] on: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            opened.playback.hide_answers(read.flag(&on, "on")?);
            Ok(JsValue::NULL)
        }))
    }

    /// The views of this run that can hide their answers.
    #[wasm_bindgen(js_name = questionViews, unchecked_return_type = "ViewName[]")]
    pub fn question_views(&self) -> JsValue {
        self.list(|opened, _| Ok(row(&opened.playback.stage().question_views())))
    }
}
