//! Applies planned faults and user actions to the world, or refuses them.

use super::{Deployment, World};
use crate::action::{check_verb, known_verbs};
use crate::action_facts::Subject;
use crate::fault_counts::FaultKind;
use crate::kernel::{EventPlace, Process};
use crate::plan::{Action, ClockAct, Cut, DiskAct, MessageAct, Refusal};
use crate::trace::{Boot, Event, EventKind, MissedItem, Sink};
use netsplit_base::random::{Purpose, mix};
use netsplit_base::{EventId, NodeId, OpId, Place};
use netsplit_node::{Core, Input};

type RequestOf<D> = <<D as Deployment>::Node as Core>::Request;

impl<D: Deployment> World<D> {
    /// Executes the user's action number `n` now. A refused action changes nothing.
    pub fn act(&mut self, n: u32, action: &Action, sink: &mut (impl Sink + ?Sized)) -> Result<Event, Refusal> {
        if self.deployment.recorded_until_us().is_some() {
            return Err(Refusal::NothingToDo("recording"));
        }
        if let Action::Choose(item) = action {
            return self.choose(*item, sink);
        }
        let event = self.perform(EventId::new(Place::hand(), n), action, sink)?;
        self.kernel.settle();
        Ok(event)
    }

    /// The node whose first start must precede an item, if that is a planned action.
    pub(super) fn awaited_start(&self, item: EventId) -> Option<NodeId> {
        if item.place() != Place::plan() {
            return None;
        }
        let node = match &self.plan.faults.get(item.n() as usize)?.action {
            Action::System { verb, node, args, text } => self.translate(verb, *node, args, text).ok()?.0,
            action => action.needs_start_of()?,
        };
        (self.node(node).is_ok() && !self.has_started(node)).then_some(node)
    }

    pub(super) fn planned(&mut self, n: u32, sink: &mut (impl Sink + ?Sized)) -> Event {
        let plan = self.plan.clone();
        let item = EventId::new(Place::plan(), n);
        let Some(planned) = plan.faults.get(n as usize) else {
            let event = self.missed(item, sink);
            self.deployment.test_end().filter(|_| event.is_test_end()).inspect(|(_, note)| sink.note(note));
            return event;
        };
        if let Action::Choose(chosen) = planned.action {
            // One step is one event: the plan makes the item due now, and it runs next.
            return match self.kernel.hasten(chosen) {
                Ok(()) => self.acted(item, &planned.action, sink),
                Err(why) => self.missed_as(MissedItem::Routine, why.number(), item, sink),
            };
        }
        match self.perform(item, &planned.action, sink) {
            Ok(event) => event,
            Err(why) => self.missed_as(MissedItem::Planned, why.number(), item, sink),
        }
    }

    /// Applies an action with the id `item` and counts its fault. All checks come first, so a refused action changes nothing.
    fn perform(&mut self, item: EventId, action: &Action, sink: &mut (impl Sink + ?Sized)) -> Result<Event, Refusal> {
        let is_on_network = matches!(action.subject(), Some(Subject::Links | Subject::Channels));
        if is_on_network {
            let now_us = self.kernel.now_us();
            self.kernel.repairs.remember_network(&self.kernel.links, now_us);
        }
        let repairs_node = self.lessens_fault_of_node(action);
        let event = self.carry_out(item, action, sink)?;
        if let Some(kind) = fault_kind(action) {
            self.kernel.fired.count(kind);
        }
        if is_on_network {
            self.kernel.repairs.judge_network(&self.kernel.links);
        } else if repairs_node {
            self.kernel.repairs.note_repair_of_node(event.at_us);
        }
        Ok(event)
    }

    /// Whether an action ends or lessens a fault of its node, unless it is refused.
    fn lessens_fault_of_node(&self, action: &Action) -> bool {
        let Some(node) = action.node() else { return false };
        let (Some(state), Some(host)) = (self.kernel.node(node), self.hosts.get(node.index())) else { return false };
        match *action {
            Action::Restart { .. } | Action::Resume(_) => true,
            Action::Slow { service_us, queue, .. } => state
                .slow
                .is_some_and(|slow| service_us < slow.service_us || (service_us == slow.service_us && queue > slow.capacity)),
            Action::Clock { act: ClockAct::Rate(rate_ppm), .. } => {
                rate_ppm.unsigned_abs() < state.clock.rate_ppm().unsigned_abs()
            }
            Action::Clock { act: ClockAct::Jump(by_us), .. } => {
                let now_us = self.kernel.now_us();
                let skew_us = state.clock.read(now_us).wall_us.saturating_sub_unsigned(now_us);
                skew_us.saturating_add(by_us).unsigned_abs() < skew_us.unsigned_abs()
            }
            Action::Disk { act: DiskAct::Full(false), .. } => host.disk.is_full(),
            Action::Disk { act: DiskAct::Fsync(_, max_us), .. } => max_us < host.disk.settings().fsync_us_max,
            _ => false,
        }
    }

