//! Short forms of a program's JSON, for labels and sentences. They are of bounded length, whatever the program wrote.

use super::core::message::Message;
use super::core::raw::parts;
use netsplit_base::sorted;
use netsplit_drawing::text::abridged;
use netsplit_toolkit::programs::ShownField;
use std::rc::Rc;

/// The members of a body that are no part of its content.
const ENVELOPE: [&str; 3] = ["type", "msg_id", "in_reply_to"];
/// The most characters of a name or a single value.
const WORD_MAX: usize = 28;
/// The most characters of a message's label.
const LABEL_MAX: usize = 80;
/// The most bytes of either end of a value in a list of changes.
const END_MAX: usize = 32;
/// The most items of a shown list that can be visible.
const ITEMS_MAX: usize = 16;
/// The items on either side of a missing value.
const NEIGHBORS: usize = 2;
/// The most items of a list or object inside another value.
const NESTED_MAX: usize = 4;
/// The most characters of a transaction or a poll in a sentence.
const STEPS_MAX: usize = 400;
/// The most characters of a value that is quoted beside another, and those of them that precede the first difference.
const CONTRAST_MAX: usize = 160;
const CONTRAST_LEAD: usize = 60;

/// A JSON value, or the part of a long one in which it first differs from another. It has spaces at which a line can break.
pub(super) fn contrast(json: &str, other: &str) -> String {
    let length = json.chars().count();
    let shared = json.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    let start = if length > CONTRAST_MAX { shared.saturating_sub(CONTRAST_LEAD) } else { 0 };
    let mut text = String::from(if start > 0 { "…" } else { "" });
    for each in json.chars().skip(start).take(CONTRAST_MAX) {
        text.push(if each.is_control() { ' ' } else { each });
        if matches!(each, ',' | ':') {
            text.push(' ');
        }
    }
    if length > start + CONTRAST_MAX {
        text.push('…');
    }
    text
}

/// A field whose last items stay visible.
pub(super) fn field(name: &str, json: &str) -> ShownField {
    let (all, step) = (parts(json), if json.starts_with('{') { 2 } else { 1 });
    let length = all.len() / step;
    let before = length.saturating_sub(ITEMS_MAX);
    let item = |item: &[&str]| Vec::from_iter(item.iter().map(|json| brief(json, 2))).join(":");
    let items = if length == 0 { vec![brief(json, 1)] } else { all.chunks(step).skip(before).map(item).collect() };
    ShownField { name: word(name), focus: items.len() - 1, items, omitted: (before, 0), length }
}

/// A list of numbers in ascending order, of which this value or the gap for it stays visible.
pub(super) fn field_around(name: &str, json: &str, value: i64) -> Option<ShownField> {
    let (mut numbers, value) = (numbers(json)?, u64::try_from(value).ok()?);
    sorted::sort(&mut numbers);
    let place = numbers.partition_point(|number| *number < value);
    let is_listed = numbers.get(place) == Some(&value);
    let (from, to) = (place.saturating_sub(NEIGHBORS), numbers.len().min(place + usize::from(is_listed) + NEIGHBORS));
    let mut items = Vec::from_iter(numbers[from..to].iter().map(u64::to_string));
    if !is_listed {
        items.insert(place - from, "_".to_owned());
    }
    Some(ShownField { name: word(name), items, omitted: (from, numbers.len() - to), focus: place - from, length: numbers.len() })
}

/// A value, or its start and its end if it is long.
pub(super) fn ends(json: &str) -> Rc<str> {
    if json.len() <= 2 * END_MAX {
        return json.into();
    }
    let boundary_from = |at: usize| (at..json.len()).find(|at| json.is_char_boundary(*at)).unwrap_or(json.len());
    [&json[..boundary_from(END_MAX)], "…", &json[boundary_from(json.len() - END_MAX)..]].concat().into()
}

fn numbers(json: &str) -> Option<Vec<u64>> {
    json.strip_prefix('[')?;
    parts(json).into_iter().map(|item| item.parse().ok()).collect()
}

/// Whether a value is a list with this number.
pub(super) fn lists(json: &str, value: i64) -> bool {
    json.starts_with('[') && parts(json).contains(&&*value.to_string())
}

/// The names and JSON texts of an object's members, in the program's order.
pub(super) fn members(json: &str) -> Vec<(&str, &str)> {
    parts(json).chunks_exact(2).map(|pair| (pair[0].trim_matches('"'), pair[1])).collect()
}

fn content(message: &Message) -> impl Iterator<Item = (&str, &str)> {
    members(message.text()).into_iter().filter(|(name, _)| !ENVELOPE.contains(name))
}

/// Whether a number occurs anywhere in a message's content.
pub(super) fn holds(message: &Message, value: i64) -> bool {
    let value = value.to_string();
    content(message).any(|(_, json)| json.split(['[', ']', '{', '}', ',', ':', '"', ' ']).any(|token| token == value))
}

/// The first word of a message's label, or else its type.
pub(super) fn type_name(message: &Message) -> String {
    let mut words = message.label().unwrap_or_default().split([' ', '\n', '(', '{', '[', ':', ',']);
    word(words.find(|word| !word.is_empty()).unwrap_or(message.type_name()))
}

fn label(message: &Message) -> Option<String> {
    message.label().filter(|label| !label.trim_ascii().is_empty()).map(|label| abridged(label, LABEL_MAX))
}

/// A message's label, or else its type with its content: `gossip {value: 7}`.
pub(super) fn summary(message: &Message) -> String {
    if let Some(label) = label(message) {
        return label;
    }
    let content = listed(&mut content(message).map(|(name, json)| format!("{}: {}", word(name), brief(json, 2))));
    if content.is_empty() { type_name(message) } else { format!("{} {{{}}}", type_name(message), abridged(&content, 44)) }
}

/// A summary that keeps all steps of a transaction and all messages of a poll, because any of them may be the evidence.
pub(super) fn quotation(message: &Message) -> String {
    let steps = content(message).find(|(name, _)| matches!(*name, "txn" | "msgs"));
    let Some((_, json)) = steps.filter(|_| message.label().is_none()) else { return summary(message) };
    format!("{} {}", type_name(message), abridged(&json.replace(['"', ' '], "").replace(',', " ").replace(':', ": "), STEPS_MAX))
}

/// A value without quotes, and without what is nested deeper than `depth`.
fn brief(json: &str, depth: u8) -> String {
    let member = |(name, json): (&str, &str)| format!("{}: {}", word(name), brief(json, depth - 1));
    match json.chars().next() {
        Some('[' | '{') if depth == 0 => "…".to_owned(),
        Some('[') => format!("[{}]", listed(&mut parts(json).into_iter().map(|item| brief(item, depth - 1)))),
        Some('{') => format!("{{{}}}", listed(&mut members(json).into_iter().map(member))),
        Some('"') if json.len() > 2 => word(&json[1..json.len() - 1]),
        _ => word(json),
    }
}

fn listed(items: &mut dyn Iterator<Item = String>) -> String {
    let mut first = Vec::from_iter(items.take(NESTED_MAX));
    first.extend(items.next().map(|_| "…".to_owned()));
    first.join(", ")
}

fn word(text: &str) -> String {
    let start = text.chars().take(WORD_MAX).map(|each| if each.is_control() { ' ' } else { each });
    start.chain(text.chars().nth(WORD_MAX).map(|_| '…')).collect()
}
