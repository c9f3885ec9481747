//! The stores' own views.

pub(crate) mod cluster;
pub(crate) mod replicas;
pub(crate) mod table;
