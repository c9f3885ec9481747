//! The tree of branches.

use super::outages::ServiceLog;
use super::player::{Player, Stepped};
use super::spans::Spans;
use super::steps::{Findings, Judge, Point, StepAction, Steps};
use super::trace::{Body, Collector, Kinds, Mark, MarkShape, Reading, Recorder, Trace};
use super::watch::Watch;
use netsplit_base::{EventId, Fingerprint, Level, NodeId, Note, RunSide};
use netsplit_contract::inspect::Status;
use netsplit_contract::pair::{Difference, Pair, part};
use netsplit_sim::plan::{Action, Intervention, Refusal};
use netsplit_sim::trace::{Event, NoTrace, Sink};
use netsplit_sim::traitor::notes::is_tells;
use std::ops::Range;

/// A branch of a session, counted from 0 (the original) in the order of making. Only a preview's id is reused.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub u32);

/// What a branch is called: structure, not a sentence. `words` renders it ("S1 crashed at 1.204 s").
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BranchName {
    /// The branch that the session started with.
    Original,
    /// Made by acting in the past.
    Acted {
        /// The action that created the branch.
        action: Action,
        /// Virtual time, microseconds.
        at_us: u64,
    },
    /// Made by forking without acting.
    Forked {
        /// Time of the fork, microseconds.
        at_us: u64,
    },
    /// Made by undoing.
    Undone {
        /// The action that was undone.
        action: Action,
        /// When it had been done, microseconds.
        at_us: u64,
    },
    /// Found by a search.
    Found {
        /// The property that is violated on it.
        property: &'static str,
        /// Time of the violation, microseconds.
        at_us: u64,
    },
    /// Made by shrinking: only the actions that the violation needs remain.
    Shortest {
        /// The property that is violated on it.
        property: &'static str,
        /// Time of the violation, microseconds.
        at_us: u64,
    },
    /// Named by the user.
    Custom(String),
}

/// A branch as lists show it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BranchInfo {
    /// Unique within the session.
    pub id: BranchId,
    /// The display name.
    pub name: BranchName,
    /// The branch it left; `None` of the original.
    pub parent: Option<BranchId>,
    /// The position at which it left its parent: events before it are the parent's.
    pub from_event: u64,
    /// The time of that position, microseconds.
    pub from_us: u64,
    /// Number of events executed on it, the parent's included.
    pub events: u64,
    /// The furthest time played, microseconds.
    pub end_us: u64,
    /// True for the branch with the cursor.
    pub current: bool,
    /// All user actions on the branch, including inherited ones, in time order.
    pub interventions: Vec<Intervention>,
    /// The interventions whose target was missing when their moment came.
    pub missed: Vec<Missed>,
}

/// An intervention that could not be carried out: a reported no-op.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Missed {
    /// The intervention's number.
    pub n: u32,
    /// The position at which its moment came.
    pub position: u64,
    /// Why the simulator refused it.
    pub refusal: Refusal,
}

/// Where two branches first differ.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Divergence {
    /// Number of events that they share.
    pub position: u64,
    /// The time of the earlier of the two first differing events, microseconds.
    pub at_us: u64,
    /// The event there on the first branch; `None` if it has not been played so far.
    pub a: Option<Event>,
    /// The event there on the second branch; `None` if it has not been played so far.
    pub b: Option<Event>,
}

/// A branch with what it stores: its own suffix, and checkpoints in it.
pub(super) struct Branch {
    pub(super) name: BranchName,
    pub(super) parent: Option<BranchId>,
    pub(super) from: u64,
    pub(super) from_us: u64,
    /// The user's actions in execution order. Each runs at its moment, or as soon as the run is past it.
    pub(super) script: Vec<Intervention>,
    /// For each intervention that was carried out or missed, the position at which it was.
    pub(super) done: Vec<u64>,
    pub(super) missed: Vec<Missed>,
    pub(super) trace: Trace,
    /// By run.
    pub(super) spans: [Spans; 2],
    /// By run.
    pub(super) service: [ServiceLog; 2],
    checkpoints: Vec<Checkpoint>,
    /// The fingerprint at each multiple of [`FINGERPRINT_GAP`] after `from`.
    fingerprints: Vec<Fingerprint>,
    pub(super) end_us: u64,
    /// The results of the lesson's steps and goal.
    pub(super) findings: Findings,
    /// Violated properties, each with the index of the violating event.
    pub(super) violations: Vec<(&'static str, u64)>,
    /// The run of each violation.
    pub(super) violated_in: Vec<RunSide>,
    pub(super) difference: Option<Difference>,
}

impl Branch {
    fn checkpoint_bytes(&self) -> usize {
        self.checkpoints.iter().map(|checkpoint| checkpoint.bytes).sum()
    }

