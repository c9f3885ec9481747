//! The coordinator of a breadth-first search.

use std::collections::VecDeque;
use std::ops::Range;

use super::seen::Seen;
use super::{Batch, Edge, Expansion, Model};
use crate::work::{Coordinator, End};

/// A batch takes this fraction of the rest of its level, so that all workers get a part and finish at about the same time.
const BATCH_DIVISOR: usize = 16;
const BATCH_STATES_MIN: usize = 4;
/// This limit keeps the merge of one report below a millisecond.
const BATCH_STATES_MAX: usize = 512;
/// The limit on batches that are handed out but not merged, and so on the reports that wait for a slow worker.
pub(super) const OPEN_BATCHES_MAX: usize = 64;

/// The coordinator of a breadth-first search. It expands one level at a time, and merges reports in the order of their tasks.
#[derive(Debug)]
pub struct Frontier {
    depth_max: u32,
    states_max: u64,
    seen: Seen,
    tree: Tree,
    levels: Vec<u64>,
    complete_depth: u32,
    steps: u64,
    /// The states at `complete_depth` that are in no batch yet.
    unassigned: Range<usize>,
    open_batches: VecDeque<OpenBatch>,
    merged_batches: u64,
    end: Option<End>,
    path: Option<Vec<u16>>,
}

#[derive(Debug)]
struct OpenBatch {
    first_state: usize,
    report: Option<Expansion>,
}

impl Frontier {
    /// A search of the paths with at most `depth_max` states, which keeps at most `states_max` states (below 2³²) and a goal.
    /// It tests the start even if a bound is 0.
    pub fn new(model: &impl Model, depth_max: u32, states_max: u64) -> Frontier {
        let start = model.start();
        Frontier::from_start(model.fingerprint(&start), model.is_goal(&start), depth_max, states_max)
    }

    fn from_start(fingerprint: u64, is_goal: bool, depth_max: u32, states_max: u64) -> Frontier {
        let mut frontier = Frontier {
            depth_max,
            states_max: states_max.min(u32::MAX.into()),
            seen: Seen::new(),
            tree: Tree { parents: vec![0], steps: vec![0] },
            levels: vec![1],
            complete_depth: 0,
            steps: 0,
            unassigned: 0..0,
            open_batches: VecDeque::new(),
            merged_batches: 0,
            end: None,
            path: None,
        };
        frontier.seen.insert(fingerprint);
        if is_goal {
            frontier.end_at_last_state();
        } else {
            frontier.finish_level();
        }
        frontier
    }

    /// The number of new states at each depth, from depth 1. A level beyond [`Frontier::complete_depth`] may be partial.
    pub fn levels(&self) -> &[u64] {
        &self.levels
    }

    /// The greatest depth up to which all states were tested and none is a goal.
    pub fn complete_depth(&self) -> u32 {
        self.complete_depth
    }

    /// The number of distinct states so far.
    pub fn states(&self) -> u64 {
        self.tree.len() as u64
    }

    /// The number of successors generated so far, duplicates included.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// The reason why the search ended, once it has.
    pub fn end(&self) -> Option<End> {
        self.end
    }

    /// A shortest path to a goal, as indexes into the lists of [`Model::steps`]. [`replay`](super::replay) gives the steps.
    pub fn path(&self) -> Option<&[u16]> {
        self.path.as_deref()
    }

    /// The bytes allocated for the fingerprints and the tree of paths.
    pub fn memory_bytes(&self) -> u64 {
        self.seen.memory_bytes() + self.tree.memory_bytes()
    }

    fn merge(&mut self, first_state: usize, report: &Expansion) {
        self.steps += report.steps;
        self.seen.prefetch(report.successors.iter().map(|successor| u64::from_le_bytes(successor.fingerprint)));
        for successor in &report.successors {
            if self.seen.insert(u64::from_le_bytes(successor.fingerprint)) {
                if self.states() >= self.states_max {
                    self.end = Some(End::Memory);
                    return;
                }
                self.add_state(first_state, successor.edge);
            }
        }
        if let Some(edge) = report.goal {
            self.add_state(first_state, edge);
            self.end_at_last_state();
        } else if self.open_batches.is_empty() && self.unassigned.is_empty() {
            self.finish_level();
        }
    }

