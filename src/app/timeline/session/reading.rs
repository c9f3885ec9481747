//! Reading the past: the trace of the current branch, and of others.

use super::Session;
use crate::branch::BranchId;
use crate::outages::ServiceChange;
use crate::player::{Player, Stepped};
use crate::spans::Span;
use crate::steps::Point;
use crate::trace::{Mark, MarkShape};
use netsplit_base::{EventId, Level, NodeId, Note, RunSide};
use netsplit_contract::pair::{Difference, part};
use netsplit_contract::run::Run;
use netsplit_sim::plan::Intervention;
use netsplit_sim::trace::{Event, NoTrace};
use std::ops::Range;

/// A replay to the state just before an event.
pub struct Before {
    player: Player,
    script: Vec<Intervention>,
    index: u64,
    which: RunSide,
}

impl Before {
    /// Continues for at most `budget` executed events: the run just before the event, once it is there.
    pub fn slice(&mut self, budget: u64) -> Option<&dyn Run> {
        for _ in 0..budget.max(1) {
            if self.player.position() >= self.index || self.player.step(&self.script, &mut NoTrace) == Stepped::Quiet {
                return Some(part(self.player.run(), self.which));
            }
        }
        None
    }
}

impl Session {
    /// The world at a point of the current branch; `None` if that has not been played.
    pub fn player_at(&mut self, point: Point) -> Option<Player> {
        if point == self.point() {
            return Some(self.here.player.clone());
        }
        let mut player = self.tree.player_at(self.here.branch, point.position)?;
        player.advance_to(point.at_us, &[]);
        Some(player)
    }

    /// The number of events and notes with a key before a position.
    pub fn count(&self, key: &str, node: Option<NodeId>, position: u64) -> u32 {
        self.tree.count(self.here.branch, key, node, position)
    }

    /// Begins to go to just before the event with this index, from the nearest world that is kept; `None` if it has not been
    /// played. The cursor stays where it is.
    pub fn before(&self, index: u64) -> Option<Before> {
        if index >= self.event_count() {
            return None;
        }
        let near = self.here.recent.iter().filter(|player| player.position() <= index);
        let far = self.tree.checkpoint(self.here.branch, |player| player.position() <= index);
        let player = near.chain(far).max_by_key(|player| player.position())?.clone();
        let which = self.event(index).map_or(self.focus(), |event| event.id.which());
        Some(Before { player, script: self.tree.branch(self.here.branch).script.clone(), index, which })
    }

    /// Number of events executed on a branch.
    pub fn event_count_on(&self, branch: BranchId) -> u64 {
        self.tree.get(branch).map_or(0, |branch| branch.trace.end())
    }

    /// Brings back dropped parts of a branch's trace, by replay.
    pub fn recall_on(&mut self, branch: BranchId, range: Range<u64>) {
        if self.tree.get(branch).is_some() {
            self.tree.recall(branch, range);
        }
    }

    /// The event with this index on a branch.
    pub fn event_on(&self, branch: BranchId, position: u64) -> Option<Event> {
        self.tree.get(branch)?;
        self.tree.event(branch, position).copied()
    }

    /// The notes made in the event with this index on a branch.
    pub fn notes_on(&self, branch: BranchId, position: u64) -> Vec<Note> {
        if self.tree.get(branch).is_none() { Vec::new() } else { self.tree.notes(branch, position).collect() }
    }

    /// The highest level of an event of a branch and its notes.
    pub fn level_on(&self, branch: BranchId, position: u64) -> Option<Level> {
        self.tree.get(branch)?;
        self.tree.level(branch, position)
    }

    /// Number of events executed on the current branch.
    pub fn event_count(&self) -> u64 {
        self.tree.end(self.here.branch)
    }

    /// Brings back dropped parts of the trace, by replay. Until then [`event`](Session::event) answers `None` there.
    pub fn recall(&mut self, range: Range<u64>) {
        self.tree.recall(self.here.branch, range);
    }

    /// The event with this index.
    pub fn event(&self, position: u64) -> Option<Event> {
        self.tree.event(self.here.branch, position).copied()
    }

    /// The notes made in the event with this index.
    pub fn notes(&self, position: u64) -> Vec<Note> {
        self.tree.notes(self.here.branch, position).collect()
    }

    /// Calls `visit` with each event of a range of indexes and its notes, except in dropped parts of the trace.
    pub fn visit(&self, range: Range<u64>, mut visit: impl FnMut(&Event, &[Note])) {
        let mut notes = Vec::new();
        for index in range {
            let Some(event) = self.tree.event(self.here.branch, index) else { continue };
            notes.clear();
            notes.extend(self.tree.notes(self.here.branch, index));
            visit(event, &notes);
        }
    }

