//! The checks of an election, which read the `role` and `term` that servers show.

use super::quiet::{Quiet, hop_us};
use super::{Own, PropertyId, Step, node_set, notes, servers};
use crate::core::answer::Role;
use netsplit_base::{Chunked, EventId, NodeId, Note, encode_fields};
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

/// The number of messages in a row that must fit into the quiet time. Split votes may take several rounds.
const HOPS: u64 = 30;

/// The first leader of a term.
#[derive(Clone)]
struct Leader {
    term: u64,
    node: NodeId,
    at_us: u64,
    event: EventId,
}

encode_fields!(Leader { term, node; skip at_us, event });

#[derive(Clone, Default)]
pub(super) struct Election {
    leaders: Chunked<Leader>,
    /// The time of the last fault or repair.
    pub(super) since_us: u64,
    /// The majority that has been connected since then; empty if there is none, or if it is slow.
    pub(super) majority: Vec<NodeId>,
    /// The time from which that majority must have a leader.
    deadline_us: u64,
    /// Whether it has one now. Without a majority: whether the cluster has had one since the last fault or repair.
    is_elected: bool,
}

encode_fields!(Election { leaders, since_us, majority, deadline_us, is_elected });

impl Election {
    /// Judges the time before an event. Idle code has no event between a fault and its repair, so this precedes [`Self::step`].
    pub(super) fn check_deadline(&self, step: &mut Step<'_>) {
        if !self.majority.is_empty() && !self.is_elected && step.event.at_us > self.deadline_us {
            let note = Note::new(&notes::LEADER_ELECTED_VIOLATED, [node_set(step.world, &self.majority), self.since_us]);
            step.fail(PropertyId::LeaderElected, note, &[], &self.majority);
        }
    }

    /// Checks that a term has only one leader, and records whether the connected majority has elected one. Each fault or repair
    /// determines that majority anew, and gives it a new deadline for the election.
    pub(super) fn step(&mut self, step: &mut Step<'_>, quiet: &Quiet) {
        let world = step.world;
        let now_us = step.event.at_us;
        if let Some(node) = step.event.node()
            && leads(world, node)
        {
            self.check_term(step, node);
        }
        let is_disturbed = quiet.since_us == now_us;
        if is_disturbed {
            self.since_us = now_us;
            self.majority = prompt_majority(world, quiet);
            self.deadline_us = now_us + world.deployment().timing.quiet_us;
            self.is_elected = false;
        }
        if self.majority.is_empty() {
            // Without a fast, connected majority no leader can be demanded, but one that appears lets the check pass.
            let leaders = servers(world).filter(|node| leads(world, *node)).count();
            self.is_elected |= leaders == 1;
        } else {
            self.follow_majority(world, now_us);
        }
    }

    /// Sets `is_elected` to whether the majority has exactly one current leader. Once a leader has settled, a plain election
    /// stays passed, and `leader-stays` judges a later loss. Raft must replace a lost leader, so its deadline moves ahead while
    /// it has one.
    fn follow_majority(&mut self, world: &World<Own>, now_us: u64) {
        let quiet_us = world.deployment().timing.quiet_us;
        let since_last_fault_us = now_us.saturating_sub(self.since_us);
        // The servers get the quiet time to elect a leader. One in its first half may be left over from before the repair, and
        // about to step down.
        let has_settled = self.is_elected && since_last_fault_us > quiet_us / 2;
        if has_settled {
            if !world.deployment().design.is_raft {
                return;
            }
            self.deadline_us = now_us + quiet_us;
        }
        self.is_elected = match single_leader(world, &self.majority) {
            Some((_, term)) => !self.is_outdated(world, term),
            None => false,
        };
    }

    /// Whether a server of a Raft's majority has left a term behind.
    fn is_outdated(&self, world: &World<Own>, term: u64) -> bool {
        world.deployment().design.is_raft && self.majority.iter().any(|node| term_of(world, *node) > term)
    }

