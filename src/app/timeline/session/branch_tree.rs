//! Reading any branch of a session: its name, its actions and its events.

use super::{BranchCursor, Error, Job, Session, Target};
use crate::branch::{Branch, BranchId, BranchInfo, BranchName, Tree};
use netsplit_base::{Level, Note};
use netsplit_sim::plan::Intervention;
use netsplit_sim::trace::Event;
use std::ops::Range;

/// Reads any branch of a session by its id: its name, its actions and its events.
#[derive(Clone, Copy)]
pub struct BranchTree<'a> {
    pub(crate) tree: &'a Tree,
    pub(crate) here: &'a BranchCursor,
}

impl<'a> BranchTree<'a> {
    /// Number of events executed on a branch.
    pub fn event_count_on(self, branch: BranchId) -> u64 {
        self.tree.get(branch).map_or(0, |branch| branch.trace.end())
    }

    /// The event with this index on a branch.
    pub fn event_on(self, branch: BranchId, position: u64) -> Option<Event> {
        self.tree.get(branch)?;
        self.tree.event(branch, position).copied()
    }

    /// The notes made in the event with this index on a branch.
    pub fn notes_on(self, branch: BranchId, position: u64) -> Vec<Note> {
        if self.tree.get(branch).is_none() { Vec::new() } else { self.tree.notes(branch, position).collect() }
    }

    /// The highest level of an event of a branch and its notes.
    pub fn level_on(self, branch: BranchId, position: u64) -> Option<Level> {
        self.tree.get(branch)?;
        self.tree.level(branch, position)
    }

    /// The first press that [`undo`](crate::session::BranchEditor::undo) would take back.
    pub fn last_press(self) -> &'a [Intervention] {
        &self.tree.branch(self.here.branch).script[self.last_press_range().unwrap_or_default()]
    }

    pub(super) fn last_press_range(self) -> Option<Range<usize>> {
        let Branch { script, done, .. } = self.tree.branch(self.here.branch);
        let carried = self.here.player.next_intervention();
        let played = if carried > 0 { carried } else { done.len() };
        let last = played.saturating_sub(1).min(script.len().checked_sub(1)?);
        let is_together = |done: &&Intervention| done.shares_press(&script[last]);
        let before = script[..last].iter().rev().take_while(is_together).count();
        let after = script[last..].iter().take_while(is_together).count();
        Some(last - before..last + after)
    }

    /// The cursor's moment on another branch, no later than a time: the same moment where both share their past.
    pub(crate) fn target_on(self, branch: BranchId, latest_us: u64) -> Target {
        let BranchCursor { player, .. } = self.here;
        let moment = player.moment();
        let common = player.position() <= self.tree.shared(self.here.branch, branch) && moment.at_us <= latest_us;
        if common { Target::Moment(moment) } else { Target::time(moment.at_us.min(latest_us)) }
    }

    /// A cursor on a branch, on its way to a target: [`finish`](Session::finish) takes it there.
    pub(crate) fn place_on(self, branch: BranchId, target: Target) -> Result<BranchCursor, Error> {
        let start = self.tree.checkpoint(branch, |player| target.is_ahead_of(player)).cloned();
        let start = start.ok_or(Error::NotPlayed(self.here.player.position()))?;
        Ok(BranchCursor {
            job: Some(Job::Seek { target, worker: start.clone(), recent: Vec::new() }),
            ..BranchCursor::new(branch, start)
        })
    }

    pub fn branch_ids(self) -> impl ExactSizeIterator<Item = BranchId> + DoubleEndedIterator + use<> {
        (0..self.tree.branches.len() as u32).map(BranchId)
    }

    /// A branch without its actions.
    pub fn outline(self, id: BranchId) -> BranchInfo {
        netsplit_base::visits::add_past(1);
        let branch = self.tree.branch(id);
        BranchInfo {
            id,
            name: branch.name.clone(),
            parent: branch.parent,
            from_event: branch.from,
            from_us: branch.from_us,
            events: branch.trace.end(),
            end_us: branch.end_us,
            current: self.here.branch == id,
            interventions: Vec::new(),
            missed: Vec::new(),
        }
    }

    pub fn name_on(self, branch: BranchId) -> &'a BranchName {
        &self.tree.branch(branch).name
    }

    /// How many of their first events two branches share.
    pub fn shared(self, a: BranchId, b: BranchId) -> u64 {
        if self.tree.get(a).is_none() || self.tree.get(b).is_none() { 0 } else { self.tree.shared(a, b) }
    }

    /// One more than every number on the current line, so that a number means one thing on it.
    pub(super) fn next_number(self) -> u32 {
        let script = &self.tree.branch(self.here.branch).script;
        script.iter().map(|intervention| intervention.n.saturating_add(1)).max().unwrap_or(0)
    }

    /// A branch's actions.
    pub fn script_on(self, branch: BranchId) -> &'a [Intervention] {
        &self.tree.branch(branch).script
    }

    /// The furthest time played on a branch, microseconds.
    pub fn end_us_on(self, branch: BranchId) -> u64 {
        self.tree.branch(branch).end_us
    }

    /// Whether the action with this number did not apply when its moment came on a branch.
    pub fn is_missed_on(self, branch: BranchId, n: u32) -> bool {
        self.tree.branch(branch).missed.iter().any(|missed| missed.n == n)
    }
}

impl Session {
    /// All branches, by number.
    pub fn branches(&self) -> Vec<BranchInfo> {
        let with_actions = |outline: BranchInfo| {
            let Branch { script, missed, .. } = self.tree.branch(outline.id);
            BranchInfo { interventions: script.clone(), missed: missed.clone(), ..outline }
        };
        self.branch_tree().branch_ids().map(|id| with_actions(self.branch_tree().outline(id))).collect()
    }
}
