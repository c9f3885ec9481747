//! The parts of a lesson that follow its steps or stand beside the stage.

use super::prose::{Phrase, paragraphs};
use super::takeaway::Conclusion;
use netsplit_scenario::Lesson;
use netsplit_scenario::predicate::Shown;
use netsplit_scenario::schema::{Incident, Search};
use netsplit_search::Goal;
use netsplit_sim::plan::Plan;
use netsplit_toolkit as toolkit;
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// A lesson's explanation, fix and switches.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LessonParts {
    /// The explanation of what happened.
    paragraphs: Vec<Vec<Phrase>>,
    /// The conclusion in one line; may be empty.
    takeaway: String,
    /// What the model leaves out; may be empty.
    leaves_out: String,
    /// The number of steps that are over when the prediction is asked.
    asks_after: usize,
    /// The indexes of the prediction's answers, in the order in which they are shown.
    answer_order: Vec<usize>,
    /// The text of the button that starts the run with the fix; `None` if there is no fix, or this is that run.
    fix: Option<String>,
    /// True if this is the run with the fix.
    is_fix: bool,
    /// True if the switches are in another position, for which a result is written.
    has_result: bool,
    /// True if the explanation may be shown only where `story().ending` says that it is true.
    has_condition: bool,
    /// The id of the property whose violation ends the lesson, if any.
    violates: Option<String>,
    /// The ids of the properties whose violation is beside the lesson's point.
    incidental: Vec<&'static str>,
    switches: Vec<LessonSwitch>,
    /// The published outage or test that the scenario replays.
    incident: Option<Incident>,
    /// The systematic search that takes the place of steps.
    search: Option<LessonSearch>,
}

/// The goal and the bounds of a lesson's search.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
struct LessonSearch {
    /// The id of the property to violate; `None` if the goal is another condition.
    property: Option<String>,
    /// The goal as a condition.
    until: String,
    depth: u32,
    crashes: u32,
    losses: u32,
    terms: Option<u32>,
}

impl LessonSearch {
    fn new(lesson: &Lesson, plan: &Plan) -> Option<LessonSearch> {
        let Search { depth, crashes, losses, terms, .. } = lesson.search?;
        let property = if let Goal::Violation(id) = lesson.search_goal() { Some(id) } else { None };
        let until = Shown { predicate: &lesson.goal, cluster: &toolkit::naming(plan).0 }.to_string();
        Some(LessonSearch { property, until, depth, crashes, losses, terms })
    }
}

/// A choice that the page offers beside the stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
struct LessonSwitch {
    label: String,
    options: Vec<String>,
    /// The index of the option that this run has; `None` if it has other values.
    chosen: Option<usize>,
}

/// A part of a lesson in a language; `own` is its text in the file. A fix has the lesson's translation unless it has its own.
pub fn lesson_text<'a>(lang: Lang, lesson: &Lesson, part: &str, own: &'a str) -> &'a str {
    let text = |part: &str| words::scenario_text(lang, &lesson.id, part);
    let step_of_result =
        || text(&format!("results.{}.{part}", lesson.story.position.filter(|_| part.starts_with("steps."))? + 1));
    lesson.is_fix.then(|| text(&format!("fix.{part}"))).flatten().or_else(step_of_result).or_else(|| text(part)).unwrap_or(own)
}

impl LessonParts {
    /// The parts in a language, with the switches as a run of `plan` has them.
    pub fn new(lang: Lang, lesson: &Lesson, plan: &Plan) -> LessonParts {
        let text = |part: &str, own: &str| lesson_text(lang, lesson, part, own).to_owned();
        let switches = (1..).zip(&lesson.switches).map(|(n, switch)| LessonSwitch {
            label: text(&format!("switches.{n}"), &switch.label),
            options: (1..).zip(&switch.options).map(|(m, option)| text(&format!("switches.{n}.{m}"), &option.label)).collect(),
            chosen: switch.chosen(plan),
        });
        let conclusion = Conclusion::of(lang, lesson);
        LessonParts {
            paragraphs: paragraphs(conclusion.explanation),
            takeaway: conclusion.takeaway.to_owned(),
            leaves_out: text("leaves_out", &lesson.story.written.leaves_out),
            asks_after: lesson.asks_after(),
            answer_order: lesson.answer_order(),
            fix: lesson.fix.as_ref().map(|fix| text("fix.label", &fix.label)),
            is_fix: lesson.is_fix,
            has_result: lesson.story.position.is_some(),
            has_condition: lesson.has_condition(),
            violates: lesson.violates().map(str::to_owned),
            incidental: lesson.incidental(),
            switches: switches.collect(),
            incident: lesson.incident.clone().map(|mut incident| {
                incident.report = text("incident.report", &incident.report);
                incident.leaves_out = text("incident.leaves_out", &incident.leaves_out);
                incident
            }),
            search: LessonSearch::new(lesson, plan),
        }
    }
}
