//! The two plans of a system's playground. `play.toml` has steady traffic. `free-play.toml` is the released plan with a few scripted
//! requests, which the system's bare name opens.

use super::compile::{Compiled, compile};
use super::library::{self, decoded};
use super::schema::Scenario;
use netsplit_sim::plan::Plan;
use netsplit_timeline::Predicate;
use netsplit_toolkit::given::Question;
use netsplit_toolkit::{info, linked};
use netsplit_words::Lang;
use std::sync::LazyLock;

/// A system's free play.
#[derive(Clone, Debug)]
pub struct FreePlay {
    /// Its number among those that the system has released, from 0 for the oldest. Links store it.
    pub edition: u32,
    /// Its plan, view and pace.
    pub scenario: Compiled,
}

/// The free plays and playgrounds of all linked systems.
pub(super) fn all() -> &'static [Scenario] {
    static ALL: LazyLock<Vec<Scenario>> =
        LazyLock::new(|| linked().iter().flat_map(|package| decoded(package.free_play)).collect());
    &ALL
}

pub(super) fn is_playground(scenario: &Scenario) -> bool {
    scenario.id.ends_with("/play")
}

/// The id of a system's playground.
pub fn playground_id(system: &str) -> String {
    format!("{system}/play")
}

/// A system's scenario `SYSTEM/play`.
pub fn playground(system: &str) -> Option<Compiled> {
    library::compiled(&playground_id(system))?.ok()
}

/// The playground that a plan started from; `None` if it lacks the setting `playground`.
pub(super) fn playground_of(plan: &Plan) -> Option<Compiled> {
    if !plan.is_playground() {
        return None;
    }
    given(plan).or_else(|| playground(&plan.system))
}

/// A system's free play, followed by the earlier one in its folder `released`.
pub fn of_system(system: &str) -> impl Iterator<Item = FreePlay> {
    let written = all().iter().filter(move |scenario| scenario.system == system && !is_playground(scenario));
    let editions = (0..written.clone().count() as u32).rev();
    written.zip(editions).filter_map(|(written, edition)| {
        let scenario = compile(written, info(&written.system)?).ok()?;
        Some(FreePlay { edition, scenario })
    })
}

/// Whether a plan has a free play's scripted requests and faults.
pub fn has_script_of(free_play: &Plan, plan: &Plan) -> bool {
    // Clients have other numbers in a cluster of another size.
    let script = |plan: &Plan| -> Vec<_> {
        plan.workload.operations.iter().map(|planned| (planned.at_us, planned.operation.clone())).collect()
    };
    script(free_play) == script(plan) && plan.faults.starts_with(&free_play.faults)
}

impl Compiled {
    /// Whether this is a playground to which no author has added a task.
    pub fn is_only_playground(&self) -> bool {
        let Compiled { plan, lesson } = self;
        let has_goal = lesson.goal != Predicate::Time { at_us: lesson.end_us };
        plan.is_playground() && lesson.steps.is_empty() && lesson.challenge.is_none() && lesson.exercise.is_none() && !has_goal
    }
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
