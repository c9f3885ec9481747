//! The card beside the lanes: the result of the followed order at the route's consumer.

use super::route::Station;
use super::{Order, Reader};
use crate::core::config::{BUS, ORDERS};
use crate::core::event::{BusinessEvent, Kind};
use crate::core::jobs::Job;
use crate::core::record::Handled;
use crate::journal::itinerary::Place;
use crate::views::outcome::{self, Outcome, is_charge, status_word, verb};
use netsplit_base::NodeId;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_words::render;

impl Reader<'_> {
    /// The card beside the lanes, with the followed order's result at the route's consumer; `None` without an event or a
    /// consumer. An event that is lost (saved, never published) or a phantom (published, never saved) overrides every other
    /// finding.
    pub(super) fn card(&self) -> Option<Figure> {
        let frame = self.frame;
        let order = self.followed()?;
        if order.traces.is_empty() {
            return None;
        }
        let outcome = Outcome::new(frame, &order.traces, self.route.consumer?);
        let is_lost = outcome::is_lost(frame, &order.traces);
        let is_phantom = order.traces.iter().any(|trace| frame.checks.publications.is_phantom(trace));

        let mut card = self.card_for_job(order);
        card.is_violated |= outcome.is_violated || is_phantom || is_lost;
        if is_lost {
            card.finding = self.word("event-lost");
        } else if is_phantom {
            card.finding = self.word("phantom");
        } else if card.finding.is_empty() {
            card.finding =
                if self.is_effect_erased(order) { self.word("effect-erased") } else { render::capital(outcome.verdict) };
        }
        Some(card)
    }

    /// Chooses what the card measures. For a poison message, that is its harm to other orders and requests.
    fn card_for_job(&self, order: &Order<'_>) -> Figure {
        if self.job() == Job::Track {
            return self.status_card(order);
        }
        if self.follows_poison() {
            if self.job() == Job::Handle && self.frame.input.run.fired().of(FaultKind::Crash) > 0 {
                return self.timeouts_card(order);
            }
            if self.orders.len() > 1 {
                return self.progress_card(order);
            }
        }
        self.effects_card(order)
    }

    /// The card with an order's status at a tracking consumer, placed or canceled. Its finding says whether the database agrees,
    /// or that an event was applied repeatedly.
    fn status_card(&self, order: &Order<'_>) -> Figure {
        let shown = current_row(order, self.route.node(Station::Consumer));
        let saved = current_row(order, Some(ORDERS));
        let agrees = shown.map(is_cancellation) == saved.map(is_cancellation);
        let finding = if agrees && self.is_applied_repeatedly(order) {
            self.word("applied-again")
        } else if let (Some(_), Some(saved)) = (shown, saved) {
            let key = if agrees { "agrees" } else { "differs" };
            self.say(key, &[("status", &status_word(self.frame, saved))])
        } else {
            String::new()
        };
        let value = match shown {
            Some(event) => status_word(self.frame, event),
            None => "–".to_owned(),
        };
        Figure { title: self.word("status"), value, finding, ..Figure::default() }
    }

    /// The number of requests that have timed out, with the fate of a poison message.
    fn timeouts_card(&self, poison: &Order<'_>) -> Figure {
        // The history records a request that timed out with the outcome `unknown`.
        let timeouts = self.frame.world.history().count("unknown");
        Figure {
            title: self.word("timeouts"),
            value: timeouts.to_string(),
            is_violated: timeouts > 0,
            ..self.progress_card(poison)
        }
    }

    /// The card that shows how far a poison message holds up other orders: how many of the shown ones are done. Its finding names
    /// a dead letter, or else an order that is stuck behind the poison, if there is one.
    fn progress_card(&self, poison: &Order<'_>) -> Figure {
        let all = self.orders.len();
        let done = self.orders.iter().filter(|order| self.lasting_effects(order) > 0).count();
        let dead_letter = self.orders.iter().rfind(|order| self.is_dead_letter(order));
        let stuck = self.orders.iter().find(|order| self.is_stuck(order));
        let (key, subject) = match (dead_letter, stuck) {
            (Some(order), _) => ("is-dead", order),
            (None, Some(order)) => ("is-stuck", order),
            (None, None) if done == all => ("none-stuck", poison),
            (None, None) => ("is-poison", poison),
        };
        Figure {
            title: self.word(&format!("{}.title", verb(self.job(), Kind::ORDER_PLACED))),
            value: self.say("n-of", &[("n", &done.to_string()), ("all", &all.to_string())]),
            finding: self.say(key, &[("n", &subject.number.to_string()), ("poison", &poison.number.to_string())]),
            is_violated: stuck.is_some(),
            ..Figure::default()
        }
    }

    /// The card with the money, parcels or other effects of placing an order. Its finding says if the event is not routed to the
    /// consumer, was skipped as a duplicate, or was lost. The order must have an event.
    fn effects_card(&self, order: &Order<'_>) -> Figure {
        let placed = order.traces[0];
        let count = self.lasting_effects(order);
        let verb = verb(self.job(), placed.event.kind);
        let value = if is_charge(self.job(), placed.event.kind) {
            self.frame.counted("dollars", count * u64::from(placed.event.basket.total))
        } else {
            self.numbered(&format!("{verb}.count"), count)
        };

        let deliveries = self.route.node(Station::Consumer).map(|node| placed.at(node)).unwrap_or_default();
        let finding = if !self.route.is_due(self.frame, placed) {
            self.word("not-routed")
        } else if deliveries.skipped > 0 {
            let effect = self.frame.repeated(verb, deliveries.effects);
            self.say("deliveries", &[("n", &deliveries.delivered.to_string()), ("effect", &effect)])
        } else if deliveries.is_lost {
            self.word("never-handled")
        } else {
            String::new()
        };
        Figure { title: self.frame.counted("order.title", order.number), value, finding, ..Figure::default() }
    }
}

