//! What DNS answers at the cursor, and what the users' resolvers have cached.

use crate::Router;
use crate::core::config::{Config, REGIONS_MAX, Regions};
use crate::core::policy;
use crate::core::role::Role;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

#[derive(Default)]
pub(super) struct Answers {
    /// The regions that DNS would name to a resolver somewhere.
    pub(super) offered: Regions,
    /// For each node of users; `None` if they do not run or have no answer yet.
    caches: Vec<Option<CachedAnswer>>,
}

/// The answer that stands for all resolvers of some users: the outdated one that expires last, or else that of the first resolver.
#[derive(Clone, Copy)]
pub(super) struct CachedAnswer {
    pub(super) left_us: u64,
    /// DNS would no longer give this answer.
    pub(super) is_outdated: bool,
}

impl Answers {
    pub(super) fn of(run: &dyn Run, now_us: u64) -> Option<Answers> {
        let world = CheckedWorld::<Router>::of(run)?.world();
        let config = world.deployment().config();
        let Role::Dns(dns) = world.core(Config::DNS) else { return None };
        let by_place: Vec<Regions> = (0..REGIONS_MAX).map(|place| policy::candidates(config, &dns.records(), place)).collect();
        // The cursor may stand between two events.
        let ahead_us = now_us.saturating_sub(run.now_us());
        let mut caches = Vec::new();
        for (at, users) in config.users.iter().enumerate() {
            caches.push(cached_answer(world, config.users(at), by_place[usize::from(users.place)], ahead_us));
        }
        Some(Answers { offered: Regions(by_place.iter().fold(0, |all, answer| all | answer.0)), caches })
    }

    /// The answer of the users with this index.
    pub(super) fn cache(&self, users: usize) -> Option<CachedAnswer> {
        self.caches.get(users).copied().flatten()
    }

    /// The seconds until these users have no outdated answer left; `None` if they have none now.
    pub(super) fn outdated_for_s(&self, users: usize) -> Option<u64> {
        self.cache(users).filter(|cache| cache.is_outdated).map(|cache| cache.left_us.div_ceil(SECOND))
    }
}

/// `current` has the regions that DNS may name to these users now.
fn cached_answer(world: &World<Router>, node: NodeId, current: Regions, ahead_us: u64) -> Option<CachedAnswer> {
    let Role::Users(users) = world.core(node) else { return None };
    if world.process(node) != Process::Running {
        return None;
    }
    let now_us = world.local_time(node).monotonic_us.saturating_add(ahead_us);
    let mut outdated_us = 0;
    for resolver in users.resolvers() {
        let cached = resolver.cached();
        if !cached.without(current).is_empty() || cached.is_empty() != current.is_empty() {
            outdated_us = outdated_us.max(resolver.known_until_us().unwrap_or(0).saturating_sub(now_us));
        }
    }
    if outdated_us > 0 {
        return Some(CachedAnswer { left_us: outdated_us, is_outdated: true });
    }
    let until_us = users.resolvers().first()?.known_until_us()?;
    Some(CachedAnswer { left_us: until_us.saturating_sub(now_us), is_outdated: false })
}
