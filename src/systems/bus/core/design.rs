//! The design of a run: its event types, rules, queues and consumers, and the node that each part is.

use super::config::{BUS, ORDERS, RELAY};
use super::event::Kind;
use super::jobs::Job;
use netsplit_base::names::plain;
use netsplit_base::{Encode, Encoder, NodeId};
use netsplit_event_patterns::{Json, Pattern, Refusal};
use std::borrow::Cow;
use std::sync::Arc;

/// The names of the nodes that every design has. Each takes its second name if a queue or a consumer has the first.
pub(crate) const FIXED: [[&str; 2]; 3] = [["Orders", "Shop orders"], ["Relay", "Shop relay"], ["Bus", "Shop bus"]];

/// The parts of a run. Its servers are the order service, the relay, the bus, then the queues, then the consumers.
#[derive(Clone, Debug)]
pub(crate) struct Design {
    /// The detail types, by [`Kind`].
    pub(crate) kinds: Vec<String>,
    /// The design's `events`. Several may have the same type.
    pub(crate) declared: Vec<Declared>,
    pub(crate) rules: Vec<Rule>,
    /// The targets of all rules.
    pub(crate) targets: Vec<Target>,
    /// The names of the queues.
    pub(crate) queues: Vec<String>,
    pub(crate) consumers: Vec<ConsumerPlan>,
    /// For each server, the `source` of its events: its name in lower case.
    pub(crate) sources: Vec<String>,
}

#[derive(Clone, Debug)]
pub(crate) struct Declared {
    pub(crate) kind: Kind,
    /// A `source` in place of the publisher's name.
    pub(crate) source: Option<String>,
    /// A `region` in place of the bus's own.
    pub(crate) region: Option<String>,
    /// Further fields of `detail`.
    pub(crate) detail: Vec<(Cow<'static, str>, Json<'static>)>,
}

#[derive(Clone, Debug)]
pub(crate) struct Rule {
    pub(crate) name: String,
    /// The pattern at the start of the run.
    pub(crate) pattern: Arc<RulePattern>,
}

/// A pattern with the text that it was read from.
#[derive(Debug)]
pub(crate) struct RulePattern {
    pub(crate) text: String,
    pub(crate) pattern: Pattern,
}

impl RulePattern {
    pub(crate) fn parse(text: &str) -> Result<Arc<RulePattern>, Refusal> {
        Ok(Arc::new(RulePattern { pattern: Pattern::parse(text)?, text: text.trim().to_owned() }))
    }
}

impl Encode for RulePattern {
    fn encode(&self, to: &mut Encoder) {
        to.text(&self.text);
    }
}

/// A queue as the target of a rule, with its retry policy.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Target {
    pub(crate) rule: usize,
    pub(crate) queue: usize,
    pub(crate) retries: u32,
    pub(crate) max_age_us: u64,
    pub(crate) dead_letters: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct ConsumerPlan {
    pub(crate) name: String,
    pub(crate) queue: usize,
    pub(crate) job: Job,
    pub(crate) publishes: Option<Kind>,
    pub(crate) survives_poison: bool,
}

/// The part that a node plays, with its index among the parts of its kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    Orders,
    Relay,
    Bus,
    Queue(usize),
    Consumer(usize),
    Client(u16),
}

impl Design {
    pub(crate) fn servers(&self) -> u16 {
        (FIXED.len() + self.queues.len() + self.consumers.len()) as u16
    }

    pub(crate) fn queue_node(&self, queue: usize) -> NodeId {
        NodeId((FIXED.len() + queue) as u16)
    }

    pub(crate) fn consumer_node(&self, consumer: usize) -> NodeId {
        self.queue_node(self.queues.len() + consumer)
    }

    pub(crate) fn part(&self, node: NodeId) -> Part {
        match node {
            ORDERS => Part::Orders,
            RELAY => Part::Relay,
            BUS => Part::Bus,
            _ if node < self.consumer_node(0) => Part::Queue(node.index() - FIXED.len()),
            _ if node.0 < self.servers() => Part::Consumer(node.index() - self.consumer_node(0).index()),
            _ => Part::Client(node.0 - self.servers()),
        }
    }

    /// The names of the servers, in order.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        let own = self.queues.iter().chain(self.consumers.iter().map(|consumer| &consumer.name));
        let fixed = FIXED.map(|names| names[usize::from(own.clone().any(|own| plain(own) == plain(names[0])))]);
        fixed.into_iter().chain(own.map(String::as_str))
    }

    /// The consumers of a queue.
    pub(crate) fn readers_of(&self, queue: usize) -> impl Iterator<Item = NodeId> {
        (0..self.consumers.len()).filter(move |at| self.consumers[*at].queue == queue).map(|at| self.consumer_node(at))
    }

    /// The other consumers of a consumer's queue.
    pub(crate) fn competitors_of(&self, consumer: NodeId) -> impl Iterator<Item = NodeId> {
        let queue = if let Part::Consumer(at) = self.part(consumer) { Some(self.consumers[at].queue) } else { None };
        queue.into_iter().flat_map(|queue| self.readers_of(queue)).filter(move |other| *other != consumer)
    }

    /// Whether a queue's name has the suffix that SQS demands of a FIFO queue.
    pub(crate) fn is_named_fifo(&self, queue: usize) -> bool {
        self.queues[queue].rsplit_once('.').is_some_and(|(_, suffix)| suffix.eq_ignore_ascii_case("fifo"))
    }

    /// The first consumer with this job.
    pub(crate) fn node_with(&self, job: Job) -> Option<NodeId> {
        self.consumers.iter().position(|consumer| consumer.job == job).map(|consumer| self.consumer_node(consumer))
    }

    /// Whether the consumers form a saga.
    pub(crate) fn has_saga(&self) -> bool {
        self.node_with(Job::Stock).is_some()
    }
}
