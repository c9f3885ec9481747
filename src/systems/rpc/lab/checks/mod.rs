//! The properties of requests and replies, checked live.
//!
//! The checks read what clients and the server did in their last step. Each keeps the evidence of its first violation. Once
//! events go unchecked, every property not yet violated is unknown.
//!
//! - [`effects`]: the effects of a call against its reported outcome;
//! - `calls`: attempts, deadlines and replies;
//! - `clean_end`: work for callers that gave up without canceling;
//! - `retries`, `breakers`, `rates`: backoff and budgets, circuit breakers, rate limits;
//! - `reads`: read your writes;
//! - `work`: expired and repeatedly failing requests;
//! - `tiers`: attempts per call at the last tier;
//! - [`goodput`]: load and recovery per second.

mod breakers;
mod calls;
mod clean_end;
pub mod effects;
pub mod goodput;
pub mod notes;
mod rates;
mod reads;
mod retries;
mod tiers;
mod work;

use crate::core;
use crate::core::config::Config;
use crate::core::message::{CallId, Message};
use crate::core::role::Role;
use crate::journal::load;
use netsplit_base::time::SECOND;
use netsplit_base::{Encoder, EventId, LocalTime, NodeId, Note, encode_fields};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_contract::violation::{Judged, properties};
use netsplit_sim::kernel::Process;
use netsplit_sim::plan::Channel;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::sync::Arc;

// The events that the checks judge.
const EFFECTS: Judged = Judged::Notes(&[&core::notes::SUCCEEDS, &core::notes::CHARGES]);
const CALLS: Judged = Judged::Notes(&[&core::notes::ASKS]);
const RETRIES: Judged = Judged::Notes(&[
    &core::notes::TIMES_OUT,
    &core::notes::IS_TURNED_AWAY,
    &core::notes::BACKS_OFF,
    &core::notes::HAS_NO_BUDGET,
    &core::notes::HAS_NO_BUDGET_TO_HEDGE,
    &core::notes::HEDGES,
]);
const REFUSALS: Judged = Judged::Notes(&[&core::notes::IS_REFUSED, &core::notes::IS_SET_ASIDE, &core::notes::HEARS_OF_CHANGE]);
const OPENINGS: Judged = Judged::Notes(&[&core::notes::BREAKER_OPENS]);

properties! {
    "rpc";
    EffectOnce, "effect-once", EFFECT_ONCE_HOLDS, EFFECT_ONCE_UNKNOWN, EFFECTS;
    OkMeansDone, "ok-means-done", OK_MEANS_DONE_HOLDS, OK_MEANS_DONE_UNKNOWN, EFFECTS;
    FailMeansNone, "fail-means-none", FAIL_MEANS_NONE_HOLDS, FAIL_MEANS_NONE_UNKNOWN, Judged::Notes(&[&core::notes::FAILS]);
    WithinDeadline, "within-deadline", WITHIN_DEADLINE_HOLDS, WITHIN_DEADLINE_UNKNOWN, CALLS;
    BoundedAttempts, "bounded-attempts", BOUNDED_ATTEMPTS_HOLDS, BOUNDED_ATTEMPTS_UNKNOWN, CALLS;
    RetryBudget, "retry-budget", RETRY_BUDGET_HOLDS, RETRY_BUDGET_UNKNOWN, RETRIES;
    NoLateWork, "no-late-work", NO_LATE_WORK_HOLDS, NO_LATE_WORK_UNKNOWN, CALLS;
    Recovers, "recovers", RECOVERS_HOLDS, RECOVERS_UNKNOWN, CALLS;
    RightReply, "right-reply", RIGHT_REPLY_HOLDS, RIGHT_REPLY_UNKNOWN, CALLS;
    RepliesCount, "replies-count", REPLIES_COUNT_HOLDS, REPLIES_COUNT_UNKNOWN, CALLS;
    BackoffBounds, "backoff-bounds", BACKOFF_BOUNDS_HOLDS, BACKOFF_BOUNDS_UNKNOWN, RETRIES;
    FinalRefusals, "final-refusals", FINAL_REFUSALS_HOLDS, FINAL_REFUSALS_UNKNOWN, REFUSALS;
    CleanEnd, "clean-end", CLEAN_END_HOLDS, CLEAN_END_UNKNOWN, CALLS;
    BoundedWork, "bounded-work", BOUNDED_WORK_HOLDS, BOUNDED_WORK_UNKNOWN, Judged::Notes(&[&core::notes::PASSES_ON]);
    BoundedDeliveries, "bounded-deliveries", BOUNDED_DELIVERIES_HOLDS, BOUNDED_DELIVERIES_UNKNOWN, Judged::Notes(&[&core::notes::WORK_FAILS]);
    BreakerHolds, "breaker-holds", BREAKER_HOLDS_HOLDS, BREAKER_HOLDS_UNKNOWN, OPENINGS;
    BreakerTriesAgain, "breaker-tries-again", BREAKER_TRIES_AGAIN_HOLDS, BREAKER_TRIES_AGAIN_UNKNOWN, OPENINGS;
    ReadsOwnWrites, "reads-own-writes", READS_OWN_WRITES_HOLDS, READS_OWN_WRITES_UNKNOWN, Judged::Notes(&[&core::notes::READS]);
    WithinRate, "within-rate", WITHIN_RATE_HOLDS, WITHIN_RATE_UNKNOWN, CALLS;
}

