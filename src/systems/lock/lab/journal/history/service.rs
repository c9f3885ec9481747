//! The past of the lock service: the keys of Redlock's nodes or, on Raft, the leaders and the holders in their lock table.

use super::failover::Failover;
use super::{OPEN, Period, Periods};
use crate::checks::clock;
use crate::core::consensus::replica::{Replica, lock_command};
use crate::core::message::Token;
use crate::core::node::NodeEvent;
use crate::core::role::Role;
use netsplit_base::NodeId;
use netsplit_replicated::locks::command::{Command, Lease};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};

/// A period in which a Redlock node, or Raft's lock table, reserves a lock for a client.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Grant {
    /// The Redlock node; `None` for the service as a whole.
    pub(crate) node: Option<NodeId>,
    pub(crate) key: u32,
    pub(crate) token: Token,
    pub(crate) from_us: u64,
    /// The end. A Redlock key expires without an event, so its end may lie ahead.
    pub(crate) until_us: u64,
    /// The expiry time by the latest renewal.
    pub(crate) expires_us: u64,
    pub(crate) renewed_us: Option<u64>,
    pub(crate) end: End,
}

/// The reason why a grant ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum End {
    Expiry,
    Release,
    /// Its node crashed.
    Crash,
}

/// A period in which a Raft server is the newest leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Leader {
    pub(crate) node: NodeId,
    pub(crate) from_us: u64,
    pub(crate) until_us: u64,
}

/// A lock delay.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Delay {
    pub(crate) key: u32,
    pub(crate) from_us: u64,
    pub(crate) until_us: u64,
}

impl Period for Grant {
    /// Each Redlock node has its own grants.
    const KEPT: usize = 320;

    fn until_us(&self) -> u64 {
        self.until_us
    }
}

impl Period for Leader {
    fn until_us(&self) -> u64 {
        self.until_us
    }
}

impl Period for Delay {
    fn until_us(&self) -> u64 {
        self.until_us
    }
}

/// The recent grants, leaders and lock delays.
#[derive(Clone, Debug, Default)]
pub(crate) struct Service {
    pub(crate) grants: Periods<Grant>,
    pub(crate) leaders: Periods<Leader>,
    pub(crate) delays: Periods<Delay>,
    pub(crate) failover: Failover,
    /// The newest leader's term, and the highest log index that a leader has applied.
    term: u64,
    applied: u64,
}

/// The true time at which a node's clock will have advanced by `left_us`.
pub(super) fn true_time<D: Deployment>(world: &World<D>, node: NodeId, left_us: u64) -> u64 {
    let delay_us = world.kernel().node(node).map_or(left_us, |state| state.clock.true_delay(left_us));
    world.kernel().now_us().saturating_add(delay_us)
}

impl Grant {
    fn new(node: Option<NodeId>, key: u32, token: Token, from_us: u64, until_us: u64) -> Grant {
        Grant { node, key, token, from_us, until_us, expires_us: until_us, renewed_us: None, end: End::Expiry }
    }

    pub(super) fn lease(&self) -> Lease {
        Lease { client: self.token.client, op: self.token.op }
    }
}

/// Redlock.
impl Service {
    /// Updates the expiry times after an action, which may have changed a clock.
    pub(super) fn follow_clocks<D: Deployment<Node = Role>>(&mut self, event: &Event, world: &World<D>) {
        (0..world.plan().cluster.servers).for_each(|node| self.follow_node(event, NodeId(node), world));
    }

