//! The requests that place or cancel an order, as pins on the database's lane.

use super::Reader;
use crate::core::message::{Purchase, Request};
use crate::views::followed::{is_readers, requests};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{CONTEXT, Pin, PinKind};
use netsplit_node::Outcome;
use netsplit_sim::history::Operation;

/// The most requests that get a pin.
const PINS_MAX: usize = 6;

impl Reader<'_> {
    /// The pins of the latest requests in view, oldest first.
    pub(super) fn pins(&self) -> Vec<Pin> {
        let visible_us = self.span_us.0..=self.span_us.1;
        let mut pins = Vec::new();
        for (request, order_number) in requests(self.frame.world) {
            if visible_us.contains(&request.invoked.0) {
                pins.extend(self.pin(request, order_number));
            }
            if pins.len() == PINS_MAX {
                break;
            }
        }
        pins.reverse();
        pins
    }

    /// The pin that marks a request and its reply on the database's lane, in the hue of its order. `None` if that order is not
    /// shown, unless the user sent the request.
    fn pin(&self, request: &Operation<Request, u32>, order_number: u32) -> Option<Pin> {
        let is_cancel = matches!(request.request, Request::Purchase(Purchase::Cancel(_)));
        let hue = match self.orders.iter().find(|order| order.number == order_number) {
            Some(order) if is_cancel => order.second_hue,
            Some(order) => order.hue,
            None if is_readers(self.frame.ledger, request) => CONTEXT,
            None => return None,
        };
        let text = self.numbered(if is_cancel { "cancel" } else { "order" }, order_number.into());
        let (invoked_us, event) = request.invoked;
        let short = order_number.to_string();
        let mut pin = Pin { event, short, answered_us: None, ..Pin::new(invoked_us, PinKind::Write, hue, text) };
        if let Some((returned_us, _, outcome)) = &request.returned {
            pin.answered_us = Some(*returned_us);
            pin.answer = self.word(match outcome {
                Outcome::Ok(_) => "confirmed",
                Outcome::Fail => "refused",
                Outcome::Unknown => "timed-out",
            });
        }
        Some(pin)
    }
}
