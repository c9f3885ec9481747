//! Violations that no broken rule causes. The scenarios show the others.

use super::ledger::Ledger;
use super::{Checks, PropertyId, ViolationSink};
use crate::Pbft;
use crate::byzantine::core::output::Observation;
use netsplit_base::NodeId;
use netsplit_contract::checker::Checker;
use netsplit_contract::system::System;
use netsplit_sim::World;
use netsplit_sim::plan::{Operation, Plan, PlannedOperation};
use netsplit_sim::trace::{Event, NoTrace};
use std::sync::Arc;

/// Runs one request on four replicas, and lets `tamper` change the checks after each event.
fn checks_after(tamper: impl Fn(&mut Checks, &Event, &World<Pbft>)) -> Checks {
    let mut plan = Plan::new("pbft", 4, 1);
    plan.cluster.clients = 1;
    let operation = Operation { verb: "put".to_owned(), key: "x".to_owned(), args: vec![7], target: None };
    plan.workload.operations = vec![PlannedOperation { at_us: 1_000, client: NodeId(4), operation }];
    let pbft = Pbft::deploy(&plan).expect("the plan opens");
    let mut checks = pbft.checks(plan.cluster);
    let mut world = World::new(Arc::new(plan), pbft);
    while let Some(event) = world.step(&mut NoTrace) {
        checks.step(&event, &world);
        tamper(&mut checks, &event, &world);
    }
    assert_eq!(world.history().count("ok"), 1);
    checks
}

/// Makes the checks believe that R0 executes its request a second time, this many positions later.
fn executed_again(distance: u64) -> Checks {
    checks_after(|checks, event, world| {
        let sink = &mut ViolationSink { event, node: NodeId(0), violations: &mut checks.violations };
        for observation in world.core(NodeId(0)).observed.iter().filter(|_| event.node() == Some(NodeId(0))) {
            if let Observation::Executed { number, digest, effect } = observation {
                checks.execution.execute(number + distance, *digest, effect.as_ref(), sink);
            }
        }
    })
}

#[test]
fn passing_on_a_signature_that_never_arrived_is_a_violation() {
    assert_eq!(checks_after(|_, _, _| {}).violations.count(), 0);
    // The ledger forgets that the primary has received the client's signature.
    let checks = checks_after(|checks, _, _| checks.ledger = Ledger::new(4));
    assert!(checks.violations.has(PropertyId::OwnSignatures) && checks.violations.count() == 1);
}

#[test]
fn a_second_effect_of_a_request_is_a_violation() {
    let checks = executed_again(1);
    assert!(checks.violations.has(PropertyId::RequestedOnce) && checks.violations.count() == 1);
}

#[test]
fn a_skipped_position_is_a_violation() {
    assert!(executed_again(2).violations.has(PropertyId::SameOrder));
}
