//! What the Leases view shows of Redlock: beliefs of clients, keys of nodes, writes at the resource, all by true time.

use crate::Locks;
use crate::checks::LockChecks;
use crate::core::consensus::replica::Replica;
use crate::core::node::LockNode;
use crate::core::resource::Resource;
use crate::core::role::Role;
use crate::journal::leases::{Leases, Lost};
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_replicated::locks::command::Mode;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

/// The data for the Leases view: clients' locks, nodes' keys and the resource's writes, all in true time.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LeasesView {
    /// The duration of a lease, microseconds.
    pub ttl_us: u64,
    /// How many may hold a lock at once, of those that do not share it.
    pub permits: usize,
    /// The resource asks the lock service about the sequencer of each write.
    pub sequencers: bool,
    /// Clients, then lock nodes, then the resource.
    pub rows: Vec<LeaseRow>,
    /// What reached the resource, oldest first.
    pub writes: Vec<LeaseWrite>,
}

/// One node's row in the Leases view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaseRow {
    /// The node that the row shows.
    pub node: NodeId,
    /// The role of the row's node.
    pub kind: LeaseKind,
    /// For a client, the locks it has believed it held; for a node, its keys.
    pub leases: Vec<Lease>,
    /// The highest fencing token that it knows, if it keeps one.
    pub fence: Option<u64>,
}

/// The role of the row's node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LeaseKind {
    /// A client, with the locks it believes it holds.
    Client,
    /// Keeps keys.
    Node,
    /// Takes writes.
    Resource,
}

/// A lock from one moment to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lease {
    /// The client that holds the lock.
    pub holder: NodeId,
    /// The key that names the lock.
    pub key: u32,
    /// The fencing token; 0 if unknown here.
    pub fence: u64,
    /// For a node's key, the lock value: the client's operation number (from 1) and the attempt.
    pub token: Option<(u64, u32)>,
    /// Start of the interval, in microseconds of true time.
    pub from_us: u64,
    /// When the lease ends according to the row's node, in microseconds of true time.
    pub until_us: u64,
    /// Whether this is a shared (read) lock.
    pub shared: bool,
    /// Its node lost it when it crashed, at `until_us`.
    pub lost: bool,
}

/// A write that reached the resource.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaseWrite {
    /// Arrival time in microseconds.
    pub came_us: u64,
    /// When the resource accepted or rejected it, microseconds; `None` while it asks the lock service.
    pub ruled_us: Option<u64>,
    /// The client that sent the write.
    pub client: NodeId,
    /// The fencing token, or the sequencer's generation.
    pub fence: u64,
    /// The value to write.
    pub value: u64,
    /// Whether the resource accepted the write.
    pub accepted: bool,
}

/// The leases of a run; `None` if it is not one of locks.
pub fn leases_of(run: &dyn Run) -> Option<LeasesView> {
    CheckedWorld::<Locks>::of(run).map(|live| leases(live.world(), live.checks()))
}

/// Collects the data for the Leases view.
fn leases(world: &World<Locks>, checks: &LockChecks) -> LeasesView {
    let cluster = world.plan().cluster;
    let clients = cluster.servers..cluster.nodes() as u16;
    let rows = clients.chain(0..cluster.servers).map(|node| row(world, checks.leases(), NodeId(node)));
    let write = |write: &crate::journal::leases::Write| LeaseWrite {
        came_us: write.came_us,
        ruled_us: write.ruled_us,
        client: write.write.token.client,
        fence: write.shown.unwrap_or(write.write.fence),
        value: write.write.value,
        accepted: write.accepted,
    };
    LeasesView {
        ttl_us: world.deployment().config().ttl_us,
        permits: world.deployment().config().consensus.permits as usize,
        sequencers: world.deployment().config().consensus.sequencers,
        rows: rows.collect(),
        writes: checks.leases().writes().map(write).collect(),
    }
}

fn row(world: &World<Locks>, known: &Leases, node: NodeId) -> LeaseRow {
    match world.core(node) {
        Role::Client(_) | Role::Contender(_) => believes(known, node),
        Role::Replica(replica) => measures(world, replica, node),
        Role::Node(lock) => keeps(world, known, lock, node),
        Role::Resource(resource) => takes(resource, node),
    }
}

