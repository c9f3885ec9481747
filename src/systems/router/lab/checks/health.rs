//! A checker changes its vote on a region after as many results in a row as its threshold says, no sooner and no later. After a
//! restart it votes for a region only once that has passed a check.
//!
//! The core says when a check ends. Whether it passed is read from the messages: a good reply, in time after the connection.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::checker::Checker;
use crate::core::config::Config;
use crate::core::message::Kind;
use netsplit_base::encode::items;
use netsplit_base::{NodeId, Note, encode_fields};
use netsplit_sim::trace::{Event, EventKind};

/// The vote that each health checker should have on each region.
#[derive(Clone, Debug)]
pub(super) struct Health {
    /// By checker and region.
    due: Vec<Vote>,
    regions: usize,
}

encode_fields!(Health { due => items(due); skip regions });

#[derive(Clone, Copy, Debug)]
struct Vote {
    is_healthy: bool,
    /// Results in a row that speak against it.
    against: u32,
    /// The checker has restarted, and the region has not passed a check since.
    is_unfounded: bool,
    /// When the region last accepted a connection, microseconds on the checker's clock.
    connected_us: Option<u64>,
}

encode_fields!(Vote { is_healthy, against, is_unfounded, connected_us });

const NEW: Vote = Vote { is_healthy: true, against: 0, is_unfounded: false, connected_us: None };

impl Health {
    pub(super) fn new(config: &Config) -> Health {
        let regions = config.regions.len();
        Health { due: vec![NEW; regions * config.checkers.len()], regions }
    }

    /// A checker did something.
    pub(super) fn checker(
        &mut self,
        event: &Event,
        config: &Config,
        node: NodeId,
        now_us: u64,
        checker: &Checker,
        violations: &mut Violations,
    ) {
        let Some(at) = config.checker_at(node) else { return };
        let (own, settings) = (&mut self.due[at * self.regions..][..self.regions], &config.checkers[at]);
        if event.kind == EventKind::Started {
            own.fill(Vote { is_unfounded: event.is_restart() && now_us > 0, ..NEW });
        }
        let sender = config.region_at(event.peer);
        if let Some(region) = sender.filter(|_| event.delivers(Kind::Connected)) {
            own[usize::from(region)].connected_us = Some(now_us);
        }
        for ((vote, view), region) in own.iter_mut().zip(checker.views()).zip(0..) {
            if checker.results().iter().any(|result| result.region == region) {
                let is_in_time = vote.connected_us.is_none_or(|at_us| now_us.saturating_sub(at_us) <= settings.timeout_us);
                let passes = event.delivers(Kind::Checked) && event.says_yes() && sender == Some(region) && is_in_time;
                vote.against = if passes == vote.is_healthy { 0 } else { vote.against + 1 };
                vote.is_unfounded &= !passes;
            }
            let (results, threshold) = (vote.against, settings.threshold);
            if results >= threshold {
                (vote.is_healthy, vote.against) = (!vote.is_healthy, 0);
            }
            let region = config.region(region);
            let [at_us, node_n, region_n] = [event.at_us, node.0.into(), region.0.into()];
            let note = if view.is_healthy != vote.is_healthy && results >= threshold {
                Note::new(&notes::STEADY_CHECKERS_VIOLATED_LATE, [at_us, node_n, region_n, results.into()])
            } else if view.is_healthy != vote.is_healthy {
                Note::new(&notes::STEADY_CHECKERS_VIOLATED, [at_us, node_n, region_n, results.into(), threshold.into()])
            } else if view.is_healthy && vote.is_unfounded && checker.has_reported() {
                Note::new(&notes::STEADY_CHECKERS_VIOLATED_UNFOUNDED, [at_us, node_n, region_n])
            } else {
                continue;
            };
            violations.at(PropertyId::SteadyCheckers, event, note, &[], &[node, region]);
        }
    }
}
