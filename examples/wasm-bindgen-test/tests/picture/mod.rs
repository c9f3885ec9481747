//! Paints a cluster on a real canvas, and reads what appears there.

use netsplit::testing::Cluster;
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::HtmlCanvasElement;

#[wasm_bindgen(module = "/tests/picture/canvas.js")]
extern "C" {
    #[wasm_bindgen(js_name = watchedCanvas)]
    fn watched_canvas() -> HtmlCanvasElement;

    #[wasm_bindgen(js_name = visibleTexts)]
    fn visible_texts(canvas: &HtmlCanvasElement) -> Vec<String>;
}

/// Asserts that the canvas shows these words after the fault, but neither before it nor after its repair.
#[track_caller]
pub fn assert_shows(cluster: &Cluster, words: &str, fault: impl Fn(), repair: impl Fn()) {
    let before = painted_text(cluster);
    assert!(!before.contains(words), "`{words}` shows before the fault: {before}");
    fault();
    let during = painted_text(cluster);
    assert!(during.contains(words), "`{words}` does not show: {during}");
    repair();
    let after = painted_text(cluster);
    assert!(!after.contains(words), "`{words}` still shows after the repair: {after}");
}

fn painted_text(cluster: &Cluster) -> String {
    let canvas = watched_canvas();
    cluster.paint(&canvas);
    visible_texts(&canvas).join(" | ")
}
