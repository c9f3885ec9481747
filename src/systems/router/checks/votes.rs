//! A region is healthy if more than so many percent of the checkers that report say so. Without any, and across a restart of DNS,
//! its health stays as it was.
//!
//! A checker reports if DNS has heard from it within three of its intervals. For that long after DNS starts, a checker that it has
//! not heard yet may be counted either way.

use super::notes;
use super::{PropertyId, Violations};
use crate::base::encode::items;
use crate::base::{Note, encode_fields};
use crate::sim::trace::{Event, EventKind};
use crate::systems::router::core::config::{Config, Regions};
use crate::systems::router::core::dns::Dns;
use crate::systems::router::core::message::Kind;

/// The reports that have reached DNS.
#[derive(Clone, Debug)]
pub(super) struct Votes {
    /// By checker: when DNS last heard from it or started, microseconds on DNS's clock, and what it heard.
    heard: Vec<(u64, Option<Regions>)>,
    /// The healthy regions after the last step of DNS.
    healthy: Regions,
    /// DNS had no write under way then, so a crash is no reason to lose anything.
    is_saved: bool,
}

encode_fields!(Votes { heard => items(heard), healthy, is_saved });

impl Votes {
    pub(super) fn new(config: &Config) -> Votes {
        Votes { heard: vec![(0, None); config.checkers.len()], healthy: config.all_regions(), is_saved: true }
    }

    /// The regions that DNS considered healthy when it last ran.
    pub(super) fn healthy(&self) -> Regions {
        self.healthy
    }

    /// DNS did something, and has no write under way if `is_saved`.
    pub(super) fn step(
        &mut self,
        event: &Event,
        config: &Config,
        now_us: u64,
        (dns, is_saved): (&Dns, bool),
        violations: &mut Violations,
    ) {
        let before = std::mem::replace(&mut self.healthy, dns.healthy());
        let was_saved = std::mem::replace(&mut self.is_saved, is_saved);
        if event.kind == EventKind::Started {
            self.heard.fill((now_us, None));
            if let Some(region) = self.healthy.without(before).iter().next().filter(|_| was_saved) {
                let node = config.region(region);
                let note = Note::new(&notes::HEALTH_BY_VOTES_VIOLATED_FORGOT, [event.at_us, node.0.into()]);
                violations.at(PropertyId::HealthByVotes, event, note, &[], &[node]);
            }
            return;
        }
        if let Some(checker) = config.checker_at(event.peer).filter(|_| event.delivers(Kind::Report)) {
            self.heard[checker] = (now_us, Some(dns.reports()[checker]));
        }
        // By region, the votes for it; and the checkers that report, or may.
        let (mut votes, mut checkers, mut unheard) = ([0; u32::BITS as usize], 0, 0);
        for ((at_us, report), checker) in self.heard.iter().zip(&config.checkers) {
            if now_us.saturating_sub(*at_us) < 3 * checker.interval_us {
                checkers += 1;
                unheard += u32::from(report.is_none());
                report.unwrap_or_default().iter().for_each(|region| votes[usize::from(region)] += 1);
            }
        }
        let is_enough = |votes: u32| 100 * votes > config.healthy_percent * checkers;
        for region in config.all_regions().iter() {
            let (votes, is_healthy) = (votes[usize::from(region)], self.healthy.has(region));
            let is_right = match checkers {
                0 => is_healthy == before.has(region),
                _ => is_healthy == is_enough(votes) || is_healthy == is_enough(votes + unheard),
            };
            if !is_right {
                let node = config.region(region);
                let args = [event.at_us, node.0.into(), votes.into(), (checkers - unheard).into()];
                violations.at(PropertyId::HealthByVotes, event, Note::new(&notes::HEALTH_BY_VOTES_VIOLATED, args), &[], &[node]);
            }
        }
    }
}