/// The facts about an order at the route's queue and consumer.
impl Reader<'_> {
    /// The number of effects that the consumer still has of the event that placed an order.
    fn lasting_effects(&self, order: &Order<'_>) -> u64 {
        let Some(placed) = order.traces.first() else { return 0 };
        let effects = order.stays_in(self.route.node(Station::Consumer), Place::Effects);
        effects.filter(|stay| stay.to_us.is_none() && stay.item.id == placed.event.id).count() as u64
    }

    /// Whether the consumer has lost something that it had saved for an order.
    fn is_effect_erased(&self, order: &Order<'_>) -> bool {
        let consumer = self.route.node(Station::Consumer);
        order.stays.iter().any(|(node, stay)| Some(*node) == consumer && stay.is_erased)
    }

    /// Whether one of an order's events has taken effect more than once at the consumer.
    fn is_applied_repeatedly(&self, order: &Order<'_>) -> bool {
        let Some(consumer) = self.route.node(Station::Consumer) else { return false };
        order.traces.iter().any(|trace| trace.at(consumer).effects > 1)
    }

    /// Whether an order is among the dead letters of the bus or the queue at the cursor.
    fn is_dead_letter(&self, order: &Order<'_>) -> bool {
        let at_bus = order.stays_in(Some(BUS), Place::DeadLetters);
        let at_queue = order.stays_in(self.route.node(Station::Queue), Place::DeadLetters);
        at_bus.chain(at_queue).any(|stay| stay.to_us.is_none())
    }

    /// Whether an order has no effect yet, and the consumer has left it untried behind a message that failed.
    fn is_stuck(&self, order: &Order<'_>) -> bool {
        self.lasting_effects(order) == 0 && order.hops.iter().any(|hop| matches!(hop.result, Some((_, Handled::NotTried))))
    }
}

/// The event that an order's row at a node reflects at the cursor.
fn current_row<'a>(order: &'a Order<'_>, node: Option<NodeId>) -> Option<&'a BusinessEvent> {
    let row = order.stays_in(node, Place::Row).find(|stay| stay.to_us.is_none())?;
    Some(&order.trace(row.item)?.event)
}

fn is_cancellation(event: &BusinessEvent) -> bool {
    event.kind == Kind::ORDER_CANCELED
}
