//! Replays a script of actions onto a new branch, in slices.

use crate::playback::Playback;
use crate::run::{SLICE, Spent};
use netsplit_sim::plan::Intervention;
use netsplit_timeline::{BranchName, Error, Graft};
use netsplit_words as words;

/// Adds a branch that has a given script.
pub struct Grafter<'a> {
    pub(crate) playback: &'a mut Playback,
}

impl Grafter<'_> {
    /// Starts replaying a script of interventions onto a new branch, which forks where the script differs from the current one. A
    /// link to a comparison carries such a script.
    pub fn begin(&mut self, script: Vec<Intervention>, name: Option<String>) -> Result<Graft, Error> {
        self.playback.halt();
        self.playback.run.session().branch_tree().graft_begin(script, name.map(BranchName::Custom))
    }

    /// Starts a branch with the actions of a finding at `at_us`; `None` if the current branch already leads to it.
    pub fn begin_finding(
        &mut self,
        actions: &[Intervention],
        at_us: u64,
        violated: Option<&str>,
    ) -> Result<Option<Graft>, Error> {
        let lang = self.playback.run.row_context().lang;
        let mut properties = self.playback.run.session().run().info().properties.iter();
        let name = match properties.find(|id| violated == Some(**id)) {
            Some(property) => BranchName::Found { property, at_us },
            None => BranchName::Custom(words::format(lang, "branch.reached", &[("at", &words::time(lang, at_us))])),
        };
        self.begin_unless_current(actions, at_us, name)
    }

    /// Starts a branch with this script; `None` if the current branch has the same actions up to `at_us`.
    pub(crate) fn begin_unless_current(
        &mut self,
        script: &[Intervention],
        at_us: u64,
        name: BranchName,
    ) -> Result<Option<Graft>, Error> {
        let ours = self.playback.run.session().plan().interventions;
        if ours.starts_with(script) && ours.get(script.len()).is_none_or(|next| next.at.at_us > at_us) {
            return Ok(None);
        }
        self.playback.halt();
        self.playback.run.session().branch_tree().graft_begin(script.to_vec(), Some(name)).map(Some)
    }

    /// Continues a graft until the time budget is spent. Returns the branch's id once it exists.
    pub fn work(&mut self, graft: &mut Graft, spent: Spent<'_>) -> Result<Option<u32>, Error> {
        self.playback.mover().keep();
        loop {
            if let Some(branch) = self.playback.run.session_mut().edit().graft_slice(graft, SLICE)? {
                return Ok(Some(branch.0));
            }
            if spent(self.playback.run.session().cursor().position) {
                return Ok(None);
            }
        }
    }
}
