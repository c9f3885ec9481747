//! The board of faults and the playground's buttons, against what the run itself reports.

use crate::support::cases::case_count;
use crate::support::lab::stored;
use crate::support::swarm::{self, Spec};
use netsplit_base::NodeId;
use netsplit_base::random::{Purpose, Sequence};
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::run::Run;
use netsplit_lab::board::controls::SystemControls;
use netsplit_lab::playback::Playback;
use netsplit_lab::playground::OpenPlayground;
use netsplit_lab::rows::{FaultBoard, FaultSwitch, Press};
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, Cut, Plan, Setting};
use netsplit_sim::traitor::{Behavior, TraitorAct};
use netsplit_timeline::{Config, Session};
use netsplit_words::Lang;

fn plan_of(id: &str) -> Plan {
    library::compiled(id).expect("it exists").expect("it compiles").plan
}

fn open(plan: Plan) -> Playback {
    let session = Session::open(plan, Config::default(), netsplit_toolkit::open).expect("it opens");
    let mut lab = stored(session, Lang::En, 1.0);
    play(&mut lab, SECOND);
    lab
}

fn play(lab: &mut Playback, for_us: u64) {
    lab.seek_time(lab.cursor().at_us + for_us);
    lab.work(&mut |_| false);
}

fn board(lab: &Playback) -> FaultBoard {
    lab.run().board().fault_board(None).expect("every system has a board")
}

fn switches(lab: &Playback) -> Vec<FaultSwitch> {
    board(lab).rows.into_iter().flat_map(|row| row.switches).collect()
}

fn switch(lab: &Playback, spoken: &str) -> FaultSwitch {
    switches(lab).into_iter().find(|switch| switch.spoken == spoken).expect(spoken)
}

fn lines(lab: &Playback) -> Vec<String> {
    board(lab).faults.into_iter().map(|fault| fault.text).collect()
}

fn press(lab: &mut Playback, press: &Press) {
    assert!(!press.actions.is_empty(), "{}", press.caption);
    assert_eq!(lab.act_all(press.actions.clone()).map(|done| done.len()).ok(), Some(press.actions.len()), "{press:?}");
}

fn flip(lab: &mut Playback, spoken: &str) {
    let before = switch(lab, spoken);
    press(lab, &before.press);
    assert_ne!(switch(lab, spoken).on, before.on, "{before:?}");
}

fn press_quick(lab: &mut Playback, id: &str) {
    let quick = lab.run().board().quick_press(id, None).expect(id);
    press(lab, &quick);
}

fn is_healthy(run: &dyn Run) -> bool {
    let are_nodes_well = run
        .nodes()
        .iter()
        .all(|node| node.status == NodeStatus::Running && node.queue.is_none() && node.wall_skew_us == 0 && node.rate_ppm == 0);
    let are_honest = run.traitors().iter().all(|traitor| matches!(traitor.conduct, Behavior::Behave { lie: "truth", .. }));
    are_nodes_well && are_honest && run.links().is_empty()
}

fn assert_agrees(lab: &Playback) {
    let run = lab.run().session().run();
    let all = switches(lab);
    let cut = run.cut_links();
    for switch in &all {
        let node = run.node(switch.node).expect("a node");
        match switch.kind {
            "down" => assert_eq!(switch.on, matches!(node.status, NodeStatus::Crashed | NodeStatus::Halted)),
            "paused" => assert_eq!(switch.on, node.status == NodeStatus::Paused),
            "skewed" => assert_eq!(switch.on, node.wall_skew_us != 0 || node.rate_ppm != 0),
            "cut-off" => {
                let mut across = all.iter().filter(|other| other.kind == switch.kind && other.on != switch.on);
                assert!(across.all(|other| cut.contains(&(switch.node, other.node))), "{switch:?}");
            }
            _ => {}
        }
    }
    assert!(is_healthy(run) || !lines(lab).is_empty());
}

/// Faults of every kind that the swarm knows, and a traitor.
fn random_faults(plan: &Plan, seed: u64) -> Vec<Action> {
    let spec = Spec { start_us: 0, end_us: 10 * SECOND, damaged_disks_max: 0, amnesia: false };
    let planned = swarm::generate(&Plan { seed, ..plan.clone() }, &spec);
    let mut faults = Vec::from_iter(planned.into_iter().filter(|fault| fault.at_us < spec.end_us).map(|fault| fault.action));
    faults.push(Action::Traitor { node: NodeId(1), act: TraitorAct::Behave { lie: "silent".into(), to: Vec::new() } });
    faults
}

#[test]
fn the_board_agrees_with_the_run_under_random_faults_and_one_press_repairs_them_all() {
    for scenario in library::playgrounds() {
        let plan = plan_of(&scenario.id);
        for seed in 0..case_count(3, 30) {
            println!("{}, seed {seed}", scenario.id);
            let mut lab = open(plan.clone());
            let mut draws = Sequence::new(seed, Purpose::Redraw, 0);
            let faults = random_faults(&plan, seed);
            assert_eq!(lines(&lab), [""; 0]);
            for _ in 0..11 {
                // The run refuses some, such as a second crash.
                _ = lab.act(draws.pick(&faults).expect("a fault").clone());
                play(&mut lab, draws.range(1, 40) * MS);
                assert_agrees(&lab);
                let usable = Vec::from_iter(switches(&lab).into_iter().filter(|switch| !switch.press.actions.is_empty()));
                flip(&mut lab, &draws.pick(&usable).expect("a switch").spoken);
                assert_agrees(&lab);
            }
            assert_repair_and_undo(&mut lab, &plan);
        }
    }
}

