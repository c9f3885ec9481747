//! Recognizes what surrounds the lines of a log: the headings and results of `go test`, and terminal colors.

use std::borrow::Cow;

/// The name of the test that this line of `go test` begins.
pub(super) fn heading(line: &str) -> Option<&str> {
    let line = line.trim();
    let is_title = line.starts_with("Test (") || line.starts_with("Test: ");
    let name = if is_title { line } else { line.strip_prefix("=== RUN")? };
    Some(name.trim_matches([' ', '\t', '.']))
}

/// Whether this line of `go test` reports a result.
pub(super) fn is_result(line: &str) -> bool {
    ["... Passed", "--- PASS", "--- FAIL", "PASS", "FAIL", "ok "].iter().any(|start| line.trim_start().starts_with(start))
}

/// Removes the ANSI color codes from a line, such as `ESC[1;31m`.
pub(super) fn without_colors(line: &str) -> Cow<'_, str> {
    const ESCAPE: &str = "\u{1b}[";
    let Some((first, rest)) = line.split_once(ESCAPE) else { return line.into() };
    let mut plain = first.to_owned();
    for part in rest.split(ESCAPE) {
        let after_numbers = part.trim_start_matches(|letter: char| letter.is_ascii_digit() || letter == ';');
        plain.push_str(after_numbers.strip_prefix('m').unwrap_or(part));
    }
    plain.into()
}
