//! The properties of locks, checked live. Mutual exclusion is checked twice: as clients see it, which depends on clocks, and as
//! the resource sees it, which fencing tokens guarantee without clocks.
//!
//! Each check keeps the evidence of its first violation. Once events go unchecked, properties not yet violated become unknown.
//! The checks read each node's last step and the simulator's true time, which no node can see.
//!
//! - exclusion in `belief` and `effect`, and what both rest on in `cover`;
//! - what makes a grant in `grant`, tokens and fencing tokens in `tokens`, releases in `release`;
//! - what keeps locks obtainable in `liveness`, what failed attempts leave in `leftovers`;
//! - in the consensus variant the queue in `queue`, what sequencers promise in `shown`, and what Raft promises beneath it.

mod belief;
mod cover;
mod effect;
mod grant;
mod leftovers;
mod liveness;
pub mod notes;
mod queue;
mod release;
mod shown;
mod tokens;

use crate::core;
use crate::core::config::{Config, Variant};
use crate::core::message::Entry;
use crate::core::node::LockNode;
use crate::core::role::{Holder, Role};
use crate::core::session::{Phase, Session};
use crate::journal::history;
use crate::journal::leases::Leases;
use netsplit_base::{Encoder, LocalTime, NodeId, Note};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::Verdict;
use netsplit_contract::violation::{Judged, properties};
use netsplit_raft::checks::{RaftChecks, RunsRaft};
use netsplit_raft::core::Server;
use netsplit_sim::kernel::Process;
use netsplit_sim::plan::Cluster;
use netsplit_sim::trace::Event;
use netsplit_sim::{Deployment, World};
use std::sync::Arc;

// The events that the checks judge.
const GRANTS: Judged = Judged::Notes(&[&core::notes::HOLDS]);
const WRITES: Judged = Judged::Notes(&[
    &core::notes::ACCEPTS,
    &core::notes::ACCEPTS_SHOWN,
    &core::notes::REFUSES_SHOWN,
    &core::notes::REFUSES_UNPROVED,
    &core::notes::REJECTS,
]);
pub(super) const ATTEMPTS: Judged = Judged::Notes(&[&core::notes::ASKS, &core::notes::QUEUES]);
const RELEASES: Judged = Judged::Notes(&[&core::notes::REMOVES, &core::notes::LETS_LIVE, &core::notes::RELEASES]);
const FAILURES: Judged = Judged::Notes(&[&core::notes::TOO_LATE, &core::notes::FAILS]);
const WAITS: Judged = Judged::Notes(&[&core::notes::WAITS, &core::notes::WAITS_FOR_DELAY]);

properties! {
    "lock";
    Belief, "exclusion-by-belief", BELIEF_HOLDS, BELIEF_UNKNOWN, GRANTS;
    Effect, "exclusion-by-effect", EFFECT_HOLDS, EFFECT_UNKNOWN, WRITES;
    Covered, "covered-belief", COVERED_HOLDS, COVERED_UNKNOWN, GRANTS;
    ValidGrant, "valid-grant", VALID_GRANT_HOLDS, VALID_GRANT_UNKNOWN, GRANTS;
    UniqueTokens, "unique-tokens", UNIQUE_TOKENS_HOLDS, UNIQUE_TOKENS_UNKNOWN, ATTEMPTS;
    OwnRelease, "own-release", OWN_RELEASE_HOLDS, OWN_RELEASE_UNKNOWN, RELEASES;
    CleanFailure, "clean-failure", CLEAN_FAILURE_HOLDS, CLEAN_FAILURE_UNKNOWN, FAILURES;
    LeasesEnd, "leases-end", LEASES_END_HOLDS, LEASES_END_UNKNOWN, ATTEMPTS;
    BoundedExtension, "bounded-extension", BOUNDED_EXTENSION_HOLDS, BOUNDED_EXTENSION_UNKNOWN, Judged::Notes(&[&core::notes::ASKS_TO_EXTEND]);
    BoundedAttempt, "bounded-attempt", BOUNDED_ATTEMPT_HOLDS, BOUNDED_ATTEMPT_UNKNOWN, ATTEMPTS;
    HolderServed, "holder-served", HOLDER_SERVED_HOLDS, HOLDER_SERVED_UNKNOWN, WRITES;
    NoLivelock, "no-livelock", NO_LIVELOCK_HOLDS, NO_LIVELOCK_UNKNOWN, FAILURES;
    QueueOrder, "queue-order", QUEUE_ORDER_HOLDS, QUEUE_ORDER_UNKNOWN, GRANTS;
    OneWoken, "one-woken", ONE_WOKEN_HOLDS, ONE_WOKEN_UNKNOWN, WAITS;
    OneEntry, "one-entry", ONE_ENTRY_HOLDS, ONE_ENTRY_UNKNOWN, ATTEMPTS;
    ValidSequencer, "valid-sequencer", VALID_SEQUENCER_HOLDS, VALID_SEQUENCER_UNKNOWN, WRITES;
    SameTable, "same-table", SAME_TABLE_HOLDS, SAME_TABLE_UNKNOWN, ATTEMPTS;
}

