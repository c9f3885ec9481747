//! The requests that a node gets: how they vary by seed, and how a client retries one.

use super::{PLAY, assert_has, failure};
use netsplit_program::kv::{Request, Store};
use netsplit_program::{Context, Input, Key, Node, NodeId};
use netsplit_testing::{Cluster, Options, simulate};
use serde::Serialize;
use std::collections::BTreeSet;

/// A store at `n0` that lists its requests. `n1` refuses them, and `n2` sends them to `n0`.
#[derive(Default, Serialize)]
struct Witness {
    #[serde(skip)]
    store: Store,
    ops: Vec<String>,
    keys: BTreeSet<u64>,
}

impl Node for Witness {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = Request;

    fn start(_: Vec<()>, _: &mut Context<Self>) -> Self {
        Witness::default()
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        let Input::Request { op, request } = input else { return };
        self.ops.push(op.to_string());
        if let Request::Write { key: Key::Number(key), .. } = request {
            self.keys.insert(key);
        }
        match cx.id().0 {
            0 => cx.reply(op, &self.store.apply(&request)),
            1 => cx.refuse(op),
            _ => cx.redirect(op, NodeId(0)),
        }
    }

    fn show(&self) -> impl Serialize {
        self
    }
}

fn quiet() -> Options {
    Options::new().program::<Witness>().traffic(false).allow("requests-succeed")
}

fn send(cluster: &Cluster<'_>, request: &str, server: &str) {
    cluster.act(format!("{{ request = {{ client = 'client 1', ask = '{request}', of = '{server}' }} }}"));
}

/// Both numbers count from 1.
fn retry(cluster: &Cluster<'_>, server: u64, request: u64) {
    cluster.act(format!("{{ system = {{ verb = 'retry', node = 'client 1', args = [{server}, {request}] }} }}"));
}

#[test]
fn later_seeds_have_other_keys_and_rates_and_leave_z_to_the_test() {
    let mut seen = Vec::new();
    simulate(PLAY, Options::new().program::<Witness>().seeds(12), |cluster| {
        cluster.run("8 s");
        seen.push((cluster.field::<Vec<u64>>("n0", "keys"), cluster.field::<Vec<String>>("n0", "ops").len()));
    });
    assert_eq!(seen[0].0, [0, 1]);
    assert!(seen.iter().any(|(keys, _)| keys.len() > 5), "{seen:?}");
    assert!(seen.iter().all(|(keys, _)| !keys.contains(&2)), "{seen:?}");
    let counts = Vec::from_iter(seen.iter().map(|(_, count)| *count));
    assert!(counts.iter().any(|count| counts.iter().any(|other| *other > 2 * count)), "{counts:?}");
}

#[test]
fn a_retry_has_the_same_op_at_any_server() {
    simulate(PLAY, quiet(), |cluster| {
        send(cluster, "write x 1", "n0");
        cluster.within("1 s", "1 new operations ok");
        retry(cluster, 1, 1);
        retry(cluster, 2, 1);
        cluster.run("1 s");
        assert_eq!(cluster.field::<Vec<String>>("n0", "ops"), ["c1-1", "c1-1"]);
        assert_eq!(cluster.field::<Vec<String>>("n1", "ops"), ["c1-1"]);
    });
}

#[test]
fn a_refusal_proves_nothing_about_a_retried_request() {
    simulate(PLAY, quiet(), |cluster| {
        send(cluster, "write x 1", "n1");
        cluster.run("15 ms");
        retry(cluster, 1, 1);
        cluster.within("1 s", "1 new operations unknown");
        assert_eq!(cluster.ask("read x").response, "1");
    });
}

#[test]
fn a_client_retries_neither_a_read_nor_a_failed_request() {
    for (request, server) in [("read x", "n0"), ("write x 1", "n1")] {
        let report = failure(PLAY, quiet(), |cluster| {
            send(cluster, request, server);
            cluster.run("1 s");
            retry(cluster, 1, 1);
        });
        assert_has(&report, "The client cannot retry that request.");
    }
    assert_has(&failure(PLAY, quiet(), |cluster| retry(cluster, 4, 1)), "the numbers of a server and a request");
}
