//! Changing a run: actions, undo and branches.

use super::{Acted, Error, Job, Session, Target, Undone};
use crate::branch::{BranchId, BranchName};
use crate::player::Player;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::pair::{Pair, part};
use netsplit_sim::plan::{Action, Intervention, Moment};
use netsplit_sim::repartition::renews;
use netsplit_sim::trace::NoTrace;
use std::ops::Range;

/// Changes a session's branches: it acts, undoes, forks, switches, and adds trials and grafts.
pub struct BranchEditor<'a> {
    pub(crate) session: &'a mut Session,
}

impl BranchEditor<'_> {
    /// Makes a branch without the action at this index of the script, which must exist, and without all later ones. Begins a seek
    /// to that action's moment.
    pub fn undo_from(&mut self, first: usize) -> Result<Undone, Error> {
        let script = &self.session.tree.branch(self.session.here.branch).script;
        let (Intervention { at, action, .. }, count) = (script[first].clone(), script.len());
        let undone = self.undo_range(first..count)?;
        self.session.tree.branch_mut(undone.branch).name = BranchName::Undone { action, at_us: at.at_us };
        self.session.seek_moment_begin(at);
        Ok(undone)
    }

    /// Applies an action at the cursor. At the end of a branch this continues the run; earlier, it forks a new branch. A refused
    /// action changes nothing.
    pub fn act(&mut self, action: Action) -> Result<Acted, Error> {
        self.session.drop_job();
        let at = self.session.here.player.moment();
        let intervention = Intervention::new(at, self.session.branch_tree().next_number(), action);
        let n = intervention.n;
        let position = self.session.here.player.position();
        if self.session.at_end() && (self.session.keeps_later_actions || !self.session.has_actions_ahead()) {
            let event = self
                .session
                .tree
                .act(self.session.here.branch, &mut self.session.here.player, intervention)
                .map_err(Error::Refused)?;
            return Ok(Acted { branched: false, branch: self.session.here.branch, event, position, n });
        }
        // Try it on a copy first: a refusal must not leave a branch behind.
        self.session.here.player.clone().act(&intervention, &mut NoTrace).map_err(Error::Refused)?;
        let carried = self.session.here.player.next_intervention();
        let script = self.session.tree.branch(self.session.here.branch).script.iter().take(carried).cloned().collect();
        let name = BranchName::Acted { action: intervention.action.clone(), at_us: at.at_us };
        let branch = self.session.tree.add(self.session.here.branch, &self.session.here.player, name, script);
        self.enter(branch);
        let event = self.session.tree.act(branch, &mut self.session.here.player, intervention).map_err(Error::Refused)?;
        Ok(Acted { branched: true, branch, event, position, n })
    }

    /// Plays the events that must precede an action at the cursor: the echoes of a pair, and the nodes' first starts if it needs
    /// them. If it would be refused even then, they do not start.
    pub fn lead_up_to(&mut self, action: &Action) -> Result<(), Error> {
        for _ in 0..self.session.echoes_before(action) {
            self.session.step();
        }
        let Some(started) = self.session.with_nodes_started(&self.session.here.player, action) else { return Ok(()) };
        let n = self.session.branch_tree().next_number();
        let attempt = |player: &Player| player.run().boxed_clone().act(n, action, &mut NoTrace);
        if attempt(&self.session.here.player).is_ok() {
            return Ok(());
        }
        attempt(&started).map_err(Error::Refused)?;
        self.session.seek(started.position());
        Ok(())
    }

    /// Forks at the cursor without an intervention. The branch is named `name` or [`BranchName::Forked`], and runs like its
    /// parent until the user acts.
    pub fn fork(&mut self, name: Option<String>) -> BranchId {
        self.session.drop_job();
        let name = match name {
            Some(name) => BranchName::Custom(name),
            None => BranchName::Forked { at_us: self.session.here.player.moment().at_us },
        };
        let script = self.session.tree.branch(self.session.here.branch).script.clone();
        let branch = self.session.tree.add(self.session.here.branch, &self.session.here.player, name, script);
        self.enter(branch);
        branch
    }

    /// Records that the actions with these numbers on the current branch came from one press.
    pub fn join_press(&mut self, numbers: &[u32]) {
        let script = &mut self.session.tree.branch_mut(self.session.here.branch).script;
        let Some(first) = script.iter().position(|done| numbers.contains(&done.n)) else { return };
        let follows_at_once = first > 0 && script[first - 1].at.at_us == script[first].at.at_us;
        if numbers.len() == 1 && !follows_at_once {
            return;
        }
        let press = Some(script[first].n);
        for done in script[first..].iter_mut().filter(|done| numbers.contains(&done.n)) {
            done.press = press;
        }
    }

    /// Undoes the last press before the cursor, or the last one that was played if none is before it. Makes a branch without that
    /// press and all later ones, and begins a seek to the cursor's time there.
    pub fn undo(&mut self) -> Result<Undone, Error> {
        let press = self.session.branch_tree().last_press_range().ok_or(Error::NothingToUndo)?;
        self.undo_range(press.start..self.session.branch_tree().script_on(self.session.here.branch).len())
    }

    /// Undoes the intervention with this number.
    pub fn undo_number(&mut self, n: u32) -> Result<Undone, Error> {
        let script = &self.session.tree.branch(self.session.here.branch).script;
        let index = script.iter().position(|intervention| intervention.n == n).ok_or(Error::NothingToUndo)?;
        self.undo_range(index..index + 1)
    }

    pub(crate) fn undo_range(&mut self, range: Range<usize>) -> Result<Undone, Error> {
        // An earlier undo may still be on its way to the cursor's time.
        let cursor = match self.session.here.job {
            Some(Job::Seek { target: Target::Moment(moment), .. }) if moment.executed != u32::MAX => moment,
            _ => self.session.here.player.moment(),
        };
        self.session.drop_job();
        let branch = self.session.tree.branch(self.session.here.branch);
        let mut script = branch.script.clone();
        let index = range.start;
        let position = branch.done.get(index).copied();
        let mut all: Vec<Intervention> = script.drain(range).collect();
        // A traitor answers its drafts in order, so its later answers would go to the wrong messages.
        let writers: Vec<NodeId> = all.iter().filter_map(|gone| gone.action.teller()).collect();
        all.extend(script.extract_if(index.., |later| later.action.teller().is_some_and(|node| writers.contains(&node))));
        let missed = |gone: &Intervention| branch.missed.iter().any(|missed| missed.n == gone.n);
        // Each removed intervention was an event, so later ones at the same time have that many fewer events before them.
        let executed: Vec<Moment> = all.iter().filter(|gone| !missed(gone)).map(|gone| gone.at).collect();
        let less = |at: Moment| {
            let before = |gone: &&Moment| gone.at_us == at.at_us && gone.executed < at.executed;
            executed.iter().filter(before).count() as u32
        };
        for later in script.iter_mut().skip(index) {
            later.at.executed = later.at.executed.saturating_sub(less(later.at));
        }
        let gone = all.first().ok_or(Error::NothingToUndo)?;
        let press = &all[..all.iter().take_while(|done| done.shares_press(gone)).count()];
        let action = new_cut(press, &script[..index]).unwrap_or(&gone.action).clone();
        let name = BranchName::Undone { action, at_us: gone.at.at_us };
        // What has not been played yet is undone where the cursor stands.
        let position = position.unwrap_or(self.session.here.player.position());
        let player = self.session.tree.player_at(self.session.here.branch, position).ok_or(Error::NotPlayed(position))?;
        let player = carry_less(player, index);
        let branch = self.session.tree.add(self.session.here.branch, &player, name, script);
        self.session.here.player = player;
        self.enter(branch);
        self.session.begin_seek(Target::Moment(Moment { executed: cursor.executed.saturating_sub(less(cursor)), ..cursor }));
        Ok(Undone { branch, n: gone.n })
    }

    /// Makes a branch the current one, at the cursor's time or at its end if that is earlier. If it is the one that is compared
    /// with, the two cursors change places.
    pub fn switch_branch(&mut self, branch: BranchId) -> Result<(), Error> {
        let end_us = self.session.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?.end_us;
        if branch == self.session.here.branch {
            return Ok(());
        }
        self.session.drop_job();
        if self.session.compared() == Some(branch) {
            self.session.comparer().change_places();
            return Ok(());
        }
        let target = self.session.branch_tree().target_on(branch, end_us);
        self.session.here = self.session.branch_tree().place_on(branch, target)?;
        self.session.finish();
        Ok(())
    }

    /// Gives a branch a name.
    pub fn rename_branch(&mut self, branch: BranchId, name: String) -> Result<(), Error> {
        self.session.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?;
        self.session.tree.branch_mut(branch).name = BranchName::Custom(name);
        Ok(())
    }

    /// Makes a branch the current one; the player stands on it.
    pub(crate) fn enter(&mut self, branch: BranchId) {
        self.session.here.recent.clear();
        self.session.here.fraction_ppm = 0;
        self.session.here.branch = branch;
    }
}