    /// The fingerprint at a position, if this branch has recorded it.
    pub(super) fn fingerprint_at(&self, position: u64) -> Option<Fingerprint> {
        let index = (position / FINGERPRINT_GAP).checked_sub(self.from / FINGERPRINT_GAP + 1)?;
        self.fingerprints.get(usize::try_from(index).ok()?).copied().filter(|_| position.is_multiple_of(FINGERPRINT_GAP))
    }
}

struct Checkpoint {
    player: Player,
    bytes: usize,
}

/// The number of events between recorded fingerprints. A power of two, so that the marks of a long run need no replay.
const FINGERPRINT_GAP: u64 = 16;

/// Number of branches whose steps are being judged at the same time.
const JUDGED: usize = 2;

/// The judge of steps at the furthest position of one branch.
struct Judging {
    branch: BranchId,
    position: u64,
    judge: Judge,
}

/// A branch outside the tree. It keeps its judge, because a new one must count all earlier events.
pub(super) struct Detached {
    pub(super) branch: Branch,
    judging: Option<Judging>,
}

/// All branches of a session, and the caches that replay can rebuild.
pub(super) struct Tree {
    pub(super) branches: Vec<Branch>,
    pub(super) kinds: Kinds,
    pub(super) reading: Reading,
    pub(super) records_service: bool,
    pub(super) gap: u64,
    checkpoint_budget: usize,
    checkpoint_bytes: usize,
    trace_budget: usize,
    stamp: u64,
    pub(super) steps: Steps,
    /// Kept for the most recently played branches, because compared branches take turns.
    judging: Vec<Judging>,
}

impl Tree {
    pub(super) fn new(start: Player, script: Vec<Intervention>, reading: Reading, budgets: (u64, usize, usize)) -> Tree {
        let base = start.position();
        let (gap, checkpoint_budget, trace_budget) = budgets;
        let mut tree = Tree {
            branches: Vec::new(),
            kinds: Kinds::default(),
            reading,
            records_service: false,
            gap: gap.clamp(1, 1 << 40).next_power_of_two(),
            checkpoint_budget,
            checkpoint_bytes: 0,
            trace_budget,
            stamp: 0,
            steps: Steps::default(),
            judging: Vec::new(),
        };
        tree.branches.push(Branch {
            name: BranchName::Original,
            parent: None,
            from: base,
            from_us: start.moment().at_us,
            script,
            done: Vec::new(),
            missed: Vec::new(),
            trace: Trace::new(base),
            spans: Default::default(),
            service: Default::default(),
            checkpoints: Vec::new(),
            fingerprints: Vec::new(),
            end_us: start.moment().at_us,
            findings: Findings::default(),
            violations: Vec::new(),
            violated_in: Vec::new(),
            difference: None,
        });
        tree.keep(BranchId(0), start);
        tree
    }

    pub(super) fn get(&self, id: BranchId) -> Option<&Branch> {
        self.branches.get(id.0 as usize)
    }

    /// A branch whose id came from this tree.
    pub(super) fn branch(&self, id: BranchId) -> &Branch {
        &self.branches[id.0 as usize]
    }

    pub(super) fn branch_mut(&mut self, id: BranchId) -> &mut Branch {
        &mut self.branches[id.0 as usize]
    }

