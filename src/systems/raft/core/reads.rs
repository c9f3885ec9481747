//! Reads that bypass the log (thesis 6.4): ReadIndex on leaders and followers, and leases.
//!
//! The leader notes a *read index* and confirms that it still leads, by a round of heartbeats or by its lease. The server that
//! the client asked then answers once it has applied that index. Reads that arrive during one round share the next.

use super::config::Reads;
use super::entry::{Index, Term};
use super::message::Message;
use super::node::Node;
use super::role::Role;
use super::server::Server;
use super::{notes, quorum};
use netsplit_base::encode::{list, per_node};
use netsplit_base::{NodeId, Note, encode_fields};
use netsplit_node::Effects;
use netsplit_replicated::machine::Op;
use std::collections::VecDeque;

/// A read at the server that its client asked. A client has at most one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Read {
    client: NodeId,
    seq: u32,
    op: Op,
    /// The read index, once the leader has confirmed it.
    index: Option<Index>,
    /// The term whose leader was asked for that index.
    term: Term,
    /// The time from which only a leader keeps the read, by the monotonic clock.
    pub(super) deadline_us: u64,
}

// The server encodes the deadline, relative to one of its timers.
encode_fields!(Read { client, seq, op, index, term; skip deadline_us });

/// A read that a server has not answered yet, as views show it.
pub(crate) struct WaitingRead {
    /// The read index, if this server knows it.
    pub(crate) index: Option<Index>,
    /// Whether the leader has confirmed that index, so that the read waits only for entries to be applied.
    pub(crate) is_confirmed: bool,
}

/// A read index that waits for a round of heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Unconfirmed {
    /// The server that the client asked.
    server: NodeId,
    client: NodeId,
    seq: u32,
    index: Index,
    /// The first round that starts after the read arrived.
    round: u64,
}

encode_fields!(Unconfirmed { server, client, seq, index, round });

/// A leader's rounds of heartbeats for reads, numbered from 1 in each term.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Rounds {
    latest: u64,
    /// The latest round that each server has answered, by id. Empty before the first round.
    answered: Vec<u64>,
    /// The rounds that can still give a lease, each with its start by the monotonic clock, oldest first.
    starts: VecDeque<(u64, u64)>,
    /// When the heartbeat timer was last set, by the same clock.
    pub(super) heartbeat_us: u64,
    waiting: Vec<Unconfirmed>,
}

// The time since the last heartbeat is part of the world's state.
encode_fields!(Rounds {
    latest, answered => per_node(answered), waiting,
    starts => list(starts.iter().map(|(round, start_us)| (round, start_us.wrapping_sub(*heartbeat_us))));
    skip heartbeat_us
});

/// The server that the client asked.
impl Server {
    /// Whether this server answers an operation without the log.
    pub(super) fn serves_read(&self, op: &Op) -> bool {
        let follows = || self.config.follower_reads && self.leader().is_some() && self.membership().is_member(self.id);
        self.config.reads != Reads::Log && op.is_read() && self.config.rules.needs_log(op) && (self.is_leader() || follows())
    }

    /// The reads that clients have asked of this server, and that can still be answered without a retry.
    pub(crate) fn waiting_reads(&self) -> impl Iterator<Item = WaitingRead> {
        let unconfirmed = self.leading().map_or(&[][..], |leader| &leader.rounds.waiting);
        self.reads.iter().filter_map(move |read| {
            let noted = unconfirmed.iter().find(|it| (it.server, it.client, it.seq) == (self.id, read.client, read.seq));
            let index = read.index.or(noted.map(|noted| noted.index));
            let has_asked = !self.is_leader() && self.config.follower_reads && self.leader().is_some();
            (index.is_some() || has_asked).then_some(WaitingRead { index, is_confirmed: read.index.is_some() })
        })
    }

