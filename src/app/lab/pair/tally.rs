//! The figures below a run's stage: the results of its requests and, beside another system, their cost.

use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_contract::cost::Cost;
use netsplit_contract::run::Run;
use netsplit_words::{self as words, Lang, render};
use serde::Serialize;

/// The text of a figure that is not known.
const DASH: &str = "–";

/// Counts the results of a run's requests and, beside another system, the cost of its decisions.
#[derive(Clone, Copy)]
pub struct Tallies<'a> {
    run: &'a OpenRun,
}

/// One figure of a [`Tally`](netsplit_contract::tally::Tally).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FigureRow {
    /// `served`, `refused`, `unknown`, `stale-reads`, `conflicts`, `lost` or `median`; beside another system also `messages`, `all-messages`
    /// and `decision-time`.
    pub id: &'static str,
    /// The heading of its column.
    pub label: String,
    /// A count, microseconds, or thousandths of a message. `None` if it is not known, such as the median without a served request.
    pub value: Option<u64>,
    /// The value with its unit, or a dash.
    pub text: String,
}

impl<'a> Tallies<'a> {
    pub fn of(run: &'a OpenRun) -> Tallies<'a> {
        Tallies { run }
    }

    /// The figures on the focused run's requests and, beside another system, on its cost per decision. Two systems then list
    /// the same kinds of figures, so that they can be compared.
    pub fn figures(&self) -> Vec<FigureRow> {
        let run = self.run.session().run();
        let Some(cost) = self.cost_of(self.run.focus()) else { return self.results(run, None) };
        let mut figures = self.results(run, Some(self.run.other_run()));
        figures.push(self.messages_per_decision("tally.messages", cost.for_requests, cost));
        figures.push(self.messages_per_decision("tally.all-messages", cost.messages, cost));
        figures.push(self.decision_time(cost));
        figures
    }

    /// The cost of a run's decisions, which is only measured beside another system.
    pub(crate) fn cost_of(&self, which: RunSide) -> Option<&'a Cost> {
        self.run.session().pair()?.cost(which)
    }

    /// The figures on the results of a run's requests. One that only the system of `other` counts is a dash.
    fn results(&self, run: &dyn Run, other: Option<&dyn Run>) -> Vec<FigureRow> {
        let ours = run.tally();
        let theirs = other.map_or(ours, Run::tally);
        let mut figures = vec![
            self.figure("tally.served", Some(ours.served), render::count),
            self.figure("tally.refused", Some(ours.refused), render::count),
            self.figure("tally.unknown", Some(ours.unknown), render::count),
        ];
        if ours.anomalies.is_some() || theirs.anomalies.is_some() {
            let stale_reads = ours.anomalies.map(|anomalies| anomalies.stale_reads);
            let conflicts = ours.anomalies.map(|anomalies| anomalies.conflicts);
            figures.push(self.figure("tally.stale-reads", stale_reads, render::count));
            figures.push(self.figure("tally.conflicts", conflicts, render::count));
        }
        if ours.lost_writes.is_some() || theirs.lost_writes.is_some() {
            // Only merges are counted. A run that violates a property can lose writes in other ways, so it claims no zero.
            let is_uncertain = ours.lost_writes == Some(0) && run.violation_count() > 0;
            let lost_writes = if is_uncertain { None } else { ours.lost_writes };
            figures.push(self.figure("tally.lost", lost_writes, render::count));
        }
        figures.push(self.figure("tally.median", ours.median_us, words::duration));
        figures
    }

    /// The figure for a total of messages divided by the run's decisions. Its value is in thousandths.
    pub(crate) fn messages_per_decision(&self, key: &'static str, messages: u64, cost: &Cost) -> FigureRow {
        self.figure(key, per_decision(messages * 1_000, cost), to_one_decimal)
    }

    /// The figure for the mean time that a decision took.
    pub(crate) fn decision_time(&self, cost: &Cost) -> FigureRow {
        self.figure("tally.decision-time", per_decision(cost.waited_us, cost), words::duration)
    }

    /// The figure whose label has this key. An unknown value shows as a dash.
    fn figure(&self, key: &'static str, value: Option<u64>, format: fn(Lang, u64) -> String) -> FigureRow {
        let lang = self.run.lang();
        let text = match value {
            Some(value) => format(lang, value),
            None => DASH.to_owned(),
        };
        FigureRow { id: key.trim_start_matches("tally."), label: words::word(lang, key).to_owned(), value, text }
    }
}

impl FigureRow {
    /// Whether this is one of the figures per decision.
    pub fn is_cost(&self) -> bool {
        ["messages", "all-messages", "decision-time"].contains(&self.id)
    }
}

/// A total divided by the number of decisions, and rounded; `None` before the first decision.
fn per_decision(total: u64, cost: &Cost) -> Option<u64> {
    (total + cost.decisions / 2).checked_div(cost.decisions)
}

/// Writes a number of thousandths, rounded to tenths.
fn to_one_decimal(lang: Lang, thousandths: u64) -> String {
    render::thousandths(lang, (thousandths + 50) / 100 * 100)
}
