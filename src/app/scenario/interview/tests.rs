//! Checks every number in the questions against the run of their experiment, in every language.

use super::*;
use crate::schema::Expect;
use crate::verify::ends_us;
use crate::{compile, library, verify, verify_fix};
use netsplit_toolkit as toolkit;
use regex_lite::{Captures, Regex};
use std::collections::BTreeSet;
use toml_edit::{InlineTable, Value};

/// Names and formulas, whose digits are no figures.
const NAMES: [&str; 3] = ["Route 53", "2f + 1", "3f + 1"];

/// Numbers as words, which would escape the check. An experiment's sentence must use digits.
const NUMBER_WORDS: &str = concat!(
    r"(?i)\b(two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|twice|half|hundred|thousand",
    r"|(zwei|drei|vier|fünf|sechs|sieben|acht|neun|zehn|elf|zwölf|hundert|tausend)(mal)?|halb)\b"
);

/// An item of `figures` or `claims`.
#[derive(Clone)]
struct Condition {
    is_of_fix: bool,
    when: String,
    that: String,
}

impl Condition {
    /// The condition with a number in place of `{n}` and `{n+0.5}`.
    fn with(&self, number: f64) -> Condition {
        let place = Regex::new(r"\{n([+-][\d.]+)?\}").unwrap();
        let offset = |found: &Captures<'_>| found.get(1).map_or(0.0, |offset| offset.as_str().parse().unwrap());
        let that = place.replace_all(&self.that, |found: &Captures<'_>| (number + offset(found)).to_string()).into_owned();
        Condition { that, ..self.clone() }
    }
}

/// A question in all languages, with its conditions.
#[derive(Clone)]
struct Case {
    texts: [InterviewQuestion; Lang::ALL.len()],
    figures: Vec<Condition>,
    claims: Vec<Condition>,
}

fn cases() -> Vec<Case> {
    let file = ImDocument::parse(QUESTIONS).expect("the questions are TOML");
    let case = |table: &Table| Case {
        texts: Lang::ALL.map(|lang| question(lang, table)),
        figures: conditions(table, "figures"),
        claims: conditions(table, "claims"),
    };
    tables(&file, "groups").flat_map(|group| tables(group, "questions")).map(case).collect()
}

fn conditions(question: &Table, key: &str) -> Vec<Condition> {
    let condition = |table: &InlineTable| {
        let text = |key| table.get(key).and_then(Value::as_str).unwrap_or_default().to_owned();
        Condition { is_of_fix: table.get("fix").and_then(Value::as_bool) == Some(true), when: text("when"), that: text("that") }
    };
    let items = question.get(key).and_then(Item::as_array).into_iter().flatten();
    items.map(|item| condition(item.as_inline_table().expect("a condition is a table"))).collect()
}

/// The numbers in a question's texts, in order. A decimal point and a decimal comma are the same.
fn numbers(texts: &InterviewQuestion) -> Vec<f64> {
    let InterviewQuestion { id: _, scenario: _, question, answer, often_said, in_fact, follow_up, follow_up_answer, experiment } =
        texts;
    let all = [question, answer, often_said, in_fact, follow_up, follow_up_answer, experiment].map(String::as_str).join(" ");
    let all = NAMES.iter().fold(all, |text, name| text.replace(name, ""));
    let number = Regex::new(r"\d+([.,]\d+)?").unwrap();
    number.find_iter(&all).map(|found| found.as_str().replace(',', ".").parse().unwrap()).collect()
}

/// Plays a scenario and its fix with their steps, and says of each condition whether it holds, by default at their ending.
fn play(id: &str, conditions: &[Condition]) -> Vec<bool> {
    let mut scenario = library::find(id).unwrap_or_else(|| panic!("there is no scenario {id}")).clone();
    let info = toolkit::info(&scenario.system).unwrap();
    let own = compile(&scenario, info).unwrap();
    let ending_us = ends_us(&own).unwrap();
    let fix_ending_us = own.lesson.fix.as_ref().map_or(0, |fix| ends_us(&fix.scenario).unwrap());
    let label = |index: usize| format!("interview condition {index}");
    for (index, Condition { is_of_fix, when, that }) in conditions.iter().cloned().enumerate() {
        let at_us = if is_of_fix { fix_ending_us } else { ending_us };
        let when = if when.is_empty() { format!("{at_us} us") } else { when };
        let expect = if is_of_fix { &mut scenario.fix.as_mut().expect("it has a fix").expect } else { &mut scenario.expect };
        expect.push(Expect { when, that, why: label(index) });
    }
    let compiled = compile(&scenario, info).unwrap_or_else(|wrong| panic!("{id}: {wrong:?}"));
    let reports = [Some(verify(&compiled).unwrap()), verify_fix(&compiled).unwrap()];
    let checks: Vec<_> = reports.into_iter().flatten().flat_map(|report| report.checks).collect();
    let holds = |index| checks.iter().any(|check| check.what == label(index) && check.failure.is_none());
    (0..conditions.len()).map(holds).collect()
}

/// Everything in which a question's texts and its run disagree.
fn disagreements(Case { texts, figures, claims }: &Case) -> Vec<String> {
    let quoted = numbers(&texts[0]);
    if let Some(other) = texts.iter().map(numbers).find(|other| *other != quoted) {
        return vec![format!("the English has the numbers {quoted:?}, and a translation {other:?}")];
    }
    if quoted.len() != figures.len() {
        return vec![format!("the texts have the numbers {quoted:?}, but there are {} figures", figures.len())];
    }
    let tried = figures.iter().zip(quoted).flat_map(|(figure, n)| [-1.0, 0.0, 1.0].map(|off| (figure.with(n + off), off == 0.0)));
    let (conditions, wanted): (Vec<_>, Vec<_>) = tried.chain(claims.iter().map(|claim| (claim.clone(), true))).unzip();
    let results = conditions.iter().zip(wanted).zip(play(&texts[0].scenario, &conditions));
    let wrong = results.filter(|((_, wanted), holds)| wanted != holds);
    wrong.map(|((condition, _), holds)| format!("{}: {}", if holds { "also true" } else { "not true" }, condition.that)).collect()
}

#[test]
fn every_figure_is_that_of_its_run() {
    let of_case = |case: &Case| disagreements(case).iter().map(|why| format!("{}: {why}", case.texts[0].id)).collect::<Vec<_>>();
    let wrong: Vec<String> = cases().iter().flat_map(of_case).collect();
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}

#[test]
fn a_wrong_or_unchecked_figure_is_found() {
    let right = cases().into_iter().find(|case| case.texts[0].scenario == "rpc/reply-lost").unwrap();
    let found = |change: &dyn Fn(&mut Case)| {
        let mut case = right.clone();
        change(&mut case);
        disagreements(&case).join("; ")
    };
    let misquote = |texts: &mut InterviewQuestion| texts.experiment = texts.experiment.replace("10", "15");
    assert_eq!(found(&|_| ()), "");
    assert_eq!(found(&|case| case.texts.iter_mut().for_each(misquote)), "not true: S1.value = 15");
    assert!(found(&|case| misquote(&mut case.texts[1])).ends_with("a translation [2.0, 15.0, 5.0]"));
    assert!(found(&|case| case.texts.iter_mut().for_each(|texts| texts.answer += " 99.9 %")).contains("[99.9, 2.0, 10.0, 5.0]"));
    assert_eq!(found(&|case| case.figures[1].that = "S1.value >= {n}".to_owned()), "also true: S1.value >= 9");
    assert!(found(&|case| case.figures[1].that = "S1.value = 10".to_owned()).starts_with("also true"));
    assert!(found(&|case| case.figures[2].is_of_fix = false).starts_with("not true: S1.value = 5"));
    assert_eq!(found(&|case| case.claims.push(case.figures[0].with(7.0))), "not true: c1.attempts = 7");
}

#[test]
fn every_question_is_complete_and_has_an_experiment_of_its_own() {
    let number_word = Regex::new(NUMBER_WORDS).unwrap();
    for lang in Lang::ALL {
        let groups = groups(lang);
        assert_eq!(groups.iter().map(|group| group.questions.len()).collect::<Vec<_>>(), [3, 4, 4, 5]);
        let (mut ids, mut scenarios) = (BTreeSet::new(), BTreeSet::new());
        for each in groups.iter().flat_map(|group| &group.questions) {
            let id = &each.id;
            assert!(ids.insert(id) && scenarios.insert(&each.scenario), "{id} repeats an id or a scenario");
            assert!(![&each.question, &each.follow_up, &each.follow_up_answer].iter().any(|text| text.is_empty()), "{id}");
            assert_eq!(each.often_said.is_empty(), each.in_fact.is_empty(), "{id}");
            assert!((50..=90).contains(&each.answer.split(' ').count()), "{id}: an answer has 50 to 90 words");
            assert!(!numbers(each).is_empty(), "{id} quotes no figure");
            assert!(!number_word.is_match(&each.experiment), "{id}: write figures as digits");
        }
    }
}
