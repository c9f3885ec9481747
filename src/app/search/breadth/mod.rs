//! Breadth-first search of any state machine: it finds a shortest path to a goal, or shows that there is none within a bound.
//!
//! The [`Frontier`] keeps a fingerprint and a parent for each state, but no state. An [`Expander`] gets paths, rebuilds their
//! states, and reports the successors. The counts and the path are the same with any number of expanders.
//!
//! This model has jugs of 3 and 5 liters, and looks for a way to measure 4 liters:
//!
//! ```
//! use netsplit_search::breadth::{Expander, Frontier, Model, replay};
//! use netsplit_search::{End, on_threads};
//!
//! struct Jugs;
//!
//! impl Model for Jugs {
//!     type State = (u64, u64);
//!     type Step = (u64, u64); // Here a step is simply the next state.
//!     fn start(&self) -> (u64, u64) { (0, 0) }
//!     fn steps(&self, &(a, b): &(u64, u64), steps: &mut Vec<(u64, u64)>) {
//!         let (to_a, to_b) = (b.min(3 - a), a.min(5 - b));
//!         steps.extend([(3, b), (a, 5), (0, b), (a, 0), (a + to_a, b - to_a), (a - to_b, b + to_b)]);
//!     }
//!     fn take(&self, _: &(u64, u64), step: &(u64, u64)) -> Option<(u64, u64)> { Some(*step) }
//!     fn fingerprint(&self, &(a, b): &(u64, u64)) -> u64 { a * 8 + b }
//!     fn is_goal(&self, &(_, b): &(u64, u64)) -> bool { b == 4 }
//! }
//!
//! let mut frontier = Frontier::new(&Jugs, 20, 1_000_000);
//! on_threads(&mut frontier, 2, || Expander::new(Jugs), |_| true);
//! assert_eq!(frontier.end(), Some(End::Found));
//! let steps = replay(&Jugs, frontier.path().unwrap()).unwrap();
//! assert_eq!(steps, [(0, 5), (3, 2), (0, 2), (2, 0), (2, 5), (3, 4)]);
//! ```

mod expander;
mod frontier;
mod seen;
#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};

pub use expander::Expander;
pub use frontier::Frontier;

/// A state machine to search. Each method must give the same result for the same arguments, on every worker.
pub trait Model {
    /// A state of the whole system.
    type State: Clone;
    /// A transition from one state to the next.
    type Step;

    /// The initial state. It has depth 1.
    fn start(&self) -> Self::State;

    /// Appends the steps that `state` allows to the empty list `steps`, in a fixed order. The search panics on more than 65,536.
    fn steps(&self, state: &Self::State, steps: &mut Vec<Self::Step>);

    /// The state after `step`, or `None` if that state is outside the model's bounds.
    fn take(&self, state: &Self::State, step: &Self::Step) -> Option<Self::State>;

    /// A hash of the state, or the state itself if it fits. The search expands only the first state with each fingerprint, so
    /// give symmetric states the same one. An accidental collision hides a state.
    fn fingerprint(&self, state: &Self::State) -> u64;

    /// Whether the search should end at `state`, usually because it violates a property.
    fn is_goal(&self, state: &Self::State) -> bool;
}

/// The steps that the indexes of [`Frontier::path`] stand for, or `None` if `model` has no such path.
pub fn replay<M: Model>(model: &M, path: &[u16]) -> Option<Vec<M::Step>> {
    let mut state = model.start();
    let take = |&index: &u16| {
        let mut steps = Vec::new();
        model.steps(&state, &mut steps);
        let step = steps.into_iter().nth(usize::from(index))?;
        state = model.take(&state, &step)?;
        Some(step)
    };
    path.iter().map(take).collect()
}

/// An [`Expander`]'s task: the paths to some consecutive states of one level.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Batch {
    number: u64,
    /// The number of steps in each path.
    path_len: u32,
    /// For each path, the number of leading steps that it shares with the previous path.
    shared: Vec<u32>,
    /// The remaining step indexes of all paths.
    suffixes: Vec<u16>,
}

/// An [`Expander`]'s report: the successors of a [`Batch`], in order and without duplicates.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Expansion {
    number: u64,
    /// The number of successors generated, duplicates included.
    steps: u64,
    successors: Vec<Successor>,
    /// The step to a goal. It comes after all `successors` and ends the batch.
    goal: Option<Edge>,
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct Successor {
    edge: Edge,
    /// Little-endian bytes, because a hash takes 10 bytes as a variable-length integer.
    fingerprint: [u8; 8],
}

#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
struct Edge {
    /// The position of the expanded state in its batch.
    parent: u16,
    step: u16,
}
