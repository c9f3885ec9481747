//! Judges a lesson's steps and goal along a run. The page and `netsplit verify` both use this judge.
//!
//! - The first step has its turn once everything due at the lesson's start has happened, or with its action. Every other step has
//!   its turn when the previous one ends.
//! - A step is met at the first moment of its turn at which its condition holds. Counts of events start with the run.
//! - If the condition already holds when the turn comes, the step waits for its action, which later steps may depend on.
//! - A step with several actions that the reader has begun waits for the rest of them.
//! - A step with a wait ends that long after it was met.
//! - A step's action is due when its turn comes. If it is impossible then, it is due once nothing else holds the step up.
//! - The goal is watched from the start of the run.
//! - With a time limit, a step or goal that does not come true in time is missed, and the lesson goes on.
//!
//! Callers [`evaluate`](Judge::evaluate) after every event and at every [alarm](Judge::alarm_us), and at no other time. So the results do
//! not depend on how a run was played.

mod timing;

pub use timing::StepMark;

use super::predicate::Predicate;
use super::watch::Watch;
use crate::contract::run::Run;
use crate::sim::plan::{Action, MessageAct, Operation};
use crate::sim::trace::NoTrace;
use std::sync::Arc;

/// Resolves an action, by the indexes of its step and within that step, in the current state, where `leader` means the current leader.
pub(crate) type ActionOf = Arc<dyn Fn(usize, usize, &dyn Run) -> Option<Action> + Send + Sync>;

/// Number of events after which a waiting step's action is tried again. A trial copies the world.
const TRIAL_GAP: u64 = 256;
/// The number of a trial action, above those of recorded actions.
pub(crate) const TRIAL_N: u32 = 3 << 29;

/// The conditions and actions of a lesson.
#[derive(Clone, Default)]
pub(crate) struct Steps {
    /// The condition of each step.
    pub(crate) untils: Vec<Predicate>,
    /// The wait of each step after its condition was met, microseconds. It is 0 if the list is shorter.
    pub(crate) waits_us: Vec<u64>,
    /// Its index is the one after the last step.
    pub(crate) goal: Option<Predicate>,
    pub(crate) start_us: u64,
    /// The longest wait after the latest met step or step action, microseconds.
    pub(crate) limit_us: Option<u64>,
    pub(crate) action_of: Option<ActionOf>,
    /// True if the lesson plays by itself, as a fix does.
    pub(crate) is_automatic: bool,
    /// The number of actions of each step. It is 0 if the list is shorter.
    pub(crate) action_counts: Vec<usize>,
    /// The length of the scenario after its start, microseconds.
    pub(crate) length_us: u64,
    /// True if the actions are right at any moment of their turn.
    pub(crate) is_untimed: bool,
    /// True if only a step's own actions, taken when they are due, earn its tick.
    pub(crate) is_strict: bool,
    /// True if playback stops where an action is due.
    pub(crate) stops_when_due: bool,
}

impl Steps {
    pub(crate) fn is_empty(&self) -> bool {
        self.untils.is_empty() && self.goal.is_none()
    }

    pub(super) fn action(&self, step: usize, n: usize, run: &dyn Run) -> Option<Action> {
        self.action_of.as_ref()?(step, n, run)
    }

    fn wait_us(&self, step: usize) -> u64 {
        self.waits_us.get(step).copied().unwrap_or(0)
    }
}

/// A point of a branch. Time may pass between two events.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Point {
    /// Number of events executed.
    pub(crate) position: u64,
    pub(crate) at_us: u64,
}

/// What the judge found out about the step, or the goal, with this index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fact {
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

/// The end of a step or the goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct End {
    pub(crate) point: Point,
    /// False if the time limit ended it.
    pub(crate) met: bool,
}

/// The step that an action belongs to.
#[derive(Clone, Copy, Debug)]
pub(crate) struct StepAction {
    step: usize,
    /// False if the reader chose its details, such as a traitor's lies.
    is_verbatim: bool,
}

/// The judge's findings on one branch, in order. A fork inherits a prefix.
#[derive(Clone, Debug, Default)]
pub(crate) struct Findings(Vec<(Point, Fact)>);

impl Findings {
    /// The findings up to and at a point.
    pub(crate) fn until(&self, point: Point) -> Findings {
        Findings(self.0.iter().copied().take_while(|(found, _)| *found <= point).collect())
    }

    /// The point of the latest finding.
    pub(crate) fn latest(&self) -> Option<Point> {
        self.0.last().map(|(point, _)| *point)
    }

    /// How the step or goal with this index ended.
    pub(crate) fn end(&self, index: usize) -> Option<End> {
        self.ends().find(|(ended, _)| *ended == index).map(|(_, end)| end)
    }

