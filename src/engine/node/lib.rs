//! The contract that protocol cores keep.
//!
//! A core is a sans-IO state machine: one input goes in, effects come out. It has no clock, no random source, no I/O, no
//! floats, no map with an unstable order, and it knows nothing of worlds, checkers or screens. The same code runs in the
//! page, natively, and in the checkers.
//!
//! - Write-before-reply is visible in the types: [`Effects::send_after`] names the [`WriteId`] that a message waits for, and
//!   the runtime holds the message until that write is on disk.
//! - Timers are named by a small enum, run on the node's monotonic clock and have a *range*: the world draws the moment.
//! - A broken invariant is not a panic but an [`Effect::Violation`]: the node halts, the check fails, the lab keeps running.

mod macros;
pub mod mutants;

pub use macros::kind_number;

use netsplit_base::{Encode, Encoder, LocalTime, NodeId, Note, NoteKind, OpId, WriteId};
use std::convert::Infallible;
use std::fmt::Debug;

/// A protocol state machine: a server, a client, a resource, or an enum of all the roles of a system.
pub trait Core: Clone + Encode {
    /// A message between nodes.
    type Message: Message;
    /// A record on disk.
    type Record: Clone + Debug + Encode;
    /// The timers by name; see [`TimerName`].
    type Timer: TimerName;
    /// A workload request to a client.
    type Request: Clone + Debug + Encode;
    /// A client's response to its workload.
    type Response: Clone + Debug + Encode + PartialEq;

    /// True for a core that compares local times (leases, expiry). State fingerprints then include the remaining delays of
    /// timers, messages and writes. For other cores they include only which timers are armed.
    const COMPARES_LOCAL_TIME: bool = false;

    /// True for a core that uses only the time since its timers were set. For any other core that compares local times, state
    /// fingerprints also include the readings of its clocks.
    const USES_ONLY_DURATIONS: bool = false;

    /// Handles one input at local time `now`. Everything that happens as a consequence is an effect in `out`.
    ///
    /// `Encode` of a core is its canonical state for state fingerprints: no absolute time, no ids, no counters.
    fn handle(&mut self, now: LocalTime, input: Input<Self>, out: &mut Effects<Self>);

    /// Summarizes a record as a kind, a node and a number. These fill the default sentence for the record's `Persisted` event.
    fn told(_: &Self::Record) -> RecordSummary {
        RecordSummary::plain(0, 0)
    }

    /// Whether a record replaces all records before it, as a snapshot does. The disk drops them at the moment when this one is on
    /// it, so a crash leaves either the old records or the new one.
    fn supersedes(_: &Self::Record) -> bool {
        false
    }
}

/// An input to a core. The first input of every incarnation is [`Input::Started`].
#[derive(Clone, Debug)]
pub enum Input<C: Core> {
    /// The process starts, for the first time or again, with the records on its disk, oldest first.
    Started {
        /// The disk's slots; empty at the first boot or on an empty disk.
        disk: Vec<Slot<C::Record>>,
    },
    /// A message arrived.
    Message {
        /// The sender, as the network knows it (no node can forge it).
        from: NodeId,
        /// The message.
        message: C::Message,
    },
    /// A timer that was set in this incarnation, and not canceled or set again since, has expired.
    Timer(C::Timer),
    /// The workload asks for an operation (clients only).
    Request {
        /// The request id, which the reply repeats.
        op: OpId,
        /// The requested operation.
        request: C::Request,
    },
    /// A write of this incarnation is on disk, and so are all before it.
    Persisted(WriteId),
    /// A write of this incarnation failed: the disk is full. Nothing of it is on disk.
    WriteFailed(WriteId),
}

/// One disk slot, as a starting node reads it. Checksums are modeled, not computed: the disk knows what is damaged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slot<R> {
    /// A record with a valid checksum.
    Intact(R),
    /// The write was cut short by a crash; it was never acknowledged.
    Torn,
    /// The checksum is wrong, and the record may have been acknowledged.
    Corrupt,
}

impl<R> Slot<R> {
    /// The record, if it can be read.
    pub fn intact(self) -> Option<R> {
        match self {
            Slot::Intact(record) => Some(record),
            Slot::Torn | Slot::Corrupt => None,
        }
    }
}

/// A named timer: a small enum with a fixed table of names. `timers!` declares one.
pub trait TimerName: Copy + Debug + PartialEq {
    /// The display names of the timers, by number.
    const NAMES: &'static [&'static str];
    /// This timer's number in [`TimerName::NAMES`].
    fn index(self) -> u8;
    /// The timer with this number.
    fn from_index(index: u8) -> Option<Self>;
}

/// For cores without timers.
impl TimerName for Infallible {
    const NAMES: &'static [&'static str] = &[];

    fn index(self) -> u8 {
        match self {}
    }

    fn from_index(_: u8) -> Option<Infallible> {
        None
    }
}

