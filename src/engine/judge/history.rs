//! A history: the clients' operations, their results, and their order.

use netsplit_base::{Encode, Encoder};
use std::sync::Arc;

/// A stored value: nil, a number, a character or a text. The judge only compares values, and adds those of a counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Value(pub i64);

impl Value {
    /// No value: an unwritten register, a deleted key, the answer of an empty queue.
    pub const NIL: Value = Value(i64::MIN);
    const FIRST_CHARACTER: i64 = i64::MIN + 1;
    const FIRST_TEXT: i64 = i64::MIN + (1 << 32);
    /// Smaller numbers stand for nil, characters and texts.
    pub const SMALLEST_NUMBER: i64 = i64::MIN + (2 << 32);

    /// The text with this index in [`Labels::texts`].
    pub fn text(index: u32) -> Value {
        Value(Self::FIRST_TEXT + i64::from(index))
    }

    /// One character. A string that clients append to is a list of them.
    pub fn character(character: char) -> Value {
        Value(Self::FIRST_CHARACTER + i64::from(u32::from(character)))
    }

    /// The index in [`Labels::texts`], if this is a text.
    pub fn as_text(self) -> Option<u32> {
        u32::try_from(self.0.checked_sub(Self::FIRST_TEXT)?).ok()
    }

    /// The character, if this is one.
    pub fn as_character(self) -> Option<char> {
        char::from_u32(u32::try_from(self.0.checked_sub(Self::FIRST_CHARACTER)?).ok()?)
    }

    /// The value as a list: nil is the empty one.
    pub(super) fn as_list(&self) -> &[Value] {
        if *self == Value::NIL { &[] } else { std::slice::from_ref(self) }
    }
}

/// A request together with its answer. The answer counts only if the outcome is [`Outcome::Ok`].
///
/// A register holds a list: nil is the empty list, and a single value is a list of one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    /// Reads a register and gets this value.
    Read(Value),
    /// Writes a register. Writing nil deletes.
    Write(Value),
    /// Compare-and-set on a register.
    Cas {
        /// The value required for the swap.
        expected: Value,
        /// The value to write.
        new: Value,
        /// The answer: whether the register held `expected`.
        swapped: bool,
    },
    /// Reads a register and gets this list.
    ReadList(Arc<[Value]>),
    /// Replaces a register's list.
    WriteList(Arc<[Value]>),
    /// Extends a register's list.
    Append(Arc<[Value]>),
    /// Adds to a counter.
    Add(i64),
    /// Reads a counter and gets this sum.
    ReadCounter(i64),
    /// Adds to the end of a queue.
    Enqueue(Value),
    /// Takes this value from the front of a queue; nil if the queue is empty.
    Dequeue(Value),
    /// Adds an element to a set.
    Insert(Value),
    /// Removes an element from a set, if it is there.
    Remove(Value),
    /// Asks whether a set has an element, and gets this answer.
    Contains(Value, bool),
    /// Reads a set and gets these elements, in any order. No set explains a repeated element.
    ReadSet(Arc<[Value]>),
    /// Takes a free lock.
    Acquire,
    /// Frees a held lock. Any client may do so.
    Release,
    /// Reads, writes and appends, each with its key, that take effect in this order as one atomic step. The key of the
    /// [`Operation`] does not count.
    Transaction(Arc<[(u32, Call)]>),
    /// Appends a message to a Kafka log. No [`Model`](super::Model) covers this call and the next.
    Send {
        /// The message.
        message: Value,
        /// The answer: the message's offset, or nil if the client did not learn it.
        offset: Value,
    },
    /// Reads a part of a Kafka log. A poll of several keys is a transaction.
    Poll(Arc<Batch>),
}

/// A poll's request and answer for one key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Batch {
    /// The offset at which the poll should begin, if that is known.
    pub from: Option<i64>,
    /// The offsets and messages that it returned.
    pub messages: Vec<(i64, Value)>,
    /// True after the system has settled. An empty answer then means that the log has no more messages.
    pub is_final: bool,
}

impl Batch {
    /// A successful poll whose answer the history lacks. It may have returned any message.
    pub const UNRECORDED: Batch = Batch { from: Some(i64::MIN), messages: Vec::new(), is_final: false };
}

