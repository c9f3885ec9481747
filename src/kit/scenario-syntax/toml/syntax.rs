//! Parses TOML and names the cause of each syntax error.

use super::MOST;
use super::diagnostic::Diagnostic;
use std::ops::Range;
use toml_edit::ImDocument;

const TYPOGRAPHIC: [char; 9] = ['“', '”', '„', '‘', '’', '‚', '«', '»', '`'];

/// The document, if the errors leave one. A badly quoted value is reported and overwritten with a `0` of the same length, so
/// that the rest can still be checked and keeps its offsets.
pub(super) fn parse(text: &str, errors: &mut Vec<(usize, Diagnostic)>) -> Option<ImDocument<String>> {
    let mut text = text.to_owned();
    while errors.len() <= MOST {
        let error = match ImDocument::parse(text.clone()) {
            Ok(document) => return Some(document),
            Err(error) => error,
        };
        let at = text.floor_char_boundary(error.span().map_or(0, |span| span.start));
        let line = text[..at].rfind('\n').map_or(0, |end| end + 1)..text[at..].find('\n').map_or(text.len(), |end| at + end);
        let here = text[at..line.end].chars().next();
        if let Some(space) = here.filter(|c| !c.is_ascii() && (c.is_whitespace() || ['\u{200b}', '\u{feff}'].contains(c))) {
            let message = format!("U+{:04X} is a no-break or invisible space", u32::from(space));
            errors.push((at, Diagnostic::at("", message, "replace it with an ordinary space throughout the file")));
            text = text.replace(space, &" ".repeat(space.len_utf8()));
        } else if let Some(value) = bare_value(&text, &line, at, error.message()) {
            errors.push((value.start, unquoted(&text[value.clone()])));
            text.replace_range(value.clone(), &format!("0{}", " ".repeat(value.len() - 1)));
        } else {
            errors.push((at, explain(&text[line], here, error.message())));
            break;
        }
    }
    None
}

/// The value at which parsing stopped, if it lacks straight quotes.
fn bare_value(text: &str, line: &Range<usize>, at: usize, message: &str) -> Option<Range<usize>> {
    let opens: &[char] = if message.contains("invalid array") { &['=', '[', ','] } else { &['='] };
    let before = &text[line.start..=line.start + text[line.start..at].rfind(opens)?];
    let rest = text[line.start + before.len()..line.end].trim_start();
    let start = line.end - rest.len();
    let ends: &[char] = if before.contains(['{', '[']) { &[',', '}', ']', '#'] } else { &['#'] };
    let closes = |(end, quote): &(usize, &str)| rest[end + quote.len()..].trim_start().starts_with(ends);
    let quoted = if rest.starts_with(TYPOGRAPHIC) { rest.match_indices(TYPOGRAPHIC).find(closes) } else { None };
    let value = rest[..quoted.map(|(end, quote)| end + quote.len()).or(rest.find(ends)).unwrap_or(rest.len())].trim_end();
    let bare = before.matches('"').count().is_multiple_of(2) && !value.starts_with(['"', '\'', '{', '[']);
    let more_follows = (value.contains(['=', ';']) || value.contains("//")) && at > start;
    let wrong = !value.is_empty() && value.parse::<i64>().is_err() && (start..=start + value.len()).contains(&at);
    (bare && wrong && !more_follows).then_some(start..start + value.len())
}

fn unquoted(value: &str) -> Diagnostic {
    let inner: String = value.trim_matches(TYPOGRAPHIC).trim_matches('"').chars().take(80).collect();
    if value.starts_with(TYPOGRAPHIC) {
        Diagnostic::at("", "this string has typographic quotes", format!("use straight double quotes: \"{inner}\""))
    } else if ["true", "false", "yes", "no"].contains(&inner.to_ascii_lowercase().as_str()) {
        Diagnostic::at("", format!("`{inner}` is not a value"), "write true or false, in lowercase")
    } else {
        Diagnostic::at("", format!("`{inner}` is not a number or a quoted string"), format!("use double quotes: \"{inner}\""))
    }
}

fn explain(line: &str, here: Option<char>, message: &str) -> Diagnostic {
    let wrong = |message: &str, hint: &str| Diagnostic::at("", message, hint);
    if message.contains("duplicate key") || message.contains("dotted key") {
        wrong("this key or table is defined twice", "keep one; a table that repeats has double brackets: `[[plan.faults]]`")
    } else if let Some(control) = here.filter(|c| c.is_control()) {
        wrong(&format!("unexpected control character U+{:04X}", u32::from(control)), "save the file as plain UTF-8 text")
    } else if message.contains("escape") {
        wrong("a backslash in a string starts an escape sequence", "write two backslashes")
    } else if line.trim_start().starts_with("```") {
        wrong("this line marks a Markdown code block", "remove the lines that start with three backticks")
    } else if line.replace('`', "").contains(TYPOGRAPHIC) {
        wrong("this line has typographic quotes", "use straight double quotes: \"S1\"")
    } else if message.contains("basic string") || message.contains("literal string") {
        wrong("this string is not closed", "add the closing quote; text of several lines goes between `\"\"\"` and `\"\"\"`")
    } else if message.contains("inline table") {
        wrong("this `{ }` table is not closed", "write `{ key = value, key = value }` on one line, without a comma at the end")
    } else if message.contains("array") {
        wrong("this list is not closed", "put commas between its items, strings in double quotes, and `]` at the end")
    } else if message.contains("table header") {
        wrong("this is not a table header", "write `[plan]` or `[[expect]]` on a line of its own")
    } else {
        wrong("expected `key = value`", "put each key on its own line, strings in double quotes, and `#` before a comment")
    }
}
