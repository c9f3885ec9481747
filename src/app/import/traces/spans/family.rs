//! The spans of one trace, and which of them caused which.
//!
//! An id need not be unique: in Zipkin a server may share its client's id, and one span may be reported in parts.

use super::Span;
use super::fields::significant;
use std::collections::HashMap;

/// The number of spans with one id that are compared with each other. It keeps reading linear.
const NAMESAKES_MAX: usize = 16;

#[derive(Debug, Default)]
pub(super) struct Family {
    pub(super) spans: Vec<Span>,
    /// The indexes of the spans with each id.
    numbers: HashMap<String, Vec<usize>>,
}

impl Span {
    fn receives(&self) -> bool {
        matches!(self.kind.as_str(), "server" | "consumer")
    }

    /// Whether a span that this one links to is its cause. A link has no direction, so only a span that began earlier counts. With
    /// a slow clock, a child or the consumer of this span's message may seem to.
    fn follows_linked(&self, other: &Span) -> bool {
        let is_child = other.parents.first().is_some_and(|parent| significant(parent) == significant(&self.id));
        let is_consumer = self.kind == "producer" && other.kind == "consumer" && other.service != self.service;
        other.start_us < self.start_us && !is_child && !is_consumer
    }

    /// Whether a record with this span's id is a part or a copy of it.
    fn is_same(&self, other: &Span) -> bool {
        let fits = |a: &str, b: &str| a == b || a.is_empty() || b.is_empty();
        let one_start = self.start_us.zip(other.start_us).is_none_or(|(a, b)| a == b && fits(&self.name, &other.name));
        one_start && fits(&self.service, &other.service) && fits(&self.kind, &other.kind)
    }

    fn absorb(&mut self, part: Span) {
        for (own, other) in [(&mut self.name, part.name), (&mut self.service, part.service), (&mut self.kind, part.kind)] {
            if own.is_empty() {
                *own = other;
            }
        }
        if self.parents.is_empty() {
            self.parents = part.parents;
        }
        self.start_us = self.start_us.or(part.start_us);
        self.duration_us = self.duration_us.max(part.duration_us);
        self.links.extend(part.links);
        part.tags.iter().for_each(|(key, value)| self.tags.add(key, value));
    }
}

impl Family {
    pub(super) fn add(&mut self, mut span: Span) {
        span.parents.retain(|id| !significant(id).is_empty());
        let namesakes = self.numbers.entry(significant(&span.id).to_owned()).or_default();
        if let Some(number) = namesakes.iter().find(|number| self.spans[**number].is_same(&span)) {
            return self.spans[*number].absorb(span);
        }
        if namesakes.len() < NAMESAKES_MAX {
            namesakes.push(self.spans.len());
        }
        self.spans.push(span);
    }

    /// The indexes of the spans that caused a span. `missing` gets the id of each parent that is not in the trace.
    pub(super) fn causes(&self, number: usize, missing: &mut dyn FnMut(&str)) -> Vec<usize> {
        let span = &self.spans[number];
        let sender = self.with_id(&span.id).find(|other| span.receives() && !self.spans[*other].receives());
        let mut causes = Vec::from_iter(sender);
        for id in span.parents.iter().filter(|_| sender.is_none()) {
            match self.meant_by(span, id) {
                Some(parent) => causes.push(parent),
                None => missing(id),
            }
        }
        let links = span.links.iter().filter(|[trace, _]| significant(trace) == significant(&span.trace));
        let linked = links.filter_map(|[_, id]| self.meant_by(span, id));
        causes.extend(linked.filter(|other| span.follows_linked(&self.spans[*other])));
        causes
    }

    fn with_id(&self, id: &str) -> impl Iterator<Item = usize> {
        self.numbers.get(significant(id)).into_iter().flatten().copied()
    }

    /// The span that `child` refers to. Of those that share the id, it is the one in the child's service, or else the receiver.
    fn meant_by(&self, child: &Span, id: &str) -> Option<usize> {
        self.with_id(id).max_by_key(|number| (self.spans[*number].service == child.service, self.spans[*number].receives()))
    }
}