/// All checkers of requests and replies.
#[derive(Clone, Debug)]
pub struct RpcChecks {
    config: Arc<Config>,
    events_seen: EventsSeen,
    violations: Violations,
    effects: effects::Effects,
    calls: calls::Calls,
    clean_end: clean_end::CleanEnd,
    retries: retries::Retries,
    breakers: breakers::Breakers,
    rates: rates::Rates,
    work: work::Work,
    reads: reads::Reads,
    goodput: goodput::Goodput,
    tiers: tiers::Tiers,
    load: load::Load,
}

// Only the individual checkers: `encode_state` puts the violations first.
encode_fields!(RpcChecks {
    effects, calls, clean_end, retries, breakers, rates, work, reads, goodput, tiers;
    skip config, events_seen, violations, load
});

impl RpcChecks {
    /// Checkers that have seen nothing yet.
    pub fn new(config: Arc<Config>) -> RpcChecks {
        RpcChecks {
            config,
            events_seen: EventsSeen::default(),
            violations: Violations::default(),
            effects: effects::Effects::default(),
            calls: calls::Calls::default(),
            clean_end: clean_end::CleanEnd::default(),
            retries: retries::Retries::default(),
            breakers: breakers::Breakers::default(),
            rates: rates::Rates::default(),
            work: work::Work::default(),
            reads: reads::Reads::default(),
            goodput: goodput::Goodput::default(),
            tiers: tiers::Tiers::default(),
            load: load::Load::default(),
        }
    }

    /// How often each call had an effect.
    pub fn effects(&self) -> &effects::Effects {
        &self.effects
    }

    /// Demand, load and goodput by the second.
    pub fn goodput(&self) -> &goodput::Goodput {
        &self.goodput
    }

    /// Attempts, the queue, faults and breakers over time.
    pub(crate) fn load(&self) -> &load::Load {
        &self.load
    }

    pub(crate) fn config(&self) -> &Config {
        &self.config
    }

    /// The time from the end of the last tier's latest injected fault until most calls succeeded again, in whole seconds as
    /// the Plot view gives it. Microseconds.
    pub(crate) fn recovered_after_us(&self) -> Option<u64> {
        let fault = self.load.faults().iter().rfind(|fault| fault.from_us < fault.to_us)?;
        let complete = self.goodput.seconds().rev().skip(1).map(|(n, second)| (n, second.demand, second.goodput));
        Some(goodput::outage_end_us(complete)?.checked_sub(fault.to_us)? / SECOND * SECOND)
    }

    /// Whether goodput has missed its time limit for recovery and is still not back.
    pub(crate) fn is_stuck(&self) -> bool {
        self.goodput.bad_us() > self.config.recovery_us
    }
}

