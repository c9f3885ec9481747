//! The checker's record of every transaction, and the three safety properties.
//!
//! It is built from the records that reach a disk, the votes that reach the coordinator and the outcomes that clients report.
//! It reads no core, and a lost disk does not make it forget.

use super::{PropertyId, Violations, notes};
use crate::core::message::{Decision, Record, Transaction};
use netsplit_base::encode::per_node;
use netsplit_base::{Chunked, EventId, NodeId, Note, encode_fields};
use netsplit_sim::trace::Event;
use std::collections::BTreeSet;

/// A fact, with the event that established it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Dated<T> {
    pub(crate) value: T,
    pub(crate) at_us: u64,
    pub(super) event: EventId,
}

encode_fields!(Dated<T> { value; skip at_us, event });

impl<T> Dated<T> {
    fn new(value: T, event: &Event) -> Dated<T> {
        Dated { value, at_us: event.at_us, event: event.id }
    }
}

/// One server's part in a transaction.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Part {
    /// The vote on its disk: true for yes.
    pub(crate) vote: Option<Dated<bool>>,
    /// Whether its yes has reached the coordinator.
    pub(crate) is_yes_delivered: bool,
    /// The first decision on its disk.
    pub(crate) decision: Option<Dated<Decision>>,
    /// The latest transaction on the same key that it voted against while it was in doubt about this one.
    pub(crate) refused: Option<u32>,
}

encode_fields!(Part { vote, is_yes_delivered, decision; skip refused });

