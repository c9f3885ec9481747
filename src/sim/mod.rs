//! The world in which nodes run: deterministic, breakable, cloneable.
//!
//! [`kernel`] knows what is due when and is compiled once; [`world`] puts a system's nodes around it. [`links`], [`disk`] and
//! [`clock`] are what nodes run on, and everything in them can be broken. [`plan`] is the whole input of a run, [`trace`] and
//! [`history`] what comes out of it. This module does not depend on any checker.

pub(crate) mod action;
pub(crate) mod action_facts;
pub mod choices;
pub mod clock;
pub mod disk;
#[doc(hidden)]
pub mod fault;
pub mod fault_counts;
pub mod history;
pub mod kernel;
pub mod links;
pub mod naming;
pub mod nemesis;
pub mod pair;
pub mod plan;
pub(crate) mod repartition;
pub mod resize;
pub mod trace;
pub mod traitor;
pub mod world;

pub use world::{Deployment, World};

released_names!(sim);
