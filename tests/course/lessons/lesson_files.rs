//! Runs saved as scenario files, and lessons in links.

use crate::support::cases::scenario_sample;
use crate::support::command::netsplit_command;
use crate::support::lab::session_of;
use crate::support::scenarios::{built_in, from_toml, plan_of};
use netsplit_scenario::schema::Scenario;
use netsplit_scenario::{file, library, verify, write};
use netsplit_share::{Link, link_text};
use netsplit_sim::plan::{Action, Intervention, MessageAct, Moment, Plan, Setting};
use netsplit_timeline::Session;

const LESSON: &str = r#"start_at = "100 ms" # A private note.
system = "raft"
title = "A \"drill\" <b>\\ \u001b é"
steps = [{ text = "Crash S3", do = { crash = "S3" }, until = "S3.status = crashed" }]
[plan]
seed = 1
cluster = { servers = 3, clients = 1 }
end = "1 s"
faults = [{ at = "400 ms", do = { cut = { isolate = "S1" } } }, { at = "600 ms", do = { heal = [] } }]
"#;

fn played(plan: Plan, until_us: u64) -> Session {
    let mut session = session_of(plan);
    session.seek_time_begin(until_us);
    session.finish();
    session
}

/// Neither the order of settings nor their spelling as a choice matters to a run.
fn sorted(mut plan: Plan) -> Plan {
    let nodes = plan.nodes.iter_mut().map(|own| &mut own.settings);
    let pairs = plan.pairs.iter_mut().map(|own| &mut own.settings);
    let second = plan.second.iter_mut().map(|own| &mut own.settings);
    nodes.chain(pairs).chain(second).chain([&mut plan.settings]).for_each(|all| all.sort_by(|a, b| a.name.cmp(&b.name)));
    plan
}

#[test]
fn every_built_in_scenario_survives_saving_with_actions() {
    for story in scenario_sample(10, library::all()) {
        let read = |text: &str| file::read("saved.toml", text).unwrap_or_else(|wrong| panic!("{wrong:?}\n{text}"));
        let (again, compiled) = read(&write::lesson(story));
        // A link leaves out a challenge's solution; see `challenges.rs`.
        let whole = Scenario { challenge: story.challenge.clone(), expect: story.expect.clone(), ..again.clone() };
        assert_eq!(if story.challenge.is_some() { &whole } else { &again }, story);

        let mut session = played(compiled.plan, 20_000);
        session.step();
        if let Some(message) = session.run().messages().first() {
            session.edit().act(Action::Message { message: message.id, act: MessageAct::Duplicate }).unwrap();
        }
        session.edit().act(Action::Redraw(7)).unwrap();
        for step in 0..story.steps.len() {
            // This early, some actions have no target yet.
            if let Some(Ok(action)) = compiled.lesson.action(step, session.run()) {
                let _ = session.edit().act(action);
            }
        }
        let until_us = session.cursor().moment.at_us + 50_000;
        session.seek_time_begin(until_us);
        session.finish();
        let (saved, compiled) = read(&write::run(&session.plan(), Some(story), until_us).unwrap());
        assert_eq!((&saved.title, &saved.steps), (&story.title, &story.steps));
        assert_eq!(sorted(compiled.plan.clone()), sorted(session.plan()), "{}", story.id);
        assert_eq!(played(compiled.plan, until_us).fingerprint(), session.fingerprint(), "{}", story.id);
    }
}

#[test]
fn rare_actions_and_large_seeds_are_kept() {
    let actions = r#"[{"message":{"message":"n0>n1.copy#3","act":{"swap":"n1>n0#0"}}}, {"choose":"n1.timer#0"}, {"choose":"n1.disk#2"},
        {"choose":"n0>n1.hand-copy#0"}, {"swizzle-clog":{"nodes":[2,0],"step_us":5,"free_order":[1,0]}}, "reset-channels",
        {"disk":{"node":0,"act":{"full":false}}}, {"clock":{"node":1,"act":{"jump":-1500}}}, {"cut":{"ring":[2,0,1]}}]"#;
    for seed in [0, 1 << 60, u64::MAX] {
        let done = |(n, action)| Intervention::new(Moment { at_us: 1_000_001, executed: n }, 2 * n, action);
        let interventions = (0..).zip(serde_json::from_str::<Vec<Action>>(actions).unwrap()).map(done).collect();
        let plan = Plan { interventions, ..Plan::new("raft", 3, seed) };
        assert_eq!(from_toml(&write::run(&plan, None, 0).unwrap()).plan, plan);
    }
}

#[test]
fn a_run_with_a_broken_rule_keeps_the_texts_and_steps() {
    let (story, compiled) = file::read("drill.toml", LESSON).unwrap();
    let plan = Plan { mutants: vec!["no_self_vote".into()], ..compiled.plan };
    let text = write::run(&plan, Some(&story), 0).unwrap();
    let (saved, compiled) = file::read("saved.toml", &text).unwrap();
    assert_eq!((saved.title, saved.steps, compiled.plan), (story.title, story.steps, plan));
    assert!(text.starts_with("# The texts and steps were written for other settings."), "{text}");
    assert!(!text.contains("do not fit"), "{text}");
}

