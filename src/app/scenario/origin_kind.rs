//! What a run is, where its plan and its scenario's id do not say so.

use super::compile::Compiled;
use super::famous_failure::PlayedFamousFailure;
use super::free_play::{self, FreePlay};
use netsplit_sim::plan::Plan;

/// What a run is. The code that opens a run states this.
#[derive(Clone, Debug)]
pub enum OriginKind {
    /// Its scenario's first run, a playground, or a plan of the user's own.
    Plain,
    /// The second run of its lesson, with the fix.
    Fix,
    /// A run that began as its system's free play.
    FreePlay(Box<FreePlay>),
    /// One of its playground's famous failures, with exactly that one's plan.
    FamousFailure(PlayedFamousFailure),
}

impl OriginKind {
    /// The origin of a run with a scenario's own plan.
    pub fn of_script(scenario: &Compiled) -> OriginKind {
        if scenario.lesson.is_fix { OriginKind::Fix } else { OriginKind::Plain }
    }

    /// The origin of a run with a changed plan of a lesson. The change may have made the fix of it.
    pub fn in_lesson(scenario: &Compiled, plan: &Plan) -> OriginKind {
        if scenario.is_fixed_by(plan) { OriginKind::Fix } else { OriginKind::Plain }
    }

    /// The origin of a system's empty cluster. That is its free play, if this has no requests and no faults either.
    pub fn of_empty_cluster(system: &str) -> OriginKind {
        let is_empty = |plan: &Plan| plan.workload.operations.is_empty() && plan.faults.is_empty();
        let empty = free_play::of_system(system).find(|free_play| is_empty(&free_play.scenario.plan));
        empty.map_or(OriginKind::Plain, |free_play| OriginKind::FreePlay(Box::new(free_play)))
    }

    /// The origin of a run that is made from this one, such as a finding. A famous failure has only one plan.
    pub fn inherited(&self) -> OriginKind {
        match self {
            OriginKind::FamousFailure(_) => OriginKind::Plain,
            OriginKind::Plain | OriginKind::Fix | OriginKind::FreePlay(_) => self.clone(),
        }
    }

    /// The origin of this run once its seed, size, settings or rules have been changed to those of `plan`.
    pub fn after_change(&self, plan: &Plan, scenario: Option<&Compiled>) -> OriginKind {
        match (self, scenario) {
            (OriginKind::FreePlay(_), _) if !plan.is_playground() => self.clone(),
            (_, Some(scenario)) => OriginKind::in_lesson(scenario, plan),
            (_, None) => OriginKind::Plain,
        }
    }

    /// The playground or free play from which a run without a lesson began.
    pub fn built_in_start(&self, plan: &Plan) -> Option<Compiled> {
        match self {
            OriginKind::FreePlay(free_play) => Some(free_play.scenario.clone()),
            _ => free_play::playground_of(plan),
        }
    }
}
