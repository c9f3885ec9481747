//! The famous failure or shown solution that the run came from.

use super::OpenRun;
use netsplit_scenario::OriginKind;
use netsplit_scenario::famous_failure::PlayedFamousFailure;
use netsplit_share::Origin;
use netsplit_sim::plan::Plan;

impl OpenRun {
    /// The part of the run's origin that a changed plan keeps.
    pub fn origin(&self) -> Option<Origin> {
        let opened = || Some(Origin { famous_failure: Some(self.opened_famous_failure()?.id().to_owned()), ..Origin::default() });
        self.origin.clone().or_else(opened)
    }

    /// What the run was when it opened.
    pub fn origin_kind(&self) -> &OriginKind {
        &self.origin_kind
    }

    /// Notes the origin that the opened link or plan names.
    pub fn set_origin(&mut self, origin: Option<Origin>) {
        self.origin = origin.and_then(Origin::inherited);
    }

    /// The famous failure with which the run opened. The reader may have left it since.
    pub(crate) fn opened_famous_failure(&self) -> Option<&PlayedFamousFailure> {
        let OriginKind::FamousFailure(famous_failure) = &self.origin_kind else { return None };
        Some(famous_failure)
    }
}

/// The origin that a link or a saved run states, so that its reader need not guess. `plan` is that of one of the run's branches.
pub fn stated_origin(run: &OpenRun, plan: &Plan) -> Origin {
    run.origin().unwrap_or_default().stating(&run.origin_kind, plan)
}
