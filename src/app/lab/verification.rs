//! Verifies a scenario file as `netsplit verify` does, and finds the line of each failure.

use super::file_notices::ScenarioSource;
use super::verified_runs::VerifiedRuns;
use netsplit_contract::validate::OpenError;
use netsplit_scenario::exercise::early_ends;
use netsplit_scenario::{Compiled, Diagnostic, Expectation, Report, file, toml, verify};
use netsplit_sim::plan::Plan;
use netsplit_toolkit::{is_recording, runs_programs};
use serde::{Deserialize, Serialize};

/// What a verification may do.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct VerifyOptions {
    /// Whether code in the file runs, which needs an engine.
    pub run_code: bool,
    /// The greatest number of events in the file's runs. With a limit, no search runs either.
    pub max_events: Option<u64>,
}

/// The result of verifying a scenario file.
#[derive(Clone, Debug, Default, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Verification {
    /// True if the file has no errors and no failures.
    pub passed: bool,
    /// The number of checks, with those of a twin and a fix.
    pub checks: usize,
    /// Why only the form was checked: `code` for an exercise or code that may not run, `length` beyond `max_events`.
    #[cfg_attr(feature = "ts", ts(type = "'code' | 'length' | null"))]
    pub skipped: Option<&'static str>,
    /// The errors that keep the file from being played.
    pub errors: Vec<Diagnostic>,
    /// The checks that failed, and the parts of the file that make a pass meaningless.
    pub failures: Vec<Diagnostic>,
    /// The parts of the file that have no effect.
    pub notices: Vec<Diagnostic>,
}

/// Whether a run of the plan has servers that run the user's code.
pub fn needs_engine(plan: &Plan) -> bool {
    (runs_programs(&plan.system) && !is_recording(plan)) || plan.other_system().is_some_and(runs_programs)
}

/// Reads and verifies a file.
pub fn verify_file(name: &str, text: &str, options: VerifyOptions) -> Result<Verification, OpenError> {
    let (written, scenario) = match file::read(name, text) {
        Ok(read) => read,
        Err(errors) => return Ok(Verification { errors, ..Verification::default() }),
    };
    let origin = ScenarioSource::File { name: name.to_owned(), text: text.to_owned(), written: Box::new(written) };
    let mut notices = origin.without_effect(&scenario);
    let mut result = Verification::default();
    let mut flaws = Vec::new();
    if needs_engine(&scenario.plan) && (!options.run_code || scenario.lesson.exercise.is_some()) {
        result.skipped = Some("code");
        result.failures = early_ends(&scenario);
    } else if options.max_events.is_some_and(|events| !is_short(&scenario, events)) {
        result.skipped = Some("length");
    } else {
        let runs = VerifiedRuns::of(&scenario, &origin)?;
        result.add_runs(&scenario, &runs);
        notices.retain(|row| !row.is_flaw);
        notices.extend(runs.notices);
        flaws.extend([Some(runs.own), runs.twin, runs.fix].into_iter().flatten().flat_map(|report| report.flaws));
    }
    toml::locate(name, text, &mut result.failures);
    result.failures.extend(flaws);
    result.notices = origin.located(notices);
    result.passed = result.failures.is_empty();
    Ok(result)
}

/// Whether a scenario and its fix each need at most this many events. A story's results take a run for each position of the switches.
fn is_short(scenario: &Compiled, mut events: u64) -> bool {
    let lesson = &scenario.lesson;
    if lesson.search.is_some() || lesson.fix.as_ref().is_some_and(|fix| !is_short(&fix.scenario, events)) {
        return false;
    }
    if !lesson.story.written.results.is_empty() {
        for switch in &lesson.switches {
            events /= switch.options.len().max(1) as u64;
        }
    }
    verify::ends_within(scenario.solution().as_ref().unwrap_or(scenario), events)
}

impl Verification {
    fn add_runs(&mut self, scenario: &Compiled, runs: &VerifiedRuns) {
        self.add(&runs.own, "", paths(scenario, &scenario.lesson.expect));
        if let (Some(twin), Some(report)) = (&scenario.lesson.twin, &runs.twin) {
            self.add(report, "twin", paths(scenario, &twin.expect));
        }
        if let (Some(fix), Some(report)) = (&scenario.lesson.fix, &runs.fix) {
            self.add(report, "fix", paths(&fix.scenario, &fix.scenario.lesson.expect));
        }
    }

    /// Adds the checks of the run that a table describes. The lesson's own run has no table.
    fn add(&mut self, report: &Report, table: &str, mut paths: Vec<(String, String)>) {
        self.checks += report.checks.len();
        for check in &report.checks {
            // Two steps may have the same text, so each path is used once.
            let path = match paths.iter().position(|(what, _)| *what == check.what) {
                Some(index) => paths.remove(index).1,
                None => general_path(&check.what).to_owned(),
            };
            let Some(sentence) = check.sentence() else { continue };
            self.failures.push(match table {
                "" => Diagnostic::at(path, sentence, ""),
                _ => Diagnostic::at(format!("{table}.{path}"), format!("in the {table}: {sentence}"), ""),
            });
        }
    }
}

/// The name of the check of each step and expectation, with its path in the file.
fn paths(scenario: &Compiled, expect: &[Expectation]) -> Vec<(String, String)> {
    let solution = scenario.solution();
    let list = if solution.is_some() { "challenge.solution.steps" } else { "steps" };
    let mut paths = Vec::new();
    for (index, step) in solution.as_ref().unwrap_or(scenario).lesson.steps.iter().enumerate() {
        paths.push((format!("step: {}", step.text), format!("{list}[{index}].until")));
    }
    for (index, expectation) in expect.iter().enumerate() {
        paths.push((expectation.why.clone(), format!("expect[{index}].that")));
    }
    paths
}

/// The part of the file that any other check is about, by the beginning of its name.
fn general_path(what: &str) -> &'static str {
    const PATHS: [(&str, &str); 9] = [
        ("goal", "goal"),
        ("the explanation", "story.happened_if"),
        ("the result", "story.results"),
        ("a move", "story.what_if"),
        ("the claim", "story.captions"),
        ("the search", "search"),
        ("doing nothing", "challenge"),
        ("the solution", "challenge.solution"),
        ("the goal's parts", "challenge.parts"),
    ];
    PATHS.iter().find(|(start, _)| what.starts_with(start)).map_or("plan.mutants", |(_, path)| *path)
}
