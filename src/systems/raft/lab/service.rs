//! Whether clients can write: they must reach a leader that a majority follows.

use super::core::{Client, Server};
use super::{Raft, members};
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_replicated::quorum::NodeSet;
use netsplit_toolkit::replicated::text::assignment;
use netsplit_toolkit::service::{Expectation, Phrase, Probe, Quorum, Route, Service};

/// The number of election timeouts for which a new cluster is not yet expected to have a leader.
pub const FIRST_ELECTION_TIMEOUTS: u64 = 5;

const HAS_RESENT: &str = "raft.service.has-resent";

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Raft>) -> Service {
    let world = live.world();
    let leadership = Leadership::of(probe, members::servers(world).collect());
    let obstacle = |client| {
        leadership.obstacle(probe, client).or_else(|| search(probe, world.core(client).as_client()?, leadership.leader?.id()))
    };
    let mut service = Expectation::within(probe, 12, 0).judge(probe, leadership.shortage(probe), &obstacle);
    if !service.state.is_outage() {
        service.reason = vec![leadership.summary(probe)];
    } else if service.lacks_cause() {
        let client = service.reason.first().and_then(Phrase::client).and_then(|client| world.core(client).as_client());
        if let Some(reason) = leadership.disruption(probe).or_else(|| retry(client?, leadership.leader?.id())) {
            // A client that has reached the leader again can write, and only waits for the answer.
            if let (HAS_RESENT, Some(client)) = (reason.key, reason.client()) {
                service.headline = Phrase::new("service.still-waits").node("client", client);
            }
            service.reason = vec![reason];
        }
    }
    service
}

/// A new leader does not end a client's outage while the client still turns to a server that cannot answer.
pub fn search(probe: &Probe<'_>, client: &Client, leader: NodeId) -> Option<Phrase> {
    let asked = match client.outstanding() {
        Some(request) => [Some(request.server), request.silent],
        None => [probe.pause_us().map(|_| client.leader_guess()), None],
    };
    let is_astray = asked.into_iter().flatten().any(|server| !probe.reaches(client.id(), server));
    is_astray.then(|| Phrase::symptom("raft.service.searches").node("client", client.id()).node("leader", leader))
}

/// Says that a client repeats its write. Otherwise a deleted value that returns would seem to have survived.
fn retry(client: &Client, leader: NodeId) -> Option<Phrase> {
    let open = client.outstanding().filter(|open| open.retries > 0)?;
    let key = if open.server == leader { HAS_RESENT } else { "raft.service.will-resend" };
    Some(Phrase::symptom(key).node("client", client.id()).node("leader", leader).literal("write", assignment(&open.request.op)?))
}

/// The leader of a group of Raft servers, as an onlooker sees it.
pub struct Leadership<'a> {
    /// By node.
    servers: Vec<&'a Server>,
    /// The running leader of the highest term that reaches a majority.
    pub leader: Option<&'a Server>,
    quorum: Quorum,
}