    /// Compares a node's grants with its unexpired keys.
    pub(super) fn follow_node<D: Deployment<Node = Role>>(&mut self, event: &Event, node: NodeId, world: &World<D>) {
        let Role::Node(lock) = world.core(node) else { return };
        let (now, is_up) = (clock(world, node), matches!(world.process(node), Process::Running | Process::Paused));
        let live = |key| lock.entry(key, now).filter(|_| is_up);
        self.grants.end_if(|grant| {
            if grant.node != Some(node) || grant.until_us <= event.at_us {
                return grant.node == Some(node);
            }
            let Some(entry) = live(grant.key).filter(|entry| entry.token == grant.token) else {
                grant.until_us = event.at_us;
                grant.end = match event.kind {
                    EventKind::Acted => End::Expiry,
                    EventKind::Crashed | EventKind::Started => End::Crash,
                    _ => End::Release,
                };
                return true;
            };
            let is_own_step = event.node() == Some(node) && event.kind.is_step();
            if is_own_step && lock.observation() == Some(&NodeEvent::Stored(grant.token)) {
                grant.renewed_us = Some(event.at_us);
            }
            grant.expires_us = true_time(world, node, lock.left_us(entry, now));
            grant.until_us = grant.expires_us;
            false
        });
        for (key, entry) in lock.keys().filter(|(key, _)| live(*key).is_some()) {
            if !self.grants.open.iter().any(|grant| (grant.node, grant.key) == (Some(node), key)) {
                let expires_us = true_time(world, node, lock.left_us(entry, now));
                self.grants.open.push(Grant::new(Some(node), key, entry.token, event.at_us, expires_us));
            }
        }
    }
}

/// Raft.
impl Service {
    /// Follows the newest leader. Its table counts once it has applied as much of the log as its predecessors.
    pub(super) fn follow_replica<D: Deployment<Node = Role>>(
        &mut self,
        event: &Event,
        replica: &Replica,
        is_up: bool,
        world: &World<D>,
    ) {
        let (raft, node) = (replica.raft(), replica.raft().id());
        let leads = is_up && raft.is_leader() && raft.term() >= self.term;
        let is_known = self.leaders.open.iter().any(|leader| leader.node == node);
        if leads != is_known {
            self.leaders.end_if(|leader| {
                leader.until_us = event.at_us;
                true
            });
            self.leaders.open.extend(leads.then_some(Leader { node, from_us: event.at_us, until_us: OPEN }));
            self.failover.stop(event.at_us);
        }
        self.failover.follow_log(node, world);
        if !leads {
            return;
        }
        self.term = raft.term();
        if raft.last_applied() > self.applied {
            self.follow_table(event.at_us, replica);
            self.applied = raft.last_applied();
        }
        let now = clock(world, node);
        for grant in &mut self.grants.open {
            let Some(left_us) = replica.left_us(grant.lease(), now).filter(|left_us| *left_us > 0) else { continue };
            if replica.lessor().since_us(grant.lease()) == Some(now.monotonic_us) && grant.from_us < event.at_us {
                grant.renewed_us = Some(event.at_us);
            }
            grant.expires_us = true_time(world, node, left_us);
        }
        self.failover.follow_leader(replica, self.grants.open.first(), world);
    }

    fn follow_table(&mut self, at_us: u64, replica: &Replica) {
        let (Some(table), raft) = (replica.table(), replica.raft()) else { return };
        let holders = |key: u32| table.queue(key).iter().take(table.holders(key)).map(|waiter| waiter.lease);
        let applied = self.applied + 1..=raft.last_applied();
        self.grants.end_if(|grant| {
            let own = grant.lease();
            if holders(grant.key).any(|lease| lease == own) {
                return false;
            }
            let mut commands = applied.clone().filter_map(|index| raft.log().get(index).and_then(lock_command));
            let has_expired = commands.any(|command| matches!(command, Command::Expire { lease, .. } if lease == own));
            (grant.until_us, grant.end) = (at_us, if has_expired { End::Expiry } else { End::Release });
            true
        });
        self.delays.end_if(|delay| {
            if table.delayed(delay.key).is_none() {
                delay.until_us = at_us;
            }
            delay.until_us != OPEN
        });
        for key in table.names() {
            for lease in holders(key) {
                if !self.grants.open.iter().any(|grant| grant.lease() == lease) {
                    let token = Token { client: lease.client, op: lease.op, attempt: 1 };
                    self.grants.open.push(Grant { expires_us: at_us, ..Grant::new(None, key, token, at_us, OPEN) });
                }
            }
            if table.delayed(key).is_some() && !self.delays.open.iter().any(|delay| delay.key == key) {
                self.delays.open.push(Delay { key, from_us: at_us, until_us: OPEN });
            }
        }
    }
}
