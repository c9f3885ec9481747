//! The short label of an entry. Entries have any shape, but most hold a client's request somewhere.

use crate::core::shown_log::ShownEntry;
use netsplit_contract::keys;
use netsplit_drawing::text::abridged;
use netsplit_json::Value;

/// The label of an entry without a request, as in the lab's own Raft.
pub(super) const NO_OP: &str = "-";
/// The characters of a key or a value that a label shows.
const SHOWN_MAX: usize = 7;

/// `x=7` for a write, `x?` for a read and `x:7>8` for a compare-and-set; `x=7…` if more requests follow. Any other entry shows its first
/// value.
pub(super) fn of(entry: &ShownEntry) -> String {
    let mut json: Value = netsplit_json::parse(&entry.json).unwrap_or_default();
    json.as_object_mut()
        .into_iter()
        .for_each(|members| members.retain(|name, _| !["term", "ballot", "view", "index"].contains(&name.as_str())));
    match &requests(&json)[..] {
        [] => first_value(&json).filter(|text| !is_no_op(text)).unwrap_or_else(|| NO_OP.to_owned()),
        [only] => only.clone(),
        [first, ..] => format!("{first}…"),
    }
}

fn requests(json: &Value) -> Vec<String> {
    let inner = Vec::from_iter(children(json).flat_map(requests));
    request(json).map_or(inner, |request| vec![request])
}

fn request(json: &Value) -> Option<String> {
    let key = json["key"].as_u64().map(keys::name).or_else(|| plain(&json["key"]))?;
    let is_read = children(json).any(|value| value == "read" || value == "get");
    Some(match (plain(&json["from"]).zip(plain(&json["to"])), plain(&json["value"]).filter(|_| !is_read)) {
        (Some((from, to)), _) => format!("{key}:{from}>{to}"),
        (_, Some(value)) => format!("{key}={value}"),
        _ => format!("{key}?"),
    })
}

fn first_value(json: &Value) -> Option<String> {
    plain(json).or_else(|| plain(&json["value"])).or_else(|| children(json).find_map(first_value))
}

fn children(json: &Value) -> impl Iterator<Item = &Value> {
    json.as_array().into_iter().flatten().chain(json.as_object().into_iter().flat_map(|members| members.values()))
}

/// The text of a number or a string.
fn plain(json: &Value) -> Option<String> {
    let text = json.as_str().map(str::to_owned).or_else(|| json.as_number().map(ToString::to_string))?;
    Some(abridged(&text, SHOWN_MAX)).filter(|text| !text.is_empty())
}

fn is_no_op(text: &str) -> bool {
    ["noop", "no-op", "no_op", "nop"].iter().any(|word| text.eq_ignore_ascii_case(word))
}
