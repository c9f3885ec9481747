//! Compares two executions: which events are in both, which in only one, and where they first diverge.
//!
//! Hosts are matched by name. Each host's events are aligned by their texts, leaving as few as possible unmatched. A matched
//! event may still have other fields, or *other parents*: its clock was merged from a different host, or from a different event
//! of that host. Times are ignored, because they differ between any two executions.
//!
//! A *difference* is a stretch of one host between two matched events, or a matched event that differs. Differences are ordered
//! by Lamport time, so no other difference can have caused the first. ShiViz compares sets of texts per host instead, and so
//! ignores repeated and reordered events.

mod align;
mod fields;
mod order;

use super::trace::{Event, Trace};
use align::Align;
pub use fields::{FieldDifference, differing_field};
pub use order::Order;
use std::collections::HashMap;
use std::ops::Range;

/// One of the two executions being compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Side {
    /// The first execution.
    A,
    /// The second execution.
    B,
}

impl Side {
    /// Both sides, in order.
    pub const BOTH: [Side; 2] = [Side::A, Side::B];

    /// The other side.
    pub fn other(self) -> Side {
        if self == Side::A { Side::B } else { Side::A }
    }

    /// The letter that labels this side in the output.
    pub fn letter(self) -> &'static str {
        if self == Side::A { "A" } else { "B" }
    }
}

/// How an event relates to the other execution.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// The event is in both executions.
    Same,
    /// The event is only in this execution.
    Only,
    /// The event is in both executions, but its fields or its parents differ.
    Otherwise,
}

/// A range of one host's events in which the two executions differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The host's index in each execution; `None` if it has no events there.
    pub hosts: [Option<u32>; 2],
    /// The range in each execution, as positions among the host's events, from 0.
    pub events: [Range<u32>; 2],
    /// True if the range is a single matched event whose fields or parents differ.
    pub otherwise: bool,
    /// The Lamport time of the difference's first event; the lower one if both sides have events.
    pub depth: u32,
}

impl Difference {
    /// The side and trace index of the difference's first event. Side A is preferred.
    pub fn first(&self, traces: [&Trace; 2]) -> Option<(Side, u32)> {
        Side::BOTH.into_iter().find_map(|side| Some((side, self.events_of(traces, side).first().copied()?)))
    }

    /// The difference's events in one execution, as indexes into its trace.
    pub fn events_of<'a>(&self, traces: [&'a Trace; 2], side: Side) -> &'a [u32] {
        let host = self.hosts[side as usize].and_then(|host| traces[side as usize].hosts.get(host as usize));
        let Range { start, end } = self.events[side as usize];
        host.and_then(|host| host.events.get(start as usize..end as usize)).unwrap_or_default()
    }
}

/// Marks a missing event or host.
const NONE: u32 = u32::MAX;
/// The number of events processed between checks of the time budget.
const SLICE: usize = 512;

/// An incremental comparison of two executions: see [`work`](Comparison::work).
#[derive(Debug)]
pub struct Comparison {
    stage: Stage,
    /// Index of the next item in the current stage.
    at: usize,
    hosts: Vec<[Option<u32>; 2]>,
    /// A hash of each event's text, by side.
    hashes: [Vec<u64>; 2],
    /// For each side, the matching event on the other side, or [`NONE`].
    partners: [Vec<u32>; 2],
    otherwise: Vec<bool>,
    /// For each host of A, its index in B, or [`NONE`].
    counterparts: Vec<u32>,
    /// Scratch space: for each host of B, the current event's parent on that host, or [`NONE`].
    parents_in_b: Vec<u32>,
    align: Option<Align>,
    /// For each side, the number of the current host's events that `gather` has passed.
    walked: [u32; 2],
    differences: Vec<Difference>,
    /// The sort in progress; `sorted` holds the differences already copied in order.
    order: Option<Order>,
    sorted: Vec<Difference>,
    /// The highest Lamport time of any difference.
    deepest: u32,
    only: [u64; 2],
    rough: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stage {
    Hash(Side),
    Align,
    Parents,
    Gather,
    Sort,
    Done,
}

impl Comparison {
    /// Compares two traces in one call.
    pub fn new(a: &Trace, b: &Trace) -> Comparison {
        let mut comparison = Comparison::begin(a, b);
        comparison.work([a, b], &mut || false);
        comparison
    }

