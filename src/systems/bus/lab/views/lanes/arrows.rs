//! The arrows between the lanes. One that passes stations without a lane stands for several messages.

use super::route::Station;
use super::{Order, Reader};
use crate::core::config::{BUS, ORDERS};
use crate::core::record::Handled;
use crate::journal::itinerary::{Hop, Leg};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Arrow, ArrowEnd, ArrowKind};
use netsplit_drawing::scene::Role;

/// A station that has a lane.
#[derive(Clone, Copy)]
struct Stop {
    station: Station,
    lane: usize,
}

impl Reader<'_> {
    /// The visible arrows of an order: its steps without a message, its replies, and its way from each lane to the next. An order
    /// that is shown only as context gets no labels.
    pub(super) fn arrows(&self, order: &Order<'_>) -> Vec<Arrow> {
        let mut arrows = self.implied_arrows(order);
        for hop in &order.hops {
            arrows.extend(self.reply_arrow(order, hop));
        }
        let mut previous: Option<Stop> = None;
        for station in Station::WAY {
            let Some(lane) = self.route.lane(station) else { continue };
            let to = Stop { station, lane };
            if let Some(from) = previous {
                for hop in self.departures(order, from.station) {
                    arrows.extend(self.under_way_arrow(order, hop, from, to));
                }
                self.add_arrivals(&mut arrows, order, from, to);
            }
            previous = Some(to);
        }
        arrows.retain(|arrow| self.is_in_view(arrow));
        if order.is_context {
            for arrow in &mut arrows {
                arrow.short.clear();
                arrow.label.clear();
            }
        }
        arrows
    }

    fn is_in_view(&self, arrow: &Arrow) -> bool {
        arrow.to.1 >= self.span_us.0 && arrow.from.1 <= self.span_us.1
    }

    /// A hop as an arrow between two lanes, without a label.
    fn hop_arrow(&self, hop: &Hop, from_lane: usize, to_lane: usize, hue: Role) -> Arrow {
        let end_us = hop.end_us.unwrap_or_else(|| self.due_us(hop));
        let end = if hop.is_lost { ArrowEnd::Lost } else { ArrowEnd::Arrives };
        Arrow { end, message: Some(hop.message), ..Arrow::new((from_lane, hop.sent_us), (to_lane, end_us), hue) }
    }

    /// The time at which the arrow of a message in flight ends: when it is due, but after the cursor and, if possible, in view.
    fn due_us(&self, hop: &Hop) -> u64 {
        let kernel = self.frame.world.kernel();
        let flight = kernel.find(hop.message).and_then(|slot| kernel.flight(slot));
        let due_us = flight.map_or(0, |flight| flight.due_us);
        due_us.min(self.span_us.1).max(self.now_us + 1)
    }

    /// The hops in which events leave a station.
    fn departures<'b>(&self, order: &'b Order<'_>, station: Station) -> impl DoubleEndedIterator<Item = &'b Hop> {
        let node = self.route.node(station);
        order.hops.iter().filter(move |hop| hop.leg == Leg::Forward && Some(hop.from()) == node)
    }
}

