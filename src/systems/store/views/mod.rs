//! The view that only the stores have.

pub(crate) mod replicas;
mod table;
