//! The trace: one fixed-size record per executed event, with its notes.
//!
//! Two edges give true happens-before: the previous event at the same place, and the cause. Events at links, disks and the
//! network impose no order between nodes, and a note's `OrderBreak` removes an edge. The trace is a cache: replay can rebuild any part.

use super::plan::Action;
use super::traitor::TraitorAct;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, Level, NodeId, Note, Place, RunSide};
use netsplit_node::TimerName;

/// The kind of event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum EventKind {
    /// At a node: it starts for the first time or again (`detail`: 0 first boot, 1 with its disk, 2 with an empty one).
    Started = 0,
    /// At a node: a message arrives (`item`: the message; `peer`: the sender; `sub`: its kind; `detail`: its
    /// [figure](netsplit_node::Message::figure)).
    Delivered = 1,
    /// At a node: a timer runs out (`sub`: the timer).
    TimerFired = 2,
    /// At a node: a write is on disk (`item`: the write; `sub`, `peer` and `detail`: the record's
    /// [summary](netsplit_node::Core::told)).
    Persisted = 3,
    /// At a node: a write failed (`item`: the write).
    WriteFailed = 4,
    /// At a client: an operation is invoked (`item`: its workload item).
    Invoked = 5,
    /// At a node: it crashes (`detail`: 0 by the plan or the user, 1 it ended itself, 2 halted by a violation).
    Crashed = 6,
    /// At a node: it is paused.
    Paused = 7,
    /// At a node: it resumes.
    Resumed = 8,
    /// At a link: a message is lost (`item`: the message; `sub`: its kind; `peer`: the receiver; `detail`: a [`Loss`]).
    Lost = 9,
    /// From the plan or the user: an action on the network, a clock, a disk, a queue or a message (`detail`: the action's
    /// number, see [`Action::KEYS`](super::plan::Action::KEYS)). A system's own action happens at the node that handles it, and
    /// a traitor's act (`sub`: its number) at the traitor, once that has started.
    Acted = 10,
    /// At the plan: an action or a request that is skipped (`sub`: the reason's number, or 0).
    Missed = 11,
}

impl EventKind {
    /// Whether an event of this kind, if it happens at a node, is an input to that node's core.
    pub fn is_step(self) -> bool {
        use EventKind::{Acted, Delivered, Invoked, Persisted, Started, TimerFired, WriteFailed};
        matches!(self, Started | Delivered | TimerFired | Persisted | WriteFailed | Invoked | Acted)
    }
}

/// Why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Loss {
    /// The link's chance of loss.
    Chance = 0,
    /// The link was cut at its sending or its arrival.
    Cut = 1,
    /// The receiver was down.
    ReceiverDown = 2,
    /// The receiver's queue was full.
    QueueFull = 3,
    /// A user action dropped the message.
    Hand = 4,
}

impl Loss {
    /// All reasons, by number.
    pub const ALL: [Loss; 5] = [Loss::Chance, Loss::Cut, Loss::ReceiverDown, Loss::QueueFull, Loss::Hand];
}

/// How a node starts.
#[derive(Clone, Copy, PartialEq)]
pub enum Boot {
    /// The first start of the run.
    First = 0,
    /// A restart with the records on its disk.
    WithDisk = 1,
    /// A restart that has lost all records.
    EmptyDisk = 2,
}

/// Why a node's process ended.
#[derive(Clone, Copy, PartialEq)]
pub enum CrashCause {
    /// The plan or the user crashed it.
    Action = 0,
    /// It ended itself.
    Exit = 1,
    /// A broken invariant halted it.
    Violation = 2,
}

/// The kind of item that a [`EventKind::Missed`] event skipped.
#[derive(Clone, Copy)]
pub(crate) enum MissedItem {
    /// A generated request or a choice, which the story leaves out.
    Routine = 0,
    /// A fault or a request that the plan lists.
    Planned = 1,
}

