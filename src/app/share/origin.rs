//! What a run is, and where it came from.

use netsplit_scenario::famous_failure::PlayedFamousFailure;
use netsplit_scenario::{Compiled, OriginKind, free_play, guess};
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
    /// Whether the run is its lesson's fix. Only a link states this, because a changed plan may no longer be the fix.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub is_fix: bool,
    /// The [edition](free_play::FreePlay::edition) of the free play that the run began as. Only a link states this too.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "ts", ts(skip))]
    pub free_play: Option<u32>,
}

impl Origin {
    /// What a run is that arrives with this origin. If the origin does not say, it is guessed from the plan.
    pub fn kind(&self, plan: &Plan, scenario: Option<&Compiled>) -> OriginKind {
        self.stated_kind(plan, scenario).unwrap_or_else(|| guess::origin_kind(plan, scenario))
    }

    /// The part that a changed plan keeps; `None` if that says nothing.
    pub fn inherited(self) -> Option<Origin> {
        let inherited = Origin { is_fix: false, free_play: None, ..self };
        (inherited != Origin::default()).then_some(inherited)
    }

    fn stated_kind(&self, plan: &Plan, scenario: Option<&Compiled>) -> Option<OriginKind> {
        if self.is_fix {
            return Some(OriginKind::Fix);
        }
        if let Some(edition) = self.free_play {
            let free_play = free_play::of_system(&plan.system).find(|free_play| free_play.edition == edition)?;
            return Some(OriginKind::FreePlay(Box::new(free_play)));
        }
        let id = self.famous_failure.as_deref()?;
        // The id outlives changes, even those that make a lesson or free play of the run.
        let is_playground = plan.is_playground() && scenario.is_none_or(Compiled::is_only_playground);
        if !is_playground {
            return None;
        }
        Some(PlayedFamousFailure::named(id, plan).map_or(OriginKind::Plain, OriginKind::FamousFailure))
    }
}
