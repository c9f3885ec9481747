//! Names the slip behind a syntax error in JSON.

use super::Cause;

pub(super) const CURLY_QUOTES: [char; 8] = ['“', '”', '„', '‘', '’', '‚', '«', '»'];

const NO_BREAK_SPACES: [char; 3] = ['\u{a0}', '\u{2007}', '\u{202f}'];
const COMMENT_STARTS: [&str; 3] = ["//", "/*", "#"];

/// A common mistake in typed or pasted JSON.
pub(super) struct Typo {
    /// The end of the key of its text, `pattern.typo.*`.
    pub(super) name: &'static str,
    /// The word or character that the text quotes; may be empty.
    pub(super) quoted: String,
}

pub(super) fn is_invisible(letter: char) -> bool {
    letter.is_whitespace()
        || matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{feff}')
}

/// The typo that explains an error between these two parts of a text.
pub(super) fn explain(cause: Cause, before: &str, after: &str) -> Option<Typo> {
    match cause {
        Cause::ExpectedKey | Cause::ExpectedValue => at_token(before, after),
        Cause::ExpectedSign | Cause::TrailingText => at_token(before, after).or_else(|| closing_quote(before)),
        Cause::OpenString | Cause::EndsEarly => closing_quote(before),
        _ => None,
    }
}

/// The common typo, if any, in the token at which the JSON parser stopped. `before` and `after` are the text on either side.
fn at_token(before: &str, after: &str) -> Option<Typo> {
    let rest = after.trim_start_matches(|letter: char| letter.is_ascii_alphanumeric() || letter == '.');
    let word = &after[..after.len() - rest.len()];
    let next = rest.chars().next()?;
    if matches!(word, "True" | "False" | "None") {
        return Some(Typo { name: "python", quoted: word.to_owned() });
    }
    if let Some(typo) = lookalike(next) {
        return Some(typo);
    }
    if after.starts_with(['}', ']']) && before.trim_end().ends_with(',') {
        return Some(Typo { name: "trailing-comma", quoted: next.to_string() });
    }
    Some(Typo { name: foreign_syntax(after)?, quoted: String::new() })
}

/// The typo if a character is a curly quote, or a space or an invisible character outside ASCII, which JSON does not accept.
fn lookalike(letter: char) -> Option<Typo> {
    if CURLY_QUOTES.contains(&letter) {
        return Some(Typo { name: "curly-quote", quoted: letter.to_string() });
    }
    if letter.is_ascii() || !is_invisible(letter) {
        return None;
    }
    let name = if NO_BREAK_SPACES.contains(&letter) { "no-break-space" } else { "invisible" };
    Some(Typo { name, quoted: format!("U+{:04X}", u32::from(letter)) })
}

/// The name of the typo if a text begins with the syntax of a programming language or of Markdown.
fn foreign_syntax(text: &str) -> Option<&'static str> {
    if text.starts_with('\'') {
        Some("single-quote")
    } else if text.starts_with("```") {
        Some("fence")
    } else if COMMENT_STARTS.iter().any(|start| text.starts_with(start)) {
        Some("comment")
    } else if text.starts_with("\\\"") {
        Some("escaped")
    } else {
        None
    }
}

/// The typo if a curly quote was meant to close a string. The parser reads past such a quote, so this looks back for it in
/// `before`, the text up to the error.
fn closing_quote(before: &str) -> Option<Typo> {
    let line = before.rsplit(['\n', '\r']).next()?;
    let string = line.trim_end().trim_end_matches('"').rsplit('"').next()?;
    let rest = string.trim_end_matches([' ', ':', ',', '[', ']', '{', '}']);
    let last = rest.chars().next_back()?;
    // Curly quotes in pairs are part of the string.
    let is_unpaired = rest.matches(CURLY_QUOTES).count() % 2 == 1;
    if CURLY_QUOTES.contains(&last) && is_unpaired { lookalike(last) } else { None }
}
