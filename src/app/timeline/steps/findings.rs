//! The judge's findings on a branch, and the state of each step that follows from them.

use super::{Point, Steps, is_equivalent};
use netsplit_contract::run::Run;
use netsplit_sim::plan::Action;

/// What the judge found out about the step, or the goal, with this index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fact {
    /// The first step has its turn.
    Began,
    /// The condition was false during the step's turn.
    Unmet(usize),
    /// The reader took one of the step's actions, possibly before its turn.
    Acted(usize),
    /// The step's next action is possible, and this is its moment.
    Due(usize),
    /// The reader took an action that no step has in this form.
    Improvised,
    /// The condition was met, and the step's wait began.
    Waits(usize),
    Met(usize),
    Missed(usize),
}

/// How far a step has come. It goes through these states in order, and returns from `Due` to `Open` with each of its actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StepState {
    /// The step's turn has not come.
    Upcoming,
    /// The step has its turn, and waits for its condition.
    Open,
    /// The step's next action became due at this point, and the reader has not taken it.
    Due(Point),
    /// The condition was met, and the step ends at this time, microseconds.
    Waiting { end_us: u64 },
    /// The step was met or missed.
    Ended,
}

/// The end of a step or the goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct End {
    pub point: Point,
    /// False if the time limit ended it.
    pub met: bool,
}

/// The step that an action belongs to.
#[derive(Clone, Copy, Debug)]
pub struct StepAction {
    step: usize,
    /// False if the reader chose its details, such as a traitor's lies.
    is_verbatim: bool,
}

/// The judge's findings on one branch, in order. A fork inherits a prefix.
#[derive(Clone, Debug, Default)]
pub struct Findings(pub(super) Vec<(Point, Fact)>);

impl Findings {
    /// The findings up to and at a point.
    pub fn until(&self, point: Point) -> Findings {
        Findings(self.0.iter().copied().take_while(|(found, _)| *found <= point).collect())
    }

    /// The point of the latest finding.
    pub(crate) fn latest(&self) -> Option<Point> {
        self.0.last().map(|(point, _)| *point)
    }

    /// How the step or goal with this index ended.
    pub fn end(&self, index: usize) -> Option<End> {
        self.ends().find(|(ended, _)| *ended == index).map(|(_, end)| end)
    }

    /// The ends of steps and of the goal, with their indexes.
    pub fn ends(&self) -> impl Iterator<Item = (usize, End)> + '_ {
        self.0.iter().filter_map(|&(point, fact)| match fact {
            Fact::Met(index) => Some((index, End { point, met: true })),
            Fact::Missed(index) => Some((index, End { point, met: false })),
            _ => None,
        })
    }

    /// The state of the step with this index.
    pub(crate) fn state(&self, steps: &Steps, step: usize) -> StepState {
        if self.end(step).is_some() {
            StepState::Ended
        } else if self.turn(step).is_none() {
            StepState::Upcoming
        } else if let Some(met) = self.point_of(Fact::Waits(step)) {
            StepState::Waiting { end_us: met.at_us.saturating_add(steps.list[step].wait_us) }
        } else {
            self.due_since(step).map_or(StepState::Open, StepState::Due)
        }
    }

    /// The point at which a step's turn began.
    pub fn turn(&self, step: usize) -> Option<Point> {
        match step.checked_sub(1) {
            Some(previous) => self.end(previous).map(|end| end.point),
            None => self.point_of(Fact::Began),
        }
    }

    /// The point at which a step's action became due, if the reader has not taken it since.
    pub(super) fn due_since(&self, step: usize) -> Option<Point> {
        let (point, fact) = self.0.iter().rfind(|(_, fact)| [Fact::Due(step), Fact::Acted(step)].contains(fact))?;
        (*fact == Fact::Due(step)).then_some(*point)
    }

    /// Whether the first step has had its turn.
    pub fn has_begun(&self) -> bool {
        self.has(Fact::Began)
    }

    /// The index of the first step that has not ended.
    pub fn open(&self, steps: &Steps) -> Option<usize> {
        let ended = self.ends().filter(|(index, _)| *index < steps.list.len()).count();
        (ended < steps.list.len()).then_some(ended)
    }

    /// The open step's first action that the reader has not taken during the step's turn.
    pub(crate) fn next_action(&self, steps: &Steps, run: &dyn Run) -> Option<Action> {
        let step = self.open(steps).filter(|step| !self.has(Fact::Waits(*step)))?;
        steps.action(step, self.acted_in_turn(step), run)
    }

    /// Whether playback goes on after a violation, because the lesson is about to stop by itself.
    pub(crate) fn plays_on(&self, steps: &Steps) -> bool {
        self.wait_ends_us(steps).is_some() || steps.is_automatic && self.open(steps).is_some()
    }

    /// The time at which the open step's wait ends, if it has begun.
    pub fn wait_ends_us(&self, steps: &Steps) -> Option<u64> {
        if let StepState::Waiting { end_us } = self.state(steps, self.open(steps)?) { Some(end_us) } else { None }
    }

    /// The first step that still lacks this action, which is about to be applied to `run`.
    pub fn step_of(&self, steps: &Steps, run: &dyn Run, action: &Action) -> Option<StepAction> {
        let open = self.open(steps)?;
        (open..steps.list.len()).find_map(|step| {
            let taken = if step == open { self.acted_in_turn(step) } else { self.acted_ever(step) };
            let own = steps.action(step, taken, run)?;
            let is_verbatim = own == *action;
            (is_verbatim || step == open && is_equivalent(run, &own, action)).then_some(StepAction { step, is_verbatim })
        })
    }

    /// Notes that the event before `point` was an action of the reader.
    pub fn acted(&mut self, action: Option<StepAction>, point: Point) {
        self.0.extend(action.map(|action| (point, Fact::Acted(action.step))));
        self.0.extend(action.is_none_or(|action| !action.is_verbatim).then_some((point, Fact::Improvised)));
    }

    pub(super) fn has(&self, fact: Fact) -> bool {
        self.point_of(fact).is_some()
    }

    fn point_of(&self, fact: Fact) -> Option<Point> {
        self.0.iter().find(|(_, known)| *known == fact).map(|(point, _)| *point)
    }

    /// The number of a step's actions that the reader has taken.
    pub(super) fn acted_ever(&self, step: usize) -> usize {
        self.0.iter().filter(|(_, fact)| *fact == Fact::Acted(step)).count()
    }

    /// The number of a step's actions that the reader has taken during its turn.
    pub fn acted_in_turn(&self, step: usize) -> usize {
        let before_turn = |fact: &Fact| matches!(fact, Fact::Met(ended) | Fact::Missed(ended) if ended + 1 == step);
        let in_turn = self.0.iter().rev().map(|(_, fact)| fact).take_while(|fact| !before_turn(fact));
        in_turn.filter(|fact| **fact == Fact::Acted(step)).count()
    }

    /// The time at which the open step or the goal is missed, if the lesson has a time limit.
    pub(super) fn deadline_us(&self, steps: &Steps) -> Option<u64> {
        let limit_us = steps.limit_us?;
        let (progress, _) = self.0.iter().rfind(|(_, fact)| matches!(fact, Fact::Began | Fact::Acted(_) | Fact::Met(_)))?;
        Some(progress.at_us.max(steps.start_us).saturating_add(limit_us))
    }
}
