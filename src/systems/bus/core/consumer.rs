//! A consumer polls its queue, handles each batch in one transaction, and then deletes the messages that have succeeded.

use super::config::{Config, QueueType};
use super::decisions;
use super::design::Design;
use super::event::{BusinessEvent, BusinessId, Kind, Queued};
use super::inbox::{Inbox, InboxKey};
use super::jobs::{Change, ConsumerState, Job, Reaction, Step};
use super::message::{Message, Request, Timer};
use super::node::{Node, wake_at};
use super::notes::{self, note};
use super::outbox::Outbox;
use super::record::{Handled, Handling, Record};
use super::relay::Relay;
use netsplit_base::{LocalTime, NodeId, WriteId, encode_fields};
use netsplit_node::{Effects, Input, Slot};
use std::collections::VecDeque;
use std::sync::Arc;

#[derive(Clone, Debug)]
pub(crate) struct Consumer {
    /// Its own settings, with the type and the timeouts of its queue.
    pub(crate) config: Config,
    me: NodeId,
    index: usize,
    queue: NodeId,
    /// The type of the event that it publishes after each effect.
    publishes: Option<Kind>,
    pub(crate) survives_poison: bool,
    /// The number of upcoming messages on which the consumer will fail.
    pub(crate) failing: u32,
    /// The batches in progress with the times at which they end, earliest first.
    pub(crate) working: VecDeque<(u64, Vec<Queued>)>,
    /// The batches that came while it was fully busy, oldest first. One can cross a renewed long poll, or arrive twice.
    pub(crate) waiting: VecDeque<Vec<Queued>>,
    /// Whether a long poll is open.
    is_polling: bool,
    pub(crate) inbox: Inbox,
    pub(crate) state: ConsumerState,
    pub(crate) outbox: Outbox,
    last_serial: u32,
    /// At the orchestrator: its commands with their deadlines, earliest first.
    deadlines: VecDeque<(u64, BusinessEvent)>,
    last_write: Option<WriteId>,
}

encode_fields!(Consumer {
    survives_poison, failing, working, waiting, is_polling, inbox, state, outbox, last_serial, deadlines; skip config, me, index, queue, publishes, last_write
});

impl Consumer {
    pub(super) fn new(index: usize, config: Config, design: &Design) -> Consumer {
        let own = &design.consumers[index];
        Consumer {
            config,
            me: design.consumer_node(index),
            index,
            queue: design.queue_node(own.queue),
            publishes: own.publishes,
            survives_poison: own.survives_poison,
            failing: 0,
            working: VecDeque::new(),
            waiting: VecDeque::new(),
            is_polling: false,
            inbox: Inbox::default(),
            state: ConsumerState::new(own.job),
            outbox: Outbox::new(config, Some(Relay::new(config))),
            last_serial: 0,
            deadlines: VecDeque::new(),
            last_write: None,
        }
    }

    pub(super) fn handle(&mut self, now: LocalTime, input: Input<Node>, out: &mut Effects<Node>) {
        match input {
            Input::Started { disk } => {
                disk.into_iter().filter_map(Slot::intact).for_each(|record| self.recover(now, &record));
                self.outbox.attempt_publish(out);
                self.watch_steps(now, out);
                self.poll(out);
            }
            Input::Message { message: Message::Batch(batch), .. } => self.on_batch(now, batch, out),
            Input::Timer(Timer::Poll) => self.on_batch(now, Vec::new(), out),
            Input::Timer(Timer::Work) => {
                while let Some((_, batch)) = self.working.pop_front_if(|(due_us, _)| *due_us <= now.monotonic_us) {
                    self.finish(now, &batch, out);
                    self.waiting.pop_front().into_iter().for_each(|next| self.start(now, next, out));
                }
                wake_at(Timer::Work, self.working.front().map(|(due_us, _)| *due_us), now, out);
                self.watch_steps(now, out);
                self.poll(out);
            }
            Input::Timer(Timer::Step) => self.watch_steps(now, out),
            Input::Persisted(write) => _ = self.outbox.on_persisted(write, out),
            Input::Request { request: Request::Fail, .. } => self.failing += 1,
            Input::Request { request: Request::Decline, .. } => self.state.declining += 1,
            Input::Request { request: Request::Repair, .. } => {
                if self.survives_poison {
                    out.note(note(&notes::NOTHING_TO_REPAIR, []));
                } else {
                    out.decision(&decisions::GETS_REPAIR, []);
                }
                self.survives_poison = true;
                out.persist(Record::Repaired);
            }
            input => Outbox::save_marks(&self.outbox.handle(input, out), out),
        }
    }

