//! The data behind a space-time diagram: lanes, events in columns, and messages between them.
//!
//! Events are numbered from 0 in an order that extends happens-before: the order of execution for a run, the order of causal
//! depth for an imported trace without times. Along every [`Axis`] the place of events never decreases with their number, so that
//! a window of the axis is a range of numbers, and per lane a range of the lane's list.
//!
//! Happens-before runs along each process, and from a send to its receipt. A lane has one process, unless its system counts a
//! restarted node as a new one. An ignored message has no receipt.
//!
//! A graph holds no text. The view asks for an event's sentence when it shows the event. `label` is a small number defined by the
//! graph's builder (for runs, the message kind or timer).
//!
//! About 40 bytes an event with its message: a million events stay near 45 MB.

mod build;
mod building;
pub mod chain;
pub mod cone;
pub mod diff;
mod edges;
pub mod hide;
pub mod motif;
mod run;

#[cfg(test)]
mod tests;

pub use build::{Cycle, Foreign, Origin};
pub use building::{Building, Built};
pub use edges::{Edge, Edges, Fate};
pub use run::{RoleNote, RunGraph};

use netsplit_base::Level;
use netsplit_contract::inspect::{Fill, NodeStatus};
use std::ops::Range;

/// No event.
pub const NONE: u32 = u32::MAX;
/// The lane of events that order nothing between nodes: network events, planned actions and user actions.
pub const NO_LANE: u16 = u16::MAX;
/// Maximum number of lanes that a graph can have.
pub const LANES_MAX: usize = NO_LANE as usize;
/// Maximum number of events that a graph can have.
pub const EVENTS_MAX: usize = (NONE - 1) as usize;

/// The kind of event.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Kind {
    /// An event of an imported trace, described only by its text.
    #[default]
    Foreign,
    /// A node starts.
    Started,
    /// A message arrives.
    Delivered,
    /// A message arrives, and its node ignores it. On a lane, but of no process.
    Ignored,
    /// A timer runs out.
    Timer,
    /// A write is on disk, or failed.
    Disk,
    /// A client invokes an operation.
    Invoked,
    /// A node crashes.
    Crashed,
    /// A node is paused.
    Paused,
    /// A node resumes.
    Resumed,
    /// A message is lost. On no lane.
    Lost,
    /// The plan or the user acts on the network. On no lane.
    Acted,
}

/// Which coordinate lies along the diagram.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Axis {
    /// Virtual time, microseconds. Only if the graph [has times](CausalGraph::has_times).
    #[default]
    Time,
    /// The order of events: one place for each event of a run; for a trace without times its causal depth, so that what may
    /// be concurrent stands side by side.
    Order,
}

/// The kind of participant that a lane represents.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneKind {
    /// A node of the cluster.
    Server,
    /// A client.
    Client,
    /// A process of an imported trace.
    Process,
}

/// A node's state from some event onward, drawn as a band.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LaneState {
    /// Whether it runs.
    pub status: NodeStatus,
    /// The letter of its role; a space if it has none.
    pub role: char,
    /// How its role is filled.
    pub fill: Fill,
    /// Term, ballot, view; 0 if unknown.
    pub epoch: u64,
}

impl Default for LaneState {
    fn default() -> LaneState {
        LaneState { status: NodeStatus::Running, role: ' ', fill: Fill::Outline, epoch: 0 }
    }
}

/// One line of the diagram.
#[derive(Clone, Debug)]
pub struct Lane {
    /// The display name.
    pub name: String,
    /// The kind of participant that the lane represents.
    pub kind: LaneKind,
    events: Vec<u32>,
    states: Vec<(u32, LaneState)>,
    /// The events at which its processes after the first begin, in ascending order.
    restarts: Vec<u32>,
}

impl Lane {
    fn new(name: String, kind: LaneKind) -> Lane {
        Lane { name, kind, events: Vec::new(), states: Vec::new(), restarts: Vec::new() }
    }

    /// The lane's events, in ascending order.
    pub fn events(&self) -> &[u32] {
        &self.events
    }

    /// The lane's state changes, each with the event at which it starts.
    pub fn states(&self) -> &[(u32, LaneState)] {
        &self.states
    }

    /// The positions of its events with numbers in a range.
    pub fn positions(&self, numbers: Range<u32>) -> Range<usize> {
        let from = self.events.partition_point(|event| *event < numbers.start);
        let to = from + self.events[from..].partition_point(|event| *event < numbers.end);
        from..to
    }
}

/// A part of a lane along which each event happened before the next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Process {
    pub lane: u16,
    /// The positions of its events on the lane.
    pub positions: Range<u32>,
}

/// An event to be added to a graph.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NewEvent {
    /// Its lane, or [`NO_LANE`].
    pub lane: u16,
    /// When, microseconds. Ignored by graphs without times.
    pub at_us: u64,
    /// The kind of event.
    pub kind: Kind,
    /// A number defined by the graph's builder.
    pub label: u16,
    /// The level of detail at which it is shown.
    pub level: Level,
}

