//! Performs a lesson's steps where the reader has no buttons for them: in presentation mode and in embeds.
//!
//! Play performs all steps, and a clicker one per press. Each action comes when its step's turn begins, as in `netsplit verify`.

use super::stops::Place;
use super::{Frame, Narrator};
use crate::inspect::settings::RunSettings;
use crate::playback::{JobId, JobState, Playback, Spent};
use crate::press::{Context, Intent};
use netsplit_base::Level;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Intervention;
use serde::Serialize;

/// How long Play shows a finished step before the next one, in real milliseconds at the lesson's own speed.
const REST_MS: f64 = 1400.0;
/// A press during a step plays the rest of it this many times faster.
const HASTE: u32 = 8;

/// What Play or a clicker asks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presenting {
    /// Performs all remaining steps, with a rest after each.
    Play,
    /// Performs the next step, or hurries the one that is playing.
    Forward,
    /// Goes back to the start of the current or the previous step.
    Back,
}

/// How far the performance of a lesson has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "StepProgress"))]
pub struct ProgressRow {
    /// The step's index. One past the last step means the goal.
    pub step: usize,
    #[cfg_attr(feature = "ts", ts(inline))]
    pub state: StepStatus,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
pub enum StepStatus {
    /// The next press performs it.
    #[default]
    Next,
    Playing,
    Done,
    /// Playback has stopped before the step's end.
    Stalled,
}

/// The press of a step's button that the narrator has made for the reader.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Performed {
    /// The step's index.
    pub step: usize,
    /// Whether it has applied an action.
    pub has_acted: bool,
    /// Why it was refused.
    pub refusal: Option<Problem>,
}

/// What a [`Presenter`] remembers between calls.
#[derive(Default)]
pub(super) struct Presentation {
    performance: Option<Performance>,
    /// Whether the performance was paused. Only a resumption then continues it, and any other playback ends it.
    pub(super) is_interrupted: bool,
    /// The progress at the place where the latest press or step left the cursor.
    stop: Option<(Place, ProgressRow)>,
    /// The starts of the steps performed so far, in order.
    starts: Vec<Start>,
    /// The seek that the next frames continue.
    seek: Option<(JobId, Destination)>,
}

/// Where a seek leads, which decides what follows it.
enum Destination {
    /// The events before a step's start.
    StepEvent(Start),
    /// The time of a step's start, which may be later than its events.
    StepTime(Start),
    Opening,
    /// The lesson's start, at which this performance goes on.
    LessonStart(Performance),
}

/// The step that is being performed.
struct Performance {
    step: usize,
    phase: Phase,
    /// Whether the later steps follow by themselves.
    goes_on: bool,
    /// The number of frames that are played in one.
    haste: u32,
    /// The time after which the step is given up. After an action of the reader, its result may never come.
    limit_us: u64,
    context: Context,
}

#[derive(Clone, Copy, PartialEq)]
enum Phase {
    /// Playback goes up to the lesson's start first.
    LeadingIn,
    Playing,
    /// The step is done, and the next one follows. The run counts as playing meanwhile, so that Pause works.
    Resting {
        left_ms: f64,
    },
}

/// The cursor at the start of a step.
#[derive(Clone, Copy)]
struct Start {
    step: usize,
    event: u64,
    at_us: u64,
}

impl Performance {
    /// Takes over the part of the context that changes while it goes on.
    fn follow(&mut self, frame: Frame) {
        self.context.now_ms = frame.now_ms;
        self.context.asks_class = frame.asks_class;
    }
}

impl Presentation {
    /// Performs no more steps. Playback stays as it is.
    pub(super) fn end(&mut self) {
        self.performance = None;
    }

    fn phase(&self) -> Option<Phase> {
        if self.is_interrupted { None } else { Some(self.performance.as_ref()?.phase) }
    }
}

/// The part of a [`Narrator`] that performs steps.
pub(super) struct Presenter<'a> {
    pub(super) playback: &'a mut Playback,
}

