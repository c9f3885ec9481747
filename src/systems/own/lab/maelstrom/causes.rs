//! The facts that may explain a result: faults, errors, lost values and stale answers.

use super::{FaultSpan, Own, faults, final_reads};
use crate::checks::{Operation, calls};
use crate::core::raw::Members;
use crate::core::workload::{Op, Response};
use netsplit_base::EventId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::text::abridged;
use netsplit_words::{self as words, Lang};
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The most kinds of errors in a result.
const ERRORS_MAX: usize = 10;
/// The most characters of an error's text.
const TEXT_MAX: usize = 200;

/// The circumstances of a verdict.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Causes {
    /// The faults in the order of time.
    pub faults: Vec<FaultSpan>,
    /// The commonest errors that left requests without a result.
    pub errors: Vec<ErrorCount>,
    /// The number of acknowledged values that some final read lacks.
    pub lost_values: usize,
    /// The sentence about a service's stale answer during an operation of the evidence.
    pub stale_answer: Option<String>,
}

/// Errors with one code, whose texts differ at most in their digits.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct ErrorCount {
    /// The code in Maelstrom's protocol.
    pub code: i64,
    /// The text of one of them; may be empty.
    pub text: String,
    /// The number of replies.
    pub count: usize,
}

/// The code and text of each error, by the event of its arrival.
pub(super) type Errors = BTreeMap<EventId, (i64, String)>;

impl Causes {
    /// `None` for a run of another system.
    pub fn of(run: &dyn Run) -> Option<Causes> {
        let run = CheckedWorld::<Own>::of(run)?;
        let (faults, errors) = (faults::of(run.world()), commonest(errors(run)));
        Some(Causes { faults, errors, lost_values: lost_values(run), stale_answer: stale_answer(run) })
    }
}

pub(super) fn errors(run: &CheckedWorld<Own>) -> Errors {
    let bodies = run.checks().checks.clues.errors.iter().filter_map(|(event, error)| Some((*event, Members::of(error.text())?)));
    let code = |body: &Members<'_>| body.get("code").and_then(|code| code.parse().ok()).unwrap_or(0);
    bodies.map(|(event, body)| (event, (code(&body), abridged(&body.text("text").unwrap_or_default(), TEXT_MAX)))).collect()
}

fn commonest(errors: Errors) -> Vec<ErrorCount> {
    let mut kinds = BTreeMap::new();
    for (code, text) in errors.into_values() {
        kinds.entry((code, text.replace(char::is_numeric, ""))).or_insert(ErrorCount { code, text, count: 0 }).count += 1;
    }
    let mut kinds = Vec::from_iter(kinds.into_values());
    kinds.sort_by_key(|kind| Reverse(kind.count));
    kinds.truncate(ERRORS_MAX);
    kinds
}

fn lost_values(run: &CheckedWorld<Own>) -> usize {
    let results = Vec::from_iter(final_reads(run).into_iter().filter_map(|read| read.result));
    let is_lost = |value| results.iter().any(|(.., it)| matches!(it, Response::Set(set) if set.binary_search(&value).is_err()));
    let acknowledged = run.world().history().operations().iter().filter(|it| calls::response(it).is_some());
    acknowledged.filter(|it| matches!(it.request.op, Op::Broadcast(value) | Op::Insert(value) if is_lost(value))).count()
}

fn stale_answer(run: &CheckedWorld<Own>) -> Option<String> {
    let evidence = run.verdicts().into_iter().find_map(|verdict| verdict.evidence)?;
    let is_evidence = |it: &&Operation| it.returned.as_ref().is_some_and(|(_, event, _)| evidence.events.contains(event));
    // Sets and counters may be stale before their final reads, which the evidence lists itself.
    let has_keys = run.world().deployment().design.workload.has_keys();
    let shown = Vec::from_iter(run.world().history().operations().iter().filter(is_evidence).filter(|_| has_keys));
    let reads = run.checks().checks.clues.stale_reads.iter().filter(|(event, read)| {
        let is_open =
            |it: &Operation| it.returned.as_ref().is_some_and(|(end_us, ..)| (it.invoked.0..=*end_us).contains(&event.at_us));
        evidence.events.contains(&event.id) || shown.iter().any(|it| it.request.target == Some(read.reader) && is_open(it))
    });
    let (event, read) = reads.last()?;
    let [service, reader] = [event.node()?, read.reader].map(|node| run.world().deployment().design.address(node));
    let [key, seen, newest] = &read.texts;
    let at = words::time(Lang::En, event.at_us);
    Some(format!("At {at}, {reader} read {seen} from key {key} of {service}, which held {newest}. Such a stale answer is legal."))
}
