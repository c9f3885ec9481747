//! Abstract models with published state counts. They check the [`breadth`](super::breadth) search against other model checkers.
//!
//! The goal of each model is a violation of its safety property. A state fits its fingerprint, so the counts are exact.

mod commit;
mod paxos;
#[cfg(test)]
mod tests;

pub use commit::{CommitState, CommitStep, TwoPhaseCommit};
pub use paxos::{Paxos, PaxosState, PaxosStep};
