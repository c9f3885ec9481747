//! A played run becomes a lesson, and a reader who follows its steps gets that run.

use super::service::{random_action, wait};
use crate::support::cases::{case_count, scenario_sample};
use crate::support::lab::{lab_at, lab_of, seek, session_of};
use crate::support::scenarios::{built_in, from_toml, plan_of, plan_with_steps};
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::{NodeId, RunSide};
use netsplit_lab::inspect::availability::Availability;
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::{LessonForm, MadeLesson};
use netsplit_lab::verification::{VerifyOptions, verify_file};
use netsplit_scenario::schema::Prediction;
use netsplit_scenario::verify::ends_us;
use netsplit_scenario::{file, library};
use netsplit_sim::plan::{Action, Cut, MessageAct, Plan};
use netsplit_timeline::{NextMove, StepMark};
use netsplit_words::Lang;

/// One press of a switch, a slider or a button, or an action on a message.
fn random_press(lab: &Playback, draws: &mut Sequence) -> Option<Vec<Action>> {
    let board = lab.run().board().fault_board(None)?;
    Some(match draws.range(0, 4) {
        0 => {
            let row = draws.pick(&board.rows)?;
            draws.pick(&row.switches)?.press.actions.clone()
        }
        1 => {
            let slider = draws.pick(&board.sliders)?;
            draws.pick(&slider.stops)?.press.actions.clone()
        }
        2 => lab.run().board().quick_press(draws.pick(&lab.run().board().quick_actions())?.id, None)?.actions,
        3 => {
            let message = draws.pick(&lab.run().session().run().brief_messages())?.id;
            let act = *draws.pick(&[MessageAct::Drop, MessageAct::Deliver, MessageAct::Duplicate, MessageAct::Delay(50_000)])?;
            vec![Action::Message { message, act }]
        }
        _ => vec![random_action(lab, draws)],
    })
}

fn open(file: &str) -> Playback {
    let scenario = from_toml(file);
    let start_us = scenario.lesson.start_us;
    let mut lab = Playback::of_lesson(session_of(scenario.plan.clone()), Lang::En, scenario);
    seek(&mut lab, start_us);
    lab
}

/// Presses the main button until the lesson ends.
fn follow(file: &str) -> Playback {
    let mut lab = open(file);
    lab.run_mut().pause_when_due(true);
    for _ in 0..20_000 {
        match lab.story().expect("it is a lesson").next {
            NextMove::End => return lab,
            NextMove::Act => drop(lab.act_all(lab.run().steps().due_actions()).expect(file)),
            NextMove::Play => {
                lab.set_playing(true);
                lab.tick(100.0, &mut |_| false);
            }
            other => panic!("{other:?} in\n{file}"),
        }
    }
    panic!("no ending in\n{file}");
}

fn assert_becomes_lesson(mut author: Playback, case: &str) {
    let made = MadeLesson::of(&author, &LessonForm::default());
    let made = made.unwrap_or_else(|problem| panic!("{case}: {problem:?}\n{:?}", author.run().session().plan().interventions));
    let file = made.file.clone();
    let result = verify_file("", &file, VerifyOptions::default()).expect(case);
    assert!(result.passed && result.skipped.is_none(), "{case}: {result:?}\n{file}");

    let mut reader = follow(&file);
    let story = reader.story().expect(case);
    let ending = story.ending.expect(case);
    assert!(ending.as_written && story.marks.iter().all(|mark| *mark == StepMark::Done), "{case}: {:?}\n{file}", story.marks);
    assert_eq!(ending.at_us, author.cursor().at_us, "{case}\n{file}");
    seek(&mut author, ending.at_us);
    seek(&mut reader, ending.at_us);
    assert_eq!(reader.run().session().fingerprint(), author.run().session().fingerprint(), "{case}\n{file}");
    assert_eq!(
        Availability::of(reader.run()).service(RunSide::First),
        Availability::of(author.run()).service(RunSide::First),
        "{case}"
    );

    let start_us = made.stops[0].at_us;
    let kept = Availability::of(reader.run()).outages(RunSide::First, start_us, ending.at_us);
    for outage in Availability::of(author.run()).outages(RunSide::First, start_us, ending.at_us) {
        let span = outage.from_us..=outage.to_us.unwrap_or(u64::MAX);
        assert!(made.stops.iter().any(|stop| span.contains(&stop.at_us)), "{case}: {outage:?}\n{file}");
        assert!(kept.iter().any(|it| it.from_us == outage.from_us), "{case}: {outage:?} in {kept:?}");
    }
    let reopened = MadeLesson::revised(reader.run(), &file::read("", &file).unwrap().0, None).expect(case);
    assert_eq!((reopened.file, reopened.stops, reopened.differs), (file, made.stops, false), "{case}");
}

