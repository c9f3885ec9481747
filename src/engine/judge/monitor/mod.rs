//! Judges a history while it grows.
//!
//! Linearizability is decided at every answer, and implies all other models. Once it fails, those are judged on the whole
//! history: at every answer while that is short, later whenever it has grown by a quarter.

mod key;
mod storage;

pub use storage::Storage;

use super::entry::{Entry, in_sessions};
use super::fuel::Fuel;
use super::{Budget, Call, Evidence, Judgment, Model, Operation, Outcome, Reason, evidence, linear};
use key::Key;
use netsplit_base::{Chunked, Encoder};
use std::sync::Arc;

/// For one search: a few milliseconds, plus the allowance for the operations that it covers.
const BUDGET: Budget = Budget { steps: 2_000_000 };

/// The number of answers up to which a history is short.
const SHORT: usize = 100;

/// The state of one model in a growing history.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum ModelStatus {
    /// All answers so far fit.
    #[default]
    Passes,
    /// The operations that returned first fit, this many of them. The later ones have not been judged yet.
    PassesUpTo(u32),
    /// The first violation that was found.
    Violated(Arc<Evidence>),
    /// Not decided.
    Unknown(Reason),
}

/// A growing history and the status of every model. All keys start empty. A clone shares most of its memory.
///
/// From the first [transaction](Call::Transaction) onward, every model that is not yet violated is unknown.
#[derive(Clone, Debug, Default)]
pub struct Monitor {
    operations: Chunked<Operation>,
    moments: u32,
    /// Sorted by number. A key whose order is lost is `None`.
    keys: Vec<(u32, Option<Arc<Key>>)>,
    statuses: [ModelStatus; Model::ALL.len()],
    /// The number of answers when the weaker models were last judged.
    judged: usize,
    storage: Storage,
    /// Clients with the moments at which they restarted, sorted.
    restarts: Vec<(u32, u32)>,
    has_transaction: bool,
    /// True if the weaker models get no budget.
    skips_weaker: bool,
}

impl Monitor {
    pub fn new(storage: Storage, skips_weaker: bool) -> Monitor {
        Monitor { storage, skips_weaker, ..Monitor::default() }
    }

    /// Records that a client has lost its memory. Its further calls belong to a new session.
    pub fn restart(&mut self, client: u32) {
        if let Err(at) = self.restarts.binary_search(&(client, self.moments))
            && self.moments > 0
        {
            self.restarts.insert(at, (client, self.moments));
        }
    }

    /// Records a call at the next moment, and returns the operation's index.
    pub fn invoke(&mut self, client: u32, key: u32, call: Call) -> u32 {
        let (index, data_type) = (self.operations.len() as u32, call.data_type());
        let invoked = self.next_moment();
        self.operations.push(Operation { client, key, call, outcome: Outcome::Unknown, invoked, returned: Operation::OPEN });
        if self.stops_at_transaction(index) || self.is_violated(Model::Linearizable) {
            return index;
        }
        let at = self.place_of(key).unwrap_or_else(|at| {
            self.keys.insert(at, (key, Some(Arc::new(Key::new(data_type)))));
            at
        });
        match &mut self.keys[at].1 {
            Some(key) if key.data_type == data_type => Arc::make_mut(key).invoke(index),
            Some(_) => self.abandon_key(at, Judgment::Unknown(Reason::MixedTypes(index))),
            None => {}
        }
        index
    }

    /// Records an outcome at the next moment. `call` is the same request, now with its answer. A second outcome is ignored.
    pub fn complete(&mut self, index: u32, outcome: Outcome, call: Call) {
        let returned = self.next_moment();
        let Some(operation) = self.operations.get_mut(index as usize).filter(|open| open.returned == Operation::OPEN) else {
            return;
        };
        *operation = Operation { call, outcome, returned, ..*operation };
        let key = operation.key;
        if self.stops_at_transaction(index) {
            return;
        }
        if let Ok(at) = self.place_of(key)
            && let Some(key) = &mut self.keys[at].1
            && let Err(judgment) = Arc::make_mut(key).complete(index, &self.operations)
        {
            self.abandon_key(at, judgment);
        }
        if *self.standing(Model::Linearizable) != ModelStatus::Passes {
            self.judge_weaker_models();
        }
        if self.is_violated(Model::Linearizable) {
            self.keys.clear();
        }
    }

    /// A model's status after the last answer.
    pub fn standing(&self, model: Model) -> &ModelStatus {
        &self.statuses[model as usize]
    }

    /// All operations, in the order of their calls.
    pub fn operations(&self) -> &Chunked<Operation> {
        &self.operations
    }

