//! Ballots, slots, and the values that acceptors vote for.

use netsplit_base::{Chunked, encode_fields};
use netsplit_replicated::command::Command;

/// The number of one attempt to get values chosen, from 1. Zero stands for no ballot.
pub(crate) type Ballot = u64;

/// A position in the log, from 1.
pub(crate) type SlotNumber = u64;

/// The only slot of the single mode.
pub(crate) const DECREE: SlotNumber = 1;

/// A value to agree on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Value {
    /// A short word such as "Paris", packed into a number. Only the single mode has words.
    Word(u64),
    /// A client's command or a no-op.
    Command(Command),
}

encode_fields!(enum Value { 0 => Word(word), 1 => Command(command) });

impl Value {
    /// The value with which a new leader fills a hole.
    pub(crate) const NO_OP: Value = Value::Command(Command::Noop);

    /// The word as a note's argument; 0 for a command.
    pub(crate) fn word(self) -> u64 {
        if let Value::Word(word) = self { word } else { 0 }
    }
}

/// An acceptor's vote in one slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Vote {
    pub(crate) ballot: Ballot,
    pub(crate) value: Value,
}

encode_fields!(Vote { ballot, value });

/// A value for a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Proposal {
    pub(crate) slot: SlotNumber,
    pub(crate) value: Value,
}

encode_fields!(Proposal { slot, value });

/// At most one vote for each slot. Slots may be filled in any order.
#[derive(Clone, Debug, Default)]
pub(crate) struct Slots(Chunked<Option<Vote>>);

encode_fields!(Slots(votes));

impl Slots {
    pub(crate) fn get(&self, slot: SlotNumber) -> Option<Vote> {
        *self.0.get(slot.checked_sub(1)? as usize)?
    }

    pub(super) fn set(&mut self, slot: SlotNumber, vote: Vote) {
        let at = slot as usize - 1;
        while self.0.len() < at {
            self.0.push(None);
        }
        match self.0.get_mut(at) {
            Some(place) => *place = Some(vote),
            None => self.0.push(Some(vote)),
        }
    }

    /// The highest filled slot; 0 if there is none.
    pub(crate) fn last(&self) -> SlotNumber {
        self.0.len() as u64
    }

    /// The filled slots from `first` onward.
    pub(super) fn starting_at(&self, first: SlotNumber) -> impl Iterator<Item = (SlotNumber, Vote)> + '_ {
        (first..=self.last()).filter_map(|slot| Some((slot, self.get(slot)?)))
    }
}
