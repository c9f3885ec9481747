//! The arrows for steps without a message: into the service's memory, to the dead letters and back, and back to the queue.

use super::route::Station;
use super::{Order, Reader};
use crate::core::config::{BUS, ORDERS};
use crate::core::record::Handled;
use crate::journal::itinerary::{Hop, Place, Stay};
use netsplit_base::{EventId, NodeId};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Arrow, ArrowKind};

/// A publication that never happened has no duration, so its arrow spans the visible time divided by this.
const UNSENT_SPAN_DIVISOR: u64 = 25;

impl Reader<'_> {
    /// The arrows of all steps that an order's events take without a message.
    pub(super) fn implied_arrows(&self, order: &Order<'_>) -> Vec<Arrow> {
        let mut arrows = Vec::new();
        for (node, stay) in &order.stays {
            if stay.place == Place::DeadLetters {
                self.add_dead_letter(&mut arrows, order, *node, stay);
            } else if stay.place == Place::Memory {
                arrows.extend(self.copy_to_memory(order, *node, stay));
                arrows.extend(self.never_published(order, stay));
            }
        }
        if order.traces.iter().any(|trace| trace.event.basket.poison) {
            self.add_returns_to_queue(&mut arrows, order);
        }
        arrows
    }

    /// Adds the arrow from the bus or the queue to its dead letters at the start of `stay`, and the arrow back if a redrive ended
    /// it.
    fn add_dead_letter(&self, arrows: &mut Vec<Arrow>, order: &Order<'_>, node: NodeId, stay: &Stay) {
        let owner = if node == BUS { Station::Bus } else { Station::Queue };
        if let Some(arrow) = self.implied_arrow(order, (owner, stay.from_us), (Station::DeadLetters, stay.from_us)) {
            arrows.push(Arrow { event: stay.event, ..arrow });
        }
        if !stay.is_erased
            && let Some(redrive_us) = stay.to_us
            && let Some(arrow) = self.implied_arrow(order, (Station::DeadLetters, redrive_us), (owner, redrive_us))
        {
            let event = order.stay_after(node, stay.item, redrive_us).map_or(EventId::NONE, |next| next.event);
            arrows.push(Arrow { event, label: self.word("redrive"), ..arrow });
        }
    }

    /// The arrow from the database to the publisher for an event that a node put in memory as it saved the order's row. No
    /// message shows that step. `None` if `stay`, the event's time in memory, began at another moment.
    fn copy_to_memory(&self, order: &Order<'_>, node: NodeId, stay: &Stay) -> Option<Arrow> {
        let begins_with_row = order.stays_in(Some(node), Place::Row).any(|row| row.from_us == stay.from_us);
        if !begins_with_row {
            return None;
        }
        let arrow = self.implied_arrow(order, (Station::Database, stay.from_us), (Station::Publisher, stay.from_us))?;
        Some(Arrow { kind: ArrowKind::Copy, event: stay.event, ..arrow })
    }

    /// The arrow that a lost event would have taken to the bus, had a crash not erased it from memory. It appears when it is due.
    fn never_published(&self, order: &Order<'_>, stay: &Stay) -> Option<Arrow> {
        let due_us = stay.from_us + self.frame.config(ORDERS).publish_delay_us;
        let is_lost = stay.is_erased && self.frame.checks.publications.is_lost(order.trace(stay.item)?);
        if !is_lost || order.publications(stay.item, u64::MAX) > 0 || due_us > self.now_us {
            return None;
        }
        // No message was sent, so the arrow's duration is a fixed share of the visible time.
        let to_us = due_us + (self.span_us.1 - self.span_us.0) / UNSENT_SPAN_DIVISOR;
        let arrow = self.implied_arrow(order, (Station::Publisher, due_us), (Station::Bus, to_us))?;
        Some(Arrow { label: self.word("never-published"), ..arrow })
    }

    /// Adds an arrow from each failure at the consumer to the moment at which the queue delivers that message again.
    fn add_returns_to_queue(&self, arrows: &mut Vec<Arrow>, order: &Order<'_>) {
        let receives: Vec<&Hop> = order.hops_to(self.route.node(Station::Consumer)).collect();
        for pair in receives.windows(2) {
            if let [receive, next] = pair
                && let Some((failed_us, Handled::Failed)) = receive.result
                && receive.item == next.item
                && failed_us < next.sent_us
            {
                arrows.extend(self.implied_arrow(order, (Station::Consumer, failed_us), (Station::Queue, next.sent_us)));
            }
        }
    }

    /// An arrow without a message, in the order's hue; `None` unless both stations have a lane.
    fn implied_arrow(&self, order: &Order<'_>, (from, from_us): (Station, u64), (to, to_us): (Station, u64)) -> Option<Arrow> {
        let start = (self.route.lane(from)?, from_us);
        let end = (self.route.lane(to)?, to_us);
        Some(Arrow { kind: ArrowKind::Implied, ..Arrow::new(start, end, order.hue) })
    }
}
