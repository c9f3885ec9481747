//! A participant votes, and after a yes vote holds its lock until it learns the decision.

use super::config::{COORDINATOR, Config};
use super::decisions;
use super::message::{Decision, Message, Record, Timer, Transaction};
use super::node::Node;
use super::notes::{self, note};
use super::rules::InDoubt;
use super::waiting::Waiting;
use netsplit_base::{Chunked, NodeId, WriteId, encode_fields};
use netsplit_node::{Effects, Input};
use std::collections::BTreeMap;

#[derive(Clone, Debug)]
pub(crate) struct Participant {
    id: NodeId,
    config: Config,
    /// The committed values by key.
    values: BTreeMap<u32, u64>,
    /// The transactions in doubt. Each holds the lock of its key.
    prepared: Waiting<Transaction>,
    /// The decisions by transaction. They answer peers, and keep a late Prepare from getting a second vote.
    decisions: Chunked<Option<Decision>>,
    /// The latest write, which replies wait for.
    written: Option<WriteId>,
}

encode_fields!(Participant { values, prepared, decisions; skip id, config, written });

impl Participant {
    pub(super) fn new(id: NodeId, config: Config) -> Participant {
        let prepared = Waiting::new(Timer::Doubt, config.doubt_timeout_us);
        Participant { id, config, values: BTreeMap::new(), prepared, decisions: Chunked::new(), written: None }
    }

    pub(crate) fn values(&self) -> &BTreeMap<u32, u64> {
        &self.values
    }

    /// The transactions that hold a lock, oldest first.
    pub(crate) fn in_doubt(&self) -> impl ExactSizeIterator<Item = &Transaction> {
        self.prepared.values()
    }

    /// Replays the log. A yes vote without a decision takes its lock again.
    pub(super) fn recover(&mut self, log: impl Iterator<Item = Record>, out: &mut Effects<Node>) {
        out.decision(&decisions::REPLAYS, []);
        log.for_each(|record| self.apply(record, out));
        self.in_doubt().for_each(|held| out.note(note(&notes::LOCKS_AGAIN, [held.number, held.request.key])));
    }

    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Message { from, message } => match message {
                Message::Prepare(transaction) => self.on_prepare(transaction, out),
                Message::Decision(number, decision) => self.on_decision(from, number, decision, out),
                Message::Inquire(number) => self.on_inquire(from, number, out),
                Message::InDoubt(number) if self.prepared.get(number).is_some() => {
                    out.note(note(&notes::STAYS_IN_DOUBT, [number, from.0.into()]));
                }
                _ => {}
            },
            Input::Timer(_) => self.prepared.overdue(out).into_iter().for_each(|number| self.on_timeout(number, out)),
            _ => {}
        }
    }

    fn on_prepare(&mut self, transaction: Transaction, out: &mut Effects<Node>) {
        let (Transaction { number, request, .. }, rules) = (transaction, self.config.rules);
        match self.decision(number) {
            Some(Decision::Abort) => return out.send_after(COORDINATOR, Message::No(number), self.written),
            Some(Decision::Commit) => return,
            None if self.prepared.get(number).is_some() => return,
            None => {}
        }
        let holder = self.in_doubt().find(|held| held.request.key == request.key).map(|held| held.number);
        let can_write = request.veto != Some(self.id);
        let votes_yes = rules.votes_yes(can_write, holder.is_some());
        if votes_yes {
            out.note(note(&notes::VOTES_YES, [number, request.key]));
            let prepared = self.save(Record::Prepared(transaction), out);
            let after = rules.vote_after(prepared);
            if after.is_none() {
                out.decision(&decisions::VOTES_UNSAVED, [number.into()]);
            }
            out.send_after(COORDINATOR, Message::Yes(number), after);
        } else {
            out.note(match holder {
                Some(holder) => note(&notes::FINDS_LOCK, [number, request.key, holder]),
                None => note(&notes::VOTES_NO, [number]),
            });
            let refused = self.save(Record::Refused(number), out);
            out.send_after(COORDINATOR, Message::No(number), Some(refused));
        }
        if can_write {
            out.decision(
                &decisions::CHECKS_LOCK,
                [number.into(), request.key.into(), holder.is_some().into(), (!votes_yes).into()],
            );
        }
    }

    fn on_decision(&mut self, from: NodeId, number: u32, decision: Decision, out: &mut Effects<Node>) {
        if let Some(held) = self.prepared.get(number) {
            let kind = if decision == Decision::Commit { &notes::COMMITS } else { &notes::ABORTS };
            out.note(note(kind, [number, held.request.key, from.0.into()]));
            self.save(Record::Decided(number, decision), out);
        } else if self.decision(number).is_none() {
            // Without a prepared write there is nothing to commit.
            if decision == Decision::Commit {
                out.note(note(&notes::CANNOT_COMMIT, [number]));
            }
            self.save(Record::Decided(number, Decision::Abort), out);
        }
        if decision == Decision::Commit && from == COORDINATOR {
            out.send_after(COORDINATOR, Message::Ack(number), self.written);
        }
    }

    fn on_inquire(&mut self, peer: NodeId, number: u32, out: &mut Effects<Node>) {
        if self.prepared.get(number).is_none() && self.decision(number).is_none() {
            out.note(note(&notes::ABORTS_UNVOTED, [number, peer.0.into()]));
            self.save(Record::Decided(number, self.config.rules.without_vote()), out);
        } else {
            out.decision(&decisions::ANSWERS_PEER, [number.into(), peer.0.into(), self.decision(number).is_some().into()]);
        }
        let answer = self.decision(number).map_or(Message::InDoubt(number), |decision| Message::Decision(number, decision));
        out.send_after(peer, answer, self.written);
    }

    fn on_timeout(&mut self, number: u32, out: &mut Effects<Node>) {
        match self.config.rules.after_timeout() {
            InDoubt::Ask if self.config.asks_peers => {
                out.note(note(&notes::ASKS_PEERS, [number]));
                self.config.servers().filter(|to| *to != self.id).for_each(|to| out.send(to, Message::Inquire(number)));
            }
            InDoubt::Ask => {
                out.note(note(&notes::ASKS, [number]));
                out.send(COORDINATOR, Message::Inquire(number));
            }
            InDoubt::Abort => {
                out.note(note(&notes::ABORTS_ALONE, [number]));
                self.save(Record::Decided(number, Decision::Abort), out);
            }
            InDoubt::Wait => {
                out.note(note(&notes::ONLY_WAITS, [number]));
                out.cancel_timer(Timer::Doubt);
            }
        }
    }

    fn decision(&self, number: u32) -> Option<Decision> {
        *self.decisions.get(number as usize)?
    }

    fn save(&mut self, record: Record, out: &mut Effects<Node>) -> WriteId {
        self.apply(record, out);
        *self.written.insert(out.persist(record))
    }

    fn apply(&mut self, record: Record, out: &mut Effects<Node>) {
        let (number, decision) = match record {
            Record::Prepared(transaction) => return self.prepared.insert(transaction.number, transaction, out),
            Record::Refused(number) => (number, Decision::Abort),
            Record::Decided(number, decision) => (number, decision),
            _ => return,
        };
        if let (Some(Transaction { request, .. }), Decision::Commit) = (self.prepared.remove(number, out), decision) {
            self.values.insert(request.key, request.value);
        }
        (self.decisions.len()..=number as usize).for_each(|_| self.decisions.push(None));
        if let Some(slot) = self.decisions.get_mut(number as usize) {
            *slot = Some(decision);
        }
    }
}
