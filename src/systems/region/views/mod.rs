//! The views of regions.

mod frame;
pub(super) mod lanes;
pub(super) mod map;
pub(super) mod replicas;
