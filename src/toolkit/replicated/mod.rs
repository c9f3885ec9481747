//! The parts that replicated systems share: quorums, the state machines that a log can drive, and the view that draws such a log.
//! Services may depend on the replication protocol (Raft), but the protocol does not depend on any service.

pub(crate) mod calls;
pub mod command;
pub mod kv;
pub mod locks;
#[doc(hidden)]
pub mod log_grid;
pub mod machine;
pub(crate) mod majorities;
pub mod quorum;
pub(crate) mod requests;
pub(crate) mod text;
