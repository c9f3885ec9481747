//! Turns the failures from searching and shrinking into rows and branches.

use super::playback::{Playback, Spent};
use crate::search::random::Tried;
use crate::search::{Failure, RandomSearch, Shrinker};
use crate::sim::plan::Intervention;
use crate::timeline::{BranchName, Error, Graft};
use crate::view::sentences;
use crate::words;
use serde::Serialize;

/// How far a search has got.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct SearchRow {
    /// Futures that were tried to their end.
    pub runs: u64,
    /// Events that were executed.
    pub events: u64,
    /// The faults that were injected.
    pub tried: Tried,
    /// A failure, once one was found.
    pub found: Option<FailureRow>,
}

/// A failure, and where it is.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct FailureRow {
    /// The branch on which it is.
    pub branch: u32,
    /// Number of events up to and including the violating event. Seek here to show it.
    pub event: u64,
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// The property's id.
    pub property: &'static str,
    /// The property's name.
    pub name: String,
}

/// A failure that was made shorter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ShortestRow {
    /// The failure.
    pub failure: FailureRow,
    /// The interventions that remain.
    pub kept: Vec<String>,
    /// What was left out.
    pub left_out: Vec<String>,
    /// Runs that were tried.
    pub runs: u64,
    /// Events that were executed.
    pub events: u64,
}

/// A failure on its way to a branch.
pub struct Arriving {
    failure: Failure,
    /// `None` if it is on the current branch.
    graft: Option<Graft>,
}

impl Playback {
    /// Begins to search the futures of the cursor.
    pub fn futures(&self) -> RandomSearch {
        self.session.futures()
    }

    /// Starts shrinking the violation of a property on the current branch; `None` if it is not violated there.
    pub fn shortest(&mut self, property: &str) -> Option<Shrinker> {
        self.halt();
        self.session.shortest(property)
    }

    /// Begins to make a branch of a failure that a search has found.
    pub fn found(&mut self, failure: Failure) -> Result<Arriving, Error> {
        let (property, at_us) = (failure.property, failure.at_us);
        self.arriving(failure, BranchName::Found { property, at_us })
    }

    /// Begins to make a branch of a failure that was made shorter.
    pub fn shortened(&mut self, failure: Failure) -> Result<Arriving, Error> {
        let (property, at_us) = (failure.property, failure.at_us);
        self.arriving(failure, BranchName::Shrinker { property, at_us })
    }

    fn arriving(&mut self, failure: Failure, name: BranchName) -> Result<Arriving, Error> {
        let ours = self.session.plan().interventions;
        let later = ours.get(failure.script.len()).is_none_or(|next| next.at.at_us > failure.at_us);
        let graft = if ours.starts_with(&failure.script) && later {
            None
        } else {
            self.halt();
            Some(self.session.graft_begin(failure.script.clone(), Some(name))?)
        };
        Ok(Arriving { failure, graft })
    }

    /// Continues with that until the time is spent: the row, once the branch is there.
    pub fn arrive(&mut self, arriving: &mut Arriving, spent: Spent<'_>) -> Result<Option<FailureRow>, Error> {
        let branch = match &mut arriving.graft {
            None => Some(self.session.cursor().branch.0),
            Some(graft) => self.graft_work(graft, spent)?,
        };
        let Failure { property, position, at_us, .. } = arriving.failure;
        let name = words::property_name(self.row_context.lang, property).to_owned();
        Ok(branch.map(|branch| FailureRow { branch, event: position, at_us, property, name }))
    }

    /// The row of a failure that was made shorter.
    pub fn shortest_row(&self, shortest: &Shrinker, failure: FailureRow) -> ShortestRow {
        let title = |done: &Intervention| sentences::action_title(self.row_context.lang, &done.action, &self.row_context.names);
        ShortestRow {
            failure,
            kept: shortest.best().script.iter().map(title).collect(),
            left_out: shortest.left_out().iter().map(title).collect(),
            runs: shortest.runs(),
            events: shortest.events(),
        }
    }
}
