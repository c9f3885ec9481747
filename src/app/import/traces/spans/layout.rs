//! Recognizes a file of spans by its first objects.

use super::fields::plain;
use super::times::{DURATION, END, START};
use crate::traces::jsonl;
use netsplit_base::json_reader::Json;

/// The number of bytes, and of objects in them, that are searched for a span.
const HEAD: usize = 1 << 14;
const OBJECTS_MAX: usize = 64;
/// The number of bytes of an object whose keys decide whether it is a span.
const SPAN_MAX: usize = 1 << 17;
const BATCH_KEYS: [&str; 4] = ["process", "spans", "seqno", "stats"];
/// Keys around the spans of OTLP. A collector may write metrics and logs into the same file.
const OTLP_KEYS: [&str; 8] = [
    "resourceSpans",
    "resource_spans",
    "scopeSpans",
    "scope_spans",
    "instrumentationLibrarySpans",
    "instrumentation_library_spans",
    "resourceMetrics",
    "resourceLogs",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    Jaeger,
    Zipkin,
    Otlp,
}

impl Format {
    pub(super) fn name(self) -> &'static str {
        match self {
            Format::Jaeger => "Jaeger",
            Format::Zipkin => "Zipkin",
            Format::Otlp => "OpenTelemetry",
        }
    }

    /// The format of the span that a text begins with.
    pub(super) fn of_span(text: &str) -> Option<Format> {
        let keys = keys(text);
        let has = |names: &[&str]| keys.iter().any(|key| names.contains(&key.as_str()));
        let (has_id, has_name) = (has(&["spanid", "context", "spancontext"]), has(&["name", "spanname"]));
        let (is_jaeger, lasts) = (has(&["spanid"]) && has(&["operationname"]), has(&END) || has(&DURATION));
        let has_zipkin_ids = has(&["traceid"]) && has(&["id"]);
        // Jaeger's `process` and a store's `service` are also names for an event's host.
        let is_event = has(&["event", "clock", "after", "message", "msg"]) || !(lasts || is_jaeger);
        if is_event && keys.iter().any(|key| jsonl::names_host(key)) {
            None
        } else if is_jaeger {
            Some(Format::Jaeger)
        } else if has_zipkin_ids && has(&["localendpoint", "annotations", "binaryannotations"]) {
            Some(Format::Zipkin)
        } else if (has_id && has_name && (has(&["starttimeunixnano", "starttime"]) || (has(&START) && lasts)))
            || (has_zipkin_ids && has_name && has(&["resource", "attributes"]))
        {
            Some(Format::Otlp)
        } else {
            (has_zipkin_ids && has(&["name", "kind"])).then_some(Format::Zipkin)
        }
    }
}

/// The format of a file's spans, and where they are.
#[derive(Debug)]
pub(crate) struct Layout {
    pub(super) format: Format,
    /// The key whose values hold the spans; `None` if no object is around them.
    pub(super) list: Option<String>,
}

impl Layout {
    /// The layout of a text that begins with JSON; `None` if it has no spans, or has events that only mention spans.
    pub(crate) fn of(text: &str) -> Option<Layout> {
        let head = &text[..text.floor_char_boundary(HEAD)];
        let first = text.trim_start_matches(['[', ' ', '\t', '\r', '\n']);
        // A batch has one `process` beside its spans.
        let has_spans = || Format::of_span(first).is_some() || keys(first).iter().all(|key| BATCH_KEYS.contains(&&**key));
        if jsonl::begins_with_event(&first[..first.floor_char_boundary(HEAD)]) && !has_spans() {
            return None;
        }
        Layout::of_first_span(text, head).or_else(|| Layout::of_wrapper(head))
    }

    fn of_first_span(text: &str, head: &str) -> Option<Layout> {
        let mut json = Json::new(head);
        // The latest key of each open object.
        let mut path: Vec<&str> = Vec::new();
        let mut objects = 0;
        while objects < OBJECTS_MAX {
            if json.take(b'{') {
                if let Some(format) = Format::of_span(&text[json.position() - 1..]) {
                    return Some(Layout { format, list: path.last().map(|key| key.trim_matches('"').to_owned()) });
                }
                path.push("");
                objects += 1;
            } else if json.take(b'}') {
                path.pop();
            } else if !(json.take(b'[') || json.take(b']') || json.take(b',')) {
                let word = json.any().ok()?;
                if json.take(b':') {
                    *path.last_mut()? = word;
                }
            }
        }
        None
    }

    /// For a file whose first span comes late, such as after a long resource.
    fn of_wrapper(head: &str) -> Option<Layout> {
        let has = |key: &str| head.contains(&format!("\"{key}\""));
        let is_otlp = OTLP_KEYS.into_iter().any(has) || (has("batches") && has("resource"));
        let format = if is_otlp {
            Format::Otlp
        } else {
            (has("spans") && ["spanID", "operationName", "operation_name"].into_iter().any(has)).then_some(Format::Jaeger)?
        };
        Some(Layout { format, list: Some("spans".to_owned()) })
    }
}

/// The keys of an object that may be cut off, in [`plain`] spelling.
fn keys(object: &str) -> Vec<String> {
    let mut keys = Vec::new();
    _ = Json::new(&object[..object.floor_char_boundary(SPAN_MAX)]).object(|json, key, _| {
        keys.push(plain(&key));
        json.any().map(drop)
    });
    keys
}
