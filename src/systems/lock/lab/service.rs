//! Who holds the lock, and whether the others can get it. Waiting for a rightful holder is no outage, even if that one is paused.
//! Waiting for a lease that nobody uses, or for the lock delay, is one.

use super::Locks;
use super::core::config::Variant;
use super::core::consensus::replica::Replica;
use super::core::message::{Message, Token};
use super::core::node::LockNode;
use super::core::role::Role;
use super::core::session::{Phase, Session};
use super::journal::history::End;
use super::journal::leases::{Belief, Leases};
use netsplit_base::{NodeId, sorted};
use netsplit_contract::system::CheckedWorld;
use netsplit_raft::service::Leadership;
use netsplit_replicated::locks::command::Lease;
use netsplit_replicated::locks::table::Waiter;
use netsplit_sim::World;
use netsplit_toolkit::service::{Expectation, Phrase, Probe, Quorum, Route, Service, ServiceState};

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Locks>) -> Service {
    let locking = Locking::of(probe, live);
    if let Some(service) = locking.double_hold() {
        return service;
    }
    let config = live.world().deployment().config();
    let expectation = Expectation {
        excused_until_us: taken_until_us(probe, live),
        may_defy_rules: probe.has_broken_quorum(),
        ..Expectation::within(probe, 16, 3 * config.retry_us_max)
    };
    let mut service = expectation.judge(probe, locking.shortage(), &|client| locking.obstacle(client));
    // The keys of the lock nodes count too.
    service.watched = 0..usize::MAX;
    if service.state == ServiceState::Down && !probe.runs(config.resource()) {
        service.headline = Phrase::new("lock.service.no-storage");
        service.label = "lock.service.outage.no-storage";
    }
    if service.state == ServiceState::Partial
        && let Some(reason) = service.reason.first()
        && let Some(client) = reason.client()
    {
        // A client is locked out only if it lacks the lock, and something keeps it from getting it.
        let is_holder = locking.holds.iter().any(|hold| hold.client == client);
        if is_holder || ["service.waits", "service.unanswered"].contains(&reason.key) {
            service.headline = Phrase::new("lock.service.no-answer").node("client", client);
        }
    }
    match locking.holds.first() {
        Some(hold) if service.state.is_outage() => {
            service.reason.push(Phrase::new("lock.service.held").node("client", hold.client));
        }
        Some(hold) => return locking.held(hold),
        None if service.state.is_outage() => {}
        None => {
            service.headline = Phrase::new("lock.service.free");
            if let Some(interest) = locking.interest() {
                service.reason = vec![interest];
                service.reason.extend(probe.stoppage(&probe.clients()));
            }
        }
    }
    service
}

/// The latest time until which a lock was held or blocked. Only from then on can a waiting client be overdue.
fn taken_until_us(probe: &Probe<'_>, live: &CheckedWorld<Locks>) -> u64 {
    let config = live.world().deployment().config();
    let leases = live.checks().leases();
    let mut until_us = leases.beliefs().map(|belief| belief.until_us).max();
    if config.variant == Variant::Raft {
        let history = &live.checks().history.service;
        let expired = history.grants.last_ended().filter(|grant| grant.end == End::Expiry);
        until_us = until_us.max(expired.map(|grant| grant.until_us));
        until_us = until_us.max(history.delays.last_ended().map(|delay| delay.until_us));
    } else if let Some(last) = leases.beliefs().last().filter(|last| probe.is_down(last.client)) {
        // A crashed holder's keys outlast its belief.
        until_us = until_us.max(Some(last.from_us.saturating_add(config.ttl_us)));
    }
    until_us.unwrap_or(0)
}

/// The locks of a run at one moment.
struct Locking<'a> {
    probe: &'a Probe<'a>,
    world: &'a World<Locks>,
    leases: &'a Leases,
    /// The locks that clients believe they hold, oldest first.
    holds: Vec<&'a Belief>,
    quorum: Quorum,
    /// `None` for Redlock.
    leadership: Option<Leadership<'a>>,
}

