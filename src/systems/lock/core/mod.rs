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
//!
//! # Example
//!
//! Two clients ask a lock server for the same key, and only the first gets it.
//!
//! ```
//! use netsplit_lock::core::message::{Message, Token};
//! use netsplit_lock::core::{config::Config, role::Role};
//! use netsplit_lock::prelude::*;
//!
//! let mut server = Role::server(NodeId(0), &Config::default().into());
//! let mut effects = Effects::default();
//! server.handle(LocalTime::default(), Input::Started { disk: Vec::new() }, &mut effects);
//! for client in [NodeId(6), NodeId(7)] {
//!     let token = Token { client, op: 0, attempt: 0 };
//!     let message = Message::Set { key: 0, token, ttl_us: 1_000_000, until_wall_us: 0, nth: 0 };
//!     server.handle(LocalTime::default(), Input::Message { from: client, message }, &mut effects);
//! }
//!
//! let mut granted = Vec::new();
//! for effect in effects.drain() {
//!     if let Effect::Send { message: Message::SetReply { ok, .. }, .. } = effect {
//!         granted.push(ok);
//!     }
//! }
//! assert_eq!(granted, [true, false]);
//! ```

pub mod client;
pub mod config;
pub mod consensus;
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
