//! The stores' own views.

pub(crate) mod cluster;
pub(super) mod lanes;
pub(crate) mod replicas;
pub(crate) mod table;
