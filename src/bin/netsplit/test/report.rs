//! The result of a test: one screen, or one line of JSON.

use crate::output::{counted, json_line, one_line};
use netsplit_contract::run::Run;
use netsplit_contract::verdict::Status;
use netsplit_json::json;
use netsplit_own::maelstrom::{Causes, Check, ErrorCount, Exchange, FaultSpan, Operations, Summary};
use std::io::{self, Write};
use std::path::Path;
use std::time::Instant;

const LINES_MAX: usize = 24;
/// The lines that the evidence gets even on a full screen.
const EVIDENCE_LINES_MIN: usize = 5;
/// The most faults, and kinds of errors, on the screen.
const LISTED_MAX: usize = 3;
/// The width of sentences and of the table.
const COLUMNS: usize = 80;
/// The width at which a line of evidence is cut.
const COLUMNS_MAX: usize = 100;

/// The facts about a test that its run does not hold.
pub(super) struct Context<'a> {
    pub(super) seed: u64,
    pub(super) notices: &'a [String],
    /// The folder of `--save`.
    pub(super) saved: Option<&'a Path>,
    pub(super) json: bool,
    /// The longest time by which the command fell behind the clock.
    pub(super) lag_us: u64,
    /// The instant of the run's present.
    pub(super) stopped: Instant,
}

pub(super) fn print(run: &dyn Run, context: &Context<'_>, out: &mut impl Write) -> io::Result<Status> {
    let (summary, causes) = Summary::of(run).zip(Causes::of(run)).ok_or_else(|| io::Error::other("the run has no programs"))?;
    if context.json {
        let mut row = json!(summary);
        row["causes"] = json!(causes);
        row["seed"] = context.seed.into();
        row["lag_us"] = context.lag_us.into();
        row["verdict_delay_us"] = (run.now_us() - summary.ended_us + context.stopped.elapsed().as_micros() as u64).into();
        row["notices"] = json!(context.notices);
        row["saved"] = json!(context.saved.map(Path::to_string_lossy));
        json_line(out, "result", &row)?;
    } else {
        writeln!(out, "{}", screen(&summary, &causes, context).join("\n"))?;
    }
    Ok(summary.status)
}

/// The evidence gets the lines that the other parts leave.
fn screen(summary: &Summary, causes: &Causes, context: &Context<'_>) -> Vec<String> {
    let (gap, first) = (|| vec![String::new()], &summary.checks[0]);
    let above = [vec![heading(summary, context.seed)], gap(), verdict(first)].concat();
    let reply = Vec::from_iter(summary.malformed_reply.iter().map(|body| cut(&format!("  Reply: {body}"))));
    let others = summary.checks[1..].iter().filter(|check| check.status == Status::Violated);
    let others = others.map(|check| cut(&format!("Also violated: {}", check.sentence))).collect();
    let below = [
        reply,
        others,
        remarks(summary, causes),
        gap(),
        table(summary),
        gap(),
        figures(summary),
        circumstances(causes),
        footer(summary, context),
    ]
    .concat();
    let evidence = evidence(&first.evidence, LINES_MAX.saturating_sub(above.len() + below.len()).max(EVIDENCE_LINES_MIN));
    [above, evidence, below].concat()
}

fn heading(summary: &Summary, seed: u64) -> String {
    let levels = summary.consistency_models.as_ref().map(|levels| format!(" ({levels})")).unwrap_or_default();
    let (nodes, clients) = (counted(summary.nodes, "node"), counted(summary.clients, "client"));
    let undecided = if summary.status == Status::Unknown { "Undecided: " } else { "" };
    cut(&format!("{undecided}{}{levels} on {nodes} with {clients}, seed {seed}", summary.workload))
}

fn verdict(check: &Check) -> Vec<String> {
    let title = match check.status {
        Status::Holds => "✓ Passes".to_owned(),
        Status::Violated => format!("✗ Violated: {}", check.name),
        Status::Unknown => "? Unknown".to_owned(),
    };
    [vec![title], wrapped("  ", &check.sentence)].concat()
}

fn evidence(exchanges: &[Exchange], room: usize) -> Vec<String> {
    let shown = &exchanges[..if exchanges.len() <= room { exchanges.len() } else { room.saturating_sub(1) }];
    let widest = |text: fn(&Exchange) -> &String| shown.iter().map(|it| text(it).len()).max().unwrap_or(0);
    let (clients, servers, requests) = (widest(|it| &it.client), widest(|it| &it.server), widest(|it| &it.request).min(24));
    let line = |Exchange { at_us, client, server, request, outcome }: &Exchange| {
        let seconds = *at_us as f64 / 1e6;
        let call = format!("  {seconds:>8.3} s  {client:clients$} to {server:servers$}  {request:requests$}");
        let whole = format!("{call} → {outcome}");
        if whole == cut(&whole) {
            return vec![whole];
        }
        // Any step of a transaction may be the decisive one.
        let rest = wrapped(&" ".repeat(14), &format!("→ {outcome}"));
        let more = rest.get(EVIDENCE_LINES_MIN).map(|_| format!("{:14}…", ""));
        [call].iter().chain(rest.iter().take(EVIDENCE_LINES_MIN)).map(|line| cut(line.trim_end())).chain(more).collect()
    };
    let rest = exchanges.len() - shown.len();
    shown.iter().flat_map(line).chain((rest > 0).then(|| format!("    and {rest} more, which --json lists"))).collect()
}

