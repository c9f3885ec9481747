//! The run at the cursor, as all views read it.

use super::followed::{self, order_of};
use crate::EventBus;
use crate::checks::Checks;
use crate::checks::ledger::{EventTrace, Ledger};
use crate::core::bus::{Bus, Pending};
use crate::core::config::{BUS, Config, ORDERS, RELAY};
use crate::core::consumer::Consumer;
use crate::core::design::{Design, Target};
use crate::core::event::BusinessEvent;
use crate::core::node::Role;
use crate::core::queue::Queue;
use crate::core::rules::Publishing;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::verdict::Verdict;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::frame::ViewFrame;
use netsplit_sim::World;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::topology::clients;
use netsplit_words as words;

/// The most entries of a list that a frame reads.
pub(super) const READ_MAX: usize = 256;

pub(super) struct Frame<'a> {
    pub(super) input: &'a ViewInput<'a>,
    pub(super) world: &'a World<EventBus>,
    pub(super) design: &'a Design,
    pub(super) checks: &'a Checks,
    pub(super) ledger: &'a Ledger,
    pub(super) violations: Vec<Verdict>,
    /// The number of the followed order; `None` before the first one.
    pub(super) order: Option<u32>,
    /// The events of the followed order, oldest first.
    pub(super) traces: Vec<&'a EventTrace>,
    /// The dead letters that are read, oldest first for each queue and then for the bus.
    pub(super) dead: Vec<DeadLetter<'a>>,
    /// The oldest deliveries that the bus has retried, or whose queue is out of reach.
    pub(super) stuck: Vec<&'a Pending>,
}

pub(super) struct DeadLetter<'a> {
    pub(super) event: &'a BusinessEvent,
    pub(super) queue: usize,
    /// The receive count; `None` if the bus could not deliver the event to the queue.
    pub(super) receives: Option<u32>,
}

impl<'a> Frame<'a> {
    pub(super) fn new(input: &'a ViewInput<'a>) -> Option<Frame<'a>> {
        let live = CheckedWorld::<EventBus>::of(input.run)?;
        let (world, checks) = (live.world(), live.checks());
        let violations = followed::violations(input.run);
        let order = (input.options.selected.as_deref().and_then(followed::parse_id))
            .filter(|order| checks.ledger.traces_of(*order).next().is_some())
            .or_else(|| followed::by_default(world, &checks.ledger, &violations));
        let (design, ledger) = (&*world.deployment().design, &checks.ledger);
        let (traces, dead, stuck) = Default::default();
        let mut frame = Frame { input, world, design, checks, ledger, violations, order, traces, dead, stuck };
        frame.traces = order.map(|order| frame.traces_of(order)).unwrap_or_default();
        frame.dead = frame.dead_letters();
        frame.stuck = frame.stuck_deliveries();
        Some(frame)
    }

    pub(super) fn traces_of(&self, order: u32) -> Vec<&'a EventTrace> {
        self.ledger.traces_of(order).take(READ_MAX).collect()
    }

    fn dead_letters(&self) -> Vec<DeadLetter<'a>> {
        let mut letters = Vec::new();
        for queue in 0..self.design.queues.len() {
            let messages = self.queue(queue).into_iter().flat_map(|own| own.dead.latest(READ_MAX));
            letters.extend(messages.map(|own| DeadLetter { event: &own.envelope.event, queue, receives: Some(own.receives) }));
        }
        for own in self.bus().into_iter().flat_map(|bus| bus.dead.latest(READ_MAX)) {
            let queue = self.design.targets[usize::from(own.target)].queue;
            letters.push(DeadLetter { event: &own.envelope.event, queue, receives: None });
        }
        letters
    }

    fn stuck_deliveries(&self) -> Vec<&'a Pending> {
        let is_stuck = |pending: &&Pending| {
            let queue = self.design.queue_node(self.target(pending).queue);
            pending.attempts > 1 || self.is_down(queue) || self.is_cut(BUS, queue)
        };
        self.bus().into_iter().flat_map(|bus| bus.pending.values().take(READ_MAX)).filter(is_stuck).collect()
    }

    pub(super) fn target(&self, pending: &Pending) -> Target {
        self.design.targets[usize::from(pending.delivery.target)]
    }

    pub(super) fn follows(&self, order: u32) -> bool {
        self.order == Some(order)
    }

    /// The consumer whose queue is out of reach, or which had the latest incident.
    pub(super) fn troubled(&self) -> Option<usize> {
        let design = self.design;
        let lane = |at: usize| [design.consumer_node(at), design.queue_node(design.consumers[at].queue)];
        let stuck = self.stuck.iter().map(|pending| design.queue_node(self.target(pending).queue));
        let mut nodes = stuck.chain(followed::incidents(self.ledger).rev().map(|incident| incident.node));
        nodes.find_map(|node| (0..design.consumers.len()).find(|at| lane(*at).contains(&node)))
    }

    /// Whether the evidence of a violation names this order and this node.
    pub(super) fn blames(&self, order: u32, node: NodeId) -> bool {
        let names_node = |verdict: &Verdict| verdict.evidence.as_ref().is_some_and(|evidence| evidence.nodes.contains(&node));
        self.violations.iter().any(|verdict| order_of(verdict) == Some(order) && names_node(verdict))
    }

    /// Whether a property is violated, by the followed order or by no order in particular.
    pub(super) fn violates(&self, property: &str) -> bool {
        self.violations.iter().any(|own| own.property == property && order_of(own).is_none_or(|order| self.follows(order)))
    }
}

