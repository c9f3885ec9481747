//! Reads the JSON that Jaeger saves. A trace is an execution, a service is a host, and a span has a start and an end event.
//!
//! A reference to a span of another service adds a call event on that service, with an arrow to the start event. Without it, a
//! span's second call to a service would not advance the callee's clock and get no arrow. Jaeger records no replies, so none are drawn.

use super::format::FormatReader;
use super::trace::{Draft, Entry, Executions, Texts};
use crate::import::finding::Finding;
use crate::import::json::{Json, Unexpected};
use crate::import::text::{File, Text};
use crate::import::time::Unit;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap};

/// The number of spans or tokens handled between checks of the time budget.
const SLICE: usize = 32;

#[derive(Debug, Default)]
pub(super) struct Reader {
    at: u32,
    end: u32,
    /// The current bracket depth; `trace_depth` is the depth of the current trace's `spans` key.
    depth: u32,
    trace_depth: Option<u32>,
    in_spans: bool,
    /// True once the current trace is fully parsed, while its events are being added.
    complete: bool,
    trace: Spans,
}

#[derive(Debug, Default)]
struct Span {
    /// The span's byte offset in the text.
    at: u32,
    trace: String,
    id: String,
    operation: String,
    process: String,
    start_us: Option<u64>,
    duration_us: u64,
    references: Vec<String>,
    tags: Vec<(String, String)>,
    parents: Vec<usize>,
    children: Vec<usize>,
    parents_started: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Edge {
    End,
    Start,
}

/// The spans of one trace.
#[derive(Debug, Default)]
struct Spans {
    spans: Vec<Span>,
    numbers: HashMap<String, usize>,
    services: HashMap<String, String>,
    /// The number of spans whose references are resolved.
    linked: usize,
    /// A min-heap of the start and end events whose causes have been added: time in microseconds, kind and span index.
    ready: BinaryHeap<Reverse<(u64, Edge, usize)>>,
    draft: Draft,
}

impl Reader {
    /// A reader if `head`, the start of the file's JSON, looks like Jaeger's.
    pub(super) fn detect(head: &str, file: File) -> Option<Reader> {
        let is_jaeger = ["\"spans\"", "\"spanID\""].iter().all(|key| head.contains(key));
        is_jaeger.then(|| Reader { at: file.from, end: file.to, ..Reader::default() })
    }

    /// Reads one span, or one token of the JSON around the spans.
    fn token(&mut self, json: &mut Json<'_>) -> Result<(), Unexpected> {
        if self.in_spans && json.peek() == Some(b'{') {
            let span = Span::read(self.at + json.position() as u32, json)?;
            self.trace.numbers.entry(span.id.clone()).or_insert(self.trace.spans.len());
            self.trace.spans.push(span);
        } else if json.take(b'{') || json.take(b'[') {
            self.depth += 1;
        } else if json.take(b'}') || json.take(b']') {
            self.complete = self.trace_depth.take_if(|depth| *depth == self.depth).is_some();
            (self.depth, self.in_spans) = (self.depth.saturating_sub(1), false);
        } else if !json.take(b',') {
            match (json.any()?, json.take(b':'), json.peek()) {
                ("\"spans\"", true, Some(b'[')) => (self.in_spans, self.trace_depth) = (true, Some(self.depth)),
                ("\"processes\"", true, Some(b'{')) => json.object(|json, process, _| {
                    let [service] = values(json, ["serviceName"])?;
                    self.trace.services.insert(process.into_owned(), service);
                    Ok(())
                })?,
                _ => {}
            }
        }
        Ok(())
    }
}

impl FormatReader for Reader {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        loop {
            for _ in 0..SLICE {
                let mut json = Json::new(text.slice((self.at, self.end)));
                if self.complete {
                    if !self.trace.step(text, &mut into.texts) {
                        into.drafts.push(std::mem::take(&mut self.trace).finish(text));
                        self.complete = false;
                    }
                } else if self.depth == 0 && matches!(json.peek(), None | Some(b'`')) {
                    into.findings.push(Finding::notice("spans", &[]).in_file(text.source(text.line_of(self.end)).0));
                    return true;
                } else if let Err(wrong) = self.token(&mut json) {
                    let finding = Finding::error("span-json", &[("expected", wrong.expected)]);
                    into.findings.push(text.locate(finding, self.at + wrong.at as u32));
                    (self.at, self.depth, self.complete) = (self.end, 0, true);
                } else {
                    self.at += json.position() as u32;
                }
            }
            if spent() {
                return false;
            }
        }
    }

    fn position(&self, _: &Text) -> u32 {
        self.at
    }
}

