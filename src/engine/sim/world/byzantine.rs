//! Carries out what a traitor does: changes or withholds its messages, holds them as drafts, and runs its second face.
//!
//! A traitor is a Byzantine node. It runs the ordinary core, and its second face is a copy of that core which talks to other
//! peers. A run without a traitor keeps none of this state. Checkers judge only honest nodes.

use super::{Deployment, MessageOf, RecordOf, World};
use crate::fault_counts::FaultKind;
use crate::kernel::{EventPlace, Flight, Process};
use crate::plan::{Action, Refusal};
use crate::trace::{Event, EventKind, NoTrace, Sink};
use crate::traitor::{
    Behavior, DRAFTS_MAX, Draft, Face, LieKind, SILENT, SecondFace, SentDraft, TRUTH, Traitor, TraitorAct, Version, find_lie,
    notes,
};
use netsplit_base::{Encoder, EventId, NodeId, Note};
use netsplit_node::{Core, Effect, Input, Message, Slot, TimerName};
use std::collections::VecDeque;
use std::sync::Arc;

impl<D: Deployment> World<D> {
    /// Whether a node is a traitor. It remains one through crashes and restarts.
    #[inline]
    pub fn is_traitor(&self, node: NodeId) -> bool {
        self.traitor(node).is_some()
    }

    #[inline]
    pub fn traitor(&self, node: NodeId) -> Option<&Traitor<D::Node>> {
        D::LIES?;
        self.hosts.get(node.index())?.traitor.as_deref()
    }

    /// A node's core, then its second face if it has one.
    pub fn faces(&self, node: NodeId) -> impl Iterator<Item = &D::Node> {
        [self.core(node)].into_iter().chain(self.second_face(node).map(|second| &second.core))
    }

    /// A copy of the world with a node's second face in place of its core, so that the system can describe that face.
    pub fn showing_second_face(&self, node: NodeId) -> Option<World<D>> {
        let core = self.second_face(node)?.core.clone();
        let mut world = self.clone();
        world.hosts[node.index()].core = core;
        Some(world)
    }

    /// What a receiver gets if a traitor tells this lie now; `None` if the lie does not apply to the message.
    pub fn version(&self, node: NodeId, lie: &'static str, to: NodeId, truth: &MessageOf<D>) -> Option<Version<MessageOf<D>>> {
        let message = match lie {
            TRUTH => Some(truth.clone()),
            SILENT => None,
            _ => Some(self.deployment.lie(lie, self.core(node), to, truth)?),
        };
        Some(Version { to, lie, message })
    }

    fn traitor_mut(&mut self, node: NodeId) -> Option<&mut Traitor<D::Node>> {
        self.hosts[node.index()].traitor.as_deref_mut()
    }

    /// The core of a traitor's second face.
    pub fn second_core(&self, node: NodeId) -> Option<&D::Node> {
        self.second_face(node).map(|face| &face.core)
    }

    #[inline]
    fn second_face(&self, node: NodeId) -> Option<&SecondFace<D::Node>> {
        self.traitor(node)?.second.as_ref()
    }

    fn second_face_mut(&mut self, node: NodeId) -> Option<&mut SecondFace<D::Node>> {
        self.traitor_mut(node)?.second.as_mut()
    }

    // ---- acts

    /// Executes a traitor's act with the id `item`. A refused act changes nothing.
    pub(super) fn betray(
        &mut self,
        node: NodeId,
        act: &TraitorAct,
        item: EventId,
        sink: &mut (impl Sink + ?Sized),
    ) -> Result<Event, Refusal> {
        act.check(node, D::LIES, self.plan.cluster)?;
        let behavior = match act {
            TraitorAct::Tell(told) => return self.tell(node, told, item, sink),
            TraitorAct::Behave { lie, to } => {
                let lie = find_lie(lie, D::LIES.unwrap_or_default())?;
                let by_default = to.is_empty() && lie.kind == LieKind::Equivocation;
                Behavior::Behave { lie: lie.id, to: if by_default { self.later_half(node) } else { to.clone() } }
            }
            TraitorAct::Split(audience) => Behavior::Split(audience.clone()),
            TraitorAct::Write => Behavior::Write,
        };
        let event = self.traitor_event(node, act.number(), item, sink);
        self.change_behavior(node, behavior, event.id);
        Ok(event)
    }

