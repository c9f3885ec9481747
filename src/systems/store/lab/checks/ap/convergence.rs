//! Without writes and faults, copies agree and hints are delivered within a bounded number of rounds.

use super::{PropertyId, Step, Violations, notes, replica, replicas};
use crate::checks::AnyStore;
use crate::core::ap::Ring;
use netsplit_base::{NodeId, Note, encode_fields};
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_sim::World;
use netsplit_sim::kernel::Process;

/// Rounds allowed on top of one for each partner. A handoff and a descent of the tree take about eight messages in a row, and
/// a message counts as a fault once it is seen to take longer than a round.
const EXTRA_ROUNDS: u16 = 16;

/// The time since the last write or fault.
#[derive(Clone, Debug, Default)]
pub(super) struct Quiet {
    /// Rounds by replica, up to the bound.
    rounds: Vec<u16>,
    since_us: u64,
    judged: bool,
}

encode_fields!(Quiet { rounds; skip since_us, judged });

impl Quiet {
    pub(super) fn disturb(&mut self) {
        self.rounds.clear();
    }

    pub(super) fn round(&mut self, &Step { event, node, world }: &Step<'_, impl AnyStore>, violations: &mut Violations) {
        let config = world.deployment().config();
        if !is_healthy(world) {
            return self.disturb();
        }
        if self.rounds.is_empty() {
            *self = Quiet { rounds: vec![0; config.replicas.into()], since_us: event.at_us, judged: false };
        }
        let bound = config.replicas + EXTRA_ROUNDS;
        self.rounds[node.index()] = bound.min(self.rounds[node.index()] + 1);
        // Fast clocks shorten the rounds, but not the messages' delays.
        let is_early = event.at_us - self.since_us < u64::from(bound) * config.ap.sync_us;
        if self.judged || is_early || self.rounds.iter().any(|rounds| *rounds < bound) {
            return;
        }
        self.judged = true;
        let findings = [
            (PropertyId::Hints, &notes::HINTS_VIOLATED, hint(world)),
            (PropertyId::Convergence, &notes::CONVERGENCE_VIOLATED, difference(world)),
        ];
        for (property, kind, found) in findings {
            if let Some((key, a, b)) = found {
                let note = Note::new(kind, [event.at_us, key.into(), a.0.into(), b.0.into(), bound.into()]);
                violations.at(property, event, note, &[], &[a, b]);
            }
        }
    }
}

fn is_healthy(world: &World<impl AnyStore>) -> bool {
    let (kernel, config) = (world.kernel(), world.deployment().config());
    let is_ready = |node: NodeId| world.process(node) == Process::Running && world.hosts()[node.index()].disk.head().is_none();
    // A search delays messages at will, and its states do not say when they were sent.
    !kernel.is_drawing_suspended()
        && (0..config.replicas).map(NodeId).all(is_ready)
        && kernel.links.all_cut().all(|(a, b)| a.max(b).0 >= config.replicas)
        && kernel.flights().all(|(_, flight)| kernel.now_us() - flight.sent_us <= config.ap.sync_us)
}

/// A key, and two of its homes whose copies differ.
fn difference(world: &World<impl AnyStore>) -> Option<(u32, NodeId, NodeId)> {
    let ring = Ring::new(world.deployment().config());
    replicas(world).find_map(|(node, ours)| {
        ours.objects().find_map(|(key, object)| {
            let differs = |home: &NodeId| replica(world, *home).and_then(|theirs| theirs.object(key)) != Some(object);
            Some((key, node, ring.homes(key).find(differs)?))
        })
    })
}

/// A hint's key, stand-in and home.
fn hint(world: &World<impl AnyStore>) -> Option<(u32, NodeId, NodeId)> {
    replicas(world).find_map(|(node, replica)| replica.hints().next().map(|(home, key, _)| (key, node, home)))
}

/// The verdict on the copies as they are now.
pub(super) fn of_copies(mut verdict: Verdict, world: &World<impl AnyStore>) -> Verdict {
    if verdict.status == Status::Holds && hint(world).is_some() {
        verdict.note = Note::new(&notes::CONVERGENCE_HOMES, []);
    }
    let pending =
        |(key, a, b): (u32, NodeId, NodeId)| Note::new(&notes::CONVERGENCE_PENDING, [key.into(), a.0.into(), b.0.into()]);
    verdict.open_because(difference(world).map(pending))
}

pub(super) fn hints_pending(world: &World<impl AnyStore>) -> Option<Note> {
    hint(world).map(|(key, a, b)| Note::new(&notes::HINTS_PENDING, [key.into(), a.0.into(), b.0.into()]))
}
