//! The live checks of PBFT and HotStuff. Apart from the check of signatures, they judge honest nodes only.

mod execution;
pub(crate) mod ledger;
#[allow(unreachable_pub)]
pub mod notes;
mod progress;
#[cfg(test)]
mod tests;

use self::execution::Execution;
use self::ledger::Ledger;
use self::progress::Progress;
use super::core::config::Group;
use super::core::node::{Node, NodeKind, Protocol};
use super::core::output::Observation;
use crate::byzantine::journal::blocks::SeenBlocks;
use crate::byzantine::journal::decision_log::DecisionLog;
use netsplit_base::{Encoder, EventId, NodeId, Note, NoteKind};
use netsplit_contract::checker::{Checker, EventsSeen};
use netsplit_contract::verdict::Verdict;
use netsplit_contract::violation::{Judged, properties};
use netsplit_node::Outcome;
use netsplit_sim::kernel::Process;
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{Deployment, World};

properties! {
    "pbft";
    SameOrder, "same-order", SAME_ORDER_HOLDS, SAME_ORDER_UNKNOWN;
    TrueReplies, "true-replies", TRUE_REPLIES_HOLDS, TRUE_REPLIES_UNKNOWN, Judged::Notes(&[&super::core::notes::CLIENT_ACCEPTS]);
    RequestedOnce, "requested-once", REQUESTED_ONCE_HOLDS, REQUESTED_ONCE_UNKNOWN;
    OneCertificate, "one-certificate", ONE_CERTIFICATE_HOLDS, ONE_CERTIFICATE_UNKNOWN;
    OneVote, "one-vote", ONE_VOTE_HOLDS, ONE_VOTE_UNKNOWN;
    OwnSignatures, "own-signatures", OWN_SIGNATURES_HOLDS, OWN_SIGNATURES_UNKNOWN;
    Progress, "bft-progress", PROGRESS_HOLDS, PROGRESS_UNKNOWN, Judged::Requests;
}

/// All checks of a run.
#[derive(Clone, Debug)]
pub struct Checks {
    group: Group,
    events_seen: EventsSeen,
    /// The number of completed operations that the checks have already seen.
    returns: usize,
    pub(crate) ledger: Ledger,
    pub(crate) decision_log: DecisionLog,
    pub(crate) execution: Execution,
    progress: Progress,
    pub blocks: SeenBlocks,
    violations: Violations,
}

/// The event that is being checked, its node, and the place for its violations.
struct ViolationSink<'a> {
    event: &'a Event,
    node: NodeId,
    violations: &'a mut Violations,
}

impl ViolationSink<'_> {
    /// Reports a violation with a note whose first argument is the event's time. `earlier` is the other half of the evidence.
    fn report<const K: usize>(
        &mut self,
        property: PropertyId,
        kind: &'static NoteKind,
        rest: [u64; K],
        earlier: Option<(NodeId, EventId)>,
    ) {
        if netsplit_base::SELF_CHECKS {
            assert_eq!(K + 1, kind.args.len(), "{}", kind.key);
        }
        let mut args = [0; Note::MAX_ARGS];
        args[0] = self.event.at_us;
        args[1..=K].copy_from_slice(&rest);
        let nodes: Vec<NodeId> =
            earlier.map(|(node, _)| node).filter(|node| *node != self.node).into_iter().chain([self.node]).collect();
        self.violations.at(property, self.event, Note { kind, args }, earlier.map(|(_, event)| event).as_slice(), &nodes);
    }
}

impl Checks {
    pub(crate) fn new(group: Group, clients: u16) -> Checks {
        Checks {
            events_seen: EventsSeen::default(),
            returns: 0,
            ledger: Ledger::new(group.replicas),
            decision_log: DecisionLog::default(),
            execution: Execution::new(group.replicas, clients),
            progress: Progress::default(),
            blocks: SeenBlocks::default(),
            violations: Violations::default(),
            group,
        }
    }

