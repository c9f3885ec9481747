//! Rows for the catalog: the cards of the built-in scenarios, their categories, and a scenario's translated texts.

use super::system::system_name;
use crate::scenario::{Card, Lesson, Prediction, library, schema};
use crate::systems::{Category, SYSTEMS, entry};
use crate::words;
use crate::words::Lang;
use serde::Serialize;

/// A scenario's texts and presentation settings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ScenarioText {
    /// The scenario's id, as used in URLs.
    pub id: String,
    /// The system it runs.
    pub system: String,
    /// The system's name.
    pub system_name: String,
    /// At most 40 characters.
    pub title: String,
    /// The one question that it asks.
    pub question: String,
    /// Two sentences that say what one sees.
    pub sentences: String,
    /// What to look for: one line for lists.
    pub looks_for: String,
    /// One to three things to do, as commands.
    pub steps: Vec<String>,
    /// A prediction question; `right` is the index of the correct answer, from 0.
    pub prediction: Option<Prediction>,
    /// The explanation of what happened.
    pub happened: String,
    /// Ids of scenarios to go on with.
    pub next: Vec<String>,
    /// The cited sources.
    pub sources: Vec<String>,
    /// How much the reader should know before.
    pub level: schema::Level,
    /// How long it takes a newcomer.
    pub minutes: u32,
    /// The view that the stage opens with.
    pub view: String,
    /// Speed of playback: virtual microseconds for each real millisecond.
    pub pace: u64,
    /// Initial cursor time, microseconds.
    pub start_us: u64,
    /// How long it runs without a viewer.
    pub end_us: u64,
    /// The run has other broken rules than the scenario: `happened` is not what happens in it.
    pub other_rules: bool,
}

/// A card for each built-in scenario, in the order to be offered.
pub fn cards(lang: Lang) -> Vec<Card> {
    let translated = |card: Card| {
        let text = |part, own| words::scenario_text(lang, card.id, part).unwrap_or(own);
        Card {
            title: text("title", card.title),
            question: text("question", card.question),
            looks_for: text("looks_for", card.looks_for),
            system_name: system_name(lang, card.system),
            falls_names: card.falls.iter().map(|id| words::property_name(lang, id)).collect(),
            ..card
        }
    };
    library::cards().into_iter().map(translated).collect()
}

/// A shelf of the catalog.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ShelfRow {
    /// Its id, as addresses name it.
    pub id: &'static str,
    /// The display name.
    pub name: &'static str,
    /// Ids of the scenarios that stand on it, in their order.
    pub scenarios: Vec<&'static str>,
}

/// The shelves of all systems, in the order of the catalog.
pub fn shelves(lang: Lang) -> Vec<ShelfRow> {
    let mut shelves: Vec<ShelfRow> = Vec::new();
    for Category { id, .. } in SYSTEMS.iter().map(|entry| entry.shelf) {
        if shelves.iter().any(|shelf| shelf.id == id) {
            continue;
        }
        let stands_here = |scenario: &&schema::Scenario| {
            let shelf = entry(&scenario.system).map(|entry| entry.shelf);
            shelf.is_some_and(|shelf| shelf.id == id && (shelf.broken_rules || scenario.plan.mutants.is_empty()))
        };
        let mut scenarios: Vec<_> = library::all().iter().filter(stands_here).collect();
        scenarios.sort_by_key(|scenario| scenario.plan.mutants.len());
        let name = words::name(lang, &format!("shelf.{id}"), id);
        shelves.push(ShelfRow { id, name, scenarios: scenarios.into_iter().map(|scenario| &*scenario.id).collect() });
    }
    shelves
}

/// What the n-th step of a scenario, from 0, says.
pub fn step_text(lang: Lang, lesson: &Lesson, n: usize) -> String {
    let own = lesson.steps.get(n).map_or("", |step| &step.text);
    words::scenario_text(lang, &lesson.id, &format!("steps.{}", n + 1)).unwrap_or(own).to_owned()
}

impl ScenarioText {
    /// What a scenario tells, in a language.
    pub fn new(lang: Lang, lesson: &Lesson) -> ScenarioText {
        let text = |part: &str, own: &str| words::scenario_text(lang, &lesson.id, part).unwrap_or(own).to_owned();
        let answer = |(n, own): (usize, &String)| text(&format!("prediction.{}", n + 1), own);
        ScenarioText {
            id: lesson.id.clone(),
            system: lesson.system.clone(),
            system_name: system_name(lang, &lesson.system).to_owned(),
            title: text("title", &lesson.title),
            question: text("question", &lesson.question),
            sentences: text("about", &lesson.about),
            looks_for: text("looks_for", &lesson.looks_for),
            steps: (0..lesson.steps.len()).map(|n| step_text(lang, lesson, n)).collect(),
            prediction: lesson.prediction.as_ref().map(|prediction| Prediction {
                question: text("prediction", &prediction.question),
                answers: prediction.answers.iter().enumerate().map(answer).collect(),
                right: prediction.right,
            }),
            happened: text("happened", &lesson.happened),
            next: lesson.next.clone(),
            sources: lesson.sources.iter().map(|source| words::source(lang, source)).collect(),
            level: lesson.level,
            minutes: lesson.minutes,
            view: lesson.view.clone(),
            pace: lesson.pace_us_per_ms,
            start_us: lesson.start_us,
            end_us: lesson.end_us,
            other_rules: lesson.other_rules,
        }
    }
}
