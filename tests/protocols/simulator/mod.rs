//! The simulator: faults, traitors, a system's own actions, and pinned fingerprints.

mod determinism;
mod faults;
mod swarm;
mod system_actions;
mod traitor;
mod world;
