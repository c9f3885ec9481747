//! The nodes: servers that run the user's code, and the clients and services that talk to them.

pub mod answer;
pub mod client;
pub mod command;
pub mod design;
pub mod final_polls;
pub mod given;
pub mod kafka;
pub mod limits;
pub mod long_list;
mod marks;
pub mod message;
pub mod node;
pub mod notes;
pub mod options;
pub mod policy;
pub mod raft_state;
pub mod raw;
pub mod retries;
pub mod server;
pub mod server_notes;
pub mod service;
pub mod shown_log;
pub mod step;
pub mod table;
pub mod tape;
pub mod txn;
pub mod workload;

pub use client::Timing;
pub use design::{Design, ServiceKind, Topology, Workload};
pub use message::Message;
pub use node::Node;
pub use options::Options;
pub use policy::Policy;
pub use service::Service;
