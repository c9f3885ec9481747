//! The events at which the playground slows down.

use super::GlobalTable;
use super::service::dropped_regions;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::system::CheckedWorld;
use netsplit_toolkit::key_events::{KeyEventKind, Occurrence, has_reader_acted};

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("router.finds-none-healthy", "router.meaning.none-healthy").about("region"),
    KeyEventKind::new("router.takes-out", "router.meaning.taken-out").for_each("region").when(leaves_the_answers),
    KeyEventKind::new("region.replaces", "region.meaning.replaced").when(has_reader_acted),
    KeyEventKind::new("region.moves", "region.meaning.moved").about("region"),
    KeyEventKind::new("region.resends", "region.meaning.lagging").when(has_obstacle),
    KeyEventKind::new("region.caught-up", "region.meaning.caught-up").about("peer").when(has_reader_acted),
];

fn leaves_the_answers(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<GlobalTable>::of(occurrence.run) else { return false };
    occurrence.named("region").is_some_and(|region| dropped_regions(live.world()).contains(&region))
}

/// After a repair, a retry ends the backlog.
fn has_obstacle(occurrence: &Occurrence<'_>) -> bool {
    let peer = occurrence.named("peer").and_then(|peer| occurrence.run.status(peer));
    !occurrence.run.cuts().is_empty() || peer != Some(NodeStatus::Running)
}
