//! The explorer on a playback: the `query` for its run, and the search as an `exchange` of bytes.

mod exchange;
mod query;

pub use exchange::{Dispatcher, Runner};
pub use query::ExplorableRow;
pub use query::{Options, STATES_MAX, default_bounds};

use crate::run::OpenRun;
use netsplit_sim::plan::Plan;

impl OpenRun {
    /// Whether a plan differs from this session's only in the user's actions.
    pub fn is_branch(&self, plan: &Plan) -> bool {
        Plan { interventions: plan.interventions.clone(), ..self.session().plan() } == *plan
    }
}
