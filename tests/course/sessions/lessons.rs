//! Lessons as the page plays them: the same steps as in `verify`, and an end also with other settings.

use crate::support::cases::scenario_sample;
use crate::support::lab::{seek, session_of};
use crate::support::scenarios::built_in;
use netsplit_base::{NodeId, RunSide};
use netsplit_lab::inspect::settings::RunSettings;
use netsplit_lab::lesson::measurements::Measurements;
use netsplit_lab::playback::{PauseOn, Playback};
use netsplit_registry::SYSTEMS;
use netsplit_scenario::verify::with_steps;
use netsplit_scenario::{Compiled, file, library, verify};
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::{Action, NodePlan, Operation, Plan, Setting};
use netsplit_toolkit::corrections::as_of;
use netsplit_words::Lang;

/// A lesson on three Raft servers and a client.
fn raft_lesson(head: &str) -> Compiled {
    let text = format!("system = \"raft\"\n{head}\n[plan]\ncluster = {{ servers = 3, clients = 1 }}\nend = \"5 s\"\n");
    file::read("lesson.toml", &text).expect("it compiles").1
}

fn opened(scenario: &Compiled, plan: &Plan) -> Playback {
    let mut lab = Playback::of_lesson(session_of(plan.clone()), Lang::En, scenario.clone());
    lab.set_pause_on(PauseOn { violation: false, step: true, goal: true });
    // A scenario that covers a day needs its own pace.
    lab.set_speed(f64::max(7_777.0, scenario.lesson.pace_us_per_ms as f64));
    seek(&mut lab, scenario.lesson.start_us);
    lab
}

/// Presses the story's button until the lesson is finished.
fn finish(lab: &mut Playback) {
    for _ in 0..100_000 {
        if lab.run().steps().goal_reached() {
            return;
        }
        let actions = lab.run().steps().due_actions();
        if actions.is_empty() || lab.act_all(actions).is_err() {
            lab.set_playing(true);
            lab.tick(16.0, &mut |_| false);
        }
    }
    panic!("the lesson hangs at {:?}", lab.run().steps().ends());
}

/// When each step and the goal were met.
fn met(lab: &Playback) -> Vec<Option<u64>> {
    lab.run().steps().ends().into_iter().map(|end| end.filter(|end| end.met).map(|end| end.at_us)).collect()
}

/// Finishes a lesson in every way that the page offers, and compares the times and actions with those of `verify`.
fn assert_as_verified(scenario: &Compiled) {
    let (id, start_us) = (&scenario.lesson.id, scenario.lesson.start_us);
    let report = verify(scenario).expect("it opens");
    assert!(report.checks.iter().all(|check| check.failure.is_none()), "{id}: {:?}", report.checks);
    let verified: Vec<_> = report.checks.iter().take(scenario.lesson.steps.len() + 1).map(|check| check.at_us).collect();

    let mut lab = opened(scenario, &scenario.plan);
    finish(&mut lab);
    let (plan, end_us) = (lab.run().session().plan(), lab.cursor().at_us);
    assert_eq!(met(&lab), verified, "{id}");
    assert_eq!(Some(&Some(end_us)), verified.iter().max(), "{id}: it pauses at the goal, or after the last wait");
    assert_eq!(plan, with_steps(scenario).expect("it opens"), "{id}");

    let link = lab.run_mut().link(None);
    let mut sent = opened(scenario, &link.plan);
    sent.follow(&link);
    sent.work(&mut |_| false);
    assert_eq!(met(&sent), verified, "{id}, by link");

    seek(&mut lab, start_us.midpoint(end_us));
    lab.fork(None);
    finish(&mut lab);
    assert_eq!((met(&lab), lab.run().session().plan()), (verified.clone(), plan), "{id}, on a fork");

    lab.switch_branch(0).expect("it exists");
    seek(&mut lab, start_us.midpoint(end_us));
    finish(&mut lab);
    assert_eq!((met(&lab), lab.cursor().at_us), (verified, end_us), "{id}, after rewinding");
}

#[test]
fn every_built_in_lesson_ends_in_the_page_when_it_does_in_verify() {
    let guided = library::all().iter().filter(|scenario| scenario.challenge.is_none() && scenario.search.is_none());
    for scenario in scenario_sample(8, guided.filter(|scenario| !netsplit_toolkit::runs_programs(&scenario.system))) {
        assert_as_verified(&built_in(&scenario.id));
    }
}

