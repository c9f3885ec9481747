//! Changing a run: actions, undo and branches.

use super::{Acted, BranchCursor, Error, Job, Session, Target, Undone};
use crate::branch::{Branch, BranchId, BranchInfo, BranchName, Divergence};
use crate::player::Player;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::pair::{Pair, part};
use netsplit_sim::plan::{Action, Intervention, Moment};
use netsplit_sim::repartition::renews;
use netsplit_sim::trace::NoTrace;
use std::ops::Range;

impl Session {
    /// Applies an action at the cursor. At the end of a branch this continues the run; earlier, it forks a new branch. A refused
    /// action changes nothing.
    pub fn act(&mut self, action: Action) -> Result<Acted, Error> {
        self.drop_job();
        let at = self.here.player.moment();
        let intervention = Intervention::new(at, self.next_number(), action);
        let n = intervention.n;
        let position = self.here.player.position();
        if self.at_end() && (self.keeps_later_actions || !self.has_actions_ahead()) {
            let event = self.tree.act(self.here.branch, &mut self.here.player, intervention).map_err(Error::Refused)?;
            return Ok(Acted { branched: false, branch: self.here.branch, event, position, n });
        }
        // Try it on a copy first: a refusal must not leave a branch behind.
        self.here.player.clone().act(&intervention, &mut NoTrace).map_err(Error::Refused)?;
        let carried = self.here.player.next_intervention();
        let script = self.tree.branch(self.here.branch).script.iter().take(carried).cloned().collect();
        let name = BranchName::Acted { action: intervention.action.clone(), at_us: at.at_us };
        let branch = self.tree.add(self.here.branch, &self.here.player, name, script);
        self.enter(branch);
        let event = self.tree.act(branch, &mut self.here.player, intervention).map_err(Error::Refused)?;
        Ok(Acted { branched: true, branch, event, position, n })
    }

    /// Sets whether an action at the end of a branch keeps the actions that have yet to be played there, such as those of a link.
    /// It does at the start. Otherwise it forks without them, as in the past.
    pub fn keep_later_actions(&mut self, on: bool) {
        self.keeps_later_actions = on;
    }

    /// Tries an action on a copy of the world at the cursor, after the events that [`lead_up_to`](Session::lead_up_to) would play.
    pub fn check_action(&self, action: &Action) -> Result<(), Error> {
        let mut trial = self.here.player.clone();
        for _ in 0..self.echoes_before(action) {
            trial.step(self.script_on(self.here.branch), &mut NoTrace);
        }
        let attempt = Intervention::new(trial.moment(), self.next_number(), action.clone());
        let Err(refusal) = trial.act(&attempt, &mut NoTrace) else { return Ok(()) };
        match self.with_nodes_started(&trial, action) {
            Some(mut started) => started.act(&attempt, &mut NoTrace).map(drop).map_err(Error::Refused),
            None => Err(Error::Refused(refusal)),
        }
    }

    /// Plays the events that must precede an action at the cursor: the echoes of a pair, and the nodes' first starts if it needs
    /// them. If it would be refused even then, they do not start.
    pub fn lead_up_to(&mut self, action: &Action) -> Result<(), Error> {
        for _ in 0..self.echoes_before(action) {
            self.step();
        }
        let Some(started) = self.with_nodes_started(&self.here.player, action) else { return Ok(()) };
        let n = self.next_number();
        let attempt = |player: &Player| player.run().boxed_clone().act(n, action, &mut NoTrace);
        if attempt(&self.here.player).is_ok() {
            return Ok(());
        }
        attempt(&started).map_err(Error::Refused)?;
        self.seek(started.position());
        Ok(())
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
        let script = self.script_on(self.here.branch);
        for &which in self.plan.runs() {
            for node in (0..self.plan.cluster.nodes() as u16).map(NodeId) {
                while part(trial.run(), which).status(node) == Some(NodeStatus::NotStarted) && trial.next_us(script) == Some(0) {
                    trial.step(script, &mut NoTrace);
                }
            }
        }
        (trial.position() > player.position()).then_some(trial)
    }

