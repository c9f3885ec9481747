//! The panic report: what the page needs to know before a panic ends the instance.
//!
//! No crate has a wasm start function, because it would replace a user's `main`. The page's glue installs the hook instead.

use super::answers::set;
use js_sys::{Function, Object};
use std::cell::{Cell, RefCell};
use std::panic::PanicHookInfo;
use std::rc::Rc;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};

/// Where a lab has got to, kept outside of it: the lab itself cannot be read while it panics.
#[derive(Default)]
pub(super) struct PanicContext {
    /// Id of the scenario; empty if a plan was opened.
    pub(super) scenario: String,
    /// The seed.
    pub(super) seed: String,
    /// Number of executed events before the cursor.
    pub(super) event: Cell<u64>,
    /// Time of the cursor, microseconds.
    pub(super) at_us: Cell<u64>,
    /// The plan, including the viewer's actions, as a JavaScript object.
    pub(super) plan: RefCell<JsValue>,
}

thread_local! {
    static CURRENT: RefCell<Rc<PanicContext>> = RefCell::default();
    static CALLBACK: RefCell<Option<Function>> = const { RefCell::new(None) };
    static STOPPED: Cell<bool> = const { Cell::new(false) };
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = console, js_name = error)]
    fn console_error(text: &str);
}

/// Makes a panic stop all labs, and report itself to the callback of `onPanic` or to the console.
// It is no start function, because wasm-bindgen would run it instead of the `main` of a program that uses the crate. Such a
// program may also export a `start` of its own, so only our glue gets that name, and calls it (`scripts/site/wasm/glue.mjs`).
#[wasm_bindgen(js_name = netsplitStart)]
pub fn install_hook() {
    std::panic::set_hook(Box::new(last_words));
}

/// Registers `callback({message, scenario, seed, event, at_us, plan})`, which runs before a panicking call throws. Any value
/// other than a function removes the callback.
#[wasm_bindgen(js_name = onPanic)]
pub fn on_panic(#[wasm_bindgen(unchecked_param_type = "((report: PanicReport) => void) | null")] callback: JsValue) {
    install_hook();
    CALLBACK.set(callback.dyn_into().ok());
}

/// Panics on purpose, to test how a page handles it.
#[wasm_bindgen(js_name = panicForTest)]
pub fn panic_for_test() {
    panic!("triggered by panicForTest()");
}

/// Sets the lab that a panic report describes.
pub(super) fn working(panic_context: &Rc<PanicContext>) {
    CURRENT.with_borrow_mut(|current| {
        if !Rc::ptr_eq(current, panic_context) {
            *current = Rc::clone(panic_context);
        }
    });
}

/// True after a panic: nothing in this instance can be relied on.
pub(super) fn stopped() -> bool {
    STOPPED.get()
}

fn last_words(info: &PanicHookInfo<'_>) {
    STOPPED.set(true);
    let message = info.to_string();
    let panic_context =
        CURRENT.try_with(|current| current.try_borrow().map(|panic_context| Rc::clone(&panic_context)).unwrap_or_default());
    let panic_context = panic_context.unwrap_or_default();
    let report = Object::new();
    set(&report, "message", &message.as_str().into());
    set(&report, "scenario", &panic_context.scenario.as_str().into());
    set(&report, "seed", &panic_context.seed.as_str().into());
    set(&report, "event", &(panic_context.event.get() as f64).into());
    set(&report, "at_us", &(panic_context.at_us.get() as f64).into());
    set(&report, "plan", &panic_context.plan.try_borrow().map_or(JsValue::NULL, |plan| plan.clone()));
    let callback = CALLBACK.with(|callback| callback.try_borrow().ok().and_then(|callback| callback.clone()));
    match callback {
        // Whatever it throws: the trap that follows is the error that matters.
        Some(callback) => drop(callback.call1(&JsValue::UNDEFINED, &report)),
        None => console_error(&message),
    }
}
