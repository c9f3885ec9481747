//! Recognizes a run by its plan, for a link or a file that does not state what its run is.

use netsplit_contract::program::TestTerms;
use netsplit_scenario::famous_failure::{PlayedFamousFailure, famous_failures};
use netsplit_scenario::free_play::{self, FreePlay};
use netsplit_scenario::{Compiled, OriginKind, library};
use netsplit_sim::plan::Plan;

/// What a plan's run is, given the scenario with which it arrived, and the id of the famous failure that it came from.
pub(super) fn origin_kind(plan: &Plan, scenario: Option<&Compiled>, came_from: Option<&str>) -> OriginKind {
    if let Some(lesson) = scenario.filter(|scenario| !scenario.is_only_playground()) {
        return OriginKind::in_lesson(lesson, plan);
    }
    if plan.is_playground() {
        return famous_failure(plan, came_from).map_or(OriginKind::Plain, OriginKind::FamousFailure);
    }
    free_play(plan).map_or(OriginKind::Plain, |found| OriginKind::FreePlay(Box::new(found)))
}

/// Whether a lesson can be told over a plan. An older link may have no clients, or none of the requests that the texts name. An
/// exercise fits the runs of its tests, which have requests of their own.
pub(super) fn fits(scenario: &Compiled, plan: &Plan) -> bool {
    if scenario.lesson.exercise.is_some() && TestTerms::of(plan).is_some() {
        return true;
    }
    let own = scenario.clone().for_plan(plan).plan;
    let (ours, theirs) = (&own.workload.operations, &plan.workload.operations);
    let shares_one = ours.iter().any(|our| theirs.iter().any(|their| our.operation == their.operation));
    (plan.cluster.clients > 0 || own.cluster.clients == 0) && (ours.is_empty() || theirs.is_empty() || shares_one)
}

/// The famous failure that has exactly this plan. Given an id, no other is tried.
fn famous_failure(plan: &Plan, id: Option<&str>) -> Option<PlayedFamousFailure> {
    let playground = library::find(&free_play::playground_id(&plan.system))?;
    let mut candidates = famous_failures(playground).iter().filter(|candidate| id.is_none_or(|id| candidate.id == id));
    candidates.find_map(|candidate| PlayedFamousFailure::replayed(&candidate.id, plan))
}

/// The latest free play whose scripted requests and faults the plan has.
fn free_play(plan: &Plan) -> Option<FreePlay> {
    free_play::of_system(&plan.system).find(|free_play| free_play::has_script_of(&free_play.scenario.plan, plan))
}
