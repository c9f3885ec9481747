//! The states that a run's service has been in, recorded as a branch grows. The time bar paints the outages among them.

use netsplit_contract::run::Run;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::service::{Service, ServiceState};
use std::ops::Range;

/// The start of a state.
#[derive(Clone, Copy)]
pub struct ServiceChange {
    /// The index of the last event before it.
    position: u64,
    pub at_us: u64,
    pub state: ServiceState,
    /// See [`Service::label`].
    pub label: &'static str,
    pub has_users: bool,
}

/// The changes on a branch, including inherited ones.
#[derive(Default)]
pub struct ServiceLog {
    /// Oldest first. A request can become overdue between two events, so they reach up to the next event that is due.
    changes: Vec<ServiceChange>,
    /// See [`Service::watched`].
    watched: Range<usize>,
    /// See [`Service::alarm_us`].
    alarm_us: u64,
    role_changes: usize,
}

impl ServiceLog {
    pub fn changes(&self) -> &[ServiceChange] {
        &self.changes
    }

    /// The log of a fork that shares the first `position` events.
    pub(super) fn before(&self, position: u64) -> ServiceLog {
        let shared = self.changes.partition_point(|change| change.position < position);
        ServiceLog { changes: self.changes[..shared].to_vec(), ..ServiceLog::default() }
    }

    /// Records the event that `run` has just executed. `role_changes` grows whenever a node starts or ceases to lead.
    pub fn record(&mut self, run: &dyn Run, event: &Event, position: u64, role_changes: usize) {
        let next_us = run.next_due_us().unwrap_or(u64::MAX - 1).max(event.at_us);
        if next_us < self.alarm_us && role_changes == self.role_changes && !self.is_affected_by(event) {
            return;
        }
        // An action can come before the event that was due.
        while self.changes.pop_if(|change| change.at_us > event.at_us).is_some() {}
        let Some(service) = toolkit::service_at(run, event.at_us) else { return };
        self.push(&service, position, event.at_us);
        self.role_changes = role_changes;
        self.watched = service.watched;
        self.alarm_us = service.alarm_us;
        let mut at_us = service.alarm_us;
        while at_us <= next_us
            && let Some(later) = toolkit::service_at(run, at_us)
        {
            self.push(&later, position, at_us);
            at_us = later.alarm_us;
        }
    }

    fn is_affected_by(&self, event: &Event) -> bool {
        use EventKind::{Acted, Crashed, Lost, Paused, Resumed, Started};
        match event.kind {
            Acted | Crashed | Paused | Resumed | Started => true,
            Lost => self.watched.contains(&event.peer.index()),
            _ => event.node().is_some_and(|node| self.watched.contains(&node.index())),
        }
    }

    fn push(&mut self, service: &Service, position: u64, at_us: u64) {
        let &Service { state, label, has_users, .. } = service;
        if self.changes.last().is_none_or(|last| last.state != state || last.label != label) {
            self.changes.push(ServiceChange { position, at_us, state, label, has_users });
        }
    }
}

/// Leaves out the states that last no time. To change a partition, the board heals it and cuts again, and that must not end an outage.
pub fn lasting(changes: &[ServiceChange]) -> Vec<ServiceChange> {
    let mut kept: Vec<ServiceChange> = Vec::new();
    for change in changes {
        kept.pop_if(|last| last.at_us == change.at_us);
        if kept.last().is_none_or(|last| last.state != change.state || last.label != change.label) {
            kept.push(*change);
        }
    }
    kept
}
