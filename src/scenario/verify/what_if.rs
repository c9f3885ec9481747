//! Checks the outcomes of the move that a lesson's ending invites, each at its example.

use super::Check;
use crate::contract::validate::OpenError;
use crate::scenario::Compiled;
use crate::scenario::measure::Reading;
use crate::sim::plan::Plan;
use crate::systems;
use crate::timeline::Session;
use crate::timeline::moving::{Press, range_of};
use crate::words::Lang;

/// A check for each outcome with an example. The examples are about the lesson's first run.
pub(super) fn checks(scenario: &Compiled) -> Result<Vec<Check>, OpenError> {
    let lesson = &scenario.lesson;
    let Some(what_if) = lesson.story.written.what_if.as_ref().filter(|_| !lesson.is_fix) else { return Ok(Vec::new()) };
    let script = scenario.performed(&scenario.plan, usize::MAX)?.plan().interventions;
    let counts: Vec<usize> = lesson.steps.iter().take(what_if.step as usize).map(|step| step.action_count()).collect();
    let own = script.iter().take(counts.iter().sum()).skip(counts.iter().rev().skip(1).sum());
    let press = Press::find(script.clone(), &own.map(|done| done.n).collect::<Vec<u32>>());
    let mut checks = Vec::new();
    for (index, outcome) in what_if.outcomes.iter().enumerate() {
        let Some(example) = outcome.example else { continue };
        let failure = match &press {
            Some(press) => why_untrue(scenario, press, example.us, index)?,
            None => Some(format!("the action of step {} cannot move", what_if.step)),
        };
        checks.push(Check { what: format!("a move leads to: {}", outcome.verdict), at_us: Some(example.us), failure });
    }
    Ok(checks)
}

fn why_untrue(scenario: &Compiled, press: &Press, at_us: u64, outcome: usize) -> Result<Option<String>, OpenError> {
    let (lesson, plan) = (&scenario.lesson, &scenario.plan);
    if !range_of(&press.script, press.indexes.clone(), lesson.start_us..=lesson.end_us, &[]).contains(&at_us) {
        return Ok(Some("the action cannot move there".to_owned()));
    }
    let moved = Plan { interventions: press.moved(at_us, plan.runs().len()), ..plan.clone() };
    let mut session = Session::open(moved, Default::default(), systems::open)?;
    session.seek_time(lesson.end_us);
    Ok(match lesson.what_if_outcome(&Reading::here(&session, Lang::En)) {
        Some((index, _)) if index == outcome => None,
        Some((_, other)) => Some(format!("the outcome is: {}", other.verdict)),
        None => Some("no outcome holds".to_owned()),
    })
}
