//! The coordinator collects the votes, saves a commit, and announces the decision.

use super::config::Config;
use super::decisions;
use super::message::{Decision, Message, Record, Request, Timer, Transaction};
use super::node::Node;
use super::notes::{self, note};
use super::waiting::Waiting;
use netsplit_base::{NodeId, NodeMap, OpId, WriteId, encode_fields};
use netsplit_node::{Effects, Input};
use netsplit_replicated::quorum::NodeSet;

#[derive(Clone, Debug)]
pub(crate) struct Coordinator {
    config: Config,
    /// The number of the latest transaction.
    last: u32,
    /// The latest operation of each client. A copy of a request must not start a second transaction.
    latest_ops: NodeMap<u32>,
    /// The transactions that are neither aborted nor acknowledged by all.
    open: Waiting<Open>,
}

encode_fields!(Coordinator { last, latest_ops, open; skip config });

#[derive(Clone, Debug)]
struct Open {
    transaction: Transaction,
    phase: Phase,
    /// The participants that have voted yes or, in the second phase, have acknowledged.
    answered: NodeSet,
    /// The write that messages about the transaction wait for.
    after: Option<WriteId>,
}

encode_fields!(Open { transaction, phase, answered; skip after });

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Phase {
    Voting,
    Committing,
}

encode_fields!(enum Phase { 0 => Voting, 1 => Committing });

impl Coordinator {
    pub(super) fn new(config: Config) -> Coordinator {
        Coordinator { config, last: 0, latest_ops: NodeMap::new(), open: Waiting::new(Timer::Votes, config.vote_timeout_us) }
    }

    /// The number of transactions that it still remembers.
    pub(crate) fn open_count(&self) -> usize {
        self.open.values().len()
    }

    /// Whether it still remembers a transaction.
    pub(crate) fn is_open(&self, number: u32) -> bool {
        self.open.get(number).is_some()
    }

    /// Whether a transaction's decision has left, or will never be sent unasked. A commit waits for the disk, and has surely left
    /// once a participant has acknowledged it.
    pub(crate) fn has_announced(&self, number: u32) -> bool {
        self.open.get(number).is_none_or(|open| open.phase == Phase::Committing && !open.answered.is_empty())
    }