#[test]
fn released_lesson_files_end_in_the_page_when_they_do_in_verify() {
    for system in ["clock", "lock", "raft", "router", "rpc", "store"] {
        let path = format!("{}/tests/released/c7c1986/lesson-{system}.toml", env!("CARGO_MANIFEST_DIR"));
        let text = std::fs::read_to_string(&path).expect("a released lesson");
        assert_as_verified(&file::read(&path, &text).expect("it compiles").1);
    }
}

const TWO_WRITES: &str = r#"
goal = "2 operations ok"
steps = [
    { text = "Write 1", do = { request = { client = "c1", ask = "put x 1" } }, until = "1 operation ok" },
    { text = "Write 2", do = { request = { client = "c1", ask = "put x 2" } }, until = "1 operation pending" },
    { text = "Wait", until = "2 operations ok" },
]"#;

#[test]
fn a_condition_that_held_only_before_its_turn_does_not_tick_a_step() {
    let scenario = raft_lesson(TWO_WRITES);
    assert_as_verified(&scenario);
    let mut lab = opened(&scenario, &scenario.plan);
    lab.act(lab.run().steps().due_action().expect("the first write")).expect("the client runs");
    seek(&mut lab, 2_000_000);
    assert_eq!(lab.run().steps().done(), [true, false, false]);
}

#[test]
fn a_step_whose_condition_already_holds_waits_for_its_action() {
    assert_as_verified(&raft_lesson(&TWO_WRITES.replace("1 operation pending", "1 operation ok")));
}