    /// An order that explains all answers; empty unless the history is linearizable.
    pub fn order(&self) -> Vec<u32> {
        let mut points = linear::Points::default();
        if *self.standing(Model::Linearizable) == ModelStatus::Passes {
            for key in self.keys.iter().filter_map(|(_, key)| key.as_ref()) {
                points.add(key.order.iter().map(|index| Entry::new(*index, &self.operations[*index as usize])));
            }
        }
        points.merged()
    }

    /// Appends the history as canonical bytes. Any part of it can matter to a later judgment of a weaker model.
    pub fn encode_state(&self, to: &mut Encoder) {
        to.len(self.operations.len());
        self.operations.iter().for_each(|operation| to.put(operation));
        to.len(self.restarts.len());
        self.restarts.iter().flat_map(|(client, moment)| [client, moment]).for_each(|number| to.u32(*number));
    }

    /// Whether this operation or an earlier one is a transaction, which ends the judging.
    fn stops_at_transaction(&mut self, index: u32) -> bool {
        if !self.has_transaction && self.operations[index as usize].call.is_transaction() {
            self.has_transaction = true;
            for status in self.statuses.iter_mut().filter(|status| !matches!(status, ModelStatus::Violated(_))) {
                *status = ModelStatus::Unknown(Reason::NotReadOrWrite(index));
            }
        }
        self.has_transaction
    }

    fn next_moment(&mut self) -> u32 {
        self.moments += 1;
        self.moments - 1
    }

    fn place_of(&self, key: u32) -> Result<usize, usize> {
        self.keys.binary_search_by_key(&key, |(number, _)| *number)
    }

    fn is_violated(&self, model: Model) -> bool {
        matches!(self.standing(model), ModelStatus::Violated(_))
    }

    /// Gives up the order of a key.
    fn abandon_key(&mut self, at: usize, judgment: Judgment) {
        self.keys[at].1 = None;
        self.record(Model::Linearizable, judgment);
    }

    fn record(&mut self, model: Model, judgment: Judgment) {
        self.statuses[model as usize] =
            match evidence::with_sources(judgment, model, &[], self.operations.len(), |at| &self.operations[at]) {
                Judgment::Passes { .. } => ModelStatus::Passes,
                Judgment::Violated(evidence) => ModelStatus::Violated(Arc::new(evidence)),
                Judgment::Unknown(reason) => ModelStatus::Unknown(reason),
            };
    }

    fn judge_weaker_models(&mut self) {
        if self.skips_weaker {
            return self.statuses[1..].fill(ModelStatus::Unknown(Reason::TooManyOrders { stuck_at: None }));
        }
        let count = self.moments as usize - self.operations.len();
        if count > SHORT && count < self.judged + self.judged / 4 {
            for status in self.statuses.iter_mut().filter(|status| **status == ModelStatus::Passes) {
                *status = ModelStatus::PassesUpTo(self.judged as u32);
            }
            return;
        }
        self.judged = count;
        let (operations, restarts) = (self.operations.clone(), self.restarts.clone());
        let entries = std::cell::LazyCell::new(|| in_sessions(operations.iter(), &restarts));
        let mut implied = false;
        for model in Model::ALL.into_iter().skip(1) {
            let is_due = match self.standing(model) {
                ModelStatus::Violated(_) | ModelStatus::Unknown(Reason::TooManyOrders { .. }) => false,
                ModelStatus::Unknown(Reason::NotReadOrWrite(index))
                    if self.storage.reads_siblings(&operations[*index as usize]) =>
                {
                    true
                }
                // These searches are expensive, but a later violation may need none.
                ModelStatus::Unknown(_) => count > SHORT || count.is_power_of_two(),
                _ => true,
            };
            if !is_due {
                continue;
            }
            let fuel = &mut Fuel::new(BUDGET, count / 8);
            let judgment =
                if implied { Judgment::Passes { order: Vec::new() } } else { self.storage.judge(&entries, model, fuel) };
            self.record(model, judgment);
            implied |= model <= Model::Causal && *self.standing(model) == ModelStatus::Passes;
        }
        self.pass_violations_up();
    }

    /// Evidence against a weaker model decides the stronger ones that are unknown.
    fn pass_violations_up(&mut self) {
        for stronger in [Model::Causal, Model::Sequential, Model::Linearizable] {
            let weaker = Model::ALL.into_iter().find(|weaker| *weaker > stronger && self.is_violated(*weaker));
            if let Some(weaker) = weaker.filter(|_| !self.is_violated(stronger)) {
                self.statuses[stronger as usize] = self.standing(weaker).clone();
            }
        }
    }
}
