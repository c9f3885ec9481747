//! A lesson as its reader sees it: the steps that earned their ticks, the main button's next move, and the ending.

use super::OpenRun;
use netsplit_base::RunSide;
use netsplit_drawing::selectable::Selectable;
use netsplit_scenario::Compiled;
use netsplit_scenario::lesson::node_named;
use netsplit_scenario::measure::Reading;
use netsplit_scenario::story::Explanation;
use netsplit_shared_views::rows::{EndingRow, filled_text, outcome};
use netsplit_timeline::steps::Point;
use netsplit_timeline::{BranchId, NextMove, Session, StepMark};
use netsplit_words::Lang;
use serde::Serialize;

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

/// The latest ending, with what it depends on. Finding it may take a replay, and the page asks in every frame.
pub(crate) struct LastEnding {
    branch: BranchId,
    end: Point,
    lang: Lang,
    row: EndingRow,
}

/// A lesson's caption that stands in the picture.
pub(crate) struct PictureCaption {
    pub(crate) text: String,
    /// The id of the shape that it points at.
    pub(crate) subject: String,
}

impl OpenRun {
    /// The lesson's progress. The preview of a move names the branch that it replaces.
    pub(crate) fn story(&mut self, replaced_branch: Option<BranchId>) -> Option<StoryRow> {
        let marks = self.session.step_marks();
        let next = self.session.next_move(replaced_branch);
        let caption = self.story_caption(next);
        let view = self.lesson()?.view_at(marks.len()).to_owned();
        Some(StoryRow { marks, next, waits: self.session.waits_for_step(), caption, view, ending: self.ending() })
    }

    /// The ending of the current branch; `None` until the lesson is completed there.
    pub(crate) fn ending(&mut self) -> Option<EndingRow> {
        let end = self.session.completed_at()?;
        let branch = self.session.cursor().branch;
        let lang = self.row_context().lang;
        if let Some(last) = &self.kind.story_mut()?.last_ending
            && (last.branch, last.end, last.lang) == (branch, end, lang)
        {
            return Some(last.row.clone());
        }
        let row = self.find_ending(end, lang)?;
        self.kind.story_mut()?.last_ending = Some(LastEnding { branch, end, lang, row: row.clone() });
        Some(row)
    }

    /// Measures the run at the lesson's `end`, and chooses the texts that are true of it.
    fn find_ending(&mut self, end: Point, lang: Lang) -> Option<EndingRow> {
        let scenario = self.kind.scenario()?;
        let fallback = if self.keeps_explanation(scenario) { Some(Explanation::Lesson) } else { None };
        let explanation = scenario.explanation(&mut self.session).or(fallback);
        // The reader has strayed if the lesson covers these settings, but the actions differ from its steps in more than
        // timing, or begin before its start.
        let has_other_actions = !self.session.is_scripted() && !self.session.is_retimed();
        let has_strayed =
            scenario.has_text_for(&self.session.plan()) && (has_other_actions || !scenario.keeps_opening(&self.session));
        let retiming = self.retiming();
        let reading = Reading::at(&mut self.session, end, lang)?;
        let mut ending = EndingRow::new(&reading, &scenario.lesson, end, explanation, has_strayed);
        if let Some(retiming) = retiming {
            retiming.retell(&mut ending, &reading, &scenario.lesson);
        }
        if self.kind.is_made_lesson() {
            let outages = |which: &RunSide| self.outage_sentences(*which, scenario.lesson.start_us, end.at_us);
            let mut sentences = Vec::from_iter(self.sides().iter().flat_map(outages));
            sentences.push(ending.measured);
            ending.measured = sentences.join(" ");
        }
        Some(ending)
    }

    /// Whether the lesson's explanation still applies although the reader may have changed settings. A scenario without a
    /// condition or switches has no way to tell, so the explanation is trusted if all steps were met and only the settings that
    /// the page features were changed.
    fn keeps_explanation(&self, scenario: &Compiled) -> bool {
        if scenario.lesson.has_condition() || !scenario.lesson.switches.is_empty() || !scenario.keeps_opening(&self.session) {
            return false;
        }
        let are_steps_met = self.session.findings().ends().all(|(_, end)| end.met);
        are_steps_met && self.changes().iter().all(|change| change.featured)
    }

