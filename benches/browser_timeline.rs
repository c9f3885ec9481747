//! Seek latency and memory of a session in headless Chromium, with the same cases as the native benchmark.

#![cfg(target_arch = "wasm32")]

mod support;

use wasm_bindgen_test::{Criterion, console_log, wasm_bindgen_bench, wasm_bindgen_test_configure};

wasm_bindgen_test_configure!(run_in_browser);

#[wasm_bindgen_bench]
fn timeline(_: &mut Criterion) {
    support::timeline::measure(&support::browser::PLACE, |figure| console_log!("{figure}"));
}
