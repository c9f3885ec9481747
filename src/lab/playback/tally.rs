//! The figures below a run's stage: the results of its requests and, beside another system, their cost.

use super::{FigureRow, Playback};
use crate::contract::cost::Cost;
use crate::contract::run::Run;
use crate::words;

/// The text of a figure that is not known.
const DASH: &str = "–";

impl Playback {
    /// The results of the focused run's requests. Both runs of a pair have the same figures.
    pub fn tally(&self) -> Vec<FigureRow> {
        let (run, other) = (self.session.run(), self.session.part(self.focus().other()));
        let cost = self.session.pair().and_then(|pair| pair.cost(self.focus()));
        let mut figures = self.results(run, cost.map(|_| other));
        figures.extend(cost.into_iter().flat_map(|cost| self.costs(cost)));
        figures
    }

    /// A figure that only the system of `other` counts is a dash.
    fn results(&self, run: &dyn Run, other: Option<&dyn Run>) -> Vec<FigureRow> {
        let (lang, tally) = (self.row_context().lang, run.tally());
        let theirs = other.map_or(tally, Run::tally);
        let counted = |key, count: Option<u64>| self.figure(key, count, |n| words::render::count(lang, n));
        let mut figures = vec![
            counted("tally.served", Some(tally.served)),
            counted("tally.refused", Some(tally.refused)),
            counted("tally.unknown", Some(tally.unknown)),
        ];
        if tally.anomalies.or(theirs.anomalies).is_some() {
            figures.push(counted("tally.stale-reads", tally.anomalies.map(|anomalies| anomalies.stale_reads)));
            figures.push(counted("tally.conflicts", tally.anomalies.map(|anomalies| anomalies.conflicts)));
        }
        if tally.lost_writes.or(theirs.lost_writes).is_some() {
            // Only merges are counted. A run that violates a property can lose writes in other ways, so it claims no zero.
            figures.push(counted("tally.lost", tally.lost_writes.filter(|n| *n > 0 || run.fallen() == 0)));
        }
        figures.push(self.figure("tally.median", tally.median_us, |us| words::duration(lang, us)));
        figures
    }

    pub(super) fn costs(&self, cost: &Cost) -> [FigureRow; 3] {
        let lang = self.row_context().lang;
        let per_decision = |total: u64| (total + cost.decisions / 2).checked_div(cost.decisions);
        let messages = |key, total: u64| {
            self.figure(key, per_decision(total * 1_000), |mean| words::render::thousandths(lang, (mean + 50) / 100 * 100))
        };
        [
            messages("tally.messages", cost.for_requests),
            messages("tally.all-messages", cost.messages),
            self.figure("tally.decision-time", per_decision(cost.waited_us), |us| words::duration(lang, us)),
        ]
    }

    fn figure(&self, key: &'static str, value: Option<u64>, text: impl Fn(u64) -> String) -> FigureRow {
        FigureRow {
            id: key.trim_start_matches("tally."),
            label: words::word(self.row_context().lang, key).to_owned(),
            value,
            text: value.map_or(DASH.to_owned(), text),
        }
    }
}

impl FigureRow {
    /// Whether this is one of the figures per decision.
    pub fn is_cost(&self) -> bool {
        ["messages", "all-messages", "decision-time"].contains(&self.id)
    }
}
