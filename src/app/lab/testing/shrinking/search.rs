//! Removes ever smaller ranges of a run's random faults, as long as the same failure remains.

use super::faults::Script;
use super::trial::{Limit, Symptom, Trial};
use crate::testing::Case;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_timeline::halving::Halving;
use netsplit_timeline::player::Player;
use std::ops::Range;

/// No further trial begins after this many events. A limit on time would make the report depend on the machine.
const EVENTS_MAX: u64 = 200_000;
/// The same for runs of the user's code, whose events take longer.
const PROGRAM_EVENTS_MAX: u64 = 100_000;
/// With fewer faults, a violation may come this much later, in percent of the run.
const SLACK_PERCENT: u64 = 25;
/// A run with this many faults is short enough to do without the costly search over all ranges.
const FEW_FAULTS: usize = 3;

/// The shortest run that a search has found.
pub(super) struct Found {
    /// Its actions up to the violation.
    pub(super) script: Vec<Intervention>,
    /// The number of events up to and including the violating one.
    pub(super) position: u64,
    /// Whether each remaining fault was found to be necessary. Otherwise the search ran out of events.
    pub(super) is_complete: bool,
}

/// Shrinks the run of a plan, in which `end` is just after the violation. `None` if the plan does not give that run again.
pub(super) fn shrink(case: &Case, plan: &Plan, random: &[Intervention], symptom: Symptom, end: &Player) -> Option<Found> {
    // It follows from the original run, so that slack cannot add up.
    let limit = limit_after(end);
    let mut original = Trial::new(plan)?;
    let repeated = original.play(case, limit)?;
    if repeated != symptom || original.player().fingerprint() != end.fingerprint() {
        return None;
    }
    let script = Script::new(plan, random);
    let mut best = original;
    let is_complete = remove_faults(&script, budget_for(end.run()), &mut |actions| {
        let mut trial = best.fork(actions);
        let start = trial.player().position();
        let has_symptom = trial.play(case, limit).as_ref() == Some(&symptom);
        let events = trial.player().position() - start + 1;
        if !has_symptom || trial.refused().iter().any(|n| script.is_own(*n)) {
            return Attempt { events, performed: None };
        }
        best = trial;
        Attempt { events, performed: Some(best.performed()) }
    });
    Some(Found { script: best.performed(), position: best.player().position(), is_complete })
}

/// The number of events after which no further trial of a run begins.
pub(super) fn budget_for(run: &dyn Run) -> u64 {
    if run.program().is_some() { PROGRAM_EVENTS_MAX } else { EVENTS_MAX }
}

/// A replay with fewer actions.
pub(super) struct Attempt {
    /// The number of events that it has cost.
    pub(super) events: u64,
    /// Its actions up to the failure, if it has failed in the same way.
    pub(super) performed: Option<Vec<Intervention>>,
}

type Play<'a> = &'a mut dyn FnMut(Vec<Intervention>) -> Attempt;

/// Plays the script with ever fewer faults. The last attempt that fails in the same way is the shortest. Returns false if the events
/// ran out while there was more to try.
pub(super) fn remove_faults(script: &Script<'_>, events: u64, play: Play<'_>) -> bool {
    Search { script, play, faults: script.faults(), failed: Vec::new(), events_left: events }.remove_faults()
}

struct Search<'a> {
    script: &'a Script<'a>,
    play: Play<'a>,
    /// The numbers of the faults in the shortest failing run.
    faults: Vec<u32>,
    /// The lists of faults that were not enough.
    failed: Vec<Vec<u32>>,
    events_left: u64,
}

impl Search<'_> {
    fn remove_faults(&mut self) -> bool {
        while self.remove_by_halving() {
            if self.faults.len() <= FEW_FAULTS || !self.remove_any_range() {
                return true;
            }
        }
        false
    }

    /// Returns true once no single fault can be removed, and false if the events run out before that.
    fn remove_by_halving(&mut self) -> bool {
        let mut halving = Halving::new(self.faults.len());
        while let Some(range) = halving.range(self.faults.len()) {
            if self.events_left == 0 {
                return false;
            }
            halving.record(self.try_without(range));
        }
        true
    }

    /// Removes the longest range that can go, and returns whether there was one. A fault may matter only because it shifts the
    /// timing of the rest, so a run can need each of many faults, and still fail without most of them.
    fn remove_any_range(&mut self) -> bool {
        let length = self.faults.len();
        for count in (2..length).rev() {
            for from in 0..=length - count {
                if self.events_left > 0 && self.try_without(from..from + count) {
                    return true;
                }
            }
        }
        false
    }

    /// Plays the run without a range of its faults, and keeps it if it fails in the same way.
    fn try_without(&mut self, range: Range<usize>) -> bool {
        let mut faults = self.faults.clone();
        faults.drain(range);
        if self.failed.contains(&faults) {
            return false;
        }
        let Attempt { events, performed } = (self.play)(self.script.with_only(&faults));
        self.events_left = self.events_left.saturating_sub(events);
        let Some(performed) = performed else {
            self.failed.push(faults);
            return false;
        };
        // The violation may now come before some of the faults.
        faults.retain(|n| performed.iter().any(|done| done.n == *n));
        self.faults = faults;
        true
    }
}

fn limit_after(end: &Player) -> Limit {
    let at_us = end.moment().at_us;
    // A fault can silence a cluster, so the same time may have many more events without it.
    Limit { at_us: at_us + at_us / 100 * SLACK_PERCENT, position: end.position() * 4 + 1_000 }
}
