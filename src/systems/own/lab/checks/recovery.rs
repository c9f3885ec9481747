//! The part of `requests-succeed` that an open-ended run adds: every client makes its rounds of the run's ending.

use super::quiet::Quiet;
use super::{Operation, Own, PropertyId, Step, calls, notes};
use crate::core::workload::Op;
use netsplit_base::{NodeId, Note};
use netsplit_contract::keys;
use netsplit_node::Outcome;
use netsplit_sim::World;
use netsplit_sim::fault_counts::FaultKind;
use netsplit_sim::kernel::Process;

/// Fails if this outcome leaves its client stuck, and no fault explains that.
pub(super) fn returned(step: &mut Step<'_>, quiet: &Quiet, operation: &Operation) {
    let (world, client) = (step.world, operation.op.client);
    let Some(ending) = &world.deployment().ending else { return };
    let Some(since_us) = ending.stuck_since_us(world, client) else { return };
    // Messages that a fault has delayed or doomed may still be under way when it is repaired.
    let settled_us = since_us + world.deployment().timing.recovery_us / 2;
    if quiet.since_us.max(quiet.client_loss_us) > settled_us || has_fault(world) || has_lost_data(world) {
        return;
    }
    let failed = furthest_failure(world, operation);
    let server = failed.request.target.unwrap_or_default();
    let is_refused = matches!(failed.returned, Some((.., Outcome::Fail)));
    let [who, verb, asked, refused] = [client.0.into(), verb_of(&failed.request.op), server.0.into(), is_refused.into()];
    let note = match failed.request.op.key() {
        Some(key) => Note::new(&notes::REQUESTS_SUCCEED_STUCK_KEY, [who, verb, asked, refused, key.into()]),
        None => Note::new(&notes::REQUESTS_SUCCEED_STUCK, [who, verb, asked, refused]),
    };
    step.fail(PropertyId::RequestsSucceed, note, &[failed.invoked.1], &[server, client]);
}

/// The reason why the check does not pass yet.
pub(super) fn open(world: &World<Own>) -> Option<Note> {
    let ending = world.deployment().ending.as_ref()?;
    let has_passed = ending.is_over(world) && (ending.has_succeeded(world) || has_lost_data(world));
    (!has_passed).then(|| Note::new(&notes::REQUESTS_SUCCEED_ENDING, []))
}

fn has_fault(world: &World<Own>) -> bool {
    let is_stopped = |node| world.process(NodeId(node as u16)) != Process::Running;
    (0..world.plan().cluster.nodes()).any(is_stopped) || world.kernel().links.all_cut().next().is_some()
}

/// No repair brings saved data back, and a correct protocol may refuse to go on without it.
fn has_lost_data(world: &World<Own>) -> bool {
    let kinds = [FaultKind::RestartEmpty, FaultKind::Corruption, FaultKind::Misdirection];
    kinds.into_iter().any(|kind| world.fault_counts().of(kind) > 0)
}

/// Of a client's last failure at each server, the one that came latest in its round. The other servers may be mere followers.
fn furthest_failure<'a>(world: &'a World<Own>, last: &'a Operation) -> &'a Operation {
    let operations = world.history().operations();
    let step_of = |operation: &Operation| operation.request.probe.map(|probe| probe.step);
    let mut furthest = last;
    for operation in (0..operations.len()).rev().map(|place| &operations[place]) {
        if operation.op.client != last.op.client || calls::response(operation).is_some() {
            continue;
        }
        if step_of(operation) > step_of(furthest) {
            furthest = operation;
        }
        if operation.request.probe.is_none_or(|probe| probe.misses == 0) {
            break;
        }
    }
    furthest
}

/// A request's verb as a note's argument.
fn verb_of(op: &Op) -> u64 {
    let verb = op.type_name().split('_').next().unwrap_or_default();
    keys::word(verb).unwrap_or(0)
}