fn table(summary: &Summary) -> Vec<String> {
    let line = |[name, ok, fail, unknown, median, p99, max]: [&str; 7]| {
        format!("{name:24}{ok:>8}{fail:>8}{unknown:>9}{median:>11}{p99:>10}{max:>10}")
    };
    let row = |it: &Operations| {
        let [ok, fail, unknown] = [it.ok, it.fail, it.unknown].map(|count| grouped(count as u64));
        let times = it.latency.map(|latency| [latency.median_us, latency.p99_us, latency.max_us].map(duration));
        let [median, p99, max] = times.unwrap_or(["-"; 3].map(str::to_owned));
        line([&format!("  {}", it.name), &ok, &fail, &unknown, &median, &p99, &max])
    };
    let total = Some(&summary.operations).filter(|_| summary.operations_by_type.len() != 1);
    let head = line(["Operations", "ok", "failed", "unknown", "median", "p99", "maximum"]);
    [head].into_iter().chain(summary.operations_by_type.iter().chain(total).map(row)).collect()
}

fn figures(summary: &Summary) -> Vec<String> {
    let (each, servers) = (summary.messages.per_operation, grouped(summary.messages.servers));
    let stable = summary
        .stable_latency
        .map(|it| format!("Stable latency          median {}, maximum {}", duration(it.median_us), duration(it.max_us)));
    [format!("Messages per operation  {each:.2} ({servers} between servers)")].into_iter().chain(stable).collect()
}

fn remarks(summary: &Summary, causes: &Causes) -> Vec<String> {
    let lost =
        (causes.lost_values > 1).then(|| format!("In all, {} acknowledged values are missing somewhere.", causes.lost_values));
    let remarks = lost.iter().chain(&causes.stale_answer).filter(|_| summary.status != Status::Holds);
    remarks.flat_map(|remark| wrapped("  ", remark)).collect()
}

/// The faults and the commonest errors.
fn circumstances(causes: &Causes) -> Vec<String> {
    let error = |ErrorCount { code, text, count, .. }: &ErrorCount| {
        format!("{} × code {code}{}{text}", grouped(*count as u64), if text.is_empty() { "" } else { ": " })
    };
    [listed("Faults", causes.faults.iter().map(fault).collect()), listed("Errors", causes.errors.iter().map(error).collect())]
        .concat()
}

fn fault(FaultSpan { kind, nodes, start_us, end_us, .. }: &FaultSpan) -> String {
    let seconds = |us: u64| format!("{:.1} s", us as f64 / 1e6);
    let nodes = if nodes.len() > 4 { counted(nodes.len(), "node") } else { nodes.join(", ") };
    let verb = if *kind == "partition" { "cuts off" } else { "of" };
    format!("{} to {}: {kind} {verb} {nodes}", seconds(*start_us), end_us.map_or("the end".to_owned(), seconds))
}

fn listed(title: &str, mut items: Vec<String>) -> Vec<String> {
    if items.len() > LISTED_MAX + 1 {
        let rest = items.split_off(LISTED_MAX).len();
        items.push(format!("and {rest} more, which --json lists"));
    }
    items.iter().enumerate().map(|(n, item)| cut(&format!("{:24}{item}", if n == 0 { title } else { "" }))).collect()
}

fn footer(summary: &Summary, context: &Context<'_>) -> Vec<String> {
    let next = match context.saved {
        Some(folder) => Some(format!("The run, its history and the logs go to {}", one_line(&folder.to_string_lossy()))),
        None => {
            (summary.status != Status::Holds).then(|| "Add --save FOLDER to keep the logs and rewind the run in the page.".into())
        }
    };
    let lines: Vec<String> = context.notices.iter().flat_map(|notice| wrapped("", notice)).chain(next).collect();
    if lines.is_empty() { lines } else { [vec![String::new()], lines].concat() }
}

fn wrapped(indent: &str, text: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(' ') {
        match lines.last_mut().filter(|line| line.chars().count() + word.chars().count() < COLUMNS) {
            Some(line) => line.extend([" ", word]),
            None => lines.push(format!("{indent}{word}")),
        }
    }
    lines
}

fn cut(text: &str) -> String {
    let line = one_line(text);
    if line.chars().nth(COLUMNS_MAX).is_none() { line } else { line.chars().take(COLUMNS_MAX - 1).chain(['…']).collect() }
}

/// `12,345`.
fn grouped(n: u64) -> String {
    if n < 1_000 { n.to_string() } else { format!("{},{:03}", grouped(n / 1_000), n % 1_000) }
}

/// Whole milliseconds are rounded down, as in Maelstrom.
fn duration(us: u64) -> String {
    if (1..10_000).contains(&us) { format!("{:.2} ms", us as f64 / 1e3) } else { format!("{} ms", grouped(us / 1_000)) }
}
