//! The two plans of a system's playground. `play.toml` has steady traffic. `free-play.toml` is the released plan with a few scripted
//! requests, which the system's bare name opens.

use super::compile::{Compiled, compile};
use super::library::{self, decoded};
use super::schema::Scenario;
use netsplit_sim::plan::Plan;
use netsplit_toolkit::given::Question;
use netsplit_toolkit::{info, linked};
use netsplit_words::Lang;
use std::sync::LazyLock;

/// The free plays and playgrounds of all linked systems.
pub(super) fn all() -> &'static [Scenario] {
    static ALL: LazyLock<Vec<Scenario>> =
        LazyLock::new(|| linked().iter().flat_map(|package| decoded(package.free_play)).collect());
    &ALL
}

pub(super) fn is_playground(scenario: &Scenario) -> bool {
    scenario.id.ends_with("/play")
}

/// A system's scenario `SYSTEM/play`.
pub fn playground(system: &str) -> Option<Compiled> {
    library::compiled(&format!("{system}/play"))?.ok()
}

/// The plan, view and pace of a system's free play, followed by those of the earlier one in its folder `released`.
pub fn of_system(system: &str) -> impl Iterator<Item = Compiled> {
    all()
        .iter()
        .filter(move |scenario| scenario.system == system && !is_playground(scenario))
        .filter_map(|scenario| compile(scenario, info(&scenario.system)?).ok())
}

/// The playground or free play that a plan started from. Free play is recognized by its scripted requests and actions.
pub fn of_plan(plan: &Plan) -> Option<Compiled> {
    if plan.is_playground() {
        return given(plan).or_else(|| playground(&plan.system));
    }
    // Clients have other numbers in a cluster of another size.
    let script = |plan: &Plan| -> Vec<_> {
        plan.workload.operations.iter().map(|planned| (planned.at_us, planned.operation.clone())).collect()
    };
    of_system(&plan.system).find(|free| script(&free.plan) == script(plan) && plan.faults.starts_with(&free.plan.faults))
}

/// The playground that the form makes of a plan's starting point.
fn given(plan: &Plan) -> Option<Compiled> {
    let question = Question::of(plan)?;
    let mut origin = playground(&plan.system)?;
    origin.plan = (question.read)(&(question.text)(plan)?, Lang::En).unwrap_or_else(|_| plan.clone());
    origin.lesson.view = question.view.to_owned();
    origin.lesson.start_us = (question.start_us)(plan);
    Some(origin)
}
