//! The parts around a Byzantine ordering protocol: signatures, clients, the store and the node type.

pub(crate) mod client;
pub mod config;
pub mod decisions;
pub mod node;
pub mod notes;
pub mod output;
pub mod request;
pub mod service;
pub mod signature;

pub use netsplit_raft::core::Request;
pub use netsplit_replicated::kv;
