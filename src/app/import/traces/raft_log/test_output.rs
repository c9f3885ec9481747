//! Recognizes what surrounds the lines of a log: the headings and results of `go test`, and terminal colors.

use std::borrow::Cow;

/// The name of the test that this line of `go test` begins.
pub(super) fn heading(line: &str) -> Option<&str> {
    let line = line.trim();
    let is_title = line.starts_with("Test (") || line.starts_with("Test: ");
    let name = if is_title { line } else { line.strip_prefix("=== RUN")? };
    Some(name.trim_matches([' ', '\t', '.']))
}

/// Whether a heading may name a phase of a test that keeps its cluster: a subtest, or a title without the number of a lab.
pub(super) fn may_name_phase(heading: &str) -> bool {
    heading.starts_with("Test: ") || (heading.contains('/') && !heading.contains(' '))
}

/// Whether this line of `go test` reports a result. A line such as `FAILED to dial` or `ok 200` does not.
pub(super) fn is_result(line: &str) -> bool {
    let line = line.trim();
    let starts = ["... Passed", "--- PASS", "--- FAIL", "FAIL\t", "ok  "];
    matches!(line, "PASS" | "FAIL") || starts.iter().any(|start| line.starts_with(start))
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