    /// The reason why `leader-elected` does not pass yet.
    pub(super) fn open(&self) -> Option<Note> {
        if self.is_elected { None } else { Some(Note::new(&notes::LEADER_ELECTED_OPEN, [])) }
    }

    /// The first leader of a term. The newest record is tried first, because every event of a leader asks for its term.
    fn first_leader(&self, term: u64) -> Option<&Leader> {
        match self.leaders.last() {
            Some(newest) if newest.term == term => Some(newest),
            _ => self.leaders.iter().find(|leader| leader.term == term),
        }
    }

    /// Records a leader's term. `one-leader` fails if it shows none, or if another server has led that term.
    fn check_term(&mut self, step: &mut Step<'_>, node: NodeId) {
        let Some(term) = step.world.core(node).server().and_then(|server| server.term()) else {
            return step.fail(PropertyId::OneLeader, Note::new(&notes::ONE_LEADER_NO_TERM, [node.0.into()]), &[], &[node]);
        };
        match self.first_leader(term).cloned() {
            None => self.leaders.push(Leader { term, node, at_us: step.event.at_us, event: step.event.id }),
            Some(first) if first.node != node => {
                let note = Note::new(&notes::ONE_LEADER_VIOLATED, [term, first.node.0.into(), first.at_us, node.0.into()]);
                step.fail(PropertyId::OneLeader, note, &[first.event], &[node, first.node]);
            }
            Some(_) => {}
        }
    }
}

/// The only leader among some servers, with its term.
pub(super) fn single_leader(world: &World<Own>, nodes: &[NodeId]) -> Option<(NodeId, u64)> {
    let mut leaders = nodes.iter().copied().filter(|node| leads(world, *node));
    let leader = leaders.next()?;
    if leaders.next().is_some() {
        return None;
    }
    Some((leader, term_of(world, leader)))
}

fn term_of(world: &World<Own>, node: NodeId) -> u64 {
    world.core(node).server().and_then(|server| server.term()).unwrap_or(0)
}

fn leads(world: &World<Own>, node: NodeId) -> bool {
    is_running(world, node) && world.core(node).server().is_some_and(|server| server.role() == Role::Leader)
}

/// The connected majority, if it is fast enough to hold elections within the quiet time; otherwise no server.
pub(super) fn prompt_majority(world: &World<Own>, quiet: &Quiet) -> Vec<NodeId> {
    let is_fast = !quiet.is_slow && hop_us(world) <= world.deployment().timing.quiet_us / HOPS;
    if !is_fast {
        return Vec::new();
    }
    connected_majority(world).unwrap_or_default()
}

/// A majority of the servers that reach each other and all services, and that no other server can disturb.
pub(super) fn connected_majority(world: &World<Own>) -> Option<Vec<NodeId>> {
    let server_count = usize::from(world.deployment().design.servers);
    for server in servers(world) {
        let group = heard_by(world, server);
        let is_majority = 2 * group.len() > server_count;
        if is_majority && group.iter().all(|member| heard_by(world, *member) == group && has_all_services(world, *member)) {
            return Some(group);
        }
    }
    None
}

/// The running servers whose messages reach a node.
fn heard_by(world: &World<Own>, node: NodeId) -> Vec<NodeId> {
    servers(world).filter(|sender| is_running(world, *sender) && reaches(world, *sender, node)).collect()
}

/// Whether every service is running, and connected to a node in both directions.
fn has_all_services(world: &World<Own>, node: NodeId) -> bool {
    // The plan counts the services as servers, after those that run the code.
    let mut services = (world.deployment().design.servers..world.plan().cluster.servers).map(NodeId);
    services.all(|service| is_running(world, service) && reaches(world, node, service) && reaches(world, service, node))
}

fn is_running(world: &World<Own>, node: NodeId) -> bool {
    world.process(node) == Process::Running
}

fn reaches(world: &World<Own>, from: NodeId, to: NodeId) -> bool {
    !world.kernel().links.is_cut((from, to))
}
