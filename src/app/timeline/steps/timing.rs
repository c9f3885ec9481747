//! Reads from the judge's findings whether the reader took each step's actions when they were due.

use super::findings::{Fact, Findings, StepState};
use super::{Point, Steps};
use serde::Serialize;

/// How a step went.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum StepMark {
    /// The step happened as its text says.
    Done,
    /// The step ended after another action, or after its own at another moment.
    Different,
    /// The step's action was impossible.
    Impossible,
    /// The step's result did not come in time.
    Missed,
}

impl Findings {
    /// The marks of the steps that are over, up to the first one that lacks its action.
    pub(crate) fn marks(&self, steps: &Steps) -> Vec<StepMark> {
        let count = self.lacking_action(steps).map_or(steps.list.len(), |(step, _)| step);
        (0..count).map_while(|step| self.mark(steps, step)).collect()
    }

    fn mark(&self, steps: &Steps, step: usize) -> Option<StepMark> {
        let (end, actions) = (self.end(step)?, steps.list[step].action_count);
        let lacks_premise = step > 0 && self.has(Fact::Missed(step - 1));
        let is_later_action = |(point, fact): &(Point, Fact)| *point < end.point && matches!(fact, Fact::Acted(n) if *n > step);
        let is_cut_short = steps.list[step].wait_us > 0 && self.0.iter().any(is_later_action);
        Some(if !end.met {
            StepMark::Missed
        } else if !steps.is_strict || self.is_on_time(steps, step) && !lacks_premise && !is_cut_short {
            StepMark::Done
        } else if actions == 0 || self.has(Fact::Due(step)) || self.has(Fact::Acted(step)) {
            StepMark::Different
        } else {
            StepMark::Impossible
        })
    }

    /// Whether the reader took all of a step's actions at the moment when they were due.
    pub(crate) fn is_on_time(&self, steps: &Steps, step: usize) -> bool {
        let is_due_action = |(point, fact): &&(Point, Fact)| *fact == Fact::Due(step) && self.is_taken_at_once(step, *point);
        self.0.iter().filter(is_due_action).count() == steps.list[step].action_count
    }

    /// The first step that waits for its action, or that ended although the reader did nothing, and the point at which it was due.
    pub(crate) fn lacking_action(&self, steps: &Steps) -> Option<(usize, Point)> {
        (0..steps.list.len()).find_map(|step| match self.state(steps, step) {
            StepState::Upcoming | StepState::Open => None,
            StepState::Due(due) => Some((step, due)),
            StepState::Waiting { .. } | StepState::Ended => {
                self.due_since(step).filter(|due| steps.is_strict && self.is_skipped(step, *due)).map(|due| (step, due))
            }
        })
    }

    /// Whether a step whose action was due ended without that action or another in its place.
    fn is_skipped(&self, step: usize, due: Point) -> bool {
        let is_end = |fact: &Fact| matches!(fact, Fact::Waits(n) | Fact::Met(n) | Fact::Missed(n) if *n == step);
        let mut before_end = self.0.iter().take_while(|(_, fact)| !is_end(fact));
        !self.has(Fact::Acted(step)) && !before_end.any(|(point, fact)| *fact == Fact::Improvised && due < *point)
    }

    fn is_taken_at_once(&self, step: usize, due: Point) -> bool {
        let taken = self.0.iter().find(|(point, fact)| *fact == Fact::Acted(step) && *point > due);
        taken.is_some_and(|(point, _)| self.is_same_moment(due, *point))
    }

    /// Whether only actions of the reader lie between two points.
    pub(crate) fn is_same_moment(&self, from: Point, to: Point) -> bool {
        let is_action = |position: u64| {
            self.0.iter().any(|(point, fact)| point.position == position && matches!(fact, Fact::Acted(_) | Fact::Improvised))
        };
        from.at_us == to.at_us && (from.position + 1..=to.position).all(is_action)
    }

    /// Whether a step's turn began at this point, or the reader took a step's action there.
    pub(super) fn has_advanced_at(&self, point: Point) -> bool {
        let mut latest = self.0.iter().rev().take_while(|(found, _)| *found == point);
        latest.any(|(_, fact)| matches!(fact, Fact::Began | Fact::Acted(_) | Fact::Met(_) | Fact::Missed(_)))
    }

    /// The points at which playback reports a step or the goal, with its index.
    pub(crate) fn stops<'a>(&'a self, steps: &'a Steps) -> impl Iterator<Item = (usize, Point)> + 'a {
        self.0.iter().filter_map(|&(point, fact)| match fact {
            Fact::Met(index) | Fact::Missed(index) => Some((index, point)),
            Fact::Due(index) if steps.stops_when_due => Some((index, point)),
            _ => None,
        })
    }

    /// Whether the reader has done anything but the steps' own actions.
    pub(crate) fn is_improvised(&self) -> bool {
        self.has(Fact::Improvised)
    }

    /// The points just after the reader's actions that belong to no step.
    pub(crate) fn extra_actions(&self) -> impl Iterator<Item = Point> + '_ {
        let is_steps = |n: usize| n > 0 && self.0[n - 1].0 == self.0[n].0 && matches!(self.0[n - 1].1, Fact::Acted(_));
        (0..self.0.len()).filter(move |&n| self.0[n].1 == Fact::Improvised && !is_steps(n)).map(|n| self.0[n].0)
    }

    /// The time after which the open step counts as stuck: the scenario's length after the latest progress or action.
    pub(crate) fn patience_us(&self, steps: &Steps) -> u64 {
        let latest_us = self.latest().map_or(0, |latest| latest.at_us).max(steps.start_us);
        latest_us.saturating_add(steps.length_us).max(self.wait_ends_us(steps).unwrap_or(0))
    }
}