    /// A new branch that leaves `parent` where `player` stands, with its own script.
    pub(super) fn add(&mut self, parent: BranchId, player: &Player, name: BranchName, script: Vec<Intervention>) -> BranchId {
        let from = player.position();
        let owner = self.owner(parent, from);
        let old = self.branch(parent);
        let carried = player.next_intervention().min(script.len()).min(old.done.len());
        let violations = old.violations.partition_point(|(_, index)| *index < from);
        let branch = Branch {
            name,
            parent: Some(owner),
            from,
            from_us: player.moment().at_us,
            done: old.done.iter().take(carried).copied().collect(),
            missed: old.missed.iter().filter(|missed| script.iter().take(carried).any(|i| i.n == missed.n)).cloned().collect(),
            script,
            trace: Trace::new(from),
            spans: old.spans.each_ref().map(|spans| spans.before(from)),
            service: old.service.each_ref().map(|log| log.before(from)),
            checkpoints: Vec::new(),
            fingerprints: Vec::new(),
            end_us: player.moment().at_us,
            findings: old.findings.until(player.point()),
            violations: old.violations[..violations].to_vec(),
            violated_in: old.violated_in[..violations].to_vec(),
            difference: old.difference.clone().filter(|difference| difference.position < from),
        };
        self.branches.push(branch);
        BranchId(self.branches.len() as u32 - 1)
    }

    /// Takes the last branch out of the tree. It must have no children.
    pub(super) fn pop(&mut self) -> Option<Detached> {
        let branch = self.branches.pop()?;
        self.checkpoint_bytes -= branch.checkpoint_bytes();
        let own = self.judging.iter().position(|judging| judging.branch.0 as usize == self.branches.len());
        Some(Detached { branch, judging: own.map(|index| self.judging.remove(index)) })
    }

    /// Puts a branch back that [`pop`](Tree::pop) took out, possibly under another id.
    pub(super) fn push(&mut self, Detached { branch, judging }: Detached) -> BranchId {
        let id = BranchId(self.branches.len() as u32);
        self.checkpoint_bytes += branch.checkpoint_bytes();
        self.branches.push(branch);
        self.judging.extend(judging.map(|judging| Judging { branch: id, ..judging }));
        id
    }

    /// The branch that stores the events after a position: this one, or the ancestor from which it inherits them.
    pub(super) fn owner(&self, mut id: BranchId, position: u64) -> BranchId {
        while let Branch { parent: Some(parent), from, .. } = self.branch(id)
            && position < *from
        {
            id = *parent;
        }
        id
    }

    /// A branch and its ancestors, each with the position up to which its events are the branch's: nearest first.
    pub(super) fn line(&self, id: BranchId) -> impl Iterator<Item = (BranchId, u64)> + '_ {
        let mut next = Some((id, u64::MAX));
        std::iter::from_fn(move || {
            let (id, below) = next?;
            let branch = self.branch(id);
            next = branch.parent.map(|parent| (parent, below.min(branch.from)));
            Some((id, below))
        })
    }

    /// Number of events that two branches share because they are the same events.
    pub(super) fn shared(&self, a: BranchId, b: BranchId) -> u64 {
        let ours: Vec<(BranchId, u64)> = self.line(a).collect();
        let common = self.line(b).find_map(|(id, below)| {
            let (_, ours_below) = ours.iter().find(|(ours, _)| *ours == id)?;
            Some((id, below.min(*ours_below)))
        });
        common.map_or(0, |(id, below)| below.min(self.end(id)))
    }

    /// Number of events executed on a branch.
    pub(super) fn end(&self, id: BranchId) -> u64 {
        self.branch(id).trace.end()
    }

    // ---- executing

    /// Executes the next step of a branch with `player`. At the branch's furthest moment everything is recorded.
    pub(super) fn step(&mut self, id: BranchId, player: &mut Player, extra: Option<&mut dyn Sink>) -> Stepped {
        if player.position() != self.end(id) {
            let script = &self.branches[id.0 as usize].script;
            return match extra {
                Some(sink) => player.step(script, sink),
                None => player.step(script, &mut NoTrace),
            };
        }
        if !self.steps.is_empty()
            && let Some(next_us) = player.next_us(&self.branch(id).script)
        {
            while self.wait(id, player, next_us).is_some() {}
        }
        let acts = player.next_action(&self.branch(id).script).and_then(|next| self.step_of(id, player, &next.action));
        let judging = self.judge(id, player);
        let branch = &mut self.branches[id.0 as usize];
        let watches = judging.map_or(&mut [][..], |at| &mut self.judging[at].judge.watches);
        let record = Recorder { trace: &mut branch.trace, kinds: &mut self.kinds, reading: self.reading };
        let stepped = player.step(&branch.script, &mut RecordingSink { record, watches, extra });
        self.record(id, player, &stepped, acts);
        stepped
    }

