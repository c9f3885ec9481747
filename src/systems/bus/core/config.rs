//! The settings of a node, and the fixed places and limits.

use super::rules::Rules;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};

pub(crate) const ORDERS: NodeId = NodeId(0);
pub(crate) const RELAY: NodeId = NodeId(1);
pub(crate) const BUS: NodeId = NodeId(2);

/// The most entries of a PutEvents request, and the most messages of any other batch.
pub(crate) const BATCH_MAX: usize = 10;
/// The longest wait between two attempts at a target. AWS publishes no figure; with this one 185 retries take about 22 hours.
pub(crate) const BACKOFF_MAX_US: u64 = 600 * SECOND;
/// The time for which a FIFO queue drops a message that it has already accepted.
pub(crate) const DEDUPLICATION_US: i64 = 300 * SECOND as i64;

/// The built-in designs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Saga {
    /// The shop with billing, shipping and a fraud check.
    None,
    Orchestrated,
    Choreographed,
}

/// The type of a queue, with the message groups of a FIFO queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QueueType {
    Standard,
    /// FIFO, with a group for each order.
    Fifo,
    /// FIFO, with one group for all messages.
    FifoOneGroup,
}

impl QueueType {
    /// The message group of an order's events; `None` in a standard queue.
    pub(crate) fn group(self, order: u32) -> Option<u32> {
        match self {
            QueueType::Standard => None,
            QueueType::Fifo => Some(order),
            QueueType::FifoOneGroup => Some(0),
        }
    }
}

/// The settings as one node has them. `words.rs` explains each.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    pub(crate) rules: Rules,
    /// The corrected rules that an old link still needs.
    pub(crate) old: OldRules,
    /// False in a design with a saga, because no part of one reacts to a cancellation.
    pub(crate) takes_cancellations: bool,
    pub(crate) saga: Saga,
    pub(crate) first_order: u32,
    pub(crate) client_timeout_us: u64,
    pub(crate) publish_delay_us: u64,
    pub(crate) publish_timeout_us: u64,
    pub(crate) retries: u32,
    pub(crate) max_age_us: u64,
    pub(crate) attempt_timeout_us: u64,
    pub(crate) backoff_us: u64,
    pub(crate) dead_letters: bool,
    pub(crate) queue_type: QueueType,
    pub(crate) visibility_timeout_us: u64,
    /// 0 means that the queue has no dead-letter queue.
    pub(crate) max_receives: u32,
    pub(crate) long_poll_us: u64,
    pub(crate) batch_size: usize,
    pub(crate) concurrency: usize,
    pub(crate) work_us: u64,
    pub(crate) reports_failures: bool,
    pub(crate) inbox: bool,
    pub(crate) versions: bool,
    pub(crate) stock: u32,
    pub(crate) card_limit: u32,
    pub(crate) step_timeout_us: u64,
}

/// Rules that were corrected. By default none is in force.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct OldRules {
    /// The backoff is also the timeout of an attempt.
    pub(crate) backoff_is_timeout: bool,
    /// A message becomes a dead letter without a further receive.
    pub(crate) dead_letters_on_timeout: bool,
}

impl OldRules {
    /// The rules up to behavior version 1.
    pub(crate) const VERSION_1: OldRules = OldRules { backoff_is_timeout: true, dead_letters_on_timeout: true };
}

impl Default for Config {
    fn default() -> Config {
        Config {
            rules: Rules::RIGHT,
            old: OldRules::default(),
            takes_cancellations: true,
            saga: Saga::None,
            first_order: 1,
            client_timeout_us: 5 * SECOND,
            publish_delay_us: 20 * MS,
            publish_timeout_us: SECOND,
            retries: 185,
            max_age_us: 86_400 * SECOND,
            attempt_timeout_us: SECOND,
            backoff_us: SECOND,
            dead_letters: true,
            queue_type: QueueType::Standard,
            visibility_timeout_us: 30 * SECOND,
            max_receives: 5,
            long_poll_us: 20 * SECOND,
            batch_size: BATCH_MAX,
            concurrency: 1,
            work_us: 10 * MS,
            reports_failures: true,
            inbox: true,
            versions: true,
            stock: 1_000,
            card_limit: 500,
            step_timeout_us: 10 * SECOND,
        }
    }
}
