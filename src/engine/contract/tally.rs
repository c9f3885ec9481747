//! The results of a run's requests, in a few figures.

use netsplit_node::Outcome;
use netsplit_sim::history::History;

/// The median covers this many of the latest returns, so that a frame's cost does not grow with the run.
const LATEST: usize = 1_000;

/// The requests that have returned so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Tally {
    /// Requests that succeeded.
    pub served: u64,
    /// Requests that certainly had no effect, except those for a data type that the system does not have.
    pub refused: u64,
    /// Requests that may or may not have taken effect.
    pub unknown: u64,
    /// `None` if the system does not count them.
    pub anomalies: Option<Anomalies>,
    /// See [`System::lost_writes`](super::system::System::lost_writes).
    pub lost_writes: Option<u64>,
    /// Median latency of the served requests among the latest 1,000 that returned; `None` if there are none.
    pub median_us: Option<u64>,
}

/// The figures that only a system's checkers can count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Anomalies {
    /// Reads that missed a write acknowledged before they began.
    pub stale_reads: u64,
    /// Conflicts between concurrent writes.
    pub conflicts: u64,
}

impl Tally {
    pub(super) fn of<Q: Clone, A: Clone>(history: &History<Q, A>, anomalies: Option<Anomalies>) -> Tally {
        let latest = history.returns().iter_from(history.returns().len().saturating_sub(LATEST));
        let served =
            latest.map(|place| &history.operations()[*place as usize]).filter_map(|operation| match operation.returned {
                Some((at_us, _, Outcome::Ok(_))) => Some(at_us - operation.invoked.0),
                _ => None,
            });
        let mut latencies: Vec<u64> = served.collect();
        latencies.sort_unstable();
        let middle = |last: usize| latencies[last / 2].midpoint(latencies[last.div_ceil(2)]);
        let [served, refused, unknown] = ["ok", "fail", "unknown"].map(|outcome| history.count(outcome) as u64);
        Tally { served, refused, unknown, anomalies, lost_writes: None, median_us: latencies.len().checked_sub(1).map(middle) }
    }
}
