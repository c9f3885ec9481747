//! Two runs with one cursor.

use crate::support::lab::seek;
use netsplit_base::{Level, NodeId, RunSide};
use netsplit_drawing::layout::ViewOptions;
use netsplit_lab::inspect::time_bar::TimeBar;
use netsplit_lab::pair::RunPair;
use netsplit_lab::pair::tally::Tallies;
use netsplit_lab::playback::{Goals, PausedBy, Playback};
use netsplit_scenario::predicate::{Shown, parse_for};
use netsplit_scenario::{compile, library, schema, verify, verify_twin};
use netsplit_share::{Link, SavedRun};
use netsplit_sim::pair::SecondRun;
use netsplit_sim::plan::{Action, Cut, MessageAct, Operation, Plan, PlannedAction, Setting};
use netsplit_timeline::{Config, Session};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

const SECOND: u64 = 1_000_000;

/// Raft twice. The second run has other heartbeats, and its client gives up before any answer can arrive.
fn plan() -> Plan {
    let settings = [("heartbeat_us", 31_000), ("client_deadline_us", 900), ("client_retry_us", 900)]
        .map(|(name, value)| Setting { name: name.into(), value });
    let mut plan =
        Plan { second: Some(SecondRun { settings: settings.into(), ..SecondRun::default() }), ..Plan::new("raft", 3, 7) };
    plan.cluster.clients = 1;
    plan
}

fn open(plan: Plan) -> Playback {
    let session = Session::open(plan, Config { checkpoint_gap: 16, ..Config::default() }, toolkit::open).unwrap();
    Playback::new(session, Lang::default(), Goals::default(), 1_000.0)
}

fn put() -> Action {
    Action::Request {
        client: NodeId(3),
        operation: Operation { verb: "put".into(), key: "x".into(), args: vec![2], target: None },
    }
}

/// A write in both runs, whose message is dropped in the second, and later a crash.
fn played() -> Playback {
    let mut lab = open(plan());
    seek(&mut lab, SECOND);
    lab.act(put()).unwrap();
    lab.run_mut().set_focus(RunSide::Second);
    let message = lab.run().session().run().messages().iter().find(|message| message.from == NodeId(3)).unwrap().id;
    lab.act(Action::Message { message, act: MessageAct::Drop }).unwrap();
    seek(&mut lab, 2 * SECOND);
    lab.act(Action::Crash(NodeId(0))).unwrap();
    seek(&mut lab, 3 * SECOND);
    lab
}

#[test]
fn two_runs_are_told_apart_only_by_settings_that_have_an_effect() {
    let about = |mode| {
        let settings = |w| [("mode", mode), ("w", w)].map(|(name, value)| Setting { name: name.into(), value }).to_vec();
        let second = Some(SecondRun { settings: settings(3), ..SecondRun::default() });
        RunPair::of(open(Plan { settings: settings(1), second, ..Plan::new("store", 3, 1) }).run())
            .row()
            .unwrap()
            .runs
            .map(|run| run.about)
    };
    assert_eq!(about(1), ["Write quorum (W): 1", "Write quorum (W): 3"]);
    assert_eq!(about(0), ["Reads and writes need 2 of 3 replicas."; 2]);
}

fn assert_each_equals_its_plan_alone(lab: &mut Playback) {
    for which in RunSide::BOTH {
        let mut alone = open(lab.run().session().plan().alone(which));
        seek(&mut alone, lab.cursor().at_us);
        lab.run_mut().set_focus(which);
        assert_eq!(lab.run().session().run().run_fingerprint(), alone.run().session().fingerprint(), "{which:?}");
        assert_eq!(
            (lab.run().inspector().nodes(), Tallies::of(lab.run()).figures(), TimeBar::of(lab.run()).row().roles),
            (alone.run().inspector().nodes(), Tallies::of(alone.run()).figures(), TimeBar::of(alone.run()).row().roles)
        );
        let events = |lab: &mut Playback, which| -> Vec<_> {
            let end = lab.cursor().event;
            let rows = lab.run_mut().events(0..end);
            let own = rows.iter().filter(|row| row.id.which() == which);
            let id = |n: u64| rows[n as usize].id.in_run(RunSide::First);
            own.map(|row| (id(row.n), row.at_us, row.notes.clone(), row.cause_n.map(|n| rows[n as usize].at_us))).collect()
        };
        assert_eq!(events(lab, which), events(&mut alone, RunSide::First));
        let shapes = |lab: &Playback| lab.scene("space-time", &ViewOptions::default()).unwrap().shapes.len();
        assert_eq!(shapes(lab), shapes(&alone), "{which:?}");
    }
}