/// Nodes. A crashed one has the state that it had last.
impl<'a> Frame<'a> {
    pub(super) fn role(&self, node: NodeId) -> &'a Role {
        &self.world.core(node).0
    }

    pub(super) fn bus(&self) -> Option<&'a Bus> {
        if let Role::Bus(bus) = self.role(BUS) { Some(bus) } else { None }
    }

    pub(super) fn queue(&self, queue: usize) -> Option<&'a Queue> {
        if let Role::Queue(queue) = self.role(self.design.queue_node(queue)) { Some(queue) } else { None }
    }

    pub(super) fn consumer(&self, node: NodeId) -> Option<&'a Consumer> {
        if let Role::Consumer(consumer) = self.role(node) { Some(consumer) } else { None }
    }

    pub(super) fn clients(&self) -> Vec<NodeId> {
        clients(self.input.run.cluster())
    }

    pub(super) fn config(&self, node: NodeId) -> &'a Config {
        &self.world.deployment().configs[node.index()]
    }

    pub(super) fn has_outbox(&self) -> bool {
        self.config(ORDERS).rules.publishing() == Publishing::Outbox
    }

    /// The node that publishes the order service's events.
    pub(super) fn publisher(&self) -> NodeId {
        if self.has_outbox() { RELAY } else { ORDERS }
    }

    pub(super) fn status(&self, node: NodeId) -> NodeStatus {
        self.input.run.status(node).filter(|status| *status != NodeStatus::NotStarted).unwrap_or(NodeStatus::Running)
    }

    pub(super) fn is_down(&self, node: NodeId) -> bool {
        matches!(self.status(node), NodeStatus::Crashed | NodeStatus::Halted)
    }

    pub(super) fn is_cut(&self, a: NodeId, b: NodeId) -> bool {
        let links = &self.world.kernel().links;
        links.is_cut((a, b)) || links.is_cut((b, a))
    }
}

impl ViewFrame for Frame<'_> {
    const WORDS: &'static str = "bus.view.";

    fn actors(&self) -> Actors<'_> {
        self.input.actors()
    }
}

/// Words.
impl Frame<'_> {
    /// A text with one number, `{n}`.
    pub(super) fn counted(&self, name: &str, n: impl ToString) -> String {
        self.say(name, &[("n", &n.to_string())])
    }

    /// `0`, `once`, `twice`, `3 times`.
    pub(super) fn times(&self, n: u32) -> String {
        match n {
            0 => "0".to_owned(),
            1 => self.word("once"),
            2 => self.word("twice"),
            _ => self.counted("times", n),
        }
    }

    /// A text that says how many times something has happened.
    pub(super) fn repeated(&self, name: &str, n: u32) -> String {
        self.say(name, &[("times", &self.times(n))])
    }

    pub(super) fn rule_name(&self, rule: usize) -> String {
        crate::show::rule_name(self.world, self.input.options.lang, rule).to_owned()
    }

    /// A node's side while the reader draws a partition, or else its status unless it is running.
    pub(super) fn state(&self, node: NodeId) -> Option<String> {
        let side = self.input.options.draft.iter().flatten().position(|side| side.contains(&node));
        side.map(|side| words::side_letter(self.lang(), side)).or_else(|| self.fault(node))
    }

    /// A node's status, unless it is running.
    pub(super) fn fault(&self, node: NodeId) -> Option<String> {
        let status = self.status(node);
        (status != NodeStatus::Running).then(|| words::status(self.lang(), status).to_owned())
    }
}
