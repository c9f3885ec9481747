//! Event patterns in JavaScript.

use super::answers::{Fallible, answer, row};
use super::arguments::Arguments;
use js_sys::JsString;
use netsplit_event_patterns::BYTES_MAX;
use netsplit_shared_views::pattern_match::PatternMatch;
use netsplit_words::Lang;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

/// Tests an event against an EventBridge event pattern. Each is a JSON text or a plain object. A refused pattern or event is an error
/// whose `place` is `pattern` or `event`, followed by `.path` for a field or by `:line:column` for invalid JSON.
#[wasm_bindgen(js_name = matchPattern, unchecked_return_type = "Result<PatternMatch>")]
pub fn match_pattern(
    #[wasm_bindgen(unchecked_param_type = "string | object")] pattern: JsValue,
    #[wasm_bindgen(unchecked_param_type = "string | object")] event: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "LabOptions")] options: JsValue,
) -> JsValue {
    let english = Arguments { lang: Lang::En };
    let lang = english.property(&options, "lang", "options").and_then(|lang| english.lang(&lang, "options.lang"));
    answer(lang.and_then(|lang| {
        let read = Arguments { lang };
        Ok(row(&PatternMatch::of_texts(lang, &text(read, &pattern, "pattern")?, &text(read, &event, "event")?)?))
    }))
}

/// A string as it is, and any other value as JSON. A text that is too long is copied only far enough to be refused.
fn text(read: Arguments, value: &JsValue, place: &str) -> Fallible<String> {
    let text = value.dyn_ref::<JsString>().map_or_else(|| read.json(value, place), |text| Ok(text.clone()))?;
    Ok(text.slice(0, BYTES_MAX as u32 + 1).into())
}
