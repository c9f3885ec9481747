//! A playground's suggestions. A rehearsal takes their steps unseen, and leaves a plan with ordinary actions for the page to play.

use super::compile::{Compiled, compile};
use super::diagnostic::Diagnostic;
use super::fix::changed;
use super::lesson::Lesson;
use super::measure::Reading;
use super::schema::{Scenario, Suggestion};
use netsplit_contract::inspect::FieldValue;
use netsplit_sim::plan::Plan;
use netsplit_timeline::{Config, Session, Stop};
use netsplit_toolkit as toolkit;
use netsplit_words::{self as words, Lang};
use serde::Serialize;

/// The time on screen in which the reader sees the clean run before the first step, milliseconds.
const LEAD_IN_MS: u64 = 1_500;
/// The time on screen after which a step is given up, milliseconds.
const STEP_MS_MAX: u64 = 120_000;

/// A suggestion's run, ready to be played.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct Rehearsal {
    /// The playground's plan, with the suggestion's settings and actions.
    #[cfg_attr(feature = "ts", ts(type = "Plan"))]
    pub plan: Plan,
    /// The view that shows the point.
    #[cfg_attr(feature = "ts", ts(type = "ViewName"))]
    pub view: String,
    /// Virtual time at which to start playing.
    pub start_us: u64,
    /// Virtual time at which the point is made.
    pub end_us: u64,
    /// The steps, in order.
    pub steps: Vec<RehearsedStep>,
    /// What the run shows at its end.
    pub result: String,
    /// The amount of harm by then, if the suggestion has a remedy.
    pub harm: Option<i64>,
}

/// A step of a rehearsal.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct RehearsedStep {
    /// Virtual time of its actions.
    pub at_us: u64,
    /// What they do.
    pub text: String,
}

/// The suggestions in a playground's file.
pub fn suggestions(playground: &Scenario) -> &[Suggestion] {
    playground.story.as_ref().map_or(&[], |story| &story.suggestions)
}

/// One of a suggestion's texts in a language. `part` is the end of its key.
pub fn translated<'a>(lang: Lang, playground: &Scenario, suggestion: &Suggestion, part: &str, english: &'a str) -> &'a str {
    words::scenario_text(lang, &playground.id, &format!("{}.{part}", suggestion.id)).unwrap_or(english)
}

/// Takes a suggestion's steps, with or without its remedy. Fails unless the run then shows what the suggestion says.
pub fn rehearse(playground: &Scenario, suggestion: &Suggestion, with_remedy: bool, lang: Lang) -> Result<Rehearsal, Diagnostic> {
    let failure = |message: String| Diagnostic::at(suggestion.id.as_str(), message, "");
    let text = |part: &str, english| translated(lang, playground, suggestion, part, english);
    let mut claim = &suggestion.claim;
    let mut result = text("result", &suggestion.result);
    if with_remedy {
        let remedy = suggestion.remedy.as_ref().ok_or_else(|| failure("it has no remedy".to_owned()))?;
        claim = &remedy.claim;
        result = text("remedy.result", &remedy.result);
    }
    let Compiled { plan, lesson } = compiled(playground, suggestion, with_remedy)?;
    let mut session = Session::open(plan, Config::default(), toolkit::open).map_err(|error| failure(error.to_string()))?;

    session.seek_time(first_step_us(&lesson));
    let mut steps = Vec::new();
    for (n, step) in suggestion.steps.iter().enumerate() {
        let text = text(&format!("steps.{}", n + 1), &step.text).to_owned();
        steps.push(RehearsedStep { at_us: session.cursor().moment.at_us, text });
        take_step(&mut session, &lesson, n).map_err(|why| failure(format!("step {}: {why}", n + 1)))?;
    }

    let reading = Reading::here(&session, lang);
    let result = reading.fill(result).ok_or_else(|| failure(format!("the run lacks a measure of \"{result}\"")))?;
    if !reading.holds(claim) {
        return Err(failure(format!("`{claim}` is false, so the run does not show \"{result}\"")));
    }
    let harm = match suggestion.remedy.as_ref().and_then(|remedy| reading.value(&remedy.harm)) {
        Some(FieldValue::Int(amount)) => Some(amount),
        _ => None,
    };
    let end_us = session.cursor().moment.at_us;
    Ok(Rehearsal { plan: session.plan(), view: lesson.view, start_us: lesson.start_us, end_us, steps, result, harm })
}

/// The time at which each suggestion of a playground takes its first step.
pub fn first_step_us(playground: &Lesson) -> u64 {
    playground.start_us.saturating_add(LEAD_IN_MS.saturating_mul(playground.pace_us_per_ms))
}

/// The playground as a lesson with the suggestion's steps.
pub(crate) fn compiled(playground: &Scenario, suggestion: &Suggestion, with_remedy: bool) -> Result<Compiled, Diagnostic> {
    let mut scenario = without_suggestions(playground);
    scenario.steps = suggestion.steps.clone();
    scenario.plan = changed(scenario.plan, suggestion.plan.clone());
    if suggestion.by_hand {
        scenario.plan.generator = None;
    }
    if with_remedy && let Some(remedy) = &suggestion.remedy {
        scenario.plan = changed(scenario.plan, remedy.plan.clone());
        if let Some(last) = scenario.steps.last_mut().filter(|_| !remedy.until.is_empty()) {
            last.until = remedy.until.clone();
        }
    }
    let unknown = || Diagnostic::at(suggestion.id.as_str(), "its system is unknown", "");
    let info = toolkit::info(&scenario.system).ok_or_else(unknown)?;
    compile(&scenario, info).map_err(|mut errors| errors.swap_remove(0))
}

fn take_step(session: &mut Session, lesson: &Lesson, step: usize) -> Result<(), String> {
    let mut numbers = Vec::new();
    while let Some(action) = lesson.nth_action(step, numbers.len(), session.run()) {
        numbers.push(session.act(action.map_err(|wrong| wrong.message)?).map_err(|refusal| refusal.to_string())?.n);
    }
    session.join_press(&numbers);
    let limit_us = session.cursor().moment.at_us + STEP_MS_MAX * lesson.pace_us_per_ms;
    if session.run_until(lesson.steps[step].until.clone(), limit_us) != Stop::Reached {
        return Err("its condition is never met".to_owned());
    }
    session.seek_time(session.cursor().moment.at_us + lesson.steps[step].wait_us);
    Ok(())
}

/// Only a built-in playground offers its suggestions, so a file that is made from it leaves them out.
pub(super) fn without_suggestions(playground: &Scenario) -> Scenario {
    let mut scenario = playground.clone();
    if let Some(story) = &mut scenario.story {
        story.suggestions.clear();
    }
    scenario.story.take_if(|story| *story == Default::default());
    scenario
}