    fn recover(&mut self, now: LocalTime, record: &Record) {
        match record {
            Record::Handled { messages, inbox, wall_us } => {
                for Handling { message, result, publishes } in messages.iter() {
                    if let Handled::Done(change) = *result {
                        let event = &message.envelope.event;
                        self.apply(now, event.order, event.basket.total, change, *publishes);
                        self.outbox.rows.extend(publishes);
                    }
                }
                inbox.iter().for_each(|key| self.inbox.insert(*key, *wall_us));
            }
            Record::Remembered { inbox, wall_us } => inbox.iter().for_each(|key| self.inbox.insert(*key, *wall_us)),
            Record::TimedOut { order, change, publishes } => {
                self.apply(now, *order, 0, *change, *publishes);
                self.outbox.rows.extend(publishes);
            }
            Record::Marked(ids) => _ = self.outbox.remove(ids),
            Record::Repaired => self.survives_poison = true,
            _ => {}
        }
    }

    fn apply(&mut self, now: LocalTime, order: u32, total: u32, change: Change, publishes: Option<BusinessEvent>) {
        self.state.apply(order, total, change);
        let Some(event) = publishes else { return };
        self.last_serial = event.id.serial;
        if self.state.awaits(&event) {
            self.deadlines.push_back((now.monotonic_us + self.config.step_timeout_us, event));
        }
    }

    /// Starts a long poll, unless one is open or the consumer is fully busy. The poll follows its deletes.
    fn poll(&mut self, out: &mut Effects<Node>) {
        if !self.is_polling && self.working.len() < self.config.concurrency {
            self.is_polling = true;
            out.send_after(self.queue, Message::Receive(self.config.batch_size as u8), self.last_write);
            out.set_timer(Timer::Poll, self.config.long_poll_us, self.config.long_poll_us);
        }
    }

    /// Ends the long poll with a batch, which may be empty.
    fn on_batch(&mut self, now: LocalTime, batch: Vec<Queued>, out: &mut Effects<Node>) {
        self.is_polling = false;
        out.cancel_timer(Timer::Poll);
        if batch.is_empty() {
            return self.poll(out);
        }
        if self.working.len() < self.config.concurrency {
            self.start(now, batch, out);
            wake_at(Timer::Work, self.working.front().map(|(due_us, _)| *due_us), now, out);
            self.poll(out);
        } else {
            batch.iter().for_each(|message| out.note(note(&notes::POSTPONES, [message.envelope.event.order])));
            self.waiting.push_back(batch);
        }
    }

    fn start(&mut self, now: LocalTime, batch: Vec<Queued>, out: &mut Effects<Node>) {
        let deletes_first = self.config.rules.deletes_before_handling();
        let kind = if deletes_first { &notes::DELETES_FIRST } else { &notes::RECEIVES };
        batch.iter().for_each(|message| out.note(note(kind, [message.envelope.event.order])));
        if deletes_first {
            out.send(self.queue, Message::Delete(batch.clone()));
        }
        self.working.push_back((now.monotonic_us + self.config.work_us, batch));
    }

    /// The batches that it has received and not finished, oldest first.
    pub(crate) fn batches(&self) -> impl DoubleEndedIterator<Item = &Vec<Queued>> {
        self.working.iter().map(|(_, batch)| batch).chain(&self.waiting)
    }

    /// Handles the messages of a batch, saves the results, and deletes what may be deleted.
    fn finish(&mut self, now: LocalTime, batch: &[Queued], out: &mut Effects<Node>) {
        let (rules, is_fifo) = (self.config.rules, self.config.queue_type != QueueType::Standard);
        let (mut handlings, mut keys, mut has_failure) = (Vec::with_capacity(batch.len()), Vec::new(), false);
        for message in batch {
            let leaves = has_failure && !rules.goes_on_after_failure(self.config.reports_failures, is_fifo);
            if has_failure && (is_fifo || !self.config.reports_failures) {
                out.decision(&decisions::FOLLOWS_FAILURE, [message.envelope.event.order.into(), leaves.into()]);
            }
            let (result, publishes) = if leaves {
                out.note(note(&notes::DOES_NOT_TRY, [message.envelope.event.order]));
                (Handled::NotTried, None)
            } else {
                self.try_message(now, message, &mut keys, out)
            };
            has_failure |= !result.is_success();
            handlings.push(Handling { message: *message, result, publishes });
        }
        let may_go = |own: &&Handling| rules.may_delete(own.result.is_success(), has_failure, self.config.reports_failures);
        let done: Vec<Queued> = handlings.iter().filter(may_go).map(|own| own.message).collect();
        if out.wants_decisions() {
            keys.iter().for_each(|&(source, id)| out.decision(&decisions::ADDS_ID, [source.0.into(), id.into()]));
            self.report_deletes(&handlings, &done, out);
        }
        self.save(now, handlings.into(), keys.into(), out);
        if !done.is_empty() && !rules.deletes_before_handling() {
            out.send_after(self.queue, Message::Delete(done), self.last_write);
        }
    }

    /// Reports what happens to the messages of a batch that it has not handled, or to all of them if there are none.
    fn report_deletes(&self, handlings: &[Handling], done: &[Queued], out: &mut Effects<Node>) {
        if self.config.rules.deletes_before_handling() {
            return;
        }
        let handled = handlings.iter().filter(|own| own.result.is_success()).count();
        if !self.config.reports_failures {
            return out.decision(&decisions::SETTLES_BATCH, [handled as u64, handlings.len() as u64, (!done.is_empty()).into()]);
        }
        for Handling { message, result, .. } in handlings {
            let order = message.envelope.event.order.into();
            if handled == handlings.len() {
                out.decision(&decisions::DELETES_HANDLED, [order]);
            } else if !result.is_success() {
                out.decision(&decisions::SETTLES_UNHANDLED, [order, (done.len() == handlings.len()).into()]);
            }
        }
    }

