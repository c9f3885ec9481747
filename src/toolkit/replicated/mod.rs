//! The parts that replicated systems share: quorums, the state machines that a log can drive, and the view that draws such a log.
//! Services may depend on the replication protocol (Raft), but the protocol does not depend on any service.

#[doc(hidden)]
pub mod calls;
pub mod command;
pub mod kv;
pub mod locks;
#[doc(hidden)]
pub mod log_grid;
pub mod machine;
#[doc(hidden)]
pub mod majorities;
pub mod quorum;
#[doc(hidden)]
pub mod requests;
#[doc(hidden)]
pub mod text;
