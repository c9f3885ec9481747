//! The guided random search. A seed is a [`Campaign`]: a series of random runs, of which later ones branch off where earlier
//! ones reached new protocol states.
//!
//! [`setup`] draws the plan of a run, [`trial`] plays it, and [`coverage`] recognizes rare events and new states. The
//! run's [`tactics`] choose the moments at which [`nemesis`] and [`workload`] act, and [`assumptions`] keeps them to what the
//! system claims to survive. [`random_faults`] lends the same faults and tactics to a headless test.

mod assumptions;
mod coverage;
mod draws;
mod nemesis;
pub mod random_faults;
mod setup;
mod sparing;
mod tactics;
#[cfg(test)]
mod tests;
mod trial;
mod workload;

pub(crate) use assumptions::is_promised;
pub use coverage::{COMMIT, ELECTION, EventSignature, WRITE, sign_of};
pub use nemesis::heals_all;
pub use tactics::Tactic;

use super::finding::Finding;
use super::goal::{Goal, Reached};
use super::origin::Origin;
use assumptions::covers;
use coverage::Coverage;
use draws::Draws;
use netsplit_base::random::{Purpose, Sequence};
use serde::{Deserialize, Serialize};
use trial::{Step, Trial};

/// The number of steps of a campaign.
const STEPS: u64 = 80_000;
/// The same for runs of the user's code.
const PROGRAM_STEPS: u64 = 20_000;
/// The least length of a run, events.
const EVENTS_MIN: u64 = 80;
/// Seeds take turns with these greatest lengths of a run. Races need many short runs, and a stall needs a long one.
const EVENTS_MAX: [u64; 3] = [200, 2_000, 8_000];
/// The number of steps that the start of a run counts as.
const START_STEPS: u64 = 32;
/// The number of steps between two looks at the time budget.
const SLICE_STEPS: u64 = 256;
/// The greatest number of runs in the corpus.
const CORPUS_MAX: usize = 256;
/// The least number of steps between two kept runs. A copy of a run takes as long as dozens of events.
const KEEP_GAP: u64 = 150;
/// The number of kept runs that compete for the next branch.
const CONTENDERS: usize = 4;

/// The result of a campaign.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Ended {
    pub(crate) runs: u64,
    pub(crate) events: u64,
    pub(crate) faults: u64,
    /// The number of different protocol states that the runs reached.
    pub(crate) states: u64,
    /// The first run that reached the goal, not yet shrunk.
    pub(crate) finding: Option<Finding>,
}

/// A run at the moment at which it reached a new state.
struct CorpusEntry {
    trial: Trial,
    state: u64,
}

/// The runs of one seed. They depend on nothing but the origin and the seed.
pub(crate) struct Campaign {
    origin: Origin,
    /// Whether each run has a plan of its own. Otherwise runs only add interventions to the origin.
    varies: bool,
    /// Whether the runs aim at deep faults: a few nodes with low limits, more faults and more branches. Odd seeds do.
    is_tight: bool,
    /// The greatest length of the last runs, events.
    events_max: u64,
    draws: Sequence,
    coverage: Coverage,
    corpus: Vec<CorpusEntry>,
    /// The step at which the last run was kept.
    kept_at: u64,
    current: Option<Trial>,
    steps: u64,
    steps_max: u64,
    ended: Ended,
}

impl Campaign {
    pub(crate) fn new(origin: &Origin, varies: bool, seed: u64) -> Campaign {
        Campaign {
            origin: origin.clone(),
            varies,
            is_tight: seed % 2 == 1,
            events_max: EVENTS_MAX[(seed % EVENTS_MAX.len() as u64) as usize],
            draws: Sequence::new(seed, Purpose::Search, origin.plan.seed),
            coverage: Coverage::new(origin.has_program()),
            steps_max: if origin.has_program() { PROGRAM_STEPS } else { STEPS },
            corpus: Vec::new(),
            kept_at: 0,
            current: None,
            steps: 0,
            ended: Ended::default(),
        }
    }

