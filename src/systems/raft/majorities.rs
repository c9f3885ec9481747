//! Finds the servers that elected the leader and those that saved a write, in the notes of elections and commits.

use super::core::{Reads, Role, Rules, Server};
use super::stored::SEARCHED;
use super::{Raft, members};
use crate::base::{Milestone, NodeId, NodesArg};
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::sim::World;
use crate::systems::past::Past;
use crate::systems::replicated::majorities::{Cell, Group, Majorities, Stage, Write};
use crate::systems::replicated::text::{label_of, spaced};

/// The largest cluster whose logs and majorities are drawn.
const SERVERS_MAX: u16 = 9;
/// The number of entries on either side of the followed write. An inherited write is followed for as many new entries.
const NEARBY: u64 = 8;

/// An election or a commit.
struct Decision {
    leader: NodeId,
    /// The term of an election, or the last index of a commit.
    number: u64,
    /// The servers that were counted, as a note's argument.
    members: u64,
}

/// The servers at the cursor, and their earlier decisions.
struct Cluster<'a> {
    servers: Vec<&'a Server>,
    past: Past<'a>,
}

/// The facts of a run; `None` if it is not Raft's, or has another subject.
pub(super) fn of(run: &dyn Run, past: Past<'_>) -> Option<Majorities> {
    let world = CheckedWorld::<Raft>::of(run).map(CheckedWorld::world).filter(|world| is_basic(world))?;
    let cluster = Cluster { servers: world.hosts().iter().filter_map(|host| host.core.as_server()).collect(), past };
    let election = cluster.decisions(Milestone::Epoch).next();
    let term = election.as_ref().map_or(0, |election| election.number);
    let leader = *cluster.servers.get(election.as_ref().map_or(0, |election| election.leader.index()))?;
    let leads = leader.is_leader() && members::is_up(world, leader);
    // A former leader may have lost its disk. The most up-to-date log has every committed entry.
    let freshest = cluster.servers.iter().copied().max_by_key(|server| (server.log().last_term(), server.log().last_index()))?;
    let leader = if leads { leader } else { freshest };
    let committed = cluster.decisions(Milestone::Commit).next().map_or(0, |commit| commit.number);
    let is_busy = world.has_requests_to_come();
    let followed = match leads {
        true => cluster.followed(leader, committed, is_busy),
        false => last_write(leader, committed).map(|index| (index, Stage::Leaderless)),
    };
    // Under steady traffic, the groups would change with every write.
    let has_groups = !is_busy || matches!(followed, Some((_, Stage::Leaderless | Stage::Inherited)));
    let is_pending = matches!(followed, Some((_, Stage::Pending)));
    let index = followed.map(|(index, _)| index);
    Some(Majorities {
        write: followed.and_then(|(index, stage)| Some(Write { text: write_text(leader, index)?, stage })),
        saved: index.filter(|_| has_groups).and_then(|index| cluster.saved(leader, index)),
        voted: election.filter(|_| has_groups && leads && !is_pending).map(|election| cluster.group(&election, term)),
        logs: cluster.servers.iter().map(|server| cells(server, leader, index, committed)).collect(),
        glossary: glossary(cluster.servers.iter().copied().filter(|server| members::is_up(world, server)), leads),
    })
}

/// Whether a small cluster runs correct Raft for clients, without extensions.
///
/// A plan that names `check_quorum` is about a leader that is cut off, so its servers are compared by their values.
fn is_basic(world: &World<Raft>) -> bool {
    let Raft { cluster, config, .. } = world.deployment();
    (2..=SERVERS_MAX).contains(&cluster.servers)
        && cluster.clients > 0
        && !config.batch_commands
        && world.plan().settings.iter().all(|setting| setting.name != "check_quorum")
        && (config.rules, config.reads, config.snapshot_entries) == (Rules::RIGHT, Reads::Log, 0)
        && members::newest(world).is_none()
}

