//! A checker changes its mind about a region after as many results in a row as its threshold says, no sooner and no later; and a
//! region is healthy if more than so many percent of the checkers say so.

use super::notes;
use super::{Falls, P};
use crate::base::{Encoder, NodeId, Note};
use crate::sim::trace::{Event, EventKind};
use crate::systems::router::core::checker::{CheckResult, Checker};
use crate::systems::router::core::config::{Config, Regions};
use crate::systems::router::core::dns::Dns;

/// The health status that each health checker should report for each region.
#[derive(Clone, Debug)]
pub(super) struct Health {
    /// By checker and region.
    due: Vec<Opinion>,
    regions: usize,
}

#[derive(Clone, Copy, Debug)]
struct Opinion {
    is_healthy: bool,
    /// Results in a row that speak against it.
    against: u32,
}

const WELL: Opinion = Opinion { is_healthy: true, against: 0 };

impl Health {
    pub(super) fn new(config: &Config) -> Health {
        let regions = config.regions.len();
        Health { due: vec![WELL; regions * config.checkers.len()], regions }
    }

    /// A checker did something.
    pub(super) fn checker(&mut self, event: &Event, config: &Config, node: NodeId, checker: &Checker, falls: &mut Falls) {
        let Some(at) = config.checker_at(node) else { return };
        let own = &mut self.due[at * self.regions..][..self.regions];
        if event.kind == EventKind::Started {
            own.fill(WELL);
        }
        let threshold = config.checkers[at].threshold;
        for CheckResult { region, reply } in checker.results() {
            let opinion = &mut own[usize::from(*region)];
            let speaks_against = (*reply == Some(true)) != opinion.is_healthy;
            opinion.against = if speaks_against { opinion.against + 1 } else { 0 };
            let results = opinion.against;
            if results >= threshold {
                *opinion = Opinion { is_healthy: !opinion.is_healthy, against: 0 };
            }
            if checker.healthy().has(*region) == opinion.is_healthy {
                continue;
            }
            let region = config.region(*region);
            let [at_us, node_n, region_n] = [event.at_us, node.0.into(), region.0.into()];
            let note = if results >= threshold {
                Note::new(&notes::STEADY_CHECKERS_VIOLATED_LATE, [at_us, node_n, region_n, results.into()])
            } else {
                Note::new(&notes::STEADY_CHECKERS_VIOLATED, [at_us, node_n, region_n, results.into(), threshold.into()])
            };
            falls.at(P::SteadyCheckers, event, note, &[], &[node, region]);
        }
    }

    pub(super) fn encode(&self, to: &mut Encoder) {
        for opinion in &self.due {
            to.bool(opinion.is_healthy);
            to.u32(opinion.against);
        }
    }
}

/// The DNS service has heard something.
pub(super) fn votes(event: &Event, config: &Config, dns: &Dns, falls: &mut Falls) {
    let checkers = dns.reports().len() as u32;
    for region in config.all_regions().iter() {
        let votes = dns.reports().iter().filter(|report: &&Regions| report.has(region)).count() as u32;
        if dns.healthy().has(region) != (100 * votes > config.healthy_percent * checkers) {
            let node = config.region(region);
            let args = [event.at_us, node.0.into(), votes.into(), checkers.into()];
            falls.at(P::HealthByVotes, event, Note::new(&notes::HEALTH_BY_VOTES_VIOLATED, args), &[], &[node]);
        }
    }
}
