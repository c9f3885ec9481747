//! The command line has no JavaScript engine, so it skips or refuses runs whose servers run the user's code.

use super::warn;
use netsplit::contract::program::is_recording;
use netsplit::scenario::Diagnostic;
use netsplit::sim::plan::Plan;
use netsplit::systems::runs_programs;

const REASON: &str = "the command line cannot run JavaScript";
const HINT: &str = "use the page, or the npm package `netsplit`, which also grades solutions (docs/systems/own.md)";

/// Whether a run of the plan has servers that run the user's code.
pub(super) fn needs_engine(plan: &Plan) -> bool {
    (runs_programs(&plan.system) && !is_recording(plan)) || plan.other_system().is_some_and(runs_programs)
}

/// Fails if the plan needs an engine.
pub(super) fn refuse(plan: &Plan) -> Result<(), Diagnostic> {
    if needs_engine(plan) { Err(refusal()) } else { Ok(()) }
}

pub(super) fn refusal() -> Diagnostic {
    Diagnostic::at("", format!("these servers run your own code, and {REASON}"), HINT)
}

/// Prints one notice for all these scenarios, if there are any. `outcome` says what the command did with them.
pub(super) fn notice(outcome: &str, ids: &[String]) {
    if !ids.is_empty() {
        warn(Diagnostic::at("", format!("notice: {outcome} {}: {REASON}", ids.join(", ")), HINT));
    }
}