/// The kind of object behind a key. It follows from the calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DataType {
    /// A value or a list, with or without compare-and-set. Several keys make a key-value map.
    Register,
    /// A sum.
    Counter,
    /// First in, first out.
    Queue,
    /// Distinct elements.
    Set,
    /// Free or held.
    Lock,
}

impl DataType {
    /// Every data type.
    pub const ALL: [DataType; 5] = [DataType::Register, DataType::Counter, DataType::Queue, DataType::Set, DataType::Lock];

    /// Its name in options and reports.
    pub fn name(self) -> &'static str {
        match self {
            DataType::Register => "register",
            DataType::Counter => "counter",
            DataType::Queue => "queue",
            DataType::Set => "set",
            DataType::Lock => "lock",
        }
    }
}

impl Call {
    /// The kind of object that has this call.
    pub fn data_type(&self) -> DataType {
        use Call::*;
        match self {
            Read(_) | Write(_) | Cas { .. } | ReadList(_) | WriteList(_) | Append(_) | Transaction(_) => DataType::Register,
            Add(_) | ReadCounter(_) => DataType::Counter,
            Enqueue(_) | Dequeue(_) | Send { .. } | Poll(_) => DataType::Queue,
            Insert(_) | Remove(_) | Contains(..) | ReadSet(_) => DataType::Set,
            Acquire | Release => DataType::Lock,
        }
    }

    /// Whether the request changes nothing, whatever its answer.
    pub fn is_read(&self) -> bool {
        match self {
            Call::Transaction(steps) => steps.iter().all(|(_, step)| step.is_read()),
            Call::Poll(_) => true,
            _ => matches!(self, Call::Read(_) | Call::ReadList(_) | Call::ReadCounter(_) | Call::Contains(..) | Call::ReadSet(_)),
        }
    }

    pub fn is_transaction(&self) -> bool {
        matches!(self, Call::Transaction(_))
    }

    pub fn is_kafka(&self) -> bool {
        matches!(self, Call::Send { .. } | Call::Poll(_))
    }

    /// The list that a read of a register returned.
    pub fn list_read(&self) -> Option<&[Value]> {
        match self {
            Call::Read(value) => Some(value.as_list()),
            Call::ReadList(list) => Some(list),
            _ => None,
        }
    }

    /// The values that an update of a register stores if it takes effect.
    pub fn list_stored(&self) -> Option<&[Value]> {
        match self {
            Call::Write(value) | Call::Cas { new: value, .. } => Some(value.as_list()),
            Call::WriteList(list) | Call::Append(list) => Some(list),
            _ => None,
        }
    }
}

/// How an operation ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It took effect between call and answer.
    Ok,
    /// It had no effect.
    Fail,
    /// It may take effect at any time after the call, or never. Also an operation that is still open.
    Unknown,
}

/// One operation. Calls and answers are numbered in their order; such a number is a *moment*, and no two are equal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The client's number.
    pub client: u32,
    /// The key's number; 0 in a history without keys.
    pub key: u32,
    /// Request and answer.
    pub call: Call,
    /// How it ended.
    pub outcome: Outcome,
    /// The moment of the call.
    pub invoked: u32,
    /// The moment of the answer or timeout, or [`Operation::OPEN`].
    pub returned: u32,
}

impl Operation {
    /// In place of a moment: the operation has not returned.
    pub const OPEN: u32 = u32::MAX;

    /// The steps of a transaction with their keys. Any other operation is its own only step.
    pub fn steps(&self) -> impl Iterator<Item = (u32, &Call)> + Clone {
        let (steps, single) = match &self.call {
            Call::Transaction(steps) => (&steps[..], None),
            call => (&[][..], Some((self.key, call))),
        };
        steps.iter().map(|(key, call)| (*key, call)).chain(single)
    }

    /// Whether it succeeded, or is an update with an unknown outcome.
    pub(super) fn matters(&self) -> bool {
        self.outcome == Outcome::Ok || (self.outcome == Outcome::Unknown && !self.call.is_read())
    }

    /// The last moment at which it can take effect.
    pub(super) fn deadline(&self) -> u32 {
        if self.outcome == Outcome::Ok { self.returned.max(self.invoked) } else { Operation::OPEN }
    }
}

