//! What a test needs from its platform, in wasm. It imports from JavaScript, and exports nothing.

use js_sys::{Array, WebAssembly};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::palette::Theme;
use netsplit_lab::playback::Playback;
use netsplit_lab::testing::{Failure, Tested};
use std::panic::AssertUnwindSafe;
use wasm_bindgen::prelude::wasm_bindgen;
pub(crate) use wasm_bindgen::throw_val as resume;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlCanvasElement;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = Reflect, js_name = apply)]
    fn call_from_javascript(work: &mut dyn FnMut(), this: &JsValue, arguments: &Array) -> Result<(), JsValue>;
}

/// In wasm a panic does not unwind, but JavaScript can catch the trap that follows it.
pub(crate) fn catch(work: &mut dyn FnMut()) -> Result<(), JsValue> {
    let mut work = AssertUnwindSafe(work);
    call_from_javascript(&mut move || (*work)(), &JsValue::UNDEFINED, &Array::new())
}

/// Lets the simulator catch a node's panic in the same way.
pub(crate) fn catch_with_message(work: &mut dyn FnMut()) -> Result<(), String> {
    catch(work).map_err(|caught| message_of(&caught).unwrap_or_else(|| "The first panic above has the message.".to_owned()))
}

/// The message of an exception from JavaScript. A panic's trap has none, because only the panic hook gets that message.
pub(crate) fn message_of(caught: &JsValue) -> Option<String> {
    if caught.is_instance_of::<WebAssembly::RuntimeError>() { None } else { Some(format!("{caught:?}")) }
}

/// A test in wasm has no environment. So these are read when this crate compiles, which Cargo repeats if they change.
pub(crate) fn seed_variables() -> [Option<String>; 2] {
    [option_env!("NETSPLIT_SEED"), option_env!("NETSPLIT_SEEDS")].map(|value| value.map(str::to_owned))
}

/// Paints the cluster diagram at the canvas's size.
pub(crate) fn paint(playback: &Playback, target: &HtmlCanvasElement) -> Tested<()> {
    let options = ViewOptions { width: target.width().into(), height: target.height().into(), ..ViewOptions::default() };
    let scene = playback.scene("cluster", &options).ok_or_else(|| Failure::mistake("This run has no cluster diagram", ""))?;
    let Ok(Some(context)) = target.get_context("2d") else { return Err(Failure::mistake("This canvas has no 2D context", "")) };
    let painted = netsplit_canvas_painter::paint(context.unchecked_ref(), &scene, Theme::default().palette(), 1.0);
    painted.map_err(|thrown| Failure::unmet(format!("Painting failed: {thrown:?}")))
}
