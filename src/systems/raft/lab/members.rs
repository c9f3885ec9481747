//! The cluster as an onlooker sees it: its leader and its newest configuration. Single servers may believe otherwise.

use super::Raft;
use super::core::{MAX_CHANGING_SERVERS, Membership, Role, Server};
use super::features::has_own_members;
use netsplit_base::NodeId;
use netsplit_contract::members::Members;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

pub(super) fn servers(world: &World<Raft>) -> impl Iterator<Item = &Server> {
    world.hosts().iter().filter_map(|host| host.core.as_server())
}

/// Whether a server runs or is paused, so that its volatile state still exists.
pub(super) fn is_up(world: &World<Raft>, server: &Server) -> bool {
    world.kernel().node(server.id()).is_some_and(|state| matches!(state.process, Process::Running | Process::Paused))
}

/// The leader of the highest term among the servers that are up.
pub(super) fn leader(world: &World<Raft>) -> Option<&Server> {
    servers(world).filter(|server| server.is_leader() && is_up(world, server)).max_by_key(|server| server.term())
}

/// The server with the most up-to-date log (paper 5.4.1), preferring those that are up. `None` if the members cannot change.
fn best_informed<'a>(world: &'a World<Raft>, servers: impl Iterator<Item = &'a Server>) -> Option<&'a Server> {
    if world.plan().cluster.servers > MAX_CHANGING_SERVERS {
        return None;
    }
    servers.max_by_key(|server| (is_up(world, server), server.log().last_term(), server.log().last_index()))
}

/// The cluster's newest configuration; `None` if all servers have always been voters.
pub(super) fn newest(world: &World<Raft>) -> Option<&Membership> {
    best_informed(world, servers(world)).filter(|server| has_own_members(server)).map(Server::membership)
}

pub(super) fn is_voter(world: &World<Raft>, node: NodeId) -> bool {
    !world.plan().cluster.is_client(node) && newest(world).is_none_or(|membership| membership.is_voter(node))
}

pub(super) fn among(world: &World<Raft>, nodes: &[NodeId]) -> Option<Members> {
    let best = best_informed(world, servers(world).filter(|server| nodes.contains(&server.id())))?;
    let membership = (has_own_members(best) || newest(world).is_some()).then(|| best.membership())?;
    let [voters, old_voters, learners] =
        [membership.voters(), membership.outgoing(), membership.learners()].map(|set| set.iter().collect());
    Some(Members::new(voters, old_voters, learners))
}

/// The running leader or candidate of the highest term.
pub(super) fn contender(world: &World<Raft>) -> Option<&Server> {
    let running = servers(world).filter(|server| is_up(world, server));
    let contenders = running.filter(|server| matches!(server.role(), Role::Candidate { .. } | Role::Leader(_)));
    contenders.max_by_key(|server| (server.term(), server.is_leader()))
}
