//! The names of nodes, runs, actions and settings.

use super::OpenRun;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::SettingInfo;
use netsplit_contract::run::Run;
use netsplit_shared_views::rows::{RowContext, is_action, system_name};
use netsplit_shared_views::sentences;
use netsplit_sim::plan::Action;
use netsplit_sim::trace::Event;
use netsplit_toolkit::mode_of;
use netsplit_words as words;

/// Names nodes, runs, actions and settings for the reader. The two runs of a pair may differ in their systems, and so in their words.
#[derive(Clone, Copy)]
pub struct Labels<'a> {
    pub(crate) run: &'a OpenRun,
}

impl<'a> Labels<'a> {
    /// A node's name in the focused run, in the reader's language.
    pub(crate) fn node_name(&self, node: NodeId) -> String {
        words::node_name(self.run.lang(), node, self.run.row_context().names.nodes)
    }

    /// The words of the run's mode or system for a term of the page, such as `clients`; `None` if the page's usual words apply.
    pub fn term(&self, term: &str) -> Option<&'static str> {
        let run = self.run.session().run();
        let prefix = mode_of(run).map_or(run.info().id, |mode| mode.id);
        let lang = self.run.lang();
        words::text(lang, &format!("{prefix}.page.{term}")).or_else(|| words::text(lang, &format!("page.{term}")))
    }

    /// A run's display name: the system's name for it, or its number if there is none or both runs have the same.
    pub fn run_name(&self, which: RunSide) -> String {
        if self.run.session().systems().differ() {
            return self.own_name(self.run.session().part(which));
        }
        match self.distinct_name(which) {
            Some(name) => name.to_owned(),
            None => words::format(self.run.lang(), "pair.run", &[("n", &(which.index() + 1).to_string())]),
        }
    }

    /// The name of a run beside another system: the one that its system gives it, or else the system's.
    pub(crate) fn own_name(&self, run: &dyn Run) -> String {
        match run.label() {
            Some((name, _)) => name.to_owned(),
            None => system_name(self.run.lang(), run.info().id).to_owned(),
        }
    }

    /// The system's name for a run, unless the other run of a pair has the same.
    pub(crate) fn distinct_name(&self, which: RunSide) -> Option<&'static str> {
        let (name, _) = self.run.session().part(which).label()?;
        match self.run.session().part(which.other()).label() {
            Some((other_name, _)) if self.run.is_pair() && other_name == name => None,
            _ => Some(name),
        }
    }

    pub(crate) fn setting_text(&self, which: RunSide, setting: &SettingInfo, value: i64) -> String {
        let row = self.run.row_context().setting(self.run.session().part(which).info(), setting);
        format!("{}: {}", row.label, self.run.row_context().setting_value(&row, value))
    }

    /// The run in whose terms an action is stated, if only one run has its kind of message, its timer or its verb.
    fn owner(&self, action: &Action) -> Option<RunSide> {
        let declares = |which, verb: &str| self.run.session().part(which).action_verbs().contains(&verb);
        match action {
            Action::Channel(rule) => self.run.session().systems().only_run(rule),
            Action::Choose(item) => Some(item.which()),
            Action::System { verb, .. } => RunSide::BOTH.into_iter().find(|which| declares(*which, verb)),
            _ => None,
        }
    }

    /// The names to describe an action with, and the action with the numbers that go with them. `which` is the default run.
    pub(crate) fn in_words_of(&self, which: RunSide, action: Action) -> (&'a RowContext, Action) {
        let which = self.owner(&action).unwrap_or(which);
        let is_renumbered = which == RunSide::Second && matches!(action, Action::Channel(_));
        (self.run.context_of(which), if is_renumbered { self.run.session().systems().action_in_second(&action) } else { action })
    }

    /// The names to describe an event with, and its action, if it has one, with the numbers that go with them.
    pub(crate) fn wording(&self, event: &Event, action: Option<Action>) -> (&'a RowContext, Option<Action>) {
        match action {
            Some(action @ (Action::Channel(_) | Action::Choose(_))) => {
                let (context, action) = self.in_words_of(event.id.which(), action);
                (context, Some(action))
            }
            other => (self.run.context_of(event.id.which()), other),
        }
    }

    /// An action in a few words.
    pub(crate) fn action_title(&self, action: &Action) -> String {
        let (RowContext { lang, names }, action) = self.in_words_of(RunSide::First, action.clone());
        sentences::action_title(*lang, &action, names)
    }

    /// Prefixes an event's text with the name of its run in a pair, unless the event is an action that applied to both runs.
    pub(crate) fn attributed(&self, event: &Event, key: &str, text: String) -> String {
        if let Some(Action::Channel(rule)) = self.run.event_log().action_of(event)
            && let Some(only) = self.run.session().systems().only_run(&rule)
        {
            return format!("{}: {text}", self.run_name(only));
        }
        if !self.run.is_pair() || is_about_both_runs(event, key) {
            return text;
        }
        self.with_run_name(event.id.which(), text)
    }

    pub(crate) fn with_run_name(&self, which: RunSide, text: String) -> String {
        if self.run.is_pair() { format!("{}: {text}", self.run_name(which)) } else { text }
    }

    /// A run's name, in the system's template `SYSTEM.run-title` if the system gave the name.
    pub(crate) fn title_of(&self, run: &dyn Run, name: String) -> String {
        let lang = self.run.lang();
        let key = format!("{}.run-title", run.info().id);
        let is_titled = run.label().is_some_and(|(own, _)| own == name) && words::text(lang, &key).is_some();
        if is_titled { words::format(lang, &key, &[("run", &name)]) } else { name }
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
