//! Shrinks a failure: removes interventions as long as the same property is still violated, and no later than before.
//!
//! It first tries removing everything, then halves, quarters and so on down to single interventions, and repeats until none can
//! be removed. This is the greedy form of delta debugging (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing
//! Input", IEEE TSE 28(2), 2002). Each attempt is a separate run. The result is 1-minimal: no *single* intervention can be
//! removed, but a shorter sequence may exist.

use super::random::{Failure, failure};
use crate::contract::inspect::Status;
use crate::sim::plan::Intervention;
use crate::sim::trace::NoTrace;
use crate::timeline::player::{Player, Stepped};
use crate::timeline::session::Session;

/// Maximum number of events across all attempts.
const EVENTS_MAX: u64 = 20_000_000;

/// A failure that is being made shorter.
pub struct Shrinker {
    /// Before the first intervention.
    start: Player,
    best: Failure,
    left_out: Vec<Intervention>,
    /// The range of interventions that the current attempt removes.
    from: usize,
    many: usize,
    /// Whether the current pass over single interventions has removed any.
    shrunk: bool,
    under_way: Option<(Player, Vec<Intervention>)>,
    runs: u64,
    events: u64,
}

impl Session {
    /// Starts shrinking the violation of a property on the current branch. `None` if it is not violated there.
    pub fn shortest(&mut self, property: &str) -> Option<Shrinker> {
        let (property, index) = self.violation_of(property)?;
        let end = self.player_after(index)?;
        let script = self.plan().interventions;
        let start = self.checkpoint_before_actions()?;
        let best = failure(&end, &script, property);
        let many = best.script.len();
        Some(Shrinker { start, best, left_out: Vec::new(), from: 0, many, shrunk: false, under_way: None, runs: 0, events: 0 })
    }
}

impl Shrinker {
    /// The shortest so far.
    pub fn best(&self) -> &Failure {
        &self.best
    }

    /// What was left out so far, in the order of its moments.
    pub fn left_out(&self) -> Vec<Intervention> {
        let mut left_out = self.left_out.clone();
        left_out.sort_by_key(|done| (done.at, done.n));
        left_out
    }

    /// Runs that were tried.
    pub fn runs(&self) -> u64 {
        self.runs
    }

    /// Events that were executed.
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Continues for at most `budget` executed events; true when there is nothing more to try.
    pub fn slice(&mut self, budget: u64) -> bool {
        let mut left = budget.max(1);
        while left > 0 {
            let Some((mut player, script)) = self.under_way.take() else {
                if !self.begin() || self.events >= EVENTS_MAX {
                    return true;
                }
                left -= 1;
                continue;
            };
            if player.next_us(&script).is_none_or(|next_us| next_us > self.best.at_us) {
                self.tried(None);
                continue;
            }
            let fallen = player.run().fallen();
            if let Stepped::Event(_) | Stepped::Acted(_) = player.step(&script, &mut NoTrace) {
                (self.events, left) = (self.events + 1, left - 1);
            }
            if player.run().fallen() > fallen && self.fell(&player) {
                self.tried(Some(failure(&player, &script, self.best.property)));
            } else {
                self.under_way = Some((player, script));
            }
        }
        false
    }

    /// Begins the next try; false if there is none.
    fn begin(&mut self) -> bool {
        loop {
            let all = self.best.script.len();
            if self.from < all {
                let mut script = self.best.script.clone();
                script.drain(self.from..(self.from + self.many).min(all));
                self.under_way = Some((self.start.clone(), script));
                return true;
            }
            if all == 0 || self.many <= 1 && !self.shrunk {
                return false;
            }
            self.many = self.many.div_ceil(2).clamp(1, all);
            (self.from, self.shrunk) = (0, false);
        }
    }

    /// A try has ended: with a shorter failure, or with none.
    fn tried(&mut self, shorter: Option<Failure>) {
        self.runs += 1;
        match shorter {
            Some(shorter) => {
                let kept = |done: &&Intervention| shorter.script.iter().any(|kept| kept.n == done.n);
                self.left_out.extend(self.best.script.iter().filter(|done| !kept(done)).cloned());
                self.best = shorter;
                self.shrunk = true;
            }
            None => self.from += self.many,
        }
    }

    fn fell(&self, player: &Player) -> bool {
        let verdicts = player.run().verdicts();
        verdicts.iter().any(|verdict| verdict.property == self.best.property && verdict.status == Status::Violated)
    }
}
