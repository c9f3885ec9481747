//! The result of a search: a plan whose run reaches the goal.

use super::goal::Reached;
use netsplit_sim::plan::{Moment, Plan};
use netsplit_timeline::player::Player;
use serde::{Deserialize, Serialize};

/// A run that reaches the goal of a search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Finding {
    /// The whole input of the run.
    pub plan: Plan,
    /// The id of the violated property; `None` if the goal is a condition.
    pub property: Option<String>,
    /// The number of events up to and including the one that reaches the goal.
    pub position: u64,
    /// The moment after that event.
    pub moment: Moment,
    /// The number of events before the search began.
    pub first: u64,
    /// The events of each step of a systematic search, as ranges of positions. A guided search has none.
    pub steps: Vec<std::ops::Range<u64>>,
    /// Whether shrinking has shown that the run misses the goal, or reaches it later, without any one of the parts that the
    /// search may change. It is false before shrinking, and if shrinking hit its limit on work.
    pub is_minimal: bool,
}

impl Finding {
    /// A finding that ends at a player's position, without a violated property.
    pub fn at(plan: Plan, first: u64, player: &Player) -> Finding {
        let (position, moment) = (player.position(), player.moment());
        Finding { plan, property: None, position, moment, first, steps: Vec::new(), is_minimal: false }
    }

    /// The finding of a search that began after `first` events, and whose `player` has just reached the goal.
    pub(crate) fn new(plan: Plan, first: u64, player: &Player, reached: Reached) -> Finding {
        let property = if let Reached::Violation(id) = reached { Some(id.to_owned()) } else { None };
        Finding { property, ..Finding::at(plan, first, player) }
    }
}
