//! The shortest test. It runs natively and in Node, so it needs no browser.

use netsplit_testing::{Options, simulate};

#[wasm_bindgen_test::wasm_bindgen_test(unsupported = test)]
fn a_write_survives_its_leader() {
    simulate("raft/play", Options::new().seeds(10), |cluster| {
        cluster.ask("put z 7");
        cluster.crash(cluster.one("leader"));
        assert_eq!(cluster.ask("get z").response, "7");
    });
}
