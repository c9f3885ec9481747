//! A search's finding as numbered sentences.

mod links;
mod record;
mod selection;
mod setup;
mod telling;
#[cfg(test)]
mod tests;

use netsplit_base::NodeId;
use netsplit_search::Finding;
use netsplit_words::{self as words, Lang};
use record::Record;
use serde::Serialize;
use telling::Teller;

/// A finding in words.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS), ts(rename = "Counterexample"))]
pub struct FindingRow {
    /// The id of the violated property; `None` if the goal is a condition.
    pub property: Option<String>,
    /// The heading, such as `Election Safety is violated`.
    pub title: String,
    /// The checker's sentence, or the time at which the condition is met.
    pub verdict: String,
    /// The cluster's size, the broken rules, and the settings that differ from their defaults, as short phrases.
    pub setup: Vec<String>,
    /// The story of the run, oldest first. The last step reaches the goal.
    pub steps: Vec<FindingStep>,
}

/// One numbered sentence of a finding.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "ts", derive(ts_rs::TS))]
pub struct FindingStep {
    /// The sentence.
    pub text: String,
    /// The position to seek to: the number of events up to the end of the step.
    pub event: u64,
    /// Virtual time at that position, microseconds.
    pub at_us: u64,
    /// The node at which the step happens, if any.
    pub node: Option<NodeId>,
}

/// Replays a finding and describes it. A systematic finding gets one sentence per step. A guided one gets all its faults, and the
/// requests and events that explain the result best. A plan that cannot run gets only a title.
pub fn finding_rows(finding: &Finding, lang: Lang) -> FindingRow {
    let title = match &finding.property {
        Some(id) => words::format(lang, "finding.violated", &[("property", words::property_name(lang, id))]),
        None => words::format(lang, "finding.met", &[]),
    };
    let row = FindingRow { property: finding.property.clone(), title, ..FindingRow::default() };
    let Some(record) = Record::of(finding) else { return row };
    let teller = Teller { lang, record: &record };
    let verdict = match &record.verdict {
        Some(verdict) => words::verdict_sentence(lang, verdict, &record.names),
        None => words::format(lang, "finding.met.at", &[("at", &words::time(lang, finding.moment.at_us))]),
    };
    let mut setup = setup::phrases(lang, &finding.plan, &record);
    let steps = if finding.steps.is_empty() {
        let may_shrink = !finding.is_minimal && finding.position > finding.first;
        setup.extend(may_shrink.then(|| words::format(lang, "finding.unshrunk", &[])));
        let selected = selection::select(&record, finding.first as usize);
        let unlisted = selection::unlisted_requests(&record, finding.first as usize, &selected);
        setup.extend((unlisted > 0).then(|| words::format(lang, "finding.unlisted", &[("n", &unlisted.to_string())])));
        teller.story(&selected)
    } else {
        finding.steps.iter().filter_map(|step| teller.step(step.start as usize..step.end as usize)).collect()
    };
    FindingRow { verdict, setup, steps, ..row }
}