/// Lanes, events, messages.
#[derive(Clone, Debug, Default)]
pub struct CausalGraph {
    lanes: Vec<Lane>,
    lane: Vec<u16>,
    position: Vec<u32>,
    kind: Vec<Kind>,
    label: Vec<u16>,
    level: Vec<u8>,
    /// Empty if there are no times.
    time: Vec<u64>,
    /// Causal depth; empty if the order is the events' number.
    rank: Vec<u32>,
    edges: Edges,
    /// Events of the story, ascending.
    story: Vec<u32>,
    /// The restarts of all lanes, ascending. Their processes are numbered after the lanes' first ones.
    restarts: Vec<u32>,
    timed: bool,
}

impl CausalGraph {
    /// A graph with times and without events. Lanes beyond [`LANES_MAX`] are left out.
    pub fn new(lanes: impl IntoIterator<Item = (String, LaneKind)>) -> CausalGraph {
        let lane = |(name, kind)| Lane::new(name, kind);
        CausalGraph { lanes: lanes.into_iter().take(LANES_MAX).map(lane).collect(), timed: true, ..CausalGraph::default() }
    }

    // ---- growing

    /// Adds an event and returns its number. Its time must not be before the last one's (an earlier one is taken for that).
    /// A lane that is not there counts as [`NO_LANE`].
    pub fn push(&mut self, event: NewEvent) -> u32 {
        let number = self.lane.len() as u32;
        let lane = if (event.lane as usize) < self.lanes.len() { event.lane } else { NO_LANE };
        self.lane.push(lane);
        self.kind.push(event.kind);
        self.label.push(event.label);
        self.level.push(event.level as u8);
        if self.timed {
            self.time.push(event.at_us.max(self.time.last().copied().unwrap_or_default()));
        }
        self.position.push(match self.lanes.get_mut(lane as usize) {
            Some(lane) => {
                lane.events.push(number);
                lane.events.len() as u32 - 1
            }
            None => NONE,
        });
        if event.level == Level::Story {
            self.story.push(number);
        }
        number
    }

    /// Adds a message from an earlier event to the last one. False, and nothing is added, if there is no such event.
    pub fn push_edge(&mut self, from: u32, to_lane: u16, fate: Fate, label: u16) -> bool {
        let Some(to) = (self.lane.len() as u32).checked_sub(1).filter(|to| from < *to) else { return false };
        self.edges.push(Edge { from, to, to_lane, fate, label }, self.lane.len());
        true
    }

    /// Makes the last event the first of a new process on its lane.
    pub fn begin_process(&mut self) {
        let Some(number) = self.len().checked_sub(1) else { return };
        if let Some(lane) = self.lane_of(number)
            && self.before(number).is_some()
        {
            self.lanes[lane as usize].restarts.push(number);
            self.restarts.push(number);
        }
    }

    /// Sets the state of the last event's lane from that event onward.
    pub fn set_state(&mut self, state: LaneState) {
        let Some(number) = (self.lane.len() as u32).checked_sub(1) else { return };
        let Some(lane) = self.lanes.get_mut(self.lane[number as usize] as usize) else { return };
        if lane.states.last().map_or_else(LaneState::default, |(_, state)| *state) != state {
            match lane.states.last_mut() {
                Some(last) if last.0 == number => last.1 = state,
                _ => lane.states.push((number, state)),
            }
        }
    }

    /// Forgets all events from this number on.
    pub fn truncate(&mut self, number: u32) {
        let keep = number as usize;
        if keep >= self.lane.len() {
            return;
        }
        self.edges.truncate(number);
        for lane in &mut self.lanes {
            let events = lane.events.partition_point(|event| *event < number);
            lane.events.truncate(events);
            let states = lane.states.partition_point(|(event, _)| *event < number);
            lane.states.truncate(states);
            lane.restarts.retain(|event| *event < number);
        }
        self.restarts.retain(|event| *event < number);
        self.lane.truncate(keep);
        self.position.truncate(keep);
        self.kind.truncate(keep);
        self.label.truncate(keep);
        self.level.truncate(keep);
        self.time.truncate(keep);
        self.rank.truncate(keep);
        let story = self.story.partition_point(|event| *event < number);
        self.story.truncate(story);
    }

    // ---- reading

    /// Number of events.
    pub fn len(&self) -> u32 {
        self.lane.len() as u32
    }

    /// True if there are no events.
    pub fn is_empty(&self) -> bool {
        self.lane.is_empty()
    }

    /// All lanes.
    pub fn lanes(&self) -> &[Lane] {
        &self.lanes
    }

    /// The lane of an event; `None` if it is on none.
    pub fn lane_of(&self, event: u32) -> Option<u16> {
        self.lane.get(event as usize).copied().filter(|lane| *lane != NO_LANE)
    }

    /// How many events of its lane came before an event; `None` if it is on no lane.
    pub fn position_of(&self, event: u32) -> Option<u32> {
        self.position.get(event as usize).copied().filter(|position| *position != NONE)
    }

