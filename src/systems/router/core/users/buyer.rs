//! Payments, which are tried in another region if need be, and changes that an operator asks for.

use super::resolver::Reach;
use super::{Role, Users};
use crate::core::config::{Config, Regions};
use crate::core::decisions;
use crate::core::message::{Key, Message, Order, Payment, PaymentResult, Request, Response};
use crate::core::notes;
use crate::core::places::round_trip_us;
use netsplit_base::encode::list;
use netsplit_base::{NodeId, Note, OpId, encode_fields};
use netsplit_node::{Effects, Outcome};

/// Handles the requests of individual users.
#[derive(Clone, Debug, Default)]
pub(super) struct Buyer {
    purchases: Vec<Purchase>,
    /// Changes that are not confirmed, and since when.
    changes: Vec<(OpId, u64)>,
    paid: u32,
}

encode_fields!(Buyer { purchases, changes => list(changes.iter().map(|(op, since_us)| (op.n, since_us))); skip paid });

/// A payment that is not over.
#[derive(Clone, Copy, Debug)]
struct Purchase {
    op: OpId,
    account: u32,
    amount: u64,
    /// The region that is to answer; `None` while there is no address.
    region: Option<u8>,
    since_us: u64,
    tried: Regions,
    /// It may have been charged in one of these.
    unsure: bool,
}

encode_fields!(Purchase { op => op.n, account, amount, region, since_us, tried, unsure });

impl Buyer {
    pub(super) fn paid(&self) -> u32 {
        self.paid
    }

    pub(super) fn changed(&mut self, n: u32, out: &mut Effects<Role>) {
        let done = self.changes.iter().position(|(op, _)| op.n == n);
        if let Some((op, _)) = done.map(|at| self.changes.remove(at)) {
            out.reply(op, Outcome::Ok(Response(0)));
        }
    }
}

impl Users {
    pub(super) fn request(&mut self, now_us: u64, op: OpId, request: Request, out: &mut Effects<Role>) {
        match request {
            Request::Pay { account, amount } => {
                let tried = Regions::default();
                self.buyer.purchases.push(Purchase { op, account, amount, region: None, since_us: now_us, tried, unsure: false });
                self.pay(now_us, self.buyer.purchases.len() - 1, out);
            }
            Request::Order { region, order, .. } => {
                let to = match order {
                    Order::Weigh(..) | Order::Drain(..) => Config::DNS,
                    Order::Fail(_) | Order::Slow(_) => self.config.region(region),
                };
                self.buyer.changes.push((op, now_us));
                out.send(to, Message::Change { n: op.n, order });
            }
        }
    }

    /// Sends a payment to the region that its resolver knows. If that was tried, takes another one of the same answer, or asks DNS
    /// for one: users go only where a record allows it.
    fn pay(&mut self, now_us: u64, at: usize, out: &mut Effects<Role>) {
        let Some(&purchase) = self.buyer.purchases.get(at) else { return };
        let Purchase { op, tried, .. } = purchase;
        if tried.len() >= self.config.attempts {
            return self.end_payment(at, out);
        }
        let resolver = self.resolver_of(op);
        let known = if self.config.old.retries_in_any_region {
            self.config.all_regions()
        } else {
            self.resolvers[resolver].usable(now_us).unwrap_or_default()
        };
        match (self.reach(now_us, resolver, out), self.fastest(known.without(tried))) {
            (Reach::Region(region), _) if !tried.has(region) => return self.send_payment(now_us, at, region, out),
            (Reach::Region(_), Some(region)) => return self.send_payment(now_us, at, region, out),
            (Reach::Region(_), None) if tried != self.config.all_regions() => {
                out.send(Config::DNS, Message::QueryOther { n: op.n, tried });
            }
            (Reach::Region(_) | Reach::Nowhere, _) => return self.end_payment(at, out),
            (Reach::Asks, _) => {}
        }
        self.buyer.purchases[at] = Purchase { region: None, since_us: now_us, ..purchase };
    }

    /// DNS has said where else a payment may be tried.
    pub(super) fn hear_of_other(&mut self, now_us: u64, n: u32, regions: Regions, out: &mut Effects<Role>) {
        let waits = |purchase: &Purchase| purchase.op.n == n && purchase.region.is_none();
        let Some(at) = self.buyer.purchases.iter().position(waits) else { return };
        match self.fastest(regions.without(self.buyer.purchases[at].tried)) {
            Some(region) => self.send_payment(now_us, at, region, out),
            None if regions.is_empty() => self.end_payment(at, out),
            // A late copy of the answer for an earlier attempt.
            None => {}
        }
    }

