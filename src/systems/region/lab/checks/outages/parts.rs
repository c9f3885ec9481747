//! The parts of an outage's RTO, for the map and the time bar.

use super::{NOT_YET, Outage, Recovery};
use crate::core::config::Config;
use std::ops::Range;

/// The thing that stalled users are waiting for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    /// The health checks have yet to find the region unhealthy.
    Detection,
    /// An operator has yet to order the failover.
    Decision,
    Promotion,
    NoWriter,
    NoLeader,
    NoHome,
    /// A user is cut off from DNS, and its region has failed or is cut off too.
    CutOff,
    /// A user's DNS answer still names a failed region.
    Dns,
    Retries,
}

impl Part {
    /// The key of its text, which takes a `time`.
    pub(crate) fn key(self) -> &'static str {
        match self {
            Part::Detection => "region.view.part.detection",
            Part::Decision => "region.view.part.decision",
            Part::Promotion => "region.view.part.promotion",
            Part::NoWriter => "region.view.part.no-writer",
            Part::NoLeader => "region.view.part.no-leader",
            Part::NoHome => "region.view.part.no-home",
            Part::CutOff => "region.view.part.cut-off",
            Part::Dns => "region.view.part.dns",
            Part::Retries => "region.view.part.retries",
        }
    }
}

impl Outage {
    /// At most three consecutive parts from the start of the outage until a time, microseconds.
    pub(crate) fn parts(&self, config: &Config, end_us: u64) -> Vec<(Part, Range<u64>)> {
        let mut parts: Vec<(Part, Range<u64>)> = Vec::new();
        for (part, until_us) in self.part_ends(config, end_us) {
            let from_us = parts.last().map_or(self.since_us, |(_, span)| span.end);
            let span = from_us..until_us.min(end_us);
            match parts.last_mut() {
                _ if span.is_empty() => {}
                Some((previous, known)) if *previous == part => known.end = span.end,
                _ => parts.push((part, span)),
            }
        }
        parts
    }

    /// The parts in their order, each with its end. A part that ends before the previous one does is empty.
    fn part_ends(&self, config: &Config, end_us: u64) -> Vec<(Part, u64)> {
        let (obstacle, blocked_us) = self.obstacle.unwrap_or((Part::Retries, self.since_us));
        if let Some(failover) = self.failover.filter(|failover| failover.at_us < end_us) {
            let first = if failover.is_automatic { Part::Detection } else { Part::Decision };
            let waits = [(Part::Retries, failover.promoted_us), (Part::Dns, self.misrouted_us), (obstacle, blocked_us)];
            let (last, _) = waits.into_iter().fold(waits[0], |longest, wait| if wait.1 > longest.1 { wait } else { longest });
            return vec![(first, failover.at_us), (Part::Promotion, failover.promoted_us), (last, NOT_YET)];
        }
        let noticed_us = self.noticed_us.unwrap_or(NOT_YET);
        // If the region came back before DNS noticed anything, DNS had no part in the recovery.
        let waits_for_dns = self.misrouted_us > blocked_us && (noticed_us < end_us || self.recovery == Recovery::Pending);
        let awaits_failover = obstacle == Part::NoWriter && config.settings.fails_over;
        let mut ends = Vec::from_iter(awaits_failover.then_some((Part::Detection, noticed_us.min(blocked_us))));
        ends.push((obstacle, blocked_us));
        ends.extend(waits_for_dns.then_some((Part::Detection, noticed_us)));
        ends.push((if waits_for_dns { Part::Dns } else { Part::Retries }, NOT_YET));
        ends
    }
}
