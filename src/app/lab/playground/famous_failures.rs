//! A playground's famous failures: the run that each opens, how far it has been played, and the plan for *Start over*.

use super::OpenPlayground;
use crate::run::OpenRun;
use netsplit_json::to_json;
use netsplit_scenario::famous_failure::{
    FamousFailureEnding, FamousFailureRun, PlayedFamousFailure, famous_failures, run_famous_failure,
};
use netsplit_scenario::{free_play, library};
use netsplit_share::{Origin, SavedRun};
use netsplit_shared_views::problem::Problem;
use netsplit_sim::plan::Plan;
use serde::Serialize;

/// Prepares the famous failures of a playground, and follows the one with which the run opened.
#[derive(Clone, Copy)]
pub struct FamousFailures<'a> {
    run: &'a OpenRun,
}

/// Where the cursor is in the famous failure with which a run opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum FamousFailurePhase {
    Playing,
    /// At or after its last frame. Only then is its result true of the run.
    Ended,
}

impl<'a> FamousFailures<'a> {
    pub fn of(run: &'a OpenRun) -> FamousFailures<'a> {
        FamousFailures { run }
    }

    /// The playground's plan without the reader's actions, and without a famous failure's settings and broken rules.
    pub(crate) fn own_plan(&self) -> Option<Plan> {
        let present = OpenPlayground::of(self.run).plan()?;
        let Some(Origin { famous_failure: Some(_), before, .. }) = self.run.origin() else { return Some(present) };
        let stored = before.and_then(|json| read_plan(&json));
        stored.or_else(|| Some(free_play::playground(&present.system)?.plan))
    }

    /// The run of one of the playground's famous failures, and the origin with which to open it.
    pub fn prepare(&self, id: &str, with_remedy: bool) -> Result<(FamousFailureRun, Origin), Problem> {
        let lang = self.run.lang();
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
        let actions = run.plan.interventions.len();
        let ending = FamousFailureEnding { has_remedy: with_remedy, actions, at_us: run.end_us, is_changed: false };
        Ok((run, Origin { famous_failure: Some(id.to_owned()), before, ending: Some(ending), ..Origin::default() }))
    }

    /// Like [`prepare`](Self::prepare), but if the run opened as this famous failure with other settings, it keeps those.
    pub fn rehearse(&self, id: &str, with_remedy: bool) -> Result<(FamousFailureRun, Origin), Problem> {
        if let Some(opened) = self.run.opened_famous_failure()
            && (opened.id(), opened.has_remedy()) == (id, with_remedy)
            && let Some(changed) = opened.changed_run(self.run.session().plan())
        {
            return Ok((changed, Origin { ending: Some(opened.ending()), ..self.run.origin().unwrap_or_default() }));
        }
        self.prepare(id, with_remedy)
    }

    /// Whether the reader has added nothing to a famous failure.
    pub fn is_untouched(&self) -> bool {
        self.current().is_some() && self.run.session().branch_tree().branch_ids().len() == 1
    }

    /// The famous failure that the current branch shows.
    pub(crate) fn current(&self) -> Option<&'a PlayedFamousFailure> {
        self.run.opened_famous_failure().filter(|famous_failure| famous_failure.actions == self.run.interventions())
    }

    /// That famous failure, if the cursor is at its last frame.
    pub(crate) fn ended(&self) -> Option<&'a PlayedFamousFailure> {
        self.current().filter(|famous_failure| famous_failure.end_us == self.run.session().cursor().moment.at_us)
    }

    /// The time of that famous failure's last frame, if it lies ahead of the cursor.
    pub(crate) fn end_ahead_us(&self) -> Option<u64> {
        Some(self.current()?.end_us).filter(|end_us| *end_us > self.run.session().cursor().moment.at_us)
    }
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

/// Unlike `SavedRun::from_json`, it does not bring the first release's lessons into a small module.
fn read_plan(json: &str) -> Option<Plan> {
    SavedRun::from_value_by(&netsplit_json::parse(json).ok()?, None).and_then(SavedRun::today).ok()
}