    /// Executes an action at a branch's furthest moment that is not in its script yet, and puts it there.
    pub(super) fn act(&mut self, id: BranchId, player: &mut Player, act: Intervention) -> Result<Event, Refusal> {
        // Time may have passed further than the cursor without an event. The action replaces what was found there.
        let findings = self.branch(id).findings.until(player.point());
        let acts = findings.step_of(&self.steps, player.run(), &act.action);
        let judging = self.judge(id, player);
        let branch = &mut self.branches[id.0 as usize];
        let watches = judging.map_or(&mut [][..], |at| &mut self.judging[at].judge.watches);
        let record = Recorder { trace: &mut branch.trace, kinds: &mut self.kinds, reading: self.reading };
        let event = player.act(&act, &mut RecordingSink { record, watches, extra: None })?;
        let index = player.next_intervention().saturating_sub(1).min(branch.script.len());
        branch.script.insert(index, act);
        branch.findings = findings;
        branch.end_us = player.moment().at_us;
        self.record(id, player, &Stepped::Acted(event), acts);
        Ok(event)
    }

    /// Records a step executed at the end of a branch. `acts` is the lesson's step whose action it was.
    fn record(&mut self, id: BranchId, player: &Player, stepped: &Stepped, acts: Option<StepAction>) {
        let branch = &mut self.branches[id.0 as usize];
        branch.end_us = branch.end_us.max(player.moment().at_us);
        let position = player.position();
        while branch.done.len() < player.next_intervention() {
            branch.done.push(position - matches!(stepped, Stepped::Acted(_)) as u64);
        }
        match stepped {
            Stepped::Quiet => return,
            Stepped::Missed { n, refusal } => {
                if branch.missed.iter().all(|missed| missed.n != *n) {
                    branch.missed.push(Missed { n: *n, position, refusal: refusal.clone() });
                }
                return;
            }
            Stepped::Acted(event) => {
                let shape = MarkShape::Intervention;
                let note = branch.trace.notes(position - 1, &self.kinds).find(is_tells);
                let mark = Mark { position: position - 1, at_us: event.at_us, shape, event: *event, note };
                branch.trace.mark(mark);
                if !self.steps.list.is_empty() {
                    branch.findings.acted(acts, player.point());
                }
            }
            Stepped::Event(_) => {}
        }
        if position.is_multiple_of(FINGERPRINT_GAP) {
            branch.fingerprints.push(player.fingerprint());
        }
        self.stamp += 1;
        if branch.trace.settle(self.stamp, || player.fingerprint()) {
            self.trim_trace();
        }
        if position.is_multiple_of(self.gap) {
            self.keep(id, player.clone());
        }
        if let Stepped::Acted(event) | Stepped::Event(event) = stepped {
            let branch = self.branch_mut(id);
            let which = event.id.which();
            branch.spans[which.index()].record(part(player.run(), which), event, position - 1, branch.trace.noted_role);
            if branch.difference.is_none()
                && let Some(difference) = player.run().pair().and_then(Pair::difference)
            {
                branch.difference = Some(difference.clone());
                branch.trace.promote();
            }
            self.record_violations(id, player, event);
            if self.records_service {
                self.record_service(id, player, event);
            }
        }
        if let Some(judging) = self.judging.iter_mut().find(|judging| judging.branch == id) {
            judging.position = position;
        }
        self.judge_steps(id, player);
    }

    fn record_service(&mut self, id: BranchId, player: &Player, event: &Event) {
        let branch = self.branch_mut(id);
        let which = event.id.which();
        let role_changes = branch.spans[which.index()].edge_count();
        branch.service[which.index()].record(part(player.run(), which), event, player.position() - 1, role_changes);
    }

