//! Turns spans into events.
//!
//! A cause in another service adds a call event on that service, with an arrow to the start event. Without it, a span's second
//! call to a service would not advance the callee's clock and get no arrow. Spans record no replies, so none are drawn.
//!
//! A call event lies within the span that causes it. It has the time of the callee's start only if the caller was waiting then.
//! A message may wait in a queue, so its call follows the cause's start: nothing later is known to have happened before it.

use super::family::Family;
use super::fields::significant;
use super::{SLICE, Span};
use crate::finding::Finding;
use crate::text::Text;
use crate::traces::format::FormatReader;
use crate::traces::trace::{Draft, Entry, Executions, Texts, ValueKind};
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
    /// The call events that have been added for this span: each one's cause, and its position on the cause's service.
    calls: Vec<(usize, u32)>,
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
        self.receive_calls(text, texts, number, now_us);
        self.add(text, texts, number, edge);
        if let Some(duration_us) = self.family.spans[number].duration_us {
            self.ready.push(Reverse((now_us.saturating_add(duration_us), Edge::End, number)));
        }
        let mut effects = std::mem::take(&mut self.nodes[number].effects);
        // A call that overtook an earlier one would advance no clock, and get no arrow.
        sorted::sort_by_key(&mut effects, |effect| self.family.spans[*effect].start_us);
        for effect in effects {
            if self.is_remote(effect, number) && !self.waits_for(number, effect, now_us) {
                self.add_call(text, texts, effect, number, self.family.spans[number].start_us);
            }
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
        for cause in causes {
            // A span may also link to its parent.
            if self.nodes[cause].effects.last() != Some(&number) {
                self.nodes[cause].effects.push(number);
                self.nodes[number].causes.push(cause);
            }
        }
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

    /// Whether a span runs in another service than one of its causes.
    fn is_remote(&self, number: usize, cause: usize) -> bool {
        let spans = &self.family.spans;
        let named_by = if spans[number].service.is_empty() { self.nodes[number].causes[0] } else { number };
        spans[named_by].service != spans[cause].service
    }

    /// Whether a cause that starts now is still waiting when its effect starts, as a client waits for its server.
    fn waits_for(&self, cause: usize, effect: usize, now_us: u64) -> bool {
        let (caller, callee) = (&self.family.spans[cause], &self.family.spans[effect]);
        let is_message = caller.kind == "producer" || callee.kind == "consumer";
        let delay_us = callee.start_us.unwrap_or(0).saturating_sub(now_us);
        let is_open = caller.duration_us.is_none_or(|duration_us| delay_us < duration_us);
        // With several causes, the effect's start may be put off until the last of them.
        !is_message && is_open && self.nodes[effect].causes.len() == 1
    }

    fn add_call(&mut self, text: &Text, texts: &mut Texts, number: usize, cause: usize, at_us: Option<u64>) {
        let host = &self.family.spans[cause].service;
        self.draft.begin(host);
        self.draft.event_after(Entry { host, ..self.family.spans[number].entry(text, texts, "call", at_us) });
        self.nodes[number].calls.push((cause, self.draft.count_of(host)));
    }

    /// Gives the next event, which starts a span, the arrows of its calls. A caller that has been waiting gets its call now.
    fn receive_calls(&mut self, text: &Text, texts: &mut Texts, number: usize, now_us: u64) {
        if let [cause] = self.nodes[number].causes[..]
            && self.nodes[number].calls.is_empty()
            && self.is_remote(number, cause)
        {
            let at_us = self.family.spans[number].start_us.map(|_| now_us.saturating_sub(self.nodes[cause].behind_us));
            self.add_call(text, texts, number, cause, at_us);
        }
        for &(cause, n) in &self.nodes[number].calls {
            if self.is_remote(number, cause) {
                self.draft.clock(&self.family.spans[cause].service, n);
            }
        }
    }

    fn add(&mut self, text: &Text, texts: &mut Texts, number: usize, edge: Edge) {
        let span = &self.family.spans[number];
        let mut detail = |key: &str, value: &str, kind| self.draft.detail_of_kind(text, key, texts.make(value), span.at, kind);
        if edge == Edge::Start {
            span.tags.iter().for_each(|(key, value)| detail(key, value, ValueKind::Untyped));
            if !span.kind.is_empty() {
                detail("span.kind", &span.kind, ValueKind::Untyped);
            }
            let links = span.links.iter().map(|link| link.join("/")).collect::<Vec<_>>().join(", ");
            if !links.is_empty() {
                detail("links", &links, ValueKind::Ignored);
            }
        }
        detail("span", &span.id, ValueKind::Ignored);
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
