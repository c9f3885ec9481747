//! A famous failure as the lab plays it: its actions, its last frame and its callout.

use super::changed::{Script, repeat};
use super::{FamousFailureRun, compiled, famous_failures, first_step_us, run_famous_failure, translated};
use crate::fix::is_same_plan;
use crate::measure::split_run;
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
    /// Whether the run has other settings than the famous failure, whose texts then do not apply.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_changed: bool,
}

#[derive(Clone, Debug)]
pub struct PlayedFamousFailure {
    playground: &'static Scenario,
    famous_failure: &'static FamousFailure,
    remedy: Option<&'static Remedy>,
    pub actions: Vec<Intervention>,
    /// The time of the frame that proves its result.
    pub end_us: u64,
    /// See [`FamousFailureEnding::is_changed`].
    is_changed: bool,
}

impl PlayedFamousFailure {
    /// The famous failure with this id, whose actions the plan has; `None` if the plan has been changed since. Nothing is replayed.
    pub fn named(id: &str, ending: FamousFailureEnding, plan: &Plan) -> Option<PlayedFamousFailure> {
        let playground = library::find(&free_play::playground_id(&plan.system))?;
        let famous_failure = famous_failures(playground).iter().find(|famous_failure| famous_failure.id == id)?;
        let remedy = if ending.has_remedy { Some(famous_failure.remedy.as_ref()?) } else { None };
        let written = compiled(playground, famous_failure, ending.has_remedy).ok()?.plan;
        let own = Plan { interventions: plan.interventions.clone(), ..written };
        let FamousFailureEnding { actions, at_us: end_us, is_changed, .. } = ending;
        if (own != *plan && !is_changed) || own.interventions.len() != actions {
            return None;
        }
        Some(PlayedFamousFailure { playground, famous_failure, remedy, actions: own.interventions, end_us, is_changed })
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
        Some(PlayedFamousFailure {
            playground,
            famous_failure,
            remedy,
            actions: computed.interventions,
            end_us,
            is_changed: false,
        })
    }

    /// Takes the same steps in a plan with other settings, and gives the plan with their actions. With the very settings of the
    /// failure or of its remedy, the run is that one. `growth_us` is the most by which one of the plan's times has grown.
    /// `None` if the run has [too many events](super::EVENTS_MAX).
    pub fn with_plan(&self, plan: Plan, growth_us: u64) -> Option<(Plan, FamousFailureEnding)> {
        let has_remedy = self.has_remedy();
        let own = compiled(self.playground, self.famous_failure, has_remedy).ok()?;
        let other = compiled(self.playground, self.famous_failure, !has_remedy).ok()?;
        let written_run = |with_remedy| run_famous_failure(self.playground, self.famous_failure, with_remedy, Lang::En).ok();
        for (written, has_remedy) in [(&own, has_remedy), (&other, !has_remedy)] {
            if is_same_plan(&written.plan, &plan) {
                let FamousFailureRun { plan, end_us, .. } = written_run(has_remedy)?;
                let ending =
                    FamousFailureEnding { has_remedy, actions: plan.interventions.len(), at_us: end_us, is_changed: false };
                return Some((plan, ending));
            }
        }
        let mut claims = vec![self.famous_failure.claim.as_str()];
        claims.extend(self.famous_failure.remedy.as_ref().map(|remedy| remedy.claim.as_str()));
        let usual_run = || written_run(has_remedy);
        let script = Script { lesson: &own.lesson, other_last_step: other.lesson.steps.last(), claims, usual_run: &usual_run };
        let session = repeat(&script, plan, growth_us)?;
        let plan = session.plan();
        let at_us = session.cursor().moment.at_us;
        let ending = FamousFailureEnding { has_remedy, actions: plan.interventions.len(), at_us, is_changed: true };
        Some((plan, ending))
    }

    /// The run of a changed famous failure, which has this plan. It has no texts, because none is checked for its settings.
    pub fn changed_run(&self, plan: Plan) -> Option<FamousFailureRun> {
        if !self.is_changed {
            return None;
        }
        let lesson = compiled(self.playground, self.famous_failure, self.has_remedy()).ok()?.lesson;
        Some(FamousFailureRun {
            plan: Plan { interventions: self.actions.clone(), ..plan },
            view: lesson.view,
            start_us: lesson.start_us,
            end_us: self.end_us,
            steps: Vec::new(),
            result: String::new(),
            focus: split_run(&self.famous_failure.callout_at).0,
            harm: None,
        })
    }

    pub fn id(&self) -> &'static str {
        &self.famous_failure.id
    }

    pub fn ending(&self) -> FamousFailureEnding {
        FamousFailureEnding {
            has_remedy: self.has_remedy(),
            actions: self.actions.len(),
            at_us: self.end_us,
            is_changed: self.is_changed,
        }
    }

    pub fn has_remedy(&self) -> bool {
        self.remedy.is_some()
    }

    /// `None` for a changed one.
    pub fn run(&self, lang: Lang) -> Option<FamousFailureRun> {
        if self.is_changed {
            return None;
        }
        run_famous_failure(self.playground, self.famous_failure, self.remedy.is_some(), lang).ok()
    }

    pub fn title(&self, lang: Lang) -> String {
        let title = self.text(lang, "title", &self.famous_failure.title);
        match self.remedy {
            Some(remedy) if !self.is_changed => format!("{title}. {}", self.text(lang, "remedy", &remedy.label)),
            _ => title.to_owned(),
        }
    }

    pub fn question(&self, lang: Lang) -> &'static str {
        self.text(lang, "question", &self.famous_failure.question)
    }

    /// The callout on its last frame, and that callout's subject. A changed one has none.
    pub fn callout(&self, lang: Lang) -> Option<(&'static str, &'static str)> {
        match self.remedy {
            _ if self.is_changed => None,
            Some(remedy) => Some((self.text(lang, "remedy.callout", &remedy.callout), &remedy.callout_at)),
            None => Some((self.text(lang, "callout", &self.famous_failure.callout), &self.famous_failure.callout_at)),
        }
    }

    fn text(&self, lang: Lang, part: &str, english: &'static str) -> &'static str {
        translated(lang, self.playground, self.famous_failure, part, english)
    }
}
