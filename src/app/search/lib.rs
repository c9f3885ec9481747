//! Searches over runs. All work in slices, and give the same result with any slice size and any number of workers.
//!
//! An [`Explorer`] answers a [`Query`] with the help of [`Searcher`]s: systematically, by the [`breadth`]-first search that also
//! checks plain [`models`], or by guided random runs whose finding it shrinks.
//!
//! A search is a *coordinator*, which hands out tasks and merges reports in the order of the tasks, and *workers*. Tasks and reports
//! are bytes, so threads, web workers and slices on the main thread run the same code.
//!
//! | Modules | Job |
//! |---|---|
//! | `query`, `goal`, `origin`, `finding` | The input, what is looked for, the moment at which the search begins, and the result: an ordinary plan |
//! | `explorer`, `seeds`, `searcher`, `work` | The coordinator and the worker for real cores |
//! | `breadth`, `models` | The breadth-first search over any `Model`, and two plain ones. It keeps fingerprints and paths; workers rebuild states from paths |
//! | `systematic` | A run as a `Model`. Its choices are `Run::next_items`; symmetry is in `base::renaming`. `gaps` names what a plan can do beyond them |
//! | `guided` | The runs of one seed. `assumptions` keeps faults within the property's `Tolerance` |
//! | `minimize` | Shrinks a guided finding, which `shared_views::sentences::finding` tells |

// The unit tests need crates that are only built natively.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod breadth;
mod explorer;
mod finding;
mod goal;
mod guided;
mod minimize;
pub mod models;
mod origin;
mod query;
mod searcher;
mod seeds;
mod systematic;
mod work;

pub use explorer::{Explorer, Progress};
pub use finding::Finding;
pub use goal::Goal;
pub use guided::{COMMIT, ELECTION, EventSignature, Tactic, WRITE, heals_all, random_faults, sign_of};
pub use minimize::generated;
pub use query::{Method, Query, Seeds, first_plan};
pub use searcher::{Report, Searcher, Task};
pub use systematic::{Bounds, Gap};
pub use work::{Coordinator, End, Worker, on_threads};

#[cfg(test)]
use netsplit_registry as _;
