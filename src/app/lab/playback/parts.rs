//! The types that borrow a [`Playback`], and the calls that only read it.

use crate::authoring::{self, LessonForm, MadeLesson};
use crate::compare::Comparison;
use crate::diagram::SpaceTime;
use crate::experiment::Experiment;
use crate::failure::Shortener;
use crate::graft::Grafter;
use crate::moments::{KeyMoment, KeyMomentSearch};
use crate::moves::{Mover, Moves, Sweeper};
use crate::narrator::Narrator;
use crate::playback::Playback;
use crate::press::Presser;
use crate::program::output::ProgramMessage;
use crate::run::{OpenRun, Spent};
use crate::slides::{Deck, DeckOptions, PendingDeck};
use crate::stage::Stage;
use crate::stills::Stills;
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
            shown_end_us: self.moves().shown_end_us(),
            is_moved: self.moves().latest().is_some(),
            is_still: false,
            callout: self.pacer().and_then(|pacer| pacer.callout.as_ref()),
        }
    }

    /// The reader's presses.
    pub fn presser(&mut self) -> Presser<'_> {
        Presser { playback: self }
    }

    /// The reader's playback, with its captions and stops.
    pub fn narrator(&mut self) -> Narrator<'_> {
        Narrator { playback: self }
    }

    /// Moves actions to other times.
    pub fn mover(&mut self) -> Mover<'_> {
        Mover { playback: self }
    }

    /// Tries all times of an action.
    pub fn sweeper(&mut self) -> Sweeper<'_> {
        Sweeper { playback: self }
    }

    /// The comparison with another branch.
    pub fn comparison(&mut self) -> Comparison<'_> {
        Comparison { playback: self }
    }

    /// The reader's actions beyond a lesson's steps.
    pub fn experiment(&mut self) -> Experiment<'_> {
        Experiment { playback: self }
    }

    /// Makes branches from scripts.
    pub fn grafter(&mut self) -> Grafter<'_> {
        Grafter { playback: self }
    }

    /// Shrinks the way to a violation.
    pub fn shortener(&mut self) -> Shortener<'_> {
        Shortener { playback: self }
    }

    /// The space-time diagram.
    pub fn space_time(&mut self) -> SpaceTime<'_> {
        SpaceTime { playback: self }
    }

    /// Pictures that stand alone.
    pub fn stills(&mut self) -> Stills<'_> {
        Stills { playback: self }
    }

    /// The actions that can move to another time, and those that have.
    pub fn moves(&self) -> Moves<'_> {
        Moves { run: &self.run, state: &self.moves }
    }

    /// An error of the session in the reader's language.
    pub fn problem(&self, error: &netsplit_timeline::Error) -> Problem {
        let context = self.run.row_context();
        Problem::of_session(context.lang, error, &context.names)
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
        self.run.user_program().message(id, self.space_time.as_ref().map(|live| live.graph()))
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
