//! The two runs of a pair, and how ids and names say which one they belong to.

use super::EventId;
use serde::{Deserialize, Serialize};

/// One of the two runs of a plan. A plan's only run is the first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Which"))]
#[serde(rename_all = "lowercase")]
pub enum RunSide {
    /// The run with the plan's own settings.
    #[default]
    First,
    /// The run with the settings of the plan's `second`.
    Second,
}

impl RunSide {
    /// Both runs, in the order of their indexes.
    pub const BOTH: [RunSide; 2] = [RunSide::First, RunSide::Second];

    /// The run's index: 0 or 1.
    pub fn index(self) -> usize {
        self as usize
    }

    /// The run that this one is paired with.
    pub fn other(self) -> RunSide {
        RunSide::BOTH[1 - self.index()]
    }

    /// The prefix of this run's event ids, and of the names in predicates about it.
    pub fn prefix(self) -> &'static str {
        ["", "second:"][self.index()]
    }

    /// The run that a name belongs to, and the name without its prefix.
    pub fn split(name: &str) -> (RunSide, &str) {
        name.strip_prefix(RunSide::Second.prefix()).map_or((RunSide::First, name), |rest| (RunSide::Second, rest))
    }
}

/// The bit that marks an id of the second run. It is the top bit of a place's receiver, which no plan has enough nodes to use.
const SECOND: u64 = 1 << 45;

impl EventId {
    /// The run of a pair that this id belongs to.
    #[inline]
    pub fn which(self) -> RunSide {
        if self.0 & SECOND != 0 && self != EventId::NONE { RunSide::Second } else { RunSide::First }
    }

    /// The same id in a run of a pair. A world itself knows only the ids of [`RunSide::First`].
    pub fn in_run(self, which: RunSide) -> EventId {
        if self.which() == which || self == EventId::NONE { self } else { EventId(self.0 ^ SECOND) }
    }
}
