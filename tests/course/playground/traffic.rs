//! The playgrounds: their closed-loop traffic, their controls, and long play.

use crate::support::lab::stored;
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::OperationView;
use netsplit_lab::inspect::settings::RunSettings;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_registry::SYSTEMS;
use netsplit_scenario::{Compiled, file, library, verify, write};
use netsplit_share::Link;
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{Action, Operation, Plan, Setting};
use netsplit_timeline::{Config, Session};
use netsplit_toolkit::open;
use netsplit_words::Lang;

/// Client 1 of Raft's playground.
const CLIENT: NodeId = NodeId(5);

pub(super) fn systems() -> impl Iterator<Item = &'static str> {
    SYSTEMS.iter().filter(|entry| !entry.runs_programs).map(|entry| entry.id)
}

fn scenario(system: &str) -> Compiled {
    library::compiled(&format!("{system}/play")).expect(system).expect(system)
}

fn session(plan: Plan) -> Session {
    Session::open(plan, Config::default(), open).expect("the plan opens")
}

pub(super) fn playground(system: &str) -> Playback {
    let scenario = scenario(system);
    Playback::of_lesson(session(scenario.plan.clone()), Lang::En, scenario)
}

/// A plan without its scenario, as a saved run opens.
fn opened(plan: Plan) -> Playback {
    let pace = scenario(&plan.system).lesson.pace_us_per_ms;
    stored(session(plan), Lang::En, pace as f64)
}

fn free_play(system: &str) -> Plan {
    let text = std::fs::read_to_string(format!("{}/src/systems/{system}/lab/free-play.toml", env!("CARGO_MANIFEST_DIR")));
    file::read(system, &text.expect(system)).expect(system).1.plan
}

pub(super) fn changed(lab: &Playback, control: &str, option: usize) -> Playback {
    opened(OpenPlayground::of(lab.run()).plan_with(control, option).expect(control))
}

fn chosen(lab: &Playback) -> Vec<Option<usize>> {
    OpenPlayground::of(lab.run()).row().expect("a playground").controls.iter().map(|control| control.chosen).collect()
}

/// Asserts that a control has this option, and that no other has moved. Only one that imitates a real system sets others too.
fn assert_only_change(before: &Playback, after: &Playback, index: usize, option: usize) {
    let row = OpenPlayground::of(before.run()).row().expect("a playground");
    let mut expected = chosen(if row.controls[index].id.starts_with("like_") { after } else { before });
    expected[index] = Some(option);
    assert_eq!(chosen(after), expected, "{}", row.system);
}

fn wait(lab: &mut Playback, for_us: u64) {
    lab.seek_time(lab.cursor().at_us + for_us);
    lab.work(&mut |_| false);
}

/// Moves on by some seconds on screen.
pub(super) fn watch(lab: &mut Playback, seconds: u64) {
    wait(lab, seconds * 1_000 * lab.cursor().speed as u64);
}

fn requests(lab: &Playback, client: NodeId) -> Vec<OperationView> {
    lab.run().session().run().operations(usize::MAX).into_iter().filter(|operation| operation.client == client).collect()
}

fn restart(node: NodeId) -> Action {
    Action::Restart { node, empty: false }
}

/// Each generated request of Raft's client comes a whole pause after all earlier ones have ended.
fn assert_pauses(requests: &[OperationView]) {
    let mut idle_since_us = 0;
    for request in requests {
        if request.request.starts_with("put") {
            assert!(request.invoked_us.saturating_sub(idle_since_us) >= 300 * MS, "{request:?}");
        }
        idle_since_us = idle_since_us.max(request.returned_us.unwrap_or(u64::MAX));
    }
}

#[test]
fn every_system_has_a_playground_outside_the_course() {
    assert_eq!(library::playgrounds().count(), systems().count());
    for system in systems() {
        let scenario = scenario(system);
        assert!(verify(&scenario).expect(system).passed(), "{system}");
        assert!(library::cards().iter().all(|card| card.id != scenario.lesson.id), "{system}");
        let mut lab = playground(system);
        assert_eq!((lab.story(), RunSettings::of(lab.run()).changes()), (None, Vec::new()), "{system}");
        assert!(chosen(&lab).len() <= 5 && !chosen(&lab).contains(&None), "{system}");
    }
}

#[test]
fn raft_opens_with_a_leader_and_the_lock_with_a_holder() {
    for system in ["raft", "lock"] {
        let mut lab = playground(system);
        wait(&mut lab, scenario(system).lesson.start_us);
        assert!(TimeBar::of(lab.run()).row().roles.iter().any(|role| role.to_us.is_none()), "{system}");
    }
}

