//! Finds values for a template's placeholders under which an event matches. They are read off the event, and the matcher then
//! decides on the filled pattern, so a wrong guess gives no result.

use super::Value;
use super::bounds::Bounds;
use super::events::Event;
use super::functions::Choices;
use crate::{CHARACTERS_MAX, Json, Remark};
use netsplit_base::sorted;

/// The most pairs of a test and a value that are tried.
const CANDIDATES_MAX: usize = 32;
/// The fields that the bus adds to a PutEvents entry, and the parameters that have their values.
const OWN_FIELDS: [(&str, &str); 2] = [("account", "AWS::AccountId"), ("region", "AWS::Region")];

/// A value for a placeholder.
#[derive(Clone)]
struct Assumption {
    name: String,
    value: String,
}

/// A test that has a placeholder, written as a wildcard, and a text of the event that it might match.
struct Candidate<'e> {
    wildcard: String,
    text: &'e str,
}

/// A `${name}` with the text around it.
struct Placeholder<'a> {
    before: &'a str,
    name: &'a str,
    after: &'a str,
}

/// Tries to make an event match a template's pattern by assuming values for its placeholders. Returns a remark for each
/// assumption; `None` if the pattern has no placeholders, or the guessed values give no match.
pub(super) fn for_match(bounds: &Bounds, choices: &Choices, event: &Event, steps_left: &mut usize) -> Option<Vec<Remark>> {
    let mut pattern = bounds.template()?.clone();
    let mut remarks = remove_own_fields(&mut pattern, event);
    let mut assumed = guess(&pattern, event.value.as_ref().ok()?, choices);
    if !matches_assuming(&pattern, &assumed, event, steps_left) {
        return None;
    }
    // Only the assumptions without which the match fails are reported.
    for at in (0..assumed.len().min(CANDIDATES_MAX)).rev() {
        let mut fewer = assumed.clone();
        fewer.remove(at);
        if matches_assuming(&pattern, &fewer, event, steps_left) {
            assumed = fewer;
        }
    }
    for Assumption { name, value } in &assumed {
        remarks.push(Remark::new("caveat.assumed", &[("name", name), ("value", value)]));
    }
    Some(remarks)
}

/// Guesses the values that a pattern's placeholders need for a match, from the event's texts in the same fields. `choices` has
/// the allowed values of the template's parameters.
fn guess(pattern: &Value, event: &Value, choices: &Choices) -> Vec<Assumption> {
    let mut candidates = Vec::new();
    collect_candidates(pattern, event, &mut candidates);
    // Tests with few gaps are the least ambiguous, and their values fill gaps of the later ones.
    sorted::sort_by_key(&mut candidates, |candidate| candidate.wildcard.matches(['$', '*']).count());
    let mut assumed = Vec::new();
    for candidate in candidates {
        let wildcard = filled_text(&candidate.wildcard, &assumed);
        let Some(found) = read_off(&wildcard, candidate.text) else { continue };
        if found.iter().all(|assumption| is_possible(assumption, choices)) {
            assumed.extend(found);
        }
    }
    assumed
}

/// Whether the event matches the pattern with these values filled in.
fn matches_assuming(pattern: &Value, assumed: &[Assumption], event: &Event, steps_left: &mut usize) -> bool {
    let Ok(bounds) = Bounds::of_template(filled(pattern, assumed, false)) else { return false };
    bounds.decide(event, steps_left).is_ok_and(|decision| decision.matches)
}

/// Whether a deployed stack could give the placeholder this value.
fn is_possible(Assumption { name, value }: &Assumption, choices: &Choices) -> bool {
    match name.as_str() {
        "AWS::NoValue" => false,
        "AWS::AccountId" => value.bytes().all(|byte| byte.is_ascii_digit()),
        _ if name.ends_with(".Arn") => value.starts_with("arn:"),
        _ => choices.iter().all(|(parameter, allowed)| parameter != name || allowed.contains(value)),
    }
}

/// Removes the tests for the stack's own account and region where the event lacks that field, as a PutEvents entry does. It
/// passes them if it is sent from there, so each removal returns a remark that states this assumption.
fn remove_own_fields(pattern: &mut Value, event: &Event) -> Vec<Remark> {
    let Json::Object(members) = pattern else { return Vec::new() };
    let mut remarks = Vec::new();
    for (field, parameter) in OWN_FIELDS {
        if !event.unset.contains(&field) {
            continue;
        }
        if let Some(at) = members.iter().position(|(key, tests)| key == field && lists_parameter(tests, parameter)) {
            members.remove(at);
            remarks.push(Remark::new("caveat.own-field", &[("field", field), ("name", parameter)]));
        }
    }
    remarks
}