#[test]
fn a_step_whose_action_is_impossible_does_not_wait_for_it() {
    assert_as_verified(&raft_lesson(r#"steps = [{ text = "Restart", do = { restart = "S1" }, until = "S1.status = running" }]"#));
}

#[test]
fn two_steps_may_have_the_same_action() {
    assert_as_verified(&raft_lesson(
        r#"steps = [
            { text = "Crash", do = { crash = "S1" }, until = "time >= 1 s" },
            { text = "Restart", do = { restart = "S1" }, until = "time >= 2 s" },
            { text = "Crash again", do = { crash = "S1" }, until = "2 x event world.crashed" },
        ]"#,
    ));
}

#[test]
fn a_step_crashes_one_leader_and_not_its_successor() {
    assert_as_verified(&raft_lesson(
        r#"start_at = "1 s"
        steps = [{ text = "Crash", do = { crash = "leader" }, until = "2 x event raft.becomes-leader and time >= 3 s" }]"#,
    ));
}

#[test]
fn a_condition_that_holds_only_between_two_events_is_met() {
    assert_as_verified(&raft_lesson(r#"steps = [{ text = "Wait", until = "time >= 1001 us and not time >= 1002 us" }]"#));
}

#[test]
fn a_first_step_that_is_taken_before_the_start_is_judged_from_then() {
    let scenario = raft_lesson(&format!("start_at = \"2 s\"{}", TWO_WRITES.replace("1 operation ok", "1 operation pending")));
    let mut lab = opened(&scenario, &scenario.plan);
    seek(&mut lab, 1_000_000);
    finish(&mut lab);
    assert_eq!(met(&lab)[0], Some(1_000_000));
}

#[test]
fn a_saved_run_does_not_offer_the_actions_that_it_replays() {
    let scenario = raft_lesson(TWO_WRITES);
    assert_as_verified(&Compiled { plan: with_steps(&scenario).expect("it opens"), ..scenario });
}

#[test]
fn an_action_before_a_time_that_was_already_waited_for_is_judged_at_its_own_time() {
    let scenario = raft_lesson(r#"steps = [{ text = "Wait", until = "S1.status = running and time >= 50 ms" }]"#);
    let mut lab = opened(&scenario, &scenario.plan);
    let events = lab.cursor().event;
    seek(&mut lab, 60_000);
    assert_eq!((lab.run().steps().done(), lab.cursor().event), (vec![true], events), "no timer has fired yet");
    seek(&mut lab, 40_000);
    assert_eq!(lab.run().steps().done(), [false]);
    lab.act(Action::Crash(NodeId(0))).expect("it runs");
    seek(&mut lab, 60_000);
    assert_eq!(lab.run().steps().done(), [false]);
}

fn setting(name: &str, value: i64) -> Setting {
    Setting { name: name.to_owned(), value }
}

fn changes(scenario: &Compiled, plan: &Plan) -> Vec<String> {
    RunSettings::of(opened(scenario, plan).run()).changes().into_iter().map(|change| change.text).collect()
}

#[test]
fn a_cured_storm_ends_with_its_recovery() {
    let scenario = built_in("rpc/token-budget");
    let mut plan = scenario.plan.clone();
    plan.settings.push(setting("attempts", 1));
    let mut lab = opened(&scenario, &plan);
    finish(&mut lab);
    assert_eq!(met(&lab)[1..], [None; 3], "there is no storm");
    let recovered = Measurements::of(lab.run()).sentences().remove(0);
    assert!(recovered.starts_with("The system recovered at"), "{recovered}");
    // The plot counts successes per second: the recovery is in the first of the good seconds that last to the end.
    let seconds: f64 = recovered.split(' ').find_map(|word| word.parse().ok()).expect("a time");
    let successes = |lab: &mut Playback, seconds: f64| {
        seek(lab, (seconds * 1e6) as u64);
        lab.run().session().run().operations_with("ok")
    };
    let [slow, before, after] = [seconds - 1.0, seconds, seconds + 1.0].map(|at| successes(&mut lab, at));
    assert!((13.0..30.0).contains(&seconds) && before - slow < 12 && after - before >= 8, "{recovered} {slow} {before} {after}");
}

#[test]
fn no_lesson_hangs_when_nothing_gets_through() {
    for entry in SYSTEMS.iter().filter(|entry| !entry.runs_programs) {
        let scenario = built_in(entry.template);
        let mut plan = scenario.plan.clone();
        plan.network.default.loss_ppm = 1_000_000;
        let mut lab = opened(&scenario, &plan);
        finish(&mut lab);
        assert!(RunSettings::of(lab.run()).changes().is_empty(), "{}: the Settings tab cannot do this", entry.id);
    }
}

#[test]
fn the_time_limit_does_not_take_a_step_from_a_slow_reader() {
    let scenario = raft_lesson(TWO_WRITES);
    let mut lab = opened(&scenario, &Plan { settings: vec![setting("heartbeat_us", 80_000)], ..scenario.plan.clone() });
    seek(&mut lab, 20_000_000);
    assert_eq!(lab.run().steps().done(), [false; 3]);
    finish(&mut lab);
    assert!(met(&lab).iter().all(Option::is_some), "{:?}", lab.run().steps().ends());
}

#[test]
fn a_step_whose_action_was_replayed_before_its_turn_is_given_up_in_time() {
    let scenario = built_in("store/one-partition");
    let mut plan = with_steps(&scenario).expect("it opens");
    plan.second.as_mut().expect("a pair").settings.push(setting("r", 3));
    let mut lab = opened(&scenario, &plan);
    seek(&mut lab, 20_000_000);
    assert!(lab.run().steps().goal_reached() && met(&lab).contains(&None), "{:?}", lab.run().steps().ends());
}

#[test]
fn events_after_the_scenarios_end_are_still_measured() {
    let scenario = built_in("router/region-down");
    let mut plan = scenario.plan.clone();
    plan.settings.push(setting("ttl_us", 180_000_000));
    let mut lab = opened(&scenario, &plan);
    finish(&mut lab);
    assert!(met(&lab).iter().all(Option::is_some), "{:?}", lab.run().steps().ends());
    assert!(lab.cursor().at_us > scenario.lesson.end_us);
    assert!(
        Measurements::of(lab.run())
            .sentences()
            .iter()
            .any(|text| text.starts_with("Virginia") && text.contains("last request after")),
        "{:?}",
        Measurements::of(lab.run()).sentences()
    );
}

#[test]
fn every_kind_of_changed_setting_is_named() {
    let storm = built_in("rpc/metastable");
    let mut plan = storm.plan.clone();
    assert_eq!(changes(&storm, &plan), [""; 0]);
    plan.cluster.clients = 3;
    plan.workload.generator.as_mut().expect("it has one").every_us_max = 400_000;
    plan.mutants.retain(|mutant| mutant != "no_cancel");
    let named = changes(&storm, &plan);
    assert_eq!(named[..2], ["Clients: 3", "Requests per client per second: 5"]);
    assert!(named.len() == 3 && named[2].ends_with("\" corrected"), "{named:?}");
    let budget = [setting("budget_capacity_mtok", 100_000), setting("budget_call_mtok", 100)];
    let plan = Plan { settings: [&storm.plan.settings[..], &budget].concat(), ..storm.plan.clone() };
    assert_eq!(changes(&storm, &plan), ["Retry budget: 100 tokens", "Gain from a new call: 0.1 tokens"]);

    let map = built_in("router/region-down");
    let info = netsplit_toolkit::info("router").expect("a system");
    let lab = opened(&map, &map.plan);
    let own = RunSettings::of(lab.run()).node_settings()[2][0];
    let usual = info.settings.iter().find(|known| known.name == own).expect("a setting").default;
    for (value, count) in [(usual, 0), (usual + 1, 1)] {
        let mut plan = map.plan.clone();
        plan.nodes.push(NodePlan { node: NodeId(2), name: None, settings: vec![setting(own, value)] });
        let named = changes(&map, &plan);
        assert!(named.len() == count && named.iter().all(|text| text.ends_with("(Virginia)")), "{named:?}");
    }

    let stores = built_in("store/one-partition");
    let (mut plan, mut second) = (stores.plan.clone(), stores.plan.alone(RunSide::Second));
    second.settings.push(setting("w", 3));
    plan.set_rules(RunSide::Second, &second);
    let named = changes(&stores, &plan);
    assert!(named.len() == 1 && named[0].ends_with(": 3 (AP)"), "{named:?}");
}

#[test]
fn old_defaults_count_as_no_change_and_the_lesson_ends() {
    for entry in SYSTEMS.iter().filter(|entry| !entry.runs_programs) {
        let scenario = built_in(entry.template);
        let mut lab = opened(&scenario, &as_of(scenario.plan.clone(), 1));
        assert_eq!(RunSettings::of(lab.run()).changes(), [], "{}", entry.id);
        finish(&mut lab);
    }
}

#[test]
fn a_reader_who_sets_one_old_default_has_changed_a_setting() {
    let scenario = built_in("rpc/metastable");
    let mut plan = scenario.plan.clone();
    plan.settings.push(setting("budget_failure_all", 1));
    assert_eq!(changes(&scenario, &plan).len(), 1);
}

#[test]
fn a_refusal_names_the_state_of_the_node_and_what_helps() {
    let scenario = raft_lesson("");
    let mut lab = opened(&scenario, &scenario.plan);
    let (server, client) = (NodeId(0), NodeId(3));
    let operation = Operation { verb: "get".into(), key: "x".into(), args: Vec::new(), target: None };
    let request = || Action::Request { client, operation: operation.clone() };
    let refusal = |lab: &mut Playback, action| {
        let error = lab.act(action).expect_err("it is refused");
        let problem = Problem::of_session(Lang::En, &error, &lab.run().row_context().names);
        format!("{} {}", problem.message, problem.hint)
    };
    lab.act_all(vec![Action::Pause(server), Action::Pause(client)]).expect("they run");
    assert_eq!(
        refusal(&mut lab, Action::Restart { node: server, empty: false }),
        "The node is paused, not crashed. Resume it, or crash it first."
    );
    assert!(refusal(&mut lab, Action::Pause(server)).starts_with("The node is already paused."));
    assert_eq!(refusal(&mut lab, request()), "The client is paused. Resume it first.");
    lab.act_all(vec![Action::Crash(server), Action::Crash(client)]).expect("they are up");
    assert_eq!(refusal(&mut lab, Action::Resume(server)), "The node has crashed. Restart it first.");
    assert_eq!(refusal(&mut lab, request()), "The client has crashed. Restart it first.");
    lab.seek_event(0);
    lab.work(&mut |_| false);
    assert_eq!(refusal(&mut lab, Action::Resume(server)), "The node is not paused. Pause it first.");
    assert_eq!(lab.cursor().event, 0, "a refusal starts no node");
}
