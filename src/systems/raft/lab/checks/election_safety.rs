//! Election Safety: "at most one leader can be elected in a given term" (paper figure 3, 5.2).
//!
//! For any two elections a and b: `a.term == b.term => a.node == b.node`. An election is the event in which a server becomes
//! leader; whether it stays one, and whether the two ever lead at the same moment, does not matter.
//!
//! Cost: one search through the past elections, sorted by term, each time a server becomes leader.

use super::notes;
use super::server_change::{CheckedLog, ServerChange};
use crate::core::Term;
use netsplit_base::{Chunked, Encoder, EventId, NodeId, Note, encode_fields};
use netsplit_contract::violation::FirstViolation;

/// The checker of Election Safety.
#[derive(Clone, Debug, Default)]
pub struct ElectionSafety {
    /// The first leader of each term, by term.
    leaders: Chunked<Elected>,
    pub violation: FirstViolation,
}

#[derive(Clone, Copy, Debug)]
struct Elected {
    term: Term,
    node: NodeId,
    event: EventId,
}

encode_fields!(Elected { term, node; skip event });

impl ElectionSafety {
    pub fn step(&mut self, change: &ServerChange<'_, impl CheckedLog>) {
        if !change.is_elected() || self.violation.has_happened() {
            return;
        }
        let elected = Elected { term: change.after.term, node: change.node, event: change.id() };
        let place = self.place_of(elected.term);
        match place.checked_sub(1).and_then(|last| self.leaders.get(last)) {
            Some(first) if first.term == elected.term => {
                if first.node != elected.node {
                    let args = [change.event.at_us, first.node.0 as u64, elected.node.0 as u64, elected.term];
                    let note = Note::new(&notes::ELECTION_SAFETY_VIOLATED, args);
                    self.violation.at(change.event, note, &[first.event], &[first.node, elected.node], &[]);
                }
            }
            _ => self.insert(place, elected),
        }
    }

    /// Encodes the leader of each term.
    pub fn encode_state(&self, to: &mut Encoder) {
        let ElectionSafety { leaders, violation } = self;
        violation.encode_with(to, |to| to.put(leaders));
    }

    /// How many elections are of terms up to this one. Terms mostly come in order, so the search is from the end.
    fn place_of(&self, term: Term) -> usize {
        let mut place = self.leaders.len();
        while place > 0 && self.leaders[place - 1].term > term {
            place -= 1;
        }
        place
    }

    fn insert(&mut self, place: usize, elected: Elected) {
        self.leaders.push(elected);
        for at in (place..self.leaders.len() - 1).rev() {
            let later = self.leaders[at];
            if let Some(slot) = self.leaders.get_mut(at + 1) {
                *slot = later;
            }
        }
        if let Some(slot) = self.leaders.get_mut(place) {
            *slot = elected;
        }
    }
}