    /// The ends of steps and of the goal, with their indexes.
    pub(crate) fn ends(&self) -> impl Iterator<Item = (usize, End)> + '_ {
        self.0.iter().filter_map(|&(point, fact)| match fact {
            Fact::Met(index) => Some((index, End { point, met: true })),
            Fact::Missed(index) => Some((index, End { point, met: false })),
            _ => None,
        })
    }

    /// Whether the first step has had its turn.
    pub(crate) fn has_begun(&self) -> bool {
        self.has(Fact::Began)
    }

    /// The index of the first step that has not ended.
    pub(crate) fn open(&self, steps: &Steps) -> Option<usize> {
        let ended = self.ends().filter(|(index, _)| *index < steps.untils.len()).count();
        (ended < steps.untils.len()).then_some(ended)
    }

    /// The open step's first action that the reader has not taken during the step's turn.
    pub(crate) fn due(&self, steps: &Steps, run: &dyn Run) -> Option<Action> {
        let step = self.open(steps).filter(|step| !self.has(Fact::Waits(*step)))?;
        steps.action(step, self.acted_in_turn(step), run)
    }

    /// Whether playback goes on after a violation, because the lesson is about to stop by itself.
    pub(crate) fn plays_on(&self, steps: &Steps) -> bool {
        self.wait_ends_us(steps).is_some() || steps.is_automatic && self.open(steps).is_some()
    }

    /// The time at which the open step's wait ends, if it has begun.
    pub(crate) fn wait_ends_us(&self, steps: &Steps) -> Option<u64> {
        let step = self.open(steps)?;
        let (began, _) = self.0.iter().find(|(_, fact)| *fact == Fact::Waits(step))?;
        Some(began.at_us.saturating_add(steps.wait_us(step)))
    }

    /// The first step that still lacks this action, which is about to be applied to `run`.
    pub(crate) fn step_of(&self, steps: &Steps, run: &dyn Run, action: &Action) -> Option<StepAction> {
        let open = self.open(steps)?;
        (open..steps.untils.len()).find_map(|step| {
            let taken = if step == open { self.acted_in_turn(step) } else { self.acted_ever(step) };
            let own = steps.action(step, taken, run)?;
            let is_verbatim = own == *action;
            (is_verbatim || step == open && is_equivalent(run, &own, action)).then_some(StepAction { step, is_verbatim })
        })
    }

    /// Notes that the event before `point` was an action of the reader.
    pub(crate) fn acted(&mut self, action: Option<StepAction>, point: Point) {
        self.0.extend(action.map(|action| (point, Fact::Acted(action.step))));
        self.0.extend(action.is_none_or(|action| !action.is_verbatim).then_some((point, Fact::Improvised)));
    }

    fn has(&self, fact: Fact) -> bool {
        self.0.iter().any(|(_, known)| *known == fact)
    }

    /// The number of a step's actions that the reader has taken.
    fn acted_ever(&self, step: usize) -> usize {
        self.0.iter().filter(|(_, fact)| *fact == Fact::Acted(step)).count()
    }

    /// The number of a step's actions that the reader has taken during its turn.
    pub(crate) fn acted_in_turn(&self, step: usize) -> usize {
        let before_turn = |fact: &Fact| matches!(fact, Fact::Met(ended) | Fact::Missed(ended) if ended + 1 == step);
        let in_turn = self.0.iter().rev().map(|(_, fact)| fact).take_while(|fact| !before_turn(fact));
        in_turn.filter(|fact| **fact == Fact::Acted(step)).count()
    }

    fn deadline_us(&self, steps: &Steps) -> Option<u64> {
        let limit_us = steps.limit_us?;
        let (progress, _) = self.0.iter().rfind(|(_, fact)| matches!(fact, Fact::Began | Fact::Acted(_) | Fact::Met(_)))?;
        Some(progress.at_us.max(steps.start_us).saturating_add(limit_us))
    }
}

/// The watched conditions at the furthest point of a run.
pub(crate) struct Judge {
    /// One for each step, then one for the goal. The caller tells them every event.
    pub(crate) watches: Vec<Watch>,
    /// The indexes of the action that was possible at the latest trial, and the position of that trial.
    trial: Option<((usize, usize), u64)>,
}

impl Judge {
    /// A judge at the beginning of a run.
    pub(crate) fn new(steps: &Steps) -> Judge {
        Judge { watches: steps.untils.iter().chain(&steps.goal).cloned().map(Watch::new).collect(), trial: None }
    }

