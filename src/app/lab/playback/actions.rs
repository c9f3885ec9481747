//! The reader's actions, and the calls that change the branch.

use super::Playback;
use super::transport::JobId;
use netsplit_sim::plan::Action;
use netsplit_timeline::{Acted, BranchId};

impl Playback {
    /// Applies a user action at the cursor, on the current branch only.
    pub fn act(&mut self, action: Action) -> Result<Acted, netsplit_timeline::Error> {
        self.halt();
        let parent = self.run.session().cursor().branch;
        let acted = self.run.act(action)?;
        if acted.branched {
            let mut inherited = self.run.interventions().to_vec();
            inherited.retain(|done| done.n != acted.n);
            self.mover().inherit_from(parent, &inherited);
        }
        Ok(acted)
    }

    /// Forks a new branch at the cursor and returns its id.
    pub fn fork(&mut self, name: Option<String>) -> u32 {
        self.halt();
        let parent = self.run.session().cursor().branch;
        let branch = self.run.session_mut().edit().fork(name);
        self.run.branch_changed();
        let inherited = self.run.interventions().to_vec();
        self.mover().inherit_from(parent, &inherited);
        branch.0
    }

    /// Applies several actions at the cursor as a group that is undone together. Refused actions are skipped. If all are refused,
    /// the first refusal is the error and nothing changes.
    pub fn act_all(&mut self, actions: Vec<Action>) -> Result<Vec<Acted>, netsplit_timeline::Error> {
        let mut done = Vec::new();
        let mut first_refusal = None;
        for action in actions {
            match self.act(action) {
                Ok(acted) => done.push(acted),
                Err(error) if first_refusal.is_none() => first_refusal = Some(error),
                Err(_) => {}
            }
        }
        if done.is_empty()
            && let Some(error) = first_refusal
        {
            return Err(error);
        }
        self.run.join_press(&Vec::from_iter(done.iter().map(|acted| acted.n)));
        Ok(done)
    }

    /// Undoes the last press before the cursor and all later ones on a new branch, and starts a seek to the cursor's time there.
    /// During a comparison it undoes on both branches. Undoing a traitor's message returns to that turn, and undoing a move to the
    /// branch before it.
    pub fn undo(&mut self) -> Result<JobId, netsplit_timeline::Error> {
        if self.mover().undo() || self.mover().undo_earlier() {
            return Ok(self.transport.begin());
        }
        self.settle();
        self.comparison().catch_up()?;
        let parent = self.run.session().cursor().branch;
        self.run.session_mut().edit().undo()?;
        Ok(self.after_undo(parent))
    }

    /// Follows the session to the branch that an undo has made, and starts the seek there.
    pub(crate) fn after_undo(&mut self, parent: BranchId) -> JobId {
        let mut inherited = self.run.interventions().to_vec();
        self.run.branch_changed();
        let gone = inherited.split_off(self.run.interventions().len());
        self.mover().inherit_from(parent, &inherited);
        self.comparison().undo(&gone);
        // The cursor returns to the first removed action that sent a traitor's draft. Any later, the traitor would have been slow.
        if let Some(told) = gone.iter().find(|done| done.action.teller().is_some()) {
            self.run.session_mut().seek_moment_begin(told.at);
        }
        self.transport.begin()
    }

    /// Makes a branch the current one.
    pub fn switch_branch(&mut self, branch: u32) -> Result<(), netsplit_timeline::Error> {
        self.halt();
        let there = self.run.session().cursor().branch;
        self.run.session_mut().edit().switch_branch(BranchId(branch))?;
        if self.run.session().compared() == Some(there) {
            self.comparison().swap_branch_caches();
        }
        self.run.branch_changed();
        Ok(())
    }
}
