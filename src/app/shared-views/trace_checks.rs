//! The verdicts on an imported Raft log, as rows for the page and the command line.

use super::findings::{counted, of_trace};
use super::trace_report::TraceEventRow;
use netsplit_base::sorted;
use netsplit_import::traces::raft_log::check::{ELECTION_SAFETY, Outcome, Verdict, check};
use netsplit_import::traces::raft_log::wording::Reading;
pub use netsplit_import::traces::raft_log::wording::{Meaning, Wording};
use netsplit_import::traces::raft_log::{LIBRARY, has_facts};
use netsplit_import::traces::{Finding, Trace};
use netsplit_words::Lang;
use serde::Serialize;

/// The properties that need lines about log entries.
const ABOUT_ENTRIES: [&str; 4] = ["log-matching", "leader-completeness", "state-machine-safety", "commits-rise"];

/// What the lines of a log show about one property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TraceCheckRow {
    /// The property's id, such as `election-safety`.
    pub property: &'static str,
    /// `passes`, `violated` or `unknown`.
    #[cfg_attr(feature = "ts", ts(type = "'passes' | 'violated' | 'unknown'"))]
    pub status: &'static str,
    /// The property and its status in words.
    pub title: String,
    /// The reason for the status.
    pub text: String,
    /// The events that violate the property or leave it in doubt.
    pub evidence: Vec<TraceEventRow>,
}

/// The verdicts on one execution, and what they amount to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TraceVerdict {
    /// `passes` only if a leader was recognized and no line leaves a property in doubt.
    #[cfg_attr(feature = "ts", ts(type = "'passes' | 'violated' | 'unknown'"))]
    pub status: &'static str,
    /// The status and its reason in words.
    pub text: String,
    /// True if the only reason for `unknown` is that no line looks like a new leader.
    pub leaderless: bool,
    /// True if a pattern for new leaders or for votes may decide more.
    pub needs_wording: bool,
    /// The verdict on each property, most serious first.
    pub rows: Vec<TraceCheckRow>,
}

/// The verdicts, most serious first. Empty unless the trace has the fields of a Raft log.
pub fn checks(lang: Lang, trace: &Trace) -> Vec<TraceCheckRow> {
    if has_facts(trace) { verdict(lang, trace, &[]).rows } else { Vec::new() }
}

/// Checks any trace as a Raft log. The patterns take precedence over the known phrases.
pub fn verdict(lang: Lang, trace: &Trace, wordings: &[Wording]) -> TraceVerdict {
    let reading = Reading::new(trace, wordings);
    let mut verdicts = check(&reading);
    let no_leader = verdicts.iter().any(|(property, verdict)| *property == ELECTION_SAFETY && verdict.lines == 0);
    let count = |outcome| verdicts.iter().filter(|(_, verdict)| verdict.outcome == outcome).count();
    let in_doubt = verdicts.iter().any(|(_, verdict)| (Outcome::Unread..Outcome::Violated).contains(&verdict.outcome));
    let (status, reason, n) = match count(Outcome::Violated) {
        0 if no_leader => ("unknown", "no-leader", 0),
        0 if in_doubt => ("unknown", "in-doubt", 0),
        0 if count(Outcome::GuessedBorder) > 0 => ("unknown", "guessed-border", 0),
        0 if trace.may_lack_events() => ("unknown", "partial", 0),
        0 => ("passes", "passes", count(Outcome::Passes)),
        n => ("violated", "violated", n),
    };
    let needs_wording = no_leader || count(Outcome::Unclear) > 0;
    let text = counted(lang, &format!("log-check.result.{reason}"), n as u64, &[]);
    sorted::sort_by_key(&mut verdicts, |(_, verdict)| (verdict.evidence.is_empty(), std::cmp::Reverse(verdict.outcome)));
    let rows = verdicts.iter().map(|(property, verdict)| row(lang, trace, reading.unread.as_ref(), property, verdict)).collect();
    TraceVerdict { status, text, leaderless: reason == "no-leader" && !in_doubt, needs_wording, rows }
}

/// Quotes the first skipped line that looks relevant. It is no event, so it cannot be evidence.
fn unread_line(lang: Lang, unread: Option<&Finding>) -> String {
    unread.map_or_else(String::new, |found| {
        let line = found.file().map_or(found.line.to_string(), |file| format!("{} in {file}", found.line));
        of_trace(lang, "log-check.unread", &[("line", &line), ("text", &found.excerpt)])
    })
}

fn row(lang: Lang, trace: &Trace, unread: Option<&Finding>, property: &'static str, verdict: &Verdict) -> TraceCheckRow {
    let say = |key: &str| counted(lang, &format!("log-check.{key}"), verdict.lines, &[]);
    let own = |part: &str| say(&format!("{property}.{part}"));
    let is_of_library = trace.fields.iter().any(|name| name == LIBRARY);
    let (status, text) = match verdict.outcome {
        Outcome::Untold if is_of_library && ABOUT_ENTRIES.contains(&property) => ("unknown", say("no-entries")),
        Outcome::Untold if verdict.evidence.is_empty() => ("unknown", own("needs")),
        Outcome::Untold => ("unknown", format!("{} {}", own("needs"), say("mentions"))),
        Outcome::Unread => ("unknown", unread_line(lang, unread)),
        Outcome::Incomplete => ("unknown", format!("{} {}", own("needs"), say("incomplete"))),
        Outcome::Unclear => ("unknown", own("unclear")),
        Outcome::GuessedBorder => ("unknown", say("guessed-border")),
        Outcome::Passes => ("passes", say("passes")),
        Outcome::Namesakes => ("unknown", say("namesakes")),
        Outcome::Suspect => ("unknown", format!("{} {}", own("conflict"), say("suspect"))),
        Outcome::Violated => ("violated", own("conflict")),
    };
    let title = format!("{}: {}", say(property), of_trace(lang, &format!("trace.check-{status}"), &[]));
    let evidence = verdict.evidence.iter().filter_map(|n| TraceEventRow::new(trace, *n)).collect();
    TraceCheckRow { property, status, title, text, evidence }
}
