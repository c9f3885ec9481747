//! The parts that PBFT and HotStuff share: signatures, clients, checks and the deployment. Their texts are in `pbft/lab/words.rs`.

#[cfg(feature = "lab")]
#[allow(unreachable_pub)]
pub mod checks;
#[allow(unreachable_pub, private_interfaces, private_bounds)] // The traits expose its types, which stay opaque.
pub mod core;
#[cfg(feature = "lab")]
#[allow(unreachable_pub, private_interfaces)]
pub mod deployment;
#[cfg(feature = "lab")]
pub mod fields;
#[cfg(feature = "lab")]
pub mod journal;
#[cfg(feature = "lab")]
pub mod roles;
#[cfg(feature = "lab")]
pub mod show;
#[cfg(feature = "lab")]
mod tolerance;
