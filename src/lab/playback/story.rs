//! A lesson as its reader sees it: the steps that earned their ticks, the main button's next move, and the ending.

use super::Playback;
use crate::drawing::selectable::Selectable;
use crate::scenario::Compiled;
use crate::scenario::lesson::node_named;
use crate::scenario::measure::{Reading, split_run};
use crate::scenario::story::Explanation;
use crate::timeline::steps::Point;
use crate::timeline::{BranchId, NextMove, Session, StepMark};
use crate::view::rows::{EndingRow, filled_text, outcome};
use crate::words::Lang;
use serde::Serialize;

/// How far the reader has come in a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Story"))]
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
pub(super) type LastEnding = Option<((BranchId, Point, Lang), EndingRow)>;

impl Playback {
    /// The lesson's progress; `None` in a challenge, in an exercise and without a scenario.
    pub fn story(&mut self) -> Option<StoryRow> {
        self.scenario.as_ref().filter(|scenario| scenario.lesson.challenge.is_none() && self.exercise().is_none())?;
        self.recognize_retiming();
        let replaces = self.is_previewing().then(|| self.move_source());
        let (marks, next) = (self.session.step_marks(), self.session.next_move(replaces));
        let caption = self.story_caption(marks.len(), next);
        let view = self.scenario.as_deref()?.lesson.view_at(marks.len()).to_owned();
        Some(StoryRow { marks, next, waits: self.session.waits_for_step(), caption, view, ending: self.ending() })
    }

    fn ending(&mut self) -> Option<EndingRow> {
        let (scenario, end, lang) = (self.scenario.as_deref()?, self.session.completed_at()?, self.row_context().lang);
        let key = (self.session.cursor().branch, end, lang);
        if self.last_ending.as_ref().is_none_or(|(known, _)| *known != key) {
            // A file without a condition or switches keeps its explanation under the settings that the page offers with it.
            let is_kept = !scenario.lesson.has_condition()
                && scenario.lesson.switches.is_empty()
                && self.session.findings().ends().all(|(_, end)| end.met)
                && self.changes().iter().all(|change| change.featured);
            let explanation = scenario.explanation(&mut self.session).or(is_kept.then_some(Explanation::Lesson));
            let has_strayed =
                scenario.has_text_for(&self.session.plan()) && !self.session.is_scripted() && !self.session.is_retimed();
            let retiming = self.retiming();
            let reading = Reading::at(&mut self.session, end, lang)?;
            let mut ending = EndingRow::new(&reading, &scenario.lesson, end, explanation, has_strayed);
            if let Some(retiming) = retiming {
                retiming.retell(&mut ending, &reading, &scenario.lesson);
            }
            self.last_ending = Some((key, ending));
        }
        self.last_ending.as_ref().map(|(_, ending)| ending.clone())
    }

    fn story_caption(&self, step: usize, next: NextMove) -> Option<String> {
        if let Some(place) = self.walkthrough() {
            return place.text;
        }
        let scenario = self.scenario.as_deref()?;
        if next == NextMove::Stuck || self.is_at_outcome(scenario) {
            return Some(outcome(&Reading::here(&self.session, self.row_context().lang), &scenario.lesson).measured);
        }
        self.written_caption(scenario, step)
    }

    fn is_at_outcome(&self, scenario: &Compiled) -> bool {
        self.session.completed_at() == Some(self.session.point()) && !scenario.lesson.story.written.outcomes.is_empty()
    }

    /// The caption after this many steps, if the cursor is at its moment of the scripted run.
    fn written_caption(&self, scenario: &Compiled, step: usize) -> Option<String> {
        let is_scripted =
            self.session.findings().turn(step) == Some(self.session.point()) && scenario.is_verified_run(&self.session);
        let own = scenario.lesson.story.written.captions.get(step).filter(|_| is_scripted)?;
        let reading = Reading::here(&self.session, self.row_context().lang);
        filled_text(&reading, &scenario.lesson, &format!("captions.{}", step + 1), own)
    }

    /// The caption that the focused run's picture shows, and the id of its subject's shape. There is none during playback.
    pub(super) fn caption_on_picture(&self) -> Option<(String, String)> {
        let scenario = self.scenario.as_deref().filter(|scenario| !self.playing && !self.is_at_outcome(scenario))?;
        let step = self.session.step_marks().len();
        let (run, subject) = split_run(scenario.lesson.story.written.subjects.get(step)?.trim());
        let text = (run == self.focus() && !subject.is_empty()).then(|| self.written_caption(scenario, step))??;
        Some((text, self.subject_id(subject)))
    }

    /// The id of the shape that a caption's `about` names.
    pub(super) fn subject_id(&self, about: &str) -> String {
        node_named(about, self.session.run()).map_or_else(|| about.to_owned(), |node| Selectable::Node(node).id())
    }

    /// Sets whether playing and stepping stop when they arrive where a step's action is due. They do not by default.
    pub fn pause_when_due(&mut self, on: bool) {
        self.session.stop_when_due(on);
    }

    /// Moves the cursor back to where the open step's action was due.
    pub fn return_to_step(&mut self) {
        self.halt();
        self.session.return_to_step();
    }

    /// The run of `scenario` with one switch moved, and with as many steps performed as the reader has begun here. `None` if there
    /// are no steps, or if the reader has taken other actions, which only a replay at their old times keeps.
    pub fn switched(&self, scenario: &Compiled, switch: usize, option: usize) -> Option<Session> {
        let (found, over) = (self.session.findings(), self.session.step_marks().len());
        if scenario.lesson.steps.is_empty() || self.session.is_improvised() || self.session.is_mistimed() {
            return None;
        }
        let plan = scenario.switched(self.session.plan(), switch, option)?;
        let begun = if self.session.completed_at().is_some() { usize::MAX } else { over + found.acted_in_turn(over).min(1) };
        scenario.clone().for_plan(&plan).performed(&plan, begun).ok()
    }
}
