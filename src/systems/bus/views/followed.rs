//! The choice of the order that the views follow.

use crate::base::ids::PlaceKind;
use crate::contract::run::Run;
use crate::contract::verdict::Verdict;
use crate::sim::World;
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

/// The order that a run without a violation is about. In order of preference: one on which a consumer is failing, the later of the
/// last dead letter and the reader's last request, a recent one with any incident, the featured one.
fn of_story(world: &World<EventBus>, ledger: &Ledger) -> Option<u32> {
    let dead = || incidents(ledger).filter(|incident| incident.kind == IncidentKind::DeadLettered);
    let is_failing = |failure: &&Incident| {
        let deliveries = || ledger.traces_of(failure.order).take(LATEST).map(|trace| trace.at(failure.node));
        failure.kind == IncidentKind::Failed
            && deliveries().any(|deliveries| deliveries.failed > 0 && !deliveries.is_consumed())
            && dead().all(|letter| letter.order != failure.order)
    };
    let is_recent = |order: &u32| ledger.known.iter_from(ledger.known.len().saturating_sub(NEWER_MAX)).any(|own| own == order);
    // Of dead letters that move together, the first is the one that has failed.
    let dead_letter = dead().min_by_key(|letter| Reverse(letter.at_us)).map(|letter| (letter.at_us, letter.order));
    (incidents(ledger).rev().find(is_failing).map(|failure| failure.order))
        .or_else(|| dead_letter.max(readers_request(world, ledger)).map(|(_, order)| order))
        .or_else(|| incidents(ledger).next_back().map(|incident| incident.order).filter(is_recent))
        .or(ledger.featured)
}

/// The time and the order of the latest request that is an action, not part of the workload.
fn readers_request(world: &World<EventBus>, ledger: &Ledger) -> Option<(u64, u32)> {
    let (all, system) = (world.history().operations(), world.deployment());
    let mut latest = (0..all.len()).rev().take(LATEST).map(|at| &all[at]);
    let own = latest.find(|own| matches!(own.invoked.1.place().kind(), PlaceKind::Hand | PlaceKind::Plan))?;
    let order = match own.request {
        Request::Purchase(Purchase::Cancel(order)) => ledger.traces_of(order).next()?.event.order,
        _ => request_number(system.configs[0].first_order, own.op.client.0 - system.design.servers(), system.clients(), own.op.n),
    };
    Some((own.invoked.0, order))
}
