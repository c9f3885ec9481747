//! What the disk, the timers and the clients do with a node's effects.

use super::PLAY;
use netsplit_program::kv::{Request, Response};
use netsplit_program::{Context, Input, Node, NodeId};
use netsplit_testing::{Cluster, Options, simulate};
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// A server that does what a written value tells it, and shows what has happened to it.
#[derive(Default, Serialize)]
struct Probe {
    disk: Vec<i64>,
    inputs: Vec<String>,
    drawn: u64,
}

#[derive(Debug, Serialize, Deserialize)]
enum Message {
    Saved(i64),
}

const APPEND: std::ops::Range<i64> = 0..50;
const SNAPSHOT: i64 = 50;
const TIMERS: i64 = 60;
const ASK_N1: i64 = 70;
const ASK_THE_NEXT: i64 = 71;

impl Node for Probe {
    type Message = Message;
    type Record = i64;
    type Timer = char;
    type Request = Request;

    fn start(disk: Vec<i64>, cx: &mut Context<Self>) -> Self {
        Probe { disk, inputs: Vec::new(), drawn: cx.random(0..=1_000_000) }
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        let (op, value) = match input {
            Input::Request { op, request: Request::Write { value, .. } } => (op, value),
            Input::Request { .. } => unreachable!("the tests only write"),
            Input::Message { from, message } => return self.inputs.push(format!("{message:?} from {from}")),
            Input::Timer(name) => return self.inputs.push(name.to_string()),
            Input::Persisted(_) => return,
            Input::WriteFailed(_) => return self.inputs.push("failed".to_owned()),
        };
        match value {
            TIMERS => {
                for (name, ms) in [('a', 100), ('b', 200), ('c', 300), ('d', 200), ('a', 400)] {
                    cx.set_timer(name, Duration::from_millis(ms));
                }
                cx.cancel_timer('c');
                cx.reply(op, &Response::Written);
            }
            ASK_N1 if cx.id() == NodeId(1) => cx.reply(op, &Response::Written),
            ASK_N1 => cx.redirect(op, NodeId(1)),
            ASK_THE_NEXT => {
                self.inputs.push("asked".to_owned());
                cx.redirect(op, NodeId((cx.id().0 + 1) % 3));
            }
            _ => {
                assert!(APPEND.contains(&value) || value == SNAPSHOT);
                let write = cx.persist(&value);
                cx.send_after(NodeId(1), &Message::Saved(value), write);
                cx.reply_after(op, &Response::Written, write);
            }
        }
    }

    fn show(&self) -> impl Serialize {
        self
    }

    fn supersedes(record: &i64) -> bool {
        *record == SNAPSHOT
    }
}

fn probe(test: impl FnMut(&Cluster<'_>)) {
    simulate(PLAY, Options::new().program::<Probe>().traffic(false).allow("requests-succeed"), test);
}

fn write(cluster: &Cluster<'_>, value: i64) -> &'static str {
    cluster.ask(netsplit_testing::Request::new(&format!("write x {value}")).of("n0")).outcome
}

fn disk_after_restart(cluster: &Cluster<'_>) -> Vec<i64> {
    cluster.crash("n0");
    cluster.restart("n0");
    cluster.run("100 ms");
    cluster.field("n0", "disk")
}

fn inputs(cluster: &Cluster<'_>, node: &str) -> Vec<String> {
    cluster.run("1 s");
    cluster.field(node, "inputs")
}

#[test]
fn records_are_appended_until_one_supersedes_them() {
    probe(|cluster| {
        assert_eq!([1, 2, 3].map(|value| write(cluster, value)), ["ok"; 3]);
        assert_eq!(disk_after_restart(cluster), [1, 2, 3]);
        assert_eq!([SNAPSHOT, 4].map(|value| write(cluster, value)), ["ok"; 2]);
        assert_eq!(disk_after_restart(cluster), [SNAPSHOT, 4]);
    });
}

#[test]
fn a_corrupt_record_is_missing_at_the_next_start() {
    probe(|cluster| {
        assert_eq!([1, 2, 3].map(|value| write(cluster, value)), ["ok"; 3]);
        cluster.act("{ disk = { node = 'n0', act = { corrupt = 1 } } }");
        assert_eq!(disk_after_restart(cluster), [1, 3]);
        cluster.within("0 s", "event own.finds-damaged-record");
    });
}

#[test]
fn a_message_and_a_reply_wait_for_their_write() {
    probe(|cluster| {
        cluster.act("{ disk = { node = 'n0', act = { fsync = '3 s' } } }");
        assert_eq!(write(cluster, 1), "unknown");
        assert_eq!(inputs(cluster, "n1"), [""; 0]);
        cluster.run("1 s");
        assert_eq!(inputs(cluster, "n1"), ["Saved(1) from n0"]);
    });
}

#[test]
fn a_failed_write_drops_what_waits_for_it() {
    probe(|cluster| {
        cluster.act("{ disk = { node = 'n0', act = { full = true } } }");
        assert_eq!(write(cluster, 1), "unknown");
        cluster.act("{ disk = { node = 'n0', act = { full = false } } }");
        assert_eq!(write(cluster, 2), "ok");
        assert_eq!(inputs(cluster, "n0"), ["failed"]);
        assert_eq!(inputs(cluster, "n1"), ["Saved(2) from n0"]);
    });
}

#[test]
fn timers_fire_once_in_order_and_can_be_replaced_and_canceled() {
    probe(|cluster| {
        write(cluster, TIMERS);
        assert_eq!(inputs(cluster, "n0"), ["b", "d", "a"]);
    });
}

#[test]
fn a_client_follows_a_redirect_but_asks_no_server_twice() {
    probe(|cluster| {
        assert_eq!(write(cluster, ASK_N1), "ok");
        cluster.act("{ channel = { duplicate = '100 %', to = ['client 1'] } }");
        assert_eq!(write(cluster, ASK_THE_NEXT), "fail");
        for server in ["n0", "n1", "n2"] {
            assert_eq!(inputs(cluster, server), ["asked"]);
        }
    });
}

#[test]
fn each_server_and_each_start_draws_other_numbers() {
    probe(|cluster| {
        cluster.run("100 ms");
        let mut drawn = Vec::from(["n0", "n1", "n2"].map(|server| cluster.field::<u64>(server, "drawn")));
        disk_after_restart(cluster);
        drawn.push(cluster.field("n0", "drawn"));
        drawn.sort();
        drawn.dedup();
        assert_eq!(drawn.len(), 4);
    });
}
