//! Progress once faults end: no participant stays in doubt.
//!
//! Time is counted in asynchronous rounds, so the check needs no bound on delays, timeouts or clock rates. A round is over when
//! every message, write and server's timer that was pending at its start has come due. A fault starts the count again.

use super::ledger::Ledger;
use super::{PropertyId, Violations, notes};
use netsplit_base::{NodeId, Note, NoteKind, encode_fields};
use netsplit_replicated::quorum::NodeSet;
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Boot, Event, EventKind};
use netsplit_sim::{Deployment, World};

/// The rounds that a doubt may last without a fault. The longest way takes eight: two for the coordinator's timer, two for the
/// participant's, the inquiry, the coordinator's write, the answer, and the participant's write.
const ROUNDS_MAX: u32 = 12;

#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    /// The servers that have started with an empty or damaged disk.
    without_log: NodeSet,
    watched: Option<OldestDoubt>,
    round_ends_us: u64,
    last_loss_us: Option<u64>,
}

encode_fields!(Progress { without_log; skip watched, round_ends_us, last_loss_us });

/// The participant that is in doubt about the oldest transaction.
#[derive(Clone, Copy, Debug)]
struct OldestDoubt {
    transaction: u32,
    participant: NodeId,
    /// The rounds without a fault for which this doubt has been the oldest.
    rounds: u32,
}

/// A fault that may keep a participant in doubt.
enum Obstacle {
    Server { server: NodeId, reason: &'static NoteKind },
    Network,
}

impl Progress {
    /// Checks that the participant in doubt about the oldest transaction learns the decision. The check fails after too many
    /// rounds without a fault, or if nothing is pending that could end the doubt, unless a lasting fault explains it. A round
    /// ends when all messages, writes and timers that were pending at its start have come due.
    pub(super) fn step(&mut self, event: &Event, world: &World<impl Deployment>, ledger: &Ledger, violations: &mut Violations) {
        let is_fault = self.note_fault(event, world);
        let previous = self.watched.take();
        let Some(&(transaction, participant)) = ledger.doubts.first() else { return };
        if violations.has(PropertyId::DoubtEnds) {
            return;
        }
        let mut doubt = match previous {
            Some(same) if !is_fault && same.transaction == transaction && same.participant == participant => same,
            _ => OldestDoubt { transaction, participant, rounds: 0 },
        };
        if event.at_us > self.round_ends_us && !self.is_held_up(world) {
            // The next round cannot end in the past, even if everything that is pending is overdue after a pause.
            self.round_ends_us = pending_us(world).fold(event.at_us, u64::max);
            doubt.rounds += 1;
        }
        if doubt.rounds > ROUNDS_MAX || pending_us(world).next().is_none() {
            if self.lasting_fault(world).is_none() {
                report(doubt, event, ledger, violations);
            }
            doubt.rounds = 0;
        }
        self.watched = Some(doubt);
    }

    /// Whether messages pile up behind a fault. Rounds prove nothing until it ends, and each would read all those messages.
    fn is_held_up(&self, world: &World<impl Deployment>) -> bool {
        world.kernel().has_backlog() && self.lasting_fault(world).is_some()
    }

    /// Remembers a lost message or log, and returns whether the event begins or ends a fault.
    fn note_fault(&mut self, event: &Event, world: &World<impl Deployment>) -> bool {
        let cluster = world.plan().cluster;
        match event.kind {
            EventKind::Lost => {
                // Only messages between servers can end a doubt.
                let link = event.item.place();
                if cluster.is_client(link.node()) || cluster.is_client(link.to()) {
                    return false;
                }
                self.last_loss_us = Some(event.at_us);
                true
            }
            EventKind::Started => {
                if let Some(node) = event.node()
                    && !cluster.is_client(node)
                {
                    let (_, damaged, _) = world.hosts()[node.index()].disk.counts();
                    if event.boot() == Some(Boot::EmptyDisk) || damaged > 0 {
                        self.without_log.insert(node);
                    }
                }
                true
            }
            EventKind::Crashed | EventKind::Paused | EventKind::Resumed | EventKind::WriteFailed | EventKind::Acted => true,
            _ => false,
        }
    }

