//! `netsplit check --model raft`: checks Raft's properties on an implementation's debug output.

use super::output::one_line;
use super::traces::Reading;
use super::{Done, Failure, Language, json_line};
use netsplit::scenario::Diagnostic;
use netsplit::view::trace_checks::{TraceCheckRow, checks};
use netsplit::words::Lang;
use std::io::{self, Write};
use std::path::PathBuf;

#[derive(serde::Serialize)]
struct Row<'a> {
    execution: &'a str,
    #[serde(flatten)]
    check: TraceCheckRow,
}

pub(super) fn run(files: &[PathBuf], json: bool, lang: Lang, out: &mut impl Write) -> Done {
    let mut traces = Reading::detecting(Language { lang }).import_all(files)?.traces;
    traces.sort_by_key(|trace| trace.events.first().map(|event| event.line));
    let rows: Vec<Row<'_>> = traces
        .iter()
        .flat_map(|trace| checks(lang, trace).into_iter().map(|check| Row { execution: &trace.name, check }))
        .collect();
    if rows.is_empty() {
        return Err(Diagnostic::at(
            "--model",
            "this is not a Raft log",
            "expected lines like: 001250 VOTE S1 votes for S2 in term 3",
        )
        .into());
    }
    let printed = if json { rows.iter().try_for_each(|row| json_line(out, "verdict", row)) } else { print(&rows, out) };
    let any = |status| rows.iter().any(|row| row.check.status == status);
    match printed {
        // A closed pipe must not turn a violation into a success.
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => Err(error.into()),
        _ if any("violated") => Err(Failure::Failed),
        _ if any("passes") && rows.iter().all(|row| row.check.evidence.is_empty()) => Ok(()),
        _ => Err(Failure::Undecided),
    }
}

fn print(rows: &[Row<'_>], out: &mut impl Write) -> io::Result<()> {
    let mut heading = "";
    for Row { execution, check } in rows {
        if std::mem::replace(&mut heading, execution) != *execution {
            writeln!(out, "== {}", one_line(execution))?;
        }
        writeln!(out, "{}. {}", check.title, check.text)?;
        for event in &check.evidence {
            let file = event.file.as_ref().map_or("line ".to_owned(), |file| format!("{file}:"));
            writeln!(out, "  {}", one_line(&format!("{file}{}: {} {}", event.line, event.host, event.text)))?;
        }
    }
    Ok(())
}
