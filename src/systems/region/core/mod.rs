//! Data in many regions: each region has a cache and a database, and the [`Mode`] says who may write.
//!
//! - A `user` reaches a region through the router's DNS and health checkers, which run here unchanged (`routing`).
//! - A `region` replicates asynchronously, with the store's conflict rules, or through Raft's log.
//! - The `controller` names the writer region, and performs switchovers and failovers.

pub(crate) mod config;
pub(crate) mod controller;
pub(crate) mod database;
pub(crate) mod decisions;
pub(crate) mod message;
pub(crate) mod node;
pub(crate) mod notes;
pub(crate) mod region;
mod routing;
pub(crate) mod rules;
pub(crate) mod user;

pub use config::{Config, Mode, Settings};
pub use message::{Assignment, Message, Record, Request};
pub use netsplit_router::core::config::{Config as Routing, RegionConfig};
pub use node::Node;
pub(super) use routing::ROUTER_NOTES;
pub use rules::Rules;
