//! A customer sends each request once, and reports the outcome or that it is unknown.

use super::config::{Config, ORDERS};
use super::message::{Message, Purchase, Request, Timer};
use super::node::{Node, wake_at};
use super::notes::{self, note};
use netsplit_base::{LocalTime, OpId, encode_fields};
use netsplit_node::{Effects, Input, Outcome};
use std::collections::VecDeque;

#[derive(Clone, Debug)]
pub(crate) struct Client {
    config: Config,
    index: u16,
    clients: u16,
    /// The requests without an outcome, oldest first.
    open: VecDeque<Open>,
}

encode_fields!(Client { open; skip config, index, clients });

#[derive(Clone, Copy, Debug)]
struct Open {
    op: OpId,
    number: u32,
    order: u32,
    deadline_us: u64,
}

encode_fields!(Open { op, number, order, deadline_us });

/// The number of a client's `n`-th request. The clients take turns, so no crash can make two requests share a number.
pub(crate) fn request_number(first_order: u32, index: u16, clients: u16, n: u32) -> u32 {
    first_order.saturating_add(n.saturating_mul(clients.into())).saturating_add(index.into())
}

impl Client {
    pub(super) fn new(config: Config, index: u16, clients: u16) -> Client {
        Client { config, index, clients, open: VecDeque::new() }
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Request { op, request: Request::Purchase(purchase) } => self.ask(now, op, purchase, out),
            Input::Message { message: Message::Confirm(number, is_saved), .. } => {
                let at = self.open.iter().position(|open| open.number == number);
                let Some(Open { op, order, .. }) = at.and_then(|at| self.open.remove(at)) else { return };
                let refusal = if self.config.takes_cancellations { &notes::REFUSED } else { &notes::REFUSED_IN_SAGA };
                out.note(note(if is_saved { &notes::CONFIRMED } else { refusal }, [order]));
                out.reply(op, if is_saved { Outcome::Ok(order) } else { Outcome::Fail });
            }
            Input::Timer(_) => {
                while let Some(open) = self.open.pop_front_if(|open| open.deadline_us <= now.monotonic_us) {
                    out.note(note(&notes::GIVES_UP, [open.order]));
                    out.reply(open.op, Outcome::Unknown);
                }
            }
            _ => return,
        }
        wake_at(Timer::Confirmation, self.open.front().map(|open| open.deadline_us), now, out);
    }

    fn ask(&mut self, now: LocalTime, op: OpId, purchase: Purchase, out: &mut Effects<Node>) {
        let number = request_number(self.config.first_order, self.index, self.clients, op.n);
        let (order, said) = match purchase {
            Purchase::Place(_, basket) => (number, note(&notes::PLACES, [number, basket.total])),
            Purchase::Cancel(order) => (order, note(&notes::CANCELS, [order])),
        };
        out.note(said);
        out.send(ORDERS, Message::Order(number, purchase));
        self.open.push_back(Open { op, number, order, deadline_us: now.monotonic_us + self.config.client_timeout_us });
    }
}