    /// Reports how the stored row of an order has decided on a change that is not applied yet.
    fn report_change(&self, order: u32, change: Change, out: &mut Effects<Node>) {
        match (self.state.orders.value(order), change) {
            (Change::Step(Step::Done), Change::Step(Step::Undone)) => out.decision(&decisions::UNDOES_DONE, [order.into()]),
            (_, Change::Step(step @ (Step::Undone | Step::Barred))) => {
                out.decision(&decisions::FINDS_NOT_DONE, [order.into(), (step == Step::Undone).into()]);
            }
            (before, Change::Status(_, version)) if self.config.versions => {
                let stored = if let Change::Status(_, stored) = before { stored } else { 0 };
                out.decision(&decisions::FINDS_NEWER, [order.into(), version.into(), stored.into()]);
            }
            _ => {}
        }
    }

    /// Handles one message, and adds its id to the inbox and to `keys`. Returns the result and the event that follows from it.
    fn try_message(
        &mut self,
        now: LocalTime,
        message: &Queued,
        keys: &mut Vec<InboxKey>,
        out: &mut Effects<Node>,
    ) -> (Handled, Option<BusinessEvent>) {
        let (rules, event) = (self.config.rules, &message.envelope.event);
        if self.failing > 0 || (event.basket.poison && !self.survives_poison) {
            self.failing = self.failing.saturating_sub(1);
            out.note(note(&notes::FAILS, [event.order, message.receives]));
            return (Handled::Failed, None);
        }
        if self.config.inbox {
            let key = rules.inbox_key(&message.envelope);
            let age_us = self.inbox.handled_us(key).map(|handled_us| now.wall_us.saturating_sub(handled_us));
            let skips = rules.is_known(age_us, self.config.visibility_timeout_us);
            if age_us.is_some() {
                let (source, id) = key;
                out.decision(&decisions::FINDS_ID, [source.0.into(), id.into(), skips.into()]);
            }
            if skips {
                out.note(note(&notes::SKIPS, [event.order]));
                return (Handled::Skipped, None);
            }
            self.inbox.insert(key, now.wall_us);
            keys.push(key);
        }
        let Reaction { change, publishes, said } = self.state.react(&self.config, event);
        if out.wants_decisions() {
            self.report_change(event.order, change, out);
        }
        out.note(said);
        let reply = publishes.map(|kind| self.next_event(kind, event));
        let own = self.publishes.filter(|_| change != Change::None).map(|kind| self.next_event(kind, event));
        let publishes = reply.or(own.map(|own| BusinessEvent { lineage: event.lineage.through(self.index), ..own }));
        self.apply(now, event.order, event.basket.total, change, publishes);
        (Handled::Done(change), publishes)
    }

    fn next_event(&self, kind: Kind, cause: &BusinessEvent) -> BusinessEvent {
        BusinessEvent { id: BusinessId { source: self.me, serial: self.last_serial + 1 }, kind, ..*cause }
    }

    fn save(&mut self, now: LocalTime, messages: Arc<[Handling]>, keys: Arc<[InboxKey]>, out: &mut Effects<Node>) {
        let is_atomic = self.config.rules.saves_inbox_with_effect() || keys.is_empty();
        let inbox = if is_atomic { keys.clone() } else { Arc::default() };
        let write = out.persist(Record::Handled { messages: messages.clone(), inbox, wall_us: now.wall_us });
        messages.iter().filter_map(|own| own.publishes).for_each(|event| self.outbox.add_after(write, event));
        self.last_write =
            Some(if is_atomic { write } else { out.persist(Record::Remembered { inbox: keys, wall_us: now.wall_us }) });
    }

    /// At the orchestrator: turns each saga back whose step is overdue, and waits for the next deadline.
    fn watch_steps(&mut self, now: LocalTime, out: &mut Effects<Node>) {
        if self.state.job != Job::Orchestrate {
            return;
        }
        while let Some(&(due_us, command)) = self.deadlines.front() {
            let is_open = self.state.awaits(&command);
            if is_open && due_us > now.monotonic_us {
                break;
            }
            self.deadlines.pop_front();
            if is_open {
                let Reaction { change, publishes, said } = self.state.after_timeout(self.config.rules, &command);
                let publishes = publishes.map(|kind| self.next_event(kind, &command));
                out.note(said);
                self.apply(now, command.order, 0, change, publishes);
                let write = out.persist(Record::TimedOut { order: command.order, change, publishes });
                publishes.into_iter().for_each(|event| self.outbox.add_after(write, event));
            }
        }
        wake_at(Timer::Step, self.deadlines.front().map(|(due_us, _)| *due_us), now, out);
    }
}
