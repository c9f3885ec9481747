//! Turns spans into events.
//!
//! A cause in another service adds a call event on that service, with an arrow to the start event. Without it, a span's second
//! call to a service would not advance the callee's clock and get no arrow. Spans record no replies, so none are drawn.

use super::family::Family;
use super::fields::significant;
use super::{SLICE, Span};
use crate::finding::Finding;
use crate::text::Text;
use crate::traces::format::FormatReader;
use crate::traces::trace::{Draft, Entry, Executions, Texts};
use netsplit_base::sorted;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap, VecDeque};

/// OpenTelemetry's name for a service without a name.
pub(super) const UNKNOWN_SERVICE: &str = "unknown_service";

/// Turns the spans of all files into executions, because each service may have written its part of a trace to its own file.
#[derive(Debug, Default)]
pub(in crate::traces) struct Events {
    ungrouped: std::vec::IntoIter<Span>,
    waiting: VecDeque<Family>,
    /// Indexes into `waiting` by trace id.
    numbers: HashMap<String, usize>,
    current: Option<Execution>,
}

impl Events {
    pub(in crate::traces) fn of(spans: Vec<Span>) -> Events {
        Events { ungrouped: spans.into_iter(), ..Events::default() }
    }

    /// Adds one span to its trace, or works on one span of the current trace. Returns false when all traces are finished.
    fn step(&mut self, text: &Text, into: &mut Executions) -> bool {
        if let Some(span) = self.ungrouped.next() {
            let number = *self.numbers.entry(significant(&span.trace).to_owned()).or_insert(self.waiting.len());
            if number == self.waiting.len() {
                self.waiting.push_back(Family::default());
            }
            self.waiting[number].add(span);
        } else if !self.current.as_mut().is_some_and(|execution| execution.step(text, &mut into.texts)) {
            into.drafts.extend(self.current.take().map(|execution| execution.finish(text)));
            self.current = self.waiting.pop_front().map(Execution::of);
            return self.current.is_some();
        }
        true
    }
}

