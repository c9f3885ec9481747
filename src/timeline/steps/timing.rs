//! Reads from the judge's findings whether the reader took each step's actions when they were due.

use super::{Fact, Findings, Point, Steps};
use serde::Serialize;

/// How a step went.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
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
    /// The marks of the steps that are over, up to the first one that is owed.
    pub(crate) fn marks(&self, steps: &Steps) -> Vec<StepMark> {
        let count = self.owed(steps).map_or(steps.untils.len(), |(step, _)| step);
        (0..count).map_while(|step| self.mark(steps, step)).collect()
    }

    fn mark(&self, steps: &Steps, step: usize) -> Option<StepMark> {
        let (end, actions) = (self.end(step)?, steps.action_counts.get(step).copied().unwrap_or(0));
        let is_due_action = |(point, fact): &&(Point, Fact)| *fact == Fact::Due(step) && self.is_answered_at_once(step, *point);
        let is_on_time = self.0.iter().filter(is_due_action).count() == actions;
        let lacks_premise = step > 0 && self.has(Fact::Missed(step - 1));
        let is_later_action = |(point, fact): &(Point, Fact)| *point < end.point && matches!(fact, Fact::Acted(n) if *n > step);
        let is_cut_short = steps.wait_us(step) > 0 && self.0.iter().any(is_later_action);
        Some(if !end.met {
            StepMark::Missed
        } else if !steps.is_strict || is_on_time && !lacks_premise && !is_cut_short {
            StepMark::Done
        } else if actions == 0 || self.has(Fact::Due(step)) || self.has(Fact::Acted(step)) {
            StepMark::Different
        } else {
            StepMark::Impossible
        })
    }

    /// The first step that waits for its action, or that ended although the reader did nothing, and the point at which it was due.
    pub(crate) fn owed(&self, steps: &Steps) -> Option<(usize, Point)> {
        (0..steps.untils.len()).find_map(|step| {
            let due = self.unanswered(step)?;
            let is_end = |fact: &Fact| matches!(fact, Fact::Waits(n) | Fact::Met(n) | Fact::Missed(n) if *n == step);
            let Some((end, _)) = self.0.iter().find(|(_, fact)| is_end(fact)) else { return Some((step, due)) };
            let is_replaced = self.0.iter().any(|(point, fact)| *fact == Fact::Improvised && due < *point && point <= end);
            (steps.is_strict && !is_replaced && !self.has(Fact::Acted(step))).then_some((step, due))
        })
    }

    /// The point at which a step's action became due, if the reader has not taken it since.
    pub(super) fn unanswered(&self, step: usize) -> Option<Point> {
        let (point, fact) = self.0.iter().rfind(|(_, fact)| [Fact::Due(step), Fact::Acted(step)].contains(fact))?;
        (*fact == Fact::Due(step)).then_some(*point)
    }

    fn is_answered_at_once(&self, step: usize, due: Point) -> bool {
        let answer = self.0.iter().find(|(point, fact)| *fact == Fact::Acted(step) && *point > due);
        answer.is_some_and(|(point, _)| self.is_same_moment(due, *point))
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

    /// The point at which a step's turn began.
    pub(crate) fn turn(&self, step: usize) -> Option<Point> {
        match step.checked_sub(1) {
            Some(previous) => self.end(previous).map(|end| end.point),
            None => self.0.iter().find(|(_, fact)| *fact == Fact::Began).map(|(point, _)| *point),
        }
    }

    /// Whether the reader has done anything but the steps' own actions.
    pub(crate) fn is_improvised(&self) -> bool {
        self.has(Fact::Improvised)
    }

    /// The time after which the open step counts as stuck: the scenario's length after the latest progress or action.
    pub(crate) fn patience_us(&self, steps: &Steps) -> u64 {
        let latest_us = self.latest().map_or(0, |latest| latest.at_us).max(steps.start_us);
        latest_us.saturating_add(steps.length_us).max(self.wait_ends_us(steps).unwrap_or(0))
    }
}
