//! Finds the keys and values that the crate `raft` logs through slog, whichever drain or bridge has formatted them.

use litemap::LiteMap;

/// The most bytes of a heading in the compact format, and the most nested headings.
const HEADING_MAX: usize = 200;
const DEPTH_MAX: usize = 16;

/// The value of a key that is written as `key: 1`, `key=1`, `[key=1]` or `"key":1`, also inside a JSON string.
pub(in crate::traces::raft_log) fn value<'a>(line: &'a str, key: &str) -> Option<&'a str> {
    line.match_indices(key).find_map(|(at, _)| {
        let before = &line[..at];
        // The library has a key `last term`.
        if before.ends_with(|sign: char| sign.is_alphanumeric() || "_-".contains(sign)) || before.ends_with("last ") {
            return None;
        }
        let rest = line[at + key.len()..].trim_start_matches(['\\', '"']).strip_prefix([':', '='])?;
        let rest = Some(rest.trim_start_matches([' ', '\\', '"'])).filter(|rest| !rest.starts_with([':', '{']))?;
        rest.split([' ', '\t', ',', ']', '}', '"', '\\']).next().filter(|value| !value.is_empty())
    })
}

/// The headings of slog's compact format, which prints a logger's keys only when they change and indents its lines below them.
/// Each file and container has its own, with their indentation.
#[derive(Debug, Default)]
pub(super) struct Headings(LiteMap<(u32, String), Vec<(usize, String)>>);

impl Headings {
    /// A line with the keys of its headings appended; `None` if it is a heading.
    pub(super) fn complete(&mut self, file: u32, line: &str) -> Option<String> {
        let prefixed = line.split_once(" | ").filter(|(origin, _)| !origin.trim().contains(' '));
        let (origin, text) = prefixed.unwrap_or(("", line));
        let (indent, headings) = (text.len() - text.trim_start().len(), self.0.entry((file, origin.to_owned())).or_default());
        let outer = headings.partition_point(|(own, _)| *own < indent);
        if is_heading(text.trim()) && outer < DEPTH_MAX {
            headings.truncate(outer);
            headings.push((indent, text.trim().to_owned()));
            return None;
        }
        Some(headings[..outer].iter().rev().fold(line.to_owned(), |line, (_, keys)| line + ", " + keys))
    }
}

fn is_heading(text: &str) -> bool {
    let is_key = |key: &str| key.chars().all(|sign| sign.is_ascii_lowercase() || "_-".contains(sign));
    let is_pair = |pair: &str| pair.split_once(": ").is_some_and(|(key, value)| is_key(key) && value.split(' ').count() <= 3);
    text.len() <= HEADING_MAX && text.split(", ").all(is_pair)
}
