//! The exit status of `netsplit run`, which fails for a violation that the scenario does not expect.

use crate::{Done, Failure, warn};
use netsplit_base::RunSide;
use netsplit_contract::run::Run;
use netsplit_scenario::Diagnostic;
use netsplit_scenario::verify::Expected;
use netsplit_sim::plan::Plan;

/// An unexpected violation.
pub(crate) struct Surprise {
    property: &'static str,
    which: RunSide,
    seed: u64,
}

impl Surprise {
    /// The first one in these runs of a plan.
    pub(crate) fn find(expected: &Expected, whole: &dyn Run, plan: &Plan, sides: &[RunSide]) -> Option<Surprise> {
        for &which in sides {
            if let Some(property) = expected.surprise(whole, plan, which) {
                return Some(Surprise { property, which, seed: plan.seed });
            }
        }
        None
    }
}

pub(super) fn status(surprise: Option<Surprise>) -> Done {
    let Some(Surprise { property, which, seed }) = surprise else { return Ok(()) };
    let run = if which == RunSide::Second { "second " } else { "" };
    let message = format!("`{property}` is violated in the {run}run with seed {seed}, and nothing expects that");
    let hint = format!("a scenario file expects it with [[expect]] and that = \"{run}verdict {property} = violated\"");
    warn(Diagnostic::at("", message, hint));
    Err(Failure::Failed)
}
