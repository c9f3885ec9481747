//! `browser_lab.rs` runs these tests in wasm too, where nothing unwinds.

use netsplit_program::echo::{Request, Response};
use netsplit_program::{Command, Context, Input, Node, Op};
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

#[test]
#[should_panic(expected = "The service has not recovered")]
fn a_node_that_stops_answering_fails_at_the_end() {
    simulate("own/play", Options::new().program::<Tiring>(), |_| {});
}

/// It answers only its first request.
struct Tiring {
    has_answered: bool,
}

impl Node for Tiring {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = Request;

    fn start(_: Vec<()>, _: &mut Context<Self>) -> Self {
        Tiring { has_answered: false }
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        if let Input::Request { op, request: Request::Echo { echo } } = input
            && !self.has_answered
        {
            cx.reply(op, &Response::Echoed { echo });
            self.has_answered = true;
        }
    }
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

/// It has no workload. A command adds the configured step to its sum, which a crash loses.
struct Adder(u64);

impl Node for Adder {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = ();

    fn start(_: Vec<()>, _: &mut Context<Self>) -> Self {
        Adder(0)
    }

    fn handle(&mut self, _: Input<Self>, _: &mut Context<Self>) {}

    fn command(&mut self, op: Op, command: Command, cx: &mut Context<Self>) {
        self.0 += command.read::<u64>() * cx.config().unwrap_or(1);
        cx.answer(op, &self.0);
    }

    fn show(&self) -> impl serde::Serialize {
        std::collections::BTreeMap::from([("sum", self.0)])
    }
}

#[test]
#[should_panic(expected = "actions to 3.")]
fn a_wait_for_a_shown_field_is_shrunk_to_a_command_a_crash_and_a_restart() {
    simulate("own/play", Options::new().program::<Adder>().config(3).seeds(10), |cluster| {
        assert_eq!(cluster.command::<u64>("n0", &2), 6);
        cluster.nemesis_with("10 s", &["crash", "pause"]);
        cluster.within("1 s", "n0.sum = 6");
    });
}