/// One executed event. 48 bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// Its identity: (place, n).
    pub id: EventId,
    /// Virtual time since the start of the run, microseconds.
    pub at_us: u64,
    /// The event that sent the message, set the timer or started the write. [`EventId::NONE`] for events from the plan, the user
    /// or the workload.
    pub cause: EventId,
    /// The item that was executed: the message, the timer, the write, the operation, the planned action.
    pub item: EventId,
    /// The event's type, which determines what `detail` means.
    pub kind: EventKind,
    /// Number of the message's or the record's kind or of the timer, where the kind has one.
    pub sub: u8,
    /// The other node: a message's sender (or receiver, if it is lost), or whom a record is about.
    pub peer: NodeId,
    /// More about it, by kind.
    pub detail: u32,
}

/// The catalog entry of an event itself, apart from its notes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventClass {
    /// Key in the catalog of sentences, e.g. `world.crashed`: what predicates name.
    pub key: &'static str,
    /// The level of detail at which the event is shown.
    pub level: Level,
}

impl Event {
    /// Keys of what happens in a world, apart from actions: theirs are [`Action::KEYS`].
    pub const KEYS: [&'static str; 12] = [
        "world.started",
        "world.restarted",
        "world.delivered",
        "world.timer-fired",
        "world.persisted",
        "world.write-failed",
        "world.invoked",
        "world.crashed",
        "world.paused",
        "world.resumed",
        "world.lost",
        "world.missed",
    ];

    /// The number of the plan's item that ends a test. It has no action.
    pub(super) const TEST_END: u32 = u32::MAX;

    /// Whether the event is the end of a test.
    pub fn is_test_end(&self) -> bool {
        self.item == EventId::new(Place::plan(), Event::TEST_END)
    }

    /// True if the event is a user's action.
    pub fn by_hand(&self) -> bool {
        [self.item, self.id].iter().any(|id| *id != EventId::NONE && id.place().kind() == PlaceKind::Hand)
    }

    /// How the node started, if the event is a start.
    #[inline]
    pub fn boot(&self) -> Option<Boot> {
        self.decode_detail(EventKind::Started, &[Boot::First, Boot::WithDisk, Boot::EmptyDisk])
    }

    /// Whether a node starts again, with or without its disk.
    #[inline]
    pub fn is_restart(&self) -> bool {
        matches!(self.boot(), Some(Boot::WithDisk | Boot::EmptyDisk))
    }

    /// Why the process ended, if the event is a crash.
    #[inline]
    pub fn crash_cause(&self) -> Option<CrashCause> {
        self.decode_detail(EventKind::Crashed, &[CrashCause::Action, CrashCause::Exit, CrashCause::Violation])
    }

    /// Why the message was lost, if the event is a loss.
    #[inline]
    pub fn loss(&self) -> Option<Loss> {
        self.decode_detail(EventKind::Lost, &Loss::ALL)
    }

    /// Reads the event's `detail` as an index into `meanings`; `None` if it is out of range, or the event is of another kind.
    #[inline]
    fn decode_detail<T: Copy>(&self, kind: EventKind, meanings: &[T]) -> Option<T> {
        if self.kind != kind {
            return None;
        }
        meanings.get(self.detail as usize).copied()
    }

    /// The [number that summarizes](netsplit_node::Message::figure) a delivered message or a written record, such as a key or an
    /// index. Other events use `detail` differently, so the caller checks the event's kind.
    #[inline]
    pub fn figure(&self) -> u32 {
        self.detail
    }

    /// Whether a message arrives whose figure means yes. A rejection or an empty reply has the figure 0.
    #[inline]
    pub fn says_yes(&self) -> bool {
        self.kind == EventKind::Delivered && self.detail != 0
    }

    /// Whether a message of this kind arrives. The kind must belong to the system that ran the event.
    #[inline]
    pub fn delivers(&self, kind: impl Into<u8>) -> bool {
        self.kind == EventKind::Delivered && self.sub == kind.into()
    }

    /// Whether this timer fires. The timer must belong to the system that ran the event.
    #[inline]
    pub fn fires(&self, timer: impl TimerName) -> bool {
        self.kind == EventKind::TimerFired && self.sub == timer.index()
    }

