//! The choice of the order that the views follow.

use crate::EventBus;
use crate::checks::ledger::{Incident, IncidentKind, Ledger};
use crate::core::client::request_number;
use crate::core::message::{Purchase, Request};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Verdict;
use netsplit_sim::World;
use netsplit_sim::history::Operation;
use std::cmp::Reverse;

/// The number of latest incidents, and of latest requests, that are read.
const LATEST: usize = 256;
/// The number of newer orders after which a repeated or refused order is no longer followed.
const NEWER_MAX: usize = 10;
/// The number of newer orders after which a playground stops following a finished order.
const NEWER_MAX_IN_PLAYGROUND: usize = 2;

/// The start of the id that all shapes of an order share.
const ID: &str = "item:";

pub(super) fn id(order: u32) -> String {
    format!("{ID}{order}")
}

pub(super) fn parse_id(id: &str) -> Option<u32> {
    id.strip_prefix(ID)?.parse().ok()
}

/// The latest incidents, oldest first.
pub(super) fn incidents(ledger: &Ledger) -> impl DoubleEndedIterator<Item = &Incident> {
    (ledger.incidents.len().saturating_sub(LATEST)..ledger.incidents.len()).map(|at| &ledger.incidents[at])
}

/// The latest moves to a dead-letter queue, oldest first.
pub(super) fn dead_letters(ledger: &Ledger) -> impl Iterator<Item = &Incident> {
    incidents(ledger).filter(|incident| incident.kind == IncidentKind::DeadLettered)
}

/// The verdicts of the violated properties.
pub(super) fn violations(run: &dyn Run) -> Vec<Verdict> {
    let mut verdicts = if run.violation_count() > 0 { run.verdicts() } else { Vec::new() };
    verdicts.retain(|verdict| verdict.evidence.is_some());
    verdicts
}

/// The order that a violation is about.
pub(super) fn order_of(verdict: &Verdict) -> Option<u32> {
    let at = verdict.note.kind.args.iter().position(|(name, _)| *name == "order")?;
    u32::try_from(verdict.note.args[at]).ok()
}

/// The order that the views follow while none is selected: that of the latest violation, or else the most notable one.
pub(super) fn by_default(world: &World<EventBus>, ledger: &Ledger, violations: &[Verdict]) -> Option<u32> {
    let mut latest = None;
    for verdict in violations {
        if let Some(evidence) = &verdict.evidence
            && let Some(order) = order_of(verdict)
        {
            latest = latest.max(Some((evidence.at_us, order)));
        }
    }
    match latest {
        Some((_, order)) => Some(order),
        None => most_notable(world, ledger),
    }
}

/// The order to follow in a run without a violation. Ongoing trouble comes first, then the latest dead letter or request of the
/// user, then a recent incident, and last the ordinary order that the ledger features.
fn most_notable(world: &World<EventBus>, ledger: &Ledger) -> Option<u32> {
    if let Some(failure) = incidents(ledger).rfind(|incident| is_ongoing_failure(ledger, incident)) {
        return Some(failure.order);
    }
    if let Some(order) = ledger.known.latest(NEWER_MAX).find(|order| is_poison_on_its_way(ledger, **order)) {
        return Some(*order);
    }
    // Both are pairs of a time and an order, so the later one wins.
    let dead_letter_or_request = latest_dead_letter(ledger).max(readers_request(world, ledger));
    if let Some((_, order)) = dead_letter_or_request
        && may_stay_followed(world, ledger, order)
    {
        return Some(order);
    }
    if let Some(incident) = incidents(ledger).next_back()
        && is_among_latest(ledger, incident.order, NEWER_MAX)
        && may_stay_followed(world, ledger, incident.order)
    {
        return Some(incident.order);
    }
    ledger.featured
}

/// Whether an incident is a consumer's failure on an order that has neither been consumed nor become a dead letter.
fn is_ongoing_failure(ledger: &Ledger, incident: &Incident) -> bool {
    if incident.kind != IncidentKind::Failed {
        return false;
    }
    let mut deliveries = ledger.traces_of(incident.order).take(LATEST).map(|trace| trace.at(incident.node));
    let is_failing = deliveries.any(|copies| copies.failed > 0 && !copies.is_consumed());
    is_failing && !was_dead_lettered(ledger, incident.order)
}

fn is_poison_on_its_way(ledger: &Ledger, order: u32) -> bool {
    let Some(placed) = ledger.traces_of(order).next() else { return false };
    placed.event.basket.poison && placed.is_on_its_way() && !was_dead_lettered(ledger, order)
}

fn was_dead_lettered(ledger: &Ledger, order: u32) -> bool {
    dead_letters(ledger).any(|letter| letter.order == order)
}

fn is_among_latest(ledger: &Ledger, order: u32, count: usize) -> bool {
    ledger.known.latest(count).any(|known| *known == order)
}

/// Whether the views may keep following an order. In a lesson they always may. A playground has no end, so its views move on
/// after a number of newer orders, which is smaller if this order is finished.
fn may_stay_followed(world: &World<EventBus>, ledger: &Ledger, order: u32) -> bool {
    if !world.plan().is_playground() {
        return true;
    }
    let is_unfinished = ledger.traces_of(order).next().is_some_and(|trace| trace.is_on_its_way());
    let newer_max = if is_unfinished { NEWER_MAX } else { NEWER_MAX_IN_PLAYGROUND };
    is_among_latest(ledger, order, newer_max)
}

/// The time and the order of the latest dead letter. Of those that move together, the first is the one that has failed.
fn latest_dead_letter(ledger: &Ledger) -> Option<(u64, u32)> {
    let letter = dead_letters(ledger).min_by_key(|letter| Reverse(letter.at_us))?;
    Some((letter.at_us, letter.order))
}

/// The time and the order number of the latest request that the user sent, as opposed to the workload. Only recent requests whose
/// order already has an event count.
fn readers_request(world: &World<EventBus>, ledger: &Ledger) -> Option<(u64, u32)> {
    for (request, order) in requests(world).take(NEWER_MAX) {
        let is_known = ledger.traces_of(order).next().is_some();
        if is_known && is_readers(ledger, request) {
            return Some((request.invoked.0, order));
        }
    }
    None
}

/// Whether a request is one of the latest that are actions, not part of the workload.
pub(super) fn is_readers(ledger: &Ledger, request: &Operation<Request, u32>) -> bool {
    ledger.own_requests.latest(NEWER_MAX).any(|step| *step == request.invoked.1)
}

/// The latest requests, newest first, each with the order that it places or cancels.
pub(super) fn requests(world: &World<EventBus>) -> impl Iterator<Item = (&Operation<Request, u32>, u32)> {
    let operations = world.history().operations();
    let latest = (0..operations.len()).rev().take(LATEST).map(move |index| &operations[index]);
    latest.map(move |operation| (operation, order_number(world.deployment(), operation)))
}

/// The order that a request is about. A cancellation names it, and a new order's number follows from the request id.
fn order_number(system: &EventBus, operation: &Operation<Request, u32>) -> u32 {
    if let Request::Purchase(Purchase::Cancel(order)) = operation.request {
        return order;
    }
    let client_index = operation.op.client.0 - system.design.servers();
    request_number(system.configs[0].first_order, client_index, system.clients(), operation.op.n)
}