    fn replica_step<P: Protocol>(&mut self, node: NodeId, event: &Event, world: &World<impl Deployment<Node = Node<P>>>) {
        let sink = &mut ViolationSink { event, node, violations: &mut self.violations };
        if event.kind == EventKind::Delivered {
            // The face that did not get this message still has its previous one, which adds nothing to the ledger.
            for (from, signatures) in world.faces(node).map(|face| &face.received) {
                signatures.iter().for_each(|them| self.ledger.receive(*from, them, &|node| world.is_traitor(node), sink));
            }
        }
        world.faces(node).flat_map(|face| &face.observed).for_each(|observation| self.blocks.record(node, observation));
        if world.is_traitor(node) {
            return;
        }
        for observation in &world.core(node).observed {
            match observation {
                Observation::Certified(statement) => self.ledger.certify(*statement, sink),
                Observation::Decided(commits) => self.decision_log.decide(*commits),
                Observation::Entered(view) => self.decision_log.enter(*view),
                Observation::Executed { number, digest, effect } => {
                    self.decision_log.execute(node, *number, *digest);
                    self.execution.execute(*number, *digest, effect.as_ref(), sink)
                }
                Observation::Reached { number, state } => self.execution.reach(*number, *state, sink),
                Observation::Block { .. } | Observation::Voted(_) => {}
            }
        }
    }

    /// Reads the results that this event returned.
    fn read_returns<P: Protocol>(&mut self, event: &Event, world: &World<impl Deployment<Node = Node<P>>>) {
        let (operations, returns) = (world.history().operations(), world.history().returns());
        for operation in (self.returns..returns.len()).map(|n| &operations[returns[n] as usize]) {
            match &operation.returned {
                Some((.., Outcome::Ok(result))) => {
                    let sink = &mut ViolationSink { event, node: operation.op.client, violations: &mut self.violations };
                    self.execution.accept(operation.op, result, sink);
                    self.progress.succeed();
                }
                Some((.., Outcome::Unknown)) => self.progress.give_up(self.faulty(world), &self.group, world),
                _ => {}
            }
        }
        self.returns = returns.len();
    }

    /// The number of replicas that are down, have lost records or are traitors.
    fn faulty<P: Protocol>(&self, world: &World<impl Deployment<Node = Node<P>>>) -> u64 {
        let is_up = |node| matches!(world.process(node), Process::Running | Process::Paused);
        let is_faulty = |id: &NodeId| !is_up(*id) || world.is_traitor(*id) || matches!(world.core(*id).kind, NodeKind::Retired);
        self.group.ids().filter(is_faulty).count() as u64
    }
}

impl<P: Protocol, D: Deployment<Node = Node<P>>> Checker<D> for Checks {
    fn step(&mut self, event: &Event, world: &World<D>) {
        if !self.events_seen.advance(world) {
            return;
        }
        if let Some(operation) = world.history().operations().last().filter(|_| event.kind == EventKind::Invoked) {
            self.execution.request(operation.op, operation.request.op);
        }
        let is_step = event.kind.is_step() && event.kind != EventKind::Acted;
        if let Some(node) = event.node().filter(|node| is_step && node.0 < self.group.replicas) {
            self.replica_step(node, event, world);
        }
        self.progress.step(event, world);
        self.read_returns(event, world);
        if self.progress.is_due(&self.group) {
            let faulty = self.faulty(world);
            if let Some(note) = self.progress.judge(faulty, &self.group, world) {
                self.violations.at(PropertyId::Progress, event, note, &[], &[]);
            }
        }
    }

    fn verdicts(&self, world: &World<D>) -> Vec<Verdict> {
        let why_unknown = |property| match property {
            property::Progress => self.progress.why_unknown(self.faulty(world), &self.group, world),
            property::TrueReplies => self.execution.why_unknown(),
            _ => None,
        };
        let verdicts = self.violations.verdicts(&TABLE, self.events_seen.unchecked(world));
        verdicts.map(|verdict| (why_unknown(verdict.property), verdict)).map(|(why, verdict)| verdict.open_because(why)).collect()
    }

    fn violation_count(&self) -> u32 {
        self.violations.count()
    }

    fn encode_state(&self, _: &World<D>, to: &mut Encoder) {
        self.violations.encode(to);
        to.put(&(&self.ledger, &self.execution));
    }
}
