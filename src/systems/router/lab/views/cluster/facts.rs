//! The state of checks, DNS and caches at the cursor. Nothing here reads the run's history.

use crate::core::config::{Config, Regions};
use crate::core::role::Role;
use crate::traffic::{Rate, Traffic, UsersTraffic};
use crate::views::answers::Answers;
use crate::{Router, service};
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_toolkit::service::Probe;

pub(super) struct Facts<'a> {
    pub(super) config: &'a Config,
    pub(super) probe: Probe<'a>,
    /// Its failures are those that the playground's card counts.
    pub(super) traffic: Traffic,
    /// The regions that DNS would name to a resolver somewhere.
    pub(super) offered: Regions,
    /// By region and checker.
    pub(super) votes: Vec<Vec<Vote>>,
    world: &'a World<Router>,
    hears_checkers: bool,
    answers: Answers,
    /// Sorted.
    cut_links: Vec<(NodeId, NodeId)>,
}

/// A checker's opinion of a region. A change has the part of the threshold that its results have reached.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Vote {
    Healthy,
    Failing(f64),
    Recovering(f64),
    Unhealthy,
    Absent,
}

/// The most important thing to know about the answers of DNS.
#[derive(Clone, Copy)]
pub(super) enum DnsNews {
    HearsNoChecker,
    NoneHealthy,
    /// The region is down or its checks fail, but it still counts as healthy.
    Unnoticed(NodeId),
    /// The region is unhealthy, but the policy has no other for some users.
    FailsOpen(NodeId),
    Removed {
        region: NodeId,
        ago_s: u64,
    },
    Drained(NodeId),
}

/// The requests of some users in the last full second.
#[derive(Default)]
pub(super) struct Demand {
    pub(super) rate: Rate,
    pub(super) unresolved: u32,
    /// The seconds until the last cached answer expires that DNS would no longer give.
    pub(super) old_answer_s: Option<u64>,
}

/// The answer that the first resolver of some users keeps.
pub(super) struct Cache {
    pub(super) regions: Regions,
    pub(super) left_s: u64,
    /// The number of all their resolvers.
    pub(super) resolvers: usize,
}

/// The links between two groups.
#[derive(Clone, Copy)]
pub(super) struct Links {
    pub(super) all: usize,
    /// Those that are cut in at least one direction.
    pub(super) cut: usize,
    /// The link that stands for all: a cut one, if there is one.
    pub(super) example: (NodeId, NodeId),
}

