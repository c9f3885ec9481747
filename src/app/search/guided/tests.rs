use super::*;
use netsplit_base::NodeId;
use netsplit_scenario::library;
use netsplit_sim::plan::{Action, ClockAct, Intervention, Moment, Plan, Setting};
use netsplit_sim::traitor::TraitorAct;
use netsplit_toolkit as toolkit;

fn bare(system: &str, servers: u16, mutant: &str) -> Plan {
    let mut plan = Plan::new(system, servers, 1);
    plan.cluster.clients = 1;
    plan.mutants.extend((!mutant.is_empty()).then(|| mutant.to_owned()));
    toolkit::sized(plan)
}

fn origin(plan: &Plan, at_us: u64, goal: &Goal) -> Origin {
    Origin::new(plan, Moment { at_us, executed: 0 }, goal).expect("the plan opens")
}

fn campaign(origin: &Origin, varies: bool, seed: u64) -> Ended {
    Campaign::new(origin, varies, seed).work(&mut || false).expect("nothing interrupts it")
}

/// The finding of the lowest seed, after checking that its plan reaches the goal at its position.
fn find(origin: &Origin, varies: bool) -> Finding {
    let finding = (0..20).find_map(|seed| campaign(origin, varies, seed).finding).expect("a finding");
    let Origin { mut player, mut monitor, .. } = self::origin(&finding.plan, 0, &origin.goal);
    while monitor.look(player.run()).is_none() && player.position() <= finding.position {
        player.step(&finding.plan.interventions, &mut monitor);
    }
    assert_eq!((player.position(), player.moment()), (finding.position, finding.moment));
    finding
}

fn violation(property: &str) -> Goal {
    Goal::Violation(property.to_owned())
}

#[test]
fn any_slicing_gives_the_same_result() {
    let origin = origin(&bare("commit", 3, ""), 0, &Goal::AnyViolation);
    let mut sliced = Campaign::new(&origin, true, 7);
    let (slices, ended) = (0..).find_map(|slices| Some((slices, sliced.work(&mut || true)?))).expect("it ends");
    assert!(slices > 100 && ended.runs > 10 && ended.faults > 100 && ended.states > 100, "{slices} slices: {ended:?}");
    assert_eq!(ended, campaign(&origin, true, 7));
    assert_ne!(ended, campaign(&origin, true, 8));
}

#[test]
fn the_search_finds_rules_that_need_a_setting_a_clock_an_empty_disk_or_a_traitor() {
    let cases = [
        ("raft", 3, "even_majority", "election-safety"),
        ("clock", 3, "no_commit_wait", "external-consistency"),
        ("store", 3, "rejoins_empty", "write-on-majority"),
        ("rpc", 1, "fixed_window", "effect-once"),
        ("pbft", 4, "first_reply", "true-replies"),
    ];
    for (system, servers, mutant, property) in cases {
        let finding = find(&origin(&bare(system, servers, mutant), 0, &violation(property)), true);
        assert_eq!(finding.property.as_deref(), Some(property));
        assert!(is_promised(&finding.plan, property), "{mutant}");
    }
}

#[test]
fn the_settings_of_the_origin_stay() {
    let mut plan = bare("raft", 3, "no_up_to_date_check");
    plan.settings.push(Setting { name: "pre_vote".to_owned(), value: 1 });
    let origin = origin(&plan, 0, &Goal::AnyViolation);
    let draws = &mut Sequence::new(1, Purpose::Search, 0);
    let plans: Vec<Plan> = (0..50).filter_map(|_| setup::vary(&origin, "log-matching", false, draws)).map(|it| it.plan).collect();
    assert!(plans.iter().all(|varied| varied.setting("pre_vote") == Some(1) && varied.mutants == plan.mutants));
    assert!(plans.iter().any(|varied| varied.setting("check_quorum") == Some(0) && varied.cluster != plan.cluster));
}

#[test]
fn tight_runs_often_have_few_nodes_with_switches_off_and_a_limit_of_one() {
    let origin = origin(&bare("raft", 5, ""), 0, &Goal::AnyViolation);
    let count = |is_tight| {
        let draws = &mut Sequence::new(1, Purpose::Search, 0);
        let plans = (0..200).filter_map(|_| setup::vary(&origin, "log-matching", is_tight, draws)).map(|it| it.plan);
        let values = |plan: &Plan| ["pre_vote", "check_quorum", "max_entries_per_append"].map(|name| plan.setting(name));
        plans.filter(|plan| plan.cluster.servers == 3 && values(plan) == [Some(0), Some(0), Some(1)]).count()
    };
    assert!(count(true) >= 15 && count(false) <= 3, "{} and {}", count(true), count(false));
}

#[test]
fn a_search_from_the_cursor_only_adds_interventions() {
    let plan = Plan { mutants: vec!["no_persist_vote".to_owned()], ..library::empty_cluster("raft").expect("a system") };
    let origin = origin(&plan, 50_000, &violation("election-safety"));
    let finding = find(&origin, false);
    assert!(finding.plan.interventions.iter().all(|done| done.at >= origin.player.moment()));
    assert_eq!((Plan { interventions: Vec::new(), ..finding.plan }, finding.first), (plan, origin.player.position()));
}

#[test]
fn correct_cores_survive_a_campaign() {
    let cases = toolkit::systems().into_iter().filter(|info| !toolkit::runs_programs(info.id));
    for info in cases {
        let plan = library::empty_cluster(info.id).expect("a system");
        let mut campaign = Campaign::new(&origin(&plan, 0, &Goal::AnyViolation), true, 1);
        campaign.steps_max = netsplit_base::sample_or_all(STEPS / 8, STEPS);
        let ended = campaign.work(&mut || false).expect("nothing interrupts it");
        assert_eq!(ended.finding, None, "{}", info.id);
        assert!(ended.faults > 100, "{}", info.id);
    }
}

#[test]
fn interventions_can_break_an_assumption() {
    let with = |system, servers, actions: &[Action]| {
        let done = actions.iter().cloned().zip(0..).map(|(action, n)| Intervention::new(Moment::default(), n, action));
        Plan { interventions: done.collect(), ..bare(system, servers, "") }
    };
    let wipe = [Action::Restart { node: NodeId(0), empty: true }];
    assert!(!is_promised(&with("raft", 3, &wipe), "election-safety"));
    assert!(is_promised(&with("paxos", 3, &wipe), "agreement"));
    let drift = |rate_ppm| [Action::Clock { node: NodeId(0), act: ClockAct::Rate(rate_ppm) }];
    assert!(is_promised(&with("lock", 6, &drift(1_000)), "exclusion-by-belief"));
    assert!(!is_promised(&with("lock", 6, &drift(100_000)), "exclusion-by-belief"));
    assert!(is_promised(&with("lock", 6, &drift(100_000)), "unique-tokens"));
    let traitors = [0, 1].map(|node| Action::Traitor { node: NodeId(node), act: TraitorAct::Write });
    assert!(!is_promised(&with("pbft", 4, &traitors), "same-order"));
    assert!(is_promised(&with("pbft", 7, &traitors), "same-order"));
}
