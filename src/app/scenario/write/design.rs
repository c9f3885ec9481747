//! Lays out a design as a TOML table. All its values are inline, so that keys keep their order, and none is left out.

use super::layout::quoted;
use crate::schema::Design;
use netsplit_json::{Map, Value};

/// The table `[<owner>.design]`; empty without a design.
pub(super) fn table(owner: &str, design: Option<&Design>) -> String {
    let Some(Design(json)) = design else { return String::new() };
    let Ok(Value::Object(entries)) = netsplit_json::parse(json) else { return String::new() };
    let line = |(name, value): (&String, &Value)| match value {
        Value::Array(items) if items.first().is_some_and(Value::is_object) => {
            format!("{} = [\n  {},\n]\n", key(name), items.iter().map(inline).collect::<Vec<_>>().join(",\n  "))
        }
        Value::String(text) if is_block(text) => format!("{} = '''\n{text}'''\n", key(name)),
        _ => format!("{} = {}\n", key(name), inline(value)),
    };
    format!("\n[{owner}.design]\n{}", entries.iter().map(line).collect::<String>())
}

/// Whether a text, such as code, has several lines that a literal string can hold as they are.
fn is_block(text: &str) -> bool {
    let is_plain = |letter: char| !letter.is_control() || matches!(letter, '\n' | '\t');
    text.contains('\n') && !text.contains("'''") && !text.ends_with('\'') && text.chars().all(is_plain)
}

/// Whether TOML can hold a design: it has no `null`.
pub(super) fn is_writable(json: &str) -> bool {
    fn has_null(value: &Value) -> bool {
        match value {
            Value::Array(items) => items.iter().any(has_null),
            Value::Object(entries) => entries.values().any(has_null),
            _ => value.is_null(),
        }
    }
    netsplit_json::parse(json).is_ok_and(|design: Value| design.is_object() && !has_null(&design))
}

fn inline(value: &Value) -> String {
    match value {
        Value::String(text) => quoted(text),
        Value::Array(items) => format!("[{}]", items.iter().map(inline).collect::<Vec<_>>().join(", ")),
        Value::Object(entries) => inline_table(entries),
        _ => value.to_string(),
    }
}

fn inline_table(entries: &Map) -> String {
    let pairs: Vec<String> = entries.iter().map(|(name, value)| format!(" {} = {}", key(name), inline(value))).collect();
    format!("{{{} }}", pairs.join(","))
}

fn key(name: &str) -> String {
    let is_bare = !name.is_empty() && name.chars().all(|letter| letter.is_ascii_alphanumeric() || matches!(letter, '_' | '-'));
    if is_bare { name.to_owned() } else { quoted(name) }
}
