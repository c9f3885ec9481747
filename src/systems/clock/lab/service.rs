//! Who has missed what. The counts are those of true happens-before, so they mean the same for every kind of clock.

use super::Clocks;
use super::core::config::Mode;
use super::core::node::Node;
use super::core::time_node::TIME_SERVER;
use super::journal::event_log::EventLog;
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_sim::World;
use netsplit_toolkit::service::{Expectation, Phrase, Probe, Quorum, Service, ServiceState};

/// A process is behind if it has heard nothing of another for this many rounds, in each of which everyone sends to everyone.
const SILENT_ROUNDS: u64 = 2;

pub(super) fn judge(probe: &Probe<'_>, live: &CheckedWorld<Clocks>) -> Service {
    let world = live.world();
    let config = &world.deployment().config;
    let service = match config.mode {
        Mode::Versions | Mode::TrueTime => {
            // A commit waits out the uncertainty of its clock.
            return Quorum::of_servers(probe, 1).service(probe, &Expectation::within(probe, 6, 4 * config.epsilon_us));
        }
        Mode::Sync => synchronization(probe),
        Mode::Processes(_) | Mode::Broadcast => Knowledge { probe, world, log: live.checks().event_log() }.service(),
    };
    Service { has_users: false, label: "clock.service.outage", ..service }
}

fn synchronization(probe: &Probe<'_>) -> Service {
    let askers = probe.servers().split_off(1);
    let obstacle = |asker: &NodeId| probe.stoppage(&[*asker]).or_else(|| probe.obstacle(*asker, TIME_SERVER));
    let obstacles: Vec<Phrase> = askers.iter().filter_map(obstacle).collect();
    let Some(reason) = obstacles.first() else {
        let reason = Phrase::new("clock.service.time-server").node("node", TIME_SERVER);
        return Service::new(ServiceState::Up, Phrase::new("clock.service.in-sync"), reason);
    };
    let state = if obstacles.len() == askers.len() { ServiceState::Down } else { ServiceState::Partial };
    Service::new(state, Phrase::new("clock.service.adrift").share(obstacles.len(), askers.len()), reason.clone())
}

/// The events or broadcasts that each process knows of.
struct Knowledge<'a> {
    probe: &'a Probe<'a>,
    world: &'a World<Clocks>,
    log: &'a EventLog,
}

impl Knowledge<'_> {
    fn service(&self) -> Service {
        let all = self.probe.servers();
        let running = self.probe.running(&all);
        let Some(first) = running.first() else {
            return Service::new(ServiceState::Down, Phrase::new("clock.service.none"), Phrase::new("clock.service.no-events"));
        };
        let side = self.probe.side_of(*first, &running);
        if side.len() < running.len() {
            return self.divergence(&side, &running);
        }
        let stopped = self.probe.stopped(&all);
        if let Some(stoppage) = self.probe.stoppage(&stopped) {
            let mut service = Service::new(ServiceState::Partial, behind(&stopped), stoppage);
            service.reason.push(self.tell_missed("clock.service.missed-meanwhile", &stopped, &running));
            return service;
        }
        self.silence(&all).unwrap_or_else(|| self.in_touch(&all))
    }

    fn divergence(&self, side: &[NodeId], running: &[NodeId]) -> Service {
        let rest: Vec<NodeId> = running.iter().copied().filter(|node| !side.contains(node)).collect();
        let is_in_two = self.probe.side_of(rest[0], &rest).len() == rest.len();
        let headline = Phrase::new(if is_in_two { "clock.service.two-sides" } else { "clock.service.sides" });
        let (few, many) = if side.len() <= rest.len() { (side, &rest[..]) } else { (&rest[..], side) };
        let mut service = Service::new(ServiceState::Partial, headline, self.tell_missed("clock.service.missed", few, many));
        service.reason.push(self.tell_missed("clock.service.missed-too", many, few));
        service
    }

    /// Finds processes that have long had no news of another, although they reach it and it sends by itself.
    fn silence(&self, all: &[NodeId]) -> Option<Service> {
        let config = &self.world.deployment().config;
        if config.every_us_max == 0 || config.mode == Mode::Broadcast {
            return None;
        }
        let round_us = (config.every_us_max * all.len() as u64).saturating_add(self.probe.hop_us());
        let patience_us = round_us.saturating_mul(SILENT_ROUNDS);
        for &source in all {
            let mut unaware = all.to_vec();
            unaware.retain(|node| self.known(*node, source) < self.known(source, source));
            unaware.retain(|node| self.probe.has_passed(self.log.heard(*node, source).at_us.saturating_add(patience_us)));
            let Some(first) = unaware.first() else { continue };
            let missed = self.tell_missed("clock.service.missed", &unaware, &[source]);
            let mut service = Service::new(ServiceState::Partial, behind(&unaware), missed);
            service.reason.extend(self.rejection(*first, source));
            return Some(service);
        }
        None
    }

    /// A hybrid clock rejects timestamps that are too far ahead of its own time.
    fn rejection(&self, node: NodeId, source: NodeId) -> Option<Phrase> {
        let Node::Process(sender) = self.world.core(source) else { return None };
        let config = sender.config();
        let physical_us = u64::try_from(self.probe.local_time(node).wall_us).unwrap_or(0);
        let is_accepted = config.rules.hybrid_accepts(sender.stamp().hybrid?, physical_us, config.max_offset_us);
        (!is_accepted).then(|| Phrase::new("clock.service.rejected").node("source", source))
    }

    fn in_touch(&self, all: &[NodeId]) -> Service {
        let reason = match all.iter().map(|node| self.missed(&[*node], all)).max() {
            None | Some(0) => Phrase::new("clock.service.all-known"),
            Some(most) => Phrase::new("clock.service.most-missed").number("n", most),
        };
        let has_traffic = self.world.deployment().config.every_us_max > 0 || self.probe.pause_us().is_some();
        let state = if has_traffic { ServiceState::Up } else { ServiceState::Idle };
        Service::new(state, Phrase::new("clock.service.in-touch"), reason)
    }

    fn tell_missed(&self, key: &'static str, group: &[NodeId], sources: &[NodeId]) -> Phrase {
        Phrase::new(key).nodes(group).named_nodes("others", sources).number("n", self.missed(group, sources))
    }

    /// The number of the sources' events that no process of the group knows of.
    fn missed(&self, group: &[NodeId], sources: &[NodeId]) -> u64 {
        let mut missed = 0;
        for &source in sources {
            let known = group.iter().map(|node| self.known(*node, source)).max().unwrap_or(0);
            missed += self.known(source, source).saturating_sub(known);
        }
        missed
    }

    fn known(&self, node: NodeId, source: NodeId) -> u64 {
        match self.world.core(node) {
            Node::Broadcaster(process) => process.delivered().get(source.index()).copied().unwrap_or(0),
            _ => self.log.heard(node, source).events,
        }
    }
}

fn behind(nodes: &[NodeId]) -> Phrase {
    Phrase::new(if nodes.len() > 2 { "clock.service.many-behind" } else { "clock.service.behind" }).nodes(nodes)
}
