//! The notices about the parts of a scenario that do nothing, each at its line in the file.

use netsplit_base::sorted;
use netsplit_contract::consistency;
use netsplit_contract::inspect::Status;
use netsplit_scenario::schema::{EACH_CLIENT, Scenario};
use netsplit_scenario::{self as scenario, Compiled, Diagnostic, Report};
use netsplit_shared_views::notices::{NoticeRow, notices};
use netsplit_shared_views::skipped::{self, Extent};
use netsplit_sim::plan::{Plan, PlannedAction};
use netsplit_toolkit as toolkit;
use netsplit_toolkit::given::Question;
use netsplit_words::Lang;
use std::collections::BTreeSet;

/// Where a scenario is written.
pub enum ScenarioSource {
    /// An unchanged built-in scenario, which may show on purpose that a fault does nothing.
    BuiltIn,
    /// A changed built-in scenario, a link or a saved run.
    Other,
    File {
        name: String,
        text: String,
        written: Box<Scenario>,
    },
}

impl ScenarioSource {
    /// The notices of [`without_effect`], and one for each setting that a file has in both `settings` and `choices`.
    pub fn without_effect(&self, scenario: &Compiled) -> Vec<NoticeRow> {
        let mut rows = without_effect(scenario);
        let ScenarioSource::File { text, .. } = self else { return rows };
        for path in scenario::toml::set_twice(text) {
            let name = path.rsplit('.').next().unwrap_or_default();
            let text = format!("`{name}` in `choices` has no effect: its value in `settings` replaces it.");
            rows.push(NoticeRow::new(path, text, "keep one".to_owned()));
        }
        rows
    }

    /// The actions and requests that a plan skips.
    pub fn skipped_in_plan(&self, plan: &Plan, end_us: u64) -> Vec<NoticeRow> {
        if matches!(self, ScenarioSource::BuiltIn) { Vec::new() } else { skipped::in_plan(plan, whole(end_us), Lang::En) }
    }

    /// The same for a reader who performs the lesson's steps.
    pub fn skipped_in_lesson(&self, scenario: &Compiled, end_us: u64) -> Vec<NoticeRow> {
        if matches!(self, ScenarioSource::BuiltIn) { Vec::new() } else { skipped::in_lesson(scenario, whole(end_us), Lang::En) }
    }

    /// The actions and requests that a lesson skips, and the further parts that do nothing in its fix.
    pub fn skipped_with_fix(&self, scenario: &Compiled) -> Vec<NoticeRow> {
        let mut rows = self.skipped_in_lesson(scenario, scenario.lesson.end_us);
        if let Some(fix) = scenario.lesson.fix.as_ref().filter(|_| !matches!(self, ScenarioSource::BuiltIn)) {
            let known = without_effect(scenario);
            let mut own = without_effect(&fix.scenario);
            own.extend(self.skipped_in_lesson(&fix.scenario, fix.scenario.lesson.end_us));
            own.retain(|row| rows.iter().chain(&known).all(|other| other.text != row.text));
            rows.extend(at_fix(own));
        }
        rows
    }

    /// The notices with their lines, in the order of the file.
    pub fn located(&self, rows: Vec<NoticeRow>) -> Vec<Diagnostic> {
        let diagnostic = |row: NoticeRow| Diagnostic::at(row.path, format!("notice: {}", row.text), row.hint);
        self.with_lines(rows.into_iter().map(diagnostic).collect())
    }

    /// The diagnostics with their lines, in the order of the file.
    pub fn with_lines(&self, mut all: Vec<Diagnostic>) -> Vec<Diagnostic> {
        if let ScenarioSource::File { name, text, written } = self
            && !all.is_empty()
        {
            for diagnostic in &mut all {
                if let Some(path) = written_operation(&diagnostic.place.path, written) {
                    diagnostic.place.path = path;
                }
            }
            scenario::toml::locate(name, text, &mut all);
            sorted::sort_by_key(&mut all, |diagnostic| (diagnostic.place.line, diagnostic.place.column));
        }
        all
    }

    /// The reason why the form would refuse the text of a scenario's starting point, with its line.
    pub fn unclear_question(&self, Compiled { plan, .. }: &Compiled) -> Vec<Diagnostic> {
        let doubts = if Question::of(plan).is_some() { toolkit::design_notices(plan, Lang::En) } else { Vec::new() };
        self.with_lines(doubts.into_iter().map(|(path, text)| Diagnostic::at(path, text, "")).collect())
    }
}

/// The notices of a lesson's fix, whose plan joins two tables of the file.
pub fn at_fix(mut rows: Vec<NoticeRow>) -> Vec<NoticeRow> {
    for row in &mut rows {
        row.path = "fix".to_owned();
    }
    rows
}

/// A notice for each broken rule whose property passes. A consistency model may always pass.
pub fn harmless_rules(scenario: &Compiled, report: &Report) -> Vec<NoticeRow> {
    let mut rows = Vec::new();
    let Some(info) = toolkit::info(&scenario.plan.system).filter(|_| scenario.lesson.challenge.is_none()) else { return rows };
    for (i, rule) in scenario.plan.mutants.iter().enumerate() {
        for property in info.falls_with(std::slice::from_ref(rule)) {
            let verdict = report.verdicts.iter().find(|verdict| verdict.property == property);
            if consistency::model(property).is_none() && verdict.is_some_and(|verdict| verdict.status == Status::Holds) {
                let text = format!("The broken rule `{rule}` does not violate {property} in this run.");
                let hint = if report.passed() {
                    String::new()
                } else {
                    format!("if that is intended, expect `verdict {property} = holds`")
                };
                rows.push(NoticeRow::new(format!("plan.mutants[{i}]"), text, hint));
            }
        }
    }
    rows
}

fn whole(end_us: u64) -> Extent {
    Extent { until_us: end_us, is_end: true, events: u64::MAX }
}

/// The path of a compiled operation in the file, where one entry may stand for each client.
fn written_operation(path: &str, written: &Scenario) -> Option<String> {
    let n: usize = path.strip_prefix("plan.operations[")?.strip_suffix(']')?.parse().ok()?;
    let mut compiled = 0;
    for (i, operation) in written.plan.operations.iter().enumerate() {
        let is_for_each = operation.client.eq_ignore_ascii_case(EACH_CLIENT);
        compiled += if is_for_each { usize::from(written.plan.cluster.clients) } else { 1 };
        if compiled > n {
            return Some(format!("plan.operations[{i}]"));
        }
    }
    None
}

/// A notice for each setting, broken rule and fault that has no effect; for equal ones, only the first.
pub fn without_effect(scenario: &Compiled) -> Vec<NoticeRow> {
    let plan = &scenario.plan;
    let (names, info) = (toolkit::naming(plan).0, toolkit::info(&plan.system));
    // A step's action is looked at as if it were the plan's only fault. One that names a role is left out.
    let of_steps = scenario.lesson.steps.iter().enumerate().filter_map(|(i, step)| {
        let action = scenario::compile::action(step.action.as_ref()?, names, info?, &[]).ok()?;
        let alone = Plan { faults: vec![PlannedAction { at_us: 0, action }], ..plan.clone() };
        let mut row = notices(&alone, Lang::En).into_iter().find(|row| row.path == "plan.faults[0]")?;
        row.path = format!("steps[{i}].do");
        Some(row)
    });
    let mut seen = BTreeSet::new();
    notices(plan, Lang::En).into_iter().chain(of_steps).filter(|row| seen.insert(row.text.clone())).collect()
}
