//! For each workload, a single correct server passes, and the same server with a usual mistake fails the workload's check.

use super::{PLAY, assert_has, failure};
use netsplit_program::*;
use netsplit_testing::{Cluster, Options, simulate};
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// The time after which each of these servers falls silent.
const LIFETIME: Duration = Duration::from_secs(60);

/// Declares a server with this state, and its test. `$is_wrong` switches the mistake on.
macro_rules! server {
    ($workload:ident, $check:literal, $state:ty, |$me:ident, $request:ident, $op:pat_param, $is_wrong:ident| $respond:expr) => {
        #[test]
        fn $workload() {
            use netsplit_program::$workload::*;
            struct Server<const IS_WRONG: bool>($state);

            impl<const IS_WRONG: bool> Node for Server<IS_WRONG> {
                type Message = ();
                type Record = ();
                type Timer = ();
                type Request = Request;
                const SERVERS: u16 = 1;

                fn start(_: Vec<()>, _: &mut Context<Self>) -> Self {
                    Server(Default::default())
                }

                fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
                    let Input::Request { op, request: $request } = input else { return };
                    if cx.now() > LIFETIME {
                        return;
                    }
                    let ($me, $op, $is_wrong) = (&mut self.0, op, IS_WRONG);
                    match $respond.into() {
                        Some(response) => cx.reply(op, &response),
                        None => cx.refuse(op),
                    }
                }
            }

            simulate(PLAY, Options::new().program::<Server<false>>().seeds(10), |cluster| {
                cluster.nemesis_with("5 s", &["delay", "pause"]);
                cluster.within("5 s", "5 new operations ok");
            });
            simulate(PLAY, Options::new().program::<Server<false>>(), |cluster| {
                cluster.run("30 s");
                cluster.within("5 s", "5 new operations ok");
            });
            let silence =
                failure(PLAY, Options::new().program::<Server<false>>().recovery("1 s"), |cluster| cluster.run(LIFETIME));
            assert_has(&silence, "the option `recovery`");
            let report = failure(PLAY, Options::new().program::<Server<true>>(), |_| {});
            assert_has(&report, concat!("The check `", $check, "` failed"));
        }
    };
}

server!(echo, "echoed", (), |_me, request, _, is_wrong| {
    let Request::Echo { echo } = request;
    Response::Echoed { echo: echo + i64::from(is_wrong) }
});

server!(unique_ids, "distinct-ids", (), |_me, _request, op, is_wrong| {
    Response::Generated { id: if is_wrong { op.number.to_string() } else { op.to_string() } }
});

server!(broadcast, "values-spread", Vec<i64>, |seen, request, _, is_wrong| match request {
    Request::Broadcast { message } => {
        seen.truncate(if is_wrong { 3 } else { usize::MAX });
        seen.push(message);
        Response::Taken
    }
    Request::Read => Response::Messages { messages: seen.clone() },
});

server!(g_set, "values-spread", Vec<i64>, |set, request, _, is_wrong| match request {
    Request::Add { element } => {
        set.push(if is_wrong { -element } else { element });
        Response::Added
    }
    Request::Read => Response::Elements { value: set.clone() },
});

server!(g_counter, "counter-total", i64, |sum, request, _, is_wrong| match request {
    Request::Add { delta } => {
        *sum += if is_wrong { 2 * delta } else { delta };
        Response::Added
    }
    Request::Read => Response::Sum { value: *sum },
});

server!(pn_counter, "counter-total", i64, |sum, request, _, is_wrong| match request {
    Request::Add { delta } => {
        *sum += if is_wrong { delta.abs() } else { delta };
        Response::Added
    }
    Request::Read => Response::Sum { value: *sum },
});

server!(kv, "linearizable", BTreeMap<u16, Store>, |stores, request, op, is_wrong| {
    stores.entry(if is_wrong { op.client } else { 0 }).or_default().apply(&request)
});

server!(lock, "one-holder", (Option<u16>, i64), |state, request, op, is_wrong| match request {
    Request::Acquire if state.0.is_some() && !is_wrong => None,
    Request::Acquire => {
        *state = (Some(op.client), state.1 + 1);
        Some(Response::Acquired { token: state.1 })
    }
    Request::Release => {
        state.0.take_if(|holder| *holder == op.client);
        Some(Response::Released)
    }
});

