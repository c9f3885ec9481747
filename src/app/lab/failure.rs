//! Turns a shrunk failure into a row and a branch.

use crate::playback::Playback;
use crate::run::{OpenRun, Spent};
use netsplit_sim::plan::Intervention;
use netsplit_timeline::shrink::{Failure, Shrinker};
use netsplit_timeline::{BranchName, Error, Graft};
use netsplit_words as words;
use serde::Serialize;

/// A property violation and its place in the session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Failure"))]
pub struct FailureRow {
    /// The id of the branch with the violation.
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

/// The result of shrinking a failure.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Shortest"))]
pub struct ShortestRow {
    /// The violation in the shrunk run.
    pub failure: FailureRow,
    /// The titles of the actions that remain.
    pub kept: Vec<String>,
    /// The titles of the actions that were removed.
    pub left_out: Vec<String>,
    /// The number of finished trials.
    pub runs: u64,
    /// The number of events executed in all trials.
    pub events: u64,
}

/// A failure that is being replayed onto a new branch.
pub struct Arriving {
    failure: Failure,
    /// The replay; `None` if the current branch already has the failure.
    graft: Option<Graft>,
}

/// Shrinks the actions that lead to a violation, and shows the result as a branch.
pub struct Shortener<'a> {
    pub(crate) playback: &'a mut Playback,
}

impl Shortener<'_> {
    /// Starts shrinking the violation of a property on the current branch; `None` if it is not violated there.
    pub fn begin(&mut self, property: &str) -> Option<Shrinker> {
        self.playback.halt();
        Shrinker::new(self.playback.run.session_mut(), property)
    }

    /// Starts a branch for a shrunk failure.
    pub fn begin_branch(&mut self, failure: Failure) -> Result<Arriving, Error> {
        let name = BranchName::Shortest { property: failure.property, at_us: failure.at_us };
        let graft = self.playback.grafter().begin_unless_current(&failure.script, failure.at_us, name)?;
        Ok(Arriving { failure, graft })
    }

    /// Continues the replay until the time budget is spent. Returns the failure's row once its branch exists.
    pub fn arrive(&mut self, arriving: &mut Arriving, spent: Spent<'_>) -> Result<Option<FailureRow>, Error> {
        let branch = match &mut arriving.graft {
            None => Some(self.playback.run.session().cursor().branch.0),
            Some(graft) => self.playback.grafter().work(graft, spent)?,
        };
        let Failure { property, position, at_us, .. } = arriving.failure;
        let name = words::property_name(self.playback.run.row_context().lang, property).to_owned();
        Ok(branch.map(|branch| FailureRow { branch, event: position, at_us, property, name }))
    }
}

impl ShortestRow {
    /// The row of a shrunk failure.
    pub fn new(run: &OpenRun, shrinker: &Shrinker, failure: FailureRow) -> ShortestRow {
        let title = |done: &Intervention| run.labels().action_title(&done.action);
        ShortestRow {
            failure,
            kept: shrinker.best().script.iter().map(title).collect(),
            left_out: shrinker.left_out().iter().map(title).collect(),
            runs: shrinker.runs(),
            events: shrinker.events(),
        }
    }
}
