//! One replay of a test's run with some of its actions, up to the first violation that would fail the test.

use crate::testing::Case;
use netsplit_base::RunSide;
use netsplit_contract::inspect::Status;
use netsplit_contract::invariants::INVARIANTS;
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_sim::trace::NoTrace;
use netsplit_timeline::player::{Player, Stepped};
use netsplit_toolkit::{self as toolkit, program_facts};

/// The greatest number of checkpoints of one trial, roughly.
const CHECKPOINTS_MAX: u64 = 48;
/// The least number of events between two checkpoints.
const CHECKPOINT_GAP_MIN: u64 = 32;

/// What two runs must share to have the same failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Symptom {
    which: RunSide,
    property: &'static str,
    /// The message of a panic or an error in the user's code, or the name of an invariant, without digits. Many share one property.
    error: String,
}

impl Symptom {
    pub(super) fn of(whole: &dyn Run, which: RunSide, property: &'static str) -> Symptom {
        let run = part(whole, which);
        let halt = program_facts(run).and_then(|facts| facts.halts().first());
        let invariant = program_facts(run).and_then(|facts| facts.broken_invariant()).filter(|_| property == INVARIANTS);
        let message = run.panic_message().or(halt.map(|halt| halt.message.as_str())).or(invariant.map(|broken| &*broken.name));
        Symptom { which, property, error: message.unwrap_or_default().replace(char::is_numeric, "") }
    }

    /// The symptom of the first violated property that the test does not allow.
    fn first_in(whole: &dyn Run, case: &Case) -> Option<Symptom> {
        let runs = if whole.pair().is_some() { &RunSide::BOTH[..] } else { &[RunSide::First] };
        for &which in runs {
            for verdict in part(whole, which).verdicts() {
                if verdict.status == Status::Violated && !case.allows(verdict.property) {
                    return Some(Symptom::of(whole, which, verdict.property));
                }
            }
        }
        None
    }
}

/// The time in microseconds and the number of events at which a trial gives up.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limit {
    pub(super) at_us: u64,
    pub(super) position: u64,
}

#[derive(Clone)]
struct Checkpoint {
    player: Player,
    /// The numbers of the actions that the run has refused, such as the loss of a message that is no longer sent.
    refused: Vec<u32>,
}

pub(super) struct Trial {
    script: Vec<Intervention>,
    now: Checkpoint,
    /// Oldest first. The first one is the start of the run.
    checkpoints: Vec<Checkpoint>,
}

impl Trial {
    /// A trial of a whole plan, before its first event. `None` if the plan does not open.
    pub(super) fn new(plan: &Plan) -> Option<Trial> {
        let start = Checkpoint { player: Player::new(toolkit::open(plan).ok()?), refused: Vec::new() };
        Some(Trial { script: plan.interventions.clone(), now: start.clone(), checkpoints: vec![start] })
    }

    /// A trial of other actions, from the last checkpoint that both runs pass.
    pub(super) fn fork(&self, script: Vec<Intervention>) -> Trial {
        let equal = self.script.iter().zip(&script).take_while(|(old, new)| old == new).count();
        let shared = self.checkpoints.partition_point(|Checkpoint { player, .. }| {
            player.next_intervention() <= equal && script.get(equal).is_none_or(|next| next.at >= player.moment())
        });
        let checkpoints = self.checkpoints[..shared].to_vec();
        Trial { script, now: checkpoints[shared - 1].clone(), checkpoints }
    }

    /// Plays up to the first violation that would fail the test. `None` if the limit comes first.
    pub(super) fn play(&mut self, case: &Case, limit: Limit) -> Option<Symptom> {
        let gap = (limit.position / CHECKPOINTS_MAX).max(CHECKPOINT_GAP_MIN);
        while self.has_step_within(limit) {
            if self.checkpoints.last().is_some_and(|last| self.player().position() >= last.player.position() + gap) {
                self.checkpoints.push(self.now.clone());
            }
            let violations = self.player().run().violation_count();
            if let Stepped::Missed { n, .. } = self.now.player.step(&self.script, &mut NoTrace) {
                self.now.refused.push(n);
            }
            let run = self.player().run();
            if run.violation_count() > violations
                && let Some(symptom) = Symptom::first_in(run, case)
            {
                return Some(symptom);
            }
        }
        None
    }

    pub(super) fn player(&self) -> &Player {
        &self.now.player
    }

    pub(super) fn refused(&self) -> &[u32] {
        &self.now.refused
    }

    /// The actions that have taken place so far.
    pub(super) fn performed(&self) -> Vec<Intervention> {
        let due = &self.script[..self.player().next_intervention()];
        due.iter().filter(|done| !self.refused().contains(&done.n)).cloned().collect()
    }

    fn has_step_within(&self, limit: Limit) -> bool {
        let is_due = self.player().next_us(&self.script).is_some_and(|next_us| next_us <= limit.at_us);
        is_due && self.player().position() < limit.position
    }
}