    fn story_caption(&self, next: NextMove) -> Option<String> {
        if let Some(place) = self.walkthrough() {
            return place.text;
        }
        let scenario = self.kind.scenario()?;
        if next == NextMove::Stuck || self.is_at_outcome(scenario) {
            return Some(outcome(&Reading::here(&self.session, self.row_context().lang), &scenario.lesson).measured);
        }
        self.written_caption(scenario, self.step_at_cursor()?)
    }

    /// The step whose turn began at the cursor. A reader who has gone back may stand at that of a step which is over.
    pub(crate) fn step_at_cursor(&self) -> Option<usize> {
        (0..=self.session.step_marks().len()).rfind(|step| self.is_at_turn(*step))
    }

    /// Whether the cursor is where a step's turn began. A seek to that time would include the step's action, so the page returns
    /// to the microsecond before.
    fn is_at_turn(&self, step: usize) -> bool {
        let cursor = self.session.point();
        let Some(turn) = self.session.findings().turn(step) else { return false };
        turn.position == cursor.position && (cursor.at_us..=cursor.at_us + 1).contains(&turn.at_us)
    }

    /// Whether the cursor is at the ending of a lesson that has words for its outcomes.
    pub(crate) fn is_at_outcome(&self, scenario: &Compiled) -> bool {
        self.is_at_ending() && !scenario.lesson.story.written.outcomes.is_empty()
    }

    /// Whether the cursor is exactly where the lesson was completed.
    pub(crate) fn is_at_ending(&self) -> bool {
        self.session.completed_at() == Some(self.session.point())
    }

    /// The author's caption after this many steps, with measured values filled in, for a cursor at that step's turn. It is
    /// verified only for the unchanged, scripted run, so the result is `None` in any other.
    pub(crate) fn written_caption(&self, scenario: &Compiled, step: usize) -> Option<String> {
        if !scenario.is_verified_run(&self.session) {
            return None;
        }
        let template = scenario.lesson.story.written.captions.get(step)?;
        let reading = Reading::here(&self.session, self.row_context().lang);
        filled_text(&reading, &scenario.lesson, &caption_key(step), template)
    }

    /// The id of the shape that a caption's `about` names.
    pub(crate) fn subject_id(&self, about: &str) -> String {
        match node_named(about, self.session.run()) {
            Some(node) => Selectable::Node(node).id(),
            None => about.to_owned(),
        }
    }

    /// Sets whether playing and stepping stop when they arrive where a step's action is due. They do not by default.
    pub fn pause_when_due(&mut self, on: bool) {
        self.session.stop_when_due(on);
    }

    /// The run of `scenario` with one switch moved, and with as many steps performed as the reader has begun here. `None` if there
    /// are no steps, or if the reader has taken other actions, which only a replay at their old times keeps.
    pub fn switched(&self, scenario: &Compiled, switch: usize, option: usize) -> Option<Session> {
        if scenario.lesson.steps.is_empty() || self.session.is_improvised() || self.session.is_mistimed() {
            return None;
        }
        let plan = scenario.switched(self.session.plan(), switch, option)?;
        scenario.clone().for_plan(&plan).performed(&plan, self.steps_begun()).ok()
    }

    /// The number of steps that are over or in which the reader has acted; `usize::MAX` once the lesson is completed.
    fn steps_begun(&self) -> usize {
        if self.session.completed_at().is_some() {
            return usize::MAX;
        }
        let over = self.session.step_marks().len();
        let has_begun_next = self.session.findings().acted_in_turn(over) > 0;
        over + usize::from(has_begun_next)
    }
}

/// The key of the translations of a lesson's caption with this index.
pub(crate) fn caption_key(index: usize) -> String {
    format!("captions.{}", index + 1)
}
