//! The state machines that a replicated log can drive, and the view that draws such a log. Services may depend on the
//! replication protocol (Raft), but the protocol does not depend on any service.

pub(crate) mod calls;
pub mod command;
pub mod kv;
pub mod locks;
pub mod log_grid;
pub mod machine;
pub(crate) mod text;
