//! `netsplit verify`: checks that scenarios behave as expected.

use super::notices::print_notices;
use super::output::counted;
use super::{Done, Failure, json_line, load_changed, programs};
use netsplit_lab::verified_runs::VerifiedRuns;
use netsplit_scenario::exercise::early_ends;
use netsplit_scenario::{Check, Compiled, Diagnostic, Report, library};
use serde::Serialize;
use std::io::{self, Write};
use std::path::PathBuf;

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// Built-in scenarios, TOML files, or - for standard input (default: all built-in scenarios)
    scenarios: Vec<PathBuf>,
    /// Verify only scenarios with a broken rule: its property must be violated, and all checks must pass once the rule is fixed
    #[arg(long)]
    mutants: bool,
    /// Print one JSON object per line
    #[arg(long)]
    json: bool,
}

/// How one run went.
#[derive(Serialize)]
struct Row<'a> {
    scenario: &'a str,
    twin: bool,
    fix: bool,
    passed: bool,
    checks: usize,
    failures: Vec<String>,
    events: u64,
    end_us: u64,
    fingerprint: String,
}

pub(super) fn run(arguments: &Arguments, out: &mut impl Write) -> Done {
    let mut names = arguments.scenarios.clone();
    if names.is_empty() {
        names = library::all().iter().map(|scenario| PathBuf::from(&scenario.id)).collect();
    }
    let (mut passed, mut skipped) = (true, Vec::new());
    let mut is_undecided = false;
    let mut has_selected = false;
    for name in names {
        let (scenario, origin) = load_changed(&name, |_| ())?;
        if arguments.mutants && scenario.plan.all_mutants().is_empty() {
            continue;
        }
        has_selected = true;
        if programs::needs_engine(&scenario.plan) {
            let errors = early_ends(&scenario);
            if !errors.is_empty() {
                return Err(Failure::Unusable(errors));
            }
            // The form is all that an exercise has to verify.
            if scenario.lesson.exercise.is_none() && !arguments.scenarios.is_empty() {
                is_undecided = true;
                tell_undecided(&scenario.lesson.id, arguments, out)?;
            }
            skipped.push(scenario.lesson.id);
            continue;
        }
        let id = scenario.lesson.id.as_str();
        let VerifiedRuns { own, twin, fix, notices } = VerifiedRuns::of(&scenario, &origin)?;
        passed &= tell(&scenario, id, false, &own, arguments, out)?;
        if let Some(twin) = twin {
            passed &= tell(&scenario, id, true, &twin, arguments, out)?;
        }
        if let (Some(fix), Some(report)) = (&scenario.lesson.fix, fix) {
            passed &= tell(&fix.scenario, id, false, &report, arguments, out)?;
        }
        out.flush()?;
        print_notices(&origin, notices);
    }
    if !has_selected {
        return Err(Diagnostic::at("--mutants", "none of these scenarios has a broken rule", "leave the option out").into());
    }
    programs::notice("checked the form and skipped the runs of", &skipped);
    match (passed, is_undecided) {
        (false, _) => Err(Failure::Failed),
        (true, true) => Err(Failure::Undecided),
        (true, false) => Ok(()),
    }
}

fn tell_undecided(id: &str, arguments: &Arguments, out: &mut impl Write) -> io::Result<()> {
    if arguments.json {
        return json_line(out, "verification", &netsplit_json::json!({ "scenario": id, "passed": false, "skipped": "code" }));
    }
    writeln!(out, "Undecided: {id} runs your code, so verify it with `netsplit-page verify`")
}

fn tell(
    scenario: &Compiled,
    id: &str,
    twin: bool,
    report: &Report,
    arguments: &Arguments,
    out: &mut impl Write,
) -> io::Result<bool> {
    let mut failures: Vec<String> = report.checks.iter().filter_map(Check::sentence).collect();
    failures.extend(report.flaws.iter().map(ToString::to_string));
    let row = Row {
        scenario: id,
        twin,
        fix: scenario.lesson.is_fix,
        passed: report.passed(),
        checks: report.checks.len(),
        failures,
        events: report.events,
        end_us: report.end_us,
        fingerprint: report.fingerprint.to_string(),
    };
    if arguments.json {
        json_line(out, "verification", &row)?;
        return Ok(row.passed);
    }
    let state = if row.passed { "ok    " } else { "FAILED" };
    let without = scenario.lesson.twin.as_ref().filter(|_| twin).map(|twin| match twin.without.as_slice() {
        [] => " with another design".to_owned(),
        rules => format!(" without {}", rules.join(", ")),
    });
    let without = without.or_else(|| row.fix.then(|| " with its fix".to_owned()));
    let both = if scenario.plan.second.is_some() { " in two runs" } else { "" };
    writeln!(
        out,
        "{state} {id}{}: {}, {}{both}",
        without.unwrap_or_default(),
        counted(row.checks, "check"),
        counted(row.events, "event")
    )?;
    for failure in &row.failures {
        writeln!(out, "       {}", failure.replace('\n', "\n       "))?;
    }
    Ok(row.passed)
}
