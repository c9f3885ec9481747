//! The check of progress: with a calm network and at most f faulty replicas, some waiting request succeeds.
//!
//! The traitors among those replicas may go on lying. If progress cannot be demanded, the verdict is *unknown*, with the reason.

use super::notes;
use crate::base::{NodeId, Note};
use crate::sim::kernel::{Flight, NodeState, Process};
use crate::sim::trace::{Event, EventKind, Loss};
use crate::sim::{Deployment, World};
use crate::systems::byzantine::core::config::Group;

/// The length of the longest view timeout, in multiples of the setting.
const LONGEST_TIMEOUT: u64 = 16;
/// The number of messages and writes in a row that a request needs, at most.
const ROUND_STEPS: u64 = 9;

/// The wait for a success since the last one. A request that ends without a result does not end it. Times are in microseconds.
#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    /// The time of the last event, if a request was open after it.
    open_at_us: Option<u64>,
    /// The time for which requests were open.
    waited_us: u64,
    /// The value of `waited_us` when a fault last happened or was seen to last.
    excused_us: u64,
    /// The value of `waited_us` when the check last looked for lasting faults.
    looked_us: u64,
    has_lost_messages: bool,
    /// Whether a client has given up during this wait.
    has_given_up: bool,
    /// Whether a client has ever given up on a wait that no fault explains. A later success does not show that it would have ended.
    may_have_stalled: bool,
}

impl Progress {
    /// Counts the time up to an event.
    pub(super) fn step(&mut self, event: &Event, world: &World<impl Deployment>) {
        let is_open = world.history().operations().len() > world.history().returns().len();
        self.waited_us += self.open_at_us.map_or(0, |at_us| event.at_us - at_us);
        self.open_at_us = is_open.then_some(event.at_us);
        if is_fault(event) {
            self.excused_us = self.waited_us;
            self.has_lost_messages |= is_open && event.kind == EventKind::Lost;
        }
    }

    /// Ends the wait, because a request has succeeded.
    pub(super) fn succeed(&mut self) {
        *self = Progress { open_at_us: self.open_at_us, may_have_stalled: self.may_have_stalled, ..Progress::default() };
    }

    /// Records that a client has stopped waiting for a request.
    pub(super) fn give_up(&mut self, faulty: u64, group: &Group, world: &World<impl Deployment>) {
        self.has_given_up = true;
        self.may_have_stalled |=
            self.waited_us - self.excused_us > group.settings.view_timeout_us && obstacle(faulty, group, world).is_none();
    }

    /// Whether it is time to judge.
    pub(super) fn is_due(&self, group: &Group) -> bool {
        self.open_at_us.is_some() && self.waited_us - self.looked_us >= group.settings.view_timeout_us
    }

    /// The violation, if the wait is longer than one view of the greatest length for each faulty replica, and two more.
    pub(super) fn judge(&mut self, faulty: u64, group: &Group, world: &World<impl Deployment>) -> Option<Note> {
        self.looked_us = self.waited_us;
        if obstacle(faulty, group, world).is_some() {
            self.excused_us = self.waited_us;
        }
        let (settings, unexcused_us) = (&group.settings, self.waited_us - self.excused_us);
        let view_us = LONGEST_TIMEOUT * settings.view_timeout_us + settings.client_retry_us + 2 * settings.resend_us;
        (unexcused_us > (faulty + 2) * view_us).then(|| Note::new(&notes::STALLED, [world.kernel().now_us(), unexcused_us]))
    }

    /// The reason why progress cannot be demanded, if a client has given up or requests have waited for longer than a view timeout.
    pub(super) fn why_unknown(&self, faulty: u64, group: &Group, world: &World<impl Deployment>) -> Option<Note> {
        let waited_us = self.waited_us + self.open_at_us.map_or(0, |at_us| world.kernel().now_us().saturating_sub(at_us));
        let given_up = (self.has_given_up || self.may_have_stalled).then(|| Note::new(&notes::GIVEN_UP, []));
        let loss = || self.has_lost_messages.then(|| Note::new(&notes::NETWORK_FAULT, []));
        if self.open_at_us.is_some() && waited_us > group.settings.view_timeout_us {
            obstacle(faulty, group, world).or(given_up).or_else(loss)
        } else {
            given_up
        }
    }
}

/// A message to a node that is down is no new fault. The user's own request is one, because it may replace a waiting request.
fn is_fault(event: &Event) -> bool {
    match event.kind {
        EventKind::Delivered | EventKind::TimerFired | EventKind::Persisted | EventKind::Missed => false,
        EventKind::Invoked => event.by_hand(),
        EventKind::Lost => event.loss() != Some(Loss::ReceiverDown),
        _ => true,
    }
}

/// A lasting fault or a setting that can prevent progress.
fn obstacle(faulty: u64, group: &Group, world: &World<impl Deployment>) -> Option<Note> {
    let (kernel, settings) = (world.kernel(), &group.settings);
    // The others must be a quorum by themselves: twice their number must exceed n + f.
    let (replicas, tolerated) = (u64::from(group.replicas), u64::from(group.tolerated));
    let limit = tolerated.min((replicas - tolerated - 1) / 2);
    if faulty > limit {
        return Some(Note::new(&notes::TOO_MANY_FAULTY, [faulty, limit]));
    }
    let is_hindered = |node: &NodeState| node.process == Process::Paused || node.slow.is_some() || node.clock.rate_ppm() != 0;
    if let Some(node) = (0..world.hosts().len() as u16).find(|node| kernel.node(NodeId(*node)).is_some_and(is_hindered)) {
        return Some(Note::new(&notes::NODE_FAULT, [node.into()]));
    }
    let delay_us = kernel.links.longest_delay_us();
    // A link's own delay, duplicates and bounded reordering are no obstacle, and a lossy link counts with each loss.
    let is_late = |flight: &Flight| {
        let due_us = kernel.links.unclogged((flight.envelope.from, flight.envelope.to), flight.due_us);
        flight.held || due_us.saturating_sub(flight.sent_us) > delay_us
    };
    if !kernel.links.cuts().is_empty() || kernel.flights().any(|(_, flight)| is_late(flight)) {
        return Some(Note::new(&notes::NETWORK_FAULT, []));
    }
    let write_us = world.hosts().iter().map(|host| host.disk.longest_write_us(kernel.now_us())).max().unwrap_or(0);
    let round_us = delay_us.saturating_add(write_us).saturating_mul(ROUND_STEPS).saturating_add(settings.propose_delay_us);
    let search_us = settings.client_retry_us + (faulty + 1) * settings.view_timeout_us;
    let has_time = settings.view_timeout_us > round_us && settings.client_deadline_us > search_us.saturating_add(round_us);
    (!has_time).then(|| Note::new(&notes::TOO_HASTY, [round_us]))
}
