//! An order service with an outbox, an event bus after EventBridge's classic one, queues after SQS, and consumers with an inbox.
//!
//! A node that restarts rebuilds its state from the records on its disk.

pub(crate) mod bus;
pub(crate) mod client;
pub(crate) mod config;
pub(crate) mod consumer;
pub(crate) mod decisions;
pub(crate) mod design;
mod envelope;
pub(crate) mod event;
pub(crate) mod inbox;
pub(crate) mod jobs;
pub(crate) mod message;
pub(crate) mod node;
pub(crate) mod notes;
pub(crate) mod orders;
pub(crate) mod outbox;
pub(crate) mod queue;
pub(crate) mod record;
pub(crate) mod relay;
#[allow(dead_code)] // `mutants!` declares more than this system needs.
pub(crate) mod rules;
pub(crate) mod table;

pub use config::Config;
pub use event::{Basket, Kind};
pub use message::{Message, Purchase};
pub use node::{Node, Role};
pub use orders::Orders;
