//! The lanes and their bands.

use super::route::Station;
use super::{Order, Reader};
use crate::core::config::{BUS, ORDERS, QueueType};
use crate::core::jobs::Job;
use crate::core::record::Handled;
use crate::journal::itinerary::{Place, Stay};
use crate::views::outcome::{is_charge, status_word, verb};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Band, BandState, Lane};

/// The most rows of a lane.
const ROWS_MAX: usize = 4;
/// The width below which a stage is small, pixels.
const SMALL_STAGE_WIDTH: f64 = 700.0;

impl Reader<'_> {
    pub(super) fn lane(&self, station: Station) -> Lane {
        let (frame, node) = (self.frame, self.route.node(station));
        let name = node.map(|node| frame.short_name(node)).unwrap_or_default();
        let is_fifo = node.is_some_and(|node| frame.config(node).queue_type != QueueType::Standard);
        // A crash of the order service is drawn on its memory, if that has a lane.
        let has_twin = station == Station::Database && !frame.has_outbox() && self.route.lane(Station::Publisher).is_some();
        // On a small stage, the consumer's name tells whose queue it is.
        let is_implied =
            frame.input.options.width < SMALL_STAGE_WIDTH && self.is_queue_called_queue() && self.route.consumer.is_some();
        let (name, remark) = match station {
            Station::Database if has_twin => (self.word("database"), self.word("on-disk")),
            Station::Database if self.shows_outbox() => (self.word("outbox"), name),
            // Outside the shop, the order service stands for whatever takes the users' requests.
            Station::Database if self.job() == Job::Handle => (self.word("web-server"), name),
            Station::Database => (self.word("database"), name),
            Station::Publisher if !frame.has_outbox() => (name, self.word("in-memory")),
            Station::Queue => (if is_implied { self.word("queue") } else { name }, if is_fifo { "FIFO" } else { "" }.to_owned()),
            Station::DeadLetters => (self.word("dead-letters"), String::new()),
            _ => (name, String::new()),
        };
        let mut lane = Lane { name, remark, node: node.filter(|_| !has_twin), ..Lane::default() };
        // The arrows of a poison message turn back at the consumer's top row.
        let is_on_top = |order: &&Order<'_>| station == Station::Consumer && self.follows_poison() && frame.follows(order.number);
        let orders = self.orders.iter().filter(|order| !is_on_top(order)).chain(self.orders.iter().filter(is_on_top));
        let mut bands: Vec<Band> = orders.flat_map(|order| self.bands(order, station)).collect();
        if frame.ledger.known.is_empty() && station == Station::Consumer {
            let text = self.word(if self.job() == Job::Track { "no-status" } else { "no-orders" });
            bands.push(Band::missing(0, text));
        }
        let hidden = self.stack(&mut lane, bands);
        if hidden > 0 {
            lane.remark = frame.counted("more", hidden);
        }
        lane
    }

    /// Whether the design gives the route's queue a name like `Billing queue`.
    fn is_queue_called_queue(&self) -> bool {
        let Some(queue) = self.route.node(Station::Queue) else { return false };
        self.frame.input.names.nodes.given(queue).is_some_and(|name| name.to_ascii_lowercase().ends_with("queue"))
    }

    /// Puts each visible band into the lowest free row, and returns the number of those that find none.
    fn stack(&self, lane: &mut Lane, mut bands: Vec<Band>) -> usize {
        let end_us = |band: &Band| band.to_us.unwrap_or(u64::MAX);
        bands.retain(|band| end_us(band) > self.span_us.0.max(band.from_us) && band.from_us <= self.span_us.1);
        let count = bands.len();
        for band in bands {
            let overlaps = |other: &&Band| other.from_us < end_us(&band) && band.from_us < end_us(other);
            let row = (0..ROWS_MAX).find(|row| lane.bands.iter().filter(overlaps).all(|other| other.row != *row));
            lane.bands.extend(row.map(|row| Band { row, ..band }));
        }
        count - lane.bands.len()
    }

    /// Whether the database's lane shows the outbox, which it does beside the relay, or else the orders.
    pub(super) fn shows_outbox(&self) -> bool {
        self.frame.has_outbox() && self.route.lane(Station::Publisher).is_some() && self.job() != Job::Track
    }

    pub(super) fn job(&self) -> Job {
        self.route.consumer.map_or(Job::Handle, |at| self.frame.design.consumers[at].job)
    }

    fn bands(&self, order: &Order<'_>, station: Station) -> Vec<Band> {
        let (node, queue) = (self.route.node(station), self.route.node(Station::Queue));
        let of = |node, place| order.stays_in(node, place).map(|stay| self.band(order, stay));
        match station {
            Station::Database if self.shows_outbox() => of(node, Place::Unsent).chain(of(node, Place::Sent)).collect(),
            Station::Database => of(node, Place::Row).chain(self.never_saved(order)).collect(),
            Station::Publisher => of(node, Place::Memory).collect(),
            Station::Bus => {
                let attempts = |stay: &Stay| {
                    let own = order.hops_to(queue).filter(|hop| hop.item == stay.item);
                    own.map(|hop| 1 + usize::from(hop.is_lost)).sum::<usize>()
                };
                order
                    .stays_in(node, Place::Pending)
                    .filter(|stay| attempts(stay) > 1)
                    .map(|stay| self.band(order, stay))
                    .collect()
            }
            Station::Queue => of(node, Place::Queue).collect(),
            Station::DeadLetters => of(Some(BUS), Place::DeadLetters).chain(of(queue, Place::DeadLetters)).collect(),
            Station::Consumer => {
                let effects = order.stays_in(node, Place::Effects).map(|stay| self.effect(order, stay));
                of(node, Place::Row).chain(effects).chain(self.work(order)).chain(self.absence(order)).collect()
            }
        }
    }

    fn band(&self, order: &Order<'_>, stay: &Stay) -> Band {
        let (name, trace) = (self.name_of(order, stay.item), order.trace(stay.item));
        let is_on_disk = matches!(stay.place, Place::Unsent | Place::Sent | Place::Row);
        let is_repeat = !is_on_disk && order.is_repeat(stay.item, stay.from_us);
        let named = |key| self.say(key, &[("name", &name)]);
        let has_status = self.job() == Job::Track || order.traces.iter().any(|own| own.event.version > 1);
        let (text, short, remark) = match (stay.place, trace) {
            (Place::Row, Some(trace)) if has_status => {
                let status = status_word(self.frame, &trace.event);
                (status.clone(), status, name.clone())
            }
            (Place::Row, _) => (named("saved"), name.clone(), String::new()),
            (Place::Unsent, _) => (named("unsent"), name.clone(), String::new()),
            (Place::Sent, _) => (named("sent"), self.frame.word("row.sent"), String::new()),
            (Place::Pending, _) => (name.clone(), name.clone(), self.word("awaits-retry")),
            _ if is_repeat => (named("again"), name.clone(), String::new()),
            (Place::Memory, _) => (named("event"), name.clone(), String::new()),
            _ => (name.clone(), name.clone(), self.remark(order, stay)),
        };
        let loss = match stay.place {
            Place::Memory if stay.is_erased && order.publications(stay.item, stay.to_us.unwrap_or(0)) == 0 => "event-erased",
            Place::Memory if stay.is_erased && trace.is_some_and(|trace| trace.saved.is_none()) => "erased",
            Place::Pending if stay.is_erased => "dropped",
            Place::Memory => "",
            _ if stay.is_erased => "disk-lost",
            _ => "",
        };
        let state = if matches!(stay.place, Place::Row | Place::Sent | Place::DeadLetters) {
            BandState::Stored
        } else {
            BandState::Pending
        };
        let band = Band::new(stay.from_us, order.hue_of(stay.item, is_repeat), text);
        Band { to_us: stay.to_us, event: stay.event, state, short, remark, loss: self.reason(Some(loss)), ..band }
    }

    /// The reason why a message is still in the queue, or is a dead letter.
    fn remark(&self, order: &Order<'_>, stay: &Stay) -> String {
        let mut receives = order.hops_to(self.route.node(Station::Consumer)).filter(|hop| hop.item == stay.item);
        match stay.place {
            Place::DeadLetters => receives.next_back().map(|hop| self.frame.counted("after-receives", hop.receives)),
            _ if order.trace(stay.item).is_some_and(|trace| trace.event.basket.poison) => Some(self.word("poison")),
            _ => receives.any(|hop| matches!(hop.result, Some((_, Handled::NotTried)))).then(|| self.word("behind")),
        }
        .unwrap_or_default()
    }

    fn never_saved(&self, order: &Order<'_>) -> Option<Band> {
        let trace = order.traces.iter().find(|trace| trace.event.id.source == ORDERS && trace.saved.is_none())?;
        let key = if self.frame.checks.publications.is_phantom(trace) { "never-saved" } else { "not-saved" };
        Some(self.missing(order, trace.since_us, None, self.say(key, &[("n", &order.name())])))
    }

    fn missing(&self, order: &Order<'_>, from_us: u64, to_us: Option<u64>, text: String) -> Band {
        Band { to_us, state: BandState::Missing, short: order.name(), ..Band::new(from_us, order.hue, text) }
    }

    fn effect(&self, order: &Order<'_>, stay: &Stay) -> Band {
        let effects = || order.stays_in(self.route.node(Station::Consumer), Place::Effects);
        let is_repeat = effects().any(|other| other.item.id == stay.item.id && other.from_us < stay.from_us);
        let Some(event) = order.trace(stay.item).map(|trace| trace.event) else { return self.band(order, stay) };
        let (verb, name) = (verb(self.job(), event.kind), self.name_of(order, stay.item));
        let is_sum = is_charge(self.job(), event.kind) && self.frame.follows(order.number);
        let name = if is_sum { self.frame.counted("dollars", event.basket.total) } else { name };
        let text = self.say(if is_repeat { "again" } else { verb }, &[("name", &name)]);
        let hue = order.hue_of(stay.item, is_repeat || order.is_repeat(stay.item, stay.from_us));
        Band { text, short: name, hue, remark: String::new(), state: BandState::Stored, ..self.band(order, stay) }
    }

    /// The consumer's work on each delivered copy.
    fn work(&self, order: &Order<'_>) -> Vec<Band> {
        let hops = order.hops_to(self.route.node(Station::Consumer)).filter(|hop| self.shows_work() && !hop.is_lost);
        let bands = hops.filter_map(|hop| {
            let (name, end) = (self.name_of(order, hop.item), self.work_end(order, hop));
            let band = Band::new(hop.end_us?, self.hue_of_receive(order, hop), self.say("working", &[("name", &name)]));
            let loss = self.reason(end.and_then(|(_, reason)| reason));
            Some(Band {
                to_us: end.map(|(at_us, _)| at_us),
                state: BandState::Pending,
                event: hop.ended_by,
                short: name,
                loss,
                ..band
            })
        });
        bands.collect()
    }

    /// The period in which the consumer lacks the order's effect. Once that has come, the band stays only after a failure.
    fn absence(&self, order: &Order<'_>) -> Option<Band> {
        let consumer = self.route.node(Station::Consumer)?;
        let trace = order.traces.iter().find(|trace| self.route.is_due(self.frame, trace) && !trace.at(consumer).is_taken)?;
        let to_us = order.stays.iter().find(|(node, _)| *node == consumer).map(|(_, stay)| stay.from_us);
        if self.job() == Job::Track {
            return Some(Band { to_us, ..Band::missing(0, self.word("no-status")) });
        }
        let own = trace.at(consumer);
        let is_passed_over = order.hops.iter().any(|hop| matches!(hop.result, Some((_, Handled::NotTried))));
        let (key, times) = match own.failed {
            0 if own.handled > 0 || (self.shows_work() && own.delivered > 0 && !own.is_lost) => return None,
            0 if is_passed_over => ("not-tried".to_owned(), 0),
            0 => (format!("{}.not", verb(self.job(), trace.event.kind)), 0),
            failures => ("failed".to_owned(), failures),
        };
        let text = self.say(&key, &[("name", &order.name()), ("times", &self.frame.times(times))]);
        // The band begins when the consumer has had its turn, and stays clear of its work and of the previous order's arrow.
        let mut ends = order.hops_to(Some(consumer)).filter_map(|hop| self.work_end(order, hop)).map(|(at_us, _)| at_us);
        let from_us = if self.shows_work() { ends.rfind(|at_us| to_us.is_none_or(|to_us| *at_us <= to_us)) } else { ends.next() };
        let mut context = self.orders.iter().filter(|own| own.number < order.number && own.is_context);
        let cleared_us =
            context.find_map(|own| own.stays_in(Some(consumer), Place::Effects).next()).map_or(0, |stay| stay.from_us);
        Some(self.missing(order, from_us.unwrap_or(trace.since_us.max(cleared_us)), to_us, text))
    }
}
