//! A queue with its dead-letter queue: a receive hides a message, and only a delete removes it.

use super::config::{BUS, Config, DEDUPLICATION_US, QueueType};
use super::decisions;
use super::event::{Delivery, Queued};
use super::message::{Message, Request, Timer};
use super::node::{Node, wake_at};
use super::notes::{self, note};
use super::record::Record;
use netsplit_base::{Chunked, LocalTime, NodeId, Note, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Debug)]
pub(crate) struct Queue {
    pub(crate) config: Config,
    consumers: Vec<NodeId>,
    last_id: u32,
    /// The visible messages, by id.
    pub(crate) waiting: BTreeMap<u32, Queued>,
    /// The hidden messages with the ends of their visibility timeouts, earliest first.
    pub(crate) in_flight: VecDeque<(u64, Queued)>,
    pub(crate) dead: Chunked<Queued>,
    /// In a FIFO queue: the wall clock at which each recent event arrived, by the bus's id.
    recent: BTreeMap<u32, i64>,
    /// The open long polls, oldest first. Each consumer has at most one.
    polls: VecDeque<Poll>,
    last_write: Option<WriteId>,
}

encode_fields!(Queue { last_id, waiting, in_flight, dead, recent, polls; skip config, consumers, last_write });

#[derive(Clone, Copy, Debug)]
struct Poll {
    consumer: NodeId,
    until_us: u64,
    /// The most messages that the consumer takes.
    count: u8,
}

encode_fields!(Poll { consumer, until_us, count });