impl Presenter<'_> {
    pub(super) fn progress(&mut self, context: &Context) -> ProgressRow {
        let is_playing = self.playback.transport.playing;
        let phase = self.state().phase();
        let rests = !is_playing || matches!(phase, Some(Phase::Resting { .. }));
        if rests && let Some(progress) = self.stop_at_cursor() {
            return progress;
        }
        let step = self.open_step();
        let is_waiting = match phase {
            Some(phase) => phase == Phase::LeadingIn,
            // Playback that the presenter did not start takes no action.
            None => self.is_due(step, context),
        };
        ProgressRow { step, state: if is_playing && !is_waiting { StepStatus::Playing } else { StepStatus::Next } }
    }

    /// Begins to perform all remaining steps, from the end of the seek that is under way.
    pub(super) fn perform_all(&mut self, context: &Context) {
        self.continue_seek(&mut |_| false);
        self.perform(true, context);
    }

    /// Returns false if the step has stalled.
    pub(super) fn forward(&mut self, context: &Context) -> bool {
        if self.progress(context).state == StepStatus::Stalled {
            return false;
        }
        let is_under_way = matches!(self.state().phase(), Some(Phase::LeadingIn | Phase::Playing));
        if is_under_way && let Some(performance) = &mut self.state().performance {
            performance.goes_on = false;
            performance.haste = HASTE;
        } else if !self.playback.cursor().busy {
            self.perform(false, context);
        }
        true
    }

    /// Returns false at the start of the lesson.
    pub(super) fn back(&mut self, context: &Context, spent: Spent<'_>) -> bool {
        let here = self.event_and_time_after_seek();
        let starts = &self.state().starts;
        let is_earlier = |start: &&Start| (start.event, start.at_us) < here;
        if let Some(&start) = starts.iter().rfind(is_earlier) {
            self.return_to(start, spent);
            return true;
        }
        let has_first_start = starts.first().is_some_and(|start| start.step == 0);
        !has_first_start && self.return_to_opening(context, spent)
    }

    /// Does one frame of the performance. Returns false if there is none, so that the frame is an ordinary one.
    pub(super) fn advance(&mut self, frame: Frame, spent: Spent<'_>) -> bool {
        if let Some((_, Destination::LessonStart(performance))) = &mut self.state().seek {
            performance.follow(frame);
        }
        if self.continue_seek(spent) {
            return true;
        }
        if self.state().performance.is_none() {
            return false;
        }
        let cursor = self.playback.cursor();
        if !cursor.playing || cursor.busy {
            return false;
        }
        let Some(mut performance) = self.state().performance.take() else { return false };
        if self.state().is_interrupted {
            return false;
        }
        performance.follow(frame);
        match performance.phase {
            Phase::Resting { left_ms } => self.rest(performance, left_ms - frame.elapsed_ms * self.speedup()),
            Phase::LeadingIn | Phase::Playing => self.play(performance, frame, spent),
        }
        true
    }

    fn rest(&mut self, performance: Performance, left_ms: f64) {
        if left_ms > 0.0 {
            self.state().performance = Some(Performance { phase: Phase::Resting { left_ms }, ..performance });
        } else {
            self.perform(true, &performance.context);
        }
    }

    fn play(&mut self, performance: Performance, frame: Frame, spent: Spent<'_>) {
        let leads_in = performance.phase == Phase::LeadingIn;
        for _ in 0..performance.haste {
            if leads_in && self.reaches_start(frame, &performance.context) {
                return self.seek_lesson_start(performance, spent);
            }
            self.narrator().play_frame(frame, spent);
            if !self.narrator().may_play_again(frame) {
                break;
            }
        }
        if leads_in && !self.playback.transport.playing && self.narrator().is_waiting() {
            return self.perform(performance.goes_on, &performance.context);
        }
        if self.playback.transport.playing && self.playback.cursor().at_us > performance.limit_us {
            self.narrator().pause();
            self.playback.narrator.cued.has_paused = true;
        }
        // The page pauses at the end of an embed's range, so the step gets no further.
        if self.playback.transport.playing && self.playback.cursor().at_us >= frame.limit_us {
            self.note_stop(performance.step, StepStatus::Stalled);
        }
        self.continue_or_stop(performance);
    }

    /// Begins the next step. If it `goes_on`, the later ones follow.
    fn perform(&mut self, goes_on: bool, context: &Context) {
        self.pause();
        self.state().is_interrupted = false;
        let step = match self.stop_at_cursor() {
            Some(ProgressRow { step, state: StepStatus::Next }) => step,
            _ => self.open_step(),
        };
        if self.playback.presser().due_step(context).is_some_and(|due| due.is_late) {
            self.playback.return_to_step();
        }
        self.note_start(step);

        let at_us = self.playback.cursor().at_us;
        let is_early = at_us < self.start_us(context);
        let has_later_actions = self.script().iter().any(|done| done.at.at_us >= at_us);
        let is_replay = has_later_actions && (is_early || !self.is_due(step, context));
        if is_replay || is_early {
            self.narrator().play_until(Some(step), context);
        } else {
            self.press(step, context);
        }
        // A step whose action is refused may be met without it.
        if !self.playback.transport.playing && !self.is_done(step) && !self.playback.waits_for_turn() {
            self.narrator().play_until(Some(step), context);
        }

        let phase = if is_early && !is_replay { Phase::LeadingIn } else { Phase::Playing };
        let limit_us = self.limit_us(at_us);
        self.continue_or_stop(Performance { step, phase, goes_on, haste: 1, limit_us, context: context.clone() });
    }

    fn seek_lesson_start(&mut self, performance: Performance, spent: Spent<'_>) {
        self.playback.transport.playing = false;
        let job = self.playback.seek_time(self.start_us(&performance.context));
        self.seek(job, Destination::LessonStart(performance), spent);
    }

    fn perform_at_start(&mut self, Performance { goes_on, context, .. }: &Performance) {
        self.narrator().tell_latest(Level::Story);
        if self.playback.cursor().at_us < context.limits.to_us {
            self.perform(*goes_on, context);
        }
    }

    fn press(&mut self, step: usize, context: &Context) {
        let pressed = self.playback.presser().press_within_cue(Intent::Step(step), context);
        let has_acted = pressed.as_ref().is_ok_and(|pressed| !pressed.actions.is_empty());
        self.playback.narrator.cued.performed = Some(Performed { step, has_acted, refusal: pressed.err() });
    }

    /// Keeps the performance while the run plays. Otherwise it notes how the step has ended, and rests if the next one follows.
    fn continue_or_stop(&mut self, mut performance: Performance) {
        if !self.playback.transport.playing {
            let is_done = self.is_done(performance.step);
            self.note_stop(performance.step, if is_done { StepStatus::Done } else { StepStatus::Stalled });
            let is_over = self.playback.run.steps().goal_reached();
            if !is_done || !performance.goes_on || is_over || self.waits_for_class(&performance.context) {
                return;
            }
            performance.phase = Phase::Resting { left_ms: REST_MS };
            self.playback.transport.playing = true;
        }
        self.state().performance = Some(performance);
    }

    fn return_to(&mut self, start: Start, spent: Spent<'_>) {
        self.pause();
        let job = self.playback.seek_event(start.event);
        self.seek(job, Destination::StepEvent(start), spent);
    }

    /// Goes on from the events before a step's start to its time.
    fn return_to_time(&mut self, start: Start, spent: Spent<'_>) {
        // A seek to a time includes the actions at that time.
        let has_action = self.script().iter().any(|done| done.at.at_us == start.at_us);
        let before_us = start.at_us.saturating_sub(u64::from(has_action));
        if self.playback.cursor().at_us >= before_us {
            return self.wait_before(start.step);
        }
        let job = self.playback.seek_time(before_us);
        self.seek(job, Destination::StepTime(start), spent);
    }

    fn wait_before(&mut self, step: usize) {
        self.note_stop(step, StepStatus::Next);
        self.narrator().tell_latest(Level::Everything);
        self.narrator().tell_picture();
    }

    /// Serves a lesson that was begun elsewhere, such as before a reload. Returns false if the cursor is at its opening.
    fn return_to_opening(&mut self, context: &Context, spent: Spent<'_>) -> bool {
        let start_us = self.start_us(context);
        let has_action = self.script().first().is_some_and(|done| done.at.at_us == start_us);
        let opening_us = context.limits.nearest(start_us.saturating_sub(u64::from(has_action)));
        if self.playback.cursor().at_us <= opening_us {
            return false;
        }
        self.pause();
        let job = self.playback.seek_time(opening_us);
        self.seek(job, Destination::Opening, spent);
        true
    }

    /// Ends the performance before the cursor is moved.
    fn pause(&mut self) {
        self.state().end();
        self.narrator().pause();
        self.playback.narrator.cued.has_moved = true;
    }

    /// Works on a seek that has just begun. Later frames continue it if the time budget runs out.
    fn seek(&mut self, job: JobId, destination: Destination, spent: Spent<'_>) {
        self.state().seek = Some((job, destination));
        self.continue_seek(spent);
    }

    /// Returns false if no seek is under way. One that another call has replaced is forgotten.
    fn continue_seek(&mut self, spent: Spent<'_>) -> bool {
        let Some((job, destination)) = self.state().seek.take() else { return false };
        if !self.is_working(job) {
            return false;
        }
        self.playback.work(spent);
        self.playback.narrator.cued.has_moved = true;
        if self.is_working(job) {
            self.state().seek = Some((job, destination));
            return true;
        }
        match destination {
            Destination::StepEvent(start) => self.return_to_time(start, spent),
            Destination::StepTime(start) => self.wait_before(start.step),
            Destination::Opening => self.narrator().tell_latest(Level::Story),
            Destination::LessonStart(performance) => self.perform_at_start(&performance),
        }
        true
    }

    fn is_working(&self, job: JobId) -> bool {
        matches!(self.playback.job(job), JobState::Working)
    }

    /// The cursor's event and time, or those of the step's start to which it is on its way.
    fn event_and_time_after_seek(&self) -> (u64, u64) {
        if let Some((job, Destination::StepEvent(start) | Destination::StepTime(start))) =
            &self.playback.narrator.presentation.seek
            && self.is_working(*job)
        {
            return (start.event, start.at_us);
        }
        let cursor = self.playback.cursor();
        (cursor.event, cursor.at_us)
    }

    /// Remembers the cursor as a step's start, unless the step has begun earlier.
    fn note_start(&mut self, step: usize) {
        let Place { event, at_us, .. } = Place::of(self.playback);
        let starts = &mut self.state().starts;
        if !starts.iter().any(|start| start.step == step && start.event <= event) {
            starts.retain(|start| start.step < step);
            starts.push(Start { step, event, at_us });
        }
    }

    fn note_stop(&mut self, step: usize, state: StepStatus) {
        self.state().stop = Some((Place::of(self.playback), ProgressRow { step, state }));
    }

    fn stop_at_cursor(&mut self) -> Option<ProgressRow> {
        let (place, progress) = self.state().stop?;
        (place == Place::of(self.playback)).then_some(progress)
    }

    /// The index of the first step that is not done.
    fn open_step(&mut self) -> usize {
        let done = self.playback.run.steps().done().into_iter().take_while(|done| *done).count();
        self.playback.story().map_or(done, |story| done.min(story.marks.len()))
    }

    fn is_due(&mut self, step: usize, context: &Context) -> bool {
        self.playback.presser().due_step(context).is_some_and(|due| due.step == step)
    }

    fn is_done(&self, step: usize) -> bool {
        let steps = self.playback.run.steps();
        steps.done().get(step).copied().unwrap_or(steps.goal_reached())
    }

    /// Whether a class is to make its prediction before the next step.
    fn waits_for_class(&mut self, context: &Context) -> bool {
        let over = self.playback.story().map_or(0, |story| story.marks.len());
        context.asks_class && self.playback.run.lesson().is_some_and(|lesson| lesson.asks_after() == over)
    }

    /// The lesson's start, as far as an embed's time range includes it.
    fn start_us(&self, context: &Context) -> u64 {
        context.limits.nearest(self.playback.run.lesson().map_or(0, |lesson| lesson.start_us))
    }

    fn reaches_start(&self, frame: Frame, context: &Context) -> bool {
        let cursor = self.playback.cursor();
        cursor.at_us as f64 + frame.elapsed_ms * cursor.speed >= self.start_us(context) as f64
    }

    /// A step that begins at `from_us` gets as long as the whole lesson takes. With changed settings, the session gives it up.
    fn limit_us(&self, from_us: u64) -> u64 {
        match self.playback.run.lesson() {
            Some(lesson) if RunSettings::of(&self.playback.run).changes().is_empty() => {
                from_us.saturating_sub(lesson.start_us).saturating_add(lesson.end_us)
            }
            _ => u64::MAX,
        }
    }

    /// How many times faster than the lesson's own speed the reader plays, but at least 1.
    fn speedup(&self) -> f64 {
        let Some(lesson) = self.playback.run.lesson() else { return 1.0 };
        (self.playback.transport.speed / lesson.pace_us_per_ms as f64).max(1.0)
    }

    fn script(&self) -> &[Intervention] {
        let session = self.playback.run.session();
        session.branch_tree().script_on(session.cursor().branch)
    }

    fn state(&mut self) -> &mut Presentation {
        &mut self.playback.narrator.presentation
    }

    fn narrator(&mut self) -> Narrator<'_> {
        self.playback.narrator()
    }
}
