//! Lays out a scenario as TOML: one line for each key, and for each step, fault or action.

use super::design;
use crate::recorded::Recorded;
use crate::schema::{PREDICTION_IN_STORY, Scenario, Story};
use netsplit_json::to_json;
use netsplit_json::{Map, Value, json};
use serde::Serialize;

pub(super) fn document(scenario: &Scenario, actions: &[Recorded]) -> String {
    let mut root = as_in_file(scenario);
    let has_joined_logs = join_logs(&mut root["plan"]);
    let mut text = keys_and_tables(&root, actions);
    if !has_joined_logs {
        text += &design::table("plan", scenario.plan.design.as_ref());
    }
    text += &design::table("twin", scenario.twin.as_ref().and_then(|twin| twin.design.as_ref()));
    text + &design::table("fix.plan", scenario.fix.as_ref().and_then(|fix| fix.plan.design.as_ref()))
}

/// The parts of `original` that `kept` lacks, as comments. The plan is not one of them.
pub(super) fn left_out(original: &Scenario, kept: &Scenario) -> String {
    let mut parts = as_in_file(original);
    let kept = as_in_file(kept);
    clear_equal(&mut parts["story"], &kept["story"]);
    clear_equal(&mut parts, &kept);
    parts["plan"] = Value::Null;
    let mut comments = String::new();
    for line in keys_and_tables(&parts, &[]).lines() {
        comments += if line.is_empty() { "#" } else { "# " };
        comments += line;
        comments.push('\n');
    }
    comments
}

fn clear_equal(table: &mut Value, other: &Value) {
    let Value::Object(entries) = table else { return };
    for (key, value) in entries {
        if *value == other[key.as_str()] {
            *value = Value::Null;
        }
    }
}

fn as_in_file(scenario: &Scenario) -> Value {
    let mut root = tree(scenario);
    join_prediction(&mut root);
    if let Some(Value::Object(story)) = root.get_mut("story") {
        join_captions(story);
    }
    root
}

fn keys_and_tables(root: &Value, actions: &[Recorded]) -> String {
    let is_set = |(key, value): &(&String, &Value)| match value {
        Value::String(text) => !text.is_empty(),
        _ => *key != "minutes" || value.as_u64() != Some(0),
    };
    let (tables, keys): (Vec<_>, Vec<_>) = entries(root).filter(is_set).partition(|(_, value)| value.is_object());
    let mut text: String = keys.into_iter().map(|(key, value)| line(key, value)).collect();
    for (name, table) in tables {
        text += &format!("\n[{name}]\n");
        text.extend(
            entries(table)
                .filter(|(key, _)| *key != "plan" && *key != "design")
                .filter(is_set)
                .map(|(key, value)| line(key, value)),
        );
        if let Some(changes) = table["plan"].as_object() {
            // An empty list of a fix replaces the plan's, so it is written too.
            text += &format!("\n[{name}.plan]\n");
            text.extend(
                changes.iter().filter(|(key, value)| !value.is_null() && *key != "design").map(|(key, value)| line(key, value)),
            );
        }
        if name == "plan" && !actions.is_empty() {
            text += &line("actions", &tree(actions));
        }
    }
    text
}

/// Copies given logs to their nodes, as a file has them. Returns whether the design consists of such logs.
fn join_logs(plan: &mut Value) -> bool {
    let Some(design) = plan["design"].as_object().filter(|design| design.len() == 1) else { return false };
    let Some(logs) = design.get("logs").and_then(Value::as_object).filter(|logs| !logs.is_empty()) else { return false };
    let mut others = plan["nodes"].as_array().cloned().unwrap_or_default();
    let mut nodes = Vec::new();
    for (node, log) in logs {
        let mut own = match others.iter().position(|own| own["node"] == *node) {
            Some(place) => others.remove(place),
            None => json!({ "node": node }),
        };
        own["log"] = log.clone();
        nodes.push(own);
    }
    nodes.append(&mut others);
    plan["nodes"] = Value::Array(nodes);
    true
}

/// Moves each subject, claim and view into its caption, as a file has it.
fn join_captions(story: &mut Map) {
    story.retain(|key, value| key != "walkthrough" || value.as_bool() == Some(true));
    for (key, field) in Story::CAPTION_KEYS {
        let Some(Value::Array(values)) = story.swap_remove(field) else { continue };
        let Some(Value::Array(captions)) = story.get_mut("captions") else { continue };
        for (caption, value) in captions.iter_mut().zip(values).filter(|(_, value)| value != "") {
            if caption.is_string() {
                *caption = json!({ "text": caption.take() });
            }
            caption[key] = value;
        }
    }
}

/// Moves the keys that say how a prediction is asked into its table, as a file has them.
fn join_prediction(scenario: &mut Value) {
    for (key, field) in PREDICTION_IN_STORY {
        let Some(Value::Object(story)) = scenario.get_mut("story") else { return };
        let value = story.swap_remove(field).unwrap_or_default();
        if let Some(Value::Object(prediction)) = scenario.get_mut("prediction") {
            prediction.insert(key.to_owned(), value);
        }
    }
}

fn tree<T: Serialize + ?Sized>(value: &T) -> Value {
    netsplit_json::parse(&to_json(value)).unwrap_or_default()
}

/// The entries of a table, without the empty ones that mean the same when they are left out.
fn entries(table: &Value) -> impl Iterator<Item = (&String, &Value)> {
    table.as_object().into_iter().flatten().filter(|(key, value)| match value {
        Value::Null => false,
        Value::Bool(is_on) if *key == "hide_answers" => *is_on,
        Value::String(text) if *key == "text" && table.get("verb").is_some() => !text.is_empty(),
        // A test's empty list replaces the plan's requests.
        _ if *key == "operations" && table.get("name").is_some() => true,
        _ if ["challenge", "do", "heal", "log", "release", "second", "twin"].contains(&key.as_str()) => true,
        _ => !is_empty(value),
    })
}

fn is_empty(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.is_empty(),
        Value::Object(_) => entries(value).next().is_none(),
        _ => false,
    }
}

fn line(key: &str, value: &Value) -> String {
    match value {
        Value::Array(items) if items.first().is_some_and(Value::is_object) => {
            let rows: Vec<String> = items.iter().map(inline).collect();
            format!("{key} = [\n  {},\n]\n", rows.join(",\n  "))
        }
        // TOML has more integers than JSON.
        Value::String(digits) if key == "seed" && digits.parse::<i64>().is_ok() => format!("{key} = {digits}\n"),
        _ => format!("{key} = {}\n", inline(value)),
    }
}

fn inline(value: &Value) -> String {
    match value {
        Value::Bool(value) => value.to_string(),
        Value::Number(number) => number.to_string(),
        Value::String(text) => quoted(text),
        Value::Array(items) => format!("[{}]", items.iter().map(inline).collect::<Vec<_>>().join(", ")),
        Value::Object(action) if action.contains_key("all") && value["all"].is_array() => inline(&value["all"]),
        Value::Null | Value::Object(_) => {
            let pairs: Vec<String> =
                entries(value).map(|(key, value)| format!(" {} = {}", inline_key(key), inline(value))).collect();
            format!("{{{} }}", pairs.join(","))
        }
    }
}

/// A key that names a client has a space, and needs quotes.
fn inline_key(key: &str) -> String {
    if key.contains(' ') { quoted(key) } else { key.to_owned() }
}

pub(super) fn quoted(text: &str) -> String {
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
