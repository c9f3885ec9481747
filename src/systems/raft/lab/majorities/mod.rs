//! Finds the write that a picture follows, the servers that have it, and those that elected the next leader.

mod elections;
pub(super) mod log_ends;
mod requests;
mod write;

use self::elections::Elections;
use super::core::{Mutant, Server};
use super::{Raft, members};
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_sim::kernel::Process;
use netsplit_sim::plan::Action;
use netsplit_toolkit::attention::Attention;
use netsplit_toolkit::past::Past;
use netsplit_toolkit::replicated::majorities::{Fact, Group, Majorities, Request, Stage, Write};

/// The largest cluster in which a write is followed. A larger one has no grid, and shows only [`log_ends`].
const SERVERS_MAX: u16 = 9;

/// The servers at the cursor, and their past.
struct Cluster<'a> {
    world: &'a World<Raft>,
    servers: Vec<&'a Server>,
    past: Past<'a>,
    now_us: u64,
    attention: Attention,
    requests: Vec<Request>,
}

/// Gathers what the picture of majorities shows: the followed write, the servers that confirmed it or voted in a later election,
/// and a callout. `None` if the run is not Raft's, or has too many servers.
pub(super) fn of(run: &dyn Run, past: Past<'_>) -> Option<Majorities> {
    if run.cluster().servers > SERVERS_MAX {
        return None;
    }
    let world = CheckedWorld::<Raft>::of(run)?.world();
    let is_violated = run.violation_count() > 0;
    let servers = world.hosts().iter().filter_map(|host| host.core.as_server()).collect();
    let mut cluster = Cluster { world, servers, past, now_us: run.now_us(), attention: past.attention(), requests: Vec::new() };
    cluster.requests = cluster.find_requests(run);
    let followed = cluster.followed();
    let write = followed.as_ref().map(|followed| cluster.write(followed));
    let write_term = write.as_ref().map_or(0, |write| write.epoch);
    let Elections { latest, rival } = cluster.elections(write_term, is_violated);
    let group = match latest {
        Some(election) if rival.is_some() || comes_after(&election, write.as_ref()) => Some(election),
        _ => followed.as_ref().and_then(|followed| cluster.confirmations(followed)),
    };
    // Servers can disagree about the membership, so the one that counts the majority decides.
    let counting_server = match &group {
        Some(group) => group.leader,
        None => cluster.leader()?.id(),
    };
    let mut facts = Majorities {
        voters: cluster.servers.get(counting_server.index())?.voters().iter().collect(),
        servers: run.cluster().servers,
        emptied: cluster.emptied(),
        fact: None,
        requests: Vec::new(),
        is_busy: world.has_requests_to_come(),
        write,
        group,
        rival,
    };
    facts.fact = cluster.fact(&facts, is_violated);
    facts.requests = cluster.requests;
    Some(facts)
}

/// Whether an election is newer than the followed write. A pre-vote counts as newer, although it has not raised the term yet.
fn comes_after(election: &Group, write: Option<&Write>) -> bool {
    election.stage == Stage::PreVote || write.is_none_or(|write| write.epoch < election.epoch)
}

/// The number of a server's voters; 0 in a joint configuration.
fn voters_of(server: &Server) -> usize {
    if server.membership().outgoing().is_empty() { server.voters().len() } else { 0 }
}

