//! The roles of a server (paper 5.1), each with the data that only it has.

use super::compaction::Sending;
use super::entry::{Entry, Index};
use super::progress::Progress;
use super::reads::Rounds;
use super::reconfiguration::CatchUp;
use super::sessions;
use super::transfer::Transfer;
use netsplit_base::encode::per_node;
use netsplit_base::{Encode, Encoder, NodeId, encode_fields};
use netsplit_replicated::quorum::NodeSet;

/// A server's current role.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "programs match on `Leader`, so it cannot be boxed")]
pub enum Role {
    /// Answers others, and waits.
    Follower {
        /// The leader it has heard from in this term, until its election timer runs out.
        leader: Option<NodeId>,
    },
    /// Asks whether it could win an election in the next term (thesis 9.6).
    PreCandidate {
        /// The pre-votes granted, including its own.
        votes: Votes,
    },
    /// Asks for votes in its term.
    Candidate {
        /// The votes granted; its own counts once it is on disk.
        votes: Votes,
    },
    /// Replicates its log.
    Leader(Leader),
}

impl Encode for Role {
    fn encode(&self, to: &mut Encoder) {
        // This bit of the tag says that a set of more than one word follows.
        const WIDE: u8 = 16;
        let tag = |tag: u8, set: &NodeSet| if set.is_wide() { tag | WIDE } else { tag };
        match self {
            Role::Follower { leader } => to.put(&(0u8, leader)),
            Role::PreCandidate { votes } => to.put(&(tag(1, &votes.granted), votes)),
            Role::Candidate { votes } => to.put(&(tag(2, &votes.granted), votes)),
            Role::Leader(leader) => to.put(&(tag(3, &leader.heard), leader)),
        }
    }
}

impl Role {
    /// The role's name.
    pub fn name(&self) -> &'static str {
        match self {
            Role::Follower { .. } => "follower",
            Role::PreCandidate { .. } => "pre-candidate",
            Role::Candidate { .. } => "candidate",
            Role::Leader(_) => "leader",
        }
    }
}

/// The votes of one election.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Votes {
    /// The servers that granted their vote.
    pub granted: NodeSet,
    /// The candidate's tally: the size of the set, unless a mutant counts differently.
    pub counted: u32,
}

encode_fields!(Votes { granted, counted });

/// What only a leader has (paper figure 2, "volatile state on leaders").
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leader {
    /// One for each node up to the greatest server, by id. The leader's own is not used.
    pub(super) progress: Vec<Progress>,
    /// For each node, the greatest index that it was asked to match before it had acknowledged it. A rejection up to there may be
    /// older than the acknowledgment. It only selects a note, and is no part of the protocol's state.
    pub(super) asked_early: Vec<Index>,
    /// At least this many more followers must pass the commit index before it can advance. It spares a large cluster a count of
    /// all copies at every acknowledgment, and is no part of the protocol's state.
    pub(super) acks_missing: usize,
    /// Whom it has heard from since it last checked its quorum, itself included.
    pub(super) heard: NodeSet,
    /// For each client with requests in the log, the greatest number there; sorted by client.
    pub(super) proposed: Vec<(NodeId, u32)>,
    /// The servers that get its log: the other members, and for a short while those that it has removed.
    pub(super) followers: NodeSet,
    /// Index of the first entry of its term.
    pub(super) first_index: Index,
    /// The commands that wait for its disk, to be appended together.
    pub(super) batch: Vec<Entry>,
    /// The snapshots on their way to followers.
    pub(super) snapshots: Vec<Sending>,
    /// The present round of the servers that are joining.
    pub(super) catch_up: Option<CatchUp>,
    /// The number of rounds since the latest configuration that took those servers too long.
    pub(super) slow_rounds: u8,
    /// Heartbeats since the latest configuration was committed, up to an election timeout's worth.
    pub(super) heartbeats_since_change: u64,
    /// The leadership transfer in progress.
    pub(super) transfer: Option<Transfer>,
    /// Whether it has begun a transfer in this term, even one that it gave up.
    pub(super) has_transferred: bool,
    /// Its rounds of heartbeats for reads.
    pub(super) rounds: Rounds,
}

// `proposed` and `first_index` can be derived from the log, the batch and the sessions.
encode_fields!(Leader {
    progress => per_node(progress),
    catch_up => catch_up.map(|round| (round.end, round.deadline_us.saturating_sub(rounds.heartbeat_us))),
    heard, followers, batch, snapshots, slow_rounds, heartbeats_since_change, transfer, has_transferred, rounds;
    skip asked_early, acks_missing, proposed, first_index
});

impl Leader {
    pub(super) fn new(id: NodeId, servers: &NodeSet, followers: NodeSet, last_index: Index) -> Leader {
        let nodes = servers.iter().last().map_or(0, |last| last.index() + 1);
        Leader {
            progress: vec![Progress::new(last_index); nodes],
            asked_early: vec![0; nodes],
            acks_missing: 0,
            heard: NodeSet::from_iter([id]),
            proposed: Vec::new(),
            followers,
            first_index: last_index + 1,
            batch: Vec::new(),
            snapshots: Vec::new(),
            catch_up: None,
            slow_rounds: 0,
            heartbeats_since_change: 0,
            transfer: None,
            has_transferred: false,
            rounds: Rounds::default(),
        }
    }

    /// The greatest request number of `client` that is in the log, if any does.
    pub(super) fn proposed(&self, client: NodeId) -> Option<u32> {
        sessions::position(&self.proposed, client).ok().map(|at| self.proposed[at].1)
    }

    /// A request of `client` is in the log.
    pub(super) fn note_proposed(&mut self, client: NodeId, seq: u32) {
        match sessions::position(&self.proposed, client) {
            Ok(at) => self.proposed[at].1 = self.proposed[at].1.max(seq),
            Err(at) => self.proposed.insert(at, (client, seq)),
        }
    }
}