    /// Forks at the cursor without an intervention. The branch is named `name` or [`BranchName::Forked`], and runs like its
    /// parent until the user acts.
    pub fn fork(&mut self, name: Option<String>) -> BranchId {
        self.drop_job();
        let name = match name {
            Some(name) => BranchName::Custom(name),
            None => BranchName::Forked { at_us: self.here.player.moment().at_us },
        };
        let script = self.tree.branch(self.here.branch).script.clone();
        let branch = self.tree.add(self.here.branch, &self.here.player, name, script);
        self.enter(branch);
        branch
    }

    /// Records that the actions with these numbers on the current branch came from one press.
    pub fn join_press(&mut self, numbers: &[u32]) {
        let script = &mut self.tree.branch_mut(self.here.branch).script;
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
        let press = self.last_press_range().ok_or(Error::NothingToUndo)?;
        self.undo_range(press.start..self.script_on(self.here.branch).len())
    }

    /// The first press that [`undo`](Session::undo) would take back.
    pub fn last_press(&self) -> &[Intervention] {
        &self.tree.branch(self.here.branch).script[self.last_press_range().unwrap_or_default()]
    }

    fn last_press_range(&self) -> Option<Range<usize>> {
        let Branch { script, done, .. } = self.tree.branch(self.here.branch);
        let carried = self.here.player.next_intervention();
        let played = if carried > 0 { carried } else { done.len() };
        let last = played.saturating_sub(1).min(script.len().checked_sub(1)?);
        let is_together = |done: &&Intervention| done.shares_press(&script[last]);
        let before = script[..last].iter().rev().take_while(is_together).count();
        let after = script[last..].iter().take_while(is_together).count();
        Some(last - before..last + after)
    }

    /// Undoes the intervention with this number.
    pub fn undo_number(&mut self, n: u32) -> Result<Undone, Error> {
        let script = &self.tree.branch(self.here.branch).script;
        let index = script.iter().position(|intervention| intervention.n == n).ok_or(Error::NothingToUndo)?;
        self.undo_range(index..index + 1)
    }

    pub(crate) fn undo_range(&mut self, range: Range<usize>) -> Result<Undone, Error> {
        // An earlier undo may still be on its way to the cursor's time.
        let cursor = match self.here.job {
            Some(Job::Seek { target: Target::Moment(moment), .. }) if moment.executed != u32::MAX => moment,
            _ => self.here.player.moment(),
        };
        self.drop_job();
        let branch = self.tree.branch(self.here.branch);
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
        let position = position.unwrap_or(self.here.player.position());
        let player = self.tree.player_at(self.here.branch, position).ok_or(Error::NotPlayed(position))?;
        let player = self.carry_less(player, index);
        let branch = self.tree.add(self.here.branch, &player, name, script);
        self.here.player = player;
        self.enter(branch);
        self.begin_seek(Target::Moment(Moment { executed: cursor.executed.saturating_sub(less(cursor)), ..cursor }));
        Ok(Undone { branch, n: gone.n })
    }

    /// Makes a branch the current one, at the cursor's time or at its end if that is earlier. If it is the one that is compared
    /// with, the two cursors change places.
    pub fn switch_branch(&mut self, branch: BranchId) -> Result<(), Error> {
        let end_us = self.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?.end_us;
        if branch == self.here.branch {
            return Ok(());
        }
        self.drop_job();
        if self.compared() == Some(branch) {
            self.change_places();
            return Ok(());
        }
        let target = self.target_on(branch, end_us);
        self.here = self.place_on(branch, target)?;
        self.finish();
        Ok(())
    }

