//! One step of the world: executes a due item, passes the input to a core and carries out its effects.
//!
//! One function runs an item, whether it is due or was chosen early. An item that the user or a search chooses runs at the
//! current time, so all other items keep their times.

use super::{Deployment, MessageOf, RecordOf, World};
use crate::disk::{Disk, Pending};
use crate::kernel::{self, Envelope, EventPlace, Item, Process};
use crate::panics::{self, NODE_PANICS};
use crate::plan::Refusal;
use crate::trace::{Boot, Event, EventKind, Loss, MissedItem, Sink};
use crate::traitor::{Behavior, Face};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::{Encode, EventId, LocalTime, NodeId, Note, Place};
use netsplit_node::{Core, Effect, Effects, Input, Message, TimerName};

impl<D: Deployment> World<D> {
    /// Lets time pass, at most until the next item is due.
    pub fn advance_to(&mut self, at_us: u64) {
        self.kernel.advance_to(at_us);
    }

    /// Executes the earliest due item. `None` if nothing will ever happen again.
    pub fn step(&mut self, sink: &mut (impl Sink + ?Sized)) -> Option<Event> {
        let item = self.early_start().or_else(|| self.kernel.pop())?;
        let event = self.execute(item, sink);
        self.kernel.settle();
        if self.deployment.recorded_until_us().is_some_and(|end_us| self.kernel.next_due_us() > Some(end_us)) {
            self.kernel.clear_queue();
        }
        Some(event)
    }

    /// The plan's actions precede all other items of their microsecond. At time zero, one that needs a node lets it start first.
    #[inline]
    fn early_start(&self) -> Option<Item> {
        if self.kernel.now_us() > 0 {
            return None;
        }
        self.awaited_start(self.kernel.next_item()?).map(Item::Start)
    }

    /// Arms a timer of a node with a perfect clock from outside, unless it is armed.
    pub fn ensure_timer(&mut self, node: NodeId, timer: u8, due_us: u64, cause: EventId) {
        if self.kernel.timer(node, timer).is_none() {
            let delay_us = due_us.saturating_sub(self.kernel.now_us());
            self.kernel.set_timer(node, timer, delay_us, delay_us, cause);
            self.kernel.settle();
        }
    }

    /// Executes this enabled item now, whatever is due before it.
    pub fn choose(&mut self, id: EventId, sink: &mut (impl Sink + ?Sized)) -> Result<Event, Refusal> {
        let item = self.kernel.choose(id)?;
        let event = self.execute(item, sink);
        self.kernel.settle();
        Ok(event)
    }

    fn execute(&mut self, item: Item, sink: &mut (impl Sink + ?Sized)) -> Event {
        if D::LISTS_SENDS {
            self.scratch.launched.clear();
        }
        match item {
            Item::Deliver(slot) => self.deliver(slot, sink),
            Item::Lose(slot, reason) => self.lose(slot, reason, sink),
            Item::Timer(node, timer, cause) => self.fire(node, timer, cause, sink),
            Item::Write(node) => self.complete_write(node, sink),
            Item::Start(node) => self.start(node, Boot::First, EventId::NONE, sink),
            Item::Generated(client, n) => self.generated(client, n, sink),
            Item::Scripted(client, n) => self.scripted(client, n, sink),
            Item::Planned(n) => self.planned(n, sink),
        }
    }

    fn deliver(&mut self, slot: u32, sink: &mut (impl Sink + ?Sized)) -> Event {
        let flight = self.kernel.land(slot, None);
        let Some(message) = self.payloads[slot as usize].take() else { unreachable!("every flight has a payload") };
        let Envelope { from, to, kind, .. } = flight.envelope;
        let mut event = self.kernel.event(EventKind::Delivered, EventPlace::Node(to), flight.id, flight.cause);
        (event.sub, event.peer, event.detail) = (kind, from, message.figure());
        self.report(&event, &message, sink);
        if self.is_for_second_face(&flight) {
            self.handle_as_second_face(to, Input::Message { from, message }, event.id, sink);
        } else if self.traitor(to).is_some_and(|traitor| traitor.behavior == Behavior::Write) {
            self.handle(to, Input::Message { from, message: message.clone() }, event.id, sink);
            self.draft_follow_up(to, &message, event.id, sink);
        } else {
            self.handle(to, Input::Message { from, message }, event.id, sink);
        }
        event
    }

