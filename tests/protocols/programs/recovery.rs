//! A pass means that the service has recovered, and that traffic lasted as long as the test.

use super::{PLAY, assert_has, failure, link_in};
use netsplit_program::{Context, Input, Key, Node, NodeId, Op, g_set, kv};
use netsplit_testing::{Cluster, Options, simulate};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, HashSet};
use std::time::Duration;

const CORRECT: u8 = 0;
const IGNORES_CAS: u8 = 1;
const REFUSES_CAS: u8 = 2;
const IGNORES_A_KEY: u8 = 3;
const IGNORES_A_CLIENT: u8 = 4;
const IGNORES_EVERY_SECOND: u8 = 5;
const READS_ONLY_AFTER_RESTART: u8 = 6;
const WRITES_ONLY_AFTER_RESTART: u8 = 7;
const DEAD_AFTER_RESTART: u8 = 8;
const RESTARTS_IN_20_S: u8 = 9;
const REPLIES_IN_2_S: u8 = 10;
const NOTES_A_HASH_AFTER_RESTART: u8 = 11;
const SENDS_ONCE: u8 = 12;
const ACKNOWLEDGES_EARLY: u8 = 13;
const GOSSIPS_EVERY_8_S: u8 = 14;
const PANICS_AT_RESTART: u8 = 15;
const FORGETS_AT_RESTART: u8 = 16;

/// A store on n0. Any other server ignores its clients, as a backup may.
struct Registers<const TRAIT: u8> {
    store: kv::Store,
    restarted_at: Option<Duration>,
    requests: u64,
}

impl<const TRAIT: u8> Node for Registers<TRAIT> {
    type Message = ();
    type Record = kv::Store;
    type Timer = (Op, kv::Response);
    type Request = kv::Request;
    const SERVERS: u16 = 1;

    fn start(mut disk: Vec<kv::Store>, cx: &mut Context<Self>) -> Self {
        assert!(TRAIT != PANICS_AT_RESTART || cx.now().is_zero());
        Registers {
            store: disk.pop().filter(|_| TRAIT != FORGETS_AT_RESTART).unwrap_or_default(),
            restarted_at: Some(cx.now()).filter(|now| !now.is_zero()),
            requests: 0,
        }
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        match input {
            Input::Request { op, request: kv::Request::Cas { .. } } if TRAIT == REFUSES_CAS => cx.refuse(op),
            Input::Request { op, request } if cx.id() == NodeId(0) => {
                self.requests += 1;
                if !self.ignores(op, &request, cx.now()) {
                    self.execute(op, &request, cx);
                }
            }
            Input::Timer((op, response)) => cx.reply(op, &response),
            _ => {}
        }
    }

    fn supersedes(_: &kv::Store) -> bool {
        true
    }
}

impl<const TRAIT: u8> Registers<TRAIT> {
    fn ignores(&self, op: Op, request: &kv::Request, now: Duration) -> bool {
        let (kv::Request::Read { key } | kv::Request::Write { key, .. } | kv::Request::Cas { key, .. }) = request;
        let is_read = matches!(request, kv::Request::Read { .. });
        match TRAIT {
            IGNORES_CAS => matches!(request, kv::Request::Cas { .. }),
            IGNORES_A_KEY => *key == Key::Number(1),
            IGNORES_A_CLIENT => op.client == 2,
            IGNORES_EVERY_SECOND => self.requests.is_multiple_of(2),
            READS_ONLY_AFTER_RESTART => self.restarted_at.is_some() && !is_read,
            WRITES_ONLY_AFTER_RESTART => self.restarted_at.is_some() && is_read,
            DEAD_AFTER_RESTART => self.restarted_at.is_some(),
            RESTARTS_IN_20_S => self.restarted_at.is_some_and(|at| now < at + Duration::from_secs(20)),
            _ => false,
        }
    }

    fn execute(&mut self, op: Op, request: &kv::Request, cx: &mut Context<Self>) {
        let response = self.store.apply(request);
        let write = cx.persist(&self.store);
        if TRAIT == NOTES_A_HASH_AFTER_RESTART && self.restarted_at.is_some() {
            cx.note(format!("{:?}", HashSet::<u8>::from_iter(0..8)));
        }
        if TRAIT == REPLIES_IN_2_S {
            cx.set_timer((op, response), Duration::from_secs(2));
        } else {
            cx.reply_after(op, &response, write);
        }
    }
}

/// A set whose servers save each element, and gossip all that they have.
struct Replica<const TRAIT: u8>(BTreeSet<i64>);

#[derive(Serialize, Deserialize)]
enum Message {
    Has(BTreeSet<i64>),
}

