//! A run of real cores as a [`Model`] for the breadth-first search.
//!
//! The search stops all random draws and holds all messages. A step is then a delivery, a timeout, a request, a planned fault, a
//! loss, or a server's crash or restart, together with the disk writes that it causes. Only a crash, as the next step, can cut those off.
//! Each step is made of ordinary actions, so a path is a [`Plan`] and replays exactly. What a plan can do beyond these steps is a [`Gap`].

mod gaps;
mod request;
#[cfg(test)]
mod search_tests;
#[cfg(test)]
mod state_tests;
#[cfg(test)]
mod symmetry_tests;

use super::breadth::Model;
use super::finding::Finding;
use super::goal::{Goal, GoalMonitor, Reached};
use super::origin::Origin;
use netsplit_base::ids::PlaceKind;
use netsplit_base::{Encoder, EventId, NodeId};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_contract::validate::OpenError;
use netsplit_sim::links::Link;
use netsplit_sim::plan::{Action, Intervention, MessageAct, Plan};
use netsplit_sim::trace::Event;
use netsplit_timeline::player::Player;
use netsplit_timeline::predicate::Predicate;
use serde::{Deserialize, Serialize};

pub use gaps::Gap;

/// The greatest number of nodes.
const NODES_MAX: usize = 100;
/// The greatest number of choices at the start. A path numbers them with 16 bits.
const CHOICES_MAX: usize = 10_000;
/// The greatest number of writes and first starts that belong to one step. Further ones become steps of their own.
const SETTLED_MAX: usize = 1_000;

/// The limits within which a systematic search tries everything.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Bounds {
    /// The greatest number of states on a path. The start is depth 1.
    pub depth: u32,
    /// The greatest number of crashes on a path. Each server that is down may restart with its disk.
    pub crashes: u32,
    /// The greatest number of lost messages on a path. Any message may also wait forever, which its receiver cannot tell from a loss.
    pub losses: u32,
    /// How far a node's term, view or ballot may exceed the highest one at the start; `None` for no limit.
    pub epochs: Option<u64>,
    /// Whether states that differ only by a renaming of interchangeable nodes count as one.
    pub symmetry: bool,
    /// The number of states at which the search stops, to limit its memory.
    pub states: u64,
}

impl Default for Bounds {
    fn default() -> Bounds {
        Bounds { depth: u32::MAX, crashes: 1, losses: 0, epochs: None, symmetry: true, states: u64::MAX }
    }
}

/// The runs that continue an origin within bounds.
#[derive(Debug)]
pub(crate) struct Continuations {
    origin: Origin,
    bounds: Bounds,
    start: State,
    /// The interventions from the origin to the start.
    prelude: Vec<Intervention>,
    /// The request that the search adds, if it adds one.
    request: Option<Action>,
    epoch_max: Option<u64>,
    interchangeable: Vec<NodeId>,
}

/// A run between two steps.
#[derive(Clone, Debug)]
pub(crate) struct State {
    player: Player,
    monitor: GoalMonitor,
    reached: Option<Reached>,
    /// The server that must crash next, because its writes are pending.
    doomed: Option<NodeId>,
    /// The links that a planned fault holds. Their messages wait for the plan to release them.
    withheld: Vec<Link>,
    may_request: bool,
    crashes_left: u32,
    losses_left: u32,
    next_number: u32,
    /// The interventions so far. Only the replay of a path keeps them.
    script: Option<Vec<Intervention>>,
}

/// One choice of the search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Step {
    /// An item happens at a time, microseconds.
    Item(EventId, u64),
    /// The same, but the writes that it causes stay pending, and the next step must crash their server.
    CutOff(EventId, u64),
    Lose(EventId),
    Crash(NodeId),
    Restart(NodeId),
    Resume(NodeId),
    /// The first client makes the request that the search adds.
    Request,
}

