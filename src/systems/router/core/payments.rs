//! The payment service: it charges for all regions, and recognizes a payment that comes again by its idempotency key.

use super::config::Config;
use super::message::{Key, Message, Payment, Record};
use super::notes;
use super::role::Role;
use netsplit_base::{NodeId, Note, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use std::collections::VecDeque;

/// The payment service. What it knows is on its disk, too.
#[derive(Clone, Debug, Default)]
pub struct Payments {
    /// Balances, sorted by account.
    balances: Vec<(u32, u64)>,
    /// Payments with a key, in the order of those.
    known: Vec<Known>,
    charges: u64,
    recognized: u64,
    last: Option<Payment>,
    /// Notes about the charges that are not on disk yet, oldest first. A crash can still undo those.
    untold: VecDeque<Note>,
    /// Version 1 started from a damaged disk, and charged again what it could not read.
    skips_corrupt_records: bool,
}

encode_fields!(Payments { balances, known; skip charges, recognized, last, untold, skips_corrupt_records });

/// The outcome of a payment that has a key.
#[derive(Clone, Copy, Debug)]
struct Known {
    key: Key,
    value: u64,
    /// The disk write that its reply waits for; `None` if it was on disk at the start.
    write: Option<WriteId>,
}

encode_fields!(Known { key, value; skip write });

impl Payments {
    /// Before its first start.
    pub(super) fn new(config: &Config) -> Payments {
        Payments { skips_corrupt_records: config.old.skips_corrupt_records, ..Payments::default() }
    }

    /// Balances, sorted by account.
    pub fn balances(&self) -> &[(u32, u64)] {
        &self.balances
    }

    /// How many charges it has made.
    pub fn charges(&self) -> u64 {
        self.charges
    }

    /// How many payments it has recognized since it started.
    pub fn recognized(&self) -> u64 {
        self.recognized
    }

    /// The charge of the last step.
    pub fn last(&self) -> Option<Payment> {
        self.last
    }

    pub(super) fn handle(&mut self, input: Input<Role>, out: &mut Effects<Role>) {
        self.last = None;
        match input {
            Input::Started { disk } if disk.contains(&Slot::Corrupt) && !self.skips_corrupt_records => {
                out.exit(Note::new(&notes::PAYMENTS_DISK_CORRUPT, []));
            }
            Input::Started { disk } => {
                for slot in disk {
                    if let Slot::Intact(Record::Charge(payment)) = slot {
                        self.charge(payment, None);
                    }
                }
            }
            Input::Message { from, message: Message::Charge(payment) } => self.pay(from, payment, out),
            Input::Persisted(_) => self.untold.pop_front().into_iter().for_each(|note| out.note(note)),
            Input::WriteFailed(_) => out.exit(Note::new(&notes::CANNOT_WRITE, [])),
            _ => {}
        }
    }

    fn charge(&mut self, payment: Payment, write: Option<WriteId>) -> u64 {
        let at = self.balances.binary_search_by_key(&payment.account, |balance| balance.0).unwrap_or_else(|at| {
            self.balances.insert(at, (payment.account, 0));
            at
        });
        let value = self.balances[at].1.saturating_add(payment.amount);
        self.balances[at].1 = value;
        if let Some(key) = payment.key
            && let Err(at) = self.find(key)
        {
            self.known.insert(at, Known { key, value, write });
        }
        self.charges += 1;
        value
    }

    fn find(&self, key: Key) -> Result<usize, usize> {
        self.known.binary_search_by_key(&key, |known| known.key)
    }

    fn pay(&mut self, from: NodeId, payment: Payment, out: &mut Effects<Role>) {
        let (client, n) = (u64::from(payment.id.client.0), u64::from(payment.id.n) + 1);
        if let Some(at) = payment.key.and_then(|key| self.find(key).ok()) {
            let known = self.known[at];
            self.recognized += 1;
            out.note(Note::new(&notes::RECOGNIZES, [client, n, known.value]));
            out.send_after(from, Message::Charged { id: payment.id, value: known.value }, known.write);
            return;
        }
        let write = out.persist(Record::Charge(payment));
        let value = self.charge(payment, Some(write));
        self.last = Some(payment);
        self.untold.push_back(Note::new(&notes::CHARGES, [client, n, payment.account.into(), value]));
        out.send_after(from, Message::Charged { id: payment.id, value }, Some(write));
    }
}
