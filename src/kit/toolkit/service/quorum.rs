//! The servers that a request needs. Without them a service is down, even if no client asks.

use super::{Expectation, Phrase, Probe, Service};
use netsplit_base::NodeId;

pub struct Quorum {
    pub members: Vec<NodeId>,
    pub needed: usize,
    pub route: Route,
}

/// How a request gets to the members of a quorum.
#[derive(Clone, Copy)]
pub enum Route {
    /// The client asks each of them.
    Direct,
    /// They pass it on to each other.
    Relayed,
}

impl Quorum {
    pub fn majority(members: Vec<NodeId>, route: Route) -> Quorum {
        Quorum { needed: members.len() / 2 + 1, members, route }
    }

    /// Any `needed` of the run's servers.
    pub fn of_servers(probe: &Probe<'_>, needed: usize) -> Quorum {
        Quorum { members: probe.servers(), needed, route: Route::Relayed }
    }

    /// The service of a system that needs nothing but this quorum.
    pub fn service(&self, probe: &Probe<'_>, expectation: &Expectation) -> Service {
        expectation.judge(probe, self.shortage(probe), &|client| self.obstacle(probe, client))
    }

    /// Why no client can get a quorum, wherever it is.
    pub fn shortage(&self, probe: &Probe<'_>) -> Option<Phrase> {
        let running = probe.running(&self.members);
        if running.is_empty() {
            return Some(Phrase::new("service.none-running"));
        }
        self.lack(Phrase::new("service.few-running"), running.len())
            .or_else(|| self.lack(Phrase::new("service.few-voting"), voting(probe, &running)))
    }

    /// Why this client cannot get a quorum.
    pub fn obstacle(&self, probe: &Probe<'_>, client: NodeId) -> Option<Phrase> {
        let mut reached = probe.reached(client, &self.members);
        let direct = voting(probe, &reached);
        if let Route::Direct = self.route {
            return Some(self.lack(Phrase::local("service.few-reached"), direct)?.node("client", client));
        }
        // A client passes nothing on, so it does not join the sides that it reaches.
        let mut largest = 0;
        while largest < self.needed
            && let Some(entry) = reached.pop()
        {
            let side = probe.side_of(entry, &self.members);
            largest = largest.max(voting(probe, &side));
            reached.retain(|node| !probe.reaches(entry, *node));
        }
        let phrase = if direct > largest { Phrase::new("service.few-connected") } else { Phrase::local("service.few-reached") };
        Some(self.lack(phrase, largest)?.node("client", client))
    }

    /// Says that no member can win an election, because the votes of every quorum come after its timeout. `None` if one can, or
    /// if none reaches a quorum at all.
    pub fn slow_votes(&self, probe: &Probe<'_>, timeout_us: &dyn Fn(NodeId) -> u64) -> Option<Phrase> {
        let mut missed_us = None;
        for candidate in probe.running(&self.members) {
            if probe.run.abstains(candidate) || voting(probe, &probe.reached(candidate, &self.members)) < self.needed {
                continue;
            }
            let timeout_us = probe.true_us(candidate, timeout_us(candidate));
            if self.can_vote_within(probe, candidate, timeout_us) {
                return None;
            }
            missed_us = missed_us.max(Some(timeout_us));
        }
        Some(Phrase::new("service.slow-votes").time(missed_us?))
    }

    /// Whether a quorum can save its votes and get them to the node that asks for them within this time.
    pub fn can_vote_within(&self, probe: &Probe<'_>, asker: NodeId, timeout_us: u64) -> bool {
        let left_us = timeout_us.saturating_sub(probe.plan.disk.fsync_us_min);
        let mut timely = probe.reached(asker, &self.members);
        timely.retain(|voter| *voter == asker || probe.round_trip_us(asker, *voter) < left_us);
        voting(probe, &timely) >= self.needed
    }

    fn lack(&self, phrase: Phrase, count: usize) -> Option<Phrase> {
        (count < self.needed).then(|| phrase.share(count, self.members.len()).number("needed", self.needed as u64))
    }
}

fn voting(probe: &Probe<'_>, nodes: &[NodeId]) -> usize {
    nodes.iter().filter(|node| !probe.run.abstains(**node)).count()
}
