//! Shrinks a failure: removes interventions as long as the same property is still violated, and no later than before.
//!
//! It first tries removing everything, then ever smaller ranges, as in delta debugging. Each attempt is a separate run. The
//! result is 1-minimal: no *single* intervention can be removed, but a shorter sequence may exist.

use super::halving::Halving;
use crate::player::{Player, Stepped};
use crate::session::Session;
use netsplit_base::sorted;
use netsplit_contract::inspect::Status;
use netsplit_sim::plan::Intervention;
use netsplit_sim::trace::NoTrace;

/// Maximum number of events across all attempts.
const EVENTS_MAX: u64 = 20_000_000;

/// A run that violates a property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// All interventions from the start of the run to the violation.
    pub script: Vec<Intervention>,
    /// The property's id.
    pub property: &'static str,
    /// Number of events up to and including the violating event.
    pub position: u64,
    /// Time of the violation, microseconds.
    pub at_us: u64,
}

/// Shrinks one failure, in slices.
pub struct Shrinker {
    /// The state before the first intervention.
    start: Player,
    best: Failure,
    left_out: Vec<Intervention>,
    halving: Halving,
    current: Option<(Player, Vec<Intervention>)>,
    runs: u64,
    events: u64,
}

impl Shrinker {
    /// Starts shrinking the violation of a property on the current branch. `None` if it is not violated there.
    pub fn new(session: &mut Session, property: &str) -> Option<Shrinker> {
        let (property, index) = session.log().violation_of(property)?;
        let end = session.player_after(index)?;
        let script = session.plan().interventions;
        let start = session.tree.checkpoint(session.here.branch, |player| player.next_intervention() == 0)?.clone();
        let best = failure(&end, &script, property);
        let halving = Halving::new(best.script.len());
        Some(Shrinker { start, best, left_out: Vec::new(), halving, current: None, runs: 0, events: 0 })
    }

    /// The shortest failure found so far.
    pub fn best(&self) -> &Failure {
        &self.best
    }

    /// The interventions removed so far, in the order of their moments.
    pub fn left_out(&self) -> Vec<Intervention> {
        let mut left_out = self.left_out.clone();
        sorted::sort_by_key(&mut left_out, |done| (done.at, done.n));
        left_out
    }

    /// The number of finished attempts.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// The number of events executed in all attempts.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Continues for at most `budget` executed events; true when there is nothing more to try.
    pub fn slice(&mut self, budget: u64) -> bool {
        let mut left = budget.max(1);
        while left > 0 {
            let Some((mut player, script)) = self.current.take() else {
                if !self.begin() || self.events >= EVENTS_MAX {
                    return true;
                }
                left -= 1;
                continue;
            };
            if player.next_us(&script).is_none_or(|next_us| next_us > self.best.at_us) {
                self.end_attempt(None);
                continue;
            }
            let violations = player.run().violation_count();
            if let Stepped::Event(_) | Stepped::Acted(_) = player.step(&script, &mut NoTrace) {
                (self.events, left) = (self.events + 1, left - 1);
            }
            if player.run().violation_count() > violations && violated(&player).any(|property| property == self.best.property) {
                self.end_attempt(Some(failure(&player, &script, self.best.property)));
            } else {
                self.current = Some((player, script));
            }
        }
        false
    }

    /// Begins the next attempt; false if there is none.
    fn begin(&mut self) -> bool {
        let Some(range) = self.halving.range(self.best.script.len()) else { return false };
        let mut script = self.best.script.clone();
        script.drain(range);
        self.current = Some((self.start.clone(), script));
        true
    }

    /// Ends an attempt, with the shorter failure if it found one.
    fn end_attempt(&mut self, shorter: Option<Failure>) {
        self.runs += 1;
        self.halving.record(shorter.is_some());
        if let Some(shorter) = shorter {
            let kept = |done: &&Intervention| shorter.script.iter().any(|kept| kept.n == done.n);
            self.left_out.extend(self.best.script.iter().filter(|done| !kept(done)).cloned());
            self.best = shorter;
        }
    }
}

/// The ids of the properties that are violated at a player's position.
fn violated(player: &Player) -> impl Iterator<Item = &'static str> {
    player.run().verdicts().into_iter().filter(|verdict| verdict.status == Status::Violated).map(|verdict| verdict.property)
}

/// The failure at a player's current position.
fn failure(player: &Player, script: &[Intervention], property: &'static str) -> Failure {
    let script = script.iter().take(player.next_intervention()).cloned().collect();
    Failure { script, property, position: player.position(), at_us: player.moment().at_us }
}
