//! The verdicts on an imported Raft log, as rows for the page and the command line.

use super::findings::of_trace;
use super::trace_report::TraceEventRow;
use crate::base::sorted;
use crate::import::traces::Trace;
use crate::import::traces::raft_log::check::{Outcome, Verdict, check};
use crate::import::traces::raft_log::has_facts;
use crate::words::Lang;
use serde::Serialize;

/// What the lines of a log show about one property.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TraceCheckRow {
    /// The property's id, such as `election-safety`.
    pub property: &'static str,
    /// `passes`, `violated` or `unknown`.
    #[cfg_attr(test, ts(type = "'passes' | 'violated' | 'unknown'"))]
    pub status: &'static str,
    /// The property and its status in words.
    pub title: String,
    /// The reason for the status.
    pub text: String,
    /// The events that violate the property or leave it in doubt.
    pub evidence: Vec<TraceEventRow>,
}

/// The verdicts, most serious first. Empty unless the trace has the fields of a Raft log.
pub fn checks(lang: Lang, trace: &Trace) -> Vec<TraceCheckRow> {
    if !has_facts(trace) {
        return Vec::new();
    }
    let mut verdicts = check(trace);
    sorted::sort_by_key(&mut verdicts, |(_, verdict)| std::cmp::Reverse(verdict.outcome));
    let row = |(property, verdict): (&'static str, Verdict)| {
        let say = |key: &str| of_trace(lang, &format!("log-check.{key}"), &[("n", &verdict.lines.to_string())]);
        let own = |part: &str| say(&format!("{property}.{part}"));
        let (status, text) = match verdict.outcome {
            Outcome::Untold | Outcome::Incomplete => ("unknown", own("needs")),
            Outcome::Passes => ("passes", say("passes")),
            Outcome::Suspect => ("unknown", format!("{} {}", own("conflict"), say("suspect"))),
            Outcome::Violated => ("violated", own("conflict")),
        };
        let title = format!("{}: {}", say(property), of_trace(lang, &format!("trace.check-{status}"), &[]));
        let evidence = verdict.evidence.iter().filter_map(|n| TraceEventRow::new(trace, *n)).collect();
        TraceCheckRow { property, status, title, text, evidence }
    };
    verdicts.into_iter().map(row).collect()
}