/// Whether one of a field's tests consists of this parameter's placeholder alone.
fn lists_parameter(tests: &Value, parameter: &str) -> bool {
    let mut placeholders = tests.elements().iter().filter_map(|test| first_placeholder(test.text()?));
    placeholders.any(|found| found.name == parameter && found.before.is_empty() && found.after.is_empty())
}

/// Adds to `found` each test that has a placeholder, paired with each of the event's texts in its field. The placeholders' values
/// are later guessed from these pairs.
fn collect_candidates<'e>(pattern: &Value, event: &'e Value, found: &mut Vec<Candidate<'e>>) {
    if found.len() >= CANDIDATES_MAX {
        return;
    }
    match (pattern, event) {
        (_, Json::Array(values)) => {
            for value in values.iter().take(CANDIDATES_MAX) {
                collect_candidates(pattern, value, found);
            }
        }
        (Json::Array(tests), _) => {
            for test in tests {
                collect_candidates(test, event, found);
            }
        }
        (Json::Object(fields), Json::Object(_)) => {
            for (key, tests) in fields {
                if let Some(value) = tested_value(event, key) {
                    collect_candidates(tests, value, found);
                }
            }
        }
        (_, Json::String(text)) if text.len() <= CHARACTERS_MAX => {
            if let Some(wildcard) = as_wildcard(pattern)
                && wildcard.contains("${")
            {
                found.push(Candidate { wildcard, text });
            }
        }
        _ => {}
    }
}

/// The part of an event that a pattern's key refers to. A key may be a path with dots, and `$or` stays at the same level.
fn tested_value<'e>(event: &'e Value, key: &str) -> Option<&'e Value> {
    if key == "$or" {
        return Some(event);
    }
    event.get(key).or_else(|| key.split('.').try_fold(event, Json::get))
}

/// A test on a text, written with `*`; `None` if its operator has no such form.
fn as_wildcard(test: &Value) -> Option<String> {
    let Some((operator, operand)) = test.members().first() else { return test.text().map(str::to_owned) };
    match (&**operator, as_wildcard(operand)?) {
        ("prefix", text) => Some(text + "*"),
        ("suffix", text) => Some(format!("*{text}")),
        ("wildcard" | "equals-ignore-case", text) => Some(text),
        _ => None,
    }
}

/// The placeholder values with which a wildcard spells `text`: `app-${Stage}` and `app-prod` give `Stage` = `prod`. Each value
/// ends where the literal text after it first occurs. `None` if the literal parts do not fit, or there is no gap to fill.
fn read_off(wildcard: &str, text: &str) -> Option<Vec<Assumption>> {
    // A placeholder absorbs a star beside it. Any other star becomes a placeholder without a name.
    let wildcard = wildcard.replace("}*", "}").replace("*${", "${").replace('*', "${}");
    let first = first_placeholder(&wildcard)?;
    let mut rest = text.strip_prefix(first.before)?;
    let mut next = Some(first);
    let mut assumed = Vec::new();
    while let Some(gap) = next {
        next = first_placeholder(gap.after);
        let (value, remainder) = match &next {
            Some(next) => rest.split_once(next.before)?,
            None => (rest.strip_suffix(gap.after)?, ""),
        };
        if !gap.name.is_empty() && !value.is_empty() {
            assumed.push(Assumption { name: gap.name.to_owned(), value: value.to_owned() });
        }
        rest = remainder;
    }
    Some(assumed)
}

/// The first placeholder of a text. `None` also if it is a function that cannot have just any value, such as `Fn::If`.
fn first_placeholder(text: &str) -> Option<Placeholder<'_>> {
    let (before, rest) = text.split_once("${")?;
    let (call, after) = rest.split_once('}')?;
    let lookups = ["Ref ", "Fn::GetAtt ", "Fn::ImportValue "];
    let name = lookups.iter().find_map(|function| call.strip_prefix(function)).unwrap_or(call);
    if name.starts_with("Fn::") || name.contains(['{', '!']) {
        return None;
    }
    Some(Placeholder { before, name, after })
}

/// The text with the assumed values in place of their placeholders. Other placeholders stay, and so does the rest of the text
/// once the result exceeds the size limit of a pattern.
fn filled_text(mut text: &str, assumed: &[Assumption]) -> String {
    let mut result = String::new();
    while result.len() <= CHARACTERS_MAX {
        let Some(Placeholder { before, name, after }) = first_placeholder(text) else { break };
        match assumed.iter().find(|assumption| assumption.name == name) {
            Some(assumption) => {
                result.push_str(before);
                result.push_str(&assumption.value);
            }
            None => result.push_str(&text[..text.len() - after.len()]),
        }
        text = after;
    }
    result + text
}

/// The pattern with these values. A placeholder outside a test stands for a whole list.
fn filled(value: &Value, assumed: &[Assumption], is_test: bool) -> Value {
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
