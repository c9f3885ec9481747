//! The requests, the period that explains the result, and the result.

use super::route::Station;
use super::{Order, Reader};
use crate::drawing::figure::Figure;
use crate::drawing::frame::ViewFrame;
use crate::drawing::lanes::chart::{Bracket, CONTEXT, Pin, PinKind};
use crate::node::Outcome;
use crate::sim::fault_counts::FaultKind;
use crate::systems::bus::checks::ledger::EventTrace;
use crate::systems::bus::core::config::{BUS, ORDERS};
use crate::systems::bus::core::event::Kind;
use crate::systems::bus::core::jobs::Job;
use crate::systems::bus::core::message::{Purchase, Request};
use crate::systems::bus::core::record::Handled;
use crate::systems::bus::journal::itinerary::{Hop, Place};
use crate::systems::bus::views::canvas::Tone;
use crate::systems::bus::views::followed::{is_readers, requests};
use crate::systems::bus::views::outcome::{self, status_word, verb};
use crate::systems::lanes;
use crate::words::render;

/// The most requests that get a pin.
const PINS_MAX: usize = 6;

impl Reader<'_> {
    /// The requests about the visible orders, and the reader's own.
    pub(super) fn pins(&self) -> Vec<Pin> {
        let visible = requests(self.frame.world).filter(|(own, _)| (self.span_us.0..=self.span_us.1).contains(&own.invoked.0));
        let pins = visible.filter_map(|(request, number)| {
            let order = self.orders.iter().find(|order| order.number == number);
            let is_cancel = matches!(request.request, Request::Purchase(Purchase::Cancel(_)));
            let hue = order.map(|order| if is_cancel { order.second_hue } else { order.hue });
            let hue = hue.or_else(|| is_readers(self.frame.ledger, request).then_some(CONTEXT))?;
            let text = self.numbered(if is_cancel { "cancel" } else { "order" }, number.into());
            let answer = request.returned.as_ref().map(|(_, _, outcome)| match outcome {
                Outcome::Ok(_) => "confirmed",
                Outcome::Fail => "refused",
                Outcome::Unknown => "timed-out",
            });
            let (answered_us, short) = (request.returned.as_ref().map(|(at_us, ..)| *at_us), number.to_string());
            Some(Pin {
                answered_us,
                event: request.invoked.1,
                short,
                answer: self.reason(answer),
                ..Pin::new(request.invoked.0, PinKind::Write, hue, text)
            })
        });
        let mut pins: Vec<Pin> = pins.take(PINS_MAX).collect();
        pins.reverse();
        pins
    }

    /// The first of these that is in view: a repeated message, the wait for publishing, or the time until the effect.
    pub(super) fn bracket(&self) -> Option<Bracket> {
        let order = self.followed()?;
        let bracket = |(from, from_us): (Station, u64), (to, to_us): (Station, u64), key: &str, name: &str| {
            let (from, to) = ((self.route.lane(from)?, from_us), (self.route.lane(to)?, to_us));
            (from_us >= self.span_us.0).then(|| lanes::bracket(self, key, &[("name", name)], from, to))
        };
        let repeat = |sender: Station, receiver: Station, is_same: fn(&Hop, &Hop) -> bool| {
            let hops = || order.hops_to(self.route.node(receiver)).filter(|hop| hop.sent_us >= self.span_us.0);
            let next = |first: &Hop| hops().find(|hop| is_same(first, hop) && hop.sent_us > first.sent_us);
            let (first, second) = hops().find_map(|first| Some((first, next(first)?)))?;
            let is_passed_over = |hop: &Hop| hop.message == first.message && matches!(hop.result, Some((_, Handled::NotTried)));
            let key = match receiver {
                Station::Bus => "published-again",
                Station::Queue if first.item.copy != second.item.copy => "sent-again",
                _ if self.orders.iter().flat_map(|order| &order.hops).any(is_passed_over) => "batch-returns",
                Station::Queue => "waits",
                _ => "returns",
            };
            // A queue hides a new message at once, and sends it when it is on disk.
            let is_new = order.stays_in(Some(first.from()), Place::Queue).any(|stay| stay.from_us == first.sent_us);
            let arrivals = order.hops_to(Some(first.from())).filter(|hop| is_new && hop.item.is_like(first.item));
            let from_us = arrivals.filter_map(|hop| hop.end_us).rfind(|at_us| *at_us <= first.sent_us).unwrap_or(first.sent_us);
            bracket((sender, from_us), (sender, second.sent_us), key, &self.name_of(order, first.item))
        };
        let publishing = || {
            let stay = order.stays_in(self.route.node(Station::Publisher), Place::Memory).next()?;
            let due_us = stay.from_us + self.frame.config(ORDERS).publish_delay_us;
            let is_erased = stay.is_erased && stay.to_us < Some(due_us);
            (is_erased || !self.frame.has_outbox())
                .then(|| bracket((Station::Publisher, stay.from_us), (Station::Publisher, due_us), "due", ""))?
        };
        let whole = || {
            let saved = order.stays_in(Some(ORDERS), Place::Row).next()?;
            let effect = order.stay_after(self.route.node(Station::Consumer)?, saved.item, saved.from_us)?;
            let name = self.name_of(order, saved.item);
            bracket((Station::Database, saved.from_us), (Station::Consumer, effect.from_us), "takes", &name)
        };
        let same_event = |a: &Hop, b: &Hop| a.item.id == b.item.id;
        (repeat(Station::Queue, Station::Consumer, |a, b| a.item == b.item))
            .or_else(|| repeat(Station::Publisher, Station::Bus, same_event))
            .or_else(|| repeat(Station::Bus, Station::Queue, same_event))
            .or_else(publishing)
            .or_else(whole)
    }

    pub(super) fn card(&self) -> Option<Figure> {
        let (frame, order) = (self.frame, self.followed().filter(|order| !order.traces.is_empty())?);
        let outcome = outcome::Outcome::new(frame, &order.traces, self.route.consumer?);
        let is_phantom = order.traces.iter().any(|trace| frame.checks.publications.is_phantom(trace));
        let card = match self.job() {
            Job::Track => self.status(order),
            Job::Handle if self.follows_poison() && frame.input.run.fired().of(FaultKind::Crash) > 0 => {
                let timeouts = frame.world.history().count("unknown");
                let title = self.word("timeouts");
                Figure { title, value: timeouts.to_string(), is_violated: timeouts > 0, ..self.progress(order) }
            }
            _ if self.follows_poison() && self.orders.len() > 1 => self.progress(order),
            _ => self.effects(order),
        };
        let is_lost = outcome::is_lost(frame, &order.traces);
        let is_erased =
            order.stays.iter().any(|(node, stay)| Some(*node) == self.route.node(Station::Consumer) && stay.is_erased);
        let finding = match card.finding.is_empty() {
            _ if is_lost => self.word("event-lost"),
            _ if is_phantom => self.word("phantom"),
            true if is_erased => self.word("effect-erased"),
            true => render::capital(outcome.verdict.clone()),
            false => card.finding,
        };
        let is_violated = outcome.tone == Tone::Violated || is_phantom || is_lost;
        Some(Figure { finding, is_violated: is_violated || card.is_violated, ..card })
    }

    /// The status that a tracking consumer shows, against the database's.
    fn status(&self, order: &Order<'_>) -> Figure {
        let status = |node| {
            let row = order.stays_in(node, Place::Row).find(|stay| stay.to_us.is_none())?;
            Some(status_word(self.frame, &order.trace(row.item)?.event))
        };
        let consumer = self.route.node(Station::Consumer);
        let (shown, saved) = (status(consumer), status(Some(ORDERS)));
        let is_repeated =
            |trace: &&EventTrace| trace.consumers.iter().any(|(node, own)| Some(*node) == consumer && own.effects > 1);
        let finding = match (&shown, &saved) {
            _ if shown == saved && order.traces.iter().any(is_repeated) => self.word("applied-again"),
            (Some(shown), Some(saved)) => self.say(if shown == saved { "agrees" } else { "differs" }, &[("status", saved)]),
            _ => String::new(),
        };
        Figure { title: self.word("status"), value: shown.unwrap_or_else(|| "–".to_owned()), finding, ..Figure::default() }
    }

    /// The number of lasting effects of an order's placing.
    fn count(&self, order: &Order<'_>) -> u64 {
        let effects = order.stays_in(self.route.node(Station::Consumer), Place::Effects).filter(|stay| stay.to_us.is_none());
        effects.filter(|stay| Some(stay.item.id) == order.traces.first().map(|trace| trace.event.id)).count() as u64
    }

    /// The visible orders that are done, and the fate of a poison message and the order behind it.
    fn progress(&self, poison: &Order<'_>) -> Figure {
        let (done, all) = (self.orders.iter().filter(|order| self.count(order) > 0).count(), self.orders.len());
        let is_dead = |order: &&Order<'_>| {
            let letters = |node| order.stays_in(node, Place::DeadLetters);
            letters(Some(BUS)).chain(letters(self.route.node(Station::Queue))).any(|stay| stay.to_us.is_none())
        };
        let is_stuck = |order: &&Order<'_>| {
            self.count(order) == 0 && order.hops.iter().any(|hop| matches!(hop.result, Some((_, Handled::NotTried))))
        };
        let about =
            |key, order: &Order<'_>| self.say(key, &[("n", &order.number.to_string()), ("poison", &poison.number.to_string())]);
        let finding = match (self.orders.iter().rfind(is_dead), self.orders.iter().find(is_stuck)) {
            (Some(dead), _) => about("is-dead", dead),
            (_, Some(stuck)) => about("is-stuck", stuck),
            _ if done == all => self.word("none-stuck"),
            _ => about("is-poison", poison),
        };
        Figure {
            title: self.word(&format!("{}.title", verb(self.job(), Kind::ORDER_PLACED))),
            value: self.say("n-of", &[("n", &done.to_string()), ("all", &all.to_string())]),
            finding,
            is_violated: self.orders.iter().any(|order| is_stuck(&order)),
            ..Figure::default()
        }
    }

    /// The money, parcels or other effects that an order has led to.
    fn effects(&self, order: &Order<'_>) -> Figure {
        let (trace, count) = (order.traces[0], self.count(order));
        let value = match verb(self.job(), trace.event.kind) {
            "charged" => self.frame.counted("dollars", count * u64::from(trace.event.basket.total)),
            verb => self.numbered(&format!("{verb}.count"), count),
        };
        let own = self.route.node(Station::Consumer).map(|node| trace.at(node)).unwrap_or_default();
        let effect = self.frame.repeated(verb(self.job(), trace.event.kind), own.effects);
        let finding = match own.skipped {
            _ if !self.route.is_due(self.frame, trace) => self.word("not-routed"),
            0 if own.is_lost => self.word("never-handled"),
            0 => String::new(),
            _ => self.say("deliveries", &[("n", &own.delivered.to_string()), ("effect", &effect)]),
        };
        Figure { title: self.frame.counted("order.title", order.number), value, finding, ..Figure::default() }
    }
}