    fn carry_out(&mut self, item: EventId, action: &Action, sink: &mut (impl Sink + ?Sized)) -> Result<Event, Refusal> {
        let now = self.kernel.now_us();
        match action {
            Action::Crash(node) => {
                self.expect(*node, |p| p != Process::Crashed, "already-crashed")?;
                return Ok(self.crash(*node, item, sink));
            }
            Action::Restart { node, empty } => {
                self.expect(*node, |p| p != Process::Paused, "only-paused")?;
                self.expect(*node, |p| matches!(p, Process::Crashed | Process::Halted), "not-crashed")?;
                if self.process(*node) == Process::Halted {
                    self.stop(*node, Process::Crashed);
                }
                if *empty {
                    self.hosts[node.index()].disk.wipe();
                }
                let boot = if *empty { Boot::EmptyDisk } else { Boot::WithDisk };
                return Ok(self.start(*node, boot, item, sink));
            }
            Action::Pause(node) => {
                self.expect(*node, |p| p != Process::Paused, "already-paused")?;
                self.expect(*node, |p| p == Process::Running, "not-running")?;
                if let Some(state) = self.kernel.node_mut(*node) {
                    state.process = Process::Paused;
                }
                return Ok(self.at_node(EventKind::Paused, *node, item, sink));
            }
            Action::Resume(node) => {
                self.expect(*node, |p| matches!(p, Process::Running | Process::Paused), "not-running")?;
                self.expect(*node, |p| p == Process::Paused, "not-paused")?;
                self.kernel.run(*node);
                return Ok(self.at_node(EventKind::Resumed, *node, item, sink));
            }
            Action::Request { client, operation } => {
                self.node(*client)?;
                if !self.plan.cluster.is_client(*client) {
                    return Err(Refusal::NothingToDo("not-a-client"));
                }
                self.expect(*client, |p| p != Process::Paused, "client-paused")?;
                self.expect(*client, |p| p == Process::Running, "client-down")?;
                let request = self.deployment.parse_action(operation).map_err(Refusal::BadOperation)?;
                self.cancel_pause(*client);
                self.keep_text(item, &operation.key);
                return Ok(self.invoke(*client, request, item, item, sink));
            }
            Action::System { verb, node, args, text } => {
                let (handler, request) = self.translate(verb, *node, args, text)?;
                self.expect(handler, |p| p != Process::Paused, "handler-paused")?;
                self.expect(handler, |p| p == Process::Running, "handler-down")?;
                if let Some(why) =
                    self.deployment.objection(self.core(handler), &request).filter(|_| item.place() == Place::hand())
                {
                    return Err(Refusal::NothingToDo(why));
                }
                let event = self.kernel.event(EventKind::Acted, EventPlace::Node(handler), item, item);
                self.keep_text(item, text);
                return Ok(self.hand_over(handler, request, Event { detail: action.number(), ..event }, sink));
            }
            Action::Traitor { node, act } => return self.betray(*node, act, item, sink),
            Action::Slow { node, service_us, queue } => {
                self.node(*node)?;
                self.kernel.set_slow(*node, *service_us, *queue);
            }
            Action::Cut(cut) => self.kernel.links.cut(cut)?,
            Action::Heal(links) => {
                let released = self.kernel.links.heal(links)?;
                self.kernel.unclog();
                self.kernel.release(&released);
            }
            Action::Channel(rule) => self.kernel.links.add_rule(rule)?,
            Action::ResetChannels => self.kernel.links.reset_rules(),
            Action::Clog { links, for_us } => {
                self.kernel.links.forget_clogs_before(now);
                self.kernel.links.clog(links, now, now.saturating_add(*for_us))?;
                self.kernel.reclog(links);
            }
            Action::SwizzleClog { nodes, step_us, free_order } => self.swizzle(nodes, *step_us, free_order)?,
            Action::Hold(links) => {
                self.kernel.links.hold(links)?;
                self.kernel.hold(links);
            }
            Action::Release(links) => {
                let released = self.kernel.links.release(links)?;
                self.kernel.release(&released);
            }
            Action::Message { message, act } => match action.emptied_link() {
                Some((from, to)) => self.node(from).and(self.node(to)).map(|()| self.kernel.drop_all((from, to)))?,
                None => self.act_on_message(*message, *act)?,
            },
            Action::Clock { node, act } => {
                self.node(*node)?;
                match *act {
                    ClockAct::Rate(rate_ppm) => self.kernel.set_rate(*node, rate_ppm)?,
                    ClockAct::Jump(by_us) => {
                        if let Some(state) = self.kernel.node_mut(*node) {
                            state.clock.jump(by_us);
                        }
                    }
                }
            }
            Action::Disk { node, act } => self.node(*node).and_then(|()| self.hosts[node.index()].disk.act(act))?,
            Action::Choose(chosen) => return Err(Refusal::NotEnabled(*chosen)),
            Action::Redraw(number) => self.kernel.redraw(mix(self.plan.seed, Purpose::Redraw, u64::from(*number), 0)),
            Action::StopDrawing => self.kernel.suspend_drawing(),
        }
        Ok(self.acted(item, action, sink))
    }