impl FormatReader for Events {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        while (0..SLICE).all(|_| self.step(text, into)) {
            if spent() {
                return false;
            }
        }
        true
    }

    fn position(&self, _: &Text) -> u32 {
        0
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Edge {
    End,
    Start,
}

/// A span's place in the causal order.
#[derive(Clone, Debug, Default)]
struct Node {
    causes: Vec<usize>,
    effects: Vec<usize>,
    causes_started: usize,
    /// How far the clock of the span's service is behind, at least: no span starts before its cause.
    behind_us: u64,
}

/// One trace, while its events are added.
#[derive(Debug)]
struct Execution {
    family: Family,
    nodes: Vec<Node>,
    /// The number of spans whose causes are known.
    linked: usize,
    /// A min-heap of the start and end events whose causes have been added: corrected time in microseconds, kind and span index.
    ready: BinaryHeap<Reverse<(u64, Edge, usize)>>,
    draft: Draft,
}

impl Execution {
    fn of(family: Family) -> Execution {
        let (draft, nodes) = (Draft::named(&family.spans[0].trace), vec![Node::default(); family.spans.len()]);
        Execution { family, nodes, linked: 0, ready: BinaryHeap::new(), draft }
    }

    /// Finds one span's causes or adds one event. Returns false when the trace is finished.
    fn step(&mut self, text: &Text, texts: &mut Texts) -> bool {
        if self.linked < self.nodes.len() {
            self.link(text, self.linked);
            self.linked += 1;
            return true;
        }
        let Some(Reverse((now_us, edge, number))) = self.ready.pop() else { return false };
        if edge == Edge::End {
            self.add(text, texts, number, edge);
            return true;
        }
        self.name_service(number);
        self.add_calls(text, texts, number, now_us);
        self.add(text, texts, number, edge);
        if let Some(duration_us) = self.family.spans[number].duration_us {
            self.ready.push(Reverse((now_us.saturating_add(duration_us), Edge::End, number)));
        }
        for effect in std::mem::take(&mut self.nodes[number].effects) {
            self.offer(effect, number, now_us);
        }
        true
    }

    fn link(&mut self, text: &Text, number: usize) {
        let span = &self.family.spans[number];
        let mut missing = |id: &str| self.draft.find_at(text, span.at, Finding::notice("span-missing", &[("id", id)]));
        let causes = self.family.causes(number, &mut missing);
        if causes.is_empty() {
            self.ready.push(Reverse((span.start_us.unwrap_or(0), Edge::Start, number)));
        }
        causes.iter().for_each(|cause| self.nodes[*cause].effects.push(number));
        self.nodes[number].causes = causes;
    }

    /// Notes that a span's cause has started, and queues its start after the last one, even if their clocks are skewed.
    fn offer(&mut self, number: usize, cause: usize, now_us: u64) {
        let span = &self.family.spans[number];
        let same_clock = span.service.is_empty() || span.service == self.family.spans[cause].service;
        let behind_us = if same_clock { self.nodes[cause].behind_us } else { 0 };
        let node = &mut self.nodes[number];
        node.causes_started += 1;
        if node.causes_started == node.causes.len() {
            node.behind_us = span.start_us.map_or(behind_us, |start_us| now_us.saturating_sub(start_us).max(behind_us));
            let start_us = span.start_us.map_or(now_us, |start_us| start_us.saturating_add(node.behind_us));
            self.ready.push(Reverse((start_us, Edge::Start, number)));
        }
    }

    /// A span that names no service runs in its parent's.
    fn name_service(&mut self, number: usize) {
        let spans = &mut self.family.spans;
        if spans[number].service.is_empty() {
            let parent = self.nodes[number].causes.first();
            spans[number].service = parent.map_or(UNKNOWN_SERVICE, |parent| &spans[*parent].service).to_owned();
        }
    }

    /// Adds a call event on each other service that caused a span. The next event gets their arrows.
    fn add_calls(&mut self, text: &Text, texts: &mut Texts, number: usize, now_us: u64) {
        let Execution { family: Family { spans, .. }, nodes, draft, .. } = self;
        let span = &spans[number];
        let callers = nodes[number].causes.iter().map(|cause| (spans[*cause].service.as_str(), *cause));
        let mut callers: Vec<_> = callers.filter(|(host, _)| *host != span.service).collect();
        sorted::sort_by(&mut callers, |a, b| a.0.cmp(b.0));
        callers.dedup_by_key(|(host, _)| *host);
        for &(host, cause) in &callers {
            let at_us = span.start_us.map(|_| now_us.saturating_sub(nodes[cause].behind_us));
            draft.begin(host);
            draft.event_after(Entry { host, ..span.entry(text, texts, "call", at_us) });
        }
        callers.iter().for_each(|(host, _)| draft.hear_latest(host));
    }

    fn add(&mut self, text: &Text, texts: &mut Texts, number: usize, edge: Edge) {
        let span = &self.family.spans[number];
        let mut detail = |key: &str, value: &str| self.draft.detail(text, key, texts.make(value), span.at);
        if edge == Edge::Start {
            span.tags.iter().for_each(|(key, value)| detail(key, value));
            let links = span.links.iter().map(|link| link.join("/")).collect::<Vec<_>>().join(", ");
            let more = [("span.kind", &span.kind), ("links", &links)];
            more.into_iter().filter(|(_, value)| !value.is_empty()).for_each(|(key, value)| detail(key, value));
        }
        detail("span", &span.id);
        self.draft.begin(&span.service);
        self.draft.event_after(match edge {
            Edge::Start => span.entry(text, texts, "start", span.start_us),
            Edge::End => span.entry(text, texts, "end", span.start_us.zip(span.duration_us).map(|(a, b)| a.saturating_add(b))),
        });
    }

    fn finish(mut self, text: &Text) -> Draft {
        for (span, _) in self.family.spans.iter().zip(&self.nodes).filter(|(_, node)| node.causes_started < node.causes.len()) {
            self.draft.leave_out(text, span.at, Finding::error("span-cycle", &[("id", &span.id)]));
        }
        self.draft
    }
}

impl Span {
    fn entry(&self, text: &Text, texts: &mut Texts, verb: &str, at_us: Option<u64>) -> Entry<'_> {
        let message = texts.make(format!("{verb} {}", self.name).trim_end());
        Entry { host: &self.service, line: text.line_of(self.at), clock_at: self.at, message, at_us }
    }
}
