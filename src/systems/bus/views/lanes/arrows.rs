//! The arrows between the lanes. One that passes stations without a lane stands for several messages.

use super::route::Station;
use super::{Order, Reader};
use crate::base::EventId;
use crate::drawing::frame::ViewFrame;
use crate::drawing::lanes::chart::{Arrow, ArrowEnd, ArrowKind, CONTEXT};
use crate::drawing::scene::Role;
use crate::systems::bus::core::config::{BUS, ORDERS};
use crate::systems::bus::core::record::Handled;
use crate::systems::bus::journal::itinerary::{Hop, Leg, Place};

impl Reader<'_> {
    pub(super) fn arrows(&self, order: &Order<'_>) -> Vec<Arrow> {
        let shown: Vec<(Station, usize)> = Station::WAY.iter().filter_map(|own| Some((*own, self.route.lane(*own)?))).collect();
        let mut arrows = self.implied(order);
        arrows.extend(order.hops.iter().filter_map(|hop| self.reply(order, hop)));
        for ends in shown.windows(2) {
            arrows.extend(self.under_way(order, ends[0], ends[1]));
            let arrivals = order.hops_to(self.route.node(ends[1].0));
            arrows.extend(arrivals.filter_map(|hop| self.arrival(order, hop, ends[0], ends[1])));
        }
        arrows.retain(|arrow| arrow.to.1 >= self.span_us.0 && arrow.from.1 <= self.span_us.1);
        // Of a row of failures, only the last has a label.
        let fails = self.word("fails");
        let last = arrows.iter().rposition(|arrow| arrow.label == fails && arrow.to.1 <= self.now_us);
        for (at, arrow) in arrows.iter_mut().enumerate() {
            if order.hue == CONTEXT || (arrow.label == fails && Some(at) != last) {
                arrow.label.clear();
            }
        }
        arrows
    }

    /// A hop as an arrow between two lanes. In flight it points at the time at which it is due.
    fn plain(&self, hop: &Hop, from: usize, to: usize, hue: Role) -> Arrow {
        let kernel = self.frame.world.kernel();
        let due_us = || kernel.find(hop.message).and_then(|slot| kernel.flight(slot)).map_or(0, |flight| flight.due_us);
        let end_us = hop.end_us.unwrap_or_else(|| due_us().clamp(self.now_us + 1, self.span_us.1.max(self.now_us + 1)));
        let end = if hop.is_lost { ArrowEnd::Lost } else { ArrowEnd::Arrives };
        Arrow { end, message: Some(hop.message), ..Arrow::new((from, hop.sent_us), (to, end_us), hue) }
    }

    /// The hops in which events leave a station.
    fn departures<'b>(&self, order: &'b Order<'_>, station: Station) -> impl DoubleEndedIterator<Item = &'b Hop> {
        let node = self.route.node(station);
        order.hops.iter().filter(move |hop| hop.leg == Leg::Forward && Some(hop.from()) == node)
    }

    /// The arrow that a hop into a lane completes.
    fn arrival(&self, order: &Order<'_>, hop: &Hop, from: (Station, usize), to: (Station, usize)) -> Option<Arrow> {
        let is_cause = |own: &&Hop| own.item.is_like(hop.item) && !own.is_lost && own.end_us.is_some_and(|us| us <= hop.sent_us);
        let is_direct = Some(hop.from()) == self.route.node(from.0);
        let first = if is_direct { hop } else { self.departures(order, from.0).rfind(is_cause)? };
        let is_repeat = order.is_repeat(hop.item, hop.sent_us);
        let mut arrow = self.plain(hop, from.1, to.1, order.hue_of(hop.item, is_repeat));
        arrow.from.1 = first.sent_us;
        if to.0 == Station::Consumer {
            return Some(self.receive(order, hop, arrow));
        }
        // The arrow goes on until the receiver has saved the copy.
        let saved = hop.end_us.filter(|_| !hop.is_lost).and_then(|end_us| order.stay_after(hop.to(), hop.item, end_us));
        let is_own = |at_us: &u64| order.hops_to(Some(hop.to())).all(|next| !(hop.sent_us + 1..*at_us).contains(&next.sent_us));
        arrow.to.1 = saved.map(|stay| stay.from_us).filter(is_own).unwrap_or(arrow.to.1);
        arrow.label = match to.0 {
            _ if hop.is_lost => self.frame.word("lost"),
            Station::Publisher if is_repeat => self.word("still-unsent"),
            Station::Queue if self.is_replayed(order, hop) => self.word("replay"),
            _ => String::new(),
        };
        Some(arrow)
    }

    fn is_replayed(&self, order: &Order<'_>, hop: &Hop) -> bool {
        order.is_repeat(hop.item, hop.sent_us) && order.trace(hop.item).is_some_and(|own| own.published == 1 && own.replayed > 0)
    }

    /// A receive has the second hue if its copy or its effect is a repeat.
    pub(super) fn hue_of_receive(&self, order: &Order<'_>, hop: &Hop) -> Role {
        let mut earlier = order.hops_to(Some(hop.to())).filter(|own| own.item.id == hop.item.id && own.sent_us < hop.sent_us);
        order.hue_of(hop.item, order.is_repeat(hop.item, hop.sent_us) || earlier.any(Hop::has_effect))
    }

    /// Continues the arrow to a consumer up to the end of its work, unless that has a band.
    fn receive(&self, order: &Order<'_>, hop: &Hop, mut arrow: Arrow) -> Arrow {
        let is_overtaken = |older: &Hop| {
            let version = |own: &Hop| order.trace(own.item).map(|trace| trace.event.version);
            let is_done = |own: &Hop| own.item.id == older.item.id && own.has_effect() && own.sent_us <= hop.sent_us;
            version(older) < version(hop) && !order.hops.iter().any(is_done)
        };
        let overtaken = order.hops.iter().find(|older| hop.has_effect() && is_overtaken(older));
        arrow.hue = self.hue_of_receive(order, hop);
        arrow.label = match overtaken {
            _ if hop.is_lost => return Arrow { label: self.frame.word("lost"), ..arrow },
            Some(older) => self.say("overtakes", &[("name", &self.name_of(order, older.item))]),
            None if hop.receives > 1 && self.frame.follows(order.number) => self.word("retry"),
            None => String::new(),
        };
        match self.work_end(order, hop) {
            _ if self.shows_work() => {}
            None => arrow.to.1 = (arrow.to.1 + self.work_us()).max(self.now_us + 1),
            Some((at_us, None)) => arrow.to.1 = at_us,
            Some((at_us, Some(key))) => {
                arrow.to.1 = at_us;
                arrow.end = ArrowEnd::Discarded;
                arrow.label = self.reason(Some(key));
                arrow.short = self.short_word(key);
            }
        }
        arrow
    }

    /// The copies that are at stations without a lane. Their arrows point at the time at which they are expected.
    fn under_way(&self, order: &Order<'_>, from: (Station, usize), to: (Station, usize)) -> Vec<Arrow> {
        let (receiver, skipped) = (self.route.node(to.0), &Station::WAY[from.0 as usize + 1..to.0 as usize]);
        let is_open = |hop: &&Hop| {
            let is_later = |own: &Hop| own.item.is_like(hop.item) && own.sent_us >= hop.sent_us && own.message != hop.message;
            let is_expected = order.trace(hop.item).is_some_and(|trace| {
                let is_lost = self.frame.checks.publications.is_lost(trace) || trace.consumers.iter().any(|(_, own)| own.is_lost);
                !is_lost && (to.0 == Station::Bus || self.route.is_due(self.frame, trace))
            });
            let is_passed = self.departures(order, from.0).chain(order.hops_to(receiver)).any(is_later);
            Some(hop.to()) != receiver && (hop.is_lost || (is_expected && !is_passed))
        };
        let arrows = self.departures(order, from.0).filter(is_open).filter_map(|hop| {
            let mut arrow = self.plain(hop, from.1, to.1, order.hue_of(hop.item, order.is_repeat(hop.item, hop.sent_us)));
            if hop.is_lost {
                return Some(Arrow { label: self.frame.word("lost"), ..arrow });
            }
            let flight_us = arrow.to.1 - hop.sent_us;
            let delay_us = if skipped.contains(&Station::Publisher) { self.frame.config(ORDERS).publish_delay_us } else { 0 };
            let work_us = if to.0 == Station::Consumer && !self.shows_work() { self.work_us() } else { 0 };
            let usual_us = arrow.to.1 + skipped.len() as u64 * flight_us + delay_us + work_us;
            // A copy that a queue drops as a duplicate, or that another consumer takes, never arrives.
            let is_over = self.now_us > usual_us && order.trace(hop.item).is_some_and(|trace| !trace.is_on_its_way());
            arrow.to.1 = usual_us.max(self.now_us + flight_us + work_us + self.now_us.saturating_sub(usual_us));
            (!is_over).then_some(arrow)
        });
        arrows.collect()
    }

    /// An acknowledgment between two lanes, or a delete that matters: after long work, or of a message that is not handled.
    fn reply(&self, order: &Order<'_>, hop: &Hop) -> Option<Arrow> {
        let is_lost = || order.trace(hop.item).is_some_and(|trace| trace.at(hop.from()).is_lost);
        let (from, to) = match hop.leg {
            Leg::Forward => return None,
            Leg::Delete if (self.shows_work() && self.frame.follows(order.number)) || is_lost() => {
                (Station::Consumer, Station::Queue)
            }
            Leg::Delete => return None,
            _ if hop.from() == BUS => (Station::Bus, Station::Publisher),
            _ if self.shows_outbox() => (Station::Publisher, Station::Database),
            _ => return None,
        };
        let is_repeat = hop.leg != Leg::Delete && order.publications(hop.item, hop.sent_us) > 1;
        let mut arrow = self.plain(hop, self.route.lane(from)?, self.route.lane(to)?, order.hue_of(hop.item, is_repeat));
        let is_newer = |own: &Hop| own.item == hop.item && own.receives > hop.receives && Some(own.sent_us) < hop.end_us;
        let key = match hop.leg {
            _ if hop.is_lost => "reply-lost",
            Leg::Rejection => "entry-failed",
            Leg::Delete if order.hops_to(Some(hop.from())).any(is_newer) => {
                arrow.end = ArrowEnd::Discarded;
                "late-delete"
            }
            Leg::Delete => "delete",
            _ => "",
        };
        Some(Arrow { kind: ArrowKind::Reply, label: self.reason(Some(key)), ..arrow })
    }

    /// The steps without a message: into the service's memory, to the dead letters and back, and back to the queue after a failure.
    fn implied(&self, order: &Order<'_>) -> Vec<Arrow> {
        let mut arrows = Vec::new();
        let mut add = |from: (Station, u64), to: (Station, u64), kind, key, event| {
            let lanes = self.route.lane(from.0).zip(self.route.lane(to.0));
            let arrow = lanes.map(|lanes| Arrow::new((lanes.0, from.1), (lanes.1, to.1), order.hue));
            arrows.extend(arrow.map(|arrow| Arrow { kind, event, label: self.reason(Some(key)), ..arrow }));
        };
        for (node, stay) in &order.stays {
            let (from_us, owner) = (stay.from_us, if *node == BUS { Station::Bus } else { Station::Queue });
            if stay.place == Place::DeadLetters {
                add((owner, from_us), (Station::DeadLetters, from_us), ArrowKind::Implied, "", stay.event);
                let Some(to_us) = stay.to_us.filter(|_| !stay.is_erased) else { continue };
                let event = order.stay_after(*node, stay.item, to_us).map_or(EventId::NONE, |next| next.event);
                add((Station::DeadLetters, to_us), (owner, to_us), ArrowKind::Implied, "redrive", event);
            } else if stay.place == Place::Memory {
                if order.stays_in(Some(*node), Place::Row).any(|row| row.from_us == from_us) {
                    add((Station::Database, from_us), (Station::Publisher, from_us), ArrowKind::Copy, "", stay.event);
                }
                let due_us = from_us + self.frame.config(ORDERS).publish_delay_us;
                let is_lost = order.trace(stay.item).is_some_and(|trace| self.frame.checks.publications.is_lost(trace));
                if is_lost && stay.is_erased && order.publications(stay.item, u64::MAX) == 0 && due_us <= self.now_us {
                    let to_us = due_us + (self.span_us.1 - self.span_us.0) / 25;
                    add(
                        (Station::Publisher, due_us),
                        (Station::Bus, to_us),
                        ArrowKind::Implied,
                        "never-published",
                        EventId::NONE,
                    );
                }
            }
        }
        let receives: Vec<&Hop> = order.hops_to(self.route.node(Station::Consumer)).collect();
        let is_poison = order.traces.iter().any(|trace| trace.event.basket.poison);
        for pair in receives.windows(2).filter(|pair| is_poison && pair[0].item == pair[1].item) {
            let Some((at_us, Handled::Failed)) = pair[0].result.filter(|(at_us, _)| *at_us < pair[1].sent_us) else { continue };
            add((Station::Consumer, at_us), (Station::Queue, pair[1].sent_us), ArrowKind::Implied, "", EventId::NONE);
        }
        arrows
    }
}
