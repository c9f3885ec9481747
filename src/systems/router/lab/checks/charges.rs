//! A payment is charged at most once, in however many regions it was tried, and not at all if its user is told that it failed.
//!
//! A charge counts once it is on the disk of the payment service, and stays counted whatever happens to that disk.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::message::{Request, Response};
use netsplit_base::{EventId, NodeId, Note, encode_fields};
use netsplit_node::{Outcome, RecordSummary};
use netsplit_sim::history::History;
use netsplit_sim::trace::Event;
use std::sync::Arc;

/// The payments that were charged or have failed.
#[derive(Clone, Debug, Default)]
pub(super) struct Charges {
    /// In the order of their clients and numbers. A clone shares them.
    payments: Arc<Vec<Payment>>,
    /// How many of the history's outcomes have been seen.
    outcomes: usize,
}

encode_fields!(Charges { payments; skip outcomes });

#[derive(Clone, Copy, Debug)]
struct Payment {
    client: NodeId,
    /// Its number at the client, from 1.
    n: u32,
    fate: Fate,
    event: EventId,
}

encode_fields!(Payment { client, n, fate => *fate == Fate::Charged; skip event });

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    Charged,
    Failed,
}

impl Charges {
    /// The payment service has written a record. It writes nothing but charges.
    pub(super) fn charge(&mut self, event: &Event, record: RecordSummary, violations: &mut Violations) {
        self.add(event, Payment { client: record.node, n: record.figure, fate: Fate::Charged, event: event.id }, violations);
    }

    /// Users may have reported outcomes. Only payments can fail.
    pub(super) fn outcomes(&mut self, event: &Event, history: &History<Request, Response>, violations: &mut Violations) {
        let seen = std::mem::replace(&mut self.outcomes, history.returns().len());
        for place in history.returns().iter_from(seen) {
            let operation = &history.operations()[*place as usize];
            if matches!(operation.returned, Some((_, _, Outcome::Fail))) {
                let (client, n) = (operation.op.client, operation.op.n + 1);
                self.add(event, Payment { client, n, fate: Fate::Failed, event: event.id }, violations);
            }
        }
    }

    fn add(&mut self, event: &Event, payment: Payment, violations: &mut Violations) {
        let Payment { client, n, fate, .. } = payment;
        let earlier = match self.payments.binary_search_by_key(&(client, n), |known| (known.client, known.n)) {
            Err(at) => return Arc::make_mut(&mut self.payments).insert(at, payment),
            Ok(at) => self.payments[at],
        };
        let note = if earlier.fate == fate {
            Note::new(&notes::CHARGED_ONCE_VIOLATED, [event.at_us, client.0.into(), n.into(), 2])
        } else {
            Note::new(&notes::CHARGED_ONCE_VIOLATED_FAILED, [event.at_us, client.0.into(), n.into()])
        };
        violations.at(PropertyId::ChargedOnce, event, note, &[earlier.event], &[client]);
    }
}