    pub(super) fn read_request(&mut self, client: NodeId, seq: u32, op: Op, out: &mut Effects<Node>) {
        // By then the client has asked another server.
        let deadline_us = self.now_us.saturating_add(self.config.election_timeout_us_max.max(self.config.client_retry_us));
        let read = Read { client, seq, op, index: None, term: self.hard.term, deadline_us };
        match self.reads.iter_mut().find(|read| read.client == client) {
            Some(known) if known.seq > seq => {
                return out.note(Note::new(&notes::IGNORES_OLD_REQUEST, [client.0.into(), seq.into()]));
            }
            Some(known) => *known = read,
            None => self.reads.push(read),
        }
        match self.leader() {
            Some(leader) if leader != self.id => {
                out.note(Note::new(&notes::ASKS_READ_INDEX, [leader.0.into(), client.0.into()]));
                out.send(leader, Message::ReadIndex { client, seq });
            }
            _ => self.read_index_request(self.id, client, seq, out),
        }
    }

    /// Takes a confirmed read index. Even a late one is valid, since it was noted after the client began this read.
    pub(super) fn read_index_response(&mut self, client: NodeId, seq: u32, index: Index, out: &mut Effects<Node>) {
        let Some(read) = self.reads.iter_mut().find(|read| (read.client, read.seq) == (client, seq)) else { return };
        read.index = Some(index);
        if index > self.last_applied {
            out.note(Note::new(&notes::READ_WAITS, [client.0.into(), index, self.last_applied]));
        }
        self.answer_reads(out);
    }

    /// Drops the reads that are overdue or wait for an earlier leader, since nothing repeats a lost ReadIndex. A server without a
    /// leader and without a vote drops all: no later input may come.
    pub(super) fn drop_stale_reads(&mut self, out: &mut Effects<Node>) {
        let (leads, has_leader, term, now_us) = (self.is_leader(), self.leader().is_some(), self.hard.term, self.now_us);
        let is_idle = !has_leader && !self.may_campaign();
        let is_orphaned = |read: &Read| has_leader && read.index.is_none() && read.term != term;
        for read in self.reads.extract_if(.., |read| is_idle || is_orphaned(read) || (!leads && now_us >= read.deadline_us)) {
            out.note(Note::new(&notes::DROPS_READ, [read.client.0.into()]));
        }
    }

    /// Answers the reads whose index is applied.
    pub(super) fn answer_reads(&mut self, out: &mut Effects<Node>) {
        let applied = self.last_applied;
        for Read { client, seq, op, .. } in self.reads.extract_if(.., |read| read.index.is_some_and(|index| index <= applied)) {
            let Some(answer) = self.machine.apply(applied, &op) else { continue };
            out.note(Note::new(&notes::ANSWERS_READ, [client.0.into(), op.key().map_or(0, |key| key.0.into()), applied]));
            out.send(client, Message::ClientAnswer { seq, answer });
        }
    }
}

/// The leader.
impl Server {
    /// The time at which this leader's lease ends, by its monotonic clock. It may have passed.
    pub(crate) fn lease_end_us(&self) -> Option<u64> {
        let leader = self.leading().filter(|leader| self.config.rules.trusts_lease(leader.has_transferred))?;
        let confirmed = self.confirmed_round();
        let (_, start_us) = leader.rounds.starts.iter().find(|(round, _)| *round == confirmed)?;
        Some(start_us.saturating_add(self.config.lease_us()))
    }

    pub(super) fn read_index_request(&mut self, server: NodeId, client: NodeId, seq: u32, out: &mut Effects<Node>) {
        let lease_left_us = self.lease_end_us().map_or(0, |end_us| end_us.saturating_sub(self.now_us));
        let Role::Leader(leader) = &mut self.role else {
            return out.note(Note::new(&notes::IGNORES_READ_INDEX, [server.0.into()]));
        };
        let index = self.config.rules.read_index(self.commit_index, leader.first_index);
        let read = Unconfirmed { server, client, seq, index, round: leader.rounds.latest + 1 };
        if lease_left_us > 0 {
            out.note(Note::new(&notes::READS_BY_LEASE, [client.0.into(), index, lease_left_us]));
            return self.release(read, out);
        }
        out.note(Note::new(&notes::NOTES_READ_INDEX, [client.0.into(), index]));
        leader.rounds.waiting.retain(|other| (other.server, other.client) != (server, client) || other.seq > seq);
        leader.rounds.waiting.push(read);
        self.continue_reads(out);
    }

