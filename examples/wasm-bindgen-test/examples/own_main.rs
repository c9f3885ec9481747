//! A wasm program with its own `main` and its own export `start`. Netsplit takes neither of them.

use netsplit::{Options, simulate};
use wasm_bindgen::prelude::wasm_bindgen;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = console)]
    fn log(text: &str);
}

fn main() {
    // In wasm, a panic prints nothing without a hook.
    std::panic::set_hook(Box::new(|panic| log(&panic.to_string())));
    start();
}

#[wasm_bindgen]
pub fn start() {
    simulate("raft/play", Options::new(), |cluster| log(&format!("{} is the leader.", cluster.one("leader"))));
}