#[test]
fn the_lock_is_held_most_of_the_time_in_both_designs() {
    for design in 0..2 {
        let mut lab = changed(&playground("lock"), "raft", design);
        let end_us = 120 * SECOND;
        wait(&mut lab, end_us);
        let holders = TimeBar::of(lab.run()).row().roles.into_iter().filter(|role| role.labels[0].starts_with("client"));
        let held_us: u64 = holders.map(|role| role.to_us.unwrap_or(end_us) - role.from_us).sum();
        assert!(held_us > end_us / 10 * 6, "design {design}: {held_us}");
    }
}

#[test]
fn requests_do_not_pile_up_in_either_run_of_a_pair() {
    let mut lab = opened(Plan { second: Some(SecondRun::default()), ..scenario("raft").plan });
    wait(&mut lab, SECOND);
    lab.act_all((0..5).map(NodeId).map(Action::Crash).collect()).expect("they crash");
    wait(&mut lab, 5 * SECOND);
    lab.act_all((0..5).map(NodeId).map(restart).collect()).expect("they restart");
    wait(&mut lab, 3 * SECOND);
    for run in lab.run().session().plan().runs() {
        lab.run().session().set_focus(*run);
        let requests = requests(&lab, CLIENT);
        assert_pauses(&requests);
        assert!(requests.iter().any(|request| request.invoked_us > 6 * SECOND && request.outcome == "ok"));
    }
}

#[test]
fn a_client_goes_on_after_a_crash_a_pause_and_the_readers_requests() {
    let operation = Operation { verb: "get".into(), key: "x".into(), args: Vec::new(), target: None };
    let read = Action::Request { client: CLIENT, operation };
    let disturbances =
        [[Action::Crash(CLIENT), restart(CLIENT)], [Action::Pause(CLIENT), Action::Resume(CLIENT)], [read.clone(), read]];
    for [first, second] in disturbances {
        // These times cover a whole cycle of request and pause.
        for at_ms in (1_000..1_600).step_by(100) {
            for between_us in [10 * MS, SECOND] {
                let mut lab = playground("raft");
                wait(&mut lab, at_ms * MS);
                lab.act(first.clone()).expect("the first action");
                wait(&mut lab, between_us);
                lab.act(second.clone()).expect("the second action");
                let before = requests(&lab, CLIENT).len();
                wait(&mut lab, 2 * SECOND);
                assert!(requests(&lab, CLIENT).len() >= before + 2, "{first:?} at {at_ms} ms");
                assert_pauses(&requests(&lab, CLIENT));
            }
        }
    }
}

#[test]
fn undoing_a_clients_crash_gives_the_original_run() {
    let mut lab = playground("raft");
    wait(&mut lab, 3 * SECOND);
    let original = lab.run().session().fingerprint();
    lab.seek_time(SECOND);
    lab.work(&mut |_| false);
    assert!(lab.act(Action::Crash(CLIENT)).expect("it crashes").branched);
    wait(&mut lab, 2 * SECOND);
    lab.undo().expect("an action");
    lab.work(&mut |_| false);
    assert_eq!(lab.run().session().fingerprint(), original);
}

#[test]
fn a_link_and_a_scenario_file_replay_a_changed_playground() {
    let mut lab = changed(&playground("raft"), "size", 0);
    wait(&mut lab, SECOND);
    lab.act(Action::Crash(NodeId(0))).expect("it crashes");
    wait(&mut lab, SECOND);
    let link = Link::unpack(&lab.run_mut().link(Some("raft/play")).pack().expect("it packs")).expect("it unpacks");
    assert_eq!(link.scenario.as_deref(), Some("raft/play"));
    let text = write::run(&link.plan, library::find("raft/play"), 2 * SECOND).expect("it can be written");
    for plan in [link.plan, file::read("run.toml", &text).expect("it compiles").1.plan] {
        let mut again = opened(plan);
        wait(&mut again, 2 * SECOND);
        assert_eq!(again.run().session().fingerprint(), lab.run().session().fingerprint());
        assert_eq!(OpenPlayground::of(again.run()).row(), OpenPlayground::of(lab.run()).row());
        assert_eq!(OpenPlayground::of(again.run()).plan().expect("a playground").interventions, []);
    }
}

#[test]
fn a_common_switch_is_0_or_1() {
    let mut plan = scenario("raft").plan;
    plan.settings.push(Setting { name: "closed_loop".into(), value: 2 });
    assert_eq!(open(&plan).err().expect("a refusal").place, "settings.closed_loop");
}

#[test]
fn a_clients_values_do_not_depend_on_another_client() {
    let mut lab = playground("raft");
    let cluster = lab.run().session().run().cluster();
    watch(&mut lab, 1);
    lab.act(Action::Pause(cluster.client(0))).expect("the client is running");
    watch(&mut lab, 40);
    let writes: Vec<_> = requests(&lab, cluster.client(1)).into_iter().map(|write| write.request).collect();
    assert_eq!(writes[..4], ["put x 2", "put x 4", "put x 6", "put x 8"]);
}

