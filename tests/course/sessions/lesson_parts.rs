//! Waits, lists of actions, fixes and switches behave alike in `verify` and in the page's playback.

use crate::support::lab::{seek, session_of};
use crate::support::scenarios::from_toml;
use netsplit_json::json;
use netsplit_lab::inspect::settings::RunSettings;
use netsplit_lab::playback::Playback;
use netsplit_scenario::verify::{ends_us, with_steps};
use netsplit_scenario::{Compiled, file, verify, verify_fix, write};
use netsplit_shared_views::rows::{LessonParts, ScenarioText};
use netsplit_sim::plan::Plan;
use netsplit_words::Lang;

const LESSON: &str = r#"
system = "raft"
start_at = "1 s"
goal = "event world.restarted"
happened = "[Two](2) crashed.\n\nOne is back."
takeaway = "Three are enough."
steps = [
    { text = "Crash two", do = [{ crash = "follower" }, { crash = "follower" }], until = "event world.crashed" },
    { text = "Wait", until = "after 250 ms" },
    { text = "Restart one", do = { restart = "crashed one" }, until = "100 ms after event world.restarted" },
]
switches = [
    { label = "Votes", options = [{ label = "half", mutants = ["even_majority"] }, { label = "more" }] },
    { label = "Heartbeat", options = [{ label = "usual" }, { label = "fast", settings = { heartbeat_us = 20000 } }] },
]

[plan]
cluster = { servers = 5 }
end = "3 s"
nodes = [{ node = "S2", name = "crashed one" }]
faults = [{ at = "10 ms", do = { choose = "timer election of S1" } }]

[fix]
label = "Run again with fast heartbeats"
happened = "Nothing changed."
plan = { settings = { heartbeat_us = 20000 }, mutants = [] }
expect = [{ that = "4 servers with status = running" }]
"#;

fn opened(scenario: &Compiled, plan: Plan) -> Playback {
    let scenario = scenario.clone().for_plan(&plan);
    let mut lab = Playback::of_lesson(session_of(plan), Lang::En, scenario);
    seek(&mut lab, 1_000_000);
    lab
}

#[test]
fn a_list_crashes_two_followers_and_waits_count_from_their_step() {
    let scenario = from_toml(LESSON);
    let report = verify(&scenario).unwrap();
    assert!(report.passed(), "{report:#?}");
    let times: Vec<_> = report.checks.iter().take(3).map(|check| check.at_us).collect();
    assert_eq!(times, [Some(1_000_000), Some(1_250_000), Some(1_350_000)]);
    assert_eq!((with_steps(&scenario).unwrap().interventions.len(), ends_us(&scenario).unwrap()), (3, 1_350_000));

    let mut lab = opened(&scenario, scenario.plan.clone());
    seek(&mut lab, 1_400_000);
    let crashes = lab.run().steps().due_actions();
    assert!(crashes.len() == 2 && crashes[0] != crashes[1], "{crashes:?}");
    lab.act(crashes[0].clone()).unwrap();
    assert_eq!(
        (lab.run().steps().done()[0], lab.run().steps().due_actions()),
        (false, vec![crashes[1].clone()]),
        "the step waits for the rest"
    );
    lab.act(crashes[1].clone()).unwrap();
    seek(&mut lab, 1_649_999);
    assert_eq!(lab.run().steps().done(), [true, false, false]);
    seek(&mut lab, 2_000_000);
    lab.act_all(lab.run().steps().due_actions()).unwrap();
    assert!(!lab.run().steps().goal_reached() && lab.run().steps().due_actions().is_empty());
    seek(&mut lab, 3_000_000);
    let ends: Vec<u64> = lab.run().steps().ends().iter().flatten().map(|end| end.at_us).collect();
    assert_eq!(ends, [1_400_000, 1_650_000, 2_100_000, 2_000_000]);
}

fn with_prediction(keys: &str) -> String {
    format!("{LESSON}[prediction]\nquestion = 'How many votes win?'\nanswers = ['a', 'b', 'c', 'd', 'e']\nright = 2\n{keys}")
}

#[test]
fn a_file_says_when_and_in_which_order_its_prediction_is_asked() {
    let parts = |scenario: &Compiled| json!(LessonParts::new(Lang::En, &scenario.lesson, &scenario.plan));
    let usual = parts(&from_toml(&with_prediction("")));
    assert_eq!((&usual["asks_after"], &usual["answer_order"]), (&json!(0), &json!([0, 1, 2, 3, 4])));

    let text = with_prediction("step = 3\nshuffle = true\n[story]\nleaves_out = 'Disks.'");
    let (written, scenario) = file::read("test.toml", &text).unwrap();
    let own = parts(&scenario);
    assert_eq!((&own["asks_after"], &own["leaves_out"]), (&json!(2), &json!("Disks.")));
    assert_ne!(own["answer_order"], usual["answer_order"]);
    assert_eq!(scenario.lesson.prediction, from_toml(&with_prediction("")).lesson.prediction);
    assert_eq!(parts(&from_toml(&write::lesson(&written))), own, "a link keeps all three");

    for step in [0, 4] {
        let errors = file::read("test.toml", &with_prediction(&format!("step = {step}"))).unwrap_err();
        assert_eq!(errors[0].place.path, "prediction.step");
    }
}

#[test]
fn the_fix_is_verified_and_can_fail() {
    let passes = |text: &str| verify_fix(&from_toml(text)).unwrap().expect("a fix").passed();
    assert!(passes(LESSON));
    assert!(!passes(&LESSON.replace("4 servers with status", "5 servers with status")));
}

