//! Paints a cluster on a real canvas, and reads its pixels.

use netsplit_testing::{Cluster, ViewOptions};
use wasm_bindgen::prelude::wasm_bindgen;
use web_sys::HtmlCanvasElement;

#[wasm_bindgen(module = "/tests/picture/canvas.js")]
extern "C" {
    #[wasm_bindgen(js_name = watchedCanvas)]
    fn watched_canvas() -> HtmlCanvasElement;

    #[wasm_bindgen(js_name = visibleTexts)]
    fn visible_texts(canvas: &HtmlCanvasElement) -> Vec<String>;

    #[wasm_bindgen(js_name = blackPixels)]
    fn black_pixels(canvas: &HtmlCanvasElement, left: f64, top: f64, side: f64) -> u32;
}

/// Whether the canvas shows these words.
pub fn shows(cluster: &Cluster, words: &str) -> bool {
    visible_texts(&painted(cluster)).iter().any(|text| text.contains(words))
}

/// Whether the canvas has the black badge of a stopped node at this node's upper right corner.
pub fn has_badge(cluster: &Cluster, node: &str) -> bool {
    let canvas = painted(cluster);
    let size = ViewOptions { width: canvas.width().into(), height: canvas.height().into(), ..ViewOptions::default() };
    let shapes = cluster.lab().scene("cluster", &size).expect("every system has this view").targets();
    let shape = shapes.iter().find(|shape| shape.label.starts_with(&format!("{node}:"))).expect("the node is drawn");
    black_pixels(&canvas, shape.x + shape.width - 20.0, shape.y - 10.0, 30.0) > 60
}

/// The number of black pixels on the canvas.
#[allow(dead_code, reason = "each test file compiles this module, and only one needs this function")]
pub fn ink(cluster: &Cluster) -> u32 {
    let canvas = painted(cluster);
    black_pixels(&canvas, 0.0, 0.0, canvas.width().into())
}

fn painted(cluster: &Cluster) -> HtmlCanvasElement {
    let canvas = watched_canvas();
    cluster.paint(&canvas);
    canvas
}