/// Whether a property applies with these settings.
fn concerns(property: &str, config: &Config) -> bool {
    let variant = config.variant;
    match property {
        property::Belief
        | property::Effect
        | property::ValidGrant
        | property::UniqueTokens
        | property::OwnRelease
        | property::HolderServed => true,
        property::QueueOrder | property::OneWoken | property::OneEntry | property::SameTable => variant == Variant::Raft,
        property::ValidSequencer => config.consensus.sequencers,
        _ => variant == Variant::Redlock,
    }
}

/// All checkers of locks.
#[derive(Clone, Debug)]
pub struct LockChecks {
    config: Arc<Config>,
    events_seen: EventsSeen,
    violations: Violations,
    belief: belief::Beliefs,
    effect: effect::Effects,
    grants: grant::Grants,
    tokens: tokens::Tokens,
    liveness: liveness::Liveness,
    leftovers: leftovers::Leftovers,
    leases: Leases,
    pub(crate) history: history::History,
    queues: queue::Queues,
    shown: shown::Shown,
    /// The Raft checks, in the consensus variant.
    raft: Option<Box<RaftChecks>>,
}

impl LockChecks {
    /// Checkers that have seen nothing yet.
    pub fn new(config: Arc<Config>) -> LockChecks {
        let raft =
            (config.variant == Variant::Raft).then(|| Box::new(RaftChecks::new(Cluster { servers: config.nodes(), clients: 0 })));
        LockChecks {
            raft,
            queues: queue::Queues::default(),
            shown: shown::Shown::default(),
            config,
            events_seen: EventsSeen::default(),
            violations: Violations::default(),
            belief: belief::Beliefs::default(),
            effect: effect::Effects::default(),
            grants: grant::Grants::default(),
            tokens: tokens::Tokens::default(),
            liveness: liveness::Liveness::default(),
            leftovers: leftovers::Leftovers::default(),
            leases: Leases::default(),
            history: history::History::default(),
        }
    }

    /// The checkers of Raft beneath the consensus variant.
    pub fn raft(&self) -> Option<&RaftChecks> {
        self.raft.as_deref()
    }

    /// The history for the Leases view.
    pub fn leases(&self) -> &Leases {
        &self.leases
    }
}

/// A node's clock readings.
pub(super) fn clock<D: Deployment>(world: &World<D>, node: NodeId) -> LocalTime {
    world.kernel().node(node).map_or(LocalTime::default(), |state| state.clock.read(world.kernel().now_us()))
}

/// The clients that are up, including paused ones, each with what its clock shows.
fn clients<D: Deployment<Node = Role>>(world: &World<D>) -> impl Iterator<Item = (NodeId, Holder<'_>, LocalTime)> {
    let first = world.plan().cluster.servers;
    let up = |id: NodeId| matches!(world.process(id), Process::Running | Process::Paused);
    let ids = (first..world.hosts().len() as u16).map(NodeId).filter(move |id| up(*id));
    ids.filter_map(move |id| Some((id, world.core(id).holder()?, clock(world, id))))
}

/// The lock nodes that run, each with what its clock shows.
fn nodes<D: Deployment<Node = Role>>(world: &World<D>) -> impl Iterator<Item = (NodeId, &LockNode, LocalTime)> {
    let last = world.plan().cluster.servers.saturating_sub(1);
    (0..last).map(NodeId).filter_map(move |id| match world.core(id) {
        Role::Node(node) if world.process(id) == Process::Running => Some((id, node, clock(world, id))),
        _ => None,
    })
}

impl RunsRaft for Role {
    fn raft_server(&self) -> Option<&Server> {
        match self {
            Role::Replica(replica) => Some(replica.raft()),
            _ => None,
        }
    }
}

