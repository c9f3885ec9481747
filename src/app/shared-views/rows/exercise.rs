//! Rows for an exercise: its task, and the results of its tests.

use super::RowContext;
use super::lesson::lesson_text;
use netsplit_contract::inspect::Status;
use netsplit_contract::program::code_of;
use netsplit_scenario::exercise::{Flaw, Grade, TOO_COSTLY, Test, TestGrade};
use netsplit_scenario::schema::TaskMessage;
use netsplit_scenario::{Compiled, Lesson};
use netsplit_toolkit::programs::Blame;
use netsplit_words::{self as words, Lang, Names};
use serde::Serialize;

/// The length in bytes below which a first sentence, such as "n0 halts", is no reason by itself.
const REASON_MIN: usize = 20;
/// The properties whose numbers are about a whole run, which is never shortened.
const WHOLE_RUN: [&str; 2] = ["enough-succeed", TOO_COSTLY];

/// A task for the reader's code. In its texts, backticks enclose code.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Exercise"))]
pub struct ExerciseRow {
    goal: String,
    hints: Vec<String>,
    messages: Vec<TaskMessage>,
    /// The id of the built-in lesson that explains the idea.
    follows: Option<String>,
    /// The id of the exercise whose code the reader may go on with.
    continues: Option<String>,
    /// The rules that the code must follow. `[text](#ID)` is a link to a built-in lesson.
    rules: Vec<String>,
    /// The starting code.
    code: String,
    /// The tests, before any run.
    tests: Vec<TestResult>,
    /// The number of messages per operation that the code must stay below.
    messages_limit: Option<u32>,
}

/// The results of an exercise's tests so far.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TestReport {
    /// True if all runs have passed, within the limit of messages.
    passed: bool,
    /// The number of finished runs.
    done: u32,
    total: u32,
    tests: Vec<TestResult>,
    /// Messages between servers, rounded down to a tenth; `None` without operations.
    messages_per_operation: Option<f64>,
    within_limit: bool,
    /// That number and its limit in words; empty without a limit.
    cost: String,
}

/// A test, with the numbers of all its runs, the finished ones and the passed ones.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
struct TestResult {
    name: String,
    seeds: u32,
    done: u32,
    passed: u32,
    failure: Option<TestFailure>,
}

/// The first run of a test that failed.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
struct TestFailure {
    seed: u64,
    /// The id of the violated property; `None` if a check is undecided.
    property: Option<&'static str>,
    reason: String,
    /// The line of the code that is closest to the failure, from 1.
    line: Option<u32>,
    /// The engine's text for the error that halted a server.
    error: Option<String>,
}

fn text(lang: Lang, lesson: &Lesson, list: &str, index: usize, own: &str) -> String {
    lesson_text(lang, lesson, &format!("exercise.{list}.{}", index + 1), own).to_owned()
}

/// A test of an earlier stage is named with that stage.
fn test_name(lang: Lang, lesson: &Lesson, index: usize, test: &Test) -> String {
    let Some(origin) = &test.origin else { return text(lang, lesson, "tests", index, &test.name) };
    let translated = words::scenario_text(lang, &origin.id, &format!("exercise.tests.{}", origin.index + 1));
    words::format(lang, "exercise.earlier-test", &[("n", &origin.stage.to_string()), ("name", translated.unwrap_or(&test.name))])
}

impl RowContext {
    /// A scenario's exercise, if it has one.
    pub fn exercise(&self, Compiled { plan, lesson }: &Compiled) -> Option<ExerciseRow> {
        let (lang, exercise) = (self.lang, lesson.exercise.as_ref()?);
        let message = |(n, own): (_, &TaskMessage)| {
            let mut message = own.clone();
            message.text = text(lang, lesson, "messages", n, &own.text);
            message
        };
        Some(ExerciseRow {
            goal: lesson_text(lang, lesson, "exercise.goal", &exercise.goal).to_owned(),
            hints: exercise.hints.iter().enumerate().map(|(n, own)| text(lang, lesson, "hints", n, own)).collect(),
            messages: exercise.messages.iter().enumerate().map(message).collect(),
            follows: exercise.follows.clone(),
            continues: exercise.continues.clone(),
            rules: exercise.rules.iter().enumerate().map(|(n, own)| text(lang, lesson, "rules", n, own)).collect(),
            code: code_of(plan).unwrap_or_default(),
            tests: self.test_results(lesson, &[]),
            messages_limit: exercise.messages_limit,
        })
    }

    pub fn test_report(&self, lesson: &Lesson, grade: &Grade) -> TestReport {
        let tenths = (grade.messages * 10).checked_div(grade.operations);
        let cost = tenths.zip(grade.messages_limit).map(|(tenths, limit)| {
            let n = words::render::thousandths(self.lang, tenths * 100);
            words::format(self.lang, "exercise.cost", &[("n", &n), ("limit", &limit.to_string())])
        });
        TestReport {
            passed: grade.passed(),
            done: grade.tests.iter().map(|test| test.done).sum(),
            total: grade.tests.iter().map(|test| test.seeds).sum(),
            tests: self.test_results(lesson, &grade.tests),
            messages_per_operation: tenths.map(|tenths| tenths as f64 / 10.0),
            within_limit: grade.is_within_limit(),
            cost: cost.unwrap_or_default(),
        }
    }

    fn test_results(&self, lesson: &Lesson, grades: &[TestGrade]) -> Vec<TestResult> {
        let tests = lesson.exercise.iter().flat_map(|exercise| &exercise.tests).enumerate();
        let results = tests.map(|(n, test)| {
            let TestGrade { done, passed, failure, blame, nodes, .. } = grades.get(n).cloned().unwrap_or_default();
            let names = nodes.map_or(self.names, |(cluster, nodes)| Names { cluster, nodes, ..self.names });
            let context = RowContext { names, ..*self };
            let failure = failure.map(|(seed, flaw)| TestFailure {
                seed,
                property: flaw.violated(),
                reason: context.flaw(&flaw, &blame),
                line: blame.line,
                error: blame.error,
            });
            TestResult { name: test_name(self.lang, lesson, n, test), seeds: test.seeds, done, passed, failure }
        });
        results.collect()
    }

    /// The reason why a run fails. A shorter run may differ in the details, so of most violations it is only the first sentence.
    pub fn flaw(&self, flaw: &Flaw, blame: &Blame) -> String {
        let Flaw::Check(verdict) = flaw else { return String::new() };
        let text = match &blame.cause {
            Some(cause) => words::sentence(self.lang, cause, None, &self.names),
            None => words::verdict_sentence(self.lang, verdict, &self.names),
        };
        let is_cut = verdict.status == Status::Violated && !WHOLE_RUN.contains(&verdict.property);
        let end = text.match_indices(". ").find(|(end, _)| *end >= REASON_MIN && is_cut);
        let reason = end.map_or(&*text, |(end, _)| &text[..=end]);
        match &blame.rule {
            Some(rule) => format!("{reason} {}", words::sentence(self.lang, rule, None, &self.names)),
            None => reason.to_owned(),
        }
    }
}
