//! Data for the request views: calls and attempts, the server's queue, outcomes, and demand, load and goodput per second. All
//! times are remaining or elapsed durations by the node's own clock.

use crate::base::NodeId;
use crate::base::sorted;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::sim::World;
use crate::systems::rpc::Calls;
use crate::systems::rpc::checks::RpcChecks;
use crate::systems::rpc::core::breaker;
use crate::systems::rpc::core::call::{CallOutcome, Phase};
use crate::systems::rpc::core::client::Client;
use crate::systems::rpc::core::queue::Job;
use crate::systems::rpc::core::role::Role;
use crate::systems::rpc::core::server::Server;
use crate::systems::rpc::journal::latency::{CLASSES, class_us};

/// A snapshot of clients, server and effects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestsView {
    /// Clients, by number.
    pub clients: Vec<ClientView>,
    /// The server, if there is one.
    pub server: Option<ServerView>,
    /// Calls with effects, the newest first.
    pub effects: Vec<EffectView>,
}

/// A client's calls, budget and breaker.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientView {
    /// The calling node: a client or a middle tier.
    pub node: NodeId,
    /// Its open calls, oldest first; no more than can be shown.
    pub calls: Vec<CallView>,
    /// Number of open calls, including those not listed.
    pub open: usize,
    /// How many calls were done, and how many of them with another call's response.
    pub done: (u64, u64),
    /// Whole tokens in its retry budget, if it has one.
    pub tokens: Option<u64>,
    /// Text key of the circuit breaker's state, unless it is closed.
    pub breaker: Option<&'static str>,
}

/// An open call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallView {
    /// Its number at its client, from 1.
    pub n: u64,
    /// How many attempts were made.
    pub attempt: u32,
    /// Whether the call is backing off rather than awaiting a reply.
    pub backs_off: bool,
    /// Number of the call whose reply this one shares.
    pub joined: Option<u64>,
    /// Time until the timeout or the retry, microseconds.
    pub waits_us: u64,
    /// Time until the call's deadline, microseconds.
    pub left_us: u64,
}

/// The server's worker, queue and tables.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerView {
    /// The node of the last tier.
    pub node: NodeId,
    /// The request being processed, if any.
    pub working: Option<JobView>,
    /// Queued requests, oldest first; no more than can be shown.
    pub queue: Vec<JobView>,
    /// Number of queued requests, and how many of them have expired.
    pub waiting: (usize, usize),
    /// Maximum number of queued requests.
    pub capacity: usize,
    /// Requests that it would recognize: in progress, and done.
    pub known: (usize, usize),
    /// As many dead letters as can be shown, and their total number.
    pub set_aside: (Vec<SetAsideView>, usize),
}

/// A request in the dead-letter queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SetAsideView {
    /// The client that made the call.
    pub client: NodeId,
    /// Number of the call at its client, from 1.
    pub n: u64,
    /// Number of deliveries to the worker.
    pub deliveries: u32,
}

/// A request at the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JobView {
    /// The client that made the call.
    pub client: NodeId,
    /// Number of the call at its client, from 1.
    pub n: u64,
    /// Attempt number, from 1.
    pub attempt: u32,
    /// How long it has waited, microseconds.
    pub age_us: u64,
    /// Time until the attempt times out, microseconds; 0 if it has expired.
    pub left_us: u64,
}

/// A call that has, or should have, an effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EffectView {
    /// The client that made the call.
    pub client: NodeId,
    /// Its number at its client, from 1.
    pub n: u64,
    /// Number of times the call took effect.
    pub times: u32,
    /// The outcome reported to the caller: `ok`, `fail`, `unknown`, or `pending`.
    pub told: &'static str,
}

/// A second of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LoadSecond {
    /// Seconds since the start of the run.
    pub n: u64,
    /// Calls that began in it.
    pub demand: u32,
    /// Attempts that reached the server.
    pub offered: u32,
    /// Calls that succeeded, as seen by their callers.
    pub goodput: u32,
    /// Whether an injected fault was active.
    pub trouble: bool,
    /// The p50, p95 and p99 latency, microseconds; none if no call succeeded.
    pub latency_us: Option<[u64; 3]>,
    /// How many calls took how long, by class: see [`LoadSecond::class_us`].
    pub spread: [u16; CLASSES],
}

impl LoadSecond {
    /// Bounds of a latency class, microseconds; they grow by the square root of two per class.
    pub fn class_us(class: usize) -> (u64, u64) {
        class_us(class)
    }
}

/// The calls of a run; `None` if it has none.
pub fn requests_of(run: &dyn Run) -> Option<RequestsView> {
    CheckedWorld::<Calls>::of(run).map(|live| requests(live.world(), live.checks()))
}

