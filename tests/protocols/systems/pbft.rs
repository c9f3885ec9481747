//! PBFT and HotStuff: message counts, quorums of every size, catching up, progress, forgeries and proofs of misbehavior.

use crate::support::runs::{assert_unknown_after_a_gap, at, field, others, quiet, run, workload};
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_scenario::file;
use netsplit_sim::plan::{Action, Cluster, Cut, Plan, Setting};
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_sim::traitor::TraitorAct;
use netsplit_toolkit::open;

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
        let proof = |lie| {
            let run = run(&Plan { faults: vec![at(1, behave(0, lie))], ..writes(system, 4, [10]) }, 4 * SECOND);
            run.traitors().remove(0).conviction
        };
        let [first, second] = proof("equivocate").expect("two honest replicas hold different proposals").messages;
        assert_eq!((first.claim.about, &*first.claim.label, &*second.claim.label), (second.claim.about, "A", "no-op"));
        assert_ne!(first.to, second.to);
        assert_eq!(["silent", "truth", "wrong-reply"].map(proof), [None, None, None], "{system}");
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

/// A plan of four replicas and one client, with these further lines of a scenario file.
fn four(system: &str, lines: &str) -> Plan {
    let text = format!("system = \"{system}\"\n[plan]\ncluster = {{ servers = 4, clients = 1 }}\nend = \"60 s\"\n{lines}");
    file::read("test", &text).unwrap_or_else(|wrong| panic!("{wrong:#?}")).1.plan
}

/// Asserts that a run passes a test, and that it fails with the rules that old links keep.
#[track_caller]
fn assert_corrected(mut plan: Plan, until_us: u64, passes: impl Fn(&dyn Run, &Seen) -> bool) {
    let (run, seen) = watch(&plan, until_us);
    assert!(passes(&*run, &seen), "{}: {:?}", plan.system, seen.notes);
    assert_eq!(others(&*run, Status::Holds), [""; 0]);
    plan.settings.push(Setting { name: "behaviour".to_owned(), value: 1 });
    let (run, seen) = watch(&plan, until_us);
    assert!(!passes(&*run, &seen), "{}, version 1", plan.system);
}

fn has_executed(run: &dyn Run, node: u16, label: &str) -> bool {
    field(run, NodeId(node), "last-request") == Some(FieldValue::Data(label.to_owned()))
}

fn verdict(plan: &Plan, until_us: u64, property: &str) -> (Status, &'static str) {
    let verdict = run(plan, until_us).verdicts().into_iter().find(|it| it.property == property).expect("a verdict");
    (verdict.status, verdict.note.kind.key)
}

/// Only R1 gets the COMMITs for the request that ends a checkpoint period, and then it reboots.
const REBOOT_AT_CHECKPOINT: &str = r#"
    settings = { checkpoint_period = 1 }
    network = { delay = "20 ms" }
    operations = [{ at = "100 ms", client = "client 1", ask = "put x 1" }]
    faults = [
        { at = "1 ms", do = { crash = "R3" } },
        { at = "2 ms", do = { channel = { kind = "Commit", from = ["R0", "R2"], to = ["R0", "R2"], loss = "100 %" } } },
        { at = "220 ms", do = { crash = "R1" } },
        { at = "230 ms", do = { restart = "R1" } },
        { at = "700 ms", do = "reset-channels" },
    ]"#;

#[test]
fn a_replica_that_reboots_at_a_checkpoint_still_passes_on_its_decisions() {
    assert_corrected(four("pbft", REBOOT_AT_CHECKPOINT), 4 * SECOND, |run, _| run.operations_with("ok") == 1);
}

#[test]
fn a_traitor_cannot_make_the_next_leader_build_on_an_old_block() {
    // R0 keeps its blocks from R1, and is the first to show it a quorum of timeouts.
    let lines = r#"
        disk = { fsync = "1 ms" }
        network = { delay = "2 ms", rules = [{ from = ["R2", "R3", "client 1"], to = ["R1"], delay = "40 ms" }] }
        operations = [{ at = "10 ms", client = "client 1", ask = "put x 1" }]
        faults = [
            { at = "1 ms", do = { traitor = { node = "R0", lie = "silent", to = ["R1"] } } },
            { at = "28 ms", do = { traitor = { node = "R0", lie = "silent" } } },
            { at = "420 ms", do = { traitor = { node = "R0", lie = "hide-certificate" } } },
        ]"#;
    assert_corrected(four("hotstuff", lines), 800 * MS, |run, seen| {
        let says = |key| seen.notes.contains(&key);
        run.operations_with("ok") == 1 && says("hotstuff.lacks-certificate") && !says("hotstuff.keeps-lock")
    });
}

