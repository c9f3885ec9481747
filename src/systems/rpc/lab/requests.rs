//! Data for the request views: calls and attempts, the server's queue, outcomes, and demand, load and goodput per second. All
//! times are remaining or elapsed durations by the node's own clock.

use crate::Calls;
use crate::checks::RpcChecks;
use crate::core::breaker;
use crate::core::call::{CallOutcome, Phase};
use crate::core::client::Client;
use crate::core::queue::Job;
use crate::core::role::Role;
use crate::core::server::Server;
use netsplit_base::NodeId;
use netsplit_base::sorted;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;

#[doc(inline)]
pub use crate::readings::{CallView, ClientView, EffectView, JobView, LoadSecond, RequestsView, ServerView, SetAsideView};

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
    let effect = |(id, known): (crate::core::message::CallId, &crate::checks::effects::Known)| EffectView {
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
    let second = |(n, second): (u64, &crate::checks::goodput::Second)| LoadSecond {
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