    /// Whether the event is an [`Action::Redraw`].
    pub fn is_redraw(&self) -> bool {
        self.kind == EventKind::Acted && self.detail == Action::Redraw(0).number()
    }

    /// Whether the event is an [`Action::StopDrawing`].
    pub fn is_stop_drawing(&self) -> bool {
        self.kind == EventKind::Acted && self.detail == Action::StopDrawing.number()
    }

    /// Whether the event skips a fault or a request that the plan lists.
    pub(crate) fn skips_planned_item(&self) -> bool {
        self.kind == EventKind::Missed && self.detail == MissedItem::Planned as u32
    }

    /// Whether the event is an act of a traitor.
    #[inline]
    pub fn is_traitor_act(&self) -> bool {
        self.kind == EventKind::Acted && self.detail == Action::TRAITOR
    }

    /// Whether the event is an action that only some systems accept: one of their own, or an act of a running traitor.
    pub fn is_system_action(&self) -> bool {
        self.kind == EventKind::Acted && self.node().is_some()
    }

    /// Its key in the catalog and its level, by its kind and, for an action, by the action's.
    pub fn class(&self) -> EventClass {
        let (key, level) = match self.kind {
            EventKind::Started if self.boot() == Some(Boot::First) => ("world.started", Level::Everything),
            EventKind::Started => ("world.restarted", Level::Story),
            EventKind::Delivered => ("world.delivered", Level::Everything),
            EventKind::TimerFired => ("world.timer-fired", Level::Everything),
            EventKind::Persisted => ("world.persisted", Level::Everything),
            EventKind::WriteFailed => ("world.write-failed", Level::Protocol),
            EventKind::Invoked if self.by_hand() => ("world.invoked", Level::Story),
            EventKind::Invoked => ("world.invoked", Level::Protocol),
            EventKind::Crashed => ("world.crashed", Level::Story),
            EventKind::Paused => ("world.paused", Level::Story),
            EventKind::Resumed => ("world.resumed", Level::Story),
            EventKind::Lost => match self.loss() {
                // Routine traffic to crashed or partitioned nodes is shown only at full detail.
                Some(Loss::Cut | Loss::ReceiverDown) => ("world.lost", Level::Everything),
                _ => ("world.lost", Level::Protocol),
            },
            EventKind::Acted if self.is_traitor_act() => {
                (TraitorAct::KEYS.get(usize::from(self.sub)).copied().unwrap_or("world.acted"), Level::Story)
            }
            EventKind::Acted => match Action::KEYS.get(self.detail as usize).copied().unwrap_or("world.acted") {
                // A choreography's own business.
                "world.chosen" => ("world.chosen", Level::Protocol),
                key => (key, Level::Story),
            },
            EventKind::Missed if self.skips_planned_item() => ("world.missed", Level::Story),
            EventKind::Missed => ("world.missed", Level::Protocol),
        };
        // The story of a pair tells an action that reaches both runs once. Each run has its own restarts, and may be the only
        // one that accepts a system's own action.
        let is_own = key == "world.message" || self.kind == EventKind::Started || self.is_system_action();
        let repeated = level == Level::Story && self.id.which() == RunSide::Second && !is_own;
        EventClass { key, level: if repeated { Level::Protocol } else { level } }
    }

    /// The node at which it happened; `None` for links, the plan and interventions.
    pub fn node(&self) -> Option<NodeId> {
        let place = self.id.place();
        (place.kind() == PlaceKind::Node).then(|| place.node())
    }
}

/// Receives a running world's output: each event, then its notes.
pub trait Sink {
    /// The next event carries this: canonical bytes, without ids and times.
    #[inline]
    fn carried(&mut self, _: &[u8]) {}
    /// An event was executed.
    fn event(&mut self, event: &Event);
    /// A note of the last event, by the node at which it happened.
    fn note(&mut self, note: &Note);
}

/// A sink that discards everything.
#[derive(Clone, Copy, Debug, Default)]
pub struct NoTrace;

impl Sink for NoTrace {
    fn event(&mut self, _: &Event) {}
    fn note(&mut self, _: &Note) {}
}
