//! The replicas of chained HotStuff (Yin et al. 2019). Signatures, clients and the store are those of PBFT.

pub(crate) mod block;
pub(crate) mod config;
pub(crate) mod decisions;
pub(crate) mod lies;
pub(crate) mod message;
pub(crate) mod notes;
pub(crate) mod replica;
pub(crate) mod rules;
mod timeouts;
pub(crate) mod tree;

pub use config::Config;
pub use message::Message;
pub use netsplit_pbft::byzantine::core::{Request, config::Group, kv, node::Node};
pub use replica::Replica;
pub use rules::Rules;