/// Whether a message is a request, a reply or one-way. Faults can target each class.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize, serde::Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[repr(u8)]
pub enum Class {
    /// Asks for a reply.
    Request = 0,
    /// Answers a request.
    Reply = 1,
    /// Neither expects nor gives a reply.
    OneWay = 2,
}

/// The shape in which a message is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// Carries data: a square.
    Data,
    /// Control traffic: a circle.
    Control,
    /// Elections: a diamond.
    Election,
}

/// Metadata shared by all messages of one kind.
#[derive(Clone, Copy, Debug)]
pub struct MessageKind {
    /// Its name in the protocol, e.g. `AppendEntries`.
    pub name: &'static str,
    /// Request, reply or one-way.
    pub class: Class,
    /// The shape in which these messages are drawn.
    pub shape: Shape,
}

/// A message of a system. `messages!` writes `KINDS` and `kind`.
pub trait Message: Clone + Debug + Encode {
    /// The kinds, by number.
    const KINDS: &'static [MessageKind];
    /// This message's number in [`Message::KINDS`].
    fn kind(&self) -> u8;
    /// Size on the wire in bytes, as a plain binary encoding would have it.
    fn size_bytes(&self) -> u32 {
        let mut bytes = Encoder::new();
        self.encode(&mut bytes);
        bytes.bytes().len() as u32
    }
    /// The number of identical requests that this message represents.
    fn count(&self) -> u32 {
        1
    }
    /// The number that summarizes the message in the default sentence for its delivery: a key or an index, or 1 for yes, 0 for no.
    fn figure(&self) -> u32 {
        0
    }
}

/// Arguments of the default sentence for a record that reaches the disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordSummary {
    /// The record's kind, as an index into its system's list of record kinds.
    pub kind: u8,
    /// The node that the record concerns; node 0 if it concerns none.
    pub node: NodeId,
    /// The number that summarizes the record, such as a term, an index or a key.
    pub figure: u32,
}

impl RecordSummary {
    /// A record that concerns no node.
    pub fn plain(kind: u8, figure: u32) -> RecordSummary {
        RecordSummary { kind, node: NodeId(0), figure }
    }
}

/// The outcome that a client reports for an operation. *Unknown* is not a failure: the operation may still take effect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome<R> {
    /// The operation took effect, with this response.
    Ok(R),
    /// The operation definitely has no effect.
    Fail,
    /// The client gave up. The operation may have taken effect, or may do so later.
    Unknown,
}

impl<R> Outcome<R> {
    /// The names that predicates and words use, by number.
    pub const NAMES: [&'static str; 3] = ["ok", "fail", "unknown"];

    /// Its index in [`Outcome::NAMES`].
    pub fn number(&self) -> usize {
        match self {
            Outcome::Ok(_) => 0,
            Outcome::Fail => 1,
            Outcome::Unknown => 2,
        }
    }

    /// `ok`, `fail` or `unknown`.
    pub fn name(&self) -> &'static str {
        Self::NAMES[self.number()]
    }
}

/// A side effect that a core requests.
#[derive(Clone, Debug)]
pub enum Effect<C: Core> {
    /// Send a message; not before the write `after` is on disk.
    Send {
        /// The receiver.
        to: NodeId,
        /// The message.
        message: C::Message,
        /// The write to wait for.
        after: Option<WriteId>,
    },
    /// Arm a timer, replacing an earlier setting: it fires after a delay within the range, on the monotonic clock.
    SetTimer {
        /// The timer to arm.
        timer: C::Timer,
        /// Minimum delay in microseconds.
        delay_us_min: u64,
        /// Maximum delay in microseconds.
        delay_us_max: u64,
    },
    /// Disarm a timer.
    CancelTimer(C::Timer),
    /// Append a record to the disk; [`Input::Persisted`] tells when it is there.
    Persist {
        /// The write's number.
        write: WriteId,
        /// The record.
        record: C::Record,
    },
    /// Report an operation's outcome to the workload.
    Reply {
        /// The operation.
        op: OpId,
        /// The outcome as the client knows it.
        outcome: Outcome<C::Response>,
    },
    /// Explain a decision to the user.
    Note(Note),
    /// Report a broken invariant. The node halts.
    Violation(Note),
    /// The process ends itself, as on a disk error. The world treats it as a crash; the note says why.
    Exit(Note),
}

/// The list of effects that a core fills, and the counter of its writes.
#[derive(Debug)]
pub struct Effects<C: Core> {
    list: Vec<Effect<C>>,
    next_write: u32,
    /// Whether [`Effects::decision`] adds its note.
    wants_decisions: bool,
}

impl<C: Core> Default for Effects<C> {
    fn default() -> Self {
        Effects { list: Vec::new(), next_write: 0, wants_decisions: false }
    }
}

impl<C: Core> Effects<C> {
    /// An empty list for a node whose next write has the number `next_write`. Reuses the memory of earlier lists.
    pub fn begin(&mut self, next_write: u32) {
        self.list.clear();
        self.next_write = next_write;
    }

