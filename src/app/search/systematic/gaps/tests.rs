//! The search does what a plan's own run does or names a gap, and it does nothing that the plan rules out.

use super::Gap;
use crate::breadth::{Expander, Frontier, Model, replay};
use crate::origin::Origin;
use crate::systematic::state_tests::{Case, PUT, plan};
use crate::systematic::{Bounds, Continuations, State, Step, all_links, equally_marked, is_message};
use crate::{Finding, Goal, on_threads};
use netsplit_base::NodeId;
use netsplit_base::time::{MS, SECOND};
use netsplit_contract::inspect::Status;
use netsplit_scenario::library;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_sim::links::message_id;
use netsplit_sim::plan::{
    Action, ChannelPatch, ChannelRule, Cut, DiskAct, Intervention, MessageAct, Moment, Plan, PlannedAction, Selector,
};
use netsplit_sim::trace::{EventKind, NoTrace};
use netsplit_sim::traitor::TraitorAct;
use netsplit_timeline::player::{Player, Stepped};
use netsplit_timeline::predicate::{Compare, Count, Operand, Predicate, Test};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;
use std::collections::{BTreeMap, BTreeSet};

const ELECTION: Case = ("raft", 3, &[("pre_vote", 0)], &[]);
const NO_CRASH: Bounds = Bounds { depth: 6, crashes: 0, losses: 0, epochs: None, symmetry: true, states: 20_000 };

fn model(plan: &Plan, from_us: u64, goal: &Goal, bounds: Bounds) -> Continuations {
    Continuations::new(Origin::new(plan, Moment { at_us: from_us, executed: 0 }, goal).unwrap(), bounds).unwrap()
}

fn search(plan: &Plan, from_us: u64, goal: &Goal, bounds: Bounds) -> Option<Finding> {
    let model = || model(plan, from_us, goal, bounds);
    let mut frontier = Frontier::new(&model(), bounds.depth, bounds.states);
    on_threads(&mut frontier, 1, || Expander::new(model()), |_| true);
    frontier.path().map(|path| model().finding(path).unwrap())
}

fn happens(key: &str) -> Goal {
    Goal::Condition(Predicate::Event { key: key.to_owned(), node: None, times: Count::AtLeast(1) })
}

fn with(plan: &Plan, faults: &[(u64, Action)]) -> Plan {
    let faults = faults.iter().map(|(at_us, action)| PlannedAction { at_us: *at_us, action: action.clone() }).collect();
    Plan { faults, ..plan.clone() }
}

fn rule(set: ChannelPatch) -> ChannelRule {
    ChannelRule { select: Selector::default(), set }
}

fn successors(model: &Continuations, state: &State) -> Vec<(Step, State)> {
    let mut steps = Vec::new();
    model.steps(state, &mut steps);
    steps.into_iter().filter_map(|step| Some((step, model.take(state, &step)?))).collect()
}

