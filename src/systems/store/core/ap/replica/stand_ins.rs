//! How a coordinator finds stand-ins for silent homes (DeCandia et al. 2007, section 4.6).

use super::super::{Body, Node};
use super::Replica;
use super::coordinator::{Asked, Round};
use netsplit_base::{NodeId, OpId};
use netsplit_node::Effects;

impl Replica {
    /// Every silent home gets a stand-in. A read begins with only as many as its quorum lacks, because an empty stand-in could
    /// answer before a home.
    pub(super) fn add_stand_ins(&self, round: &mut Round) {
        let needs_only_quorum = round.dot.is_none() && (round.waited == 0 || self.config.ap.old.asks_few_stand_ins);
        for home in self.ring.homes(round.key) {
            if (needs_only_quorum && self.alive(round).count() >= round.quorum) || self.is_covered(round, home) {
                continue;
            }
            if let Some(replica) = self.unasked(round).min_by_key(|other| (self.silent.contains(other), *other != self.me.node)) {
                round.asked.push(Asked { replica, home, copy: None });
            }
        }
    }

    /// In a large ring, trying the stand-ins in turn would outlast the timeout.
    pub(super) fn ping_stand_ins(&mut self, op: OpId, out: &mut Effects<Node>) {
        let Some(round) = self.rounds.get(&op).filter(|round| self.is_searching(round)) else { return };
        for replica in self.unasked(round).collect::<Vec<_>>() {
            if replica == self.me.node { self.recruit(replica, out) } else { self.send(replica, Body::Ping, out) }
        }
    }

    /// Asks a replica that has answered a ping. A read asks every such replica, since any may keep the hint that it waits for.
    pub(super) fn recruit(&mut self, replica: NodeId, out: &mut Effects<Node>) {
        let vacancy = |(op, round): (&OpId, &Round)| {
            let is_wanted = self.is_searching(round) && round.asked.iter().all(|asked| asked.replica != replica);
            let mut homes = self.ring.homes(round.key).filter(|_| is_wanted);
            Some((*op, homes.find(|home| round.dot.is_none() || !self.is_covered(round, *home))?))
        };
        for (op, home) in self.rounds.iter().filter_map(vacancy).collect::<Vec<_>>() {
            let Some(round) = self.rounds.get_mut(&op) else { continue };
            round.asked.push(Asked { replica, home, copy: None });
            let request = round.request(op, home);
            self.send(replica, request, out);
        }
    }

    /// Whether the homes and then the first stand-ins have had their turn in vain. Further ones must answer a ping first.
    pub(super) fn is_searching(&self, round: &Round) -> bool {
        self.config.ap.sloppy && round.waited >= 2 && !round.answered && !self.config.ap.old.asks_few_stand_ins
    }

    fn alive<'a>(&'a self, round: &'a Round) -> impl Iterator<Item = &'a Asked> {
        round.asked.iter().filter(|asked| asked.copy.is_some() || !self.silent.contains(&asked.replica))
    }

    fn is_covered(&self, round: &Round, home: NodeId) -> bool {
        self.alive(round).any(|asked| asked.home == home)
    }

    fn unasked(&self, round: &Round) -> impl Iterator<Item = NodeId> {
        self.ring.stand_ins(round.key).filter(|other| round.asked.iter().all(|asked| asked.replica != *other))
    }
}
