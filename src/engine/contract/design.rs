//! The limits of a plan's design. Its content is the business of the system.

use super::inspect::SystemInfo;
use super::pair::part;
use super::program::is_recording;
use super::run::Run;
use super::validate::OpenError;
use netsplit_base::RunSide;
use netsplit_json::Value;
use netsplit_json::too_deep;
use netsplit_sim::plan::Plan;

/// The maximum length of a design, bytes.
const LENGTH_MAX: usize = 64 * 1024;
/// The maximum length of a design with a recording, bytes.
const RECORDING_LENGTH_MAX: usize = 128 << 20;
/// The maximum nesting depth of a design.
const DEPTH_MAX: usize = 32;
/// The code of the error for a design that no system of the plan reads.
pub const NO_DESIGN: &str = "no-design";

/// Checks that the plan's design, if it has one, is a JSON object within the limits.
pub fn check(plan: &Plan, info: &SystemInfo) -> Result<(), OpenError> {
    let Some(design) = &plan.design else { return Ok(()) };
    let error = |message: String, hint: String| Err(OpenError::new("design", "bad-design", message, hint));
    let length_max = if is_recording(plan, info) { RECORDING_LENGTH_MAX } else { LENGTH_MAX };
    if design.len() > length_max {
        return error(format!("the design has {} bytes as JSON", design.len()), format!("at most {length_max}"));
    }
    if too_deep(design, DEPTH_MAX).is_some() {
        return error("the design is nested too deeply".into(), format!("at most {DEPTH_MAX} levels"));
    }
    let hint = "write the JSON text of an object";
    match netsplit_json::parse(design) {
        Ok(Value::Object(_)) => Ok(()),
        Ok(_) => error("the design is not an object".into(), hint.into()),
        Err(why) => error(format!("the design is not JSON: {why}"), hint.into()),
    }
}

/// Checks that a system of the run has read the plan's design, if it has one.
pub fn check_read(plan: &Plan, run: &dyn Run) -> Result<(), OpenError> {
    if plan.design.is_none() || RunSide::BOTH.into_iter().any(|which| part(run, which).has_design()) {
        return Ok(());
    }
    if plan.design.as_deref().is_some_and(|design| design.starts_with(r#"{"logs":"#)) {
        return Err(OpenError::new(
            "design",
            NO_DESIGN,
            format!("{} cannot start from given logs", plan.system),
            "remove the logs",
        ));
    }
    Err(OpenError::new("design", NO_DESIGN, format!("{} takes no design", plan.system), "remove the design"))
}

impl OpenError {
    /// Whether the design or a part of it is at fault.
    pub fn is_in_design(&self) -> bool {
        self.place.split(['.', '[']).next() == Some("design")
    }
}
