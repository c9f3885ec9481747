//! Past, future and vector stamp of an event, on demand.
//!
//! An event's past is a prefix of every process and its future a suffix, so one number per process describes each. Either takes
//! one pass over the messages, moving away from the event. The pass ends once no number can change, which is soon if all processes
//! communicate.

use super::{CausalGraph, NONE, Process};

/// An event with everything that may have influenced it, and everything that it may have influenced.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cones {
    /// The event at the tip of both cones.
    pub event: u32,
    /// For each process, the position after the last event that happened before the event or is it; 0 if there is none.
    past: Vec<u32>,
    /// For each process, the position of the first event that happened after the event or is it; [`NONE`] if there is none.
    future: Vec<u32>,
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
    /// The cones of an event; `None` if it is of no process.
    pub fn of(graph: &CausalGraph, event: u32) -> Option<Cones> {
        Some(Cones { event, past: past(graph, event)?, future: future(graph, event)? })
    }

    /// How an event stands to the event in the middle; `None` if it is of no process.
    pub fn relation(&self, graph: &CausalGraph, other: u32) -> Option<Relation> {
        let (process, position) = (graph.process_of(other)?, graph.position_of(other)?);
        Some(match () {
            () if other == self.event => Relation::Same,
            () if position < *self.past.get(process)? => Relation::Before,
            () if position >= *self.future.get(process)? => Relation::After,
            () => Relation::Concurrent,
        })
    }

    /// The part of each process that happened before the event or is it, unless that part is empty.
    pub fn past_parts(&self, graph: &CausalGraph) -> Vec<Process> {
        let mut parts = Vec::new();
        for (number, &end) in self.past.iter().enumerate().filter(|(_, end)| **end > 0) {
            let Process { lane, positions } = graph.process(number);
            parts.push(Process { lane, positions: positions.start..end });
        }
        parts
    }

    /// Likewise, the parts that happened after the event or are it.
    pub fn future_parts(&self, graph: &CausalGraph) -> Vec<Process> {
        let mut parts = Vec::new();
        for (number, &start) in self.future.iter().enumerate().filter(|(_, start)| **start != NONE) {
            let Process { lane, positions } = graph.process(number);
            parts.push(Process { lane, positions: start..positions.end });
        }
        parts
    }

    /// The event's vector stamp: for each lane, how many of its events happened before the event or are it.
    pub fn stamp(&self, graph: &CausalGraph) -> Vec<u32> {
        let mut stamp = vec![0; graph.lanes().len()];
        for part in self.past_parts(graph) {
            stamp[part.lane as usize] += part.positions.len() as u32;
        }
        stamp
    }

    /// Number of events that happened before, and after.
    pub fn sizes(&self, graph: &CausalGraph) -> (u64, u64) {
        let others = |parts: Vec<Process>| parts.iter().map(|part| part.positions.len() as u64).sum::<u64>().saturating_sub(1);
        (others(self.past_parts(graph)), others(self.future_parts(graph)))
    }
}

fn past(graph: &CausalGraph, event: u32) -> Option<Vec<u32>> {
    let mut past = vec![0; graph.process_count()];
    past[graph.process_of(event)?] = graph.position_of(event)? + 1;
    let edges = graph.edges();
    // Backwards through the messages: whatever a message's arrival leads to was looked at before it.
    for number in (0..edges.first_ending_at(event + 1)).rev() {
        let Some(edge) = edges.get(number) else { continue };
        // What arrives before the last known event of every process was sent before it, too.
        if number.is_multiple_of(EXIT_CHECK_EVERY) && latest(graph, &past).is_some_and(|least| edge.to <= least) {
            break;
        }
        let (Some(to), Some(from)) = (graph.process_of(edge.to), graph.process_of(edge.from)) else { continue };
        if graph.position[edge.to as usize] < past[to] {
            past[from] = past[from].max(graph.position[edge.from as usize] + 1);
        }
    }
    Some(past)
}

/// Number of messages between checks for early termination.
const EXIT_CHECK_EVERY: usize = 64;

/// The least of the last known events of all processes; `None` if nothing is known of one of them.
fn latest(graph: &CausalGraph, past: &[u32]) -> Option<u32> {
    let mut least = NONE;
    for (number, known) in past.iter().enumerate() {
        least = least.min(graph.at(graph.process(number).lane, known.checked_sub(1)?)?);
    }
    Some(least)
}

fn future(graph: &CausalGraph, event: u32) -> Option<Vec<u32>> {
    let mut future = vec![NONE; graph.process_count()];
    future[graph.process_of(event)?] = graph.position_of(event)?;
    let edges = graph.edges();
    let mut unknown = future.len() - 1;
    for number in edges.first_ending_at(event)..edges.len() {
        // Later messages arrive later: a process that knows of the event has known of it.
        if unknown == 0 {
            break;
        }
        let Some(edge) = edges.get(number) else { continue };
        let (Some(to), Some(from)) = (graph.process_of(edge.to), graph.process_of(edge.from)) else { continue };
        if graph.position[edge.from as usize] >= future[from] {
            unknown -= usize::from(future[to] == NONE);
            future[to] = future[to].min(graph.position[edge.to as usize]);
        }
    }
    Some(future)
}