impl<'a> Leadership<'a> {
    pub fn of(probe: &Probe<'_>, servers: Vec<&'a Server>) -> Leadership<'a> {
        let leader = servers.iter().copied().filter(|server| can_commit(probe, server)).max_by_key(|server| server.term());
        let informed = servers.iter().copied().max_by_key(|server| (server.log().last_term(), server.log().last_index()));
        let voters = leader.or(informed).map(|server| server.voters().iter().collect());
        let mut quorum = Quorum::majority(voters.unwrap_or_default(), Route::Relayed);
        if let Some(server) = informed {
            quorum.needed = server.config().rules.majority(quorum.members.len().max(1));
        }
        Leadership { servers, leader, quorum }
    }

    pub fn shortage(&self, probe: &Probe<'_>) -> Option<Phrase> {
        self.quorum.shortage(probe).or_else(|| self.vacancy(probe))
    }

    /// A cluster without clients has an outage whenever it lacks a leader.
    fn vacancy(&self, probe: &Probe<'_>) -> Option<Phrase> {
        let is_vacant = probe.plan.cluster.clients == 0 && self.leader.is_none() && !self.is_starting(probe);
        is_vacant.then(|| self.summary(probe))
    }

    /// Why a client's command cannot be committed now.
    pub fn obstacle(&self, probe: &Probe<'_>, client: NodeId) -> Option<Phrase> {
        if self.leader.is_some_and(|leader| probe.reaches(client, leader.id())) {
            return None;
        }
        if let Some(obstacle) = self.quorum.obstacle(probe, client) {
            return Some(obstacle);
        }
        match self.leader {
            Some(leader) => {
                Some(Phrase::new("raft.service.leader-unreachable").node("client", client).node("leader", leader.id()))
            }
            None if self.is_starting(probe) => None,
            None => Some(self.summary(probe)),
        }
    }

    /// Names the servers whose fast clocks depose each leader, and the remedy if the others could lead without them.
    fn disruption(&self, probe: &Probe<'_>) -> Option<Phrase> {
        let Quorum { members, needed, .. } = &self.quorum;
        let config = self.servers.first()?.config();
        let mut fast = probe.disruptors(members, &|node| self.shortest_timeout_us(node));
        fast.retain(|node| self.leader.is_none_or(|leader| leader.id() != *node));
        let others_suffice = probe.running(members).len() - fast.len() >= *needed;
        if fast.is_empty() || (config.pre_vote && others_suffice) {
            return None;
        }
        Some(Phrase::new(if others_suffice { "raft.service.needs-pre-vote" } else { "service.disrupts" }).nodes(&fast))
    }

    /// The shortest election timeout of a running server.
    fn shortest_timeout_us(&self, node: NodeId) -> u64 {
        self.server(node).map_or(0, |server| server.own_timeout_us_min)
    }

    fn server(&self, node: NodeId) -> Option<&'a Server> {
        self.servers.iter().find(|server| server.id() == node).or(self.servers.first()).copied()
    }

    fn is_starting(&self, probe: &Probe<'_>) -> bool {
        let timeout_us = self.servers.iter().map(|server| server.config().election_timeout_us_max).min().unwrap_or(0);
        self.servers.iter().all(|server| server.log().last_index() == 0)
            && !probe.has_passed(FIRST_ELECTION_TIMEOUTS * timeout_us)
    }

    /// Why no election can end, if the votes are too slow.
    fn slow_votes(&self, probe: &Probe<'_>) -> Option<Phrase> {
        let timeout_us = |node| self.server(node).map_or(0, |server| server.config().election_timeout_us_max);
        self.quorum.slow_votes(probe, &timeout_us)
    }

    /// Names the leader, or says why there is none.
    fn summary(&self, probe: &Probe<'_>) -> Phrase {
        let Quorum { members, needed, .. } = &self.quorum;
        if self.leader.is_none()
            && let Some(reason) = self.slow_votes(probe)
        {
            return reason;
        }
        let term = self.servers.iter().map(|server| server.term()).max();
        let former = self.servers.iter().copied().find(|server| server.is_leader() && Some(server.term()) == term);
        let Some(leader) = self.leader.or(former).map(Server::id) else {
            return Phrase::symptom("raft.service.election").share(*needed, members.len());
        };
        let key = if self.leader.is_some() {
            "raft.service.leads"
        } else if probe.is_down(leader) {
            "raft.service.leader-down"
        } else if probe.is_paused(leader) {
            "raft.service.leader-paused"
        } else {
            "raft.service.leader-cut-off"
        };
        let reached = probe.reached(leader, members).len();
        Phrase::new(key).node("leader", leader).share(reached, members.len()).number("needed", *needed as u64)
    }
}

fn can_commit(probe: &Probe<'_>, server: &Server) -> bool {
    if !server.is_leader() || !probe.runs(server.id()) {
        return false;
    }
    let outgoing = server.membership().outgoing();
    reaches_majority(probe, server.id(), server.voters())
        && (outgoing.is_empty() || reaches_majority(probe, server.id(), outgoing))
}

fn reaches_majority(probe: &Probe<'_>, leader: NodeId, voters: &NodeSet) -> bool {
    2 * voters.iter().filter(|voter| probe.reaches(leader, *voter)).count() > voters.len()
}
