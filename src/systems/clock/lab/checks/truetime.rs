//! External consistency (Corbett et al. 2012, section 1): if a transaction begins after another one has returned, its timestamp
//! is the later one. And TrueTime's promise: its interval contains true time.
//!
//! `t_ret(T1) < t_inv(T2) => s1 < s2`. Cost: a comparison for each transaction, with the greatest timestamp that had been
//! returned when it began.

use super::notes;
use super::{PropertyId, Violations};
use crate::core::client::Client;
use crate::core::message::ClockResponse;
use crate::core::truetime::Interval;
use netsplit_base::encode::items;
use netsplit_base::{EventId, NodeId, NodeMap, Note, OpId, encode_fields};
use netsplit_sim::trace::Event;

/// A commit timestamp, the event that acknowledged it, and the client.
type Acknowledged = (i64, EventId, NodeId);

/// State of the TrueTime checks.
#[derive(Clone, Debug, Default)]
pub(super) struct Transactions {
    /// The highest timestamp acknowledged to any client.
    latest: Option<Acknowledged>,
    /// By client: its open transaction, and the greatest timestamp when it began.
    open: NodeMap<(OpId, Option<Acknowledged>)>,
}

encode_fields!(Transactions {
    latest => latest.map(|(at_us, ..)| at_us),
    open => items(open.values().map(|(_, earlier)| earlier.map(|(at_us, ..)| at_us))),
});

impl Transactions {
    /// Something happened at a client.
    pub(super) fn client(&mut self, event: &Event, node: NodeId, client: &Client, violations: &mut Violations) {
        let now = client.open().map(|(op, ..)| *op);
        let before = self.open.get(&node).copied();
        if before.map(|(op, _)| op) == now {
            return;
        }
        if let Some((op, earlier)) = before
            && let Some((done, ClockResponse::Committed(at_us))) = client.done()
            && *done == op
        {
            self.committed(event, node, *at_us, earlier, violations);
        }
        match now {
            Some(op) => drop(self.open.insert(node, (op, self.latest))),
            None => drop(self.open.remove(&node)),
        }
    }

    fn committed(&mut self, event: &Event, node: NodeId, at_us: i64, earlier: Option<Acknowledged>, violations: &mut Violations) {
        if let Some((first, told, by)) = earlier
            && first >= at_us
        {
            let args = [event.at_us, u64::from(by.0), u64::from(node.0), first.abs_diff(at_us)];
            let note = Note::new(&notes::EXTERNAL_CONSISTENCY_VIOLATED, args);
            violations.at(PropertyId::ExternalConsistency, event, note, &[told], &[by, node]);
        }
        if self.latest.is_none_or(|(latest, ..)| latest < at_us) {
            self.latest = Some((at_us, event.id, node));
        }
    }

    /// Checks an event at a server that reports this TrueTime interval.
    pub(super) fn server(&self, event: &Event, node: NodeId, interval: Interval, violations: &mut Violations) {
        let now = i64::try_from(event.at_us).unwrap_or(i64::MAX);
        if !interval.contains(now) {
            let middle = interval.earliest_us / 2 + interval.latest_us / 2;
            let half = interval.latest_us.abs_diff(interval.earliest_us) / 2;
            let note = Note::new(&notes::INTERVAL_VIOLATED, [event.at_us, u64::from(node.0), middle.abs_diff(now), half]);
            violations.at(PropertyId::Interval, event, note, &[], &[node]);
        }
    }
}
