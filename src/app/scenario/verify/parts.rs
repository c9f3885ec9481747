//! Checks that the parts of a challenge's goal agree with the goal.

use super::{Check, Flaws};
use crate::Compiled;
use crate::measure::Reading;
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::Plan;
use netsplit_words::Lang;

/// Checks the parts in a run of `plan`, which the report calls `run`. `None` if the goal has no parts.
pub(super) fn check(scenario: &Compiled, plan: &Plan, run: &str, flaws: &mut Flaws) -> Result<Option<Check>, OpenError> {
    let Some(challenge) = scenario.lesson.challenge.as_ref().filter(|it| !it.parts.is_empty()) else { return Ok(None) };
    let mut session = scenario.played_to_limit(plan.clone())?;
    let Some(end) = session.lesson().step_ends().pop().flatten() else { return Ok(None) };
    Ok(Reading::at(&mut session, end.point, Lang::En).map(|reading| {
        for (index, part) in challenge.parts.iter().enumerate() {
            flaws.examine_text(&format!("challenge.parts[{index}].if"), &part.written.condition, &reading);
        }
        let marks = scenario.part_marks(plan, &reading);
        let parts = || challenge.parts.iter().map(|part| &part.written).zip(&marks);
        let unexplained = parts().find(|(part, mark)| mark.reason.is_none() && !part.reasons.is_empty());
        let failure = match parts().find(|(_, mark)| !mark.met) {
            Some((part, _)) if end.met => {
                Some(format!("the goal is reached, but `{}` is not met{}", part.text, reading.found(&part.condition)))
            }
            None if !end.met => Some("all parts are met, but the goal is not reached".to_owned()),
            _ => unexplained.map(|(part, _)| format!("no reason of `{}` applies", part.text)),
        };
        Check { what: format!("the goal's parts explain {run}"), at_us: Some(end.point.at_us), failure }
    }))
}
