//! A running system: a world with its live checkers, behind the object-safe [`Run`].

use super::halt::{CheckedEvent, FirstHalt};
use super::symmetry::Renamed;
use super::{NodeDisplay, System, traitors};
use crate::byzantine::TraitorView;
use crate::checker::Checker;
use crate::conflict::Conflict;
use crate::consistency::{Consistency, is_unsupported};
use crate::inspect::{
    Detail, Enabled, EntryView, Field, LinkView, MessageView, NodeStatus, NodeView, OperationTimes, OperationView, SystemInfo,
    TimerView, Verdict,
};
use crate::members::Members;
use crate::program::ProgramInfo;
use crate::requirements::Requirement;
use crate::run::Run;
use crate::stored::Stored;
use crate::tally::Tally;
use crate::tolerance::Tolerance;
use crate::validate::OpenError;
use netsplit_base::ids::PlaceKind;
use netsplit_base::renaming::{self, Renaming};
use netsplit_base::{Encoder, EventId, Fingerprint, NodeId, Note, OpId, sorted};
use netsplit_node::{Class, Core, Outcome, TimerName};
use netsplit_sim::World;
use netsplit_sim::fault_counts::FaultCounts;
use netsplit_sim::history::{self, PENDING};
use netsplit_sim::kernel::{Flight, Process, timer_item};
use netsplit_sim::naming::NodeNames;
use netsplit_sim::panics;
use netsplit_sim::plan::{Action, Cluster, Cut, Operation, Plan, Refusal};
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_sim::traitor::{Lie, TraitorAct};
use std::any::Any;
use std::sync::Arc;

/// A world and its checkers.
#[derive(Clone)]
pub struct CheckedWorld<S: System> {
    world: World<S>,
    checks: S::Checks,
    consistency: Option<Consistency>,
    halt: FirstHalt,
    checking: bool,
    /// The number of requests for a data type that the system does not have.
    unsupported: u64,
    /// The user's most recent actions, kept so that their events can be described.
    user_actions: Vec<(u32, Action)>,
}

impl<S: System> CheckedWorld<S> {
    /// Opens a plan with concrete types, for benchmarks and searches. Unlike `systems::open`, it does not validate the
    /// parts that all systems share.
    pub fn open(plan: &Plan) -> Result<CheckedWorld<S>, OpenError> {
        let deployment = S::deploy(plan)?;
        Ok(CheckedWorld::new(World::new(Arc::new(plan.clone()), deployment)))
    }

    /// Adds checkers to a world that has not executed an event yet.
    pub fn new(world: World<S>) -> CheckedWorld<S> {
        let checks = world.deployment().checks(world.plan().cluster);
        let promised = world.deployment().promised_models();
        let consistency = promised.map(|models| Consistency::new(world.deployment(), models, world.plan().cluster.servers));
        CheckedWorld {
            world,
            checks,
            consistency,
            halt: FirstHalt::default(),
            checking: true,
            unsupported: 0,
            user_actions: Vec::new(),
        }
    }

    /// Downcasts a run; `None` if it belongs to another system.
    pub fn of(run: &dyn Run) -> Option<&CheckedWorld<S>> {
        run.as_any()?.downcast_ref()
    }

    /// The checkers, with their concrete types.
    pub fn checks(&self) -> &S::Checks {
        &self.checks
    }

    /// The world, with its concrete types.
    pub fn world(&self) -> &World<S> {
        &self.world
    }

    pub fn world_mut(&mut self) -> &mut World<S> {
        &mut self.world
    }

    /// Executes the earliest due item without dynamic dispatch.
    #[inline]
    pub fn step_with(&mut self, sink: &mut (impl Sink + ?Sized)) -> Option<Event> {
        let event = self.world.step(sink)?;
        self.finish(&event, sink);
        Some(event)
    }

    /// Follows every event.
    #[inline]
    pub(crate) fn finish(&mut self, event: &Event, sink: &mut (impl Sink + ?Sized)) {
        if S::LIES.is_some() && event.is_traitor_act() && event.sub == TraitorAct::TELL {
            event.node().and_then(|node| traitors::told(&self.world, node)).inspect(|note| sink.note(note));
        }
        if self.world.catches_panics() { self.check_and_catch(event) } else { self.check(event) }
    }

