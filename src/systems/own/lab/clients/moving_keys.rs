//! The requests of `lin-kv` under the design's `operations_per_key`. One key is busy at a time, and the earlier ones are only read.

use crate::Own;
use crate::checks::calls::is_update;
use crate::core::workload::Op;
use netsplit_base::random::Sequence;
use netsplit_contract::keys::LETTERS;
use netsplit_sim::World;
use netsplit_sim::plan::Generator;

/// The greatest number of keys by which a read goes back.
const BACK_MAX: u64 = 4;
/// The number of recent operations in which a `cas` looks for the value to expect.
const RECENT: usize = 32;

/// Gives a generated operation its key. The keys start at `k3`, so a test's own requests can keep `z` to themselves.
pub(crate) fn aim(op: &mut Op, world: &World<Own>, generator: &Generator, turn: usize, draws: &mut Sequence) {
    let Some(operations_per_key) = world.deployment().operations_per_key else { return };
    let mut place = turn as u64 / operations_per_key;
    if op.is_read() && draws.chance(500_000) {
        place = place.saturating_sub(draws.range(1, BACK_MAX));
    }
    let number = LETTERS + (place % u64::from(generator.keys.max(1))) as u32;
    match op {
        Op::Read { key } | Op::Write { key, .. } => *key = number,
        Op::Cas { key, from, .. } => (*key, *from) = (number, last_written(world, number).unwrap_or(*from)),
        _ => {}
    }
}

/// The value of a key's latest acknowledged update. A `cas` that expects another seldom swaps, and then proves little.
fn last_written(world: &World<Own>, wanted: u32) -> Option<i64> {
    let mut last = None;
    for operation in world.history().operations().latest(RECENT) {
        if let Op::Write { key, value } | Op::Cas { key, to: value, .. } = operation.request.op
            && key == wanted
            && is_update(operation)
        {
            last = Some(value);
        }
    }
    last
}
