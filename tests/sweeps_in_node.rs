//! What a test in wasm gets from Node: a watchdog, and files.
#![cfg(target_arch = "wasm32")]

use netsplit_program::echo::Request;
use netsplit_program::{Context, Input, Node, NodeId};
use netsplit_testing::{Options, sweep};
use wasm_bindgen_test::wasm_bindgen_test as test;

const FOLDER: &str = concat!(env!("CARGO_TARGET_TMPDIR"), "/failures/wasm");

/// The server `n1` never ends its start.
struct Endless;

impl Node for Endless {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = Request;

    fn start(_: Vec<()>, cx: &mut Context<Self>) -> Self {
        while std::hint::black_box(cx.id()) == NodeId(1) {}
        Endless
    }

    fn handle(&mut self, _: Input<Self>, _: &mut Context<Self>) {}
}

#[test]
#[should_panic(expected = "n1 has spent 500 ms on one input")]
fn the_watchdog_interrupts_an_endless_loop() {
    sweep("own/play", Options::new().program::<Endless>().step_timeout("500 ms"), |_| {});
}

#[test]
fn a_time_budget_ends_the_fresh_seeds() {
    sweep("raft/play", Options::new().fresh_seeds().time_budget("100 ms"), |cluster| assert!(cluster.seed() > 1));
}

#[test]
fn a_failure_is_a_file() {
    use wasm_bindgen::{JsValue, closure::Closure};
    let fail = Closure::<dyn Fn()>::new(|| sweep("raft/play", Options::new().failure_folder(FOLDER), |it| it.crash("nobody")));
    let script = "const fs = process.getBuiltinModule('node:fs');
        fs.rmSync(folder, { recursive: true, force: true });
        try { fail(); } catch {}
        return fs.readFileSync(`${folder}/${fs.readdirSync(folder)[0]}`, 'utf8');";
    let page = js_sys::Function::new_with_args("fail, folder", script).call2(&JsValue::NULL, fail.as_ref(), &FOLDER.into());
    // The trap has left the closure in use.
    fail.forget();
    let page = page.unwrap().as_string().unwrap();
    assert!(page.contains("Seed 1 of raft/play") && page.contains("<svg"), "{page}");
}
