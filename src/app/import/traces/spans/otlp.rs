//! The fields of an OpenTelemetry span: in OTLP/JSON, in the documents of stores, and as console exporters print them.

use super::fields::{Read, array, context, object, plain, rows, skip, value, values};
use super::{Span, Tags, common};
use crate::time::Unit;
use netsplit_base::json_reader::Json;

/// The kinds of span, which are numbered from 1.
const KINDS: [&str; 5] = ["internal", "server", "client", "producer", "consumer"];

/// Reads a span; `None` for the metrics and log records that a console exporter prints between spans.
pub(super) fn read(mut span: Span, json: &mut Json<'_>) -> Read<Option<Span>> {
    common::read(&mut span, json, Unit::NS, &mut |span, json, key| {
        match key {
            "context" | "spancontext" if span.id.is_empty() => [span.trace, span.id] = context(json)?,
            "kind" | "spankind" => span.kind = kind(&value(json)?).to_owned(),
            "attributes" | "spanattributes" | "tags" => attributes(json, &mut span.tags)?,
            "links" => array(json, &mut |json| context(json).map(|link| span.links.push(link)))?,
            "events" => span.tags.add_given("events", &rows(json, ["name"])?.into_flattened().join(", ")),
            "status" => span.tags.add_given("error", &error(json)?),
            _ => return Ok(false),
        }
        Ok(true)
    })?;
    let signs = [!span.id.is_empty(), !span.name.is_empty(), span.duration_us.is_some(), !span.parents.is_empty()];
    Ok((signs.into_iter().filter(|sign| *sign).count() >= 2).then_some(span))
}

/// Reads a resource, or a process of Jaeger, and returns its service name. Some exporters print only the attributes.
pub(super) fn service(json: &mut Json<'_>) -> Read<String> {
    let mut all = Tags::default();
    if json.peek() == Some(b'[') {
        attributes(json, &mut all)?;
    } else {
        object(json, &mut |json, key| match plain(key).ends_with("attributes") {
            true => attributes(json, &mut all),
            false => value(json).map(|value| all.add(key, &value)),
        })?;
    }
    let named = all.iter().find(|(key, _)| matches!(&*plain(key), "servicename" | "attributesservicename"));
    let name = named.map(|(_, name)| name).or(all.get("service")).unwrap_or(super::events::UNKNOWN_SERVICE);
    // Elasticsearch nests the key, as `{"service": {"name": …}}`, and an object of attributes may have typed values.
    let nested = values(&mut Json::new(name), ["name", "stringValue"]).ok().map(|names| names.concat());
    Ok(nested.filter(|name| !name.is_empty()).unwrap_or_else(|| name.to_owned()))
}

/// The kind that is written as `2`, `SPAN_KIND_SERVER` or `SpanKind.SERVER`.
fn kind(written: &str) -> &'static str {
    let name = plain(written);
    let numbered = written.parse().ok().and_then(|number: usize| KINDS.get(number.checked_sub(1)?));
    numbered.or_else(|| KINDS.iter().find(|kind| name.ends_with(**kind))).copied().unwrap_or_default()
}

/// Reads a status. Returns the message of an error, or `true` if it has none, and nothing for any other status.
fn error(json: &mut Json<'_>) -> Read<String> {
    let [code, status_code, message, description] = values(json, ["code", "status_code", "message", "description"])?;
    let (code, message) = (plain(&(code + &status_code)), message + &description);
    Ok(match code == "2" || code.ends_with("error") {
        true if message.is_empty() => "true".to_owned(),
        true => message,
        false => String::new(),
    })
}

/// Reads attributes: an array of keys with typed values, an array of pairs, or an object.
fn attributes(json: &mut Json<'_>, into: &mut Tags) -> Read<()> {
    if json.peek() == Some(b'{') {
        return object(json, &mut |json, key| value(json).map(|value| into.add(key, &value)));
    }
    array(json, &mut |json| {
        if json.peek() == Some(b'[') {
            let mut pair = Vec::new();
            array(json, &mut |json| value(json).map(|part| pair.push(part)))?;
            pair.chunks_exact(2).for_each(|pair| into.add(&pair[0], &pair[1]));
            return Ok(());
        }
        let (mut name, mut content) = (String::new(), String::new());
        object(json, &mut |json, key| match key {
            "key" | "Key" => value(json).map(|key| name = key),
            "value" | "Value" => typed(json).map(|value| content = value),
            _ => skip(json),
        })?;
        into.add(&name, &content);
        Ok(())
    })
}

/// Reads a typed value, such as `{"intValue": 7}`. An array's values are listed, and anything deeper stays JSON.
fn typed(json: &mut Json<'_>) -> Read<String> {
    content(json, |json, key| {
        if !key.starts_with("array") {
            return value(json);
        }
        let mut items = Vec::new();
        let mut item = |json: &mut Json<'_>| content(json, |json, _| value(json)).map(|item| items.push(item));
        object(json, &mut |json, _| array(json, &mut item))?;
        Ok(format!("[{}]", items.join(", ")))
    })
}

/// Reads the content of a typed value with `read`, which gets its key. Go names the type in a member of its own.
fn content(json: &mut Json<'_>, read: fn(&mut Json<'_>, &str) -> Read<String>) -> Read<String> {
    if json.peek() != Some(b'{') {
        return value(json);
    }
    let mut content = String::new();
    object(json, &mut |json, key| if key == "Type" { skip(json) } else { read(json, key).map(|value| content = value) })?;
    Ok(content)
}
