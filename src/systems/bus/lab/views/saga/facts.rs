//! The saga of the followed order: its tasks in order, and its state.

use crate::core::jobs::{Job, Step};
use crate::journal::sagas::{Commit, Progress};
use crate::views::frame::Frame;
use crate::views::outcome::deliveries_at;
use netsplit_base::{NodeId, sorted};

/// The indexes of the first two steps.
pub(super) const STOCK: usize = 0;
pub(super) const PAYMENT: usize = 1;

pub(super) struct Saga {
    pub(super) progress: Progress,
    /// The node of each step.
    pub(super) participants: Vec<NodeId>,
    pub(super) orchestrator: Option<NodeId>,
    /// The time of the order; `None` until a disk has it.
    pub(super) placed_us: Option<u64>,
    /// Whether none of its events is on its way any longer, and no timeout is running.
    pub(super) has_ended: bool,
    /// The past tasks, oldest first, and then the outstanding ones.
    pub(super) tasks: Vec<Task>,
}

/// A link of the saga's chain.
#[derive(Clone, Copy)]
pub(super) struct Task {
    pub(super) node: NodeId,
    pub(super) work: Work,
    pub(super) status: Status,
    /// The time of its transaction; `None` while it is outstanding.
    pub(super) at_us: Option<u64>,
}

/// The kind of a task, with the index of its step.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Work {
    Step(usize),
    Compensation(usize),
    Timeout,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Status {
    /// No event has asked for the task yet.
    Planned,
    Requested,
    Committed,
    /// The task was committed this many times.
    Repeated(u32),
    Refused,
    /// The step is still in effect, although the saga has ended without the others.
    Abandoned,
    /// A compensation has found nothing to undo.
    Needless,
    /// A compensation has undone a step that was not done.
    Unfounded,
}

impl Task {
    /// The time at which the task changed its participant's balance, if it did.
    pub(super) fn effect_us(&self) -> Option<u64> {
        self.at_us.filter(|_| !matches!(self.status, Status::Refused | Status::Needless))
    }
}

impl Saga {
    /// The followed order's saga, or the plan of one before the first order. `None` if the design has no saga.
    pub(super) fn new(frame: &Frame<'_>) -> Option<Saga> {
        let order = frame.traces.first().map(|trace| trace.event.order);
        let mut saga = Saga {
            progress: order.map(|order| frame.checks.journal().orders.value(order)).unwrap_or_default(),
            participants: Job::STEPS.iter().map(|job| frame.design.node_with(*job)).collect::<Option<_>>()?,
            orchestrator: frame.design.node_with(Job::Orchestrate),
            placed_us: frame.traces.first().map(|trace| trace.since_us),
            has_ended: order.is_some_and(|order| !frame.checks.is_saga_open(order)),
            tasks: Vec::new(),
        };
        saga.tasks = saga.progress.commits.iter().map(|commit| saga.committed(commit)).chain(saga.timeout()).collect();
        sorted::sort_by_key(&mut saga.tasks, |task| task.at_us);
        saga.add_outstanding(frame);
        Some(saga)
    }

    fn committed(&self, &Commit { at_us, step, result, times }: &Commit) -> Task {
        let work = if matches!(result, Step::Done | Step::Refused) { Work::Step(step) } else { Work::Compensation(step) };
        let status = match result {
            Step::Refused => Status::Refused,
            Step::Barred => Status::Needless,
            Step::Undone if self.progress.find(step, Step::Done).is_none() => Status::Unfounded,
            _ if times > 1 => Status::Repeated(times),
            Step::Done if self.has_ended && self.is_half_done() && self.time_of(step, Step::Undone).is_none() => {
                Status::Abandoned
            }
            _ => Status::Committed,
        };
        Task { node: self.participants[step], work, status, at_us: Some(at_us) }
    }

    fn timeout(&self) -> Option<Task> {
        let at_us = Some(self.progress.timed_out_us?);
        Some(Task { node: self.orchestrator?, work: Work::Timeout, status: Status::Refused, at_us })
    }

    /// Adds the tasks that an unhandled event asks for and, unless the saga has turned back, its remaining steps.
    fn add_outstanding(&mut self, frame: &Frame<'_>) {
        let goes_on = !self.has_ended && self.tasks.iter().all(|task| task.status != Status::Refused);
        for (step, &node) in self.participants.iter().enumerate() {
            let deliveries = deliveries_at(&frame.traces, node);
            let (starts, undoes) = Job::triggers(step);
            for (work, kinds) in [(Work::Step(step), starts), (Work::Compensation(step), undoes)] {
                let is_requested = deliveries.iter().any(|(event, own)| own.handled == 0 && kinds.contains(&event.kind));
                if self.position(work).is_none() && (is_requested || (goes_on && work == Work::Step(step))) {
                    let status = if is_requested { Status::Requested } else { Status::Planned };
                    self.tasks.push(Task { node, work, status, at_us: None });
                }
            }
        }
    }

    pub(super) fn is_half_done(&self) -> bool {
        matches!(self.progress.half_done_us.last(), Some((_, None)))
    }

    /// The index of the first task of this kind.
    pub(super) fn position(&self, work: Work) -> Option<usize> {
        self.tasks.iter().position(|task| task.work == work)
    }

    pub(super) fn time_of(&self, step: usize, result: Step) -> Option<u64> {
        self.progress.find(step, result).map(|commit| commit.at_us)
    }
}
