//! A wasm program with its own `main` and its own export `start`. The crate `netsplit` takes neither of them.

fn main() {
    #[cfg(target_arch = "wasm32")]
    program::run();
}

#[cfg(target_arch = "wasm32")]
mod program {
    use netsplit::{Options, simulate};
    use wasm_bindgen::prelude::wasm_bindgen;

    #[wasm_bindgen]
    extern "C" {
        #[wasm_bindgen(js_namespace = console)]
        fn log(text: &str);
    }

    pub(crate) fn run() {
        // In wasm, a panic prints nothing without a hook.
        std::panic::set_hook(Box::new(|panic| log(&panic.to_string())));
        start();
    }

    #[wasm_bindgen]
    #[allow(unreachable_pub, reason = "JavaScript calls it")]
    pub fn start() {
        simulate("raft/play", Options::new(), |cluster| log(&format!("{} is the leader.", cluster.one("leader"))));
    }
}