    /// The reason that the verdict is open: a participant is in doubt, and a fault may be the cause.
    pub(super) fn blocked(&self, world: &World<impl Deployment>, ledger: &Ledger) -> Option<Note> {
        let &(transaction, participant) = ledger.doubts.first()?;
        let (since_us, _) = ledger.entry(transaction)?.doubt_us()?;
        let has_lost_message = self.last_loss_us.is_some_and(|lost_us| lost_us >= since_us);
        let obstacle = match self.lasting_fault(world) {
            Some(obstacle) => obstacle,
            None if has_lost_message => Obstacle::Network,
            None => return None,
        };
        Some(match obstacle {
            Obstacle::Server { server, reason } => Note::new(reason, [transaction.into(), participant.0.into(), server.0.into()]),
            Obstacle::Network => Note::new(&notes::BLOCKED_NETWORK, [transaction.into(), participant.0.into()]),
        })
    }

    /// A fault of the servers, or else of the links between them, that has not ended.
    fn lasting_fault(&self, world: &World<impl Deployment>) -> Option<Obstacle> {
        for server in servers(world) {
            if let Some(reason) = self.server_fault(server, world) {
                return Some(Obstacle::Server { server, reason });
            }
        }
        let links = &world.kernel().links;
        for from in servers(world) {
            for to in servers(world) {
                if links.is_cut((from, to)) || links.is_held((from, to)) {
                    return Some(Obstacle::Network);
                }
            }
        }
        None
    }

    /// The note for a server that has lost its log, or is slow, paused or down.
    fn server_fault(&self, server: NodeId, world: &World<impl Deployment>) -> Option<&'static NoteKind> {
        if self.without_log.contains(server) {
            return Some(&notes::BLOCKED_LOG_LOST);
        }
        let is_slow = world.kernel().node(server).is_some_and(|state| state.slow.is_some());
        match world.process(server) {
            Process::Running if !is_slow => None,
            Process::Running | Process::Paused => Some(&notes::BLOCKED_STALLED),
            _ => Some(&notes::BLOCKED_DOWN),
        }
    }
}

/// Reports a doubt that does not end. The evidence is the vote with which it began.
fn report(doubt: OldestDoubt, event: &Event, ledger: &Ledger, violations: &mut Violations) {
    let OldestDoubt { transaction, participant, .. } = doubt;
    let note = Note::new(&notes::DOUBT_VIOLATED, [event.at_us, transaction.into(), participant.0.into()]);
    let vote = ledger.entry(transaction).and_then(|entry| entry.parts.get(participant.index())?.vote);
    let evidence = vote.map(|vote| vote.event);
    violations.at(PropertyId::DoubtEnds, event, note, evidence.as_slice(), &[participant]);
}

/// The due times of the servers' timers and writes, and of all messages that are on their way.
fn pending_us(world: &World<impl Deployment>) -> impl Iterator<Item = u64> {
    let kernel = world.kernel();
    let timers = servers(world).flat_map(move |node| (0..kernel.timers()).filter_map(move |timer| kernel.timer(node, timer)));
    let writes = servers(world).flat_map(|node| world.hosts()[node.index()].disk.pending());
    let flights = kernel.flights().filter(|(_, flight)| !flight.held && !flight.queued);
    timers.map(|timer| timer.due_us).chain(writes.map(|write| write.due_us)).chain(flights.map(|(_, flight)| flight.due_us))
}

fn servers<D: Deployment>(world: &World<D>) -> impl Iterator<Item = NodeId> + use<D> {
    (0..world.plan().cluster.servers).map(NodeId)
}
