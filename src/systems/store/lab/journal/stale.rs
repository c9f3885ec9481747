//! Finds stale reads from the history alone, so both stores are measured alike.
//!
//! A value is overwritten once a write is acknowledged that began after the value's own write was. A read that begins later and
//! returns only such values is stale. Overlapping writes and writes with unknown outcomes never make a read stale.
//!
//! Moments are places in the history: at moment `n`, the operations at places below `n` have begun.

use crate::core::request::{Op, Request, Response};
use netsplit_node::Outcome;
use std::collections::{BTreeMap, VecDeque};

/// The part of a key that one write replaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    Whole,
    Element(u64),
    Field(u64),
}

type Cell = (u32, Part);
type Value = Option<u64>;

/// Which reads may return a value.
#[derive(Clone, Copy, Debug, Default)]
struct Validity {
    /// Its writes that are neither refused nor overwritten. While there is one, all reads may.
    writes: u32,
    /// Otherwise those that began before this moment.
    until: usize,
}

/// A counter's additions and subtractions.
#[derive(Clone, Copy, Debug, Default)]
struct Counter {
    acknowledged: [i128; 2],
    /// Including open and unknown ones.
    possible: [i128; 2],
}

#[derive(Clone, Debug, Default)]
pub(super) struct Staleness {
    now: usize,
    /// Acknowledged writes that are not overwritten, with the moments of their acknowledgments, oldest first.
    current: BTreeMap<Cell, VecDeque<(Value, usize)>>,
    values: BTreeMap<(Cell, Value), Validity>,
    /// The size of `values` after it was last pruned.
    kept: usize,
    counters: BTreeMap<u32, Counter>,
    /// Open reads by place, with what their key's counter had acknowledged when they began.
    reads: BTreeMap<usize, [i128; 2]>,
}

enum Access {
    Read,
    Write(Part, Value),
    /// An index into a [`Counter`]'s sums, and the amount.
    Count(usize, i128),
}

fn access(op: Op) -> Access {
    match op {
        Op::Get | Op::Sum | Op::Members | Op::Fields => Access::Read,
        Op::Put(value) | Op::Resolve(value) => Access::Write(Part::Whole, Some(value)),
        Op::Delete => Access::Write(Part::Whole, None),
        Op::Insert(element) => Access::Write(Part::Element(element), Some(element)),
        Op::Remove(element) => Access::Write(Part::Element(element), None),
        Op::Assign(field, value) => Access::Write(Part::Field(field), Some(value)),
        Op::Unassign(field) => Access::Write(Part::Field(field), None),
        Op::Add(amount) => Access::Count(0, amount.into()),
        Op::Subtract(amount) => Access::Count(1, amount.into()),
    }
}

impl Staleness {
    /// The number of operations that have begun.
    pub(super) fn invoked(&self) -> usize {
        self.now
    }

    pub(super) fn invoke(&mut self, Request { key, op, .. }: Request) {
        match access(op) {
            Access::Read => _ = self.reads.insert(self.now, self.counter(key).acknowledged),
            Access::Write(part, value) => self.values.entry(((key, part), value)).or_default().writes += 1,
            Access::Count(sign, amount) => self.counters.entry(key).or_default().possible[sign] += amount,
        }
        self.now += 1;
    }

    /// Ends the operation at `place`, and returns whether it is a stale read.
    pub(super) fn complete(&mut self, place: usize, Request { key, op, .. }: Request, outcome: &Outcome<Response>) -> bool {
        let counted = self.reads.remove(&place).unwrap_or_default();
        match (access(op), outcome) {
            (Access::Read, Outcome::Ok(response)) => return self.is_stale(place, key, counted, response),
            (Access::Write(part, value), Outcome::Ok(_)) => self.acknowledge(place, (key, part), value),
            (Access::Write(part, value), Outcome::Fail) => self.values.entry(((key, part), value)).or_default().writes -= 1,
            (Access::Count(sign, amount), Outcome::Ok(_)) => self.counters.entry(key).or_default().acknowledged[sign] += amount,
            (Access::Count(sign, amount), Outcome::Fail) => self.counters.entry(key).or_default().possible[sign] -= amount,
            (Access::Read, _) | (_, Outcome::Unknown) => {}
        }
        // Pruning only after the table has doubled costs a constant per write.
        if self.values.len() > 2 * self.kept {
            let oldest = self.reads.keys().next().copied().unwrap_or(self.now);
            self.values.retain(|_, validity| validity.includes(oldest));
            self.kept = self.values.len();
        }
        false
    }

    fn counter(&self, key: u32) -> Counter {
        self.counters.get(&key).copied().unwrap_or_default()
    }

    fn acknowledge(&mut self, place: usize, cell: Cell, value: Value) {
        let current = self.current.entry(cell).or_default();
        if current.is_empty() {
            self.values.entry((cell, None)).or_default().until = self.now;
        }
        let overwritten = current.partition_point(|(_, acknowledged)| *acknowledged <= place);
        for (old, _) in current.drain(..overwritten) {
            let validity = self.values.entry((cell, old)).or_default();
            *validity = Validity { writes: validity.writes - 1, until: self.now };
        }
        current.push_back((value, self.now));
    }

    fn is_stale(&self, place: usize, key: u32, [added, subtracted]: [i128; 2], response: &Response) -> bool {
        let any_overwritten = |parts: [Part; 2], read: &[(Part, u64)]| {
            self.current.range((key, parts[0])..=(key, parts[1])).any(|(&cell, _)| {
                let valid = |value| self.values.get(&(cell, value)).is_some_and(|validity| validity.includes(place));
                let found =
                    &read[read.partition_point(|(part, _)| *part < cell.1)..read.partition_point(|(part, _)| *part <= cell.1)];
                let reads_none = found.is_empty() || matches!(response, Response::ValuesAndTombstone(_));
                !((reads_none && valid(None)) || found.iter().any(|(_, value)| valid(Some(*value))))
            })
        };
        let (parts, read): (_, Vec<_>) = match response {
            Response::Done | Response::OtherType => return false,
            Response::Sum(sum) => {
                let [most_added, most_subtracted] = self.counter(key).possible;
                // A sum beyond the limits counts something twice, which is not staleness.
                let (sum, limits) = (i128::from(*sum), -most_subtracted..=most_added);
                return limits.contains(&sum) && !(added - most_subtracted..=most_added - subtracted).contains(&sum);
            }
            Response::Values(values) | Response::ValuesAndTombstone(values) => {
                ([Part::Whole; 2], values.iter().map(|value| (Part::Whole, *value)).collect())
            }
            Response::Members(set) => {
                ([0, u64::MAX].map(Part::Element), set.iter().map(|each| (Part::Element(*each), *each)).collect())
            }
            Response::Fields(map) => {
                ([0, u64::MAX].map(Part::Field), map.iter().map(|(field, value)| (Part::Field(*field), *value)).collect())
            }
        };
        any_overwritten(parts, &read)
    }
}

impl Validity {
    fn includes(self, place: usize) -> bool {
        self.writes > 0 || place < self.until
    }
}
