//! The views of regions.

pub(super) mod cluster;
mod frame;
pub(super) mod lanes;
pub(super) mod map;
pub(super) mod replicas;
