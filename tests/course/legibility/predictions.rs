//! A prediction is asked over a picture of its situation, and nothing gives its answer away.

use super::moments::{follow, opened};
use super::{WINDOWS, pictures};
use crate::support::lab::seek;
use crate::support::scenarios::built_in;
use netsplit_drawing::scene::Form;
use netsplit_json::Value;
use netsplit_lab::playback::Playback;
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::{Compiled, Lesson, library};
use netsplit_shared_views::rows::{LessonParts, ScenarioText};
use netsplit_words::Lang;
use std::collections::BTreeSet;

/// The number of texts and labeled shapes that a run must have added to its picture.
const NEWS_MIN: usize = 2;

fn asking() -> impl Iterator<Item = &'static Scenario> {
    library::all().iter().filter(|scenario| scenario.prediction.is_some())
}

fn parts(scenario: &Compiled) -> Value {
    netsplit_json::to_value(&LessonParts::new(Lang::En, &scenario.lesson, &scenario.plan))
}

/// The texts and interactive shapes of the picture, without the times on its axis.
fn contents(lab: &Playback, lesson: &Lesson) -> BTreeSet<String> {
    let mut contents = BTreeSet::new();
    for shape in pictures(lab, lesson, &WINDOWS[0], Lang::En).into_iter().flat_map(|scene| scene.shapes) {
        contents.extend(shape.id);
        if let Form::Text(text) = shape.form {
            contents.insert(text.content);
        }
    }
    contents.retain(|text| !is_time(text));
    contents
}

fn is_time(text: &str) -> bool {
    text.split_once([' ', '\u{a0}']).is_some_and(|(_, unit)| ["ms", "s", "min"].contains(&unit))
}

/// The reason why a question is out of place after this many steps.
fn fault_after(scenario: &Compiled, steps: usize) -> Option<&'static str> {
    let mut lab = opened(scenario, scenario.plan.clone());
    seek(&mut lab, 0);
    let blank = contents(&lab, &scenario.lesson);
    seek(&mut lab, scenario.lesson.start_us);
    follow(&mut lab, steps);
    let shown = contents(&lab, &scenario.lesson);
    let story = lab.story().unwrap();
    if story.ending.is_some() || story.marks.len() > steps {
        return Some("its step is already over");
    }
    if shown.iter().any(|text| text.starts_with("Broken rule") || text.ends_with("rules broken")) {
        return Some("the picture calls a rule broken, because a check has failed");
    }
    (shown.difference(&blank).count() < NEWS_MIN).then_some("the picture is empty")
}

#[test]
fn no_lesson_asks_over_an_empty_picture_or_after_the_outcome() {
    let mut faults = Vec::new();
    for lesson in asking().filter(|it| it.lesson.is_some() && it.search.is_none()) {
        let scenario = built_in(&lesson.id);
        let steps = parts(&scenario)["asks_after"].as_u64().unwrap() as usize;
        if let Some(fault) = fault_after(&scenario, steps) {
            faults.push(format!("{}, step {}: {fault}", lesson.id, steps + 1));
        }
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn a_question_before_any_vote_or_at_the_ending_is_out_of_place() {
    let scenario = built_in("commit/coordinator-crashes");
    assert_eq!(fault_after(&scenario, 0), Some("the picture is empty"));
    assert_eq!(fault_after(&scenario, scenario.lesson.steps.len()), Some("its step is already over"));
}

#[test]
fn the_right_answer_is_shown_first_about_as_often_as_by_chance() {
    let mut first = 0.0;
    let mut by_chance = 0.0;
    for scenario in asking().map(|it| built_in(&it.id)) {
        let prediction = scenario.lesson.prediction.as_ref().unwrap();
        let mut order: Vec<u32> = netsplit_json::decode(&parts(&scenario)["answer_order"]).unwrap();
        first += f64::from(order[0] == prediction.right);
        by_chance += 1.0 / order.len() as f64;
        order.sort_unstable();
        assert_eq!(order, Vec::from_iter(0..prediction.answers.len() as u32), "{}", scenario.lesson.id);
    }
    assert!((0.75..1.25).contains(&(first / by_chance)), "{first} against {by_chance}");
}

#[test]
fn no_setup_calls_a_rule_broken_before_the_prediction() {
    let phrases = ["rule is broken", "rules are broken", "hier fehlerhaft", "Regel ist fehlerhaft", "Regeln sind fehlerhaft"];
    let mut found = BTreeSet::new();
    for scenario in asking().map(|it| built_in(&it.id)) {
        for lang in Lang::ALL {
            let ScenarioText { id, question, sentences, .. } = ScenarioText::new(lang, &scenario.lesson);
            if phrases.iter().any(|phrase| question.contains(phrase) || sentences.contains(phrase)) {
                found.insert(id);
            }
        }
    }
    assert!(found.is_empty(), "{found:?}");
}
