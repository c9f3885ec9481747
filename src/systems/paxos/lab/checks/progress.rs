//! The check of progress: once faults have ended, some waiting request succeeds.
//!
//! No protocol can promise that for every timing (Fischer, Lynch and Paterson 1985). So the check demands it only while a quorum
//! runs, the network is sound, and the timeouts leave room for both phases. Otherwise its verdict is *unknown*, with the reason.

use super::promises::Promises;
use super::{AnyPaxos, notes, quorum};
use crate::core::config::Config;
use crate::core::rules::Mutant;
use netsplit_base::time::SECOND;
use netsplit_base::{NodeId, Note};
use netsplit_sim::World;
use netsplit_sim::kernel::{NodeState, Process};
use netsplit_sim::trace::{Event, EventKind, Loss};

/// The number of ballots that each proposer may lose in a row. Its backoff has then grown 32-fold.
const BALLOTS_PER_PROPOSER: u64 = 6;
/// The number of election timeouts after which a leader must have served a request.
const ELECTIONS: u64 = 6;
/// The wait that needs no explanation if proposers have no timers, microseconds.
const WAIT_WITHOUT_TIMERS_US: u64 = SECOND / 2;

/// The best result of the requests that an event has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Returned {
    Nothing,
    WithoutSuccess,
    Success,
}

/// The wait for a success since the last one. A request that ends without a result does not end it. Times are in microseconds.
#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    /// The time of the last event, if a request was open after it.
    open_at_us: Option<u64>,
    /// The time for which requests were open.
    waited_us: u64,
    /// The value of `waited_us` when a fault last happened or was seen to last.
    excused_us: u64,
    /// The number of ballots since then.
    ballots: u64,
    /// The value of `waited_us` when the check last looked for lasting faults.
    looked_us: u64,
    has_lost_messages: bool,
    /// Whether a client has given up during this wait.
    has_given_up: bool,
    /// Whether a client has ever given up after half the allowed time without a fault. A later success may be due to a later
    /// fault, so it does not show that this wait would have ended.
    may_have_stalled: bool,
}

/// The state of the cluster, as far as it decides whether progress can be demanded.
pub(super) struct Conditions<'a, D: AnyPaxos> {
    pub(super) config: &'a Config,
    pub(super) promises: &'a Promises,
    pub(super) world: &'a World<D>,
}

impl Progress {
    /// Returns the violation, if this event shows one.
    pub(super) fn step(
        &mut self,
        event: &Event,
        began_ballot: bool,
        returned: Returned,
        now: &Conditions<'_, impl AnyPaxos>,
    ) -> Option<Note> {
        if returned == Returned::Success {
            *self = Progress { may_have_stalled: self.may_have_stalled, ..Progress::default() };
        }
        let is_open = now.world.history().operations().len() > now.world.history().returns().len();
        self.waited_us += self.open_at_us.map_or(0, |at_us| event.at_us - at_us);
        self.open_at_us = is_open.then_some(event.at_us);
        if returned == Returned::WithoutSuccess {
            self.give_up(event, now);
        }
        if is_fault(event) {
            self.excuse();
            self.has_lost_messages |= is_open && event.kind == EventKind::Lost;
        }
        if !is_open || (!began_ballot && self.waited_us - self.looked_us < now.timeout_us()) {
            return None;
        }
        self.looked_us = self.waited_us;
        if now.obstacle().is_some() {
            self.excuse();
            return None;
        }
        let failed = self.ballots;
        self.ballots += u64::from(began_ballot);
        if now.config.is_single() && began_ballot && failed >= BALLOTS_PER_PROPOSER * u64::from(now.config.clients) {
            return Some(Note::new(&notes::LIVELOCK, [event.at_us, failed]));
        }
        let unexcused_us = self.waited_us - self.excused_us;
        (unexcused_us > now.patience_us()).then(|| Note::new(&notes::STALLED, [event.at_us, unexcused_us]))
    }

    /// A request that is refused, replaced or lost in a crash counts only after a wait.
    fn give_up(&mut self, event: &Event, now: &Conditions<'_, impl AnyPaxos>) {
        self.has_given_up |= !matches!(event.kind, EventKind::Invoked | EventKind::Crashed) || self.waited_us > now.timeout_us();
        self.may_have_stalled |= self.waited_us - self.excused_us > now.patience_us() / 2 && now.obstacle().is_none();
    }

    fn excuse(&mut self) {
        (self.excused_us, self.ballots) = (self.waited_us, 0);
    }

