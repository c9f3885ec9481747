//! Where playback stops for the reader: at the end of a watched step, where a step is due, and before a prediction.

use super::{Frame, Narrator};
use crate::lesson::walkthrough::Walkthrough;
use crate::playback::{PausedBy, Playback, Spent, TickRow};
use crate::press::Context;
use netsplit_base::Level;
use netsplit_timeline::{NextMove, StepMark};
use netsplit_words as words;
use serde::Serialize;

/// A rate covers the last full second, so it shows a change up to this many seconds later.
const RATE_DELAY_S: u64 = 2;
/// The longest way to a walkthrough's next stop, in real milliseconds at the scenario's own speed. A longer one plays faster.
const WAY_MS_MAX: u64 = 4000;
/// The greatest number of frames that are played in one.
const HASTE_MAX: u64 = 50;

#[derive(Default)]
pub(super) struct Stops {
    /// The step to whose end playback goes. One past the last step means the goal.
    watched: Option<usize>,
    /// The number of frames that are played in one until that step ends; `None` at the usual pace.
    haste: Option<u64>,
    /// Whether playback stops where a step is due.
    when_due: bool,
    /// The place at which the reader was told that time waits for a step.
    held_at: Option<Place>,
    /// Whether playback stops at the prediction. It then pauses after every step, and goes on at once before that one.
    awaits_prediction: bool,
    /// The number of violations when playback began.
    violations: usize,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) struct Place {
    branch: u32,
    pub(super) event: u64,
    pub(super) at_us: u64,
}

impl Place {
    pub(super) fn of(playback: &Playback) -> Place {
        let cursor = playback.cursor();
        Place { branch: cursor.branch, event: cursor.event, at_us: cursor.at_us }
    }
}

/// What playback waits for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Stops"))]
pub struct StopsRow {
    /// The step to whose end playback goes. One past the last step means the goal.
    pub watched: Option<usize>,
    /// Whether the latest playback would stop at the cursor, because a step is due.
    pub is_waiting: bool,
    /// Whether Play or a single step has stopped at the cursor for that reason.
    pub is_held: bool,
}

