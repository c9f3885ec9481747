//! Playback for a reader: a cue in, and what the page should show out.
//!
//! `stops` decides where playback waits for the reader, `captions` chooses the sentence below the picture, and `presenter` performs
//! a lesson's steps. A [press](crate::press) has the same result as a cue.

mod captions;
mod presenter;
mod stops;

pub use captions::{Caption, PageCaption};
pub use presenter::{Performed, Presenting, ProgressRow, StepStatus};
pub use stops::StopsRow;

use crate::playback::{CursorRow, Playback, Spent};
use crate::press::Context;
use captions::Captions;
use netsplit_base::{Level, RunSide};
use presenter::{Presentation, Presenter};
use serde::Serialize;
use stops::Stops;

/// What the page asks of playback. Unlike a press, a cue never changes the run.
#[derive(Clone, Debug, PartialEq)]
pub enum Cue {
    /// Forgets the stops and the caption, for a run that has just opened.
    Reset,
    /// Plays, unless a lesson's step is due. A second cue at the same place plays anyway.
    Play,
    /// Plays on with the same stops as before, and with the performance of steps if there was one.
    Resume,
    /// Plays until the step with this index is done. One past the last step means the goal.
    PlayToStep(usize),
    /// Plays until the event with this index has happened, and tells it.
    PlayToEvent(u64),
    /// Plays on after a turn. A lesson stops at the end of its open step.
    PlayOn,
    /// Plays a long way to a walkthrough's next stop faster.
    Hurry,
    Pause,
    /// Performs no more steps. Playback stays as it is.
    EndPerformance,
    /// Pauses before a single step, which must not be taken if the result `is_held`.
    BeforeStep,
    /// Tells the event that a single step has reached, or a violation that it has caused.
    Stepped,
    /// Tells that a single step has found no event.
    Quiet,
    /// Tells the last event of a level up to the cursor.
    Latest(Level),
    /// Tells the lesson's own sentence on the stopped picture, if it has one.
    Picture,
    /// Tells the moment at which a link opens.
    LinkedMoment,
    /// Tells the latest violation, of one property or of all. A `text` replaces the checker's sentence.
    Violation {
        property: Option<String>,
        text: Option<String>,
    },
    /// Tells a violation that has not been told yet.
    NewViolation,
    /// Treats the violations so far as told.
    SkipViolations,
    /// Tells the caption again, in another language.
    Retell,
}

/// What the page should show after a cue, a frame or a press.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Cued {
    /// The new caption; `None` if the previous one stays.
    pub caption: Option<Caption>,
    /// Whether a playground's picture has moved on from a routine caption, which stays until it has been read.
    pub is_overtaken: bool,
    /// Whether a frame or the performance of a step has changed the picture.
    pub has_moved: bool,
    /// Whether a frame has ended in a pause.
    pub has_paused: bool,
    /// Whether playback was asked to go on.
    pub has_resumed: bool,
    /// Whether time does not go on, because a lesson's step is due.
    pub is_held: bool,
    /// Whether the reader must take a traitor's turn first.
    pub asks_turn: bool,
    /// The step whose button the narrator has pressed.
    pub performed: Option<Performed>,
    /// The cursor afterward.
    pub cursor: CursorRow,
    /// The focused run of a pair.
    pub focus: Option<RunSide>,
}

/// The time that the page hands to the lab for one picture.
#[derive(Clone, Copy, Debug)]
pub struct Frame {
    /// The real time since the previous frame.
    pub elapsed_ms: f64,
    /// The real time, which decides how long a caption stays.
    pub now_ms: f64,
    /// The end of an embed's time range, beyond which a speed does not take the cursor.
    pub limit_us: u64,
    /// The present value of [`Context::asks_class`], which may change while steps are performed.
    pub asks_class: bool,
}

/// What a [`Narrator`] remembers between calls.
#[derive(Default)]
pub(crate) struct NarratorState {
    captions: Captions,
    stops: Stops,
    presentation: Presentation,
    /// The result of the cue or press that is under way.
    cued: Cued,
}

impl NarratorState {
    pub(crate) fn caption(&self) -> &Caption {
        &self.captions.current
    }
}