impl Continuations {
    pub(crate) fn new(origin: Origin, bounds: Bounds) -> Result<Continuations, OpenError> {
        check(&origin)?;
        let mut start = State {
            player: origin.player.clone(),
            monitor: origin.monitor.clone(),
            reached: None,
            doomed: None,
            withheld: withheld(&origin),
            may_request: false,
            crashes_left: bounds.crashes,
            losses_left: bounds.losses,
            next_number: origin.next_number(),
            script: Some(Vec::new()),
        };
        start.look();
        start.act(Action::StopDrawing);
        start.act(Action::Hold(all_links(&origin.plan)));
        // In the middle of a run, the first step may be a crash that loses the pending writes.
        let is_beginning = start.player.run().next_items().iter().any(|(item, _)| item.place().kind() == PlaceKind::Node);
        start.settle(|run, node| is_beginning || !run.can_lose_writes(node));
        let prelude = start.script.take().unwrap_or_default();
        let request = request::usual_request(&origin.plan, start.player.run());
        start.may_request = request.is_some();
        // A request may tell nodes apart.
        let mut asked = start.clone();
        request.clone().and_then(|request| asked.intervene(request));
        let run = start.player.run();
        let highest = run.brief_nodes().iter().filter_map(|node| node.epoch).max().unwrap_or(0);
        let is_about_one_node = any_part(&origin.goal, names_nodes);
        let is_symmetric = bounds.symmetry && !is_about_one_node && start.withheld.is_empty();
        let interchangeable = if is_symmetric { asked.player.run().interchangeable() } else { Vec::new() };
        let epoch_max = bounds.epochs.map(|more| highest.saturating_add(more));
        Ok(Continuations { origin, bounds, start, prelude, request, epoch_max, interchangeable })
    }

    /// The number of nodes whose renamings are merged.
    pub(crate) fn interchangeable(&self) -> usize {
        self.interchangeable.len()
    }

    /// Whether any client has or makes a request in these runs.
    pub(crate) fn has_requests(&self) -> bool {
        self.request.is_some() || request::has_requests(self.start.player.run())
    }

    pub(crate) fn bounds(&self) -> Bounds {
        self.bounds
    }

    /// Replays a path of step numbers. `None` if it does not lead to the goal.
    pub(crate) fn finding(&self, path: &[u16]) -> Option<Finding> {
        let mut state = State { script: Some(self.prelude.clone()), ..self.start.clone() };
        let mut ranges = Vec::new();
        for number in path {
            let mut steps = Vec::new();
            self.steps(&state, &mut steps);
            let step = steps.get(usize::from(*number))?;
            state.wait_for(step);
            let first = state.player.position();
            state = self.take(&state, step)?;
            ranges.push(first..state.player.position());
        }
        let found = Finding::new(self.origin.plan.clone(), self.origin.player.position(), &state.player, state.reached.take()?);
        if !state.script.as_ref()?.is_empty() {
            // After the finding, the run is an ordinary one again.
            for message in state.player.run().certain_losses() {
                state.intervene(Action::Message { message, act: MessageAct::Drop });
            }
            state.intervene(Action::Redraw(0));
            let links: Vec<Link> = all_links(&found.plan).into_iter().filter(|link| !state.withheld.contains(link)).collect();
            if !links.is_empty() {
                state.intervene(Action::Release(links));
            }
        }
        let interventions = [found.plan.interventions.clone(), state.script?].concat();
        Some(Finding { plan: Plan { interventions, ..found.plan }, steps: ranges, ..found })
    }

    /// Carries out a step and returns its first event, if it has one. `None` if the step turns out to be impossible.
    fn apply(&self, state: &mut State, step: &Step) -> Option<Option<Event>> {
        state.wait_for(step);
        let event = match *step {
            Step::Item(item, _) => state.act(Action::Choose(item)),
            Step::CutOff(item, _) => {
                let event = state.act(Action::Choose(item))?;
                state.doomed = Some(event.node().filter(|node| state.is_writing_server(*node))?);
                Some(event)
            }
            Step::Lose(message) => {
                state.losses_left -= 1;
                state.act(Action::Message { message, act: MessageAct::Drop })
            }
            Step::Crash(node) => {
                state.crashes_left -= 1;
                state.act(Action::Crash(node))
            }
            Step::Restart(node) => state.act(Action::Restart { node, empty: false }),
            Step::Resume(node) => state.act(Action::Resume(node)),
            Step::Request => {
                state.may_request = false;
                Some(state.act(self.request.clone()?)?)
            }
        };
        if let Step::Item(item, _) | Step::CutOff(item, _) = *step
            && item.place().kind() == PlaceKind::Plan
        {
            state.take_over_after(&self.origin.plan.faults[item.n() as usize].action);
            state.act(Action::Hold(all_links(&self.origin.plan)));
        }
        if state.doomed.is_none() {
            state.settle(|_, _| true);
        }
        Some(event)
    }
}