    /// Checks an event of a user's system. After a checker's panic its records are incomplete, so checking stops.
    #[cold]
    fn check_and_catch(&mut self, event: &Event) {
        let check_panic = panics::catch(&mut || self.check(event)).err();
        self.checking &= check_panic.is_none();
        let has_failed = self.violation_count() > 0;
        let node_panic = self.world.take_panic();
        self.halt.record(CheckedEvent { event, reported: self.world.violations().last(), node_panic, check_panic, has_failed });
    }

    #[inline]
    fn check(&mut self, event: &Event) {
        if S::REFUSES_UNSUPPORTED && event.kind == EventKind::Invoked {
            self.unsupported += u64::from(self.world.history().operations().last().is_some_and(is_unsupported::<S>));
        }
        if self.checking {
            self.checks.step(event, &self.world);
        }
        match &mut self.consistency {
            Some(consistency) if self.checking => consistency.step(event, &self.world, &self.checks),
            Some(consistency) => consistency.skip(),
            None => {}
        }
    }

    /// The armed timers of one core. `first` is the kernel's number for that core's timer 0.
    fn timers(&self, node: NodeId, first: u8, main: Option<u8>) -> Vec<TimerView> {
        let names = <<S::Node as Core>::Timer as TimerName>::NAMES;
        let kernel = self.world.kernel();
        let armed = (0..kernel.timers()).filter_map(|timer| Some((timer, kernel.timer(node, first + timer)?)));
        armed
            .map(|(timer, armed)| TimerView {
                name: names.get(timer as usize).copied().unwrap_or(""),
                item: timer_item(node, first + timer),
                set_us: armed.set_us,
                due_us: armed.due_us,
                main: main == Some(timer),
            })
            .collect()
    }

    fn node_view(&self, id: NodeId, display: NodeDisplay) -> Option<NodeView> {
        let state = self.world.kernel().node(id)?;
        let host = self.world.hosts().get(id.index())?;
        let now_us = self.now_us();
        let local = state.clock.read(now_us);
        let role = S::info().role_spec(display.role);
        Some(NodeView {
            id,
            client: self.cluster().is_client(id),
            role: role.view,
            emblem: role.emblem(),
            leads: role.leads(),
            epoch: display.epoch,
            status: self.status(id)?,
            queue: state.slow.map(|slow| (slow.waiting, slow.capacity)),
            wall_skew_us: local.wall_us.saturating_sub_unsigned(now_us),
            rate_ppm: state.clock.rate_ppm(),
            fields: display.fields,
            timers: self.timers(id, 0, display.main_timer),
            log: display.log,
            peers: display.peers,
            votes: display.votes,
            disk: host.disk.counts(),
        })
    }

    /// The fields of a node that its core does not know.
    fn added_fields(&self, node: NodeId) -> impl Iterator<Item = Field> + use<S> {
        S::checked_fields(&self.world, &self.checks, node).into_iter().chain(traitors::fields(&self.world, &self.checks, node))
    }

    fn node_views(&self, detail: Detail) -> Vec<NodeView> {
        let displays = S::node_displays(&self.world, detail).into_iter().zip((0..).map(NodeId));
        let view = |(mut display, node): (NodeDisplay, NodeId)| {
            if detail == Detail::Whole {
                display.fields.extend(self.added_fields(node));
            }
            self.node_view(node, display)
        };
        displays.filter_map(view).collect()
    }

    fn servers(&self) -> impl Iterator<Item = NodeId> + use<S> {
        (0..self.cluster().servers).map(NodeId)
    }

    fn traitor_view(&self, node: NodeId) -> Option<TraitorView> {
        let traitor = self.world.traitor(node)?;
        let second = self.world.showing_second_face(node);
        Some(TraitorView {
            node,
            conduct: traitor.behavior.clone(),
            turn: traitors::turn(&self.world, node),
            waiting: traitor.drafts.len(),
            last_turn: traitors::last_turn(&self.world, node),
            conviction: S::conviction(&self.checks, node),
            second_face: second.as_ref().and_then(|world| self.second_face_view(world, node)),
            second_stored: second.map(|world| S::stored(&world, node)).unwrap_or_default(),
        })
    }

    fn second_face_view(&self, world: &World<S>, node: NodeId) -> Option<NodeView> {
        let display = S::portray(world, node);
        let timers = self.timers(node, self.world.kernel().timers(), display.main_timer);
        Some(NodeView { timers, ..self.node_view(node, display)? })
    }

