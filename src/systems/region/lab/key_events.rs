//! The events at which the playground slows down.

use super::GlobalTable;
use super::service::dropped_regions;
use crate::core::notes;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::system::CheckedWorld;
use netsplit_router::core::notes as router_notes;
use netsplit_router::key_events::{NONE_HEALTHY, TAKEN_OUT};
use netsplit_toolkit::key_events::{Argument, KeyEventKind, Occurrence, has_reader_acted};

const PEER: Argument = Argument::of(&[&notes::RESENDS], "peer");
const REGION: Argument = Argument::of(&[&router_notes::TAKES_OUT], "region");

pub(super) static EVENTS: &[KeyEventKind] = &[
    KeyEventKind::new(&router_notes::FINDS_NONE_HEALTHY, NONE_HEALTHY).about("region"),
    KeyEventKind::new(&router_notes::TAKES_OUT, TAKEN_OUT).for_each("region").when(leaves_the_answers),
    KeyEventKind::new(&notes::REPLACES, "region.meaning.replaced").when(has_reader_acted),
    KeyEventKind::new(&notes::MOVES, "region.meaning.moved").about("region"),
    KeyEventKind::new(&notes::RESENDS, "region.meaning.lagging").when(has_obstacle),
    KeyEventKind::new(&notes::CAUGHT_UP, "region.meaning.caught-up").about("peer").when(has_reader_acted),
];

fn leaves_the_answers(occurrence: &Occurrence<'_>) -> bool {
    let Some(live) = CheckedWorld::<GlobalTable>::of(occurrence.run) else { return false };
    occurrence.named(REGION).is_some_and(|region| dropped_regions(live.world()).contains(&region))
}

/// After a repair, a retry ends the backlog.
fn has_obstacle(occurrence: &Occurrence<'_>) -> bool {
    let peer = occurrence.named(PEER).and_then(|peer| occurrence.run.status(peer));
    !occurrence.run.cuts().is_empty() || peer != Some(NodeStatus::Running)
}