    fn send_payment(&mut self, now_us: u64, at: usize, region: u8, out: &mut Effects<Role>) {
        let purchase = self.buyer.purchases[at];
        let tried = purchase.tried.set(region, true);
        self.buyer.purchases[at] = Purchase { region: Some(region), since_us: now_us, tried, ..purchase };
        let id = Key { client: self.node(), n: purchase.op.n };
        let (number, node) = (u64::from(id.n) + 1, self.config.region(region));
        out.note(if tried.len() == 1 {
            Note::new(&notes::PAYS, [number, node.0.into()])
        } else {
            Note::new(&notes::PAYS_ELSEWHERE, [number, node.0.into(), tried.len().into()])
        });
        let Purchase { account, amount, .. } = purchase;
        let key = self.config.rules.key(id);
        if tried.len() > 1 {
            out.decision(&decisions::RETRIES_PAYMENT, [number, tried.len().into(), key.is_some().into()]);
        }
        out.send(node, Message::Pay(Payment { id, key, account, amount }));
    }

    fn resolver_of(&self, op: OpId) -> usize {
        op.n as usize % self.resolvers.len()
    }

    fn fastest(&self, regions: Regions) -> Option<u8> {
        let place = self.config().place;
        regions.iter().min_by_key(|region| round_trip_us(self.config.regions[usize::from(*region)].place, place))
    }

    /// A resolver knows an address: payments that waited for it are sent.
    pub(super) fn pay_after_answer(&mut self, now_us: u64, resolver: usize, out: &mut Effects<Role>) {
        let waits = |purchase: &Purchase| purchase.region.is_none() && self.resolver_of(purchase.op) == resolver;
        let waiting: Vec<OpId> =
            self.buyer.purchases.iter().filter(|purchase| waits(purchase)).map(|purchase| purchase.op).collect();
        for op in waiting {
            if let Some(at) = self.buyer.purchases.iter().position(|purchase| purchase.op == op) {
                self.pay(now_us, at, out);
            }
        }
    }

    pub(super) fn hear_of_payment(&mut self, now_us: u64, from: NodeId, id: Key, says: PaymentResult, out: &mut Effects<Role>) {
        let Some(at) = self.buyer.purchases.iter().position(|purchase| purchase.op.n == id.n) else { return };
        let purchase = self.buyer.purchases[at];
        if let PaymentResult::Done(value) = says {
            let op = purchase.op;
            self.buyer.purchases.remove(at);
            self.buyer.paid += 1;
            out.note(Note::new(&notes::HAS_PAID, [u64::from(id.n) + 1, value]));
            out.reply(op, Outcome::Ok(Response(value)));
            return;
        }
        // A refusal proves nothing: the network may have made a second copy of the payment, which the region accepts before or after
        // it refuses this one.
        self.buyer.purchases[at].unsure |= says == PaymentResult::Failed || !self.config.old.trusts_refusals;
        // A late reply from a region that is no longer awaited does not trigger an attempt at the next region.
        if let Some(region) = purchase.region.filter(|region| self.config.region(*region) == from) {
            self.blame(region, 1, out);
            self.pay(now_us, at, out);
        }
    }

    /// Tries payments again that have waited too long, and gives up changes that were not confirmed.
    pub(super) fn pay_again(&mut self, now_us: u64, out: &mut Effects<Role>) {
        let timeout_us = self.config.timeout_us;
        let is_late = |since_us: u64| now_us.saturating_sub(since_us) >= timeout_us;
        let late: Vec<OpId> =
            self.buyer.purchases.iter().filter(|purchase| is_late(purchase.since_us)).map(|purchase| purchase.op).collect();
        for op in late {
            let Some(at) = self.buyer.purchases.iter().position(|purchase| purchase.op == op) else { continue };
            if self.buyer.purchases[at].region.is_none() {
                self.end_payment(at, out);
                continue;
            }
            self.buyer.purchases[at].unsure = true;
            self.pay(now_us, at, out);
        }
        let lost: Vec<OpId> = self.buyer.changes.iter().filter(|change| is_late(change.1)).map(|change| change.0).collect();
        self.buyer.changes.retain(|change| !is_late(change.1));
        for op in lost {
            out.note(Note::new(&notes::CHANGE_UNKNOWN, []));
            out.reply(op, Outcome::Unknown);
        }
    }

    fn end_payment(&mut self, at: usize, out: &mut Effects<Role>) {
        let Purchase { op, unsure, tried, .. } = self.buyer.purchases.remove(at);
        let n = u64::from(op.n) + 1;
        if tried.is_empty() {
            out.note(Note::new(&notes::PAYMENT_HAS_NO_ADDRESS, [n]));
        }
        if unsure {
            out.note(Note::new(&notes::PAYMENT_UNKNOWN, [n]));
            out.reply(op, Outcome::Unknown);
        } else {
            out.note(Note::new(&notes::PAYMENT_FAILS, [n]));
            out.reply(op, Outcome::Fail);
        }
    }
}