    fn message_views(&self, detail: Detail) -> Vec<MessageView> {
        let flights = self.world.kernel().flights();
        let flights: Vec<(u32, &Flight)> = flights.collect();
        // Sort by id, with the id in the high bits and the position in the low bits.
        let ids = flights.iter().enumerate().map(|(at, (_, flight))| u128::from(flight.id.0) << 64 | at as u128);
        let mut order: Vec<u128> = ids.collect();
        sorted::sort_pairs(&mut order);
        let in_order = order.into_iter().filter_map(|item| flights.get(item as u32 as usize));
        in_order.filter_map(|(slot, flight)| self.message_view(*slot, flight, detail)).collect()
    }

    fn message_view(&self, slot: u32, flight: &Flight, detail: Detail) -> Option<MessageView> {
        let payload = self.world.payload(slot)?;
        let described = match detail {
            Detail::Whole => S::describe(payload),
            Detail::Brief => S::describe_briefly(payload),
        };
        let kernel = self.world.kernel();
        let link = (flight.envelope.from, flight.envelope.to);
        let paused = kernel.node(link.1).is_some_and(|node| node.process == Process::Paused) && flight.due_us <= kernel.now_us();
        let waiting = flight.held || flight.queued || paused;
        let clogged = kernel.links.clogged_until(link, kernel.now_us()).is_some();
        Some(MessageView {
            id: flight.id,
            from: link.0,
            to: link.1,
            kind: flight.envelope.kind,
            sent_us: flight.sent_us,
            due_us: (!waiting).then_some(flight.due_us),
            lost: flight.lost.is_some(),
            blocked: kernel.is_blocked(flight),
            copy: flight.id.place().kind() != PlaceKind::Link,
            waiting: waiting || clogged,
            delayed: flight.delayed,
            count: flight.envelope.count,
            size_bytes: flight.envelope.size_bytes,
            epoch: described.epoch,
            faint: described.faint,
            answer: described.answer,
            fields: described.fields,
        })
    }

    fn view_in_run(
        &self,
        operation: &history::Operation<<S::Node as Core>::Request, <S::Node as Core>::Response>,
    ) -> OperationView {
        let request = self.world.deployment().request_text_in_run(&operation.request);
        OperationView { request, ..Self::operation_view(operation) }
    }

    pub fn operation_view(
        operation: &history::Operation<<S::Node as Core>::Request, <S::Node as Core>::Response>,
    ) -> OperationView {
        let OperationTimes { invoked_us, returned_us, outcome } = Self::operation_times(operation);
        OperationView {
            client: operation.op.client,
            n: operation.op.n,
            process: operation.process,
            request: S::request_text(&operation.request),
            invoked_us,
            returned_us,
            outcome,
            response: match operation.returned.as_ref().map(|returned| &returned.2) {
                Some(Outcome::Ok(response)) => Some(S::response_text(response)),
                _ => None,
            },
        }
    }

    fn operation_times(
        operation: &history::Operation<<S::Node as Core>::Request, <S::Node as Core>::Response>,
    ) -> OperationTimes {
        OperationTimes {
            invoked_us: operation.invoked.0,
            returned_us: operation.returned.as_ref().map(|returned| returned.0),
            outcome: operation.returned.as_ref().map_or(PENDING, |(.., outcome)| outcome.name()),
        }
    }

    fn enabled_view(&self, due_us: u64, item: EventId) -> Enabled {
        let place = item.place();
        let (kind, sub, node) = match place.kind() {
            PlaceKind::Timer => (EventKind::TimerFired, item.n() as u8, place.node()),
            PlaceKind::Disk => (EventKind::Persisted, 0, place.node()),
            PlaceKind::Workload => (EventKind::Invoked, 0, place.node()),
            PlaceKind::Plan => (EventKind::Acted, 0, NodeId(0)),
            PlaceKind::Node => (EventKind::Started, 0, place.node()),
            _ => {
                let flight = self.world.kernel().find(item).and_then(|slot| self.world.kernel().flight(slot));
                (EventKind::Delivered, flight.map_or(0, |flight| flight.envelope.kind), place.to())
            }
        };
        Enabled { item, due_us, kind, sub, node }
    }

