//! Free play: a cluster with a few requests to watch and no lesson. Each system describes it in its `free-play.toml`.

use super::compile::{Compiled, compile};
use super::library::decoded;
use super::schema::Scenario;
use crate::sim::plan::Plan;
use crate::systems::{info, linked};
use std::sync::LazyLock;

/// The plan, view and pace of a system's free play, followed by those of the earlier one in its folder `released`.
pub(crate) fn of_system(system: &str) -> impl Iterator<Item = Compiled> {
    static ALL: LazyLock<Vec<Scenario>> =
        LazyLock::new(|| linked().iter().flat_map(|package| decoded(package.free_play)).collect());
    ALL.iter()
        .filter(move |scenario| scenario.system == system)
        .filter_map(|scenario| compile(scenario, info(&scenario.system)?).ok())
}

/// The free play that a plan started from. It is recognized by its scripted requests and actions, so links need no flag for it.
pub(crate) fn of_plan(plan: &Plan) -> Option<Compiled> {
    // Clients have other numbers in a cluster of another size.
    let script = |plan: &Plan| -> Vec<_> {
        plan.workload.operations.iter().map(|planned| (planned.at_us, planned.operation.clone())).collect()
    };
    of_system(&plan.system).find(|free| script(&free.plan) == script(plan) && plan.faults.starts_with(&free.plan.faults))
}
