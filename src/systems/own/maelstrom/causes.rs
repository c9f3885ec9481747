//! The facts that may explain a result: faults, errors, lost values and stale answers.

use super::{FaultSpan, Own, faults, final_reads};
use crate::base::EventId;
use crate::contract::run::Run;
use crate::contract::system::CheckedWorld;
use crate::drawing::text::abridged;
use crate::systems::own::checks::calls;
use crate::systems::own::core::raw::Members;
use crate::systems::own::core::workload::{Op, Response};
use crate::words::{self, Lang};
use serde::Serialize;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The most kinds of errors in a result.
const ERRORS_MAX: usize = 10;
/// The most characters of an error's text.
const TEXT_MAX: usize = 200;
/// The most characters of a service's key or value.
const VALUE_MAX: usize = 24;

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
    /// The sentence about a service's last stale answer to a server of the evidence.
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
    let evidence = run.verdicts().into_iter().find_map(|verdict| verdict.witness)?;
    let reads = evidence.nodes.iter().filter_map(|node| run.checks().checks.clues.stale_reads.get(node));
    let (event, read) = reads.max_by_key(|(event, _)| event.at_us)?;
    let [service, reader] = [event.node()?, read.reader].map(|node| run.world().deployment().design.address(node));
    let [key, seen, newest] =
        [Some(&*read.key), read.seen.as_deref(), read.newest.as_deref()].map(|it| abridged(it.unwrap_or("nothing"), VALUE_MAX));
    let at = words::time(Lang::En, event.at_us);
    Some(format!("At {at}, {reader} read {seen} from key {key} of {service}, which held {newest}. Such a stale answer is legal."))
}