/// Plays a run for a reader: it owns the caption, decides where playback stops, and performs a lesson's steps.
pub struct Narrator<'a> {
    pub(crate) playback: &'a mut Playback,
}

impl Narrator<'_> {
    /// Follows a cue.
    pub fn cue(&mut self, cue: Cue, context: &Context) -> Cued {
        self.begin_cue(context.now_ms);
        match cue {
            Cue::Reset => self.reset(),
            Cue::Play => self.play(context),
            Cue::Resume => {
                self.playback.narrator.presentation.is_interrupted = false;
                self.resume(context);
            }
            Cue::PlayToStep(step) => self.play_until(Some(step), context),
            Cue::PlayToEvent(n) => {
                self.play_until(None, context);
                self.playback.transport.stop_position = Some(n.saturating_add(1));
            }
            Cue::PlayOn => self.play_until(self.open_step(), context),
            Cue::Hurry => self.hurry_to_stop(),
            Cue::Pause => {
                self.playback.narrator.presentation.end();
                self.pause();
            }
            Cue::EndPerformance => self.playback.narrator.presentation.end(),
            Cue::BeforeStep => self.pause_before_step(context),
            Cue::Stepped => self.tell_step(),
            Cue::Quiet => self.tell_no_step(),
            Cue::Latest(level) => self.tell_latest(level),
            Cue::Picture => self.tell_picture(),
            Cue::LinkedMoment => self.tell_linked_moment(),
            Cue::Violation { property, text } => self.tell_violation(property.as_deref(), text),
            Cue::NewViolation => self.tell_new_violation(),
            Cue::SkipViolations => self.skip_violations(),
            Cue::Retell => self.retell(),
        }
        self.end_cue()
    }

    /// Like [`tick`](Playback::tick), with the reader's stops and captions, and the steps that are being performed.
    pub fn advance(&mut self, frame: Frame, spent: Spent<'_>) -> Cued {
        self.begin_cue(frame.now_ms);
        if !self.presenter().advance(frame, spent) {
            self.play_frames(frame, spent);
        }
        self.end_cue()
    }

    /// Follows Play or a clicker through a lesson's steps. `None` if the clicker can go no further in its direction. Later
    /// frames continue a seek for which the time budget is too short.
    pub fn present(&mut self, presenting: Presenting, context: &Context, spent: Spent<'_>) -> Option<Cued> {
        self.begin_cue(context.now_ms);
        let is_followed = match presenting {
            Presenting::Play => {
                self.presenter().perform_all(context);
                true
            }
            Presenting::Forward => self.presenter().forward(context),
            Presenting::Back => self.presenter().back(context, spent),
        };
        is_followed.then(|| self.end_cue())
    }

    /// The step that Play or a clicker has reached.
    pub fn progress(&mut self, context: &Context) -> ProgressRow {
        self.presenter().progress(context)
    }

    /// Makes a sentence that the page has worded the caption. `now_ms` is the real time.
    pub fn show(&mut self, caption: PageCaption, now_ms: f64) -> Cued {
        self.begin_cue(now_ms);
        self.tell_for_page(caption);
        self.end_cue()
    }

    fn presenter(&mut self) -> Presenter<'_> {
        Presenter { playback: self.playback }
    }

    pub(crate) fn begin_cue(&mut self, now_ms: f64) {
        let state = &mut self.playback.narrator;
        state.captions.now_ms = now_ms;
        state.presentation.is_interrupted |= !self.playback.transport.playing;
        state.cued = Cued::default();
    }

    pub(crate) fn end_cue(&mut self) -> Cued {
        Cued {
            caption: self.playback.narrator.captions.take_new(),
            is_overtaken: self.playback.run.run_kind().is_live() && self.playback.narrator.captions.is_overtaken(),
            cursor: self.playback.cursor(),
            focus: self.playback.run.is_pair().then(|| self.playback.run.focus()),
            ..std::mem::take(&mut self.playback.narrator.cued)
        }
    }

    fn reset(&mut self) {
        self.watch(None);
        self.playback.narrator.stops = Stops::default();
        self.playback.narrator.captions = Captions::default();
        self.playback.narrator.presentation.end();
        self.say(String::new());
        self.skip_violations();
    }
}