    /// The number of processes, which is at least that of the lanes.
    pub fn process_count(&self) -> usize {
        self.lanes.len() + self.restarts.len()
    }

    /// The number of an event's process; `None` if the event has no place in the happens-before order.
    pub fn process_of(&self, event: u32) -> Option<usize> {
        let lane = self.lane_of(event)? as usize;
        if self.kind_of(event) == Kind::Ignored {
            return None;
        }
        let restarts = &self.lanes[lane].restarts;
        Some(match restarts[..restarts.partition_point(|restart| *restart <= event)].last() {
            Some(own) => self.lanes.len() + self.restarts.partition_point(|restart| restart < own),
            None => lane,
        })
    }

    /// The process with a number below [`process_count`](Self::process_count).
    pub fn process(&self, number: usize) -> Process {
        let restart = number.checked_sub(self.lanes.len()).map(|index| self.restarts[index]);
        let lane = restart.map_or(number as u16, |event| self.lane[event as usize]);
        let Lane { events, restarts, .. } = &self.lanes[lane as usize];
        let next = restarts.get(restarts.partition_point(|other| Some(*other) <= restart));
        let start = restart.map_or(0, |event| self.position[event as usize]);
        let end = next.map_or(events.len() as u32, |event| self.position[*event as usize]);
        Process { lane, positions: start..end }
    }

    /// True if an event is the first of a process that has replaced another.
    pub fn is_restart(&self, event: u32) -> bool {
        self.restarts.binary_search(&event).is_ok()
    }

    /// The event with this position on a lane.
    pub fn at(&self, lane: u16, position: u32) -> Option<u32> {
        self.lanes.get(lane as usize)?.events.get(position as usize).copied()
    }

    /// The event before an event on its lane.
    pub fn before(&self, event: u32) -> Option<u32> {
        self.at(self.lane_of(event)?, self.position_of(event)?.checked_sub(1)?)
    }

    /// The event after an event on its lane.
    pub fn after(&self, event: u32) -> Option<u32> {
        self.at(self.lane_of(event)?, self.position_of(event)? + 1)
    }

    /// What kind an event is.
    pub fn kind_of(&self, event: u32) -> Kind {
        self.kind.get(event as usize).copied().unwrap_or_default()
    }

    /// An event's label.
    pub fn label_of(&self, event: u32) -> u16 {
        self.label.get(event as usize).copied().unwrap_or_default()
    }

    /// The level of detail at which an event is shown.
    pub fn level_of(&self, event: u32) -> Level {
        match self.level.get(event as usize) {
            Some(0) => Level::Story,
            Some(1) => Level::Protocol,
            _ => Level::Everything,
        }
    }

    /// When an event happened, microseconds; `None` if there are no times.
    pub fn at_us(&self, event: u32) -> Option<u64> {
        self.time.get(event as usize).copied()
    }

    /// True if events have times.
    pub fn has_times(&self) -> bool {
        self.timed
    }

    /// Events of the story with numbers in a range, ascending.
    pub fn story(&self, numbers: Range<u32>) -> &[u32] {
        let from = self.story.partition_point(|event| *event < numbers.start);
        let to = from + self.story[from..].partition_point(|event| *event < numbers.end);
        &self.story[from..to]
    }

    /// All messages, by their receiving event.
    pub fn edges(&self) -> &Edges {
        &self.edges
    }

    /// True if a message leaves from or arrives at an event.
    pub fn communicates(&self, event: u32) -> bool {
        self.edges.outgoing(event).next().is_some() || !self.edges.incoming(event).is_empty()
    }

    /// Where an event stands along an axis. Never decreases with its number.
    pub fn place(&self, event: u32, axis: Axis) -> u64 {
        match axis {
            Axis::Time if self.timed => self.at_us(event).unwrap_or_default(),
            _ => self.rank.get(event as usize).map_or(u64::from(event), |rank| u64::from(*rank)),
        }
    }

    /// From the first place along an axis to just after the last.
    pub fn span(&self, axis: Axis) -> Range<u64> {
        let Some(last) = self.len().checked_sub(1) else { return 0..1 };
        let from = if axis == Axis::Time && self.timed { 0 } else { self.place(0, axis) };
        from..self.place(last, axis).saturating_add(1)
    }

    /// What it holds in memory, bytes.
    pub fn memory_bytes(&self) -> usize {
        let lane = |lane: &Lane| {
            lane.name.capacity() + lane.events.capacity() * 4 + lane.states.capacity() * size_of::<(u32, LaneState)>()
        };
        self.lanes.iter().map(lane).sum::<usize>()
            + self.lane.capacity() * 2
            + self.position.capacity() * 4
            + self.kind.capacity()
            + self.label.capacity() * 2
            + self.level.capacity()
            + self.time.capacity() * 8
            + self.rank.capacity() * 4
            + self.story.capacity() * 4
            + self.edges.memory_bytes()
    }
}
