//! Writes scenario files: a lesson for a link to carry, a run with the user's actions, or those actions as steps.

mod design;
mod layout;
mod plan;
pub(crate) mod played;

use super::changes::changes;
use super::diagnostic::Diagnostic;
use super::schema::{Scenario, Time};
use super::{compile, file, library};
use crate::base::sorted;
use crate::contract::program::with_code;
use crate::sim::plan::Plan;
use crate::systems;
use crate::timeline::Session;
use plan::Writer;

/// A scenario as TOML. Links and saved runs carry this text, so the author's comments and a challenge's solution stay private.
pub fn lesson(scenario: &Scenario) -> String {
    layout::document(&unsolved(scenario), &[])
}

/// The scenario without a challenge's solution and the expectations about it.
fn unsolved(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    if let Some(challenge) = &mut scenario.challenge {
        challenge.solution = None;
        scenario.expect.clear();
    }
    scenario
}

/// A scenario file that replays a run with the same fingerprint. It lasts at least until `until_us`.
///
/// It has the texts and steps of `story` unless the run has other settings or broken rules. It has the
/// expectations only if the run is unchanged. Fails if the format cannot express the plan.
pub fn run(plan: &Plan, story: Option<&Scenario>, until_us: u64) -> Result<String, Diagnostic> {
    let info = systems::info(&plan.system).ok_or_else(|| unwritable(&format!("unknown system `{}`", plan.system)))?;
    if !plan.design.as_deref().is_none_or(design::is_writable) {
        return Err(unwritable("its design has a value that TOML lacks, such as null"));
    }
    let template = story.or_else(|| library::find(systems::entry(&plan.system)?.template));
    let writer = Writer { plan, info, names: None };
    let end_us = last_us(plan).max(until_us).max(template.map_or(0, |template| template.plan.end.us));
    let (written, actions) = (writer.plan(Time { us: end_us }), writer.actions());
    let readable = |scenario: &Scenario| {
        let text = layout::document(&unsolved(scenario), &actions);
        file::read("run.toml", &text).map(|(_, compiled)| (text, compiled.plan))
    };
    let is_fix = |story: &&Scenario| compile(story, info).is_ok_and(|compiled| compiled.for_plan(plan).lesson.is_fix);
    let fixed = story.filter(is_fix).and_then(Scenario::fixed);
    // The fix of a search never reaches its goal, so it is no lesson by itself.
    let story = story.filter(|story| fixed.is_none() || story.search.is_none());
    let with_lesson = story.map(|story| fixed.as_ref().unwrap_or(story)).and_then(|story| {
        let original = compile(story, info).ok()?;
        if original.plan == *plan && original.lesson.end_us == end_us {
            return Some(story.clone());
        }
        let applies = match story.exercise {
            Some(_) => has_same_tests(&original.plan, plan),
            None => changes(&original.plan, plan).is_empty(),
        };
        applies.then(|| Scenario { plan: written.clone(), expect: Vec::new(), twin: None, fix: None, ..story.clone() })
    });
    let bare = Scenario { system: plan.system.clone(), plan: written, ..Scenario::default() };
    let bare = Scenario { pace: template.map_or(bare.pace, |template| template.pace), ..bare };
    let saved = with_lesson.and_then(|with_lesson| readable(&with_lesson).ok()).map_or_else(|| readable(&bare), Ok);
    let (text, read) = saved.map_err(|wrong| unwritable(wrong.first().map_or("", |wrong| &wrong.message)))?;
    if is_same_run([plan.clone(), read], end_us) { Ok(text) } else { Err(unwritable("it would replay differently")) }
}

/// Whether two plans differ only in what the tests of an exercise replace: code, seed, faults and actions.
fn has_same_tests(a: &Plan, b: &Plan) -> bool {
    let tested = |plan| Plan { seed: 0, faults: Vec::new(), interventions: Vec::new(), ..with_code(plan, "") };
    tested(a) == tested(b)
}

/// A file sorts links and verbs and spells out a second run's defaults. Only a replay shows whether that matters.
fn is_same_run(mut plans: [Plan; 2], end_us: u64) -> bool {
    plans.iter_mut().for_each(|plan| sorted::sort_by(&mut plan.settings, |a, b| a.name.cmp(&b.name)));
    if plans[0] == plans[1] {
        return true;
    }
    let [original, saved] = plans.map(|plan| {
        let mut session = Session::open(plan, Default::default(), systems::open).ok()?;
        session.seek_time_begin(end_us);
        session.finish();
        Some(session.fingerprint())
    });
    original == saved
}

/// The time of the last fault, operation or action.
fn last_us(plan: &Plan) -> u64 {
    let faults = plan.faults.iter().map(|fault| fault.at_us);
    let operations = plan.workload.operations.iter().map(|planned| planned.at_us);
    faults.chain(operations).chain(plan.interventions.iter().map(|done| done.at.at_us)).max().unwrap_or(0)
}

fn unwritable(why: &str) -> Diagnostic {
    Diagnostic::at("", format!("A scenario file cannot hold this run: {why}."), "Keep it as a link or as JSON.")
}
