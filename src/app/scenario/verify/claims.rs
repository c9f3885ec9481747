//! Checks the claim of each caption at the moment at which the reader sees it.

use super::{Check, Flaws};
use crate::Compiled;
use crate::measure::{Reading, measures_in};
use netsplit_contract::validate::OpenError;
use netsplit_timeline::Session;
use netsplit_words::Lang;

pub(super) fn checks(scenario: &Compiled, flaws: &mut Flaws) -> Result<Vec<Check>, OpenError> {
    let story = &scenario.lesson.story.written;
    if story.claims.is_empty() {
        return Ok(Vec::new());
    }
    let mut session = scenario.performed(&scenario.plan, usize::MAX)?;
    let noun = if story.walkthrough { "stop" } else { "caption" };
    let mut checks = Vec::new();
    for (index, (claim, caption)) in story.claims.iter().zip(&story.captions).enumerate() {
        if !claim.is_empty() {
            checks.push(Check {
                what: format!("the claim of {noun} {} is true", index + 1),
                at_us: session.lesson().findings().turn(index).map(|point| point.at_us),
                failure: why_untrue(&mut session, index, claim, caption, flaws),
            });
        }
    }
    Ok(checks)
}

fn why_untrue(session: &mut Session, index: usize, claim: &str, caption: &str, flaws: &mut Flaws) -> Option<String> {
    let point = session.lesson().findings().turn(index);
    let Some(reading) = point.and_then(|point| Reading::at(session, point, Lang::En)) else {
        return Some("the run does not get there".to_owned());
    };
    if !reading.holds(claim) {
        return Some(format!("not true: {claim}{}", reading.found(claim)));
    }
    flaws.examine_text(&format!("story.captions[{index}].claim"), claim, &reading);
    let lacking = measures_in(caption).find(|measure| reading.value(measure).is_none())?;
    Some(format!("`{lacking}` has no value"))
}