    /// Continues until the campaign ends, or until `spent` says that the time is up. Any slicing gives the same result.
    pub(crate) fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Option<Ended> {
        while !self.is_over() {
            let until = self.steps + SLICE_STEPS;
            while self.steps < until && !self.is_over() {
                self.step();
            }
            if !self.is_over() && spent() {
                return None;
            }
        }
        Some(Ended { states: self.coverage.states(), ..self.ended.clone() })
    }

    fn is_over(&self) -> bool {
        self.steps >= self.steps_max || self.ended.finding.is_some()
    }

    fn step(&mut self) {
        let Some(trial) = &mut self.current else {
            self.current = Some(self.next_trial());
            self.ended.runs += 1;
            self.steps += START_STEPS;
            return;
        };
        self.steps += 1;
        match trial.step(&mut self.coverage, &mut self.draws, &mut self.ended) {
            Step::New(state) if self.steps >= self.kept_at + KEEP_GAP => {
                self.kept_at = self.steps;
                let entry = CorpusEntry { trial: trial.clone(), state };
                self.keep(entry);
            }
            Step::New(_) | Step::Usual => {}
            Step::Reached(reached) => self.judge(reached),
            Step::Over => self.current = None,
        }
    }

    /// A branch of a kept run, or a run from the origin.
    fn next_trial(&mut self) -> Trial {
        // Early runs are short, so that a simple failure is found in a simple run.
        let events =
            self.draws.magnitude(EVENTS_MIN, 2 * EVENTS_MIN + self.events_max * self.steps.pow(2) / self.steps_max.pow(2));
        let branches = !self.corpus.is_empty() && !self.draws.one_in(if self.is_tight { 6 } else { 2 });
        let mut trial = if branches { self.rare_run() } else { self.fresh_run() };
        trial.begin(events, self.is_tight, &self.coverage, &mut self.draws);
        trial
    }

    /// A run from the start. A search for any violation keeps each run to the assumptions of one property.
    fn fresh_run(&mut self) -> Trial {
        let property = match &self.origin.goal {
            Goal::Violation(wanted) => self.origin.player.run().info().properties.iter().find(|known| *known == wanted),
            _ => self.draws.pick(self.origin.player.run().info().properties),
        };
        let property = property.copied().unwrap_or_default();
        let varied = self.varies.then(|| setup::vary(&self.origin, property, self.is_tight, &mut self.draws)).flatten();
        let origin = varied.unwrap_or_else(|| self.origin.clone());
        let run = origin.player.run();
        let mut tolerance = run.tolerance(property);
        if matches!(origin.goal, Goal::Condition(_)) {
            // A finding for a condition is never discarded, so a run must keep every disk that some property depends on.
            tolerance.disks = run.info().properties.iter().flat_map(|any| run.tolerance(any).disks).collect();
            tolerance.lost_disks_max = 0;
        }
        Trial::new(origin, tolerance, &mut self.draws)
    }

    /// Of a few kept runs, the one whose state has been reached least often.
    fn rare_run(&mut self) -> Trial {
        let contenders = (0..CONTENDERS).map(|_| &self.corpus[self.draws.index(self.corpus.len())]);
        let rarest = contenders.min_by_key(|entry| self.coverage.visits(entry.state)).unwrap_or(&self.corpus[0]);
        self.coverage.visit(rarest.state);
        rarest.trial.clone()
    }

    fn keep(&mut self, entry: CorpusEntry) {
        if self.corpus.len() < CORPUS_MAX {
            return self.corpus.push(entry);
        }
        self.corpus[self.draws.index(CORPUS_MAX)] = entry;
    }

    /// Ends the campaign, unless the search itself has broken an assumption of the violated property.
    fn judge(&mut self, reached: Reached) {
        let Some(trial) = &self.current else { return };
        let finding = trial.finding(self.origin.player.position(), reached);
        let is_expected = |property: &str| {
            !covers(&trial.run().tolerance(property), &finding.plan)
                && covers(&self.origin.player.run().tolerance(property), &self.origin.plan)
        };
        if !finding.property.as_deref().is_some_and(is_expected) {
            self.ended.finding = Some(finding);
        }
    }
}