    /// Marks the event just executed if properties were violated in it.
    fn record_violations(&mut self, id: BranchId, player: &Player, event: &Event) {
        let branch = &mut self.branches[id.0 as usize];
        if player.run().violation_count() as usize <= branch.violations.len() {
            return;
        }
        let position = player.position() - 1;
        let which = event.id.which();
        for verdict in part(player.run(), which).verdicts().iter().filter(|verdict| verdict.status == Status::Violated) {
            if branch
                .violations
                .iter()
                .zip(&branch.violated_in)
                .any(|((property, _), run)| (*property, *run) == (verdict.property, which))
            {
                continue;
            }
            branch.violations.push((verdict.property, position));
            branch.violated_in.push(which);
            let (shape, note) = (MarkShape::Violation, Some(verdict.note));
            branch.trace.mark(Mark { position, at_us: event.at_us, shape, event: *event, note });
        }
    }

    // ---- the lesson's steps

    pub(super) fn set_steps(&mut self, steps: Steps) {
        self.branches.iter_mut().for_each(|branch| branch.findings = Findings::default());
        self.steps = steps;
        self.judging.clear();
    }

    /// The index in `judging` of the judge for a player at the end of a branch. `None` elsewhere, or without a lesson.
    fn judge(&mut self, id: BranchId, player: &Player) -> Option<usize> {
        let position = player.position();
        if self.steps.is_empty() || position != self.end(id) {
            return None;
        }
        if let Some(known) = self.judging.iter().position(|judging| (judging.branch, judging.position) == (id, position)) {
            return Some(known);
        }
        let mut judge = Judge::new(&self.steps);
        judge.watches.iter_mut().for_each(|watch| self.recount(id, position, watch));
        self.judging.retain(|judging| judging.branch != id);
        self.judging.truncate(JUDGED - 1);
        self.judging.insert(0, Judging { branch: id, position, judge });
        Some(0)
    }

    fn step_of(&self, id: BranchId, player: &Player, action: &Action) -> Option<StepAction> {
        self.branch(id).findings.step_of(&self.steps, player.run(), action)
    }

    /// Judges the steps, if the player is at the end of the branch.
    pub(super) fn judge_steps(&mut self, id: BranchId, player: &Player) {
        let Some(at) = self.judge(id, player) else { return };
        self.judging[at].judge.evaluate(&self.steps, &mut self.branches[id.0 as usize].findings, player.run(), player.point());
    }

    /// The next time at which a step or the goal may end without an event, if the player is at the end of the branch.
    pub(super) fn alarm_us(&mut self, id: BranchId, player: &Player) -> Option<u64> {
        let at = self.judge(id, player)?;
        let findings = &self.branches[id.0 as usize].findings;
        self.judging[at].judge.alarm_us(&self.steps, findings, player.run(), player.moment().at_us)
    }

    /// Lets time pass up to where it ends a step or the goal, and returns that one's index. `None` if that does not happen by
    /// `until_us` or before the next event; some of the time may then have passed.
    pub(super) fn wait(&mut self, id: BranchId, player: &mut Player, until_us: u64) -> Option<usize> {
        if self.steps.is_empty() {
            return None;
        }
        let from = player.point();
        let until = Point { at_us: player.next_us(&self.branch(id).script).map_or(until_us, |next| next.min(until_us)), ..from };
        loop {
            let Branch { findings, script, .. } = self.branch(id);
            if let Some((index, stop)) = findings.stops(&self.steps).find(|(_, stop)| from < *stop && *stop <= until) {
                player.advance_to(stop.at_us, script);
                return Some(index);
            }
            let alarm_us = self.alarm_us(id, player).filter(|alarm_us| *alarm_us <= until.at_us)?;
            player.advance_to(alarm_us, &self.branch(id).script);
            self.judge_steps(id, player);
        }
    }

    /// Lets time pass up to `until_us` or the next event, and judges the steps on the way.
    pub(super) fn let_time_pass(&mut self, id: BranchId, player: &mut Player, until_us: u64) {
        while self.wait(id, player, until_us).is_some() {}
        let branch = self.branch_mut(id);
        player.advance_to(until_us, &branch.script);
        branch.end_us = branch.end_us.max(player.moment().at_us);
    }

