//! Two runs with one cursor: the focus, their names, their tallies and their first difference.

use super::Playback;
use crate::base::{Level, Note, RunSide};
use crate::contract::inspect::{OperationView, SettingInfo};
use crate::contract::pair::Difference;
use crate::sim::trace::Event;
use crate::systems::no_effect::{self, Part};
use crate::view::rows::{EventRow, is_action};
use crate::words;
use serde::Serialize;

/// The maximum number of story events per tick that are searched for the end of a request.
const OUTCOME_SEARCH_MAX: usize = 32;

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
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RunRow {
    /// Such as `CP` or `Run 1`.
    pub name: String,
    /// One line that sets it apart from the other run.
    pub about: String,
    /// The number of violated properties.
    pub violated: u32,
    /// The results of its requests.
    #[cfg_attr(test, ts(inline))]
    pub tally: Vec<FigureRow>,
}

/// One figure of a [`Tally`](crate::contract::tally::Tally).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct FigureRow {
    /// `served`, `refused`, `unknown`, `stale-reads`, `conflicts`, `lost` or `median`.
    pub id: &'static str,
    /// The heading of its column.
    pub label: String,
    /// A count, or microseconds. `None` if it is not known, such as the median without a served request.
    pub value: Option<u64>,
    /// The value with its unit, or a dash.
    pub text: String,
}

/// The first request with different results in the two runs.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Difference"))]
pub struct DifferenceRow {
    /// The time of the later of the two results, microseconds.
    pub at_us: u64,
    /// Index of that event.
    pub event: u64,
    /// One sentence with both results.
    pub text: String,
}

impl Playback {
    /// Whether the plan has a second run.
    pub fn is_pair(&self) -> bool {
        self.session.pair().is_some()
    }

    /// The focused run. Queries, pictures, and actions on single messages and timers refer to it.
    pub fn focus(&self) -> RunSide {
        self.session.focus()
    }

    /// Moves the focus; false if there is no such run.
    pub fn set_focus(&mut self, which: RunSide) -> bool {
        self.session.set_focus(which)
    }

    /// Calls `read` with the focus on one run, then restores the focus.
    pub fn with_focus<T>(&self, which: RunSide, read: impl FnOnce(&Playback) -> T) -> T {
        let focus = self.focus();
        self.session.set_focus(which);
        let result = read(self);
        self.session.set_focus(focus);
        result
    }

    /// The run of the event with this index, if that event is in memory; otherwise the focused run.
    pub fn run_of(&self, n: u64) -> RunSide {
        self.session.event(n).map_or(self.focus(), |event| event.id.which())
    }

    /// Moves the focus to the run of the event just before the cursor.
    pub(super) fn focus_on_latest(&mut self) {
        self.set_focus(self.run_of(self.session.cursor().position.saturating_sub(1)));
    }

    /// A run's display name: the system's name for it, or its number if there is none or both runs have the same.
    pub fn run_name(&self, which: RunSide) -> String {
        match self.distinct_label(which) {
            Some((name, _)) => name.to_owned(),
            None => words::format(self.row_context.lang, "pair.run", &[("n", &(which.index() + 1).to_string())]),
        }
    }

    /// Both runs at the cursor; `None` if there is only one.
    pub fn pair(&self) -> Option<PairRow> {
        let difference = self.session.pair()?.difference().map(|difference| self.difference_row(difference));
        Some(PairRow { focus: self.focus(), runs: RunSide::BOTH.map(|which| self.run_row(which)), difference })
    }

    /// The row for one run of a pair, or for the only run.
    pub(crate) fn run_row(&self, which: RunSide) -> RunRow {
        RunRow {
            name: self.run_name(which),
            about: self.run_about(which),
            violated: self.session.part(which).fallen(),
            tally: self.with_focus(which, Playback::tally),
        }
    }

