//! The cluster view of the bus: the nodes in the order in which an event passes them.

use crate::EventBus;
use crate::core::config::{BUS, ORDERS, RELAY};
use crate::core::jobs::Job;
use crate::core::node::Role as Core;
use crate::core::rules::Publishing;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeView;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::node::Contour;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::value::ValueState;
use netsplit_toolkit::diagram::DiagramInput;
use netsplit_toolkit::diagram::DrawCluster;
use netsplit_toolkit::diagram::cards::{self, CardValue, NodeCard, Tier};
use netsplit_toolkit::topology::{Topology, clients};
use netsplit_toolkit::{ViewInput, topology_of};
use netsplit_words as words;

/// Without an outbox, the order service publishes by itself. So does every consumer that has events of its own.
pub(crate) fn topology(run: &dyn Run) -> Option<Topology> {
    let world = CheckedWorld::<EventBus>::of(run)?.world();
    let design = &world.deployment().design;
    let clients = clients(run.cluster());
    let queues: Vec<NodeId> = (0..design.queues.len()).map(|queue| design.queue_node(queue)).collect();
    let targets: Vec<NodeId> = design.targets.iter().map(|target| queues[target.queue]).collect();
    let consumers: Vec<NodeId> = (0..design.consumers.len()).map(|consumer| design.consumer_node(consumer)).collect();
    let has_outbox = matches!(&world.core(ORDERS).0, Core::Orders(orders) if orders.publishing == Publishing::Outbox);
    let mut topology = Topology::default()
        .group(Topology::CLIENTS, &clients)
        .group("bus.group.publisher", &[ORDERS, RELAY])
        .group("bus.group.bus", &[BUS])
        .group("bus.group.queues", &queues)
        .group("bus.group.consumers", &consumers)
        .connect(&clients, &[ORDERS])
        .connect(&[ORDERS], &[RELAY])
        .connect(&[if has_outbox { RELAY } else { ORDERS }], &[BUS])
        .connect(&[BUS], &targets);
    for (consumer, node) in design.consumers.iter().zip(consumers) {
        topology = topology.connect(&[queues[consumer.queue]], &[node]);
        if consumer.publishes.is_some() || consumer.job.step().is_some() || consumer.job == Job::Orchestrate {
            topology = topology.connect(&[node], &[BUS]);
        }
    }
    Some(topology)
}

pub(crate) fn of(view_input: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<EventBus>::of(view_input.run)?;
    cards::are_wanted(view_input).then_some(draw as DrawCluster)
}

fn draw(input: &DiagramInput<'_>) -> Scene {
    let groups = topology_of(input.view_input.run).groups;
    let mut tiers = Vec::new();
    for group in groups {
        let contour = match group.key {
            "bus.group.bus" => Contour::Capsule,
            "bus.group.queues" => Contour::Cylinder,
            _ => Contour::Circle,
        };
        tiers.push(Tier { contour, ..Tier::of(input.view_input.options.lang, group) });
    }
    cards::draw(input, &tiers, complete)
}

fn complete(view_input: &ViewInput<'_>, node: &NodeView, card: &mut NodeCard) {
    let Some(run) = CheckedWorld::<EventBus>::of(view_input.run) else { return };
    match &run.world().core(node.id).0 {
        Core::Orders(orders) => show_backlog(view_input, card, "bus.cluster.unsent", orders.outbox.rows.len()),
        Core::Relay(relay) => show_backlog(view_input, card, "bus.cluster.pending", relay.waiting.len() + relay.published.len()),
        Core::Bus(bus) => {
            show_backlog(view_input, card, "bus.cluster.pending", bus.pending.len());
            card.say_count(view_input, "bus.cluster.dead", bus.dead.len() as i64);
            card.say_count(view_input, "bus.cluster.archived", bus.archive.len() as i64);
        }
        // A small card has room only for its box, which must not suggest that the queue is empty.
        Core::Queue(queue) if queue.waiting.is_empty() && !queue.in_flight.is_empty() => {
            show_backlog(view_input, card, "bus.cluster.in-flight", queue.in_flight.len());
            card.say_count(view_input, "bus.cluster.dead", queue.dead.len() as i64);
        }
        Core::Queue(queue) => {
            show_backlog(view_input, card, "bus.cluster.waiting", queue.waiting.len());
            card.say_count(view_input, "bus.cluster.dead", queue.dead.len() as i64);
            card.say_count(view_input, "bus.cluster.in-flight", queue.in_flight.len() as i64);
        }
        Core::Consumer(_) => {
            let totals = run.checks().ledger.totals[node.id.index()];
            let effects = words::format(view_input.options.lang, "bus.cluster.effects", &[("n", &totals.effects.to_string())]);
            card.values.push(CardValue::new(effects, Role::Epoch(2), ValueState::Context));
            card.say_count(view_input, "bus.cluster.failed", totals.failed.into());
            card.say_count(view_input, "bus.cluster.skipped", totals.skipped.into());
        }
        Core::Client(_) => {}
    }
}

/// The events that wait at a node. The box is solid while there are any.
fn show_backlog(view_input: &ViewInput<'_>, card: &mut NodeCard, key: &str, n: usize) {
    let text = words::format(view_input.options.lang, key, &[("n", &n.to_string())]);
    card.values.push(CardValue::new(text, Role::Epoch(0), if n > 0 { ValueState::Followed } else { ValueState::Missing }));
}
