//! A server of Multi-Paxos: proposer, acceptor and learner in one, with a key-value store (Lamport 2001, section 3).
//!
//! It runs phase 1 once for all slots ([`election`]), and then phase 2 for each command ([`replication`]). Followers learn from
//! commit notices or fetch what they lack ([`learning`]), and all execute the chosen slots in order ([`execution`]).
//!
//! Only the acceptor has state on disk. A restarted server learns the chosen values again.

mod election;
mod execution;
mod learning;
mod replication;

use super::acceptor::Acceptor;
use super::config::Config;
use super::message::{Message, Timer};
use super::node::Node;
use super::output::Output;
use super::value::{Ballot, Proposal, SlotNumber, Slots};
use netsplit_base::encode::list;
use netsplit_base::{NodeId, NodeMap, WriteId, encode_fields};
use netsplit_node::Input;
use netsplit_raft::core::{self as raft, Sessions};
use netsplit_replicated::kv::Store;
use netsplit_replicated::quorum::NodeSet;
use std::collections::VecDeque;
use std::sync::Arc;

/// A server.
#[derive(Clone, Debug)]
pub(crate) struct Server {
    id: NodeId,
    config: Arc<Config>,
    pub(crate) acceptor: Acceptor,
    pub(crate) role: Role,
    /// The highest ballot that it has seen. For a candidate or a leader, that is its own.
    pub(crate) ballot: Ballot,
    /// The values that it knows to be chosen.
    pub(crate) chosen: Slots,
    /// The end of the prefix of slots that are chosen and executed.
    pub(crate) executed: SlotNumber,
    pub(crate) store: Store,
    sessions: Sessions,
    /// The replies of its own acceptor, which count once their write is on disk.
    own_replies: VecDeque<(WriteId, Message)>,
    /// The first slot whose proposal it has seen without being a voter.
    sat_out: Option<SlotNumber>,
}

encode_fields!(Server {
    acceptor, role, ballot, chosen, executed, store, sessions,
    own_replies => list(own_replies.iter().map(|(_, reply)| reply)), sat_out;
    skip id, config
});

/// A server's part in the election.
#[derive(Clone, Debug)]
pub(crate) enum Role {
    Follower {
        leader: Option<NodeId>,
        /// Whether it has sent a Fetch since the last heartbeat, and has no reply yet.
        is_fetching: bool,
    },
    Candidate {
        promises: NodeSet,
        /// The deciding vote of each slot, counted from the first one that is not executed.
        reported: Slots,
    },
    Leader(Leader),
}

encode_fields!(enum Role { 0 => Follower { leader, is_fetching }, 1 => Candidate { promises, reported }, 2 => Leader(leader) });

impl Role {
    const LEADERLESS: Role = Role::Follower { leader: None, is_fetching: false };
}

/// The state that only a leader has.
#[derive(Clone, Debug)]
pub(crate) struct Leader {
    next_slot: SlotNumber,
    /// The proposals that are not chosen yet, by slot, each with its voters.
    pub(crate) open: VecDeque<(Proposal, NodeSet)>,
    /// The number of heartbeats since the first open proposal was sent or became the first.
    heartbeats_waited: u64,
    /// The number of each client's latest request that this leader has proposed.
    proposed: NodeMap<u32>,
}

encode_fields!(Leader { next_slot, open, heartbeats_waited, proposed });

impl Server {
    pub(super) fn new(id: NodeId, config: Arc<Config>) -> Server {
        Server {
            id,
            acceptor: Acceptor::new(config.clone()),
            config,
            role: Role::LEADERLESS,
            ballot: 0,
            chosen: Slots::default(),
            executed: 0,
            store: Store::default(),
            sessions: Sessions::default(),
            own_replies: VecDeque::new(),
            sat_out: None,
        }
    }

    /// The server that it believes is the leader, which may be itself.
    pub(crate) fn leader(&self) -> Option<NodeId> {
        match self.role {
            Role::Follower { leader, .. } => leader,
            Role::Candidate { .. } => None,
            Role::Leader(_) => Some(self.id),
        }
    }

    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Output<'_>) {
        match input {
            Input::Started { disk } => {
                self.acceptor.recover(disk, out);
                self.ballot = self.acceptor.promised;
                self.reset_election_timer(out);
            }
            Input::Message { from, message } => self.on_message(from, message, out),
            Input::Timer(Timer::Election) => self.on_election_timeout(out),
            Input::Timer(Timer::Heartbeat) => self.on_heartbeat_timer(out),
            Input::Persisted(write) => {
                self.acceptor.on_persisted(write);
                while let Some((_, reply)) = self.own_replies.pop_front_if(|(after, _)| *after <= write) {
                    self.on_message(self.id, reply, out);
                }
            }
            _ => {}
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, out: &mut Output<'_>) {
        match message {
            Message::Prepare { ballot, .. } => {
                self.see_ballot(from, ballot, out);
                self.ask_acceptor(from, &message, out);
            }
            Message::Accept { ballot, ref proposals, chosen_up_to } => {
                self.ask_acceptor(from, &message, out);
                if !self.acceptor.is_voter {
                    self.sat_out = self.sat_out.or(proposals.first().map(|proposal| proposal.slot));
                }
                if self.follow(from, ballot, out) {
                    self.on_commit_notice(from, ballot, chosen_up_to, out);
                }
            }
            Message::Heartbeat { ballot, chosen_up_to } => self.on_heartbeat(from, ballot, chosen_up_to, out),
            Message::Promise { ballot, votes } => self.on_promise(from, ballot, &votes, out),
            Message::Accepted { ballot, proposals } => self.on_accepted(from, ballot, &proposals, out),
            Message::Reject { higher, .. } => self.see_ballot(from, higher, out),
            Message::Fetch { first } => self.on_fetch(from, first, out),
            Message::Chosen { first, votes } => self.on_chosen(from, first, &votes, out),
            Message::Client(raft::Message::ClientRequest { seq, op }) => self.on_request(from, seq, op, out),
            Message::Client(_) => {}
        }
    }

    /// Passes a Prepare or an Accept to the acceptor, and its reply to the sender, which may be this server.
    fn ask_acceptor(&mut self, from: NodeId, message: &Message, out: &mut Output<'_>) {
        let Some(reply) = self.acceptor.reply_to(from, message, out) else { return };
        match self.acceptor.write_before(&reply) {
            write if from != self.id => out.send_after(from, reply, write),
            Some(write) => self.own_replies.push_back((write, reply)),
            None => self.on_message(from, reply, out),
        }
    }

    fn peers(&self) -> impl Iterator<Item = NodeId> + use<> {
        let id = self.id;
        self.config.acceptor_ids().filter(move |peer| *peer != id)
    }
}
