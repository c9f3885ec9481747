//! The system's own views.

pub(crate) mod votes;
