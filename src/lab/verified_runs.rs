//! Verifies a scenario with its twin and its fix, for the command line, the page and the npm package.

use super::file_notices::{Origin, harmless_rules};
use netsplit_contract::pair::systems_of;
use netsplit_contract::run::Run;
use netsplit_contract::validate::OpenError;
use netsplit_scenario::predicate::{AsWritten, parse_for_test, parse_in, with_units};
use netsplit_scenario::schema::{Expect, Scenario};
use netsplit_scenario::verify::{VacuityWarnings, verify_twin_with, verify_with};
use netsplit_scenario::{Compiled, Report};
use netsplit_toolkit as systems;
use netsplit_view::notices::NoticeRow;

/// The reports on the runs of one scenario.
pub struct VerifiedRuns {
    /// The lesson's own run.
    pub own: Report,
    /// The run without the broken rules.
    pub twin: Option<Report>,
    /// The run with the fix.
    pub fix: Option<Report>,
    /// The conditions that checked nothing, and the rules and actions that did nothing.
    pub notices: Vec<NoticeRow>,
}

impl VerifiedRuns {
    /// Plays all runs to their ends.
    pub fn of(scenario: &Compiled, origin: &Origin) -> Result<VerifiedRuns, OpenError> {
        let mut warnings = VacuityWarnings::collecting();
        let own = verify_with(scenario, &mut warnings)?;
        let mut runs = VerifiedRuns { notices: harmless_rules(scenario, &own), own, twin: None, fix: None };
        for notice in warnings.notices {
            let path = notice.place.path;
            let table = if scenario.lesson.challenge.is_some() && path.starts_with("steps") { "challenge.solution." } else { "" };
            runs.add_notice(format!("{table}{path}"), notice.message, notice.hint);
        }

        let mut warnings = VacuityWarnings::collecting();
        runs.twin = verify_twin_with(scenario, &mut warnings)?;
        // A twin need not complete the steps.
        for notice in warnings.notices.into_iter().filter(|notice| notice.place.path.starts_with("expect")) {
            runs.add_notice(format!("twin.{}", notice.place.path), notice.message, notice.hint);
        }

        if let Some(fix) = &scenario.lesson.fix {
            let mut warnings = VacuityWarnings::collecting();
            runs.fix = Some(verify_with(&fix.scenario, &mut warnings)?);
            for notice in warnings.notices {
                runs.add_notice(format!("fix.{}", notice.place.path.trim_start_matches("story.")), notice.message, notice.hint);
            }
        }
        if let Origin::File { written, .. } = origin {
            let run = systems::open(&scenario.plan)?;
            for (path, text) in conditions(written) {
                runs.use_written(path, text, &*run);
            }
        }
        runs.notices.extend(origin.skipped_with_fix(scenario));
        Ok(runs)
    }

    fn add_notice(&mut self, path: String, text: String, hint: String) {
        if self.notices.iter().all(|known| known.path != path || known.hint != hint) {
            self.notices.push(NoticeRow::new(path, text, hint));
        }
    }

    /// Quotes a condition in failures as the file has it, and points out what a test would refuse, such as a time without a unit.
    fn use_written(&mut self, path: String, text: &str, run: &dyn Run) {
        let Ok(condition) = parse_in(text, run) else { return };
        if let Err(wrong) = parse_for_test(text, run, &mut AsWritten) {
            self.add_notice(path, format!("This condition may not mean what it says: {}.", wrong.message), wrong.hint);
        }
        let printed = format!("true: {} (found", with_units(&condition, run.naming(), systems_of(run)));
        let quoted = format!("true: {} (found", Vec::from_iter(text.split_whitespace()).join(" "));
        for report in std::iter::once(&mut self.own).chain(&mut self.twin).chain(&mut self.fix) {
            for failure in report.checks.iter_mut().filter_map(|check| check.failure.as_mut()) {
                *failure = failure.replace(&printed, &quoted);
            }
        }
    }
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