    /// Starts an incremental comparison.
    pub fn begin(a: &Trace, b: &Trace) -> Comparison {
        let hosts = matched(a, b);
        let mut counterparts = vec![NONE; a.hosts.len()];
        for [here, there] in &hosts {
            if let (Some(here), Some(there)) = (here, there) {
                counterparts[*here as usize] = *there;
            }
        }
        Comparison {
            stage: Stage::Hash(Side::A),
            at: 0,
            hosts,
            counterparts,
            parents_in_b: vec![NONE; b.hosts.len()],
            hashes: [Vec::new(), Vec::new()],
            partners: [a, b].map(|trace| vec![NONE; trace.events.len()]),
            otherwise: vec![false; a.events.len()],
            align: None,
            walked: [0, 0],
            differences: Vec::new(),
            order: None,
            sorted: Vec::new(),
            deepest: 0,
            only: [0, 0],
            rough: false,
        }
    }

    /// Continues until done or until `spent` returns true. Returns true when done. Pass the same traces as to `begin`.
    pub fn work(&mut self, traces: [&Trace; 2], spent: &mut dyn FnMut() -> bool) -> bool {
        while self.stage != Stage::Done {
            match self.stage {
                Stage::Hash(side) => self.hash(traces, side),
                Stage::Align => self.align(traces),
                Stage::Parents => self.compare_parents(traces),
                Stage::Gather => self.gather(traces),
                Stage::Sort => self.sort(),
                Stage::Done => {}
            }
            if spent() {
                break;
            }
        }
        self.stage == Stage::Done
    }

    /// Progress in thousandths.
    pub fn permille(&self) -> u32 {
        let part = |from: u32, size: u32, all: usize| from + (size as usize * self.at.min(all) / all.max(1)) as u32;
        match self.stage {
            Stage::Hash(side) => part(200 * side as u32, 200, self.partners[side as usize].len()),
            Stage::Align => part(400, 300, self.hosts.len()),
            Stage::Parents => part(700, 200, self.partners[0].len()),
            Stage::Gather => part(900, 50, self.hosts.len()),
            Stage::Sort => part(950, 50, self.differences.len()),
            Stage::Done => 1_000,
        }
    }

    /// The hosts matched by name, as their indexes in A and B: first A's hosts, then those that only B has.
    pub fn hosts(&self) -> &[[Option<u32>; 2]] {
        &self.hosts
    }

    /// The trace index of the matching event in the other execution.
    pub fn partner(&self, side: Side, event: u32) -> Option<u32> {
        self.partners[side as usize].get(event as usize).copied().filter(|partner| *partner != NONE)
    }

    /// How an event relates to the other execution.
    pub fn mark(&self, side: Side, event: u32) -> Mark {
        let Some(partner) = self.partner(side, event) else { return Mark::Only };
        let a = if side == Side::A { event } else { partner };
        if self.otherwise.get(a as usize).copied().unwrap_or_default() { Mark::Otherwise } else { Mark::Same }
    }

    /// The differences, earliest first.
    pub fn differences(&self) -> &[Difference] {
        &self.differences
    }

    /// The number of events that only this side has.
    pub fn only(&self, side: Side) -> u64 {
        self.only[side as usize]
    }

    /// The number of matched events, and the number of those whose fields or parents differ.
    pub fn shared(&self) -> (u64, u64) {
        let both = self.partners[0].len() as u64 - self.only[0];
        (both, self.otherwise.iter().filter(|otherwise| **otherwise).count() as u64)
    }

    /// True if the alignment of some host hit its search limit, so matching events may have been missed.
    pub fn rough(&self) -> bool {
        self.rough
    }

