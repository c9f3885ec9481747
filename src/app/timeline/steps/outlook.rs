//! Looks ahead on a copy of the run, to learn whether a step still comes true.

use super::findings::{Findings, StepState};
use super::{Judge, Steps, TRIAL_N};
use crate::player::{Player, Stepped};
use netsplit_base::Note;
use netsplit_sim::plan::{Action, Intervention};
use netsplit_sim::trace::{Event, Sink};

/// The number of events after which a step gets the benefit of the doubt. The page waits for the result.
const EVENTS_MAX: u64 = 200_000;

/// A copy of a lesson's run that is played without a record.
pub(crate) struct Outlook {
    pub(crate) player: Player,
    pub(crate) judge: Judge,
    pub(crate) found: Findings,
}

impl Outlook {
    /// Takes an action that belongs to no step, and returns whether the world accepts it.
    pub(crate) fn act(&mut self, action: Action) -> bool {
        let intervention = Intervention::new(self.player.moment(), TRIAL_N, action);
        let is_accepted = self.player.act(&intervention, &mut self.judge).is_ok();
        self.found.acted(None, self.player.point());
        is_accepted
    }

    /// Whether the open step, or after the last one the goal, is met in time or asks the reader for an action.
    pub(crate) fn leads_on(mut self, steps: &Steps) -> bool {
        let (index, until_us) = (self.found.open(steps).unwrap_or(steps.list.len()), self.found.patience_us(steps));
        for _ in 0..EVENTS_MAX {
            let (run, point) = (self.player.run(), self.player.point());
            if point.at_us > until_us {
                return false;
            }
            self.judge.evaluate(steps, &mut self.found, run, point);
            match self.found.state(steps, index) {
                StepState::Ended => return self.found.end(index).is_some_and(|end| end.met),
                StepState::Due(_) | StepState::Waiting { .. } => return true,
                StepState::Upcoming | StepState::Open if run.has_turn() => return true,
                StepState::Upcoming | StepState::Open => {}
            }
            if let Some(alarm_us) = self.judge.alarm_us(steps, &self.found, run, point.at_us) {
                self.player.advance_to(alarm_us, &[]);
            } else if self.player.step(&[], &mut self.judge) == Stepped::Quiet {
                return false;
            }
        }
        true
    }

    /// Whether each remaining action of a script belongs to a step. A traitor's messages are its part in the lesson.
    pub(crate) fn takes_only_steps(mut self, steps: &Steps, script: &[Intervention]) -> bool {
        for _ in 0..EVENTS_MAX {
            if self.player.next_intervention() >= script.len() {
                return true;
            }
            let (run, point) = (self.player.run(), self.player.point());
            self.judge.evaluate(steps, &mut self.found, run, point);
            if let Some(alarm_us) = self.judge.alarm_us(steps, &self.found, run, point.at_us)
                && self.player.next_us(script).is_some_and(|next_us| point.at_us < alarm_us && alarm_us <= next_us)
            {
                self.player.advance_to(alarm_us, script);
                continue;
            }
            let next = self.player.next_action(script);
            let step = next.and_then(|next| self.found.step_of(steps, run, &next.action));
            if step.is_none() && next.is_some_and(|next| next.action.teller().is_none()) {
                return false;
            }
            if let Stepped::Acted(_) = self.player.step(script, &mut self.judge) {
                self.found.acted(step, self.player.point());
            }
        }
        false
    }
}

impl Sink for Judge {
    fn event(&mut self, event: &Event) {
        let key = event.class().key;
        self.watches.iter_mut().for_each(|watch| watch.event(event, key));
    }

    fn note(&mut self, note: &Note) {
        self.watches.iter_mut().for_each(|watch| watch.note(note));
    }
}