/// Demand, load and goodput of a run by the second, oldest first; none if it has no calls.
pub fn load_of(run: &dyn Run) -> Vec<LoadSecond> {
    CheckedWorld::<Calls>::of(run).map_or_else(Vec::new, |live| load(live.checks()))
}

/// Maximum length of each list in a view.
const MOST: usize = 64;

/// Calls, the server, effects.
fn requests(world: &World<Calls>, checks: &RpcChecks) -> RequestsView {
    let mut view = RequestsView::default();
    for node in (0..world.hosts().len() as u16).map(NodeId) {
        let now_us = world.local_time(node).monotonic_us;
        match world.core(node) {
            Role::Client(client) => view.clients.push(client_view(node, client, now_us)),
            Role::Relay(relay) => view.clients.push(client_view(node, relay.client(), now_us)),
            Role::Server(server) => view.server = Some(server_view(node, server, now_us)),
        }
    }
    // Clients first, then tier by tier.
    let cluster = world.plan().cluster;
    sorted::sort_by_key(&mut view.clients, |client| !cluster.is_client(client.node));
    let effect =
        |(id, known): (crate::systems::rpc::core::message::CallId, &crate::systems::rpc::checks::effects::Known)| EffectView {
            client: id.client,
            n: u64::from(id.seq) + 1,
            times: known.times,
            told: match known.told {
                None => "pending",
                Some(CallOutcome::Ok(_)) => "ok",
                Some(CallOutcome::Fail) => "fail",
                Some(CallOutcome::Unknown) => "unknown",
            },
        };
    view.effects = checks.effects().newest().take(MOST).map(effect).collect();
    view
}

/// Demand, load and goodput by the second.
fn load(checks: &RpcChecks) -> Vec<LoadSecond> {
    let second = |(n, second): (u64, &crate::systems::rpc::checks::goodput::Second)| LoadSecond {
        n,
        demand: second.demand,
        offered: second.offered,
        goodput: second.goodput,
        trouble: second.trouble,
        latency_us: second.latency_us,
        spread: second.spread,
    };
    checks.goodput().seconds().map(second).collect()
}

fn client_view(node: NodeId, client: &Client, now_us: u64) -> ClientView {
    let calls = client.calls().take(MOST).map(|(seq, call)| {
        let (backs_off, until_us) = match call.phase {
            Phase::Waits(until_us) => (false, until_us),
            Phase::Backoff(until_us) => (true, until_us),
            Phase::Held => (true, now_us),
            Phase::Joined(_) => (false, client.ends_us(call)),
        };
        CallView {
            n: u64::from(seq) + 1,
            attempt: call.made,
            backs_off,
            joined: if let Phase::Joined(leader) = call.phase { Some(u64::from(leader) + 1) } else { None },
            waits_us: until_us.saturating_sub(now_us),
            left_us: client.ends_us(call).saturating_sub(now_us),
        }
    });
    let tokens = (client.config().budget.capacity > 0).then(|| client.bucket().tokens() / 1_000);
    let breaker = match client.breaker().state() {
        breaker::State::Closed => None,
        breaker::State::Open(_) => Some("requests.breaker.open"),
        breaker::State::HalfOpen { .. } => Some("requests.breaker.half-open"),
    };
    let counts = client.counts();
    let done = (counts.ok, counts.joined.min(counts.ok));
    ClientView { node, calls: calls.collect(), open: client.calls().len(), done, tokens, breaker }
}

fn server_view(node: NodeId, server: &Server, now_us: u64) -> ServerView {
    let job = |job: &Job| JobView {
        client: job.from,
        n: u64::from(job.attempt.id.seq) + 1,
        attempt: job.attempt.attempt,
        age_us: now_us.saturating_sub(job.arrived_us),
        left_us: job.until_us.saturating_sub(now_us),
    };
    let queue = server.queue();
    let set_aside = server.dead_letters().iter().take(MOST).map(|letter| SetAsideView {
        client: letter.attempt.id.client,
        n: u64::from(letter.attempt.id.seq) + 1,
        deliveries: letter.deliveries,
    });
    ServerView {
        set_aside: (set_aside.collect(), server.dead_letters().len()),
        node,
        working: server.working().map(job),
        queue: queue.iter().take(MOST).map(job).collect(),
        waiting: (queue.len(), queue.iter().filter(|job| job.until_us <= now_us).count()),
        capacity: server.config().capacity as usize,
        known: (server.dedup().len() - server.dedup().done(), server.dedup().done()),
    }
}