    /// Sets a watch's counts to what they are at a position.
    pub(super) fn recount(&self, id: BranchId, position: u64, watch: &mut Watch) {
        watch.recount(|key, node| self.count(id, key, node, position));
    }

    // ---- checkpoints

    /// Replaces the initial world of the original branch, before anything has been played.
    pub(super) fn restart(&mut self, start: &Player) {
        if self.branches.len() == 1 && self.end(BranchId(0)) == start.position() {
            self.checkpoint_bytes = 0;
            self.branch_mut(BranchId(0)).checkpoints.clear();
            self.keep(BranchId(0), start.clone());
        }
    }

    fn keep(&mut self, id: BranchId, player: Player) {
        let bytes = player.run().memory_bytes() + size_of::<Checkpoint>();
        let branch = self.branch_mut(id);
        if branch.checkpoints.last().is_some_and(|last| last.player.position() >= player.position()) {
            return;
        }
        branch.checkpoints.push(Checkpoint { player, bytes });
        self.checkpoint_bytes += bytes;
        while self.checkpoint_bytes > self.checkpoint_budget && self.thin() {}
    }

    /// Doubles the gap everywhere. False if only beginnings are left.
    fn thin(&mut self) -> bool {
        self.gap *= 2;
        let gap = self.gap;
        let mut dropped = false;
        for (index, branch) in self.branches.iter_mut().enumerate() {
            let start = if index == 0 { branch.from } else { u64::MAX };
            branch.checkpoints.retain(|checkpoint| {
                let position = checkpoint.player.position();
                let keep = position == start || position.is_multiple_of(gap);
                dropped |= !keep;
                keep
            });
        }
        self.checkpoint_bytes = self.branches.iter().map(Branch::checkpoint_bytes).sum();
        dropped || self.branches.iter().any(|branch| branch.checkpoints.len() > 1)
    }

    /// Number of checkpoints, and their bytes.
    pub(super) fn checkpoints(&self) -> (usize, usize) {
        (self.branches.iter().map(|branch| branch.checkpoints.len()).sum(), self.checkpoint_bytes)
    }

    /// The latest checkpoint on a branch's line that is not past a position or a moment.
    pub(super) fn checkpoint(&self, id: BranchId, fits: impl Fn(&Player) -> bool) -> Option<&Player> {
        self.line(id).find_map(|(id, below)| {
            let checkpoints = &self.branch(id).checkpoints;
            let after = checkpoints.partition_point(|known| known.player.position() <= below && fits(&known.player));
            checkpoints.get(after.checked_sub(1)?).map(|checkpoint| &checkpoint.player)
        })
    }

    /// A player at a position that was played, by replay from the nearest checkpoint.
    pub(super) fn player_at(&mut self, id: BranchId, position: u64) -> Option<Player> {
        let mut player = self.checkpoint(id, |player| player.position() <= position)?.clone();
        while player.position() < position.min(self.end(id)) {
            if self.step(id, &mut player, None) == Stepped::Quiet {
                break;
            }
        }
        (player.position() == position).then_some(player)
    }

    // ---- the trace of a branch, its ancestors' part included

    fn holder(&self, id: BranchId, index: u64) -> &Trace {
        &self.branch(self.owner(id, index)).trace
    }

    pub(super) fn event(&self, id: BranchId, index: u64) -> Option<&Event> {
        netsplit_base::visits::add_past(1);
        self.holder(id, index).event(index)
    }

