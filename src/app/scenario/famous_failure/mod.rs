//! A playground's famous failures. Their steps are taken unseen, which leaves a plan with ordinary actions for the page to play.

mod changed;
mod played;

pub use changed::EVENTS_MAX;
pub use played::{FamousFailureEnding, PlayedFamousFailure};

use crate::compile::{Compiled, compile};
use crate::diagnostic::Diagnostic;
use crate::fix::changed;
use crate::lesson::Lesson;
use crate::measure::{Reading, split_run};
use crate::schema::{FamousFailure, Scenario};
use netsplit_base::RunSide;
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

/// A famous failure's run, ready to be played.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FamousFailureRun {
    /// The playground's plan, with the famous failure's settings and actions.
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
    pub steps: Vec<FamousFailureStep>,
    /// What the run shows at its end.
    pub result: String,
    /// The run of a pair that its last callout is about.
    pub focus: RunSide,
    /// The amount of harm by then, if the famous failure has a remedy.
    pub harm: Option<i64>,
}

/// A step of a famous failure's run.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
#[non_exhaustive]
pub struct FamousFailureStep {
    /// Virtual time of its actions.
    pub at_us: u64,
    /// What they do.
    pub text: String,
}

/// The famous failures in a playground's file.
pub fn famous_failures(playground: &Scenario) -> &[FamousFailure] {
    playground.story.as_ref().map_or(&[], |story| &story.famous_failures)
}

/// One of a famous failure's texts in a language. `part` is the end of its key.
pub fn translated<'a>(
    lang: Lang,
    playground: &Scenario,
    famous_failure: &FamousFailure,
    part: &str,
    english: &'a str,
) -> &'a str {
    words::scenario_text(lang, &playground.id, &format!("{}.{part}", famous_failure.id)).unwrap_or(english)
}

/// Takes a famous failure's steps, with or without its remedy. Fails unless the run then shows what the famous failure says.
pub fn run_famous_failure(
    playground: &Scenario,
    famous_failure: &FamousFailure,
    with_remedy: bool,
    lang: Lang,
) -> Result<FamousFailureRun, Diagnostic> {
    let problem = |message: String| Diagnostic::at(famous_failure.id.as_str(), message, "");
    let text = |part: &str, english| translated(lang, playground, famous_failure, part, english);
    let mut claim = &famous_failure.claim;
    let mut subject = &famous_failure.callout_at;
    let mut result = text("result", &famous_failure.result);
    if with_remedy {
        let remedy = famous_failure.remedy.as_ref().ok_or_else(|| problem("it has no remedy".to_owned()))?;
        claim = &remedy.claim;
        subject = &remedy.callout_at;
        result = text("remedy.result", &remedy.result);
    }
    let Compiled { plan, lesson } = compiled(playground, famous_failure, with_remedy)?;
    let mut session = Session::open(plan, Config::default(), toolkit::open).map_err(|error| problem(error.to_string()))?;

    session.seek_time(first_step_us(&lesson));
    let mut steps = Vec::new();
    for (n, step) in famous_failure.steps.iter().enumerate() {
        let text = text(&format!("steps.{}", n + 1), &step.text).to_owned();
        steps.push(FamousFailureStep { at_us: session.cursor().moment.at_us, text });
        take_step(&mut session, &lesson, n).map_err(|why| problem(format!("step {}: {why}", n + 1)))?;
    }

    let reading = Reading::here(&session, lang);
    let result = reading.fill(result).ok_or_else(|| problem(format!("the run lacks a measure of \"{result}\"")))?;
    if !reading.holds(claim) {
        return Err(problem(format!("`{claim}` is false, so the run does not show \"{result}\"")));
    }
    let harm = match famous_failure.remedy.as_ref().and_then(|remedy| reading.value(&remedy.harm)) {
        Some(FieldValue::Int(amount)) => Some(amount),
        _ => None,
    };
    let end_us = session.cursor().moment.at_us;
    let (focus, _) = split_run(subject);
    Ok(FamousFailureRun {
        plan: session.plan(),
        view: lesson.view,
        start_us: lesson.start_us,
        end_us,
        steps,
        result,
        focus,
        harm,
    })
}

/// The time at which each famous failure of a playground takes its first step.
fn first_step_us(playground: &Lesson) -> u64 {
    playground.start_us.saturating_add(LEAD_IN_MS.saturating_mul(playground.pace_us_per_ms))
}

/// The playground as a lesson with the famous failure's steps.
fn compiled(playground: &Scenario, famous_failure: &FamousFailure, with_remedy: bool) -> Result<Compiled, Diagnostic> {
    let mut scenario = without_famous_failures(playground);
    scenario.steps = famous_failure.steps.clone();
    scenario.plan = changed(scenario.plan, famous_failure.plan.clone());
    if !famous_failure.view.is_empty() {
        scenario.view = famous_failure.view.clone();
    }
    if famous_failure.by_hand {
        scenario.plan.generator = None;
    }
    if with_remedy && let Some(remedy) = &famous_failure.remedy {
        scenario.plan = changed(scenario.plan, remedy.plan.clone());
        if let Some(last) = scenario.steps.last_mut().filter(|_| !remedy.until.is_empty()) {
            last.until = remedy.until.clone();
        }
    }
    let unknown = || Diagnostic::at(famous_failure.id.as_str(), "its system is unknown", "");
    let info = toolkit::info(&scenario.system).ok_or_else(unknown)?;
    compile(&scenario, info).map_err(|mut errors| errors.swap_remove(0))
}

fn take_step(session: &mut Session, lesson: &Lesson, step: usize) -> Result<(), String> {
    let mut numbers = Vec::new();
    while let Some(action) = lesson.nth_action(step, numbers.len(), session.run()) {
        numbers.push(session.edit().act(action.map_err(|wrong| wrong.message)?).map_err(|refusal| refusal.to_string())?.n);
    }
    session.edit().join_press(&numbers);
    let limit_us = session.cursor().moment.at_us + STEP_MS_MAX * lesson.pace_us_per_ms;
    if session.run_until(lesson.steps[step].until.clone(), limit_us) != Stop::Reached {
        return Err("its condition is never met".to_owned());
    }
    session.seek_time(session.cursor().moment.at_us + lesson.steps[step].wait_us);
    Ok(())
}

/// Only a built-in playground offers its famous failures, so a file that is made from it leaves them out.
pub(crate) fn without_famous_failures(playground: &Scenario) -> Scenario {
    let mut scenario = playground.clone();
    if let Some(story) = &mut scenario.story {
        story.famous_failures.clear();
    }
    scenario.story.take_if(|story| *story == Default::default());
    scenario
}
