//! Distributed locks: lock servers, clients, and the resource that a lock protects.
//!
//! This is Redlock as its authors describe it (redis.io, *Distributed locks with Redis*; Sanfilippo 2016), and what its critics
//! ask for beside it (Kleppmann 2016):
//! - [`node`] keeps keys with a time to live that it measures itself, as one Redis instance does;
//! - [`client`] is the automaton that acquires, holds, extends and releases: one [`session`] for each lock;
//! - [`resource`] is what the lock is for: it takes writes, and looks at their fencing token;
//! - [`role`] puts them behind one type. Every decision is in [`rules`], with its broken versions;
//! - [`consensus`] is the other way: locks as the state machine of a replicated log: its commands, and the table that
//!   they make.
//!
//! Redlock's lock values are unique but unordered, so they cannot serve as fencing tokens. Here each node also keeps a counter
//! on disk. A client with a majority stores the highest counter plus one on a majority, and only then holds the lock. Majorities
//! overlap, so each grant gets a higher fencing token than all earlier ones. `fencing = 0` skips that round.
//!
//! The correct rules guarantee mutual exclusion as clients see it, provided drift stays within the allowance and a node that
//! lost its memory or disk notices at startup and waits. With fencing tokens they guarantee it as the resource sees it, whatever
//! clocks do. For that, a node with a wiped or damaged disk stops voting; two of five may be lost this way. Not covered: a disk
//! that silently reverts to an older state, and writes lost by the resource's own disk.

pub mod client;
pub mod config;
pub mod consensus;
pub(crate) mod decisions;
mod expired;
pub mod message;
pub mod node;
pub mod notes;
pub mod resource;
pub mod role;
pub mod rules;
pub mod session;
mod timers;
mod writes;