    fn fire(&mut self, node: NodeId, timer: u8, cause: EventId, sink: &mut (impl Sink + ?Sized)) -> Event {
        let item = kernel::timer_item(node, timer);
        let mut event = self.kernel.event(EventKind::TimerFired, EventPlace::Node(node), item, cause);
        event.sub = timer;
        self.report(&event, &timer, sink);
        if let Some(timer) = TimerName::from_index(timer) {
            self.handle(node, Input::Timer(timer), event.id, sink);
        } else if let Some(timer) = timer.checked_sub(self.kernel.timers()).and_then(TimerName::from_index) {
            self.handle_as_second_face(node, Input::Timer(timer), event.id, sink);
        }
        event
    }

    fn complete_write(&mut self, node: NodeId, sink: &mut (impl Sink + ?Sized)) -> Event {
        let host = &mut self.hosts[node.index()];
        let Some(Pending { write, record, cause, fails, .. }) = host.disk.complete(&mut self.kernel.fired) else {
            unreachable!("the kernel schedules a completion for each pending write")
        };
        let kind = if fails { EventKind::WriteFailed } else { EventKind::Persisted };
        let mut event = self.kernel.event(kind, EventPlace::Node(node), Disk::<RecordOf<D>>::item(node, write), cause);
        let summary = <D::Node as Core>::told(&record);
        (event.sub, event.peer, event.detail) = (summary.kind, summary.node, summary.figure);
        self.report(&event, &record, sink);
        if fails {
            self.handle(node, Input::WriteFailed(write), event.id, sink);
            return event;
        }
        let host = &mut self.hosts[node.index()];
        host.synced = Some(write);
        // Outputs that waited for this write go out first, in their original order.
        let ready = host.outbox.partition_point(|(after, ..)| *after <= write);
        let released: Vec<_> = host.outbox.drain(..ready).collect();
        for (_, to, message) in released {
            self.send(node, to, message, event.id, sink);
        }
        self.handle(node, Input::Persisted(write), event.id, sink);
        event
    }

    pub(super) fn start(&mut self, node: NodeId, boot: Boot, cause: EventId, sink: &mut (impl Sink + ?Sized)) -> Event {
        self.kernel.run(node);
        let host = &mut self.hosts[node.index()];
        host.core = self.deployment.reboot(node, &host.core);
        let disk = host.disk.read();
        let item = EventId::new(Place::of_node(netsplit_base::ids::PlaceKind::Node, node), 0);
        let mut event = self.kernel.event(EventKind::Started, EventPlace::Node(node), item, cause);
        event.detail = boot as u32;
        self.report(&event, &event.detail, sink);
        if boot == Boot::First {
            self.schedule_first_operation(node);
        } else {
            self.restart_loop(node, &event);
        }
        self.start_second_face(node, &disk, event.id);
        self.handle(node, Input::Started { disk }, event.id, sink);
        event
    }

    pub(super) fn invoke(
        &mut self,
        client: NodeId,
        request: <D::Node as Core>::Request,
        item: EventId,
        cause: EventId,
        sink: &mut (impl Sink + ?Sized),
    ) -> Event {
        let event = self.kernel.event(EventKind::Invoked, EventPlace::Node(client), item, cause);
        self.report(&event, &request, sink);
        if let Some(op) = self.history.invoke(client, request.clone(), event.at_us, event.id) {
            self.handle(client, Input::Request { op, request }, event.id, sink);
        }
        event
    }

    fn generated(&mut self, client: NodeId, n: u32, sink: &mut (impl Sink + ?Sized)) -> Event {
        let item = kernel::generated_item(client, n);
        let plan = self.plan.clone();
        let Some(generator) = &plan.workload.generator else { return self.missed(item, sink) };
        let mut draws = Sequence::new(plan.seed, Purpose::Workload, item.0);
        let due_us = self.kernel.now_us().saturating_add(draws.range(generator.every_us_min, generator.every_us_max));
        if !self.is_closed_loop
            && let Some(due_us) = (due_us < generator.end_us).then_some(due_us).or_else(|| D::late_turn_us(self, client, due_us))
        {
            self.kernel.schedule_generated(client, n + 1, due_us);
        }
        if self.process(client) != Process::Running {
            return self.missed(item, sink);
        }
        let Some((client, request)) = D::take_turn(self, generator, client, n, &mut draws) else {
            return self.missed(item, sink);
        };
        self.invoke(client, request, item, EventId::NONE, sink)
    }

