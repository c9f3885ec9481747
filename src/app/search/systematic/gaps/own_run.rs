//! Retraces a plan's own run with the steps of the search, to see whether the search can do what that run does.
//!
//! The two must have the same deliveries, timeouts, requests and faults, in the same order and with the same content. Times may
//! differ. Writes complete within their steps, and a message that the run loses waits forever.

use crate::breadth::Model;
use crate::goal::GoalMonitor;
use crate::systematic::{Continuations, State, Step};
use netsplit_base::ids::PlaceKind;
use netsplit_base::{EventId, Note};
use netsplit_sim::plan::Action;
use netsplit_sim::trace::{Event, EventKind, Sink};
use netsplit_timeline::player::Stepped;

/// The greatest number of steps to retrace.
const STEPS_MAX: usize = 1_000;
/// A large plan gets fewer steps, because the work of each grows with the square of its nodes, faults and requests.
const WORK_MAX: usize = 5_000_000;
/// The number of events within which the plan's own run is watched for the goal.
const EVENTS_MAX: usize = 10_000;

/// The result of retracing.
#[derive(Debug, Default)]
pub(super) struct Retraced {
    /// The numbers of the steps that were taken.
    pub(super) path: Vec<u16>,
    /// Whether the run had an event that no step matched, or the plan is too large to retrace it.
    pub(super) has_strayed: bool,
    /// Whether the run reaches the goal and the path does not.
    pub(super) misses_goal: bool,
}

impl Continuations {
    /// Plays on from the origin without interventions, and takes the step that matches each event.
    pub(super) fn retrace(&self) -> Retraced {
        let plan = &self.origin.plan;
        let size = plan.cluster.nodes() + plan.faults.len() + plan.workload.operations.len();
        let steps_max = (WORK_MAX / size.saturating_mul(size).max(1)).min(STEPS_MAX);
        let (mut state, mut retraced) = (self.start(), Retraced::default());
        let (mut player, mut seen) = (self.origin.player.clone(), Seen::new(&self.origin.monitor));
        for _ in 0..EVENTS_MAX {
            if state.reached.is_some() {
                break;
            }
            let Stepped::Event(event) = player.step(&[], &mut seen) else { break };
            if !retraced.has_strayed && retraced.path.len() < steps_max {
                retraced.has_strayed = !self.follow(&mut state, &event, &seen.content, &mut retraced.path);
            } else if steps_max < STEPS_MAX {
                retraced.has_strayed = true;
            }
            if seen.monitor.look(player.run()).is_some() {
                retraced.misses_goal = state.reached.is_none();
                break;
            }
        }
        retraced
    }

    /// Takes the step for an event, if it needs one. Returns false if no step matches.
    fn follow(&self, state: &mut State, event: &Event, content: &[u8], path: &mut Vec<u16>) -> bool {
        let item = match event.kind {
            EventKind::Started if event.cause == EventId::NONE => return true,
            EventKind::Started => event.cause,
            EventKind::Lost => return true,
            EventKind::Missed if event.item.place().kind() == PlaceKind::Workload => return true,
            _ => event.item,
        };
        let mut steps = Vec::new();
        self.steps(state, &mut steps);
        // Of a request's two times, the later one is its own.
        let Some(number) = steps.iter().rposition(|step| matches!(step, Step::Item(id, _) if *id == item)) else {
            return item.place().kind() == PlaceKind::Disk;
        };
        state.wait_for(&steps[number]);
        let mut seen = Seen::new(&state.monitor);
        let trial = state.player.run().boxed_clone().act(state.next_number, &Action::Choose(item), &mut seen);
        if !trial.is_ok_and(|own| own.kind == event.kind) || seen.content != content {
            return false;
        }
        path.push(number as u16);
        self.apply(state, &steps[number]).is_some()
    }
}

/// A monitor that also keeps what the latest event carried.
struct Seen {
    monitor: GoalMonitor,
    content: Vec<u8>,
}

impl Seen {
    fn new(monitor: &GoalMonitor) -> Seen {
        Seen { monitor: monitor.clone(), content: Vec::new() }
    }
}

impl Sink for Seen {
    fn carried(&mut self, bytes: &[u8]) {
        bytes.clone_into(&mut self.content);
    }

    fn event(&mut self, event: &Event) {
        self.monitor.event(event);
    }

    fn note(&mut self, note: &Note) {
        self.monitor.note(note);
    }
}
