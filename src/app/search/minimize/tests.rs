//! Checks the minimizer's results by replays from the start, which share no code with it.

#[allow(dead_code, reason = "these tests use a part of it")]
#[path = "../../../../tests/support/swarm.rs"]
mod swarm;

use super::super::goal::{Goal, GoalMonitor};
use super::*;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_sim::plan::{
    Action, ChannelPatch, ChannelRule, ClockPlan, Cluster, Generator, Intervention, Moment, PlannedAction, Selector, Setting,
};
use netsplit_timeline::player::Player;
use netsplit_timeline::predicate::{Count, Predicate};
use netsplit_toolkit as toolkit;

/// The finding of a plan, if it reaches the goal by this time.
fn replay(plan: &Plan, goal: &Goal, until_us: u64) -> Option<Finding> {
    let (mut player, mut monitor) = (Player::new(toolkit::open(plan).ok()?), GoalMonitor::new(goal));
    while player.next_us(&plan.interventions).is_some_and(|next_us| next_us <= until_us) {
        player.step(&plan.interventions, &mut monitor);
        if let Some(reached) = monitor.look(player.run()) {
            return Some(Finding::new(plan.clone(), 0, &player, reached));
        }
    }
    None
}

fn broken_raft() -> Plan {
    Plan { mutants: vec!["no_up_to_date_check".to_owned()], ..Plan::new("raft", 3, 1) }
}

fn lost_entry() -> Goal {
    Goal::Violation("leader-completeness".to_owned())
}

/// Findings with random faults, as interventions or planned, and with clients, a setting and a network that they may not need.
fn findings(is_planned: bool) -> impl Iterator<Item = Finding> {
    let noisy = move |seed| {
        let mut plan = Plan { seed, cluster: Cluster { servers: 3, clients: 2 }, ..broken_raft() };
        let mix = vec![("put".to_owned(), 1), ("get".to_owned(), 1)];
        let generator =
            Generator { start_us: 0, end_us: 9 * SECOND, every_us_min: 50 * MS, every_us_max: 400 * MS, keys: 2, mix };
        plan.workload.generator = Some(generator);
        plan.settings.push(Setting { name: "check_quorum".to_owned(), value: 0 });
        plan.network.default.duplicate_ppm = 1_000;
        let mut faults =
            swarm::generate(&plan, &swarm::Spec { start_us: MS, end_us: 4 * SECOND, damaged_disks_max: 0, amnesia: false });
        faults.sort_by_key(|fault| fault.at_us);
        if is_planned {
            return Plan { faults, ..plan };
        }
        let done = |(PlannedAction { at_us, action }, n)| Intervention::new(Moment { at_us, executed: 0 }, n, action);
        Plan { interventions: faults.into_iter().zip(0..).map(done).collect(), ..plan }
    };
    (0..500).filter_map(move |seed| replay(&noisy(seed), &lost_entry(), 5 * SECOND))
}

fn start_of(plan: &Plan, goal: &Goal) -> Origin {
    Origin::new(plan, Moment::default(), goal).unwrap()
}

fn minimized(origin: &Origin, finding: &Finding, varies: bool) -> Finding {
    Minimizer::new(origin, finding.clone(), varies).work(&mut || false).unwrap()
}

fn assert_replays(finding: &Finding, goal: &Goal) {
    let again = replay(&finding.plan, goal, finding.moment.at_us).expect("the finding reaches its goal");
    assert_eq!((again.position, again.moment, &again.property), (finding.position, finding.moment, &finding.property));
}

/// The plan without each item of a list.
fn without_each<T>(plan: &Plan, list: fn(&mut Plan) -> &mut Vec<T>) -> Vec<Plan> {
    let without = |at| {
        let mut plan = plan.clone();
        list(&mut plan).remove(at);
        plan
    };
    (0..list(&mut plan.clone()).len()).map(without).collect()
}

#[test]
fn no_intervention_can_be_left_out_and_the_rest_of_the_plan_stays() {
    let (goal, mut checked) = (lost_entry(), 0);
    for finding in findings(false).take(6) {
        let small = minimized(&start_of(&finding.plan, &goal), &finding, false);
        assert!(small.is_minimal && small.plan.interventions.len() < finding.plan.interventions.len());
        assert_eq!(Plan { interventions: finding.plan.interventions.clone(), ..small.plan.clone() }, finding.plan);
        assert_replays(&small, &goal);
        for done in &small.plan.interventions {
            assert!(finding.plan.interventions.iter().any(|old| (old.n, old.at) == (done.n, done.at)));
        }
        for plan in without_each(&small.plan, |plan| &mut plan.interventions) {
            assert_eq!(replay(&plan, &goal, small.moment.at_us), None);
            checked += 1;
        }
    }
    assert!(checked >= 6, "{checked}");
}

