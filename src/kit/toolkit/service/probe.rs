//! The processes and links of a run, as far as they decide whether a request can succeed.

use super::{Phrase, Service};
use netsplit_base::{LocalTime, NodeId};
use netsplit_contract::inspect::{Fill, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_contract::system::{CheckedWorld, System};
use netsplit_node::Class;
use netsplit_sim::kernel::Kernel;
use netsplit_sim::plan::{Plan, Selector};
use std::cell::Cell;

/// The most nodes whose links [`Probe::side_of`] follows. A clean partition needs only one, whatever the size of the cluster.
const FOLLOWED_MAX: usize = 16;
/// A sentence counts more stopped nodes than these instead of naming them.
const NAMED_MAX: usize = 3;
/// From this rate of loss, these headlines would replace each other faster than anyone reads.
const HEAVY_LOSS_PPM: u32 = 100_000;
const PASSING_HEADLINES: [&str; 7] = [
    "service.still-waits",
    "service.up",
    "service.down",
    "service.one",
    "service.one-of-two",
    "service.partial",
    "service.waiting",
];

/// A run at a time between its last event and its next one.
pub struct Probe<'a> {
    pub run: &'a dyn Run,
    pub plan: &'a Plan,
    pub now_us: u64,
    kernel: &'a Kernel,
    alarm_us: Cell<u64>,
}

