//! Replaces a run that has violated a property under random faults with one that needs fewer of them, and finds such a run for
//! the report of a failed wait.
//!
//! `faults` knows which actions go together, and `search` tries the run without some of them. `trial` plays one such attempt up to a
//! violation, and `waits` up to a failed wait.
//! The shrinkers of the timeline and the explorer do not fit a test: they remove any action, and play past other violations.
//!
//! Its budget counts events and never time, so a seed always gives the same report.

mod faults;
mod search;
mod trial;
mod waits;

pub(super) use waits::Waited;

use super::Driver;
use super::driver::Violation;
use super::replay::quietly;
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_timeline::{Config, Session};
use netsplit_toolkit as toolkit;
use trial::Symptom;
use waits::{ShrunkWait, Step};

/// The random faults of one seed, and what shrinking has made of them.
#[derive(Debug, Default)]
pub(super) struct Shrinking {
    /// The faults and repairs that the test did not choose itself. Shrinking takes them, so it happens once.
    random: Vec<Intervention>,
    outcome: Option<Outcome>,
    /// The test's waits since its first random fault.
    steps: Vec<Step>,
    /// The last of them that has failed.
    failed_wait: Option<ShrunkWait>,
}

#[derive(Clone, Copy, Debug)]
enum Outcome {
    /// A replay gave another run.
    NotRepeated,
    /// The numbers of actions up to the violation, including the test's own.
    Searched { before: usize, after: usize, is_complete: bool },
}

impl Shrinking {
    pub(super) fn has_random_actions(&self) -> bool {
        !self.random.is_empty()
    }

    /// The time of the first random fault.
    pub(super) fn first_random_us(&self) -> Option<u64> {
        self.random.first().map(|first| first.at.at_us)
    }

    /// What a report says about the shrinking, if the failure with this message had any.
    pub(super) fn sentence(&self, message: &str) -> Option<String> {
        let outcome = self.wait_with(message).map(|wait| wait.outcome).or(self.outcome)?;
        let Outcome::Searched { before, after, is_complete } = outcome else {
            return Some("This run was not shrunk, because its replay differs. Your code may not be deterministic.".to_owned());
        };
        let noun = if before == 1 { "action" } else { "actions" };
        Some(match (after < before, is_complete) {
            (true, true) => format!("This run was shrunk from {before} {noun} to {after}."),
            (true, false) => format!("This run was shrunk from {before} {noun} to {after}, and fewer may be enough."),
            (false, true) => "This run needs each of its random faults.".to_owned(),
            (false, false) => "This run was not shrunk, because that would take too many events.".to_owned(),
        })
    }
}

impl Driver<'_> {
    /// Lets shrinking remove the action with this number.
    pub(super) fn record_random_action(&self, n: u32) {
        let action = self.playback.run.interventions().iter().rfind(|done| done.n == n);
        self.case.shrinking.borrow_mut().random.extend(action.cloned());
    }

    /// Replaces the playback with one that has fewer random faults, if there is one, and returns the violation at the cursor
    /// afterward. The cursor must be just after the given violation.
    pub(super) fn shrink(&mut self, violation: Violation) -> Violation {
        let random = std::mem::take(&mut self.case.shrinking.borrow_mut().random);
        let session = self.playback.run.session();
        let mut plan = session.plan();
        plan.interventions.truncate(session.player().next_intervention());
        let has_random_faults = plan.interventions.iter().any(|done| random.contains(done));
        // A replay notices only a violation that an event causes.
        let has_event = session.log().violating_event(violation.which, violation.property).is_some();
        if !self.case.shrinks || !has_random_faults || !has_event {
            return violation;
        }

        let symptom = Symptom::of(session.whole(), violation.which, violation.property);
        let Some(found) = quietly(|| search::shrink(self.case, &plan, &random, symptom, session.player())) else {
            self.record_outcome(Outcome::NotRepeated);
            return violation;
        };
        let before = plan.interventions.len();
        let after = found.script.len();
        self.record_outcome(Outcome::Searched { before, after, is_complete: found.is_complete });
        if after == before {
            return violation;
        }
        let shorter = Plan { interventions: found.script, ..plan };
        let Some(repeated) = quietly(|| self.switch_to(shorter, found.position, &violation)) else {
            self.record_outcome(Outcome::NotRepeated);
            return violation;
        };
        repeated
    }

    /// Plays a plan up to a position. If that repeats the violation, its playback replaces the test's.
    fn switch_to(&mut self, plan: Plan, position: u64, original: &Violation) -> Option<Violation> {
        let session = Session::open(plan, Config::default(), toolkit::open).ok()?;
        let mut playback = self.case.playback_of(session, self.playback.run.row_context().lang);
        playback.run.session_mut().seek(position);
        let driver = Driver { case: self.case, playback: &mut playback, conditions: self.conditions };
        let repeated = driver.first_violation()?;
        if (repeated.which, repeated.property, repeated.position) != (original.which, original.property, position) {
            return None;
        }
        *self.playback = playback;
        Some(repeated)
    }

    fn record_outcome(&self, outcome: Outcome) {
        self.case.shrinking.borrow_mut().outcome = Some(outcome);
    }
}
