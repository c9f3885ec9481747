//! The requests that the user sends: their `form` before, and their `progress` afterward.

pub mod form;
pub(crate) mod progress;