#[test]
fn a_replica_that_timed_out_alone_falls_silent_once_it_has_caught_up() {
    let lines = r#"
        network = { delay = "20 ms" }
        operations = [{ at = "10 ms", client = "client 1", ask = "put x 1" }, { at = "2 s", client = "client 1", ask = "put x 2" }]
        faults = [{ at = "55 ms", do = { cut = { isolate = "R3" } } }, { at = "600 ms", do = { heal = [] } }]"#;
    for system in BOTH {
        assert_corrected(four(system, lines), 4 * SECOND, |run, seen| {
            seen.notes.iter().any(|key| key.ends_with(".times-out")) && has_executed(run, 3, "A2") && run.next_due_us().is_none()
        });
    }
}

#[test]
fn a_request_that_reached_one_replica_completes_without_its_client() {
    let lines = r#"
        network = { delay = "20 ms", rules = [{ from = ["client 1"], to = ["R0", "R1", "R2"], loss = "100 %" }] }
        settings = { client_retry_us = "30 ms" }
        operations = [{ at = "10 ms", client = "client 1", ask = "put x 1" }]
        faults = [
            { at = "1 ms", do = { cut = { one-way = { from = ["R3"], to = ["R0", "R1", "R2"] } } } },
            { at = "100 ms", do = { crash = "client 1" } },
            { at = "600 ms", do = { heal = [] } },
        ]"#;
    for system in BOTH {
        let run = run(&four(system, lines), 4 * SECOND);
        assert!((0..4).all(|node| has_executed(&*run, node, "A")) && run.next_due_us().is_none(), "{system}");
    }
}

#[test]
fn a_link_that_loses_nothing_does_not_excuse_a_stall() {
    for change in [r#"delay = "2 ms""#, r#"delay = "5 ms""#, r#"duplicate = "50 %""#] {
        let lines = format!(
            r#"
            settings = {{ view_timeout_us = "80 ms", resend_us = "50 ms", client_retry_us = "100 ms", client_deadline_us = "60 s" }}
            mutants = ["rotates_every_view"]
            disk = {{ fsync = "1 ms" }}
            network = {{ delay = "4 ms", rules = [{{ from = ["R0"], to = ["R1"], {change} }}] }}
            operations = [{{ at = "20 ms", client = "client 1", ask = "put x 1" }}]
            faults = [{{ at = "1 ms", do = {{ crash = "R3" }} }}]"#
        );
        assert_eq!(verdict(&four("hotstuff", &lines), 8 * SECOND, "bft-progress").0, Status::Violated, "{change}");
    }
}

#[test]
fn progress_never_passes_because_a_client_gave_up() {
    let given_up = (Status::Unknown, "pbft.bft-progress.given-up");
    for system in BOTH {
        let mut hasty = writes(system, 4, [10]);
        hasty.settings.push(Setting { name: "client_deadline_us".to_owned(), value: 1_000 });
        assert_eq!(verdict(&hasty, SECOND, "bft-progress"), given_up, "{system}");
    }
    // In version 1, only the next request ends this stall.
    let mut stalled = four("pbft", REBOOT_AT_CHECKPOINT);
    stalled.settings.push(Setting { name: "behaviour".to_owned(), value: 1 });
    stalled.workload.operations.extend(writes("pbft", 4, [6_000]).workload.operations);
    assert_eq!(run(&stalled, 10 * SECOND).operations_with("ok"), 1);
    assert_eq!([5_500 * MS, 6_010 * MS, 10 * SECOND].map(|at_us| verdict(&stalled, at_us, "bft-progress")), [given_up; 3]);
}

#[test]
fn a_success_restores_progress_after_a_client_gave_up_during_a_partition() {
    for system in BOTH {
        let faults = vec![at(1, Action::Cut(Cut::Isolate(NodeId(4)))), at(5_500, Action::Heal(Vec::new()))];
        let plan = Plan { faults, ..writes(system, 4, [10, 6_000]) };
        let statuses = [5_900 * MS, 7 * SECOND].map(|at_us| verdict(&plan, at_us, "bft-progress").0);
        assert_eq!(statuses, [Status::Unknown, Status::Holds], "{system}");
    }
}

#[test]
fn a_reply_that_precedes_every_honest_execution_is_judged_by_it() {
    for (lie, status) in [("truth", Status::Holds), ("wrong-reply", Status::Violated)] {
        let lines = format!(
            r#"
            mutants = ["first_reply"]
            network = {{ delay = "2 ms", rules = [{{ kind = "Commit", to = ["R0", "R1", "R2"], delay = "50 ms" }}] }}
            operations = [{{ at = "10 ms", client = "client 1", ask = "get x" }}]
            faults = [{{ at = "1 ms", do = {{ traitor = {{ node = "R3", lie = "{lie}" }} }} }}]"#
        );
        let plan = four("pbft", &lines);
        assert_eq!(verdict(&plan, 50 * MS, "true-replies"), (Status::Unknown, "pbft.true-replies.unjudged"), "{lie}");
        assert_eq!(verdict(&plan, SECOND, "true-replies").0, status, "{lie}");
    }
}
