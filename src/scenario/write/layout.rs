//! Lays out a scenario as TOML: one line for each key, and for each step, fault or action.

use crate::base::plain::{Plain, to_json};
use crate::import::json::Json;
use crate::scenario::recorded::Recorded;
use crate::scenario::schema::Scenario;
use serde::Serialize;

/// Deeper than any value of the format.
const DEPTH_MAX: usize = 16;

pub(super) fn document(scenario: &Scenario, actions: &[Recorded]) -> String {
    let root = tree(scenario);
    let is_set = |(key, value): &&(String, Plain)| match value {
        Plain::Text(text) => !text.is_empty(),
        _ => key != "minutes" || scenario.minutes > 0,
    };
    let (tables, keys): (Vec<_>, Vec<_>) =
        entries(&root).filter(is_set).partition(|(_, value)| matches!(value, Plain::Object(_)));
    let mut text: String = keys.into_iter().map(|(key, value)| line(key, value)).collect();
    for (name, table) in tables {
        text += &format!("\n[{name}]\n");
        text.extend(entries(table).map(|(key, value)| line(key, value)));
        if name == "plan" && !actions.is_empty() {
            text += &line("actions", &tree(actions));
        }
    }
    text
}

fn tree<T: Serialize + ?Sized>(value: &T) -> Plain {
    Json::new(&to_json(value)).plain(DEPTH_MAX).unwrap_or(Plain::Null)
}

/// The entries of a table, without the empty ones that mean the same when they are left out.
fn entries(table: &Plain) -> impl Iterator<Item = &(String, Plain)> {
    let all = if let Plain::Object(all) = table { &all[..] } else { &[] };
    all.iter().filter(|(key, value)| match value {
        Plain::Null => false,
        _ if ["do", "heal", "second", "twin"].contains(&key.as_str()) => true,
        _ => !is_empty(value),
    })
}

fn is_empty(value: &Plain) -> bool {
    match value {
        Plain::List(items) => items.is_empty(),
        Plain::Object(_) => entries(value).next().is_none(),
        _ => false,
    }
}

fn line(key: &str, value: &Plain) -> String {
    match value {
        Plain::List(items) if matches!(items.first(), Some(Plain::Object(_))) => {
            let rows: Vec<String> = items.iter().map(inline).collect();
            format!("{key} = [\n  {},\n]\n", rows.join(",\n  "))
        }
        // TOML has more integers than JSON.
        Plain::Text(digits) if key == "seed" && digits.parse::<i64>().is_ok() => format!("{key} = {digits}\n"),
        _ => format!("{key} = {}\n", inline(value)),
    }
}

fn inline(value: &Plain) -> String {
    match value {
        Plain::Bool(value) => value.to_string(),
        Plain::Number(number) => (*number as i64).to_string(),
        Plain::Text(text) => quoted(text),
        Plain::List(items) => format!("[{}]", items.iter().map(inline).collect::<Vec<_>>().join(", ")),
        Plain::Null | Plain::Object(_) => {
            let pairs: Vec<String> = entries(value).map(|(key, value)| format!(" {key} = {}", inline(value))).collect();
            format!("{{{} }}", pairs.join(","))
        }
    }
}

fn quoted(text: &str) -> String {
    let mut quoted = String::from('"');
    for letter in text.chars() {
        match letter {
            '"' | '\\' => quoted.extend(['\\', letter]),
            '\n' => quoted += "\\n",
            _ if letter.is_control() => quoted += &format!("\\u{:04X}", u32::from(letter)),
            _ => quoted.push(letter),
        }
    }
    quoted + "\""
}
