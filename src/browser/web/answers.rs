//! Converts Rust values to JavaScript: rows, and results that hold a value or an error.

use js_sys::{JSON, Object, Reflect};
use netsplit_drawing::scene::Target;
use netsplit_json::to_json;
use netsplit_shared_views::problem::Problem;
use serde::Serialize;
use wasm_bindgen::JsValue;

/// The result of a call that can fail.
pub(super) type Fallible<T> = Result<T, Problem>;

/// A row or a list of rows. It passes through JSON, which turns integers beyond 2^53 into strings and NaN into null.
pub(super) fn row<T: Serialize + ?Sized>(value: &T) -> JsValue {
    JSON::parse(&to_json(value)).unwrap_or(JsValue::NULL)
}

/// The targets of a picture. They hold no integers, so they are converted directly.
pub(super) fn targets(targets: &[Target]) -> JsValue {
    serde_wasm_bindgen::to_value(targets).unwrap_or(JsValue::NULL)
}

/// `{ok: true, value}` or `{ok: false, error}`.
pub(super) fn answer(result: Fallible<JsValue>) -> JsValue {
    let (ok, key, value) = match &result {
        Ok(value) => (true, "value", value.clone()),
        Err(problem) => (false, "error", serde_wasm_bindgen::to_value(problem).unwrap_or(JsValue::NULL)),
    };
    let object = Object::new();
    set(&object, "ok", &ok.into());
    set(&object, key, &value);
    object.into()
}

/// Sets a property of a plain object, which cannot fail.
pub(super) fn set(object: &Object, key: &str, value: &JsValue) {
    let _ = Reflect::set(object, &key.into(), value);
}
