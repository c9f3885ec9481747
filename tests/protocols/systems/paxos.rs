//! Paxos in both modes: message counts, quorum sizes, lost disks, the log, and the check of progress.

use crate::support::runs::{at, others, quiet, run, workload};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::{EntryState, FieldValue};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_shared_views::notices::notices;
use netsplit_sim::plan::{
    Action, ChannelPatch, ChannelRule, Cluster, Cut, DiskAct, Generator, Plan, PlannedAction, Selector, Setting,
};
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_toolkit::{info, open};
use netsplit_words::Lang;
use std::ops::Range;

const MULTI: (&str, i64) = ("mode", 1);
const DELAY_US: u64 = 2 * MS;

/// A quiet plan with two proposers. Each request is a time in milliseconds, a proposer from 0, and a value.
fn single(servers: u16, settings: &[(&str, i64)], requests: &[(u64, u16, &str)]) -> Plan {
    let cluster = Cluster { servers, clients: 2 };
    let planned: Vec<_> = requests.iter().map(|(at_ms, by, _)| (*at_ms, cluster.client(*by), "propose", &[][..])).collect();
    let mut plan = quiet("paxos", cluster, settings, &planned);
    plan.workload.operations.iter_mut().zip(requests).for_each(|(planned, (.., value))| planned.operation.key = (*value).into());
    plan
}

/// A quiet plan in which one client writes at these times, in milliseconds.
fn writes(system: &str, servers: u16, at_ms: impl IntoIterator<Item = u64>) -> Plan {
    let cluster = Cluster { servers, clients: 1 };
    let planned: Vec<_> = at_ms.into_iter().map(|at_ms| (at_ms, cluster.client(0), "put", &[7][..])).collect();
    quiet(system, cluster, if system == "paxos" { &[MULTI] } else { &[] }, &planned)
}

fn results(run: &dyn Run) -> Vec<String> {
    run.operations(usize::MAX).into_iter().map(|operation| operation.response.unwrap_or(operation.outcome.to_owned())).collect()
}

fn latency_us(run: &dyn Run) -> u64 {
    let last = &run.operations(1)[0];
    last.returned_us.expect("it has returned") - last.invoked_us
}

fn leader(run: &dyn Run) -> NodeId {
    run.nodes().iter().filter(|node| node.role.name() == "leader").max_by_key(|node| node.epoch).expect("a leader").id
}

fn progress(run: &dyn Run) -> (Status, &'static str) {
    let verdict = run.verdicts().into_iter().find(|verdict| verdict.property == "paxos-progress").expect("it is checked");
    (verdict.status, verdict.note.kind.key)
}

/// Every Accept that is sent in these milliseconds is lost.
fn lose_accepts(times_ms: Range<u64>) -> Vec<PlannedAction> {
    let accept = info("paxos").and_then(|info| info.messages.iter().position(|kind| kind.name == "Accept"));
    let select = Selector { kind: accept.map(|kind| kind as u8), ..Selector::default() };
    let lose = ChannelRule { select, set: ChannelPatch { loss_ppm: Some(1_000_000), ..ChannelPatch::default() } };
    vec![at(times_ms.start, Action::Channel(lose)), at(times_ms.end, Action::ResetChannels)]
}

#[derive(Default)]
struct Deliveries(Vec<Event>);

impl Sink for Deliveries {
    fn event(&mut self, event: &Event) {
        self.0.extend((event.kind == EventKind::Delivered).then_some(*event));
    }

    fn note(&mut self, _: &Note) {}
}

/// A message's arrival.
struct Delivery {
    at_us: u64,
    kind: &'static str,
    ends: [NodeId; 2],
}

