//! The events at which the playground slows down.

use netsplit_contract::inspect::NodeStatus;
use netsplit_toolkit::key_events::{KeyEventKind, Occurrence, has_reader_acted};

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new("router.finds-none-healthy", "router.meaning.none-healthy").about("region"),
    KeyEventKind::new("router.takes-out", "router.meaning.taken-out").about("region"),
    KeyEventKind::new("region.replaces", "region.meaning.replaced").when(has_reader_acted),
    KeyEventKind::new("region.moves", "region.meaning.moved").about("region"),
    KeyEventKind::new("region.resends", "region.meaning.lagging").when(has_obstacle),
    KeyEventKind::new("region.caught-up", "region.meaning.caught-up").about("peer").when(has_reader_acted),
];

/// After a repair, a retry ends the backlog.
fn has_obstacle(occurrence: &Occurrence<'_>) -> bool {
    let peer = occurrence.named("peer").and_then(|peer| occurrence.run.status(peer));
    !occurrence.run.cuts().is_empty() || peer != Some(NodeStatus::Running)
}
