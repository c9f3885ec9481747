//! The judge, which takes each step from one state to the next.

use super::findings::{Fact, Findings, StepState};
use super::{Point, Steps, after};
use crate::watch::Watch;
use netsplit_contract::run::Run;
use netsplit_sim::plan::Action;

/// Number of events after which a waiting step's action is tried again. A trial copies the world.
const TRIAL_GAP: u64 = 256;

/// The watched conditions at the furthest point of a run.
pub struct Judge {
    /// One for each step, then one for the goal. The caller tells them every event.
    pub watches: Vec<Watch>,
    /// The latest trial, if its action was possible.
    trial: Option<Trial>,
}

/// A step's action that a copy of the world accepted.
struct Trial {
    step: usize,
    /// The index of the action in its step.
    action: usize,
    /// The number of events before the trial.
    position: u64,
}

impl Judge {
    /// A judge at the beginning of a run.
    pub fn new(steps: &Steps) -> Judge {
        let conditions = steps.list.iter().map(|step| &step.until).chain(&steps.goal);
        Judge { watches: conditions.cloned().map(Watch::new).collect(), trial: None }
    }

    /// Evaluates the steps for a run that is at `point`.
    pub fn evaluate(&mut self, steps: &Steps, found: &mut Findings, run: &dyn Run, point: Point) {
        let now = Now { steps, run, point };
        if !found.has_begun() && (now.is_past(steps.start_us) || found.has(Fact::Acted(0))) {
            found.0.push((point, Fact::Began));
        }
        while let Some(step) = found.open(steps) {
            let next = match found.state(steps, step) {
                StepState::Open | StepState::Due(_) => self.judge_turn(now, found, step),
                StepState::Waiting { end_us } if now.is_past(end_us) => Some(Fact::Met(step)),
                StepState::Waiting { .. } | StepState::Upcoming | StepState::Ended => None,
            };
            let Some(fact) = next else { break };
            let waits_for_reader = matches!(fact, Fact::Due(_));
            found.0.push((point, fact));
            if waits_for_reader {
                break;
            }
        }
        self.judge_goal(now, found);
    }

    /// The fact that takes a step whose turn it is to its next state, if there is one.
    fn judge_turn(&mut self, now: Now<'_>, found: &mut Findings, step: usize) -> Option<Fact> {
        let holds = self.watches[step].holds(now.run, now.point.at_us);
        if !holds && !found.has(Fact::Unmet(step)) {
            found.0.push((now.point, Fact::Unmet(step)));
        }
        let met = if now.steps.list[step].wait_us > 0 { Fact::Waits(step) } else { Fact::Met(step) };
        if holds && now.is_left_half_done(found, step) {
            found.0.push((now.point, Fact::Improvised));
            return Some(met);
        }
        let came_true_without_action = holds && found.has(Fact::Unmet(step)) && found.acted_ever(step) == 0;
        if came_true_without_action {
            return Some(met);
        }
        // A step stays open while the reader can still take one of its actions.
        let may_end = holds || now.is_overdue(found);
        if may_end && !self.can_act(now, found, step) {
            return Some(if holds { met } else { Fact::Missed(step) });
        }
        let is_time_to_act = may_end || found.has_advanced_at(now.point);
        if is_time_to_act && found.state(now.steps, step) == StepState::Open && now.accepts(found.next_action(now.steps, now.run))
        {
            return Some(Fact::Due(step));
        }
        None
    }

    /// Records that the lesson's goal is met, or that it is missed because all steps have ended and the time is up.
    fn judge_goal(&mut self, now: Now<'_>, found: &mut Findings) {
        let goal = now.steps.list.len();
        let Some(watch) = self.watches.get_mut(goal) else { return };
        if found.end(goal).is_some() {
            return;
        }
        if watch.holds(now.run, now.point.at_us) {
            found.0.push((now.point, Fact::Met(goal)));
        } else if found.open(now.steps).is_none() && now.is_overdue(found) {
            found.0.push((now.point, Fact::Missed(goal)));
        }
    }

    /// The next time after `now_us` at which a lesson must be judged without an event: a condition may change, the lesson
    /// starts, or a deadline or a wait ends. `None` if there is no such time before the run's next event, which is judged anyway.
    pub fn alarm_us(&mut self, steps: &Steps, found: &Findings, run: &dyn Run, now_us: u64) -> Option<u64> {
        // The goal's index follows those of the steps.
        let goal = steps.list.len();
        let is_goal_open = steps.goal.is_some() && found.end(goal).is_none();
        let open_step = found.open(steps);
        // A cursor that went back without passing an event must not judge that time again.
        let now_us = found.latest().map_or(now_us, |latest| latest.at_us.max(now_us));

        let step_us = match open_step {
            Some(step) if found.has_begun() => self.watches[step].next_change_us(run, now_us),
            _ => None,
        };
        let goal_us = if is_goal_open { self.watches[goal].next_change_us(run, now_us) } else { None };
        let limit_us = if open_step.is_none() && !is_goal_open {
            None
        } else if found.has_begun() {
            found.deadline_us(steps)
        } else {
            Some(steps.start_us)
        };

        let times = [step_us, goal_us, limit_us, found.wait_ends_us(steps)];
        let alarm_us = times.into_iter().flatten().filter(|at_us| *at_us > now_us).min()?;
        match run.next_due_us() {
            Some(due_us) if due_us <= alarm_us => None,
            _ => Some(alarm_us),
        }
    }

    /// Whether a lesson's step has a next action for the reader that the world would accept. A success is cached in `self.trial`.
    fn can_act(&mut self, now: Now<'_>, found: &Findings, step: usize) -> bool {
        // The number of actions taken is the index of the next one.
        let action = found.acted_ever(step);
        let position = now.point.position;
        // A trial copies the world, so a recent success is reused.
        if let Some(trial) = &self.trial
            && trial.step == step
            && trial.action == action
            && position < trial.position + TRIAL_GAP
        {
            return true;
        }
        let is_possible = now.accepts(now.steps.action(step, action, now.run));
        self.trial = if is_possible { Some(Trial { step, action, position }) } else { None };
        is_possible
    }
}

/// A lesson's run at the point that is being judged.
#[derive(Clone, Copy)]
struct Now<'a> {
    steps: &'a Steps,
    run: &'a dyn Run,
    point: Point,
}

impl Now<'_> {
    /// Whether everything due up to `at_us` has happened. Reaching that time is not enough, because more events may be due in the
    /// same microsecond, such as the nodes' starts at time 0.
    fn is_past(self, at_us: u64) -> bool {
        if self.point.at_us == at_us {
            return self.run.next_due_us().is_none_or(|due_us| due_us > at_us);
        }
        self.point.at_us > at_us
    }

    /// Whether there is an action and a copy of the run accepts it.
    fn accepts(self, action: Option<Action>) -> bool {
        let Some(action) = action else { return false };
        after(self.run, &action).is_some()
    }

    fn is_overdue(self, found: &Findings) -> bool {
        found.deadline_us(self.steps).is_some_and(|at_us| self.is_past(at_us))
    }

    /// Whether the reader took only some of a step's actions and played on. That is allowed where the moment does not matter.
    fn is_left_half_done(self, found: &Findings, step: usize) -> bool {
        let is_past_action = |(at, fact): &(Point, Fact)| *fact == Fact::Acted(step) && at.at_us < self.point.at_us;
        self.steps.is_untimed && found.0.iter().any(is_past_action) && found.next_action(self.steps, self.run).is_some()
    }
}
