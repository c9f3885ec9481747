//! Reliable request and reply: what a client may conclude from a missing reply, and what a server must remember to make retries
//! safe.
//!
//! On a lossy network, never retrying gives *at most once* and retrying until a reply arrives gives *at least once*. *Exactly
//! once* applies only to effects: it takes retries, a server that recognizes them, and a result saved atomically with the effect
//! (Saltzer, Reed and Clark 1984; Birrell and Nelson 1984; Lee and others, RIFL, 2015).
//! - [`client`] is the caller's state machine: timeouts, a deadline, [`backoff`] and a retry [`budget`];
//! - [`server`] processes one request at a time from a bounded [`queue`], which [`codel`] may keep short. It records finished
//!   requests in [`dedup`], rejected ones in [`turned_away`] and failing ones in [`dead_letters`];
//! - [`relay`] is a middle tier;
//! - [`role`] puts them behind one type. Every decision is in [`rules`], along with its broken versions.

pub mod backoff;
pub mod breaker;
pub mod budget;
pub mod call;
pub mod client;
pub mod codel;
pub mod config;
pub mod dead_letters;
pub(crate) mod decisions;
pub mod dedup;
pub mod latency;
pub mod limiter;
pub mod message;
pub mod notes;
pub mod queue;
pub mod relay;
pub mod role;
pub mod rules;
pub mod server;
pub mod turned_away;