impl<'a> Locking<'a> {
    fn of(probe: &'a Probe<'a>, live: &'a CheckedWorld<Locks>) -> Locking<'a> {
        let world = live.world();
        let config = world.deployment().config();
        let members: Vec<NodeId> = (0..config.nodes()).map(NodeId).collect();
        let servers = members.iter().filter_map(|node| replica(world, *node)).map(Replica::raft).collect();
        Locking {
            probe,
            world,
            leases: live.checks().leases(),
            holds: live.checks().leases().beliefs().filter(|belief| !probe.has_passed(belief.until_us)).collect(),
            quorum: Quorum { members, needed: config.rules.quorum(config.nodes()) as usize, route: Route::Direct },
            leadership: (config.variant == Variant::Raft).then(|| Leadership::of(probe, servers)),
        }
    }

    fn sessions(&self, client: NodeId) -> &[Session] {
        match self.world.core(client).holder() {
            Some(holder) if !self.probe.is_down(client) => holder.sessions,
            _ => &[],
        }
    }

    fn holders_of(&self, key: u32) -> Vec<NodeId> {
        let mut holders: Vec<NodeId> = self.holds.iter().filter(|hold| hold.key == key).map(|hold| hold.client).collect();
        sorted::sort_by(&mut holders, Ord::cmp);
        holders
    }

    fn double_hold(&self) -> Option<Service> {
        let permits = self.world.deployment().config().consensus.permits as usize;
        let exclusive = self.holds.iter().filter(|hold| !hold.shared);
        let holders = exclusive.map(|hold| self.holders_of(hold.key)).find(|holders| holders.len() > permits)?;
        let headline = Phrase::new("lock.service.holders").nodes(&holders);
        let reason = Phrase::new("lock.service.double").nodes(&holders).number("permits", permits as u64);
        let mut service = Service::new(ServiceState::Down, headline, reason);
        service.reason.extend(self.fast_clocks());
        Some(Service { label: "lock.service.outage.double", ..service })
    }

    /// Names the nodes that measure a lease with a fast clock. That need not be why there are two holders.
    fn fast_clocks(&self) -> Option<Phrase> {
        let fast = match &self.leadership {
            Some(leadership) => self.probe.with_fast_clocks(&[leadership.leader?.id()]),
            None => self.probe.with_fast_clocks(&self.quorum.members),
        };
        (!fast.is_empty()).then(|| Phrase::new("lock.service.fast-clocks").nodes(&fast))
    }

    fn held(&self, hold: &Belief) -> Service {
        let holders = self.holders_of(hold.key);
        if holders.len() > 1 {
            let headline = Phrase::new("lock.service.holders").nodes(&holders);
            return Service::new(ServiceState::Up, headline, Phrase::new("lock.service.shared").nodes(&holders));
        }
        let reason = if self.probe.is_paused(hold.client) {
            Phrase::new("lock.service.holder-paused")
        } else if self.leadership.is_some() {
            Phrase::new("lock.service.lease")
        } else {
            let keys = self.quorum.members.iter().filter(|node| self.has_key(**node, hold)).count();
            let key = if keys < self.quorum.needed { "lock.service.few-keys" } else { "lock.service.keys" };
            Phrase::new(key).share(keys, self.quorum.members.len())
        };
        let headline = Phrase::new("lock.service.holder").node("client", hold.client);
        Service::new(ServiceState::Up, headline, reason.time(hold.until_us - self.probe.now_us))
    }

    fn lock_node(&self, node: NodeId) -> Option<&LockNode> {
        match self.world.core(node) {
            Role::Node(lock) if !self.probe.is_down(node) => Some(lock),
            _ => None,
        }
    }

    fn has_key(&self, node: NodeId, hold: &Belief) -> bool {
        let entry = self.lock_node(node).and_then(|lock| lock.entry(hold.key, self.probe.local_time(node)));
        entry.is_some_and(|entry| entry.token == hold.token)
    }

    /// Names the clients that ask for a free lock, or else one that has lost it during a pause.
    fn interest(&self) -> Option<Phrase> {
        let mut asking = self.probe.running(&self.probe.clients());
        asking.retain(|client| self.sessions(*client).iter().any(is_asking));
        if !asking.is_empty() {
            return Some(Phrase::new("lock.service.asking").nodes(&asking));
        }
        let mut stopped = self.probe.stopped(&self.probe.clients()).into_iter();
        let unaware = stopped.find(|client| self.sessions(*client).iter().any(|session| session.phase == Phase::Held))?;
        Some(Phrase::new("lock.service.expired").node("client", unaware))
    }

    fn shortage(&self) -> Option<Phrase> {
        match &self.leadership {
            Some(leadership) => {
                let mut shortage = leadership.shortage(self.probe)?;
                // The lock's own wordings are about Redlock's nodes.
                shortage.key = match shortage.key {
                    "service.none-running" => "lock.service.raft.none-running",
                    "service.few-running" => "lock.service.raft.few-running",
                    key => key,
                };
                Some(shortage)
            }
            None => self.quorum.shortage(self.probe),
        }
    }

    fn obstacle(&self, client: NodeId) -> Option<Phrase> {
        let at_lock = match &self.leadership {
            Some(leadership) => {
                self.obstacle_to_commit(leadership, client).or_else(|| self.blocked_queue(leadership.leader?.id(), client))
            }
            None => self
                .quorum
                .obstacle(self.probe, client)
                .or_else(|| self.slow_links(client))
                .or_else(|| self.orphaned_keys(client)),
        };
        at_lock.or_else(|| self.probe.obstacle(client, self.world.deployment().config().resource()))
    }

    /// A Redlock attempt ignores the nodes that answer after its timeout.
    fn slow_links(&self, client: NodeId) -> Option<Phrase> {
        let config = self.world.deployment().config();
        let timeout_us = self.probe.true_us(client, config.rules.wait_us(config.node_timeout_us)?);
        let mut timely = self.probe.reached(client, &self.quorum.members);
        timely.retain(|node| self.probe.round_trip_us(client, *node) <= timeout_us);
        (timely.len() < self.quorum.needed).then(|| Phrase::new("lock.service.slow").node("client", client).time(timeout_us))
    }

    /// On Raft, a client collects no votes. It needs one server that has a majority.
    fn obstacle_to_commit(&self, leadership: &Leadership<'_>, client: NodeId) -> Option<Phrase> {
        let obstacle = leadership.obstacle(self.probe, client)?;
        if !["service.few-reached", "service.few-connected"].contains(&obstacle.key) {
            return Some(obstacle);
        }
        let reached = self.probe.reached(client, &self.quorum.members);
        let key = if reached.is_empty() { "lock.service.raft.none-reached" } else { "lock.service.raft.minority" };
        Some(Phrase::local(key).node("client", client).nodes(&reached))
    }

    /// Whether a client is affected if this lock is blocked. While other locks are in use, it must be waiting for this one.
    fn needs(&self, client: NodeId, key: u32) -> bool {
        let is_waiting = self.sessions(client).iter().any(|session| session.key == key && is_asking(session));
        self.holds.is_empty() || (is_waiting && self.holders_of(key).is_empty())
    }

    /// On Raft, a lock stays with an absent holder until the leader revokes its lease. Then the lock delay begins.
    fn blocked_queue(&self, leader: NodeId, client: NodeId) -> Option<Phrase> {
        let replica = replica(self.world, leader)?;
        let table = replica.table()?;
        let now = self.probe.local_time(leader);
        for name in table.names().filter(|name| self.needs(client, *name)) {
            if let Some(left_us) = replica.lessor().delay_left_us(name, self.world.deployment().config(), now) {
                return Some(Phrase::new("lock.service.delay").time(self.probe.true_us(leader, left_us)));
            }
            for &Waiter { lease, .. } in table.queue(name).iter().take(table.holders(name)) {
                let left_us = self.probe.true_us(leader, replica.left_us(lease, now).unwrap_or(0));
                if self.probe.is_down(lease.client) {
                    return Some(Phrase::new("lock.service.orphaned-lease").node("client", lease.client).time(left_us));
                }
                if self.is_unused(lease, leader, left_us) {
                    return Some(Phrase::new("lock.service.unused-lease").node("client", lease.client).time(left_us));
                }
            }
        }
        None
    }

    /// Whether a lease has the lock although its client has forgotten it, has given it up, or cannot learn that its turn has come.
    fn is_unused(&self, lease: Lease, leader: NodeId, left_us: u64) -> bool {
        let is_known = self.sessions(lease.client).iter().any(|session| session.token.op == lease.op);
        if is_known && self.probe.runs(lease.client) && self.probe.reaches(lease.client, leader) {
            return false;
        }
        let is_own = |belief: &&Belief| belief.client == lease.client && belief.token.op == lease.op;
        let Some(belief) = self.leases.beliefs().filter(is_own).last() else { return true };
        // Every lease outlasts its holder's belief by the drift allowance, and by the commits of its renewal and its expiry.
        let margin_us = self.world.deployment().config().drift().saturating_add(self.probe.hop_us().saturating_mul(6));
        self.probe.has_passed(belief.until_us)
            && self.probe.now_us.saturating_add(left_us) > belief.until_us.saturating_add(margin_us)
    }

    /// In Redlock, keys that nobody will delete can deny a client its majority until enough of them expire.
    fn orphaned_keys(&self, client: NodeId) -> Option<Phrase> {
        let mut usable = self.probe.reached(client, &self.quorum.members);
        usable.retain(|node| !self.probe.run.abstains(*node));
        let mut orphans: Vec<(u64, NodeId)> = usable.iter().filter_map(|node| self.orphan_at(*node, client)).collect();
        sorted::sort_by(&mut orphans, Ord::cmp);
        let spare = usable.len().checked_sub(self.quorum.needed)?;
        let (left_us, owner) = orphans.into_iter().nth_back(spare)?;
        Some(Phrase::new("lock.service.orphaned-keys").node("client", owner).time(left_us))
    }

    /// The remaining time and the owner of a key that this client needs, and that its owner has forgotten.
    fn orphan_at(&self, node: NodeId, client: NodeId) -> Option<(u64, NodeId)> {
        let lock = self.lock_node(node)?;
        // The keys of every lease outlast it by this much. Those of a crashed client count until they expire.
        let margin_us = self.world.deployment().config().drift().saturating_add(self.probe.hop_us());
        for (_, entry) in lock.keys().filter(|(key, _)| self.needs(client, *key)) {
            let left_us = self.probe.true_us(node, lock.left_us(entry, self.probe.local_time(node)));
            let excused_us = if self.probe.is_down(entry.token.client) { 0 } else { margin_us };
            let matters_until_us = self.probe.now_us.saturating_add(left_us).saturating_sub(excused_us);
            if !self.probe.has_passed(matters_until_us) && self.is_forgotten(entry.token) {
                return Some((left_us, entry.token.client));
            }
        }
        None
    }

    fn is_forgotten(&self, token: Token) -> bool {
        if self.sessions(token.client).iter().any(|session| session.token == token && session.phase != Phase::Backoff) {
            return false;
        }
        // A backlog fills the slots from the front, so a recent message is near the end.
        let mut in_flight = self.world.kernel().flights().rev().filter_map(|(slot, _)| self.world.payload(slot));
        !in_flight.any(|message| matches!(message, Message::Delete { token: deleted, .. } if *deleted == token))
    }
}

fn replica(world: &World<Locks>, node: NodeId) -> Option<&Replica> {
    match world.core(node) {
        Role::Replica(replica) => Some(replica),
        _ => None,
    }
}

fn is_asking(session: &Session) -> bool {
    !matches!(session.phase, Phase::Held | Phase::Releasing(_) | Phase::Leaving)
}
