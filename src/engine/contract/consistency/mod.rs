//! Consistency as a live check: feeds a run's calls and answers to the judge's [`Monitor`].
//!
//! A system takes part through [`System::promised_models`] and [`System::meaning`]. Every model is measured, but only a promised one
//! is a property, whose id is [`Model::name`].

pub mod notes;

use super::system::System;
use super::verdict::{Status, Verdict, ViolationEvidence};
use netsplit_base::{Chunked, Encoder, EventId, NodeId, Note, OpId, sorted};
use netsplit_judge::{Call, Evidence, Model, ModelStatus, Monitor, Outcome, Reason, Storage};
use netsplit_node::{self as node, Core};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_sim::{World, history};
use std::sync::Arc;

/// The model that a property id names, if any.
pub fn model(property: &str) -> Option<Model> {
    Model::ALL.into_iter().find(|model| model.name() == property)
}

/// Whether a client has refused an operation at once, because the system does not have its data type.
pub(super) fn is_unsupported<S: System>(
    operation: &history::Operation<<S::Node as Core>::Request, <S::Node as Core>::Response>,
) -> bool {
    S::REFUSES_UNSUPPORTED && matches!(operation.returned, Some((_, at, node::Outcome::Fail)) if at == operation.invoked.1)
}

/// What an operation of a system is to the judge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// A call on the key with this number.
    Call(u32, Call),
    /// It neither reads nor changes what is judged.
    Irrelevant,
    /// No call describes it, so the rest of the run cannot be judged.
    Unsupported,
}

/// A call or an answer in the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// Simulated time, microseconds.
    pub at_us: u64,
    /// The event in which it happened.
    pub event: EventId,
    /// The operation that was called or answered.
    pub op: OpId,
}

/// A run's history and its standing under each model. Clients are numbered from 0, and [`keys`](super::keys) names the keys.
#[derive(Clone, Debug)]
pub struct Consistency {
    monitor: Monitor,
    promised: &'static [Model],
    first_client: u16,
    moments: Chunked<Moment>,
    /// For each operation read from the world's history, its index in the monitor.
    indexes: Chunked<Option<u32>, 256>,
    /// The number of returns read from the world's history.
    returns: usize,
    unchecked_events: u64,
    /// The client whose operation was [`Meaning::Unsupported`].
    unsupported: Option<NodeId>,
    violations: Vec<Arc<Verdict>>,
}

impl Consistency {
    pub(super) fn new<S: System>(system: &S, promised: &'static [Model], first_client: u16) -> Consistency {
        let storage =
            Storage { lists_are_siblings: S::READS_SIBLINGS, updates_overwrite: system.overwrites_concurrent_updates() };
        Consistency {
            monitor: Monitor::new(storage, !system.searches_weaker_models()),
            promised,
            first_client,
            moments: Chunked::new(),
            indexes: Chunked::new(),
            returns: 0,
            unchecked_events: 0,
            unsupported: None,
            violations: Vec::new(),
        }
    }

    /// The operations so far, and the judge's findings.
    pub fn monitor(&self) -> &Monitor {
        &self.monitor
    }

