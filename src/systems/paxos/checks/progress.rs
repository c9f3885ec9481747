//! The check of progress: once faults have ended, some waiting request succeeds.
//!
//! No protocol can promise that for every timing (Fischer, Lynch and Paterson 1985). So the check demands it only while a quorum
//! runs, the network is sound, and the timeouts leave room for both phases. Otherwise its verdict is *unknown*, with the reason.

use super::{AnyPaxos, notes, quorum};
use crate::base::{NodeId, Note};
use crate::sim::World;
use crate::sim::kernel::{NodeState, Process};
use crate::sim::trace::{Event, EventKind, Loss};
use crate::systems::paxos::core::config::Config;

/// The number of ballots that each proposer may lose in a row. Its backoff has then grown 32-fold.
const BALLOTS_PER_PROPOSER: u64 = 6;
/// The number of election timeouts after which a leader must have served a request.
const ELECTIONS: u64 = 6;

/// The present wait for a success; `None` while no request is open.
#[derive(Clone, Debug, Default)]
pub(super) struct Progress(Option<Wait>);

/// A period with open requests and no success. Times are in microseconds.
#[derive(Clone, Copy, Debug)]
struct Wait {
    began_us: u64,
    /// The last time at which a fault happened or was seen to last.
    fault_us: u64,
    /// The number of ballots since then.
    ballots: u64,
    /// The last time at which the check looked for lasting faults.
    looked_us: u64,
}

impl Progress {
    /// Returns the violation, if this event shows one.
    pub(super) fn step(
        &mut self,
        event: &Event,
        began_ballot: bool,
        is_served: bool,
        config: &Config,
        world: &World<impl AnyPaxos>,
    ) -> Option<Note> {
        let now_us = event.at_us;
        if is_served || world.history().operations().len() == world.history().returns().len() {
            self.0 = None;
            return None;
        }
        let wait = self.0.get_or_insert(Wait { began_us: now_us, fault_us: now_us, ballots: 0, looked_us: now_us });
        if is_fault(event) {
            (wait.fault_us, wait.ballots) = (now_us, 0);
        }
        if !began_ballot && now_us - wait.looked_us < timeout_us(config) {
            return None;
        }
        wait.looked_us = now_us;
        if obstacle(config, world).is_some() {
            (wait.fault_us, wait.ballots) = (now_us, 0);
            return None;
        }
        let failed = wait.ballots;
        wait.ballots += u64::from(began_ballot);
        if config.is_single() && began_ballot && failed >= BALLOTS_PER_PROPOSER * u64::from(config.clients) {
            return Some(Note::new(&notes::LIVELOCK, [now_us, failed]));
        }
        let waited_us = now_us - wait.fault_us;
        (waited_us > patience_us(config, world)).then(|| Note::new(&notes::STALLED, [now_us, waited_us]))
    }

    /// The reason why progress cannot be demanded, if requests have waited for longer than a timeout.
    pub(super) fn why_unknown(&self, config: &Config, world: &World<impl AnyPaxos>) -> Option<Note> {
        self.0.filter(|wait| world.kernel().now_us() - wait.began_us > timeout_us(config)).and_then(|_| obstacle(config, world))
    }
}

/// A message to a node that is down is no new fault. The user's own request is one, because it may replace a waiting request.
fn is_fault(event: &Event) -> bool {
    match event.kind {
        EventKind::Delivered | EventKind::TimerFired | EventKind::Persisted | EventKind::Missed => false,
        EventKind::Invoked => event.by_hand(),
        EventKind::Lost => event.detail != Loss::ReceiverDown as u32,
        _ => true,
    }
}

fn timeout_us(config: &Config) -> u64 {
    if config.is_single() { config.settings.ballot_timeout_us } else { config.settings.election_timeout_us_min }
}

/// The longest wait that needs no fault to explain it.
fn patience_us(config: &Config, world: &World<impl AnyPaxos>) -> u64 {
    let settings = &config.settings;
    if config.is_single() {
        let longest_ballot_us = settings.ballot_timeout_us + (settings.backoff_us << BALLOTS_PER_PROPOSER);
        return 2 * BALLOTS_PER_PROPOSER * longest_ballot_us;
    }
    ELECTIONS * settings.election_timeout_us_max + search_us(config, world)
}

/// The time in which a client finds the leader, although it first tries every server that is down.
fn search_us(config: &Config, world: &World<impl AnyPaxos>) -> u64 {
    let down = config.acceptor_ids().filter(|server| world.process(*server) != Process::Running).count() as u64;
    (down + 2) * (config.settings.client_retry_us + config.settings.client_backoff_us)
}

/// A lasting fault or a setting that can prevent progress.
fn obstacle(config: &Config, world: &World<impl AnyPaxos>) -> Option<Note> {
    let (kernel, settings) = (world.kernel(), &config.settings);
    let can_vote = |node: &NodeId| {
        let is_up = matches!(world.process(*node), Process::Running | Process::Paused);
        is_up && world.core(*node).acceptor().is_some_and(|acceptor| acceptor.is_voter)
    };
    let voters = config.acceptor_ids().filter(can_vote).count();
    let needed = quorum(settings.prepare_quorum, config).max(quorum(settings.accept_quorum, config));
    if voters < needed {
        return Some(Note::new(&notes::NO_QUORUM, [voters as u64, needed as u64]));
    }
    let is_hindered = |node: &NodeState| node.process == Process::Paused || node.slow.is_some() || node.clock.rate_ppm() != 0;
    if let Some(node) = (0..world.hosts().len() as u16).find(|node| kernel.node(NodeId(*node)).is_some_and(is_hindered)) {
        return Some(Note::new(&notes::NODE_FAULT, [node.into()]));
    }
    let delay_us = kernel.links.longest_delay_us();
    let is_late = kernel.flights().any(|(_, flight)| flight.held || flight.due_us.saturating_sub(flight.sent_us) > delay_us);
    if is_late || !kernel.links.troubled(kernel.now_us()).is_empty() {
        return Some(Note::new(&notes::NETWORK_FAULT, []));
    }
    if config.is_single() && !settings.retries {
        return Some(Note::new(&notes::NO_RETRIES, []));
    }
    let write_us = world.hosts().iter().map(|host| host.disk.longest_write_us(kernel.now_us())).max().unwrap_or(0);
    let both_phases_us = delay_us.saturating_mul(4).saturating_add(write_us.saturating_mul(3));
    let has_time = if config.is_single() {
        let contenders = u64::from(config.clients.div_ceil(2));
        settings.ballot_timeout_us > both_phases_us && settings.backoff_us / contenders.max(1) >= both_phases_us
    } else {
        settings.election_timeout_us_min > both_phases_us.max(delay_us.saturating_add(settings.heartbeat_us))
            && settings.client_retry_us > both_phases_us
            && settings.client_deadline_us >= search_us(config, world)
    };
    (!has_time).then(|| Note::new(&notes::TOO_HASTY, [both_phases_us]))
}
