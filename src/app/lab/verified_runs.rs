//! Verifies a scenario with its twin and its fix, for the command line, the page and the npm package.

use super::file_notices::{ScenarioSource, harmless_rules, without_effect};
use crate::testing::Failure;
use crate::testing::files::{FileRun, check_condition};
use netsplit_contract::pair::systems_of;
use netsplit_contract::run::Run;
use netsplit_contract::validate::OpenError;
use netsplit_scenario::predicate::{AsWritten, parse_for_test, parse_in, with_units};
use netsplit_scenario::schema::{Expect, Scenario};
use netsplit_scenario::{Compiled, Diagnostic, Report, library, verify, verify_fix, verify_twin};
use netsplit_shared_views::notices::NoticeRow;
use netsplit_timeline::Predicate;
use netsplit_toolkit as toolkit;

/// The reports on the runs of one scenario. Their flaws have the lines of the file.
pub struct VerifiedRuns {
    /// The lesson's own run.
    pub own: Report,
    /// The run without the broken rules.
    pub twin: Option<Report>,
    /// The run with the fix.
    pub fix: Option<Report>,
    /// The rules and actions that did nothing, but leave the checks their meaning.
    pub notices: Vec<NoticeRow>,
}

impl VerifiedRuns {
    /// Plays all runs to their ends.
    pub fn of(scenario: &Compiled, origin: &ScenarioSource) -> Result<VerifiedRuns, OpenError> {
        let own = verify(scenario)?;
        let notices = harmless_rules(scenario, &own);
        let mut runs = VerifiedRuns { own, twin: verify_twin(scenario)?, fix: verify_fix(scenario)?, notices };
        for (table, report) in [("twin", &mut runs.twin), ("fix", &mut runs.fix)] {
            for flaw in report.iter_mut().flat_map(|report| &mut report.flaws) {
                flaw.place.path = format!("{table}.{}", flaw.place.path.trim_start_matches("story."));
            }
        }
        let written = match origin {
            ScenarioSource::File { written, .. } => Some(&**written),
            ScenarioSource::BuiltIn | ScenarioSource::Other => library::find(&scenario.lesson.id),
        };
        let claims = written.map(conditions).unwrap_or_default();
        let run = toolkit::open(&scenario.plan)?;
        for (path, text) in &claims {
            runs.use_written(path, text, &*run);
        }
        for row in without_effect(scenario).into_iter().filter(|row| row.is_flaw) {
            runs.own.flaws.push(Diagnostic::at(row.path, row.text, row.hint));
        }
        for row in origin.skipped_with_fix(scenario) {
            // A fix may work by leaving a fault nothing to hit.
            if row.is_flaw && row.path != "fix" && relies_on_its_plan(scenario) {
                runs.own.flaws.push(Diagnostic::at(row.path, row.text, row.hint));
            } else {
                runs.notices.push(row);
            }
        }
        // Any other failure says more, and a recorded run lists all its verdicts.
        if runs.reports().all(|report| report.passed()) && !scenario.is_recorded() {
            runs.hold_to_test_rules(scenario, &claims)?;
        }
        for report in runs.reports() {
            report.flaws = origin.with_lines(std::mem::take(&mut report.flaws));
        }
        Ok(runs)
    }

    fn hold_to_test_rules(&mut self, scenario: &Compiled, claims: &[(String, &str)]) -> Result<(), OpenError> {
        // The explanation's condition guards against whatever a reader does, and so does the goal of a challenge or a search.
        let has_one_run = scenario.lesson.challenge.is_none() && scenario.lesson.search.is_none();
        let mut own = FileRun::of(&self.own)?;
        for (path, text) in claims {
            if path.contains("expect[") || (has_one_run && !path.ends_with("happened_if")) {
                self.add_flaw(path, self.check_as_test(scenario, path, text, &mut own));
            }
        }
        if has_one_run {
            self.add_flaw("plan.mutants", own.check_rules(&self.own));
        }
        Ok(())
    }

