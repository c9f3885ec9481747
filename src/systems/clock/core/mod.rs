//! Time and causality: clocks that order events, and the protocols built on them.
//!
//! Each clock is a plain data structure in a file of its own, of use by itself:
//! - [`lamport`] one number, [`vector`] one for each process, [`matrix`] one for each pair, [`itc`] none with a name;
//! - [`version`] and [`dvv`] order the versions of an object rather than events;
//! - [`hlc`] and [`truetime`] keep to physical time, [`sync`] reads other clocks;
//! - [`causal`] delivers broadcasts in causal order.
//!
//! The nodes use them: [`process`] timestamps its events, [`broadcaster`] delivers messages and drops copies, [`replica`] keeps
//! siblings, [`truetime_server`] commits, [`time_node`] serves or requests the time, and [`client`] drives them. The rules from
//! the papers are in [`rules`], with their broken versions.

mod backlog;
pub mod broadcaster;
pub mod causal;
pub mod client;
pub mod config;
pub(crate) mod decisions;
pub mod dvv;
pub mod hlc;
pub mod itc;
pub mod lamport;
pub mod matrix;
pub mod message;
pub mod node;
pub mod notes;
pub mod order;
pub mod process;
pub mod replica;
pub(crate) mod report;
pub mod rules;
pub(crate) mod script;
pub mod stamp;
pub mod sync;
pub mod time_node;
pub mod truetime;
pub mod truetime_server;
pub mod vector;
pub mod version;

pub use order::Order;
pub use vector::Vector;
