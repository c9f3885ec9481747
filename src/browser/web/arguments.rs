//! Converts arbitrary JavaScript values to Rust. Nothing here throws, and nothing here touches a lab.

use super::answers::Fallible;
use super::tools::tools;
use js_sys::{ArrayBuffer, JSON, Reflect, Uint8Array};
use netsplit_json::Value;
use netsplit_json::{DecodeError, SAFE_INTEGER_MAX, decode, too_deep};
use netsplit_share::SavedRun;
use netsplit_share::link::Attachments;
use netsplit_share::link::PACKED_MAX;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Plan;
use netsplit_words::Lang;
use serde::de::DeserializeOwned;
use wasm_bindgen::{JsCast, JsValue};

/// The longest JSON text of an argument, in UTF-16 units; a plan with a hundred thousand interventions is shorter.
const LENGTH_MAX: u32 = 1 << 24;
/// The further length that a plan's design may have, because it can hold a recording.
const DESIGN_MAX: u32 = 3 << 24;
/// The deepest nesting of an argument.
const DEPTH_MAX: usize = 64;
/// The longest string argument, in UTF-16 units.
const TEXT_MAX: u32 = 1 << 16;

/// Reads arguments and reports errors in the given language.
#[derive(Clone, Copy)]
pub(super) struct Arguments {
    pub(super) lang: Lang,
}

impl Arguments {
    pub(super) fn problem(self, code: &'static str, place: &str, args: &[(&str, &str)]) -> Problem {
        Problem::new(self.lang, code, place, args)
    }

    /// A whole number from 0 to `max`.
    pub(super) fn whole(self, value: &JsValue, place: &str, max: u64) -> Fallible<u64> {
        let wrong = || self.problem("bad-number", place, &[("min", "0"), ("max", &max.to_string())]);
        let number = value.as_f64().filter(|number| number.fract() == 0.0 && *number >= 0.0).ok_or_else(wrong)?;
        if number <= max.min(SAFE_INTEGER_MAX) as f64 { Ok(number as u64) } else { Err(wrong()) }
    }

    /// A whole number from 0 to `max`, or `default` for undefined and null.
    pub(super) fn whole_or(self, value: &JsValue, place: &str, max: u64, default: u64) -> Fallible<u64> {
        if is_absent(value) { Ok(default) } else { self.whole(value, place, max) }
    }

    /// A seed: a number, a BigInt or digits.
    pub(super) fn seed(self, value: &JsValue, place: &str) -> Fallible<u64> {
        let seed = if value.is_bigint() {
            u64::try_from(value.clone()).ok()
        } else if let Some(digits) = self.text(value, place).ok().filter(|text| text.bytes().all(|byte| byte.is_ascii_digit())) {
            digits.parse().ok()
        } else {
            self.whole(value, place, SAFE_INTEGER_MAX).ok()
        };
        seed.ok_or_else(|| self.problem("bad-number", place, &[("min", "0"), ("max", &u64::MAX.to_string())]))
    }

    /// A string of at most `TEXT_MAX` units.
    pub(super) fn text(self, value: &JsValue, place: &str) -> Fallible<String> {
        match value.dyn_ref::<js_sys::JsString>() {
            Some(text) if text.length() <= TEXT_MAX => Ok(String::from(text)),
            _ => Err(self.problem("bad-text", place, &[("max", &TEXT_MAX.to_string())])),
        }
    }

    /// A `Uint8Array` that is no longer than a packed link.
    pub(super) fn bytes(self, value: &JsValue, place: &str) -> Fallible<Vec<u8>> {
        let wrong = |why: &str| self.problem("bad-data", place, &[("why", why)]);
        let list = ArrayBuffer::is_view(value).then(|| value.dyn_ref::<Uint8Array>()).flatten();
        let list = list.ok_or_else(|| wrong("not a Uint8Array"))?;
        // The `length` property can be overridden; the copy has the true length.
        let length = Reflect::get(list, &"length".into()).ok().and_then(|length| length.as_f64());
        if length.is_none_or(|length| length > PACKED_MAX as f64) {
            return Err(wrong("too long"));
        }
        Ok(Uint8Array::new(list).to_vec())
    }

    /// A string, or `None` for undefined and null.
    pub(super) fn text_or_none(self, value: &JsValue, place: &str) -> Fallible<Option<String>> {
        if is_absent(value) { Ok(None) } else { self.text(value, place).map(Some) }
    }

    /// The value that `choices` lists for a string.
    pub(super) fn choice<T: Copy>(self, value: &JsValue, place: &str, choices: &[(&str, T)]) -> Fallible<T> {
        let word = value.as_string();
        let found = choices.iter().find(|(name, _)| word.as_deref() == Some(*name)).map(|(_, choice)| *choice);
        found.ok_or_else(|| {
            let names: Vec<&str> = choices.iter().map(|(name, _)| *name).collect();
            self.problem("bad-choice", place, &[("choices", &names.join(", "))])
        })
    }

    /// A language by its code; English for undefined and null.
    pub(super) fn lang(self, value: &JsValue, place: &str) -> Fallible<Lang> {
        let all = Lang::ALL.map(|lang| (lang.code(), lang));
        if is_absent(value) { Ok(Lang::En) } else { self.choice(value, place, &all) }
    }