/// Copies that reach the next lane.
impl Reader<'_> {
    /// Adds an arrow for each hop into a lane. Of a row of failures at the consumer, only the latest in view has a label.
    fn add_arrivals(&self, arrows: &mut Vec<Arrow>, order: &Order<'_>, from: Stop, to: Stop) {
        let mut latest_failure = None;
        for hop in order.hops_to(self.route.node(to.station)) {
            let Some(mut arrow) = self.arrival_arrow(order, hop, from, to) else { continue };
            let shows_failure = arrow.end == ArrowEnd::Discarded && matches!(hop.result, Some((_, Handled::Failed)));
            if shows_failure {
                arrow.label.clear();
                arrow.short.clear();
                if self.is_in_view(&arrow) && arrow.to.1 <= self.now_us {
                    latest_failure = Some(arrows.len());
                }
            }
            arrows.push(arrow);
        }
        if let Some(index) = latest_failure {
            arrows[index].label = self.word("fails");
        }
    }

    /// The arrow of an event's copy from one lane to the next, where `hop` is the last message on that way. It begins when the
    /// copy left `from`, and ends when it is saved, handled or lost. `None` if its departure is unknown.
    fn arrival_arrow(&self, order: &Order<'_>, hop: &Hop, from: Stop, to: Stop) -> Option<Arrow> {
        let is_repeat = order.is_repeat(hop.item, hop.sent_us);
        let mut arrow = self.hop_arrow(hop, from.lane, to.lane, order.hue_of(hop.item, is_repeat));
        arrow.from.1 = self.departure_us(order, hop, from.station)?;
        if to.station == Station::Consumer {
            return Some(self.finish_at_consumer(order, hop, arrow));
        }
        if hop.is_lost {
            return Some(Arrow { label: self.frame.word("lost"), ..arrow });
        }
        if let Some(saved_us) = saved_us(order, hop) {
            arrow.to.1 = saved_us;
        }
        arrow.label = match to.station {
            Station::Publisher if is_repeat => self.word("still-unsent"),
            Station::Queue if is_repeat && is_replayed(order, hop) => self.word("replay"),
            _ => String::new(),
        };
        Some(arrow)
    }

    /// The time at which the copy that `hop` carries left `station`. If the hop starts further along the route, that is the
    /// sending of the latest message from the station that had delivered the copy by then; `None` without one.
    fn departure_us(&self, order: &Order<'_>, hop: &Hop, station: Station) -> Option<u64> {
        if Some(hop.from()) == self.route.node(station) {
            return Some(hop.sent_us);
        }
        for departure in self.departures(order, station).rev() {
            let is_delivered_before = !departure.is_lost && departure.end_us.is_some_and(|end_us| end_us <= hop.sent_us);
            if is_delivered_before && departure.item.is_like(hop.item) {
                return Some(departure.sent_us);
            }
        }
        None
    }

    /// The hue of a delivery to a consumer. It counts as a repeat if the bus accepted an earlier copy of the event, or if an
    /// earlier delivery has taken effect.
    pub(super) fn hue_of_receive(&self, order: &Order<'_>, hop: &Hop) -> Role {
        let receives = order.hops_to(Some(hop.to()));
        let mut earlier = receives.filter(|other| other.item.id == hop.item.id && other.sent_us < hop.sent_us);
        let is_repeat = order.is_repeat(hop.item, hop.sent_us) || earlier.any(Hop::has_effect);
        order.hue_of(hop.item, is_repeat)
    }

    /// Completes the arrow of a delivery to a consumer with its hue and label. Unless the consumer's work is drawn as a band, the
    /// arrow extends to the end of that work, and says why if the work had no effect.
    fn finish_at_consumer(&self, order: &Order<'_>, hop: &Hop, mut arrow: Arrow) -> Arrow {
        arrow.hue = self.hue_of_receive(order, hop);
        if hop.is_lost {
            return Arrow { label: self.frame.word("lost"), ..arrow };
        }
        if let Some(older) = overtaken_by(order, hop) {
            arrow.label = self.say("overtakes", &[("name", &self.name_of(order, older.item))]);
        } else if hop.receives > 1 && self.frame.follows(order.number) {
            arrow.label = self.word("retry");
        }
        if self.shows_work() {
            return arrow;
        }
        let Some((end_us, discard_reason)) = self.work_end(order, hop) else {
            // The work is not finished, so the arrow points at its expected end.
            arrow.to.1 = (arrow.to.1 + self.work_us()).max(self.now_us + 1);
            return arrow;
        };
        arrow.to.1 = end_us;
        if let Some(key) = discard_reason {
            arrow.end = ArrowEnd::Discarded;
            arrow.label = self.reason(Some(key));
            arrow.short = self.short_word(key);
        }
        arrow
    }
}

/// The time at which the receiver of a hop saved its copy; `None` if it has not, or if a later hop may have brought the saved
/// one.
fn saved_us(order: &Order<'_>, hop: &Hop) -> Option<u64> {
    let saved_us = order.stay_after(hop.to(), hop.item, hop.end_us?)?.from_us;
    let meanwhile_us = hop.sent_us + 1..saved_us;
    if order.hops_to(Some(hop.to())).any(|later| meanwhile_us.contains(&later.sent_us)) {
        return None;
    }
    Some(saved_us)
}

/// Whether the repeats of a hop's event come from the bus's archive, and not from a second publication.
fn is_replayed(order: &Order<'_>, hop: &Hop) -> bool {
    order.trace(hop.item).is_some_and(|trace| trace.published == 1 && trace.replayed > 0)
}

/// Detects events that are handled out of order. If `hop` takes effect before an older version of the order has, this returns a
/// hop of that older version.
fn overtaken_by<'a>(order: &'a Order<'_>, hop: &Hop) -> Option<&'a Hop> {
    if !hop.has_effect() {
        return None;
    }
    let version = |item| order.trace(item).map(|trace| trace.event.version);
    for older in order.hops.iter().filter(|other| version(other.item) < version(hop.item)) {
        let mut copies = order.hops.iter().filter(|copy| copy.item.id == older.item.id);
        let took_effect_first = copies.any(|copy| copy.has_effect() && copy.sent_us <= hop.sent_us);
        if !took_effect_first {
            return Some(older);
        }
    }
    None
}

