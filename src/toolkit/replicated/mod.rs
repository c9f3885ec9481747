//! The parts that replicated systems share: quorums, the state machines that a log can drive, and the view that draws such a log.
//! Services may depend on the replication protocol (Raft), but the protocol does not depend on any service.

pub mod calls;
pub mod command;
pub mod kv;
pub mod locks;
pub mod log_grid;
pub mod machine;
pub mod majorities;
pub mod quorum;
pub mod requests;
pub mod text;