impl Narrator<'_> {
    /// What playback waits for.
    pub fn stops(&mut self) -> StopsRow {
        StopsRow { watched: self.playback.narrator.stops.watched, is_waiting: self.is_waiting(), is_held: self.is_held() }
    }

    /// The step to whose end playback goes.
    pub(crate) fn watched(&self) -> Option<usize> {
        self.playback.narrator.stops.watched
    }

    pub(crate) fn play(&mut self, context: &Context) {
        if self.playback.waits_for_turn() || !self.holds(context) {
            self.resume(context);
        }
    }

    pub(crate) fn play_until(&mut self, step: Option<usize>, context: &Context) {
        self.watch(step);
        self.stop_when_due(context.waits_for_steps);
        self.resume(context);
    }

    pub(super) fn resume(&mut self, context: &Context) {
        self.playback.narrator.cued.has_resumed = true;
        self.playback.transport.stop_position = None;
        if self.playback.waits_for_turn() {
            self.playback.narrator.cued.asks_turn = true;
            return;
        }
        self.playback.narrator.stops.violations = self.violation_count();
        let plays_freely =
            self.playback.narrator.stops.when_due && self.playback.narrator.stops.watched.is_none() && !self.is_waiting();
        self.playback.narrator.stops.awaits_prediction = plays_freely && context.asks_prediction && self.has_prediction_ahead();
        self.playback.transport.pause_on.step =
            self.playback.narrator.stops.awaits_prediction || self.playback.narrator.stops.watched.is_some();
        self.playback.transport.playing = true;
    }

    pub(crate) fn pause(&mut self) {
        self.watch(None);
        self.playback.transport.playing = false;
        self.tell_newest();
    }

    pub(super) fn pause_before_step(&mut self, context: &Context) {
        self.playback.transport.playing = false;
        self.holds(context);
    }

    /// Makes playback stop where a step is due. Returns true if one is due now, unless the reader insists by asking again.
    fn holds(&mut self, context: &Context) -> bool {
        self.stop_when_due(context.waits_for_steps && !context.is_by_host);
        self.playback.narrator.cued.is_held = !self.is_held() && self.is_waiting();
        if self.playback.narrator.cued.is_held {
            self.playback.narrator.stops.held_at = Some(Place::of(self.playback));
        }
        self.playback.narrator.cued.is_held
    }

    /// A reader who has left a walkthrough's route is not stopped at its steps.
    fn stop_when_due(&mut self, is_wanted: bool) {
        self.playback.narrator.stops.when_due =
            is_wanted && !Walkthrough::of(&self.playback.run).place().is_some_and(|place| place.off_route);
        self.playback.run.session_mut().guide().stop_when_due(self.playback.narrator.stops.when_due);
    }

    pub(super) fn watch(&mut self, step: Option<usize>) {
        if self.playback.narrator.stops.watched == step {
            return;
        }
        self.playback.narrator.stops.watched = step;
        self.playback.transport.pause_on.step = step.is_some();
        // Pausing at the goal stays on afterward.
        self.playback.transport.pause_on.goal |= step == Some(self.playback.run.session().lesson().step_count());
    }

    /// The first step that is not done, or else the goal; `None` in a completed lesson, and without steps.
    pub(super) fn open_step(&self) -> Option<usize> {
        let done = self.playback.run.steps().done();
        let is_goal_open = !done.is_empty() && !self.playback.run.steps().goal_reached();
        done.iter().position(|done| !done).or(is_goal_open.then_some(done.len()))
    }

    pub(crate) fn is_waiting(&mut self) -> bool {
        self.playback.narrator.stops.when_due && self.playback.story().is_some_and(|story| story.waits)
    }

    fn is_held(&self) -> bool {
        self.playback.narrator.stops.held_at == Some(Place::of(self.playback))
    }

    /// Shortens the way to the stop at which a walkthrough's watched step ends.
    pub(super) fn hurry_to_stop(&mut self) {
        let (Some(step), Some(lesson)) = (self.watched(), self.playback.run.lesson()) else { return };
        let Some(place) = Walkthrough::of(&self.playback.run).place() else { return };
        let Some(&[from_us, to_us, ..]) = place.stops_us.get(step..) else { return };
        let frames = to_us.saturating_sub(from_us).div_ceil(lesson.pace_us_per_ms.max(1).saturating_mul(WAY_MS_MAX));
        self.playback.narrator.stops.haste = Some(frames.clamp(1, HASTE_MAX));
    }

    /// Plays a frame, and several times over in a hurry.
    pub(super) fn play_frames(&mut self, frame: Frame, spent: Spent<'_>) {
        if self.watched().is_none() {
            self.playback.narrator.stops.haste = None;
        }
        for _ in 0..self.playback.narrator.stops.haste.unwrap_or(1) {
            self.play_frame(frame, spent);
            if !self.may_play_again(frame) {
                break;
            }
        }
    }

    /// Whether a hurried frame may be played once more. In playback by event, the page checks an embed's range before each event.
    pub(super) fn may_play_again(&self, frame: Frame) -> bool {
        let needs_check = self.playback.cursor().by_event && frame.limit_us < u64::MAX;
        self.playback.transport.playing && !needs_check
    }

    /// The part of a frame's real time that keeps the cursor within an embed's range.
    fn playing_ms(&self, Frame { elapsed_ms, limit_us, .. }: Frame) -> f64 {
        let cursor = self.playback.cursor();
        if cursor.by_event {
            return elapsed_ms;
        }
        elapsed_ms.min(limit_us.saturating_sub(cursor.at_us) as f64 / cursor.speed)
    }

    pub(super) fn play_frame(&mut self, frame: Frame, spent: Spent<'_>) {
        let elapsed_ms = self.playing_ms(frame);
        let was_watched = self.playback.narrator.stops.watched.is_some();
        let TickRow { moved, events, mut paused_by, paused_there, story, .. } = self.playback.tick(elapsed_ms, spent);
        if paused_by == Some(PausedBy::Step) && self.is_before_prediction() {
            paused_by = None;
            self.playback.transport.playing = true;
        }
        let keeps_caption = was_watched && paused_by.is_none() && self.playback.narrator.captions.is_kept;
        if !keeps_caption {
            self.follow_frame(story);
        }
        if let Some(reason) = paused_by {
            self.tell_pause(reason, paused_there);
        }
        match paused_by {
            Some(PausedBy::Step | PausedBy::Goal) => self.end_step(),
            // The reader has asked to play to a step, so a violation on the way is only reported.
            Some(PausedBy::Violation) if was_watched => self.playback.transport.playing = !self.ends_watch(),
            _ if was_watched && self.is_stuck() => {
                self.pause();
                self.tell_picture();
                self.playback.narrator.cued.has_paused = true;
            }
            _ => {}
        }
        let is_at_step = paused_by == Some(PausedBy::Step);
        if is_at_step && !was_watched {
            self.playback.narrator.stops.held_at = Some(Place::of(self.playback));
        }
        let may_be_turn = paused_by == Some(PausedBy::Turn) || (is_at_step && !self.playback.run.steps().goal_reached());
        // A run that opens at a turn leaves the keyboard's focus with its story.
        self.playback.narrator.cued.asks_turn = may_be_turn && (events > 0 || was_watched) && self.playback.waits_for_turn();
        self.playback.narrator.cued.has_moved |= moved;
        self.playback.narrator.cued.has_paused |= paused_by.is_some();
    }

    fn tell_pause(&mut self, reason: PausedBy, is_on_compared: bool) {
        self.tell_newest();
        if is_on_compared {
            let branch = self
                .playback
                .run
                .session()
                .compared()
                .map(|branch| self.playback.run.branch_list().name(branch))
                .unwrap_or_default();
            self.say(words::format(self.playback.run.lang(), "playback.fails-there", &[("branch", &branch)]));
        } else if reason == PausedBy::Violation {
            self.tell_violation(None, None);
        } else if reason == PausedBy::Event {
            self.tell_latest(Level::Everything);
        } else if reason == PausedBy::Quiet {
            self.tell_quiet();
        }
        if reason == PausedBy::Violation && self.is_at_lessons_ending() {
            self.tell_picture();
        }
    }

    fn is_stuck(&mut self) -> bool {
        self.playback.story().is_some_and(|story| story.next == NextMove::Stuck)
    }

    /// Whether a step has ended on the way to the prediction, with no other reason to stop.
    fn is_before_prediction(&mut self) -> bool {
        if !self.playback.narrator.stops.awaits_prediction || self.is_waiting() || self.playback.run.steps().goal_reached() {
            return false;
        }
        self.has_prediction_ahead() || self.has_left_steps()
    }

    fn has_prediction_ahead(&mut self) -> bool {
        let over = self.playback.story().map_or(0, |story| story.marks.len());
        self.playback.run.lesson().is_some_and(|lesson| lesson.asks_after() > over)
    }

    /// Whether the reader has skipped or changed a step, so that the prediction's situation may not come.
    fn has_left_steps(&mut self) -> bool {
        self.playback
            .story()
            .is_some_and(|story| story.next == NextMove::Back || story.marks.iter().any(|mark| *mark != StepMark::Done))
    }

    /// Ends the watch, unless the reader waits for a later step. Returns whether playback should stay paused.
    fn ends_watch(&mut self) -> bool {
        let steps = self.playback.run.steps();
        let is_done = self
            .playback
            .narrator
            .stops
            .watched
            .is_none_or(|step| steps.done().get(step).copied().unwrap_or(steps.goal_reached()));
        let ends = is_done || self.is_waiting();
        if ends {
            self.watch(None);
        }
        ends
    }

    /// Plays on to a later step, or describes the picture at which this one has stopped playback.
    fn end_step(&mut self) {
        if !self.ends_watch() {
            self.playback.transport.playing = true;
            return;
        }
        let marks = self.playback.story().map(|story| story.marks).unwrap_or_default();
        if marks.last() == Some(&StepMark::Missed) {
            self.say(words::format(self.playback.run.lang(), "playback.step-missed", &[("n", &marks.len().to_string())]));
        } else if self.violation_count() > self.playback.narrator.stops.violations {
            self.tell_violation(None, None);
        } else if self.playback.narrator.captions.unread_event().is_none() {
            self.tell_latest(self.level_of_cause());
        }
        self.tell_picture();
    }

    /// A step is ended by the event at the cursor, which may not be a story event. But rates change with the first event of a second,
    /// whatever that is. Then the cause is the story event just before.
    fn level_of_cause(&self) -> Level {
        let [before, last] = &self.playback.run.event_log().recent(Level::Everything, 2)[..] else { return Level::Everything };
        let Some(story) = self.playback.run.event_log().recent(Level::Story, 1).pop() else { return Level::Everything };
        let [before_s, last_s, story_s] = [before, last, &story].map(|event| event.at_us / 1_000_000);
        if before_s < last_s && last_s <= story_s + RATE_DELAY_S { Level::Story } else { Level::Everything }
    }
}
