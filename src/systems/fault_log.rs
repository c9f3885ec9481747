//! The states that a run's faults have led to, for the lane view.
//!
//! The log reads each fault once, and a frame reads only the changes in its span. So a frame's cost does not grow with the run.

use super::past::Outage;
use crate::base::{NodeId, sorted};
use crate::contract::run::Run;
use crate::sim::links::Links;
use crate::sim::plan::{Action, ClockAct, ClockPlan, Network};
use crate::sim::trace::{Event, EventKind};

/// The greatest number of changes that a frame reads from one list. Of more it reads the latest ones.
const CHANGES_MAX: usize = 256;

/// A state, and the moment from which it holds.
pub(super) struct Change<T> {
    /// The number of events before that moment.
    position: u64,
    pub(super) at_us: u64,
    pub(super) state: T,
}

/// The error of a wall clock.
#[derive(Clone, Copy, Default)]
pub(super) struct Skew {
    pub(super) offset_us: i64,
    pub(super) drift_ppm: i64,
}

/// The changes on one branch, oldest first. They reach as far as the cursor has ever been.
pub(crate) struct FaultLog {
    /// The number of events up to and including the last fault that was read.
    pub(super) end: u64,
    /// The number of events before the cursor.
    pub(super) cursor: u64,
    /// By node, the kinds of the events that stopped or started it.
    statuses: Vec<Vec<Change<EventKind>>>,
    /// By node, the errors of its clock.
    skews: Vec<Vec<Change<Skew>>>,
    cuts: Vec<Change<Vec<(NodeId, NodeId)>>>,
    links: Links,
}

impl FaultLog {
    /// A log without faults. A run that was not recorded has no starting `clocks`, so its present ones stand in.
    pub(super) fn new(run: &dyn Run, clocks: Option<&[ClockPlan]>) -> FaultLog {
        let nodes = (0..run.cluster().nodes() as u16).map(NodeId);
        let skew = |node: NodeId| {
            let start = match clocks {
                Some(clocks) => clocks.iter().rfind(|clock| clock.node == node).map(|it| (it.wall_offset_us, it.rate_ppm)),
                None => run.node(node).map(|now| (now.wall_skew_us, now.rate_ppm)),
            };
            let (offset_us, drift_ppm) = start.unwrap_or_default();
            vec![Change { position: 0, at_us: 0, state: Skew { offset_us, drift_ppm } }]
        };
        let (statuses, skews) = nodes.map(|node| (Vec::new(), skew(node))).unzip();
        FaultLog { end: 0, cursor: 0, statuses, skews, cuts: Vec::new(), links: Links::new(run.cluster(), &Network::default()) }
    }

    /// Adds the fault that has this index among the run's events.
    pub(super) fn add(&mut self, index: u64, event: &Event, action: Option<Action>) {
        let (position, at_us) = (index + 1, event.at_us);
        self.end = position;
        if matches!(event.kind, EventKind::Paused | EventKind::Resumed | EventKind::Crashed | EventKind::Started)
            && let Some(statuses) = event.node().and_then(|node| self.statuses.get_mut(node.index()))
        {
            statuses.push(Change { position, at_us, state: event.kind });
        }
        match action {
            Some(Action::Clock { node, act }) => return self.set_clock(node, act, position, at_us),
            Some(Action::Cut(cut)) if self.links.cut(&cut).is_ok() => {}
            Some(Action::Heal(healed)) if self.links.heal(&healed).is_ok() => {}
            _ => return,
        }
        self.cuts.push(Change { position, at_us, state: self.links.all_cut().collect() });
    }

    fn set_clock(&mut self, node: NodeId, act: ClockAct, position: u64, at_us: u64) {
        let Some(skews) = self.skews.get_mut(node.index()) else { return };
        let (since_us, mut state) = skews.last().map(|last| (last.at_us, last.state)).unwrap_or_default();
        state.offset_us = state.offset_us.saturating_add(((at_us - since_us) as f64 * state.drift_ppm as f64 / 1e6) as i64);
        match act {
            ClockAct::Jump(by_us) => state.offset_us = state.offset_us.saturating_add(by_us),
            ClockAct::Rate(ppm) => state.drift_ppm = ppm,
        }
        skews.push(Change { position, at_us, state });
    }

    /// The changes in a span, with the two before it and the one after it: a fault and its repair, and the end of a lasting fault.
    fn around<'a, T>(&self, changes: &'a [Change<T>], (from_us, to_us): (u64, u64)) -> &'a [Change<T>] {
        let known = &changes[..changes.partition_point(|change| change.position <= self.cursor)];
        let end = known.len().min(known.partition_point(|change| change.at_us <= to_us) + 1);
        let first = known.partition_point(|change| change.at_us < from_us).saturating_sub(2).max(end.saturating_sub(CHANGES_MAX));
        #[cfg(test)]
        crate::base::visits::add(end - first);
        &known[first..end]
    }

    /// The pauses and crashes around a span, oldest first. They include each node's last one before the span.
    pub(super) fn outages(&self, span_us: (u64, u64)) -> Vec<Outage> {
        let mut outages = Vec::new();
        for (node, statuses) in (0..).map(NodeId).zip(&self.statuses) {
            let changes = self.around(statuses, span_us);
            for (n, change) in changes.iter().enumerate() {
                let (is_pause, to_us) = (change.state == EventKind::Paused, changes.get(n + 1).map(|next| next.at_us));
                if is_pause || change.state == EventKind::Crashed {
                    outages.push(Outage { node, is_pause, from_us: change.at_us, to_us });
                }
            }
        }
        sorted::sort_by_key(&mut outages, |outage| outage.from_us);
        outages
    }

    /// The errors of a node's clock around a span.
    pub(super) fn skews(&self, node: NodeId, span_us: (u64, u64)) -> &[Change<Skew>] {
        self.skews.get(node.index()).map_or(&[], |skews| self.around(skews, span_us))
    }

    /// The sets of cut links around a span.
    pub(super) fn cuts(&self, span_us: (u64, u64)) -> &[Change<Vec<(NodeId, NodeId)>>] {
        self.around(&self.cuts, span_us)
    }
}
