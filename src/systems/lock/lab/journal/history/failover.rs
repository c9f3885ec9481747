//! The two halves of a lease on Raft: the timer, which only the leader has, and the lock, which every log has.
//!
//! The records follow one holder at a time.

use super::service::{Grant, true_time};
use super::{MOST, OPEN, Period, Periods};
use crate::checks::clock;
use crate::core::consensus::replica::Replica;
use crate::core::message::Token;
use crate::core::role::Role;
use netsplit_base::NodeId;
use netsplit_sim::kernel::Process;
use netsplit_sim::{Deployment, World};
use std::collections::VecDeque;

/// The time after a renewal within which a server's copy of it counts as made at once.
const AT_ONCE_US: u64 = 100_000;

/// The index and the term of a log entry.
type EntryId = (u64, u64);

/// A period in which the leader counts a lease down without a renewal.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Countdown {
    pub(crate) token: Token,
    pub(crate) from_us: u64,
    pub(crate) until_us: u64,
    pub(crate) expires_us: u64,
    pub(crate) cause: Cause,
    /// The servers that added the renewal to their logs at once, as bits by their numbers.
    logged_by: u64,
    /// The renewal's entry, if it went through the log.
    entry: Option<EntryId>,
    /// The start of the timer by the leader's monotonic clock.
    since_us: u64,
}

/// The reason why a countdown starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    Grant,
    Renewal,
    NewLeader,
    /// The leader's clock jumped or changed its rate.
    Clock,
}

/// A period in which a server's log gives the lock to a client.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Logged {
    pub(crate) node: NodeId,
    pub(crate) token: Token,
    pub(crate) from_us: u64,
    pub(crate) until_us: u64,
}

impl Period for Countdown {
    /// A short lease is renewed many times a second.
    const KEPT: usize = 256;

    fn until_us(&self) -> u64 {
        self.until_us
    }
}

impl Period for Logged {
    fn until_us(&self) -> u64 {
        self.until_us
    }
}

impl Countdown {
    pub(crate) fn is_logged_by(&self, node: NodeId) -> bool {
        self.logged_by & bit(node) != 0
    }
}

fn bit(node: NodeId) -> u64 {
    1_u64.checked_shl(node.0.into()).unwrap_or(0)
}

/// The recent countdowns, and the holders by each server's log.
#[derive(Clone, Debug, Default)]
pub(crate) struct Failover {
    pub(crate) countdowns: Periods<Countdown>,
    pub(crate) logged: Periods<Logged>,
    /// The committed entries with which the holder changed, oldest first.
    handovers: VecDeque<(EntryId, Option<Token>)>,
    /// The highest index that a leader had applied before the present step.
    applied: u64,
}

impl Failover {
    /// Ends the countdown, because its leader or its holder is gone.
    pub(super) fn stop(&mut self, at_us: u64) {
        self.countdowns.end_if(|countdown| {
            countdown.until_us = at_us;
            true
        });
    }

    /// Follows a step of the newest leader, whose table has this holder.
    pub(super) fn follow_leader<D: Deployment<Node = Role>>(
        &mut self,
        leader: &Replica,
        holder: Option<&Grant>,
        world: &World<D>,
    ) {
        let (raft, at_us, token) = (leader.raft(), world.kernel().now_us(), holder.map(|grant| grant.token));
        let has_changed = token != self.handovers.back().and_then(|(_, token)| *token);
        if has_changed {
            self.stop(at_us);
            self.handovers.push_back(((raft.last_applied(), raft.log().term(raft.last_applied()).unwrap_or(0)), token));
            self.handovers.drain(..self.handovers.len().saturating_sub(MOST));
        }
        let countdown = holder.and_then(|grant| self.next_countdown(leader, grant, world));
        if let Some(countdown) = countdown {
            self.stop(at_us);
            self.countdowns.open.push(countdown);
        }
        if has_changed || countdown.is_some() {
            (0..world.plan().cluster.servers).for_each(|node| self.follow_log(NodeId(node), world));
        }
        self.applied = self.applied.max(raft.last_applied());
    }

    /// The countdown that starts with the leader's step, if one does.
    fn next_countdown<D: Deployment>(&self, leader: &Replica, grant: &Grant, world: &World<D>) -> Option<Countdown> {
        let (raft, at_us, lease) = (leader.raft(), world.kernel().now_us(), grant.lease());
        let (since_us, left_us) = (leader.lessor().since_us(lease)?, leader.left_us(lease, clock(world, raft.id()))?);
        let expires_us = true_time(world, raft.id(), left_us);
        let cause = match self.countdowns.open.first() {
            None if grant.from_us == at_us => Cause::Grant,
            None => Cause::NewLeader,
            Some(open) if open.since_us != since_us => Cause::Renewal,
            Some(open) if open.expires_us.max(at_us).abs_diff(expires_us) > 1_000 => Cause::Clock,
            Some(_) => return None,
        };
        let index = leader.table()?.life(lease)?.renewed;
        let is_new = cause == Cause::Renewal && index > self.applied;
        let entry = raft.log().term(index).filter(|_| is_new).map(|term| (index, term));
        Some(Countdown { token: grant.token, from_us: at_us, until_us: OPEN, expires_us, cause, logged_by: 0, entry, since_us })
    }

    /// Compares the records with a server's log. Those of a crashed server stay, as its disk does.
    pub(super) fn follow_log<D: Deployment<Node = Role>>(&mut self, node: NodeId, world: &World<D>) {
        let Role::Replica(replica) = world.core(node) else { return };
        if world.process(node) != Process::Running {
            return;
        }
        let (log, at_us) = (replica.raft().log(), world.kernel().now_us());
        let has = |(index, term): EntryId| index <= log.snapshot_index() || log.term(index) == Some(term);
        for countdown in
            self.countdowns.open.iter_mut().filter(|it| at_us - it.from_us <= AT_ONCE_US && it.entry.is_some_and(has))
        {
            countdown.logged_by |= bit(node);
        }
        let holder = self.handovers.iter().rfind(|(entry, _)| has(*entry)).and_then(|(_, token)| *token);
        if holder == self.logged.open.iter().find(|logged| logged.node == node).map(|logged| logged.token) {
            return;
        }
        if let Some(logged) = self.logged.open.iter_mut().find(|logged| logged.node == node) {
            logged.until_us = at_us;
        }
        self.logged.end_if(|logged| logged.node == node);
        self.logged.open.extend(holder.map(|token| Logged { node, token, from_us: at_us, until_us: OPEN }));
    }
}