    fn link_view(&self, link: (NodeId, NodeId)) -> LinkView {
        let kernel = self.world.kernel();
        let links = &kernel.links;
        let channels = [Class::Request, Class::Reply, Class::OneWay].map(|class| links.channel_now(link, class));
        let default = links.unruled_channel(link);
        let unusual = channels.iter().find(|c| (c.delay_us_min, c.delay_us_max) != (default.delay_us_min, default.delay_us_max));
        LinkView {
            from: link.0,
            to: link.1,
            cut: links.is_cut(link),
            clogged_until_us: links.clogged_until(link, kernel.now_us()),
            held: links.is_held(link),
            loss_ppm: channels.map(|channel| channel.loss_ppm),
            duplicate_ppm: channels.iter().map(|channel| channel.duplicate_ppm).max().unwrap_or(0),
            reorder_ppm: channels.iter().map(|channel| channel.reorder_ppm).max().unwrap_or(0),
            delay_us: unusual.map(|channel| (channel.delay_us_min, channel.delay_us_max)),
        }
    }
}

/// The number of user actions that are kept to describe their events. A timeline keeps all of them.
const USER_ACTIONS_KEPT: usize = 32;

impl<S: System> Run for CheckedWorld<S> {
    fn boxed_clone(&self) -> Box<dyn Run> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn info(&self) -> &'static SystemInfo {
        S::info()
    }

    fn requirements(&self) -> &'static [Requirement] {
        S::REQUIREMENTS
    }

    fn tolerance(&self, property: &str) -> Tolerance {
        let mut tolerance = Tolerance::new(S::info(), property);
        self.world.deployment().limit(property, &mut tolerance);
        tolerance
    }

    fn cluster(&self) -> Cluster {
        self.world.plan().cluster
    }

    fn naming(&self) -> NodeNames {
        self.world.naming()
    }

    fn now_us(&self) -> u64 {
        self.world.kernel().now_us()
    }

    fn executed(&self) -> u64 {
        self.world.kernel().executed()
    }

    fn next_due_us(&self) -> Option<u64> {
        self.world.kernel().next_due_us()
    }

    fn step(&mut self, sink: &mut dyn Sink) -> Option<Event> {
        self.step_with(sink)
    }

    fn act(&mut self, n: u32, action: &Action, sink: &mut dyn Sink) -> Result<Event, Refusal> {
        let event = self.world.act(n, action, sink)?;
        if self.user_actions.len() == USER_ACTIONS_KEPT {
            self.user_actions.remove(0);
        }
        self.user_actions.push((n, action.clone()));
        self.finish(&event, sink);
        Ok(event)
    }

    fn advance_to(&mut self, at_us: u64) {
        self.world.advance_to(at_us);
    }

    fn enabled(&self) -> Vec<Enabled> {
        self.world.kernel().enabled().into_iter().map(|(due_us, item)| self.enabled_view(due_us, item)).collect()
    }

    fn is_stepped(&self) -> bool {
        self.world.kernel().is_drawing_suspended()
    }

    fn next_items(&self) -> Vec<(EventId, u64)> {
        self.world.next_items()
    }

    fn certain_losses(&self) -> Vec<EventId> {
        self.world.certain_losses()
    }

    fn can_lose_writes(&self, id: NodeId) -> bool {
        self.world.can_lose_writes(id)
    }

    fn reads_clocks(&self) -> bool {
        <S::Node as Core>::COMPARES_LOCAL_TIME && !<S::Node as Core>::USES_ONLY_DURATIONS
    }

    fn run_fingerprint(&self) -> Fingerprint {
        self.world.run_fingerprint()
    }

    fn state_fingerprint(&self) -> Fingerprint {
        self.fingerprint_up_to(&[])
    }

    fn interchangeable(&self) -> Vec<NodeId> {
        let mut nodes = S::interchangeable(&self.world);
        nodes.retain(|node| node.index() < Renaming::NODES);
        if nodes.len() > 1 && self.world.treats_alike(&nodes) { nodes } else { Vec::new() }
    }

    fn fingerprint_up_to(&self, interchangeable: &[NodeId]) -> Fingerprint {
        let (world, checks, mut to) = (&self.world, &self.checks, Encoder::for_state());
        if (2..=Renaming::NODES).contains(&interchangeable.len()) && interchangeable.iter().all(|id| id.index() < Renaming::NODES)
        {
            let class = renaming::fingerprint_up_to(interchangeable, &mut Renamed { world, checks, to: &mut to });
            to.restart(None);
            to.u128(class.0);
        } else {
            world.encode_state(&mut to);
            checks.encode_state(world, &mut to);
        }
        // The history names only clients.
        if let Some(consistency) = &self.consistency {
            consistency.encode_state(&mut to);
        }
        to.fingerprint()
    }

    fn set_checking(&mut self, on: bool) {
        self.checking = on;
    }

    fn report_decisions(&mut self) {
        self.world.report_decisions();
    }

    fn nodes(&self) -> Vec<NodeView> {
        self.node_views(Detail::Whole)
    }

    fn brief_nodes(&self) -> Vec<NodeView> {
        self.node_views(Detail::Brief)
    }

    fn status(&self, id: NodeId) -> Option<NodeStatus> {
        let state = self.world.kernel().node(id)?;
        Some(match state.process {
            Process::Running => NodeStatus::Running,
            Process::Crashed if !state.has_started() => NodeStatus::NotStarted,
            Process::Crashed => NodeStatus::Crashed,
            Process::Paused => NodeStatus::Paused,
            Process::Halted => NodeStatus::Halted,
        })
    }

    fn node(&self, id: NodeId) -> Option<NodeView> {
        self.world.hosts().get(id.index())?;
        let mut display = S::portray(&self.world, id);
        display.fields.extend(self.added_fields(id));
        self.node_view(id, display)
    }

    fn log(&self, id: NodeId, first: u64, last: u64) -> Vec<EntryView> {
        if id.index() < self.world.hosts().len() { S::entries(&self.world, id, first, last) } else { Vec::new() }
    }

    fn last_write(&self, id: NodeId) -> Option<Vec<NodeId>> {
        self.world.hosts().get(id.index())?;
        S::last_write(&self.world, id)
    }

    fn messages(&self) -> Vec<MessageView> {
        self.message_views(Detail::Whole)
    }

    fn brief_messages(&self) -> Vec<MessageView> {
        self.message_views(Detail::Brief)
    }

    fn cut_links(&self) -> Vec<(NodeId, NodeId)> {
        self.world.kernel().links.all_cut().collect()
    }

    fn links_beside_cuts(&self) -> Vec<LinkView> {
        let troubled = self.world.kernel().links.troubled_beside_splits(self.now_us());
        troubled.iter().map(|link| self.link_view(link)).collect()
    }

    fn links(&self) -> Vec<LinkView> {
        let troubled = self.world.kernel().links.troubled(self.now_us());
        troubled.iter().map(|link| self.link_view(link)).collect()
    }

    fn cuts(&self) -> Vec<Cut> {
        self.world.kernel().links.cuts().to_vec()
    }

    fn operations(&self, most: usize) -> Vec<OperationView> {
        let all = self.world.history().operations();
        all.iter_from(all.len().saturating_sub(most)).map(|operation| self.view_in_run(operation)).collect()
    }

    fn latest_operations(&self, client: NodeId) -> Vec<OperationView> {
        self.world.history().latest(client).map(|operation| self.view_in_run(operation)).collect()
    }

    fn latest_times(&self, client: NodeId) -> Vec<OperationTimes> {
        self.world.history().latest(client).map(Self::operation_times).collect()
    }

    fn is_stale(&self, operation: &OperationView) -> bool {
        S::is_stale(&self.checks, OpId { client: operation.client, n: operation.n })
    }

    fn is_lost(&self, operation: &OperationView) -> bool {
        operation.outcome == "ok" && S::is_lost(&self.checks, OpId { client: operation.client, n: operation.n })
    }

    fn conflict(&self) -> Option<Conflict> {
        self.world.deployment().conflict(&self.checks)
    }

    fn places(&self) -> Vec<(&'static str, Vec<NodeId>)> {
        self.world.deployment().places()
    }

    fn round_trip_us(&self, from: NodeId, to: NodeId) -> Option<u64> {
        let distances = self.world.deployment().distances()?;
        Some(distances.delay_us((from, to))?.0 + distances.delay_us((to, from))?.0)
    }

    fn is_unsupported(&self, operation: &OperationView) -> bool {
        let op = OpId { client: operation.client, n: operation.n };
        self.world.history().invoked_at(operation.invoked_us).any(|own| own.op == op && is_unsupported::<S>(own))
    }

    fn detour(&self, operation: &OperationView) -> Option<[NodeId; 2]> {
        S::detour(&self.world, OpId { client: operation.client, n: operation.n })
    }

    fn stored(&self, id: NodeId) -> Stored {
        if id.index() < self.world.hosts().len() { S::stored(&self.world, id) } else { Stored::default() }
    }

    fn is_voter(&self, id: NodeId) -> bool {
        id.index() < self.world.hosts().len() && S::is_voter(&self.world, id)
    }

    fn quorum_size(&self) -> Option<usize> {
        S::quorum_size(&self.world)
    }

    fn abstains(&self, id: NodeId) -> bool {
        id.index() < self.world.hosts().len() && S::abstains(&self.world, id)
    }

    fn members(&self, among: &[NodeId]) -> Option<Members> {
        S::members(&self.world, among)
    }

    fn is_chain(&self) -> bool {
        S::is_chain(&self.world)
    }

    fn operations_with(&self, outcome: &str) -> usize {
        self.world.history().count(outcome)
    }

    fn results_with(&self, outcome: &str) -> usize {
        self.checks.results_with(outcome, self.operations_with(outcome))
    }

    fn operation_count(&self) -> usize {
        self.world.history().operations().len()
    }

    fn returned(&self, n: usize) -> Option<OperationView> {
        let history = self.world.history();
        history.operations().get(*history.returns().get(n)? as usize).map(|operation| self.view_in_run(operation))
    }

    fn counterpart(&self, other: &OperationView) -> Option<OperationView> {
        let found =
            self.world.history().invoked_at(other.invoked_us).find(|own| (own.op.client, own.op.n) == (other.client, other.n));
        // Only one of the runs may heed a remark such as `(W=3)`.
        let own = self.view_in_run(found?);
        (own.request.split(" (").next() == other.request.split(" (").next()).then_some(own)
    }

    fn tally(&self) -> Tally {
        let tally = Tally::of(self.world.history(), S::anomalies(&self.world, &self.checks));
        Tally { refused: tally.refused - self.unsupported, lost_writes: S::lost_writes(&self.checks), ..tally }
    }

    fn label(&self) -> Option<(&'static str, Note)> {
        self.world.deployment().label()
    }

    fn understands(&self, operation: &Operation) -> bool {
        self.world.deployment().parse(operation).is_ok()
    }

    fn has_design(&self) -> bool {
        self.world.deployment().has_design()
    }

    fn program(&self) -> Option<ProgramInfo<'_>> {
        self.world.deployment().program()
    }

    fn action_verbs(&self) -> &'static [&'static str] {
        self.world.deployment().action_verbs()
    }

    fn accepts(&self, action: &Action) -> Result<(), Refusal> {
        match action {
            Action::System { verb, node, args, text } => self.world.translate(verb, *node, args, text).map(drop),
            Action::Traitor { node, act } => act.check(*node, S::LIES, self.cluster()),
            _ => Ok(()),
        }
    }

    fn lies(&self) -> Option<&'static [Lie]> {
        S::LIES
    }

    fn traitors(&self) -> Vec<TraitorView> {
        self.servers().filter_map(|node| self.traitor_view(node)).collect()
    }

    fn has_turn(&self) -> bool {
        S::LIES.is_some() && self.servers().filter_map(|node| self.world.traitor(node)).any(|traitor| !traitor.drafts.is_empty())
    }

    fn verdicts(&self) -> Vec<Verdict> {
        let mut verdicts = self.checks.verdicts(&self.world);
        if let Some(consistency) = &self.consistency {
            S::reconcile(&mut verdicts, consistency);
            verdicts.extend(consistency.verdicts());
        }
        self.halt.add_verdict(&mut verdicts);
        verdicts
    }

    fn violation_count(&self) -> u32 {
        self.checks.violation_count() + self.consistency.as_ref().map_or(0, Consistency::violated) + self.halt.violation_count()
    }

    fn panic_message(&self) -> Option<&str> {
        self.halt.panic_message()
    }

    fn consistency(&self) -> Option<&Consistency> {
        self.consistency.as_ref()
    }

    fn fired(&self) -> FaultCounts {
        *self.world.fault_counts()
    }

    fn planned_action(&self, n: u32) -> Option<Action> {
        let planned = self.world.plan().faults.get(n as usize).map(|planned| planned.action.clone());
        planned.or_else(|| self.user_actions.iter().rev().find(|(number, _)| *number == n).map(|(_, action)| action.clone()))
    }

    fn memory_bytes(&self) -> usize {
        self.world.memory_bytes() + self.checks.memory_bytes()
    }
}
