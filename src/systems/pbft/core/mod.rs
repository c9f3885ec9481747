//! The nodes of PBFT (Castro and Liskov 1999), in the version with signatures.

pub(crate) mod config;
pub(crate) mod decisions;
pub(crate) mod lies;
pub(crate) mod message;
pub(crate) mod notes;
pub(crate) mod proofs;
pub(crate) mod replica;
pub(crate) mod rules;

pub use crate::byzantine::core::{Request, config::Group, kv, node::Node};
pub use config::Config;
pub use message::Message;
pub use replica::Replica;
pub use rules::Rules;
