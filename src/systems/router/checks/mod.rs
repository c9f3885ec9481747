//! The properties of global routing, checked live; and its traffic by the second, which is shown and not judged.
//!
//! Each property keeps the evidence of its first violation. After unchecked events, all other verdicts are unknown.
//! - payments are charged once, in whatever regions they were tried, in [`charges`];
//! - checkers change their mind after enough results in a row, and a region's health follows from them, in [`health`];
//! - answers are what the policy says of records and health, in [`answers`];
//! - resolvers keep answers for as long as they may, in [`caches`];
//! - requests, errors and latencies are in [`seconds`].

mod answers;
mod caches;
mod charges;
mod health;
pub mod notes;
pub mod seconds;

use crate::base::Encoder;
use crate::contract::checker::Checker;
use crate::contract::fall::properties;
use crate::contract::verdict::Verdict;
use crate::sim::kernel::Process;
use crate::sim::trace::{Event, EventKind};
use crate::sim::{Deployment, World};
use crate::systems::router::core::config::Config;
use crate::systems::router::core::role::Role;
use std::sync::Arc;

properties! {
    "router";
    ChargedOnce, "charged-once", CHARGED_ONCE_HOLDS, CHARGED_ONCE_UNKNOWN;
    SteadyCheckers, "steady-checkers", STEADY_CHECKERS_HOLDS, STEADY_CHECKERS_UNKNOWN;
    HealthByVotes, "health-by-votes", HEALTH_BY_VOTES_HOLDS, HEALTH_BY_VOTES_UNKNOWN;
    AnswersByPolicy, "answers-by-policy", ANSWERS_BY_POLICY_HOLDS, ANSWERS_BY_POLICY_UNKNOWN;
    CachedForTtl, "cached-for-ttl", CACHED_FOR_TTL_HOLDS, CACHED_FOR_TTL_UNKNOWN;
}

/// All checkers of global routing.
#[derive(Clone, Debug)]
pub struct RouterChecks {
    config: Arc<Config>,
    /// The number of events observed. If more were executed, some went unchecked and the checkers' state is stale.
    told: u64,
    falls: Falls,
    charges: charges::Charges,
    health: health::Health,
    caches: caches::Caches,
    seconds: seconds::Seconds,
}

impl RouterChecks {
    /// Checkers that have seen nothing yet.
    pub fn new(config: Arc<Config>) -> RouterChecks {
        RouterChecks {
            told: 0,
            falls: Falls::default(),
            charges: charges::Charges::default(),
            health: health::Health::new(&config),
            caches: caches::Caches::new(&config),
            seconds: seconds::Seconds::new(&config),
            config,
        }
    }

    /// Requests, errors and latencies by the second.
    pub fn seconds(&self) -> &seconds::Seconds {
        &self.seconds
    }
}

/// Whether an event is a step of its node's core.
fn is_step(kind: EventKind) -> bool {
    use EventKind::{Delivered, Invoked, Persisted, Started, TimerFired, WriteFailed};
    matches!(kind, Started | Delivered | TimerFired | Persisted | WriteFailed | Invoked)
}

impl<D: Deployment<Node = Role>> Checker<D> for RouterChecks {
    #[inline]
    fn step(&mut self, event: &Event, world: &World<D>) {
        self.told += 1;
        if self.told != world.kernel().executed() {
            return;
        }
        self.seconds.passes(event);
        let Some(node) = event.node() else { return };
        let (config, falls) = (&*self.config, &mut self.falls);
        if let Some(region) = config.region_at(node) {
            self.seconds.region(event, region, world.process(node) == Process::Running, world.core(node));
        }
        // A core keeps its last observations until its next step.
        if world.process(node) != Process::Running || !is_step(event.kind) {
            return;
        }
        match world.core(node) {
            Role::Payments(_) => self.charges.event(event, falls),
            Role::Checker(checker) => self.health.checker(event, config, node, checker, falls),
            Role::Dns(dns) => {
                if event.kind == EventKind::Delivered {
                    health::votes(event, config, dns, falls);
                    answers::check(event, config, dns, falls);
                    self.seconds.health(event, dns.healthy());
                }
            }
            Role::Users(users) => {
                let now_us = world.local_time(node).monotonic_us;
                self.caches.users(event, config, node, now_us, users, falls);
                self.seconds.users(event, config, node, users);
            }
            Role::Region(_) => {}
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let unchecked = world.kernel().executed().saturating_sub(self.told);
        self.falls.verdicts(&TABLE, unchecked).collect()
    }

    fn fallen(&self) -> u32 {
        self.falls.count()
    }

    fn encode_state(&self, world: &World<D>, to: &mut Encoder) {
        let unchecked = world.kernel().executed() != self.told;
        to.bool(unchecked);
        self.falls.encode(to);
        if !unchecked {
            self.charges.encode(to);
            self.health.encode(to);
            self.caches.encode(to);
        }
    }
}
