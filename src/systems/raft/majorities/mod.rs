//! Finds the write that a picture follows, the servers that have it, and those that elected the next leader.

mod elections;
pub(super) mod log_ends;
mod requests;
mod write;

use super::core::Server;
use super::{Raft, members};
use crate::base::NodeId;
use crate::contract::inspect::NodeStatus;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::sim::World;
use crate::sim::fault_counts::FaultKind;
use crate::sim::kernel::Process;
use crate::sim::plan::Action;
use crate::systems::attention::Attention;
use crate::systems::past::Past;
use crate::systems::replicated::majorities::{Fact, Group, Majorities, Request, Stage, Write};

/// The largest cluster in which a write is followed. A larger one has no room beside its servers, and shows only [`log_ends`].
const SERVERS_MAX: u16 = 15;

/// The servers at the cursor, and their past.
struct Cluster<'a> {
    world: &'a World<Raft>,
    servers: Vec<&'a Server>,
    past: Past<'a>,
    now_us: u64,
    attention: Attention,
    requests: Vec<Request>,
}

/// The facts of a run; `None` if it is not Raft's, or too large.
pub(super) fn of(run: &dyn Run, past: Past<'_>) -> Option<Majorities> {
    let world = CheckedWorld::<Raft>::of(run).map(CheckedWorld::world).filter(|_| run.cluster().servers <= SERVERS_MAX)?;
    let servers = world.hosts().iter().filter_map(|host| host.core.as_server()).collect();
    let mut cluster = Cluster { world, servers, past, now_us: run.now_us(), attention: past.attention(), requests: Vec::new() };
    cluster.requests = cluster.find_requests(run);
    let followed = cluster.followed();
    let write = followed.as_ref().map(|followed| cluster.write(followed));
    let (election, rival) = cluster.elections(write.as_ref().map_or(0, |write| write.epoch), run.fallen() > 0);
    let election = election.filter(|election| {
        let is_later = write.as_ref().is_none_or(|write| write.epoch < election.epoch);
        is_later || rival.is_some() || election.stage == Stage::PreVote
    });
    let group = election.or_else(|| cluster.confirmations(followed.as_ref()?));
    let counter = cluster.servers.get(group.as_ref().map(|group| group.leader).or(cluster.leader().map(Server::id))?.index());
    let mut facts = Majorities {
        voters: counter?.voters().iter().collect(),
        logs: cluster.servers.iter().map(|server| cluster.cells(server, followed.as_ref())).collect(),
        emptied: cluster.emptied(),
        fact: None,
        requests: Vec::new(),
        too_few: None,
        is_busy: world.has_requests_to_come(),
        write,
        group,
        rival,
    };
    facts.fact = cluster.fact(&facts, run.fallen() > 0);
    if cluster.attention.is_playground && run.fallen() == 0 {
        let running =
            Vec::from_iter(facts.voters.iter().copied().filter(|voter| run.status(*voter) == Some(NodeStatus::Running)));
        let has_started = cluster.now_us > 0 && !facts.voters.is_empty();
        facts.too_few = (has_started && 2 * running.len() <= facts.voters.len()).then_some(running);
    }
    facts.requests = cluster.requests;
    Some(facts)
}

/// The number of a server's voters; 0 in a joint configuration.
fn voters_of(server: &Server) -> usize {
    if server.membership().outgoing().is_empty() { server.voters().len() } else { 0 }
}

impl Cluster<'_> {
    fn has_wiped_a_disk(&self) -> bool {
        self.world.fault_counts().of(FaultKind::RestartEmpty) > 0
    }

    fn emptied(&self) -> Vec<(NodeId, NodeId)> {
        let mut links = Vec::new();
        // Only a run with a server down pays for the search.
        if self.servers.iter().any(|server| !self.is_up(server.id())) {
            for (_, action) in self.past.actions() {
                links.retain(|(from, _)| action != Action::Crash(*from));
                links.extend(action.emptied_link().filter(|link| !links.contains(link)));
            }
        }
        links.retain(|(from, _)| self.world.process(*from) == Process::Crashed);
        links
    }

    fn breaks(&self, rule: &str) -> bool {
        self.world.plan().mutants.iter().any(|mutant| mutant == rule)
    }

    fn is_up(&self, server: NodeId) -> bool {
        self.servers.get(server.index()).is_some_and(|server| members::is_up(self.world, server))
    }

    /// The newest running leader or, without one, the server with the most up-to-date log.
    fn leader(&self) -> Option<&Server> {
        let freshest = || self.servers.iter().copied().max_by_key(|server| (server.log().last_term(), server.log().last_index()));
        members::leader(self.world).or_else(freshest)
    }

    fn fact(&self, facts: &Majorities, is_violated: bool) -> Option<(NodeId, Fact)> {
        if let Some((group, rival)) = facts.group.as_ref().zip(facts.rival.as_ref()) {
            let voter = *group.members.iter().find(|voter| rival.members.contains(voter))?;
            let can_forget = self.breaks("no_persist_vote") || self.has_wiped_a_disk();
            let has_crashed = can_forget && self.past.outages().iter().any(|outage| outage.node == voter && !outage.is_pause);
            return Some((voter, Fact::VotedTwice { has_crashed }));
        }
        let write = facts.write.as_ref().filter(|write| write.is_acknowledged)?;
        let servers = self.servers.iter().map(|server| server.id());
        let behind =
            Vec::from_iter(servers.filter(|it| !write.holders.contains(it) && self.is_up(*it) && facts.voters.contains(it)));
        match &facts.group {
            Some(group) if matches!(group.stage, Stage::JustElected | Stage::Elected) => self.on_leader(write, group, &behind),
            Some(group) if matches!(group.stage, Stage::PreVote | Stage::Election) => {
                let refuser = group.refusers.iter().find(|it| write.holders.contains(it) && behind.contains(&group.leader));
                Some((*refuser?, Fact::Refused))
            }
            _ if self.has_wiped_a_disk() => None,
            // Some server lags for a moment after every write.
            _ if self.attention.is_playground && facts.is_busy => None,
            // Across a partition, the picture shows the reason.
            _ if is_violated || members::leader(self.world).is_none() || !self.world.kernel().links.cuts().is_empty() => None,
            _ => Some((*behind.first()?, Fact::Lags(behind))),
        }
    }

    /// The reason why a new leader has an earlier write, or lacks it.
    fn on_leader(&self, write: &Write, group: &Group, behind: &[NodeId]) -> Option<(NodeId, Fact)> {
        let compares_logs = !self.breaks("no_up_to_date_check");
        if write.holders.contains(&group.leader) {
            let is_correct = self.world.plan().mutants.is_empty() && !self.has_wiped_a_disk();
            return is_correct.then(|| (group.leader, Fact::Guards(behind.last().copied())));
        }
        let voter = group.members.iter().find(|voter| write.holders.contains(voter));
        Some(voter.map_or((group.leader, Fact::Lacks), |voter| (*voter, Fact::VotedBlindly { compares_logs })))
    }
}
