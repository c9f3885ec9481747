//! The moment of a run at which a search begins.

use super::goal::{Goal, GoalMonitor};
use netsplit_contract::program::unchangeable;
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::{Moment, Plan};
use netsplit_timeline::player::Player;
use netsplit_toolkit as toolkit;

/// The greatest number of events before the start of a search. Every worker plays them.
const EVENTS_MAX: u64 = 2_000_000;

/// A run at the moment from which a search continues it.
#[derive(Clone, Debug)]
pub(crate) struct Origin {
    /// The plan, with only the interventions that come before the moment.
    pub(crate) plan: Plan,
    pub(crate) goal: Goal,
    /// The run at the moment. It has carried out all interventions of the plan.
    pub(crate) player: Player,
    /// The monitor, which has seen the run so far and will not report its violations.
    pub(crate) monitor: GoalMonitor,
}

impl Origin {
    /// Plays a plan up to a moment.
    pub(crate) fn new(plan: &Plan, from: Moment, goal: &Goal) -> Result<Origin, OpenError> {
        if toolkit::is_recording(plan) {
            return Err(unchangeable());
        }
        let (mut player, mut monitor) = (Player::new(toolkit::open(plan)?), GoalMonitor::new(goal));
        while player.is_before(from, &plan.interventions) {
            if player.position() >= EVENTS_MAX {
                let message = "a search begins within the first two million events of a run";
                return Err(OpenError::new("from", "bad-value", message, "start at an earlier moment"));
            }
            player.step(&plan.interventions, &mut monitor);
        }
        player.advance_to(from.at_us, &plan.interventions);
        while !matches!(goal, Goal::Condition(_)) && monitor.look(player.run()).is_some() {}
        let plan = Plan { interventions: plan.interventions[..player.next_intervention()].to_vec(), ..plan.clone() };
        Ok(Origin { plan, goal: goal.clone(), player, monitor })
    }

    /// Whether the servers run the user's code, which is about a hundred times slower than a core.
    pub(crate) fn has_program(&self) -> bool {
        self.player.run().program().is_some()
    }

    /// The number of the first intervention that a search adds.
    pub(crate) fn next_number(&self) -> u32 {
        self.plan.interventions.iter().map(|done| done.n.saturating_add(1)).max().unwrap_or(0)
    }
}
