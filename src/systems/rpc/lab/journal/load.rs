//! Records what the Plot view shows beside goodput: attempts, the queue, faults of the last tier and circuit breakers. No verdict
//! and no fingerprint depends on these records.

use super::backlog::Backlog;
use crate::core::breaker::State;
use crate::core::call::CallEvent;
use crate::core::client::Client;
use crate::core::message::Ask;
use crate::core::role::Role;
use crate::core::server::{Server, ServerEvent};
use netsplit_base::NodeId;
use netsplit_base::sorted::NodeMap;
use netsplit_base::time::SECOND;
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};
use std::collections::VecDeque;
use std::sync::Arc;

/// The number of seconds kept, as many as for goodput.
const SECONDS_MAX: usize = crate::checks::goodput::MOST;
const FAULTS_MAX: usize = 64;
const BREAKER_CHANGES_MAX: usize = 2_048;

/// The load on the last tier in one second.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Sample {
    /// Attempts sent to it, whether or not they arrived.
    pub(crate) attempts: u32,
    /// Those of them that were retries or hedges.
    pub(crate) retries: u32,
    /// Calls that were given up with too few tokens left for a retry.
    pub(crate) out_of_budget: u32,
    /// Requests waiting at the end of the second.
    pub(crate) waiting: u32,
    /// The longest time that a request had been queued when work on it began, microseconds.
    pub(crate) wait_us: u64,
}

/// A reason why the last tier works slowly or not at all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FaultKind {
    Down,
    Paused,
    /// Each message takes this many microseconds.
    SlowMessages(u64),
    /// Work takes this many times as long.
    SlowWork(u64),
}

/// A period of true time with one fault.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Fault {
    pub(crate) kind: FaultKind,
    pub(crate) from_us: u64,
    /// `u64::MAX` while the fault lasts.
    pub(crate) to_us: u64,
}

/// A breaker opens, closes, or learns the result of its trial calls.
#[derive(Clone, Copy, Debug)]
pub(crate) struct BreakerChange {
    pub(crate) at_us: u64,
    /// The number of open and half-open breakers from now on.
    pub(crate) open: u16,
    /// Whether the trial calls succeeded; `None` if the change ends no trial.
    pub(crate) trial: Option<bool>,
}

/// The records up to now. A clone shares the past.
#[derive(Clone, Debug, Default)]
pub(crate) struct Load {
    /// The seconds before the current one, oldest first.
    past: VecDeque<Arc<Sample>>,
    /// The number of the current second.
    second: u64,
    /// Its `waiting` counts only the server's own queue.
    current: Sample,
    /// Only while the last tier is paused.
    backlog: Option<Backlog>,
    faults: Vec<Fault>,
    other_faults: Vec<(u64, u64)>,
    /// The breakers that are not closed, each with whether it is half-open.
    open: NodeMap<bool>,
    breaker_changes: Arc<VecDeque<BreakerChange>>,
}

impl Load {
    /// The sample of a second. Seconds after the latest event are idle.
    pub(crate) fn sample(&self, n: u64, waiting_now: u32) -> Sample {
        match self.second.checked_sub(n) {
            None => Sample { waiting: waiting_now, ..Sample::default() },
            Some(0) => Sample { waiting: waiting_now, ..self.current },
            Some(ago) => (self.past.len() as u64).checked_sub(ago).map_or(Sample::default(), |at| *self.past[at as usize]),
        }
    }

    /// The requests in the server's queue, and those that have reached a paused or slow server but not yet its queue.
    pub(crate) fn waiting<D: Deployment<Node = Role>>(&self, world: &World<D>, server: NodeId) -> u32 {
        if self.fault().is_none_or(|kind| kind == FaultKind::Down) {
            return self.current.waiting;
        }
        self.current.waiting + Backlog::of(world, server).arrived
    }

    /// Like [`Load::waiting`], at a cost that does not grow with the length of a pause.
    fn count_waiting<D: Deployment<Node = Role>>(&mut self, world: &World<D>, server: NodeId) -> u32 {
        if self.fault() != Some(FaultKind::Paused) || world.process(server) != Process::Paused {
            return self.waiting(world, server);
        }
        let backlog = self.backlog.get_or_insert_with(|| Backlog::of(world, server));
        backlog.update(world, server);
        self.current.waiting + backlog.arrived
    }

    /// The latest injected faults of the last tier, oldest first. The slowdown of the settings is not among them.
    pub(crate) fn faults(&self) -> &[Fault] {
        &self.faults
    }

    /// The latest periods with faults only in the network or at other nodes, microseconds. One that lasts ends at `u64::MAX`.
    pub(crate) fn other_faults(&self) -> &[(u64, u64)] {
        &self.other_faults
    }

    /// The latest changes of breakers, oldest first.
    pub(crate) fn breaker_changes(&self) -> &VecDeque<BreakerChange> {
        &self.breaker_changes
    }

    fn fault(&self) -> Option<FaultKind> {
        self.faults.last().filter(|fault| fault.to_us == u64::MAX).map(|fault| fault.kind)
    }

