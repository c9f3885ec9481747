//! A lesson's fixed time axis, from its scripted runs.

use super::Stage;
use crate::run::OpenRun;
use netsplit_drawing::layout::ViewOptions;
use netsplit_scenario::lesson::Lesson;
use netsplit_scenario::schema::Action;
use netsplit_scenario::verify::ending_within;
use netsplit_scenario::{Compiled, OriginKind, library};
use netsplit_toolkit::past::FindIdle;
use netsplit_toolkit::{Axis, entry, is_close_up};

/// The greatest number of events that are played ahead, for each of a lesson's runs, to find its ending.
const EVENTS_MAX: u64 = 100_000;

/// The factor by which the axis grows with a reader's longer run, before it gives way to the view's own.
const GROWTH_MAX: u64 = 3;

/// The longest time before a lesson that a chart shows in full, in percent of the lesson's length.
const CHART_LEAD_PERCENT: u64 = 100;

/// The same for lanes, which need more of their width for the lesson.
pub(crate) const LANES_LEAD_PERCENT: u64 = 35;

/// The axis goes on after the scripted ending by its length divided by this.
const ENDING_MARGIN_DIVISOR: u64 = 16;

/// The same after the end of a reader's longer run.
const GROWN_MARGIN_DIVISOR: u64 = 50;

/// A late lesson's axis begins before its start by the script's length divided by this.
const LEAD_IN_DIVISOR: u64 = 10;

/// The greatest factor by which an axis that both runs share may be longer than the first run.
const FIRST_RUN_SHRINK_MAX: u64 = 3;

/// The same for the second run.
const SECOND_RUN_SHRINK_MAX: u64 = 4;

/// Finds the times that a lesson's views show, so that their axis stays in place while the lesson plays.
#[derive(Clone, Copy)]
pub struct LessonAxis<'a> {
    stage: &'a Stage<'a>,
}

impl<'a> LessonAxis<'a> {
    pub fn of(stage: &'a Stage<'a>) -> LessonAxis<'a> {
        LessonAxis { stage }
    }

    /// The first and last time that a system's view over time shows in this lesson, unless the viewer asks for others. `None` for
    /// other views, without a script, and if the run has gone far beyond the script or the cursor is before it.
    pub fn span(&self, view: &str) -> Option<(u64, u64)> {
        let entries = self.stage.run.session().systems().0.map(|info| entry(info.id));
        let mut views = entries.iter().flatten().flat_map(|entry| entry.pictures.views);
        let axis = &views.find(|known| known.id == view)?.axis;
        match *axis {
            Axis::Time(least_us) => self.scripted_span(least_us, CHART_LEAD_PERCENT),
            Axis::Ahead | Axis::CloseUp => self.scripted_span(0, LANES_LEAD_PERCENT),
            Axis::None | Axis::Stage | Axis::Positions => None,
        }
    }

    /// The span with which a view is drawn if the viewer asks for none.
    pub(crate) fn default_span(&self, view: &str) -> Option<(f64, f64)> {
        if is_close_up(view) {
            return None;
        }
        self.span(view).map(|(from_us, to_us)| (from_us as f64, to_us as f64))
    }

    /// The first and last time of the lesson's axis, at least `least_us` apart. It begins at 0 unless the time before the lesson
    /// exceeds `lead_percent` of the lesson's. `None` if the cursor is before the axis, or the run has gone far beyond it.
    pub(crate) fn scripted_span(&self, least_us: u64, lead_percent: u64) -> Option<(u64, u64)> {
        let scenario = self.stage.run.run_kind().scenario()?;
        let start_us = scenario.lesson.start_us;
        let script_us = self.script_length_us()?;
        let starts_early = start_us <= script_us / 100 * lead_percent;
        let from_us = if starts_early { 0 } else { lead_in_us(scenario, script_us) };
        if self.stage.run.session().cursor().moment.at_us < from_us {
            return None;
        }

        let planned_us = start_us + script_us - from_us;
        let usual_us = (planned_us + planned_us / ENDING_MARGIN_DIVISOR).max(least_us);
        let played_us = self.stage.shown_end_us.saturating_sub(from_us);
        let length_us = usual_us.max(played_us + planned_us / GROWN_MARGIN_DIVISOR);
        if length_us / GROWTH_MAX > usual_us {
            return None;
        }
        Some((from_us, from_us + length_us))
    }

    /// The time from the lesson's start to its scripted ending. It is cached, because finding it plays the lesson.
    fn script_length_us(&self) -> Option<u64> {
        let script = self.stage.run.run_kind().script()?;
        *script.length_us.get_or_init(|| scripted_us(&script.scenario))
    }

    /// The first and last time of the idle stretch that a view compresses on its axis, as `find` sees it at the lesson's
    /// scripted ending; `None` if there is none. Where possible, it is narrowed to the time in which the lesson's other run is
    /// idle too, so that both runs have the same axis.
    pub(crate) fn find_idle_us(&self, find: FindIdle) -> Option<(u64, u64)> {
        let scenario = self.stage.run.run_kind().scenario()?;
        let (from_us, to_us) = self.idle_at_ending_us(scenario, find)?;
        if let Some(first) = built_in_first_run(scenario)
            && let Some(other) = runs(&first).find(|run| run.plan != scenario.plan)
            && let Some((other_from_us, other_to_us)) = self.idle_at_ending_us(other, find)
        {
            let shared_from_us = from_us.max(other_from_us);
            let shared_to_us = to_us.min(other_to_us);
            // A common axis may cost this run at most a quarter of the stretch.
            if shared_to_us.saturating_sub(shared_from_us) >= (to_us - from_us) / 4 * 3 {
                return Some((shared_from_us, shared_to_us));
            }
        }
        Some((from_us, to_us))
    }

    /// Plays one of the lesson's scripted runs to its ending, and lets a view `find` its idle stretch on this run's axis.
    fn idle_at_ending_us(&self, run: &Compiled, find: FindIdle) -> Option<(u64, u64)> {
        let script_us = self.script_length_us()?;
        let session = run.performed_within(&run.plan, usize::MAX, EVENTS_MAX).ok()?;
        let ended = OpenRun::of_lesson(session, self.stage.run.lang(), run.clone(), OriginKind::of_script(run));
        ended.run_kind().script()?.length_us.get_or_init(|| Some(script_us));
        let (from_us, to_us) = LessonAxis::of(&Stage::paused(&ended)).scripted_span(0, LANES_LEAD_PERCENT)?;
        let options = ViewOptions { span: Some((from_us as f64, to_us as f64)), ..ViewOptions::default() };
        find(&Stage::paused(&ended).view_input(&options))
    }
}

