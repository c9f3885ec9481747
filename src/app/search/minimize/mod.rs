//! Shrinks the finding of a guided search until nothing can be left out.
//!
//! Passes over the parts of the plan take turns until none changes it. Each candidate plan is replayed, and replaces the finding
//! if it reaches the same goal at most a little later. Every candidate is simpler than the finding, so the passes end. The result
//! is 1-minimal: no *single* part can be removed, but a shorter run may exist.

mod attempt;
mod milder;
mod simpler;
#[cfg(test)]
mod tests;

pub use simpler::generated;

use super::finding::Finding;
use super::guided::is_promised;
use super::origin::Origin;
use attempt::{Attempt, Checkpoint, Limit, Verdict};
use netsplit_base::time::MS;
use netsplit_sim::plan::{Moment, Plan};
use netsplit_timeline::halving::Halving;
use std::ops::Range;

/// Maximum number of events across all attempts.
const EVENTS_MAX: u64 = 20_000_000;
/// The same for runs of the user's code.
const PROGRAM_EVENTS_MAX: u64 = 100_000;
/// A candidate may take half as long again as the finding, plus this time in microseconds and these events.
const SLACK: Limit = Limit { at_us: 300 * MS, position: 500 };

/// The parts of a plan that one pass changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pass {
    Interventions,
    Faults,
    Operations,
    /// The [single changes](simpler) that are no removal of a range.
    Simplifications,
}

/// Shrinks one finding, in slices.
pub(crate) struct Minimizer {
    origin: Origin,
    /// Whether the whole plan may change, and not just the interventions after the origin.
    varies: bool,
    best: Finding,
    /// Copies of the best finding's run, oldest first. The last one has reached the goal.
    checkpoints: Vec<Checkpoint>,
    /// The limit that follows from the first finding, which keeps slack from adding up.
    limit: Limit,
    /// The number of passes begun.
    begun: usize,
    /// The number of passes that have ended since the last change.
    settled: usize,
    halving: Halving,
    simplifications: Vec<Plan>,
    attempt: Option<Attempt>,
    events_left: u64,
}

impl Minimizer {
    /// Prepares to shrink a finding of a search that began at `origin`.
    pub(crate) fn new(origin: &Origin, finding: Finding, varies: bool) -> Minimizer {
        // A varied plan need not pass through the origin.
        let passes =
            finding.plan.interventions.starts_with(&origin.plan.interventions) && finding.moment >= origin.player.moment();
        let start = (!passes).then(|| Origin::new(&origin.plan, Moment::default(), &origin.goal).ok()).flatten();
        let origin = start.unwrap_or_else(|| origin.clone());
        let mut minimizer = Minimizer {
            limit: limit_after(&origin, &finding),
            events_left: if origin.has_program() { PROGRAM_EVENTS_MAX } else { EVENTS_MAX },
            origin,
            varies,
            best: finding,
            checkpoints: Vec::new(),
            begun: 0,
            settled: 0,
            halving: Halving::new(0),
            simplifications: Vec::new(),
            attempt: None,
        };
        // The first attempt replays the finding itself, for its checkpoints.
        minimizer.attempt = minimizer.attempt_of(minimizer.best.plan.clone());
        minimizer
    }

    /// Continues until `spent` returns true; `None` while there is more to do. The result does not depend on `spent`.
    pub(crate) fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Option<Finding> {
        while self.events_left > 0 {
            if let Some(attempt) = self.attempt.take() {
                self.continue_attempt(attempt);
            } else if let Some(candidate) = self.next_candidate() {
                self.attempt = self.attempt_of(candidate);
                if self.attempt.is_none() {
                    self.halving.record(false);
                }
            } else {
                return Some(Finding { is_minimal: true, ..self.best.clone() });
            }
            if spent() {
                return None;
            }
        }
        Some(self.best.clone())
    }

