//! The fields that spans of all formats have: ids, parents, times and a service. Stores and exporters mix their spellings.
//!
//! If a span lacks one of them but has a field that seems to hold it, that field is noted, and the file is refused.

use super::Span;
use super::fields::{Read, array, context, id, object, plain, significant, value};
use super::otlp::service;
use super::times::{DURATION, END, START, Written};
use crate::time::Unit;
use netsplit_base::json_reader::Json;

/// Reads a field that only one format has, given its key in [`plain`] spelling. Returns false for any other field.
type Own<'a> = &'a mut dyn FnMut(&mut Span, &mut Json<'_>, &str) -> Read<bool>;

/// The fields whose meaning depends on other fields.
#[derive(Default)]
struct Pending {
    start: Option<Written>,
    end: Option<Written>,
    duration: Option<Written>,
    references: Vec<[String; 2]>,
    /// The unknown keys that have a value.
    unknown: Vec<String>,
}

/// Reads a span's object. `unit` is the format's usual unit of time.
pub(super) fn read(span: &mut Span, json: &mut Json<'_>, unit: Unit, own: Own<'_>) -> Read<()> {
    let mut pending = Pending::default();
    object(json, &mut |json, key| {
        let name = plain(key);
        if own(span, json, &name)? { Ok(()) } else { pending.field(span, json, key, &name) }
    })?;
    pending.set_parents(span);
    if let Err(key) = pending.set_times(span, unit) {
        span.unread = Some(key.to_owned());
    }
    pending.note_losses(span);
    Ok(())
}

impl Pending {
    fn field(&mut self, span: &mut Span, json: &mut Json<'_>, key: &str, name: &str) -> Read<()> {
        match (name, json.peek()) {
            ("traceid" | "traceidlow", _) => span.trace = id(json)?,
            ("spanid", _) => span.id = id(json)?,
            ("id", _) if span.id.is_empty() => span.id = id(json)?,
            ("operationname" | "spanname", _) => span.name = value(json)?,
            ("name", _) if span.name.is_empty() => span.name = value(json)?,
            ("parent" | "parentspancontext", Some(b'{')) => {
                self.unknown.push(key.to_owned());
                span.parents.extend(context(json)?.into_iter().skip(1).filter(|id| !id.is_empty()));
            }
            ("parentspanid" | "parentid" | "parent", _) => span.parents = vec![id(json)?],
            ("references" | "refs", Some(b'[')) => array(json, &mut |json| context(json).map(|ids| self.references.push(ids)))?,
            ("servicename" | "service" | "process" | "resourceattributesservicename" | "resourceservicename", Some(b'"')) => {
                span.service = value(json)?;
            }
            ("process" | "resource" | "resourceattributes", Some(b'{' | b'[')) if span.service.is_empty() => {
                span.service = service(json)?;
            }
            _ => self.other(span, name, Written { key: key.to_owned(), value: value(json)? }),
        }
        Ok(())
    }

    fn other(&mut self, span: &mut Span, name: &str, field: Written) {
        if field.value.is_empty() {
            return;
        }
        if START.contains(&name) {
            // A store may add a `timestamp` of its own. Only Jaeger's `startTime` can be 0.
            let counts =
                (name != "timestamp" || self.start.is_none()) && (field.is_set() || (name, &*field.value) == ("starttime", "0"));
            self.start = counts.then_some(field).or(self.start.take());
        } else if END.contains(&name) {
            self.end = Some(field).filter(Written::is_set);
        } else if DURATION.contains(&name) {
            self.duration = Some(field);
        } else if let Some(tag) =
            ["span.attributes.", "Attributes.", "tag."].iter().find_map(|start| field.key.strip_prefix(start))
        {
            span.tags.add(&tag.replace('@', "."), &field.value);
        } else if matches!(name, "children" | "childspans" | "spans") && field.value.contains('{') {
            span.unread = Some(field.key);
        } else if !matches!(&*field.value, "0" | "[]" | "{}" | "false" | "true") {
            self.unknown.push(field.key);
        }
    }

    fn set_parents(&mut self, span: &mut Span) {
        for [trace, id] in self.references.drain(..) {
            if id.is_empty() {
                span.unread = Some("references".to_owned());
            } else if !trace.is_empty() && significant(&trace) != significant(&span.trace) {
                span.links.push([trace, id]);
            } else if span.parents.first() != Some(&id) {
                span.parents.push(id);
            }
        }
    }

    /// Fails with the key of a time in an unknown form.
    fn set_times(&self, span: &mut Span, unit: Unit) -> Result<(), &str> {
        if let Some(start) = &self.start {
            span.start_us = Some(start.moment_us(unit).ok_or(&*start.key)?);
        }
        if let (Some(end), Some(start_us)) = (&self.end, span.start_us) {
            span.duration_us = Some(end.moment_us(unit).ok_or(&*end.key)?.saturating_sub(start_us));
        } else if let Some(duration) = &self.duration {
            span.duration_us = Some(duration.duration_us(self.start.as_ref(), unit).ok_or(&*duration.key)?);
        }
        Ok(())
    }

    fn note_losses(&self, span: &mut Span) {
        let find = |lacks: bool, parts: &[&str]| {
            self.unknown.iter().find(|key| lacks && parts.iter().any(|part| plain(key).contains(part))).cloned()
        };
        let lost = find(span.parents.is_empty(), &["parent", "references", "refs", "childof"])
            .or_else(|| find(span.start_us.is_none(), &["start", "begin", "time"]))
            .or_else(|| find(span.duration_us.is_none(), &["duration", "endtime", "finish", "elapsed"]));
        span.unread = span.unread.take().or(lost);
        span.unread_service = find(span.service.is_empty(), &["service", "process", "resource", "endpoint", "host", "node"]);
    }
}
