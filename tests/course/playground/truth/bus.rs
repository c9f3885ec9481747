//! The conditions of the event bus's texts.

use super::headline::Headline;
use super::observer::Observer;
use super::template::{Arguments, parse};
use netsplit_base::NodeId;

pub(super) const ORDERS: NodeId = NodeId(0);
const RELAY: NodeId = NodeId(1);
const BUS: NodeId = NodeId(2);

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let me = run.node(said, "me");
    Some(match key.strip_prefix("bus.")? {
        "service.unpublished" => run.number(ORDERS, "unsent") > 0 && !(passes(run, ORDERS, RELAY) && passes(run, RELAY, BUS)),
        "service.at-bus" => run.number(BUS, "pending") > 0 && queues(run).into_iter().any(|(queue, _)| !passes(run, BUS, queue)),
        "service.in-queue" => {
            queues(run).into_iter().any(|(queue, consumer)| is_filled(run, queue) && !passes(run, queue, consumer))
        }
        "service.still-accepted" => run.runs(ORDERS) && run.running_clients().iter().all(|client| run.reaches(*client, ORDERS)),
        "meaning.dead-letter" => run.recent("bus.dead-letters").is_some_and(|note| run.number(note.node, "dead") > 0),
        "meaning.redelivered" => run.recent("bus.visible-again").is_some(),
        "meaning.outbox" => run.number(ORDERS, "unsent") > 0,
        "meaning.retry" => run.number(BUS, "pending") > 0,
        "meaning.unknown" => run.last_outcome(me) == "unknown",
        "meaning.charged-again" => {
            let order = run.recent("bus.charges").map(|charge| charge.number("order"));
            run.notes("bus.charges").filter(|charge| Some(charge.number("order")) == order).count() > 1
        }
        "meaning.skipped" => run.setting("inbox") == 1 && run.recent("bus.skips").is_some(),
        "meaning.in-memory" => {
            run.recent("bus.saves-order").is_some_and(|saved| !is_noted(run, "bus.publishes", saved.number("order")))
        }
        "meaning.hidden" => run.recent("bus.fails").is_some(),
        "meaning.overtakes" => run
            .recent("bus.tracks-canceled")
            .is_some_and(|canceled| !is_noted(run, "bus.tracks-placed", canceled.number("order"))),
        "meaning.assumed" => run.recent("bus.assumes-refusal").is_some(),
        "meaning.overdue" => run.recent("bus.times-out").is_some(),
        _ => return None,
    })
}

/// The queues with their consumers. In the playground's designs, each queue has one, and they come in the same order.
fn queues(run: &Observer<'_>) -> Vec<(NodeId, NodeId)> {
    let with_role = |role: &'static str| run.nodes.iter().map(|node| node.id).filter(move |node| run.role(*node) == role);
    with_role("queue").zip(with_role("consumer")).collect()
}

fn is_noted(run: &Observer<'_>, key: &str, order: u64) -> bool {
    run.notes(key).any(|note| note.number("order") == order)
}

fn passes(run: &Observer<'_>, from: NodeId, to: NodeId) -> bool {
    run.runs(from) && run.reaches(from, to)
}

fn is_filled(run: &Observer<'_>, queue: NodeId) -> bool {
    run.number(queue, "waiting") + run.number(queue, "hidden") > 0
}

/// The count of a consumer's effects and of all orders, or what a fault does to the customers.
pub(super) fn headline(run: &Observer<'_>, headline: &Headline) -> Option<bool> {
    let saved = |key: &str| run.notes(key).filter(|note| run.is_saved(note)).count();
    let orders = run.notes("bus.saves-both").count() + run.notes("bus.saves-order").count();
    let label = &headline.label;
    if let Some(said) = parse("{n} {n|order|orders} so far", label) {
        return Some(headline.is_in_label() && said.number("n") == orders);
    }
    if let Some(said) = parse("{n} {n|order waits|orders wait} at the bus, cut off from {n|its|their} consumers", label) {
        let is_cut = queues(run).into_iter().any(|(queue, _)| !run.reaches(BUS, queue));
        return Some(headline.is_in_label() && is_cut && (1..=run.number(BUS, "pending") as usize).contains(&said.number("n")));
    }
    if let Some(said) = parse("No reply to the customer of order {n}", label) {
        let is_confirmed = run.notes("bus.confirmed").any(|note| note.number("order") as usize == said.number("n"));
        return Some(headline.is_in_label() && !is_confirmed);
    }
    if let Some(said) = parse("{key} is the status that customers see for order {n}", label) {
        let latest = |key| run.notes(key).find(|note| note.number("order") as usize == said.number("n")).map(|note| note.event);
        let status = if latest("bus.tracks-canceled") > latest("bus.tracks-placed") { "canceled" } else { "placed" };
        return Some(headline.is_in_label() && said.text("key") == status);
    }
    if let Some(said) = parse("{n} {n|event|events} waiting in {node}", label) {
        return Some(headline.is_in_label() && said.number("n") as i64 == run.number(run.node(&said, "node"), "waiting"));
    }
    for (pattern, key) in [
        ("{n} {n|charge|charges} for {all} {all|order|orders}", "bus.charges"),
        ("{n} {n|parcel|parcels} for {all} {all|order|orders}", "bus.ships"),
        ("{n} {n|check|checks} for {all} {all|order|orders}", "bus.checks"),
    ] {
        if let Some(said) = parse(pattern, label) {
            return Some(headline.is_in_label() && said.number("n") == saved(key) && said.number("all") == orders);
        }
    }
    None
}
