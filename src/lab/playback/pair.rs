//! Two runs with one cursor: the focus, their names, the words for their events, and their first difference.

use super::Playback;
use crate::base::{Level, Note, RunSide};
use crate::contract::inspect::{OperationView, SettingInfo};
use crate::contract::pair::Difference;
use crate::contract::run::Run;
use crate::sim::plan::Action;
use crate::sim::trace::Event;
use crate::systems::no_effect::{self, Part};
use crate::view::rows::{EventRow, RowContext, is_action, system_name};
use crate::view::sentences;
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
            _ if self.session.systems().differ() => self.own_name(self.session.part(which)),
            Some((name, _)) => name.to_owned(),
            None => words::format(self.row_context().lang, "pair.run", &[("n", &(which.index() + 1).to_string())]),
        }
    }

    /// The name of a run beside another system: the one that its system gives it, or else the system's.
    pub(in crate::lab) fn own_name(&self, run: &dyn Run) -> String {
        run.label().map_or_else(|| system_name(self.row_context().lang, run.info().id), |(name, _)| name).to_owned()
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
        let (run, RowContext { lang, names }) = (self.session.part(which), self.context_of(which));
        if self.session.systems().differ() && run.label().is_none() {
            return words::text(*lang, &format!("{}.run-about", run.info().id)).unwrap_or_default().to_owned();
        }
        let differences = if self.distinct_label(which).is_some() { Vec::new() } else { self.differences(which) };
        match run.label().filter(|_| differences.is_empty()) {
            Some((_, note)) => words::sentence(*lang, &note, None, names),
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
            (value != other).then(|| self.setting_text(which, setting, value))
        });
        let is_own = |id: &&str| ours.mutants.iter().any(|on| on == id) && theirs.mutants.iter().all(|on| on != id);
        let broken = info.mutants.iter().map(|mutant| mutant.id).filter(is_own).filter(|id| has_effect(Part::BrokenRule(id)));
        settings.chain(broken.map(|id| words::broken_rule(self.row_context().lang, info.id, id))).collect()
    }

    pub(super) fn setting_text(&self, which: RunSide, setting: &SettingInfo, value: i64) -> String {
        let row = self.row_context().setting(self.session.part(which).info(), setting);
        format!("{}: {}", row.label, self.row_context().setting_value(&row, value))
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
        let lang = self.row_context().lang;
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
        let client = words::node_name(lang, operation.client, self.row_context().names.nodes);
        let request = words::operations::request(lang, self.row_context().names.system, &operation.request);
        let args = [("client", &*client), ("request", &*request), ("first", &*first), ("second", &*second)];
        words::format_sentence(lang, if same { "pair.results" } else { "pair.differs" }, &args)
    }

    /// The run in whose terms an action is stated, if only one run has its kind of message, its timer or its verb.
    fn owner(&self, action: &Action) -> Option<RunSide> {
        let declares = |which, verb: &str| self.session.part(which).action_verbs().contains(&verb);
        match action {
            Action::Channel(rule) => self.session.systems().only_run(rule),
            Action::Choose(item) => Some(item.which()),
            Action::System { verb, .. } => RunSide::BOTH.into_iter().find(|which| declares(*which, verb)),
            _ => None,
        }
    }

    /// The names to describe an action with, and the action with the numbers that go with them. `which` is the default run.
    fn in_words_of(&self, which: RunSide, action: Action) -> (&RowContext, Action) {
        let which = self.owner(&action).unwrap_or(which);
        let is_renumbered = which == RunSide::Second && matches!(action, Action::Channel(_));
        (self.context_of(which), if is_renumbered { self.session.systems().action_in_second(&action) } else { action })
    }

    /// The names to describe an event with, and its action, if it has one, with the numbers that go with them.
    pub(in crate::lab) fn wording(&self, event: &Event, action: Option<Action>) -> (&RowContext, Option<Action>) {
        match action {
            Some(action @ (Action::Channel(_) | Action::Choose(_))) => {
                let (context, action) = self.in_words_of(event.id.which(), action);
                (context, Some(action))
            }
            other => (self.context_of(event.id.which()), other),
        }
    }

    /// An action in a few words.
    pub(in crate::lab) fn action_title(&self, action: &Action) -> String {
        let (RowContext { lang, names }, action) = self.in_words_of(RunSide::First, action.clone());
        sentences::action_title(*lang, &action, names)
    }

    /// Prefixes an event's text with the name of its run in a pair, unless the event is an action that applied to both runs.
    pub(in crate::lab) fn attributed(&self, event: &Event, key: &str, text: String) -> String {
        if let Some(Action::Channel(rule)) = self.action_of(event)
            && let Some(only) = self.session.systems().only_run(&rule)
        {
            return format!("{}: {text}", self.run_name(only));
        }
        let which = event.id.which();
        let shared = || which == RunSide::First && is_action(event) && key == event.class().key && key != "world.message";
        if !self.is_pair() || shared() { text } else { format!("{}: {text}", self.run_name(which)) }
    }
}
