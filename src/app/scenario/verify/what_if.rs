//! Checks the outcomes of the move that a lesson's ending invites, each at its example.

use super::{Check, Flaws};
use crate::measure::Reading;
use crate::{Compiled, Lesson};
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::Plan;
use netsplit_timeline::Session;
use netsplit_timeline::moving::{Press, range_of};
use netsplit_toolkit as toolkit;
use netsplit_words::Lang;

/// A check for each outcome with an example. The examples are about the lesson's first run.
pub(super) fn checks(scenario: &Compiled, flaws: &mut Flaws) -> Result<Vec<Check>, OpenError> {
    let lesson = &scenario.lesson;
    let Some(what_if) = lesson.story.written.what_if.as_ref().filter(|_| !lesson.is_fix) else { return Ok(Vec::new()) };
    let scripted = scenario.performed(&scenario.plan, usize::MAX)?;
    let script = scripted.plan().interventions;
    let counts: Vec<usize> = lesson.steps.iter().take(what_if.step as usize).map(|step| step.action_count()).collect();
    let own = script.iter().take(counts.iter().sum()).skip(counts.iter().rev().skip(1).sum());
    let press = Press::find(script.clone(), &own.map(|done| done.n).collect::<Vec<u32>>());
    let mut checks = Vec::new();
    for (index, outcome) in what_if.outcomes.iter().enumerate() {
        let Some(example) = outcome.example else { continue };
        let mut what = format!("a move leads to: {}", outcome.verdict);
        let failure = match &press {
            None => Some(format!("the action of step {} cannot move", what_if.step)),
            Some(press) if !can_move(lesson, press, example.us) => Some("the action cannot move there".to_owned()),
            Some(press) => {
                let mut session = moved_to_ending(scenario, &scripted, press, example.us)?;
                let failure = why_untrue(lesson, &session, index);
                let path = format!("story.what_if.outcomes[{index}].if");
                flaws.examine_text(&path, &outcome.condition, &Reading::here(&session, Lang::En));
                if failure.is_some() {
                    session.seek_time(lesson.end_us);
                    if why_untrue(lesson, &session, index).is_none() {
                        what.push_str(", but only after the ending that the page shows; set `story.what_if.end`");
                    }
                }
                failure
            }
        };
        checks.push(Check { what, at_us: Some(example.us), failure });
    }
    Ok(checks)
}

fn can_move(lesson: &Lesson, press: &Press, at_us: u64) -> bool {
    range_of(&press.script, press.indexes.clone(), lesson.first_move_us()..=lesson.end_us, &[]).contains(&at_us)
}

fn moved_to_ending(scenario: &Compiled, scripted: &Session, press: &Press, at_us: u64) -> Result<Session, OpenError> {
    let plan = &scenario.plan;
    let moved = Plan { interventions: press.moved(at_us, plan.runs().len()), ..plan.clone() };
    let mut session = Session::open(moved, Default::default(), toolkit::open)?;
    session.guide().set_steps(scenario.steps_of(plan));
    session.guide().set_scripted_run(scripted);
    while !session.guide().approach_ending(scenario.lesson.end_us, u64::MAX, u64::MAX) {}
    Ok(session)
}

fn why_untrue(lesson: &Lesson, session: &Session, outcome: usize) -> Option<String> {
    match lesson.what_if_outcome(&Reading::here(session, Lang::En)) {
        Some((index, _)) if index == outcome => None,
        Some((_, other)) => Some(format!("the outcome is: {}", other.verdict)),
        None => Some("no outcome holds".to_owned()),
    }
}