/// The time at which the axis begins for a lesson that starts late in its run and lasts `script_us`. That is usually shortly
/// before the lesson's start. If all planned requests up to its ending are sent even earlier, the axis begins at the first one
/// to show them, provided that it is at most three quarters of `script_us` before the start.
fn lead_in_us(scenario: &Compiled, script_us: u64) -> u64 {
    let workload = &scenario.plan.workload;
    let start_us = scenario.lesson.start_us;
    let usual_us = start_us.saturating_sub(script_us / LEAD_IN_DIVISOR);
    if workload.generator.is_some() {
        return usual_us;
    }
    let recent_us = start_us.saturating_sub(script_us / 4 * 3)..usual_us;
    let ending_us = start_us + script_us;
    let mut first_us = usual_us;
    for request in workload.operations.iter().filter(|request| request.at_us < ending_us) {
        if !recent_us.contains(&request.at_us) {
            return usual_us;
        }
        first_us = first_us.min(request.at_us);
    }
    first_us
}

/// The time from a lesson's start to its ending. Its two runs share the longer one, unless one would then be too small to read.
/// This sets the length of the lesson's fixed time axis; `None` if there is no scripted ending to measure.
fn scripted_us(scenario: &Compiled) -> Option<u64> {
    let lesson = &scenario.lesson;
    // A challenge has no script. If it names its lanes, they show all of its plan.
    if lesson.challenge.is_some() && !lesson.lanes.is_empty() {
        return lesson.end_us.checked_sub(lesson.start_us).filter(|us| *us > 0);
    }
    if lesson.challenge.is_some() || lesson.exercise.is_some() || lesson.search.is_some() {
        return None;
    }
    let built_in = built_in_first_run(scenario);
    let first = built_in.as_ref().unwrap_or(scenario);
    let first_us = run_length_us(first, lesson);
    let Some(fix) = &first.lesson.fix else { return first_us };
    let second_us = run_length_us(&fix.scenario, lesson);
    if let (Some(first_us), Some(second_us)) = (first_us, second_us)
        && first_us >= second_us / FIRST_RUN_SHRINK_MAX
        && second_us >= first_us / SECOND_RUN_SHRINK_MAX
    {
        return Some(first_us.max(second_us));
    }
    if lesson.is_fix { second_us } else { first_us }
}

/// The length of the axis that one scripted run needs from the lesson's start, with room for the "what if" in which the reader
/// moves an action. `None` if the run has no ending after that start within `EVENTS_MAX` events.
fn run_length_us(run: &Compiled, lesson: &Lesson) -> Option<u64> {
    let ending_us = ending_within(run, EVENTS_MAX)?;
    if ending_us <= lesson.start_us {
        return None;
    }
    let script_us = with_timestamps(&run.lesson, ending_us - lesson.start_us);
    let invited_us = lesson.what_if_end_us().saturating_sub(lesson.start_us);
    Some(script_us.max(invited_us))
}

/// A script's length, extended to the timestamps of a clock that a step sets ahead, because lanes mark them on the axis. A lead of
/// more than twice the length is ignored.
fn with_timestamps(lesson: &Lesson, script_us: u64) -> u64 {
    if lesson.view != "lanes" {
        return script_us;
    }
    let mut length_us = script_us;
    for step in &lesson.steps {
        if let Some(Action::ClockJump { by, .. }) = step.action
            && let Ok(lead_us) = u64::try_from(by.us)
            && lead_us / 2 <= script_us
        {
            length_us = length_us.max(lead_us);
        }
    }
    length_us
}

/// Looks up the first run of a scenario's lesson in the library, because a second run has no reference to it. `None` if the
/// lesson is not built in, or the scenario's plan is that of neither run, as after the reader has changed a switch.
fn built_in_first_run(scenario: &Compiled) -> Option<Compiled> {
    let first = library::compiled(&scenario.lesson.id)?.ok()?;
    let is_unchanged = runs(&first).any(|run| run.plan == scenario.plan);
    if is_unchanged { Some(first) } else { None }
}

/// A lesson's first run, and its second if it has one.
fn runs(first: &Compiled) -> impl Iterator<Item = &Compiled> {
    [first].into_iter().chain(first.lesson.fix.iter().map(|fix| &fix.scenario))
}
