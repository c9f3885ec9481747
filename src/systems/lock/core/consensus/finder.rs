//! Leader discovery: a client keeps using one server until that server redirects it or times out.

use netsplit_base::{NodeId, encode_fields};

/// A client's current guess at the leader.
#[derive(Clone, Debug)]
pub struct LeaderFinder {
    nodes: u16,
    leader: NodeId,
    /// Redirects followed since it last turned to a server by itself: a circle of servers that name each other ends after one round.
    hops: u16,
}

encode_fields!(LeaderFinder { leader, hops; skip nodes });

impl LeaderFinder {
    /// Clients begin at different servers, so that none is special.
    pub fn new(client: NodeId, nodes: u16) -> LeaderFinder {
        LeaderFinder { nodes, leader: NodeId(client.0 % nodes.max(1)), hops: 0 }
    }

    /// The server that it believes is the leader.
    pub fn leader(&self) -> NodeId {
        self.leader
    }

    /// This server has answered as a leader does.
    pub fn answered(&mut self, from: NodeId) {
        (self.leader, self.hops) = (from, 0);
    }

    /// Handles a redirect. Returns whether pending requests should be resent now.
    pub fn redirected(&mut self, from: NodeId, leader: Option<NodeId>) -> bool {
        if from != self.leader || self.hops >= self.nodes {
            return false;
        }
        let Some(leader) = leader.filter(|leader| *leader != from && leader.0 < self.nodes) else { return false };
        self.leader = leader;
        self.hops += 1;
        true
    }

    /// The server asked last has not answered: the next one may know more.
    pub fn turn_to_next(&mut self) {
        self.leader = NodeId((self.leader.0 + 1) % self.nodes.max(1));
        self.hops = 0;
    }
}