impl Encode for Operation {
    fn encode(&self, to: &mut Encoder) {
        let (tag, values): (u32, &[Value]) = match &self.call {
            Call::Read(value) => (0, value.as_list()),
            Call::ReadList(list) => (0, list),
            Call::Write(value) => (1, value.as_list()),
            Call::WriteList(list) => (1, list),
            Call::Cas { expected, new, swapped } => (2 + u32::from(*swapped), &[*expected, *new]),
            Call::Append(list) => (4, list),
            Call::Add(amount) => (5, &[Value(*amount)]),
            Call::ReadCounter(sum) => (6, &[Value(*sum)]),
            Call::Enqueue(item) => (7, item.as_list()),
            Call::Dequeue(item) => (8, item.as_list()),
            Call::Insert(element) => (9, element.as_list()),
            Call::Remove(element) => (10, element.as_list()),
            Call::Contains(element, has) => (11 + u32::from(*has), element.as_list()),
            Call::ReadSet(elements) => (13, elements),
            Call::Acquire => (14, &[]),
            Call::Release => (15, &[]),
            Call::Transaction(steps) => (16, &[Value(steps.len() as i64)]),
            Call::Send { message, offset } => (17, &[*message, *offset]),
            Call::Poll(batch) => {
                (18 + u32::from(batch.is_final), &[batch.from.map_or(Value::NIL, Value), Value(batch.messages.len() as i64)])
            }
        };
        for number in [self.client, self.key, self.outcome as u32, self.invoked, self.returned, tag] {
            to.u32(number);
        }
        to.len(values.len());
        values.iter().for_each(|value| to.i64(value.0));
        if let Call::Transaction(steps) = &self.call {
            steps.iter().for_each(|(key, call)| Operation { key: *key, call: call.clone(), ..*self }.encode(to));
        } else if let Call::Poll(batch) = &self.call {
            batch.messages.iter().flat_map(|(offset, message)| [*offset, message.0]).for_each(|number| to.i64(number));
        }
    }
}

/// The operations of all clients.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// Best in the order of their calls, which saves a copy. A judgment names operations by their index here.
    pub operations: Vec<Operation>,
    /// The content of every key at the start. Empty means nil, zero, an empty queue or set, a free lock.
    pub initial: Vec<Value>,
}

impl History {
    pub(super) fn has_success(&self) -> bool {
        self.operations.iter().any(|operation| operation.outcome == Outcome::Ok)
    }

    /// Whether the first step is a send or a poll.
    pub fn is_kafka(&self) -> bool {
        self.operations.iter().flat_map(Operation::steps).next().is_some_and(|(_, call)| call.is_kafka())
    }
}

/// Names, times and places with which a history is shown. The judge does not read them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Labels {
    /// By client.
    pub clients: Vec<String>,
    /// By key; empty in a history without keys.
    pub keys: Vec<String>,
    /// See [`Value::text`].
    pub texts: Vec<String>,
    /// By moment, as recorded; empty in a history without times.
    pub times_ns: Vec<u64>,
    /// By moment, the line in the file; empty for a live run.
    pub lines: Vec<u32>,
    /// The faults that the test injected, in the order of their starts.
    pub faults: Vec<Fault>,
    /// The updates that are recorded as failed with an error that leaves their outcome open, such as a timeout: the moment of
    /// each answer in rising order, and the error.
    pub indefinite_errors: Vec<(u32, String)>,
}

/// A fault that the test injected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// Its kind in the file's words, such as `partition` or `kill`.
    pub name: String,
    /// The nodes or the selection that its records name, such as `n1` or `majority`.
    pub targets: Vec<String>,
    /// Its first record.
    pub start: FaultRecord,
    /// Its last record; `None` if it is never repaired.
    pub end: Option<FaultRecord>,
}

impl Fault {
    /// Whether it is active at some point between two moments.
    pub fn overlaps(&self, first: u32, last: u32) -> bool {
        self.start.next_moment <= last && self.end.is_none_or(|end| first < end.next_moment)
    }
}

/// The place of a fault's record in its history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FaultRecord {
    /// The number of moments that precede it.
    pub next_moment: u32,
    /// Its line in the file.
    pub line: u32,
    /// On the scale of [`Labels::times_ns`].
    pub time_ns: Option<u64>,
}
