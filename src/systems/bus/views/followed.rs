//! The choice of the order that the views follow.

use crate::contract::run::Run;
use crate::contract::verdict::Verdict;
use crate::sim::World;
use crate::sim::history::Operation;
use crate::systems::bus::EventBus;
use crate::systems::bus::checks::ledger::{Incident, IncidentKind, Ledger};
use crate::systems::bus::core::client::request_number;
use crate::systems::bus::core::message::{Purchase, Request};
use std::cmp::Reverse;

/// The number of latest incidents, and of latest requests, that are read.
const LATEST: usize = 256;
/// The number of newer orders after which a repeated or refused order is no longer followed.
const NEWER_MAX: usize = 10;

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

/// The verdicts of the violated properties.
pub(super) fn violations(run: &dyn Run) -> Vec<Verdict> {
    let mut verdicts = if run.fallen() > 0 { run.verdicts() } else { Vec::new() };
    verdicts.retain(|verdict| verdict.witness.is_some());
    verdicts
}

/// The order that a violation is about.
pub(super) fn order_of(verdict: &Verdict) -> Option<u32> {
    let at = verdict.note.kind.args.iter().position(|(name, _)| *name == "order")?;
    u32::try_from(verdict.note.args[at]).ok()
}

/// The order that is followed while none is selected: that of the latest violation, if there is one.
pub(super) fn by_default(world: &World<EventBus>, ledger: &Ledger, violations: &[Verdict]) -> Option<u32> {
    let violators = violations.iter().filter_map(|verdict| Some((verdict.witness.as_ref()?.at_us, order_of(verdict)?)));
    violators.max().map(|(_, order)| order).or_else(|| of_story(world, ledger))
}

/// The order that a run without a violation is about. In order of preference: one on which a consumer is failing, a recent poison
/// message on its way, the later of the last dead letter and the reader's last request, a recent one with any incident, the featured one.
fn of_story(world: &World<EventBus>, ledger: &Ledger) -> Option<u32> {
    let dead = || incidents(ledger).filter(|incident| incident.kind == IncidentKind::DeadLettered);
    let is_failing = |failure: &&Incident| {
        let deliveries = || ledger.traces_of(failure.order).take(LATEST).map(|trace| trace.at(failure.node));
        failure.kind == IncidentKind::Failed
            && deliveries().any(|deliveries| deliveries.failed > 0 && !deliveries.is_consumed())
            && dead().all(|letter| letter.order != failure.order)
    };
    let recent = || ledger.known.latest(NEWER_MAX).copied();
    let is_recent = |order: &u32| recent().any(|own| own == *order);
    let is_poison = |order: &u32| {
        ledger.traces_of(*order).next().is_some_and(|trace| trace.event.basket.poison && trace.is_on_its_way())
            && dead().all(|letter| letter.order != *order)
    };
    // Of dead letters that move together, the first is the one that has failed.
    let dead_letter = dead().min_by_key(|letter| Reverse(letter.at_us)).map(|letter| (letter.at_us, letter.order));
    // A playground has no end, so it returns to its traffic.
    let is_current = |order: &u32| {
        let is_unfinished = ledger.traces_of(*order).next().is_some_and(|trace| trace.is_on_its_way());
        !world.plan().is_playground() || is_recent(order) && is_unfinished || ledger.known.latest(2).any(|own| own == order)
    };
    (incidents(ledger).rev().find(is_failing).map(|failure| failure.order))
        .or_else(|| recent().find(is_poison))
        .or_else(|| dead_letter.max(readers_request(world, ledger)).map(|(_, order)| order).filter(is_current))
        .or_else(|| incidents(ledger).next_back().map(|incident| incident.order).filter(is_recent).filter(is_current))
        .or(ledger.featured)
}

/// The time and the order of the reader's latest request, if that is recent and its order is known.
fn readers_request(world: &World<EventBus>, ledger: &Ledger) -> Option<(u64, u32)> {
    let mut known = requests(world).take(NEWER_MAX).filter(|(_, order)| ledger.traces_of(*order).next().is_some());
    known.find(|(request, _)| is_readers(ledger, request)).map(|(request, order)| (request.invoked.0, order))
}

/// Whether a request is one of the latest that are actions, not part of the workload.
pub(super) fn is_readers(ledger: &Ledger, request: &Operation<Request, u32>) -> bool {
    ledger.own_requests.latest(NEWER_MAX).any(|step| *step == request.invoked.1)
}

/// The latest requests, newest first, each with the order that it places or cancels.
pub(super) fn requests(world: &World<EventBus>) -> impl Iterator<Item = (&Operation<Request, u32>, u32)> {
    let (all, system) = (world.history().operations(), world.deployment());
    let order = |own: &Operation<Request, u32>| match own.request {
        Request::Purchase(Purchase::Cancel(order)) => order,
        _ => request_number(system.configs[0].first_order, own.op.client.0 - system.design.servers(), system.clients(), own.op.n),
    };
    (0..all.len()).rev().take(LATEST).map(move |at| (&all[at], order(&all[at])))
}