impl<const TRAIT: u8> Node for Replica<TRAIT> {
    type Message = Message;
    type Record = i64;
    type Timer = ();
    type Request = g_set::Request;

    fn start(disk: Vec<i64>, cx: &mut Context<Self>) -> Self {
        cx.set_timer((), Duration::ZERO);
        Replica(BTreeSet::from_iter(disk))
    }

    fn handle(&mut self, input: Input<Self>, cx: &mut Context<Self>) {
        match input {
            Input::Request { op, request: g_set::Request::Read } => {
                cx.reply(op, &g_set::Response::Elements { value: Vec::from_iter(self.0.clone()) });
            }
            Input::Request { op, request: g_set::Request::Add { element } } => {
                self.0.insert(element);
                let write = (TRAIT != ACKNOWLEDGES_EARLY).then(|| cx.persist(&element));
                cx.reply_after(op, &g_set::Response::Added, write);
                if TRAIT == SENDS_ONCE {
                    Self::tell_peers(BTreeSet::from([element]), cx);
                }
            }
            Input::Message { message: Message::Has(elements), .. } => {
                for element in elements {
                    if self.0.insert(element) {
                        cx.persist(&element);
                    }
                }
            }
            Input::Timer(()) if TRAIT != SENDS_ONCE => {
                Self::tell_peers(self.0.clone(), cx);
                cx.set_timer((), Duration::from_millis(if TRAIT == GOSSIPS_EVERY_8_S { 8_000 } else { 700 }));
            }
            _ => {}
        }
    }

    fn show(&self) -> impl Serialize {
        serde_json::json!({ "size": self.0.len() })
    }
}

impl<const TRAIT: u8> Replica<TRAIT> {
    fn tell_peers(elements: BTreeSet<i64>, cx: &mut Context<Self>) {
        let message = Message::Has(elements);
        for peer in cx.peers() {
            cx.send(peer, &message);
        }
    }
}

fn store<const TRAIT: u8>() -> Options {
    Options::new().program::<Registers<TRAIT>>()
}

fn set<const TRAIT: u8>() -> Options {
    Options::new().program::<Replica<TRAIT>>()
}

fn only_nemesis(cluster: &Cluster<'_>) {
    cluster.run("1 s");
    cluster.nemesis("10 s");
}

fn tutorial(cluster: &Cluster<'_>) {
    only_nemesis(cluster);
    cluster.within("5 s", "3 new operations ok");
}

fn restart(cluster: &Cluster<'_>) {
    cluster.run("10 s");
    cluster.crash("n0");
    cluster.restart("n0");
}

#[test]
fn each_verb_key_and_client_must_succeed_again() {
    let cases = [
        (store::<IGNORES_CAS>(), "“cas "),
        (store::<REFUSES_CAS>(), "to n0 is refused"),
        (store::<IGNORES_A_KEY>(), "“read y”"),
        (store::<IGNORES_A_CLIENT>(), "from client 2"),
        (store::<IGNORES_EVERY_SECOND>(), "gets no result"),
        (store::<READS_ONLY_AFTER_RESTART>(), "“write "),
        (store::<WRITES_ONLY_AFTER_RESTART>(), "“read "),
    ];
    for (options, cause) in cases {
        let report = failure(PLAY, options.clone().seeds(10), only_nemesis);
        assert_has(&report, "The check `requests-succeed` failed. The service has not recovered");
        assert_has(report.lines().next().unwrap(), cause);
        failure(PLAY, options.seeds(10), tutorial);
    }
}

#[test]
fn correct_nodes_pass_also_if_only_one_server_answers() {
    simulate(PLAY, store::<CORRECT>().seeds(5), tutorial);
    simulate(PLAY, store::<CORRECT>().servers(9).seeds(3), only_nemesis);
    simulate(PLAY, set::<CORRECT>().seeds(3), tutorial);
}

#[test]
fn the_report_names_the_request_that_came_furthest() {
    assert_has(&failure(PLAY, store::<IGNORES_CAS>().servers(3), |_| {}), "to n0 gets no result");
}

#[test]
fn the_failure_is_shrunk_and_its_link_repeats_it_until_the_node_is_repaired() {
    let report = failure(PLAY, store::<DEAD_AFTER_RESTART>().seeds(10), only_nemesis);
    assert_has(&report, "actions to 3.");
    assert_has(&report, "End the traffic, and check the recovery");
    let again = failure(link_in(&report), store::<DEAD_AFTER_RESTART>(), |_| {});
    assert_eq!(Vec::from_iter(again.lines().take(4)), Vec::from_iter(report.lines().take(4)));
    simulate(link_in(&report), store::<CORRECT>(), |cluster| _ = cluster.within("5 s", "30 new operations ok"));
}

