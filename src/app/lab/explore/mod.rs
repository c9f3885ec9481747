//! The explorer on a playback: the `query` for its run, and the search as an `exchange` of bytes.

mod exchange;
mod query;

pub use exchange::{Dispatcher, Runner};
pub use query::{ExplorableRow, Explorer};
pub use query::{Options, STATES_MAX, default_bounds};