    /// The node that handles one of the system's own actions, and its request. The result does not depend on the world's state.
    pub fn translate(&self, verb: &str, node: NodeId, args: &[u64], text: &str) -> Result<(NodeId, RequestOf<D>), Refusal> {
        check_verb(verb, args, text, D::ACTIONS)
            .map_err(|why| Refusal::BadOperation(format!("{why} ({})", known_verbs(D::ACTIONS))))?;
        self.node(node)?;
        let (handler, request) = self.deployment.action_with_text(verb, node, args, text).map_err(Refusal::BadOperation)?;
        self.node(handler)?;
        Ok((handler, request))
    }

    /// Gives the request of a system's own action to its node, bypassing the history.
    fn hand_over(&mut self, node: NodeId, request: RequestOf<D>, event: Event, sink: &mut (impl Sink + ?Sized)) -> Event {
        self.report(&event, &request, sink);
        self.has_had_system_actions = true;
        if let Some(changed) = D::after_action(self, &request) {
            self.deployment = changed.into();
        }
        // Clients count their operations from 0 upward, so this id is unique and a reply to it completes nothing.
        let op = OpId { client: node, n: u32::MAX - event.id.n() };
        self.handle(node, Input::Request { op, request }, event.id, sink);
        event
    }

    fn crash(&mut self, node: NodeId, cause: EventId, sink: &mut (impl Sink + ?Sized)) -> Event {
        self.stop(node, Process::Crashed);
        let event = self.at_node(EventKind::Crashed, node, cause, sink);
        self.history.abandon(node, event.at_us, event.id);
        event
    }

    /// Ends the process. Its memory is lost, and unsynced writes may be too.
    pub(super) fn stop(&mut self, node: NodeId, process: Process) {
        let host = &mut self.hosts[node.index()];
        let seed = self.kernel.seed();
        host.disk.crash(seed, &mut self.kernel.fired);
        host.outbox.clear();
        host.traitor.iter_mut().for_each(|traitor| traitor.drafts.clear());
        let next_write = host.disk.next_write();
        self.kernel.stop(node, process, next_write);
        self.cancel_pause(node);
    }

    fn swizzle(&mut self, nodes: &[NodeId], step_us: u64, free_order: &[u16]) -> Result<(), Refusal> {
        let named = (0..nodes.len() as u16).all(|position| free_order.contains(&position));
        if !named || free_order.len() != nodes.len() {
            return Err(Refusal::BadValue("free-order", "a list with each node's position exactly once"));
        }
        nodes.iter().try_for_each(|node| self.node(*node))?;
        let now = self.kernel.now_us();
        self.kernel.links.forget_clogs_before(now);
        let after = |steps: usize| now.saturating_add(step_us.saturating_mul(steps as u64));
        for (freed, place) in free_order.iter().enumerate() {
            let links = self.kernel.links.around(nodes[*place as usize]);
            self.kernel.links.clog(&links, after(*place as usize), after(nodes.len() + freed))?;
        }
        for node in nodes {
            let links = self.kernel.links.around(*node);
            self.kernel.reclog(&links);
        }
        Ok(())
    }

