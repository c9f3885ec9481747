//! The check that the log grows again after the last fault. It demands neither a no-op entry nor that followers forward requests.

use super::super::election::prompt_majority;
use super::super::quiet::Quiet;
use super::super::{Operation, calls};
use super::failure::Failure;
use super::observed::Observed;
use super::stalls::Stall;
use super::{Inspection, PropertyId, notes};
use crate::base::{NodeId, Note, encode_fields};
use crate::sim::plan::Action;
use crate::sim::trace::{Event, EventKind};

#[derive(Clone, Default)]
pub(super) struct Progress {
    /// The majority that has been connected since the last fault or loss; empty if there is none, or if it is slow.
    majority: Vec<NodeId>,
    /// Whether a write or a compare-and-set has had a result since the last fault or repair.
    has_written: bool,
}

encode_fields!(Progress { majority, has_written });

impl Progress {
    pub(super) fn step(&mut self, inspection: &mut Inspection<'_, '_>, servers: &[Observed], quiet: &Quiet) {
        let (event, world) = (inspection.step.event, inspection.step.world);
        let quiet_us = world.deployment().timing.quiet_us;
        self.has_written &= !is_fault_or_repair(event);
        if quiet.since_us == event.at_us {
            self.majority = prompt_majority(world, quiet);
        }
        let Some(since_us) = event.at_us.checked_sub(quiet_us).filter(|since_us| quiet.since_us < *since_us) else { return };
        let Some((leader, term)) = self.leader(servers) else { return };
        let commit = |node: &NodeId| servers[node.index()].commit_max;
        let (own, last) =
            (&servers[leader.index()], self.majority.iter().copied().fold(leader, |a, b| std::cmp::min_by_key(a, b, commit)));
        let entries = (commit(&last) + 1..).map_while(|index| Some((index, own.log.get(index)?, own.appended(index)?)));
        let mut overdue = entries.take_while(|(.., appended)| appended.at_us < since_us);
        if let Some((index, ..)) = overdue.find(|(_, entry, _)| entry.term == term) {
            let note = Note::new(&notes::LOG_PROGRESS_BEHIND, [last.0.into(), index, leader.0.into(), quiet_us]);
            let stall = Stall { world, servers, majority: &self.majority, since_us: quiet.since_us };
            let failure = stall.of_entry(index).unwrap_or(Failure::of(last));
            inspection.fail(PropertyId::LogProgress, note, &[last], failure);
        }
    }

    /// A new leader gets a client's timeout before it must take writes.
    pub(super) fn returned(
        &mut self,
        inspection: &mut Inspection<'_, '_>,
        servers: &[Observed],
        quiet: &Quiet,
        write: &Operation,
    ) {
        if write.request.op.is_read() {
            return;
        }
        if calls::response(write).is_some() {
            self.has_written = true;
            return;
        }
        let (timing, invoked_us) = (inspection.step.world.deployment().timing, write.invoked.0);
        let Some((leader, _)) = self.leader(servers).filter(|(leader, _)| write.request.target == Some(*leader)) else {
            return;
        };
        let Some(elected) = servers[leader.index()].elected else { return };
        if (quiet.since_us + timing.quiet_us).max(elected.at_us + timing.timeout_us).max(quiet.client_loss_us) < invoked_us {
            let note = Note::new(&notes::LOG_PROGRESS_REFUSED, [leader.0.into(), quiet.since_us]);
            inspection.step.fail(PropertyId::LogProgress, note, &[elected.event], &[leader, write.op.client]);
        }
    }

    pub(super) fn open(&self) -> Option<Note> {
        (!self.has_written).then(|| Note::new(&notes::LOG_PROGRESS_OPEN, []))
    }

    /// The server that leads the majority's highest term, with that term.
    fn leader(&self, servers: &[Observed]) -> Option<(NodeId, u64)> {
        let states = self.majority.iter().filter_map(|node| Some((*node, servers[node.index()].state?)));
        let (node, state) = states.max_by_key(|(_, state)| (state.term, state.leads))?;
        state.leads.then_some((node, state.term))
    }
}

fn is_fault_or_repair(event: &Event) -> bool {
    match event.kind {
        EventKind::Acted => ![Action::Redraw(0), Action::StopDrawing].iter().any(|action| action.number() == event.detail),
        kind => matches!(kind, EventKind::Started | EventKind::Crashed | EventKind::Paused | EventKind::Resumed),
    }
}
