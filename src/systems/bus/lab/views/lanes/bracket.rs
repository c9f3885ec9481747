//! The bracket above the lanes: the period that explains what happened to the followed order.

use super::route::Station;
use super::{Order, Reader};
use crate::core::config::ORDERS;
use crate::core::record::Handled;
use crate::journal::itinerary::{Hop, Place};
use netsplit_drawing::lanes::chart::Bracket;
use netsplit_toolkit::lanes;

/// Two hops that take the same event to the same station.
struct Repeat<'a> {
    first: &'a Hop,
    second: &'a Hop,
}

impl Reader<'_> {
    /// The bracket above the lanes, which marks the period that explains what happened to the followed order. It is the first of
    /// these that is in view: the wait before a repeated message, the wait for publishing, or the time until the effect.
    pub(super) fn bracket(&self) -> Option<Bracket> {
        let order = self.followed()?;
        self.repeat_bracket(order, Station::Queue, Station::Consumer)
            .or_else(|| self.repeat_bracket(order, Station::Publisher, Station::Bus))
            .or_else(|| self.repeat_bracket(order, Station::Bus, Station::Queue))
            .or_else(|| self.publish_delay_bracket(order))
            .or_else(|| self.end_to_end_bracket(order))
    }

    /// The bracket over the time that `sender` waited before it sent one of the order's events again; `None` if no repeat is in
    /// view.
    fn repeat_bracket(&self, order: &Order<'_>, sender: Station, receiver: Station) -> Option<Bracket> {
        let Repeat { first, second } = self.first_repeat(order, receiver)?;
        let key = match receiver {
            Station::Bus => "published-again",
            Station::Queue if first.item.copy != second.item.copy => "sent-again",
            _ if self.is_batch_cut_short(first) => "batch-returns",
            Station::Queue => "waits",
            _ => "returns",
        };
        let name = self.name_of(order, first.item);
        self.visible_bracket((sender, wait_start_us(order, first)), (sender, second.sent_us), key, &name)
    }

    /// The earliest hop to a station in view that a later one repeats. For a consumer, only a redelivery of the same queue
    /// message counts. Elsewhere, any copy of the event does.
    fn first_repeat<'a>(&self, order: &'a Order<'_>, receiver: Station) -> Option<Repeat<'a>> {
        let node = self.route.node(receiver);
        for first in order.hops_to(node) {
            if first.sent_us < self.span_us.0 {
                continue;
            }
            for second in order.hops_to(node) {
                let is_same = match receiver {
                    Station::Consumer => first.item == second.item,
                    _ => first.item.id == second.item.id,
                };
                if is_same && second.sent_us > first.sent_us {
                    return Some(Repeat { first, second });
                }
            }
        }
        None
    }

    /// Whether the consumer left a shown order untried in the batch that this hop is part of.
    fn is_batch_cut_short(&self, hop: &Hop) -> bool {
        let mut hops = self.orders.iter().flat_map(|order| &order.hops);
        hops.any(|other| other.message == hop.message && matches!(other.result, Some((_, Handled::NotTried))))
    }

    /// The bracket over the time that an event waits in the publisher's memory, where a crash erases it. An outbox makes that
    /// wait harmless, so with one it is shown only if a crash did fall into it.
    fn publish_delay_bracket(&self, order: &Order<'_>) -> Option<Bracket> {
        let stay = order.stays_in(self.route.node(Station::Publisher), Place::Memory).next()?;
        let due_us = stay.from_us + self.frame.config(ORDERS).publish_delay_us;
        let is_erased_before_due = stay.is_erased && stay.to_us < Some(due_us);
        if self.frame.has_outbox() && !is_erased_before_due {
            return None;
        }
        self.visible_bracket((Station::Publisher, stay.from_us), (Station::Publisher, due_us), "due", "")
    }

    /// The bracket from saving the order until its effect at the consumer; `None` before that effect, or if it is not in view.
    fn end_to_end_bracket(&self, order: &Order<'_>) -> Option<Bracket> {
        let saved = order.stays_in(Some(ORDERS), Place::Row).next()?;
        let consumer = self.route.node(Station::Consumer)?;
        let effect = order.stay_after(consumer, saved.item, saved.from_us)?;
        let name = self.name_of(order, saved.item);
        self.visible_bracket((Station::Database, saved.from_us), (Station::Consumer, effect.from_us), "takes", &name)
    }

    /// A bracket whose text takes an event's name; `None` if it begins before the visible times, or a station has no lane.
    fn visible_bracket(
        &self,
        (from, from_us): (Station, u64),
        (to, to_us): (Station, u64),
        key: &str,
        name: &str,
    ) -> Option<Bracket> {
        if from_us < self.span_us.0 {
            return None;
        }
        let start = (self.route.lane(from)?, from_us);
        let end = (self.route.lane(to)?, to_us);
        Some(lanes::bracket(self, key, &[("name", name)], start, end))
    }
}

/// The time from which the sender of a hop waits before it sends again.
fn wait_start_us(order: &Order<'_>, hop: &Hop) -> u64 {
    let sender = Some(hop.from());
    let is_new_in_queue = order.stays_in(sender, Place::Queue).any(|stay| stay.from_us == hop.sent_us);
    if !is_new_in_queue {
        return hop.sent_us;
    }
    // A queue hides a new message as soon as it arrives, but sends it only when it is on disk.
    let arrivals = order.hops_to(sender).filter(|arrival| arrival.item.is_like(hop.item));
    let arrived_us = arrivals.filter_map(|arrival| arrival.end_us).rfind(|at_us| *at_us <= hop.sent_us);
    arrived_us.unwrap_or(hop.sent_us)
}