    /// The later half of the other servers, rounded down, but at least one.
    fn later_half(&self, node: NodeId) -> Vec<NodeId> {
        let mut others: Vec<NodeId> = (0..self.plan.cluster.servers).map(NodeId).filter(|other| *other != node).collect();
        others.split_off(others.len().saturating_sub((others.len() / 2).max(1)))
    }

    /// The act happens at the node, so that messages can start from it. A node's first event must be its start, though.
    fn traitor_event(&mut self, node: NodeId, act: u8, item: EventId, sink: &mut (impl Sink + ?Sized)) -> Event {
        let (place, cause) =
            if self.has_started(node) { (EventPlace::Node(node), item) } else { (EventPlace::Item, EventId::NONE) };
        let event = Event { sub: act, detail: Action::TRAITOR, ..self.kernel.event(EventKind::Acted, place, item, cause) };
        self.report(&event, &act, sink);
        event
    }

    fn change_behavior(&mut self, node: NodeId, behavior: Behavior, event: EventId) {
        let traitor = self.hosts[node.index()].traitor.get_or_insert_with(|| Box::new(Traitor::new(behavior.clone())));
        if behavior != Behavior::Write {
            traitor.drafts.clear();
        }
        traitor.behavior = behavior;
        match (&traitor.behavior, &traitor.second) {
            (Behavior::Split(_), Some(_)) => {}
            (Behavior::Split(_), None) => self.split(node, event),
            _ => {
                traitor.second = None;
                self.kernel.cancel_second_timers(node);
            }
        }
    }

    /// Copies the core and its timers. The copy needs no disk, so whatever waits for a write happens at once.
    fn split(&mut self, node: NodeId, event: EventId) {
        let host = &self.hosts[node.index()];
        let second = SecondFace { core: host.core.clone(), next_write: host.disk.next_write(), stopped: false };
        let written: VecDeque<_> = host.disk.pending().map(|pending| Input::Persisted(pending.write)).collect();
        let waiting = host.outbox.clone();
        if let Some(traitor) = self.traitor_mut(node) {
            traitor.second = Some(second);
        }
        self.kernel.copy_timers_to_second_face(node);
        for (_, to, message) in waiting {
            self.send_as_face(node, Face::Second, to, message, event);
        }
        self.run_second_face(node, written, event, &mut NoTrace);
    }

    fn tell(
        &mut self,
        node: NodeId,
        told: &[(NodeId, String)],
        item: EventId,
        sink: &mut (impl Sink + ?Sized),
    ) -> Result<Event, Refusal> {
        let draft = self.traitor(node).and_then(|traitor| traitor.drafts.front()).ok_or(Refusal::NothingToDo("no-draft"))?;
        if self.process(node) == Process::Paused {
            return Err(Refusal::NothingToDo("handler-paused"));
        }
        if told.iter().any(|(to, _)| !draft.receivers.contains(to)) {
            return Err(Refusal::NothingToDo("not-a-receiver"));
        }
        if (1..told.len()).any(|at| told[..at].iter().any(|(to, _)| *to == told[at].0)) {
            return Err(Refusal::BadValue("tell", "a list with each receiver at most once"));
        }
        let version = |to: &NodeId| {
            let id = told.iter().find(|(listed, _)| listed == to).map_or(TRUTH, |(_, id)| id);
            let lie = find_lie(id, D::LIES.unwrap_or_default())?;
            self.version(node, lie.id, *to, &draft.message).ok_or(Refusal::NothingToDo("lie-does-not-apply"))
        };
        let versions = draft.receivers.iter().map(version).collect::<Result<Vec<_>, _>>()?;
        let sent = Arc::new(SentDraft { truth: draft.message.clone(), versions, fingerprint: draft.fingerprint });
        let event = self.traitor_event(node, TraitorAct::TELL, item, sink);
        for version in &sent.versions {
            self.send_version(node, &sent.truth, version.clone(), event.id, sink);
        }
        if let Some(traitor) = self.traitor_mut(node) {
            traitor.drafts.pop_front();
            if traitor.sent.len() == DRAFTS_MAX {
                traitor.sent.pop_front();
            }
            traitor.sent.push_back(sent);
        }
        Ok(event)
    }

