//! A saved run: its plan as JSON, and the version of the rules that made it.
//!
//! ```json
//! { "behaviour": 1, "system": "raft", "seed": 7, "cluster": { "servers": 5, "clients": 1 }, ... }
//! ```
//!
//! `behaviour` is the version of the system's behavior that made the run. Whatever was corrected since is undone when the file is
//! opened, so the run stays the same in every later version.
//!
//! The first release wrote no `behaviour`: a plan without one gets its system's first released rules. That holds for plans that a
//! program writes, too: they give the same run as on the day when the program was written. A program that wants the current rules,
//! whatever they are, writes `"behaviour": "latest"`.
//!
//! A new field of [`Plan`] needs a `#[serde(default)]` that means what was done before it existed.

use crate::base::plain::{Plain, Wrong};
use crate::sim::plan::Plan;
use crate::systems::{self, corrections};
use serde::Serialize;

/// The version with which each system was first released.
const FIRST_RELEASE: [(&str, u32); 6] = [("raft", 1), ("clock", 2), ("lock", 2), ("rpc", 3), ("router", 1), ("store", 1)];

/// A plan with the version of its system's behavior.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SavedRun {
    /// The version that made the run.
    pub behaviour: u32,
    /// Its plan, as it was then.
    #[serde(flatten)]
    pub plan: Plan,
}

/// The current version of a system's behavior; 0 if there is no such system.
fn latest(system: &str) -> u32 {
    systems::info(system).map_or(0, |info| info.behaviour)
}

impl SavedRun {
    /// A run with the current behavior version.
    pub fn new(plan: Plan) -> SavedRun {
        SavedRun { behaviour: latest(&plan.system), plan }
    }

    /// Reads a saved run, ignoring unknown fields.
    pub fn read(from: &Plain) -> Result<SavedRun, Wrong> {
        let plan: Plan = from.read()?;
        let behaviour = match from.get("behaviour") {
            None => FIRST_RELEASE.iter().find(|(system, _)| *system == plan.system).map_or(latest(&plan.system), |first| first.1),
            Some(Plain::Text(word)) if word == "latest" => latest(&plan.system),
            Some(number) => number.read().map_err(|wrong: Wrong| wrong.below("behaviour"))?,
        };
        Ok(SavedRun { behaviour, plan })
    }

    /// The plan that gives the same run today. An error if a newer version than this one made it.
    pub fn today(self) -> Result<Plan, Wrong> {
        let latest = latest(&self.plan.system);
        // An unknown system is reported later, when the plan is opened.
        if latest > 0 && self.behaviour > latest {
            let why = format!(
                "this run was made with version {} of {}; this lab has version {latest}",
                self.behaviour, self.plan.system
            );
            return Err(Wrong { place: ".behaviour".into(), why });
        }
        Ok(corrections::as_of(self.plan, self.behaviour))
    }
}
