//! Binds an engine that is written in JavaScript to [`Engine`].

use js_sys::{Function, Reflect};
use netsplit_contract::program::{self, Engine, Program};
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

/// The answer of a program that threw, or returned no text.
const NO_ANSWER: &str = r#"{"error":{"kind":"thrown","message":"InternalError: the engine stopped"}}"#;

/// Sets the engine that executes the code of runs opened from now on. Any value other than an object removes it. In the npm
/// package, `loadEngine` calls this.
#[wasm_bindgen(js_name = setEngine)]
pub fn set_engine(#[wasm_bindgen(unchecked_param_type = "Engine | null")] engine: JsValue) {
    program::set_engine(if engine.is_object() { Some(Rc::new(JsEngine(engine))) } else { None });
}

struct JsEngine(JsValue);

impl Engine for JsEngine {
    fn accepts(&self, code: &str) -> bool {
        call(&self.0, "accepts", code).as_bool() == Some(true)
    }

    fn start(&self, code: &str) -> Box<dyn Program> {
        start_program(&self.0, code)
    }

    fn version(&self) -> String {
        member(&self.0, "version").as_string().unwrap_or_default()
    }
}

/// A new program from the method `start` of an engine or a file.
pub(super) fn start_program(owner: &JsValue, code: &str) -> Box<dyn Program> {
    Box::new(JsProgram(call(owner, "start", code)))
}

struct JsProgram(JsValue);

impl Program for JsProgram {
    fn answer(&mut self, input: &str) -> String {
        call(&self.0, "answer", input).as_string().unwrap_or_else(|| NO_ANSWER.to_owned())
    }
}

impl Drop for JsProgram {
    fn drop(&mut self) {
        call(&self.0, "free", "");
    }
}

pub(super) fn member(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

/// The result of a method; `undefined` if the method is missing or throws.
pub(super) fn call(object: &JsValue, method: &str, argument: &str) -> JsValue {
    member(object, method).unchecked_ref::<Function>().call1(object, &argument.into()).unwrap_or_default()
}
