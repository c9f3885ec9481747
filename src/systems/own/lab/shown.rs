//! Reads the fields that a server shows for the conditions of a test.

use super::core::raw::parts;
use super::core::server::Server;
use super::core::table::canonical;
use super::excerpt::members;
use netsplit_contract::inspect::FieldValue;

/// The text of the field at a path such as `config.size`.
pub(super) fn json_at<'a>(server: &'a Server, path: &str) -> Option<&'a str> {
    let mut json: &str = server.shown()?;
    for name in path.split('.') {
        if !json.starts_with('{') {
            return None;
        }
        json = members(json).into_iter().find(|(known, _)| *known == name)?.1;
    }
    Some(json)
}

/// A fraction, a list and an object stay text, which a condition compares part by part.
pub(super) fn value(json: &str) -> Option<FieldValue> {
    if let Ok(number) = json.parse() {
        return Some(FieldValue::Int(number));
    }
    match json {
        "null" => None,
        "true" | "false" => Some(FieldValue::Bool(json == "true")),
        _ => Some(FieldValue::Data(serde_json::from_str(json).unwrap_or_else(|_| json.to_owned()))),
    }
}

pub(super) fn number(json: &str) -> Option<FieldValue> {
    match json.bytes().next()? {
        b'[' => Some(FieldValue::Int(parts(json).len() as i64)),
        b'{' => Some(FieldValue::Int(members(json).len() as i64)),
        _ => value(json),
    }
}

/// The order of an object's members does not count.
pub(super) fn are_same(json: &str, other: &str) -> bool {
    json != "null" && (json == other || json.len() == other.len() && json.contains('{') && canonical(json) == canonical(other))
}
