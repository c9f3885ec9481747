//! What the picture shows, without words or positions.

use crate::core::message::Accepted;
use netsplit_base::{EventId, NodeId};

/// The locks of a run at the cursor.
pub(super) struct Facts {
    pub(super) is_raft: bool,
    /// The number of clients that may hold a lock at once.
    pub(super) permits: u32,
    /// The full length of a lease.
    pub(super) ttl_us: u64,
    /// The locks that the run has used lately, in ascending order.
    pub(super) keys: Vec<u32>,
    /// By number.
    pub(super) nodes: Vec<Node>,
    pub(super) clients: Vec<Client>,
    pub(super) storage: NodeId,
    pub(super) values: Vec<StoredValue>,
    pub(super) writes_in_flight: Vec<(EventId, Accepted)>,
    /// The sender and the receiver of each message in flight.
    pub(super) busy_links: Vec<(NodeId, NodeId)>,
    /// The messages whose pills would only pile up.
    pub(super) wordless: Vec<EventId>,
    pub(super) incident: Option<Incident>,
}

/// A Redlock node or a Raft server.
pub(super) struct Node {
    pub(super) id: NodeId,
    pub(super) duty: Duty,
    /// 0 in Redlock.
    pub(super) term: u64,
    /// Whether it runs and takes part in decisions.
    pub(super) votes: bool,
    /// Whether it connects the sides of a partition.
    pub(super) is_bridge: bool,
    /// Those of one lock are in the order of its queue.
    pub(super) entries: Vec<Entry>,
    /// The locks that are in their lock delay.
    pub(super) delayed: Vec<u32>,
}

/// A node's part in granting locks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Duty {
    Down,
    /// A Redlock node that votes.
    Independent,
    /// A Redlock node that has lost its keys.
    Abstaining,
    Leader,
    /// A follower or a candidate.
    Follower,
}

/// A key at a Redlock node, or an entry in a Raft server's queue.
pub(super) struct Entry {
    pub(super) key: u32,
    pub(super) client: NodeId,
    /// False while it waits in the queue.
    pub(super) is_granted: bool,
    /// Whether its client holds the lock through this grant.
    pub(super) is_relied_on: bool,
    /// In true time; `None` if this node does not measure the lease.
    pub(super) left_us: Option<u64>,
}

pub(super) struct Client {
    pub(super) id: NodeId,
    pub(super) is_down: bool,
    /// Whether it lacks a lock on a side of a partition that has too few nodes to grant one.
    pub(super) is_locked_out: bool,
    /// Whether a partition parts it from the storage.
    pub(super) lacks_storage: bool,
    /// On Raft, the server that it believes is the leader.
    pub(super) server: Option<NodeId>,
    /// The most important one comes first.
    pub(super) claims: Vec<Claim>,
    /// Its latest write on which the storage has decided, and whether the storage accepted it.
    pub(super) last_write: Option<(Accepted, bool)>,
    /// If it has crashed as a Redlock holder, the time that its keys had left then.
    pub(super) left_at_crash_us: Option<u64>,
}

/// A client's interest in one lock.
pub(super) struct Claim {
    pub(super) key: u32,
    pub(super) stage: Stage,
    /// The fencing token of a lock that was granted with one.
    pub(super) token: Option<u64>,
    pub(super) support: Support,
}

/// How far a claim has come, in the order of importance.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Stage {
    Holds,
    Shares,
    /// The lease is over, and the client has yet to notice.
    Expired,
    /// Under a broken rule, a job outlasts its lease.
    WorksOn,
    GetsToken,
    Asks,
    Waits,
    BacksOff,
    Releases,
}

/// What the lock nodes have for a claim.
#[derive(Clone, Copy)]
pub(super) enum Support {
    /// The number of grants that a Redlock client has counted while it asks.
    Grants(usize),
    /// The number of Redlock nodes with its key.
    Keys(usize),
    /// The same for a holder that got a majority and has lost it.
    Remains(usize),
    /// Its place in the newest queue, from 1.
    Place(usize),
    NotQueued,
}

pub(super) struct StoredValue {
    pub(super) write: Accepted,
    /// 0 without fencing.
    pub(super) highest_token: u64,
}

/// The subject of the callout.
pub(super) enum Incident {
    TooManyHolders {
        key: u32,
        holders: Vec<NodeId>,
    },
    /// The write of an earlier holder has replaced that of a later one.
    Overwritten {
        stale: Accepted,
        lost: Accepted,
    },
    Rejected(Accepted),
    ExpiredInPause {
        key: u32,
        client: NodeId,
    },
    /// A holder's keys have vanished early from so many nodes that another client can get a majority.
    LostMajority {
        key: u32,
        client: NodeId,
    },
}

impl Facts {
    pub(super) fn node(&self, id: NodeId) -> Option<&Node> {
        self.nodes.get(id.index())
    }

    pub(super) fn client(&self, id: NodeId) -> Option<&Client> {
        self.clients.iter().find(|client| client.id == id)
    }

    pub(super) fn value(&self, key: u32) -> Option<&StoredValue> {
        self.values.iter().find(|value| value.write.key == key)
    }

    /// Whether a client holds a lock that has too many holders.
    pub(super) fn is_in_conflict(&self, client: NodeId) -> bool {
        self.client(client).is_some_and(|client| client.claims.iter().any(|claim| self.is_conflicting(claim)))
    }

    pub(super) fn is_conflicting(&self, claim: &Claim) -> bool {
        claim.is_held() && self.too_many_holders(claim.key).is_some()
    }

    /// Each lease counts, as in the check, even if one client has two.
    pub(super) fn too_many_holders(&self, key: u32) -> Option<Incident> {
        let mut holders = Vec::new();
        let mut is_exclusive = false;
        for client in &self.clients {
            for claim in client.claims.iter().filter(|claim| claim.key == key && claim.is_held()) {
                holders.push(client.id);
                is_exclusive |= claim.stage == Stage::Holds;
            }
        }
        (is_exclusive && holders.len() > self.permits as usize).then_some(Incident::TooManyHolders { key, holders })
    }

    pub(super) fn voters_reached_from(&self, side: &[NodeId]) -> usize {
        self.nodes.iter().filter(|node| node.votes && (node.is_bridge || side.contains(&node.id))).count()
    }
}

impl Node {
    /// Whether it grants locks, instead of copying a leader's grants.
    pub(super) fn decides(&self) -> bool {
        matches!(self.duty, Duty::Independent | Duty::Leader)
    }

    pub(super) fn leads(&self, other: &Node) -> bool {
        self.duty == Duty::Leader && other.duty == Duty::Follower && self.term == other.term
    }
}

impl Client {
    pub(super) fn wants(&self, key: u32) -> bool {
        self.claims.iter().any(|claim| claim.key == key)
    }
}

impl Claim {
    pub(super) fn is_unanswered(&self) -> bool {
        matches!(self.stage, Stage::Asks | Stage::Waits | Stage::BacksOff)
    }

    pub(super) fn is_held(&self) -> bool {
        matches!(self.stage, Stage::Holds | Stage::Shares)
    }
}

impl Incident {
    pub(super) fn key(&self) -> u32 {
        match self {
            Incident::TooManyHolders { key, .. } | Incident::ExpiredInPause { key, .. } | Incident::LostMajority { key, .. } => {
                *key
            }
            Incident::Overwritten { stale: write, .. } | Incident::Rejected(write) => write.key,
        }
    }
}