#[test]
fn each_gap_is_named_for_the_plans_that_have_it() {
    let gaps = |plan: &Plan, from_us, bounds| model(plan, from_us, &Goal::AnyViolation, bounds).gaps(plan);
    let (raft, pbft, one_crash) = (plan(ELECTION, 0, 0), plan(("pbft", 4, &[], &[]), 0, 0), Bounds::default());
    assert_eq!([gaps(&raft, 0, one_crash), gaps(&pbft, 0, one_crash)], [[], []]);

    let writes = with(&pbft, &[(MS, Action::Traitor { node: NodeId(0), act: TraitorAct::Write })]);
    assert_eq!([gaps(&writes, 0, one_crash), gaps(&writes, 2 * MS, one_crash)], [[Gap::Drafts]; 2]);
    let duplicating = Action::Channel(rule(ChannelPatch { duplicate_ppm: Some(1), ..ChannelPatch::default() }));
    assert_eq!(gaps(&with(&raft, &[(SECOND, duplicating)]), 0, one_crash), [Gap::Duplicates]);
    for act in [DiskAct::TornTail(1), DiskAct::LoseUnsynced(500_000)] {
        let plan = with(&raft, &[(0, Action::Disk { node: NodeId(0), act })]);
        assert_eq!([gaps(&plan, 0, one_crash), gaps(&plan, 0, NO_CRASH)], [vec![Gap::PartialWrites], vec![]]);
    }
    assert_eq!(gaps(&plan(("rpc", 1, &[], &[]), 0, 0), 0, one_crash), [Gap::Clocks]);
    let later = Intervention::new(Moment { at_us: SECOND, executed: 0 }, 0, Action::Crash(NodeId(0)));
    assert_eq!(gaps(&Plan { interventions: vec![later], ..raft.clone() }, 0, one_crash), [Gap::LaterActions]);

    // The search elects a leader sooner than the run does, so more heartbeats come before the fault.
    let mut slow = with(&raft, &[(SECOND, Action::Crash(NodeId(0)))]);
    (slow.network.default.delay_us_min, slow.network.default.delay_us_max) = (40 * MS, 40 * MS);
    assert_eq!(gaps(&slow, 0, one_crash), [Gap::Timing]);
    // The search never loses a message by chance.
    let mut lossy = raft.clone();
    lossy.network.default.loss_ppm = 300_000;
    assert_eq!(model(&lossy, 0, &happens("world.lost"), NO_CRASH).gaps(&lossy).last(), Some(&Gap::OwnRun));

    for gap in [Gap::Drafts, Gap::Duplicates, Gap::PartialWrites, Gap::Clocks, Gap::LaterActions, Gap::Timing, Gap::OwnRun] {
        assert!(gap.sentence(Lang::En).ends_with('.'), "{gap:?}");
    }
}

#[test]
fn a_request_comes_now_or_at_its_own_time() {
    let model = model(&plan(("commit", 3, &[], &[PUT]), SECOND, 1), 0, &Goal::AnyViolation, NO_CRASH);
    let times: Vec<u64> = successors(&model, &model.start()).iter().map(|(_, next)| next.player.run().now_us()).collect();
    assert_eq!(times, [0, SECOND]);
}

#[test]
fn a_message_that_is_always_lost_never_arrives() {
    let (raft, loses_all) = (plan(ELECTION, 0, 0), rule(ChannelPatch { loss_ppm: Some(1_000_000), ..ChannelPatch::default() }));
    let [mut ruled, mut nearly] = [raft.clone(), raft.clone()];
    ruled.network.rules.push(loses_all.clone());
    nearly.network.default.loss_ppm = 999_999;
    let vote = |plan: &Plan| search(plan, 0, &happens("raft.grants-vote"), NO_CRASH);
    assert_eq!([vote(&ruled), vote(&with(&raft, &[(MS, Action::Channel(loses_all.clone()))]))], [None, None]);
    assert!(vote(&nearly).is_some());
    // A message that was sent before the rule still arrives.
    assert!(vote(&with(&raft, &[(160 * MS, Action::Channel(loses_all))])).is_some());

    let found = search(&ruled, 0, &happens("raft.times-out"), NO_CRASH).unwrap();
    let mut player = Player::new(toolkit::open(&found.plan).unwrap());
    for _ in 0..100 {
        let stepped = player.step(&found.plan.interventions, &mut NoTrace);
        assert!(matches!(stepped, Stepped::Event(event) | Stepped::Acted(event) if event.kind != EventKind::Delivered));
    }
}

#[test]
fn a_recorded_run_that_delivers_such_a_message_still_replays() {
    let found = search(&plan(ELECTION, 0, 0), 0, &happens("raft.grants-vote"), NO_CRASH).unwrap();
    let fingerprint = |loss_ppm| {
        let mut plan = found.plan.clone();
        plan.network.default.loss_ppm = loss_ppm;
        let mut player = Player::new(toolkit::open(&plan).unwrap());
        (0..found.position).for_each(|_| _ = player.step(&plan.interventions, &mut NoTrace));
        player.fingerprint()
    };
    assert_eq!(fingerprint(1_000_000), fingerprint(0));
}

