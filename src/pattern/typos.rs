//! Names the slip behind a syntax error in JSON.

use super::Cause;

pub(super) const CURLY_QUOTES: [char; 8] = ['“', '”', '„', '‘', '’', '‚', '«', '»'];

pub(super) fn is_invisible(letter: char) -> bool {
    letter.is_whitespace()
        || matches!(letter, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}' | '\u{feff}')
}

/// The name of a text `pattern.typo.*` and what it quotes, for an error between these two parts of a text.
pub(super) fn explain(cause: Cause, before: &str, after: &str) -> Option<(&'static str, String)> {
    match cause {
        Cause::ExpectedKey | Cause::ExpectedValue => at_token(before, after),
        Cause::ExpectedSign | Cause::TrailingText => at_token(before, after).or_else(|| closing_quote(before)),
        Cause::OpenString | Cause::EndsEarly => closing_quote(before),
        _ => None,
    }
}

fn at_token(before: &str, after: &str) -> Option<(&'static str, String)> {
    let rest = after.trim_start_matches(|letter: char| letter.is_ascii_alphanumeric() || letter == '.');
    let (word, next) = (&after[..after.len() - rest.len()], rest.chars().next()?);
    let code = format!("U+{:04X}", u32::from(next));
    Some(match (word, next) {
        ("True" | "False" | "None", _) => ("python", word.to_owned()),
        (_, '\u{a0}' | '\u{2007}' | '\u{202f}') => ("no-break-space", code),
        _ if !next.is_ascii() && is_invisible(next) => ("invisible", code),
        _ if CURLY_QUOTES.contains(&next) => ("curly-quote", next.to_string()),
        ("", '\'') => ("single-quote", String::new()),
        _ if after.starts_with("```") => ("fence", String::new()),
        ("", '}' | ']') if before.trim_end().ends_with(',') => ("trailing-comma", next.to_string()),
        _ if ["//", "/*", "#"].iter().any(|start| after.starts_with(start)) => ("comment", String::new()),
        _ if after.starts_with("\\\"") => ("escaped", String::new()),
        _ => return None,
    })
}

/// A curly quote that was meant to close a string. The error shows only later in the line.
fn closing_quote(before: &str) -> Option<(&'static str, String)> {
    let line = before.rsplit(['\n', '\r']).next()?;
    let string = line.trim_end().trim_end_matches('"').rsplit('"').next()?;
    let rest = string.trim_end_matches([' ', ':', ',', '[', ']', '{', '}']);
    let quote = rest.chars().next_back().filter(|last| CURLY_QUOTES.contains(last))?;
    (rest.matches(CURLY_QUOTES).count() % 2 == 1).then(|| ("curly-quote", quote.to_string()))
}
