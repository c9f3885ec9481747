//! `browser_lab.rs` runs these tests in wasm too, where nothing unwinds.

use netsplit_program::echo::Request;
use netsplit_program::{Context, Input, Node};
use netsplit_testing::{Options, simulate};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

#[test]
#[should_panic(expected = "The check `linearizable` failed")]
fn random_faults_find_the_split_brain() {
    simulate("own/play", Options::new().program::<primary_backup::Server>().seeds(20), |cluster| _ = cluster.nemesis("10 s"));
}

#[test]
fn without_faults_the_same_node_passes() {
    simulate("own/play", Options::new().program::<primary_backup::Server>(), |cluster| {
        _ = cluster.within("5 s", "20 operations ok")
    });
}

#[test]
#[should_panic(expected = "The invariant \"never\" is false")]
fn an_invariant_also_judges_a_node_that_shows_nothing() {
    let options = Options::new().program::<Fragile>().invariant("never", |_: &[serde::de::IgnoredAny]| false);
    simulate("own/play", options, |_| {});
}

struct Fragile;

impl Node for Fragile {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = Request;

    fn start(_: Vec<()>, _: &mut Context<Self>) -> Self {
        Fragile
    }

    fn handle(&mut self, _: Input<Self>, _: &mut Context<Self>) {
        panic!("nobody expected a request");
    }
}

#[test]
#[should_panic(expected = "The check `code-runs` failed")]
fn a_panic_halts_its_node() {
    simulate("own/play", Options::new().program::<Fragile>(), |_| {});
}