impl Session {
    /// Tries an action on a copy of the world at the cursor, after the events that [`BranchEditor::lead_up_to`] would play.
    pub fn check_action(&self, action: &Action) -> Result<(), Error> {
        let mut trial = self.here.player.clone();
        for _ in 0..self.echoes_before(action) {
            trial.step(self.branch_tree().script_on(self.here.branch), &mut NoTrace);
        }
        let attempt = Intervention::new(trial.moment(), self.branch_tree().next_number(), action.clone());
        let Err(refusal) = trial.act(&attempt, &mut NoTrace) else { return Ok(()) };
        match self.with_nodes_started(&trial, action) {
            Some(mut started) => started.act(&attempt, &mut NoTrace).map(drop).map_err(Error::Refused),
            None => Err(Error::Refused(refusal)),
        }
    }

    /// The second run's events must be reported in the order in which it executed them.
    fn echoes_before(&self, action: &Action) -> usize {
        if action.reaches(RunSide::First) { 0 } else { self.pair().map_or(0, Pair::echoes) }
    }

    /// A copy of a player after the nodes' first starts; `None` if they have started, or if the action needs no start.
    fn with_nodes_started(&self, player: &Player, action: &Action) -> Option<Player> {
        if player.moment().at_us > 0 || action.needs_start_of().is_none() {
            return None;
        }
        let mut trial = player.clone();
        let script = self.branch_tree().script_on(self.here.branch);
        for &which in self.plan.runs() {
            for node in (0..self.plan.cluster.nodes() as u16).map(NodeId) {
                while part(trial.run(), which).status(node) == Some(NodeStatus::NotStarted) && trial.next_us(script) == Some(0) {
                    trial.step(script, &mut NoTrace);
                }
            }
        }
        (trial.position() > player.position()).then_some(trial)
    }
}

/// The cut that a press adds to the `earlier` actions. It stands for the press, rather than the heal that made way for it.
pub fn new_cut<'a>(press: &'a [Intervention], earlier: &[Intervention]) -> Option<&'a Action> {
    press.iter().map(|done| &done.action).rfind(|action| matches!(action, Action::Cut(_)) && !renews(action, earlier))
}

/// A player that stands before an intervention which is no longer in the script: the same world, found again from a
/// checkpoint that had not passed it either.
pub(super) fn carry_less(player: Player, index: usize) -> Player {
    if player.next_intervention() <= index {
        return player;
    }
    // Only missed interventions execute nothing: the world is the same with fewer of them carried out.
    player.with_next(index)
}
