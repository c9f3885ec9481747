//! The Lab's calls for a typed starting point: given logs, or a given diagram.

use super::answers::{answer, row};
use super::lab::Lab;
use netsplit_lab::given::StartingPoint;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
impl Lab {
    /// The form for a starting point, with this run's own as `text`; null if the system has none.
    #[wasm_bindgen(unchecked_return_type = "Given | null")]
    pub fn given(&self) -> JsValue {
        self.get(JsValue::NULL, |opened| StartingPoint::of(opened.playback.run()).form())
    }

    /// A text for `givenPlan` that depends only on the seed: logs that can really occur, or a diagram. Null if the system has none.
    #[wasm_bindgen(js_name = randomGiven, unchecked_return_type = "Result<string | null>")]
    pub fn random_given(&self, #[wasm_bindgen(unchecked_param_type = "number | string")] seed: JsValue) -> JsValue {
        answer(
            self.with(|opened, read| Ok(row(&StartingPoint::of(opened.playback.run()).random_text(read.seed(&seed, "seed")?)))),
        )
    }

    /// The plan of a playground that starts from this text. If one line is at fault, the error's `place` is `text:LINE`.
    #[wasm_bindgen(js_name = givenPlan, unchecked_return_type = "Result<Plan>")]
    pub fn given_plan(&self, #[wasm_bindgen(unchecked_param_type = "string")] text: JsValue) -> JsValue {
        answer(self.with(|opened, read| {
            let plan = StartingPoint::of(opened.playback.run()).plan_from(&read.text(&text, "text")?)?;
            let mut saved = opened.saved(plan);
            // The open run's file describes another starting point.
            saved.lesson = None;
            Ok(row(&saved))
        }))
    }

    /// The answer at the cursor, for an id from `targets`; null without a starting point, or once the run has left it behind.
    #[wasm_bindgen(js_name = givenAnswer, unchecked_return_type = "GivenAnswer | null")]
    pub fn given_answer(&self, #[wasm_bindgen(unchecked_optional_param_type = "string | null")] selected: JsValue) -> JsValue {
        self.get(JsValue::NULL, |opened| StartingPoint::of(opened.playback.run()).answer(selected.as_string().as_deref()))
    }
}
