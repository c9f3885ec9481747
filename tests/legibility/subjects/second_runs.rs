//! A lesson's second run: where it starts, and the first run's result in its picture.

use crate::legibility::decisive::shows;
use crate::legibility::moments::{ended, opened};
use crate::legibility::{WINDOWS, pictures};
use crate::support::lab::seek;
use crate::support::scenarios::built_in;
use netsplit::drawing::scene::Scene;
use netsplit::lab::playback::Playback;
use netsplit::scenario::Compiled;
use netsplit::words::Lang;

fn runs(id: &str) -> [Compiled; 2] {
    let first = built_in(id);
    let second = first.clone().for_plan(&first.lesson.fix.as_ref().expect("a fix").scenario.plan);
    [first, second]
}

fn picture(lab: &Playback, scenario: &Compiled, lang: Lang) -> Scene {
    pictures(lab, &scenario.lesson, &WINDOWS[0], lang).remove(0)
}

#[test]
fn a_second_run_starts_shortly_before_the_action_from_which_it_differs() {
    let start_us = |id| runs(id).map(|run| ended(&run).fix_start_us());
    assert_eq!(start_us("raft/minority-partition"), [None, Some(1_375_000)], "the heal is at 1450 ms");
    assert_eq!(start_us("lock/pause-unfenced")[1], Some(9_302_000), "client 1 resumes at 12,302 ms");
    assert_eq!(start_us("router/region-down")[1], Some(60_000_000), "its health checks differ from the beginning");
    let [_, lying] = runs("pbft/you-are-the-traitor");
    assert_eq!(opened(&lying, lying.plan.clone()).fix_start_us(), Some(lying.lesson.start_us), "the reader tells the lie");
}

#[test]
fn a_second_run_shows_the_result_of_the_first_but_gives_no_prediction_away() {
    let [first, second] = runs("router/region-down");
    let scene = picture(&ended(&second), &second, Lang::En);
    assert!(shows(&scene, "First run 155 s", false) && shows(&scene, "50 s", true));
    assert!(shows(&picture(&ended(&second), &second, Lang::De), "Erster Lauf 155 s", false));
    assert!(picture(&ended(&first), &first, Lang::En).find("first-run").is_none());
    let mut switched = opened(&second, second.plan.clone());
    seek(&mut switched, second.lesson.start_us);
    assert!(picture(&switched, &second, Lang::En).find("first-run").is_none());
}

#[test]
fn a_picture_without_room_for_the_first_result_hands_it_to_the_caption() {
    let [_, second] = runs("bus/delivered-twice");
    let [laptop, phone] = [0, 3].map(|n| pictures(&ended(&second), &second.lesson, &WINDOWS[n], Lang::En).remove(0));
    assert!(laptop.find("first-run").is_some() && laptop.find("first-run-aside").is_none());
    assert_eq!(phone.find("first-run-aside").and_then(|it| it.label.as_deref()), Some("First run: Charged twice."));
}

#[test]
fn the_time_bar_leaves_out_violations_that_the_fix_is_not_about() {
    let marks = |lab: &Playback| lab.time_bar().marks.iter().filter(|mark| mark.shape == "violation").count();
    let incident = ended(&runs("rpc/dynamodb-2015")[0]);
    assert_eq!((marks(&incident), incident.session().run().fallen()), (0, 2));
    assert!(marks(&ended(&runs("rpc/reply-lost")[0])) > 0);
}

#[test]
fn a_first_run_without_a_written_verdict_is_recalled_by_its_violation() {
    let [_, second] = runs("raft/lease-slow-clock");
    let scene = picture(&ended(&second), &second, Lang::En);
    assert!(scene.find("first-run").and_then(|it| it.label.as_deref()).is_some_and(|text| text.contains("Linearizability")));
}

#[test]
fn a_second_run_that_breaks_a_rule_recalls_the_first_verdict() {
    let [_, second] = runs("lock/first-lock");
    assert!(shows(&picture(&ended(&second), &second, Lang::En), "Lock held for 6.5 s", false));
}