#[test]
fn no_part_of_a_varied_plan_can_be_left_out() {
    let (goal, mut checked, mut with_fewer_clients) = (lost_entry(), 0, 0);
    for finding in findings(true).take(4).chain(findings(false).take(4)) {
        let small = minimized(&start_of(&broken_raft(), &goal), &finding, true);
        assert!(small.is_minimal && small.plan.workload.generator.is_none(), "{small:?}");
        assert_replays(&small, &goal);
        let mut calm = small.plan.clone();
        calm.network.default.duplicate_ppm = 0;
        let smaller = [
            without_each(&small.plan, |plan| &mut plan.interventions),
            without_each(&small.plan, |plan| &mut plan.faults),
            without_each(&small.plan, |plan| &mut plan.workload.operations),
            without_each(&small.plan, |plan| &mut plan.settings),
            vec![calm],
        ];
        for plan in smaller.iter().flatten().filter(|plan| **plan != small.plan) {
            assert_eq!(replay(plan, &goal, small.moment.at_us), None);
            checked += 1;
        }
        with_fewer_clients += usize::from(small.plan.cluster.clients < 2);
    }
    assert!(checked >= 8 && with_fewer_clients > 0, "{checked}, {with_fewer_clients}");
}

#[test]
fn an_idle_skew_goes_although_its_drift_stays_and_so_does_the_idle_part_of_a_rule() {
    // Only a fast clock lets S1 time out this early.
    let event = |key: &str, node| Predicate::Event { key: key.to_owned(), node, times: Count::AtLeast(1) };
    let early = Predicate::Not(Box::new(Predicate::Time { at_us: 100 * MS }));
    let goal =
        Goal::Condition(Predicate::And(vec![event("raft.times-out-pre", Some(NodeId(0))), event("world.lost", None), early]));
    let bare = Plan::new("raft", 3, 1);
    let mut plan =
        Plan { clocks: vec![ClockPlan { node: NodeId(0), wall_offset_us: SECOND as i64, rate_ppm: 9_000_000 }], ..bare.clone() };
    let needed = ChannelPatch { loss_ppm: Some(1_000_000), ..ChannelPatch::default() };
    plan.network.rules.push(ChannelRule { select: Selector::default(), set: ChannelPatch { duplicate_ppm: Some(1), ..needed } });
    let small = minimized(&start_of(&bare, &goal), &replay(&plan, &goal, SECOND).unwrap(), true).plan;
    assert_eq!(small.clocks, [ClockPlan { wall_offset_us: 0, ..plan.clocks[0] }]);
    assert_eq!(small.network.rules[0].set, needed);
}

#[test]
fn the_result_does_not_depend_on_the_slices() {
    let (finding, origin) = (findings(false).next().unwrap(), start_of(&broken_raft(), &lost_entry()));
    let (mut minimizer, mut slices) = (Minimizer::new(&origin, finding.clone(), true), 0);
    let sliced = std::iter::repeat_with(|| minimizer.work(&mut || true)).inspect(|_| slices += 1).flatten().next();
    assert_eq!(sliced, Some(minimized(&origin, &finding, true)));
    assert!(slices > 10);
}

#[test]
fn a_finding_is_not_minimal_if_the_work_ran_out() {
    let (finding, origin) = (findings(false).next().unwrap(), start_of(&broken_raft(), &lost_entry()));
    let mut minimizer = Minimizer { events_left: 2 * finding.position, ..Minimizer::new(&origin, finding, true) };
    let unfinished = minimizer.work(&mut || false).unwrap();
    assert!(!unfinished.is_minimal);
    assert_replays(&unfinished, &lost_entry());
}

#[test]
fn the_interventions_before_the_origin_stay_and_a_condition_is_a_goal() {
    let goal =
        Goal::Condition(Predicate::Event { key: "world.paused".to_owned(), node: Some(NodeId(2)), times: Count::AtLeast(1) });
    let actions = [Action::Crash(NodeId(0)), Action::Pause(NodeId(1)), Action::Pause(NodeId(2)), Action::Resume(NodeId(1))];
    let done = |(n, action): (u32, _)| Intervention::new(Moment { at_us: u64::from(n + 1) * SECOND, executed: 0 }, n, action);
    let plan = Plan { interventions: (0..).zip(actions).map(done).collect(), ..Plan::new("raft", 3, 1) };
    let origin = Origin::new(&plan, Moment { at_us: 1_500 * MS, executed: 0 }, &goal).unwrap();
    let finding = Finding { first: origin.player.position(), ..replay(&plan, &goal, 9 * SECOND).unwrap() };
    for varies in [false, true] {
        let small = minimized(&origin, &finding, varies);
        assert_eq!(small.plan.interventions.iter().map(|done| done.n).collect::<Vec<_>>(), [0, 2]);
        assert_replays(&small, &goal);
    }
}
