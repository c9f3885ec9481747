//! Past, future and vector stamp of an event, on demand.
//!
//! An event's past is a prefix of every lane and its future a suffix, so one number per lane describes each. Either takes one
//! pass over the messages, moving away from the event. The pass ends once no lane can change, which is soon if all lanes
//! communicate.

use super::{CausalGraph, NONE};

/// An event with everything that may have influenced it, and everything that it may have influenced.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cones {
    /// The event at the tip of both cones.
    pub event: u32,
    /// For each lane, how many of its events happened before the event or are it: its vector stamp.
    pub past: Vec<u32>,
    /// For each lane, the position of the first event that happened after the event or is it; [`NONE`] if there is none.
    pub future: Vec<u32>,
}

/// The causal relation of one event to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    /// They are the same event.
    Same,
    /// It happened before.
    Before,
    /// It happened after.
    After,
    /// Neither happened before the other.
    Concurrent,
}

impl Relation {
    /// Its name in tests and in JavaScript.
    pub fn name(self) -> &'static str {
        match self {
            Relation::Same => "same",
            Relation::Before => "before",
            Relation::After => "after",
            Relation::Concurrent => "concurrent",
        }
    }
}

impl Cones {
    /// The cones of an event; `None` if it is on no lane.
    pub fn of(graph: &CausalGraph, event: u32) -> Option<Cones> {
        Some(Cones { event, past: past(graph, event)?, future: future(graph, event)? })
    }

    /// How an event of a lane stands to the event in the middle; `None` if it is on no lane.
    pub fn relation(&self, graph: &CausalGraph, other: u32) -> Option<Relation> {
        let (lane, position) = (graph.lane_of(other)? as usize, graph.position_of(other)?);
        Some(match () {
            () if other == self.event => Relation::Same,
            () if position < *self.past.get(lane)? => Relation::Before,
            () if position >= *self.future.get(lane)? => Relation::After,
            () => Relation::Concurrent,
        })
    }

    /// Number of events that happened before, and after.
    pub fn sizes(&self, graph: &CausalGraph) -> (u64, u64) {
        let past = self.past.iter().map(|n| u64::from(*n)).sum::<u64>().saturating_sub(1);
        let after = |(first, lane): (&u32, &super::Lane)| (lane.events().len() as u64).saturating_sub(u64::from(*first));
        let future = self.future.iter().zip(graph.lanes()).map(after).sum::<u64>().saturating_sub(1);
        (past, future)
    }
}

/// For each lane, how many of its events happened before an event or are it.
pub fn past(graph: &CausalGraph, event: u32) -> Option<Vec<u32>> {
    let mut past = vec![0; graph.lanes().len()];
    past[graph.lane_of(event)? as usize] = graph.position_of(event)? + 1;
    let edges = graph.edges();
    // Backwards through the messages: whatever a message's arrival leads to was looked at before it.
    for number in (0..edges.first_ending_at(event + 1)).rev() {
        let Some(edge) = edges.get(number) else { continue };
        // What arrives before the last known event of every lane was sent before it, too.
        if number.is_multiple_of(EXIT_CHECK_EVERY) && latest(graph, &past).is_some_and(|least| edge.to <= least) {
            break;
        }
        let (Some(to), Some(from)) = (graph.lane_of(edge.to), graph.lane_of(edge.from)) else { continue };
        if graph.position[edge.to as usize] < past[to as usize] {
            let known = &mut past[from as usize];
            *known = (graph.position[edge.from as usize] + 1).max(*known);
        }
    }
    Some(past)
}

/// Number of messages between checks for early termination.
const EXIT_CHECK_EVERY: usize = 64;

/// The least of the last known events of all lanes; `None` if nothing is known of one of them.
fn latest(graph: &CausalGraph, past: &[u32]) -> Option<u32> {
    let last = |(lane, known): (&super::Lane, &u32)| lane.events.get(known.checked_sub(1)? as usize).copied();
    graph.lanes.iter().zip(past).map(last).try_fold(NONE, |least, last| Some(least.min(last?)))
}

/// For each lane, the position of the first event that happened after an event or is it.
fn future(graph: &CausalGraph, event: u32) -> Option<Vec<u32>> {
    let mut future = vec![NONE; graph.lanes().len()];
    future[graph.lane_of(event)? as usize] = graph.position_of(event)?;
    let edges = graph.edges();
    let mut unknown = future.len() - 1;
    for number in edges.first_ending_at(event)..edges.len() {
        // Later messages arrive later: a lane that knows of the event has known of it.
        if unknown == 0 {
            break;
        }
        let Some(edge) = edges.get(number) else { continue };
        let (Some(to), Some(from)) = (graph.lane_of(edge.to), graph.lane_of(edge.from)) else { continue };
        if graph.position[edge.from as usize] >= future[from as usize] {
            let known = &mut future[to as usize];
            unknown -= usize::from(*known == NONE);
            *known = graph.position[edge.to as usize].min(*known);
        }
    }
    Some(future)
}
