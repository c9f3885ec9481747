//! The violations that no broken rule causes. Here the checker and the bus are given different designs.

use super::Checks;
use crate::EventBus;
use netsplit_base::NodeId;
use netsplit_base::time::SECOND;
use netsplit_contract::checker::Checker;
use netsplit_contract::system::System;
use netsplit_contract::verdict::Status;
use netsplit_sim::World;
use netsplit_sim::plan::{Action, Operation, Plan, PlannedAction, PlannedOperation};
use netsplit_sim::trace::NoTrace;
use std::sync::Arc;

/// One order for a queue that is down.
fn plan(source: &str, max_age_s: u32) -> Plan {
    let target = format!(r#"{{"queue": "Work", "max_age_s": {max_age_s}}}"#);
    let design = format!(
        r#"{{"queues": ["Work"], "rules": [{{"name": "All", "pattern": {{"source": ["{source}"]}}, "targets": [{target}]}}]}}"#
    );
    let mut plan = Plan { design: Some(design), ..Plan::new("bus", 4, 1) };
    plan.cluster.clients = 1;
    let operation = Operation { verb: "order".to_owned(), key: "book".to_owned(), args: vec![80], target: None };
    plan.workload.operations.push(PlannedOperation { at_us: SECOND, client: NodeId(4), operation });
    plan.faults.push(PlannedAction { at_us: 1, action: Action::Crash(NodeId(3)) });
    plan
}

/// The sentences of the violations in two hours of one plan, as a checker for another plan finds them.
fn findings(played: Plan, expected: &Plan) -> Vec<&'static str> {
    let mut checks = Checks::new(EventBus::deploy(expected).unwrap().design);
    let deployment = EventBus::deploy(&played).unwrap();
    let mut world = World::new(Arc::new(played), deployment);
    while let Some(event) = world.step(&mut NoTrace).filter(|event| event.at_us < 7_200 * SECOND) {
        checks.step(&event, &world);
    }
    checks
        .verdicts(&world)
        .iter()
        .filter(|verdict| verdict.status == Status::Violated)
        .map(|verdict| verdict.note.kind.key)
        .collect()
}

#[test]
fn a_bus_that_retries_past_the_age_limit_is_found() {
    assert_eq!(findings(plan("orders", 60), &plan("orders", 60)), [""; 0]);
    assert_eq!(findings(plan("orders", 86_400), &plan("orders", 60)), ["bus.nothing-dropped.overdue"]);
}

#[test]
fn a_bus_that_misses_or_invents_a_match_is_found() {
    assert_eq!(findings(plan("other", 60), &plan("orders", 60)), ["bus.all-accounted-for.miscounted"]);
    assert_eq!(findings(plan("orders", 60), &plan("other", 60)), ["bus.all-accounted-for.miscounted"]);
}