#[test]
fn random_play_in_each_system_becomes_a_lesson_with_the_same_run() {
    for (n, playground) in (0..).zip(library::playgrounds()) {
        let scenario = built_in(&playground.id);
        for seed in 0..case_count(2, 8) {
            let mut draws = Sequence::new(seed, Purpose::Backoff, n);
            let mut lab = lab_at(Plan { seed, ..scenario.plan.clone() }, scenario.lesson.start_us + 1);
            for _ in 0..8 {
                // A refused press leaves no trace.
                let _ = lab.act_all(random_press(&lab, &mut draws).unwrap_or_default());
                match draws.range(0, 4) {
                    0 => {}
                    1 => drop(lab.step()),
                    _ => wait(&mut lab, draws.range(1, 5_000 * scenario.lesson.pace_us_per_ms)),
                }
            }
            assert!(!lab.run().session().plan().interventions.is_empty());
            assert_becomes_lesson(lab, &format!("{} with seed {seed}", playground.id));
        }
    }
}

/// These have pairs, traitors, broken rules and planned faults.
#[test]
fn the_run_of_a_built_in_lesson_becomes_a_lesson() {
    let lessons = library::all().iter().filter(|it| it.lesson.is_some() && !it.steps.is_empty() && it.system != "own");
    for lesson in scenario_sample(2, lessons.step_by(3)) {
        let end_us = ends_us(&built_in(&lesson.id)).expect(&lesson.id);
        assert_becomes_lesson(lab_at(plan_with_steps(&lesson.id), end_us), &lesson.id);
    }
}

fn store_after_two_crashes() -> Playback {
    let mut lab = lab_at(plan_of("store/play"), 1_000_000);
    for node in [1, 2] {
        lab.act(Action::Crash(NodeId(node))).expect("it runs");
        wait(&mut lab, 1_500_000);
    }
    lab
}

