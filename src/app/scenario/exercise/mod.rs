//! An exercise: a task for the reader's code, and the tests that judge it.
//!
//! A test is a series of `case`s: the exercise's plan with other seeds and `faults`, of which some follow the run's events
//! (`aiming`). The [`Grader`] plays them all, and the [`Shortener`] shrinks one that fails.
//!
//! A test fails through an ordinary check. Its requirements are part of the run's plan (`TestTerms`), and faults that events
//! trigger are recorded as actions. So a link to the run shows the same failure.

mod aiming;
mod case;
mod ends;
mod faults;
mod grader;
mod shortener;

pub(super) use aiming::Aim;
pub use case::Flaw;
pub use case::TOO_COSTLY;
pub use ends::early_ends;
pub use grader::{Grade, Grader, TestGrade};
pub use shortener::{FailingRun, Shortener};

use super::Compiled;
use super::schema::{FaultKind, RandomFault, TaskMessage};
use netsplit_contract::program::{TestTerms, code_of, with_code};
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::{Action, Cluster, DiskSettings, Network, Plan, PlannedAction, Setting, Workload};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// A task for the reader's code, with its tests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Exercise {
    pub goal: String,
    pub hints: Vec<String>,
    /// The id of the built-in lesson that explains the idea.
    pub follows: Option<String>,
    /// The id of the exercise whose code the reader may go on with.
    pub continues: Option<String>,
    pub rules: Vec<String>,
    pub messages: Vec<TaskMessage>,
    /// The number of messages per operation that the code must stay below.
    pub messages_limit: Option<u32>,
    /// The ids of the optional checks.
    pub(super) checks: Vec<String>,
    pub tests: Vec<Test>,
}

/// A series of runs with consecutive seeds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Test {
    pub name: String,
    pub seeds: u32,
    pub(super) random: Vec<RandomFault>,
    pub(super) aims: Vec<Aim>,
    /// The period of the random and the aimed faults.
    pub(super) during_us: Range<u64>,
    pub(super) scripted: Vec<PlannedAction>,
    /// The least share of a run's operations that must succeed.
    pub(super) success_ppm: u32,
    pub(super) end_us: u64,
    pub(super) cluster: Cluster,
    /// The settings that differ from the plan's.
    pub(super) settings: Vec<Setting>,
    pub(super) workload: Workload,
    pub(super) network: Network,
    pub(super) disk: DiskSettings,
    /// `None` for one of the exercise's own tests.
    #[serde(default)]
    pub origin: Option<Origin>,
}

/// The earlier stage from which a test comes. The test runs exactly as it does there.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Origin {
    /// The id of the built-in exercise.
    pub id: String,
    /// Its position among the stages, from 1.
    pub stage: u32,
    /// The test's index there.
    pub index: usize,
    /// Its plan, without code.
    pub(super) plan: Plan,
    pub(super) checks: Vec<String>,
}

impl Compiled {
    /// The plan with the exercise's optional checks, which otherwise only the runs of its tests have.
    pub fn with_exercise_checks(&self, plan: Plan) -> Plan {
        let Some(exercise) = &self.lesson.exercise else { return plan };
        if TestTerms::of(&plan).is_some() {
            return plan;
        }
        TestTerms { end_us: self.lesson.end_us, checks: exercise.checks.clone(), ..TestTerms::default() }.imposed_on(&plan)
    }
}

impl Test {
    /// Whether a server can crash in it.
    pub fn has_crashes(&self) -> bool {
        let aimed = self.aims.iter().flat_map(|aim| aim.actions.iter().flatten());
        let is_planned = aimed.chain(&self.scripted).any(|planned| matches!(planned.action, Action::Crash(_)));
        is_planned || self.random.iter().any(|random| matches!(random.fault, FaultKind::Crash | FaultKind::CrashAll))
    }

    /// The plan of one of its runs, without faults.
    pub(super) fn plan(&self, exercise: &Plan, seed: u64) -> Plan {
        let earlier = self.origin.as_ref().map(|origin| with_code(&origin.plan, &code_of(exercise).unwrap_or_default()));
        let exercise = earlier.as_ref().unwrap_or(exercise);
        let kept = exercise.settings.iter().filter(|setting| self.settings.iter().all(|own| own.name != setting.name));
        Plan {
            seed,
            cluster: self.cluster,
            settings: kept.chain(&self.settings).cloned().collect(),
            workload: self.workload.clone(),
            network: self.network.clone(),
            disk: self.disk,
            faults: Vec::new(),
            interventions: Vec::new(),
            ..exercise.clone()
        }
    }
}

/// The reason why code cannot be tested, or a run not be shortened.
#[derive(Clone, Debug)]
pub enum Untestable {
    /// The scenario is no exercise, or lacks the test.
    NoTest,
    /// No engine accepts the code.
    Waits,
    /// The plan does not open with this code.
    Plan(OpenError),
    /// The run to shorten does not fail.
    Passes,
}