    fn schedule_first_operation(&mut self, client: NodeId) {
        let Some(generator) = &self.plan.workload.generator else { return };
        if self.plan.cluster.is_client(client) {
            let mut draws = Sequence::new(self.plan.seed, Purpose::Workload, client.0 as u64);
            let due_us = generator.start_us.saturating_add(draws.range(0, generator.every_us_max));
            if due_us < generator.end_us {
                self.kernel.schedule_generated(client, 0, due_us);
            }
        }
    }

    fn scripted(&mut self, client: NodeId, n: u32, sink: &mut (impl Sink + ?Sized)) -> Event {
        let item = kernel::scripted_item(client, n);
        let plan = self.plan.clone();
        let parsed = plan.workload.operations.get(n as usize).map(|planned| self.deployment.parse(&planned.operation));
        match parsed {
            Some(Ok(request)) if self.process(client) == Process::Running => {
                self.cancel_pause(client);
                self.keep_text(item, &plan.workload.operations[n as usize].operation.key);
                self.invoke(client, request, item, EventId::NONE, sink)
            }
            Some(Ok(_)) => self.missed_as(MissedItem::Planned, Refusal::NothingToDo("client-down").number(), item, sink),
            _ => self.missed(item, sink),
        }
    }

    pub(super) fn keep_text(&mut self, item: EventId, text: &str) {
        if D::KEEPS_TEXTS && !text.is_empty() {
            self.scratch.typed = Some((item, text.to_owned()));
        }
    }

    /// The key of the request, or the text of the action, that the latest event has carried out.
    pub fn typed_text(&self, event: &Event) -> Option<&str> {
        let (item, text) = self.scratch.typed.as_ref()?;
        (*item == event.item).then_some(text.as_str())
    }

    fn lose(&mut self, slot: u32, reason: Loss, sink: &mut (impl Sink + ?Sized)) -> Event {
        let flight = self.kernel.land(slot, Some(reason));
        self.payloads[slot as usize] = None;
        let Envelope { from, to, kind, .. } = flight.envelope;
        let mut event = self.kernel.event(EventKind::Lost, EventPlace::Loss((from, to)), flight.id, flight.cause);
        (event.sub, event.peer, event.detail) = (kind, to, reason as u32);
        self.report(&event, &(reason as u8), sink);
        event
    }

    pub(super) fn missed(&mut self, item: EventId, sink: &mut (impl Sink + ?Sized)) -> Event {
        self.missed_as(MissedItem::Routine, 0, item, sink)
    }

    /// Reports and returns the event for a scheduled `item` that could not be executed. `reason` is its refusal's number, or 0.
    pub(super) fn missed_as(&mut self, missed: MissedItem, reason: u8, item: EventId, sink: &mut (impl Sink + ?Sized)) -> Event {
        let detail = missed as u32;
        let event = Event { detail, sub: reason, ..self.kernel.event(EventKind::Missed, EventPlace::Item, item, EventId::NONE) };
        self.report(&event, &0u8, sink);
        event
    }

    /// Adds an event to the run's fingerprint and passes it to the sink.
    #[inline]
    pub(super) fn report(&mut self, event: &Event, payload: &impl Encode, sink: &mut (impl Sink + ?Sized)) {
        let bytes = &mut self.scratch.bytes;
        bytes.clear();
        bytes.u64(event.id.0);
        bytes.u64(event.at_us);
        bytes.u8(event.kind as u8);
        bytes.u64(event.cause.0);
        let head = bytes.bytes().len();
        bytes.put(payload);
        self.kernel.hash.update(bytes.bytes());
        sink.carried(&bytes.bytes()[head..]);
        sink.event(event);
    }

