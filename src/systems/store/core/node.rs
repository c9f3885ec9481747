//! Both stores behind one type. In the tables of messages, records and timers, the AP store's come first.

use super::config::{Config, Mode};
use super::count::Count;
use super::request::{Request, Response};
use super::{ap, cp, join};
use netsplit_base::{LocalTime, NodeId, encode_fields};
use netsplit_node::{self as node, Core, Effect, Effects, Input, MessageKind, RecordSummary, Slot, TimerName, kind_enum};
use std::sync::Arc;

/// A part of one store or of the other. A run has only one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Either<A, C> {
    /// Of the AP store.
    Ap(A),
    /// Of the CP store.
    Cp(C),
}

encode_fields! { enum Either<A, C> { Ap(part), Cp(part) } }

/// A replica or a client.
pub type Node = Either<ap::Node, cp::Node>;
/// A message between nodes.
pub type Message = Either<ap::Message, cp::Message>;
/// A record on a replica's disk.
pub type Record = Either<ap::Record, cp::Record>;
/// A node's timer.
pub type Timer = Either<ap::Timer, cp::Resend>;

/// The kinds of records, by number.
pub const RECORDS: &[&str] = join!(ap::Record::KINDS, cp::Record::KINDS);

impl<A, C> Either<A, C> {
    /// The part, if it is the AP store's.
    pub fn ap(&self) -> Option<&A> {
        if let Either::Ap(part) = self { Some(part) } else { None }
    }

    /// The part, if it is the CP store's.
    pub fn cp(&self) -> Option<&C> {
        if let Either::Cp(part) = self { Some(part) } else { None }
    }

    fn into_ap(self) -> Option<A> {
        if let Either::Ap(part) = self { Some(part) } else { None }
    }

    fn into_cp(self) -> Option<C> {
        if let Either::Cp(part) = self { Some(part) } else { None }
    }
}

impl Node {
    /// A node before its first or next start.
    pub fn new(id: NodeId, config: &Arc<Config>) -> Node {
        match config.mode {
            Mode::Ap => Node::Ap(ap::Node::new(id, config)),
            Mode::Cp => Node::Cp(cp::Node::new(id, config)),
        }
    }

    /// The node as a replica of the CP store.
    pub fn cp_replica(&self) -> Option<&cp::Replica> {
        if let Node::Cp(cp::Node::Replica(replica)) = self { Some(replica) } else { None }
    }

    /// The counts of replies that the latest input changed.
    pub(crate) fn counts(&self) -> &[Count] {
        match self {
            Node::Ap(ap::Node::Replica(replica)) => replica.counts(),
            Node::Cp(cp::Node::Client(client)) => client.count.as_slice(),
            _ => &[],
        }
    }
}

impl Core for Node {
    type Message = Message;
    type Record = Record;
    type Timer = Timer;
    type Request = Request;
    type Response = Response;

    const COMPARES_LOCAL_TIME: bool = ap::Node::COMPARES_LOCAL_TIME;

    fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match self {
            Node::Ap(node) => {
                let Some(input) = narrow(input, Message::into_ap, Record::into_ap, Timer::into_ap) else { return };
                let mut effects = delegate(node, now, input, out);
                out.adopt(&mut effects, Message::Ap, Record::Ap, |timer| Some(Timer::Ap(timer)));
            }
            Node::Cp(node) => {
                let Some(input) = narrow(input, Message::into_cp, Record::into_cp, Timer::into_cp) else { return };
                let mut effects = delegate(node, now, input, out);
                out.adopt(&mut effects, Message::Cp, Record::Cp, |timer| Some(Timer::Cp(timer)));
            }
        }
    }

    fn told(record: &Record) -> RecordSummary {
        match record {
            Record::Ap(record) => ap::Node::told(record),
            Record::Cp(record) => {
                let summary = cp::Node::told(record);
                RecordSummary { kind: ap::Record::KINDS.len() as u8 + summary.kind, ..summary }
            }
        }
    }
}

/// An input in one store's own types; `None` if it belongs to the other store.
fn narrow<I: Core<Request = Request>>(
    input: Input<Node>,
    own_message: impl Fn(Message) -> Option<I::Message>,
    own_record: impl Fn(Record) -> Option<I::Record>,
    own_timer: impl Fn(Timer) -> Option<I::Timer>,
) -> Option<Input<I>> {
    let slot = |slot| match slot {
        Slot::Intact(record) => own_record(record).map_or(Slot::Corrupt, Slot::Intact),
        Slot::Torn => Slot::Torn,
        Slot::Corrupt => Slot::Corrupt,
    };
    Some(match input {
        Input::Started { disk } => Input::Started { disk: disk.into_iter().map(slot).collect() },
        Input::Message { from, message } => Input::Message { from, message: own_message(message)? },
        Input::Timer(timer) => Input::Timer(own_timer(timer)?),
        Input::Request { op, request } => Input::Request { op, request },
        Input::Persisted(write) => Input::Persisted(write),
        Input::WriteFailed(write) => Input::WriteFailed(write),
    })
}

/// Runs one store's node and passes on its replies, which [`Effects::adopt`] drops.
fn delegate<I: Core<Response = Response>>(node: &mut I, now: LocalTime, input: Input<I>, out: &mut Effects<Node>) -> Effects<I> {
    let mut effects = out.inside();
    node.handle(now, input, &mut effects);
    for effect in effects.list() {
        if let Effect::Reply { op, outcome } = effect {
            out.reply(*op, outcome.clone());
        }
    }
    effects
}

impl node::Message for Message {
    const KINDS: &'static [MessageKind] = join!(<ap::Message as node::Message>::KINDS, <cp::Message as node::Message>::KINDS);

    fn kind(&self) -> u8 {
        match self {
            Message::Ap(message) => message.kind(),
            Message::Cp(message) => ap::Message::KINDS.len() as u8 + message.kind(),
        }
    }

    fn size_bytes(&self) -> u32 {
        match self {
            Message::Ap(message) => message.size_bytes(),
            Message::Cp(message) => message.size_bytes(),
        }
    }

    fn figure(&self) -> u32 {
        match self {
            Message::Ap(message) => message.figure(),
            Message::Cp(message) => message.figure(),
        }
    }
}

kind_enum! {
    /// The message kinds that checks and views tell apart.
    enum Kind of Message { Query, Update, Read, Write, Fetch, Replicate }
}

impl TimerName for Timer {
    const NAMES: &'static [&'static str] = join!(ap::Timer::NAMES, cp::Resend::NAMES);

    fn index(self) -> u8 {
        match self {
            Timer::Ap(timer) => timer.index(),
            Timer::Cp(timer) => ap::Timer::NAMES.len() as u8 + timer.index(),
        }
    }

    fn from_index(index: u8) -> Option<Timer> {
        match index.checked_sub(ap::Timer::NAMES.len() as u8) {
            None => ap::Timer::from_index(index).map(Timer::Ap),
            Some(index) => cp::Resend::from_index(index).map(Timer::Cp),
        }
    }
}