impl RpcChecks {
    /// Why recovery cannot be judged yet: a fault is still active, or ended too recently.
    fn recovery_not_due<D: Deployment<Node = Role>>(&self, world: &World<D>) -> Option<Note> {
        let now = clock_at(world, self.config.worker(), world.kernel().now_us());
        if has_trouble(world, &self.config) || self.config.trigger.is_on_within(now, now.saturating_add(1)) {
            return Some(Note::new(&notes::RECOVERS_NOT_DUE, []));
        }
        let bad_us = self.goodput.bad_us();
        (bad_us > 0).then(|| Note::new(&notes::RECOVERS_NOT_YET, [bad_us, self.config.recovery_us]))
    }
}

/// A node's clock readings.
fn clock<D: Deployment>(world: &World<D>, node: NodeId) -> LocalTime {
    world.kernel().node(node).map_or(LocalTime::default(), |state| state.clock.read(world.kernel().now_us()))
}

/// What a node's monotonic clock showed at a moment up to now, microseconds, if its rate was then what it is now.
fn clock_at<D: Deployment>(world: &World<D>, node: NodeId, at_us: u64) -> u64 {
    let now_us = world.kernel().now_us();
    let Some(state) = world.kernel().node(node) else { return at_us };
    let ago_us = state.clock.local(now_us.saturating_sub(at_us));
    state.clock.read(now_us).monotonic_us.saturating_sub(ago_us)
}

/// The first arguments of most notes on a call: time, client and call number.
fn whose(event: &Event, id: CallId) -> [u64; 3] {
    [event.at_us, id.client.0.into(), u64::from(id.seq) + 1]
}

