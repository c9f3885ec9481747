//! The systematic search finds shortest runs, replays them, and raises no false alarm.

use super::{Bounds, Continuations};
use crate::breadth::{Expander, Frontier, Model};
use crate::origin::Origin;
use crate::{End, Finding, Goal, first_plan, on_threads};
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::Status;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_sim::plan::{Action, Moment, Plan, Setting};
use netsplit_sim::trace::{EventKind, NoTrace};
use netsplit_timeline::player::{Player, Stepped};
use netsplit_timeline::predicate::{Count, Predicate};
use netsplit_toolkit as toolkit;

fn plan(system: &str, mutants: &[&str]) -> Plan {
    let plan = first_plan(system).expect("a system");
    Plan { mutants: mutants.iter().map(|id| (*id).to_owned()).collect(), ..plan }
}

fn raft_without_pre_vote(mutants: &[&str]) -> Plan {
    Plan { settings: vec![Setting { name: "pre_vote".to_owned(), value: 0 }], ..plan("raft", mutants) }
}

fn search(plan: &Plan, from: Moment, goal: &Goal, bounds: Bounds) -> (Frontier, Option<Finding>) {
    let model = || Continuations::new(Origin::new(plan, from, goal).unwrap(), bounds).unwrap();
    let mut frontier = Frontier::new(&model(), bounds.depth, bounds.states);
    on_threads(&mut frontier, 1, || Expander::new(model()), |_| true);
    let finding = frontier.path().map(|path| model().finding(path).expect("the path leads to the goal"));
    (frontier, finding)
}

/// Plays a finding's plan as a timeline does, up to a position.
fn replay(finding: &Finding, position: u64) -> Player {
    let mut player = Player::new(toolkit::open(&finding.plan).unwrap());
    while player.position() < position {
        let stepped = player.step(&finding.plan.interventions, &mut NoTrace);
        assert!(matches!(stepped, Stepped::Event(_) | Stepped::Acted(_)), "{stepped:?}");
    }
    player
}

fn assert_violates_at_its_end(finding: &Finding) {
    let is_violated = |position| {
        let verdicts = replay(finding, position).run().verdicts();
        verdicts.iter().any(|verdict| Some(verdict.property) == finding.property.as_deref() && verdict.status == Status::Violated)
    };
    assert!(is_violated(finding.position) && !is_violated(finding.position - 1));
    assert_eq!(replay(finding, finding.position).moment(), finding.moment);
}

fn happens(key: &str, times: u32) -> Goal {
    Goal::Condition(Predicate::Event { key: key.to_owned(), node: None, times: Count::AtLeast(times) })
}

#[test]
fn a_vote_that_is_not_saved_gives_two_leaders_in_eight_steps_and_needs_the_crash() {
    let (plan, goal) = (raft_without_pre_vote(&["no_persist_vote"]), Goal::Violation("election-safety".to_owned()));
    let bounds = Bounds { depth: 9, epochs: Some(1), ..Bounds::default() };
    let (frontier, finding) = search(&plan, Moment::default(), &goal, bounds);
    let finding = finding.expect("two leaders");
    assert_eq!((finding.steps.len(), frontier.complete_depth()), (8, 8));
    assert_violates_at_its_end(&finding);
    assert_eq!(search(&plan, Moment::default(), &goal, Bounds { crashes: 0, ..bounds }).0.end(), Some(End::Depth));
    assert_eq!(search(&raft_without_pre_vote(&[]), Moment::default(), &goal, bounds).0.end(), Some(End::Depth));
}

#[test]
fn a_crash_can_come_between_a_reply_and_its_write() {
    let (_, finding) = search(&plan("commit", &["vote_before_save"]), Moment::default(), &Goal::AnyViolation, Bounds::default());
    assert_violates_at_its_end(&finding.expect("a forgotten vote"));
}

#[test]
fn no_correct_system_fails() {
    let cases = toolkit::systems().into_iter().filter(|info| !toolkit::runs_programs(info.id));
    for info in cases {
        let bounds = Bounds { losses: 1, states: 2_000, ..Bounds::default() };
        let (frontier, finding) = search(&plan(info.id, &[]), Moment::default(), &Goal::AnyViolation, bounds);
        assert_eq!(finding, None);
        assert!(frontier.complete_depth() >= 3, "{}", info.id);
    }
}

#[test]
fn a_search_from_a_cursor_keeps_the_past_and_no_timer_is_early_or_late() {
    let (plan, from) = (raft_without_pre_vote(&[]), Moment { at_us: SECOND, executed: 0 });
    let (_, finding) = search(&plan, from, &happens("raft.times-out", 2), Bounds { crashes: 0, ..Bounds::default() });
    let finding = finding.expect("a follower times out");
    let origin = Origin::new(&plan, from, &Goal::AnyViolation).unwrap();
    assert_eq!(replay(&finding, finding.first).fingerprint(), origin.player.fingerprint());
    // The leader's heartbeats are due every 50 ms, and a follower waits at least 150 ms for the next one.
    assert!(finding.moment.at_us >= SECOND + 100_000 && finding.steps.len() >= 3, "{finding:?}");
}

#[test]
fn a_condition_counts_events_that_leave_no_trace_in_the_state() {
    let bounds = Bounds { crashes: 0, losses: 3, depth: 6, ..Bounds::default() };
    let (_, finding) = search(&plan("raft", &[]), Moment::default(), &happens("world.message", 3), bounds);
    let finding = finding.expect("two timeouts and three losses");
    assert_eq!(finding.steps.len(), 5);
    assert_eq!(finding.plan.interventions.iter().filter(|done| matches!(done.action, Action::Message { .. })).count(), 3);
}

#[test]
fn a_run_goes_on_normally_after_the_finding() {
    let (_, finding) = search(&plan("raft", &[]), Moment::default(), &happens("raft.times-out-pre", 1), Bounds::default());
    let finding = finding.expect("a timeout");
    let later = replay(&finding, finding.position + 200);
    assert!(later.run().nodes().iter().any(|node| node.role.name() == "leader"));
}

#[test]
fn a_crash_can_lose_a_write_that_is_pending_at_the_cursor() {
    let plan = plan("raft", &[]);
    let mut player = Player::new(toolkit::open(&plan).unwrap());
    while !player.run().enabled().iter().any(|item| item.kind == EventKind::Persisted) {
        player.step(&[], &mut NoTrace);
    }
    let origin = Origin::new(&plan, player.moment(), &Goal::AnyViolation).unwrap();
    let model = Continuations::new(origin, Bounds::default()).unwrap();
    let mut steps = Vec::new();
    model.steps(&model.start(), &mut steps);
    let mut next = steps.iter().filter_map(|step| model.take(&model.start(), step));
    assert!(next.any(|state| state.player.run().fired().of(FaultKind::UnsyncedLost) > 0));
}

#[test]
fn a_condition_on_the_time_is_refused() {
    let goal = Goal::Condition(Predicate::Not(Box::new(Predicate::Time { at_us: SECOND })));
    let origin = Origin::new(&plan("raft", &[]), Moment::default(), &goal).unwrap();
    assert_eq!(Continuations::new(origin, Bounds::default()).unwrap_err().place, "until");
}
