//! A saved run: a plan as JSON, with the version of its system's behavior.
//!
//! ```json
//! { "behaviour": 1, "system": "raft", "seed": 7, "cluster": { "servers": 5, "clients": 1 }, ... }
//! ```
//!
//! `behaviour` is the version that made the run. Opening the file undoes all later corrections, so the run stays the same in every
//! later version.
//!
//! A plan without `behaviour`, or with `"latest"`, gets the current version. The exception is a run that the first release saved,
//! because that release wrote no version. It could open only its lessons, and its reader could change only the seed, the broken
//! rules and the actions. A plan that resembles such a run but is none may be old or new, so it is refused.
//!
//! A second run of another system has that system's version in `second.behaviour`. Without one, it has the current version.
//!
//! Earlier releases read the key `k03` as `k3`. A run that means `k03` has `"exact_keys": true`, unless it gets the current
//! version without naming its number.
//!
//! A new field of [`Plan`] needs a `#[serde(default)]` that gives the behavior from before the field existed.

use netsplit_json::Value;
use netsplit_json::{DecodeError, decode};
use netsplit_sim::plan::Plan;
use netsplit_toolkit::{self as toolkit, corrections};
use serde::de::Error;
use serde::{Serialize, Serializer};

/// The systems of the first release, with their versions.
const FIRST_RELEASE: [(&str, u32); 4] = [("raft", 1), ("clock", 2), ("lock", 2), ("rpc", 3)];
/// The keys of a plan that the first release did not have.
const LATER_KEYS: [&str; 5] = ["nodes", "pairs", "second", "design", "exact_keys"];

/// How much a plan has in common with a lesson of the first release.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Likeness {
    Unlike,
    /// It has the lesson's requests and faults.
    SameScript,
    /// It differs at most in its seed, its broken rules and its actions.
    SameLesson,
}

/// Compares a plan with the lessons of the first release. It is a value, so that a small module can leave those plans out.
pub type FirstLessons = fn(&Plan) -> Likeness;
pub const FIRST_LESSONS: FirstLessons = crate::link::old::likeness;

/// A plan with the version of its system's behavior.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct SavedRun {
    /// The version of the system's behavior that made the run.
    pub behaviour: u32,
    /// The plan as that version wrote it.
    #[cfg_attr(feature = "ts", ts(flatten))]
    pub plan: Plan,
}

/// The JSON of a [`SavedRun`].
#[derive(Serialize)]
struct Written<'a> {
    behaviour: u32,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    exact_keys: bool,
    #[serde(flatten)]
    plan: &'a Plan,
}

impl Serialize for SavedRun {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let exact_keys = corrections::respell_keys(&mut self.plan.clone());
        Written { behaviour: self.behaviour, exact_keys, plan: &self.plan }.serialize(to)
    }
}

/// The current version of a system's behavior; 0 if there is no such system.
fn latest(system: &str) -> u32 {
    toolkit::info(system).map_or(0, |info| info.behaviour)
}

impl SavedRun {
    /// A run with the current behavior version.
    pub fn new(mut plan: Plan) -> SavedRun {
        if let Some((version, second)) = plan.other_system().map(latest).zip(plan.second.as_mut()) {
            second.behaviour.get_or_insert(version);
        }
        SavedRun { behaviour: latest(&plan.system), plan }
    }

    /// Parses a saved run, ignoring unknown fields.
    pub fn from_json(json: &str) -> Result<SavedRun, DecodeError> {
        SavedRun::from_value(&netsplit_json::parse(json).map_err(DecodeError::custom)?)
    }

    pub fn from_value(from: &Value) -> Result<SavedRun, DecodeError> {
        SavedRun::from_value_by(from, Some(FIRST_LESSONS))
    }

    pub fn from_value_by(from: &Value, first_lessons: Option<FirstLessons>) -> Result<SavedRun, DecodeError> {
        let mut run = SavedRun::as_written(from)?;
        if from.get("behaviour").is_some() {
            return Ok(run.with_keys_of(from));
        }
        if let Some(version) = first_release_version(from, &run.plan, first_lessons)? {
            run.behaviour = version;
            corrections::respell_keys(&mut run.plan);
        }
        Ok(run)
    }

    /// The run with the keys that the release which wrote `from` meant.
    pub(super) fn with_keys_of(mut self, from: &Value) -> SavedRun {
        if from["exact_keys"] != true && from["behaviour"] != "latest" {
            corrections::respell_keys(&mut self.plan);
        }
        self
    }

    pub(super) fn as_written(from: &Value) -> Result<SavedRun, DecodeError> {
        let plan: Plan = decode(from)?;
        let behaviour = match from.get("behaviour") {
            None => latest(&plan.system),
            Some(Value::String(word)) if word == "latest" => latest(&plan.system),
            Some(number) => decode(number).map_err(|error| error.below("behaviour"))?,
        };
        Ok(SavedRun { behaviour, plan })
    }

    /// The plan that reproduces this run in the current version. Fails if a newer version made the run.
    pub fn today(self) -> Result<Plan, DecodeError> {
        check_version(&self.plan.system, self.behaviour, ".behaviour")?;
        if let Some((system, version)) = self.plan.other_system().zip(self.plan.second.as_ref().and_then(|run| run.behaviour)) {
            check_version(system, version, ".second.behaviour")?;
        }
        Ok(corrections::as_of(self.plan, self.behaviour))
    }
}

/// The version that made a plan without `behaviour`, if the first release saved it. `None` if someone wrote the plan.
fn first_release_version(from: &Value, plan: &Plan, first_lessons: Option<FirstLessons>) -> Result<Option<u32>, DecodeError> {
    let Some(&(_, version)) = FIRST_RELEASE.iter().find(|(system, _)| *system == plan.system) else { return Ok(None) };
    if LATER_KEYS.iter().any(|key| from.get(key).is_some()) {
        return Ok(None);
    }
    let likeness = first_lessons.map_or(Likeness::Unlike, |compare| compare(plan));
    if likeness == Likeness::SameLesson {
        return Ok(Some(version));
    }
    let may_be_saved = likeness == Likeness::SameScript || !plan.interventions.is_empty();
    if may_be_saved && has_other_rules_in(plan, version) {
        let why = format!(
            "this plan names no version. Add \"behaviour\": \"latest\" for the current rules, \
             or \"behaviour\": {version} if the first release saved it"
        );
        return Err(DecodeError { place: ".behaviour".into(), why });
    }
    Ok(None)
}

fn has_other_rules_in(plan: &Plan, version: u32) -> bool {
    corrections::since(plan, version).next().is_some() || corrections::respell_keys(&mut plan.clone())
}

/// Refuses a version that is newer than this lab's. An unknown system is reported later, when the plan is opened.
fn check_version(system: &str, version: u32, place: &str) -> Result<(), DecodeError> {
    let latest = latest(system);
    if latest > 0 && version > latest {
        let why = format!("this run was made with version {version} of {system}; this lab has version {latest}");
        return Err(DecodeError { place: place.into(), why });
    }
    Ok(())
}
