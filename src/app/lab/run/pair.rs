//! Two runs with one cursor: the focus, their names, the words for their events, and their first difference.

use super::OpenRun;
use netsplit_base::{Level, RunSide};
use netsplit_contract::inspect::{OperationView, SettingInfo};
use netsplit_contract::pair::Difference;
use netsplit_contract::run::Run;
use netsplit_shared_views::rows::{EventRow, RowContext, is_action, system_name};
use netsplit_shared_views::sentences;
use netsplit_sim::plan::Action;
use netsplit_sim::trace::Event;
use netsplit_toolkit::no_effect;
use netsplit_toolkit::no_effect::Part;
use netsplit_words as words;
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

impl OpenRun {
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
    pub(crate) fn with_focus<T>(&self, which: RunSide, read: impl FnOnce() -> T) -> T {
        let focus = self.focus();
        self.session.set_focus(which);
        let result = read();
        self.session.set_focus(focus);
        result
    }

    /// The run of the event with this index, if that event is in memory; otherwise the focused run.
    pub fn run_of(&self, n: u64) -> RunSide {
        self.session.event(n).map_or(self.focus(), |event| event.id.which())
    }

    /// Moves the focus to the run of the event just before the cursor.
    pub(crate) fn focus_on_latest(&mut self) {
        self.set_focus(self.run_of(self.session.cursor().position.saturating_sub(1)));
    }

    /// A run's display name: the system's name for it, or its number if there is none or both runs have the same.
    pub fn run_name(&self, which: RunSide) -> String {
        if self.session.systems().differ() {
            return self.own_name(self.session.part(which));
        }
        match self.distinct_name(which) {
            Some(name) => name.to_owned(),
            None => words::format(self.row_context().lang, "pair.run", &[("n", &(which.index() + 1).to_string())]),
        }
    }

    /// The name of a run beside another system: the one that its system gives it, or else the system's.
    pub(crate) fn own_name(&self, run: &dyn Run) -> String {
        match run.label() {
            Some((name, _)) => name.to_owned(),
            None => system_name(self.row_context().lang, run.info().id).to_owned(),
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
            violated: if self.hides_answers() { 0 } else { self.session.part(which).violation_count() },
            tally: if self.hides_answers() { Vec::new() } else { self.with_focus(which, || self.tally()) },
        }
    }

    /// The broken rules of the focused run.
    pub(crate) fn mutants(&self) -> &[String] {
        &self.plans[self.focus().index()].mutants
    }