    // ---- messages that leave a traitor

    /// Sends, changes, withholds or holds a message of a traitor's first core.
    #[cold]
    pub(super) fn send_as_traitor(
        &mut self,
        from: NodeId,
        to: NodeId,
        truth: MessageOf<D>,
        cause: EventId,
        sink: &mut (impl Sink + ?Sized),
    ) {
        let Some(traitor) = self.traitor(from).filter(|_| self.is_receiver(from, to)) else { return };
        let version = match &traitor.behavior {
            Behavior::Split(_) => return self.send_as_face(from, Face::First, to, truth, cause),
            Behavior::Write if !D::is_routine(&truth) => return self.hold_as_draft(from, to, truth, cause, sink),
            Behavior::Behave { lie, to: deceived } if deceived.is_empty() || deceived.contains(&to) => {
                self.version(from, lie, to, &truth)
            }
            Behavior::Write | Behavior::Behave { .. } => None,
        };
        match version {
            Some(version) => self.send_version(from, &truth, version, cause, sink),
            None => self.launch(from, to, truth, cause, None),
        }
    }

    fn send_version(
        &mut self,
        from: NodeId,
        truth: &MessageOf<D>,
        Version { to, lie, message }: Version<MessageOf<D>>,
        cause: EventId,
        sink: &mut (impl Sink + ?Sized),
    ) {
        let (receiver, kind) = (to.0.into(), truth.kind().into());
        let Some(message) = message else {
            self.kernel.fired.count(FaultKind::Silence);
            let note = if D::is_routine(truth) { &notes::STAYS_SILENT } else { &notes::WITHHOLDS };
            return sink.note(&Note::new(note, [receiver, kind]));
        };
        if lie != TRUTH {
            self.kernel.fired.count(FaultKind::Lie);
            sink.note(&Note::new(&notes::LIES, [receiver, kind, notes::lie_number(lie)]));
        }
        self.launch(from, to, message, cause, None);
    }

    #[cold]
    pub(super) fn draft_follow_up(
        &mut self,
        node: NodeId,
        received: &MessageOf<D>,
        event: EventId,
        sink: &mut (impl Sink + ?Sized),
    ) {
        let Some(message) = self.deployment.follow_up(self.core(node), received) else { return };
        for to in (0..self.plan.cluster.servers).map(NodeId) {
            self.send_as_traitor(node, to, message.clone(), event, sink);
        }
    }

    /// A resend repeats the earlier choice, or waits for it. A message beyond the limit of drafts is withheld.
    fn hold_as_draft(&mut self, from: NodeId, to: NodeId, truth: MessageOf<D>, event: EventId, sink: &mut (impl Sink + ?Sized)) {
        let mut bytes = Encoder::new();
        bytes.put(&truth);
        let fingerprint = bytes.fingerprint();
        let Some(traitor) = self.traitor_mut(from) else { return };
        if let Some(version) = traitor.decided(fingerprint, to).cloned() {
            return self.send_version(from, &truth, version, event, sink);
        }
        let drafts = &mut traitor.drafts;
        if drafts.iter().any(|draft| draft.fingerprint == fingerprint && draft.receivers.contains(&to)) {
            return;
        }
        if let Some(draft) = drafts.iter_mut().find(|draft| draft.fingerprint == fingerprint && draft.event == event) {
            draft.receivers.push(to);
        } else if drafts.len() < DRAFTS_MAX {
            sink.note(&Note::new(&notes::DRAFTS, [truth.kind().into()]));
            drafts.push_back(Draft { message: truth, receivers: vec![to], fingerprint, event });
        } else {
            self.send_version(from, &truth, Version { to, lie: SILENT, message: None }, event, sink);
        }
    }

