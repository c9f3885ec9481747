//! The interview questions in JavaScript.

use super::answers::row;
use super::arguments::Arguments;
use netsplit_scenario::interview::groups;
use netsplit_words::Lang;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// Interview questions in groups. Each has a model answer, a follow-up, and a built-in scenario as its experiment.
#[wasm_bindgen(unchecked_return_type = "InterviewGroup[]")]
pub fn interview(#[wasm_bindgen(unchecked_optional_param_type = "Lang")] lang: JsValue) -> JsValue {
    let lang = Arguments { lang: Lang::En }.lang(&lang, "lang").unwrap_or_default();
    row(&groups(lang))
}