#[test]
fn each_run_equals_its_plan_alone_after_seeks_and_undo() {
    let mut lab = played();
    assert_eq!(RunSide::BOTH.map(|which| lab.run().session().plan().alone(which).interventions.len()), [2, 3]);
    seek(&mut lab, SECOND / 2);
    seek(&mut lab, 3 * SECOND);
    assert_each_equals_its_plan_alone(&mut lab);
    lab.undo().unwrap();
    lab.settle();
    seek(&mut lab, 3 * SECOND);
    assert_eq!(RunSide::BOTH.map(|which| lab.run().with_focus(which, || lab.run().inspector().node_counts()).down), [0, 0]);
    assert_each_equals_its_plan_alone(&mut lab);
}

#[test]
fn an_action_follows_a_simultaneous_fault_in_both_runs() {
    let mut lab =
        open(Plan { faults: vec![PlannedAction { at_us: SECOND, action: Action::Cut(Cut::Isolate(NodeId(0))) }], ..plan() });
    seek(&mut lab, SECOND - 1);
    assert_eq!(lab.step().unwrap().key, "world.cut");
    lab.act(Action::Heal(Vec::new())).unwrap();
    seek(&mut lab, 2 * SECOND);
    assert!(lab.run().session().part(RunSide::Second).cuts().is_empty());
    assert_each_equals_its_plan_alone(&mut lab);
}