#[test]
fn a_file_with_the_setting_is_a_playground_with_its_own_title() {
    let text = "system = 'raft'\ntitle = 'Week 3'\n[plan]\ncluster.servers = 3\nend = '1 s'\nsettings.playground = 1";
    let (_, scenario) = file::read("week.toml", text).expect("it compiles");
    let lab = Playback::of_lesson(session(scenario.plan.clone()), Lang::En, scenario);
    assert_eq!(OpenPlayground::of(lab.run()).row().expect("a playground").title, "Week 3");
}

#[test]
fn time_goes_on_while_every_node_is_down() {
    for system in systems() {
        let mut lab = playground(system);
        watch(&mut lab, 1);
        let nodes = lab.run().session().run().cluster().nodes() as u16;
        lab.act_all((0..nodes).map(NodeId).map(Action::Crash).collect()).expect(system);
        // This plays beyond the scenario's end.
        lab.set_speed(1e6);
        lab.set_playing(true);
        for _ in 0..3 {
            assert_eq!(lab.tick(100.0, &mut |_| false).paused_by, None, "{system}");
        }
        assert!(lab.cursor().at_us > 300 * SECOND, "{system}");
    }
}

/// The combinations of all options of each choice with both ends of each stepper and slider.
fn combinations(system: &str) -> Vec<Playback> {
    let mut labs = vec![playground(system)];
    for (index, control) in OpenPlayground::of(labs[0].run()).row().expect(system).controls.iter().enumerate() {
        let last = control.options.len() - 1;
        let options: Vec<usize> = if control.kind == "choice" { (0..=last).collect() } else { vec![0, last] };
        for lab in std::mem::take(&mut labs) {
            for &option in &options {
                let next = changed(&lab, control.id, option);
                assert_only_change(&lab, &next, index, option);
                labs.push(next);
            }
        }
    }
    labs
}

#[test]
fn every_combination_of_controls_serves_its_clients() {
    for system in systems() {
        for mut lab in combinations(system) {
            let name = format!("{system} {:?}", chosen(&lab));
            let has_generator = lab.run().session().plan().workload.generator.is_some();
            watch(&mut lab, if has_generator { 60 } else { 5 });
            assert!(lab.run().session().log().violated().is_empty(), "{name}");
            let [ok, failed, unknown] =
                ["ok", "fail", "unknown"].map(|outcome| lab.run().session().run().operations_with(outcome));
            assert_eq!(failed + unknown, 0, "{name}");
            assert!(if has_generator { ok >= 3 } else { ok == 0 }, "{name}: {ok} requests succeeded");
        }
    }
}

#[test]
fn free_play_keeps_its_plan_and_takes_every_option() {
    for system in systems() {
        let lab = opened(free_play(system));
        assert_eq!(OpenPlayground::of(lab.run()).plan(), Some(free_play(system)));
        for (index, control) in OpenPlayground::of(lab.run()).row().expect(system).controls.iter().enumerate() {
            for option in 0..control.options.len() {
                assert_only_change(&lab, &changed(&lab, control.id, option), index, option);
            }
        }
    }
}

#[test]
fn steady_traffic_in_free_play_keeps_the_readers_rules_and_settings() {
    let mut plan = Plan { mutants: vec!["no_persist_vote".into()], ..free_play("raft") };
    plan.settings.push(Setting { name: "heartbeat_us".into(), value: 40_000 });
    let mut lab = changed(&opened(plan), "traffic", 1);
    wait(&mut lab, 4 * SECOND);
    assert!(requests(&lab, CLIENT).len() >= 4);
    assert_eq!(lab.run().session().plan().mutants, ["no_persist_vote"]);
    assert_eq!(lab.run().session().plan().setting("heartbeat_us"), Some(40_000));
}

#[test]
fn a_lesson_is_no_playground_even_with_its_plan() {
    let lesson = library::compiled("raft/leader-crash").expect("it exists").expect("it compiles").lesson;
    let plan = scenario("raft").plan;
    let mut lab = Playback::of_lesson(session(plan.clone()), Lang::En, Compiled { plan, lesson });
    assert!(lab.story().is_some());
    assert_eq!((OpenPlayground::of(lab.run()).row(), OpenPlayground::of(lab.run()).plan()), (None, None));
}

/// The router's hour has millions of events, so only the benchmark plays it.
#[test]
fn a_playground_is_still_busy_and_small_after_an_hour() {
    for system in ["raft", "lock", "clock"] {
        let mut lab = playground(system);
        watch(&mut lab, 3_600);
        let before = (lab.cursor().event, lab.run().session().run().operations_with("ok"));
        watch(&mut lab, 30);
        assert!(lab.cursor().event > before.0 && lab.run().session().log().violated().is_empty(), "{system}");
        assert!(system == "clock" || lab.run().session().run().operations_with("ok") > before.1, "{system}");
        let memory = lab.run().session().memory();
        assert!(memory.trace + memory.checkpoints < 25 << 20, "{system}: {memory:?}");
    }
}
