//! The check of progress: with a calm network and at most f faulty replicas, some waiting request succeeds.
//!
//! The traitors among those replicas may go on lying. If progress cannot be demanded, the verdict is *unknown*, with the reason.

use super::notes;
use crate::byzantine::core::config::Group;
use netsplit_base::{NodeId, Note};
use netsplit_sim::kernel::{Flight, NodeState, Process};
use netsplit_sim::links::Links;
use netsplit_sim::trace::{Event, EventKind, Loss};
use netsplit_sim::{Deployment, World};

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
        if let Some(open_at_us) = self.open_at_us {
            self.waited_us += event.at_us - open_at_us;
        }
        self.open_at_us = is_open.then_some(event.at_us);
        if is_fault(event) {
            self.excused_us = self.waited_us;
            if is_open && event.kind == EventKind::Lost {
                self.has_lost_messages = true;
            }
        }
    }

    /// Ends the wait, because a request has succeeded.
    pub(super) fn succeed(&mut self) {
        *self = Progress { open_at_us: self.open_at_us, may_have_stalled: self.may_have_stalled, ..Progress::default() };
    }

    /// Records that a client has stopped waiting for a request. View timeouts double while nothing succeeds, so faults explain as
    /// long a wait after their end as they caused before it.
    pub(super) fn give_up(&mut self, faulty: u64, group: &Group, world: &World<impl Deployment>) {
        self.has_given_up = true;
        let explained_us = self.excused_us + group.settings.view_timeout_us;
        if self.unexcused_us() > explained_us && obstacle(faulty, group, world).is_none() {
            self.may_have_stalled = true;
        }
    }

    /// Whether requests have waited for another view timeout since the check last judged.
    pub(super) fn is_due(&self, group: &Group) -> bool {
        self.open_at_us.is_some() && self.waited_us - self.looked_us >= group.settings.view_timeout_us
    }

    /// The violation, if the wait is longer than one view of the greatest length for each faulty replica, and two more.
    pub(super) fn judge(&mut self, faulty: u64, group: &Group, world: &World<impl Deployment>) -> Option<Note> {
        self.looked_us = self.waited_us;
        if obstacle(faulty, group, world).is_some() {
            self.excused_us = self.waited_us;
        }
        let settings = &group.settings;
        let view_us = LONGEST_TIMEOUT * settings.view_timeout_us + settings.client_retry_us + 2 * settings.resend_us;
        if self.unexcused_us() <= (faulty + 2) * view_us {
            return None;
        }
        Some(Note::new(&notes::STALLED, [world.kernel().now_us(), self.unexcused_us()]))
    }

    /// The part of the wait since the last fault.
    fn unexcused_us(&self) -> u64 {
        self.waited_us - self.excused_us
    }

    /// The reason why the verdict on progress is unknown: a client has given up, or a fault or a setting may explain a wait of
    /// more than a view timeout. `None` if neither is the case.
    pub(super) fn why_unknown(&self, faulty: u64, group: &Group, world: &World<impl Deployment>) -> Option<Note> {
        let is_overdue = self.is_overdue(group, world.kernel().now_us());
        if is_overdue && let Some(obstacle) = obstacle(faulty, group, world) {
            return Some(obstacle);
        }
        if self.has_given_up || self.may_have_stalled {
            return Some(Note::new(&notes::GIVEN_UP, []));
        }
        if is_overdue && self.has_lost_messages {
            return Some(Note::new(&notes::NETWORK_FAULT, []));
        }
        None
    }

    /// Whether a request is open, and the wait up to `now_us` is longer than a view timeout.
    fn is_overdue(&self, group: &Group, now_us: u64) -> bool {
        let Some(open_at_us) = self.open_at_us else { return false };
        self.waited_us + now_us.saturating_sub(open_at_us) > group.settings.view_timeout_us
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
    let limit = faulty_limit(group);
    if faulty > limit {
        return Some(Note::new(&notes::TOO_MANY_FAULTY, [faulty, limit]));
    }
    let kernel = world.kernel();
    for node in 0..world.hosts().len() as u16 {
        if kernel.node(NodeId(node)).is_some_and(is_hindered) {
            return Some(Note::new(&notes::NODE_FAULT, [node.into()]));
        }
    }
    let delay_us = kernel.links.longest_delay_us();
    if !kernel.links.cuts().is_empty() || kernel.flights().any(|(_, flight)| is_late(flight, &kernel.links, delay_us)) {
        return Some(Note::new(&notes::NETWORK_FAULT, []));
    }
    let round_us = longest_round_us(delay_us, group, world);
    if !timeouts_allow(round_us, faulty, group) {
        return Some(Note::new(&notes::TOO_HASTY, [round_us]));
    }
    None
}

/// The most faulty replicas with which progress can be demanded.
fn faulty_limit(group: &Group) -> u64 {
    let replicas = u64::from(group.replicas);
    let tolerated = u64::from(group.tolerated);
    // The others must be a quorum by themselves: twice their number must exceed n + f.
    tolerated.min((replicas - tolerated - 1) / 2)
}

/// Whether a node is paused or slow, or its clock drifts.
fn is_hindered(node: &NodeState) -> bool {
    node.process == Process::Paused || node.slow.is_some() || node.clock.rate_ppm() != 0
}

/// Whether a fault holds a message back, or delays it beyond the longest delay of any link. Such a message excuses a lack of
/// progress, which a link's ordinary delay and bounded reordering do not.
fn is_late(flight: &Flight, links: &Links, longest_delay_us: u64) -> bool {
    let due_us = links.unclogged((flight.envelope.from, flight.envelope.to), flight.due_us);
    flight.held || due_us.saturating_sub(flight.sent_us) > longest_delay_us
}

/// The time that a request takes under an honest leader, if each step has the longest delay and the slowest write.
fn longest_round_us(delay_us: u64, group: &Group, world: &World<impl Deployment>) -> u64 {
    let now_us = world.kernel().now_us();
    let write_us = world.hosts().iter().map(|host| host.disk.longest_write_us(now_us)).max().unwrap_or(0);
    let step_us = delay_us.saturating_add(write_us);
    step_us.saturating_mul(ROUND_STEPS).saturating_add(group.settings.propose_delay_us)
}

/// Whether a view outlasts a round, and a client waits long enough for an honest leader to take over and finish one.
fn timeouts_allow(round_us: u64, faulty: u64, group: &Group) -> bool {
    let settings = &group.settings;
    // At worst, the client has to retry, and then the current view and one view for each faulty leader time out.
    let takeover_us = settings.client_retry_us + (faulty + 1) * settings.view_timeout_us;
    settings.view_timeout_us > round_us && settings.client_deadline_us > takeover_us.saturating_add(round_us)
}
