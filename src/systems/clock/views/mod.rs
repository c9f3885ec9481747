//! The views that only the clock system has.

pub(super) mod intervals;
