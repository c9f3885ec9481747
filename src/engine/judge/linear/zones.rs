//! Registers whose writes are unique, in O(n log n) (Gibbons and Korach, 1997).
//!
//! A write and its reads form a cluster. Its *zone* lies between the cluster's first answer and its last call. If the answer
//! comes first, the register holds the value throughout the zone; otherwise at some point in it.

use super::Finding;
use crate::entry::{Entry, sorted_by};
use crate::{Call, Value};
use rustc_hash::FxHashMap;

/// Positions of entries. Cluster 0 is the initial value, which has no write and is there before any call.
#[derive(Clone, Copy, Default)]
struct Cluster {
    write: Option<u32>,
    first_answer: Option<u32>,
    last_call: Option<u32>,
    /// An optional write that is never read is left out.
    required: bool,
}

/// `None` if there are other calls than reads and writes, or a value is written twice.
pub(super) fn check(entries: &[Entry<'_>], initial: &[Value]) -> Option<Finding> {
    if initial.len() > 1 || !entries.iter().all(|entry| matches!(entry.call(), Call::Read(_) | Call::Write(_))) {
        return None;
    }
    let mut clusters = vec![Cluster::default()];
    let mut by_value = FxHashMap::from_iter([(initial.first().copied().unwrap_or(Value::NIL), 0)]);
    for (at, entry) in (0..).zip(entries) {
        if let Call::Write(value) = entry.call() {
            if by_value.insert(*value, clusters.len() as u32).is_some() {
                return None;
            }
            clusters.push(Cluster { write: Some(at), first_answer: Some(at), last_call: Some(at), required: entry.required });
        }
    }
    let mut cluster_of = Vec::with_capacity(entries.len());
    for (at, entry) in (0..).zip(entries) {
        let (Call::Read(value) | Call::Write(value)) = entry.call() else { return None };
        let in_time = |number: &u32| {
            clusters[*number as usize].write.is_none_or(|write| entries[write as usize].invoked() <= entry.deadline())
        };
        let Some(number) = by_value.get(value).copied().filter(in_time) else { return Some(Finding::Conflict(vec![at])) };
        let cluster = &mut clusters[number as usize];
        cluster.required |= entry.required;
        cluster.last_call = cluster.last_call.max(Some(at));
        if cluster.first_answer.is_some_and(|first| entry.deadline() < entries[first as usize].deadline()) {
            cluster.first_answer = Some(at);
        }
        cluster_of.push(number);
    }
    drop(by_value);
    Some(arrange(entries, &clusters, &cluster_of))
}

/// Sorts the clusters by the start of their zones. That order is right unless one has an answer before a call of an earlier one.
fn arrange(entries: &[Entry<'_>], clusters: &[Cluster], cluster_of: &[u32]) -> Finding {
    let answer = |cluster: &Cluster| cluster.first_answer.map_or(0, |at| entries[at as usize].deadline());
    let call = |cluster: &Cluster| cluster.last_call.map_or(0, |at| entries[at as usize].invoked());
    let by_zone = sorted_by(clusters.len(), |number| answer(&clusters[number]).min(call(&clusters[number])));
    let mut ranks = vec![0; clusters.len()];
    let mut latest = Cluster::default();
    for (rank, number) in (0..).zip(by_zone.filter(|number| clusters[*number].required)) {
        let cluster = clusters[number];
        if answer(&cluster) < call(&latest) {
            let first_call_after = |of: &Cluster, other: &Cluster| {
                let last = of.last_call? as usize;
                Some(
                    (0..last)
                        .find(|at| cluster_of[*at] == cluster_of[last] && entries[*at].invoked() >= answer(other))
                        .unwrap_or(last) as u32,
                )
            };
            let ends = [
                latest.first_answer,
                cluster.first_answer,
                first_call_after(&latest, &cluster),
                first_call_after(&cluster, &latest),
            ];
            // An optional write takes effect only because of a read, so that read belongs to the conflict.
            let reason =
                |end: u32| (0..entries.len()).find(|at| cluster_of[*at] == cluster_of[end as usize] && entries[*at].required);
            let required = |end: u32| if entries[end as usize].required { Some(end) } else { reason(end).map(|at| at as u32) };
            return Finding::Conflict(ends.into_iter().flatten().filter_map(required).collect());
        }
        if call(&cluster) > call(&latest) {
            latest = cluster;
        }
        ranks[number] = rank;
    }
    let order = sorted_by(entries.len(), |at| 2 * ranks[cluster_of[at] as usize] + u32::from(entries[at].call().is_read()));
    Finding::Order(order.filter(|at| clusters[cluster_of[*at] as usize].required).map(|at| at as u32).collect())
}