#[test]
fn a_slow_node_passes_once_the_test_says_so() {
    assert_has(&failure(PLAY, store::<RESTARTS_IN_20_S>(), restart), "the option `recovery`");
    simulate(PLAY, store::<RESTARTS_IN_20_S>().recovery("25 s"), restart);

    assert_has(&failure(PLAY, store::<REPLIES_IN_2_S>(), |_| {}), "`reply_timeout`");
    assert_has(&failure(PLAY, store::<REPLIES_IN_2_S>(), tutorial), "`reply_timeout`");
    simulate(PLAY, store::<REPLIES_IN_2_S>().reply_timeout("3 s"), tutorial);

    assert_has(&failure(PLAY, set::<GOSSIPS_EVERY_8_S>(), |_| {}), "the option `recovery`");
    simulate(PLAY, set::<GOSSIPS_EVERY_8_S>().recovery("10 s").seeds(3), tutorial);
}

#[test]
fn the_final_reads_follow_also_if_recovery_is_not_demanded() {
    let options = store::<FORGETS_AT_RESTART>().allow("requests-succeed");
    assert_has(&failure(PLAY, options, restart), "`linearizable` failed");
}

#[test]
fn a_wrong_time_is_named() {
    assert_has(&failure(PLAY, store::<CORRECT>().recovery("1 h"), |_| {}), "`recovery` cannot be 1 h. It ranges from 100 ms to");
    assert_has(&failure("raft/play", Options::new().recovery("5 s"), |_| {}), "is for a node of your own");
}

#[test]
fn a_fault_that_the_test_leaves_is_repaired_only_if_the_service_needs_that() {
    for node in ["n0", "client 1", "client 2"] {
        simulate(PLAY, store::<CORRECT>(), |cluster| cluster.crash(node));
    }
    let crash = |node| move |cluster: &Cluster<'_>| cluster.crash(node);
    assert_has(&failure(PLAY, store::<DEAD_AFTER_RESTART>(), crash("n0")), "The service has not recovered");
    simulate(PLAY, store::<DEAD_AFTER_RESTART>().allow("requests-succeed"), crash("n0"));
    simulate(PLAY, store::<PANICS_AT_RESTART>().servers(3), crash("n2"));
}

#[test]
fn a_node_may_stop_serving_after_the_loss_of_a_disk() {
    simulate(PLAY, store::<DEAD_AFTER_RESTART>(), |cluster| {
        cluster.run("2 s");
        cluster.crash("n0");
        cluster.act("{ restart-empty = 'n0' }");
    });
}

#[test]
fn late_faults_meet_traffic() {
    let late = |cluster: &Cluster<'_>| {
        cluster.run("30 s");
        cluster.nemesis("10 s");
    };
    for options in [set::<SENDS_ONCE>(), set::<ACKNOWLEDGES_EARLY>()] {
        assert_has(&failure(PLAY, options.seeds(10), late), "The check `values-spread` failed");
    }
    simulate(PLAY, set::<CORRECT>(), |cluster| (0..3).for_each(|_| tutorial(cluster)));
}

#[test]
fn a_set_grows_ever_more_slowly() {
    simulate(PLAY, set::<CORRECT>().servers(1), |cluster| {
        let sizes = [(); 2].map(|()| {
            cluster.run("2 min");
            cluster.field::<u64>("n0", "size")
        });
        assert!(sizes[0] < sizes[1] && 2 * sizes[1] < 3 * sizes[0], "{sizes:?}");
    });
}

#[test]
fn random_faults_after_a_scenarios_last_request_are_refused() {
    let scenario = r#"
        system = "own"
        [plan]
        cluster = { servers = 1, clients = 1 }
        end = "5 s"
        design = { workload = "lin-kv" }
        generator = { from = "0 s", until = "4 s", every = "100 ms", keys = 1, mix = { write = 1, read = 1 } }
    "#;
    let late = |cluster: &Cluster<'_>| {
        cluster.run("6 s");
        cluster.nemesis("5 s");
    };
    assert_has(&failure(scenario, store::<CORRECT>(), late), "requests had ended before the first random fault");
    // This traffic outlasts its scenario, and has no `cas`.
    simulate(&scenario.replace("4 s", "6 s"), store::<IGNORES_CAS>(), late);
}

#[test]
fn later_seeds_run_twice_too() {
    let report = failure(PLAY, store::<NOTES_A_HASH_AFTER_RESTART>().seeds(4), |cluster| {
        if cluster.seed() > 2 {
            restart(cluster);
        }
    });
    assert_has(&report, "The node is not deterministic");
}
