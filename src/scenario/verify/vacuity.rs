//! Collects a notice for each accepted condition that has checked nothing, and for a limit at which a node has stopped.

use super::Reader;
use crate::Diagnostic;
use crate::measure::Reading;
use crate::predicate::vacuous::{self, Situation};
use netsplit_base::Note;
use netsplit_contract::inspect::NodeStatus;
use netsplit_contract::pair::part;
use netsplit_contract::run::Run;
use netsplit_sim::trace::Event;
use netsplit_timeline::Watch;
use netsplit_toolkit as systems;
use netsplit_words::{self as words, Lang, Names};

/// The default collects nothing.
#[derive(Default)]
#[doc(hidden)]
pub struct VacuityWarnings {
    /// A pointer, so that the page's small modules leave the function out.
    find: Option<fn(&Watch, Situation<'_>) -> Vec<Diagnostic>>,
    client_roles: Vec<&'static str>,
    /// The number of steps that have been examined.
    steps_done: usize,
    is_goal_done: bool,
    pub notices: Vec<Diagnostic>,
}

impl VacuityWarnings {
    /// A collector for one run.
    pub fn collecting() -> VacuityWarnings {
        VacuityWarnings { find: Some(vacuous::reasons), ..VacuityWarnings::default() }
    }

    pub(super) fn hear(&mut self, event: &Event, notes: &[Note], whole: &dyn Run) {
        if self.find.is_none() {
            return;
        }
        let run = part(whole, event.id.which());
        // A node that ends its process with a refusal has reached a limit of the lab.
        let has_stopped = event.node().is_some_and(|node| run.status(node) != Some(NodeStatus::Running));
        if has_stopped && let Some(note) = notes.iter().find(|note| systems::is_refusal(note.kind.key)) {
            self.notices.push(Diagnostic::at("plan", words::sentence(Lang::En, note, event.node(), &Names::of(run)), ""));
        }
        let client = event.node().filter(|node| run.cluster().is_client(*node));
        if let Some(client) = client.and_then(|client| run.node(client))
            && !self.client_roles.contains(&client.role.name())
        {
            self.client_roles.push(client.role.name());
        }
    }

    /// Examines the condition at this path of the file, if it is true now.
    pub(super) fn examine(&mut self, path: &str, watch: &Watch, run: &dyn Run, now_us: u64) {
        let Some(find) = self.find else { return };
        if watch.clone().holds(run, now_us) {
            for reason in find(watch, Situation { run, now_us, client_roles: &self.client_roles }) {
                self.notices.push(Diagnostic::at(path, reason.message, reason.hint));
            }
        }
    }

    pub(super) fn examine_text(&mut self, path: &str, condition: &str, reading: &Reading<'_>) {
        if let Some(watch) = reading.watch(condition) {
            self.examine(path, &watch, reading.run(), reading.now_us());
        }
    }
}

impl Reader<'_> {
    pub(super) fn read_with(&mut self, warnings: &mut VacuityWarnings) {
        self.warnings = std::mem::take(warnings);
        self.read();
        *warnings = std::mem::take(&mut self.warnings);
    }

    /// Examines the steps and the goal whose conditions have just been met.
    pub(super) fn examine_steps(&mut self) {
        if self.warnings.find.is_none() {
            return;
        }
        let goal = self.steps.list.len();
        let now_us = self.run.now_us();
        let met = match self.findings.open(&self.steps) {
            Some(open) => open + usize::from(self.findings.wait_ends_us(&self.steps).is_some()),
            None => goal,
        };
        for step in self.warnings.steps_done..met {
            self.warnings.examine(&format!("steps[{step}].until"), &self.judge.watches[step], &*self.run, now_us);
        }
        self.warnings.steps_done = met;
        if !self.warnings.is_goal_done && self.reached_us(goal).is_some() {
            self.warnings.is_goal_done = true;
            self.warnings.examine("goal", &self.judge.watches[goal], &*self.run, now_us);
        }
    }
}