    /// A face reaches only its own audience, and the same face of another two-faced traitor.
    fn send_as_face(&mut self, from: NodeId, face: Face, to: NodeId, message: MessageOf<D>, cause: EventId) {
        let is_two_faced = self.second_face(to).is_some();
        let listens = is_two_faced || self.traitor(from).is_some_and(|traitor| traitor.face_toward(to) == face);
        if listens && self.is_receiver(from, to) {
            if face == Face::Second {
                self.kernel.fired.count(FaultKind::SecondFace);
            }
            self.launch(from, to, message, cause, is_two_faced.then_some(face));
        }
    }

    // ---- the second face

    /// Whether a message goes to its receiver's second face.
    #[inline]
    pub(super) fn is_for_second_face(&self, flight: &Flight) -> bool {
        let two_faced = self.traitor(flight.envelope.to).filter(|traitor| traitor.second.is_some());
        two_faced.is_some_and(|traitor| flight.face.unwrap_or_else(|| traitor.face_toward(flight.envelope.from)) == Face::Second)
    }

    /// Passes an input to a node's second face, in an event of its own.
    #[cold]
    pub(super) fn handle_as_second_face(
        &mut self,
        node: NodeId,
        input: Input<D::Node>,
        event: EventId,
        sink: &mut (impl Sink + ?Sized),
    ) {
        sink.note(&Note::new(&notes::SECOND_FACE, []));
        self.run_second_face(node, [input].into(), event, sink);
    }

    /// Boots a node's second face, if it has one, from the first face's disk. The event's notes are the first face's.
    pub(super) fn start_second_face(&mut self, node: NodeId, disk: &[Slot<RecordOf<D>>], event: EventId) {
        if self.second_face(node).is_none() {
            return;
        }
        let booted = SecondFace {
            core: self.deployment.boot(node),
            next_write: self.hosts[node.index()].disk.next_write(),
            stopped: false,
        };
        if let Some(second) = self.second_face_mut(node) {
            *second = booted;
        }
        self.run_second_face(node, [Input::Started { disk: disk.to_vec() }].into(), event, &mut NoTrace);
    }

    /// Handles the inputs, and the completion of every write that they cause.
    fn run_second_face(
        &mut self,
        node: NodeId,
        mut inputs: VecDeque<Input<D::Node>>,
        event: EventId,
        sink: &mut (impl Sink + ?Sized),
    ) {
        let (now, timers) = (self.local_time(node), self.kernel.timers());
        // The second face reports its decisions whenever the other cores do.
        let mut effects = self.scratch.effects.inside();
        while let Some(input) = inputs.pop_front()
            && let Some(second) = self.second_face_mut(node).filter(|second| !second.stopped)
        {
            effects.begin(second.next_write);
            second.core.handle(now, input, &mut effects);
            second.next_write += effects.list().iter().filter(|effect| matches!(effect, Effect::Persist { .. })).count() as u32;
            second.stopped = effects.list().iter().any(|effect| matches!(effect, Effect::Violation(_) | Effect::Exit(_)));
            for effect in effects.drain() {
                match effect {
                    Effect::Send { to, message, .. } => self.send_as_face(node, Face::Second, to, message, event),
                    Effect::SetTimer { timer, delay_us_min, delay_us_max } => {
                        self.kernel.set_timer(node, timers + timer.index(), delay_us_min, delay_us_max, event);
                    }
                    Effect::CancelTimer(timer) => self.kernel.cancel_timer(node, timers + timer.index()),
                    Effect::Persist { write, .. } => inputs.push_back(Input::Persisted(write)),
                    // Only clients have operations.
                    Effect::Reply { .. } => {}
                    Effect::Note(note) => sink.note(&note),
                    Effect::Violation(note) | Effect::Exit(note) => {
                        sink.note(&note);
                        self.kernel.cancel_second_timers(node);
                        break;
                    }
                }
            }
        }
    }
}
