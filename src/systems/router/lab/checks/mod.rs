//! The properties of global routing, checked live.
//!
//! Each property keeps the evidence of its first violation. After unchecked events, all other verdicts are unknown.
//! - payments are charged once, in whatever regions they were tried, in `charges`;
//! - checkers change their vote after enough results in a row, in `health`;
//! - a region's health follows from the votes, in `votes`;
//! - answers are what the policy says of records and health, in `answers`;
//! - resolvers keep answers for as long as they may, in `caches`.

mod answers;
mod caches;
mod charges;
mod health;
pub mod notes;
mod votes;
mod writes;

use crate::core;
use crate::core::config::Config;
use crate::core::message::Kind;
use crate::core::role::Role;
use crate::journal::seconds::Seconds;
use netsplit_base::{Encoder, encode_fields};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::Verdict;
use netsplit_contract::violation::{Judged, properties};
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::sync::Arc;

properties! {
    "router";
    ChargedOnce, "charged-once", CHARGED_ONCE_HOLDS, CHARGED_ONCE_UNKNOWN, Judged::Notes(&[&core::notes::CHARGES]);
    SteadyCheckers, "steady-checkers", STEADY_CHECKERS_HOLDS, STEADY_CHECKERS_UNKNOWN;
    HealthByVotes, "health-by-votes", HEALTH_BY_VOTES_HOLDS, HEALTH_BY_VOTES_UNKNOWN;
    AnswersByPolicy, "answers-by-policy", ANSWERS_BY_POLICY_HOLDS, ANSWERS_BY_POLICY_UNKNOWN, Judged::Replies;
    CachedForTtl, "cached-for-ttl", CACHED_FOR_TTL_HOLDS, CACHED_FOR_TTL_UNKNOWN, Judged::Replies;
}

/// All checkers of global routing.
#[derive(Clone, Debug)]
pub struct RouterChecks {
    config: Arc<Config>,
    events_seen: EventsSeen,
    violations: Violations,
    charges: charges::Charges,
    health: health::Health,
    votes: votes::Votes,
    answers: answers::Answers,
    dns_writes: writes::Writes,
    payments_writes: writes::Writes,
    caches: caches::Caches,
    seconds: Seconds,
}

// Only the individual checkers: `encode_state` puts the violations first.
encode_fields!(RouterChecks {
    charges, health, votes, answers, caches;
    skip config, events_seen, violations, dns_writes, payments_writes, seconds
});

impl RouterChecks {
    /// Checkers that have seen nothing yet.
    pub fn new(config: Arc<Config>) -> RouterChecks {
        RouterChecks {
            events_seen: EventsSeen::default(),
            violations: Violations::default(),
            charges: charges::Charges::default(),
            health: health::Health::new(&config),
            votes: votes::Votes::new(&config),
            answers: answers::Answers::new(&config),
            dns_writes: writes::Writes::default(),
            payments_writes: writes::Writes::default(),
            caches: caches::Caches::new(&config),
            seconds: Seconds::new(&config),
            config,
        }
    }

    /// Requests, errors and latencies by the second.
    pub fn seconds(&self) -> &Seconds {
        &self.seconds
    }
}

impl<D: Deployment<Node = Role>> Checker<D> for RouterChecks {
    #[inline]
    fn step(&mut self, event: &Event, world: &World<D>) {
        if !self.events_seen.advance(world) {
            return;
        }
        self.seconds.passes(event);
        if event.kind == EventKind::Acted {
            self.seconds.links(event, &self.config, world.kernel());
        }
        let Some(node) = event.node() else { return };
        let (config, violations) = (&*self.config, &mut self.violations);
        if let Some(region) = config.region_at(node) {
            self.seconds.region(event, config, region, world.process(node) == Process::Running, world.core(node));
        }
        if node == Config::DNS {
            self.dns_writes.added(event, node, world).into_iter().for_each(|record| self.answers.save(config, record));
        } else if node == Config::PAYMENTS {
            self.payments_writes
                .added(event, node, world)
                .into_iter()
                .for_each(|record| self.charges.charge(event, record, violations));
        }
        // A core keeps its last observations until its next step.
        if world.process(node) != Process::Running || !event.kind.is_step() {
            return;
        }
        let now_us = world.local_time(node).monotonic_us;
        match world.core(node) {
            Role::Checker(checker) => {
                self.health.checker(event, config, node, now_us, checker, violations);
                self.seconds.checker(checker);
            }
            Role::Dns(dns) => {
                let unsaved = world.hosts()[node.index()].disk.pending().map(|write| write.record.summary());
                let is_saved = unsaved.len() == 0;
                self.votes.step(event, config, now_us, dns, is_saved, violations);
                if let Some(answered) = dns.last() {
                    self.answers.answer(event, config, (answered, dns.healthy()), unsaved, violations);
                }
                self.seconds.health(event, dns.healthy());
            }
            Role::Users(users) => {
                self.caches.users(event, config, node, now_us, users, violations);
                self.charges.outcomes(event, world.history(), violations);
                self.seconds.users(event, config, node, users);
            }
            Role::Region(_) if event.delivers(Kind::Requests) || event.delivers(Kind::Pay) => {
                self.answers.arrival(event, config, node, self.votes.healthy(), violations);
            }
            Role::Region(_) | Role::Payments(_) => {}
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let unchecked = self.events_seen.unchecked(world);
        self.violations.verdicts(&TABLE, unchecked).collect()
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
