//! The famous failure or shown solution that the run came from.

use super::OpenRun;
use netsplit_scenario::OriginKind;
use netsplit_scenario::famous_failure::PlayedFamousFailure;
use netsplit_share::Origin;

impl OpenRun {
    /// The part of the run's origin that a changed plan keeps.
    pub fn origin(&self) -> Option<Origin> {
        let opened = || Some(Origin { famous_failure: Some(self.opened_famous_failure()?.id().to_owned()), ..Origin::default() });
        self.origin.clone().or_else(opened)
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

/// The origin that a link to the run states, so that its reader need not guess.
pub fn origin_for_link(run: &OpenRun) -> Option<Origin> {
    let inherited = run.origin();
    match &run.origin_kind {
        OriginKind::Fix => Some(Origin { is_fix: true, ..inherited.unwrap_or_default() }),
        OriginKind::FreePlay(free_play) => Some(Origin { free_play: Some(free_play.edition), ..inherited.unwrap_or_default() }),
        OriginKind::FamousFailure(_) | OriginKind::Plain => inherited,
    }
}
