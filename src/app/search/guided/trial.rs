//! One random run. It records each action as an intervention, so its plan replays it.

use super::Ended;
use super::assumptions::bears;
use super::coverage::{self, Coverage, EventSignature, Observer};
use super::draws::Draws;
use super::nemesis::{self, FAULTS, Fault, Nemesis};
use super::tactics::{self, Reaction, Tactic};
use super::workload::Workload;
use crate::finding::Finding;
use crate::goal::{GoalMonitor, Reached};
use crate::origin::Origin;
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_base::time::MS;
use netsplit_contract::inspect::Status;
use netsplit_contract::run::Run;
use netsplit_contract::tolerance::{FailureMode, Tolerance};
use netsplit_sim::plan::{Action, Intervention, Plan};
use netsplit_sim::trace::Event;
use netsplit_timeline::player::{Player, Stepped};
use std::rc::Rc;

/// The greatest number of steps that a run of the user's code takes beyond its length, to decide its checks.
const OVERTIME_STEPS: u64 = 3_000;

/// What a step of a trial led to.
pub(super) enum Step {
    Usual,
    /// The run is in a state that no run of the campaign has reached before.
    New(u64),
    Reached(Reached),
    Over,
}

/// A run, and the actions that are still to come.
#[derive(Clone)]
pub(super) struct Trial {
    /// The plan without the trial's own interventions.
    plan: Rc<Plan>,
    done: Vec<Rc<Intervention>>,
    next_number: u32,
    player: Player,
    monitor: GoalMonitor,
    /// The limits that the faults respect.
    tolerance: Rc<Tolerance>,
    /// The nodes whose disks the trial has emptied.
    wiped: Vec<NodeId>,
    /// Future actions with their times, the earliest last.
    agenda: Vec<(u64, Action)>,
    tactics: Vec<Tactic<Reaction>>,
    nemesis: Nemesis,
    workload: Workload,
    /// The kind of each node's last event.
    last_kinds: Vec<u64>,
    steps_left: u64,
    overtime_left: u64,
    /// The number of steps at the end of the run in which no fault begins.
    calm_steps: u64,
    /// Whether the requests end with the faults, so that the system can come to rest.
    rests: bool,
}

impl Trial {
    pub(super) fn new(origin: Origin, tolerance: Tolerance, draws: &mut Sequence) -> Trial {
        let (run, next_number) = (origin.player.run(), origin.next_number());
        let pace_us = nemesis::pace_us(run, &origin.plan, draws);
        Trial {
            nemesis: Nemesis::new(&origin.plan, tolerance.traitors_max, pace_us, draws),
            workload: Workload::new(run, pace_us, draws),
            last_kinds: vec![0; origin.plan.cluster.nodes()],
            plan: Rc::new(origin.plan),
            done: Vec::new(),
            next_number,
            player: origin.player,
            monitor: origin.monitor,
            tolerance: Rc::new(tolerance),
            wiped: Vec::new(),
            agenda: Vec::new(),
            tactics: Vec::new(),
            steps_left: 0,
            overtime_left: 0,
            calm_steps: 0,
            rests: false,
        }
    }

    /// Begins a continuation of this length, with other random delays and often with other faults.
    pub(super) fn begin(&mut self, steps: u64, is_tight: bool, coverage: &Coverage, draws: &mut Sequence) {
        self.steps_left = steps;
        self.overtime_left = if self.run().program().is_some() { OVERTIME_STEPS } else { 0 };
        self.calm_steps = draws.one_of(if is_tight { [0, 0, 0, steps / 2] } else { [0, 0, steps / 2, steps * 7 / 8] });
        self.workload.resume(self.player.moment().at_us, draws);
        self.rests = draws.one_in(2);
        self.schedule(0, Action::Redraw(draws.range(0, 999_999) as u32));
        if draws.one_in(3) {
            // Clients that ask at the same time compete.
            for client in 0..self.plan.cluster.clients {
                let action = self.workload.request(self.player.run(), self.plan.cluster.client(client), NodeId(0), draws);
                action.into_iter().for_each(|action| self.schedule(MS, action));
            }
        }
        if self.tactics.is_empty() || draws.one_in(2) {
            self.tactics = tactics::draw(&FAULTS, &coverage.known_signs, is_tight, draws);
            for action in self.nemesis.traitor_acts(self.player.run(), draws) {
                self.schedule(0, action);
            }
        }
    }

    /// Executes the next action or event, and reacts to it.
    pub(super) fn step(&mut self, coverage: &mut Coverage, draws: &mut Sequence, counts: &mut Ended) -> Step {
        let Some(steps_left) = self.steps_left.checked_sub(1) else { return self.overtime(&mut coverage.latest, draws, counts) };
        self.steps_left = steps_left;
        if self.rests && steps_left == self.calm_steps {
            self.workload.stop();
        }
        let Some(event) = self.execute(&mut coverage.latest, draws) else {
            let is_quiet = self.agenda.is_empty() && self.workload.next_us().is_none() && self.player.next_us(&[]).is_none();
            return if is_quiet { Step::Over } else { Step::Usual };
        };
        counts.events += 1;
        if let Some(reached) = self.monitor.look(self.player.run()) {
            return Step::Reached(reached);
        }
        let Some(node) = event.node() else { return Step::Usual };
        let kind = coverage.latest.kind();
        let weight_ppm = coverage.weigh(kind);
        counts.faults += self.react(node, &coverage.latest.signs, weight_ppm, draws);
        let before = std::mem::replace(&mut self.last_kinds[node.index()], kind);
        // The state of the whole cluster is slow to find. Most events count only as a pair with the previous one at their node.
        let is_key = coverage.latest.is_story && weight_ppm >= 1_000_000;
        let state = if is_key { coverage::state(self.player.run()) } else { coverage::combine(before, kind) };
        if coverage.visit(state) { Step::New(state) } else { Step::Usual }
    }

