//! Finds values for a template's placeholders under which an event matches. They are read off the event, and the matcher then
//! decides on the filled pattern, so a wrong guess gives no result.

use super::Value;
use super::bounds::Bounds;
use super::events::Event;
use super::functions::Choices;
use crate::base::sorted;
use crate::pattern::{CHARACTERS_MAX, Decision, Json, Remark};

/// The most pairs of a test and a value that are tried.
const CANDIDATES_MAX: usize = 32;
/// The fields that the bus adds to a PutEvents entry, and the parameters that have their values.
const OWN_FIELDS: [(&str, &str); 2] = [("account", "AWS::AccountId"), ("region", "AWS::Region")];

/// The names of placeholders with their values.
type Assumed = Vec<(String, String)>;

/// A match, and the assumptions that it needs.
pub(super) fn for_match(
    bounds: &Bounds,
    choices: &Choices,
    event: &Event,
    steps_left: &mut usize,
) -> Option<(Decision, Vec<Remark>)> {
    let (mut pattern, mut candidates) = (bounds.template()?.clone(), Vec::new());
    let mut remarks = remove_own_fields(&mut pattern, event);
    collect(&pattern, event.value.as_ref().ok()?, &mut candidates);
    sorted::sort_by_key(&mut candidates, |(test, _)| test.matches(['$', '*']).count());
    let mut assumed = Assumed::new();
    for (test, value) in candidates {
        let found = read_off(&filled_text(&test, &assumed), value);
        assumed.extend(
            found.filter(|found| found.iter().all(|(name, value)| is_possible(name, value, choices))).unwrap_or_default(),
        );
    }
    let mut decide = |assumed: &Assumed| {
        let decision = Bounds::of_template(filled(&pattern, assumed, false)).ok()?.decide(event, steps_left).ok();
        decision.filter(|decision| decision.matches)
    };
    let mut decision = decide(&assumed)?;
    for at in (0..assumed.len().min(CANDIDATES_MAX)).rev() {
        let fewer = [&assumed[..at], &assumed[at + 1..]].concat();
        if let Some(simpler) = decide(&fewer) {
            (assumed, decision) = (fewer, simpler);
        }
    }
    remarks.extend(assumed.iter().map(|(name, value)| Remark::new("caveat.assumed", &[("name", name), ("value", value)])));
    Some((decision, remarks))
}

fn is_possible(name: &str, value: &str, choices: &Choices) -> bool {
    match name {
        "AWS::NoValue" => false,
        "AWS::AccountId" => value.bytes().all(|byte| byte.is_ascii_digit()),
        _ if name.ends_with(".Arn") => value.starts_with("arn:"),
        _ => choices.iter().all(|(limited, allowed)| limited != name || allowed.iter().any(|it| it == value)),
    }
}

/// Removes the tests that an entry passes if it is sent in the stack's own account and region.
fn remove_own_fields(pattern: &mut Value, event: &Event) -> Vec<Remark> {
    let Json::Object(members) = pattern else { return Vec::new() };
    let remove = |&(field, name): &(&str, &str)| {
        let is_own = |test: &Value| test.text().and_then(first_placeholder) == Some(("", name, ""));
        members.remove(members.iter().position(|(key, tests)| key == field && tests.elements().iter().any(is_own))?);
        Some(Remark::new("caveat.own-field", &[("field", field), ("name", name)]))
    };
    OWN_FIELDS.iter().filter(|(field, _)| event.unset.contains(field)).filter_map(remove).collect()
}

/// Pairs each test that has a placeholder, written as a wildcard, with the event's texts in its field.
fn collect<'e>(pattern: &Value, event: &'e Value, found: &mut Vec<(String, &'e str)>) {
    match (pattern, event) {
        _ if found.len() >= CANDIDATES_MAX => {}
        (_, Json::Array(values)) => values.iter().take(CANDIDATES_MAX).for_each(|value| collect(pattern, value, found)),
        (Json::Array(tests), _) => tests.iter().for_each(|test| collect(test, event, found)),
        (Json::Object(fields), Json::Object(_)) => {
            for (key, tests) in fields {
                let by_path = || key.split('.').try_fold(event, Json::get);
                let value = if key == "$or" { Some(event) } else { event.get(key).or_else(by_path) };
                value.into_iter().for_each(|value| collect(tests, value, found));
            }
        }
        (_, Json::String(value)) if value.len() <= CHARACTERS_MAX => {
            found.extend(as_wildcard(pattern).filter(|test| test.contains("${")).map(|test| (test, &**value)));
        }
        _ => {}
    }
}

fn as_wildcard(test: &Value) -> Option<String> {
    let Some((operator, operand)) = test.members().first() else { return test.text().map(str::to_owned) };
    match (&**operator, as_wildcard(operand)?) {
        ("prefix", text) => Some(text + "*"),
        ("suffix", text) => Some(format!("*{text}")),
        ("wildcard" | "equals-ignore-case", text) => Some(text),
        _ => None,
    }
}

/// The values that turn a wildcard into a text. Each gap ends where the text after it first occurs.
fn read_off(wildcard: &str, text: &str) -> Option<Assumed> {
    let wildcard = wildcard.replace("}*", "}").replace("*${", "${").replace('*', "${}");
    let (mut gap, mut assumed) = (first_placeholder(&wildcard), Assumed::new());
    let mut rest = text.strip_prefix(gap?.0)?;
    while let Some((_, name, after)) = gap {
        gap = first_placeholder(after);
        let value;
        (value, rest) = if let Some((between, ..)) = gap { rest.split_once(between)? } else { (rest.strip_suffix(after)?, "") };
        assumed.extend((!name.is_empty() && !value.is_empty()).then(|| (name.to_owned(), value.to_owned())));
    }
    Some(assumed)
}

/// The text before a placeholder, its name, and the rest. `None` for a function that cannot have any value, such as `Fn::If`.
fn first_placeholder(text: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = text.split_once("${")?;
    let (call, after) = rest.split_once('}')?;
    let name =
        ["Ref ", "Fn::GetAtt ", "Fn::ImportValue "].iter().find_map(|function| call.strip_prefix(function)).unwrap_or(call);
    (!name.starts_with("Fn::") && !name.contains(['{', '!'])).then_some((before, name, after))
}

fn filled_text(mut text: &str, assumed: &Assumed) -> String {
    let mut result = String::new();
    while let Some((before, name, after)) = first_placeholder(text).filter(|_| result.len() <= CHARACTERS_MAX) {
        match assumed.iter().find(|(known, _)| known == name) {
            Some((_, value)) => result.extend([before, value]),
            None => result += &text[..text.len() - after.len()],
        }
        text = after;
    }
    result + text
}

/// The pattern with these values. A placeholder outside a test stands for a whole list.
fn filled(value: &Value, assumed: &Assumed, is_test: bool) -> Value {
    match value {
        Json::String(text) if is_test => Json::String(filled_text(text, assumed).into()),
        Json::String(_) => Json::Array(vec![filled(value, assumed, true)]),
        Json::Array(tests) => Json::Array(tests.iter().map(|test| filled(test, assumed, true)).collect()),
        Json::Object(members) => {
            Json::Object(members.iter().map(|(key, it)| (key.clone(), filled(it, assumed, is_test))).collect())
        }
        other => other.clone(),
    }
}
