//! `netsplit run` for a plan with a second run: the verdicts of each, their tallies and their first difference.

use super::run::{standings, write_measured, write_verdict};
use super::{json_line, seconds};
use netsplit::base::RunSide;
use netsplit::lab::playback::{FigureRow, PairRow, Playback, RunRow};
use netsplit::view::history::StandingRow;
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
    fingerprint: String,
    consistency: Vec<StandingRow>,
}

pub(super) fn write_json(playback: &Playback, pair: &PairRow, out: &mut impl Write) -> io::Result<()> {
    for (run, row) in RunSide::BOTH.into_iter().zip(&pair.runs) {
        for row in playback.with_focus(run, Playback::verdicts) {
            json_line(out, "verdict", &Of { run, row })?;
        }
        let part = playback.session().part(run);
        let (fingerprint, consistency) = (part.run_fingerprint().to_string(), standings(part, playback.row_context().lang));
        json_line(out, "run", &Of { run, row: Results { row, fingerprint, consistency } })?;
    }
    Ok(())
}

pub(super) fn write_text(playback: &Playback, pair: &PairRow, out: &mut impl Write) -> io::Result<()> {
    for (which, run) in RunSide::BOTH.into_iter().zip(&pair.runs) {
        writeln!(out, "\n{}", format!("{}: {}", run.name, run.about).trim_end())?;
        for row in playback.with_focus(which, Playback::verdicts) {
            write_verdict(&row, out)?;
        }
        write_measured(playback.session().part(which), playback.row_context().lang, out)?;
    }
    writeln!(out, "\n{:>9}{}", "", cells(&pair.runs[0], |figure| &figure.label))?;
    for run in &pair.runs {
        writeln!(out, "{:>9}{}", run.name, cells(run, |figure| &figure.text))?;
    }
    if let Some(difference) = &pair.difference {
        writeln!(out, "\n{:>9}  {}", seconds(difference.at_us), difference.text)?;
    }
    writeln!(out)
}

fn cells(run: &RunRow, text: fn(&FigureRow) -> &String) -> String {
    let cell = |figure: &FigureRow| format!("  {:>width$}", text(figure), width = figure.label.chars().count().max(8));
    run.tally.iter().map(cell).collect()
}
