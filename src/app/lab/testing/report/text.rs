//! Keeps the tables of a report narrow and aligned.

use netsplit_contract::inspect::FieldValue;
use netsplit_scenario::predicate::actual::value_text;
use netsplit_sim::naming::NodeNames;

/// The greatest number of characters for a message's content, or for all fields of a node.
const LINE_MAX: usize = 120;
/// The greatest number of characters for one value.
pub(super) const VALUE_MAX: usize = 40;

/// Such as `term=3`, for the key `raft.field.term`.
pub(super) fn field_text(key: &str, value: &FieldValue, names: &NodeNames) -> String {
    let name = key.rsplit('.').next().unwrap_or(key);
    named(name, &value_text(value, names))
}

/// Such as `holder="client 1"`. A list needs no quotes, because it has brackets.
pub(super) fn named(name: &str, value: &str) -> String {
    let value = abridged(value, VALUE_MAX);
    let needs_quotes = value.is_empty() || value.contains(' ') && !value.starts_with('[');
    if needs_quotes { format!("{name}=\"{value}\"") } else { format!("{name}={value}") }
}

/// As many whole parts as fit on a line.
pub(super) fn listed(parts: &[String]) -> String {
    let Some((first, others)) = parts.split_first() else { return String::new() };
    let mut line = abridged(first, LINE_MAX);
    for part in others {
        if line.chars().count() + part.chars().count() >= LINE_MAX {
            return line + " …";
        }
        line = line + " " + part;
    }
    line
}

/// A text on one line, with at most this many characters.
pub(super) fn abridged(text: &str, most: usize) -> String {
    let mut start = String::from_iter(text.chars().take(most)).replace(char::is_control, " ");
    if text.chars().nth(most).is_some() {
        start.pop();
        start.push('…');
    }
    start
}

/// An indented line for each row, with its cells aligned.
pub(super) fn columns(rows: Vec<[String; 3]>) -> Vec<String> {
    let [first_width, second_width] = [0, 1].map(|at| rows.iter().map(|row| row[at].chars().count()).max().unwrap_or(0));
    let mut lines = Vec::new();
    for [first, second, rest] in rows {
        let line = format!("  {first:first_width$}  {second:second_width$}  {rest}");
        lines.push(line.trim_end().to_owned());
    }
    lines
}
