//! Making a failure shorter.

use crate::support::lab::{lab_at, session_of};
use crate::support::scenarios::plan_of;
use crate::support::swarm::{self, Spec};
use netsplit_base::time::SECOND;
use netsplit_contract::inspect::Status;
use netsplit_lab::failure::ShortestRow;
use netsplit_lab::playback::Playback;
use netsplit_sim::plan::{Intervention, Moment, Plan};
use netsplit_timeline::Stop;
use netsplit_timeline::shrink::Shrinker;

const PROPERTY: &str = "election-safety";
const END_US: u64 = 4 * SECOND;

/// The first run with random faults in which a candidate that does not record its own vote does harm.
fn failing_plan() -> Plan {
    let spec = Spec { start_us: SECOND, end_us: END_US, damaged_disks_max: 0, amnesia: false };
    for seed in 0..2_000 {
        let mut plan = Plan { seed, mutants: vec!["no_self_vote".to_owned()], ..plan_of("raft/leader-crash") };
        let mut faults = swarm::generate(&plan, &spec);
        faults.sort_by_key(|fault| fault.at_us);
        for (n, fault) in (0..).zip(faults) {
            plan.interventions.push(Intervention::new(Moment { at_us: fault.at_us, executed: 0 }, n, fault.action));
        }
        if !violates(plan.clone(), Vec::new(), PROPERTY, END_US)
            && violates(plan.clone(), plan.interventions.clone(), PROPERTY, END_US)
        {
            return plan;
        }
    }
    panic!("no seed violates {PROPERTY}");
}

fn shorten(lab: &mut Playback, property: &str, budget: u64) -> Shrinker {
    let mut shortest = lab.shortener().begin(property).expect("it is violated");
    while !shortest.slice(budget) {}
    shortest
}

/// Whether the property is violated in a run of its own no later than at a time.
fn violates(plan: Plan, script: Vec<Intervention>, property: &str, at_us: u64) -> bool {
    let plan = Plan { interventions: script, ..plan };
    let mut session = session_of(plan);
    session.seek_time(at_us);
    session.run().verdicts().iter().any(|verdict| verdict.property == property && verdict.status == Status::Violated)
}

#[test]
fn a_shrunk_run_is_minimal() {
    let plan = failing_plan();
    let mut lab = lab_at(plan.clone(), END_US);
    let whole = lab.shortener().begin(PROPERTY).expect("it is violated").best().clone();
    let long = whole.script.len();
    let shortest = shorten(&mut lab, PROPERTY, u64::MAX);
    let best = shortest.best().clone();
    assert!(best.script.len() + 3 <= long, "{} of {long}", best.script.len());
    assert!(best.at_us <= whole.at_us);
    assert_eq!(best.script.len() + shortest.left_out().len(), long, "nothing is forgotten");
    assert!(violates(plan.clone(), best.script.clone(), PROPERTY, best.at_us));
    for n in 0..best.script.len() {
        let mut less = best.script.clone();
        let out = less.remove(n);
        assert!(!violates(plan.clone(), less, PROPERTY, best.at_us), "{:?} is not needed", out.action);
    }
    for budget in [1, 100] {
        let again = shorten(&mut lab, PROPERTY, budget);
        assert_eq!((again.best(), again.left_out(), again.runs()), (&best, shortest.left_out(), shortest.runs()));
    }

    let mut arriving = lab.shortener().begin_branch(best.clone()).expect("it can be reached");
    let short = loop {
        if let Some(row) = lab.shortener().arrive(&mut arriving, &mut |_| true).expect("it can be reached") {
            break row;
        }
    };
    let said = ShortestRow::new(lab.run(), &shortest, short.clone());
    assert_eq!((said.kept.len(), said.left_out.len()), (best.script.len(), shortest.left_out().len()));
    lab.switch_branch(short.branch).expect("it exists");
    let job = lab.seek_event(short.event);
    lab.work(&mut |_| false);
    assert_eq!(lab.job(job), netsplit_lab::playback::JobState::Ended(Stop::Reached));
    assert!(lab.run().session().run().verdicts().iter().any(|v| v.property == PROPERTY && v.status == Status::Violated));
    assert!(lab.shortener().begin("no-such-property").is_none());
}
