//! The recorded events of the current branch.

use super::Session;
use crate::branch::BranchId;
use crate::decisions::DecisionReplay;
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

/// The events that were recorded on the current branch, with their notes, marks, spans and violations.
#[derive(Clone, Copy)]
pub struct RecordedEvents<'a> {
    pub(crate) session: &'a Session,
}

impl<'a> RecordedEvents<'a> {
    /// The number of events and notes with a key before a position.
    pub fn count(self, key: &str, node: Option<NodeId>, position: u64) -> u32 {
        self.session.tree.count(self.session.here.branch, key, node, position)
    }

    /// Begins to go to just before the event with this index, from the nearest world that is kept; `None` if it has not been
    /// played. The cursor stays where it is.
    pub fn before(self, index: u64) -> Option<Before> {
        if index >= self.event_count() {
            return None;
        }
        let player = self.nearest_player(index)?.clone();
        let which = self.event(index).map_or(self.session.focus(), |event| event.id.which());
        Some(Before { player, script: self.session.tree.branch(self.session.here.branch).script.clone(), index, which })
    }

    /// The last world that is kept from before the event with this index.
    fn nearest_player(self, index: u64) -> Option<&'a Player> {
        let here = &self.session.here;
        let near = here.recent.iter().chain([&here.player]).filter(|player| player.position() <= index);
        let far = self.session.tree.checkpoint(here.branch, |player| player.position() <= index);
        near.chain(far).max_by_key(|player| player.position())
    }

    /// The events from this index on, with the decisions of their cores. They go on beyond what has been played.
    pub fn decisions_from(self, index: u64) -> Option<DecisionReplay<'a>> {
        let script = &self.session.tree.branch(self.session.here.branch).script;
        Some(DecisionReplay::new(self.nearest_player(index)?.clone(), script, index))
    }

    /// Number of events executed on the current branch.
    pub fn event_count(self) -> u64 {
        self.session.tree.end(self.session.here.branch)
    }

    /// The event with this index.
    pub fn event(self, position: u64) -> Option<Event> {
        self.session.tree.event(self.session.here.branch, position).copied()
    }

    /// The notes made in the event with this index.
    pub fn notes(self, position: u64) -> Vec<Note> {
        self.session.tree.notes(self.session.here.branch, position).collect()
    }

    /// Calls `visit` with each event of a range of indexes and its notes, except in dropped parts of the trace.
    pub fn visit(self, range: Range<u64>, mut visit: impl FnMut(&Event, &[Note])) {
        let mut notes = Vec::new();
        for index in range {
            let Some(event) = self.session.tree.event(self.session.here.branch, index) else { continue };
            notes.clear();
            notes.extend(self.session.tree.notes(self.session.here.branch, index));
            visit(event, &notes);
        }
    }

    /// The highest level of an event and its notes (story is highest). Never dropped.
    pub fn level(self, position: u64) -> Option<Level> {
        self.session.tree.level(self.session.here.branch, position)
    }

    /// Indexes and events of a range, as far as they are there.
    pub fn events(self, range: Range<u64>) -> Vec<(u64, Event)> {
        let range = range.start..range.end.min(self.event_count());
        range.filter_map(|index| Some((index, self.event(index)?))).collect()
    }

    /// Indexes of the last `most` events up to the cursor that belong to a level (story is part of protocol, protocol of
    /// everything), oldest first.
    pub fn recent(self, level: Level, most: usize) -> Vec<u64> {
        let mut below = self.session.here.player.position();
        let mut found = Vec::new();
        while found.len() < most
            && let Some(index) = self.session.tree.last_at(self.session.here.branch, level, below)
        {
            found.push(index);
            below = index;
        }
        found.reverse();
        found
    }

    /// The index of an event on the current branch, by its id. `None` too in a dropped part: see [`RecordedEvents::locate`].
    pub fn find(self, id: EventId) -> Option<u64> {
        self.session.tree.find(self.session.here.branch, id)
    }

    /// The part of the trace that holds an event: what to [`recall`](Session::recall) before [`find`](RecordedEvents::find) if that
    /// part was dropped.
    pub fn locate(self, id: EventId) -> Option<Range<u64>> {
        self.session.tree.locate(self.session.here.branch, id).map(|(range, _)| range)
    }

    /// The index of the first event that executed an item (delivered or lost a message, fired a timer) at or after `from`.
    pub fn find_item(self, item: EventId, from: u64) -> Option<u64> {
        let executes = |event: &Event| event.item == item && event.id.which() == self.session.focus();
        (from..self.event_count()).find(|index| self.session.tree.event(self.session.here.branch, *index).is_some_and(executes))
    }

    /// The index of the cause of the event with this index.
    pub fn cause(self, position: u64) -> Option<u64> {
        let event = self.event(position)?;
        self.find(event.cause.some()?.in_run(event.id.which()))
    }

    /// Number of events up to and including a time in microseconds; approximate inside dropped parts of the trace.
    pub fn position_at(self, at_us: u64) -> u64 {
        self.session.tree.position_at(self.session.here.branch, at_us)
    }

    /// Marks of the current branch, in order. Epochs and commits are those of the focused run.
    pub fn marks(self) -> Vec<Mark> {
        let mut marks = self.session.tree.marks(self.session.here.branch);
        marks.retain(|mark| {
            mark.event.id.which() == self.session.focus() || !matches!(mark.shape, MarkShape::Epoch | MarkShape::Commit)
        });
        marks
    }

    /// The marks before the cursor, newest first.
    pub fn marks_backward(self) -> impl Iterator<Item = &'a Mark> {
        self.session.tree.marks_backward(self.session.here.branch, self.session.cursor().position)
    }

    /// The events of the faults, restarts and user actions before the cursor, each with its position, newest first.
    pub fn faults_backward(self) -> impl Iterator<Item = &'a (u64, Event)> {
        self.session.tree.faults_backward(self.session.here.branch, self.session.cursor().position)
    }

    /// The first difference between the runs of a pair on the current branch, even if it lies after the cursor.
    pub fn difference(self) -> Option<&'a Difference> {
        self.session.tree.branch(self.session.here.branch).difference.as_ref()
    }

    /// Spans of the current branch, in the order of their starts.
    pub fn spans(self) -> &'a [Span] {
        self.spans_of(self.session.focus())
    }

    pub fn spans_of(self, which: RunSide) -> &'a [Span] {
        self.session.tree.branch(self.session.here.branch).spans[which.index()].all()
    }

    /// The recorded states of a run's service on the current branch. The last ones may lie after the played time.
    pub fn service_changes(self, which: RunSide) -> &'a [ServiceChange] {
        self.session.tree.branch(self.session.here.branch).service[which.index()].changes()
    }

    /// The properties violated on the current branch, each with the index of the violating event.
    pub fn violated(self) -> &'a [(&'static str, u64)] {
        &self.session.tree.branch(self.session.here.branch).violations
    }

    /// Number of events in each of `buckets` equal parts of a span of time, microseconds.
    pub fn density(self, span_us: Range<u64>, buckets: usize) -> Vec<u64> {
        let width = span_us.end.saturating_sub(span_us.start) as u128;
        let edge = |bucket: usize| {
            let at_us = span_us.start + (width * bucket as u128 / buckets.max(1) as u128) as u64;
            // Events at an edge belong to the part that begins there.
            at_us.checked_sub(1).map_or(0, |before| self.position_at(before))
        };
        (0..buckets).map(|bucket| edge(bucket + 1).saturating_sub(edge(bucket))).collect()
    }

    /// The property with this id, and the index of the event that violated it on the current branch.
    pub(crate) fn violation_of(self, property: &str) -> Option<(&'static str, u64)> {
        let violations = &self.session.tree.branch(self.session.here.branch).violations;
        violations.iter().find(|(violated, _)| *violated == property).copied()
    }

    /// The index of the event that violated a property in one run of a pair, or in the only run.
    pub fn violating_event(self, which: RunSide, property: &str) -> Option<u64> {
        let branch = self.session.tree.branch(self.session.here.branch);
        let mut violations = branch.violations.iter().zip(&branch.violated_in);
        let ((_, event), _) = violations.find(|((violated, _), run)| *violated == property && **run == which)?;
        Some(*event)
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

    /// Brings back dropped parts of a branch's trace, by replay.
    pub fn recall_on(&mut self, branch: BranchId, range: Range<u64>) {
        if self.tree.get(branch).is_some() {
            self.tree.recall(branch, range);
        }
    }

    /// Brings back dropped parts of the trace, by replay. Until then [`event`](RecordedEvents::event) answers `None` there.
    pub fn recall(&mut self, range: Range<u64>) {
        self.tree.recall(self.here.branch, range);
    }

    /// Sets whether new events record the state of the service, which takes time.
    pub fn record_service(&mut self, on: bool) {
        self.tree.records_service = on;
    }
}
