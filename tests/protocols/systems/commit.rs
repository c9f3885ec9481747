//! Two-phase commit: its costs, its recovery, its checks and its picture. Messages take 2 ms and writes 1 ms.

use crate::support::legibility::{Fault, assert_fits, assert_legible_except};
use crate::support::runs::{
    Planned, assert_unknown_after_a_gap, at, field, others, quiet, restart, rough, run, trouble, workload,
};
use crate::support::scenes::texts;
use netsplit_base::time::{MS, SECOND};
use netsplit_base::{NodeId, Note};
use netsplit_commit::ENTRY;
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::rift;
use netsplit_drawing::scene::Scene;
use netsplit_sim::plan::{
    Action, ChannelPatch, ChannelRule, Cluster, Cut, DiskAct, Operation, Plan, Selector, Setting, Workload,
};
use netsplit_sim::trace::{Event, EventKind, NoTrace, Sink};
use netsplit_toolkit::past::Past;
use netsplit_toolkit::{ViewInput, open};
use netsplit_words::{Lang, Names, side_letter};

const C: NodeId = NodeId(0);
const P1: NodeId = NodeId(1);
const P2: NodeId = NodeId(2);
const P3: NodeId = NodeId(3);
const CLIENT: NodeId = NodeId(4);

/// The request leaves at 10 ms. Prepare arrives at 15 ms, the votes at 18 ms, and Commit at 21 ms.
const PUT: Planned<'static> = (10, CLIENT, "put", &[7]);