    fn continue_attempt(&mut self, mut attempt: Attempt) {
        let before = attempt.position();
        let verdict = attempt.advance(&self.origin, self.best.property.as_deref());
        self.events_left = self.events_left.saturating_sub(attempt.position() - before + 1);
        match verdict {
            Verdict::Open => self.attempt = Some(attempt),
            Verdict::Missed => self.halving.record(false),
            Verdict::Reached(reached) => {
                (self.best, self.checkpoints) = attempt.into_finding(self.best.first, reached);
                self.halving.record(true);
                self.settled = 0;
                self.list_simplifications();
            }
        }
    }

    fn passes(&self) -> &'static [Pass] {
        if self.varies {
            &[Pass::Interventions, Pass::Faults, Pass::Operations, Pass::Simplifications]
        } else {
            &[Pass::Interventions, Pass::Simplifications]
        }
    }

    /// The current pass; `None` before the first.
    fn pass(&self) -> Option<Pass> {
        Some(self.passes()[self.begun.checked_sub(1)? % self.passes().len()])
    }

    /// The next plan to try; `None` once every pass has ended without a change since.
    fn next_candidate(&mut self) -> Option<Plan> {
        loop {
            if let Some(pass) = self.pass() {
                if let Some(range) = self.halving.range(self.length(pass)) {
                    return Some(self.candidate(pass, range));
                }
                self.settled += 1;
            }
            if self.settled >= self.passes().len() {
                return None;
            }
            self.begun += 1;
            self.list_simplifications();
            let pass = self.pass()?;
            self.halving = Halving::new(if pass == Pass::Simplifications { 1 } else { self.length(pass) });
        }
    }

    fn list_simplifications(&mut self) {
        self.simplifications.clear();
        if self.pass() != Some(Pass::Simplifications) {
            return;
        }
        if let Some(end) = self.checkpoints.last().filter(|_| self.varies) {
            self.simplifications = simpler::setups(&self.best.plan, &self.origin, end.player.run());
        }
        self.simplifications.extend(simpler::scripts(&self.best.plan, self.kept()));
    }

    /// The number of interventions that belong to the origin, and stay.
    fn kept(&self) -> usize {
        let first = self.origin.next_number();
        self.best.plan.interventions.iter().take_while(|done| done.n < first).count()
    }

    fn length(&self, pass: Pass) -> usize {
        let plan = &self.best.plan;
        match pass {
            Pass::Interventions => plan.interventions.len() - self.kept(),
            Pass::Faults => plan.faults.len(),
            Pass::Operations => plan.workload.operations.len(),
            Pass::Simplifications => self.simplifications.len(),
        }
    }

    fn candidate(&self, pass: Pass, range: Range<usize>) -> Plan {
        let mut plan = self.best.plan.clone();
        match pass {
            Pass::Interventions => drop(plan.interventions.drain(self.kept() + range.start..self.kept() + range.end)),
            Pass::Faults => drop(plan.faults.drain(range)),
            Pass::Operations => drop(plan.workload.operations.drain(range)),
            Pass::Simplifications => plan = self.simplifications[range.start].clone(),
        }
        plan
    }

    /// The replay of a candidate; `None` if it cannot run, or if it leaves the assumptions of the property.
    fn attempt_of(&self, plan: Plan) -> Option<Attempt> {
        let is_expected = |property: &str| !is_promised(&plan, property) && is_promised(&self.best.plan, property);
        if self.best.property.as_deref().is_some_and(is_expected) {
            return None;
        }
        let mut shared = attempt::shared(&self.checkpoints, &self.best.plan, &plan).to_vec();
        if shared.is_empty() {
            shared.push(if self.varies { Checkpoint::start(&plan, &self.origin.goal)? } else { Checkpoint::at(&self.origin) });
        }
        Attempt::new(plan, shared, limit_after(&self.origin, &self.best).min(self.limit))
    }
}

/// How far a candidate may run to replace this finding.
fn limit_after(origin: &Origin, finding: &Finding) -> Limit {
    let later = |start: u64, end: u64, slack: u64| end.saturating_add(end.saturating_sub(start) / 2).saturating_add(slack);
    Limit {
        at_us: later(origin.player.moment().at_us, finding.moment.at_us, SLACK.at_us),
        position: later(finding.first, finding.position, SLACK.position),
    }
}