    /// Passes an input to a core and executes its outputs.
    #[inline]
    pub(super) fn handle(&mut self, node: NodeId, input: Input<D::Node>, event: EventId, sink: &mut (impl Sink + ?Sized)) {
        let now_us = self.kernel.now_us();
        let Some(state) = self.kernel.node(node) else { return };
        let local = state.clock.read(now_us);
        let mut effects = std::mem::take(&mut self.scratch.effects);
        let host = &mut self.hosts[node.index()];
        effects.begin(host.disk.next_write());
        if self.catches_panics {
            self.handle_and_catch(node, local, input, &mut effects);
        } else {
            host.core.handle(local, input, &mut effects);
        }
        for effect in effects.drain() {
            match effect {
                Effect::Send { to, message, after } => match after {
                    Some(write) if self.hosts[node.index()].synced.is_none_or(|synced| synced < write) => {
                        let outbox = &mut self.hosts[node.index()].outbox;
                        let place = outbox.partition_point(|(other, ..)| *other <= write);
                        outbox.insert(place, (write, to, message));
                    }
                    _ => self.send(node, to, message, event, sink),
                },
                Effect::SetTimer { timer, delay_us_min, delay_us_max } => {
                    self.kernel.set_timer(node, timer.index(), delay_us_min, delay_us_max, event);
                }
                Effect::CancelTimer(timer) => self.kernel.cancel_timer(node, timer.index()),
                Effect::Persist { write, record } => {
                    let seed = self.kernel.seed();
                    let due_us = self.hosts[node.index()].disk.write(seed, now_us, write, record, event);
                    self.kernel.schedule_write(Disk::<RecordOf<D>>::item(node, write), due_us);
                }
                Effect::Reply { op, outcome } => {
                    if self.history.complete(op, outcome, now_us, event) {
                        self.begin_pause(op.client);
                    }
                }
                Effect::Note(note) => sink.note(&note),
                Effect::Violation(note) => {
                    sink.note(&note);
                    // No check judges a traitor, but its code must not panic.
                    if !self.is_traitor(node) || self.scratch.panic.is_some() {
                        self.violations.push((event, note));
                    }
                    self.stop(node, Process::Halted);
                    break;
                }
                Effect::Exit(note) => {
                    sink.note(&note);
                    self.stop(node, Process::Crashed);
                    break;
                }
            }
        }
        self.scratch.effects = effects;
    }

    /// Passes an input to a core. If that panics, a violation replaces the effects so far.
    #[cold]
    fn handle_and_catch(&mut self, node: NodeId, now: LocalTime, input: Input<D::Node>, effects: &mut Effects<D::Node>) {
        let host = &mut self.hosts[node.index()];
        let mut input = Some(input);
        let handled = panics::catch(&mut || {
            if let Some(input) = input.take() {
                host.core.handle(now, input, effects);
            }
        });
        if let Err(message) = handled {
            effects.begin(host.disk.next_write());
            effects.violation(Note::new(&NODE_PANICS, [node.0.into()]));
            self.scratch.panic = Some(message);
        }
    }

    #[inline]
    fn send(&mut self, from: NodeId, to: NodeId, message: MessageOf<D>, cause: EventId, sink: &mut (impl Sink + ?Sized)) {
        if self.is_traitor(from) {
            self.send_as_traitor(from, to, message, cause, sink);
        } else if self.is_receiver(from, to) {
            self.launch(from, to, message, cause, None);
        }
    }

    /// Whether the network has a link to `to`. Any other message disappears, as on a real network.
    #[inline]
    pub(super) fn is_receiver(&self, from: NodeId, to: NodeId) -> bool {
        self.node(to).is_ok() && (from != to || D::SENDS_TO_ITSELF)
    }

    /// Puts a message on the network, perhaps for one face of its receiver.
    #[inline]
    pub(super) fn launch(&mut self, from: NodeId, to: NodeId, message: MessageOf<D>, cause: EventId, face: Option<Face>) {
        let kind = message.kind();
        let class = <MessageOf<D> as Message>::KINDS.get(kind as usize).map_or(netsplit_node::Class::OneWay, |kind| kind.class);
        let envelope = Envelope { from, to, kind, class, size_bytes: message.size_bytes(), count: message.count() };
        let (slot, copy) = self.kernel.send(envelope, cause);
        if let Some(delay_us) = self.deployment.least_delay_us(&message) {
            for slot in copy.into_iter().chain([slot]) {
                self.kernel.prolong(slot, delay_us);
            }
        }
        if let Some(face) = face {
            copy.into_iter().chain([slot]).for_each(|slot| self.kernel.address_to_face(slot, face));
        }
        if let Some(copy) = copy {
            self.store(copy, Some(message.clone()));
        }
        self.store(slot, Some(message));
    }

    #[inline]
    pub(super) fn store(&mut self, slot: u32, payload: Option<MessageOf<D>>) {
        if D::LISTS_SENDS {
            self.scratch.launched.push(slot);
        }
        if self.payloads.len() != self.kernel.slot_count() {
            self.payloads.resize(self.kernel.slot_count(), None);
        }
        self.payloads[slot as usize] = payload;
    }
}
