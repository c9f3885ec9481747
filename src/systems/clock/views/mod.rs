//! The views that only the clock system has.

pub(super) mod clocks;
pub(super) mod cluster;
pub(super) mod intervals;