    pub(super) fn notes(&self, id: BranchId, index: u64) -> impl Iterator<Item = Note> + '_ {
        self.holder(id, index).notes(index, &self.kinds)
    }

    pub(super) fn level(&self, id: BranchId, index: u64) -> Option<Level> {
        self.holder(id, index).level(index)
    }

    /// The last event below `below` that belongs to a level.
    pub(super) fn last_at(&self, id: BranchId, level: Level, below: u64) -> Option<u64> {
        self.line(id).find_map(|(id, upto)| self.branch(id).trace.last_at(level, below.min(upto)))
    }

    /// The first event at or after `from` that belongs to a level.
    pub(super) fn first_at(&self, id: BranchId, level: Level, from: u64) -> Option<u64> {
        let mut line: Vec<(BranchId, u64)> = self.line(id).collect();
        line.reverse();
        line.iter().find_map(|(id, below)| self.branch(*id).trace.first_at(level, from).filter(|index| index < below))
    }

    /// Number of events at or before a time, microseconds.
    pub(super) fn position_at(&self, id: BranchId, at_us: u64) -> u64 {
        for (id, below) in self.line(id) {
            let trace = &self.branch(id).trace;
            let position = trace.position_at(at_us).min(below);
            if position > self.branch(id).from || self.branch(id).parent.is_none() {
                return position;
            }
        }
        0
    }

    pub(super) fn locate(&self, id: BranchId, event: EventId) -> Option<(Range<u64>, Option<u64>)> {
        self.line(id).find_map(|(id, below)| self.branch(id).trace.locate(event, below))
    }

    pub(super) fn find(&self, id: BranchId, event: EventId) -> Option<u64> {
        self.locate(id, event)?.1
    }

    pub(super) fn count(&self, id: BranchId, key: &str, node: Option<NodeId>, position: u64) -> u32 {
        let line = self.line(id);
        line.map(|(id, below)| self.branch(id).trace.count(key, node, position.min(below), &self.kinds)).sum()
    }

    pub(super) fn marks(&self, id: BranchId) -> Vec<Mark> {
        let mut line: Vec<(BranchId, u64)> = self.line(id).collect();
        line.reverse();
        let marks = line
            .iter()
            .flat_map(|(id, below)| self.branch(*id).trace.marks().iter().filter(|mark| mark.position < *below).copied());
        let marks = marks.inspect(|_| netsplit_base::visits::add_past(1));
        marks.collect()
    }

    /// The events of a branch's faults, restarts and user actions before a position, each with its own, newest first.
    pub(super) fn faults_backward(&self, id: BranchId, end: u64) -> impl Iterator<Item = &(u64, Event)> {
        self.line(id).flat_map(move |(id, below)| {
            let faults = self.branch(id).trace.faults();
            faults[..faults.partition_point(|(position, _)| *position < below.min(end))].iter().rev()
        })
    }

    /// The marks of a branch before a position, newest first.
    pub(super) fn marks_backward(&self, id: BranchId, end: u64) -> impl Iterator<Item = &Mark> {
        self.line(id).flat_map(move |(id, below)| {
            let marks = self.branch(id).trace.marks();
            marks[..marks.partition_point(|mark| mark.position < below.min(end))].iter().rev()
        })
    }

    /// Brings back what was dropped in a range.
    pub(super) fn recall(&mut self, id: BranchId, range: Range<u64>) {
        self.stamp += 1;
        let line: Vec<(BranchId, u64)> = self.line(id).collect();
        for (owner, below) in line {
            let part = range.start..range.end.min(below);
            let stamp = self.stamp;
            if part.is_empty() {
                continue;
            }
            for missing in self.branch_mut(owner).trace.touch(&part, stamp) {
                let Some(mut player) = self.player_at(owner, missing.start) else { continue };
                let mut collector = Collector { body: Body::default(), kinds: &mut self.kinds };
                let branch = &mut self.branches[owner.0 as usize];
                while player.position() < missing.end {
                    if player.step(&branch.script, &mut collector) == Stepped::Quiet {
                        break;
                    }
                }
                branch.trace.restore(missing.start, collector.body);
            }
        }
        self.trim_trace();
    }

    fn trim_trace(&mut self) {
        while self.trace_bytes() > self.trace_budget {
            let all = self.branches.iter().enumerate();
            let oldest =
                all.filter_map(|(branch, known)| known.trace.oldest().map(|(stamp, index)| (stamp, branch, index))).min();
            // Keep the range that was just requested, even over budget.
            let Some((_, branch, index)) = oldest.filter(|(stamp, ..)| *stamp < self.stamp) else { break };
            self.branches[branch].trace.drop_body(index, &self.kinds);
        }
    }

    /// Bytes of all traces.
    pub(super) fn trace_bytes(&self) -> usize {
        self.branches.iter().map(|branch| branch.trace.memory_bytes()).sum()
    }

    // ---- comparing

    /// Where two branches first differ: in an event's record, or in what it carried (by the run's fingerprint).
    pub(super) fn divergence(&mut self, a: BranchId, b: BranchId) -> Option<Divergence> {
        let shared = self.shared(a, b);
        let both = self.end(a).min(self.end(b));
        let mut equal = shared;
        while equal < both {
            let until = (equal + 4_096).min(both);
            self.recall(a, equal..until);
            self.recall(b, equal..until);
            match (equal..until).find(|index| self.event(a, *index) != self.event(b, *index)) {
                Some(index) => {
                    equal = index;
                    break;
                }
                None => equal = until,
            }
        }
        let records = equal;
        equal = self.same_contents(a, b, shared, records);
        let (event_a, event_b) = (self.event(a, equal).copied(), self.event(b, equal).copied());
        if equal == records && (event_a.is_none() || event_b.is_none()) {
            return None;
        }
        let at_us = [event_a, event_b].iter().flatten().map(|event| event.at_us).min().unwrap_or_default();
        Some(Divergence { position: equal, at_us, a: event_a, b: event_b })
    }

    /// The first position up to `records` after which the runs' fingerprints differ, less one; `records` if none.
    fn same_contents(&mut self, a: BranchId, b: BranchId, shared: u64, records: u64) -> u64 {
        if shared == records {
            return records;
        }
        // Samples bracket the difference, replay finds it.
        let mut low = shared;
        let mut high = records;
        let samples_b: Vec<_> = self.samples(b, shared, records);
        for ((at, ours), (_, theirs)) in self.samples(a, shared, records).into_iter().zip(samples_b) {
            if ours == theirs {
                low = at;
            } else {
                high = at;
                break;
            }
        }
        let (Some(mut ours), Some(mut theirs)) = (self.player_at(a, low), self.player_at(b, low)) else { return records };
        while ours.position() < high && theirs.position() < high {
            let before = ours.position();
            // Interventions with missing targets execute nothing.
            while ours.position() == before && self.step(a, &mut ours, None) != Stepped::Quiet {}
            while theirs.position() == before && self.step(b, &mut theirs, None) != Stepped::Quiet {}
            if ours.fingerprint() != theirs.fingerprint() {
                return before;
            }
            if ours.position() == before {
                break;
            }
        }
        records
    }

    fn samples(&self, id: BranchId, from: u64, to: u64) -> Vec<(u64, netsplit_base::Fingerprint)> {
        let mut line: Vec<(BranchId, u64)> = self.line(id).collect();
        line.reverse();
        let all = line.iter().flat_map(|(id, below)| {
            self.branch(*id).trace.samples().filter(move |(at, _)| at <= below && *at > from && *at <= to)
        });
        all.collect()
    }
}

/// Tells a watch what is executed.
pub(super) struct WatchSink<'a> {
    pub(super) watch: &'a mut Watch,
}

impl Sink for WatchSink<'_> {
    fn event(&mut self, event: &Event) {
        self.watch.event(event, event.class().key);
    }

    fn note(&mut self, note: &Note) {
        self.watch.note(note);
    }
}

/// Records new events and notifies the watches.
struct RecordingSink<'a, 'e> {
    record: Recorder<'a>,
    watches: &'a mut [Watch],
    extra: Option<&'e mut dyn Sink>,
}

impl Sink for RecordingSink<'_, '_> {
    fn event(&mut self, event: &Event) {
        self.record.event(event);
        for watch in self.watches.iter_mut() {
            watch.event(event, event.class().key);
        }
        if let Some(extra) = &mut self.extra {
            extra.event(event);
        }
    }

    fn note(&mut self, note: &Note) {
        self.record.note(note);
        for watch in self.watches.iter_mut() {
            watch.note(note);
        }
        if let Some(extra) = &mut self.extra {
            extra.note(note);
        }
    }
}
