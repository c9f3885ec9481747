//! Preserves causal order that passes through hidden lanes.

use super::{CausalGraph, Edge, Edges, Fate};
use std::collections::BTreeMap;

/// The edges that keep happens-before between visible events as it was, when `hidden` lanes (true) are not drawn; by `to`.
/// What an earlier message between the same two lanes already says is left out. Each goes from the visible event that the hidden
/// lanes heard from to the visible event that heard from them.
pub fn through(graph: &CausalGraph, hidden: &[bool]) -> Edges {
    let mut search = HiddenPaths::new(graph, hidden.to_vec());
    while !search.work(graph, u32::MAX) {}
    search.found
}

/// Looks for these edges in slices: see [`work`](HiddenPaths::work).
#[derive(Clone, Debug, Default)]
pub struct HiddenPaths {
    hidden: Vec<bool>,
    processes: usize,
    /// How many events are looked at in all: those that were there when it began. Messages of later ones are not all known yet.
    end: u32,
    /// The next event, and the next message.
    event: u32,
    number: usize,
    /// For each hidden process: the latest event of every visible process that it has heard of, plus one.
    heard: BTreeMap<usize, Vec<u32>>,
    /// The same at each hidden event whose messages are still on their way, with how many these are.
    sent: BTreeMap<u32, (Vec<u32>, usize)>,
    /// For (receiving process, sending process): the latest event that is known there, plus one.
    known: BTreeMap<(usize, usize), u32>,
    /// What was found so far, by `to`.
    pub found: Edges,
}

impl HiddenPaths {
    /// Starts a search with no edges found.
    pub fn new(graph: &CausalGraph, hidden: Vec<bool>) -> HiddenPaths {
        HiddenPaths { hidden, processes: graph.process_count(), end: graph.len(), ..HiddenPaths::default() }
    }

    /// Processes a limited number of events, and at least one. True once all events that existed at the start are processed.
    pub fn work(&mut self, graph: &CausalGraph, events: u32) -> bool {
        if !self.hidden.contains(&true) {
            self.event = self.end;
        }
        let to = self.end.min(self.event.saturating_add(events.max(1)));
        while self.event < to {
            self.visit(graph, self.event);
            self.event += 1;
        }
        self.event >= self.end
    }

    /// How many events it looks at in all.
    pub fn end(&self) -> u32 {
        self.end
    }

    /// How many events were looked at.
    pub fn looked_at(&self) -> u32 {
        self.event
    }

    fn hides(&self, graph: &CausalGraph, event: u32) -> bool {
        graph.lane_of(event).is_some_and(|lane| self.hidden.get(lane as usize) == Some(&true))
    }

    fn visit(&mut self, graph: &CausalGraph, event: u32) {
        while let Some(edge) = graph.edges().get(self.number).filter(|edge| edge.to == event) {
            self.number += 1;
            self.arrive(graph, edge);
        }
        if self.hides(graph, event)
            && let Some(past) = graph.process_of(event).and_then(|process| self.heard.get(&process))
        {
            let is_received = |number: &usize| graph.edges().get(*number).is_some_and(|edge| graph.process_of(edge.to).is_some());
            let left = graph.edges().outgoing(event).filter(is_received).count();
            if left > 0 {
                self.sent.insert(event, (past.clone(), left));
            }
        }
    }

    fn arrive(&mut self, graph: &CausalGraph, Edge { from: sender, to: event, to_lane, .. }: Edge) {
        let (Some(from), Some(to)) = (graph.process_of(sender), graph.process_of(event)) else { return };
        let processes = self.processes;
        match (self.hides(graph, sender), self.hides(graph, event)) {
            (false, false) => learn(&mut self.known, to, from, sender),
            (false, true) => {
                let heard = &mut self.heard.entry(to).or_insert_with(|| vec![0; processes])[from];
                *heard = (sender + 1).max(*heard);
            }
            (true, hides) => {
                let Some((past, left)) = self.sent.get_mut(&sender) else { return };
                *left -= 1;
                if hides {
                    let heard = self.heard.entry(to).or_insert_with(|| vec![0; processes]);
                    heard.iter_mut().zip(past.iter()).for_each(|(heard, past)| *heard = (*past).max(*heard));
                } else {
                    for (from, past) in past.iter().enumerate().filter(|(from, past)| **past > 0 && *from != to) {
                        if self.known.get(&(to, from)).is_none_or(|known| known < past) {
                            let edge = Edge { from: past - 1, to: event, to_lane, fate: Fate::Arrived, label: 0 };
                            self.found.push(edge, event as usize);
                            learn(&mut self.known, to, from, past - 1);
                        }
                    }
                }
                if *left == 0 {
                    self.sent.remove(&sender);
                }
            }
        }
    }
}

fn learn(known: &mut BTreeMap<(usize, usize), u32>, to: usize, from: usize, event: u32) {
    let latest = known.entry((to, from)).or_default();
    *latest = (event + 1).max(*latest);
}