    /// The highest level of an event and its notes (story is highest). Never dropped.
    pub fn level(&self, position: u64) -> Option<Level> {
        self.tree.level(self.here.branch, position)
    }

    /// Indexes and events of a range, as far as they are there.
    pub fn events(&self, range: Range<u64>) -> Vec<(u64, Event)> {
        let range = range.start..range.end.min(self.event_count());
        range.filter_map(|index| Some((index, self.event(index)?))).collect()
    }

    /// Indexes of the last `most` events up to the cursor that belong to a level (story is part of protocol, protocol of
    /// everything), oldest first.
    pub fn recent(&self, level: Level, most: usize) -> Vec<u64> {
        let mut below = self.here.player.position();
        let mut found = Vec::new();
        while found.len() < most
            && let Some(index) = self.tree.last_at(self.here.branch, level, below)
        {
            found.push(index);
            below = index;
        }
        found.reverse();
        found
    }

    /// The index of an event on the current branch, by its id. `None` too in a dropped part: see [`locate`](Session::locate).
    pub fn find(&self, id: EventId) -> Option<u64> {
        self.tree.find(self.here.branch, id)
    }

    /// The part of the trace that holds an event: what to [`recall`](Session::recall) before [`find`](Session::find) if that
    /// part was dropped.
    pub fn locate(&self, id: EventId) -> Option<Range<u64>> {
        self.tree.locate(self.here.branch, id).map(|(range, _)| range)
    }

    /// The index of the first event that executed an item (delivered or lost a message, fired a timer) at or after `from`.
    pub fn find_item(&self, item: EventId, from: u64) -> Option<u64> {
        let executes = |event: &Event| event.item == item && event.id.which() == self.focus();
        (from..self.event_count()).find(|index| self.tree.event(self.here.branch, *index).is_some_and(executes))
    }

    /// The index of the cause of the event with this index.
    pub fn cause(&self, position: u64) -> Option<u64> {
        let event = self.event(position)?;
        self.find(event.cause.some()?.in_run(event.id.which()))
    }

    /// Number of events up to and including a time in microseconds; approximate inside dropped parts of the trace.
    pub fn position_at(&self, at_us: u64) -> u64 {
        self.tree.position_at(self.here.branch, at_us)
    }

    /// Marks of the current branch, in order. Epochs and commits are those of the focused run.
    pub fn marks(&self) -> Vec<Mark> {
        let mut marks = self.tree.marks(self.here.branch);
        marks.retain(|mark| mark.event.id.which() == self.focus() || !matches!(mark.shape, MarkShape::Epoch | MarkShape::Commit));
        marks
    }

    /// The marks before the cursor, newest first.
    pub fn marks_backward(&self) -> impl Iterator<Item = &Mark> {
        self.tree.marks_backward(self.here.branch, self.cursor().position)
    }

    /// The events of the faults, restarts and user actions before the cursor, each with its position, newest first.
    pub fn faults_backward(&self) -> impl Iterator<Item = &(u64, Event)> {
        self.tree.faults_backward(self.here.branch, self.cursor().position)
    }

    /// The first difference between the runs of a pair on the current branch, even if it lies after the cursor.
    pub fn difference(&self) -> Option<&Difference> {
        self.tree.branch(self.here.branch).difference.as_ref()
    }

    /// Spans of the current branch, in the order of their starts.
    pub fn spans(&self) -> &[Span] {
        self.spans_of(self.focus())
    }

    pub fn spans_of(&self, which: RunSide) -> &[Span] {
        self.tree.branch(self.here.branch).spans[which.index()].all()
    }

    /// Sets whether new events record the state of the service, which takes time.
    pub fn record_service(&mut self, on: bool) {
        self.tree.records_service = on;
    }

    /// The recorded states of a run's service on the current branch. The last ones may lie after the played time.
    pub fn service_changes(&self, which: RunSide) -> &[ServiceChange] {
        self.tree.branch(self.here.branch).service[which.index()].changes()
    }

    /// The properties violated on the current branch, each with the index of the violating event.
    pub fn violated(&self) -> &[(&'static str, u64)] {
        &self.tree.branch(self.here.branch).violations
    }

    /// Number of events in each of `buckets` equal parts of a span of time, microseconds.
    pub fn density(&self, span_us: Range<u64>, buckets: usize) -> Vec<u64> {
        let width = span_us.end.saturating_sub(span_us.start) as u128;
        let edge = |bucket: usize| {
            let at_us = span_us.start + (width * bucket as u128 / buckets.max(1) as u128) as u64;
            // Events at an edge belong to the part that begins there.
            at_us.checked_sub(1).map_or(0, |before| self.position_at(before))
        };
        (0..buckets).map(|bucket| edge(bucket + 1).saturating_sub(edge(bucket))).collect()
    }
}
