//! The parts that PBFT and HotStuff share: signatures, clients, checks and the deployment. Their texts are in `pbft/words.rs`.

#[allow(unreachable_pub)]
pub mod checks;
#[allow(unreachable_pub, private_interfaces, private_bounds)] // The traits expose its types, which stay opaque.
pub mod core;
#[allow(unreachable_pub, private_interfaces)]
pub mod deployment;
pub mod journal;
pub mod show;
mod tolerance;
