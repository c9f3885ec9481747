//! The record of a branch's past faults, and of the states that they have led to. Every view reads it through `Past`.
//!
//! The log reads each fault from the trace once. A query for a span reads only the changes in that span, so its cost does not grow
//! with the run.

use super::past::{Outage, Trace};
use netsplit_base::{NodeId, sorted};
use netsplit_contract::run::Run;
use netsplit_sim::links::Links;
use netsplit_sim::plan::{Action, ClockAct, Cluster, Network};
use netsplit_sim::trace::{Event, EventKind};

/// The greatest number of changes that a frame reads from one list. Of more it reads the latest ones.
const CHANGES_MAX: usize = 256;

/// A state, and the moment from which it holds.
pub(crate) struct Change<T> {
    /// The number of events before that moment.
    position: u64,
    pub(crate) at_us: u64,
    pub(crate) state: T,
}

/// The error of a wall clock.
#[derive(Clone, Copy, Default)]
pub(crate) struct Skew {
    pub(crate) offset_us: i64,
    pub(crate) drift_ppm: i64,
}

/// The links that are cut, each as its sender and its receiver.
type CutLinks = Vec<(NodeId, NodeId)>;

/// The changes on one branch, oldest first. They reach as far as the cursor has ever been.
pub struct FaultLog {
    /// The number of events up to and including the last fault that was read.
    end: u64,
    /// The number of events before the cursor.
    cursor: u64,
    /// The faults and user actions, each with the event that executed it.
    actions: Vec<Change<(Event, Action)>>,
    nodes: Vec<NodeChanges>,
    cuts: Vec<Change<CutLinks>>,
    /// The links after the last fault that was read.
    links: Links,
}

struct NodeChanges {
    /// The kinds of the events that stopped or started the node.
    statuses: Vec<Change<EventKind>>,
    /// The errors of its clock. The first entry is the error at the start of the run.
    skews: Vec<Change<Skew>>,
}

/// Recording.
impl FaultLog {
    /// The log at the start of a recorded run.
    pub(crate) fn at_start(trace: &dyn Trace) -> FaultLog {
        let mut log = FaultLog::empty(trace.cluster());
        for clock in trace.clocks() {
            if let Some(node) = log.nodes.get_mut(clock.node.index()) {
                node.skews[0].state = Skew { offset_us: clock.wall_offset_us, drift_ppm: clock.rate_ppm };
            }
        }
        log
    }

    /// The log of a run that was not recorded. Its starting clocks are unknown, so its present ones stand in.
    pub(crate) fn unrecorded(run: &dyn Run) -> FaultLog {
        let mut log = FaultLog::empty(run.cluster());
        for (id, node) in (0..).map(NodeId).zip(&mut log.nodes) {
            if let Some(now) = run.node(id) {
                node.skews[0].state = Skew { offset_us: now.wall_skew_us, drift_ppm: now.rate_ppm };
            }
        }
        log
    }

    /// A log without faults, in which every clock is accurate from the start.
    fn empty(cluster: Cluster) -> FaultLog {
        let mut nodes = Vec::new();
        for _ in 0..cluster.nodes() {
            let accurate = Change { position: 0, at_us: 0, state: Skew::default() };
            nodes.push(NodeChanges { statuses: Vec::new(), skews: vec![accurate] });
        }
        let links = Links::new(cluster, &Network::default());
        FaultLog { end: 0, cursor: 0, actions: Vec::new(), nodes, cuts: Vec::new(), links }
    }

    /// Moves to the trace's cursor, and adds the faults before it that the log lacks.
    pub(crate) fn follow(&mut self, trace: &dyn Trace) {
        for (index, event) in trace.faults(self.end) {
            let position = index + 1;
            self.add_status(position, &event);
            if let Some(action) = trace.action(&event) {
                self.add_action(position, event, action);
            }
            self.end = position;
        }
        // The trace ends at the cursor, so this counts the events before the cursor.
        self.cursor = trace.position_at(u64::MAX);
    }

    /// Records an event that pauses, resumes, crashes or starts a node, from which its outages are derived. Ignores other events.
    fn add_status(&mut self, position: u64, event: &Event) {
        if matches!(event.kind, EventKind::Paused | EventKind::Resumed | EventKind::Crashed | EventKind::Started)
            && let Some(id) = event.node()
            && let Some(node) = self.nodes.get_mut(id.index())
        {
            node.statuses.push(Change { position, at_us: event.at_us, state: event.kind });
        }
    }

    /// Records an action. If it sets a clock, or cuts or heals links, also records the resulting skew or set of cut links.
    fn add_action(&mut self, position: u64, event: Event, action: Action) {
        let at_us = event.at_us;
        if let Action::Clock { node, act } = action {
            self.add_skew(node, act, position, at_us);
        }
        let changes_links = match &action {
            Action::Cut(cut) => self.links.cut(cut).is_ok(),
            Action::Heal(healed) => self.links.heal(healed).is_ok(),
            _ => false,
        };
        if changes_links {
            self.cuts.push(Change { position, at_us, state: self.links.all_cut().collect() });
        }
        self.actions.push(Change { position, at_us, state: (event, action) });
    }