impl Probe<'_> {
    pub fn new<'a, S: System>(run: &'a dyn Run, live: &'a CheckedWorld<S>, now_us: u64) -> Probe<'a> {
        let world = live.world();
        Probe { run, plan: world.plan(), now_us, kernel: world.kernel(), alarm_us: Cell::new(u64::MAX) }
    }

    /// Lets a system judge a run; `None` if the run is of another system.
    pub fn judge<S: System>(run: &dyn Run, now_us: u64, judge: fn(&Probe<'_>, &CheckedWorld<S>) -> Service) -> Option<Service> {
        let live = CheckedWorld::<S>::of(run)?;
        let probe = Probe::new(run, live, now_us);
        let mut service = judge(&probe, live);
        // A fault that the system has named explains an outage better.
        if service.lacks_cause() || !service.state.is_outage() {
            let loss_ppm = probe.loss_ppm();
            service.reason.extend((loss_ppm > 0).then(|| Phrase::new("service.loss").rate(loss_ppm.into())));
            service.is_intermittent = loss_ppm >= HEAVY_LOSS_PPM && PASSING_HEADLINES.contains(&service.headline.key);
        }
        if service.reason.iter().any(Phrase::states_quorum) && probe.has_broken_quorum() {
            service.reason.push(Phrase::new("service.broken-quorum"));
        }
        Some(Service { alarm_us: probe.alarm_us.get(), ..service })
    }

    pub fn has_broken_quorum(&self) -> bool {
        let known = &self.run.info().mutants;
        let quorum_rules = crate::entry(self.run.info().id).map_or(&[][..], |entry| entry.quorum_rules);
        for id in &self.plan.mutants {
            if known.iter().any(|mutant| mutant.id == id.as_str() && quorum_rules.contains(&mutant.rule)) {
                return true;
            }
        }
        false
    }

    /// Whether a time has come. If not, the service is judged again then.
    pub fn has_passed(&self, at_us: u64) -> bool {
        self.judge_again_at(at_us);
        at_us <= self.now_us
    }

    pub fn judge_again_at(&self, at_us: u64) {
        if at_us > self.now_us {
            self.alarm_us.set(self.alarm_us.get().min(at_us));
        }
    }

    pub fn servers(&self) -> Vec<NodeId> {
        (0..self.plan.cluster.servers).map(NodeId).collect()
    }

    pub fn clients(&self) -> Vec<NodeId> {
        (self.plan.cluster.servers..self.plan.cluster.nodes() as u16).map(NodeId).collect()
    }

    /// The key of the headline for a run in which no client is running.
    pub fn lack_of_clients(&self) -> Option<&'static str> {
        if self.plan.cluster.clients == 0 {
            return Some("service.without-clients");
        }
        self.running(&self.clients()).is_empty().then_some("service.no-client")
    }

    /// Whether a node runs, or is about to at the start of the run.
    pub fn runs(&self, node: NodeId) -> bool {
        match self.run.status(node) {
            Some(NodeStatus::Running) => true,
            Some(NodeStatus::NotStarted) => self.now_us == 0,
            _ => false,
        }
    }

    pub fn is_paused(&self, node: NodeId) -> bool {
        self.run.status(node) == Some(NodeStatus::Paused)
    }

    pub fn is_down(&self, node: NodeId) -> bool {
        !self.runs(node) && !self.is_paused(node)
    }

    pub fn running(&self, nodes: &[NodeId]) -> Vec<NodeId> {
        nodes.iter().copied().filter(|node| self.runs(*node)).collect()
    }

    pub fn stopped(&self, nodes: &[NodeId]) -> Vec<NodeId> {
        nodes.iter().copied().filter(|node| !self.runs(*node)).collect()
    }

    /// Whether `to` runs, and a request and its reply can pass between the two.
    pub fn reaches(&self, from: NodeId, to: NodeId) -> bool {
        self.runs(to) && (from == to || self.passes(from, to, Class::Request) && self.passes(to, from, Class::Reply))
    }

    fn passes(&self, from: NodeId, to: NodeId, class: Class) -> bool {
        let links = &self.kernel.links;
        !links.is_cut((from, to)) && links.channel_now((from, to), class).loss_ppm < 1_000_000
    }

    /// The nodes of a list that a node reaches directly.
    pub fn reached(&self, from: NodeId, nodes: &[NodeId]) -> Vec<NodeId> {
        nodes.iter().copied().filter(|node| self.reaches(from, *node)).collect()
    }

    /// The nodes of a list that a node reaches directly or through others of the list.
    pub fn side_of(&self, start: NodeId, nodes: &[NodeId]) -> Vec<NodeId> {
        let mut side = Vec::new();
        let mut rest = nodes.to_vec();
        let mut from = start;
        for followed in 0..FOLLOWED_MAX {
            side.extend(self.reached(from, &rest));
            rest.retain(|node| !self.reaches(from, *node));
            let Some(next) = side.get(followed).filter(|_| !rest.is_empty()) else { break };
            from = *next;
        }
        side
    }

    /// Why one node cannot call another; `None` if it can.
    pub fn obstacle(&self, from: NodeId, to: NodeId) -> Option<Phrase> {
        if let Some(stopped) = self.stoppage(&[to]) {
            return Some(stopped);
        }
        (!self.reaches(from, to)).then(|| Phrase::new("service.unreachable").node("from", from).node("to", to))
    }

    /// Says which of these nodes do not run; `None` if all do.
    pub fn stoppage(&self, nodes: &[NodeId]) -> Option<Phrase> {
        let stopped = self.stopped(nodes);
        let paused = stopped.iter().filter(|node| self.is_paused(**node)).count();
        let key = match stopped.len() {
            0 => return None,
            count if count > NAMED_MAX => "service.many-stopped",
            _ if paused == 0 => "service.crashed",
            count if count == paused => "service.paused",
            _ => "service.stopped",
        };
        Some(Phrase::new(key).nodes(&stopped))
    }

    /// The share of messages that the whole network loses.
    fn loss_ppm(&self) -> u32 {
        let mut general = self.kernel.links.rules().iter().rev().filter(|rule| rule.select == Selector::default());
        general.find_map(|rule| rule.set.loss_ppm).unwrap_or(self.plan.network.default.loss_ppm)
    }

    /// The running nodes of a list whose clocks run fast.
    pub fn with_fast_clocks(&self, nodes: &[NodeId]) -> Vec<NodeId> {
        let mut fast = self.running(nodes);
        fast.retain(|node| self.kernel.node(*node).is_some_and(|state| state.clock.rate_ppm() > 0));
        fast
    }

    /// The members that reach another one, and whose fast clocks have begun to end their election timeouts before a new leader can
    /// be heard.
    pub fn disruptors(&self, members: &[NodeId], timeout_us: &dyn Fn(NodeId) -> u64) -> Vec<NodeId> {
        let mut fast = self.with_fast_clocks(members);
        fast.retain(|node| self.true_us(*node, timeout_us(*node)) < 2 * self.hop_us() && self.reached(*node, members).len() > 1);
        fast.retain(|node| self.has_stood_with_this_clock(*node, timeout_us(*node)));
        fast
    }

    /// Whether a node is a candidate, and its clock has had its rate for longer than any of its elections lasts.
    fn has_stood_with_this_clock(&self, node: NodeId, shortest_timeout_us: u64) -> bool {
        let since_us = self.kernel.node(node).map_or(0, |state| state.clock.since_us());
        let is_candidate = self.run.node(node).is_some_and(|view| view.role.fill == Fill::Half);
        is_candidate && self.now_us.saturating_sub(since_us) >= self.true_us(node, 2 * shortest_timeout_us)
    }

    /// The longest time that a message and the write which it causes take with the present delays.
    pub fn hop_us(&self) -> u64 {
        self.kernel.links.longest_delay_us().saturating_add(self.plan.disk.fsync_us_max)
    }

    /// The shortest time that a request and its reply take between two nodes, including their wait at a slow node.
    pub fn round_trip_us(&self, from: NodeId, to: NodeId) -> u64 {
        let there = self.kernel.links.channel_now((from, to), Class::Request);
        let back = self.kernel.links.channel_now((to, from), Class::Reply);
        let links_us = there.delay_us_min.saturating_add(back.delay_us_min);
        links_us.saturating_add(self.queue_us(to)).saturating_add(self.queue_us(from))
    }

    /// The shortest time until a slow node has handled a message that arrives now; 0 for any other node.
    fn queue_us(&self, node: NodeId) -> u64 {
        let Some(slow) = self.kernel.node(node).and_then(|state| state.slow) else { return 0 };
        slow.service_us.saturating_mul(slow.waiting.max(1).into())
    }

    /// Whether a fault has ended or shrunk since a request began. Its failure then says nothing about the next request.
    pub fn is_repaired_since(&self, invoked_us: u64) -> bool {
        invoked_us < self.kernel.repairs.latest_us()
    }

    /// The longest pause between a client's generated requests; `None` without such traffic.
    pub fn pause_us(&self) -> Option<u64> {
        let generator = self.plan.workload.generator.as_ref()?;
        (!self.has_passed(generator.end_us)).then_some(generator.every_us_max)
    }

    pub fn local_time(&self, node: NodeId) -> LocalTime {
        self.kernel.node(node).map_or(LocalTime::default(), |state| state.clock.read(self.now_us))
    }

    /// The true length of a duration on a node's clock.
    pub fn true_us(&self, node: NodeId, local_us: u64) -> u64 {
        self.kernel.node(node).map_or(local_us, |state| state.clock.true_delay(local_us))
    }
}