impl<D: Deployment<Node = Role>> Checker<D> for LockChecks {
    #[inline]
    fn step(&mut self, event: &Event, world: &World<D>) {
        if !self.events_seen.advance(world) {
            return;
        }
        if let Some(raft) = &mut self.raft {
            raft.step(event, world);
        }
        if let Some((node, client)) = event.node().and_then(|node| Some((node, world.core(node).holder()?))) {
            let up = matches!(world.process(node), Process::Running | Process::Paused);
            self.leases.client(event, node, client, up, world);
        }
        self.history.step(event, world);
        let violations = &mut self.violations;
        if let Some(node) = event.node().filter(|node| event.kind.is_step() && world.process(*node) == Process::Running) {
            match (world.core(node), world.core(node).holder()) {
                (_, Some(client)) if !client.deeds.is_empty() => {
                    self.queues.client(event, node, client, violations);
                    self.tokens.client(event, node, client, violations);
                    self.grants.client(event, node, client, clock(world, node), violations);
                    release::client(event, node, client, violations);
                    self.belief.client(event, node, client, || clients(world), |other| world.core(other).expired(), violations);
                    self.effect.client(event, client);
                    let leased = |key| is_leased(world, &self.config, key);
                    self.liveness.client(event, node, client, leased, violations);
                    self.leftovers.client(event, client, world, violations);
                }
                (Role::Client(_) | Role::Contender(_), _) => {}
                (Role::Replica(replica), _) => self.queues.replica(event, node, replica, violations),
                (Role::Node(lock), _) => {
                    self.grants.node(node, lock);
                    release::node(event, node, lock, violations);
                    liveness::node(event, node, lock, clock(world, node), violations);
                    self.leftovers.node(event, node, lock, clock(world, node), violations);
                }
                (Role::Resource(resource), _) => {
                    let (intact, damaged, _) = world.hosts()[node.index()].disk.counts();
                    self.effect.resource(event, node, resource, intact + damaged, violations);
                    self.leases.resource(event, resource);
                    self.shown.resource(event, node, resource, &self.queues, violations);
                    self.liveness.resource(event, node, resource.observations(), violations);
                }
            }
            if world.plan().cluster.is_client(node) {
                self.grants.requests(grant::requested(event, world), clock(world, node), || clients(world));
            }
        }
        self.liveness.attempts(event, &self.config, (|| clients(world), |node| clock(world, node)), violations);
        cover::step(event, &self.config, || clients(world), || nodes(world), violations);
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let unchecked = self.events_seen.unchecked(world);
        let far = |lost: bool, kind| lost.then(|| Note::new(kind, []));
        let why = |property: &str| match property {
            property::Effect => far(self.effect.lost, &notes::EFFECT_UNKNOWN_FAR),
            property::UniqueTokens => far(self.tokens.lost, &notes::UNIQUE_TOKENS_UNKNOWN_FAR),
            property::CleanFailure => self.leftovers.open(world),
            property::NoLivelock => self.liveness.possible_livelock(),
            _ => None,
        };
        let own = self.violations.verdicts(&TABLE, unchecked).filter(|verdict| concerns(verdict.property, &self.config));
        let own = own.map(|mut verdict| {
            if self.raft.is_some() && std::ptr::eq(verdict.note.kind, &notes::VALID_GRANT_HOLDS) {
                verdict.note = Note::new(&notes::VALID_GRANT_HOLDS_LEASE, []);
            }
            let why = why(verdict.property);
            verdict.open_because(why)
        });
        own.chain(self.raft.iter().flat_map(|raft| raft.verdicts(world))).collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations.count() + self.raft.as_ref().map_or(0, |raft| Checker::<D>::violation_count(&**raft))
    }

    fn encode_state(&self, world: &World<D>, to: &mut Encoder) {
        let unchecked = !self.events_seen.is_complete(world.kernel().executed());
        to.bool(unchecked);
        self.violations.encode(to);
        if !unchecked {
            to.put(&(&self.effect, &self.grants, &self.tokens, &self.liveness));
            self.leftovers.encode(world, to);
            to.put(&(&self.queues, &self.shown));
        }
        if let Some(raft) = &self.raft {
            raft.encode_state(world, to);
        }
    }
}

/// Whether a client holds the lock, or a node keeps a key that is older than any attempt.
fn is_leased<D: Deployment<Node = Role>>(world: &World<D>, config: &Config, key: u32) -> bool {
    let held = |session: &Session| session.key == key && session.phase == Phase::Held;
    let old = |entry: &Entry, now: LocalTime| {
        now.monotonic_us.saturating_sub(entry.since.monotonic_us) > config.node_timeout_us.saturating_mul(2)
    };
    clients(world).any(|(_, client, _)| client.sessions.iter().any(held))
        || nodes(world).any(|(_, node, now)| node.entry(key, now).is_some_and(|entry| old(entry, now)))
}

/// An event for the unit tests of the checkers.
#[cfg(test)]
fn test_event() -> Event {
    let none = netsplit_base::EventId::NONE;
    Event {
        id: none,
        at_us: 1,
        cause: none,
        item: none,
        kind: netsplit_sim::trace::EventKind::Delivered,
        sub: 0,
        peer: NodeId(0),
        detail: 0,
    }
}
