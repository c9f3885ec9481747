//! Rows for the catalog: the cards of the built-in scenarios, their categories, and a scenario's translated texts.

use super::lesson::lesson_text;
use super::prose;
use super::system::system_name;
use netsplit_scenario::{Card, Lesson, Prediction, library, schema};
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// A scenario's texts and presentation settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ScenarioText {
    /// The scenario's id, as used in URLs; empty for a lesson from a file.
    pub id: String,
    /// The id of the scenario's system.
    pub system: String,
    /// The system's name.
    pub system_name: String,
    /// The title; at most 40 characters in a built-in scenario.
    pub title: String,
    /// The question that the scenario answers.
    pub question: String,
    /// Two sentences that describe what the reader sees.
    pub sentences: String,
    /// A one-line summary for lists.
    pub looks_for: String,
    /// The instructions for the reader, in order.
    pub steps: Vec<String>,
    /// A question that the reader answers before the run.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub prediction: Option<Prediction>,
    /// The explanation of what happened, as plain text. A blank line separates paragraphs.
    pub happened: String,
    /// Ids of scenarios to try next.
    pub next: Vec<String>,
    /// The cited sources.
    pub sources: Vec<String>,
    /// The difficulty: beginner, intermediate or advanced.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub level: schema::Level,
    /// The minutes that a newcomer needs.
    pub minutes: u32,
    /// The view that the stage opens with.
    #[cfg_attr(feature = "ts", ts(type = "ViewName"))]
    pub view: String,
    /// Speed of playback: virtual microseconds for each real millisecond.
    pub pace: u64,
    /// Initial cursor time, microseconds.
    pub start_us: u64,
    /// The length of the run without a viewer, microseconds.
    pub end_us: u64,
    /// True if the run's broken rules differ from the scenario's, so that `happened` does not describe it.
    pub other_rules: bool,
    /// Whether the scenario asks to be shown with `hideAnswers`.
    pub hides_answers: bool,
}

/// A card for each built-in scenario, in catalog order.
pub fn cards(lang: Lang) -> Vec<Card> {
    let translated = |card: Card| {
        let text = |part, own| words::scenario_text(lang, card.id, part).unwrap_or(own);
        Card {
            title: text("title", card.title),
            question: text("question", card.question),
            looks_for: text("looks_for", card.looks_for),
            takeaway: text("takeaway", card.takeaway),
            local_keywords: text("keywords", "").split(',').map(str::trim).filter(|phrase| !phrase.is_empty()).collect(),
            system_name: system_name(lang, card.system),
            falls_names: card.falls.iter().map(|id| words::property_name(lang, id)).collect(),
            ..card
        }
    };
    library::cards().into_iter().map(translated).collect()
}

/// The translated instruction of step `n`, counted from 0.
pub fn step_text(lang: Lang, lesson: &Lesson, n: usize) -> String {
    let own = lesson.steps.get(n).map_or("", |step| &step.text);
    lesson_text(lang, lesson, &format!("steps.{}", n + 1), own).to_owned()
}

impl ScenarioText {
    /// A scenario's texts in a language.
    pub fn new(lang: Lang, lesson: &Lesson) -> ScenarioText {
        let text = |part: &str, own: &str| lesson_text(lang, lesson, part, own).to_owned();
        let answer = |(n, own): (usize, &String)| text(&format!("prediction.{}", n + 1), own);
        ScenarioText {
            id: lesson.id.clone(),
            system: lesson.system.clone(),
            system_name: system_name(lang, &lesson.system).to_owned(),
            title: text("title", &lesson.title),
            question: text("question", &lesson.question),
            sentences: if lesson.about.is_empty() { String::new() } else { text("about", &lesson.about) },
            looks_for: text("looks_for", &lesson.looks_for),
            steps: (0..lesson.steps.len()).map(|n| step_text(lang, lesson, n)).collect(),
            prediction: lesson.prediction.as_ref().map(|prediction| Prediction {
                question: text("prediction", &prediction.question),
                answers: prediction.answers.iter().enumerate().map(answer).collect(),
                right: prediction.right,
            }),
            happened: prose::plain(&text("happened", &lesson.happened)),
            next: lesson.next.clone(),
            sources: lesson.sources.iter().map(|source| words::source(lang, source)).collect(),
            level: lesson.level,
            minutes: lesson.minutes,
            view: lesson.view.clone(),
            pace: lesson.pace_us_per_ms,
            start_us: lesson.start_us,
            end_us: lesson.end_us,
            other_rules: lesson.other_rules,
            hides_answers: lesson.hides_answers,
        }
    }
}