impl Cluster<'_> {
    fn has_wiped_a_disk(&self) -> bool {
        self.world.fault_counts().of(FaultKind::RestartEmpty) > 0
    }

    /// The links from crashed servers whose messages an action has dropped since the crash.
    fn emptied(&self) -> Vec<(NodeId, NodeId)> {
        let mut links = Vec::new();
        // Only a run with a server down pays for the search.
        if self.servers.iter().any(|server| !self.is_up(server.id())) {
            for (_, action) in self.past.actions() {
                links.retain(|(from, _)| action != Action::Crash(*from));
                if let Some(link) = action.emptied_link()
                    && !links.contains(&link)
                {
                    links.push(link);
                }
            }
        }
        links.retain(|(from, _)| self.world.process(*from) == Process::Crashed);
        links
    }

    fn breaks(&self, mutant: Mutant) -> bool {
        self.world.deployment().config.rules.has(mutant)
    }

    fn is_up(&self, server: NodeId) -> bool {
        self.servers.get(server.index()).is_some_and(|server| members::is_up(self.world, server))
    }

    /// The newest running leader or, without one, the server with the most up-to-date log.
    fn leader(&self) -> Option<&Server> {
        let freshest = || self.servers.iter().copied().max_by_key(|server| (server.log().last_term(), server.log().last_index()));
        members::leader(self.world).or_else(freshest)
    }

    /// The one fact that the picture's callout states, with the server that it points at. A double vote comes first. The others
    /// need an acknowledged write: what an election means for it, or else which running voters still lack it.
    fn fact(&self, facts: &Majorities, is_violated: bool) -> Option<(NodeId, Fact)> {
        if let (Some(group), Some(rival)) = (&facts.group, &facts.rival) {
            return self.double_vote(group, rival);
        }
        let write = facts.write.as_ref().filter(|write| write.is_acknowledged)?;
        let running_voters =
            self.servers.iter().map(|server| server.id()).filter(|id| self.is_up(*id) && facts.voters.contains(id));
        let behind = Vec::from_iter(running_voters.filter(|voter| !write.holders.contains(voter)));
        if let Some(group) = &facts.group {
            match group.stage {
                Stage::JustElected | Stage::Elected => return self.explain_new_leader(write, group, &behind),
                Stage::PreVote | Stage::Election => return refusal(write, group, &behind),
                _ => {}
            }
        }
        if is_violated || !self.is_lag_notable(facts) {
            return None;
        }
        Some((*behind.first()?, Fact::Lags(behind)))
    }

    /// The server that has voted for both leaders of a term, and whether a crash can have made it forget its first vote.
    fn double_vote(&self, group: &Group, rival: &Group) -> Option<(NodeId, Fact)> {
        let voter = *group.members.iter().find(|voter| rival.members.contains(voter))?;
        let can_forget = self.breaks(Mutant::NoPersistVote) || self.has_wiped_a_disk();
        let has_crashed = can_forget && self.past.outages().iter().any(|outage| outage.node == voter && !outage.is_pause);
        Some((voter, Fact::VotedTwice { has_crashed }))
    }

    /// Whether the servers that lack an acknowledged write get a callout. They do only in an intact cluster with a leader.
    fn is_lag_notable(&self, facts: &Majorities) -> bool {
        // Some server lags for a moment after every write.
        if self.attention.is_live && facts.is_busy {
            return false;
        }
        // Across a partition, the picture shows the reason.
        if !self.world.kernel().links.cuts().is_empty() {
            return false;
        }
        !self.has_wiped_a_disk() && members::leader(self.world).is_some()
    }

    /// The callout that says why the leader elected by `group` has an earlier write or lacks it, with the server to point at.
    /// `behind` has the running voters without the write. `None` if the leader may have the write only by luck.
    fn explain_new_leader(&self, write: &Write, group: &Group, behind: &[NodeId]) -> Option<(NodeId, Fact)> {
        if write.holders.contains(&group.leader) {
            // With a broken rule or a lost disk, the election does not guarantee that the leader has the write.
            if !self.world.plan().mutants.is_empty() || self.has_wiped_a_disk() {
                return None;
            }
            return Some((group.leader, Fact::Guards(behind.last().copied())));
        }
        match group.members.iter().find(|voter| write.holders.contains(voter)) {
            Some(voter) => Some((*voter, Fact::VotedBlindly { compares_logs: !self.breaks(Mutant::NoUpToDateCheck) })),
            None => Some((group.leader, Fact::Lacks)),
        }
    }
}

/// A server that has the write, and has refused its vote to a candidate that lacks it.
fn refusal(write: &Write, campaign: &Group, behind: &[NodeId]) -> Option<(NodeId, Fact)> {
    if !behind.contains(&campaign.leader) {
        return None;
    }
    let refuser = campaign.refusers.iter().find(|refuser| write.holders.contains(refuser))?;
    Some((*refuser, Fact::Refused))
}
