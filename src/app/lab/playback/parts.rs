//! The parts of a [`Playback`], and the calls that need more than one of them.

use crate::authoring::{self, LessonForm, MadeLesson};
use crate::moments::{KeyMoment, KeyMomentSearch};
use crate::playback::Playback;
use crate::run::program_output::ProgramMessage;
use crate::run::{OpenRun, Spent};
use crate::slides::{Deck, DeckOptions, PendingDeck};
use crate::stage::Stage;
use netsplit_base::RunSide;
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::scene::Scene;
use netsplit_scenario::schema::Scenario;
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Moment;

impl Playback {
    /// The run, with its rows at the cursor.
    pub fn run(&self) -> &OpenRun {
        &self.run
    }

    pub fn run_mut(&mut self) -> &mut OpenRun {
        &mut self.run
    }

    /// The run as the reader sees it at this moment.
    pub fn stage(&self) -> Stage<'_> {
        Stage {
            run: &self.run,
            playing: self.transport.playing,
            speed: self.transport.speed,
            shown_end_us: self.shown_end_us(),
            is_moved: self.latest_move().is_some(),
            is_still: false,
            callout: self.pacer().and_then(|pacer| pacer.callout.as_ref()),
        }
    }

    /// The picture of a view at the cursor; `None` if the run has no such view.
    pub fn scene(&self, view: &str, options: &ViewOptions) -> Option<Scene> {
        self.stage().scene(view, options)
    }

    /// Calls `read` with the focus on one run, then restores the focus.
    pub fn with_focus<T>(&self, which: RunSide, read: impl FnOnce(&Playback) -> T) -> T {
        self.run.with_focus(which, || read(self))
    }

    /// A played message, by its own id or by that of a shape: `message:ID`, `edge:N`, or `event:N` for its delivery or loss.
    pub fn program_message(&self, id: &str) -> Option<ProgramMessage> {
        self.run.program_message(id, self.space_time.as_ref().map(|live| live.graph()))
    }

    /// The key moments from the start up to the cursor's time; `None` if the time budget ran out first.
    pub fn key_moments(&self, spent: Spent<'_>) -> Option<Vec<KeyMoment>> {
        KeyMomentSearch::new(&self.run, Moment::default(), self.cursor().at_us).ok()?.work(spent)
    }

    /// The slides of this run, which stays as it is.
    pub fn slides(&self, options: &DeckOptions) -> Result<Deck, Problem> {
        self.slides_begin(options)?.finish()
    }

    /// Like [`slides`](Playback::slides), for a caller that works in slices.
    pub fn slides_begin(&self, options: &DeckOptions) -> Result<PendingDeck, Problem> {
        PendingDeck::new(&self.run, options)
    }

    /// A lesson whose steps are the user's actions, and which ends at the cursor's time.
    pub fn make_lesson(&self, form: &LessonForm) -> Result<MadeLesson, Problem> {
        authoring::make(&self.run, form, self.transport.speed)
    }

    /// The open lesson, given as it is written, with the form's texts or else its own. Its run, stops and views stay.
    pub fn revise_lesson(&self, written: &Scenario, form: Option<&LessonForm>) -> Result<MadeLesson, Problem> {
        authoring::revise(&self.run, written, form)
    }
}
