//! The record of past orders, sagas and routed events, which the views show.
//!
//! The checker feeds it, so every checkpoint has it. No verdict and no fingerprint depends on it.

pub(crate) mod itinerary;
pub(crate) mod routing;
pub(crate) mod sagas;
