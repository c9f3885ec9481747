//! Lab calls for the algorithm beside the picture.

use super::answers::{answer, row};
use super::arguments::Arguments;
use super::lab::Lab;
use netsplit_lab::algorithm::texts;
use netsplit_words::Lang;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// The texts and sources of a system's algorithm; null if it has none. The site's build writes them to a file.
#[cfg(feature = "tools")]
#[wasm_bindgen(js_name = algorithmTexts, unchecked_return_type = "AlgorithmTexts | null")]
pub fn algorithm_texts(
    #[wasm_bindgen(unchecked_param_type = "string")] system: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "Lang")] lang: JsValue,
) -> JsValue {
    let lang = Arguments { lang: Lang::En }.lang(&lang, "lang").unwrap_or_default();
    row(&system.as_string().and_then(|system| texts::of_system(lang, &system)))
}

/// Gives this module the `texts` of `algorithmTexts`, by their keys.
#[wasm_bindgen(js_name = learnAlgorithm, unchecked_return_type = "Result<null>")]
pub fn learn_algorithm(
    #[wasm_bindgen(unchecked_param_type = "Lang")] lang: JsValue,
    #[wasm_bindgen(unchecked_param_type = "Record<string, string>")] by_key: JsValue,
) -> JsValue {
    let english = Arguments { lang: Lang::En };
    answer(english.lang(&lang, "lang").and_then(|lang| {
        texts::learn(lang, english.data(&by_key, "texts")?);
        Ok(JsValue::NULL)
    }))
}

#[wasm_bindgen]
impl Lab {
    /// Whether the focused run's system has an algorithm.
    #[wasm_bindgen(js_name = hasAlgorithm)]
    pub fn has_algorithm(&self) -> bool {
        self.with(|opened, _| Ok(opened.playback.algorithm().exists())).unwrap_or_default()
    }

    /// The pseudocode of the focused run; null if its system has none, or if the module has not learned its texts.
    #[wasm_bindgen(unchecked_return_type = "AlgorithmRow | null")]
    pub fn algorithm(&self) -> JsValue {
        self.with(|opened, _| Ok(row(&opened.playback.algorithm().lines()))).unwrap_or(JsValue::NULL)
    }

    /// An event before the cursor with the line that has decided it. Each call replays some events, so do not call it in every frame.
    #[wasm_bindgen(unchecked_return_type = "DecisionRow | null")]
    pub fn decision(&self, #[wasm_bindgen(unchecked_param_type = "Followed")] followed: JsValue) -> JsValue {
        let found = self.with(|opened, read| Ok(row(&opened.playback.algorithm().decision(&read.data(&followed, "followed")?))));
        found.unwrap_or(JsValue::NULL)
    }

    /// The id of the line that each of these events lights, or null. It needs no texts.
    #[wasm_bindgen(js_name = linesOf, unchecked_return_type = "(string | null)[]")]
    pub fn lines_of(&self, #[wasm_bindgen(unchecked_param_type = "number[]")] events: JsValue) -> JsValue {
        self.list(|opened, read| Ok(row(&opened.playback.algorithm().lines_of(&read.data::<Vec<u64>>(&events, "events")?))))
    }

    /// The next event that a line decides if the reader does nothing; null if none comes soon. The cue `play-to-event` plays to it.
    #[wasm_bindgen(js_name = nextUse, unchecked_return_type = "UseRow | null")]
    pub fn next_use(&self, #[wasm_bindgen(unchecked_param_type = "string")] line: JsValue) -> JsValue {
        let found = self.with(|opened, read| Ok(row(&opened.playback.algorithm().next_use(&read.text(&line, "line")?))));
        found.unwrap_or(JsValue::NULL)
    }
}