    /// True or false.
    pub(super) fn flag(self, value: &JsValue, place: &str) -> Fallible<bool> {
        value.as_bool().ok_or_else(|| self.problem("bad-choice", place, &[("choices", "true, false")]))
    }

    /// True or false; false for undefined and null.
    pub(super) fn flag_or_not(self, value: &JsValue, place: &str) -> Fallible<bool> {
        if is_absent(value) { Ok(false) } else { self.flag(value, place) }
    }

    /// Any data that has a JSON form.
    pub(super) fn data<T: DeserializeOwned>(self, value: &JsValue, place: &str) -> Fallible<T> {
        self.typed(&self.untyped(value, place)?, place)
    }

    /// The JSON of an argument that has several forms.
    pub(super) fn untyped(self, value: &JsValue, place: &str) -> Fallible<Value> {
        self.copy(value, place, LENGTH_MAX)
    }

    /// Decodes the result of [`untyped`](Arguments::untyped).
    pub(super) fn typed<T: DeserializeOwned>(self, json: &Value, place: &str) -> Fallible<T> {
        decode(json).map_err(|error| self.bad_data(place, &error))
    }

    /// The data in an object's property; `None` if it is undefined or null.
    pub(super) fn optional<T: DeserializeOwned>(self, object: &JsValue, key: &str, place: &str) -> Fallible<Option<T>> {
        let value = self.property(object, key, place)?;
        if is_absent(&value) { Ok(None) } else { self.data(&value, &format!("{place}.{key}")).map(Some) }
    }

    /// An object's keys that have a value and are not among `known`.
    pub(super) fn unknown_keys(self, object: &JsValue, known: &[&str]) -> Vec<String> {
        let Ok(keys) = Reflect::own_keys(object) else { return Vec::new() };
        let mut unknown = Vec::new();
        for key in keys.iter().filter_map(|key| key.as_string()) {
            if !known.contains(&key.as_str()) && self.property(object, &key, "").is_ok_and(|value| !is_absent(&value)) {
                unknown.push(key);
            }
        }
        unknown
    }

    /// The plan that replays a [`SavedRun`], and the texts that accompany it.
    pub(super) fn run(self, value: &JsValue, place: &str) -> Fallible<(Plan, Attachments)> {
        let design = self.property(value, "design", place).unwrap_or_default();
        let further = design.dyn_ref().map_or(0, js_sys::JsString::length).min(DESIGN_MAX);
        let json = self.copy(value, place, LENGTH_MAX + further)?;
        let saved = SavedRun::from_value_by(&json, tools().map(|tools| tools.first_lessons));
        let plan = saved.and_then(SavedRun::today).map_err(|error| self.bad_data(place, &error))?;
        let [lesson, engine] = ["lesson", "engine"].map(|key| json[key].as_str().map(str::to_owned));
        let origin = self.typed(&json["origin"], &format!("{place}.origin"))?;
        Ok((plan, Attachments { lesson, engine, origin }))
    }

    fn bad_data(self, place: &str, error: &DecodeError) -> Problem {
        self.problem("bad-data", &[place, &error.place].concat(), &[("why", &error.why)])
    }

    /// Copies a value into Rust. `JSON.stringify` comes first, because it catches cycles and getters or proxies that throw, and
    /// its text can be bounded. The copy is untyped, so that arguments and links share one decoder for each type.
    fn copy(self, value: &JsValue, place: &str, length_max: u32) -> Fallible<Value> {
        let wrong = |why: &str| self.problem("bad-data", place, &[("why", why)]);
        let json = self.json(value, place)?;
        if json.length() > length_max {
            return Err(wrong("too long"));
        }
        let text = String::from(&json);
        if too_deep(&text, DEPTH_MAX).is_some() {
            return Err(wrong("nested too deeply"));
        }
        JSON::parse(&text).and_then(|copy| Ok(serde_wasm_bindgen::from_value(copy)?)).map_err(|thrown| wrong(&reason(&thrown)))
    }

    /// The JSON text of a value.
    pub(super) fn json(self, value: &JsValue, place: &str) -> Fallible<js_sys::JsString> {
        let wrong = |why: &str| self.problem("bad-data", place, &[("why", why)]);
        let json = JSON::stringify(value).map_err(|thrown| wrong(&reason(&thrown)))?;
        // A value without a JSON form (undefined, a function) gives undefined.
        if json.is_string() { Ok(json) } else { Err(wrong("not plain data")) }
    }

    /// A property of an object; undefined if it has none, or if `value` is undefined or null.
    pub(super) fn property(self, value: &JsValue, key: &str, place: &str) -> Fallible<JsValue> {
        if is_absent(value) {
            return Ok(JsValue::UNDEFINED);
        }
        if !value.is_object() {
            return Err(self.problem("bad-data", place, &[("why", "not an object")]));
        }
        Reflect::get(value, &key.into()).map_err(|thrown| self.problem("bad-data", place, &[("why", &reason(&thrown))]))
    }
}

/// Whether a value is undefined or null.
pub(super) fn is_absent(value: &JsValue) -> bool {
    value.is_undefined() || value.is_null()
}

/// The message of a thrown value, if it has a readable one.
fn reason(thrown: &JsValue) -> String {
    let message = Reflect::get(thrown, &"message".into()).ok().and_then(|message| message.as_string());
    message.or_else(|| thrown.as_string()).unwrap_or_else(|| "not readable".to_owned())
}
