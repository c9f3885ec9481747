//! A lesson's fixed time axis, from its scripted runs.

use super::Playback;
use crate::drawing::layout::ViewOptions;
use crate::scenario::lesson::Lesson;
use crate::scenario::schema::Action;
use crate::scenario::verify::ending_within;
use crate::scenario::{Compiled, library};
use crate::systems::past::{FindIdle, Past};
use crate::systems::{Axis, entry, is_close_up};

/// The greatest number of events that are played ahead, for each of a lesson's runs, to find its ending.
const EVENTS_MAX: u64 = 100_000;
/// The factor by which the axis grows with a reader's longer run, before it gives way to the view's own.
const GROWTH_MAX: u64 = 3;
/// Lanes need more of their width for the lesson than a chart, which may give half of it to the time before.
pub(super) const LANES_LEAD_PERCENT: u64 = 35;

impl Playback {
    /// The first and last time that a system's view over time shows in this lesson, unless the viewer asks for others. `None` for
    /// other views, without a script, and if the run has gone far beyond the script or the cursor is before it.
    pub fn lesson_span(&self, view: &str) -> Option<(u64, u64)> {
        let entries = self.session.systems().0.map(|info| entry(info.id));
        match entries.iter().flatten().flat_map(|entry| entry.views).find(|own| own.id == view)?.axis {
            Axis::Time(least_us) => self.scripted_span(least_us, 100),
            Axis::Ahead => self.scripted_span(0, LANES_LEAD_PERCENT),
            Axis::None if is_close_up(view) => self.scripted_span(0, LANES_LEAD_PERCENT),
            Axis::None | Axis::Stage | Axis::Positions => None,
        }
    }

    /// The span with which a view is drawn if the viewer asks for none.
    pub(super) fn default_span(&self, view: &str) -> Option<(f64, f64)> {
        if is_close_up(view) {
            return None;
        }
        self.lesson_span(view).map(|(from_us, to_us)| (from_us as f64, to_us as f64))
    }

    /// A span of at least `least_us`. It begins at 0 unless the time before the lesson exceeds `lead_percent` of the lesson's.
    pub(super) fn scripted_span(&self, least_us: u64, lead_percent: u64) -> Option<(u64, u64)> {
        let scenario = self.scenario.as_deref()?;
        let (start_us, script_us) = (scenario.lesson.start_us, (*self.scripted_us.get_or_init(|| scripted_us(scenario)))?);
        let from_us = if start_us <= script_us / 100 * lead_percent { 0 } else { lead_in_us(scenario, script_us) };
        let (cursor, planned_us) = (self.session.cursor(), start_us + script_us - from_us);
        let usual_us = (planned_us + planned_us / 16).max(least_us);
        let length_us = usual_us.max(self.shown_end_us().saturating_sub(from_us) + planned_us / 50);
        (cursor.moment.at_us >= from_us && length_us / GROWTH_MAX <= usual_us).then_some((from_us, from_us + length_us))
    }

    /// The stretch that a view compresses at the ending of this scripted run. It leaves out the times at which the lesson's other
    /// run is busy, so that both have one axis.
    pub(super) fn find_idle_us(&self, find: FindIdle) -> Option<(u64, u64)> {
        let scenario = self.scenario.as_deref()?;
        let script_us = (*self.scripted_us.get_or_init(|| scripted_us(scenario)))?;
        let idle_us = |run: &Compiled| {
            let session = run.performed_within(&run.plan, usize::MAX, EVENTS_MAX).ok()?;
            let ended = Playback::of_lesson(session, self.row_context().lang, run.clone());
            ended.scripted_us.get_or_init(|| Some(script_us));
            let (from_us, to_us) = ended.scripted_span(0, LANES_LEAD_PERCENT)?;
            let options = ViewOptions { span: Some((from_us as f64, to_us as f64)), ..ViewOptions::default() };
            find(&ended.view_input(&options), Past::of(&ended))
        };
        let (own, first) = (idle_us(scenario)?, first_of(scenario));
        let other = first.iter().flat_map(runs).find(|run| run.plan != scenario.plan).and_then(idle_us);
        let shared = other.map(|other| (own.0.max(other.0), own.1.min(other.1)));
        Some(shared.filter(|(from_us, to_us)| to_us.saturating_sub(*from_us) >= (own.1 - own.0) / 4 * 3).unwrap_or(own))
    }
}

/// The first time of a late lesson's axis: shortly before its start or, if all its requests are already under way by then, the
/// first of those, unless they would take more than half of the axis.
fn lead_in_us(scenario: &Compiled, script_us: u64) -> u64 {
    let (workload, start_us) = (&scenario.plan.workload, scenario.lesson.start_us);
    let usual_us = start_us.saturating_sub(script_us / 10);
    let asked_us = Vec::from_iter(workload.operations.iter().map(|it| it.at_us).filter(|at_us| *at_us < start_us + script_us));
    let are_recent = asked_us.iter().all(|at_us| (start_us.saturating_sub(script_us / 4 * 3)..usual_us).contains(at_us));
    asked_us.into_iter().min().filter(|_| are_recent && workload.generator.is_none()).unwrap_or(usual_us)
}

/// The time from a lesson's start to its ending. Its two runs share the longer one, unless one would then be too small to read.
fn scripted_us(scenario: &Compiled) -> Option<u64> {
    let lesson = &scenario.lesson;
    // A challenge has no script. If it names its lanes, they show all of its plan.
    if lesson.challenge.is_some() && !lesson.lanes.is_empty() {
        return lesson.end_us.checked_sub(lesson.start_us).filter(|us| *us > 0);
    }
    if lesson.challenge.is_some() || lesson.exercise.is_some() || lesson.search.is_some() {
        return None;
    }
    let invited_us = lesson.what_if_end_us().saturating_sub(lesson.start_us);
    let length = |run: &Compiled| ending_within(run, EVENTS_MAX)?.checked_sub(lesson.start_us).filter(|us| *us > 0);
    let length = |run: &Compiled| length(run).map(|us| with_timestamps(&run.lesson, us).max(invited_us));
    match Vec::from_iter(runs(first_of(scenario).as_ref().unwrap_or(scenario)).map(length))[..] {
        [Some(first), Some(second)] if first >= second / 3 && second >= first / 4 => Some(first.max(second)),
        [_, second] if lesson.is_fix => second,
        ref lengths => *lengths.first()?,
    }
}

/// A script's length, extended to the timestamps of a clock that a step sets ahead, because lanes mark them on the axis. A lead of
/// more than twice the length is ignored.
fn with_timestamps(lesson: &Lesson, script_us: u64) -> u64 {
    let leads_us = lesson.steps.iter().filter_map(|step| match step.action {
        Some(Action::ClockJump { by, .. }) if lesson.view == "lanes" => u64::try_from(by.us).ok(),
        _ => None,
    });
    leads_us.filter(|us| us / 2 <= script_us).fold(script_us, u64::max)
}

/// The built-in first run of a scenario's lesson, which a second run does not know. `None` if a moved switch has changed the steps.
fn first_of(scenario: &Compiled) -> Option<Compiled> {
    library::compiled(&scenario.lesson.id)?.ok().filter(|first| runs(first).any(|run| run.plan == scenario.plan))
}

/// A lesson's first run, and its second if it has one.
fn runs(first: &Compiled) -> impl Iterator<Item = &Compiled> {
    [first].into_iter().chain(first.lesson.fix.iter().map(|fix| &fix.scenario))
}