    fn add_state(&mut self, first_state: usize, edge: Edge) {
        self.tree.parents.push(first_state as u32 + u32::from(edge.parent));
        self.tree.steps.push(edge.step);
        match self.levels.get_mut(self.complete_depth as usize) {
            Some(level) => *level += 1,
            None => self.levels.push(1),
        }
    }

    fn finish_level(&mut self) {
        self.unassigned = self.unassigned.end..self.tree.len();
        if self.unassigned.is_empty() {
            self.end = Some(End::Exhausted);
            return;
        }
        self.complete_depth += 1;
        if self.complete_depth >= self.depth_max {
            self.end = Some(End::Depth);
        }
    }

    fn end_at_last_state(&mut self) {
        let mut path = Vec::new();
        self.tree.append_suffix(self.tree.len() - 1, None, &mut path);
        self.path = Some(path);
        self.end = Some(End::Found);
    }
}

impl Coordinator for Frontier {
    type Task = Batch;
    type Report = Expansion;

    fn next_task(&mut self) -> Option<Batch> {
        if self.is_over() || self.unassigned.is_empty() || self.open_batches.len() >= OPEN_BATCHES_MAX {
            return None;
        }
        let (first_state, rest) = (self.unassigned.start, self.unassigned.len());
        self.unassigned.start += (rest / BATCH_DIVISOR).clamp(BATCH_STATES_MIN, BATCH_STATES_MAX).min(rest);
        let number = self.merged_batches + self.open_batches.len() as u64;
        self.open_batches.push_back(OpenBatch { first_state, report: None });

        let mut batch = Batch { number, path_len: self.complete_depth - 1, ..Batch::default() };
        for state in first_state..self.unassigned.start {
            let previous = (state > first_state).then(|| state - 1);
            let suffix_len = self.tree.append_suffix(state, previous, &mut batch.suffixes);
            batch.shared.push(batch.path_len - suffix_len);
        }
        Some(batch)
    }

    fn report(&mut self, report: Expansion) {
        let position = report.number.checked_sub(self.merged_batches).and_then(|position| usize::try_from(position).ok());
        if let Some(batch) = position.and_then(|position| self.open_batches.get_mut(position)) {
            batch.report = Some(report);
        }
        while !self.is_over()
            && let Some(OpenBatch { first_state, report: Some(report) }) =
                self.open_batches.pop_front_if(|batch| batch.report.is_some())
        {
            self.merged_batches += 1;
            self.merge(first_state, &report);
        }
    }

    fn is_over(&self) -> bool {
        self.end.is_some()
    }
}

/// For each state, its parent and the index of the step from there. States are numbered as they are found; the start is 0.
#[derive(Debug)]
struct Tree {
    parents: Vec<u32>,
    steps: Vec<u16>,
}

impl Tree {
    fn len(&self) -> usize {
        self.parents.len()
    }

    /// Appends the steps to `state` from its common ancestor with `other`, a state of the same depth, or else from the start.
    /// Returns the number of those steps.
    fn append_suffix(&self, mut state: usize, other: Option<usize>, steps: &mut Vec<u16>) -> u32 {
        let (begin, mut other) = (steps.len(), other.unwrap_or(0));
        while state != other {
            steps.push(self.steps[state]);
            (state, other) = (self.parents[state] as usize, self.parents[other] as usize);
        }
        steps[begin..].reverse();
        (steps.len() - begin) as u32
    }

    fn memory_bytes(&self) -> u64 {
        (self.parents.capacity() * size_of::<u32>()) as u64 + (self.steps.capacity() * size_of::<u16>()) as u64
    }
}
