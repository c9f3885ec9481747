//! Finds the events in PutEvents requests, and in the records and messages of SQS, SNS and Lambda.

use super::{Value, bus_name, embedded, is_quoted_object, join};
use crate::{Cause, Json, Pattern, Refusal};

/// The most envelopes around an event.
const LAYERS_MAX: usize = 16;
/// The keys of arrays of envelopes.
const LISTS: [&str; 3] = ["Entries", "Records", "Messages"];
/// The keys that a PutEvents entry must have.
const ENTRY: [&str; 3] = ["Source", "DetailType", "Detail"];
/// The service, the key of the content, and other keys, of which one must be there unless the envelope is in one of the `LISTS`.
const WRAPPERS: [(&str, &str, &[&str]); 6] = [
    ("SQS", "body", &["messageId", "receiptHandle", "eventSource", "eventSourceARN"]),
    ("SQS", "Body", &["MessageId", "ReceiptHandle", "MD5OfBody"]),
    ("SNS", "Sns", &["EventSource"]),
    ("SNS", "Message", &["TopicArn", "MessageId", "Type"]),
    ("Lambda", "requestPayload", &["requestContext"]),
    ("TestEventPattern", "Event", &["EventPattern"]),
];

/// An event, or an envelope with events. Each pattern decides how far envelopes are opened.
pub(super) struct Event {
    /// The path in the text, and the service whose envelope it is.
    pub(super) place: String,
    pub(super) value: Result<Value, Refusal>,
    /// The fields that the bus has yet to add.
    pub(super) unset: &'static [&'static str],
    pub(super) bus: Option<String>,
    contents: Vec<Event>,
}

impl Event {
    pub(super) fn new(whole: Value) -> Event {
        match &whole {
            Json::Object(_) => Event::open(Ok(whole), "", "", false, 0),
            Json::String(_) if is_quoted_object(&whole) => Event::open(embedded(&whole), "\"…\"", "", false, 0),
            _ => {
                let has_events = whole.elements().iter().any(|it| matches!(it, Json::Object(_)) || is_quoted_object(it));
                let contents = if has_events { list(&whole, "", 1) } else { Vec::new() };
                Event { contents, ..Event::plain(Err(Refusal::new(Cause::NoObject, "")), String::new()) }
            }
        }
    }

    fn plain(value: Result<Value, Refusal>, place: String) -> Event {
        Event { place, value, unset: &[], bus: None, contents: Vec::new() }
    }

    fn open(value: Result<Value, Refusal>, path: &str, service: &str, is_listed: bool, layers: usize) -> Event {
        let place = if service.is_empty() { path.to_owned() } else { format!("{path} ({service})") };
        if layers > LAYERS_MAX {
            return Event::plain(Err(Refusal::new(Cause::TooManyEnvelopes, "")), place);
        }
        let contents = value.as_ref().map_or(Vec::new(), |value| contents(value, path, is_listed, layers + 1));
        Event { contents, ..Event::plain(value, place) }
    }

    /// The events that a pattern is tested against: at least one.
    pub(super) fn select(&self, pattern: &Pattern) -> Vec<&Event> {
        if self.contents.is_empty() || self.closed_by(pattern).is_some() {
            return vec![self];
        }
        self.contents.iter().flat_map(|event| event.select(pattern)).collect()
    }

    /// A key of this envelope that the pattern names.
    pub(super) fn closed_by(&self, pattern: &Pattern) -> Option<&str> {
        let envelope = self.value.as_ref().ok().filter(|_| !self.contents.is_empty())?;
        envelope.members().iter().map(|(key, _)| &**key).find(|key| pattern.paths.begin_with(key))
    }
}

fn contents(value: &Value, path: &str, is_listed: bool, layers: usize) -> Vec<Event> {
    let has = |key: &&str| value.get(key).is_some();
    if has(&"detail-type") {
        return Vec::new();
    }
    if ENTRY.into_iter().filter(has).count() + usize::from(is_listed) >= 2 {
        return vec![entry(value, path)];
    }
    for (service, key, others) in WRAPPERS {
        if let Some(content) = value.get(key)
            && (is_listed || others.iter().any(has))
            // Many events have a `Message` of their own.
            && (key != "Message" || has(&"TopicArn") || is_quoted_object(content))
        {
            return vec![Event::open(embedded(content), &join(path, key), service, key == "Sns", layers)];
        }
    }
    let mut lists = LISTS.iter().filter_map(|key| Some(list(value.get(key)?, &join(path, key), layers)));
    lists.find(|events| events.iter().any(|event| !event.contents.is_empty())).unwrap_or_default()
}

fn list(array: &Value, path: &str, layers: usize) -> Vec<Event> {
    let open = |(at, element)| Event::open(embedded(element), &format!("{path}[{at}]"), "", !path.is_empty(), layers);
    array.elements().iter().enumerate().map(open).collect()
}

/// A PutEvents entry as the bus delivers it.
fn entry(entry: &Value, path: &str) -> Event {
    let place = |path: &str| if path.is_empty() { "PutEvents".to_owned() } else { format!("{path} (PutEvents)") };
    let given = |key: &str| entry.get(key).filter(|value| **value != Json::Null && value.text() != Some(""));
    if let Some(missing) = ENTRY.into_iter().find(|key| given(key).is_none()) {
        return Event::plain(Err(Refusal::new(Cause::IncompleteEntry, missing)), place(path));
    }
    let detail = match given("Detail").map(embedded).transpose() {
        Ok(detail) => detail,
        Err(refusal) => return Event::plain(Err(refusal), place(&join(path, "Detail"))),
    };
    // The bus writes every time in the form 2026-01-31T12:00:00Z.
    let time = given("Time").filter(|time| time.text().is_some_and(|text| text.len() == 20 && text.ends_with('Z')));
    let fields = [
        ("version", Some(Json::String("0".into()))),
        ("source", given("Source").cloned()),
        ("detail-type", given("DetailType").cloned()),
        ("time", time.cloned()),
        ("resources", given("Resources").cloned()),
        ("detail", detail),
    ];
    let event = Json::Object(fields.into_iter().filter_map(|(key, value)| Some((key.into(), value?))).collect());
    let unset: &[&str] = if time.is_some() { &["id", "account", "region"] } else { &["id", "account", "region", "time"] };
    let bus = given("EventBusName").map_or(Some("default".to_owned()), bus_name);
    Event { unset, bus, ..Event::plain(Ok(event), place(path)) }
}
