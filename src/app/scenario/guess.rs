//! Recognizes a run by its plan. This is only for a plan that arrives without an origin: an old link, a file, or a plan that a
//! program or the page has written or changed. The result is an [`OriginKind`], so nothing is guessed after the opening.

use super::compile::Compiled;
use super::famous_failure::{PlayedFamousFailure, famous_failures};
use super::fix::{has_same_script, is_same_plan};
use super::free_play::{self, FreePlay};
use super::{OriginKind, library};
use netsplit_base::NodeId;
use netsplit_contract::program::TestTerms;
use netsplit_sim::plan::{Cluster, Plan};
use netsplit_sim::resize::resized;

/// What a plan's run is, given the scenario with which it arrived.
pub fn origin_kind(plan: &Plan, scenario: Option<&Compiled>) -> OriginKind {
    if scenario.is_some_and(|scenario| is_fix(scenario, plan)) { OriginKind::Fix } else { first_run(plan, scenario) }
}

/// Like [`origin_kind`], for a run that is known not to be a fix.
pub fn first_run(plan: &Plan, scenario: Option<&Compiled>) -> OriginKind {
    if scenario.is_some_and(|scenario| !scenario.is_only_playground()) {
        return OriginKind::Plain;
    }
    if plan.is_playground() {
        return famous_failure(plan).map_or(OriginKind::Plain, OriginKind::FamousFailure);
    }
    free_play(plan).map_or(OriginKind::Plain, |found| OriginKind::FreePlay(Box::new(found)))
}

impl Compiled {
    /// Like [`for_run`](Compiled::for_run), for a plan without an origin.
    pub fn for_plan(self, plan: &Plan) -> Compiled {
        let kind = if is_fix(&self, plan) { OriginKind::Fix } else { OriginKind::Plain };
        self.for_run(plan, &kind)
    }

    /// Whether the lesson can be told over a plan. An older link may have no clients, or none of the requests that the texts
    /// name. An exercise fits the runs of its tests, which have requests of their own.
    pub fn fits(&self, plan: &Plan) -> bool {
        if self.lesson.exercise.is_some() && TestTerms::of(plan).is_some() {
            return true;
        }
        let own = self.clone().for_plan(plan).plan;
        let (ours, theirs) = (&own.workload.operations, &plan.workload.operations);
        let shares_one = ours.iter().any(|our| theirs.iter().any(|their| our.operation == their.operation));
        (plan.cluster.clients > 0 || own.cluster.clients == 0) && (ours.is_empty() || theirs.is_empty() || shares_one)
    }
}

/// A plan is the fix's if it equals that one. If the fix has nodes, operations or faults of its own, then those are enough, with
/// any settings or size.
fn is_fix(scenario: &Compiled, plan: &Plan) -> bool {
    let Some(fix) = &scenario.lesson.fix else { return false };
    let fixed = &fix.scenario.plan;
    let only_fix = |matches: fn(&Plan, &Plan) -> bool| matches(fixed, plan) && !matches(&scenario.plan, plan);
    is_same_plan(fixed, plan) || only_fix(has_same_script) || only_fix(has_same_script_at_any_size)
}

/// Like [`has_same_script`], for any number of servers.
fn has_same_script_at_any_size(original: &Plan, plan: &Plan) -> bool {
    let cluster = Cluster { servers: plan.cluster.servers, ..original.cluster };
    cluster.nodes() <= NodeId::MAX_NODES && has_same_script(&resized(original, cluster), plan)
}

/// The famous failure that has exactly this plan.
fn famous_failure(plan: &Plan) -> Option<PlayedFamousFailure> {
    let playground = library::find(&free_play::playground_id(&plan.system))?;
    PlayedFamousFailure::among(playground, famous_failures(playground), plan)
}

/// The latest free play whose scripted requests and faults the plan has.
fn free_play(plan: &Plan) -> Option<FreePlay> {
    free_play::of_system(&plan.system).find(|free_play| free_play::has_script_of(&free_play.scenario.plan, plan))
}
