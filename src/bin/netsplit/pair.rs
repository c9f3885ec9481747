//! `netsplit run` for a plan with a second run: the verdicts of each, their tallies and their first difference.

use super::run::{Arguments, standings, write_results};
use super::{json_line, seconds};
use netsplit_base::RunSide;
use netsplit_lab::playback::Playback;
use netsplit_lab::rows::{FigureRow, PairRow, RunRow};
use netsplit_lab::status::Status;
use netsplit_shared_views::history::StandingRow;
use serde::Serialize;
use std::io::{self, Write};

/// A JSON line about one of the two runs.
#[derive(Serialize)]
struct Of<T> {
    run: RunSide,
    #[serde(flatten)]
    row: T,
}

#[derive(Serialize)]
struct Results<'a> {
    #[serde(flatten)]
    row: &'a RunRow,
    /// Only if the two runs are of different systems.
    #[serde(skip_serializing_if = "Option::is_none")]
    system: Option<&'static str>,
    fingerprint: String,
    consistency: Vec<StandingRow>,
}

pub(super) fn write_json(
    playback: &Playback,
    pair: &PairRow,
    statuses: &[Option<Status>],
    out: &mut impl Write,
) -> io::Result<()> {
    for (run, row) in RunSide::BOTH.into_iter().zip(&pair.runs) {
        for row in playback.run().with_focus(run, || playback.run().checks().verdicts()) {
            json_line(out, "verdict", &Of { run, row })?;
        }
        if let Some(row) = &statuses[run.index()] {
            json_line(out, "service", &Of { run, row })?;
        }
        let part = playback.run().session().part(run);
        let (fingerprint, consistency) = (part.run_fingerprint().to_string(), standings(part, playback.run().row_context().lang));
        let system = playback.run().session().plan().other_system().map(|_| part.info().id);
        json_line(out, "run", &Of { run, row: Results { row, system, fingerprint, consistency } })?;
    }
    Ok(())
}

pub(super) fn write_text(
    playback: &Playback,
    pair: &PairRow,
    statuses: &[Option<Status>],
    arguments: &Arguments,
    out: &mut impl Write,
) -> io::Result<()> {
    for (which, run) in RunSide::BOTH.into_iter().zip(&pair.runs) {
        writeln!(out, "\n{}", format!("{}: {}", run.name, run.about).trim_end())?;
        let verdicts = playback.run().with_focus(which, || playback.run().checks().verdicts());
        write_results(&verdicts, statuses[which.index()].as_ref(), playback.run().session().part(which), arguments, out)?;
    }
    write_table(pair, |figure| !figure.is_cost(), out)?;
    write_table(pair, FigureRow::is_cost, out)?;
    if let Some(difference) = &pair.difference {
        writeln!(out, "\n{:>9}  {}", seconds(difference.at_us), difference.text)?;
    }
    writeln!(out)
}

/// The chosen figures of both runs, if there are any.
fn write_table(pair: &PairRow, is_chosen: fn(&FigureRow) -> bool, out: &mut impl Write) -> io::Result<()> {
    let cells = |run: &RunRow, text: fn(&FigureRow) -> &String| -> String {
        let cell = |figure: &FigureRow| format!("  {:>width$}", text(figure), width = figure.label.chars().count().max(8));
        run.tally.iter().filter(|figure| is_chosen(figure)).map(cell).collect()
    };
    let heading = cells(&pair.runs[0], |figure| &figure.label);
    if heading.is_empty() {
        return Ok(());
    }
    let width = pair.runs.iter().map(|run| run.name.chars().count()).fold(9, usize::max);
    writeln!(out, "\n{:>width$}{heading}", "")?;
    pair.runs.iter().try_for_each(|run| writeln!(out, "{:>width$}{}", run.name, cells(run, |figure| &figure.text)))
}