    /// An empty list for a nested core that shares this one's disk. Pass it to [`Effects::adopt`] afterward.
    pub fn inside<I: Core>(&self) -> Effects<I> {
        Effects { list: Vec::new(), next_write: self.next_write, wants_decisions: self.wants_decisions }
    }

    /// Takes over a nested core's effects, in order. Its replies are dropped because it has no workload of its own. A timer that
    /// maps to `None` is not set. Nothing may have been persisted here since `inner` began.
    pub fn adopt<I: Core>(
        &mut self,
        inner: &mut Effects<I>,
        message: impl Fn(I::Message) -> C::Message,
        record: impl Fn(I::Record) -> C::Record,
        timer: impl Fn(I::Timer) -> Option<C::Timer>,
    ) {
        self.next_write = inner.next_write;
        for effect in inner.list.drain(..) {
            self.list.push(match effect {
                Effect::Send { to, message: inner, after } => Effect::Send { to, message: message(inner), after },
                Effect::SetTimer { timer: inner, delay_us_min, delay_us_max } => match timer(inner) {
                    Some(timer) => Effect::SetTimer { timer, delay_us_min, delay_us_max },
                    None => continue,
                },
                Effect::CancelTimer(inner) => match timer(inner) {
                    Some(timer) => Effect::CancelTimer(timer),
                    None => continue,
                },
                Effect::Persist { write, record: inner } => Effect::Persist { write, record: record(inner) },
                Effect::Reply { .. } => continue,
                Effect::Note(note) => Effect::Note(note),
                Effect::Violation(note) => Effect::Violation(note),
                Effect::Exit(note) => Effect::Exit(note),
            });
        }
    }

    /// The collected effects, in order; empties the list but keeps its memory.
    pub fn drain(&mut self) -> impl Iterator<Item = Effect<C>> + '_ {
        self.list.drain(..)
    }

    /// The collected effects, in order.
    pub fn list(&self) -> &[Effect<C>] {
        &self.list
    }

    /// Adds one of the frequent effects. Building it in its place is measurably faster than building it first and moving it there.
    #[inline]
    fn add(&mut self, effect: impl FnOnce() -> Effect<C>) {
        self.list.extend(std::iter::once_with(effect));
    }

    /// Sends at once.
    pub fn send(&mut self, to: NodeId, message: C::Message) {
        self.add(|| Effect::Send { to, message, after: None });
    }

    /// Sends when `after` is on disk; at once if there is nothing to wait for.
    pub fn send_after(&mut self, to: NodeId, message: C::Message, after: Option<WriteId>) {
        self.add(|| Effect::Send { to, message, after });
    }

    /// Arms a timer to fire after a delay within `delay_us_min..=delay_us_max` of the node's monotonic clock.
    pub fn set_timer(&mut self, timer: C::Timer, delay_us_min: u64, delay_us_max: u64) {
        self.add(|| Effect::SetTimer { timer, delay_us_min, delay_us_max });
    }

    /// Disarms a timer; nothing happens if it is not armed.
    pub fn cancel_timer(&mut self, timer: C::Timer) {
        self.list.push(Effect::CancelTimer(timer));
    }

    /// Appends a record to the disk and returns the write to wait for. Writes complete in order.
    pub fn persist(&mut self, record: C::Record) -> WriteId {
        let write = WriteId(self.next_write);
        self.next_write += 1;
        self.add(|| Effect::Persist { write, record });
        write
    }

    /// Reports an operation's outcome.
    pub fn reply(&mut self, op: OpId, outcome: Outcome<C::Response>) {
        self.list.push(Effect::Reply { op, outcome });
    }

    /// Explains a decision to the user.
    pub fn note(&mut self, note: Note) {
        self.add(|| Effect::Note(note));
    }

    /// Reports the operands of a decision, for the algorithm beside the picture. The note is in no trace and has no sentence. It is
    /// made only in a replay that asks for it.
    #[inline]
    pub fn decision<const K: usize>(&mut self, kind: &'static NoteKind, operands: [u64; K]) {
        if self.wants_decisions {
            self.note(Note::new(kind, operands));
        }
    }

    /// Whether anybody reads the decisions. A core asks before it works out operands that take time.
    #[inline]
    pub fn wants_decisions(&self) -> bool {
        self.wants_decisions
    }

    /// Makes every later [`decision`](Effects::decision) a note.
    pub fn report_decisions(&mut self) {
        self.wants_decisions = true;
    }

    /// Reports a broken invariant and halts the node.
    pub fn violation(&mut self, note: Note) {
        self.list.push(Effect::Violation(note));
    }

    /// Ends the process.
    pub fn exit(&mut self, note: Note) {
        self.list.push(Effect::Exit(note));
    }
}

/// The names that a program needs to drive a core. Each system's crate re-exports this module.
pub mod prelude {
    pub use crate::{Core, Effect, Effects, Input, Outcome, Slot};
    pub use netsplit_base::{LocalTime, NodeId, OpId};
}
