//! Turns an enum's usual JSON into the body of a message, and back. The lab reads a body's `type`, and shows its other members.
//!
//! | Variant | serde | Body |
//! |---|---|---|
//! | `Ping` | `"Ping"` | `{"type":"Ping"}` |
//! | `Vote { term }` | `{"Vote":{"term":1}}` | `{"type":"Vote","term":1}` |
//! | `Ack(u64)` | `{"Ack":7}` | `{"type":"Ack","0":7}` |
//!
//! The lab passes a body on byte for byte, so both directions only cut and join texts.

use crate::given::until;
use serde::de::IgnoredAny;

/// The beginning of a body.
const TYPE: &str = r#"{"type":""#;
/// The member that holds a content without named fields.
const UNNAMED: &str = r#""0":"#;

/// `None` if the JSON is no variant of an enum in serde's default form.
pub(crate) fn of_variant(json: &str) -> Option<String> {
    if json.starts_with('"') {
        return Some([r#"{"type":"#, json, "}"].concat());
    }
    let (name, content) = until(b'"', json.strip_prefix(r#"{""#)?.strip_suffix('}')?)?;
    let content = content.strip_prefix(':')?;
    if name == "type" || !is_one_value(content) {
        return None;
    }
    match content.strip_prefix('{') {
        Some(fields) if fields != "}" && !fields.starts_with(UNNAMED) => Some([TYPE, name, "\",", fields].concat()),
        _ => Some([TYPE, name, "\",", UNNAMED, content, "}"].concat()),
    }
}

/// Whether no other member follows the first value in a part of serde's JSON. Most contents are objects, which need no parser for that.
fn is_one_value(content: &str) -> bool {
    let is_lone_object = content.starts_with('{') && !content.contains(r#"},""#);
    is_lone_object || serde_json::from_str::<IgnoredAny>(content).is_ok()
}

/// The JSON from which [`of_variant`] has made this body.
pub(crate) fn to_variant(body: &str) -> Option<String> {
    let (name, rest) = until(b'"', body.strip_prefix(TYPE)?)?;
    let Some(fields) = rest.strip_prefix(',') else { return Some(["\"", name, "\""].concat()) };
    match fields.strip_prefix(UNNAMED) {
        Some(content) => Some(["{\"", name, "\":", content].concat()),
        None => Some(["{\"", name, "\":{", fields, "}"].concat()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_kind_of_variant_comes_back_unchanged() {
        let pairs = [
            (r#""Ping""#, r#"{"type":"Ping"}"#),
            (r#"{"Vote":{"term":1,"type":"x"}}"#, r#"{"type":"Vote","term":1,"type":"x"}"#),
            (r#"{"Two":{"a":{},"b":{}}}"#, r#"{"type":"Two","a":{},"b":{}}"#),
            (r#"{"Ack":7}"#, r#"{"type":"Ack","0":7}"#),
            (r#"{"Pair":[1,{"a":2}]}"#, r#"{"type":"Pair","0":[1,{"a":2}]}"#),
            (r#"{"Empty":{}}"#, r#"{"type":"Empty","0":{}}"#),
            (r#"{"Map":{"0":1,"1":2}}"#, r#"{"type":"Map","0":{"0":1,"1":2}}"#),
        ];
        for (variant, body) in pairs {
            assert_eq!(of_variant(variant).as_deref(), Some(body));
            assert_eq!(to_variant(body).as_deref(), Some(variant));
        }
    }

    #[test]
    fn other_json_is_refused() {
        for json in ["null", "7", "[1]", "{}", r#"{"a":{},"b":{}}"#, r#"{"type":"Ping"}"#] {
            assert_eq!(of_variant(json), None, "{json}");
        }
    }
}
