//! Runs in Node. For a browser, add `wasm_bindgen_test_configure!(run_in_browser);`.

use netsplit::contract::inspect::Status;
use netsplit::scenario::{library, verify::with_steps};
use netsplit::systems;
use netsplit::timeline::{Config, Session};
use wasm_bindgen_test::wasm_bindgen_test;

#[wasm_bindgen_test]
fn half_of_the_servers_is_not_a_majority() {
    let lesson = library::compiled("raft/even-majority").expect("a built-in lesson").expect("a valid lesson");
    let violates_a_property = |plan| {
        let mut session = Session::open(plan, Config::default(), systems::open).expect("a valid plan");
        session.seek_time(lesson.lesson.end_us);
        session.run().verdicts().iter().any(|verdict| verdict.status == Status::Violated)
    };

    let mut plan = with_steps(&lesson).expect("a valid plan");
    assert!(violates_a_property(plan.clone()), "with the lesson's broken rule");
    plan.mutants.clear();
    assert!(!violates_a_property(plan), "with Raft's own rules");
}