impl<'a> Facts<'a> {
    pub(super) fn of(run: &'a dyn Run, now_us: u64) -> Option<Facts<'a>> {
        let live = CheckedWorld::<Router>::of(run)?;
        let world = live.world();
        let config = world.deployment().config();
        let Role::Dns(dns) = world.core(Config::DNS) else { return None };
        let probe = Probe::new(run, live, now_us);
        let traffic = service::traffic(&probe)?;
        let answers = Answers::of(run, now_us)?;
        Some(Facts {
            config,
            offered: answers.offered,
            votes: (0..traffic.regions.len()).map(|region| votes_on(world, &traffic, region)).collect(),
            hears_checkers: (0..traffic.checkers.len()).any(|checker| dns.counted_report(checker).is_some()),
            answers,
            world,
            cut_links: run.cut_links(),
            probe,
            traffic,
        })
    }

    pub(super) fn users(&self, node: NodeId) -> &UsersTraffic {
        &self.traffic.users[self.config.users_at(node).unwrap_or(0)]
    }

    /// `None` while the users do not run.
    pub(super) fn cache(&self, node: NodeId) -> Option<Cache> {
        let Role::Users(users) = self.world.core(node) else { return None };
        if !self.probe.runs(node) {
            return None;
        }
        let first = users.resolvers().first()?;
        let now_us = self.world.local_time(node).monotonic_us;
        let left_us = first.known_until_us().unwrap_or(0).saturating_sub(now_us);
        Some(Cache { regions: first.cached(), left_s: left_us.div_ceil(SECOND), resolvers: users.resolvers().len() })
    }

    pub(super) fn relies_on_connections(&self) -> bool {
        service::relies_on_connections(&self.probe, self.world)
    }

    /// Whether the payment service has a fault or work, or belongs to a playground.
    pub(super) fn needs_payments(&self, run: &dyn Run) -> bool {
        let Role::Payments(payments) = self.world.core(Config::PAYMENTS) else { return false };
        let has_fault = !self.probe.runs(Config::PAYMENTS) || !self.cut_links.is_empty();
        let has_work = payments.charges() > 0 || run.brief_messages().iter().any(|message| message.to == Config::PAYMENTS);
        self.world.plan().is_playground() || has_fault || has_work
    }

    pub(super) fn demand(&self, nodes: &[NodeId]) -> Demand {
        let mut demand = Demand::default();
        for at in nodes.iter().filter_map(|node| self.config.users_at(*node)) {
            let users = &self.traffic.users[at];
            demand.rate = demand.rate.and(users.rate());
            demand.unresolved = demand.unresolved.saturating_add(users.unresolved);
            demand.old_answer_s = demand.old_answer_s.max(self.answers.outdated_for_s(at));
        }
        demand
    }

    /// The requests that arrive at a region, as a part of its capacity.
    pub(super) fn load(&self, at: usize) -> f64 {
        let region = &self.traffic.regions[at];
        let mut arriving = 0.0;
        for users in &self.traffic.users {
            let Some((_, rate)) = users.flows.iter().find(|(to, _)| usize::from(*to) == at) else { continue };
            if region.runs && self.cut_links.binary_search(&(users.node, region.node)).is_err() {
                arriving += f64::from(rate.requests);
            }
        }
        arriving / f64::from(region.capacity)
    }

    /// The number of checkers that still vote for a region although its last check failed.
    pub(super) fn failing(&self, region: usize) -> usize {
        self.votes[region].iter().filter(|vote| matches!(vote, Vote::Failing(_))).count()
    }

    /// The number of checkers that still vote against a region although its last check passed.
    pub(super) fn recovering(&self, region: usize) -> usize {
        self.votes[region].iter().filter(|vote| matches!(vote, Vote::Recovering(_))).count()
    }

    /// Whether some checkers are about to change their votes on a region.
    pub(super) fn is_changing(&self, region: usize) -> bool {
        self.failing(region) + self.recovering(region) > 0
    }

    pub(super) fn dns_news(&self) -> Option<DnsNews> {
        let regions = &self.traffic.regions;
        if !self.hears_checkers {
            return Some(DnsNews::HearsNoChecker);
        }
        if regions.iter().all(|region| !region.is_healthy) {
            return Some(DnsNews::NoneHealthy);
        }
        for at in self.offered.iter().map(usize::from) {
            let region = &regions[at];
            if !region.is_healthy {
                return Some(DnsNews::FailsOpen(region.node));
            }
            let passing = region.votes() - self.failing(at) + self.recovering(at);
            if !self.probe.runs(region.node) || 2 * passing < region.voters {
                return Some(DnsNews::Unnoticed(region.node));
            }
        }
        let latest = regions.iter().max_by_key(|region| region.trouble.out_since_us)?;
        if let Some(since_us) = latest.trouble.out_since_us {
            return Some(DnsNews::Removed { region: latest.node, ago_s: self.probe.now_us.saturating_sub(since_us) / SECOND });
        }
        regions.iter().find(|region| region.is_drained).map(|region| DnsNews::Drained(region.node))
    }

    /// Neither group may be empty.
    pub(super) fn links(&self, nodes: &[NodeId], others: &[NodeId]) -> Links {
        let mut links = Links { all: nodes.len() * others.len(), cut: 0, example: (nodes[0], others[0]) };
        for &a in nodes {
            for &b in others {
                if let Some(link) = [(a, b), (b, a)].into_iter().find(|link| self.cut_links.binary_search(link).is_ok()) {
                    links.cut += 1;
                    links.example = link;
                }
            }
        }
        links
    }
}

fn votes_on(world: &World<Router>, traffic: &Traffic, region: usize) -> Vec<Vote> {
    let mut votes = Vec::new();
    for (checker, &is_healthy) in traffic.checkers.iter().zip(&traffic.regions[region].health) {
        let Role::Checker(core) = world.core(checker.node) else { continue };
        let view = core.views()[region];
        // After a restart, DNS still counts an earlier report, which may differ from the checker's view.
        let is_changing = view.against > 0 && view.is_healthy == is_healthy;
        let part = (f64::from(view.against) / f64::from(core.config().threshold)).min(1.0);
        votes.push(match (is_healthy, is_changing) {
            _ if !checker.has_vote => Vote::Absent,
            (true, false) => Vote::Healthy,
            (true, true) => Vote::Failing(part),
            (false, true) => Vote::Recovering(part),
            (false, false) => Vote::Unhealthy,
        });
    }
    votes
}
