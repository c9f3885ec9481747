//! The trace up to the cursor, for views that show how a run came to its state.
//!
//! A view's cost grows with the events that it reads, so it reads the visible times only.

use super::ViewInput;
use super::attention::Attention;
use super::fault_log::FaultLog;
use netsplit_base::{EventId, NodeId, Note};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Verdict;
use netsplit_sim::plan::{Action, ClockPlan, Cluster};
use netsplit_sim::trace::{Event, EventKind, Loss};
use std::cell::{RefCell, RefMut};
use std::fmt;
use std::ops::{Range, RangeInclusive};

/// The greatest number of events that one call reads. Of a longer range it reads the latest ones.
const EVENTS_MAX: u64 = 20_000;

/// A view's reading of the first and last time of the stretch that its axis compresses.
pub type FindIdle = fn(&ViewInput<'_>) -> Option<(u64, u64)>;

/// The recorded events of one run up to the cursor. In a pair, their ids do not name the run.
pub trait Trace {
    /// The number of events up to and including a time in microseconds.
    fn position_at(&self, at_us: u64) -> u64;
    /// Calls `visit` for each event of a range of positions that is still in memory.
    fn visit(&self, positions: Range<u64>, visit: &mut dyn FnMut(&Event, &[Note]));
    /// The time of the event with this id, if it is still in memory.
    fn time_of(&self, id: EventId) -> Option<u64>;
    /// The events of the faults, restarts and user actions from a position onward, each with its position. Views read
    /// them from the fault log instead.
    fn faults(&self, from: u64) -> Vec<(u64, Event)>;
    /// The place of the branch's fault log. It is emptied when the branch changes.
    fn fault_log(&self) -> &RefCell<Option<FaultLog>>;
    /// The notes that mark the time bar, each with its node, newest first.
    fn milestones(&self) -> Box<dyn Iterator<Item = (NodeId, &Note)> + '_>;
    /// The action that an event executed.
    fn action(&self, event: &Event) -> Option<Action>;
    /// The nodes that the open lesson chooses for the lane view.
    fn lanes(&self) -> Vec<NodeId>;
    /// The name of the key that the open lesson's first request is about.
    fn first_key(&self) -> Option<&str>;
    /// The first and last time of the open lesson's fixed axis.
    fn lesson_span(&self) -> Option<(u64, u64)>;
    /// The idle stretch at the endings of the open lesson's scripted runs. Only the first call finds it.
    fn lesson_idle_us(&self, find: FindIdle) -> Option<(u64, u64)>;
    /// Whether the run comes from moving an action.
    fn is_moved(&self) -> bool;
    /// The numbers of servers and clients.
    fn cluster(&self) -> Cluster;
    /// The clocks that start with skew or drift.
    fn clocks(&self) -> Vec<ClockPlan>;
    /// The violation that stands before the cursor although a later event found it.
    fn backdated(&self) -> Option<Verdict>;
    /// The reader's latest actions.
    fn attention(&self) -> Attention;
}

/// A run's events up to the cursor. The default has none, for a run that was not recorded.
#[derive(Clone, Copy, Default)]
pub struct Past<'a>(Option<&'a dyn Trace>);

impl fmt::Debug for Past<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Past").finish_non_exhaustive()
    }
}

/// A message from its sending to its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    pub id: EventId,
    pub from: NodeId,
    pub to: NodeId,
    /// The number of its kind in the system's table.
    pub kind: u8,
    /// The event that sent it; [`EventId::NONE`] while it is in flight.
    pub sent_by: EventId,
    pub sent_us: u64,
    /// The time at which it was handled or lost. In flight: the time at which it is due, or the run's time while it is held.
    pub end_us: u64,
    pub fate: Fate,
}

/// The outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    InFlight,
    /// The receiver handled it in this event.
    Delivered(Event),
    Lost(Loss),
}

/// A period in which a node does not run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    pub node: NodeId,
    /// True for a pause, false for a crash.
    pub is_pause: bool,
    pub from_us: u64,
    /// `None` if it lasts at the cursor.
    pub to_us: Option<u64>,
}