impl Part {
    /// The start of its doubt, and the end if there is one; microseconds.
    pub(crate) fn doubt_us(&self) -> Option<(u64, Option<u64>)> {
        let yes = self.vote.filter(|vote| vote.value)?;
        Some((yes.at_us, self.decision.map(|decision| decision.at_us)))
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Entry {
    pub(crate) transaction: Transaction,
    /// By server, so the coordinator's comes first.
    pub(crate) parts: Vec<Part>,
    /// The outcome that the client reported.
    pub(crate) told: Option<Dated<Decision>>,
}

encode_fields!(Entry { transaction, parts => per_node(parts), told });

impl Entry {
    /// The first server that has saved this decision, and the event in which it did.
    pub(crate) fn saved(&self, decision: Decision) -> Option<(NodeId, EventId)> {
        let decided = (0..).map(NodeId).zip(&self.parts).filter_map(|(node, part)| Some((node, part.decision?)));
        decided.filter(|(_, saved)| saved.value == decision).map(|(node, saved)| (node, saved.event)).next()
    }

    /// The time from the first yes vote until no participant is in doubt, if there is such a moment; microseconds.
    pub(crate) fn doubt_us(&self) -> Option<(u64, Option<u64>)> {
        let spans = self.parts.iter().filter_map(Part::doubt_us);
        spans.reduce(|(from_a, to_a), (from_b, to_b)| (from_a.min(from_b), to_a.zip(to_b).map(|(a, b)| a.max(b))))
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Ledger {
    servers: usize,
    /// The transactions in the order of their numbers, from 1.
    pub(crate) entries: Chunked<Entry>,
    /// The saved yes votes without a saved decision: transaction and participant.
    pub(crate) doubts: BTreeSet<(u32, NodeId)>,
    /// The first transaction that violated one of the three properties.
    pub(crate) violator: Option<u32>,
}

encode_fields!(Ledger { entries; skip servers, doubts, violator });

impl Ledger {
    pub(super) fn new(servers: usize) -> Ledger {
        Ledger { servers, entries: Chunked::new(), doubts: BTreeSet::new(), violator: None }
    }

    pub(crate) fn entry(&self, number: u32) -> Option<&Entry> {
        self.entries.get((number as usize).checked_sub(1)?)
    }

    fn entry_mut(&mut self, number: u32) -> Option<&mut Entry> {
        self.entries.get_mut((number as usize).checked_sub(1)?)
    }

    fn part_mut(&mut self, number: u32, node: NodeId) -> Option<&mut Part> {
        self.entry_mut(number)?.parts.get_mut(node.index())
    }

    /// A record has reached a server's disk.
    pub(super) fn on_record(&mut self, event: &Event, node: NodeId, record: Record, violations: &mut Violations) {
        match record {
            Record::Started(transaction) => {
                self.entries.push(Entry { transaction, parts: vec![Part::default(); self.servers], told: None });
            }
            Record::Prepared(Transaction { number, .. }) => {
                self.part_mut(number, node).into_iter().for_each(|part| part.vote = Some(Dated::new(true, event)));
                self.doubts.insert((number, node));
            }
            Record::Refused(number) => {
                self.part_mut(number, node).into_iter().for_each(|part| part.vote = Some(Dated::new(false, event)));
                self.note_refusal(number, node);
                self.on_decision(event, node, number, Decision::Abort, violations);
            }
            Record::Committed(transaction) => self.on_decision(event, node, transaction.number, Decision::Commit, violations),
            Record::Decided(number, decision) => self.on_decision(event, node, number, decision, violations),
            Record::Installed | Record::Ended(_) => {}
        }
    }

    /// A yes vote has reached the coordinator.
    pub(super) fn on_yes(&mut self, from: NodeId, number: u32) {
        self.part_mut(number, from).into_iter().for_each(|part| part.is_yes_delivered = true);
    }

    /// A client has reported the outcome of a transaction.
    pub(super) fn on_outcome(&mut self, event: &Event, number: u32, told: Decision, violations: &mut Violations) {
        self.entry_mut(number).into_iter().for_each(|entry| entry.told = Some(Dated::new(told, event)));
        self.check_outcome(event, number, violations);
    }

    fn note_refusal(&mut self, refused: u32, node: NodeId) {
        let key = |number| self.entry(number).map(|entry| entry.transaction.request.key);
        let holder = self.doubts.iter().copied().find(|(number, holder)| *holder == node && key(*number) == key(refused));
        holder.and_then(|(number, _)| self.part_mut(number, node)).into_iter().for_each(|part| part.refused = Some(refused));
    }

    fn on_decision(&mut self, event: &Event, node: NodeId, number: u32, decision: Decision, violations: &mut Violations) {
        self.doubts.remove(&(number, node));
        let Some(entry) = self.entry(number) else { return };
        let opposite = entry.saved(opposite(decision));
        let unheard = (0..).map(NodeId).zip(&entry.parts).skip(1).find(|(_, part)| !part.is_yes_delivered).map(|(node, _)| node);
        let args = |a: NodeId, b: NodeId| [event.at_us, number.into(), a.0.into(), b.0.into()];
        if let Some((other, earlier)) = opposite {
            let args = if decision == Decision::Commit { args(node, other) } else { args(other, node) };
            violations.at(PropertyId::Atomic, event, Note::new(&notes::ATOMIC_VIOLATED, args), &[earlier], &[node, other]);
            self.violator.get_or_insert(number);
        }
        if let (Decision::Commit, Some(unheard)) = (decision, unheard) {
            let note = Note::new(&notes::UNANIMOUS_VIOLATED, args(node, unheard));
            violations.at(PropertyId::Unanimous, event, note, &[], &[node, unheard]);
            self.violator.get_or_insert(number);
        }
        if let Some(part) = self.part_mut(number, node) {
            part.decision.get_or_insert(Dated::new(decision, event));
        }
        self.check_outcome(event, number, violations);
    }

    fn check_outcome(&mut self, event: &Event, number: u32, violations: &mut Violations) {
        let Some((entry, told)) = self.entry(number).and_then(|entry| Some((entry, entry.told?))) else { return };
        let Some((node, saved)) = entry.saved(opposite(told.value)) else { return };
        let kind = match told.value {
            Decision::Commit => &notes::OUTCOME_VIOLATED_COMMITTED,
            Decision::Abort => &notes::OUTCOME_VIOLATED_ABORTED,
        };
        let client = entry.transaction.op.client;
        let note = Note::new(kind, [event.at_us, number.into(), client.0.into(), node.0.into()]);
        let earlier = if saved == event.id { told.event } else { saved };
        violations.at(PropertyId::Outcome, event, note, &[earlier], &[client, node]);
        self.violator.get_or_insert(number);
    }
}

fn opposite(decision: Decision) -> Decision {
    if decision == Decision::Commit { Decision::Abort } else { Decision::Commit }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::core::message::Request;
    use Decision::{Abort, Commit};
    use netsplit_base::OpId;
    use netsplit_sim::trace::EventKind;

    const T1: Transaction =
        Transaction { number: 1, op: OpId { client: NodeId(3), n: 0 }, request: Request { key: 0, value: 7, veto: None } };

    enum Fact {
        Yes(u16),
        Saves(u16, Decision),
        Told(Decision),
    }
    use Fact::{Saves, Told, Yes};

    /// The properties that these facts about one transaction with two participants violate.
    fn violated(facts: &[Fact]) -> Vec<PropertyId> {
        let (none, kind) = (EventId::NONE, EventKind::Persisted);
        let event = Event { id: none, at_us: 0, cause: none, item: none, kind, sub: 0, peer: NodeId(0), detail: 0 };
        let (mut ledger, mut violations) = (Ledger::new(3), Violations::default());
        ledger.on_record(&event, NodeId(0), Record::Started(T1), &mut violations);
        for fact in facts {
            match *fact {
                Yes(node) => ledger.on_yes(NodeId(node), 1),
                Saves(0, Commit) => ledger.on_record(&event, NodeId(0), Record::Committed(T1), &mut violations),
                Saves(node, decision) => ledger.on_record(&event, NodeId(node), Record::Decided(1, decision), &mut violations),
                Told(decision) => ledger.on_outcome(&event, 1, decision, &mut violations),
            }
        }
        [PropertyId::Atomic, PropertyId::Unanimous, PropertyId::Outcome].into_iter().filter(|id| violations.has(*id)).collect()
    }

    #[test]
    fn equal_decisions_pass() {
        assert_eq!(violated(&[Yes(1), Yes(2), Saves(0, Commit), Told(Commit), Saves(1, Commit), Saves(2, Commit)]), []);
        assert_eq!(violated(&[Yes(1), Yes(2), Told(Abort), Saves(1, Abort), Saves(2, Abort)]), []);
    }

    #[test]
    fn different_decisions_and_a_reversed_one_are_not_atomic() {
        assert_eq!(violated(&[Yes(1), Yes(2), Saves(2, Abort), Saves(0, Commit)]), [PropertyId::Atomic]);
        assert_eq!(violated(&[Yes(1), Yes(2), Saves(1, Commit), Saves(1, Abort)]), [PropertyId::Atomic]);
    }

    #[test]
    fn a_commit_needs_the_yes_of_every_participant() {
        assert_eq!(violated(&[Yes(1), Yes(1), Saves(0, Commit)]), [PropertyId::Unanimous]);
    }

    #[test]
    fn a_client_may_hear_a_false_outcome_before_or_after_the_decision() {
        assert_eq!(violated(&[Told(Commit), Saves(1, Abort)]), [PropertyId::Outcome]);
        assert_eq!(violated(&[Yes(1), Yes(2), Saves(0, Commit), Told(Abort)]), [PropertyId::Outcome]);
    }
}