impl Cluster<'_> {
    /// The elections or the commits, newest first. Both notes begin with a number and a set of servers.
    fn decisions(&self, milestone: Milestone) -> impl Iterator<Item = Decision> {
        let notes = self.past.milestones().filter(move |(_, note)| note.kind.mark == Some(milestone));
        notes.map(|(leader, note)| Decision { leader, number: note.args[0], members: note.args[1] })
    }

    fn group(&self, decision: &Decision, epoch: u64) -> Group {
        Group { leader: decision.leader, epoch, members: NodesArg::read(decision.members, self.servers.len() as u16).named }
    }

    /// The index and stage of the write to follow under a running leader.
    fn followed(&self, leader: &Server, committed: u64, is_busy: bool) -> Option<(u64, Stage)> {
        let (log, last) = (leader.log(), leader.log().last_index());
        let before_term = log.last_index_of_term_at_most(last, leader.term().saturating_sub(1));
        let newest = last_write(leader, if is_busy { committed } else { last })?;
        if newest <= before_term + if is_busy { NEARBY } else { 0 } {
            let earlier = self.decisions(Milestone::Commit).find(|commit| commit.number <= before_term);
            if let Some(index) = earlier.and_then(|commit| last_write(leader, commit.number)) {
                return Some((index, Stage::Inherited));
            }
        }
        Some((newest, if newest <= committed { Stage::Committed } else { Stage::Pending }))
    }

    /// The copies with which an entry was committed or, until then, those that the leader knows of.
    fn saved(&self, leader: &Server, index: u64) -> Option<Group> {
        if let Some(commit) = self.decisions(Milestone::Commit).take_while(|commit| commit.number >= index).last() {
            return Some(self.group(&commit, leader.log().term(commit.number)?));
        }
        let members = leader.voters().iter().filter(|voter| super::stored::has_confirmed(leader, *voter, index)).collect();
        // Copies of an earlier term's entry do not commit it.
        (leader.log().term(index)? == leader.term()).then(|| Group { leader: leader.id(), epoch: leader.term(), members })
    }
}

/// The index of the last write up to an index.
fn last_write(server: &Server, up_to: u64) -> Option<u64> {
    (1..=up_to).rev().take(SEARCHED as usize).find(|index| server.log().get(*index).is_some_and(|entry| entry.command.writes()))
}

fn write_text(server: &Server, index: u64) -> Option<String> {
    let (.., op) = server.log().get(index)?.command.asked()?;
    Some(spaced(&label_of(&op)))
}

/// A server's entries around the followed index, or its last ones.
fn cells(server: &Server, leader: &Server, followed: Option<u64>, committed: u64) -> Vec<Cell> {
    let middle = followed.unwrap_or(u64::MAX).min(server.log().last_index());
    let cell = |index| {
        let entry = server.log().get(index)?;
        let agrees = leader.log().get(index) == Some(entry);
        let write = entry.command.asked().filter(|_| entry.command.writes());
        Some(Cell {
            index,
            epoch: entry.term,
            text: write.map(|(.., op)| label_of(&op)).unwrap_or_default(),
            is_committed: index <= server.commit_index() || (agrees && index <= committed),
            is_followed: agrees && Some(index) == followed,
        })
    };
    (middle.saturating_sub(NEARBY)..=middle + NEARBY).filter_map(cell).collect()
}

fn glossary<'a>(running: impl Iterator<Item = &'a Server>, has_leader: bool) -> Vec<&'static str> {
    let campaigns = running.filter_map(|server| match server.role() {
        Role::PreCandidate { .. } => Some((1, "raft.glossary.pre-candidate")),
        Role::Candidate { .. } => Some((2, "raft.glossary.candidate")),
        Role::Follower { .. } | Role::Leader(_) => None,
    });
    let waiting = if has_leader { "raft.glossary.heartbeat" } else { "raft.glossary.timer" };
    vec!["raft.glossary.term", campaigns.max().map_or(waiting, |(_, key)| key)]
}
