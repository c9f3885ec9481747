//! The outages of a run, and the RTO that follows from them and the history.

use super::{CONTROLLER, Case, Mode};
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, Note};
use netsplit_contract::inspect::OperationView;
use netsplit_contract::run::Run;
use netsplit_sim::plan::{Action, Cut};
use netsplit_sim::trace::{Event, EventKind};
use std::collections::BTreeMap;

/// A user repeats a write after this time, and an outage can still harm a write that begins this long after it.
const RETRY_US: u64 = SECOND;
const NEVER: u64 = u64::MAX;

/// An outage; times are microseconds.
struct Outage {
    region: NodeId,
    since_us: u64,
    is_back: bool,
    over_us: u64,
}

/// The state of the regions, and all outages so far.
pub(super) struct Stalls<'a> {
    case: &'a Case,
    /// The regions that are down, paused or without their disk, each with the time since then.
    pub(super) stopped: BTreeMap<NodeId, u64>,
    cut_off: Vec<NodeId>,
    /// The writer of each epoch, from the first.
    pub(super) writers: Vec<NodeId>,
    /// The regions that have the role of the writer or the leader, each with its epoch or term.
    acting: BTreeMap<NodeId, u64>,
    outages: Vec<Outage>,
}

impl<'a> Stalls<'a> {
    pub(super) fn new(case: &'a Case) -> Stalls<'a> {
        let (stopped, cut_off, acting, outages) = Default::default();
        Stalls { case, stopped, cut_off, writers: vec![case.regions[0]], acting, outages }
    }

    /// The epoch in which a region accepts writes now.
    pub(super) fn accepts_in(&self, region: NodeId) -> Option<u64> {
        self.acting.get(&region).copied().filter(|_| !self.stopped.contains_key(&region))
    }

    pub(super) fn follow(&mut self, event: &Event, notes: &[Note], run: &dyn Run) {
        let now_us = event.at_us;
        match (event.node(), event.kind) {
            (None, EventKind::Acted) => {
                self.cut_off = match run.planned_action(event.item.n()) {
                    Some(Action::Cut(Cut::Islands(sides))) => sides.concat(),
                    _ => Vec::new(),
                }
            }
            (Some(region), _) if self.case.regions.contains(&region) => self.follow_region(region, event, notes, run),
            _ => {}
        }
        for region in self.case.regions.iter().copied() {
            let has_failed = self.stopped.contains_key(&region) || self.cut_off.contains(&region);
            match self.outages.iter_mut().find(|outage| outage.region == region && !outage.is_back) {
                Some(outage) => outage.is_back = !has_failed,
                None if has_failed => self.outages.push(Outage { region, since_us: now_us, is_back: false, over_us: NEVER }),
                None => {}
            }
        }
        for note in notes.iter().filter(|note| event.node() == Some(CONTROLLER) && note.kind.key == "region.fails-over") {
            let [region, successor] = [0, 1].map(|at| NodeId(note.args[at] as u16));
            self.writers.push(successor);
            if self.outages.iter().all(|outage| outage.region != region || outage.is_back) {
                self.outages.push(Outage { region, since_us: now_us, is_back: true, over_us: NEVER });
            }
        }
        let is_current = |region: &NodeId| self.accepts_in(*region).is_some_and(|epoch| epoch >= self.writers.len() as u64);
        if matches!(self.case.mode, Mode::MultiActive | Mode::HomeRegion) || self.case.regions.iter().any(is_current) {
            self.outages.iter_mut().filter(|it| it.is_back).for_each(|outage| outage.over_us = outage.over_us.min(now_us));
        }
    }

    fn follow_region(&mut self, region: NodeId, event: &Event, notes: &[Note], run: &dyn Run) {
        match event.kind {
            EventKind::Crashed | EventKind::Paused => _ = self.stopped.entry(region).or_insert(event.at_us),
            // A region that restarts with an empty disk stays out of service.
            EventKind::Started if event.detail == 2 => {}
            EventKind::Started | EventKind::Resumed => _ = self.stopped.remove(&region),
            _ => {}
        }
        if event.kind == EventKind::Started || !notes.is_empty() {
            let view = run.node(region).expect("a region");
            self.acting.remove(&region);
            self.acting.extend(view.epoch.filter(|_| view.role.key == "region.role.writer").map(|epoch| (region, epoch)));
        }
    }

    pub(super) fn rto_us(&self, operations: &[OperationView], now_us: u64) -> u64 {
        let writes: Vec<_> = operations.iter().filter(|it| it.request.starts_with("put")).collect();
        let mut stalls: Vec<_> = writes
            .iter()
            .filter_map(|write| Some((late_us(write).filter(|us| *us <= now_us)?, write)))
            .map(|(late_us, write)| {
                (late_us, write.invoked_us, self.served_us(write, &writes).min(self.idle_us(write, operations)))
            })
            .collect();
        stalls.sort_unstable();
        let (mut since_us, mut until_us) = (0, 0);
        for (late_us, invoked_us, end_us) in stalls {
            if invoked_us < until_us {
                until_us = until_us.max(end_us);
                continue;
            }
            let is_cause = |outage: &&Outage| outage.since_us <= late_us && invoked_us.saturating_sub(RETRY_US) < outage.over_us;
            let cause = self.outages.iter().rfind(is_cause);
            let cause =
                cause.unwrap_or_else(|| panic!("seed {}: no outage explains a stall at {late_us} us", self.case.plan.seed));
            if end_us > cause.since_us {
                (since_us, until_us) = (cause.since_us, end_us);
            }
        }
        if self.outages.last().is_some_and(|latest| latest.since_us < until_us) { until_us.min(now_us) - since_us } else { 0 }
    }

    /// The first reply to this write, a later one or a repeated one of its user, with the same home.
    fn served_us(&self, write: &OperationView, writes: &[&OperationView]) -> u64 {
        let home = |it: &OperationView| (self.case.mode == Mode::HomeRegion).then(|| key(it) % self.case.regions.len() as u64);
        let replies = writes.iter().filter(|it| it.client == write.client && it.outcome == "ok");
        let replies = replies.filter(|it| it.returned_us > Some(write.invoked_us) && (it.n >= write.n || late_us(it).is_some()));
        replies.filter(|it| home(it) == home(write)).filter_map(|it| it.returned_us).min().unwrap_or(NEVER)
    }

    /// The first moment after a write at which all outages are over and its user waits for nothing.
    fn idle_us(&self, write: &OperationView, operations: &[OperationView]) -> u64 {
        let requests = operations.iter().filter(|it| it.client == write.client);
        let busy = requests.map(|it| it.invoked_us..it.returned_us.unwrap_or(NEVER));
        let busy = busy.chain(self.outages.iter().map(|outage| outage.since_us..outage.over_us));
        let mut at_us = write.invoked_us;
        while let Some(end_us) = busy.clone().filter(|span| span.contains(&at_us)).map(|span| span.end).max() {
            at_us = end_us;
        }
        at_us
    }
}

/// The time at which a write is repeated or times out, unless it has had a reply by then.
fn late_us(write: &OperationView) -> Option<u64> {
    let (repeated_us, returned_us) = (write.invoked_us + RETRY_US, write.returned_us.unwrap_or(NEVER));
    (write.outcome != "ok" || returned_us > repeated_us).then_some(repeated_us.min(returned_us))
}

/// The number of the key in a request such as `put k7 1`.
pub(super) fn key(operation: &OperationView) -> u64 {
    operation.request.split(' ').nth(1).and_then(|name| name[1..].parse().ok()).expect("a numbered key")
}
