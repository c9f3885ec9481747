//! Shrinks a failing run of a test: removes operations and faults as long as the same property is violated.
//!
//! Unlike the explorer's minimizer, it keeps each fault's repair and at least one operation, because the reader goes on to run
//! other code in the result. A run that fails only as a whole, such as by too few successes, stays as it is.

use super::case::{Case, Playing};
use super::{Flaw, Untestable};
use crate::Compiled;
use netsplit_search::generated;
use netsplit_sim::plan::Plan;
use netsplit_timeline::halving::Halving;
use netsplit_toolkit::programs::Blame;

/// The work after which the shortest run so far is the result, in events: about three seconds of JavaScript.
const EVENTS_MAX: u64 = 30_000;
/// The number of events that starting the programs of a run counts as.
const START_EVENTS: u64 = 150;
/// The order of the passes. Operations come first, because removing them makes all later runs cheaper.
const PASSES: [Part; 4] = [Part::Operations, Part::Episodes, Part::Operations, Part::Episodes];

#[derive(Clone, Copy)]
enum Part {
    Operations,
    Episodes,
}

/// A run that fails a test.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct FailingRun {
    /// The whole input of the run.
    pub plan: Plan,
    /// The number of events after which the run has failed.
    pub event: u64,
    /// The time of the last of these events.
    pub at_us: u64,
    /// The reason why it fails.
    pub flaw: Flaw,
    pub blame: Blame,
}

/// Shrinks one run in slices. The result does not depend on their sizes.
pub struct Shortener {
    current: Playing,
    /// The shortest failure so far; `None` during the first run.
    best: Option<(Case, FailingRun)>,
    /// The number of finished passes.
    pass: usize,
    /// The removals of the current pass; `None` before it begins.
    halving: Option<Halving>,
    events: u64,
}

impl Shortener {
    /// Prepares to shrink the run of the test with this index.
    pub fn new(scenario: &Compiled, code: &str, test: usize, seed: u64) -> Result<Shortener, Untestable> {
        let test = scenario.lesson.exercise.as_ref().and_then(|exercise| exercise.tests.get(test));
        let current = Case::new(scenario, code, test.ok_or(Untestable::NoTest)?, seed)?.begin()?;
        Ok(Shortener { current, best: None, pass: 0, halving: None, events: 0 })
    }

    /// Continues until `spent` returns true; `None` while there is more to do.
    pub fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Result<Option<FailingRun>, Untestable> {
        while self.current.play(spent) {
            let is_first = self.best.is_none();
            self.judge();
            let (best, found) = self.best.as_mut().ok_or(Untestable::Passes)?;
            // Correct code could miss the demands on a whole run in a part of it.
            if is_first && self.current.fails_as_a_whole(&found.flaw) {
                return Ok(Some(found.clone()));
            }
            (best.terms.success_ppm, best.terms.messages_limit) = (None, None);
            let found = FailingRun { plan: best.plan(), ..found.clone() };
            let scripted = is_first.then(|| self.scripted()).flatten();
            match scripted.or_else(|| self.next_candidate()).filter(|_| self.events < EVENTS_MAX) {
                Some(candidate) => self.current = candidate.begin()?,
                None => return Ok(Some(found)),
            }
        }
        Ok(None)
    }

    /// Keeps the finished run if it fails as the first one did.
    fn judge(&mut self) {
        let Playing { case, run } = &self.current;
        let is_same =
            |(flaw, _): &(Flaw, Blame)| self.best.as_ref().is_none_or(|(_, best)| best.flaw.violated() == flaw.violated());
        let flaw = self.current.flaw().filter(is_same);
        self.events += run.executed() + START_EVENTS;
        if let Some(halving) = &mut self.halving {
            halving.record(flaw.is_some());
        }
        if let Some((flaw, blame)) = flaw {
            self.best =
                Some((case.clone(), FailingRun { plan: case.plan(), event: run.executed(), at_us: run.now_us(), flaw, blame }));
        }
    }

    /// The finished run's case up to its failure. Scripted operations, which can be removed one by one, replace the generator.
    fn scripted(&self) -> Option<Case> {
        let mut case = self.best.as_ref()?.0.clone();
        let operations = generated(&case.plan(), &*self.current.run).filter(|operations| !operations.is_empty())?;
        case.episodes.retain(|episode| episode.iter().any(|planned| planned.at_us <= self.current.run.now_us()));
        case.calm.workload.generator = None;
        case.calm.workload.operations.extend(operations);
        Some(case)
    }

    /// The next case to try; `None` after the last pass.
    fn next_candidate(&mut self) -> Option<Case> {
        let mut case = self.best.as_ref()?.0.clone();
        loop {
            let (part, operations) = (*PASSES.get(self.pass)?, &mut case.calm.workload.operations);
            let length = if let Part::Operations = part { operations.len() } else { case.episodes.len() };
            let halving = self.halving.get_or_insert(Halving::new(length));
            // Later parts go first, which leaves the earliest failure.
            match (halving.range(length).map(|range| length - range.end..length - range.start), part) {
                (None, _) => (self.pass, self.halving) = (self.pass + 1, None),
                (Some(range), Part::Operations) if range.len() == length => halving.record(false),
                (Some(range), Part::Operations) => {
                    operations.drain(range);
                    return Some(case);
                }
                (Some(range), Part::Episodes) => {
                    case.episodes.drain(range);
                    return Some(case);
                }
            }
        }
    }
}
