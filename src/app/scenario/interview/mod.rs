//! Interview questions, each with a model answer and a built-in scenario as its experiment. They are in `questions.toml`.

#[cfg(test)]
mod tests;

use netsplit_words::{self as words, Lang};
use serde::Serialize;
use toml_edit::{ImDocument, Item, Table};

const QUESTIONS: &str = include_str!("questions.toml");

/// Interview questions of one kind.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct InterviewGroup {
    /// The group's id, the same in every language.
    pub(crate) id: String,
    /// The heading.
    pub(crate) name: String,
    /// The reader's task with these questions.
    pub(crate) about: String,
    /// The questions, in display order.
    pub(crate) questions: Vec<InterviewQuestion>,
}

/// An interview question with its model answer and its experiment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub(crate) struct InterviewQuestion {
    /// The question's id, the same in every language.
    pub(crate) id: String,
    /// A question, or a quoted remark to respond to.
    pub(crate) question: String,
    /// The model answer.
    pub(crate) answer: String,
    /// A common misconception; empty if the question has none.
    pub(crate) often_said: String,
    /// The correction of `often_said`.
    pub(crate) in_fact: String,
    /// The interviewer's next question.
    pub(crate) follow_up: String,
    /// The answer to `follow_up`.
    pub(crate) follow_up_answer: String,
    /// The id of the scenario that serves as the experiment.
    pub(crate) scenario: String,
    /// The result of that scenario and its fix, in one sentence.
    pub(crate) experiment: String,
}

/// All questions in their groups, in display order.
pub fn groups(lang: Lang) -> Vec<InterviewGroup> {
    // Tests read the file: at run time it cannot fail to parse.
    let Ok(file) = ImDocument::parse(QUESTIONS) else { return Vec::new() };
    tables(&file, "groups").map(|table| group(lang, table)).collect()
}

fn group(lang: Lang, table: &Table) -> InterviewGroup {
    InterviewGroup {
        id: written(table, "id").to_owned(),
        name: translated(lang, table, "name"),
        about: translated(lang, table, "about"),
        questions: tables(table, "questions").map(|table| question(lang, table)).collect(),
    }
}

fn question(lang: Lang, table: &Table) -> InterviewQuestion {
    let text = |key| translated(lang, table, key);
    InterviewQuestion {
        id: written(table, "id").to_owned(),
        question: text("question"),
        answer: text("answer"),
        often_said: text("often_said"),
        in_fact: text("in_fact"),
        follow_up: text("follow_up"),
        follow_up_answer: text("follow_up_answer"),
        scenario: written(table, "scenario").to_owned(),
        experiment: text("experiment"),
    }
}

fn tables<'a>(parent: &'a Table, key: &str) -> impl Iterator<Item = &'a Table> + use<'a> {
    parent.get(key).and_then(Item::as_array_of_tables).into_iter().flat_map(|tables| tables.iter())
}

fn written<'a>(table: &'a Table, key: &str) -> &'a str {
    table.get(key).and_then(Item::as_str).unwrap_or_default()
}

fn translated(lang: Lang, table: &Table, key: &str) -> String {
    words::text(lang, &translation_key(table, key)).unwrap_or(written(table, key)).to_owned()
}

fn translation_key(table: &Table, key: &str) -> String {
    format!("interview.{}.{key}", written(table, "id"))
}

/// The keys that every other language must translate.
pub fn translation_keys() -> Vec<String> {
    let file = ImDocument::parse(QUESTIONS).expect("the questions are TOML");
    let all = tables(&file, "groups").flat_map(|group| tables(group, "questions").chain([group]));
    let keys = |table: &Table| {
        let texts = table.iter().filter(|(key, value)| value.is_str() && !["id", "scenario"].contains(key));
        texts.map(|(key, _)| translation_key(table, key)).collect::<Vec<_>>()
    };
    all.flat_map(keys).collect()
}
