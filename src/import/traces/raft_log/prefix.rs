//! Parses the prefix of a log line (time, topic and server), and the headings and results of tests.

use crate::import::time;
use std::borrow::Cow;

/// Words that mark the following number as a server id.
pub(super) const SERVER: [&str; 9] = ["s", "server", "node", "peer", "raft", "replica", "leader", "candidate", "follower"];
/// The length of a tick in microseconds. The logging helper of MIT's Raft labs counts tenths of a millisecond.
const TICK_US: u64 = 100;
/// The maximum number of words between the time and the server.
const TAGS_MAX: usize = 4;

#[derive(Clone, Copy)]
pub(super) struct Line<'a> {
    pub(super) at_us: u64,
    /// True if the time was a bare count, read as ticks of [`TICK_US`].
    pub(super) ticks: bool,
    pub(super) topic: &'a str,
    /// The host: `S` for a server or `C` for a client, and its number.
    pub(super) host: (char, u64),
    /// The Raft term, if the prefix gives one before the server.
    pub(super) term: Option<u64>,
    /// The rest of the line.
    pub(super) text: &'a str,
}

impl Line<'_> {
    pub(super) fn parse(line: &str) -> Option<Line<'_>> {
        let mut rest = line.trim_start();
        if word(rest).0.contains(".go:") {
            rest = word(rest).1;
        }
        let mut time = None;
        if elapsed(word(rest).0).is_none() {
            let (at_us, length) = time::leading(rest)?;
            (time, rest) = (Some((at_us, false)), rest.get(length..)?.trim_start());
            // Syslog adds the machine and the program. The machine counts only if the text names no server.
            let program = word(rest).1.split_once(": ").filter(|(name, _)| time::lacks_year(at_us) && !name.contains(' '));
            if let Some((_, text)) = program {
                let (host, text) = host(text).or_else(|| Some((host(rest)?.0, text)))?;
                return Some(Line { at_us, ticks: false, topic: "", host, term: None, text });
            }
        }
        let (mut topic, mut term) = ("", None);
        for _ in 0..=TAGS_MAX {
            let (tag, mut after) = word(rest);
            if let Some(elapsed) = elapsed(tag).filter(|_| topic.is_empty()) {
                time = Some(elapsed);
            } else if let Some((host, text)) = host(rest) {
                let (at_us, ticks) = time?;
                return Some(Line { at_us, ticks, topic, host, term, text });
            } else if let Some((name, number, text)) = numbered(rest)
                && matches!(&*name, "t" | "term")
            {
                (term, after) = (Some(number), text);
            } else if numbered(rest).is_some_and(|(name, ..)| matches!(&*name, "g" | "gid" | "group")) {
                return None;
            } else if is_topic(tag) || rest.starts_with('[') || (topic.is_empty() && time?.1) {
                topic = tag;
            } else if !tag.contains(".go:") && tag.contains(char::is_alphanumeric) {
                return None;
            }
            rest = after;
        }
        None
    }
}

/// Whether a word is a topic such as `VOTE` or `LOG1`. The name of a Raft group, such as `G100`, is not.
pub(super) fn is_topic(word: &str) -> bool {
    word.chars().take_while(char::is_ascii_uppercase).count() >= 2 && !word.contains(char::is_lowercase)
}

/// Splits a text into its first word, without brackets, and the rest.
fn word(text: &str) -> (&str, &str) {
    let text = text.trim_start_matches(['[', ' ']);
    let (word, rest) = text.split_once([' ', '\t', ']', '|', ',']).unwrap_or((text, ""));
    (word.trim_end_matches(':'), rest.trim_start())
}

/// Parses an elapsed time such as `008258`, `825ms` or `0.825`. Returns microseconds, and whether the time was in ticks.
fn elapsed(word: &str) -> Option<(u64, bool)> {
    let number = word.trim_end_matches(char::is_alphabetic);
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let unit = match &word[number.len()..] {
        _ if whole.len() > 9 || fraction.len() > 9 => return None,
        "" if fraction.is_empty() => (whole.len() >= 3).then_some(TICK_US)?,
        "" | "s" => 1_000_000,
        "ms" => 1_000,
        "us" | "µs" => 1,
        _ => return None,
    };
    let part = if fraction.is_empty() { 0 } else { fraction.parse::<u64>().ok()? * unit / 10u64.pow(fraction.len() as u32) };
    Some((whole.parse::<u64>().ok()? * unit + part, unit == TICK_US))
}

/// Parses a leading host such as `S1`, `[Server 1]`, `node-1:` or `[1]`. Returns its letter and number, and the rest of the text.
fn host(text: &str) -> Option<((char, u64), &str)> {
    let (name, number, rest) = numbered(text)?;
    let letter = match &*name {
        "c" | "client" => 'C',
        name if matches!(name, "" | "n" | "me" | "rf" | "id") || SERVER.contains(&name) => 'S',
        _ => return None,
    };
    Some(((letter, number), rest))
}

/// Parses a leading name and number such as `Term 3`. Returns the name in lower case, the number and the rest of the text.
fn numbered(text: &str) -> Option<(String, u64, &str)> {
    let text = text.trim_start_matches(['[', '{', '(']);
    let after_name = text.trim_start_matches(|letter: char| letter.is_ascii_alphabetic());
    let digits = after_name.trim_start_matches([' ', '-', '_', '#', '=', ':', '[', '(']);
    let rest = digits.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let number = digits[..digits.len() - rest.len()].parse().ok()?;
    let ends = rest.is_empty() || rest.starts_with("->") || rest.starts_with(|next| " \t:,|@<[](){}".contains(next));
    let name = &text[..text.len() - after_name.len()];
    ends.then(|| (name.to_ascii_lowercase(), number, rest.trim_start_matches([']', '}', ')', ':', ',', '|', ' ', '\t'])))
}

/// The name of the test that this line of `go test` begins.
pub(super) fn heading(line: &str) -> Option<&str> {
    let line = line.trim();
    let titled = line.starts_with("Test (") || line.starts_with("Test: ");
    line.strip_prefix("=== RUN").or(titled.then_some(line)).map(|name| name.trim_matches([' ', '\t', '.']))
}

/// Whether this line of `go test` reports a result.
pub(super) fn is_result(line: &str) -> bool {
    ["... Passed", "--- PASS", "--- FAIL", "PASS", "FAIL", "ok "].iter().any(|start| line.trim_start().starts_with(start))
}

pub(super) fn without_colors(line: &str) -> Cow<'_, str> {
    let Some((first, rest)) = line.split_once("\u{1b}[") else { return line.into() };
    let parts = rest.split("\u{1b}[").map(|part| {
        part.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == ';').strip_prefix('m').unwrap_or(part)
    });
    [first].into_iter().chain(parts).collect()
}
