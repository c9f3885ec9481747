//! What the views of requests show: calls and their attempts, what waits at the server, what became of calls, and demand, load and
//! goodput by the second. All times are those that are left, or have passed, by the clock of the node.

use crate::base::NodeId;
use crate::contract::live::Live;
use crate::contract::run::Run;
use crate::sim::World;
use crate::systems::rpc::Calls;
use crate::systems::rpc::checks::RpcChecks;
use crate::systems::rpc::checks::latency::{CLASSES, class_us};
use crate::systems::rpc::core::breaker;
use crate::systems::rpc::core::call::{Phase, CallOutcome};
use crate::systems::rpc::core::client::Client;
use crate::systems::rpc::core::queue::Job;
use crate::systems::rpc::core::role::Role;
use crate::systems::rpc::core::server::Server;

/// Everything that they show.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RequestsView {
    /// Clients, by number.
    pub clients: Vec<ClientView>,
    /// The server, if there is one.
    pub server: Option<ServerView>,
    /// Calls with effects, the newest first.
    pub effects: Vec<EffectView>,
}

/// A client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientView {
    /// Which.
    pub node: NodeId,
    /// Its open calls, oldest first; no more than can be shown.
    pub calls: Vec<CallView>,
    /// How many it has.
    pub open: usize,
    /// How many calls were done, and how many of them with another call's response.
    pub done: (u64, u64),
    /// Whole tokens in its budget of retries, if it has one.
    pub tokens: Option<u64>,
    /// Key of what its circuit breaker does, if that keeps anything back.
    pub breaker: Option<&'static str>,
}

/// A call that is not over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CallView {
    /// Its number at its client, from 1.
    pub n: u64,
    /// How many attempts were made.
    pub attempt: u32,
    /// It waits before it asks again, not for a reply.
    pub backs_off: bool,
    /// The call that it waits with, by its number: it asks nobody itself.
    pub joined: Option<u64>,
    /// How long it waits for that, microseconds.
    pub waits_us: u64,
    /// How long until its deadline, microseconds.
    pub left_us: u64,
}

/// The server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerView {
    /// Which.
    pub node: NodeId,
    /// What it works on.
    pub working: Option<JobView>,
    /// What waits, oldest first; no more than can be shown.
    pub queue: Vec<JobView>,
    /// How many wait, and how many of them nobody waits for.
    pub waiting: (usize, usize),
    /// How many have room.
    pub capacity: usize,
    /// Requests that it would recognise: in progress, and done.
    pub known: (usize, usize),
    /// Requests at which the worker has failed too often, and how many there are; no more than can be shown.
    pub set_aside: (Vec<SetAsideView>, usize),
}

/// A request that was set aside.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SetAsideView {
    /// Whose.
    pub client: NodeId,
    /// Number of the call at its client, from 1.
    pub n: u64,
    /// How often it was given to the worker.
    pub deliveries: u32,
}

/// A request at the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct JobView {
    /// Whose.
    pub client: NodeId,
    /// Number of the call at its client, from 1.
    pub n: u64,
    /// Which attempt.
    pub attempt: u32,
    /// How long it has waited, microseconds.
    pub age_us: u64,
    /// How much longer it is waited for, microseconds: 0 if nobody does.
    pub left_us: u64,
}

/// A call that has, or should have, an effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EffectView {
    /// Whose.
    pub client: NodeId,
    /// Its number at its client, from 1.
    pub n: u64,
    /// How often it was done.
    pub times: u32,
    /// What its caller was told: `ok`, `fail`, `unknown`, or `pending`.
    pub told: &'static str,
}

/// A second of a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LoadSecond {
    /// Its number, from 0.
    pub n: u64,
    /// Calls that began in it.
    pub demand: u32,
    /// Attempts that came to the server.
    pub offered: u32,
    /// Calls that were done, as far as their callers know.
    pub goodput: u32,
    /// Something was wrong that somebody did.
    pub trouble: bool,
    /// Within how long half of the calls that were done, 95 and 99 of 100 were done, microseconds; none if none was done.
    pub latency_us: Option<[u64; 3]>,
    /// How many calls took how long, by class: see [`LoadSecond::class_us`].
    pub spread: [u16; CLASSES],
}

impl LoadSecond {
    /// From when to when a class of times goes, microseconds; each is longer than the one before by the root of two.
    pub fn class_us(class: usize) -> (u64, u64) {
        class_us(class)
    }
}

/// The calls of a run; `None` if it has none.
pub fn requests_of(run: &dyn Run) -> Option<RequestsView> {
    Live::<Calls>::of(run).map(|live| requests(live.world(), live.checks()))
}

/// Demand, load and goodput of a run by the second, oldest first; none if it has no calls.
pub fn load_of(run: &dyn Run) -> Vec<LoadSecond> {
    Live::<Calls>::of(run).map_or_else(Vec::new, |live| load(live.checks()))
}

/// More of anything is not shown.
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
    // Whoever called first comes first, then tier by tier.
    let cluster = world.plan().cluster;
    view.clients.sort_by_key(|client| !cluster.is_client(client.node));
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
