//! A famous failure as the lab plays it: its actions, its last frame and its callout.

use super::{FamousFailureRun, compiled, famous_failures, first_step_us, run_famous_failure, translated};
use crate::schema::{FamousFailure, Remedy, Scenario};
use crate::{free_play, library};
use netsplit_sim::plan::{Intervention, Plan};
use netsplit_words::Lang;
use serde::{Deserialize, Serialize};

/// What a link or a saved run stores of a famous failure's run, so that its reader need not replay it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FamousFailureEnding {
    pub has_remedy: bool,
    /// The number of its actions.
    pub actions: usize,
    /// The time of the frame that proves its result.
    pub at_us: u64,
}

#[derive(Clone, Debug)]
pub struct PlayedFamousFailure {
    playground: &'static Scenario,
    famous_failure: &'static FamousFailure,
    remedy: Option<&'static Remedy>,
    pub actions: Vec<Intervention>,
    /// The time of the frame that proves its result.
    pub end_us: u64,
}

impl PlayedFamousFailure {
    /// The famous failure with this id, whose actions the plan has; `None` if the plan has been changed since. Nothing is replayed.
    pub fn named(id: &str, ending: FamousFailureEnding, plan: &Plan) -> Option<PlayedFamousFailure> {
        let playground = library::find(&free_play::playground_id(&plan.system))?;
        let famous_failure = famous_failures(playground).iter().find(|famous_failure| famous_failure.id == id)?;
        let remedy = if ending.has_remedy { Some(famous_failure.remedy.as_ref()?) } else { None };
        let written = compiled(playground, famous_failure, ending.has_remedy).ok()?.plan;
        let own = Plan { interventions: plan.interventions.clone(), ..written };
        if own != *plan || own.interventions.len() != ending.actions {
            return None;
        }
        Some(PlayedFamousFailure { playground, famous_failure, remedy, actions: own.interventions, end_us: ending.at_us })
    }

    /// The famous failure with this id, if it or its remedy has exactly this plan. It is replayed to find that out.
    pub fn replayed(id: &str, plan: &Plan) -> Option<PlayedFamousFailure> {
        let playground = library::find(&free_play::playground_id(&plan.system))?;
        let famous_failure = famous_failures(playground).iter().find(|famous_failure| famous_failure.id == id)?;
        let first_action_us = plan.interventions.first()?.at.at_us;
        if first_action_us != first_step_us(&free_play::playground(&plan.system)?.lesson) {
            return None;
        }
        let played = Self::matching(playground, famous_failure, None, plan);
        played.or_else(|| Self::matching(playground, famous_failure, Some(famous_failure.remedy.as_ref()?), plan))
    }

    fn matching(
        playground: &'static Scenario,
        famous_failure: &'static FamousFailure,
        remedy: Option<&'static Remedy>,
        plan: &Plan,
    ) -> Option<PlayedFamousFailure> {
        // Running one is costly, and other settings rule most of them out.
        if compiled(playground, famous_failure, remedy.is_some()).ok()?.plan.settings != plan.settings {
            return None;
        }
        let FamousFailureRun { plan: computed, end_us, .. } =
            run_famous_failure(playground, famous_failure, remedy.is_some(), Lang::En).ok()?;
        if computed != *plan {
            return None;
        }
        Some(PlayedFamousFailure { playground, famous_failure, remedy, actions: computed.interventions, end_us })
    }

    pub fn id(&self) -> &'static str {
        &self.famous_failure.id
    }

    pub fn ending(&self) -> FamousFailureEnding {
        FamousFailureEnding { has_remedy: self.has_remedy(), actions: self.actions.len(), at_us: self.end_us }
    }

    pub fn has_remedy(&self) -> bool {
        self.remedy.is_some()
    }

    pub fn run(&self, lang: Lang) -> Option<FamousFailureRun> {
        run_famous_failure(self.playground, self.famous_failure, self.remedy.is_some(), lang).ok()
    }

    pub fn title(&self, lang: Lang) -> String {
        let title = self.text(lang, "title", &self.famous_failure.title);
        match self.remedy {
            Some(remedy) => format!("{title}. {}", self.text(lang, "remedy", &remedy.label)),
            None => title.to_owned(),
        }
    }

    pub fn question(&self, lang: Lang) -> &'static str {
        self.text(lang, "question", &self.famous_failure.question)
    }

    /// The callout on its last frame, and that callout's subject.
    pub fn callout(&self, lang: Lang) -> (&'static str, &'static str) {
        match self.remedy {
            Some(remedy) => (self.text(lang, "remedy.callout", &remedy.callout), &remedy.callout_at),
            None => (self.text(lang, "callout", &self.famous_failure.callout), &self.famous_failure.callout_at),
        }
    }

    fn text(&self, lang: Lang, part: &str, english: &'static str) -> &'static str {
        translated(lang, self.playground, self.famous_failure, part, english)
    }
}
