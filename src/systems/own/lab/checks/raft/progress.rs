//! The check that the log grows again after the last fault. It demands neither a no-op entry nor that followers forward requests.

use super::super::election::prompt_majority;
use super::super::quiet::Quiet;
use super::super::{Operation, calls};
use super::failure::Failure;
use super::observed::Observed;
use super::stalls::Stall;
use super::{Inspection, PropertyId, notes};
use netsplit_base::{NodeId, Note, encode_fields};
use netsplit_sim::trace::{Event, EventKind};

#[derive(Clone, Default)]
pub(super) struct Progress {
    /// The majority that has been connected since the last fault or loss; empty if there is none, or if it is slow.
    majority: Vec<NodeId>,
    /// Whether a write or a compare-and-set has had a result since the last fault or repair.
    has_written: bool,
}

encode_fields!(Progress { majority, has_written });

impl Progress {
    /// Demands that the connected majority commits each entry within the quiet time, once that long has passed without a fault. A
    /// fault or repair determines the majority anew, and the check then needs another successful write to pass.
    pub(super) fn step(&mut self, inspection: &mut Inspection<'_, '_>, servers: &[Observed], quiet: &Quiet) {
        let event = inspection.step.event;
        let world = inspection.step.world;
        if is_fault_or_repair(event) {
            self.has_written = false;
        }
        if quiet.since_us == event.at_us {
            self.majority = prompt_majority(world, quiet);
        }
        let cutoff_us = event.at_us.saturating_sub(world.deployment().timing.quiet_us);
        if quiet.since_us < cutoff_us {
            self.check_commits(inspection, servers, quiet, cutoff_us);
        }
    }

    /// Fails if a server of the majority has not committed an entry that its leader appended before `cutoff_us`.
    fn check_commits(&self, inspection: &mut Inspection<'_, '_>, servers: &[Observed], quiet: &Quiet, cutoff_us: u64) {
        let Some((leader, term)) = self.leader(servers) else { return };
        let slowest = self.slowest(servers, leader);
        let committed = servers[slowest.index()].commit_max;
        let Some(index) = first_overdue(&servers[leader.index()], term, committed, cutoff_us) else { return };
        let world = inspection.step.world;
        let quiet_us = world.deployment().timing.quiet_us;
        let note = Note::new(&notes::LOG_PROGRESS_BEHIND, [slowest.0.into(), index, leader.0.into(), quiet_us]);
        let stall = Stall { world, servers, majority: &self.majority, since_us: quiet.since_us };
        let failure = stall.of_entry(index).unwrap_or(Failure::of(slowest));
        inspection.fail(PropertyId::LogProgress, note, &[slowest], failure);
    }

    /// The server of the majority that has committed least. A tie goes to the leader, since followers learn of commits from it.
    fn slowest(&self, servers: &[Observed], leader: NodeId) -> NodeId {
        let mut slowest = leader;
        for &node in &self.majority {
            if servers[node.index()].commit_max < servers[slowest.index()].commit_max {
                slowest = node;
            }
        }
        slowest
    }

    /// Follows an operation's outcome. A write must succeed if it was sent to an established leader after the quiet time.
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
        let Some((leader, _)) = self.leader(servers) else { return };
        if write.request.target != Some(leader) {
            return;
        }
        let Some(elected) = servers[leader.index()].elected else { return };
        let timing = inspection.step.world.deployment().timing;
        let (invoked_us, _) = write.invoked;
        let was_quiet = quiet.since_us + timing.quiet_us < invoked_us;
        // A new leader gets a client's timeout before it must take writes.
        let was_established = elected.at_us + timing.timeout_us < invoked_us;
        let may_be_lost = invoked_us <= quiet.client_loss_us;
        if was_quiet && was_established && !may_be_lost {
            let note = Note::new(&notes::LOG_PROGRESS_REFUSED, [leader.0.into(), quiet.since_us]);
            inspection.step.fail(PropertyId::LogProgress, note, &[elected.event], &[leader, write.op.client]);
        }
    }

    /// The reason why `log-progress` does not pass yet.
    pub(super) fn open(&self) -> Option<Note> {
        if self.has_written { None } else { Some(Note::new(&notes::LOG_PROGRESS_OPEN, [])) }
    }

    /// The server that leads the majority's highest term, with that term.
    fn leader(&self, servers: &[Observed]) -> Option<(NodeId, u64)> {
        let states = self.majority.iter().filter_map(|node| Some((*node, servers[node.index()].state.as_ref()?)));
        let (node, state) = states.max_by_key(|(_, state)| (state.term, state.leads))?;
        state.leads.then_some((node, state.term))
    }
}

/// The first index after `committed` at which a leader appended an entry of its own term before `cutoff_us`.
/// Entries of older terms may wait, because a leader commits them only together with one of its own (paper 5.4.2).
fn first_overdue(leader: &Observed, term: u64, committed: u64, cutoff_us: u64) -> Option<u64> {
    for index in committed + 1..=leader.log.last_index() {
        if leader.appended(index)?.at_us >= cutoff_us {
            break;
        }
        if leader.log.get(index)?.term == term {
            return Some(index);
        }
    }
    None
}

fn is_fault_or_repair(event: &Event) -> bool {
    match event.kind {
        EventKind::Acted => !event.is_redraw() && !event.is_stop_drawing(),
        kind => matches!(kind, EventKind::Started | EventKind::Crashed | EventKind::Paused | EventKind::Resumed),
    }
}