#[test]
fn the_file_names_nodes_as_the_page_does_and_expects_the_ending() {
    let file = MadeLesson::of(&store_after_two_crashes(), &LessonForm::default()).unwrap().file;
    assert!(file.contains(r#"{ text = "Crash R2", do = { crash = "R2" }, until"#), "{file}");
    assert!(file.contains("CP: The request of client 2") && !file.contains("AP: AP:"), "{file}");
    let milder = file.replace(r#"crash = "R3""#, r#"restart = "R2""#);
    let failures = verify_file("", &milder, VerifyOptions::default()).unwrap().failures;
    assert!(failures.iter().any(|failure| failure.message.contains("not true: service = ")), "{failures:?}\n{file}");
}

#[test]
fn a_partition_that_is_built_up_at_one_moment_is_named_by_its_result() {
    let mut lab = lab_at(plan_of("raft/play"), 1_000_000);
    for node in 0..2 {
        let row = lab.run().board().fault_board(None).unwrap().rows.into_iter().find(|row| row.name == "Cut off").unwrap();
        lab.act_all(row.switches[node].press.actions.clone()).unwrap();
    }
    let steps = MadeLesson::of(&lab, &LessonForm::default()).unwrap().steps;
    assert!(steps.len() == 1 && steps[0].text == "Cut off S1 and S2", "{steps:?}");
}

#[test]
fn each_step_and_the_ending_keep_their_views() {
    let mut form = LessonForm::default();
    form.views = vec!["history".to_owned(), "cluster".to_owned()];
    form.view = "space-time".to_owned();
    let file = MadeLesson::of(&store_after_two_crashes(), &form).unwrap().file;
    assert_eq!(from_toml(&file).lesson.view, "history");
    assert!(file.contains(r#"view = "cluster""#), "{file}");
    assert_eq!(follow(&file).story().unwrap().view, "space-time");
}

#[test]
fn typed_text_stays_text() {
    let text = "\"\"\" ''' \\n {S1.term} <b>&amp; \u{7f}\u{0}\r\n[plan]\nseed = 2 # 😀".to_owned();
    let mut form = LessonForm::default();
    form.title = text.clone();
    form.question = text.clone();
    form.takeaway = text.clone();
    form.captions = vec![text.clone()];
    form.steps = vec![" ".to_owned(), text.clone()];
    form.prediction = Some(Prediction { question: text.clone(), answers: vec![text.clone(); 2], right: 2 });
    let file = MadeLesson::of(&store_after_two_crashes(), &form).unwrap().file;
    let lesson = from_toml(&file).lesson;
    let prediction = lesson.prediction.unwrap();
    let caption = open(&file).story().unwrap().caption.unwrap();
    let label = &lesson.steps.iter().rfind(|step| step.action.is_some()).unwrap().text;
    let takeaway = follow(&file).story().unwrap().ending.unwrap().takeaway;
    for read in [&lesson.title, &lesson.question, &takeaway, label, &caption, &prediction.question, &prediction.answers[1]] {
        assert_eq!(*read, text);
    }
    assert_eq!(lesson.steps[0].text, "Crash R2");
}

#[test]
fn actions_that_become_no_steps_are_named() {
    let form = LessonForm::default();
    let mut lab = store_after_two_crashes();
    seek(&mut lab, 2_000_000);
    assert_eq!(MadeLesson::of(&lab, &form).unwrap().left_out, ["Crash R3 at 2.500 s"]);
    lab.act(Action::Redraw(7)).unwrap();
    assert!(MadeLesson::of(&lab, &form).unwrap_err().message.contains("New random numbers, set 7 at 2.000 s"));

    let mut lab = lab_of(plan_of("raft/play"));
    assert_eq!(MadeLesson::of(&lab, &form).unwrap_err().code, "lesson-empty");
    lab.act(Action::Cut(Cut::Isolate(NodeId(0)))).unwrap();
    wait(&mut lab, 1_000);
    assert!(MadeLesson::of(&lab, &form).unwrap_err().message.contains("Isolate S1"));
}

#[test]
fn a_run_without_actions_or_harm_from_its_broken_rule_becomes_a_lesson() {
    let plan = Plan { mutants: vec!["no_session_dedup".to_owned()], ..plan_of("raft/play") };
    assert_becomes_lesson(lab_at(plan, 1_500_000), "a broken rule");
}

/// A playground just after its first quick action.
fn after_first_button(id: &str) -> Playback {
    let scenario = built_in(id);
    let start_us = scenario.lesson.start_us;
    let mut lab = Playback::of_lesson(session_of(scenario.plan.clone()), Lang::En, scenario);
    seek(&mut lab, start_us + 1);
    lab.act_all(lab.run().board().quick_press(lab.run().board().quick_actions()[0].id, None).unwrap().actions).unwrap();
    lab
}

#[test]
fn the_lesson_stops_where_playback_dwelt_and_names_the_outage() {
    let mut lab = after_first_button("raft/play");
    let start_us = lab.cursor().at_us;
    lab.set_pacing(true);
    lab.set_playing(true);
    let mut dwelt = Vec::new();
    while lab.cursor().at_us < start_us + 1_500_000 {
        lab.tick(100.0, &mut |_| false);
        dwelt.extend(lab.pacing().callout.map(|callout| (lab.cursor().event, callout)));
    }
    dwelt.dedup();
    let made = MadeLesson::of(&lab, &LessonForm::default()).unwrap();
    assert!(dwelt.len() > 1 && made.steps.len() == 1, "{dwelt:?}");
    for (event, callout) in &dwelt {
        assert!(made.stops.iter().any(|stop| stop.event == *event && stop.caption.ends_with(callout)), "{callout} {made:?}");
    }
    let outage =
        format!("No writes for {}", Availability::of(lab.run()).outages(RunSide::First, start_us, u64::MAX)[0].labels[1]);
    assert!(made.expected.starts_with(&outage), "{made:?}");
    assert!(follow(&made.file).story().unwrap().ending.unwrap().measured.starts_with(&outage));
}

#[test]
fn a_caption_without_a_key_moment_has_the_whole_card() {
    let mut lab = lab_at(plan_of("lock/play"), 3_000_000);
    lab.act(Action::Crash(NodeId(4))).unwrap();
    seek(&mut lab, 9_000_000);
    let made = MadeLesson::of(&lab, &LessonForm::default()).unwrap();
    let card = Availability::of(lab.run()).service(RunSide::First).unwrap();
    assert!(card.reason.starts_with("It "), "{}", card.reason);
    assert_eq!(made.stops.last().unwrap().caption, card.text());
}

#[test]
fn a_reader_with_another_run_is_not_told_the_authors_outage() {
    let made = MadeLesson::of(&store_after_two_crashes(), &LessonForm::default()).unwrap();
    let mut reader = follow(&made.file);
    seek(&mut reader, 3_999_000);
    reader.act(Action::Crash(NodeId(0))).unwrap();
    wait(&mut reader, 2_000);
    assert!(!reader.story().unwrap().ending.unwrap().as_written);
    assert!(MadeLesson::revised(reader.run(), &file::read("", &made.file).unwrap().0, None).unwrap().differs);
}

#[test]
fn a_lesson_on_clocks_has_no_clients_and_tells_both_sides() {
    let mut lab = lab_at(plan_of("clock/play"), 1_000_001);
    lab.act(Action::Cut(Cut::Isolate(NodeId(0)))).unwrap();
    wait(&mut lab, 3_000_000);
    let made = MadeLesson::of(&lab, &LessonForm::default()).unwrap();
    let told = format!("{} {} {:?}", made.question, made.expected, made.stops).to_lowercase();
    assert!(!told.contains("client") && !told.contains("service"), "{told}");
    assert!(
        made.stops.last().unwrap().caption.ends_with(&Availability::of(lab.run()).service(RunSide::First).unwrap().reason),
        "{told}"
    );
}

#[test]
fn each_typed_line_of_an_explanation_is_a_paragraph() {
    let mut form = LessonForm::default();
    form.explanation = "1. R1 crashes.\r\n2. R2 crashes.\n\n\nOne is left.".to_owned();
    let made = MadeLesson::of(&store_after_two_crashes(), &form).unwrap();
    assert_eq!(made.explanation, "1. R1 crashes.\n\n2. R2 crashes.\n\nOne is left.");

    let mut written = file::read("", &made.file).unwrap().0;
    written.happened = "An editor has\nwrapped this line.".to_owned();
    form.explanation.clone_from(&written.happened);
    assert_eq!(MadeLesson::revised(open(&made.file).run(), &written, Some(&form)).unwrap().explanation, written.happened);
}

#[test]
fn a_revision_changes_only_what_was_typed() {
    let mut form = LessonForm::default();
    form.title = "Two crahses".to_owned();
    form.captions = vec!["The quorum is {R1, R2}.".to_owned()];
    form.explanation = "One is left.\n\nThat is too few.".to_owned();
    let made = MadeLesson::of(&store_after_two_crashes(), &form).unwrap();
    let mut written = file::read("", &made.file).unwrap().0;
    written.about = "Added in an editor.".to_owned();
    written.story.as_mut().unwrap().captions[1] = "It is {time}.".to_owned();

    let lab = open(&made.file);
    let reopened = MadeLesson::revised(lab.run(), &written, None).unwrap();
    assert_eq!((&reopened.explanation, &reopened.stops[0].caption), (&form.explanation, &form.captions[0]));
    assert!(reopened.file.contains(&written.about) && !reopened.differs);
    form.title = "Two crashes".to_owned();
    form.captions = reopened.stops.into_iter().map(|stop| stop.caption).collect();
    assert_eq!(MadeLesson::revised(lab.run(), &written, Some(&form)).unwrap().file, reopened.file.replace("crahses", "crashes"));

    form.captions[1] = "By {time}, only {R3} is left.".to_owned();
    assert!(MadeLesson::revised(lab.run(), &written, Some(&form)).unwrap().file.contains("By {time}, only {{R3} is left."));
    written.happened = "Rewritten in an editor.".to_owned();
    assert_eq!(MadeLesson::revised(lab.run(), &written, None).unwrap().explanation, written.happened);
}