    /// Evaluates the steps for a run that is at `point`.
    pub(crate) fn evaluate(&mut self, steps: &Steps, found: &mut Findings, run: &dyn Run, point: Point) {
        // A time is past when everything due at it has happened. The nodes start at time 0.
        let is_past = |at_us: u64| point.at_us > at_us || point.at_us == at_us && run.next_due_us().is_none_or(|due| due > at_us);
        let is_overdue = |found: &Findings| found.deadline_us(steps).is_some_and(is_past);
        if !found.has_begun() && (is_past(steps.start_us) || found.has(Fact::Acted(0))) {
            found.0.push((point, Fact::Began));
        }
        while let Some(step) = found.open(steps).filter(|_| found.has_begun()) {
            if let Some(end_us) = found.wait_ends_us(steps) {
                if !is_past(end_us) {
                    break;
                }
                found.0.push((point, Fact::Met(step)));
                continue;
            }
            let holds = self.watches[step].holds(run, point.at_us);
            if !holds && !found.has(Fact::Unmet(step)) {
                found.0.push((point, Fact::Unmet(step)));
            }
            let is_earned = holds && found.has(Fact::Unmet(step)) && found.acted_ever(step) == 0;
            // Where the moment does not matter, a reader may do only the part of a step that meets its condition, and play on.
            let is_past_action = |(at, fact): &(Point, Fact)| *fact == Fact::Acted(step) && at.at_us < point.at_us;
            let is_partial = steps.is_untimed && holds && found.0.iter().any(is_past_action) && found.due(steps, run).is_some();
            found.0.extend(is_partial.then_some((point, Fact::Improvised)));
            let is_earned = is_earned || is_partial;
            let may_end = holds || is_overdue(found);
            if !is_earned && (!may_end || self.can_act(steps, found, run, (step, point.position))) {
                if (may_end || found.has_advanced_at(point))
                    && found.unanswered(step).is_none()
                    && found.due(steps, run).is_some_and(|action| after(run, &action).is_some())
                {
                    found.0.push((point, Fact::Due(step)));
                }
                break;
            }
            let met = if steps.wait_us(step) > 0 { Fact::Waits(step) } else { Fact::Met(step) };
            found.0.push((point, if holds { met } else { Fact::Missed(step) }));
        }
        let goal = steps.untils.len();
        let Some(watch) = self.watches.get_mut(goal).filter(|_| found.end(goal).is_none()) else { return };
        if watch.holds(run, point.at_us) {
            found.0.push((point, Fact::Met(goal)));
        } else if found.open(steps).is_none() && is_overdue(found) {
            found.0.push((point, Fact::Missed(goal)));
        }
    }

    /// The next time after `now_us`, and before the run's next event, at which time alone may change a result.
    pub(crate) fn alarm_us(&self, steps: &Steps, found: &Findings, run: &dyn Run, now_us: u64) -> Option<u64> {
        let goal = Some(steps.untils.len()).filter(|goal| steps.goal.is_some() && found.end(*goal).is_none());
        let step = found.open(steps);
        // A cursor that went back without passing an event must not judge that time again.
        let now_us = found.latest().map_or(now_us, |latest| latest.at_us.max(now_us));
        let watched = step.filter(|_| found.has_begun()).into_iter().chain(goal);
        let times = watched.filter_map(|index| self.watches[index].next_time(now_us));
        let limits = step.or(goal).and_then(|_| if found.has_begun() { found.deadline_us(steps) } else { Some(steps.start_us) });
        let alarm_us = times.chain(limits).chain(found.wait_ends_us(steps)).filter(|at_us| *at_us > now_us).min()?;
        run.next_due_us().is_none_or(|due| alarm_us < due).then_some(alarm_us)
    }

    /// Whether the open step has an action that was never taken and that the world would accept.
    fn can_act(&mut self, steps: &Steps, found: &Findings, run: &dyn Run, (step, position): (usize, u64)) -> bool {
        let n = found.acted_ever(step);
        if self.trial.is_some_and(|(tried, at)| tried == (step, n) && position < at + TRIAL_GAP) {
            return true;
        }
        let is_possible = steps.action(step, n, run).is_some_and(|action| after(run, &action).is_some());
        self.trial = is_possible.then_some(((step, n), position));
        is_possible
    }
}

/// A copy of the run after an action; `None` if the world refuses it.
pub(super) fn after(run: &dyn Run, action: &Action) -> Option<Box<dyn Run>> {
    let mut copy = run.boxed_clone();
    copy.act(TRIAL_N, action, &mut NoTrace).is_ok().then_some(copy)
}

/// Whether an action from the page's controls does what a step's own action does. A traitor may tell any lie.
pub(super) fn is_equivalent(run: &dyn Run, own: &Action, taken: &Action) -> bool {
    let links_after = |action| after(run, action).map(|run| run.cut_links());
    match (own, taken) {
        _ if own == taken => true,
        (Action::Cut(_), Action::Cut(_)) | (Action::Heal(_), Action::Heal(_)) => links_after(own) == links_after(taken),
        (Action::Request { client, operation }, Action::Request { client: sender, operation: sent }) => {
            client == sender && *operation == Operation { target: None, ..sent.clone() }
        }
        (Action::Message { message, act: MessageAct::Deliver }, Action::Choose(item)) => message == item,
        _ => own.teller().is_some() && own.teller() == taken.teller(),
    }
}