    /// Checks that a condition could have failed. The twin and the fix may rule out what happens in the lesson's own run.
    fn check_as_test(&self, scenario: &Compiled, path: &str, text: &str, own: &mut FileRun) -> Result<(), Failure> {
        let other = match path.split_once('.') {
            Some(("twin", _)) => self.twin.as_ref(),
            Some(("fix", _)) => self.fix.as_ref(),
            _ => None,
        };
        let mut plans = vec![self.own.plan.clone()];
        plans.extend(other.map(|report| report.plan.clone()));
        // The goal and the steps also serve the fix and the switches.
        if path == "goal" || path.starts_with("steps") {
            plans.extend(self.fix.as_ref().map(|report| report.plan.clone()));
            for switch in &scenario.lesson.switches {
                plans.extend((0..switch.options.len()).filter_map(|option| switch.switched(option, self.own.plan.clone())));
            }
        }
        // A time in `when` or `until` is no condition.
        let run = toolkit::open(&other.unwrap_or(&self.own).plan);
        let Some(condition) = run.ok().and_then(|run| parse_in(text, &*run).ok()) else { return Ok(()) };
        if let Err(failure) = check_condition(text, &plans[0])
            && plans[1..].iter().all(|plan| check_condition(text, plan).is_err())
        {
            return Err(failure);
        }
        let result = own.check_subjects(&condition);
        match other.filter(|_| result.is_err()).and_then(|report| FileRun::of(report).ok()) {
            Some(mut run) => run.check_subjects(&condition),
            None => result,
        }
    }

    fn add_flaw(&mut self, path: &str, result: Result<(), Failure>) {
        self.own.flaws.extend(result.err().map(|failure| Diagnostic::at(path, failure.message, "")));
    }

    fn reports(&mut self) -> impl Iterator<Item = &mut Report> {
        std::iter::once(&mut self.own).chain(&mut self.twin).chain(&mut self.fix)
    }

    /// Quotes a condition in failures as the file has it, and refuses what a test would, such as a time without a unit.
    fn use_written(&mut self, path: &str, text: &str, run: &dyn Run) {
        let Ok(condition) = parse_in(text, run) else { return };
        if let Err(wrong) = parse_for_test(text, run, &mut AsWritten) {
            let message = format!("This condition does not mean what it says: {}.", wrong.message);
            self.own.flaws.push(Diagnostic::at(path, message, wrong.hint));
        }
        let printed = format!("true: {} (found", with_units(&condition, run.naming(), systems_of(run)));
        let quoted = format!("true: {} (found", Vec::from_iter(text.split_whitespace()).join(" "));
        for report in self.reports() {
            for failure in report.checks.iter_mut().filter_map(|check| check.failure.as_mut()) {
                *failure = failure.replace(&printed, &quoted);
            }
        }
    }
}

/// Whether a scenario claims something about the faults and requests that its author wrote. A played run has those that it got.
fn relies_on_its_plan(scenario: &Compiled) -> bool {
    let lesson = &scenario.lesson;
    let has_goal = lesson.goal != Predicate::Time { at_us: lesson.end_us };
    !scenario.is_recorded() && (has_goal || !lesson.steps.is_empty() || !lesson.expect.is_empty())
}

/// The conditions that a file claims, each with its path.
fn conditions(file: &Scenario) -> Vec<(String, &str)> {
    let mut all = vec![("goal".to_owned(), file.goal.as_str())];
    for (index, step) in file.steps.iter().enumerate() {
        let condition = step.until.split_once(" after ").map_or(step.until.as_str(), |(_, condition)| condition);
        all.push((format!("steps[{index}].until"), condition));
    }
    add_expectations(&mut all, "expect", &file.expect);
    if let Some(twin) = &file.twin {
        add_expectations(&mut all, "twin.expect", &twin.expect);
    }
    if let Some(fix) = &file.fix {
        all.push(("fix.goal".to_owned(), &fix.goal));
        all.push(("fix.happened_if".to_owned(), &fix.happened_if));
        add_expectations(&mut all, "fix.expect", &fix.expect);
    }
    if let Some(story) = &file.story {
        all.push(("story.happened_if".to_owned(), &story.happened_if));
        for (index, claim) in story.claims.iter().enumerate() {
            all.push((format!("story.captions[{index}].claim"), claim));
        }
    }
    all
}

fn add_expectations<'a>(all: &mut Vec<(String, &'a str)>, list: &str, expectations: &'a [Expect]) {
    for (index, expectation) in expectations.iter().enumerate() {
        all.push((format!("{list}[{index}].when"), &expectation.when));
        all.push((format!("{list}[{index}].that"), &expectation.that));
    }
}
