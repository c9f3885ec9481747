//! Raft with all its features: snapshots, changes of members, transfers, fast reads and batches, under the nemesis and an
//! [`operator`] who watches the run. Each run ends with healing and silence, and must then make [`progress`].

mod operator;
mod plan;
mod progress;
mod trial;

pub(crate) use plan::outruns_lease;
pub(crate) use progress::{is_blocked_by_damage, unsettled};

use crate::nemesis::expected::is_expected;
use crate::nemesis::play::Complaint;
use crate::nemesis::seeds::failing;
use crate::nemesis::{SEEDS, first_seed, link, seed_count, session, settings, swarm};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_raft::core::MUTANTS;
use netsplit_sim::plan::Plan;
use std::collections::BTreeMap;
use std::sync::Mutex;
use trial::Trial;

/// The notes and refusals that show each feature at work. Each must occur in the default number of seeds.
const FEATURES: &str = "
    takes-snapshot loads-snapshot sends-snapshot abandons-snapshot receives-chunk installs-snapshot installs-snapshot-keeps-log
    ignores-old-snapshot adds-learners aims-at caught-up catches-up-again promotes removes enters-joint leaves-joint
    counts-joint-vote steps-down-removed ignores-removed begins-transfer redirects-in-transfer sends-timeout-now takes-over
    ignores-timeout-now abandons-transfer asks-read-index notes-read-index confirms-leadership reads-by-lease read-waits
    answers-read ignores-read-index vote-refused-lease batches appends-batch answers-again passes-over-torn disk-corrupt
    refuses-not-leader refuses-change-open refuses-term-uncommitted refuses-transfer-open refuses-last-voter
    rechecks-log drops-read";

/// The broken rules of these features that the swarm must find, with the settings that each needs.
const BROKEN_RULES: &[(&str, &[(&str, i64)])] = &[
    ("snapshot_off_by_one", &[]),
    ("snapshot_keeps_conflict", &[]),
    ("snapshot_discards_log", &[]),
    ("snapshot_keeps_members", &[]),
    ("snapshot_without_sessions", &[]),
    ("change_before_commit", &[("joint_consensus", 0), ("spare_servers", 0)]),
    ("joint_as_union", &[("joint_consensus", 1)]),
    ("removed_leader_counts", &[]),
    ("removed_server_disrupts", &[("pre_vote", 0)]),
    ("read_before_commit", &[("reads", 1)]),
    ("lease_survives_transfer", &[("reads", 2)]),
];
/// The greatest number of runs in the search for one broken rule.
const SEARCH_SEEDS: u64 = 3_000;

