//! The lines agree with what the cores do, in the built-in runs and under random faults.

use super::runs::{self, BuiltInRun, EVENTS_MAX, reports};
use super::{Faults, systems};
use crate::support::cases::case_count;
use crate::support::runs::trouble;
use netsplit_base::time::SECOND;
use netsplit_base::{Level, RunSide};
use netsplit_scenario::library;
use netsplit_sim::plan::Plan;
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::decisions::Reported;
use netsplit_timeline::player::Player;
use netsplit_timeline::player::Stepped::{Acted, Event};
use netsplit_toolkit::Entry;
use netsplit_toolkit::algorithm::{Decision, Listing};
use std::collections::{BTreeMap, BTreeSet};

const RANDOM_EVENTS_MAX: usize = 3_000;

/// Notes whose function in `rules.rs` serves several lines, each with a broken rule that changes only another of those lines.
const UNAFFECTED: &[(&str, &str)] = &[
    ("raft.ignores-stale-ack", "stale_ack_other_leadership"),
    ("store.ap.read-repair", "no_anti_entropy"),
    ("store.ap.read-repair", "no_handoff"),
    ("rpc.breaker-opens", "half_open_floods"),
    ("rpc.keeps-back", "half_open_floods"),
    ("router.have-no-address", "first_listed"),
];

/// The first example of each kind of fault.
#[derive(Default)]
struct Examples(BTreeMap<String, String>);

impl Examples {
    fn add(&mut self, fault: String, example: String) {
        self.0.entry(fault).or_insert(example);
    }

    #[track_caller]
    fn assert_none(self) {
        Faults(self.0.into_iter().map(|(fault, example)| format!("{fault}, as in {example}")).collect()).assert_none();
    }
}

/// Checks every event of a run, and returns its decisions. A run of a pair that has another system is left out.
fn checked_decisions(entry: &Entry, name: &str, plan: &Plan, events: &[Reported], faults: &mut Examples) -> Vec<Decision> {
    let plans = RunSide::BOTH.map(|which| plan.alone(which));
    let listings = plans.each_ref().map(Listing::of);
    let mut all = Vec::new();
    for reported in events.iter().filter(|reported| plans[reported.event.id.which().index()].system == entry.id) {
        let listing = &listings[reported.event.id.which().index()];
        let decisions = listing.decisions(&reported.notes);
        for fault in faults_of_event(entry, listing, reported, &decisions) {
            faults.add(format!("{}: {fault}", entry.id), format!("{name}, seed {}: {:?}", plan.seed, reported.notes));
        }
        all.extend(decisions);
    }
    all
}

fn faults_of_event(entry: &Entry, listing: &Listing, reported: &Reported, decisions: &[Decision]) -> Vec<String> {
    let info = (entry.info)();
    let mut faults = Vec::new();
    for decision in decisions.iter().filter(|decision| decision.deviates() && !listing.is_broken(decision.line)) {
        faults.push(format!("the values of the right line {} give another outcome", decision.line.id));
    }
    for note in reported.notes.iter().filter(|note| info.notes.iter().any(|kind| kind.key == note.kind.key)) {
        if note.kind.level <= Level::Protocol && !decisions.iter().any(|decision| decision.note == *note) {
            faults.push(format!("no line has decided {}", note.kind.key));
        }
        for mutant in info.mutants.iter().filter(|mutant| listing.is_on(mutant.id) && note.kind.rule == Some(mutant.rule)) {
            let is_affected = !UNAFFECTED.contains(&(note.kind.key, mutant.id));
            if is_affected && !decisions.iter().any(|decision| decision.line.broken.contains(&mutant.id)) {
                faults
                    .push(format!("{} comes from the broken rule {}, but only right lines are shown", note.kind.key, mutant.id));
            }
        }
    }
    faults
}

fn check_built_in(entry: &Entry, run: &BuiltInRun, faults: &mut Examples) -> BTreeSet<&'static str> {
    let decisions = checked_decisions(entry, &run.name, &run.plan, &reports(&run.plan, run.end_us, EVENTS_MAX), faults);
    let used = Vec::from_iter(decisions.iter().map(|decision| decision.line));
    if let Some(id) = &run.famous_failure {
        let deciding = Vec::from_iter(entry.algorithm.lines().filter_map(|line| Some((line.id, line.deciding_note(id)?.key))));
        let reported = Vec::from_iter(decisions.iter().map(|decision| (decision.line.id, decision.note.kind.key)));
        if deciding.is_empty() || !deciding.iter().all(|decisive| reported.contains(decisive)) {
            faults.add(format!("{}: no line decides it with a note of its own", run.name), "its run".to_owned());
        }
    }
    for mutant in &run.plan.mutants {
        let shows_harm = library::of_mutant(entry.id, mutant).is_some_and(|scenario| scenario.id == run.name);
        if shows_harm && !used.iter().any(|line| line.broken.contains(&mutant.as_str())) {
            faults.add(format!("{}: no line that {mutant} breaks is used", entry.id), run.name.clone());
        }
    }
    used.iter().map(|line| line.id).collect()
}

#[test]
fn the_built_in_runs_light_every_line_and_agree_with_it() {
    let mut faults = Examples::default();
    for entry in systems() {
        let runs = runs::of_system(entry.id);
        let lit = BTreeSet::from_iter(runs.iter().flat_map(|run| check_built_in(entry, run, &mut faults)));
        for line in entry.algorithm.lines() {
            if !lit.contains(line.id) {
                faults.add(format!("{}: the line {} is never lit", entry.id, line.id), "all built-in runs".to_owned());
            }
            for (id, _) in line.decides.iter().filter(|(id, _)| !runs.iter().any(|run| run.famous_failure.as_deref() == Some(id)))
            {
                faults.add(format!("{}: there is no famous failure {id}", entry.id), format!("the line {}", line.id));
            }
        }
    }
    faults.assert_none();
}

/// Each built-in plan brings its settings, its requests and its broken rules.
#[test]
fn under_random_faults_the_shown_values_give_the_shown_outcome() {
    let mut faults = Examples::default();
    for entry in systems() {
        let mut formulas = 0;
        for (run, index) in runs::of_system(entry.id).iter().zip(0..) {
            for round in 0..case_count(1, 10) {
                let mut plan = Plan { seed: 1_000 * round + index, ..run.plan.clone() };
                let end_us = run.end_us.clamp(5 * SECOND, 120 * SECOND);
                plan.faults.extend(trouble(&plan, end_us));
                plan.faults.sort_by_key(|fault| fault.at_us);
                let events = reports(&plan, end_us, RANDOM_EVENTS_MAX);
                let decisions = checked_decisions(entry, &run.name, &plan, &events, &mut faults);
                formulas += decisions.iter().filter_map(|decision| decision.case?.expected_and_actual(&decision.note)).count();
            }
        }
        assert!(formulas >= 100, "{}: only {formulas} comparisons were made", entry.id);
    }
    faults.assert_none();
}

#[test]
fn reporting_decisions_changes_no_event() {
    for entry in systems() {
        for run in runs::of_system(entry.id).iter().filter(|run| run.famous_failure.is_some()) {
            let mut plain = Player::new(netsplit_toolkit::open(&run.plan).expect(&run.name));
            for reported in reports(&run.plan, run.end_us, RANDOM_EVENTS_MAX) {
                let mut last = None;
                while plain.position() <= reported.n {
                    last = Some(plain.step(&run.plan.interventions, &mut NoTrace));
                }
                assert!(
                    matches!(last, Some(Event(event) | Acted(event)) if event == reported.event),
                    "{}: {reported:?}",
                    run.name
                );
            }
        }
    }
}
