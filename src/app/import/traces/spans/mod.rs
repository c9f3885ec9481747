//! Reads the JSON of tracing systems. A trace is an execution, a service is a host, and a span has a start and an end event.
//!
//! `layout` recognizes a file, and [`Reader`] walks through it. `jaeger`, `zipkin` and `otlp` read one span, with `common`. When
//! all files are read, `family` finds each span's parents and [`Events`] turns the spans into events.

mod common;
mod events;
mod family;
mod fields;
mod jaeger;
mod layout;
mod otlp;
mod times;
mod zipkin;

pub(super) use events::Events;
pub(crate) use layout::Layout;

use super::format::{FormatReader, Skipped};
use super::trace::Executions;
use crate::finding::Finding;
use crate::text::{File, Text};
use layout::Format;
use netsplit_base::json_reader::{Json, Unexpected};
use std::collections::HashMap;

/// The number of spans or tokens handled between checks of the time budget.
const SLICE: usize = 32;
/// The depth down to which spans are looked for outside their list. It keeps reading linear.
const DEPTH_MAX: usize = 6;

/// A span of any format. A text that the file does not give is empty.
#[derive(Clone, Debug, Default)]
pub(super) struct Span {
    /// The span's byte offset in the text.
    at: u32,
    trace: String,
    id: String,
    name: String,
    service: String,
    /// The id under which Jaeger lists the service.
    process: String,
    /// `client`, `server`, `producer`, `consumer` or `internal`.
    kind: String,
    start_us: Option<u64>,
    /// `None` if the span has not ended.
    duration_us: Option<u64>,
    /// The ids of the spans that caused this one.
    parents: Vec<String>,
    /// The trace ids and span ids of related spans, which may or may not be causes.
    links: Vec<[String; 2]>,
    tags: Tags,
    /// The key of a parent or a time that could not be read.
    unread: Option<String>,
    /// An unknown key that may hold the service. It matters only if nothing else names one.
    unread_service: Option<String>,
}

/// Keys with values. They share one allocation, because the tags of all spans are kept until the last file is read.
#[derive(Clone, Debug, Default)]
struct Tags {
    text: String,
    /// The offsets of each key, its value and its end in `text`.
    places: Vec<[u32; 3]>,
}

impl Tags {
    fn add(&mut self, key: &str, value: &str) {
        let start = self.text.len();
        self.text.extend([key, value]);
        self.places.push([start, start + key.len(), self.text.len()].map(|at| at as u32));
    }

    /// Adds a tag unless its value is empty.
    fn add_given(&mut self, key: &str, value: &str) {
        if !value.is_empty() {
            self.add(key, value);
        }
    }

    fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        let part = |from: u32, to: u32| &self.text[from as usize..to as usize];
        self.places.iter().map(move |&[key, value, end]| (part(key, value), part(value, end)))
    }

    fn get(&self, wanted: &str) -> Option<&str> {
        self.iter().find(|(key, _)| *key == wanted).map(|(_, value)| value)
    }
}

/// Collects the spans of one file in [`Executions::spans`].
#[derive(Debug)]
pub(super) struct Reader {
    layout: Layout,
    at: u32,
    end: u32,
    /// For each open bracket, the number of spans before it.
    open: Vec<usize>,
    /// The depth of the key that holds the spans, while its value is read.
    list_depth: Option<usize>,
    /// Service names by process id, which is empty for a resource or a batch. They apply to the object at `services_depth`.
    services: HashMap<String, String>,
    services_depth: usize,
    /// The number of spans that `services` was applied to.
    named: usize,
    /// The number of spans in this file so far.
    count: usize,
    /// True after a syntax error.
    broken: bool,
    skipped: Skipped,
}

impl Reader {
    pub(super) fn new(layout: Layout, file: File) -> Reader {
        Reader {
            list_depth: layout.list.is_none().then_some(0),
            layout,
            at: file.from,
            end: file.to,
            open: Vec::new(),
            services: HashMap::new(),
            services_depth: 0,
            named: 0,
            count: 0,
            broken: false,
            skipped: Skipped::default(),
        }
    }

    /// The format of the span that begins here. Unless the list is called `spans`, its key may be one of many, such as a trace id.
    fn span_at(&self, rest: &str) -> Option<Format> {
        if self.list_depth.is_some() {
            return rest.starts_with('{').then_some(self.layout.format);
        }
        (self.layout.list.as_deref() != Some("spans") && self.open.len() <= DEPTH_MAX).then(|| Format::of_span(rest))?
    }

    /// Reads one span, or one token of the JSON around the spans.
    fn token(&mut self, rest: &str, json: &mut Json<'_>, spans: &mut Vec<Span>) -> Result<(), Unexpected> {
        if let Some(format) = self.span_at(rest) {
            let (span, before) = (Span { at: self.at + json.position() as u32, ..Span::default() }, spans.len());
            match format {
                Format::Jaeger => spans.extend(jaeger::read(span, json)?),
                Format::Zipkin => spans.extend(zipkin::read(span, json)?),
                Format::Otlp => spans.extend(otlp::read(span, json)?),
            }
            self.count += spans.len() - before;
        } else if json.take(b'{') || json.take(b'[') {
            self.open.push(spans.len());
            return Ok(());
        } else if json.take(b'}') || json.take(b']') {
            if self.open.len() == self.services_depth {
                self.name_services(spans);
            }
            self.open.pop();
        } else if !json.take(b',') {
            let word = json.any()?;
            if json.take(b':') {
                return self.key(word.trim_matches('"'), json);
            }
        }
        self.list_depth.take_if(|depth| self.layout.list.is_some() && self.open.len() <= *depth);
        Ok(())
    }