#[test]
fn a_switch_that_gives_the_plan_of_the_fix_gives_its_explanation() {
    let scenario = from_toml(LESSON);
    let switched = |switch: usize, option, plan| scenario.lesson.switches[switch].switched(option, plan).unwrap();
    let parts = |plan: &Plan| json!(LessonParts::new(Lang::En, &scenario.clone().for_plan(plan).lesson, plan));
    let own = parts(&scenario.plan);
    assert_eq!(own["paragraphs"][0], json!([{ "text": "Two", "hue": 2 }, { "text": " crashed.", "hue": null }]));
    assert_eq!(ScenarioText::new(Lang::En, &scenario.lesson).happened, "Two crashed.\n\nOne is back.");

    let fast = switched(1, 1, scenario.plan.clone());
    let fixed = parts(&fast);
    assert_eq!((&fixed["is_fix"], &fixed["paragraphs"][0][0]["text"]), (&json!(true), &json!("Nothing changed.")));
    assert_eq!((&fixed["takeaway"], &fixed["switches"][1]["chosen"]), (&own["takeaway"], &json!(1)));
    assert!(RunSettings::of(opened(&scenario, fast.clone()).run()).changes().is_empty());

    let broken = switched(0, 0, fast.clone());
    assert_eq!((&parts(&broken)["is_fix"], RunSettings::of(opened(&scenario, broken).run()).changes().len()), (&json!(false), 2));
    assert_eq!(switched(1, 0, fast), scenario.plan);
}

#[test]
fn a_fix_with_faults_of_its_own_keeps_its_steps_under_a_switch_and_its_text_in_a_saved_file() {
    let text = LESSON.replace("settings = { heartbeat_us = 20000 }, mutants = []", "faults = []");
    let (written, scenario) = file::read("lesson.toml", &text).unwrap();
    let plan = scenario.lesson.fix.as_ref().expect("a fix").scenario.plan.clone();
    let saved = write::run(&plan, Some(&written), 0).unwrap();
    assert!(saved.contains("Nothing changed.") && !saved.contains("One is back."), "{saved}");
    let switched = |plan: &Plan| scenario.lesson.switches[1].switched(1, plan.clone()).unwrap();
    assert!(scenario.clone().for_plan(&switched(&plan)).lesson.is_fix);
    assert!(!scenario.clone().for_plan(&switched(&scenario.plan)).lesson.is_fix);
}

#[test]
fn a_switch_of_sizes_renumbers_the_clients_and_keeps_the_steps_of_the_fix() {
    let scenario = netsplit_scenario::library::find("hotstuff/beside-pbft").expect("the library holds it");
    let scenario = netsplit_scenario::compile(scenario, netsplit_toolkit::info("hotstuff").unwrap()).unwrap();
    let switched = |option, plan| scenario.lesson.switches[0].switched(option, plan).unwrap();
    let acted = with_steps(&scenario).unwrap();
    for (option, servers) in [4, 7, 31].into_iter().enumerate() {
        let plan = switched(option, acted.clone());
        assert_eq!(json!(LessonParts::new(Lang::En, &scenario.lesson, &plan))["switches"][0]["chosen"], option);
        assert_eq!((plan.cluster.servers, plan.interventions.len()), (servers, acted.interventions.len()));
        assert!(opened(&scenario, plan.clone()).run().steps().goal_reached() && !scenario.clone().for_plan(&plan).lesson.is_fix);
        assert_eq!(switched(1, plan), acted);
        let fixed = switched(option, scenario.lesson.fix.as_ref().expect("a fix").scenario.plan.clone());
        assert!(scenario.clone().for_plan(&fixed).lesson.is_fix);
    }
}

#[test]
fn a_wait_beyond_the_end_is_named() {
    let report = verify(&from_toml(&LESSON.replace("after 250 ms", "after 250 s"))).unwrap();
    assert_eq!(report.checks[1].failure.as_deref(), Some("its wait lasts beyond `plan.end`"));
}

#[test]
fn a_link_carries_every_part_of_the_lesson() {
    let (written, _) = file::read("lesson.toml", LESSON).unwrap();
    let text = write::lesson(&written);
    assert_eq!(file::read("lesson.toml", &text).unwrap_or_else(|wrong| panic!("{text}{wrong:#?}")).0, written);
}

#[test]
fn mistakes_name_their_position() {
    for (right, wrong, path, message) in [
        ("after 250 ms", "after 250", "steps[1].until", "not a duration"),
        ("after 250 ms", "time >= 1 s after 250 ms", "steps[1].until", "must come before"),
        ("100 ms after event world.restarted", "100 ms after event world.restartet", "steps[2].until", "unknown event"),
        (r#"{ crash = "follower" }]"#, r#"{ crash = "S9" }]"#, "steps[0].do[1].crash", "S9"),
        (r#"[{ crash = "follower" }, { crash = "follower" }]"#, "[]", "steps[0].do", "empty"),
        ("20000 }, mutants", "50000 }, mutants", "fix.plan", "same plan"),
        ("mutants = [] }", r#"mutants = ["fig9"] }"#, "fix.plan.mutants[0]", "fig9"),
        (
            r#"{ label = "usual" }"#,
            r#"{ label = "slow", settings = { heartbeat_us = 60000 } }"#,
            "switches[1].options",
            "0 options",
        ),
        (r#"label = "half","#, r#"label = "half", servers = 0,"#, "switches[0].options[0].servers", "0 servers"),
        (r#"["even_majority"]"#, r#"["even"]"#, "switches[0].options[0].mutants[0]", "no broken rule"),
    ] {
        let found = file::read("lesson.toml", &LESSON.replace(right, wrong)).expect_err(wrong);
        assert!(found.len() == 1 && found[0].place.path == path && found[0].message.contains(message), "{wrong}: {found:#?}");
    }
}