    /// The system's name for a run, unless the other run of a pair has the same.
    fn distinct_name(&self, which: RunSide) -> Option<&'static str> {
        let (name, _) = self.session.part(which).label()?;
        match self.session.part(which.other()).label() {
            Some((other_name, _)) if self.is_pair() && other_name == name => None,
            _ => Some(name),
        }
    }

    /// A run's description: its effective settings and broken rules that the other run lacks. Uses the system's description instead
    /// if the runs have different names, or if there are no such differences.
    fn run_about(&self, which: RunSide) -> String {
        let run = self.session.part(which);
        let RowContext { lang, names } = self.context_of(which);
        if self.session.systems().differ() && run.label().is_none() {
            return words::text(*lang, &format!("{}.run-about", run.info().id)).unwrap_or_default().to_owned();
        }
        let differences = if self.distinct_name(which).is_some() { Vec::new() } else { self.differences(which) };
        match run.label() {
            Some((_, description)) if differences.is_empty() => words::sentence(*lang, &description, None, names),
            _ => differences.join(", "),
        }
    }

    /// Names the settings and broken rules of a run that the other run lacks, except for those without effect.
    fn differences(&self, which: RunSide) -> Vec<String> {
        let mut texts = Vec::new();
        let Some(ours) = self.plans.get(which.index()) else { return texts };
        let Some(theirs) = self.plans.get(which.other().index()) else { return texts };
        let run = self.session.part(which);
        let info = run.info();
        let has_effect = |part| no_effect::missing_for(part, ours, run).is_none();
        for setting in info.settings {
            let our_value = ours.setting(setting.name).unwrap_or(setting.default);
            let their_value = theirs.setting(setting.name).unwrap_or(setting.default);
            if our_value != their_value && has_effect(Part::Setting(setting.name)) {
                texts.push(self.setting_text(which, setting, our_value));
            }
        }
        for mutant in info.mutants {
            let is_ours = ours.mutants.iter().any(|id| id == mutant.id);
            let is_theirs = theirs.mutants.iter().any(|id| id == mutant.id);
            if is_ours && !is_theirs && has_effect(Part::BrokenRule(mutant.id)) {
                texts.push(words::broken_rule(self.row_context().lang, info.id, mutant.id));
            }
        }
        texts
    }

    pub(crate) fn setting_text(&self, which: RunSide, setting: &SettingInfo, value: i64) -> String {
        let row = self.row_context().setting(self.session.part(which).info(), setting);
        format!("{}: {}", row.label, self.row_context().setting_value(&row, value))
    }

    pub(crate) fn difference_row(&self, difference: &Difference) -> DifferenceRow {
        let text = self.both_results(&difference.operations, [false; 2]);
        DifferenceRow { at_us: difference.at_us, event: difference.position, text }
    }

    /// The newest event from index `from` on that ended a request of the user. In a pair, its text gives both results.
    pub(crate) fn outcome_since(&self, from: u64) -> Option<EventRow> {
        if !self.is_pair() && self.session.run().label().is_none() {
            return None;
        }
        let recent = self.session.recent(Level::Story, OUTCOME_SEARCH_MAX);
        recent.into_iter().rev().take_while(|n| *n >= from).find_map(|n| self.request_result_row(n))
    }

    /// The row of the event with index `n`, marked as a key event for the caption; `None` unless it ended a request of the
    /// user. In a pair, the text gives both runs' results, so the row is also `None` until the request has ended in both.
    fn request_result_row(&self, n: u64) -> Option<EventRow> {
        let event = self.session.event(n)?;
        let latest = self.session.part(event.id.which()).latest_operations(event.node()?);
        let mut ended_now = latest.iter().filter(|operation| operation.returned_us == Some(event.at_us));
        let request = ended_now.find(|operation| self.sent_by_user(operation).is_some())?;
        let row = EventRow { is_major: true, ..self.event(n)? };
        if !self.is_pair() {
            return Some(row);
        }
        let first_run = self.session.part(RunSide::First);
        let second_run = self.session.part(RunSide::Second);
        let first = first_run.counterpart(request)?;
        let second = second_run.counterpart(request)?;
        if first.returned_us.is_none() || second.returned_us.is_none() {
            return None;
        }
        let stale = [first_run.is_stale(&first), second_run.is_stale(&second)];
        Some(EventRow { key: "pair.results", text: self.both_results(&[first, second], stale), ..row })
    }

    /// One sentence with a request's results in the first and the second run. `stale` marks each that is a stale read.
    fn both_results(&self, operations: &[OperationView; 2], stale: [bool; 2]) -> String {
        let RowContext { lang, names } = *self.row_context();
        let [in_first, in_second] = operations;
        let first = self.result_text(RunSide::First, in_first, stale[0]);
        let second = self.result_text(RunSide::Second, in_second, stale[1]);
        let client = self.display_name(in_first.client);
        let request = words::operations::request(lang, names.system, &in_first.request);
        let agree = in_first.outcome == in_second.outcome && in_first.response == in_second.response;
        let key = if agree { "pair.results" } else { "pair.differs" };
        words::format_sentence(lang, key, &[("client", &client), ("request", &request), ("first", &first), ("second", &second)])
    }

    /// The clause that says how one run of a pair responded to a request.
    fn result_text(&self, which: RunSide, operation: &OperationView, is_stale: bool) -> String {
        let lang = self.row_context().lang;
        // Outcomes and responses are the same in all languages.
        let response = operation.response.as_deref().unwrap_or_default();
        let key = match (operation.outcome, response) {
            ("ok", "done") => "pair.acknowledges",
            ("ok", "nothing") => "pair.finds-nothing",
            ("ok", "other type") => "pair.finds-other-type",
            ("ok", _) => "pair.answers",
            ("fail", _) if self.session.part(which).is_unsupported(operation) => "pair.unsupported",
            ("fail", _) => "pair.refuses",
            _ => "pair.unknown",
        };
        let result = words::format(lang, key, &[("run", &self.run_name(which)), ("answer", response)]);
        if is_stale { words::format(lang, "pair.stale", &[("result", &result)]) } else { result }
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
    pub(crate) fn in_words_of(&self, which: RunSide, action: Action) -> (&RowContext, Action) {
        let which = self.owner(&action).unwrap_or(which);
        let is_renumbered = which == RunSide::Second && matches!(action, Action::Channel(_));
        (self.context_of(which), if is_renumbered { self.session.systems().action_in_second(&action) } else { action })
    }

    /// The names to describe an event with, and its action, if it has one, with the numbers that go with them.
    pub(crate) fn wording(&self, event: &Event, action: Option<Action>) -> (&RowContext, Option<Action>) {
        match action {
            Some(action @ (Action::Channel(_) | Action::Choose(_))) => {
                let (context, action) = self.in_words_of(event.id.which(), action);
                (context, Some(action))
            }
            other => (self.context_of(event.id.which()), other),
        }
    }

    /// An action in a few words.
    pub(crate) fn action_title(&self, action: &Action) -> String {
        let (RowContext { lang, names }, action) = self.in_words_of(RunSide::First, action.clone());
        sentences::action_title(*lang, &action, names)
    }

    /// Prefixes an event's text with the name of its run in a pair, unless the event is an action that applied to both runs.
    pub(crate) fn attributed(&self, event: &Event, key: &str, text: String) -> String {
        if let Some(Action::Channel(rule)) = self.action_of(event)
            && let Some(only) = self.session.systems().only_run(&rule)
        {
            return format!("{}: {text}", self.run_name(only));
        }
        if !self.is_pair() || is_about_both_runs(event, key) {
            return text;
        }
        self.with_run_name(event.id.which(), text)
    }
}

/// Whether an event's sentence with this key needs no run's name in a pair: it describes an action itself, not an effect, and
/// that action reached both runs. An action on one message reaches only one.
fn is_about_both_runs(event: &Event, key: &str) -> bool {
    // An action that reaches both runs has its event in the first.
    if event.id.which() != RunSide::First || !is_action(event) {
        return false;
    }
    key == event.class().key && key != "world.message"
}