    /// Takes a step without new faults or requests while a check is undecided, such as one that waits for final reads.
    fn overtime(&mut self, latest: &mut EventSignature, draws: &mut Sequence, counts: &mut Ended) -> Step {
        let is_quiet = self.agenda.is_empty() && self.player.next_us(&[]).is_none();
        if self.overtime_left == 0 || is_quiet || self.run().verdicts().iter().all(|verdict| verdict.status != Status::Unknown) {
            return Step::Over;
        }
        self.overtime_left -= 1;
        self.workload.stop();
        counts.events += u64::from(self.execute(latest, draws).is_some());
        self.monitor.look(self.player.run()).map_or(Step::Usual, Step::Reached)
    }

    /// Executes the action that is due, or else the run's next event. `None` if there is neither, or if the action is refused.
    fn execute(&mut self, latest: &mut EventSignature, draws: &mut Sequence) -> Option<Event> {
        let Some(action) = self.due_action(draws) else {
            let stepped = self.player.step(&[], &mut Observer { monitor: &mut self.monitor, latest });
            return if let Stepped::Event(event) = stepped { Some(event) } else { None };
        };
        let intervention = Intervention::new(self.player.moment(), self.next_number, action);
        if !self.allows(intervention.at.at_us, &intervention.action) {
            return None;
        }
        let event = self.player.act(&intervention, &mut Observer { monitor: &mut self.monitor, latest }).ok()?;
        self.next_number = self.next_number.saturating_add(1);
        if let Action::Restart { node, empty: true } = intervention.action {
            self.wiped.push(node);
        }
        self.done.push(Rc::new(intervention));
        Some(event)
    }

    pub(super) fn run(&self) -> &dyn Run {
        self.player.run()
    }

    /// The finding of a run that has just reached the goal of a search that began after `first` events.
    pub(super) fn finding(&self, first: u64, reached: Reached) -> Finding {
        let mut plan = Plan::clone(&self.plan);
        plan.interventions.extend(self.done.iter().map(|done| Intervention::clone(done)));
        Finding::new(plan, first, &self.player, reached)
    }

    /// The action that comes before the run's next event, if there is one. The time advances to it.
    fn due_action(&mut self, draws: &mut Sequence) -> Option<Action> {
        let run = self.player.run();
        if run.has_turn() {
            return self.nemesis.tell(run, draws);
        }
        let planned_us = self.agenda.last().map(|(at_us, _)| *at_us);
        let at_us = planned_us.into_iter().chain(self.workload.next_us()).min()?;
        if run.next_due_us().is_some_and(|due_us| due_us < at_us) {
            return None;
        }
        self.player.advance_to(at_us, &[]);
        if planned_us == Some(at_us) {
            self.agenda.pop().map(|(_, action)| action)
        } else {
            self.workload.next(self.player.run(), draws)
        }
    }

    /// Lets the tactics answer an event at a node. Returns the number of faults.
    fn react(&mut self, node: NodeId, signs: &[u64], weight_ppm: u64, draws: &mut Sequence) -> u64 {
        let mut faults = 0;
        for at in 0..self.tactics.len() {
            match self.tactics[at].answer(signs, weight_ppm, draws).copied() {
                Some(Reaction::Fault(fault)) if self.steps_left > self.calm_steps => {
                    faults += u64::from(self.strike(fault, node, draws))
                }
                Some(Reaction::Requests) if self.workload.next_us().is_some() => self.ask(node, draws),
                _ => {}
            }
        }
        faults
    }

    /// Schedules a fault, unless it is beyond the tolerance or has no effect.
    fn strike(&mut self, fault: Fault, node: NodeId, draws: &mut Sequence) -> bool {
        let now_us = self.player.moment().at_us;
        let actions = self.nemesis.strike(fault, self.player.run(), node, u64::MAX, draws);
        if actions.is_empty() || !actions.iter().all(|(_, action)| self.allows(now_us, action)) {
            return false;
        }
        if actions.iter().any(|(_, action)| nemesis::heals_all(action)) {
            self.agenda.retain(|(_, action)| !nemesis::heals_all(action));
        }
        // A short wait lets the node finish its write and reply. A message would be gone by then.
        let waits = !matches!(actions[0].1, Action::Message { .. }) && draws.one_in(4);
        let wait_us = if waits { draws.magnitude(MS, 30 * MS) } else { 0 };
        actions.into_iter().for_each(|(after_us, action)| self.schedule(wait_us + after_us, action));
        true
    }

    /// Schedules one request, or a few at once.
    fn ask(&mut self, node: NodeId, draws: &mut Sequence) {
        let after_us = match draws.range(0, 5) {
            0 => draws.magnitude(MS, 100 * MS),
            1 => nemesis::until_a_timer_us(self.player.run(), draws).unwrap_or(0),
            _ => 0,
        };
        for _ in 0..draws.one_of([1, 1, 1, 2, 3]) {
            if let Some(action) = self.workload.at(self.player.run(), node, draws) {
                self.schedule(after_us, action);
            }
        }
    }

    /// Whether an action keeps the run within the tolerance.
    fn allows(&self, at_us: u64, action: &Action) -> bool {
        bears(&self.tolerance, self.wiped.iter().copied().map(FailureMode::LostDisk).chain(FailureMode::of_action(at_us, action)))
    }

    fn schedule(&mut self, after_us: u64, action: Action) {
        let at_us = self.player.moment().at_us.saturating_add(after_us);
        self.agenda.insert(self.agenda.partition_point(|(other_us, _)| *other_us > at_us), (at_us, action));
    }
}
