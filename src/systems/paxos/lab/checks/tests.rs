//! Violations that no broken rule causes. The scenarios show the others.

use super::{Checks, PropertyId, ViolationSink};
use crate::Paxos;
use crate::core::value::{Proposal, Value};
use netsplit_base::{EventId, NodeId};
use netsplit_contract::checker::Checker;
use netsplit_contract::system::System;
use netsplit_sim::World;
use netsplit_sim::plan::{Operation, Plan, PlannedOperation, Setting};
use netsplit_sim::trace::{Event, EventKind, NoTrace};
use std::sync::Arc;

fn plan(mode: i64, verb: &str, args: &[u64]) -> Plan {
    let mut plan = Plan::new("paxos", 3, 1);
    plan.cluster.clients = 1;
    plan.settings = vec![Setting { name: "mode".to_owned(), value: mode }];
    let operation = Operation { verb: verb.to_owned(), key: "x".to_owned(), args: args.to_vec(), target: None };
    plan.workload.operations = vec![PlannedOperation { at_us: 500_000, client: NodeId(3), operation }];
    plan
}

/// Runs a plan for a second, and lets `tamper` change the checks after each event.
fn checks_after(plan: Plan, tamper: impl Fn(&mut Checks)) -> Checks {
    let paxos = Paxos::deploy(&plan).expect("the plan opens");
    let mut checks = paxos.checks(plan.cluster);
    let mut world = World::new(Arc::new(plan), paxos);
    while let Some(event) = world.step(&mut NoTrace).filter(|event| event.at_us < 1_000_000) {
        checks.step(&event, &world);
        tamper(&mut checks);
    }
    assert_eq!(world.history().count("ok"), 1);
    checks
}

#[test]
fn a_chosen_value_without_a_request_violates_validity() {
    for plan in [plan(0, "propose", &[]), plan(1, "put", &[7])] {
        assert_eq!(checks_after(plan.clone(), |_| {}).violations.count(), 0);
        let checks = checks_after(plan, |checks| checks.requested = Default::default());
        assert!(checks.violations.has(PropertyId::Validity) && checks.violations.count() == 1);
    }
}

#[test]
fn a_slot_that_is_not_the_next_one_violates_equal_prefixes() {
    let mut checks = checks_after(plan(1, "put", &[7]), |_| {});
    let (id, kind) = (EventId::NONE, EventKind::Delivered);
    let event = Event { id, at_us: 0, cause: id, item: id, kind, sub: 0, peer: NodeId(0), detail: 0 };
    for (slot, is_violated) in [(2, false), (4, true)] {
        let sink = &mut ViolationSink { event: &event, node: NodeId(0), is_single: false, violations: &mut checks.violations };
        checks.prefixes.execute(Proposal { slot, value: Value::NO_OP }, sink);
        assert_eq!(checks.violations.has(PropertyId::EqualPrefixes), is_violated);
    }
}