impl Queue {
    pub(super) fn new(config: Config, consumers: Vec<NodeId>) -> Queue {
        let (waiting, in_flight, dead, recent, polls) = Default::default();
        Queue { config, consumers, last_id: 0, waiting, in_flight, dead, recent, polls, last_write: None }
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => {
                disk.into_iter().filter_map(Slot::intact).for_each(|record| self.apply(&record));
                // An empty batch ends a long poll that the queue has forgotten.
                self.consumers.iter().for_each(|consumer| out.send(*consumer, Message::Batch(Vec::new())));
            }
            Input::Message { message: Message::Deliver(deliveries), .. } => self.enqueue(now, deliveries, out),
            Input::Message { from, message: Message::Receive(count) } => {
                self.polls.retain(|poll| poll.consumer != from);
                self.polls.push_back(Poll { consumer: from, until_us: now.monotonic_us + self.config.long_poll_us, count });
            }
            Input::Message { message: Message::Delete(messages), .. } => self.delete(now, &messages, out),
            Input::Timer(_) => self.end_timeouts(now, out),
            Input::Request { request: Request::Redrive, .. } => {
                out.note(notes::redrive(self.dead.len()));
                self.write(Record::Redriven { wall_us: now.wall_us }, out);
            }
            _ => return,
        }
        self.answer_polls(now, out);
        wake_at(Timer::Visibility, self.in_flight.front().map(|(due_us, _)| *due_us), now, out);
    }

    fn write(&mut self, record: Record, out: &mut Effects<Node>) {
        self.apply(&record);
        self.last_write = Some(out.persist(record));
    }

    fn apply(&mut self, record: &Record) {
        match record {
            Record::Enqueued { deliveries, wall_us } => {
                for (Delivery { envelope, .. }, id) in deliveries.iter() {
                    let Some(id) = *id else { continue };
                    self.last_id = id;
                    self.waiting.insert(id, Queued { id, receives: 0, envelope: *envelope });
                    if self.config.queue_type != QueueType::Standard {
                        self.recent.insert(envelope.id, *wall_us);
                    }
                }
            }
            Record::Deleted(ids) => ids.iter().for_each(|id| _ = self.remove(*id)),
            Record::DeadLettered(ids) => {
                let moved: Vec<Queued> = ids.iter().filter_map(|id| self.remove(*id)).collect();
                self.dead.extend(moved);
            }
            Record::Redriven { .. } => {
                for message in std::mem::take(&mut self.dead).iter() {
                    self.last_id += 1;
                    self.waiting.insert(self.last_id, Queued { id: self.last_id, receives: 0, ..*message });
                }
            }
            _ => {}
        }
    }

    fn remove(&mut self, id: u32) -> Option<Queued> {
        self.waiting.remove(&id).or_else(|| {
            let at = self.in_flight.iter().rposition(|(_, message)| message.id == id)?;
            self.in_flight.remove(at).map(|(_, message)| message)
        })
    }

    /// Saves deliveries and then acknowledges them. A FIFO queue also acknowledges the duplicates that it drops.
    fn enqueue(&mut self, now: LocalTime, deliveries: Vec<Delivery>, out: &mut Effects<Node>) {
        let is_fifo = self.config.queue_type != QueueType::Standard;
        let age_us = |seen_us: &i64| now.wall_us.saturating_sub(*seen_us);
        while self.recent.first_key_value().is_some_and(|(_, seen_us)| age_us(seen_us) >= DEDUPLICATION_US) {
            self.recent.pop_first();
        }
        let (mut last_id, mut numbered) = (self.last_id, Vec::<(Delivery, Option<u32>)>::with_capacity(deliveries.len()));
        for delivery in &deliveries {
            let is_in_batch = numbered.iter().any(|(earlier, _)| earlier.envelope.id == delivery.envelope.id);
            let seen_ago_us = if is_in_batch { Some(0) } else { self.recent.get(&delivery.envelope.id).map(age_us) };
            let is_new = !self.config.rules.is_duplicate_send(is_fifo, seen_ago_us);
            if is_fifo && is_new {
                out.decision(&decisions::FINDS_NEW_ID, [delivery.envelope.id.into()]);
            }
            last_id += u32::from(is_new);
            out.note(note(if is_new { &notes::ENQUEUES } else { &notes::DEDUPLICATES }, [delivery.envelope.event.order]));
            numbered.push((*delivery, is_new.then_some(last_id)));
        }
        self.write(Record::Enqueued { deliveries: numbered.into(), wall_us: now.wall_us }, out);
        out.send_after(BUS, Message::Accepted(deliveries), self.last_write);
    }

    /// Deletes the messages whose receipt handles are valid.
    fn delete(&mut self, now: LocalTime, messages: &[Queued], out: &mut Effects<Node>) {
        let (mut ids, is_fifo) = (Vec::with_capacity(messages.len()), self.config.queue_type != QueueType::Standard);
        for message in messages {
            let in_flight = || self.in_flight.iter().rfind(|(_, own)| own.id == message.id);
            let visible = self.waiting.get(&message.id).map(|own| (own, false));
            let Some((own, is_hidden)) = visible.or_else(|| in_flight().map(|(due_us, own)| (own, *due_us > now.monotonic_us)))
            else {
                continue;
            };
            let is_latest = own.receives == message.receives;
            let is_accepted = self.config.rules.accepts_delete(is_latest, is_fifo, is_hidden);
            let kind = match (is_accepted, is_latest) {
                (true, _) => &notes::DELETES,
                (false, true) => &notes::EXPIRED_HANDLE,
                (false, false) => &notes::OLD_HANDLE,
            };
            out.note(note(kind, [message.envelope.event.order]));
            ids.extend(is_accepted.then_some(message.id));
        }
        if !ids.is_empty() {
            self.write(Record::Deleted(ids.into()), out);
        }
    }

    fn end_timeouts(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        let mut exhausted = Vec::new();
        while let Some((_, message)) = self.in_flight.pop_front_if(|(due_us, _)| *due_us <= now.monotonic_us) {
            let is_dead = self.config.old.dead_letters_on_timeout && self.is_exhausted(&message);
            let kind = if is_dead { &notes::DEAD_LETTERS } else { &notes::VISIBLE_AGAIN };
            out.note(note(kind, [message.envelope.event.order, message.receives]));
            exhausted.extend(is_dead.then_some(message.id));
            self.waiting.insert(message.id, message);
        }
        self.dead_letter(exhausted, out);
    }

    fn is_exhausted(&self, message: &Queued) -> bool {
        self.config.rules.is_dead_letter(message.receives, self.config.max_receives)
    }

    fn report_receives(&self, message: &Queued, is_dead: bool, out: &mut Effects<Node>) {
        if message.receives > 0 && self.config.max_receives > 0 {
            let operands = [message.envelope.event.order, message.receives, self.config.max_receives, is_dead.into()];
            out.decision(&decisions::COUNTS_RECEIVES, operands.map(u64::from));
        }
    }

    fn dead_letter(&mut self, ids: Vec<u32>, out: &mut Effects<Node>) {
        if !ids.is_empty() {
            self.write(Record::DeadLettered(ids.into()), out);
        }
    }

    /// Serves the consumers in the order of their polls, for as long as messages are available.
    fn answer_polls(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        while let Some(&poll) = self.polls.front().filter(|_| !self.waiting.is_empty()) {
            if now.monotonic_us <= poll.until_us && !self.answer(now, poll, out) {
                break;
            }
            self.polls.pop_front();
        }
    }

    /// Gives the oldest available messages to a waiting consumer, and hides them. Those on the way that have used up their receives
    /// become dead letters. Returns whether the consumer gets a message.
    fn answer(&mut self, now: LocalTime, Poll { consumer, count, .. }: Poll, out: &mut Effects<Node>) -> bool {
        let (mut batch, mut exhausted) = (Vec::new(), Vec::new());
        for message in self.available() {
            if self.is_exhausted(message) {
                self.report_receives(message, true, out);
                out.note(note(&notes::DEAD_LETTERS, [message.envelope.event.order, message.receives]));
                exhausted.push(message.id);
            } else {
                batch.push(Queued { receives: message.receives + 1, ..*message });
            }
            if batch.len() == usize::from(count) {
                break;
            }
        }
        self.dead_letter(exhausted, out);
        if batch.is_empty() {
            return false;
        }
        for message in &batch {
            self.report_receives(&Queued { receives: message.receives - 1, ..*message }, false, out);
            let order = message.envelope.event.order.into();
            let args = [order, consumer.0.into(), message.receives.into(), self.config.visibility_timeout_us];
            out.note(Note::new(&notes::HIDES, args));
            self.waiting.remove(&message.id);
            self.in_flight.push_back((now.monotonic_us + self.config.visibility_timeout_us, *message));
        }
        out.send_after(consumer, Message::Batch(batch), self.last_write);
        true
    }

    /// The visible messages whose groups have none in flight, oldest first.
    fn available(&self) -> impl Iterator<Item = &Queued> {
        let group = |message: &Queued| self.config.queue_type.group(message.envelope.event.order);
        let mut busy: Vec<u32> = self.in_flight.iter().map_while(|(_, message)| group(message)).collect();
        let is_blocked = self.config.queue_type == QueueType::FifoOneGroup && !busy.is_empty();
        busy.sort_unstable();
        let is_free = move |message: &&Queued| self.config.rules.may_receive(group(message), &busy);
        self.waiting.values().take_while(move |_| !is_blocked).filter(is_free)
    }
}
