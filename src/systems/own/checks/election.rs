//! The checks of an election, which read the `role` and `term` that servers show.

use super::quiet::{Quiet, hop_us};
use super::{Own, PropertyId, Step, node_set, notes, servers};
use crate::base::{Chunked, EventId, NodeId, Note, encode_fields};
use crate::sim::World;
use crate::sim::kernel::Process;
use crate::systems::own::core::answer::Role;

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

    pub(super) fn step(&mut self, step: &mut Step<'_>, quiet: &Quiet) {
        let (event, world) = (step.event, step.world);
        if let Some(node) = event.node().filter(|node| leads(world, *node)) {
            self.check_term(step, node);
        }
        let quiet_us = world.deployment().timing.quiet_us;
        if quiet.since_us == event.at_us {
            self.since_us = event.at_us;
            self.majority = prompt_majority(world, quiet);
            self.deadline_us = event.at_us + quiet_us;
            self.is_elected = false;
        }
        if self.majority.is_empty() {
            self.is_elected |= servers(world).filter(|node| leads(world, *node)).count() == 1;
            return;
        }
        // A leader from before the repair soon steps down. The loss of a later one is a matter for `leader-stays`,
        // and only a Raft must then elect another.
        if self.is_elected && event.at_us - self.since_us > quiet_us / 2 {
            if !world.deployment().design.is_raft {
                return;
            }
            self.deadline_us = event.at_us + quiet_us;
        }
        self.is_elected = single_leader(world, &self.majority).is_some_and(|(_, term)| !self.is_outdated(world, term));
    }

    /// Whether a server of a Raft's majority has left a term behind.
    fn is_outdated(&self, world: &World<Own>, term: u64) -> bool {
        world.deployment().design.is_raft && self.majority.iter().any(|node| term_of(world, *node) > term)
    }

    /// The reason why `leader-elected` does not pass yet.
    pub(super) fn open(&self) -> Option<Note> {
        (!self.is_elected).then(|| Note::new(&notes::LEADER_ELECTED_OPEN, []))
    }

    fn check_term(&mut self, step: &mut Step<'_>, node: NodeId) {
        let Some(term) = step.world.core(node).server().and_then(|server| server.term()) else {
            return step.fail(PropertyId::OneLeader, Note::new(&notes::ONE_LEADER_NO_TERM, [node.0.into()]), &[], &[node]);
        };
        let first = self.leaders.last().into_iter().chain(self.leaders.iter()).find(|leader| leader.term == term).cloned();
        match first {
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
    leaders.next().is_none().then(|| (leader, term_of(world, leader)))
}

fn term_of(world: &World<Own>, node: NodeId) -> u64 {
    world.core(node).server().and_then(|server| server.term()).unwrap_or(0)
}

fn leads(world: &World<Own>, node: NodeId) -> bool {
    world.process(node) == Process::Running && world.core(node).server().is_some_and(|server| server.role() == Role::Leader)
}

/// The connected majority, if it is fast enough to hold elections within the quiet time; otherwise no server.
pub(super) fn prompt_majority(world: &World<Own>, quiet: &Quiet) -> Vec<NodeId> {
    let is_fast = !quiet.is_slow && hop_us(world) <= world.deployment().timing.quiet_us / HOPS;
    connected_majority(world).filter(|_| is_fast).unwrap_or_default()
}

/// A majority of the servers that reach each other and all services, and that no other server can disturb.
pub(super) fn connected_majority(world: &World<Own>) -> Option<Vec<NodeId>> {
    let (all, coded) = (world.plan().cluster.servers, world.deployment().design.servers);
    let runs = |node: &NodeId| world.process(*node) == Process::Running;
    let reaches = |from, to| !world.kernel().links.is_cut((from, to));
    let heard_by = |node| servers(world).filter(runs).filter(|other| reaches(*other, node)).collect::<Vec<_>>();
    let is_served = |node| (coded..all).map(NodeId).all(|it| runs(&it) && reaches(node, it) && reaches(it, node));
    let mut majorities = servers(world).map(heard_by).filter(|group| 2 * group.len() > usize::from(coded));
    majorities.find(|group| group.iter().all(|node| heard_by(*node) == *group && is_served(*node)))
}
