//! Two runs with one cursor: what sets them apart, and their first difference. `tally` has their figures.

pub mod partners;
pub mod tally;

use crate::run::OpenRun;
use netsplit_base::RunSide;
use netsplit_contract::inspect::OperationView;
use netsplit_contract::pair::Difference;
use netsplit_shared_views::rows::RowContext;
use netsplit_toolkit::no_effect;
use netsplit_toolkit::no_effect::Part;
use netsplit_words as words;
use serde::Serialize;
use tally::{FigureRow, Tallies};

/// Compares the two runs of a pair, and finds the systems that could join a single run.
#[derive(Clone, Copy)]
pub struct RunPair<'a> {
    run: &'a OpenRun,
}

/// Both runs at the cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PairRow {
    /// The focused run, which queries and pictures refer to.
    pub focus: RunSide,
    /// The first run and the second.
    pub runs: [RunRow; 2],
    /// The first difference; `None` until a client has seen one.
    pub difference: Option<DifferenceRow>,
}

/// One run of a pair.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct RunRow {
    /// Such as `CP` or `Run 1`.
    pub name: String,
    /// One line that sets it apart from the other run.
    pub about: String,
    /// The number of violated properties.
    pub violated: u32,
    /// The results of its requests.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub tally: Vec<FigureRow>,
}

/// The first request with different results in the two runs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Difference"))]
pub struct DifferenceRow {
    /// The time of the later of the two results, microseconds.
    pub at_us: u64,
    /// Index of that event.
    pub event: u64,
    /// One sentence with both results.
    pub text: String,
}

impl<'a> RunPair<'a> {
    pub fn of(run: &'a OpenRun) -> RunPair<'a> {
        RunPair { run }
    }

    /// Both runs at the cursor; `None` if there is only one.
    pub fn row(&self) -> Option<PairRow> {
        let difference = self.run.session().pair()?.difference().map(|difference| self.difference_row(difference));
        Some(PairRow { focus: self.run.focus(), runs: RunSide::BOTH.map(|which| self.run_row(which)), difference })
    }

    /// The row for one run of a pair, or for the only run.
    pub(crate) fn run_row(&self, which: RunSide) -> RunRow {
        RunRow {
            name: self.run.labels().run_name(which),
            about: self.run_about(which),
            violated: if self.run.hides_answers() { 0 } else { self.run.session().part(which).violation_count() },
            tally: if self.run.hides_answers() {
                Vec::new()
            } else {
                self.run.with_focus(which, || Tallies::of(self.run).figures())
            },
        }
    }

    /// A run's description: its effective settings and broken rules that the other run lacks. Uses the system's description instead
    /// if the runs have different names, or if there are no such differences.
    fn run_about(&self, which: RunSide) -> String {
        let run = self.run.session().part(which);
        let RowContext { lang, names } = self.run.context_of(which);
        if self.run.session().systems().differ() && run.label().is_none() {
            return words::text(*lang, &format!("{}.run-about", run.info().id)).unwrap_or_default().to_owned();
        }
        let differences = if self.run.labels().distinct_name(which).is_some() { Vec::new() } else { self.differences(which) };
        match run.label() {
            Some((_, description)) if differences.is_empty() => words::sentence(*lang, &description, None, names),
            _ => differences.join(", "),
        }
    }

    /// Names the settings and broken rules of a run that the other run lacks, except for those without effect.
    fn differences(&self, which: RunSide) -> Vec<String> {
        let mut texts = Vec::new();
        let Some(ours) = self.run.plans().get(which.index()) else { return texts };
        let Some(theirs) = self.run.plans().get(which.other().index()) else { return texts };
        let run = self.run.session().part(which);
        let info = run.info();
        let has_effect = |part| no_effect::missing_for(part, ours, run).is_none();
        for setting in info.settings {
            let our_value = ours.setting(setting.name).unwrap_or(setting.default);
            let their_value = theirs.setting(setting.name).unwrap_or(setting.default);
            if our_value != their_value && has_effect(Part::Setting(setting.name)) {
                texts.push(self.run.labels().setting_text(which, setting, our_value));
            }
        }
        for mutant in info.mutants {
            let is_ours = ours.mutants.iter().any(|id| id == mutant.id);
            let is_theirs = theirs.mutants.iter().any(|id| id == mutant.id);
            if is_ours && !is_theirs && has_effect(Part::BrokenRule(mutant.id)) {
                texts.push(words::broken_rule(self.run.lang(), info.id, mutant.id));
            }
        }
        texts
    }

    pub(crate) fn difference_row(&self, difference: &Difference) -> DifferenceRow {
        let text = self.both_results(&difference.operations, [false; 2]);
        DifferenceRow { at_us: difference.at_us, event: difference.position, text }
    }

    /// One sentence with a request's results in the first and the second run. `stale` marks each that is a stale read.
    pub(crate) fn both_results(&self, operations: &[OperationView; 2], stale: [bool; 2]) -> String {
        let RowContext { lang, names } = *self.run.row_context();
        let [in_first, in_second] = operations;
        let first = self.result_text(RunSide::First, in_first, stale[0]);
        let second = self.result_text(RunSide::Second, in_second, stale[1]);
        let client = self.run.labels().node_name(in_first.client);
        let request = words::operations::request(lang, names.system, &in_first.request);
        let agree = in_first.outcome == in_second.outcome && in_first.response == in_second.response;
        let key = if agree { "pair.results" } else { "pair.differs" };
        words::format_sentence(lang, key, &[("client", &client), ("request", &request), ("first", &first), ("second", &second)])
    }

    /// The clause that says how one run of a pair responded to a request.
    fn result_text(&self, which: RunSide, operation: &OperationView, is_stale: bool) -> String {
        let lang = self.run.lang();
        // Outcomes and responses are the same in all languages.
        let response = operation.response.as_deref().unwrap_or_default();
        let key = match (operation.outcome, response) {
            ("ok", "done") => "pair.acknowledges",
            ("ok", "nothing") => "pair.finds-nothing",
            ("ok", "other type") => "pair.finds-other-type",
            ("ok", _) => "pair.answers",
            ("fail", _) if self.run.session().part(which).is_unsupported(operation) => "pair.unsupported",
            ("fail", _) => "pair.refuses",
            _ => "pair.unknown",
        };
        let result = words::format(lang, key, &[("run", &self.run.labels().run_name(which)), ("answer", response)]);
        if is_stale { words::format(lang, "pair.stale", &[("result", &result)]) } else { result }
    }
}