impl<D: Deployment<Node = Role>> Checker<D> for RpcChecks {
    #[inline]
    fn step(&mut self, event: &Event, world: &World<D>) {
        if !self.events_seen.advance(world) {
            return;
        }
        let violations = &mut self.violations;
        let server = self.config.worker();
        let is_troubled = || has_trouble(world, &self.config);
        self.goodput.passes(event, &self.config, (is_troubled, |at_us| clock_at(world, server, at_us)), violations);
        self.load.event(event, world, server, is_troubled);
        self.calls.event(event, world, &self.config, violations);
        let Some(node) = event.node().filter(|node| event.kind.is_step() && world.process(*node) == Process::Running) else {
            return;
        };
        if event.kind == EventKind::Started {
            self.retries.starts(node);
            self.breakers.starts(node);
            match world.core(node) {
                Role::Client(_) => {
                    self.reads.starts(node);
                    self.tiers.starts(node);
                    self.rates.starts(node, clock(world, node).monotonic_us);
                }
                Role::Server(server) => {
                    self.reads.server_starts(server);
                    self.effects.server_starts();
                    self.work.server_starts();
                    self.clean_end.server_starts();
                }
                Role::Relay(_) => {}
            }
        }
        if let Role::Client(client) = world.core(node) {
            self.clean_end.client(event, node, client.observations(), |id| has_cancelled(world, event.id, id), violations);
        }
        match world.core(node) {
            Role::Client(client) if !client.observations().is_empty() => {
                self.effects.client(event, node, client, violations);
                let now_us = clock(world, node).monotonic_us;
                self.calls.client(event, client, now_us, violations);
                self.breakers.client(event, node, client, now_us, violations);
                self.rates.client(event, node, client, now_us, violations);
                self.reads.client(event, node, client, violations);
                self.retries.client(event, node, client, now_us, violations);
                self.goodput.client(client);
                self.tiers.client(client);
            }
            Role::Relay(relay) => {
                let Some(client) = relay.asking() else { return };
                let now_us = clock(world, node).monotonic_us;
                self.calls.client(event, client, now_us, violations);
                self.retries.client(event, node, client, now_us, violations);
            }
            Role::Server(server) => {
                self.clean_end.server(event, server, violations);
                if !server.observations().is_empty() {
                    self.tiers.server(event, server, violations);
                    self.effects.server(event, node, server, violations);
                    let observed = (server.observations(), self.config.max_receives);
                    self.work.server(event, node, observed, clock(world, node), violations);
                    self.goodput.server(server);
                }
            }
            Role::Client(_) => {}
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let unchecked = self.events_seen.unchecked(world);
        let not_due = if unchecked == 0 { self.recovery_not_due(world) } else { None };
        let mut verdicts: Vec<Verdict> = self.violations.verdicts(&TABLE, unchecked).collect();
        let note_if = |condition: bool, kind| condition.then(|| Note::new(kind, []));
        for (property, why) in [
            (PropertyId::FailMeansNone, note_if(self.effects.has_forgotten(), &notes::FAIL_MEANS_NONE_UNKNOWN_CRASH)),
            (PropertyId::Recovers, not_due),
            (PropertyId::ReadsOwnWrites, note_if(self.reads.has_lost, &notes::READS_OWN_WRITES_UNKNOWN_DISK)),
            (PropertyId::BoundedWork, note_if(self.tiers.is_lost(), &notes::BOUNDED_WORK_UNKNOWN_FAR)),
        ] {
            verdicts[property as usize] = verdicts[property as usize].clone().open_because(why);
        }
        if let (Verdict { status: Status::Holds, note, .. }, Some(at_us)) =
            (&mut verdicts[PropertyId::Recovers as usize], self.goodput.recovered_us())
        {
            *note = Note::new(&notes::RECOVERS_AT, [at_us]);
        }
        verdicts
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, world: &World<D>, to: &mut Encoder) {
        let unchecked = !self.events_seen.is_complete(world.kernel().executed());
        to.bool(unchecked);
        self.violations.encode(to);
        if !unchecked {
            to.put(self);
        }
    }
}

/// Whether a client canceled a call in this event, whose messages are still in flight.
fn has_cancelled<D: Deployment<Node = Role>>(world: &World<D>, event: EventId, id: CallId) -> bool {
    world.sent_in(event).any(|(_, message)| *message == Message::Cancel { id })
}

/// Whether an injected fault is active: a node is down, paused or slow, or a link is blocked or worse than the network's default.
/// A longer delay counts only if the way through all tiers and back could take more than half of an attempt's time.
fn has_trouble<D: Deployment>(world: &World<D>, config: &Config) -> bool {
    let kernel = world.kernel();
    let nodes = 0..world.hosts().len() as u16;
    let down =
        |node: NodeId| world.process(node) != Process::Running || kernel.node(node).is_some_and(|node| node.slow.is_some());
    let usual = world.plan().network.default;
    let harmless_us = config.timeout_us.min(config.deadline_us) / (4 * u64::from(world.plan().cluster.servers));
    let longest_us = |channel: Channel| channel.delay_us_max.saturating_add(channel.reorder_us_max);
    let is_faulty = |channel: Channel| {
        let is_slower = longest_us(channel) > longest_us(usual) || channel.reorder_ppm > usual.reorder_ppm;
        channel.loss_ppm > usual.loss_ppm
            || channel.duplicate_ppm > usual.duplicate_ppm
            || (is_slower && longest_us(channel) > harmless_us)
    };
    nodes.map(NodeId).any(down) || kernel.links.is_any_blocked(kernel.now_us()) || kernel.links.has_faulty_rule(is_faulty)
}

/// An event for the unit tests of the checkers.
#[cfg(test)]
fn test_event(kind: EventKind) -> Event {
    let none = EventId::NONE;
    Event { id: none, at_us: 1, cause: none, item: none, kind, sub: 0, peer: NodeId(0), detail: 0 }
}

/// The first attempt of a read, for the same tests.
#[cfg(test)]
fn test_attempt() -> super::core::message::Attempt {
    use super::core::message::{Ask, Attempt};
    let (id, ask) = (CallId { client: NodeId(1), seq: 0 }, Ask::Read { account: 0 });
    Attempt { id, origin: id, retries: 0, attempt: 1, key: None, ask, work_us: 0, left_us: 0, call_left_us: 0 }
}
