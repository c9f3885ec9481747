//! `netsplit check --model raft`: checks Raft's properties on an implementation's debug output.

use super::output::{one_line, warn};
use super::traces::Reading;
use super::{Done, Failure, Language, json_line};
use netsplit_import::traces::{Finding, Trace};
use netsplit_scenario::Diagnostic;
use netsplit_shared_views::findings;
use netsplit_shared_views::trace_checks::{Meaning, TraceCheckRow, TraceVerdict, Wording, checks, verdict};
use netsplit_words::Lang;
use std::io::{self, Write};
use std::path::PathBuf;

/// The user's patterns for a log in other words or in another layout.
#[derive(clap::Args)]
pub(super) struct Patterns {
    /// With --model raft: phrase or regular expression for a new leader, with the optional groups term and server; repeatable
    #[arg(long, value_name = "PATTERN", allow_hyphen_values = true)]
    leader: Vec<String>,
    /// With --model raft: the same for a granted vote, with the optional groups candidate, term and server; repeatable
    #[arg(long, value_name = "PATTERN", allow_hyphen_values = true)]
    vote: Vec<String>,
    /// With --model raft: regular expression with the groups host, event and timestamp or clock, for lines in an unknown layout
    #[arg(long, value_name = "PATTERN")]
    parser: Option<String>,
}

#[derive(serde::Serialize)]
struct Row<'a> {
    execution: &'a str,
    #[serde(flatten)]
    check: &'a TraceCheckRow,
    /// The status of all executions together, which the exit status reports.
    overall: &'static str,
}

impl Patterns {
    /// Fails if a pattern was given, because a history has no use for it.
    pub(super) fn refuse(&self) -> Result<(), Diagnostic> {
        let flag = self.all().map(|(flag, ..)| flag).chain(self.parser.iter().map(|_| "--parser")).next();
        flag.map_or(Ok(()), |flag| Err(Diagnostic::at(flag, "only a Raft log takes patterns", "add --model raft")))
    }

    fn all(&self) -> impl Iterator<Item = (&'static str, Meaning, &str)> {
        let leaders = self.leader.iter().map(|pattern| ("--leader", Meaning::Leader, pattern.as_str()));
        leaders.chain(self.vote.iter().map(|pattern| ("--vote", Meaning::Vote, pattern.as_str())))
    }
}

pub(super) fn run(files: &[PathBuf], patterns: &Patterns, json: bool, lang: Lang, out: &mut impl Write) -> Done {
    let compile =
        |(flag, meaning, pattern)| Wording::new(meaning, pattern).map_err(|error| diagnostic(flag, pattern, &error, lang));
    let wordings: Vec<Wording> = patterns.all().map(compile).collect::<Result<_, _>>()?;
    let mut traces = Reading::of_raft(patterns.parser.clone(), Language { lang }).import_all(files)?.traces;
    traces.sort_by_key(|trace| trace.events.first().map(|event| event.line));
    for ((flag, _, pattern), wording) in patterns.all().zip(&wordings) {
        if !traces.iter().any(|trace| wording.occurs_in(trace)) {
            let notice = Finding::notice("raft-no-match", &[("pattern", pattern)]);
            warn(format_args!("notice: {}", diagnostic(flag, pattern, &notice, lang)));
        }
    }
    let verdicts: Vec<(&Trace, TraceVerdict)> = traces.iter().map(|trace| (trace, verdict(lang, trace, &wordings))).collect();
    let tells_nothing = |(trace, verdict): &(&Trace, TraceVerdict)| {
        verdict.rows.iter().all(|row| row.status == "unknown" && row.evidence.is_empty()) && checks(lang, trace).is_empty()
    };
    if patterns.parser.is_none() && verdicts.iter().all(tells_nothing) {
        let hint = "expected lines like: 001250 VOTE S1 votes for S2 in term 3";
        return Err(Diagnostic::at("--model", "this is not a Raft log", hint).into());
    }
    let overall = overall(&verdicts);
    let mut rows = verdicts
        .iter()
        .flat_map(|(trace, verdict)| verdict.rows.iter().map(|check| Row { execution: &trace.name, check, overall }));
    if json {
        rows.try_for_each(|row| json_line(out, "verdict", &row))?;
    } else {
        print(&verdicts, overall, lang, out)?;
    }
    match overall {
        "violated" => Err(Failure::Failed),
        "passes" => Ok(()),
        _ => Err(Failure::Undecided),
    }
}

/// The most serious status. Lines that killed servers print between two tests need no leader.
fn overall(verdicts: &[(&Trace, TraceVerdict)]) -> &'static str {
    let is_test = |trace: &Trace| trace.name.starts_with("Test");
    let has_tests = verdicts.iter().any(|(trace, _)| is_test(trace));
    let counted = verdicts.iter().filter(|(trace, verdict)| !(has_tests && verdict.leaderless && !is_test(trace)));
    let any = |status: &&str| counted.clone().any(|(_, verdict)| verdict.status == *status);
    ["violated", "unknown"].into_iter().find(any).unwrap_or("passes")
}

fn diagnostic(flag: &str, pattern: &str, finding: &Finding, lang: Lang) -> Diagnostic {
    let (message, hint) = findings::finding(lang, finding);
    let shown = if finding.column > 0 { format!("\n    {}", one_line(pattern)) } else { String::new() };
    let mut diagnostic = Diagnostic::at(flag, message + &shown, hint);
    diagnostic.place.column = finding.column;
    diagnostic
}

fn print(verdicts: &[(&Trace, TraceVerdict)], overall: &str, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    for (trace, verdict) in verdicts {
        if !trace.name.is_empty() || verdicts.len() > 1 {
            writeln!(out, "{}", format!("== {}", one_line(&trace.name)).trim_end())?;
        }
        for check in &verdict.rows {
            writeln!(out, "{}. {}", check.title, check.text)?;
            for event in &check.evidence {
                let file = event.file.as_ref().map_or("line ".to_owned(), |file| format!("{file}:"));
                writeln!(out, "  {}", one_line(&format!("{file}{}: {} {}", event.line, event.host, event.text)))?;
            }
        }
        writeln!(out, "{}", verdict.text)?;
    }
    if verdicts.len() > 1 {
        let count = |status| verdicts.iter().filter(|(_, verdict)| verdict.status == status).count().to_string();
        let counts = [("violated", &*count("violated")), ("unknown", &*count("unknown")), ("passes", &*count("passes"))];
        writeln!(out, "{}", findings::of_trace(lang, "log-check.total", &counts))?;
    }
    if overall == "unknown" && verdicts.iter().any(|(_, verdict)| verdict.needs_wording) {
        writeln!(out, "{}", findings::of_trace(lang, "log-check.flags", &[]))?;
    }
    Ok(())
}
