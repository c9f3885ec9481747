//! The worker of a breadth-first search.

use super::seen::scramble;
use super::{Batch, Edge, Expansion, Model, Successor};
use crate::work::Worker;

const RECENT_BITS: u32 = 12;

/// The worker of a breadth-first search. It rebuilds the states of a [`Batch`] from their paths, and generates their successors.
pub struct Expander<M: Model> {
    model: M,
    batch: Batch,
    /// The position of the next path in `batch.shared`.
    next_path: usize,
    /// The position of that path's first own step in `batch.suffixes`.
    next_suffix: usize,
    /// The states on the previous path, from the start. Neighbors in a level share most of them.
    ancestors: Vec<M::State>,
    /// A buffer for the steps of one state.
    steps: Vec<M::Step>,
    /// A direct-mapped cache of this batch's fingerprints. It spares the coordinator most duplicates.
    recent: Vec<Option<u64>>,
    report: Expansion,
}

impl<M: Model> Expander<M> {
    /// A worker for a [`Frontier`](super::Frontier) of the same model.
    pub fn new(model: M) -> Self {
        Expander {
            ancestors: vec![model.start()],
            model,
            batch: Batch::default(),
            next_path: 0,
            next_suffix: 0,
            steps: Vec::new(),
            recent: vec![None; 1 << RECENT_BITS],
            report: Expansion::default(),
        }
    }

    /// The model that this worker searches.
    pub fn model(&self) -> &M {
        &self.model
    }

    /// Makes the state at the end of the next path the last of `ancestors`.
    fn rebuild(&mut self) {
        let shared = self.batch.shared[self.next_path] as usize;
        self.ancestors.truncate(shared + 1);
        for depth in shared..self.batch.path_len as usize {
            let (state, index) = (&self.ancestors[depth], usize::from(self.batch.suffixes[self.next_suffix]));
            self.next_suffix += 1;
            self.steps.clear();
            self.model.steps(state, &mut self.steps);
            let next = self.steps.get(index).and_then(|step| self.model.take(state, step));
            self.ancestors.push(next.expect("a deterministic model allows the same step again"));
        }
    }

    /// Adds the successors of the rebuilt state to the report, up to the first goal.
    fn expand(&mut self) {
        let state = &self.ancestors[self.batch.path_len as usize];
        self.steps.clear();
        self.model.steps(state, &mut self.steps);
        assert!(self.steps.len() <= 1 << u16::BITS, "a state has more than 65,536 steps");
        for (index, step) in self.steps.iter().enumerate() {
            let Some(next) = self.model.take(state, step) else { continue };
            let edge = Edge { parent: self.next_path as u16, step: index as u16 };
            self.report.steps += 1;
            if self.model.is_goal(&next) {
                self.report.goal = Some(edge);
                return;
            }
            let fingerprint = self.model.fingerprint(&next);
            let slot = &mut self.recent[(scramble(fingerprint) >> (64 - RECENT_BITS)) as usize];
            if slot.replace(fingerprint) != Some(fingerprint) {
                self.report.successors.push(Successor { edge, fingerprint: fingerprint.to_le_bytes() });
            }
        }
    }

    fn is_done(&self) -> bool {
        self.next_path == self.batch.shared.len() || self.report.goal.is_some()
    }
}

impl<M: Model> Worker for Expander<M> {
    type Task = Batch;
    type Report = Expansion;

    fn begin(&mut self, batch: Batch) {
        self.report = Expansion { number: batch.number, ..Expansion::default() };
        self.batch = batch;
        (self.next_path, self.next_suffix) = (0, 0);
        self.recent.fill(None);
    }

    fn work(&mut self, spent: &mut dyn FnMut() -> bool) -> Option<Expansion> {
        while !self.is_done() {
            self.rebuild();
            self.expand();
            self.next_path += 1;
            if !self.is_done() && spent() {
                return None;
            }
        }
        Some(std::mem::take(&mut self.report))
    }
}
