//! Playback for a reader: a cue in, and what the page should show out.
//!
//! `stops` decides where playback waits for the reader, and `captions` chooses the sentence below the picture. A
//! [press](crate::press) uses both, and has the same result.

mod captions;
mod stops;

pub use captions::Caption;
pub use stops::StopsRow;

use crate::playback::{CursorRow, Playback, Spent};
use crate::press::Context;
use captions::Captions;
use netsplit_base::{Level, RunSide};
use serde::Serialize;
use stops::Stops;

/// What the page asks of playback. Unlike a press, a cue never changes the run.
#[derive(Clone, Debug, PartialEq)]
pub enum Cue {
    /// Forgets the stops and the caption, for a run that has just opened.
    Reset,
    /// Plays, unless a lesson's step is due. A second cue at the same place plays anyway.
    Play,
    /// Plays on with the same stops as before.
    Resume,
    /// Plays until the step with this index is done. One past the last step means the goal.
    PlayToStep(usize),
    /// Plays on after a turn. A lesson stops at the end of its open step.
    PlayOn,
    Pause,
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
    /// Notes that the page shows a sentence of its own, which may be about a violated property.
    Said {
        property: Option<String>,
        text: String,
    },
}

/// What the page should show after a cue, a frame or a press.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Cued {
    /// The new caption; `None` if the previous one stays.
    pub caption: Option<Caption>,
    /// Whether a playground's picture has moved on from a routine caption, which stays until it has been read.
    pub is_overtaken: bool,
    /// Whether a frame has changed the picture.
    pub has_moved: bool,
    /// Whether a frame has ended in a pause.
    pub has_paused: bool,
    /// Whether playback was asked to go on.
    pub has_resumed: bool,
    /// Whether time does not go on, because a lesson's step is due.
    pub is_held: bool,
    /// Whether the reader must take a traitor's turn first.
    pub asks_turn: bool,
    /// The cursor afterward.
    pub cursor: CursorRow,
    /// The focused run of a pair.
    pub focus: Option<RunSide>,
}

/// What a [`Narrator`] remembers between calls.
#[derive(Default)]
pub(crate) struct NarratorState {
    captions: Captions,
    stops: Stops,
    /// The result of the cue or press that is under way.
    cued: Cued,
}

/// Plays a run for a reader, and chooses its captions and stops.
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
            Cue::Resume => self.resume(context),
            Cue::PlayToStep(step) => self.play_until(Some(step), context),
            Cue::PlayOn => self.play_until(self.open_step(), context),
            Cue::Pause => self.pause(),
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
            Cue::Said { property, text } => self.note_said(property.as_deref(), text),
        }
        self.end_cue()
    }

    /// Like [`tick`](Playback::tick), with the reader's stops and captions. `now_ms` is the real time.
    pub fn advance(&mut self, elapsed_ms: f64, now_ms: f64, spent: Spent<'_>) -> Cued {
        self.begin_cue(now_ms);
        self.play_frame_for_reader(elapsed_ms, spent);
        self.end_cue()
    }

    pub(crate) fn begin_cue(&mut self, now_ms: f64) {
        self.playback.narrator.captions.now_ms = now_ms;
        self.playback.narrator.cued = Cued::default();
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
        self.skip_violations();
    }
}
