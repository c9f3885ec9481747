//! Searches over runs. All work in slices, and give the same result with any slice size and any number of workers.
//!
//! An [`Explorer`] answers a [`Query`] with the help of [`Searcher`]s: systematically, by the [`breadth`]-first search that also
//! checks plain [`models`], or by guided random runs whose finding it shrinks.
//!
//! [`random`] and [`shrink`] are deprecated. They keep the results that they were released with.

pub mod breadth;
mod explorer;
mod finding;
mod goal;
mod guided;
mod halving;
mod minimize;
pub mod models;
mod origin;
mod query;
pub mod random;
mod searcher;
mod seeds;
pub mod shrink;
mod systematic;
mod work;

pub use explorer::{Explorer, Progress};
pub use finding::Finding;
pub use goal::Goal;
pub(crate) use halving::Halving;
pub(crate) use minimize::generated;
pub use query::{Method, Query, Seeds, first_plan};
pub use random::{Failure, Limits, Outcome, RandomSearch};
pub use searcher::{Report, Searcher, Task};
pub use shrink::Shrinker;
pub use systematic::{Bounds, Gap};
pub use work::{Coordinator, End, Worker, on_threads};