    fn to(&mut self, stage: Stage) {
        (self.stage, self.at) = (stage, 0);
    }

    fn hash(&mut self, traces: [&Trace; 2], side: Side) {
        let trace = traces[side as usize];
        let to = trace.events.len().min(self.at + SLICE);
        self.hashes[side as usize].extend(trace.events[self.at..to].iter().map(|event| hash(trace.message(event))));
        self.at = to;
        if to == trace.events.len() {
            self.to(if side == Side::A { Stage::Hash(Side::B) } else { Stage::Align });
        }
    }

    fn align(&mut self, traces: [&Trace; 2]) {
        let Some(hosts) = self.hosts.get(self.at) else {
            self.hashes = [Vec::new(), Vec::new()];
            return self.to(Stage::Parents);
        };
        let ([Some(a), Some(b)], [of_a, of_b]) = (*hosts, traces) else {
            self.at += 1;
            return;
        };
        let (own_a, own_b) = (&of_a.hosts[a as usize].events, &of_b.hosts[b as usize].events);
        let align = self.align.get_or_insert_with(|| Align::new(own_a.len() as u32, own_b.len() as u32));
        let (hashes, partners) = (&self.hashes, &mut self.partners);
        let same = |x: u32, y: u32| {
            let (x, y) = (own_a[x as usize] as usize, own_b[y as usize] as usize);
            hashes[0][x] == hashes[1][y] && of_a.message(&of_a.events[x]) == of_b.message(&of_b.events[y])
        };
        let found = |x: u32, y: u32, count: u32| {
            for n in 0..count {
                let (x, y) = (own_a[(x + n) as usize], own_b[(y + n) as usize]);
                (partners[0][x as usize], partners[1][y as usize]) = (y, x);
            }
        };
        if align.step(same, found) {
            self.rough |= align.rough;
            self.align = None;
            self.at += 1;
        }
    }

    /// Marks the matched events whose fields or parents differ between the executions, for one slice of A's events.
    fn compare_parents(&mut self, [a, b]: [&Trace; 2]) {
        let mut cost = 0;
        while self.at < a.events.len() && cost < SLICE {
            let at = self.at;
            self.at += 1;
            cost += 1;
            let Some(partner) = self.partner(Side::A, at as u32) else { continue };
            let (of_a, of_b) = (a.parents(&a.events[at]), b.parents(&b.events[partner as usize]));
            cost += of_a.len() + of_b.len();
            let host = |trace: &Trace, event: u32| trace.events[event as usize].host as usize;
            // An event grew from at most one event of each host.
            for event in of_b {
                self.parents_in_b[host(b, *event)] = *event;
            }
            let heard = |event: &u32| {
                let there =
                    self.parents_in_b.get(self.counterparts[host(a, *event)] as usize).copied().filter(|there| *there != NONE);
                there.is_some_and(|there| match (self.partner(Side::A, *event), self.partner(Side::B, there)) {
                    (None, None) => true,
                    (here, _) => here == Some(there),
                })
            };
            let has_other_parents = of_a.len() != of_b.len() || !of_a.iter().all(heard);
            let events = [&a.events[at], &b.events[partner as usize]];
            cost += a.details(events[0]).count();
            self.otherwise[at] = has_other_parents || differing_field([a, b], events).is_some();
            for event in of_b {
                self.parents_in_b[host(b, *event)] = NONE;
            }
        }
        if self.at == a.events.len() {
            self.to(Stage::Gather);
        }
    }