/// Runs a plan with disks that take no time.
fn deliveries(plan: &Plan, until_us: u64) -> (Box<dyn Run>, Vec<Delivery>) {
    let mut plan = plan.clone();
    (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (0, 0);
    let (mut run, mut sink) = (open(&plan).expect("it opens"), Deliveries::default());
    while run.next_due_us().is_some_and(|due_us| due_us <= until_us) {
        run.step(&mut sink);
    }
    let kinds = run.info().messages;
    let delivery = |event: &Event| Delivery {
        at_us: event.at_us,
        kind: kinds[usize::from(event.sub)].name,
        ends: [event.peer, event.node().expect("a receiver")],
    };
    (run, sink.0.iter().map(delivery).collect())
}

#[test]
fn one_value_takes_four_messages_for_each_other_acceptor_and_one_to_announce() {
    for (n, expected) in [(4, 15), (7, 30)] {
        // Each of n machines has an acceptor and a learner, and the first one also has the proposer.
        let (run, all) = deliveries(&single(2 * n, &[("learners", n.into())], &[(10, 0, "Paris")]), SECOND);
        let between_machines = all.iter().filter(|message| message.ends[0].0 % n != message.ends[1].0 % n);
        let (announcements, phases): (Vec<_>, Vec<_>) = between_machines.partition(|message| message.kind == "Chosen");
        assert_eq!((phases.len(), announcements.len()), (4 * usize::from(n - 1), usize::from(n - 1)));
        assert_eq!(phases.len() + announcements.len(), expected);
        assert_eq!((results(&*run), latency_us(&*run)), (vec!["Paris".to_owned()], 4 * DELAY_US));
    }
}

#[test]
fn a_command_takes_two_messages_for_each_follower_and_four_delays_as_in_raft() {
    for (system, (n, expected)) in ["paxos", "raft"].into_iter().flat_map(|system| [(system, (4, 6)), (system, (7, 12))]) {
        let times = (0..10).map(|n| 2_000 + 20 * n);
        let (run, all) = deliveries(&writes(system, n, [1_000].into_iter().chain(times)), 3 * SECOND);
        let count = |kinds: &[&str]| {
            let late = all.iter().filter(|message| (1_990 * MS..2_500 * MS).contains(&message.at_us));
            late.filter(|message| message.ends.iter().all(|end| end.0 < n) && kinds.contains(&message.kind)).count()
        };
        let kinds: Vec<&str> = run.info().messages.iter().map(|kind| kind.name).collect();
        // Raft answers heartbeats.
        let heartbeats = count(&["Heartbeat"]) * if system == "raft" { 2 } else { 1 };
        assert_eq!(count(&kinds) - heartbeats, 10 * expected, "{system}, {n} servers");
        assert_eq!(latency_us(&*run), 4 * DELAY_US, "{system}");
    }
}

#[test]
fn a_leader_is_elected_with_two_messages_for_each_other_server() {
    for n in [4, 7] {
        let (run, all) = deliveries(&writes("paxos", n, []), SECOND);
        assert_eq!(all.iter().filter(|message| message.kind != "Heartbeat").count(), 2 * usize::from(n - 1));
        leader(&*run);
    }
}

#[test]
fn every_later_proposal_returns_the_first_chosen_value() {
    let run = run(&single(5, &[], &[(10, 0, "Zürich"), (100, 1, "Oslo"), (200, 0, "Lima")]), SECOND);
    assert_eq!(results(&*run), ["Zürich"; 3]);
    assert_eq!(others(&*run, Status::Holds), [""; 0]);
}

#[test]
fn quorum_sizes_must_overlap_unless_the_rule_is_broken() {
    for (promises, votes) in (1..=4).flat_map(|promises| (1..=4).map(move |votes| (promises, votes))) {
        let mut plan = single(4, &[("prepare_quorum", promises), ("accept_quorum", votes)], &[]);
        assert_eq!(open(&plan).err().map(|error| error.code), (promises + votes <= 4).then_some("no-overlap"));
        plan.mutants = vec!["disjoint_quorums".to_owned()];
        assert!(open(&plan).is_ok());
    }
    assert!(open(&single(4, &[("accept_quorum", 5)], &[])).is_err());
    assert!(open(&single(4, &[("learners", 4)], &[])).is_err());
}

#[test]
fn a_leader_with_a_small_accept_quorum_goes_on_without_a_majority() {
    let cluster = Cluster { servers: 5, clients: 1 };
    for (sizes, expected) in [([4, 2], "done"), ([0, 0], "unknown")] {
        let settings = [MULTI, ("prepare_quorum", sizes[0]), ("accept_quorum", sizes[1])];
        let mut plan = quiet("paxos", cluster, &settings, &[(1_100, cluster.client(0), "put", &[7])]);
        let leader = leader(&*run(&plan, SECOND));
        plan.faults = (0..5).map(NodeId).filter(|id| *id != leader).take(3).map(|id| at(1_000, Action::Crash(id))).collect();
        assert_eq!(results(&*run(&plan, 5 * SECOND)), [expected]);
    }
}

#[test]
fn nodes_that_lost_their_disks_stay_out_even_after_another_restart() {
    let mut plan = single(3, &[], &[(10, 0, "Paris"), (300, 0, "Lima"), (400, 1, "Oslo")]);
    let (acceptor, proposer) = (NodeId(0), NodeId(3));
    for (at_ms, empty) in [(100, true), (200, false)] {
        let again = |node| [at(at_ms, Action::Crash(node)), at(at_ms + 10, Action::Restart { node, empty })];
        plan.faults.extend([acceptor, proposer].into_iter().flat_map(again));
    }
    let run = run(&plan, SECOND);
    assert_eq!(results(&*run), ["Paris", "fail", "Paris"]);
    let silent = run.node(acceptor).expect("an acceptor");
    assert_eq!((silent.role.name(), silent.epoch), ("non-voter", Some(0)));
}

#[test]
fn a_later_slot_is_chosen_first_and_waits_for_the_earlier_one() {
    let cluster = Cluster { servers: 3, clients: 2 };
    let [first, second] = [0, 1].map(|n| cluster.client(n));
    let mut plan = quiet("paxos", cluster, &[MULTI], &[(1_000, first, "put", &[1]), (1_030, second, "put", &[2])]);
    let leader = leader(&*run(&plan, 900 * MS));
    plan.faults = lose_accepts(990..1_020);
    let states = |until_ms| run(&plan, until_ms * MS).log(leader, 1, 9).iter().map(|entry| entry.state).collect::<Vec<_>>();
    assert_eq!(states(1_060), [EntryState::Appended, EntryState::Committed]);
    assert_eq!(states(1_290), [EntryState::Applied; 2], "the leader resends before the client does");
}

#[test]
fn servers_catch_up_on_a_long_log_after_a_crash_and_after_a_restart_of_all() {
    let mut plan = writes("paxos", 3, []);
    plan.workload.generator = Some(Generator { end_us: 9 * SECOND, ..workload(10 * MS, 12 * MS, &[("append", 1)]) });
    let restart = |at_ms, node| at(at_ms, Action::Restart { node: NodeId(node), empty: false });
    plan.faults = vec![at(1_000, Action::Crash(NodeId(0))), restart(8_000, 0)];
    plan.faults.extend((0..3).flat_map(|node| [at(11_000, Action::Crash(NodeId(node))), restart(11_100, node)]));
    for until_s in [10, 13] {
        let run = run(&plan, until_s * SECOND);
        let store = |node| run.node(NodeId(node))?.fields.into_iter().find(|field| field.key.ends_with(".store"));
        let stores: Vec<FieldValue> = (0..3).filter_map(store).map(|field| field.value).collect();
        assert!(stores.len() == 3 && stores.iter().all(|store| *store == stores[0]));
        assert!(run.nodes().iter().filter_map(|node| node.log).all(|log| log.applied > 700));
        assert_eq!(others(&*run, Status::Holds), [""; 0]);
    }
}

#[test]
fn progress_is_unknown_while_a_fault_lasts_and_says_which() {
    let proposer = NodeId(3);
    let cases = [
        (vec![Action::Crash(NodeId(0)), Action::Crash(NodeId(1))], "paxos.paxos-progress.no-quorum"),
        (vec![Action::Cut(Cut::Islands(vec![vec![proposer]]))], "paxos.paxos-progress.network"),
        (vec![Action::Pause(NodeId(0)), Action::Pause(NodeId(1))], "paxos.paxos-progress.node"),
    ];
    for (faults, reason) in cases {
        let mut plan = single(3, &[], &[(10, 0, "Paris")]);
        plan.faults = faults.into_iter().map(|fault| at(5, fault)).collect();
        let ends = [Action::Heal(Vec::new()), Action::Resume(NodeId(0)), Action::Resume(NodeId(1))];
        plan.faults
            .extend(ends.into_iter().chain([Action::Restart { node: NodeId(0), empty: false }]).map(|end| at(200_000, end)));
        assert_eq!(progress(&*run(&plan, 199 * SECOND)), (Status::Unknown, reason));
        let healed = run(&plan, 210 * SECOND);
        assert_eq!((progress(&*healed).0, results(&*healed)), (Status::Holds, vec!["Paris".to_owned()]));
    }
    let lossy = Plan { faults: lose_accepts(0..99_000), ..single(3, &[], &[(10, 0, "Paris")]) };
    assert_eq!(progress(&*run(&lossy, 60 * SECOND)), (Status::Unknown, "paxos.paxos-progress.lost"));
    let hasty = run(&single(3, &[("ballot_timeout_us", 3_000)], &[(10, 0, "Paris")]), 100 * SECOND);
    assert_eq!(progress(&*hasty), (Status::Unknown, "paxos.paxos-progress.timeouts"));
}

#[test]
fn backoff_ends_the_duel_of_three_proposers_in_every_seed() {
    let cluster = Cluster { servers: 3, clients: 3 };
    let requests: Vec<_> = (0..3).map(|n| (10 + 3 * u64::from(n), cluster.client(n), "propose", &[][..])).collect();
    let mut plan = quiet("paxos", cluster, &[("backoff_us", 20_000)], &requests);
    (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (500, 500);
    let without = run(&Plan { mutants: vec!["no_backoff".to_owned()], ..plan.clone() }, SECOND);
    assert_eq!((progress(&*without).0, without.operations_with("ok")), (Status::Violated, 0));
    for seed in 0..200 {
        let run = run(&Plan { seed, ..plan.clone() }, 5 * SECOND);
        assert_eq!((progress(&*run).0, run.operations_with("ok")), (Status::Holds, 3), "seed {seed}");
    }
}

#[test]
fn no_proposer_starves_beside_a_busy_rival() {
    for seed in 1..4 {
        let mut plan = Plan { seed, network: Default::default(), ..single(3, &[], &[]) };
        plan.workload.generator = Some(workload(100 * MS, 200 * MS, &[("propose", 1)]));
        let run = run(&plan, 45 * SECOND);
        let slowest_us = run.operations(usize::MAX).iter().map(|it| it.returned_us.unwrap_or(u64::MAX) - it.invoked_us).max();
        assert!(slowest_us.is_some_and(|us| us < 2 * SECOND), "seed {seed}: {slowest_us:?}");
    }
}

#[test]
fn requests_that_give_up_one_after_another_add_up_to_a_violation_of_progress() {
    let cluster = Cluster { servers: 3, clients: 2 };
    let [first, second] = [0, 1].map(|n| cluster.client(n));
    let times = [(1_000, first), (1_030, second), (5_000, second), (9_000, second)];
    let settings = [MULTI, ("client_deadline_us", 1_500_000)];
    let mut plan = quiet("paxos", cluster, &settings, &times.map(|(at_ms, client)| (at_ms, client, "put", &[1][..])));
    let leader = leader(&*run(&plan, 900 * MS));
    plan.faults = [lose_accepts(990..1_020), vec![at(1_060, Action::Crash(leader))]].concat();
    assert_eq!(progress(&*run(&plan, 12 * SECOND)).0, Status::Holds);
    plan.mutants = vec!["leaves_holes".to_owned()];
    assert_eq!(progress(&*run(&plan, 12 * SECOND)), (Status::Violated, "paxos.paxos-progress.violated-stalled"));
}

#[test]
fn a_voter_that_restarts_without_a_vote_is_noticed() {
    let mut plan = single(3, &[], &[(10, 0, "Paris")]);
    let node = NodeId(0);
    let faults = [Action::Crash(node), Action::Disk { node, act: DiskAct::Corrupt(0) }, Action::Restart { node, empty: false }];
    plan.faults = faults.into_iter().zip(100..).map(|(fault, at_ms)| at(at_ms, fault)).collect();
    assert_eq!(others(&*run(&plan, SECOND), Status::Holds), [""; 0]);
    plan.mutants = vec!["rejoins_empty".to_owned()];
    assert!(others(&*run(&plan, SECOND), Status::Holds).concat().contains("promises-kept.violated-vote"));
}

/// A new leader leaves a hole, behind which two requests wait until their clients give up.
fn dead_log(deadline_ms: i64) -> Plan {
    let cluster = Cluster { servers: 3, clients: 2 };
    let requests = [(1_000, cluster.client(0), "put", &[1][..]), (1_030, cluster.client(1), "put", &[2])];
    let mut plan = quiet("paxos", cluster, &[MULTI, ("client_deadline_us", deadline_ms * 1_000)], &requests);
    let leader = leader(&*run(&plan, 900 * MS));
    plan.faults = [lose_accepts(990..1_020), vec![at(1_060, Action::Crash(leader))]].concat();
    Plan { mutants: vec!["leaves_holes".to_owned()], ..plan }
}

const GIVEN_UP: (Status, &str) = (Status::Unknown, "paxos.paxos-progress.given-up");

#[test]
fn progress_never_passes_because_a_client_gave_up() {
    for deadline_ms in [300, 1_200, 2_500] {
        let run = run(&dead_log(deadline_ms), 20 * SECOND);
        assert_eq!((progress(&*run), run.operations_with("ok")), (GIVEN_UP, 0), "{deadline_ms} ms");
    }
    assert_eq!(progress(&*run(&dead_log(10_000), 20 * SECOND)).0, Status::Violated);
    let mut cut_off = writes("paxos", 3, [1_000, 9_000]);
    cut_off.faults = vec![at(500, Action::Cut(Cut::Isolate(NodeId(3)))), at(6_000, Action::Heal(Vec::new()))];
    assert_eq!(progress(&*run(&cut_off, 8 * SECOND)), GIVEN_UP);
    assert_eq!(progress(&*run(&cut_off, 10 * SECOND)).0, Status::Holds, "a fault explains the wait, and a success follows");
}

#[test]
fn a_success_after_a_further_fault_does_not_excuse_an_abandoned_stall() {
    let mut plan = dead_log(2_500);
    let Some(Action::Crash(old)) = plan.faults.last().map(|fault| fault.action.clone()) else { panic!("the leader crashes") };
    let new = run(&plan, 5 * SECOND).nodes().into_iter().find(|node| node.id != old && node.role.name() == "leader");
    // The old leader has the only vote for the hole, and the next ballot needs its promise.
    plan.faults
        .extend([at(5_000, Action::Restart { node: old, empty: false }), at(5_000, Action::Crash(new.expect("a leader").id))]);
    let mut later = plan.workload.operations[0].clone();
    later.at_us = 8 * SECOND;
    plan.workload.operations.push(later);
    let run = run(&plan, 12 * SECOND);
    assert_eq!((progress(&*run), run.operations_with("ok")), (GIVEN_UP, 1));
}

#[test]
fn a_link_with_a_delay_of_its_own_does_not_hide_a_stall() {
    for delay_us in [MS, 3 * MS] {
        let mut plan = dead_log(10_000);
        let select = Selector { from: vec![NodeId(0)], to: vec![NodeId(1)], ..Selector::default() };
        let set = ChannelPatch { delay_us: Some((delay_us, delay_us)), ..ChannelPatch::default() };
        plan.faults.push(at(1_500, Action::Channel(ChannelRule { select, set })));
        assert_eq!(progress(&*run(&plan, 20 * SECOND)).0, Status::Violated, "{delay_us} us");
    }
}

#[test]
fn a_setting_that_changes_no_event_changes_no_verdict() {
    let cluster = Cluster { servers: 3, clients: 3 };
    let requests: Vec<_> = (0..3).map(|n| (10 + 3 * u64::from(n), cluster.client(n), "propose", &[][..])).collect();
    let mut duel = Plan { mutants: vec!["no_backoff".to_owned()], ..quiet("paxos", cluster, &[], &requests) };
    (duel.disk.fsync_us_min, duel.disk.fsync_us_max) = (500, 500);
    let lost = Plan { faults: lose_accepts(0..9_000), ..single(3, &[("retries", 0)], &[(10, 0, "Paris")]) };
    for (plan, name, status) in [(duel, "backoff_us", Status::Violated), (lost, "ballot_timeout_us", Status::Unknown)] {
        let runs = [1, 100_000, 3_600_000_000].map(|value| {
            let mut plan = plan.clone();
            plan.settings.push(Setting { name: name.to_owned(), value });
            let run = run(&plan, SECOND);
            (run.run_fingerprint(), progress(&*run))
        });
        assert!(runs.iter().all(|run| *run == runs[0] && run.1.0 == status), "{name}: {runs:?}");
    }
}

#[test]
fn a_broken_rule_of_quorums_gets_a_notice_exactly_if_it_changes_nothing() {
    for (servers, prepare, accept) in [(1, 0, 0), (2, 0, 0), (3, 0, 0), (3, 0, 3), (3, 1, 3), (4, 0, 0), (4, 3, 3), (4, 0, 4)] {
        let mut plan = single(servers, &[("prepare_quorum", prepare), ("accept_quorum", accept)], &[(10, 0, "Paris")]);
        // Delays differ, so the size of a quorum decides when a phase ends.
        plan.network.default.delay_us_max = 9 * MS;
        let correct = run(&plan, SECOND).run_fingerprint();
        for rule in ["even_majority", "disjoint_quorums"] {
            plan.mutants = vec![rule.to_owned()];
            let has_notice = notices(&plan, Lang::En).iter().any(|notice| notice.name == Some(rule));
            assert_eq!(
                has_notice,
                run(&plan, SECOND).run_fingerprint() == correct,
                "{rule}: {prepare} and {accept} of {servers}"
            );
        }
    }
}

#[test]
fn a_restarted_follower_executes_its_saved_votes_without_fetching_them() {
    #[derive(Default)]
    struct Keys(Vec<&'static str>);
    impl Sink for Keys {
        fn event(&mut self, _: &Event) {}

        fn note(&mut self, note: &Note) {
            self.0.push(note.kind.key);
        }
    }
    let mut plan = writes("paxos", 3, [1_000, 1_100]);
    let node = NodeId((leader(&*run(&plan, 900 * MS)).0 + 1) % 3);
    plan.faults = vec![at(2_000, Action::Crash(node)), at(2_010, Action::Restart { node, empty: false })];
    let (mut run, mut keys) = (run(&plan, 2 * SECOND), Keys::default());
    while run.now_us() < 3 * SECOND && run.step(&mut keys).is_some() {}
    assert_eq!(run.node(node).and_then(|node| node.log).map(|log| log.applied), Some(2));
    assert!(!keys.0.contains(&"paxos.fetches"));
}
