//! A region is healthy if more than so many percent of the checkers that report say so. Without any, and across a restart of DNS,
//! its health stays as it was.
//!
//! A checker reports if DNS has heard from it within three of its intervals. For that long after DNS starts, a checker that it has
//! not heard yet may be counted either way.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::config::{Config, Regions};
use crate::core::dns::Dns;
use crate::core::message::Kind;
use netsplit_base::encode::items;
use netsplit_base::{Note, encode_fields};
use netsplit_sim::trace::{Event, EventKind};

/// The number of its own intervals after which a silent checker stops counting.
const SILENT_INTERVALS: u64 = 3;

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

/// The votes of the checkers that count at one moment.
#[derive(Default)]
struct Tally {
    /// By region, the checkers that report it healthy.
    votes: [u32; u32::BITS as usize],
    /// The checkers that report, including the unheard ones.
    checkers: u32,
    /// The checkers that DNS has not heard since its recent start.
    unheard: u32,
}

impl Tally {
    /// Whether DNS may hold the verdict `is_healthy` on a region, which is healthy if more than `healthy_percent` of the checkers
    /// say so. Checkers that DNS has not heard since its recent start may be counted either way.
    fn allows(&self, region: u8, is_healthy: bool, config: &Config) -> bool {
        let is_enough = |votes: u32| 100 * votes > config.healthy_percent * self.checkers;
        let votes = self.votes[usize::from(region)];
        is_healthy == is_enough(votes) || is_healthy == is_enough(votes + self.unheard)
    }
}

impl Votes {
    pub(super) fn new(config: &Config) -> Votes {
        Votes { heard: vec![(0, None); config.checkers.len()], healthy: config.all_regions(), is_saved: true }
    }

    /// The regions that DNS considered healthy when it last ran.
    pub(super) fn healthy(&self) -> Regions {
        self.healthy
    }

    /// Checks the health of all regions after a step of DNS. `is_saved` says that DNS has no write under way.
    pub(super) fn step(
        &mut self,
        event: &Event,
        config: &Config,
        now_us: u64,
        dns: &Dns,
        is_saved: bool,
        violations: &mut Violations,
    ) {
        let before = std::mem::replace(&mut self.healthy, dns.healthy());
        let was_saved = std::mem::replace(&mut self.is_saved, is_saved);
        if event.kind == EventKind::Started {
            self.heard.fill((now_us, None));
            if was_saved {
                self.check_restart(before, event, config, violations);
            }
            return;
        }
        if event.delivers(Kind::Report)
            && let Some(checker) = config.checker_at(event.peer)
        {
            self.heard[checker] = (now_us, Some(dns.reports()[checker]));
        }
        self.check_health(before, &self.tally(config, now_us), event, config, violations);
    }

    /// Reports a violation if DNS has forgotten in a restart that a region is unhealthy. `before` has the healthy regions as DNS
    /// had saved them.
    fn check_restart(&self, before: Regions, event: &Event, config: &Config, violations: &mut Violations) {
        let Some(region) = self.healthy.without(before).iter().next() else { return };
        let node = config.region(region);
        let note = Note::new(&notes::HEALTH_BY_VOTES_VIOLATED_FORGOT, [event.at_us, node.0.into()]);
        violations.at(PropertyId::HealthByVotes, event, note, &[], &[node]);
    }

    /// Counts the latest report of each checker that has not been silent for too long. `now_us` is on DNS's clock.
    fn tally(&self, config: &Config, now_us: u64) -> Tally {
        let mut tally = Tally::default();
        for (&(heard_us, report), checker) in self.heard.iter().zip(&config.checkers) {
            if now_us.saturating_sub(heard_us) >= SILENT_INTERVALS * checker.interval_us {
                continue;
            }
            tally.checkers += 1;
            let Some(healthy) = report else {
                tally.unheard += 1;
                continue;
            };
            for region in healthy.iter() {
                tally.votes[usize::from(region)] += 1;
            }
        }
        tally
    }

    /// Checks that each region's health follows from the votes. If no checker reports, it must stay as it was `before` the step.
    fn check_health(&self, before: Regions, tally: &Tally, event: &Event, config: &Config, violations: &mut Violations) {
        for region in config.all_regions().iter() {
            let is_healthy = self.healthy.has(region);
            let is_right =
                if tally.checkers == 0 { is_healthy == before.has(region) } else { tally.allows(region, is_healthy, config) };
            if is_right {
                continue;
            }
            let node = config.region(region);
            let votes = tally.votes[usize::from(region)];
            let heard = tally.checkers - tally.unheard;
            let note = Note::new(&notes::HEALTH_BY_VOTES_VIOLATED, [event.at_us, node.0.into(), votes.into(), heard.into()]);
            violations.at(PropertyId::HealthByVotes, event, note, &[], &[node]);
        }
    }
}
