//! The names and rows of the open run's branches. `divergence` says where two of them part, and `presses` groups their actions.

pub mod divergence;
pub(crate) mod presses;

use crate::run::OpenRun;
use litemap::LiteMap;
use netsplit_sim::plan::{Action, Intervention, Plan};
use netsplit_timeline::{BranchId, BranchName, Session};
use netsplit_words::{self as words, Lang};
use serde::Serialize;
use std::cell::{RefCell, RefMut};

/// Names and lists the branches of an open run.
#[derive(Clone, Copy)]
pub struct BranchList<'a> {
    pub(crate) run: &'a OpenRun,
    pub(crate) worded: &'a RefCell<WordedNames>,
}

/// The names of the first branches in words. Each depends on all earlier ones, and every link and fork needs one.
#[derive(Default)]
pub(crate) struct WordedNames {
    lang: Option<Lang>,
    names: Vec<(BranchName, String)>,
    /// The number of times that each name has been repeated.
    repeats: LiteMap<String, usize>,
}

/// A branch.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Branch"))]
pub struct BranchRow {
    /// Unique within the session; 0 is the original.
    pub id: u32,
    /// The display name.
    pub name: String,
    /// The id of the branch that it forked from.
    pub parent: Option<u32>,
    /// Index of its first own event.
    pub from_event: u64,
    /// The time of the fork, microseconds.
    pub from_us: u64,
    /// Number of events executed on it, the parent's included.
    pub events: u64,
    /// The furthest time played on it.
    pub end_us: u64,
    /// True for the branch with the cursor.
    pub current: bool,
    /// The user's actions on the branch, in order.
    #[cfg_attr(feature = "ts", ts(inline))]
    pub interventions: Vec<InterventionRow>,
}

/// A user action.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct InterventionRow {
    /// Identifies the action on its branch.
    pub n: u32,
    /// Virtual time, microseconds.
    pub at_us: u64,
    /// The action in the form that `act` takes.
    pub action: Action,
    /// The action's display text.
    pub text: String,
    /// True if the action had no effect because its target was missing.
    pub missed: bool,
}

impl<'a> BranchList<'a> {
    pub(crate) fn name(&self, branch: BranchId) -> String {
        self.worded_names().names.get(branch.0 as usize).map(|(_, text)| text.clone()).unwrap_or_default()
    }

    /// Whether a plan differs from the session's only in the user's actions, so that it could be one of the branches.
    pub fn could_include(&self, plan: &Plan) -> bool {
        Plan { interventions: plan.interventions.clone(), ..self.run.session().plan() } == *plan
    }

    /// All branches with their actions, ordered by id.
    pub fn all(&self) -> Vec<BranchRow> {
        self.rows(|_| true)
    }

    /// All branches, ordered by id. Only the chosen ones list their actions.
    pub fn rows(&self, lists_actions: impl Fn(BranchId) -> bool) -> Vec<BranchRow> {
        let session = self.run.session();
        let mut rows = Vec::new();
        for (id, (_, name)) in session.branch_tree().branch_ids().zip(&self.worded_names().names) {
            let branch = session.branch_tree().outline(id);
            let script = if lists_actions(id) { session.branch_tree().script_on(id) } else { &[] };
            rows.push(BranchRow {
                id: id.0,
                name: name.clone(),
                parent: branch.parent.map(|parent| parent.0),
                from_event: branch.from_event,
                from_us: branch.from_us,
                events: branch.events,
                end_us: branch.end_us,
                current: branch.current,
                interventions: script.iter().map(|done| self.action_row(id, done)).collect(),
            });
        }
        rows
    }

    /// For each branch, the first earlier one with the same actions. A fork without an action of its own has those of the branch
    /// that it was made on, which need not be its parent.
    pub fn twins(&self) -> Vec<Option<u32>> {
        let session = self.run.session();
        let mut twins = Vec::new();
        for id in session.branch_tree().branch_ids() {
            let mut earlier = session.branch_tree().branch_ids().take(id.0 as usize);
            let twin = earlier
                .find(|other| have_same_actions(session.branch_tree().script_on(*other), session.branch_tree().script_on(id)));
            twins.push(twin.map(|twin| twin.0));
        }
        twins
    }

    fn action_row(&self, branch: BranchId, done: &Intervention) -> InterventionRow {
        InterventionRow {
            n: done.n,
            at_us: done.at.at_us,
            text: self.run.labels().action_title(&done.action),
            action: done.action.clone(),
            missed: self.run.session().branch_tree().is_missed_on(branch, done.n),
        }
    }

    /// Words the names of new branches, or all of them after a change of a name or of the language.
    fn worded_names(&self) -> RefMut<'a, WordedNames> {
        let session = self.run.session();
        let lang = Some(self.run.lang());
        let mut worded = self.worded.borrow_mut();
        if worded.lang != lang || !worded.are_names_in(session) {
            *worded = WordedNames { lang, ..WordedNames::default() };
        }
        for id in session.branch_tree().branch_ids().skip(worded.names.len()) {
            let name = session.branch_tree().outline(id).name;
            let text = self.text(&name);
            worded.add(name, text);
        }
        worded
    }

    fn text(&self, name: &BranchName) -> String {
        let lang = self.run.lang();
        let title = |action: &Action| self.run.labels().action_title(action);
        let property = |id: &'static str| words::property_name(lang, id).to_owned();
        let (key, action, at_us) = match name {
            BranchName::Custom(name) => return name.clone(),
            BranchName::Found { property: id, at_us } => ("branch.found", property(id), *at_us),
            BranchName::Shortest { property: id, at_us } => ("branch.shortest", property(id), *at_us),
            BranchName::Original => ("branch.original", String::new(), 0),
            BranchName::Acted { action, at_us } => ("branch.acted", title(action), *at_us),
            BranchName::Forked { at_us } => ("branch.forked", String::new(), *at_us),
            BranchName::Undone { action, at_us } => ("branch.undone", title(action), *at_us),
        };
        words::format(lang, key, &[("action", &action), ("at", &words::time(lang, at_us))])
    }
}

impl WordedNames {
    fn are_names_in(&self, session: &Session) -> bool {
        let mut ids = session.branch_tree().branch_ids();
        self.names.iter().all(|(name, _)| ids.next().is_some_and(|id| session.branch_tree().name_on(id) == name))
    }

    /// Sentences identify branches only by name, so one that repeats an earlier name gets a number.
    fn add(&mut self, name: BranchName, text: String) {
        let mut repeats = self.repeats.get(&text).copied().unwrap_or(0);
        let mut numbered = text.clone();
        while self.repeats.contains_key(&numbered) {
            repeats += 1;
            numbered = format!("{text} ({})", repeats + 1);
        }
        self.repeats.insert(text, repeats);
        self.repeats.entry(numbered.clone()).or_insert(0);
        self.names.push((name, numbered));
    }
}

/// Branches share their beginnings, so the comparison starts at the end.
fn have_same_actions(a: &[Intervention], b: &[Intervention]) -> bool {
    a.len() == b.len() && a.iter().zip(b).rev().all(|(a, b)| a.at.at_us == b.at.at_us && a.action == b.action)
}