    /// Resumes the commits that have not ended. Transactions that were still collecting votes are forgotten, and so aborted.
    pub(super) fn recover(&mut self, log: impl Iterator<Item = Record>, out: &mut Effects<Node>) {
        out.decision(&decisions::REPLAYS, []);
        let mut commits = Vec::new();
        for record in log {
            match record {
                Record::Started(transaction) => self.remember(transaction),
                Record::Committed(transaction) => commits.push(transaction),
                Record::Ended(number) => commits.retain(|transaction| transaction.number != number),
                _ => {}
            }
        }
        for transaction in commits {
            out.note(note(&notes::RECOVERS_COMMIT, [transaction.number]));
            self.announce_commit(transaction, None, out);
        }
    }

    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Message { from, message } => match message {
                Message::Begin(op, request) => self.on_begin(op, request, out),
                Message::Yes(number) => self.on_yes(from, number, out),
                Message::No(number) => self.on_no(from, number, out),
                Message::Ack(number) => self.on_ack(from, number, out),
                Message::Inquire(number) => self.on_inquire(from, number, out),
                _ => {}
            },
            Input::Timer(_) => self.open.overdue(out).into_iter().for_each(|number| self.on_timeout(number, out)),
            Input::Persisted(write) => {
                let saved = self.open.values().find(|open| open.phase == Phase::Committing && open.after == Some(write));
                saved.into_iter().for_each(|open| out.note(note(&notes::SAVES_COMMIT, [open.transaction.number])));
            }
            _ => {}
        }
    }

    fn on_begin(&mut self, op: OpId, request: Request, out: &mut Effects<Node>) {
        if self.latest_ops.get(&op.client).is_some_and(|latest| op.n <= *latest) {
            return out.note(note(&notes::IGNORES_REQUEST, [op.client.0.into()]));
        }
        let transaction = Transaction { number: self.last + 1, op, request };
        self.remember(transaction);
        out.note(note(&notes::STARTS, [transaction.number, request.key, op.client.0.into()]));
        let after = Some(out.persist(Record::Started(transaction)));
        self.config.participants().for_each(|to| out.send_after(to, Message::Prepare(transaction), after));
        self.open.insert(transaction.number, Open { transaction, phase: Phase::Voting, answered: NodeSet::new(), after }, out);
    }

    fn remember(&mut self, transaction: Transaction) {
        self.last = transaction.number;
        self.latest_ops.insert(transaction.op.client, transaction.op.n);
    }

    fn on_yes(&mut self, from: NodeId, number: u32, out: &mut Effects<Node>) {
        let Config { rules, participants, .. } = self.config;
        let Some(open) = self.open.get_mut(number).filter(|open| open.phase == Phase::Voting) else { return };
        open.answered.insert(from);
        let (transaction, votes) = (open.transaction, open.answered.len());
        let commits = rules.may_commit(votes, participants.into());
        out.decision(&decisions::TALLIES, [number.into(), votes as u64, participants.into(), commits.into()]);
        if !commits {
            return out.note(note(&notes::COUNTS_VOTE, [number, votes as u32, participants.into()]));
        }
        out.note(note(&notes::DECIDES_COMMIT, [number]));
        self.open.remove(number, out);
        let after = rules.commit_after(out.persist(Record::Committed(transaction)));
        if after.is_none() {
            out.decision(&decisions::ANNOUNCES_UNSAVED, [number.into()]);
        }
        self.announce_commit(transaction, after, out);
    }

    fn announce_commit(&mut self, transaction: Transaction, after: Option<WriteId>, out: &mut Effects<Node>) {
        self.announce(transaction, Decision::Commit, after, out);
        let open = Open { transaction, phase: Phase::Committing, answered: NodeSet::new(), after };
        self.open.insert(transaction.number, open, out);
    }

    fn on_no(&mut self, from: NodeId, number: u32, out: &mut Effects<Node>) {
        if self.open.get(number).is_some_and(|open| open.phase == Phase::Voting) {
            out.note(note(&notes::ABORTS_ON_NO, [number, from.0.into()]));
            self.abort(number, out);
        }
    }

    /// Sends Abort once and forgets the transaction. A participant that misses the message has to ask.
    fn abort(&mut self, number: u32, out: &mut Effects<Node>) {
        if let Some(open) = self.open.remove(number, out) {
            self.announce(open.transaction, Decision::Abort, open.after, out);
        }
    }

    fn announce(&self, transaction: Transaction, decision: Decision, after: Option<WriteId>, out: &mut Effects<Node>) {
        self.config.participants().for_each(|to| out.send_after(to, Message::Decision(transaction.number, decision), after));
        out.send_after(transaction.op.client, Message::Outcome(transaction, decision), after);
    }

    fn on_ack(&mut self, from: NodeId, number: u32, out: &mut Effects<Node>) {
        let Some(open) = self.open.get_mut(number).filter(|open| open.phase == Phase::Committing) else { return };
        open.answered.insert(from);
        let (acks, all) = (open.answered.len() as u64, u64::from(self.config.participants));
        let forgets = acks == all;
        out.decision(&decisions::COUNTS_ACKS, [number.into(), acks, all, forgets.into()]);
        if forgets {
            out.note(note(&notes::FORGETS, [number]));
            out.persist(Record::Ended(number));
            self.open.remove(number, out);
        }
    }

    fn on_inquire(&self, from: NodeId, number: u32, out: &mut Effects<Node>) {
        match self.open.get(number) {
            // The decision is still to come.
            Some(Open { phase: Phase::Voting, .. }) => {}
            Some(open) => out.send_after(from, Message::Decision(number, Decision::Commit), open.after),
            None => {
                out.note(note(&notes::PRESUMES_ABORT, [number, from.0.into()]));
                out.send(from, Message::Decision(number, self.config.rules.presumed()));
            }
        }
    }

    fn on_timeout(&mut self, number: u32, out: &mut Effects<Node>) {
        let Some(open) = self.open.get(number) else { return };
        let silent = || self.config.participants().filter(|participant| !open.answered.contains(*participant));
        let args = [number, silent().count() as u32];
        if open.phase == Phase::Voting {
            out.note(note(&notes::ABORTS_ON_TIMEOUT, args));
            self.abort(number, out);
        } else {
            out.note(note(&notes::RESENDS, args));
            silent().for_each(|to| out.send_after(to, Message::Decision(number, Decision::Commit), open.after));
        }
    }
}
