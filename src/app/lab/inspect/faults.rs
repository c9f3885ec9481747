//! The active faults and the traitors at the cursor.

use super::cluster::Inspector;
use crate::board::controls::SystemControls;
use netsplit_base::{EventId, NodeId};
use netsplit_contract::inspect::NodeStatus;
use netsplit_shared_views::rows::{LieRow, TraitorRow, TurnRow};
use netsplit_sim::links::Link;
use netsplit_sim::plan::Cut;
use netsplit_words as words;
use serde::Serialize;

/// An active fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FaultRow {
    /// A sentence that describes the fault.
    pub spoken: String,
    /// True if healing all links ends the fault.
    pub cut: bool,
}

impl Inspector<'_> {
    /// The active faults: nodes that are down or paused, traitors, system-specific faults, and all other partitions and cut links.
    pub fn faults(&self) -> Vec<FaultRow> {
        let mut rows = Vec::new();
        for node in 0..self.run.session().run().cluster().nodes() as u16 {
            if let Some(spoken) = self.node_fault(NodeId(node)) {
                rows.push(FaultRow { spoken, cut: false });
            }
        }
        for traitor in self.traitors() {
            rows.push(FaultRow { spoken: traitor.spoken, cut: false });
        }
        self.add_system_faults_and_cuts(&mut rows);
        rows
    }

    /// Adds the faults that the system has a name for, and then the cuts without the links that those faults account for.
    fn add_system_faults_and_cuts(&self, rows: &mut Vec<FaultRow>) {
        let run = self.run.session().run();
        let cuts = run.cuts();
        let mut named_links = Vec::new();
        for fault in (SystemControls::of(self.run).declared().faults)(run, self.run.lang()) {
            // A fault that only follows from a partition, such as a cut-off health checker, gets no row of its own.
            if fault.links.iter().all(|link| is_cut_individually(*link, &cuts)) {
                named_links.extend_from_slice(&fault.links);
                rows.push(FaultRow { spoken: fault.text, cut: !fault.links.is_empty() });
            }
        }
        for mut cut in cuts {
            if let Cut::Links(links) = &mut cut {
                links.retain(|link| !named_links.contains(link));
                if links.is_empty() {
                    continue;
                }
            }
            rows.push(FaultRow { spoken: self.run.row_context().cut(&cut).spoken, cut: true });
        }
    }

    /// The sentence about a node that is down or paused.
    pub(crate) fn node_fault(&self, node: NodeId) -> Option<String> {
        let status = self.run.session().run().status(node)?;
        if matches!(status, NodeStatus::Running | NodeStatus::NotStarted) {
            return None;
        }
        let lang = self.run.lang();
        let name = self.run.labels().node_name(node);
        Some(words::format_sentence(lang, "fault.node", &[("node", &name), ("status", words::status(lang, status))]))
    }

    /// The truth, the system's lies, and silence; `None` if it has no traitors.
    pub fn lies(&self) -> Option<Vec<LieRow>> {
        Some(self.run.row_context().lies(self.run.session().run().lies()?))
    }

    /// The traitors, by node.
    pub fn traitors(&self) -> Vec<TraitorRow> {
        let position = |event: EventId| self.run.event_log().index_of(event);
        self.run.session().run().traitors().iter().map(|traitor| self.run.row_context().traitor(traitor, &position)).collect()
    }

    /// The oldest draft of the traitor that playback waits for, or else of the first traitor that has one.
    pub fn turn(&self) -> Option<TurnRow> {
        let run = self.run.session().run();
        if !run.has_turn() {
            return None;
        }
        let waiting = self.run.session().waiting_traitor();
        let traitors = run.traitors();
        let mut candidates = traitors.iter().filter(|traitor| waiting.is_none_or(|node| node == traitor.node));
        candidates.find_map(|traitor| self.run.row_context().turn(traitor, waiting.is_some()))
    }
}

/// Whether one of the cuts lists this link itself, as opposed to a partition that it crosses.
pub(crate) fn is_cut_individually(link: Link, cuts: &[Cut]) -> bool {
    cuts.iter().any(|cut| matches!(cut, Cut::Links(links) if links.contains(&link)))
}