    /// The results of the focused run's requests.
    pub fn tally(&self) -> Vec<FigureRow> {
        let (lang, tally) = (self.row_context.lang, self.session.run().tally());
        let row = |key: &'static str, value, text| FigureRow {
            id: key.trim_start_matches("tally."),
            label: words::word(lang, key).to_owned(),
            value,
            text,
        };
        let mut counts = vec![("tally.served", tally.served), ("tally.refused", tally.refused), ("tally.unknown", tally.unknown)];
        if let Some(anomalies) = tally.anomalies {
            counts.extend([("tally.stale-reads", anomalies.stale_reads), ("tally.conflicts", anomalies.conflicts)]);
        }
        let median = row("tally.median", tally.median_us, tally.median_us.map_or("–".to_owned(), |us| words::duration(lang, us)));
        let counted = |key, count: Option<u64>| row(key, count, count.map_or("–".to_owned(), |n| words::render::count(lang, n)));
        // Only merges are counted. A run that violates a property can lose writes in other ways, so it claims no zero.
        let lost = tally.lost_writes.map(|n| counted("tally.lost", (n > 0 || self.session.run().fallen() == 0).then_some(n)));
        counts.into_iter().map(|(key, count)| counted(key, Some(count))).chain(lost).chain([median]).collect()
    }

    /// The broken rules of the focused run.
    pub(super) fn mutants(&self) -> &[String] {
        &self.plans[self.focus().index()].mutants
    }

    fn distinct_label(&self, which: RunSide) -> Option<(&'static str, Note)> {
        let other = self.session.part(which.other()).label().filter(|_| self.is_pair());
        self.session.part(which).label().filter(|(name, _)| other.is_none_or(|(other, _)| other != *name))
    }

    /// A run's description: its effective settings and broken rules that the other run lacks. Uses the system's description instead
    /// if the runs have different names, or if there are no such differences.
    fn run_about(&self, which: RunSide) -> String {
        let differences = if self.distinct_label(which).is_some() { Vec::new() } else { self.differences(which) };
        match self.session.part(which).label().filter(|_| differences.is_empty()) {
            Some((_, note)) => words::sentence(self.row_context.lang, &note, None, &self.row_context.names),
            None => differences.join(", "),
        }
    }

    fn differences(&self, which: RunSide) -> Vec<String> {
        let run = self.session.part(which);
        let info = run.info();
        let [Some(ours), Some(theirs)] = [which, which.other()].map(|run| self.plans.get(run.index())) else {
            return Vec::new();
        };
        let has_effect = |part| no_effect::missing_for(part, ours, run).is_none();
        let settings = info.settings.iter().filter(|setting| has_effect(Part::Setting(setting.name))).filter_map(|setting| {
            let [value, other] = [ours, theirs].map(|plan| plan.setting(setting.name).unwrap_or(setting.default));
            (value != other).then(|| self.setting_text(setting, value))
        });
        let is_own = |id: &&str| ours.mutants.iter().any(|on| on == id) && theirs.mutants.iter().all(|on| on != id);
        let broken = info.mutants.iter().map(|mutant| mutant.id).filter(is_own).filter(|id| has_effect(Part::BrokenRule(id)));
        settings.chain(broken.map(|id| words::broken_rule(self.row_context.lang, info.id, id))).collect()
    }

    pub(super) fn setting_text(&self, setting: &SettingInfo, value: i64) -> String {
        let row = self.row_context.setting(self.session.run().info(), setting);
        format!("{}: {}", row.label, self.row_context.setting_value(&row, value))
    }

    pub(super) fn difference_row(&self, difference: &Difference) -> DifferenceRow {
        let text = self.both_results(&difference.operations, [false; 2]);
        DifferenceRow { at_us: difference.at_us, event: difference.position, text }
    }

    /// The newest event from index `from` on that ended a request of the user. In a pair, its text gives both results.
    pub(super) fn outcome_since(&self, from: u64) -> Option<EventRow> {
        if !self.is_pair() && self.session.run().label().is_none() {
            return None;
        }
        let recent = self.session.recent(Level::Story, OUTCOME_SEARCH_MAX);
        recent.into_iter().rev().take_while(|n| *n >= from).find_map(|n| self.outcome(n))
    }

    fn outcome(&self, n: u64) -> Option<EventRow> {
        let event = self.session.event(n)?;
        let latest = self.session.part(event.id.which()).latest_operations(event.node()?);
        let ended = latest
            .iter()
            .find(|operation| operation.returned_us == Some(event.at_us) && self.sent_by_user(operation).is_some())?;
        let row = EventRow { weighty: true, ..self.event(n)? };
        if !self.is_pair() {
            return Some(row);
        }
        let runs = RunSide::BOTH.map(|which| self.session.part(which));
        let [first, second] = runs.map(|run| run.counterpart(ended).filter(|operation| operation.returned_us.is_some()));
        let operations = [first?, second?];
        let stale = [0, 1].map(|at| runs[at].is_stale(&operations[at]));
        Some(EventRow { key: "pair.results", text: self.both_results(&operations, stale), ..row })
    }

    fn both_results(&self, operations: &[OperationView; 2], stale: [bool; 2]) -> String {
        let lang = self.row_context.lang;
        let [first, second] = RunSide::BOTH.map(|which| {
            let operation = &operations[which.index()];
            let key = match operation.outcome {
                "ok" if operation.response.as_deref() == Some("done") => "pair.acknowledges",
                "ok" if operation.response.as_deref() == Some("nothing") => "pair.finds-nothing",
                "ok" if operation.response.as_deref() == Some("other type") => "pair.finds-other-type",
                "ok" => "pair.answers",
                "fail" if self.session.part(which).is_unsupported(operation) => "pair.unsupported",
                "fail" => "pair.refuses",
                _ => "pair.unknown",
            };
            let result = words::format(
                lang,
                key,
                &[("run", &self.run_name(which)), ("answer", operation.response.as_deref().unwrap_or_default())],
            );
            if stale[which.index()] { words::format(lang, "pair.stale", &[("result", &result)]) } else { result }
        });
        let [operation, other] = operations;
        let same = (operation.outcome, &operation.response) == (other.outcome, &other.response);
        let client = words::node_name(lang, operation.client, self.row_context.names.nodes);
        let args = [("client", &*client), ("request", &*operation.request), ("first", &*first), ("second", &*second)];
        words::format_sentence(lang, if same { "pair.results" } else { "pair.differs" }, &args)
    }

    /// Prefixes an event's text with the name of its run in a pair, unless the event is an action that applied to both runs.
    pub(in crate::lab) fn attributed(&self, event: &Event, key: &str, text: String) -> String {
        let which = event.id.which();
        let shared = || which == RunSide::First && is_action(event) && key == event.class().key && key != "world.message";
        if !self.is_pair() || shared() { text } else { format!("{}: {text}", self.run_name(which)) }
    }
}