fn believes(known: &Leases, node: NodeId) -> LeaseRow {
    let own = known.beliefs().filter(|belief| belief.client == node);
    let lease = own.map(|belief| Lease {
        holder: node,
        key: belief.key,
        fence: belief.fence,
        token: None,
        shared: belief.shared,
        lost: false,
        from_us: belief.from_us,
        until_us: belief.until_us,
    });
    LeaseRow { node, kind: LeaseKind::Client, leases: lease.collect(), fence: None }
}

/// A process that is down keeps and measures nothing, whatever its disk holds.
fn is_up(world: &World<Locks>, node: NodeId) -> bool {
    matches!(world.process(node), Process::Running | Process::Paused)
}

fn keeps(world: &World<Locks>, known: &Leases, lock: &LockNode, node: NodeId) -> LeaseRow {
    let up = is_up(world, node);
    // What has come back from the disk is not lost.
    let is_back = |lost: &Lost| up && lock.keys().any(|(_, entry)| entry.token == lost.token);
    let lost = known.lost().filter(|lost| lost.node == node && !is_back(lost)).map(|lost| Lease {
        holder: lost.token.client,
        key: lost.key,
        fence: 0,
        token: Some((u64::from(lost.token.op) + 1, lost.token.attempt)),
        shared: false,
        lost: true,
        from_us: lost.from_us,
        until_us: lost.at_us,
    });
    if !up {
        return LeaseRow { node, kind: LeaseKind::Node, leases: lost.collect(), fence: None };
    }
    let now_us = world.kernel().now_us();
    let clock = world.kernel().node(node).map(|state| state.clock).unwrap_or_default();
    let now = clock.read(now_us);
    let lease = |(key, entry): (u32, &crate::core::message::Entry)| {
        let (age_us, left_us) = (now.monotonic_us.saturating_sub(entry.since.monotonic_us), lock.left_us(entry, now));
        // A key that has expired is drawn no further than its time to live.
        let from_us = now_us.saturating_sub(clock.true_delay(age_us));
        let until_us = match left_us {
            0 => now_us.min(from_us.saturating_add(clock.true_delay(entry.ttl_us))),
            left_us => now_us.saturating_add(clock.true_delay(left_us)),
        };
        let token = Some((u64::from(entry.token.op) + 1, entry.token.attempt));
        Lease { holder: entry.token.client, key, fence: 0, token, shared: false, lost: false, from_us, until_us }
    };
    LeaseRow {
        node,
        kind: LeaseKind::Node,
        leases: lost.chain(lock.keys().map(lease)).collect(),
        fence: Some(lock.greatest_fence()),
    }
}

/// The holders' leases, as the leader measures them; followers measure none.
fn measures(world: &World<Locks>, replica: &Replica, node: NodeId) -> LeaseRow {
    if !is_up(world, node) {
        return LeaseRow { node, kind: LeaseKind::Node, leases: Vec::new(), fence: None };
    }
    let now_us = world.kernel().now_us();
    let clock = world.kernel().node(node).map(|state| state.clock).unwrap_or_default();
    let now = clock.read(now_us);
    let table = replica.table();
    let holders = table.into_iter().flat_map(|table| {
        table.names().flat_map(|name| table.queue(name).iter().take(table.holders(name)).map(move |waiter| (name, *waiter)))
    });
    let lease = holders.filter_map(|(key, waiter)| {
        let (since_us, left_us) = (replica.lessor().since_us(waiter.lease)?, replica.left_us(waiter.lease, now)?);
        let from_us = now_us.saturating_sub(clock.true_delay(now.monotonic_us.saturating_sub(since_us)));
        let until_us = now_us.saturating_add(clock.true_delay(left_us));
        Some(Lease {
            holder: waiter.lease.client,
            key,
            fence: waiter.created,
            token: None,
            shared: waiter.mode == Mode::Shared,
            lost: false,
            from_us,
            until_us,
        })
    });
    // Waiting clients and semaphore holders have no fencing token.
    let holding = table.into_iter().flat_map(|table| {
        table.names().flat_map(|name| table.queue(name).iter().take(table.holders(name)).map(|waiter| waiter.created))
    });
    let fence = holding.max().filter(|_| world.deployment().config().fencing);
    LeaseRow { node, kind: LeaseKind::Node, leases: lease.collect(), fence }
}

fn takes(resource: &Resource, node: NodeId) -> LeaseRow {
    let fence = resource.last().map(|write| resource.fence(write.key)).max();
    LeaseRow { node, kind: LeaseKind::Resource, leases: Vec::new(), fence: Some(fence.unwrap_or(0)) }
}