    fn act_on_message(&mut self, message: EventId, act: MessageAct) -> Result<(), Refusal> {
        let find = |id| self.kernel.find(id).ok_or(Refusal::NoSuchMessage(id));
        let slot = find(message)?;
        match act {
            MessageAct::Deliver => self.kernel.deliver_now(slot),
            MessageAct::Drop => self.kernel.drop_now(slot),
            MessageAct::Delay(by_us) => self.kernel.delay(slot, by_us),
            MessageAct::Swap(other) => {
                let other = find(other)?;
                self.kernel.swap(slot, other);
            }
            MessageAct::Duplicate => {
                let payload = self.payloads[slot as usize].clone();
                if let Some(copy) = self.kernel.duplicate(slot) {
                    self.store(copy, payload);
                }
            }
        }
        Ok(())
    }

    fn at_node(&mut self, kind: EventKind, node: NodeId, cause: EventId, sink: &mut (impl Sink + ?Sized)) -> Event {
        let event = self.kernel.event(kind, EventPlace::Node(node), cause, cause);
        self.report(&event, &0u8, sink);
        event
    }

    fn acted(&mut self, item: EventId, action: &Action, sink: &mut (impl Sink + ?Sized)) -> Event {
        let mut event = self.kernel.event(EventKind::Acted, EventPlace::Item, item, EventId::NONE);
        event.detail = action.number();
        self.report(&event, &0u8, sink);
        event
    }

    pub(super) fn node(&self, node: NodeId) -> Result<(), Refusal> {
        if node.index() < self.hosts.len() { Ok(()) } else { Err(Refusal::NoSuchNode(node)) }
    }

    fn expect(&self, node: NodeId, right: impl Fn(Process) -> bool, otherwise: &'static str) -> Result<(), Refusal> {
        self.node(node)?;
        if right(self.process(node)) {
            return Ok(());
        }
        Err(Refusal::NothingToDo(if self.has_started(node) { otherwise } else { "not-started" }))
    }
}

/// The fault that an action counts as immediately. Other faults are counted where they take effect.
fn fault_kind(action: &Action) -> Option<FaultKind> {
    Some(match action {
        Action::Crash(_) => FaultKind::Crash,
        Action::Restart { empty: false, .. } => FaultKind::Restart,
        Action::Restart { empty: true, .. } => FaultKind::RestartEmpty,
        Action::Pause(_) => FaultKind::Pause,
        Action::SwizzleClog { .. } => FaultKind::SwizzleClog,
        Action::Cut(cut) => match cut {
            Cut::Islands(_) => FaultKind::CutIslands,
            Cut::Bridge { .. } => FaultKind::CutBridge,
            Cut::Ring(_) => FaultKind::CutRing,
            Cut::OneWay { .. } => FaultKind::CutOneWay,
            Cut::Isolate(_) => FaultKind::CutIsolate,
            Cut::Links(_) => FaultKind::CutLinks,
        },
        Action::Channel(rule) if rule.set.delay_us.is_some() => FaultKind::Delay,
        Action::Clock { act: ClockAct::Jump(_), .. } => FaultKind::ClockJump,
        Action::Clock { act: ClockAct::Rate(rate), .. } if *rate != 0 => FaultKind::ClockRate,
        Action::Disk { act: DiskAct::Fsync(..), .. } => FaultKind::FsyncDelay,
        Action::Disk { act: DiskAct::Corrupt(_), .. } => FaultKind::Corruption,
        Action::Message { act, .. } => match act {
            MessageAct::Deliver => FaultKind::MessageDelivered,
            MessageAct::Duplicate => FaultKind::MessageDuplicated,
            MessageAct::Delay(_) => FaultKind::MessageDelayed,
            MessageAct::Swap(_) => FaultKind::MessageSwapped,
            // Counted when it vanishes.
            MessageAct::Drop => return None,
        },
        Action::Clog { .. }
        | Action::Hold(_)
        | Action::Resume(_)
        | Action::Slow { .. }
        | Action::Heal(_)
        | Action::Channel(_)
        | Action::ResetChannels
        | Action::Release(_)
        | Action::Clock { .. }
        | Action::Disk { .. }
        | Action::Request { .. }
        | Action::Choose(_)
        | Action::Redraw(_)
        | Action::StopDrawing
        | Action::System { .. }
        | Action::Traitor { .. } => return None,
    })
}
