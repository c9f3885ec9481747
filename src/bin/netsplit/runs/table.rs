//! The means and the counted findings of all seeds, as text or as JSON.

use super::sample::{Figure, Finding, Kind, Sample};
use crate::json_line;
use crate::output::counted;
use netsplit_base::RunSide;
use netsplit_json::json;
use std::io::{self, Write};

/// The labels of the counted lines, in their order. The most important come last.
const LABELS: [&str; 7] = ["skipped", "requests", "measured", "unknown", "outage", "status", "violated"];

/// The results of all seeds, for one run of a pair or the only one.
#[derive(Default)]
pub(super) struct Table {
    runs: usize,
    /// In the order of their kinds.
    rows: Vec<Row>,
    tallies: Vec<Tally>,
    failing_seeds: Vec<u64>,
}

struct Row {
    kind: Kind,
    name: String,
    /// The value in each run that has one.
    values: Vec<f64>,
}

/// The runs with a finding.
struct Tally {
    first: Finding,
    first_seed: u64,
    runs: u32,
}

impl Table {
    pub(super) fn add(&mut self, sample: Sample, seed: u64) {
        self.runs += 1;
        for Figure { kind, name, value } in sample.figures {
            match self.rows.iter_mut().find(|row| row.name == name) {
                Some(row) => row.values.push(value),
                None => self.rows.push(Row { kind, name, values: vec![value] }),
            }
        }
        self.rows.sort_by_key(|row| row.kind);
        for row in self.rows.iter_mut().filter(|row| row.kind == Kind::Count) {
            row.values.resize(self.runs, 0.0);
        }
        for found in sample.findings {
            match self.tallies.iter_mut().find(|known| known.first.label == found.label && known.first.subject == found.subject) {
                Some(known) => known.runs += 1,
                None => self.tallies.push(Tally { first: found, first_seed: seed, runs: 1 }),
            }
        }
        if sample.is_violated {
            self.failing_seeds.push(seed);
        }
    }

    pub(super) fn write_json(&self, run: RunSide, out: &mut impl Write) -> io::Result<()> {
        for Row { name, values, .. } in &self.rows {
            let (mean, error) = mean(values);
            json_line(out, "figure", &json!({ "run": run, "name": name, "mean": mean, "error": error, "runs": values.len() }))?;
        }
        for Tally { first, first_seed, runs } in &self.tallies {
            let row = json!({ "run": run, "label": first.label, "text": first.text, "runs": runs, "first_seed": first_seed });
            json_line(out, "count", &row)?;
        }
        json_line(out, "summary", &json!({ "run": run, "runs": self.runs, "failing_seeds": self.failing_seeds }))
    }

    pub(super) fn write_text(&self, out: &mut impl Write) -> io::Result<()> {
        let all = counted(self.runs, "run");
        for Row { name, values, .. } in &self.rows {
            if values.iter().all(|value| *value == 0.0) {
                continue;
            }
            let (mean, error) = mean(values);
            let decimals = if mean.abs() < 0.1 { 4 } else { 1 };
            let share = if values.len() < self.runs { format!(", in {} of {all}", values.len()) } else { String::new() };
            writeln!(out, "{mean:>12.decimals$} ± {error:<8.decimals$} {name}{share}")?;
        }
        for label in LABELS {
            for Tally { first, first_seed, runs } in self.tallies.iter().filter(|tally| tally.first.label == label) {
                writeln!(out, "{label:>9}  in {runs} of {all}, first with seed {first_seed}: {}", first.text)?;
            }
        }
        let outcome = match self.failing_seeds.first() {
            None => format!("No check failed in {all}."),
            Some(seed) => {
                format!("A check failed in {} of {all}. To see one, replace --runs with --seed {seed}.", self.failing_seeds.len())
            }
        };
        writeln!(out, "{:>9}  {outcome}", "outcome")
    }
}

/// The mean and its standard error. With a single run the error is undefined and reported as 0.
fn mean(values: &[f64]) -> (f64, f64) {
    let n = values.len() as f64;
    // An empty sum is -0, which adding 0 turns into 0.
    let mean = values.iter().sum::<f64>() / n + 0.0;
    if values.len() < 2 {
        return (mean, 0.0);
    }
    let variance = values.iter().map(|value| (value - mean).powi(2)).sum::<f64>() / (n - 1.0);
    (mean, (variance / n).sqrt())
}
