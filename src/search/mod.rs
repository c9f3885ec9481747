//! Searches over runs: [`random`] looks for a continuation that violates a property, and [`shrink`] drops the actions that the
//! violation does not need. Both work in slices and give the same result with any slice size.

pub mod random;
pub mod shrink;

pub use random::{Failure, Limits, Outcome, RandomSearch};
pub use shrink::Shrinker;
