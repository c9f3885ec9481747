//! The latencies of requests, and the time until a value is stable.

use super::{Own, final_reads};
use crate::core::workload::{Op, Response};
use netsplit_contract::system::CheckedWorld;
use netsplit_node::Outcome;
use rustc_hash::FxHashMap;
use serde::Serialize;

/// Quantiles of some durations. As in Jepsen, the quantile q of n durations is the one at index ⌊q × n⌋.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Latencies {
    /// The 50th percentile.
    pub median_us: u64,
    /// The 95th percentile.
    pub p95_us: u64,
    /// The 99th percentile.
    pub p99_us: u64,
    /// The longest duration.
    pub max_us: u64,
}

impl Latencies {
    pub(super) fn of(mut durations: Vec<u64>) -> Option<Latencies> {
        durations.sort_unstable();
        let max_us = *durations.last()?;
        let [median_us, p95_us, p99_us] = [50, 95, 99].map(|percent| durations[durations.len() * percent / 100]);
        Some(Latencies { median_us, p95_us, p99_us, max_us })
    }
}

/// A set's stable latencies: from the first reply that shows or acknowledges a value to the start of the last read without it.
/// A value that the very last read lacks has none.
pub(super) fn stable(run: &CheckedWorld<Own>) -> Option<Latencies> {
    let (mut known_us, mut reads) = (FxHashMap::<i64, u64>::default(), Vec::new());
    let mut learn = |value: i64, at_us: u64| _ = known_us.entry(value).and_modify(|us| *us = at_us.min(*us)).or_insert(at_us);
    let finals = final_reads(run);
    let ordinary = run.world().history().operations().iter().filter_map(|it| match &it.returned {
        Some((at_us, _, Outcome::Ok(response))) => Some((&it.request.op, it.invoked.0, *at_us, response)),
        _ => None,
    });
    let last = finals.iter().filter_map(|it| it.result.map(|(at_us, _, response)| (&it.op, it.invoked_us, at_us, response)));
    for (op, invoked_us, returned_us, response) in ordinary.chain(last) {
        if let Op::Broadcast(value) | Op::Insert(value) = op {
            learn(*value, returned_us);
        } else if let Response::Set(values) = response {
            values.iter().for_each(|value| learn(*value, returned_us));
            reads.push((invoked_us, values));
        }
    }
    let (mut present, mut latencies) = (reads.last()?.1.to_vec(), Vec::new());
    for (invoked_us, values) in reads.iter().rev() {
        let missed = present.extract_if(.., |value| values.binary_search(value).is_err());
        latencies.extend(missed.map(|value| invoked_us.saturating_sub(known_us[&value])));
    }
    latencies.resize(latencies.len() + present.len(), 0);
    Latencies::of(latencies)
}
