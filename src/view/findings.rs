//! Texts for imported traces: problems in a file, hints, and differences between two executions. The table is separate because
//! only code that opens files needs it.

use crate::drawing::words::render::{Arg, fill};
use crate::drawing::words::{Lang, lang};
use crate::scenario::foreign::Finding;

/// `trace.<code>` is a finding's message and `trace.<code>.hint` its hint. `diff.` keys compare two executions.
pub(crate) static TEXTS: &[(&str, &str)] = &[
    // The file
    ("trace.empty", "The file is empty."),
    ("trace.empty.hint", "Expected a parser line, a delimiter or empty line, and a log; or one JSON object per line."),
    ("trace.file-too-large", "The file is larger than {max} MB. The rest is ignored."),
    ("trace.file-too-large.hint", "Split it by execution, or remove events that you do not need."),
    ("trace.utf-16", "The file is encoded as UTF-16 and is read that way."),
    ("trace.utf-16.hint", "Other programs expect UTF-8."),
    ("trace.crlf", "Lines end in CR LF; they are read as if they ended in LF."),
    ("trace.crlf.hint", "ShiViz treats the CR as part of the line."),
    ("trace.cr", "Lines end in CR alone, as on old Macs; they are read as if they ended in LF."),
    ("trace.cr.hint", "ShiViz treats such a file as a single line."),
    ("trace.not-utf-8", "A byte here is not valid {encoding} and is shown as a replacement character."),
    ("trace.not-utf-8.hint", "Save the file as UTF-8."),
    ("trace.not-utf-8-more", "{n} more {n|byte is|bytes are} not valid {encoding}."),
    ("trace.not-utf-8-more.hint", "Save the file as UTF-8."),
    // Patterns
    ("trace.pattern-look-around", "Look-around is not supported: {what}."),
    ("trace.pattern-look-around.hint", "Match the surrounding text with an unnamed group instead."),
    ("trace.pattern-back-reference", "Back-references are not supported: {what}."),
    ("trace.pattern-back-reference.hint", "Repeat the group's pattern instead of referring to its match."),
    ("trace.pattern-open-group", "This group is not closed."),
    ("trace.pattern-open-group.hint", "Close it with ), or write \\( for a literal parenthesis."),
    ("trace.pattern-stray-parenthesis", "This ) has no opening parenthesis."),
    ("trace.pattern-stray-parenthesis.hint", "Write \\) for a literal parenthesis."),
    ("trace.pattern-open-class", "This character class is not closed."),
    ("trace.pattern-open-class.hint", "Close it with ], or write \\[ for a literal bracket."),
    ("trace.pattern-bad-range", "The range {what} is out of order."),
    ("trace.pattern-bad-range.hint", "Swap its ends, or write \\- for a literal hyphen."),
    ("trace.pattern-bad-count", "The quantifier {what} has the larger number first."),
    ("trace.pattern-bad-count.hint", "Write the smaller number first."),
    ("trace.pattern-nothing-to-repeat", "There is nothing for {what} to repeat."),
    ("trace.pattern-nothing-to-repeat.hint", "Escape it with \\ to match the character itself."),
    ("trace.pattern-open-escape", "The pattern ends in a \\."),
    ("trace.pattern-open-escape.hint", "Write \\\\ for a literal backslash."),
    ("trace.pattern-unicode-class", "Unicode classes are not supported: {what}."),
    ("trace.pattern-unicode-class.hint", "List the characters in [ ], or use . to match any character."),
    ("trace.pattern-unknown-group", "Unknown group syntax: {what}."),
    ("trace.pattern-unknown-group.hint", "Use (?<name>…), (?:…) or (…)."),
    ("trace.pattern-bad-name", "This group name is not valid: {what}."),
    ("trace.pattern-bad-name.hint", "Use letters, digits and _, do not start with a digit, and close the name with >."),
    ("trace.pattern-name-twice", "Two groups are called {what}."),
    ("trace.pattern-name-twice.hint", "Give each group a unique name."),
    ("trace.pattern-too-deep", "Groups are nested more than {what} levels deep."),
    ("trace.pattern-too-deep.hint", "Remove groups that have neither a name nor a quantifier."),
    ("trace.pattern-too-large", "The pattern is too large once its repeat counts are expanded."),
    ("trace.pattern-too-large.hint", "Use * or + instead of large counts."),
    ("trace.pattern-slow", "The pattern is too slow on this log. Reading stopped at line {line}."),
    ("trace.pattern-slow.hint", "Avoid nested quantifiers, and avoid .* before text that may be missing."),
    ("trace.missing-group", "The parser has no group called {group}."),
    ("trace.missing-group.hint", "Capture that part of the line with {example}."),
    // The log
    ("trace.no-events", "The parser matches nothing in this log."),
    ("trace.no-events.hint", "Compare the parser with this line, character by character."),
    ("trace.no-lines", "The file contains no events."),
    ("trace.no-lines.hint", "Each line must be a JSON object with host, clock and event."),
    ("trace.passed-over", "{n} non-empty {n|line does|lines do} not match the parser; the first is line {line}."),
    ("trace.passed-over.hint", "Such lines are skipped, as in ShiViz."),
    ("trace.delimiter", "The delimiter matches {n} {n|time|times}, but the parser matches nothing in between."),
    ("trace.delimiter.hint", "Leave it empty for a single execution. Otherwise it must match the line between executions."),
    ("trace.delimiter-none", "The delimiter matches no line, so the log is read as one execution."),
    ("trace.delimiter-none.hint", "It has to match a whole line between two executions, as {example} does."),
    ("trace.executions", "The delimiter has already matched {max} times. The rest is read as one execution."),
    ("trace.executions.hint", "Make it match only the line between two executions: ^=== (?<trace>.*) ===$"),
    ("trace.execution-twice", "The execution on line {line} is also called {name}."),
    ("trace.execution-twice.hint", "Both are read. Give each execution a unique name."),
    ("trace.json", "This is not a valid JSON object: expected {expected} here."),
    ("trace.json.hint", "A line looks like {example}."),
    ("trace.json-missing", "This line has no {key}."),
    ("trace.json-missing.hint", "A line looks like {example}."),
    ("trace.json-text", "The value of {key} must be a quoted string."),
    ("trace.json-text.hint", "A line looks like {example}."),
    ("trace.json-time", "This event's time is not a whole number of microseconds, so it is shown as an ordinary field."),
    ("trace.json-time.hint", "at_us must be a whole number, 0 or more."),
    ("trace.json-surrogate", "This unpaired surrogate is replaced with U+FFFD."),
    ("trace.json-surrogate.hint", "A character above \\uffff needs two \\u escapes: one in d800-dbff, then one in dc00-dfff."),
    ("trace.fields", "There are more than {max} field names. {field} and all later ones are ignored."),
    ("trace.fields.hint", "Put data that varies between events in field values, not in field names."),
    ("trace.time-missing", "{n} {n|event has|events have} no time. Times are shown but not used to order events."),
    ("trace.time-missing.hint", "Events are ordered by time only if every event has one."),
    (
        "trace.time-back",
        "{n} {n|event predates its cause|events predate their causes} (first cause: {host}, line {line}), so events are not ordered by time.",
    ),
    ("trace.time-back.hint", "The hosts' clocks are skewed. Times are shown as logged."),
    // Clocks
    ("trace.clock-json", "The clock is not a JSON object of counters: expected {expected} here."),
    ("trace.clock-json.hint", "A clock looks like {example}."),
    ("trace.clock-key-twice", "The clock lists {host} twice. The last value is used."),
    ("trace.clock-key-twice.hint", "List each host only once per clock."),
    ("trace.clock-own", "The clock has no entry for its own host, {host}."),
    ("trace.clock-own.hint", "Each event counts itself, so the entry for its own host must be at least 1."),
    ("trace.clock-start", "The counter of {host} starts at {n}."),
    ("trace.clock-start.hint", "Each host counts its events from 1."),
    ("trace.clock-gap", "The counter of {host} jumps from {from} to {to}. The events in between are missing."),
    ("trace.clock-gap.hint", "A host's counter must increase by 1 with each of its events."),
    ("trace.clock-twice", "Event {n} of {host} already appears on line {other}. This duplicate is ignored."),
    ("trace.clock-twice.hint", "Each event of a host needs a different counter value."),
    ("trace.unknown-host", "The clock refers to {host}, which has no events here."),
    ("trace.unknown-host.hint", "Add that host's log, or check the spelling of its name."),
    ("trace.out-of-range", "The clock refers to event {n} of {host}, which only has events {first} to {last}."),
    ("trace.out-of-range.hint", "Add the rest of that host's log, or check the counter."),
    ("trace.no-such-event", "The clock refers to event {n} of {host}, which is not in the file."),
    ("trace.no-such-event.hint", "Add the missing events to that host's log."),
    ("trace.clock-back", "{host}'s clock entry for {other} drops from {was} on line {line} to {is} here."),
    ("trace.clock-back.hint", "The entries of a vector clock never decrease."),
    (
        "trace.clock-merge",
        "This follows event {n} of {host} (line {line}), whose entry for {other} is {knows}, but here it is {is}.",
    ),
    ("trace.clock-merge.hint", "A clock takes the maximum of its predecessors' entries, then adds 1 for its own host."),
    ("trace.clock-cycle", "This event and event {n} of {host} (line {line}) depend on each other."),
    ("trace.clock-cycle.hint", "Two events cannot each happen before the other. Check both clocks."),
    // Two executions compared
    ("diff.none", "No difference: both executions have the same events and messages at every host."),
    ("diff.first", "First difference, 1 of {n}: {what}"),
    ("diff.number", "Difference {number} of {n}: {what}"),
    ("diff.both", "at {host}, A has {a} (event {event}), and B has {b} (event {here})."),
    ("diff.only", "at {host}, only {side} has {text} (event {event})."),
    ("diff.host", "only {side} has events at {host}: {text} (event {event})."),
    ("diff.otherwise", "at {host}, {text} (event {event}) depends on {a} in A, but on {b} in B."),
    ("diff.text", "\u{201c}{text}\u{201d}"),
    ("diff.several", "\u{201c}{text}\u{201d} and {n} more"),
    ("diff.nobody", "nothing"),
    ("diff.rough", "The executions differ so much that some matching events may have been missed."),
    ("diff.event", "{side}, {host}: {text}"),
    ("diff.event-only", "Only in {side}, {host}: {text}"),
    ("diff.event-otherwise", "{side}, {host}: {text} (depends on different events in {other})"),
    ("diff.lane", "{side} {host}"),
    ("diff.lane-only", "{side} only: {host}"),
    ("diff.mark", "First difference"),
];

/// A finding in words: what is wrong, and what was expected.
pub fn finding(language: Lang, finding: &Finding) -> (String, String) {
    let args: Vec<(&str, &str)> = finding.args.iter().map(|(name, value)| (*name, value.as_str())).collect();
    let text = |key: &str| of_trace(language, key, &args);
    (text(&format!("trace.{}", finding.code)), text(&format!("trace.{}.hint", finding.code)))
}

/// Fills a template from this table. Returns an empty string for an unknown key.
pub fn of_trace<'a>(language: Lang, key: &str, args: &[(&'a str, &'a str)]) -> String {
    let number = |value: &str| value.parse().map_or_else(|_| Arg::from(value), Arg::Number);
    // Only `n` is treated as a number, because a host may be named 1.
    let arg = |&(name, value): &(&'a str, &'a str)| (name, if name == "n" { number(value) } else { Arg::from(value) });
    let args: Vec<(&str, Arg)> = args.iter().map(arg).collect();
    let english = || TEXTS.iter().find(|(known, _)| *known == key).map(|(_, text)| *text);
    lang::text(language, key).or_else(english).map_or(String::new(), |template| fill(template, &args))
}