#[test]
fn a_step_on_a_server_that_the_run_lacks_becomes_a_comment() {
    let (story, _) = file::read("drill.toml", LESSON).unwrap();
    let plan = Plan::new("raft", 2, 1);
    let text = write::run(&plan, Some(&story), 0).unwrap();
    let (saved, compiled) = file::read("saved.toml", &text).unwrap();
    assert_eq!((saved.title, saved.steps.len(), compiled.plan), (story.title, 0, plan));
    assert!(text.contains("# steps = [\n#   { text = \"Crash S3\""), "{text}");
}

#[test]
fn a_setting_that_no_switch_offers_costs_only_the_switches() {
    let story = library::find("raft/acknowledged-write").unwrap();
    let mut plan = plan_of("raft/acknowledged-write");
    plan.settings.push(Setting { name: "election_timeout_us_min".into(), value: 170_000 });
    let text = write::run(&plan, Some(story), 0).unwrap();
    let (saved, _) = file::read("saved.toml", &text).unwrap();
    assert_eq!((&saved.steps, &saved.prediction, &saved.happened), (&story.steps, &story.prediction, &story.happened));
    assert_eq!(saved.story.unwrap().captions, story.story.as_ref().unwrap().captions);
    assert!(saved.switches.is_empty() && saved.expect.is_empty());
    for comment in ["# switches = [", "# results = [", "# expect = [", "# [fix]"] {
        assert!(text.contains(comment), "{comment} in {text}");
    }
}

#[test]
fn every_lesson_keeps_its_texts_and_steps_after_a_change_of_its_load_or_size() {
    for story in library::all().iter().filter(|story| !story.steps.is_empty()) {
        let mut plan = plan_of(&story.id);
        match &mut plan.workload.generator {
            Some(generator) => generator.every_us_max *= 2,
            None => plan.cluster.clients += 1,
        }
        // Some modes have a fixed number of clients, and one more client is the fix of some lessons.
        if write::run(&plan, None, 0).is_err() || built_in(&story.id).for_plan(&plan).lesson.is_fix {
            continue;
        }
        let text = write::run(&plan, Some(story), 0).unwrap_or_else(|error| panic!("{}: {error}", story.id));
        let (saved, _) = file::read("saved.toml", &text).unwrap();
        assert_eq!((&saved.question, &saved.steps), (&story.question, &story.steps), "{}", story.id);
    }
}

#[test]
fn a_run_that_would_replay_differently_is_refused() {
    let generator = r#"generator = { from = "0 s", until = "1 s", every = "50 ms", keys = 1, mix = { get = 1, put = 1 } }"#;
    let (story, mut compiled) = file::read("drill.toml", &format!("{LESSON}{generator}")).unwrap();
    compiled.plan.workload.generator.as_mut().unwrap().mix.reverse();
    assert!(write::run(&compiled.plan, Some(&story), 0).unwrap_err().message.contains("would replay differently"));
}

#[test]
fn a_step_ends_before_a_recorded_action_of_the_same_time() {
    let text = r#"system = "raft"
        steps = [{ text = "Wait", until = "S1.status = running and time >= 20 ms" }]
        plan = { cluster = { servers = 3 }, end = "30 ms", actions = [{ at = "20 ms", do = { crash = "S1" } }] }"#;
    let report = verify(&file::read("drill.toml", text).unwrap().1).unwrap();
    assert!(report.passed(), "{:?}", report.checks);
}

#[test]
fn recorded_actions_are_checked_and_verify_replays_them() {
    let with = |actions: &str| file::read("drill.toml", &format!("{LESSON}actions = [\n{actions}]"));
    let wrong = with("{ at = \"9 ms\", do = { crash = \"S9\" } },\n{ at = \"1 ms\", n = 0 }").unwrap_err();
    assert_eq!(wrong.iter().map(|wrong| wrong.place.line).collect::<Vec<_>>(), [11, 12, 12, 12], "{wrong:?}");
    let (_, compiled) = with(r#"{ at = "700 ms", do = { crash = "S3" } }"#).unwrap();
    let report = verify(&compiled).unwrap();
    assert!(report.passed(), "{:?}", report.checks);
    assert_eq!(report.fingerprint, played(compiled.plan, 1_000_000).fingerprint());
}

#[track_caller]
fn last_line(arguments: &[&str]) -> String {
    let output = netsplit_command().args(arguments).output().unwrap();
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap().lines().last().unwrap().to_owned()
}

#[test]
fn the_command_line_turns_a_file_into_a_link_and_a_run_into_a_file() {
    let folder = tempfile::tempdir().unwrap();
    let [path, saved] = ["drill", "drill-saved"].map(|name| format!("{}/{name}.toml", folder.path().display()));
    std::fs::write(&path, LESSON).unwrap();
    let link = last_line(&["link", &path, "--base", "https://course.example/lab/#raft"]);
    assert!(link.starts_with("https://course.example/lab/#v1."), "{link}");
    let lesson = Link::unpack_with_lesson(&link_text::packed_of(&link).unwrap()).unwrap().1.unwrap();
    assert!(!lesson.contains("private"));
    assert_eq!(file::read("other.toml", &lesson).unwrap(), file::read(&path, LESSON).unwrap());

    let plain = last_line(&["run", &path]);
    assert_eq!(last_line(&["run", "--link", &link, "--save", &saved]), plain);
    assert_eq!(std::fs::read_to_string(&saved).unwrap().rsplit_once("# `netsplit run`").unwrap().0, lesson);
    let acted = last_line(&["run", &path, "--steps", "--save", &saved]);
    assert_ne!(acted, plain);
    assert_eq!(last_line(&["run", &saved]), acted);
}