    /// The cursor's moment on another branch, no later than a time: the same moment where both share their past.
    pub(crate) fn target_on(&self, branch: BranchId, latest_us: u64) -> Target {
        let BranchCursor { player, .. } = &self.here;
        let moment = player.moment();
        let common = player.position() <= self.tree.shared(self.here.branch, branch) && moment.at_us <= latest_us;
        if common { Target::Moment(moment) } else { Target::time(moment.at_us.min(latest_us)) }
    }

    /// A cursor on a branch, on its way to a target: [`finish`](Session::finish) takes it there.
    pub(crate) fn place_on(&self, branch: BranchId, target: Target) -> Result<BranchCursor, Error> {
        let start = self.tree.checkpoint(branch, |player| target.is_ahead_of(player)).cloned();
        let start = start.ok_or(Error::NotPlayed(self.here.player.position()))?;
        Ok(BranchCursor {
            job: Some(Job::Seek { target, worker: start.clone(), recent: Vec::new() }),
            ..BranchCursor::new(branch, start)
        })
    }

    /// Gives a branch a name.
    pub fn rename_branch(&mut self, branch: BranchId, name: String) -> Result<(), Error> {
        self.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?;
        self.tree.branch_mut(branch).name = BranchName::Custom(name);
        Ok(())
    }

    /// All branches, by number.
    pub fn branches(&self) -> Vec<BranchInfo> {
        let with_actions = |outline: BranchInfo| {
            let Branch { script, missed, .. } = self.tree.branch(outline.id);
            BranchInfo { interventions: script.clone(), missed: missed.clone(), ..outline }
        };
        self.branch_ids().map(|id| with_actions(self.outline(id))).collect()
    }

    pub fn branch_ids(&self) -> impl ExactSizeIterator<Item = BranchId> + DoubleEndedIterator + use<> {
        (0..self.tree.branches.len() as u32).map(BranchId)
    }

    /// A branch without its actions.
    pub fn outline(&self, id: BranchId) -> BranchInfo {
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

    pub fn name_on(&self, branch: BranchId) -> &BranchName {
        &self.tree.branch(branch).name
    }

    /// Where two branches first differ; `None` if they are equal as far as both were played. An event on one branch also counts
    /// as a difference if the other was played past its time without it, and so does an action that only one has taken.
    pub fn divergence(&mut self, a: BranchId, b: BranchId) -> Result<Option<Divergence>, Error> {
        for branch in [a, b] {
            self.tree.get(branch).ok_or(Error::NoSuchBranch(branch))?;
        }
        Ok(self.tree.divergence(a, b).or_else(|| self.lacked(a, b)))
    }

    /// How many of their first events two branches share.
    pub fn shared(&self, a: BranchId, b: BranchId) -> u64 {
        if self.tree.get(a).is_none() || self.tree.get(b).is_none() { 0 } else { self.tree.shared(a, b) }
    }

    /// One more than every number on the current line, so that a number means one thing on it.
    fn next_number(&self) -> u32 {
        let script = &self.tree.branch(self.here.branch).script;
        script.iter().map(|intervention| intervention.n.saturating_add(1)).max().unwrap_or(0)
    }

    /// Makes a branch the current one; the player stands on it.
    pub(crate) fn enter(&mut self, branch: BranchId) {
        self.here.recent.clear();
        self.here.fraction_ppm = 0;
        self.here.branch = branch;
    }

    /// A player that stands before an intervention which is no longer in the script: the same world, found again from a
    /// checkpoint that had not passed it either.
    pub(crate) fn carry_less(&self, player: Player, index: usize) -> Player {
        if player.next_intervention() <= index {
            return player;
        }
        // Only missed interventions execute nothing: the world is the same with fewer of them carried out.
        player.with_next(index)
    }
}

/// The cut that a press adds to the `earlier` actions. It stands for the press, rather than the heal that made way for it.
pub fn new_cut<'a>(press: &'a [Intervention], earlier: &[Intervention]) -> Option<&'a Action> {
    press.iter().map(|done| &done.action).rfind(|action| matches!(action, Action::Cut(_)) && !renews(action, earlier))
}
