//! The explorer on a playback: the `query` for its run, the search as an `exchange` of bytes, and the branch of a finding.

mod exchange;
mod query;

pub use exchange::{Dispatcher, Runner};
pub use query::ExplorableRow;
pub use query::{Options, STATES_MAX, default_bounds};

use crate::playback::Playback;
use crate::run::OpenRun;
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_timeline::{BranchName, Error, Graft};
use netsplit_words as words;

impl Playback {
    /// Starts a branch with the actions of a finding at `at_us`; `None` if the current branch already leads to it.
    pub fn graft_finding(
        &mut self,
        actions: &[Intervention],
        at_us: u64,
        violated: Option<&str>,
    ) -> Result<Option<Graft>, Error> {
        let lang = self.run.row_context().lang;
        let mut properties = self.run.session().run().info().properties.iter();
        let name = match properties.find(|id| violated == Some(**id)) {
            Some(property) => BranchName::Found { property, at_us },
            None => BranchName::Custom(words::format(lang, "branch.reached", &[("at", &words::time(lang, at_us))])),
        };
        self.graft_unless_current(actions, at_us, name)
    }
}

impl OpenRun {
    /// Whether a plan differs from this session's only in the user's actions.
    pub fn is_branch(&self, plan: &Plan) -> bool {
        Plan { interventions: plan.interventions.clone(), ..self.session().plan() } == *plan
    }
}
