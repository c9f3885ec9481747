//! The parts that PBFT and HotStuff share: signatures, clients, checks and the deployment. Their texts are in `pbft/words.rs`.

#[allow(unreachable_pub)]
pub(crate) mod checks;
#[allow(unreachable_pub, private_interfaces, private_bounds)] // The traits expose its types, which stay opaque.
pub(crate) mod core;
#[allow(unreachable_pub, private_interfaces)]
pub(crate) mod deployment;
pub(crate) mod journal;
pub(crate) mod show;
mod tolerance;