    fn key(&mut self, key: &str, json: &mut Json<'_>) -> Result<(), Unexpected> {
        match (self.layout.format, &*fields::plain(key)) {
            (Format::Jaeger, "processes" | "processmap") => self.services = jaeger::processes(json)?,
            (Format::Otlp, "resource") | (Format::Jaeger, "process") => {
                self.services = HashMap::from([(String::new(), otlp::service(json)?)])
            }
            _ => {
                self.list_depth = self.list_depth.or((self.layout.list.as_deref() == Some(key)).then_some(self.open.len()));
                return Ok(());
            }
        }
        self.services_depth = self.open.len();
        Ok(())
    }

    /// Names the services of an object's spans. This waits for the object's end, because the names may follow the spans.
    fn name_services(&mut self, spans: &mut [Span]) {
        let services = std::mem::take(&mut self.services);
        let Some(first) = self.open.get(std::mem::take(&mut self.services_depth).wrapping_sub(1)) else { return };
        for span in &mut spans[self.named.max(*first)..] {
            if let Some(service) = services.get(&span.process).filter(|_| span.service.is_empty()) {
                span.service.clone_from(service);
            }
        }
        self.named = spans.len();
    }

    /// Reads a token, or skips a line that a program printed between its spans. Returns false at the end.
    fn step(&mut self, text: &Text, into: &mut Executions) -> bool {
        let rest = text.slice((self.at, self.end)).trim_start();
        self.at = self.end - rest.len() as u32;
        let mut json = Json::new(rest);
        if self.open.is_empty() && (rest.is_empty() || rest.starts_with('`')) {
            return false;
        } else if self.open.is_empty() && !begins_json(rest) {
            self.skipped.add(text.line_of(self.at));
            self.at += rest.find('\n').unwrap_or(rest.len()) as u32;
        } else if let Err(wrong) = self.token(rest, &mut json, &mut into.spans) {
            let finding = Finding::error("span-json", &[("expected", wrong.expected)]);
            into.findings.push(text.locate(finding, self.at + wrong.at as u32));
            self.name_services(&mut into.spans);
            self.broken = true;
            return false;
        } else {
            self.at += json.position() as u32;
        }
        true
    }

    /// Reports how the file was read. Takes its spans back if one of them has lost a parent, a time or its service.
    fn finish(&self, text: &Text, into: &mut Executions) {
        let first = into.spans.len() - self.count;
        let spans = &mut into.spans[first..];
        for span in spans.iter_mut().filter(|span| span.service.trim().is_empty()) {
            // A file that is cut off has its error already, and shows the ids of its processes.
            span.service = span.tags.get("service.name").unwrap_or(if self.broken { &span.process } else { "" }).to_owned();
        }
        if let Some(loss) = spans.iter().find_map(|span| Some(text.locate(span.loss()?, span.at))) {
            into.findings.push(loss);
            return into.spans.truncate(first);
        }
        let (format, file) = ([("format", self.layout.format.name())], text.source(text.line_of(self.at.saturating_sub(1))).0);
        let is_empty = spans.is_empty() && !self.broken;
        let finding = if is_empty { Finding::error("no-spans", &format) } else { Finding::notice("spans", &format) };
        into.findings.push(finding.in_file(file));
        if spans.len() > 1 && spans.iter().all(|span| matches!(&*span.service, "" | events::UNKNOWN_SERVICE)) {
            into.findings.push(Finding::notice("span-no-service", &[]).in_file(file));
        }
        into.findings.extend(self.skipped.finding(text));
    }
}

impl Span {
    /// The error for a span that could not be read whole.
    fn loss(&self) -> Option<Finding> {
        if self.service.is_empty() && !self.process.is_empty() {
            return Some(Finding::error("span-process", &[("id", &self.process)]));
        }
        let key = self.unread.as_ref().or(self.unread_service.as_ref().filter(|_| self.service.is_empty()))?;
        Some(Finding::error("span-unread", &[("key", key)]))
    }
}

/// Whether a text begins with an object, an array or a comma between them, and not with a log's `[INFO]` or `{'a': 1}`.
fn begins_json(text: &str) -> bool {
    let next = || text[1..].trim_start();
    match text.as_bytes().first() {
        Some(b'{') => next().is_empty() || next().starts_with(['"', '}']),
        Some(b'[') => next().is_empty() || next().starts_with(['{', '[', ']']),
        first => first == Some(&b','),
    }
}

impl FormatReader for Reader {
    fn read(&mut self, text: &Text, into: &mut Executions, spent: &mut dyn FnMut() -> bool) -> bool {
        while (0..SLICE).all(|_| self.step(text, into)) {
            if spent() {
                return false;
            }
        }
        self.finish(text, into);
        true
    }

    fn position(&self, _: &Text) -> u32 {
        self.at
    }
}
