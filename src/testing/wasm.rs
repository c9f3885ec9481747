//! What a test needs from its platform, in wasm. It imports from JavaScript, and exports nothing.

use crate::replayed_panics::set_muted;
use crate::runner::{Runner, Test};
use crate::steps::{self, Terms};
use js_sys::{Array, Date, Function, Int32Array, Math, WebAssembly};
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

    #[wasm_bindgen(js_namespace = console, js_name = log)]
    fn log_to_console(text: &str);

    /// The result of `connect` in `node.js`.
    type NodeJs;
    #[wasm_bindgen(method, getter)]
    fn shared(this: &NodeJs) -> Int32Array;
    #[wasm_bindgen(method)]
    fn print(this: &NodeJs, text: &str);
    #[wasm_bindgen(method, catch, js_name = makeFolder)]
    fn make_folder(this: &NodeJs, folder: &str) -> Result<String, js_sys::Error>;
    #[wasm_bindgen(method, catch, js_name = writeFile)]
    fn write_file(this: &NodeJs, path: &str, text: &str) -> Result<(), js_sys::Error>;
    #[wasm_bindgen(method, catch)]
    fn watch(this: &NodeJs, work: &mut dyn FnMut(), timeout_ms: i32) -> Result<bool, JsValue>;
}

const NO_FILES: &str = "a test in wasm writes files only in Node 20.16 or later, and not in a browser";

thread_local! {
    /// `None` in a browser.
    static NODE: Option<NodeJs> = connect_to_node();
    /// The memory that the watchdog's thread shares.
    static SHARED: Option<Int32Array> = NODE.with(|node| node.as_ref().map(NodeJs::shared));
}

/// A snippet of wasm-bindgen would be copied beside every module that links this crate, so this compiles the text instead.
fn connect_to_node() -> Option<NodeJs> {
    js_sys::Reflect::get(&js_sys::global(), &"process".into()).ok().filter(JsValue::is_object)?;
    let source = include_str!("node.js").replace("export function", "function") + "return connect();";
    Function::new_no_args(&source).call0(&JsValue::UNDEFINED).ok().filter(JsValue::is_object).map(JsCast::unchecked_into)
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
pub(crate) fn variable(name: &str) -> Option<String> {
    let value = match name {
        "NETSPLIT_SEED" => option_env!("NETSPLIT_SEED"),
        "NETSPLIT_SEEDS" => option_env!("NETSPLIT_SEEDS"),
        "NETSPLIT_FIRST_SEED" => option_env!("NETSPLIT_FIRST_SEED"),
        "NETSPLIT_TIME_BUDGET" => option_env!("NETSPLIT_TIME_BUDGET"),
        "NETSPLIT_STEP_TIMEOUT" => option_env!("NETSPLIT_STEP_TIMEOUT"),
        "NETSPLIT_FAILURE_FOLDER" => option_env!("NETSPLIT_FAILURE_FOLDER"),
        _ => None,
    };
    value.map(str::to_owned)
}

pub(crate) fn random() -> u64 {
    (Math::random() * js_sys::Number::MAX_SAFE_INTEGER) as u64
}

pub(crate) fn now_us() -> u64 {
    Date::now() as u64 * 1_000
}

/// In a browser, the runner shows the text only for a failed test or with `--nocapture`.
pub(crate) fn print(text: &str) {
    NODE.with(|node| match node {
        Some(node) => node.print(text),
        None => log_to_console(text.trim_end()),
    });
}

pub(crate) fn make_folder(folder: &str) -> Result<String, String> {
    NODE.with(|node| node.as_ref().ok_or(NO_FILES)?.make_folder(folder).map_err(|error| error.message().into()))
}

pub(crate) fn write_file(path: &str, text: &str) -> Result<(), String> {
    NODE.with(|node| node.as_ref().ok_or(NO_FILES)?.write_file(path, text).map_err(|error| error.message().into()))
}

/// Lets the watchdog see the number of the current step.
pub(crate) fn publish_step(number: u32) {
    SHARED.with(|shared| {
        if let Some(shared) = shared {
            shared.set_index(0, number.cast_signed());
        }
    });
}

/// Runs these seeds. In Node, a watchdog interrupts an endless loop. A browser gives a test no way to do that.
#[track_caller]
pub(crate) fn run_watched(runner: &Runner, seeds: &mut dyn Iterator<Item = u64>, test: Test<'_>) {
    let terms = Terms::of(&runner.case);
    let mut work = AssertUnwindSafe(|| {
        for seed in &mut *seeds {
            runner.run_seed(seed, test);
        }
    });
    let timeout_ms = i32::try_from(terms.timeout_us.div_ceil(1_000)).unwrap_or(i32::MAX);
    let has_ended = NODE.with(|node| match node {
        Some(node) => node.watch(&mut move || (*work)(), timeout_ms),
        None => {
            (*work)();
            Ok(true)
        }
    });
    if !has_ended.unwrap_or_else(|thrown| resume(thrown)) {
        set_muted(false);
        panic!("{}", steps::of_this_thread().endless_loop(&terms));
    }
}

/// Paints the cluster diagram at the canvas's size.
pub(crate) fn paint(playback: &Playback, target: &HtmlCanvasElement) -> Tested<()> {
    let options = ViewOptions { width: target.width().into(), height: target.height().into(), ..ViewOptions::default() };
    let scene = playback.scene("cluster", &options).ok_or_else(|| Failure::mistake("This run has no cluster diagram", ""))?;
    let Ok(Some(context)) = target.get_context("2d") else { return Err(Failure::mistake("This canvas has no 2D context", "")) };
    let painted = netsplit_canvas_painter::paint(context.unchecked_ref(), &scene, Theme::default().palette(), 1.0);
    painted.map_err(|thrown| Failure::unmet(format!("Painting failed: {thrown:?}")))
}