/// Copies at stations without a lane.
impl Reader<'_> {
    /// The arrow of a copy that has left one lane for a station without a lane. It points at the time at which the copy is
    /// expected in the next lane. `None` if the hop goes straight to that lane, the copy will never get there, or a later message
    /// has the arrow.
    fn under_way_arrow(&self, order: &Order<'_>, hop: &Hop, from: Stop, to: Stop) -> Option<Arrow> {
        if Some(hop.to()) == self.route.node(to.station) {
            return None;
        }
        let hue = order.hue_of(hop.item, order.is_repeat(hop.item, hop.sent_us));
        let mut arrow = self.hop_arrow(hop, from.lane, to.lane, hue);
        if hop.is_lost {
            return Some(Arrow { label: self.frame.word("lost"), ..arrow });
        }
        if !self.is_expected(order, hop, to.station) || self.is_superseded(order, hop, from.station, to.station) {
            return None;
        }

        // The estimate lets each further hop take as long as this one.
        let skipped = &Station::WAY[from.station as usize + 1..to.station as usize];
        let flight_us = arrow.to.1 - hop.sent_us;
        let delay_us = if skipped.contains(&Station::Publisher) { self.frame.config(ORDERS).publish_delay_us } else { 0 };
        let work_us = if to.station == Station::Consumer && !self.shows_work() { self.work_us() } else { 0 };
        let usual_us = arrow.to.1 + skipped.len() as u64 * flight_us + delay_us + work_us;
        let overdue_us = self.now_us.saturating_sub(usual_us);
        // A copy that a queue drops as a duplicate, or that another consumer takes, never arrives.
        if overdue_us > 0 && !order.trace(hop.item)?.is_on_its_way() {
            return None;
        }
        // The arrow's end stays ahead of the cursor, and recedes the longer the copy is overdue.
        arrow.to.1 = usual_us.max(self.now_us + flight_us + work_us + overdue_us);
        Some(arrow)
    }

    /// Whether a hop's event can still reach a station: it is not lost and, beyond the bus, a rule routes it there.
    fn is_expected(&self, order: &Order<'_>, hop: &Hop, station: Station) -> bool {
        let Some(trace) = order.trace(hop.item) else { return false };
        let is_lost_behind_bus = trace.consumers.iter().any(|(_, deliveries)| deliveries.is_lost);
        if is_lost_behind_bus || self.frame.checks.publications.is_lost(trace) {
            return false;
        }
        station == Station::Bus || self.route.is_due(self.frame, trace)
    }

    /// Whether a later message takes a hop's copy out of `from` again, or into `to`. That message then has the arrow.
    fn is_superseded(&self, order: &Order<'_>, hop: &Hop, from: Station, to: Station) -> bool {
        let mut others = self.departures(order, from).chain(order.hops_to(self.route.node(to)));
        others.any(|other| other.item.is_like(hop.item) && other.sent_us >= hop.sent_us && other.message != hop.message)
    }
}

/// Replies.
impl Reader<'_> {
    /// The arrow of an acknowledgment, a rejection or a delete, if it is worth showing and both of its ends have a lane.
    fn reply_arrow(&self, order: &Order<'_>, hop: &Hop) -> Option<Arrow> {
        let (from, to) = match hop.leg {
            Leg::Delete if self.shows_delete(order, hop) => (Station::Consumer, Station::Queue),
            Leg::Delete | Leg::Forward => return None,
            _ if hop.from() == BUS => (Station::Bus, Station::Publisher),
            _ if self.shows_outbox() => (Station::Publisher, Station::Database),
            _ => return None,
        };
        let is_repeat = hop.leg != Leg::Delete && order.publications(hop.item, hop.sent_us) > 1;
        let hue = order.hue_of(hop.item, is_repeat);
        let mut arrow = self.hop_arrow(hop, self.route.lane(from)?, self.route.lane(to)?, hue);
        arrow.kind = ArrowKind::Reply;
        if hop.is_lost {
            arrow.label = self.word("reply-lost");
        } else if hop.leg == Leg::Rejection {
            arrow.label = self.word("entry-failed");
        } else if hop.leg == Leg::Delete && is_late_delete(order, hop) {
            arrow.label = self.word("late-delete");
            arrow.end = ArrowEnd::Discarded;
        } else if hop.leg == Leg::Delete {
            arrow.label = self.word("delete");
        }
        Some(arrow)
    }

    /// Whether a consumer's delete gets an arrow. It does for the followed order if the work is long enough to be drawn as a
    /// band, and for any order if it removes a message that was never handled.
    fn shows_delete(&self, order: &Order<'_>, delete: &Hop) -> bool {
        if self.shows_work() && self.frame.follows(order.number) {
            return true;
        }
        order.trace(delete.item).is_some_and(|trace| trace.at(delete.from()).is_lost)
    }
}

/// Whether the queue had already delivered a message again when its delete arrived.
fn is_late_delete(order: &Order<'_>, delete: &Hop) -> bool {
    let Some(arrived_us) = delete.end_us else { return false };
    let mut deliveries = order.hops_to(Some(delete.from()));
    deliveries.any(|hop| hop.item == delete.item && hop.receives > delete.receives && hop.sent_us < arrived_us)
}