impl<'a> Past<'a> {
    pub fn of(trace: &'a dyn Trace) -> Past<'a> {
        Past(Some(trace))
    }

    /// See [`Trace::attention`].
    pub fn attention(self) -> Attention {
        self.0.map(Trace::attention).unwrap_or_default()
    }

    /// See [`Trace::backdated`].
    pub fn backdated(self) -> Option<Verdict> {
        self.0?.backdated()
    }

    /// The positions of the events within these times, microseconds.
    fn positions(&self, times_us: &RangeInclusive<u64>) -> Range<u64> {
        let Some(trace) = self.0 else { return 0..0 };
        times_us.start().checked_sub(1).map_or(0, |before| trace.position_at(before))..trace.position_at(*times_us.end())
    }

    /// The number of events within these times, without reading them.
    pub fn count(&self, times_us: RangeInclusive<u64>) -> u64 {
        let Range { start, end } = self.positions(&times_us);
        end.saturating_sub(start)
    }

    /// The time from which [`visit`](Past::visit) reads every event of this range. A view must not claim anything about earlier times.
    pub fn complete_from_us(&self, times_us: RangeInclusive<u64>) -> u64 {
        let all = self.positions(&times_us);
        let mut from_us = *times_us.start();
        if let Some(trace) = self.0.filter(|_| all.end.saturating_sub(all.start) > EVENTS_MAX) {
            trace.visit(all.end - EVENTS_MAX..all.end - EVENTS_MAX + 1, &mut |event, _| from_us = event.at_us);
        }
        from_us
    }

    /// Calls `visit` with each event within these times and its notes, oldest first.
    pub fn visit(&self, times_us: RangeInclusive<u64>, mut visit: impl FnMut(&Event, &[Note])) {
        let Range { start, end } = self.positions(&times_us);
        if let Some(trace) = self.0 {
            trace.visit(start.max(end.saturating_sub(EVENTS_MAX))..end, &mut visit);
        }
    }

    /// The messages that ended within these times, in that order, followed by those in flight.
    pub fn flights(&self, run: &dyn Run, times_us: RangeInclusive<u64>) -> Vec<Flight> {
        let mut flights = Vec::new();
        // For each node, the numbers and times of its events so far.
        let mut seen: Vec<Vec<(u32, u64)>> = vec![Vec::new(); run.cluster().nodes()];
        self.visit(times_us, |event, _| {
            if let Some(times) = event.node().and_then(|node| seen.get_mut(node.index())) {
                times.push((event.id.n(), event.at_us));
            }
            let fate = match event.kind {
                EventKind::Delivered => Fate::Delivered(*event),
                EventKind::Lost => Fate::Lost(event.loss().unwrap_or(Loss::Chance)),
                _ => return,
            };
            let (from, to, sent_by) = (event.item.place().node(), event.item.place().to(), event.cause);
            let times = seen.get(from.index()).map_or(&[][..], Vec::as_slice);
            let recent = times.binary_search_by_key(&sent_by.n(), |(n, _)| *n).ok().map(|found| times[found].1);
            let sent_us = recent.or_else(|| self.0?.time_of(sent_by)).unwrap_or(event.at_us);
            flights.push(Flight { id: event.item, from, to, kind: event.sub, sent_by, sent_us, end_us: event.at_us, fate });
        });
        flights.extend(run.brief_messages().iter().map(|message| Flight {
            id: message.id,
            from: message.from,
            to: message.to,
            kind: message.kind,
            sent_by: EventId::NONE,
            sent_us: message.sent_us,
            end_us: message.due_us.unwrap_or(run.now_us()),
            fate: Fate::InFlight,
        }));
        flights
    }

    /// All faults and user actions since the start, oldest first. [`Event::by_hand`] tells them apart.
    pub fn actions(&self) -> Vec<(Event, Action)> {
        self.fault_log().map(|log| log.actions()).unwrap_or_default()
    }

    /// The nodes that the open lesson chooses for the lane view.
    pub fn lanes(&self) -> Vec<NodeId> {
        self.0.map(Trace::lanes).unwrap_or_default()
    }

    /// The name of the key that the open lesson's first request is about.
    pub fn first_key(&self) -> Option<&'a str> {
        self.0?.first_key()
    }

    /// The open lesson's fixed axis, for a view that cannot be panned and so gets no span in its options.
    pub fn lesson_span(&self) -> Option<(u64, u64)> {
        self.0?.lesson_span()
    }

    /// The stretch that the open lesson's axis compresses from its start, so that the picture holds still while the run plays.
    pub fn lesson_idle_us(&self, find: FindIdle) -> Option<(u64, u64)> {
        self.0?.lesson_idle_us(find)
    }

    /// Whether the run comes from moving an action. An axis must then stay as it was.
    pub fn is_moved(&self) -> bool {
        self.0.is_some_and(|trace| trace.is_moved())
    }

    /// The trace's cached fault log, brought up to the cursor; `None` if the run was not recorded. The result borrows the cache
    /// mutably, so another query about faults panics until it is dropped.
    pub(crate) fn fault_log(&self) -> Option<RefMut<'a, FaultLog>> {
        let trace = self.0?;
        let place = trace.fault_log().borrow_mut();
        let mut log = RefMut::map(place, |place| place.get_or_insert_with(|| FaultLog::at_start(trace)));
        log.follow(trace);
        Some(log)
    }

    /// Reads the fault log. For a run that was not recorded, it has only the present errors of the clocks.
    pub(crate) fn read_faults<T>(&self, run: &dyn Run, read: impl FnOnce(&FaultLog) -> T) -> T {
        match self.fault_log() {
            Some(log) => read(&log),
            None => read(&FaultLog::unrecorded(run)),
        }
    }

    /// The pauses and crashes in a span, and each node's last one before it, oldest first. Their cost does not grow with the run.
    pub fn outages_around(&self, run: &dyn Run, span_us: (u64, u64)) -> Vec<Outage> {
        self.read_faults(run, |log| log.outages_around(span_us))
    }

    /// All elections and commits since the start, each with its node, newest first.
    pub fn milestones(self) -> impl Iterator<Item = (NodeId, &'a Note)> {
        self.0.into_iter().flat_map(Trace::milestones)
    }

    /// All pauses and crashes since the start, oldest first.
    pub fn outages(&self) -> Vec<Outage> {
        self.fault_log().map(|log| log.outages()).unwrap_or_default()
    }
}
