//! A resolver uses an answer for as long as it may, and asks again no sooner.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::config::Config;
use crate::core::users::{Step, Users};
use netsplit_base::encode::items;
use netsplit_base::{NodeId, Note, encode_fields};
use netsplit_sim::trace::{Event, EventKind};

/// The last DNS answer that each resolver received.
#[derive(Clone, Debug)]
pub(super) struct Caches {
    /// By resolver; those of the same users stand together.
    cached: Vec<Option<CacheEntry>>,
    /// Where those of each users begin.
    first: Vec<u32>,
}

encode_fields!(Caches {
    cached => items(cached.iter().map(|entry| (entry.is_some(), entry.map_or((0, 0), |entry| (entry.at_us, entry.most_us)))));
    skip first
});

/// The arrival time of an answer and its maximum age, microseconds by the clock of its users.
#[derive(Clone, Copy, Debug)]
struct CacheEntry {
    at_us: u64,
    most_us: u64,
}

impl Caches {
    pub(super) fn new(config: &Config) -> Caches {
        let mut first = vec![0];
        for users in &config.users {
            first.push(first[first.len() - 1] + users.resolvers.max(1));
        }
        Caches { cached: vec![None; first[first.len() - 1] as usize], first }
    }

    /// Users did something.
    pub(super) fn users(
        &mut self,
        event: &Event,
        config: &Config,
        node: NodeId,
        now_us: u64,
        users: &Users,
        violations: &mut Violations,
    ) {
        let Some(at) = config.users_at(node) else { return };
        let own = &mut self.cached[self.first[at] as usize..self.first[at + 1] as usize];
        if event.kind == EventKind::Started {
            own.fill(None);
        }
        for step in users.steps() {
            let (resolver, kind) = match *step {
                Step::Hears { resolver, ttl_us } => {
                    let settings = &config.users[at];
                    let least_us = if resolver < settings.late_resolvers { settings.least_ttl_us } else { 0 };
                    // Only a resolver's first answer may be partly used up. The TTL of all others is the one that the plan sets.
                    let ttl_us = if own[resolver as usize].is_none() { ttl_us.min(config.ttl_us) } else { config.ttl_us };
                    own[resolver as usize] = Some(CacheEntry { at_us: now_us, most_us: ttl_us.max(least_us) });
                    continue;
                }
                Step::Uses { resolver } => (resolver, &notes::CACHED_FOR_TTL_VIOLATED),
                Step::Asks { resolver } => (resolver, &notes::CACHED_FOR_TTL_VIOLATED_EARLY),
                _ => continue,
            };
            let Some(cached) = own[resolver as usize] else { continue };
            let age_us = now_us.saturating_sub(cached.at_us);
            let is_wrong = if matches!(step, Step::Uses { .. }) { age_us > cached.most_us } else { age_us < cached.most_us };
            if is_wrong {
                let args = [event.at_us, node.0.into(), age_us, cached.most_us];
                violations.at(PropertyId::CachedForTtl, event, Note::new(kind, args), &[], &[node]);
            }
        }
    }
}
