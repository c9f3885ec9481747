//! The still pictures of the built-in scenarios in JavaScript.

use super::arguments::{Arguments, is_absent};
use netsplit_drawing::palette::Theme;
use netsplit_drawing::svg::to_browser_svg;
use netsplit_lab::pictures::{CARD, Kind, Still, teaser};
use netsplit_scenario::library;
use netsplit_words::Lang;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A built-in scenario's picture as SVG, as `netsplit pictures` writes it: a thumbnail of its key moment, its card's
/// illustration, or its opening moment. Only the card needs no run. An unknown argument gives `undefined`.
#[wasm_bindgen(js_name = scenarioPicture)]
#[allow(unreachable_pub, reason = "wasm-bindgen exports only public functions")]
pub fn scenario_picture(
    #[wasm_bindgen(unchecked_param_type = "string")] id: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "\"thumbnail\" | \"teaser\" | \"opening\"")] kind: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "\"light\" | \"dark\"")] theme: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "Lang")] lang: JsValue,
) -> Option<String> {
    let kind = chosen(&kind, &[("thumbnail", Kind::Thumbnail), ("teaser", Kind::Teaser), ("opening", Kind::Opening)])?;
    let theme = chosen(&theme, &[("light", Theme::Light), ("dark", Theme::Dark)])?;
    let lang = READ.lang(&lang, "lang").ok()?;
    let scenario = library::compiled(&READ.text(&id, "id").ok()?)?.ok()?;
    let scene = match kind {
        Kind::Teaser => teaser(&scenario, lang, CARD),
        _ => Still::of(&scenario, kind).ok()?.scene(kind, lang, CARD),
    };
    Some(to_browser_svg(&scene?, theme.palette()))
}

const READ: Arguments = Arguments { lang: Lang::En };

/// The choice that an argument names, or the first one if the argument is absent.
fn chosen<T: Copy>(value: &JsValue, choices: &[(&str, T)]) -> Option<T> {
    if is_absent(value) { choices.first().map(|(_, first)| *first) } else { READ.choice(value, "", choices).ok() }
}
