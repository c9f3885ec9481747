//! The AP store's checks.

mod convergence;
mod durability;
mod lost_records;
pub mod notes;
mod sessions;
mod versions;

use super::{READS, WRITES};
use crate::core::ap;
use crate::journal::conflict::Merge;
use crate::journal::losses::Losses;
pub(crate) use sessions::reconcile;

use crate::checks::AnyStore;
use crate::core::ap::{Cause, Client, Node, Record, Replica, Timer};
use netsplit_base::{Encoder, NodeId, encode_fields};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_contract::violation::{Judged, properties};
use netsplit_node::Outcome;
use netsplit_sim::World;
use netsplit_sim::trace::{Event, EventKind};

properties! {
    "store";
    Stored, "acknowledged-stored", STORED_HOLDS, STORED_UNKNOWN, WRITES;
    Convergence, "convergence", CONVERGENCE_HOLDS, CONVERGENCE_UNKNOWN, WRITES;
    NoLoss, "no-lost-writes", NO_LOSS_HOLDS, NO_LOSS_UNKNOWN, WRITES;
    TrueConflicts, "true-conflicts", TRUE_CONFLICTS_HOLDS, TRUE_CONFLICTS_UNKNOWN, WRITES;
    Hints, "hints-drain", HINTS_HOLDS, HINTS_UNKNOWN, Judged::Notes(&[&ap::notes::KEEPS_HINT]);
    Laws, "merge-laws", LAWS_HOLDS, LAWS_UNKNOWN, WRITES;
    NoResurrection, "no-resurrection", NO_RESURRECTION_HOLDS, NO_RESURRECTION_UNKNOWN, WRITES;
    Sessions, "session-guarantees", SESSIONS_HOLDS, SESSIONS_UNKNOWN, READS;
}

/// The live checks of the AP store.
#[derive(Clone, Debug, Default)]
pub struct Checks {
    events_seen: EventsSeen,
    /// The number of returns read from the history.
    returns: usize,
    durability: durability::Durability,
    lost_records: lost_records::LostRecords,
    quiet: convergence::Quiet,
    versions: versions::Versions,
    sessions: sessions::Sessions,
    violations: Violations,
}

// Only the individual checkers: `encode_state` puts the violations first.
encode_fields!(Checks { durability, lost_records, quiet, versions, sessions; skip events_seen, returns, violations });

/// An event, the node at which it happened, and the world after it.
struct Step<'a, D: AnyStore> {
    event: &'a Event,
    node: NodeId,
    world: &'a World<D>,
}

fn replica(world: &World<impl AnyStore>, node: NodeId) -> Option<&Replica> {
    world.core(node).ap()?.replica()
}

/// Includes crashed replicas, in their last state.
pub(crate) fn replicas(world: &World<impl AnyStore>) -> impl Iterator<Item = (NodeId, &Replica)> {
    (0..world.deployment().config().replicas).map(NodeId).filter_map(|node| Some((node, replica(world, node)?)))
}

impl Checks {
    /// The writes that met a concurrent write, and became its sibling or were discarded.
    pub fn conflicts(&self) -> u64 {
        self.versions.conflicts
    }

    pub(super) fn losses(&self) -> &Losses {
        &self.versions.losses
    }

    pub(super) fn latest_conflict(&self) -> Option<&Merge> {
        self.versions.latest_conflict.as_ref()
    }

    fn at_replica(&mut self, step: &Step<'_, impl AnyStore>, replica: &Replica) {
        for change in replica.changes() {
            self.versions.changed(step, change, &mut self.violations);
            self.lost_records.changed(step.node, change);
            match change.cause {
                Cause::Write { op, dot, .. } => {
                    self.quiet.disturb();
                    self.sessions.written(op, change.key, dot);
                }
                Cause::Cleanup if change.hint_for.is_some() => self.durability.check(step, change.key, &mut self.violations),
                _ => {}
            }
        }
        if step.event.kind == EventKind::Started {
            self.versions.restarted(step.node, replica);
            self.lost_records.restarted(step.node, replica);
            self.durability.check_all(step, &mut self.violations);
        } else if step.event.fires(Timer::Sync) {
            self.quiet.round(step, &mut self.violations);
        }
    }

    fn at_client(&mut self, step: &Step<'_, impl AnyStore>, client: &Client) {
        let history = step.world.history();
        match (step.event.kind, history.operations().last()) {
            (EventKind::Started, _) => self.sessions.restarted(step.node),
            (EventKind::Invoked, Some(operation)) if step.world.deployment().config().ap.sessions => {
                self.sessions.invoked(operation.op)
            }
            _ => {}
        }
        for &place in history.returns().iter_from(std::mem::replace(&mut self.returns, history.returns().len())) {
            let operation = &history.operations()[place as usize];
            let served = matches!(operation.returned, Some((_, _, Outcome::Ok(_))));
            let (key, answer) = (operation.request.key, client.last_answer().filter(|_| served));
            self.sessions.returned(step, operation.op, key, answer, &mut self.violations);
            if let Some((object, None)) = answer {
                self.versions.read(step.node, key, object);
            } else if served {
                self.durability.acknowledged(step, key, answer.and_then(|(_, dot)| *dot), &mut self.violations);
            }
        }
    }
}

impl<D: AnyStore> Checker<D> for Checks {
    fn step(&mut self, event: &Event, world: &World<D>) {
        use EventKind::{Acted, Delivered, Invoked, Lost, Persisted, Resumed, Started, TimerFired};
        if !self.events_seen.advance(world) {
            return;
        }
        if matches!(event.kind, Started | Resumed | Lost | Acted) {
            self.quiet.disturb();
        }
        if event.kind == Persisted && event.sub == Record::COPY {
            self.lost_records.saved(event.id.place().node());
        }
        if matches!(event.kind, Started | Delivered | TimerFired | Invoked) {
            let step = &Step { event, node: event.id.place().node(), world };
            match world.core(step.node).ap() {
                Some(Node::Replica(replica)) => self.at_replica(step, replica),
                Some(Node::Client(client)) => self.at_client(step, client),
                None => {}
            }
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let config = &world.deployment().config().ap;
        let verdicts = self.violations.verdicts(&TABLE, self.events_seen.unchecked(world));
        let shown = verdicts.filter_map(|verdict| match verdict.property {
            property::Convergence => Some(convergence::of_copies(verdict, world)),
            property::Hints => Some(verdict.open_because(convergence::hints_pending(world))),
            property::NoLoss | property::TrueConflicts | property::Laws if config.conflicts.by_clock() => None,
            property::NoResurrection if verdict.status == Status::Holds => {
                let verdict = Verdict { note: self.versions.twice.unwrap_or(verdict.note), ..verdict };
                Some(verdict.open_because(self.lost_records.returned))
            }
            property::Sessions if !config.sessions => None,
            _ => Some(verdict),
        });
        shown.collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, _: &World<D>, to: &mut Encoder) {
        self.violations.encode(to);
        to.put(self);
    }
}
