//! What a run is, and where it came from.
//!
//! A link or a saved run states what its run is. Only the private module `guess` recognizes one that does not.

mod guess;

use netsplit_scenario::famous_failure::{FamousFailureEnding, PlayedFamousFailure};
use netsplit_scenario::{Compiled, OriginKind, free_play};
use netsplit_sim::plan::Plan;
use serde::{Deserialize, Serialize};

/// The famous failure or shown solution that a run came from. Runs that are made from it, such as with another setting, keep it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct Origin {
    /// The id of a playground's famous failure. Links and saved runs store it as `film`.
    #[serde(rename = "film", default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub famous_failure: Option<String>,
    /// The reader's own plan from before the famous failure, as the JSON text of a saved run. It is missing if that was the
    /// built-in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(optional))]
    pub before: Option<String>,
    /// Whether it is a challenge's shown solution, which earns no progress.
    #[serde(default)]
    pub is_solution: bool,
    /// Whether the run is its lesson's fix. A changed plan keeps neither this field nor the following ones.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub is_fix: bool,
    /// The [edition](free_play::FreePlay::edition) of the free play that the run began as.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub free_play: Option<u32>,
    /// The ending of the famous failure, if the run is exactly that one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub ending: Option<FamousFailureEnding>,
    /// Whether the run is none of these three.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub is_plain: bool,
}

impl Origin {
    /// This origin, stating what the run of `plan` is. A famous failure with other actions than its own is a plain run.
    pub fn stating(self, kind: &OriginKind, plan: &Plan) -> Origin {
        let unstated = self.inherited().unwrap_or_default();
        match kind {
            OriginKind::Fix => Origin { is_fix: true, ..unstated },
            OriginKind::FreePlay(free_play) => Origin { free_play: Some(free_play.edition), ..unstated },
            OriginKind::FamousFailure(played) if played.actions == plan.interventions => {
                Origin { famous_failure: Some(played.id().to_owned()), ending: Some(played.ending()), ..unstated }
            }
            OriginKind::FamousFailure(_) | OriginKind::Plain => Origin { is_plain: true, ..unstated },
        }
    }

    /// This origin, stating what `plan` is, which was made from a run of the kind `before`. A change that has been taken back
    /// gives the famous failure again that this origin names.
    pub fn after_change(self, before: &OriginKind, plan: &Plan, scenario: Option<&Compiled>) -> Origin {
        if self.ending.is_some() {
            return self;
        }
        let restored = self.famous_failure.as_deref().and_then(|id| PlayedFamousFailure::replayed(id, plan));
        let kind = restored.map_or_else(|| before.after_change(plan, scenario), OriginKind::FamousFailure);
        self.stating(&kind, plan)
    }

    /// What a stored run with this origin is. If the origin does not say, it is guessed from the plan.
    pub fn kind(&self, plan: &Plan, scenario: Option<&Compiled>) -> OriginKind {
        self.stated_kind(plan, scenario).unwrap_or_else(|| guess::origin_kind(plan, scenario, self.famous_failure.as_deref()))
    }

    /// Whether a link with this origin and plan keeps the built-in lesson that it names, which may have changed since.
    pub fn keeps_lesson(&self, scenario: &Compiled, plan: &Plan) -> bool {
        self.is_fix || guess::fits(scenario, plan)
    }

    /// The part that a changed plan keeps; `None` if that says nothing.
    pub fn inherited(self) -> Option<Origin> {
        let inherited = Origin { is_fix: false, free_play: None, ending: None, is_plain: false, ..self };
        (inherited != Origin::default()).then_some(inherited)
    }

    fn stated_kind(&self, plan: &Plan, scenario: Option<&Compiled>) -> Option<OriginKind> {
        if self.is_plain {
            return Some(OriginKind::Plain);
        }
        if self.is_fix {
            return Some(OriginKind::Fix);
        }
        if let Some(edition) = self.free_play {
            let free_play = free_play::of_system(&plan.system).find(|free_play| free_play.edition == edition)?;
            return Some(OriginKind::FreePlay(Box::new(free_play)));
        }
        // A program may open the plan with any lesson.
        if !scenario.is_none_or(Compiled::is_only_playground) {
            return None;
        }
        let played = PlayedFamousFailure::named(self.famous_failure.as_deref()?, self.ending?, plan);
        Some(played.map_or(OriginKind::Plain, OriginKind::FamousFailure))
    }
}
