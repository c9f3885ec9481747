//! The events that a service still has to publish. It hands the oldest ones to a relay until they are marked as sent.

use super::config::{BATCH_MAX, Config, RELAY};
use super::event::{BusinessEvent, BusinessId};
use super::message::{Message, Timer};
use super::node::Node;
use super::notes::{self, note};
use super::record::Record;
use super::relay::Relay;
use netsplit_base::{WriteId, encode_fields};
use netsplit_node::{Effects, Input};
use std::collections::VecDeque;

/// The number of times that the wait for a mark doubles.
const DOUBLINGS_MAX: u32 = 5;

#[derive(Clone, Debug)]
pub(crate) struct Outbox {
    timeout_us: u64,
    /// The events whose transactions are not on disk yet.
    pub(crate) unsaved: VecDeque<(WriteId, BusinessEvent)>,
    /// The unsent events, oldest first.
    pub(crate) rows: VecDeque<BusinessEvent>,
    /// The number of oldest rows that are in the current publish attempt.
    in_flight: usize,
    /// The number of consecutive publish attempts that have timed out.
    timeouts: u32,
    /// The relay inside the service's process; `None` if the relay is a node of its own.
    pub(crate) relay: Option<Relay>,
}

encode_fields!(Outbox {
    unsaved => unsaved.iter().map(|(_, event)| *event).collect::<Vec<BusinessEvent>>(), rows, in_flight, timeouts, relay; skip timeout_us
});

impl Outbox {
    pub(super) fn new(config: Config, relay: Option<Relay>) -> Outbox {
        let timeout_us = config.publish_delay_us + config.publish_timeout_us;
        Outbox { timeout_us, unsaved: VecDeque::new(), rows: VecDeque::new(), in_flight: 0, timeouts: 0, relay }
    }

    /// Whether the event is in the service's memory.
    pub(crate) fn has(&self, id: BusinessId) -> bool {
        self.rows.iter().chain(self.unsaved.iter().map(|(_, event)| event)).any(|event| event.id == id)
    }

    /// Adds an event that may leave only when its transaction is on disk.
    pub(super) fn add_after(&mut self, write: WriteId, event: BusinessEvent) {
        self.unsaved.push_back((write, event));
    }

    /// Starts to publish the events that a write has committed, and returns them.
    pub(super) fn on_persisted(&mut self, write: WriteId, out: &mut Effects<Node>) -> Vec<BusinessEvent> {
        let count = self.unsaved.iter().take_while(|(own, _)| *own <= write).count();
        let committed: Vec<BusinessEvent> = self.unsaved.drain(..count).map(|(_, event)| event).collect();
        self.rows.extend(&committed);
        self.attempt_publish(out);
        committed
    }

    /// Handles the relay's inputs and the outbox's own, and returns the events that now count as sent.
    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) -> Vec<BusinessEvent> {
        let marks = match (input, &mut self.relay) {
            (Input::Message { message: Message::Mark(ids), .. }, _) => ids,
            (Input::Message { message: Message::PutResult(results), .. }, Some(relay)) => relay.on_result(&results, out),
            (Input::Timer(Timer::Publish), Some(relay)) => {
                relay.publish(out);
                return Vec::new();
            }
            (Input::Timer(Timer::Unsent), _) => return self.retry_publish((self.timeouts + 1).min(DOUBLINGS_MAX), out),
            (Input::Message { message: Message::Ready, .. }, _) => return self.retry_publish(0, out),
            _ => return Vec::new(),
        };
        let sent = self.remove(&marks);
        self.in_flight = self.in_flight.saturating_sub(sent.len());
        if self.in_flight == 0 {
            self.timeouts = 0;
            out.cancel_timer(Timer::Unsent);
            self.attempt_publish(out);
        }
        sent
    }

    fn retry_publish(&mut self, timeouts: u32, out: &mut Effects<Node>) -> Vec<BusinessEvent> {
        self.rows.iter().take(self.in_flight).for_each(|event| out.note(note(&notes::STILL_UNSENT, [event.order])));
        (self.in_flight, self.timeouts) = (0, timeouts);
        self.attempt_publish(out);
        Vec::new()
    }

    /// Gives the oldest rows to the relay, unless it still has some.
    pub(super) fn attempt_publish(&mut self, out: &mut Effects<Node>) {
        if self.in_flight > 0 || self.rows.is_empty() {
            return;
        }
        let rows: Vec<BusinessEvent> = self.rows.iter().take(BATCH_MAX).copied().collect();
        self.in_flight = rows.len();
        match &mut self.relay {
            Some(relay) => relay.take(&rows, out),
            None => out.send(RELAY, Message::Rows(rows)),
        }
        let timeout_us = self.timeout_us << self.timeouts;
        out.set_timer(Timer::Unsent, timeout_us, timeout_us);
    }

    /// Removes marked rows, which are among the oldest, and returns them.
    pub(super) fn remove(&mut self, ids: &[BusinessId]) -> Vec<BusinessEvent> {
        let mut take = |id: &BusinessId| {
            let at = self.rows.iter().take(BATCH_MAX).position(|event| event.id == *id)?;
            self.rows.remove(at)
        };
        ids.iter().filter_map(&mut take).collect()
    }

    /// Writes that these rows are sent.
    pub(super) fn save_marks(sent: &[BusinessEvent], out: &mut Effects<Node>) {
        if !sent.is_empty() {
            sent.iter().for_each(|event| out.note(note(&notes::MARKS, [event.order])));
            out.persist(Record::Marked(sent.iter().map(|event| event.id).collect()));
        }
    }
}