    /// Records a clock's error after a jump or a change of rate. The offset includes the drift since the previous record.
    fn add_skew(&mut self, id: NodeId, act: ClockAct, position: u64, at_us: u64) {
        let Some(node) = self.nodes.get_mut(id.index()) else { return };
        let Some(last) = node.skews.last() else { return };
        let mut skew = last.state;
        let drifted_us = (at_us - last.at_us) as f64 * skew.drift_ppm as f64 / 1e6;
        skew.offset_us = skew.offset_us.saturating_add(drifted_us as i64);
        match act {
            ClockAct::Jump(by_us) => skew.offset_us = skew.offset_us.saturating_add(by_us),
            ClockAct::Rate(ppm) => skew.drift_ppm = ppm,
        }
        node.skews.push(Change { position, at_us, state: skew });
    }
}

/// Reading. No result includes a change after the cursor.
impl FaultLog {
    /// All faults and user actions, oldest first.
    pub(crate) fn actions(&self) -> Vec<(Event, Action)> {
        self.before_cursor(&self.actions).iter().map(|change| change.state.clone()).collect()
    }

    /// All pauses and crashes before the cursor, in the order of their events.
    pub(crate) fn outages(&self) -> Vec<Outage> {
        let mut outages = Vec::new();
        for (id, node) in (0..).map(NodeId).zip(&self.nodes) {
            add_outages(&mut outages, id, self.before_cursor(&node.statuses));
        }
        sorted::sort_by_key(&mut outages, |outage| outage.position);
        outages.iter().map(|outage| outage.state).collect()
    }

    /// The pauses and crashes around a span, by time and then by node. They include each node's last one before the span.
    pub(crate) fn outages_around(&self, span_us: (u64, u64)) -> Vec<Outage> {
        let mut outages = Vec::new();
        for (id, node) in (0..).map(NodeId).zip(&self.nodes) {
            add_outages(&mut outages, id, self.around(&node.statuses, span_us));
        }
        sorted::sort_by_key(&mut outages, |outage| outage.at_us);
        outages.iter().map(|outage| outage.state).collect()
    }

    /// The errors of a node's clock around a span.
    pub(crate) fn skews(&self, node: NodeId, span_us: (u64, u64)) -> &[Change<Skew>] {
        self.nodes.get(node.index()).map_or(&[], |node| self.around(&node.skews, span_us))
    }

    /// The sets of cut links around a span.
    pub(crate) fn cuts(&self, span_us: (u64, u64)) -> &[Change<CutLinks>] {
        self.around(&self.cuts, span_us)
    }

    /// The set of links that were cut at a time, and all later sets.
    pub(crate) fn cuts_since(&self, from_us: u64) -> &[Change<CutLinks>] {
        let known = self.before_cursor(&self.cuts);
        let first_later = known.partition_point(|change| change.at_us <= from_us);
        &known[first_later.saturating_sub(1)..]
    }

    fn before_cursor<'a, T>(&self, changes: &'a [Change<T>]) -> &'a [Change<T>] {
        &changes[..changes.partition_point(|change| change.position <= self.cursor)]
    }

    /// The changes that a view of a span needs, up to the cursor, and at most the latest `CHANGES_MAX`. Two changes before the
    /// span are included for the previous fault and its repair, and one after it for the end of a fault that outlasts the span.
    fn around<'a, T>(&self, changes: &'a [Change<T>], (from_us, to_us): (u64, u64)) -> &'a [Change<T>] {
        let known = self.before_cursor(changes);
        let first_inside = known.partition_point(|change| change.at_us < from_us);
        let first_after = known.partition_point(|change| change.at_us <= to_us);
        let end = known.len().min(first_after + 1);
        let first = first_inside.saturating_sub(2).max(end.saturating_sub(CHANGES_MAX));
        netsplit_base::visits::add_past(end - first);
        &known[first..end]
    }
}

/// Adds an outage for each pause and crash among a node's consecutive changes of status. The next change ends it.
fn add_outages(outages: &mut Vec<Change<Outage>>, node: NodeId, statuses: &[Change<EventKind>]) {
    for (index, &Change { position, at_us, state }) in statuses.iter().enumerate() {
        if matches!(state, EventKind::Paused | EventKind::Crashed) {
            let to_us = statuses.get(index + 1).map(|next| next.at_us);
            let outage = Outage { node, is_pause: state == EventKind::Paused, from_us: at_us, to_us };
            outages.push(Change { position, at_us, state: outage });
        }
    }
}
