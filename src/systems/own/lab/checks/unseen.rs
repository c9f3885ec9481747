//! The reasons why a run with successful requests has not shown that its data survived.

use super::{Operation, Own, calls, notes};
use crate::core::client::final_read;
use crate::core::txn::TxnStep;
use crate::core::workload::Op;
use litemap::LiteMap;
use netsplit_base::Note;
use netsplit_sim::World;
use netsplit_sim::plan::Action;

/// The reason why `requests-succeed` does not pass, in a run whose plan has all faults.
pub(super) fn open(world: &World<Own>) -> Option<Note> {
    let design = &world.deployment().design;
    if !design.policy.knows_all_faults || final_read(design.workload).is_some() {
        None
    } else if has_unreadable_key(world) {
        Some(Note::new(&notes::REQUESTS_SUCCEED_NO_FINAL, []))
    } else {
        let restart_us = world.plan().faults.iter().find(|fault| matches!(fault.action, Action::Restart { .. }))?.at_us;
        let has_recovered = since(world, restart_us).any(|operation| calls::response(operation).is_some());
        (restart_us <= world.kernel().now_us() && !has_recovered)
            .then(|| Note::new(&notes::REQUESTS_SUCCEED_NO_RESTART, [restart_us]))
    }
}

/// Whether the final reads of some key have failed on every server that was asked. All polls count as one key.
fn has_unreadable_key(world: &World<Own>) -> bool {
    // By key, the servers that were asked as bits, and whether one has answered.
    let mut keys = LiteMap::<u32, (u128, bool)>::default();
    for operation in since(world, world.deployment().timing.final_reads_us).filter(|it| it.returned.is_some()) {
        let key = match &operation.request.op {
            Op::Read { key } => *key,
            Op::Txn(steps) => {
                if let [TxnStep::Read(key, _) | TxnStep::ReadList(key, _)] = steps[..] {
                    key
                } else {
                    continue;
                }
            }
            _ => 0,
        };
        let (asked, is_read) = keys.entry(key).or_default();
        *asked |= 1 << operation.request.target.unwrap_or_default().0;
        *is_read |= calls::response(operation).is_some();
    }
    let all = keys.values().fold(0, |all, (asked, _)| all | asked);
    keys.values().any(|state| *state == (all, false))
}

fn since(world: &World<Own>, at_us: u64) -> impl Iterator<Item = &Operation> {
    world.history().operations().iter_from(world.history().invoked_before(at_us))
}
