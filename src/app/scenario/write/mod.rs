//! Writes scenario files: a lesson for a link to carry, a run with the user's actions, or those actions as steps.

mod design;
mod fitting;
mod layout;
mod plan;
pub mod played;

use super::diagnostic::Diagnostic;
use super::recorded::Recorded;
use super::schema::{Scenario, Time};
use super::{file, library};
use netsplit_base::{Fingerprint, sorted};
use netsplit_sim::plan::Plan;
use netsplit_timeline::Session;
use netsplit_toolkit as toolkit;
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
/// It has the texts and steps of `story`. The parts that do not fit the run, such as the expectations after any change, follow as
/// comments. Fails if the format cannot express the plan.
pub fn run(plan: &Plan, story: Option<&Scenario>, until_us: u64) -> Result<String, Diagnostic> {
    question(plan, story, until_us, story.is_some_and(|story| story.hide_answers))
}

/// Like [`run`], but the caller decides whether the file opens with its answers hidden.
pub fn question(plan: &Plan, story: Option<&Scenario>, until_us: u64, hide_answers: bool) -> Result<String, Diagnostic> {
    let story = story.map(|story| Scenario { hide_answers, ..story.clone() });
    let story = story.as_ref();
    let info = toolkit::info(&plan.system).ok_or_else(|| unwritable(&format!("unknown system `{}`", plan.system)))?;
    if !plan.design.as_deref().is_none_or(design::is_writable) {
        return Err(unwritable("its design has a value that TOML lacks, such as null"));
    }
    // The story, or else the system's template, supplies the pace and the minimum duration.
    let template = story.or_else(|| library::find(toolkit::entry(&plan.system)?.template));
    let writer = Writer { plan, info, names: None };
    let end_us = last_us(plan).max(until_us).max(template.map_or(0, |template| template.plan.end.us));
    let mut bare =
        Scenario { system: plan.system.clone(), plan: writer.plan(Time { us: end_us }), hide_answers, ..Scenario::default() };
    if let Some(template) = template {
        bare.pace = template.pace;
    }
    let actions = writer.actions();
    let lesson = story.and_then(|story| fitting::RunLesson::of(story, info, plan));
    let saved = match lesson {
        Some(lesson) => lesson.save(&bare, &actions, end_us)?,
        None => round_trip(&bare, &actions)?,
    };
    if !is_same_run([plan.clone(), saved.plan], end_us) {
        return Err(unwritable("it would replay differently"));
    }
    Ok(saved.text)
}

/// The text of a scenario file, and the plan that reading it gives.
struct SavedFile {
    text: String,
    plan: Plan,
}

/// Writes a scenario with the user's actions and reads it back, so that no unreadable file is handed out.
fn round_trip(scenario: &Scenario, actions: &[Recorded]) -> Result<SavedFile, Diagnostic> {
    let text = layout::document(&unsolved(scenario), actions);
    match file::read("run.toml", &text) {
        Ok((_, compiled)) => Ok(SavedFile { text, plan: compiled.plan }),
        Err(errors) => Err(unwritable(errors.first().map_or("", |error| &error.message))),
    }
}

/// Whether a plan and its saved form give the same run up to `end_us`. Saving sorts links and verbs and spells out a second run's
/// defaults, so plans that differ are replayed and compared by fingerprint.
fn is_same_run(mut plans: [Plan; 2], end_us: u64) -> bool {
    for plan in &mut plans {
        sorted::sort_by(&mut plan.settings, |a, b| a.name.cmp(&b.name));
    }
    let [original, saved] = plans;
    original == saved || fingerprint_at(original, end_us) == fingerprint_at(saved, end_us)
}

/// Plays a plan until `end_us`; `None` if it cannot be opened.
fn fingerprint_at(plan: Plan, end_us: u64) -> Option<Fingerprint> {
    let mut session = Session::open(plan, Default::default(), toolkit::open).ok()?;
    session.seek_time_begin(end_us);
    session.finish();
    Some(session.fingerprint())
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
