//! The order in which the checks read a log's events.

use super::{TERM, field};
use crate::traces::{Event, Trace};
use netsplit_base::sorted;
use std::collections::BTreeMap;

fn spans_files(trace: &Trace) -> bool {
    let mut files = trace.events.iter().map(|event| trace.source(event).0);
    files.next().is_some_and(|first| files.any(|file| file != first))
}

fn lacks_times(trace: &Trace) -> bool {
    trace.events.iter().any(|event| event.at_us.is_none())
}

/// The indexes of the events by time and then by line. Several files without times are merged by term, so that the order of
/// the files does not matter.
pub(super) fn of(trace: &Trace) -> Vec<u32> {
    let mut order: Vec<u32> = (0..trace.events.len() as u32).collect();
    let event = |n: &u32| &trace.events[*n as usize];
    match (spans_files(trace), lacks_times(trace)) {
        (true, true) => {
            let rounds = rounds(trace);
            sorted::sort_by_key(&mut order, |n| (rounds[*n as usize], trace.host(event(n))));
        }
        (false, true) => sorted::sort_by_key(&mut order, |n| event(n).line),
        (false, false) if trace.timed => sorted::sort_by_key(&mut order, |n| (event(n).at_us, event(n).line)),
        _ => {}
    }
    order
}

/// Each server's highest term, for a log of several files without times. Empty for any other log.
pub(super) fn unordered_terms(trace: &Trace) -> BTreeMap<&str, u64> {
    let rounds = if lacks_times(trace) && spans_files(trace) { rounds(trace) } else { Vec::new() };
    let mut highest = BTreeMap::new();
    highest.extend(trace.events.iter().map(|event| trace.host(event)).zip(rounds));
    highest
}

/// For each event, the highest term that its server has mentioned so far.
fn rounds(trace: &Trace) -> Vec<u64> {
    let mut highest = vec![0; trace.hosts.len()];
    let round = |event: &Event| {
        let term = field(trace, event, TERM).and_then(|term| term.parse().ok()).unwrap_or(0);
        let highest = &mut highest[event.host as usize];
        *highest = term.max(*highest);
        *highest
    };
    trace.events.iter().map(round).collect()
}
