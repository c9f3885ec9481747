//! The event pattern language.

mod command;
mod decisions;
mod envelopes;
mod hints;
mod language;
mod reference;
mod refusals;
mod worst_cases;

use netsplit_event_patterns::{Decision, Pattern};

#[track_caller]
fn decide(pattern: &str, event: &str) -> Decision {
    let compiled = Pattern::parse(pattern).unwrap_or_else(|refusal| panic!("{pattern}: {refusal}"));
    compiled.decide_text(event).unwrap_or_else(|refusal| panic!("{event:.200}: {refusal}"))
}

/// The rows of a table whose cells are separated by ` | `.
fn rows<const N: usize>(table: &str) -> impl Iterator<Item = [&str; N]> {
    let lines = table.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.map(|line| line.split(" | ").collect::<Vec<_>>().try_into().unwrap_or_else(|_| panic!("{N} cells: {line}")))
}

/// The items for 0 to `count` - 1, with commas between them.
fn list(count: usize, item: impl FnMut(usize) -> String) -> String {
    (0..count).map(item).collect::<Vec<_>>().join(",")
}
