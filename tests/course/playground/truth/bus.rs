//! The conditions of the event bus's texts.

use super::headline::Headline;
use super::observer::Observer;
use super::template::{Arguments, parse};
use netsplit_base::NodeId;

pub(super) const ORDERS: NodeId = NodeId(0);
const RELAY: NodeId = NodeId(1);
const BUS: NodeId = NodeId(2);
/// The playground's queues with their consumers.
const QUEUES: [(NodeId, NodeId); 3] = [(NodeId(3), NodeId(6)), (NodeId(4), NodeId(7)), (NodeId(5), NodeId(8))];

pub(super) fn condition(key: &str, run: &Observer<'_>, said: &Arguments) -> Option<bool> {
    let me = run.node(said, "me");
    Some(match key.strip_prefix("bus.")? {
        "service.stuck" => has_stuck_event(run),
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
        _ => return None,
    })
}

/// Whether some node has an event for a next node that it cannot reach.
fn has_stuck_event(run: &Observer<'_>) -> bool {
    let passes = |from: NodeId, to: NodeId| run.runs(from) && run.reaches(from, to);
    if run.number(ORDERS, "unsent") > 0 && !(passes(ORDERS, RELAY) && passes(RELAY, BUS)) {
        return true;
    }
    QUEUES.into_iter().any(|(queue, consumer)| {
        let queued = run.number(queue, "waiting") + run.number(queue, "hidden");
        (run.number(BUS, "pending") > 0 && !passes(BUS, queue)) || (queued > 0 && !passes(queue, consumer))
    })
}

/// The count of a consumer's effects, and of all orders.
pub(super) fn headline(run: &Observer<'_>, headline: &Headline) -> Option<bool> {
    let saved = |key: &str| run.notes(key).filter(|note| run.is_saved(note)).count();
    let orders = run.notes("bus.saves-both").count();
    let label = &headline.label;
    if let Some(said) = parse("{n} {n|order|orders} so far", label) {
        return Some(headline.is_in_label() && said.number("n") == orders);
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
