//! The names and rows of the open run's branches.

use super::OpenRun;
use super::rows::{BranchRow, InterventionRow};
use litemap::LiteMap;
use netsplit_sim::plan::{Action, Intervention};
use netsplit_timeline::{BranchId, BranchName, Session};
use netsplit_words::{self as words, Lang};
use std::cell::RefMut;

/// The branches of an open run.
pub struct BranchList<'a> {
    run: &'a OpenRun,
}

/// The names of the first branches in words. Each depends on all earlier ones, and every link and fork needs one.
#[derive(Default)]
pub(super) struct WordedNames {
    lang: Option<Lang>,
    names: Vec<(BranchName, String)>,
    /// The number of times that each name has been repeated.
    repeats: LiteMap<String, usize>,
}

impl<'a> BranchList<'a> {
    pub fn of(run: &'a OpenRun) -> BranchList<'a> {
        BranchList { run }
    }

    pub(super) fn name(&self, branch: BranchId) -> String {
        self.worded_names().names.get(branch.0 as usize).map(|(_, text)| text.clone()).unwrap_or_default()
    }

    /// All branches, ordered by id. Only the chosen ones list their actions.
    pub fn rows(&self, lists_actions: impl Fn(BranchId) -> bool) -> Vec<BranchRow> {
        let session = self.run.session();
        let mut rows = Vec::new();
        for (id, (_, name)) in session.branch_ids().zip(&self.worded_names().names) {
            let branch = session.outline(id);
            let script = if lists_actions(id) { session.script_on(id) } else { &[] };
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
        for id in session.branch_ids() {
            let mut earlier = session.branch_ids().take(id.0 as usize);
            let twin = earlier.find(|other| have_same_actions(session.script_on(*other), session.script_on(id)));
            twins.push(twin.map(|twin| twin.0));
        }
        twins
    }

    fn action_row(&self, branch: BranchId, done: &Intervention) -> InterventionRow {
        InterventionRow {
            n: done.n,
            at_us: done.at.at_us,
            text: self.run.action_title(&done.action),
            action: done.action.clone(),
            missed: self.run.session().is_missed_on(branch, done.n),
        }
    }

    /// Words the names of new branches, or all of them after a change of a name or of the language.
    fn worded_names(&self) -> RefMut<'a, WordedNames> {
        let session = self.run.session();
        let lang = Some(self.run.lang());
        let mut worded = self.run.branch_names.borrow_mut();
        if worded.lang != lang || !worded.are_names_in(session) {
            *worded = WordedNames { lang, ..WordedNames::default() };
        }
        for id in session.branch_ids().skip(worded.names.len()) {
            let name = session.outline(id).name;
            let text = self.text(&name);
            worded.add(name, text);
        }
        worded
    }

    fn text(&self, name: &BranchName) -> String {
        let lang = self.run.lang();
        let title = |action: &Action| self.run.action_title(action);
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
        let mut ids = session.branch_ids();
        self.names.iter().all(|(name, _)| ids.next().is_some_and(|id| session.name_on(id) == name))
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
