//! The fields of an OpenTelemetry span: in OTLP/JSON, and as the console exporters of Python and Go print them.

use super::fields::{Read, array, object, plain, rows, skip, value, values};
use super::{Span, Tags};
use crate::import::json::Json;
use crate::import::time::{self, Unit};
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use base64::{Engine, alphabet};

/// The kinds of span, which are numbered from 1.
const KINDS: [&str; 5] = ["internal", "server", "client", "producer", "consumer"];

/// Reads a span; `None` for the metrics and log records that a console exporter prints between spans.
pub(super) fn read(mut span: Span, json: &mut Json<'_>) -> Read<Option<Span>> {
    let mut end_us = None;
    object(json, &mut |json, key| {
        match plain(key).as_str() {
            "traceid" => span.trace = id(json)?,
            "spanid" => span.id = id(json)?,
            "context" | "spancontext" => [span.trace, span.id] = context(json)?,
            "parentspanid" | "parentid" => span.parents = vec![id(json)?],
            "parent" => span.parents = context(json)?[1..].to_vec(),
            "name" => span.name = value(json)?,
            "kind" | "spankind" => span.kind = kind(&value(json)?).to_owned(),
            "starttimeunixnano" | "starttime" => span.start_us = time_us(json)?,
            "endtimeunixnano" | "endtime" => end_us = time_us(json)?,
            "resource" => span.service = service(json)?,
            "attributes" => attributes(json, &mut span.tags)?,
            "links" => array(json, &mut |json| context(json).map(|link| span.links.push(link)))?,
            "events" => span.tags.add_given("events", &rows(json, ["name"])?.into_flattened().join(", ")),
            "status" => span.tags.add_given("error", &error(json)?),
            _ => skip(json)?,
        }
        Ok(())
    })?;
    span.duration_us = end_us.zip(span.start_us).map(|(end_us, start_us)| end_us.saturating_sub(start_us));
    Ok((!span.name.is_empty() || span.start_us.is_some()).then_some(span))
}

/// Reads a resource and returns its service name. Go prints only the attributes, and so did early versions of Python.
pub(super) fn service(json: &mut Json<'_>) -> Read<String> {
    let mut all = Tags::default();
    if json.peek() == Some(b'[') {
        attributes(json, &mut all)?;
    } else {
        object(json, &mut |json, key| match key {
            "attributes" => attributes(json, &mut all),
            _ => value(json).map(|value| all.add(key, &value)),
        })?;
    }
    Ok(all.get("service.name").unwrap_or(super::events::UNKNOWN_SERVICE).to_owned())
}

/// Reads an id as hex digits. Tempo and protobuf's own JSON write its 8 or 16 bytes in base64.
fn id(json: &mut Json<'_>) -> Read<String> {
    let id = value(json)?;
    Ok(hex_of_base64(&id).unwrap_or_else(|| id.trim_start_matches("0x").to_ascii_lowercase()))
}

fn hex_of_base64(id: &str) -> Option<String> {
    const BASE64: GeneralPurpose = GeneralPurpose::new(&alphabet::STANDARD, NO_PAD.with_decode_allow_trailing_bits(true));
    let digits = id.strip_suffix("==").filter(|_| id.len() == 24).or(id.strip_suffix('=').filter(|_| id.len() == 12))?;
    let bytes = BASE64.decode(digits.replace('-', "+").replace('_', "/")).ok()?;
    Some(bytes.iter().flat_map(|byte| [byte >> 4, byte & 15]).filter_map(|digit| char::from_digit(digit.into(), 16)).collect())
}

/// Reads the trace id and the span id of a context, or of a link, which may wrap them in a context.
fn context(json: &mut Json<'_>) -> Read<[String; 2]> {
    let mut ids = [String::new(), String::new()];
    let mut member = |json: &mut Json<'_>, key: &str| match plain(key).as_str() {
        "traceid" => id(json).map(|id| ids[0] = id),
        "spanid" => id(json).map(|id| ids[1] = id),
        _ => skip(json),
    };
    object(json, &mut |json, key| if plain(key).ends_with("context") { object(json, &mut member) } else { member(json, key) })?;
    Ok(ids)
}

/// The kind that is written as `2`, `SPAN_KIND_SERVER` or `SpanKind.SERVER`.
fn kind(written: &str) -> &'static str {
    let name = plain(written);
    let numbered = written.parse().ok().and_then(|number: usize| KINDS.get(number.checked_sub(1)?));
    numbered.or_else(|| KINDS.iter().find(|kind| name.ends_with(**kind))).copied().unwrap_or_default()
}

/// Reads nanoseconds or a date. Zero means that the time is not set.
fn time_us(json: &mut Json<'_>) -> Read<Option<u64>> {
    let time = value(json)?;
    Ok(Unit::NS.read(&time).or_else(|| time::whole(&time)).filter(|_| time != "0"))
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

/// Reads attributes: an array of keys with typed values, or an object.
fn attributes(json: &mut Json<'_>, into: &mut Tags) -> Read<()> {
    if json.peek() == Some(b'{') {
        return object(json, &mut |json, key| value(json).map(|value| into.add(key, &value)));
    }
    array(json, &mut |json| {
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