    /// The reason why progress cannot be demanded, if a client has given up or requests have waited for longer than a timeout.
    pub(super) fn why_unknown(&self, now: &Conditions<'_, impl AnyPaxos>) -> Option<Note> {
        let given_up = (self.has_given_up || self.may_have_stalled).then(|| Note::new(&notes::GIVEN_UP, []));
        let Some(open_at_us) = self.open_at_us else { return given_up };
        let waited_us = self.waited_us + now.world.kernel().now_us().saturating_sub(open_at_us);
        let loss = || self.has_lost_messages.then(|| Note::new(&notes::LOST_MESSAGES, []));
        if waited_us > now.timeout_us() { now.obstacle().or_else(loss).or(given_up) } else { given_up }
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

impl<D: AnyPaxos> Conditions<'_, D> {
    fn timeout_us(&self) -> u64 {
        let settings = &self.config.settings;
        match (self.config.is_single(), settings.retries) {
            (true, true) => settings.ballot_timeout_us,
            (true, false) => WAIT_WITHOUT_TIMERS_US,
            (false, _) => settings.election_timeout_us_min,
        }
    }

    /// The setting `backoff_us`, unless a broken rule ignores it.
    fn backoff_us(&self) -> Option<u64> {
        (!self.config.rules.has(Mutant::NoBackoff)).then_some(self.config.settings.backoff_us)
    }

    /// The longest wait that needs no fault to explain it.
    fn patience_us(&self) -> u64 {
        let settings = &self.config.settings;
        if self.config.is_single() {
            let longest_ballot_us = settings.ballot_timeout_us + (self.backoff_us().unwrap_or(0) << BALLOTS_PER_PROPOSER);
            return 2 * BALLOTS_PER_PROPOSER * longest_ballot_us;
        }
        ELECTIONS * settings.election_timeout_us_max + self.search_us()
    }

    /// The time in which a client finds the leader, although it first tries every server that is down.
    fn search_us(&self) -> u64 {
        let down = self.config.acceptor_ids().filter(|server| self.world.process(*server) != Process::Running).count() as u64;
        (down + 2) * (self.config.settings.client_retry_us + self.config.settings.client_backoff_us)
    }

    /// A lasting fault or a setting that can prevent progress.
    fn obstacle(&self) -> Option<Note> {
        let Conditions { config, promises, world } = *self;
        let (kernel, settings) = (world.kernel(), &config.settings);
        let is_up = |node: &NodeId| matches!(world.process(*node), Process::Running | Process::Paused);
        let voters = config.acceptor_ids().filter(|node| is_up(node) && !promises.has_lost_records(*node)).count();
        let by_settings = quorum(settings.prepare_quorum, config).max(quorum(settings.accept_quorum, config));
        // A broken rule may need fewer.
        let needed = by_settings.min(config.prepare_quorum().max(config.accept_quorum()));
        if voters < needed {
            return Some(Note::new(&notes::NO_QUORUM, [voters as u64, needed as u64]));
        }
        let is_hindered = |node: &NodeState| node.process == Process::Paused || node.slow.is_some() || node.clock.rate_ppm() != 0;
        if let Some(node) = (0..world.hosts().len() as u16).find(|node| kernel.node(NodeId(*node)).is_some_and(is_hindered)) {
            return Some(Note::new(&notes::NODE_FAULT, [node.into()]));
        }
        let delay_us = kernel.links.longest_delay_us();
        let is_late = kernel.flights().any(|(_, flight)| flight.held || flight.due_us.saturating_sub(flight.sent_us) > delay_us);
        // A link's own delay is part of `delay_us`, and a lossy link counts with each loss.
        if is_late || kernel.links.is_any_blocked(kernel.now_us()) {
            return Some(Note::new(&notes::NETWORK_FAULT, []));
        }
        if config.is_single() && !settings.retries {
            return Some(Note::new(&notes::NO_RETRIES, []));
        }
        let write_us = world.hosts().iter().map(|host| host.disk.longest_write_us(kernel.now_us())).max().unwrap_or(0);
        let both_phases_us = delay_us.saturating_mul(4).saturating_add(write_us.saturating_mul(3));
        (!self.has_time_for(both_phases_us, delay_us)).then(|| Note::new(&notes::TOO_HASTY, [both_phases_us]))
    }

    fn has_time_for(&self, both_phases_us: u64, delay_us: u64) -> bool {
        let (settings, cluster) = (&self.config.settings, self.world.plan().cluster);
        if self.config.is_single() {
            let waits = |n: &u16| self.world.history().latest(cluster.client(*n)).any(|operation| operation.returned.is_none());
            let pairs = (0..cluster.clients).filter(waits).count().div_ceil(2).max(1) as u64;
            return settings.ballot_timeout_us > both_phases_us
                && self.backoff_us().is_none_or(|backoff_us| backoff_us / pairs >= both_phases_us);
        }
        settings.election_timeout_us_min > both_phases_us.max(delay_us.saturating_add(settings.heartbeat_us))
            && settings.client_retry_us > both_phases_us
            && settings.client_deadline_us >= self.search_us()
    }
}
