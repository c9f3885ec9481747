//! What clients ask and what they are answered. Both stores take the same requests.

use netsplit_base::encode::items;
use netsplit_base::{Encode, Encoder, NodeId, encode_fields};

/// A client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// The key's number.
    pub key: u32,
    /// What to do with it.
    pub op: Op,
    /// R or W for this request alone, from 1 to N. The CP store always waits for a majority.
    pub quorum: Option<u16>,
    /// The replica to ask first. The CP store always asks all.
    pub target: Option<NodeId>,
}

encode_fields!(Request { key, op, quorum => quorum.unwrap_or(0), target });

/// An operation on one key. All numbers fit into an `i64`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Op {
    /// Reads a register.
    Get,
    /// Writes a register.
    Put(u64),
    /// Empties a register.
    Delete,
    /// Reads a register's siblings and replaces them with this value.
    Resolve(u64),
    /// Adds to a counter.
    Add(u64),
    /// Subtracts from a counter.
    Subtract(u64),
    /// Reads a counter.
    Sum,
    /// Adds an element to a set.
    Insert(u64),
    /// Removes an element from a set.
    Remove(u64),
    /// Reads a set.
    Members,
    /// Sets a map's field to a value.
    Assign(u64, u64),
    /// Removes a map's field.
    Unassign(u64),
    /// Reads a map.
    Fields,
}

impl Op {
    /// The verbs of all operations.
    pub const VERBS: &[&str] = &[
        "get", "put", "delete", "resolve", "add", "subtract", "sum", "insert", "remove", "members", "assign", "unassign",
        "fields",
    ];

    /// The operation of a verb, with as many of the numbers as it takes.
    pub fn new(verb: &str, [first, second]: [u64; 2]) -> Option<Op> {
        Some(match verb {
            "get" => Op::Get,
            "put" => Op::Put(first),
            "delete" => Op::Delete,
            "resolve" => Op::Resolve(first),
            "add" => Op::Add(first),
            "subtract" => Op::Subtract(first),
            "sum" => Op::Sum,
            "insert" => Op::Insert(first),
            "remove" => Op::Remove(first),
            "members" => Op::Members,
            "assign" => Op::Assign(first, second),
            "unassign" => Op::Unassign(first),
            "fields" => Op::Fields,
            _ => return None,
        })
    }

    /// Its index in [`Op::VERBS`], and its numbers.
    fn parts(self) -> (u8, [Option<u64>; 2]) {
        match self {
            Op::Get => (0, [None, None]),
            Op::Put(value) => (1, [Some(value), None]),
            Op::Delete => (2, [None, None]),
            Op::Resolve(value) => (3, [Some(value), None]),
            Op::Add(amount) => (4, [Some(amount), None]),
            Op::Subtract(amount) => (5, [Some(amount), None]),
            Op::Sum => (6, [None, None]),
            Op::Insert(element) => (7, [Some(element), None]),
            Op::Remove(element) => (8, [Some(element), None]),
            Op::Members => (9, [None, None]),
            Op::Assign(field, value) => (10, [Some(field), Some(value)]),
            Op::Unassign(field) => (11, [Some(field), None]),
            Op::Fields => (12, [None, None]),
        }
    }

    /// Its name in plans.
    pub fn verb(self) -> &'static str {
        Op::VERBS[usize::from(self.parts().0)]
    }

    /// The numbers that follow the key.
    pub fn numbers(self) -> impl Iterator<Item = u64> {
        self.parts().1.into_iter().flatten()
    }

    /// Whether it changes nothing.
    pub fn is_read(self) -> bool {
        matches!(self, Op::Get | Op::Sum | Op::Members | Op::Fields)
    }
}

/// The answer to a request that was served.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Response {
    /// A write took effect.
    Done,
    /// A register's value: none if it is empty, several if they are siblings.
    Values(Vec<u64>),
    /// A register's siblings, of which a further one is a tombstone.
    ValuesAndTombstone(Vec<u64>),
    /// A counter's sum.
    Sum(i64),
    /// A set's elements, ascending.
    Members(Vec<u64>),
    /// A map's fields with their values, ascending. A field with siblings occurs several times.
    Fields(Vec<(u64, u64)>),
    /// The key holds only data of another type, such as a counter where a register was read.
    OtherType,
}

encode_fields!(enum Response {
    0 => Done,
    1 => Values(values => (values.len() as u32, items(values))),
    2 => Members(members => (members.len() as u32, items(members))),
    3 => Sum(sum),
    4 => Fields(fields => (fields.len() as u32, items(fields))),
    5 => ValuesAndTombstone(values),
    6 => OtherType,
});

impl Encode for Op {
    fn encode(&self, to: &mut Encoder) {
        to.u8(self.parts().0);
        self.numbers().for_each(|number| to.u64(number));
    }
}
