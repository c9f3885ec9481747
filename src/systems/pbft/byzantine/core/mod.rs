//! The parts around a Byzantine ordering protocol: signatures, clients, the store and the node type.

pub(crate) mod client;
pub(crate) mod config;
pub(crate) mod node;
pub(crate) mod notes;
pub(crate) mod output;
pub(crate) mod request;
pub(crate) mod service;
pub(crate) mod signature;