    /// The models that are properties of this run.
    pub fn promised(&self) -> &'static [Model] {
        self.promised
    }

    /// The calls and answers, indexed by the monitor's moments.
    pub fn moments(&self) -> &Chunked<Moment> {
        &self.moments
    }

    /// The node behind one of the monitor's clients.
    pub fn client(&self, client: u32) -> NodeId {
        NodeId(self.first_client.saturating_add(client as u16))
    }

    /// Whether the monitor has the whole history. If not, only its violations are certain.
    pub fn is_complete(&self) -> bool {
        self.unchecked_events == 0 && self.unsupported.is_none()
    }

    /// Whether the run fits a model so far, promised or not.
    pub fn status(&self, model: Model) -> Status {
        match self.monitor.standing(model) {
            ModelStatus::Violated(_) => Status::Violated,
            ModelStatus::Passes if self.is_complete() => Status::Holds,
            _ => Status::Unknown,
        }
    }

    /// An event was executed with checking turned off.
    pub(super) fn skip(&mut self) {
        self.unchecked_events += 1;
    }

    /// An event was executed. Most events neither call nor answer, and cost three comparisons.
    #[inline]
    pub(super) fn step<S: System>(&mut self, event: &Event, world: &World<S>, checks: &S::Checks) {
        let history = world.history();
        if event.kind == EventKind::Started
            && let Some(client) = event.node().and_then(|node| node.0.checked_sub(self.first_client))
        {
            self.monitor.restart(client.into());
        }
        let changed = history.operations().len() != self.indexes.len() || history.returns().len() != self.returns;
        if changed && self.is_complete() {
            self.unsupported = self.read(world, checks).err();
            self.record_violations(event);
        }
    }

    /// Within one event, the call precedes all answers. The error is the client of an unsupported operation.
    fn read<S: System>(&mut self, world: &World<S>, checks: &S::Checks) -> Result<(), NodeId> {
        let history = world.history();
        for operation in history.operations().iter_from(self.indexes.len()) {
            let (op, (at_us, event)) = (operation.op, operation.invoked);
            self.indexes.push(match S::meaning(&operation.request, None) {
                _ if is_unsupported::<S>(operation) => None,
                Meaning::Call(key, call) => {
                    self.moments.push(Moment { at_us, event, op });
                    Some(self.monitor.invoke(u32::from(op.client.0 - self.first_client), key, call))
                }
                Meaning::Irrelevant => None,
                Meaning::Unsupported => return Err(op.client),
            });
        }
        for &place in history.returns().iter_from(self.returns) {
            self.returns += 1;
            let operation = &history.operations()[place as usize];
            let (Some(index), Some((at_us, event, outcome))) = (self.indexes[place as usize], &operation.returned) else {
                continue;
            };
            let (outcome, response) = match outcome {
                node::Outcome::Ok(response) => (Outcome::Ok, Some(response)),
                node::Outcome::Fail if S::has_open_copy(world, checks, place as usize) => (Outcome::Unknown, None),
                node::Outcome::Fail => (Outcome::Fail, None),
                node::Outcome::Unknown => (Outcome::Unknown, None),
            };
            let Meaning::Call(_, call) = S::meaning(&operation.request, response) else { return Err(operation.op.client) };
            self.moments.push(Moment { at_us: *at_us, event: *event, op: operation.op });
            self.monitor.complete(index, outcome, call);
        }
        Ok(())
    }

    fn record_violations(&mut self, event: &Event) {
        for &model in self.promised {
            if let (ModelStatus::Violated(evidence), None) = (self.monitor.standing(model), self.violation(model)) {
                let (note, evidence) =
                    (notes::violation(self, evidence, event.at_us), Some(self.violation_evidence(evidence, event)));
                self.violations.push(Arc::new(Verdict { property: model.name(), status: Status::Violated, note, evidence }));
            }
        }
    }

    fn violation(&self, model: Model) -> Option<&Arc<Verdict>> {
        self.violations.iter().find(|verdict| verdict.property == model.name())
    }

    /// The calls and answers of the evidence and its sources. The first node is the client that was answered last.
    fn violation_evidence(&self, evidence: &Evidence, event: &Event) -> ViolationEvidence {
        let operations =
            evidence.sources.iter().chain(&evidence.operations).map(|index| &self.monitor.operations()[*index as usize]);
        let mut moments: Vec<u32> = operations.clone().flat_map(|operation| [operation.invoked, operation.returned]).collect();
        sorted::sort_by(&mut moments, Ord::cmp);
        let moments = moments.into_iter().filter_map(|moment| self.moments.get(moment as usize));
        let mut events: Vec<EventId> = moments.map(|moment| moment.event).chain([event.id]).collect();
        events.dedup();
        let operations: Vec<OpId> = operations.map(|operation| self.moments[operation.invoked as usize].op).collect();
        let mut nodes = Vec::new();
        for op in operations.iter().rev() {
            if !nodes.contains(&op.client) {
                nodes.push(op.client);
            }
        }
        ViolationEvidence { at_us: event.at_us, event: Some(event.id), events, nodes, operations, ..ViolationEvidence::default() }
    }

    /// The verdicts on the promised models.
    pub(super) fn verdicts(&self) -> impl Iterator<Item = Verdict> + '_ {
        self.promised.iter().map(|&model| match self.violation(model) {
            Some(verdict) => Verdict::clone(verdict),
            None => Verdict { property: model.name(), status: self.status(model), note: self.note(model), evidence: None },
        })
    }

    /// Explains the status of a model that is not violated.
    fn note(&self, model: Model) -> Note {
        if let Some(client) = self.unsupported {
            return Note::new(&notes::UNSUPPORTED, [client.0.into()]);
        }
        match *self.monitor.standing(model) {
            _ if self.unchecked_events > 0 => Note::new(&notes::UNCHECKED, [self.unchecked_events]),
            ModelStatus::Passes => Note::new(&notes::PASSES, []),
            ModelStatus::PassesUpTo(operations) => Note::new(&notes::PASSES_UP_TO, [operations.into()]),
            ModelStatus::Unknown(Reason::MixedTypes(index)) => {
                Note::new(&notes::MIXED_TYPES, [self.monitor.operations()[index as usize].key.into()])
            }
            ModelStatus::Unknown(Reason::NotReadOrWrite(_)) => Note::new(&notes::NOT_READ_OR_WRITE, []),
            _ => Note::new(&notes::TOO_MANY_ORDERS, []),
        }
    }

    /// The number of promised models that are violated.
    pub(super) fn violated(&self) -> u32 {
        self.violations.len() as u32
    }

    /// See [`Checker::encode_state`](super::checker::Checker::encode_state).
    pub(super) fn encode_state(&self, to: &mut Encoder) {
        self.promised.iter().for_each(|model| to.u8(self.status(*model) as u8));
        if self.is_complete() && self.violations.len() < self.promised.len() {
            self.monitor.encode_state(to);
        }
    }
}
