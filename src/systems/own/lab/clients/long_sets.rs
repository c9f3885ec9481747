//! Keeps the set of an open-ended run small. Reads and gossip carry all of it, so steady growth would cost the square of the time.

use crate::Own;
use crate::core::design::Workload;
use crate::core::workload::Op;
use netsplit_base::random::Sequence;
use netsplit_base::time::SECOND;
use netsplit_sim::World;
use netsplit_sim::fault_counts::FaultKind;

/// The number of turns that all keep their requests. Of the later ones, turn `t` does so with the chance `FULL_TURNS / t`.
const FULL_TURNS: u64 = 300;
/// The time after a repair in which the number of faults decides that chance instead, so that late faults meet new elements too.
const AFTER_REPAIR_US: u64 = 2 * SECOND;
/// The number of turns for which a fault then counts.
const TURNS_PER_FAULT: u64 = 15;
/// No generated element has this value.
const FILLER: i64 = 0;

/// The request that replaces the one of this turn, if any. It adds an element that the set soon has.
pub(crate) fn filler(world: &World<Own>, turn: usize, draws: &mut Sequence) -> Option<Op> {
    let design = &world.deployment().design;
    let op = match design.workload {
        Workload::Broadcast if design.policy.is_open_ended => Op::Broadcast(FILLER),
        Workload::GSet if design.policy.is_open_ended => Op::Insert(FILLER),
        _ => return None,
    };
    let mut age = turn as u64;
    if world.kernel().now_us() < world.kernel().repairs.latest_us() + AFTER_REPAIR_US {
        let kinds = [FaultKind::Crash, FaultKind::Pause, FaultKind::CutIslands, FaultKind::CutIsolate, FaultKind::Delay];
        let faults: u64 = kinds.iter().map(|kind| u64::from(world.fault_counts().of(*kind))).sum();
        age = age.min(faults * TURNS_PER_FAULT);
    }
    (draws.range(0, age) > FULL_TURNS).then_some(op)
}
