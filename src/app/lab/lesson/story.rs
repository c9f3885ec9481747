//! A lesson as its reader sees it: the steps that earned their ticks, the main button's next move, and the caption.

use super::ending::Ending;
use super::walkthrough::Walkthrough;
use crate::run::OpenRun;
use netsplit_drawing::selectable::Selectable;
use netsplit_scenario::Compiled;
use netsplit_scenario::lesson::node_named;
use netsplit_scenario::measure::Reading;
use netsplit_shared_views::rows::{EndingRow, filled_text, outcome};
use netsplit_timeline::{BranchId, NextMove, Session, StepMark};
use serde::Serialize;

/// The reader's place in a lesson: the open step, its caption, and the runs that the lesson can switch to.
#[derive(Clone, Copy)]
pub struct Story<'a> {
    pub(crate) run: &'a OpenRun,
}

/// How far the reader has come in a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Story"))]
#[non_exhaustive]
pub struct StoryRow {
    /// The marks of the steps that are over. The next step is the open one.
    pub marks: Vec<StepMark>,
    /// What the main button does.
    pub next: NextMove,
    /// True if the open step is due exactly at the cursor.
    pub waits: bool,
    /// The lesson's sentence on the picture at the cursor, if it has one.
    pub caption: Option<String>,
    /// The view of the open step, or of the ending after the last step.
    pub view: String,
    /// The ending of this branch. It stays while the cursor is earlier.
    pub ending: Option<EndingRow>,
}

/// A lesson's caption that stands in the picture.
pub(crate) struct PictureCaption {
    pub(crate) text: String,
    /// The id of the shape that it points at.
    pub(crate) subject: String,
}

impl Story<'_> {
    fn caption(&self, next: NextMove) -> Option<String> {
        if let Some(place) = Walkthrough::of(self.run).place() {
            return place.text;
        }
        let scenario = self.run.run_kind().scenario()?;
        if next == NextMove::Stuck || self.is_at_outcome(scenario) {
            return Some(outcome(&Reading::here(self.run.session(), self.run.lang()), &scenario.lesson).measured);
        }
        self.written_caption(scenario, self.step_at_cursor()?)
    }

    /// The step whose turn began at the cursor. A reader who has gone back may stand at that of a step which is over.
    pub(crate) fn step_at_cursor(&self) -> Option<usize> {
        (0..=self.run.session().lesson().step_marks().len()).rfind(|step| self.is_at_turn(*step))
    }

    /// Whether the cursor is where a step's turn began. A seek to that time would include the step's action, so the page returns
    /// to the microsecond before.
    fn is_at_turn(&self, step: usize) -> bool {
        let cursor = self.run.session().point();
        let Some(turn) = self.run.session().lesson().findings().turn(step) else { return false };
        turn.position == cursor.position && (cursor.at_us..=cursor.at_us + 1).contains(&turn.at_us)
    }

    /// Whether the cursor is at the ending of a lesson that has words for its outcomes.
    pub(crate) fn is_at_outcome(&self, scenario: &Compiled) -> bool {
        self.is_at_ending() && !scenario.lesson.story.written.outcomes.is_empty()
    }

    /// Whether the cursor is exactly where the lesson was completed.
    pub(crate) fn is_at_ending(&self) -> bool {
        self.run.session().lesson().completed_at() == Some(self.run.session().point())
    }

    /// The author's caption after this many steps, with measured values filled in, for a cursor at that step's turn. It is
    /// verified only for the unchanged, scripted run, so the result is `None` in any other.
    pub(crate) fn written_caption(&self, scenario: &Compiled, step: usize) -> Option<String> {
        if !scenario.is_verified_run(self.run.session()) {
            return None;
        }
        let template = scenario.lesson.story.written.captions.get(step)?;
        let reading = Reading::here(self.run.session(), self.run.lang());
        filled_text(&reading, &scenario.lesson, &caption_key(step), template)
    }

    /// The id of the shape that a caption's `about` names.
    pub(crate) fn subject_id(&self, about: &str) -> String {
        match node_named(about, self.run.session().run()) {
            Some(node) => Selectable::Node(node).id(),
            None => about.to_owned(),
        }
    }

    /// The run of `scenario` with one switch moved, and with as many steps performed as the reader has begun here. `None` if there
    /// are no steps, or if the reader has taken other actions, which only a replay at their old times keeps.
    pub fn switched(&self, scenario: &Compiled, switch: usize, option: usize) -> Option<Session> {
        if scenario.lesson.steps.is_empty()
            || self.run.session().lesson().is_improvised()
            || self.run.session().lesson().is_mistimed()
        {
            return None;
        }
        let plan = scenario.switched(self.run.session().plan(), switch, option)?;
        scenario.clone().for_plan(&plan).performed(&plan, self.steps_begun()).ok()
    }

    /// The number of steps that are over or in which the reader has acted; `usize::MAX` once the lesson is completed.
    fn steps_begun(&self) -> usize {
        if self.run.session().lesson().completed_at().is_some() {
            return usize::MAX;
        }
        let over = self.run.session().lesson().step_marks().len();
        let has_begun_next = self.run.session().lesson().findings().acted_in_turn(over) > 0;
        over + usize::from(has_begun_next)
    }
}

/// The key of the translations of a lesson's caption with this index.
pub(crate) fn caption_key(index: usize) -> String {
    format!("captions.{}", index + 1)
}

impl StoryRow {
    /// The lesson's progress, with its ending, which may take a replay to find. The preview of a move names
    /// the branch that it replaces.
    pub(crate) fn of(run: &mut OpenRun, replaced_branch: Option<BranchId>) -> Option<StoryRow> {
        let marks = run.session().lesson().step_marks();
        let next = run.session_mut().guide().next_move(replaced_branch);
        let caption = run.story().caption(next);
        let view = run.lesson()?.view_at(marks.len()).to_owned();
        Some(StoryRow {
            marks,
            next,
            waits: run.session().lesson().waits_for_step(),
            caption,
            view,
            ending: Ending::of(run).row(),
        })
    }
}