fn plan_with(participants: u16, operations: &[Planned<'_>]) -> Plan {
    let mut plan = quiet("commit", Cluster { servers: participants + 1, clients: 1 }, &[], operations);
    (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (MS, MS);
    plan
}

fn with_faults(operations: &[Planned<'_>], faults: impl IntoIterator<Item = (u64, Action)>) -> Plan {
    Plan { faults: faults.into_iter().map(|(at_ms, action)| at(at_ms, action)).collect(), ..plan_with(3, operations) }
}

fn kind(name: &str) -> u8 {
    (ENTRY.info)().messages.iter().position(|kind| kind.name == name).expect("a kind of message") as u8
}

/// The saved decisions of P1, P2 and P3 on the latest transaction.
fn decisions(run: &dyn Run) -> [&'static str; 3] {
    [P1, P2, P3].map(|node| match field(run, node, "decision") {
        Some(FieldValue::Word(key)) => key.trim_start_matches("commit.decision."),
        other => panic!("{other:?}"),
    })
}

/// The status of the check on progress, and the last part of its sentence's key.
fn progress(run: &dyn Run) -> (Status, &'static str) {
    let verdict = run.verdicts().into_iter().find(|verdict| verdict.property == "doubt-ends").expect("it is checked");
    (verdict.status, verdict.note.kind.key.trim_start_matches("commit.doubt-ends."))
}

#[derive(Default)]
struct Deliveries(Vec<Event>);

impl Sink for Deliveries {
    fn event(&mut self, event: &Event) {
        self.0.extend((event.kind == EventKind::Delivered).then_some(*event));
    }

    fn note(&mut self, _: &Note) {}
}

/// Plays a plan until nothing is pending.
fn deliveries(plan: &Plan) -> (Box<dyn Run>, Vec<Event>) {
    let (mut run, mut deliveries) = (open(plan).expect("it opens"), Deliveries::default());
    while run.step(&mut deliveries).is_some() {
        assert!(run.executed() < 10_000, "the run goes on forever");
    }
    (run, deliveries.0)
}

#[test]
fn a_commit_takes_three_messages_per_participant_four_with_acknowledgments_and_four_delays() {
    for (n, with_acks) in [(1, 4), (4, 16), (7, 28)] {
        let client = NodeId(n + 1);
        let mut plan = plan_with(n, &[(10, client, "put", &[7])]);
        (plan.disk.fsync_us_min, plan.disk.fsync_us_max) = (0, 0);
        let (run, mut messages) = deliveries(&plan);
        messages.retain(|event| event.peer != client && event.node() != Some(client));
        assert_eq!(messages.len(), with_acks);
        assert_eq!(messages.iter().filter(|event| event.sub != kind("Ack")).count(), 3 * usize::from(n));
        let operation = &run.operations(1)[0];
        assert_eq!((operation.outcome, operation.returned_us), ("ok", Some(operation.invoked_us + 4 * 2 * MS)));
    }
}

#[test]
fn an_abort_is_neither_saved_by_the_coordinator_nor_acknowledged() {
    let (run, messages) = deliveries(&plan_with(3, &[(10, CLIENT, "veto", &[2])]));
    assert_eq!((decisions(&*run), run.operations_with("fail")), (["abort"; 3], 1));
    assert!(messages.iter().all(|event| event.sub != kind("Ack")));
    // The first record of every disk, and the start of the transaction.
    assert_eq!(run.node(C).expect("it exists").disk.0, 2);
}

#[test]
fn participants_block_while_the_coordinator_is_down_and_follow_its_disk_afterward() {
    for (crash_ms, decision) in [(17, "abort"), (19, "commit")] {
        let cut = Action::Cut(Cut::Isolate(C));
        let faults = [(crash_ms, cut), (crash_ms + 1, Action::Crash(C)), (30, Action::Heal(Vec::new())), (60_000, restart(C))];
        let plan = with_faults(&[PUT], faults);
        let blocked = run(&plan, 59 * SECOND);
        assert_eq!(
            (decisions(&*blocked), progress(&*blocked), blocked.violation_count()),
            (["none"; 3], (Status::Unknown, "down"), 0)
        );
        let after = run(&plan, 62 * SECOND);
        assert_eq!((decisions(&*after), others(&*after, Status::Holds)), ([decision; 3], Vec::new()));
    }
}

#[test]
fn the_coordinator_resends_commit_until_all_acknowledge() {
    let mut plan = with_faults(&[PUT], [(20, Action::Crash(P3)), (5_500, restart(P3))]);
    plan.mutants = vec!["never_asks".to_owned()];
    assert_eq!(field(&*run(&plan, 5 * SECOND), C, "open"), Some(FieldValue::Int(1)));
    let after = run(&plan, 7 * SECOND);
    assert_eq!((decisions(&*after), field(&*after, C, "open")), (["commit"; 3], Some(FieldValue::Int(0))));
}

#[test]
fn a_peer_that_has_not_voted_aborts_and_refuses_the_late_prepare() {
    let faults = [(1, Action::Hold(vec![(C, P3)])), (14, Action::Pause(C)), (2_000, Action::Release(vec![(C, P3)]))];
    let after = run(&with_faults(&[PUT], faults), 3 * SECOND);
    assert_eq!((decisions(&*after), field(&*after, P3, "locks")), (["abort"; 3], Some(FieldValue::Int(0))));
    assert!(after.messages().iter().any(|message| (message.from, message.kind) == (P3, kind("No"))));
}

#[test]
fn a_lock_that_is_taken_again_after_a_restart_refuses_its_key_only() {
    let mut plan =
        with_faults(&[PUT, (100, CLIENT, "put", &[8]), (200, CLIENT, "put", &[9])], [(20, Action::Crash(P2)), (50, restart(P2))]);
    plan.workload.operations[2].operation.key = "y".to_owned();
    let outcomes: Vec<_> = run(&plan, 500 * MS).operations(3).iter().map(|operation| operation.outcome).collect();
    assert_eq!(outcomes, ["ok", "fail", "ok"]);
}

#[test]
fn a_late_copy_of_a_request_starts_no_transaction_even_after_a_restart() {
    let mut plan = with_faults(&[PUT], [(100, Action::Crash(C)), (101, restart(C))]);
    let set = ChannelPatch {
        duplicate_ppm: Some(1_000_000),
        reorder_ppm: Some(500_000),
        reorder_us_max: Some(SECOND),
        ..Default::default()
    };
    plan.network.rules.push(ChannelRule { select: Selector { kind: Some(kind("Begin")), ..Selector::default() }, set });
    let mut across_restart = 0;
    for seed in 0..20 {
        let (_, messages) = deliveries(&Plan { seed, ..plan.clone() });
        let times = |name| messages.iter().filter(|event| event.sub == kind(name)).map(|event| event.at_us).collect::<Vec<_>>();
        assert_eq!(times("Prepare").len(), 3, "seed {seed}");
        across_restart += usize::from(matches!(times("Begin")[..], [first, second] if first < 90 * MS && second > 101 * MS));
    }
    assert!(across_restart > 0);
}

#[test]
fn a_coordinator_without_its_log_presumes_nothing() {
    let corrupt = (40, Action::Disk { node: C, act: DiskAct::Corrupt(0) });
    for harm in [vec![(50, Action::Restart { node: C, empty: true })], vec![corrupt, (50, restart(C))]] {
        let unheard = [(19, Action::Cut(Cut::Isolate(C))), (30, Action::Crash(C)), (31, Action::Heal(Vec::new()))];
        let after = run(&with_faults(&[PUT], unheard.into_iter().chain(harm)), 60 * SECOND);
        assert_eq!(
            (decisions(&*after), progress(&*after), after.violation_count()),
            (["none"; 3], (Status::Unknown, "log-lost"), 0)
        );
    }
}

#[test]
fn a_doubt_that_outlasts_the_faults_is_a_violation_in_an_idle_cluster_and_in_a_busy_one() {
    let faults = [
        (19, Action::Cut(Cut::Isolate(P1))),
        (22, Action::Pause(P3)),
        (100, Action::Heal(Vec::new())),
        (200, Action::Resume(P3)),
    ];
    let mut idle = with_faults(&[(10, CLIENT, "veto", &[2])], faults);
    idle.settings = ["vote_timeout_us", "doubt_timeout_us"].map(|name| Setting { name: name.to_owned(), value: 50_000 }).into();
    // An idle cluster shows it at once. A busy one always has something pending, so it takes twelve rounds.
    for (mut plan, earliest_ms) in [(idle.clone(), 200), (Plan { workload: busy(&idle), ..idle }, 700)] {
        assert_eq!(run(&plan, 1_200 * MS).violation_count(), 0);
        plan.mutants = vec!["never_asks".to_owned()];
        assert_eq!(progress(&*run(&plan, 20 * MS)), (Status::Unknown, "network"));
        assert_eq!(progress(&*run(&plan, 150 * MS)), (Status::Unknown, "stalled"));
        assert_eq!(run(&plan, earliest_ms * MS - 1).violation_count(), 0);
        assert_eq!(progress(&*run(&plan, (earliest_ms + 300) * MS)), (Status::Violated, "violated"));
    }
}

fn busy(plan: &Plan) -> Workload {
    Workload { generator: Some(workload(2 * MS, 4 * MS, &[("put", 1)])), ..plan.workload.clone() }
}

#[test]
fn events_that_were_not_checked_leave_every_verdict_open() {
    let plan = plan_with(3, &[]);
    assert_unknown_after_a_gap(&Plan { workload: busy(&plan), ..plan });
}

#[test]
fn impossible_clusters_and_requests_are_refused() {
    let opens = |servers| open(&Plan::new("commit", servers, 1)).map(drop).map_err(|error| error.place);
    assert_eq!([1, 2, 13, 14].map(|servers| opens(servers).is_ok()), [false, true, true, false]);
    assert_eq!(opens(1), Err("cluster.servers".to_owned()));
    let run = open(&plan_with(3, &[])).expect("it opens");
    let understands = |verb: &str, args: &[u64], target| {
        run.understands(&Operation { verb: verb.to_owned(), key: "x".to_owned(), args: args.to_vec(), target })
    };
    assert_eq!([0, 1, 3, 4, u64::MAX].map(|n| understands("veto", &[n], None)), [false, true, true, false, false]);
    assert_eq!([C, P1].map(|target| understands("put", &[u64::MAX], Some(target))), [true, false]);
    assert!(!understands("put", &[], None) && !understands("get", &[], None));
}

fn picture(run: &dyn Run, options: &ViewOptions) -> Scene {
    (ENTRY.pictures.views[0].draw)(&ViewInput {
        run,
        names: Names::of(run),
        now_us: run.now_us() as f64,
        options,
        past: Past::default(),
    })
}

#[test]
fn the_picture_stays_with_the_transaction_in_doubt_and_names_the_latest_that_its_lock_refused() {
    let plan =
        with_faults(&[PUT, (100, CLIENT, "put", &[8]), (200, CLIENT, "put", &[9])], [(20, Action::Crash(P2)), (50, restart(P2))]);
    let scene = picture(&*run(&plan, 516 * MS), &ViewOptions::sized(1100.0, 600.0));
    let label = |id| scene.find(id).and_then(|shape| shape.label.clone()).expect(id).replace('\u{a0}', " ");
    assert_eq!(label("doubt"), "T1 in doubt for 500 ms, 1 of 3 must wait");
    assert_eq!(label("decision"), "On C's disk: commit, point of no return");
    assert_eq!(label("node:1"), "P1, participant. Vote: yes, on disk. Decision: commit, on disk. Lock: x free");
    assert_eq!(
        label("node:2"),
        "P2, participant. Vote: yes, on disk. Decision: in doubt, for 500 ms. Lock: x locked, refused T3"
    );
}

#[test]
fn the_picture_of_any_run_fits_every_stage() {
    for (seed, participants) in [1, 2, 3, 3, 5, 12].into_iter().enumerate() {
        let mut plan = Plan { seed: seed as u64, ..plan_with(participants, &[]) };
        plan.workload.generator = Some(workload(100 * MS, 300 * MS, &[("put", 4), ("veto", 1)]));
        plan.network.default = rough(50_000);
        plan.faults = trouble(&plan, 10 * SECOND);
        plan.faults.extend([at(9_000, Action::Crash(P1)), at(9_001, Action::Restart { node: P1, empty: true })]);
        let mut run = open(&plan).expect("it opens");
        for frame in 0..40 {
            for (width, height) in [(320.0, 150.0), (360.0, 250.0), (640.0, 300.0), (940.0, 480.0), (1600.0, 900.0)] {
                let options = ViewOptions { lang: Lang::ALL[frame % 2], ..ViewOptions::sized(width, height) };
                let scene = picture(&*run, &options);
                let what = format!("seed {seed}, event {}", run.executed());
                assert_fits(&scene, &what);
                assert_legible_except(&[Fault::Shortened, Fault::CrossesEdge], &scene, &what);
            }
            while run.now_us() < frame as u64 * 300 * MS && run.step(&mut NoTrace).is_some() {}
            (0..frame % 7).for_each(|_| _ = run.step(&mut NoTrace));
        }
    }
}

#[test]
fn the_picture_names_the_sides_of_a_partition_that_is_being_drawn() {
    let options = ViewOptions { draft: Some(vec![vec![C, P1, CLIENT], vec![P2, P3]]), ..ViewOptions::sized(1100.0, 600.0) };
    let scene = picture(&*run(&plan_with(3, &[]), MS), &options);
    let count = |side| texts(&scene).into_iter().filter(|text| *text == side_letter(Lang::En, side)).count();
    assert_eq!([0, 1].map(count), [1, 1]);
    assert!(scene.find(rift::ID).is_none(), "a draft cannot be healed");
}

#[test]
fn every_partition_into_two_sides_is_one_rift() {
    for chosen in 1..16_u16 {
        let side = Vec::from_iter([P1, P2, P3, CLIENT].into_iter().filter(|node| chosen >> (node.0 - 1) & 1 == 1));
        let run = run(&with_faults(&[PUT], [(20, Action::Cut(Cut::Islands(vec![side.clone()])))]), 30 * MS);
        for (width, height) in [(1026.0, 434.0), (360.0, 430.0), (470.0, 350.0)] {
            let scene = picture(&*run, &ViewOptions::sized(width, height));
            let rifts = scene.shapes.iter().filter(|shape| shape.id.as_deref() == Some(rift::ID));
            assert_eq!(rifts.count(), 1, "{side:?} at {width} px");
        }
    }
}

#[test]
fn participants_are_blocked_once_their_timeout_has_passed_and_the_client_has_no_answer() {
    let plan = with_faults(&[PUT], [(17, Action::Crash(C))]);
    for (at_ms, blocked, result) in [(17, 0, "Waiting"), (1_500, 3, "No answer")] {
        let scene = picture(&*run(&plan, at_ms * MS), &ViewOptions::sized(1100.0, 600.0));
        assert_eq!(texts(&scene).into_iter().filter(|text| *text == "blocked").count(), blocked);
        assert_eq!(scene.find("result").and_then(|shape| shape.label.as_deref()), Some(result));
    }
}
