//! Raft's checks on a shown state: right designs pass them, and each bug fails the one that names it.

mod pictures;
mod program;
mod puppets;
mod rules;

use self::program::{Variant, raft};
use crate::own::kit::{engine, plan};
use crate::support::runs::at;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::Status;
use netsplit_contract::run::Run;
use netsplit_json::json;
use netsplit_sim::plan::{Action, Cut, Generator, Plan, PlannedAction};
use netsplit_sim::trace::NoTrace;
use netsplit_toolkit::open;
use netsplit_words::{Lang, Names, verdict_sentence};

fn raft_plan(workload: &str, servers: u16) -> Plan {
    let design = json!({"workload": workload, "code": "", "raft": true}).to_string();
    Plan { design: Some(design), ..plan(workload, servers, u16::from(workload == "lin-kv")) }
}

fn reboot(at_ms: u64, node: u16) -> [PlannedAction; 2] {
    [at(at_ms, Action::Crash(NodeId(node))), at(at_ms + 1, Action::Restart { node: NodeId(node), empty: false })]
}

/// Three servers with slow disks, and a client that writes and reads for 6 s.
fn busy(seed: u64, faults: impl IntoIterator<Item = PlannedAction>) -> Plan {
    let mut plan = Plan { seed, faults: faults.into_iter().collect(), ..raft_plan("lin-kv", 3) };
    let mix = vec![("write".to_owned(), 3), ("read".to_owned(), 1)];
    plan.workload.generator =
        Some(Generator { start_us: 0, end_us: 6 * SECOND, every_us_min: 10 * MS, every_us_max: 150 * MS, keys: 2, mix });
    (plan.disk.fsync_us_min, plan.disk.fsync_us_max, plan.disk.lose_unsynced_ppm) = (5 * MS, 30 * MS, 1_000_000);
    plan
}

fn isolations() -> impl Iterator<Item = PlannedAction> {
    let isolate = |n: u16| at(800 + 1_000 * u64::from(n), Action::Cut(Cut::Isolate(NodeId(n))));
    (0..3).flat_map(move |n| [isolate(n), at(1_700 + 1_000 * u64::from(n), Action::Heal(Vec::new()))])
}

/// Restarts all servers now and then, so that some restarts interrupt a save.
fn reboots() -> impl Iterator<Item = PlannedAction> {
    (1..9).flat_map(|n| (0..3).flat_map(move |node| reboot(n * 430, node)))
}

/// Plays to the first violation, or for 7 s.
fn played(plan: &Plan) -> Box<dyn Run> {
    let mut run = open(plan).unwrap();
    while run.violation_count() == 0 && run.next_due_us().is_some_and(|due_us| due_us <= 7 * SECOND) {
        run.step(&mut NoTrace);
    }
    run
}

/// The ids and sentences of the verdicts with a status.
fn verdicts(run: &dyn Run, status: Status) -> String {
    let all = run.verdicts().into_iter().filter(|verdict| verdict.status == status);
    all.map(|it| format!("{}: {}\n", it.property, verdict_sentence(Lang::En, &it, &Names::of(run)))).collect()
}

#[test]
fn right_designs_pass_every_check() {
    for (seed, variant) in (1..).zip([Variant::Plain, Variant::NoOp, Variant::Calls, Variant::LiteralCommit]) {
        engine(move |start| raft(variant, start));
        for plan in [busy(seed, isolations()), busy(seed, reboots())] {
            let run = played(&plan);
            assert_eq!([Status::Violated, Status::Unknown].map(|status| verdicts(&*run, status)), ["", ""], "{variant:?}");
        }
    }
}

#[test]
fn each_bug_fails_its_check() {
    type PlanOfSeed = fn(u64) -> Plan;
    let bugs: [(Variant, PlanOfSeed, &str); 10] = [
        (Variant::VotesForAnyLog, |seed| busy(seed, isolations()), "leader-completeness: Leader Completeness is violated at"),
        (Variant::AlwaysTruncates, reordered, "committed-kept: "),
        (Variant::RepliesBeforeCommit, |seed| busy(seed, []), "commit-before-reply: "),
        (Variant::RepliesBeforeSave, |seed| busy(seed, reboots()), "monotonic-term: "),
        (Variant::NeverSavesVote, |seed| busy(seed, reboots()), "forgets its vote for"),
        (Variant::NeverSavesLog, |seed| busy(seed, (0..3).flat_map(|node| reboot(2_000, node))), "electable-complete: "),
        (Variant::ShowsNoLog, |seed| busy(seed, []), "No newly committed entry contains the value"),
        (Variant::ShowsOnlyTerms, |seed| busy(seed, []), "No newly committed entry contains the value"),
        (Variant::KeepsCommitSecret, |seed| busy(seed, []), "does not commit entry 1."),
        (Variant::RefusesLateWrites, |seed| busy(seed, []), "does not append the write"),
    ];
    for (variant, plan, words) in bugs {
        engine(move |start| raft(variant, start));
        assert!((1..=12).any(|seed| verdicts(&*played(&plan(seed)), Status::Violated).contains(words)), "{variant:?}");
    }
}

/// A run in which messages often overtake each other.
fn reordered(seed: u64) -> Plan {
    let mut plan = busy(seed, []);
    (plan.network.default.reorder_ppm, plan.network.default.reorder_us_max) = (400_000, 250 * MS);
    plan
}

#[test]
fn late_messages_do_not_fail_right_designs() {
    for variant in [Variant::NoOp, Variant::LiteralCommit] {
        engine(move |start| raft(variant, start));
        assert_eq!(verdicts(&*played(&reordered(1)), Status::Violated), "", "{variant:?}");
    }
}

#[test]
fn progress_is_unknown_until_a_write_follows_the_last_repair() {
    engine(|start| raft(Variant::Plain, start));
    let run = played(&busy(1, reboot(6_500, 0)));
    assert!(verdicts(&*run, Status::Unknown).contains("log-progress: No write has been acknowledged since"));
}

#[test]
fn an_election_has_no_checks_of_the_log_and_other_workloads_are_refused() {
    engine(|start| raft(Variant::Plain, start));
    let run = played(&raft_plan("election", 3));
    let passed = Vec::from_iter(run.verdicts().into_iter().filter(|it| it.status == Status::Holds).map(|it| it.property));
    assert_eq!(passed, ["code-runs", "raft-state", "elected-by-majority", "election-safety", "monotonic-term", "leader-elected"]);
    assert_eq!(open(&raft_plan("echo", 3)).err().map(|error| error.place), Some("design.raft".to_owned()));
}