    /// Records an event. `server` is the last tier.
    pub(crate) fn event<D: Deployment<Node = Role>>(
        &mut self,
        event: &Event,
        world: &World<D>,
        server: NodeId,
        has_trouble: impl Fn() -> bool,
    ) {
        if event.kind == EventKind::Acted || event.node() == Some(server) {
            self.backlog = None;
        } else if let Some(backlog) = &mut self.backlog {
            backlog.watch(event.id, world);
        }
        let is_new_second = event.at_us / SECOND > self.second;
        if is_new_second {
            let waiting = self.count_waiting(world, server);
            self.advance(event.at_us / SECOND, waiting);
        }
        let node = event.node();
        if event.kind == EventKind::Acted || node == Some(server) {
            self.set_fault(event.at_us, fault_of(world, server));
        }
        // A stall of a link ends without an event of its own.
        if is_new_second
            || matches!(
                event.kind,
                EventKind::Acted | EventKind::Crashed | EventKind::Started | EventKind::Paused | EventKind::Resumed
            )
        {
            self.set_other_fault(event.at_us, self.fault().is_none() && has_trouble());
        }
        let Some(node) = node else { return };
        match world.core(node) {
            Role::Server(_) if self.fault() == Some(FaultKind::Down) => self.current.waiting = 0,
            Role::Client(_) if event.kind == EventKind::Crashed => self.set_breaker(event.at_us, node, None),
            _ if !event.kind.is_step() => {}
            Role::Server(server) => self.server(server, world.local_time(node).monotonic_us),
            Role::Relay(relay) => relay.asking().into_iter().for_each(|client| self.caller(client, server)),
            Role::Client(client) => {
                self.caller(client, server);
                self.set_breaker(event.at_us, node, Some(client.breaker().state()));
            }
        }
    }

    fn advance(&mut self, second: u64, waiting: u32) {
        for _ in 0..(second - self.second).min(SECONDS_MAX as u64 + 1) {
            if self.past.len() == SECONDS_MAX {
                self.past.pop_front();
            }
            self.past.push_back(Arc::new(Sample { waiting, ..self.current }));
            self.current = Sample { waiting: self.current.waiting, ..Sample::default() };
        }
        self.second = second;
    }

    fn server(&mut self, server: &Server, now_us: u64) {
        self.current.waiting = server.queue().len() as u32;
        for observation in server.observations() {
            if let ServerEvent::Started { arrived_us, .. } = observation {
                self.current.wait_us = self.current.wait_us.max(now_us.saturating_sub(*arrived_us));
            }
        }
    }

    /// Counts the attempts that a client or a middle tier has sent to the last tier.
    fn caller(&mut self, client: &Client, server: NodeId) {
        let (budget, tokens) = (client.config().budget, client.bucket().tokens());
        let is_spent = |failure| budget.capacity > 0 && (tokens < budget.cost(failure) || tokens <= budget.floor);
        let mut unpaid = None;
        for observation in client.observations().iter().filter(|_| client.config().server() == server) {
            match *observation {
                CallEvent::Sent(attempt) => {
                    self.current.attempts += 1;
                    // The write of an update continues the attempt that its read began.
                    self.current.retries += u32::from(attempt.attempt > 1 && !matches!(attempt.ask, Ask::Update { .. }));
                }
                CallEvent::Failed(id, failure) if is_spent(failure) => unpaid = Some(id),
                CallEvent::Ended { id, .. } if unpaid == Some(id) => self.current.out_of_budget += 1,
                _ => {}
            }
        }
    }

    fn set_fault(&mut self, at_us: u64, kind: Option<FaultKind>) {
        if self.fault() == kind {
            return;
        }
        if let Some(latest) = self.faults.last_mut() {
            latest.to_us = latest.to_us.min(at_us);
        }
        self.faults.extend(kind.map(|kind| Fault { kind, from_us: at_us, to_us: u64::MAX }));
        if self.faults.len() > FAULTS_MAX {
            self.faults.remove(0);
        }
    }

    fn set_other_fault(&mut self, at_us: u64, is_active: bool) {
        match self.other_faults.last_mut().filter(|(_, to_us)| *to_us == u64::MAX) {
            Some((_, to_us)) if !is_active => *to_us = at_us,
            None if is_active => self.other_faults.push((at_us, u64::MAX)),
            _ => {}
        }
        if self.other_faults.len() > FAULTS_MAX {
            self.other_faults.remove(0);
        }
    }

    /// Notes the state of a client's breaker; `None` if the client has crashed.
    fn set_breaker(&mut self, at_us: u64, node: NodeId, state: Option<State>) {
        let is_half_open = state.filter(|state| *state != State::Closed).map(|state| matches!(state, State::HalfOpen { .. }));
        let was_half_open = match is_half_open {
            Some(is_half_open) => self.open.insert(node, is_half_open),
            None => self.open.remove(&node),
        };
        if was_half_open == is_half_open || is_half_open == Some(true) {
            return;
        }
        let trial = state.filter(|_| was_half_open == Some(true)).map(|state| state == State::Closed);
        let changes = Arc::make_mut(&mut self.breaker_changes);
        if changes.len() == BREAKER_CHANGES_MAX {
            changes.pop_front();
        }
        changes.push_back(BreakerChange { at_us, open: self.open.len() as u16, trial });
    }
}

fn fault_of<D: Deployment>(world: &World<D>, node: NodeId) -> Option<FaultKind> {
    let state = world.kernel().node(node)?;
    match state.process {
        Process::Crashed | Process::Halted => Some(FaultKind::Down),
        Process::Paused => Some(FaultKind::Paused),
        Process::Running => state.slow.map(|slow| FaultKind::SlowMessages(slow.service_us)),
    }
}