    /// Records the differences in the next slice of the current host's events.
    fn gather(&mut self, traces: [&Trace; 2]) {
        let Some(&hosts) = self.hosts.get(self.at) else {
            return self.to(Stage::Sort);
        };
        let own = [0, 1].map(|side: usize| {
            let host = hosts[side].and_then(|host| traces[side].hosts.get(host as usize));
            host.map_or(&[][..], |host| &host.events[..])
        });
        for _ in 0..SLICE {
            let from = self.walked;
            let mut to = from;
            for side in Side::BOTH {
                let alone = |event: &&u32| self.partner(side, **event).is_none();
                let rest = own[side as usize].get(from[side as usize] as usize..).unwrap_or_default();
                to[side as usize] += rest.iter().take_while(alone).count() as u32;
                self.only[side as usize] += u64::from(to[side as usize] - from[side as usize]);
            }
            if to != from {
                self.note(traces, hosts, [from[0]..to[0], from[1]..to[1]], false);
            }
            let next = own[0].get(to[0] as usize);
            if next.is_some_and(|event| self.otherwise[*event as usize]) {
                self.note(traces, hosts, [to[0]..to[0] + 1, to[1]..to[1] + 1], true);
            }
            if next.is_none() {
                (self.at, self.walked) = (self.at + 1, [0, 0]);
                return;
            }
            self.walked = to.map(|at| at + 1);
        }
    }

    /// Sorts the differences by Lamport time.
    fn sort(&mut self) {
        let differences = &self.differences;
        let order = self.order.get_or_insert_with(|| Order::begin(differences.len(), self.deepest));
        if !order.work(|number| differences[number].depth, SLICE) {
            return;
        }
        let to = differences.len().min(self.at + SLICE);
        if self.at == 0 {
            self.sorted.reserve_exact(differences.len());
        }
        self.sorted.extend(order.numbers()[self.at..to].iter().map(|number| differences[*number as usize].clone()));
        self.at = to;
        if to == differences.len() {
            self.differences = std::mem::take(&mut self.sorted);
            self.order = None;
            self.to(Stage::Done);
        }
    }

    fn note(&mut self, traces: [&Trace; 2], hosts: [Option<u32>; 2], events: [Range<u32>; 2], otherwise: bool) {
        let mut difference = Difference { hosts, events, otherwise, depth: 0 };
        let first = |side: Side| difference.events_of(traces, side).first();
        let depth = |side: Side| first(side).map(|event| traces[side as usize].events[*event as usize].depth);
        difference.depth = Side::BOTH.into_iter().filter_map(depth).min().unwrap_or_default();
        self.deepest = self.deepest.max(difference.depth);
        self.differences.push(difference);
    }
}

/// Whether two executions may differ in a part of their files that was not read.
pub fn may_differ_unread([a, b]: [&Trace; 2]) -> bool {
    if a.may_lack_events() || b.may_lack_events() {
        return true;
    }
    let is_copy = a.name == b.name && a.file().as_str() == b.file().as_str();
    (a.has_unread_text || b.has_unread_text) && !is_copy
}

/// An event's parents, each as its host's name and its position on that host, from 1.
pub fn heard<'a>(trace: &'a Trace, event: &Event) -> impl Iterator<Item = (&'a str, u32)> {
    trace.parents(event).iter().map(|parent| {
        let parent = &trace.events[*parent as usize];
        (trace.host(parent), parent.n)
    })
}

/// Pairs the hosts of both traces by name, ignoring hosts without events.
fn matched(a: &Trace, b: &Trace) -> Vec<[Option<u32>; 2]> {
    let named = |trace: &Trace| {
        let hosts = trace.hosts.iter().enumerate().filter(|(_, host)| !host.events.is_empty());
        hosts.map(|(number, host)| (host.name.clone(), number as u32)).collect::<Vec<_>>()
    };
    let of_b = named(b);
    let by_name: HashMap<&str, u32> = of_b.iter().map(|(name, number)| (name.as_str(), *number)).collect();
    let mut met = vec![false; b.hosts.len()];
    let mut hosts: Vec<[Option<u32>; 2]> = Vec::new();
    for (name, number) in named(a) {
        let there = by_name.get(name.as_str()).copied();
        if let Some(there) = there {
            met[there as usize] = true;
        }
        hosts.push([Some(number), there]);
    }
    hosts.extend(of_b.iter().filter(|(_, number)| !met[*number as usize]).map(|(_, number)| [None, Some(*number)]));
    hosts
}

/// The FNV-1a hash of a text, for a fast inequality test.
fn hash(text: &str) -> u64 {
    text.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}