#[test]
fn a_message_waits_while_the_plan_holds_or_stalls_its_link() {
    let raft = plan(ELECTION, 0, 0);
    let links = all_links(&raft);
    let (hold, release) = ((MS, Action::Hold(links.clone())), (200 * MS, Action::Release(Vec::new())));
    for from_us in [0, 2 * MS] {
        let voted_us = |faults: &[(u64, Action)]| {
            search(&with(&raft, faults), from_us, &happens("raft.grants-vote"), NO_CRASH).map(|found| found.moment.at_us)
        };
        assert_eq!(voted_us(std::slice::from_ref(&hold)), None);
        assert_eq!(voted_us(&[hold.clone(), release.clone()]), Some(200 * MS));
        assert_eq!(voted_us(&[(MS, Action::Clog { links: links.clone(), for_us: 199 * MS })]), Some(200 * MS));
    }
}

#[test]
fn a_disk_that_never_loses_a_write_loses_none_in_the_search() {
    let keeps = (0..3).map(|node| (0, Action::Disk { node: NodeId(node), act: DiskAct::LoseUnsynced(0) }));
    let plan = with(&plan(ELECTION, 0, 0), &keeps.collect::<Vec<_>>());
    let mut player = Player::new(toolkit::open(&plan).unwrap());
    while !player.run().enabled().iter().any(|item| item.kind == EventKind::Persisted) {
        player.step(&[], &mut NoTrace);
    }
    let model = Continuations::new(Origin::new(&plan, player.moment(), &Goal::AnyViolation).unwrap(), Bounds::default()).unwrap();
    for (_, next) in successors(&model, &model.start()) {
        for (step, last) in successors(&model, &next) {
            assert_eq!(last.player.run().fired().of(FaultKind::UnsyncedLost), 0, "{step:?}");
        }
    }
}

#[test]
fn a_fingerprint_knows_which_message_a_planned_fault_will_hit() {
    // Both runs have the same state, but only in the first is S1's next message the one that the plan drops.
    let fingerprint = |n| {
        let drop = Action::Message { message: message_id((NodeId(0), NodeId(1)), n), act: MessageAct::Drop };
        let model = model(&with(&plan(ELECTION, 0, 0), &[(SECOND, drop)]), 0, &Goal::AnyViolation, NO_CRASH);
        model.fingerprint(&model.start())
    };
    assert_ne!(fingerprint(0), fingerprint(1));
}

#[test]
fn a_tested_field_stays_with_its_node() {
    let test = Test { field: "term".to_owned(), compare: Compare::Equal, with: Operand::Int(9) };
    let goal = Goal::Condition(Predicate::Nodes { of: Vec::new(), count: Count::AtLeast(1), tests: vec![test] });
    let model = model(&plan(ELECTION, 0, 0), 0, &goal, NO_CRASH);
    let marks = |state: &State| state.monitor.node_marks(state.player.run());
    let before = marks(&model.start());
    let timeouts = successors(&model, &model.start());
    assert_eq!((timeouts.len(), model.interchangeable.len()), (3, 3));
    for (node, (step, next)) in timeouts.iter().enumerate() {
        assert!(matches!(step, Step::Item(item, _) if !is_message(*item)));
        let changed: Vec<usize> = (0..3).filter(|at| marks(next)[*at] != before[*at]).collect();
        assert_eq!(changed, [node]);
        let renamed = equally_marked(&model.interchangeable, &marks(next));
        assert!(renamed.len() == 2 && !renamed.contains(&NodeId(node as u16)), "{renamed:?}");
    }
    // The field could be a statistic that the state lacks, so these three states must not merge.
    let prints: BTreeSet<u64> = timeouts.iter().map(|(_, next)| model.fingerprint(next)).collect();
    assert_eq!(prints.len(), 3);
}