fn assert_repair_and_undo(lab: &mut Playback, plan: &Plan) {
    let before = lines(lab);
    press_quick(lab, "repair");
    for &which in plan.runs() {
        assert!(is_healthy(lab.run().session().part(which)), "{before:?}");
        assert_eq!(lab.run().with_focus(which, || lines(lab)), [""; 0]);
    }
    assert!(switches(lab).iter().all(|switch| !switch.on));
    assert!(board(lab).sliders.iter().all(|slider| slider.chosen == 0));
    lab.undo().expect("there is an action");
    lab.work(&mut |_| false);
    assert_eq!(lines(lab), before);
}

#[test]
fn nodes_that_are_cut_off_form_one_side_and_other_cuts_stay() {
    let mut lab = open(plan_of("raft/play"));
    lab.act(Action::Cut(Cut::OneWay { from: vec![NodeId(0)], to: vec![NodeId(1)] })).expect("a cut");
    let majority = ["S1: Cut off", "S2: Cut off", "S3: Cut off", "client 1: Cut off"];
    for name in majority {
        flip(&mut lab, name);
    }
    assert_eq!(lab.run().session().run().cut_links().len(), 2 * 4 * 3 + 1);
    for name in majority {
        flip(&mut lab, name);
    }
    assert_eq!(lab.run().session().run().cut_links(), [(NodeId(0), NodeId(1))]);
    let line = board(&lab).faults.remove(0);
    assert!(!line.has_control);
    press(&mut lab, &line.repair);
    assert!(is_healthy(lab.run().session().run()));
}

#[test]
fn loss_on_all_links_is_one_fault_even_if_the_plan_made_it() {
    let mut plan = plan_of("raft/play");
    plan.network.default.loss_ppm = 330_000;
    let mut lab = open(plan.clone());
    let loss = board(&lab).sliders.remove(1);
    assert_eq!(loss.stops[loss.chosen].label, "33 %");
    assert_eq!(lines(&lab), ["33 % lost on all links."]);
    assert_repair_and_undo(&mut lab, &plan);
}

#[test]
fn a_failing_region_is_repaired_even_while_it_is_cut_off() {
    let mut lab = open(plan_of("router/play"));
    for name in ["Ireland: Failing", "Ireland: Slow", "Ireland: Cut off"] {
        flip(&mut lab, name);
        play(&mut lab, SECOND);
    }
    assert_eq!(lab.run().inspector().faults().len(), 3);
    press_quick(&mut lab, "repair");
    play(&mut lab, SECOND);
    assert_eq!(lab.run().inspector().faults(), []);
}

#[test]
fn the_checkers_of_a_region_have_a_switch_that_leaves_its_partition_alone() {
    let mut lab = open(plan_of("router/play"));
    flip(&mut lab, "Ireland: Cut off");
    let partition = lab.run().session().run().cut_links();
    assert!(!switch(&lab, "Ireland: Checkers cut off").on);
    for _ in 0..2 {
        for region in ["Oregon", "Virginia", "Ireland", "Tokyo"] {
            flip(&mut lab, &format!("{region}: Checkers cut off"));
            assert!(board(&lab).faults.iter().all(|fault| fault.has_control), "{:?}", lines(&lab));
        }
    }
    assert_eq!(lab.run().session().run().cut_links(), partition);
}

#[test]
fn starting_over_drops_an_added_server_even_after_undo() {
    let usual = plan_of("raft/play");
    let add_s6 = Action::System { verb: "add-server".into(), node: NodeId(0), args: vec![6], text: String::new() };
    let grown = SystemControls::of(open(usual.clone()).run()).plan_for_command(&add_s6).expect("S6 is new");
    let mut lab = open(grown.clone());
    assert_eq!(OpenPlayground::of(lab.run()).plan(), Some(grown), "an unused spare is a setting");
    lab.act(add_s6).expect("S1 leads");
    assert_eq!(OpenPlayground::of(lab.run()).plan().as_ref(), Some(&usual));
    lab.undo().expect("there is an action");
    lab.work(&mut |_| false);
    assert_eq!(OpenPlayground::of(lab.run()).plan(), Some(usual));
}

#[test]
fn every_playground_takes_its_request_and_its_main_fault() {
    for scenario in library::playgrounds() {
        let mut lab = open(plan_of(&scenario.id));
        press_quick(&mut lab, "request");
        play(&mut lab, 3 * SECOND);
        super::consequences::press_main_fault(&mut lab);
        assert_eq!(lines(&lab).len(), 1, "{}", scenario.id);
    }
}

#[test]
fn a_forced_split_vote_leaves_a_term_without_a_leader() {
    for servers in 3..=9 {
        for pre_vote in [0, 1] {
            let mut plan = plan_of("raft/play");
            plan.cluster.servers = servers;
            plan.settings.retain(|setting| setting.name != "pre_vote");
            plan.settings.push(Setting { name: "pre_vote".into(), value: pre_vote });
            let mut lab = open(plan);
            for _ in 0..3 {
                assert_splits(&mut lab);
                play(&mut lab, 470 * MS);
            }
        }
    }
}

fn assert_splits(lab: &mut Playback) {
    let term = lab.run().session().run().nodes().iter().filter_map(|node| node.epoch).max().expect("a term") + 1;
    press_quick(lab, "demonstration");
    let mut rivals = 0;
    for _ in 0..5_000 {
        let nodes = lab.run().session().run().brief_nodes();
        rivals = rivals.max(nodes.iter().filter(|node| node.role.name() == "candidate" && node.epoch == Some(term)).count());
        if let Some(leader) = nodes.iter().find(|node| node.role.name() == "leader") {
            assert!(leader.epoch > Some(term) && rivals > 1, "{rivals} candidates in term {term}, then {leader:?}");
            return;
        }
        lab.step();
    }
    panic!("no leader follows the split vote");
}
