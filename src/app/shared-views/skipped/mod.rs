//! Notices about the actions and requests of a plan that do nothing in its run. Only playing the plan shows them, unlike the
//! [`notices`](super::notices) about its settings.

mod channels;
mod dry_run;
mod node_faults;

use super::notices::NoticeRow;
use super::sentences::action_title;
use netsplit_scenario::Compiled;
use netsplit_scenario::verify::skipped_steps;
use netsplit_sim::plan::{Action, Plan};
use netsplit_toolkit as toolkit;
use netsplit_words::{self as words, Lang, Names};

/// How far a plan is played.
#[derive(Clone, Copy, Debug)]
pub struct Extent {
    /// The last time that is played, microseconds.
    pub until_us: u64,
    /// Whether the run ends there, so that whatever has not happened never will.
    pub is_end: bool,
    /// The greatest number of events to play.
    pub events: u64,
}

/// A fault, a request or a recorded action of a plan.
struct Item {
    /// The key of its list in a scenario file.
    list: &'static str,
    index: usize,
    at_us: u64,
    action: Action,
}

impl Item {
    /// The faults, then the requests, then the recorded actions.
    fn all(plan: &Plan) -> Vec<Item> {
        let mut items = Vec::new();
        for (index, fault) in plan.faults.iter().enumerate() {
            items.push(Item { list: "faults", index, at_us: fault.at_us, action: fault.action.clone() });
        }
        for (index, planned) in plan.workload.operations.iter().enumerate() {
            let action = Action::Request { client: planned.client, operation: planned.operation.clone() };
            items.push(Item { list: "operations", index, at_us: planned.at_us, action });
        }
        for (index, done) in plan.interventions.iter().enumerate() {
            items.push(Item { list: "actions", index, at_us: done.at.at_us, action: done.action.clone() });
        }
        items
    }

    /// Fills a template with the item's `action`, its time `at`, and one more argument.
    fn notice(&self, key: &str, more: (&str, &str), hint: &str, lang: Lang, names: &Names) -> NoticeRow {
        let at = if self.at_us == 0 { "0 s".to_owned() } else { words::exact_time(lang, self.at_us) };
        let title = action_title(lang, &self.action, names);
        let text = words::format(lang, key, &[("action", &title), ("at", &at), more]);
        NoticeRow::new(format!("plan.{}[{}]", self.list, self.index), text, hint.to_owned())
    }
}

/// The parts that do nothing in any run of the plan. The user's code is not played.
pub fn in_plan(plan: &Plan, extent: Extent, lang: Lang) -> Vec<NoticeRow> {
    if has_code(plan) {
        return Vec::new();
    }
    dry_run::notices(plan, extent, lang)
}

/// Like [`in_plan`], for a reader who performs a lesson's steps or a challenge's solution.
pub fn in_lesson(scenario: &Compiled, extent: Extent, lang: Lang) -> Vec<NoticeRow> {
    if has_code(&scenario.plan) {
        return Vec::new();
    }
    let solution = scenario.solution();
    let list = if solution.is_some() { "challenge.solution.steps" } else { "steps" };
    let Some((plan, steps)) = skipped_steps(solution.as_ref().unwrap_or(scenario), extent.events, lang) else {
        return Vec::new();
    };
    let mut rows = dry_run::notices(&plan, extent, lang);
    if scenario.plan.interventions.is_empty() {
        for row in rows.iter_mut().filter(|row| row.path.starts_with("plan.actions")) {
            row.path = list.to_owned();
        }
    }
    for step in steps {
        let text = words::format(lang, "skipped.step", &[("n", &(step.index + 1).to_string()), ("reason", &step.reason)]);
        rows.push(as_flaw(NoticeRow::new(format!("{list}[{}].do", step.index), text, String::new())));
    }
    rows
}

fn as_flaw(row: NoticeRow) -> NoticeRow {
    NoticeRow { is_flaw: true, ..row }
}

fn has_code(plan: &Plan) -> bool {
    toolkit::runs_programs(&plan.system) || plan.other_system().is_some_and(toolkit::runs_programs)
}