#[test]
fn a_breaker_rests_until_the_requests_that_come_after_its_rest() {
    const SETTINGS: &[(&str, i64)] = &[
        ("attempts", 1),
        ("breaker_least", 1),
        ("breaker_percent", 50),
        ("breaker_rest_us", 2_000_000),
        ("timeout_us", 300_000),
    ];
    let mut plan = with(&plan(("rpc", 1, SETTINGS, &[("read", &[])]), 0, 3), &[(MS, Action::Cut(Cut::Isolate(NodeId(0))))]);
    plan.mutants.push("half_open_floods".to_owned());
    for (planned, at_ms) in plan.workload.operations.iter_mut().zip([10, 3_000, 3_010]) {
        (planned.at_us, planned.client) = (at_ms * MS, NodeId(1));
    }
    assert!(search(&plan, 0, &Goal::AnyViolation, Bounds { depth: 12, ..NO_CRASH }).is_some());
}

/// The first property that a plan's run violates by this time.
fn first_violation(plan: &Plan, until_us: u64) -> Option<&'static str> {
    let mut player = Player::new(toolkit::open(plan).unwrap());
    while player.run().violation_count() == 0 && player.next_us(&plan.interventions).is_some_and(|next_us| next_us <= until_us) {
        player.step(&plan.interventions, &mut NoTrace);
    }
    let violated = player.run().verdicts().into_iter().find(|it| it.status == Status::Violated);
    violated.map(|verdict| verdict.property)
}

#[test]
fn the_run_of_each_scenario_is_retraced_or_a_gap_is_named() {
    let (mut all, mut retraced, mut without_gaps, mut violations) = (0, 0, 0, 0);
    let mut named = BTreeMap::new();
    let scenarios = library::all().iter().filter(|scenario| !toolkit::runs_programs(&scenario.system));
    for (index, scenario) in scenarios.enumerate() {
        // A sample also tries each broken rule, until it has retraced one violation.
        let is_needed = violations == 0 && !scenario.plan.mutants.is_empty();
        if !is_needed && !index.is_multiple_of(netsplit_base::sample_or_all(20, 1)) {
            continue;
        }
        let compiled = library::compiled(&scenario.id).unwrap().unwrap();
        for plan in compiled.plan.runs().iter().map(|which| toolkit::alone(&compiled.plan, *which)) {
            let origin = Origin::new(&plan, Moment::default(), &Goal::AnyViolation).unwrap();
            let Ok(model) = Continuations::new(origin, Bounds::default()) else { continue };
            let own = model.retrace();
            let gaps = model.gaps_after(&own, &plan);
            all += 1;
            retraced += usize::from(!own.has_strayed && !own.misses_goal);
            without_gaps += usize::from(gaps.is_empty());
            gaps.iter().for_each(|gap| *named.entry(format!("{gap:?}")).or_insert(0) += 1);
            if gaps.is_empty() {
                // The path must exist for the breadth-first search, and its plan must fail as the scenario's own run does.
                assert!(!own.has_strayed && replay(&model, &own.path).is_some(), "{}", scenario.id);
                if let Some(property) = first_violation(&plan, compiled.lesson.end_us) {
                    let found = model.finding(&own.path).unwrap_or_else(|| panic!("{} violates {property}", scenario.id));
                    assert_eq!(first_violation(&found.plan, found.moment.at_us), Some(property), "{}", scenario.id);
                    violations += 1;
                }
            }
        }
    }
    println!("{all} runs: {retraced} retraced, {without_gaps} without gaps, {violations} of those violate; {named:?}");
    // Naming a gap for every plan would pass the checks above.
    let covers_the_course = 2 * retraced > all && 5 * without_gaps > all && violations >= 10;
    assert!(netsplit_base::sample_or_all(violations > 0, covers_the_course));
}
