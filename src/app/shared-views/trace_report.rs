//! Rows for an imported file, its findings and its events, and a text search over the events.

use super::findings;
use netsplit_import::traces::{Finding, Imported, Trace};
use netsplit_words::Lang;
use serde::Serialize;

/// A summary of an imported file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "TraceText"))]
pub struct FileRow {
    /// True if some of the data is missing or inconsistent.
    pub partial: bool,
    /// The executions, by descending number of events.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub executions: Vec<ExecutionRow>,
    /// The errors and notices.
    pub findings: Vec<FindingRow>,
    /// The number of findings that are not listed.
    pub unlisted: u64,
}

/// One execution.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct ExecutionRow {
    /// The name that the delimiter captured; may be empty.
    pub name: String,
    /// Number of events.
    pub events: usize,
    /// The number of events that were dropped.
    pub left_out: u64,
    /// Its hosts: names and numbers of events.
    pub hosts: Vec<(String, usize)>,
    /// True if some of the data is missing or inconsistent.
    pub partial: bool,
}

/// An error or notice about a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FindingRow {
    /// A stable code, such as `clock-gap`.
    pub code: &'static str,
    /// `error` or `notice`.
    #[cfg_attr(feature = "ts", ts(type = "'error' | 'notice'"))]
    pub weight: &'static str,
    /// The name of its file, if several were read.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub file: Option<String>,
    /// Line from 1; 0 if it concerns the whole file, or a pattern that was given separately.
    pub line: u32,
    /// Character from 1; 0 if it concerns the whole line.
    pub column: u32,
    /// The line, or the part of it around the column.
    pub excerpt: String,
    /// The error message.
    pub message: String,
    /// A hint about the expected input.
    pub hint: String,
}

/// An event of a trace.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct TraceEventRow {
    /// The event's index in the trace, from 0.
    pub n: u32,
    /// Name of the host that logged the event.
    pub host: String,
    /// Its number among its host's events, from 1.
    pub host_n: u32,
    /// The name of its file, if several were read.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub file: Option<String>,
    /// Line in the file, from 1.
    pub line: u32,
    /// The event's time in microseconds, if the file gives one.
    pub at_us: Option<u64>,
    /// Microseconds since the first event; negative if the hosts' clocks disagree.
    pub since_us: Option<i64>,
    /// The event's text.
    pub text: String,
    /// The vector clock, as host names and counts.
    pub clock: Vec<(String, u32)>,
    /// The event's other fields, as names and values.
    pub fields: Vec<(String, String)>,
    /// The indexes of its direct causes on other hosts.
    pub parents: Vec<u32>,
    /// The index of the previous event on its host.
    pub before: Option<u32>,
}

impl FileRow {
    /// The summary of an import, in a language.
    pub fn new(lang: Lang, imported: &Imported) -> FileRow {
        let unlisted = [&imported.findings].into_iter().chain(imported.traces.iter().map(|trace| &trace.findings));
        FileRow {
            partial: imported.partial(),
            executions: imported.traces.iter().map(ExecutionRow::new).collect(),
            findings: imported.all_findings().map(|finding| FindingRow::new(lang, finding)).collect(),
            unlisted: unlisted.map(|findings| findings.unlisted()).sum(),
        }
    }
}

impl ExecutionRow {
    fn new(trace: &Trace) -> ExecutionRow {
        ExecutionRow {
            name: trace.name.clone(),
            events: trace.events.len(),
            left_out: trace.left_out,
            hosts: trace.hosts.iter().map(|host| (host.name.clone(), host.events.len())).collect(),
            partial: trace.partial(),
        }
    }
}

impl FindingRow {
    /// A finding in a language.
    pub fn new(lang: Lang, finding: &Finding) -> FindingRow {
        let (message, hint) = findings::finding(lang, finding);
        let Finding { code, weight, line, column, excerpt, .. } = finding;
        FindingRow {
            code,
            weight: weight.name(),
            file: finding.file().map(str::to_owned),
            line: *line,
            column: *column,
            excerpt: excerpt.clone(),
            message,
            hint,
        }
    }
}

impl TraceEventRow {
    /// The row of the event with this index; `None` beyond the end.
    pub fn new(trace: &Trace, n: u32) -> Option<TraceEventRow> {
        let event = trace.events.get(n as usize)?;
        let name = |host: u32| trace.hosts[host as usize].name.clone();
        let (file, line) = trace.source(event);
        Some(TraceEventRow {
            n,
            host: name(event.host),
            host_n: event.n,
            file: file.map(str::to_owned),
            line,
            at_us: event.at_us,
            since_us: event.at_us.and_then(|at_us| {
                let start_us = trace.events.iter().find_map(|first| first.at_us)?;
                i64::try_from(i128::from(at_us) - i128::from(start_us)).ok()
            }),
            text: trace.message(event).to_owned(),
            clock: trace.clock(event).iter().map(|(host, count)| (name(*host), *count)).collect(),
            fields: trace.details(event).map(|(field, value)| (field.to_owned(), value.to_owned())).collect(),
            parents: trace.parents(event).to_vec(),
            before: trace.before(event),
        })
    }
}

/// The events whose host, text or fields contain `query`, which must be in lower case. Scans `count` events from index `from`.
pub fn search(trace: &Trace, query: &str, from: u32, count: u32) -> Vec<u32> {
    let contains = |text: &str| text.to_lowercase().contains(query);
    let range = from..from.saturating_add(count).min(trace.events.len() as u32);
    range
        .filter(|n| {
            let event = &trace.events[*n as usize];
            contains(trace.message(event))
                || contains(trace.host(event))
                || trace.details(event).any(|(_, value)| contains(value))
        })
        .collect()
}
