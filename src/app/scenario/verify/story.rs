//! Checks a lesson's story: its explanation in its own run, and each result in the runs that it is written for.

use super::{Check, Flaws};
use crate::changes::changes;
use crate::measure::{Reading, measures_in};
use crate::story::Explanation;
use crate::{Compiled, Story};
use netsplit_contract::validate::OpenError;
use netsplit_sim::plan::Plan;
use netsplit_timeline::{Session, StepMark};
use netsplit_words::Lang;

/// The greatest number of positions of the switches in a lesson with results.
const POSITIONS_MAX: usize = 256;

/// The checks of a story. A saved run has none, because its reader may have done anything.
pub(super) fn checks(scenario: &Compiled, flaws: &mut Flaws) -> Result<Vec<Check>, OpenError> {
    let (story, switches) = (&scenario.lesson.story, &scenario.lesson.switches);
    if *story == Story::default() || !scenario.plan.interventions.is_empty() {
        return Ok(Vec::new());
    }
    let mut checks = vec![check("the explanation is true".to_owned(), scenario, &scenario.plan, flaws)?];
    checks.extend(super::claims::checks(scenario, flaws)?);
    checks.extend(super::what_if::checks(scenario, flaws)?);
    let mut positions = if story.positions.is_empty() { Vec::new() } else { vec![Vec::new()] };
    for switch in switches {
        positions = positions.iter().flat_map(|known| (0..switch.options.len()).map(|n| [known, &[n][..]].concat())).collect();
        if positions.len() > POSITIONS_MAX {
            let failure = Some(format!("the switches have more than {POSITIONS_MAX} positions"));
            return Ok(vec![Check { what: "the results are true".to_owned(), at_us: None, failure }]);
        }
    }
    for options in positions {
        let plan = scenario.plan_at(&options);
        let switched = scenario.clone().for_plan(&plan);
        if switched.lesson.story.position.is_some() {
            let labels: Vec<&str> = switches.iter().zip(options).map(|(switch, n)| &*switch.options[n].label).collect();
            checks.push(check(format!("the result for {} is true", labels.join(", ")), &switched, &plan, flaws)?);
        }
    }
    Ok(checks)
}

fn check(what: String, scenario: &Compiled, plan: &Plan, flaws: &mut Flaws) -> Result<Check, OpenError> {
    let mut session = scenario.performed(plan, usize::MAX)?;
    let explanation = scenario.explanation(&mut session);
    if let Some(explanation) = explanation
        && let Some(end) = session.lesson().completed_at()
        && let Some(reading) = Reading::at(&mut session, end, Lang::En)
    {
        let story = &scenario.lesson.story.written;
        match explanation {
            Explanation::Lesson => flaws.examine_text("story.happened_if", &story.happened_if, &reading),
            Explanation::Result(n) => {
                flaws.examine_text(&format!("story.results[{n}].if"), &story.results[n].condition, &reading)
            }
        }
    }
    let is_true = match explanation {
        Some(Explanation::Result(_)) => !changes(&scenario.plan, plan).is_empty(),
        found => found.is_some(),
    };
    let failure = (!is_true).then(|| why_untrue(scenario, &mut session).unwrap_or_else(|| "the goal is not reached".to_owned()));
    Ok(Check { what, at_us: Some(session.point().at_us), failure })
}

fn why_untrue(scenario: &Compiled, session: &mut Session) -> Option<String> {
    let met = session.lesson().step_marks().iter().take_while(|mark| **mark != StepMark::Missed).count();
    if met < scenario.lesson.steps.len() {
        return Some(format!("the result of step {} does not come", met + 1));
    }
    let Story { written, position, .. } = &scenario.lesson.story;
    let result = position.map(|n| &written.results[n]);
    let (condition, summary) = result.map_or((&written.happened_if, &written.summary), |own| (&own.condition, &own.summary));
    let end = session.lesson().completed_at()?;
    let reading = Reading::at(session, end, Lang::En)?;
    let lacking = measures_in(summary).find(|measure| reading.value(measure).is_none());
    Some(match lacking {
        Some(measure) => format!("`{measure}` has no value"),
        None => format!("not true: {condition}{}", reading.found(condition)),
    })
}