impl Span {
    fn read(at: u32, json: &mut Json<'_>) -> Result<Span, Unexpected> {
        let mut span = Span { at, ..Span::default() };
        json.object(|json, key, _| {
            match &*key {
                "traceID" => span.trace = value(json)?,
                "spanID" => span.id = value(json)?,
                "operationName" => span.operation = value(json)?,
                "processID" => span.process = value(json)?,
                "process" if json.peek() == Some(b'{') => [span.process] = values(json, ["serviceName"])?,
                "startTime" => span.start_us = Unit::US.read(&value(json)?),
                "duration" => span.duration_us = Unit::US.read(&value(json)?).unwrap_or(0),
                "references" => span.references = rows(json, ["spanID"])?.into_flattened(),
                "tags" => span.tags = rows(json, ["key", "value"])?.into_iter().map(Into::into).collect(),
                _ => _ = json.any()?,
            }
            Ok(())
        })?;
        Ok(span)
    }
}

/// Reads a value as text: a string without its quotes, anything else as written.
fn value(json: &mut Json<'_>) -> Result<String, Unexpected> {
    if json.peek() == Some(b'"') { json.string().map(String::from) } else { json.any_or_nan().map(String::from) }
}

/// Reads an object and returns the values of `keys`; empty for a missing key.
fn values<const N: usize>(json: &mut Json<'_>, keys: [&str; N]) -> Result<[String; N], Unexpected> {
    let mut found = keys.map(|_| String::new());
    json.object(|json, key, _| match keys.iter().position(|wanted| *wanted == key) {
        Some(at) => value(json).map(|value| found[at] = value),
        None => json.any().map(drop),
    })?;
    Ok(found)
}

/// Like [`values`], for each object of an array. Go writes an empty array as `null`.
fn rows<const N: usize>(json: &mut Json<'_>, keys: [&str; N]) -> Result<Vec<[String; N]>, Unexpected> {
    let mut rows = Vec::new();
    if !json.take(b'[') {
        return json.any().map(|_| rows);
    }
    while !json.take(b']') {
        rows.push(values(json, keys)?);
        json.take(b',');
    }
    Ok(rows)
}

impl Spans {
    /// Resolves one span's references or adds one event. Returns false when the trace is finished.
    fn step(&mut self, text: &Text, texts: &mut Texts) -> bool {
        if self.linked < self.spans.len() {
            self.link(text, self.linked);
            self.linked += 1;
            return true;
        }
        let Some(Reverse((now_us, edge, number))) = self.ready.pop() else { return false };
        self.add(text, texts, number, edge);
        if edge == Edge::Start {
            self.ready.push(Reverse((now_us.saturating_add(self.spans[number].duration_us), Edge::End, number)));
            for child in std::mem::take(&mut self.spans[number].children) {
                self.spans[child].parents_started += 1;
                self.offer(child, now_us);
            }
        }
        true
    }

    fn link(&mut self, text: &Text, number: usize) {
        if number == 0 {
            self.draft = Draft::named(&self.spans[0].trace);
        }
        for id in std::mem::take(&mut self.spans[number].references) {
            match self.numbers.get(&id) {
                Some(&parent) => {
                    self.spans[number].parents.push(parent);
                    self.spans[parent].children.push(number);
                }
                None => self.draft.find_at(text, self.spans[number].at, Finding::error("span-missing", &[("id", &id)])),
            }
        }
        self.offer(number, 0);
    }

    /// Queues a span's start once its parents have started, even if the clocks of their services are skewed.
    fn offer(&mut self, number: usize, now_us: u64) {
        let span = &self.spans[number];
        if span.parents_started == span.parents.len() {
            self.ready.push(Reverse((span.start_us.unwrap_or(0).max(now_us), Edge::Start, number)));
        }
    }

    fn add(&mut self, text: &Text, texts: &mut Texts, number: usize, edge: Edge) {
        let Spans { spans, services, draft, .. } = self;
        let service = |number: usize| services.get(&spans[number].process).unwrap_or(&spans[number].process).as_str();
        let (span, host) = (&spans[number], service(number));
        let mut entry = |verb: &str, at_us: Option<u64>| {
            let message = texts.make(&format!("{verb} {}", span.operation));
            Entry { host, line: text.line_of(span.at), clock_at: span.at, message, at_us }
        };
        let own = match edge {
            Edge::Start => entry("start", span.start_us),
            Edge::End => entry("end", span.start_us.map(|start_us| start_us.saturating_add(span.duration_us))),
        };
        if edge == Edge::Start {
            let call = entry("call", span.start_us);
            let callers = span.parents.iter().map(|parent| service(*parent)).filter(|caller| *caller != host);
            for caller in callers.clone() {
                draft.begin(caller);
                draft.event_after(Entry { host: caller, ..call });
            }
            callers.for_each(|caller| draft.hear_latest(caller));
            span.tags.iter().for_each(|(key, value)| draft.detail(text, key, texts.make(value), span.at));
        }
        draft.begin(host);
        draft.detail(text, "span", texts.make(&span.id), span.at);
        draft.event_after(own);
    }

    fn finish(mut self, text: &Text) -> Draft {
        for span in self.spans.iter().filter(|span| span.parents_started < span.parents.len()) {
            self.draft.leave_out(text, span.at, Finding::error("span-cycle", &[("id", &span.id)]));
        }
        self.draft
    }
}