#[test]
fn all_features_are_safe_and_make_progress() {
    let (first, seeds) = (first_seed(), seed_count());
    let tally = Mutex::new(Tally::default());
    swarm(first..first + seeds, |seed| {
        let outcome = play(plan::draw(seed, &[]));
        tally.lock().expect("nobody panics with it").add(outcome);
    });
    let Tally { counts, complaints } = tally.into_inner().expect("nobody panics with it");
    counts.iter().for_each(|(what, count)| println!("{count:>12} {what}"));
    let mut wrong: Vec<String> = complaints.iter().flat_map(|(kind, runs)| findings(kind, runs)).collect();
    // No server loses its disk here.
    wrong.extend(counts.get("raft.lost-acknowledged").map(|count| format!("{count} followers were said to have lost entries")));
    if seeds >= SEEDS {
        let missed = FEATURES.split_whitespace().filter(|key| !counts.contains_key(format!("raft.{key}").as_str()));
        wrong.extend(missed.map(|key| format!("{key} never occurred")));
        for rare in [STALE_LEASE, BLOCKED, UNDECIDED] {
            wrong.extend((counts.get(rare).is_some_and(|runs| runs * 10 > seeds)).then(|| format!("too many {rare}")));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// A broken rule of safety must violate a property, and one of liveness may also stop progress.
#[test]
fn the_broken_rules_of_these_features_are_found() {
    let is_found = |(rule, settings): &&(&str, &[(&str, i64)])| {
        let is_of_liveness = MUTANTS.iter().any(|mutant| mutant.id == *rule && mutant.falls == "liveness");
        let fails = |seed| {
            let complaints = play(Plan { mutants: vec![(*rule).to_owned()], ..plan::draw(seed, settings) }).complaints;
            complaints.iter().any(|complaint| complaint.is_violation || is_of_liveness)
        };
        let seed = failing(&format!("raft {rule}"), SEARCH_SEEDS, fails);
        seed.is_some_and(|seed| play(plan::draw(seed, settings)).complaints.is_empty())
    };
    let missed: Vec<&str> = BROKEN_RULES.iter().filter(|rule| !is_found(rule)).map(|(rule, _)| *rule).collect();
    assert!(missed.is_empty(), "{missed:?}");
}

#[test]
fn a_run_replays_from_its_recorded_actions() {
    for seed in 0..4 {
        let mut trial = Trial::open(plan::draw(seed, &[]));
        operator::work(&mut trial);
        trial.pass_until(plan::HEALED_US);
        let mut session = session(&trial.plan);
        session.seek_time(plan::HEALED_US);
        assert_eq!(session.run().run_fingerprint(), trial.run.run_fingerprint(), "seed {seed}");
    }
}

const STALE_LEASE: &str = "runs with a stale read, expected with clock rates beyond the lease's margin";
const BLOCKED: &str = "runs without progress, expected with a damaged disk";
const UNDECIDED: &str = "runs with a verdict that is unknown";

/// The result of one run.
struct Outcome {
    /// The plan, with the operator's actions.
    plan: Plan,
    counts: Vec<(&'static str, u64)>,
    complaints: Vec<Complaint>,
}

fn play(plan: Plan) -> Outcome {
    let mut trial = Trial::open(plan);
    operator::work(&mut trial);
    let stall = progress::demand(&mut trial).err();
    let (run, mut complaints, mut counts) = (&trial.run, Vec::new(), trial.counts());
    counts.extend([("runs", 1), ("events", run.executed()), ("operations acknowledged", run.operations_with("ok") as u64)]);
    for verdict in run.verdicts().into_iter().filter(|verdict| verdict.status != Status::Holds) {
        match verdict.evidence.filter(|_| verdict.status == Status::Violated).map(|evidence| evidence.at_us) {
            None => counts.push((UNDECIDED, 1)),
            Some(at_us) if is_expected(run, &trial.plan, verdict.property, at_us, &[]) => counts.push((STALE_LEASE, 1)),
            Some(at_us) => complaints.push(Complaint {
                kind: verdict.property,
                is_violation: true,
                at_us,
                text: format!("{:?}", verdict.note),
            }),
        }
    }
    match stall {
        None => counts.push(("runs with progress in the end", 1)),
        Some(_) if is_blocked_by_damage(run.world()) => counts.push((BLOCKED, 1)),
        Some(text) => complaints.push(Complaint { kind: "progress", is_violation: false, at_us: run.now_us(), text }),
    }
    Outcome { plan: trial.plan, counts, complaints }
}

/// The results of all runs.
#[derive(Default)]
struct Tally {
    counts: BTreeMap<&'static str, u64>,
    /// The complaints by kind and seed.
    complaints: BTreeMap<&'static str, BTreeMap<u64, (Plan, Complaint)>>,
}

impl Tally {
    fn add(&mut self, Outcome { plan, counts, complaints }: Outcome) {
        counts.into_iter().for_each(|(what, count)| *self.counts.entry(what).or_default() += count);
        for complaint in complaints {
            self.complaints.entry(complaint.kind).or_default().insert(plan.seed, (plan.clone(), complaint));
        }
    }
}

/// The first complaints of a kind, and the command that replays the very first.
fn findings(kind: &str, runs: &BTreeMap<u64, (Plan, Complaint)>) -> Vec<String> {
    let mut lines = vec![format!("{kind} in {} runs", runs.len())];
    for (seed, (plan, complaint)) in runs.iter().take(4) {
        lines.push(format!("  seed {seed}, [{}]: {}", settings::text(&plan.settings), complaint.text));
    }
    lines.extend(runs.values().next().map(|(plan, complaint)| format!("    {}", link(plan, complaint.at_us))));
    lines
}
