//! The famous failure or shown solution that the run came from, and the runs that a famous failure and *Start over* open.

use super::OpenRun;
use crate::playground::OpenPlayground;
use netsplit_json::to_json;
use netsplit_scenario::famous_failure::{FamousFailureRun, PlayedFamousFailure, famous_failures, run_famous_failure};
use netsplit_scenario::{OriginKind, free_play, library};
use netsplit_share::{Origin, SavedRun};
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Plan;
use serde::Serialize;

/// Where the cursor is in the famous failure with which a run opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum FamousFailurePhase {
    Playing,
    /// At or after its last frame. Only then is its result true of the run.
    Ended,
}

impl FamousFailurePhase {
    /// `None` without a famous failure, and if the current branch has left it before its last frame.
    pub fn of(run: &OpenRun) -> Option<FamousFailurePhase> {
        let famous_failure = run.opened_famous_failure()?;
        let later = run.interventions().strip_prefix(&famous_failure.actions[..])?;
        if later.first().is_some_and(|done| done.at.at_us < famous_failure.end_us) {
            return None;
        }
        Some(if run.session().cursor().moment.at_us < famous_failure.end_us {
            FamousFailurePhase::Playing
        } else {
            FamousFailurePhase::Ended
        })
    }
}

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

    /// The playground's plan without the reader's actions, and without a famous failure's settings and broken rules.
    pub fn own_plan(&self) -> Option<Plan> {
        let present = OpenPlayground::of(self).plan()?;
        let Some(Origin { famous_failure: Some(_), before, .. }) = self.origin() else { return Some(present) };
        let stored = before.and_then(|json| read_plan(&json));
        stored.or_else(|| Some(free_play::playground(&present.system)?.plan))
    }

    /// The run of one of the playground's famous failures, and the origin with which to open it.
    pub fn run_famous_failure(&self, id: &str, with_remedy: bool) -> Result<(FamousFailureRun, Origin), Problem> {
        let lang = self.lang();
        let no_playground = || Problem::new(lang, "no-playground", "", &[]);
        let own = self.own_plan().ok_or_else(no_playground)?;
        let file = library::find(&free_play::playground_id(&own.system)).ok_or_else(no_playground)?;
        let Some(famous_failure) = famous_failures(file).iter().find(|famous_failure| famous_failure.id == id) else {
            let ids = Vec::from_iter(famous_failures(file).iter().map(|famous_failure| famous_failure.id.as_str()));
            return Err(Problem::new(lang, "bad-choice", "id", &[("choices", &ids.join(", "))]));
        };
        let run = run_famous_failure(file, famous_failure, with_remedy, lang)
            .map_err(|wrong| Problem::new(lang, "no-famous-failure", "id", &[("why", &wrong.message)]))?;
        let is_built_in = free_play::playground(&own.system).is_some_and(|built_in| built_in.plan == own);
        let before = if is_built_in { None } else { Some(to_json(&SavedRun::new(own))) };
        Ok((run, Origin { famous_failure: Some(id.to_owned()), before, ..Origin::default() }))
    }

    /// Whether the reader has added nothing to a famous failure.
    pub fn is_only_famous_failure(&self) -> bool {
        self.famous_failure().is_some() && self.session.branch_ids().len() == 1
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

/// Unlike `SavedRun::from_json`, it does not bring the first release's lessons into a small module.
fn read_plan(json: &str) -> Option<Plan> {
    SavedRun::from_value_by(&netsplit_json::parse(json).ok()?, None).and_then(SavedRun::today).ok()
}