server!(kafka, "kafka-logs", BTreeMap<String, Vec<i64>>, |logs, request, _, is_wrong| match request {
    Request::Send { key, msg } => {
        let log = logs.entry(key).or_default();
        log.push(msg);
        Response::Sent { offset: if is_wrong { 0 } else { log.len() as i64 - 1 } }
    }
    Request::Poll { offsets } => {
        let mut msgs = BTreeMap::new();
        for (key, from) in offsets {
            let log = logs.get(&key).cloned().unwrap_or_default();
            msgs.insert(key, Vec::from_iter((0..).zip(log).skip(from as usize)));
        }
        Response::Polled { msgs }
    }
    Request::CommitOffsets { .. } => Response::Committed,
    Request::ListCommittedOffsets { .. } => Response::Listed { offsets: Offsets::new() },
});

server!(txn_rw_register, "txn-isolation", BTreeMap<Key, i64>, |values, request, _, is_wrong| {
    let Request::Txn { mut txn } = request;
    for Step(access, key, value) in &mut txn {
        match access {
            Access::Read => *value = values.get(key).copied(),
            Access::Write if is_wrong && values.contains_key(key) => {}
            Access::Write => _ = values.insert(key.clone(), value.unwrap()),
        }
    }
    Response::Done { txn }
});

server!(txn_list_append, "txn-isolation", BTreeMap<Key, Vec<i64>>, |lists, request, _, is_wrong| {
    let Request::Txn { mut txn } = request;
    for Step(_, key, value) in &mut txn {
        let list = lists.entry(key.clone()).or_default();
        match value {
            Some(Value::Item(item)) => list.insert(if is_wrong { 0 } else { list.len() }, *item),
            _ => *value = Some(Value::List(list.clone())),
        }
    }
    Response::Done { txn }
});

/// Servers that send each other their sets twice a second, or each element only once.
struct Gossiper<const REPEATS: bool>(BTreeSet<i64>);

#[derive(serde::Serialize, serde::Deserialize)]
enum Message {
    Gossip(BTreeSet<i64>),
}

impl<const REPEATS: bool> Node for Gossiper<REPEATS> {
    type Message = Message;
    type Record = ();
    type Timer = ();
    type Request = g_set::Request;

    fn start(_: Vec<()>, cx: &mut Context<Self>) -> Self {
        cx.set_timer((), Duration::ZERO);
        Gossiper(BTreeSet::new())
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        let mut news = BTreeSet::new();
        match input {
            Input::Message { message: Message::Gossip(elements), .. } => self.0.extend(elements),
            Input::Request { op, request: g_set::Request::Read } => {
                cx.reply(op, &g_set::Response::Elements { value: self.0.iter().copied().collect() });
            }
            Input::Request { op, request: g_set::Request::Add { element } } => {
                self.0.insert(element);
                news.extend((!REPEATS).then_some(element));
                cx.reply(op, &g_set::Response::Added);
            }
            Input::Timer(()) if REPEATS => {
                news = self.0.clone();
                cx.set_timer((), Duration::from_millis(500));
            }
            _ => {}
        }
        for peer in cx.peers().into_iter().filter(|_| !news.is_empty()) {
            cx.send(peer, &Message::Gossip(news.clone()));
        }
    }
}

#[test]
fn periodic_gossip_survives_partitions_and_a_single_send_does_not() {
    let test = |cluster: &Cluster<'_>| _ = cluster.nemesis_with("10 s", &["partition"]);
    simulate(PLAY, Options::new().program::<Gossiper<true>>().seeds(10), test);
    assert_has(&failure(PLAY, Options::new().program::<Gossiper<false>>().seeds(10), test), "The check `values-spread` failed");
}

/// The servers up to this number lead term 1.
struct Ruler<const LAST: u16>(NodeId);

impl<const LAST: u16> Node for Ruler<LAST> {
    type Message = ();
    type Record = ();
    type Timer = ();
    type Request = election::Request;

    fn start(_: Vec<()>, cx: &mut Context<Self>) -> Self {
        Ruler(cx.id())
    }

    fn handle(&mut self, _: Input<Self>, _: &mut Context<Self>) {}

    fn show(&self) -> impl serde::Serialize {
        json!({"role": if self.0.0 <= LAST { "leader" } else { "follower" }, "term": 1})
    }
}

#[test]
fn election() {
    simulate(PLAY, Options::new().program::<Ruler<0>>(), |cluster| assert_eq!(cluster.one("leader"), "n0"));
    assert_has(&failure(PLAY, Options::new().program::<Ruler<1>>(), |_| {}), "The check `one-leader` failed");
}
