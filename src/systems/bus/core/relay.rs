//! A relay publishes the rows of an outbox and reports which of them are sent. It has no disk.

use super::config::{BATCH_MAX, BUS, Config, ORDERS};
use super::event::{BusinessEvent, BusinessId};
use super::message::{Message, Timer};
use super::node::Node;
use super::notes::{self, note};
use super::rules::Rules;
use netsplit_base::encode_fields;
use netsplit_node::{Effects, Input};

#[derive(Clone, Debug)]
pub(crate) struct Relay {
    rules: Rules,
    delay_us: u64,
    /// The events for the next PutEvents call.
    pub(crate) waiting: Vec<BusinessEvent>,
    /// The events of the last PutEvents call that have no result yet.
    pub(crate) published: Vec<BusinessEvent>,
}

encode_fields!(Relay { waiting, published; skip rules, delay_us });

impl Relay {
    pub(super) fn new(config: Config) -> Relay {
        Relay { rules: config.rules, delay_us: config.publish_delay_us, waiting: Vec::new(), published: Vec::new() }
    }

    /// Handles an input of the order service's relay, which is a node of its own.
    pub(super) fn handle(&mut self, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { .. } => out.send(ORDERS, Message::Ready),
            Input::Message { message: Message::Rows(rows), .. } => {
                let marks_first = self.rules.marks_before_publishing();
                let kind = if marks_first { &notes::MARKS_FIRST } else { &notes::READS_ROW };
                rows.iter().for_each(|event| out.note(note(kind, [event.order])));
                if marks_first {
                    out.send(ORDERS, Message::Mark(rows.iter().map(|event| event.id).collect()));
                }
                self.take(&rows, out);
            }
            Input::Timer(_) => self.publish(out),
            Input::Message { message: Message::PutResult(results), .. } => {
                let marks = self.on_result(&results, out);
                if !marks.is_empty() && !self.rules.marks_before_publishing() {
                    out.send(ORDERS, Message::Mark(marks));
                }
            }
            _ => {}
        }
    }

    pub(super) fn take(&mut self, rows: &[BusinessEvent], out: &mut Effects<Node>) {
        if self.waiting.is_empty() {
            out.set_timer(Timer::Publish, self.delay_us, self.delay_us);
        }
        for row in rows {
            if !self.waiting.contains(row) {
                self.waiting.push(*row);
            }
        }
    }

    pub(super) fn publish(&mut self, out: &mut Effects<Node>) {
        self.published = std::mem::take(&mut self.waiting);
        self.published.iter().for_each(|event| out.note(note(&notes::PUBLISHES, [event.order])));
        self.published.chunks(BATCH_MAX).for_each(|entries| out.send(BUS, Message::PutEvents(entries.to_vec())));
    }

    /// Reads the result of a call, and returns the rows to mark as sent.
    pub(super) fn on_result(&mut self, results: &[(BusinessEvent, bool)], out: &mut Effects<Node>) -> Vec<BusinessId> {
        let mut marks = Vec::new();
        for (event, is_accepted) in results {
            let Some(at) = self.published.iter().position(|own| own.id == event.id) else { continue };
            self.published.remove(at);
            let is_sent = self.rules.counts_as_sent(*is_accepted);
            let kind = match (is_accepted, is_sent) {
                (true, _) => &notes::ENTRY_ACCEPTED,
                (false, false) => &notes::ENTRY_FAILED,
                (false, true) => &notes::ENTRY_OVERLOOKED,
            };
            out.note(note(kind, [event.order]));
            marks.extend(is_sent.then_some(event.id));
        }
        marks
    }
}
