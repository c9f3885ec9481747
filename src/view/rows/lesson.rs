//! The parts of a lesson that follow its steps or stand beside the stage.

use super::prose::{Phrase, paragraphs};
use crate::scenario::Lesson;
use crate::scenario::schema::Incident;
use crate::sim::plan::Plan;
use crate::words::{self, Lang};
use serde::Serialize;

/// A lesson's explanation, fix and switches.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LessonParts {
    /// The explanation of what happened.
    paragraphs: Vec<Vec<Phrase>>,
    /// The conclusion in one line; may be empty.
    takeaway: String,
    /// The text of the button that starts the run with the fix; `None` if there is no fix, or this is that run.
    fix: Option<String>,
    /// True if this is the run with the fix.
    is_fix: bool,
    /// The id of the property whose violation ends the lesson, if any.
    violates: Option<String>,
    switches: Vec<LessonSwitch>,
    /// The published outage or test that the scenario replays.
    incident: Option<Incident>,
}

/// A choice that the page offers beside the stage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct LessonSwitch {
    label: String,
    options: Vec<String>,
    /// The index of the option that this run has; `None` if it has other values.
    chosen: Option<usize>,
}

/// A part of a lesson in a language; `own` is its text in the file. A fix has the lesson's translation unless it has its own.
pub(super) fn lesson_text<'a>(lang: Lang, lesson: &Lesson, part: &str, own: &'a str) -> &'a str {
    let text = |part: &str| words::scenario_text(lang, &lesson.id, part);
    lesson.is_fix.then(|| text(&format!("fix.{part}"))).flatten().or_else(|| text(part)).unwrap_or(own)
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
        LessonParts {
            paragraphs: paragraphs(&text("happened", &lesson.happened)),
            takeaway: text("takeaway", &lesson.takeaway),
            fix: lesson.fix.as_ref().map(|fix| text("fix.label", &fix.label)),
            is_fix: lesson.is_fix,
            violates: lesson.violates().map(str::to_owned),
            switches: switches.collect(),
            incident: lesson.incident.clone().map(|incident| Incident {
                report: text("incident.report", &incident.report),
                leaves_out: text("incident.leaves_out", &incident.leaves_out),
                ..incident
            }),
        }
    }
}