impl Model for Continuations {
    type State = State;
    type Step = Step;

    fn start(&self) -> State {
        self.start.clone()
    }

    fn steps(&self, state: &State, steps: &mut Vec<Step>) {
        if let Some(node) = state.doomed {
            return steps.push(Step::Crash(node));
        }
        let run = state.player.run();
        let mut items = run.next_items();
        items.retain(|(item, _)| !is_message(*item) || !state.withheld.contains(&(item.place().node(), item.place().to())));
        steps.extend(items.iter().map(|(item, at_us)| Step::Item(*item, *at_us)));
        steps.extend(state.may_request.then_some(Step::Request));
        if state.losses_left > 0 {
            steps.extend(items.iter().filter(|(item, _)| is_message(*item)).map(|(item, _)| Step::Lose(*item)));
        }
        steps.extend((0..run.cluster().nodes() as u16).map(NodeId).filter_map(|node| match run.status(node)? {
            NodeStatus::Running if state.crashes_left > 0 && !run.cluster().is_client(node) => Some(Step::Crash(node)),
            NodeStatus::Crashed => Some(Step::Restart(node)),
            NodeStatus::Paused => Some(Step::Resume(node)),
            _ => None,
        }));
        if state.crashes_left > 0 && (0..run.cluster().servers).any(|node| run.can_lose_writes(NodeId(node))) {
            steps.extend(items.iter().map(|(item, at_us)| Step::CutOff(*item, *at_us)));
        }
    }

    fn take(&self, state: &State, step: &Step) -> Option<State> {
        let mut next = State { doomed: None, ..state.clone() };
        let node = self.apply(&mut next, step)?.and_then(|event| event.node());
        let exceeds =
            |epoch_max| node.and_then(|node| next.player.run().node(node)?.epoch).is_some_and(|epoch| epoch > epoch_max);
        (!self.epoch_max.is_some_and(exceeds)).then_some(next)
    }

    fn fingerprint(&self, state: &State) -> u64 {
        let (run, mut to) = (state.player.run(), Encoder::new());
        let marks = state.monitor.node_marks(run);
        let world = run.fingerprint_up_to(&equally_marked(&self.interchangeable, &marks));
        to.put(&(world.0, state.crashes_left, state.losses_left));
        to.put(&(&marks, &state.withheld));
        to.put(&(state.reached.is_some(), state.doomed.is_some(), state.may_request));
        state.monitor.encode_state(run, &mut to);
        to.fingerprint().0 as u64
    }

    fn is_goal(&self, state: &State) -> bool {
        state.reached.is_some()
    }
}

impl State {
    /// Lets time pass until a step can happen. Only messages that were already lost vanish on the way.
    fn wait_for(&mut self, step: &Step) {
        let (Step::Item(_, at_us) | Step::CutOff(_, at_us)) = *step else { return };
        while self.reached.is_none() && self.player.next_us(&[]).is_some_and(|next_us| next_us < at_us) {
            self.player.step(&[], &mut self.monitor);
            self.look();
        }
        if self.reached.is_none() {
            self.player.advance_to(at_us, &[]);
        }
    }

    fn is_writing_server(&self, node: NodeId) -> bool {
        let is_its_write = |(item, _): &(EventId, u64)| item.place().kind() == PlaceKind::Disk && item.place().node() == node;
        let run = self.player.run();
        !run.cluster().is_client(node) && run.can_lose_writes(node) && run.next_items().iter().any(is_its_write)
    }

    /// Starts the nodes that pass a test and completes their writes. Then it drops the messages that are always lost.
    fn settle(&mut self, applies: impl Fn(&dyn Run, NodeId) -> bool) {
        for _ in 0..SETTLED_MAX {
            let run = self.player.run();
            let next = run.next_items().into_iter().find(|(item, _)| {
                matches!(item.place().kind(), PlaceKind::Node | PlaceKind::Disk) && applies(run, item.place().node())
            });
            if next.and_then(|(item, _)| self.act(Action::Choose(item))).is_none() {
                break;
            }
        }
        for message in self.player.run().certain_losses() {
            self.act(Action::Message { message, act: MessageAct::Drop });
        }
    }

