//! Keeps a search within what a property [tolerates](Tolerance). A violation beyond that is not the protocol's fault.

use netsplit_contract::tolerance::{FailureMode, Tolerance};
use netsplit_sim::plan::Plan;
use netsplit_toolkit as toolkit;

/// The greatest drift that the search gives a clock, parts per million.
const DRIFT_PPM_MAX: u64 = 200_000;
/// The number of delays that may add up for one message: those of its link, of reordering, and of several faults.
const DELAYS_MAX: u64 = 6;

/// Whether the system promises a property under the settings, faults and interventions of this plan.
pub(crate) fn is_promised(plan: &Plan, property: &str) -> bool {
    toolkit::open(plan).is_ok_and(|run| covers(&run.tolerance(property), plan))
}

/// Whether all of a plan is within a tolerance.
pub(super) fn covers(tolerance: &Tolerance, plan: &Plan) -> bool {
    bears(tolerance, FailureMode::of_plan(plan, u64::MAX))
}

/// Whether planned failure modes are within a tolerance, even if their delays add up.
pub(super) fn bears<'a>(tolerance: &Tolerance, failure_modes: impl IntoIterator<Item = FailureMode<'a>>) -> bool {
    tolerance.bears(failure_modes.into_iter().map(|failure_mode| match failure_mode {
        FailureMode::Delay(us) => FailureMode::Delay(us.saturating_mul(DELAYS_MAX)),
        other => other,
    }))
}

/// The greatest drift to draw, parts per million.
pub(super) fn drift_ppm_max(tolerance: &Tolerance) -> u64 {
    tolerance.drift_ppm_max.min(DRIFT_PPM_MAX)
}