    /// Starts a round with each heartbeat if a lease needs renewing, or if a read still waits and its round may be lost.
    pub(super) fn read_heartbeat(&mut self, out: &mut Effects<Node>) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader.rounds.heartbeat_us = self.now_us;
        if self.config.reads == Reads::Lease || !leader.rounds.waiting.is_empty() {
            self.start_round(out);
            self.continue_reads(out);
        }
    }

    fn start_round(&mut self, out: &mut Effects<Node>) {
        let Role::Leader(leader) = &mut self.role else { return };
        let rounds = &mut leader.rounds;
        rounds.latest += 1;
        rounds.answered.resize(leader.progress.len(), 0);
        rounds.answered[self.id.index()] = rounds.latest;
        if self.config.reads == Reads::Lease {
            // The lease counts from the sending, which is before any follower's promise begins (thesis 6.4.1).
            rounds.starts.retain(|(_, start_us)| start_us.saturating_add(self.config.lease_us()) > self.now_us);
            rounds.starts.push_back((rounds.latest, self.now_us));
        }
        let message = Message::ReadHeartbeat { term: self.hard.term, round: rounds.latest };
        self.membership().all_voters().without(self.id).iter().for_each(|voter| out.send(voter, message.clone()));
    }

    pub(super) fn read_heartbeat_response(&mut self, from: NodeId, term: Term, round: u64, out: &mut Effects<Node>) {
        // Rounds are numbered anew in each term.
        if self.is_answer_to_this_leader(from, term, out)
            && term == self.hard.term
            && let Role::Leader(leader) = &mut self.role
            && let Some(answered) = leader.rounds.answered.get_mut(from.index())
        {
            *answered = round.min(leader.rounds.latest).max(*answered);
            self.continue_reads(out);
        }
    }

    /// The latest round that a quorum has answered.
    fn confirmed_round(&self) -> u64 {
        let answered = self.leading().map_or(&[][..], |leader| &leader.rounds.answered);
        quorum::reached(self.config.rules, self.membership(), self.id, |node| answered.get(node.index()).copied().unwrap_or(0))
    }

    /// Releases the reads whose round is confirmed, and starts a round for the others unless one is under way.
    fn continue_reads(&mut self, out: &mut Effects<Node>) {
        let confirmed = self.confirmed_round();
        let Role::Leader(leader) = &mut self.role else { return };
        let released: Vec<Unconfirmed> = leader.rounds.waiting.extract_if(.., |read| read.round <= confirmed).collect();
        let needs_round = !leader.rounds.waiting.is_empty() && confirmed == leader.rounds.latest;
        if !released.is_empty() {
            out.note(Note::new(&notes::CONFIRMS_LEADERSHIP, [released.len() as u64]));
        }
        released.into_iter().for_each(|read| self.release(read, out));
        if needs_round {
            self.start_round(out);
            // The only voter confirms a round by itself.
            self.continue_reads(out);
        }
    }

    fn release(&mut self, Unconfirmed { server, client, seq, index, .. }: Unconfirmed, out: &mut Effects<Node>) {
        match server == self.id {
            true => self.read_index_response(client, seq, index, out),
            false => out.send(server, Message::ReadIndexResponse { client, seq, index }),
        }
    }
}

/// The voters.
impl Server {
    pub(super) fn read_heartbeat_request(&mut self, from: NodeId, term: Term, round: u64, out: &mut Effects<Node>) {
        // A leader of an earlier term learns the present one from the response.
        if self.follows(from, term, out) || term < self.hard.term {
            let round = if term == self.hard.term { round } else { 0 };
            let after = self.after_writes(0, out);
            out.send_after(from, Message::ReadHeartbeatResponse { term: self.hard.term, round }, after);
        }
    }

    /// Whether a leader's lease may still rest on this server's last response. A restarted server cannot know, so its start
    /// counts as one.
    pub(super) fn is_bound_by_lease(&self) -> bool {
        self.config.reads == Reads::Lease && self.now_us.saturating_sub(self.promised_us) < self.config.election_timeout_us_min
    }
}