    /// Records the links that a planned action holds or frees, and stops the draws if it has resumed them.
    fn take_over_after(&mut self, planned: &Action) {
        match planned {
            Action::Hold(links) => self.withheld.extend(links),
            Action::Release(links) | Action::Heal(links) => {
                self.withheld.retain(|link| !links.is_empty() && !links.contains(link));
            }
            Action::Redraw(_) => _ = self.act(Action::StopDrawing),
            _ => {}
        }
    }

    /// Carries out an action and looks for the goal, unless the run has reached it.
    fn act(&mut self, action: Action) -> Option<Event> {
        if self.reached.is_some() {
            return None;
        }
        let event = self.intervene(action);
        self.look();
        event
    }

    fn intervene(&mut self, action: Action) -> Option<Event> {
        let intervention = Intervention::new(self.player.moment(), self.next_number, action);
        let event = self.player.act(&intervention, &mut self.monitor).ok()?;
        self.next_number += 1;
        if let Some(script) = &mut self.script {
            script.push(intervention);
        }
        Some(event)
    }

    fn look(&mut self) {
        self.reached = self.monitor.look(self.player.run());
    }
}

/// Refuses what the search cannot cover.
fn check(origin: &Origin) -> Result<(), OpenError> {
    let run = origin.player.run();
    let (place, message, hint) = if run.cluster().nodes() > NODES_MAX {
        ("cluster", format!("a systematic search takes at most {NODES_MAX} nodes"), "use fewer nodes, or the guided search")
    } else if run.next_items().len() > CHOICES_MAX {
        ("from", format!("more than {CHOICES_MAX} events can come next"), "start at a quieter moment, or use the guided search")
    } else if any_part(&origin.goal, |part| matches!(part, Predicate::Time { .. })) {
        ("until", "a systematic search tries orders of events, not times".to_owned(), "use the guided search")
    } else {
        return Ok(());
    };
    Err(OpenError::new(place, "bad-value", message, hint))
}

/// The links that a planned fault holds at the origin. Those that only a user or an earlier search holds are the search's to use.
fn withheld(origin: &Origin) -> Vec<Link> {
    let run = origin.player.run();
    let past = origin.plan.faults.iter().filter(|fault| fault.at_us <= run.now_us());
    let planned: Vec<&Link> =
        past.filter_map(|fault| if let Action::Hold(links) = &fault.action { Some(links) } else { None }).flatten().collect();
    run.links().iter().filter(|link| link.held).map(|link| (link.from, link.to)).filter(|link| planned.contains(&link)).collect()
}

/// The largest group of these nodes that have the same mark. Only their renamings leave all marks in place.
fn equally_marked(nodes: &[NodeId], marks: &[u64]) -> Vec<NodeId> {
    let peers = |of: NodeId| nodes.iter().copied().filter(move |node| marks.get(node.index()) == marks.get(of.index()));
    nodes.iter().max_by_key(|node| peers(**node).count()).map_or(Vec::new(), |node| peers(*node).collect())
}

/// Whether the goal is a condition with a part that passes a test.
fn any_part(goal: &Goal, test: fn(&Predicate) -> bool) -> bool {
    fn has(predicate: &Predicate, test: fn(&Predicate) -> bool) -> bool {
        match predicate {
            Predicate::And(parts) | Predicate::Or(parts) => parts.iter().any(|part| has(part, test)),
            Predicate::Not(part) => has(part, test),
            single => test(single),
        }
    }
    matches!(goal, Goal::Condition(predicate) if has(predicate, test))
}

/// Whether a single condition tells nodes apart.
fn names_nodes(predicate: &Predicate) -> bool {
    match predicate {
        Predicate::Nodes { of, tests, .. } => !of.is_empty() || tests.iter().any(|test| test.with.may_name_nodes()),
        Predicate::Event { node, .. } => node.is_some(),
        _ => false,
    }
}

fn is_message(item: EventId) -> bool {
    matches!(item.place().kind(), PlaceKind::Link | PlaceKind::Copy | PlaceKind::HandCopy)
}

fn all_links(plan: &Plan) -> Vec<Link> {
    let nodes = || (0..plan.cluster.nodes() as u16).map(NodeId);
    nodes().flat_map(|from| nodes().filter(move |to| *to != from).map(move |to| (from, to))).collect()
}
