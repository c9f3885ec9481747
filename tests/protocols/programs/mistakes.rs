//! A node or a test that is wrong in itself fails with the cause.

use super::{PLAY, assert_has, failure};
use netsplit_program::echo::{Request, Response};
use netsplit_program::{Context, Input, Node, NodeId};
use netsplit_testing::{Options, simulate};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashSet};

const CORRECT: u8 = 0;
const SHOWS_A_HASH_SET: u8 = 1;
const SENDS_A_STRUCT: u8 = 2;
const SAVES_TUPLE_KEYS: u8 = 3;

#[derive(Default)]
struct Echo<const FLAW: u8> {
    seen: HashSet<i64>,
}

#[derive(Serialize, Deserialize)]
struct Pair {
    one: u8,
    other: u8,
}

#[derive(Serialize, Deserialize)]
struct Fields {
    count: usize,
    first: Option<i64>,
}

impl<const FLAW: u8> Node for Echo<FLAW> {
    type Message = Pair;
    type Record = BTreeMap<(u8, u8), u8>;
    type Timer = ();
    type Request = Request;

    fn start(_: Vec<Self::Record>, _: &mut Context<Self>) -> Self {
        Echo::default()
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        let Input::Request { op, request: Request::Echo { echo } } = input else { return };
        self.seen.insert(echo);
        cx.reply(op, &Response::Echoed { echo });
        match FLAW {
            SENDS_A_STRUCT => cx.send(NodeId(0), &Pair { one: 1, other: 2 }),
            SAVES_TUPLE_KEYS => _ = cx.persist(&BTreeMap::from([((1, 2), 3)])),
            _ => {}
        }
    }

    fn show(&self) -> impl Serialize {
        let first = if FLAW == SHOWS_A_HASH_SET { self.seen.iter().next() } else { self.seen.iter().min() };
        Fields { count: self.seen.len(), first: first.copied() }
    }
}

fn with<const FLAW: u8>() -> Options {
    Options::new().program::<Echo<FLAW>>()
}

#[test]
fn a_node_that_answers_differently_fails_with_the_first_difference() {
    simulate(PLAY, with::<CORRECT>(), |_| {});
    let report = failure(PLAY, with::<SHOWS_A_HASH_SET>(), |_| {});
    assert_has(&report, "The node is not deterministic. Two instances of n");
    let [first, second] =
        ["  First:  ", "  Second: "].map(|label| report.lines().find_map(|line| line.strip_prefix(label)).unwrap());
    assert!(first != second && first.contains(r#""first":"#), "{report}");
}

#[test]
fn a_value_that_the_lab_cannot_carry_is_named() {
    assert_has(&failure(PLAY, with::<SENDS_A_STRUCT>(), |_| {}), "`Node::Message` must be an enum");
    assert_has(&failure(PLAY, with::<SAVES_TUPLE_KEYS>(), |_| {}), "A record cannot be written as JSON: key must be a string");
}

#[test]
fn an_invariant_fails_at_the_first_step_that_makes_it_false() {
    let options = with::<CORRECT>().invariant("few values", |servers: &[Fields]| servers.iter().all(|server| server.count < 5));
    let report = failure(PLAY, options.clone(), |_| {});
    assert_has(&report, "The invariant \"few values\" is false.");
    assert!(report.contains("count=5") && !report.contains("count=6"), "{report}");
    simulate(PLAY, options.allow("invariants"), |_| {});
}

#[test]
fn an_invariant_gets_paused_servers_but_no_crashed_one() {
    let options = with::<CORRECT>()
        .invariant("three servers", |servers: &[Fields]| servers.is_empty() || servers[0].count < 3 || servers.len() == 3);
    simulate(PLAY, options.clone(), |cluster| {
        cluster.pause("n2");
        cluster.run("3 s");
    });
    let report = failure(PLAY, options, |cluster| {
        cluster.run("3 s");
        cluster.crash("n2");
    });
    assert_has(&report, "at 3.000 s");
}

#[test]
fn an_invariant_that_could_not_fail_is_refused() {
    #[derive(Deserialize)]
    struct Misspelled {
        cuont: usize,
    }
    let options = with::<CORRECT>().invariant("few", |servers: &[Misspelled]| servers.iter().all(|server| server.cuont < 5));
    assert_has(&failure(PLAY, options, |_| {}), "The invariant \"few\" cannot read the fields of n0: missing field `cuont`");
    let without_node = Options::new().invariant("few", |_: &[Fields]| true);
    assert_has(&failure("raft/play", without_node, |_| {}), "Name that node in the option `program`");
}

#[test]
fn a_field_that_is_not_shown_gets_a_hint() {
    let report = failure(PLAY, with::<CORRECT>(), |cluster| {
        cluster.run("1 s");
        _ = cluster.field::<u64>("n0", "cont");
    });
    assert_has(&report, "There is no field `cont` among those that n0 shows. Did you mean `count`?");
}

#[test]
fn the_scenario_must_fit_the_program() {
    assert_has(&failure(PLAY, Options::new(), |_| {}), "Name yours in the option `program`");
    assert_has(&failure("raft/play", with::<CORRECT>(), |_| {}), "The servers of raft run no program");
    assert_has(&failure("own/broadcast", with::<CORRECT>(), |_| {}), "answers the workload `echo`, but this run has `broadcast`");
    simulate("own/echo", with::<CORRECT>(), |cluster| _ = cluster.within("5 s", "3 operations ok"));
}
