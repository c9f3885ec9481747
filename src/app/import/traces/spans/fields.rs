//! Reads the values in a span. A value of another type than expected, such as Go's `null` for an empty array, counts as absent.

use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use base64::{Engine, alphabet};
use netsplit_base::json_reader::{Json, Unexpected};

pub(super) type Read<T> = Result<T, Unexpected>;

/// Reads a value as text: a string without its quotes, `null` as nothing, anything else as written, on one line.
pub(super) fn value(json: &mut Json<'_>) -> Read<String> {
    if json.peek() == Some(b'"') {
        return json.string().map(String::from);
    }
    json.any_or_nan().map(|value| if value == "null" { String::new() } else { value.lines().map(str::trim).collect() })
}

pub(super) fn skip(json: &mut Json<'_>) -> Read<()> {
    json.any_or_nan().map(drop)
}

/// Reads an object. `each` gets every key and must read its value.
pub(super) fn object(json: &mut Json<'_>, each: &mut dyn FnMut(&mut Json<'_>, &str) -> Read<()>) -> Read<()> {
    if json.peek() == Some(b'{') { json.object(|json, key, _| each(json, &key)) } else { skip(json) }
}

/// Reads an array. `each` must read one element.
pub(super) fn array(json: &mut Json<'_>, each: &mut dyn FnMut(&mut Json<'_>) -> Read<()>) -> Read<()> {
    if !json.take(b'[') {
        return skip(json);
    }
    while !json.take(b']') {
        each(json)?;
        json.take(b',');
    }
    Ok(())
}

/// Reads an object and returns the values of `keys`; empty for a missing key.
pub(super) fn values<const N: usize>(json: &mut Json<'_>, keys: [&str; N]) -> Read<[String; N]> {
    let mut found = keys.map(|_| String::new());
    object(json, &mut |json, key| match keys.iter().position(|wanted| wanted.eq_ignore_ascii_case(key)) {
        Some(at) => value(json).map(|value| found[at] = value),
        None => skip(json),
    })?;
    Ok(found)
}

/// Like [`values`], for each object of an array.
pub(super) fn rows<const N: usize>(json: &mut Json<'_>, keys: [&str; N]) -> Read<Vec<[String; N]>> {
    let mut rows = Vec::new();
    array(json, &mut |json| values(json, keys).map(|row| rows.push(row)))?;
    Ok(rows)
}

/// A name in lower case and without separators, so that `traceId`, `trace_id` and `TraceID` are the same.
pub(super) fn plain(name: &str) -> String {
    name.chars().filter(|letter| !matches!(letter, '_' | '.' | '@')).map(|letter| letter.to_ascii_lowercase()).collect()
}

/// An id without its leading zeros, which some programs leave out. An id of only zeros means "none" and becomes empty.
pub(super) fn significant(id: &str) -> &str {
    id.trim_start_matches('0')
}

/// Reads an id as hex digits. Tempo and protobuf's own JSON write its 8 or 16 bytes in base64.
pub(super) fn id(json: &mut Json<'_>) -> Read<String> {
    let id = value(json)?;
    Ok(hex_of_base64(&id).unwrap_or_else(|| id.trim_start_matches("0x").to_ascii_lowercase()))
}

fn hex_of_base64(id: &str) -> Option<String> {
    const BASE64: GeneralPurpose = GeneralPurpose::new(&alphabet::STANDARD, NO_PAD.with_decode_allow_trailing_bits(true));
    let digits = id.strip_suffix("==").filter(|_| id.len() == 24).or(id.strip_suffix('=').filter(|_| id.len() == 12))?;
    let bytes = BASE64.decode(digits.replace('-', "+").replace('_', "/")).ok()?;
    Some(bytes.iter().flat_map(|byte| [byte >> 4, byte & 15]).filter_map(|digit| char::from_digit(digit.into(), 16)).collect())
}

/// Reads the trace id and the span id of a context, or of a reference or link, which may wrap them in a context.
pub(super) fn context(json: &mut Json<'_>) -> Read<[String; 2]> {
    let mut ids = [String::new(), String::new()];
    let mut member = |json: &mut Json<'_>, key: &str| match plain(key).as_str() {
        "traceid" | "traceidlow" => id(json).map(|id| ids[0] = id),
        "spanid" => id(json).map(|id| ids[1] = id),
        _ => skip(json),
    };
    object(json, &mut |json, key| if plain(key).ends_with("context") { object(json, &mut member) } else { member(json, key) })?;
    Ok(ids)
}
