//! Reads a saved run: a plan as JSON, from the page, from `lab.plan()` or from someone's editor.

use super::programs;
use netsplit_base::time::SECOND;
use netsplit_scenario::{Diagnostic, write};
use netsplit_share::SavedRun;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::is_recording;

/// A saved run has no end, so it is played this long after its last action, fault or written request.
const AFTERMATH_US: u64 = 10 * SECOND;

/// Whether a text is meant as JSON. No TOML file begins with a brace.
pub(super) fn is_json(text: &str) -> bool {
    text.trim_start().starts_with('{')
}

/// A valid plan. Each error names the file, and the key or the line.
pub(super) fn plan(name: &str, text: &str) -> Result<Plan, Diagnostic> {
    let json = netsplit_json::parse(text).map_err(|error| error_in(name, "", format!("this is not JSON: {error}"), ""))?;
    let plan = SavedRun::from_value(&json).and_then(SavedRun::today).map_err(|error| {
        error_in(name, error.place.trim_start_matches('.'), error.why, "a saved run has the keys that `lab.plan()` returns")
    })?;
    netsplit_toolkit::open(&plan).map_err(|error| error_in(name, &error.place, error.message, &error.hint))?;
    Ok(plan)
}

/// The text of the scenario file that replays a saved run.
pub(super) fn scenario_text(name: &str, text: &str) -> Result<String, Diagnostic> {
    let plan = plan(name, text)?;
    if is_recording(&plan) {
        return Err(error_in(name, "", "a recording cannot be read from a pipe".to_owned(), "name its file"));
    }
    programs::refuse(&plan)?;
    let hides_answers = netsplit_json::parse(text).is_ok_and(|json| json["hide_answers"] == true);
    write::question(&plan, None, last_us(&plan).saturating_add(AFTERMATH_US), hides_answers)
}

fn last_us(plan: &Plan) -> u64 {
    let actions = plan.interventions.iter().map(|action| action.at.at_us);
    let faults = plan.faults.iter().map(|fault| fault.at_us);
    let requests = plan.workload.operations.iter().map(|request| request.at_us);
    actions.chain(faults).chain(requests).max().unwrap_or(0)
}

fn error_in(name: &str, key: &str, message: String, hint: &str) -> Diagnostic {
    let place = if key.is_empty() { name.to_owned() } else { format!("{name}: {key}") };
    Diagnostic::at(place, message, hint)
}
