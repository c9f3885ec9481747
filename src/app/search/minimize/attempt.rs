//! The replay of one candidate plan, from the last checkpoint that it shares with the best finding.

use super::super::finding::Finding;
use super::super::goal::{Goal, GoalMonitor, Reached};
use super::super::origin::Origin;
use netsplit_sim::plan::Plan;
use netsplit_timeline::player::{Player, Stepped};
use netsplit_toolkit as toolkit;

/// The number of steps between two looks at the clock: well under a millisecond.
const STEPS_PER_SLICE: u64 = 200;
/// Maximum number of checkpoints of one run, roughly.
const CHECKPOINTS_MAX: u64 = 48;

/// A run that can be continued.
#[derive(Clone)]
pub(super) struct Checkpoint {
    pub(super) player: Player,
    monitor: GoalMonitor,
}

impl Checkpoint {
    pub(super) fn at(origin: &Origin) -> Checkpoint {
        Checkpoint { player: origin.player.clone(), monitor: origin.monitor.clone() }
    }

    /// The run of a plan before its first event; `None` if the plan is invalid.
    pub(super) fn start(plan: &Plan, goal: &Goal) -> Option<Checkpoint> {
        Some(Checkpoint { player: Player::new(toolkit::open(plan).ok()?), monitor: GoalMonitor::new(goal) })
    }
}

/// The checkpoints of the run of `best` that the run of `candidate` also passes on its way to the goal.
pub(super) fn shared<'a>(checkpoints: &'a [Checkpoint], best: &Plan, candidate: &Plan) -> &'a [Checkpoint] {
    let setup = |plan: &Plan| Plan { interventions: Vec::new(), ..plan.clone() };
    let Some((_, before_goal)) = checkpoints.split_last().filter(|_| setup(best) == setup(candidate)) else { return &[] };
    let script = &candidate.interventions;
    let equal = best.interventions.iter().zip(script).take_while(|(old, new)| old == new).count();
    let is_passed = |Checkpoint { player, .. }: &Checkpoint| {
        player.next_intervention() <= equal && script.get(equal).is_none_or(|next| next.at >= player.moment())
    };
    &before_goal[..before_goal.partition_point(is_passed)]
}

/// The time in microseconds and the number of events after which a replay gives up.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limit {
    pub(super) at_us: u64,
    pub(super) position: u64,
}

impl Limit {
    pub(super) fn min(self, other: Limit) -> Limit {
        Limit { at_us: self.at_us.min(other.at_us), position: self.position.min(other.position) }
    }
}

/// The state of an attempt after a slice.
pub(super) enum Verdict {
    Open,
    Missed,
    Reached(Reached),
}

/// A replay in progress.
pub(super) struct Attempt {
    plan: Plan,
    now: Checkpoint,
    checkpoints: Vec<Checkpoint>,
    limit: Limit,
}

impl Attempt {
    /// An attempt that continues from the last of the `checkpoints`.
    pub(super) fn new(plan: Plan, checkpoints: Vec<Checkpoint>, limit: Limit) -> Option<Attempt> {
        Some(Attempt { plan, now: checkpoints.last()?.clone(), checkpoints, limit })
    }

    pub(super) fn position(&self) -> u64 {
        self.now.player.position()
    }

    /// Replays one slice, looking for a violation of `property` or else for the origin's condition.
    pub(super) fn advance(&mut self, origin: &Origin, property: Option<&str>) -> Verdict {
        let (Checkpoint { player, monitor }, script) = (&mut self.now, &self.plan.interventions);
        for _ in 0..STEPS_PER_SLICE {
            if player.position() >= self.limit.position || player.next_us(script).is_none_or(|us| us > self.limit.at_us) {
                return Verdict::Missed;
            }
            if let Stepped::Missed { .. } = player.step(script, monitor) {
                continue;
            }
            if let Some(reached) = wanted(monitor, player, property).filter(|_| player.moment() > origin.player.moment()) {
                return Verdict::Reached(reached);
            }
        }
        self.keep_checkpoint();
        Verdict::Open
    }

    fn keep_checkpoint(&mut self) {
        let [Some(first), Some(last)] = [self.checkpoints.first(), self.checkpoints.last()] else { return };
        let spacing = self.limit.position.saturating_sub(first.player.position()) / CHECKPOINTS_MAX;
        if self.position() >= last.player.position() + spacing {
            self.checkpoints.push(self.now.clone());
        }
    }

    /// The finding of an attempt that has just reached the goal, without the interventions after it, and its checkpoints.
    pub(super) fn into_finding(mut self, first: u64, reached: Reached) -> (Finding, Vec<Checkpoint>) {
        self.plan.interventions.truncate(self.now.player.next_intervention());
        let finding = Finding::new(self.plan, first, &self.now.player, reached);
        self.checkpoints.push(self.now);
        (finding, self.checkpoints)
    }
}

/// The goal, if the last event has reached it. One event may violate several properties.
fn wanted(monitor: &mut GoalMonitor, player: &Player, property: Option<&str>) -> Option<Reached> {
    std::iter::from_fn(|| monitor.look(player.run())).find(|reached| match reached {
        Reached::Violation(id) => Some(*id) == property,
        Reached::Condition => true,
    })
}
