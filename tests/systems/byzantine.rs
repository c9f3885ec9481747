//! PBFT and HotStuff: message counts, quorums of every size, catching up, forgeries and convictions.

use crate::common::{assert_unknown_after_a_gap, at, field, others, quiet, run, workload};
use netsplit::base::time::{MS, SECOND};
use netsplit::base::{NodeId, Note};
use netsplit::contract::inspect::FieldValue;
use netsplit::contract::run::Run;
use netsplit::contract::verdict::Status;
use netsplit::sim::plan::{Action, Cluster, Cut, Plan};
use netsplit::sim::trace::{Event, EventKind, Sink};
use netsplit::sim::traitor::TraitorAct;
use netsplit::systems::open;

const BOTH: [&str; 2] = ["pbft", "hotstuff"];
const DELAY_US: u64 = 2 * MS;

/// A quiet plan with instant disks, in which one client writes at these times, in milliseconds.
fn writes(system: &str, servers: u16, at_ms: impl IntoIterator<Item = u64>) -> Plan {
    let cluster = Cluster { servers, clients: 1 };
    let planned: Vec<_> = at_ms.into_iter().map(|at_ms| (at_ms, cluster.client(0), "put", &[7][..])).collect();
    let mut plan = quiet(system, cluster, &[], &planned);
    (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (0, 0);
    plan
}

fn behave(node: u16, lie: &str) -> Action {
    Action::Traitor { node: NodeId(node), act: TraitorAct::Behave { lie: lie.to_owned(), to: Vec::new() } }
}

#[derive(Default)]
struct Seen {
    deliveries: Vec<Event>,
    notes: Vec<&'static str>,
}

impl Sink for Seen {
    fn event(&mut self, event: &Event) {
        self.deliveries.extend((event.kind == EventKind::Delivered).then_some(*event));
    }

    fn note(&mut self, note: &Note) {
        self.notes.push(note.kind.key);
    }
}

fn watch(plan: &Plan, until_us: u64) -> (Box<dyn Run>, Seen) {
    let (mut run, mut seen) = (open(plan).expect("the plan opens"), Seen::default());
    while run.next_due_us().is_some_and(|due_us| due_us <= until_us) {
        run.step(&mut seen);
    }
    (run, seen)
}

/// The messages between replicas, and the message delays that the last request took.
fn cost(plan: &Plan) -> (u16, u64) {
    let (run, seen) = watch(plan, 10 * SECOND);
    let is_inside = |event: &&Event| [event.node(), Some(event.peer)].iter().flatten().all(|node| !plan.cluster.is_client(*node));
    let last = &run.operations(1)[0];
    assert_eq!(run.next_due_us(), None, "an idle cluster is silent");
    (seen.deliveries.iter().filter(is_inside).count() as u16, (last.returned_us.expect("a result") - last.invoked_us) / DELAY_US)
}

#[test]
fn a_lone_request_costs_quadratically_many_messages_in_pbft_and_linearly_many_in_hotstuff() {
    for n in [4, 7, 31] {
        assert_eq!(cost(&writes("pbft", n, [10])), (2 * n * (n - 1), 5));
        assert_eq!(cost(&writes("hotstuff", n, [10])), (4 * 2 * (n - 1), 9));
    }
}

#[test]
fn a_checkpoint_costs_a_message_from_each_replica_to_each_other() {
    assert_eq!(cost(&writes("pbft", 4, (1..=8).map(|n| n * 100))).0, 8 * 24 + 4 * 3);
}

#[test]
fn a_quorum_is_right_for_every_size() {
    for (system, (n, quorum)) in
        BOTH.into_iter().flat_map(|it| [(1, 1), (2, 2), (3, 2), (4, 3), (5, 4), (6, 4), (7, 5), (8, 6)].map(|size| (it, size)))
    {
        let succeeds = |up: u16| {
            let faults = (up..n).map(|node| at(1, Action::Crash(NodeId(node)))).collect();
            run(&Plan { faults, ..writes(system, n, [10]) }, 3 * SECOND).operations_with("ok") == 1
        };
        assert!(succeeds(quorum) && !succeeds(quorum - 1), "{system}, {n} replicas");
    }
}

#[test]
fn a_replica_that_was_away_catches_up() {
    for (system, how) in [("pbft", "pbft.installs-state"), ("hotstuff", "hotstuff.fetches")] {
        let faults = vec![at(1, Action::Cut(Cut::Isolate(NodeId(3)))), at(8_950, Action::Heal(Vec::new()))];
        let (run, seen) = watch(&Plan { faults, ..writes(system, 4, (1..=20).map(|n| n * 500)) }, 12 * SECOND);
        assert!(seen.notes.contains(&how), "{system}");
        assert_eq!(field(&*run, NodeId(3), "last-request"), Some(FieldValue::Data("A20".to_owned())), "{system}");
        assert_eq!(others(&*run, Status::Holds), [""; 0]);
    }
}

#[test]
fn all_replicas_restart_at_once_and_lose_nothing() {
    for system in BOTH {
        let mut plan = writes(system, 4, (1..=11).map(|n| n * 100));
        plan.workload.operations.extend(quiet(system, plan.cluster, &[], &[(2_000, NodeId(4), "get", &[])]).workload.operations);
        let outage = |node| [at(1_500, Action::Crash(node)), at(1_600, Action::Restart { node, empty: false })];
        plan.faults = (0..4).map(NodeId).flat_map(outage).collect();
        let run = run(&plan, 5 * SECOND);
        assert_eq!((run.operations(1)[0].response.as_deref(), run.operations_with("ok")), (Some("7"), 12), "{system}");
        assert_eq!(others(&*run, Status::Holds), [""; 0]);
    }
}

#[test]
fn the_receiver_of_a_forgery_says_why_it_refuses() {
    for (system, (node, lie, why)) in BOTH.into_iter().flat_map(|it| {
        [(1, "forge-vote", "pbft.refuses-forgery"), (0, "forge-request", "pbft.refuses-invented")].map(|lie| (it, lie))
    }) {
        let (run, seen) = watch(&Plan { faults: vec![at(1, behave(node, lie))], ..writes(system, 4, [10]) }, 4 * SECOND);
        assert!(seen.notes.contains(&why), "{system}, {lie}");
        assert_eq!((run.operations_with("ok"), others(&*run, Status::Holds)), (1, Vec::new()), "{system}, {lie}");
    }
}

#[test]
fn only_contradictory_messages_convict() {
    for system in BOTH {
        let conviction = |lie| {
            let run = run(&Plan { faults: vec![at(1, behave(0, lie))], ..writes(system, 4, [10]) }, 4 * SECOND);
            run.traitors().remove(0).conviction
        };
        let [first, second] = conviction("equivocate").expect("two honest replicas hold different proposals").messages;
        assert_eq!((first.claim.about, &*first.claim.label, &*second.claim.label), (second.claim.about, "A", "no-op"));
        assert_ne!(first.to, second.to);
        assert_eq!(["silent", "truth", "wrong-reply"].map(conviction), [None, None, None], "{system}");
    }
}

#[test]
fn progress_is_unknown_with_too_many_faulty_replicas() {
    for system in BOTH {
        let faults = vec![at(1, behave(0, "silent")), at(1, Action::Crash(NodeId(3)))];
        let run = run(&Plan { faults, ..writes(system, 4, [10]) }, 3 * SECOND);
        let open: Vec<_> =
            run.verdicts().into_iter().filter(|it| it.status != Status::Holds).map(|it| (it.status, it.note.kind.key)).collect();
        assert_eq!(open, [(Status::Unknown, "pbft.bft-progress.faulty")]);
    }
}

#[test]
fn impossible_clusters_are_refused() {
    for system in BOTH {
        let place = |servers, settings: &[_]| {
            open(&quiet(system, Cluster { servers, clients: 1 }, settings, &[])).err().map(|it| it.place)
        };
        assert_eq!([place(64, &[]), place(3, &[("tolerated", 2)])], [None, None]);
        assert_eq!(place(65, &[]).as_deref(), Some("cluster.servers"));
        assert_eq!(place(3, &[("tolerated", 3)]).as_deref(), Some("settings.tolerated"));
    }
}

#[test]
fn unchecked_events_leave_every_verdict_unknown() {
    for system in BOTH {
        let mut plan = writes(system, 4, []);
        plan.workload.generator = Some(workload(10 * MS, 20 * MS, &[("put", 1)]));
        assert_unknown_after_a_gap(&plan);
    }
}