#[test]
fn the_first_difference_is_described_and_marked() {
    let mut lab = played();
    let pair = RunPair::of(lab.run()).row().unwrap();
    let difference = pair.difference.unwrap();
    assert_eq!(difference.text, r#"Client 1 sent "put x 2": Run 1 acknowledges it, but in Run 2 the outcome is unknown."#);
    assert!(lab.run().event_log().recent(Level::Story, 100).iter().any(|row| row.text == difference.text));
    assert_eq!(pair.runs.map(|run| [0, 1, 2].map(|n| run.tally[n].value.unwrap())), [[1, 0, 0], [0, 0, 1]]);
    assert_eq!(lab.run().session().part(RunSide::First).tally().median_us, Some(difference.at_us - SECOND));
    let marked =
        |lab: &Playback| TimeBar::of(lab.run()).row().marks.iter().find(|mark| mark.shape == "difference").map(|mark| mark.at_us);
    seek(&mut lab, SECOND / 2);
    assert_eq!((RunPair::of(lab.run()).row().unwrap().difference, marked(&lab)), (None, Some(difference.at_us)));
    lab.fork(None);
    assert_eq!(marked(&lab), None);

    // With equal settings the same actions give equal answers.
    let mut plan = lab.run().session().plan();
    plan.set_rules(RunSide::Second, &plan.alone(RunSide::First));
    let mut lab = open(plan);
    seek(&mut lab, 3 * SECOND);
    assert_eq!((lab.run().session().part(RunSide::Second).tally().served, marked(&lab)), (1, None));
}

#[test]
fn predicates_address_either_run() {
    let lab = played();
    let run = lab.run().session().run();
    for (text, holds) in [
        ("1 operation ok and second 1 operation unknown", true),
        ("second 1 operation ok", false),
        ("event world.message", false),
        ("second (event world.message and exactly 1 x event world.crashed and not S1.status = running)", true),
    ] {
        let predicate = parse_for(text, run.naming(), run.info()).unwrap();
        assert_eq!(lab.run().session().holds(&predicate), holds, "{text}");
        let shown = Shown { predicate: &predicate, cluster: &run.cluster() }.to_string();
        assert_eq!(parse_for(&shown, run.naming(), run.info()).unwrap(), predicate);
    }
}

#[test]
fn links_and_saved_runs_keep_both_runs() {
    let link = played().run_mut().link(None);
    assert_eq!(Link::unpack(&link.pack().unwrap()).unwrap(), link);
    let mut lab = open(link.plan.clone());
    lab.follow(&link);
    lab.work(&mut |_| false);
    assert_eq!(lab.run().provenance().unwrap().matches, Some(true));
    let saved = |plan: Plan| serde_json::to_string(&SavedRun::new(plan)).unwrap();
    assert_eq!(serde_json::from_str::<Plan>(&saved(link.plan.clone())).unwrap(), link.plan);
    assert!(!saved(link.plan.alone(RunSide::Second)).contains("second"));
}

#[test]
fn a_violation_in_the_second_run_counts() {
    let info = toolkit::info("raft").unwrap();
    let mut text = library::find("raft/no-persist-vote").unwrap().clone();
    let untils = text.steps.iter_mut().map(|step| &mut step.until);
    untils.chain([&mut text.goal]).for_each(|until| *until = format!("second ({until})"));
    let that = "verdict election-safety = holds and second verdict election-safety = violated".into();
    text.expect = vec![schema::Expect { when: "end".into(), that, why: "only the second run is broken".into() }];
    assert_eq!(compile(&text, info).unwrap_err()[0].message, "this scenario has no second run");
    text.plan.second = Some(schema::Second { mutants: std::mem::take(&mut text.plan.mutants), ..Default::default() });
    let scenario = compile(&text, info).unwrap();
    for report in [verify(&scenario).unwrap(), verify_twin(&scenario).unwrap().unwrap()] {
        assert!(report.passed(), "{:?}", report.checks);
    }
    let mut lab = open(scenario.plan);
    lab.set_playing(true);
    assert_eq!((0..100).find_map(|_| lab.tick(100.0, &mut |_| false).paused_by), Some(PausedBy::Violation));
    assert_eq!(lab.run().focus(), RunSide::Second);
    let evidence = lab.run().checks().verdicts().into_iter().find_map(|verdict| verdict.evidence).unwrap();
    assert_eq!(evidence.event_n, Some(lab.cursor().event - 1));
}

#[test]
fn an_error_names_the_second_run() {
    let mut plan = plan();
    plan.second.as_mut().unwrap().settings[0].value = 0;
    assert_eq!(toolkit::open(&plan).err().unwrap().place, "second.settings.heartbeat_us");
}

#[test]
fn a_data_type_that_cp_does_not_have_is_named_and_not_counted_as_refused() {
    let second = SecondRun { settings: vec![Setting { name: "mode".into(), value: 1 }], ..SecondRun::default() };
    let mut plan = Plan { second: Some(second), ..Plan::new("store", 3, 7) };
    plan.cluster.clients = 1;
    let mut lab = open(plan);
    seek(&mut lab, SECOND);
    let operation = Operation { verb: "add".into(), key: "x".into(), args: vec![5], target: None };
    lab.act(Action::Request { client: NodeId(3), operation }).unwrap();
    seek(&mut lab, 2 * SECOND);
    let difference = RunPair::of(lab.run()).row().unwrap().difference.unwrap().text;
    assert_eq!(difference, "Client 1 sent \"add 5 to x\": CP does not support that data type, but AP acknowledges it.");
    lab.act(Action::Cut(Cut::Isolate(NodeId(3)))).unwrap();
    lab.act(put()).unwrap();
    seek(&mut lab, 4 * SECOND);
    let cp = lab.run().session().part(RunSide::First);
    assert_eq!((cp.operations_with("fail"), cp.tally().refused), (2, 1));
}
