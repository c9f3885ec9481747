//! The requests and replies behind a violation.

use super::causes::{Errors, errors};
use super::{Own, final_reads};
use crate::checks::Operation;
use crate::core::workload::{Op, Request, Response};
use crate::lab::checks::property;
use crate::requests::{request_text, response_text};
use netsplit_base::NodeId;
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::verdict::Verdict;
use netsplit_node::Outcome;
use netsplit_words::{Lang, operations};
use serde::Serialize;
use std::collections::BTreeSet;

/// A request with its outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Exchange {
    /// The time of the request.
    pub at_us: u64,
    /// The address of the sender, such as `c1`.
    pub client: String,
    /// The address of the receiver, such as `n0`.
    pub server: String,
    /// The type and the arguments.
    pub request: String,
    /// The result, or the reason why there is none.
    pub outcome: String,
}

/// The operations that a verdict points at, in the order of their requests.
pub(super) fn of(run: &CheckedWorld<Own>, verdict: &Verdict) -> Vec<Exchange> {
    let Some(evidence) = &verdict.evidence else { return Vec::new() };
    let (own, missing) = (run.world().deployment(), run.checks().checks.missing());
    let errors = errors(run);
    let events = BTreeSet::from_iter(evidence.events.iter().copied());
    // These checks end in an event that has nothing to do with their evidence.
    let is_late = [property::KafkaLogs, property::TxnIsolation, property::EnoughSucceed].contains(&verdict.property);
    let has_ended = |it: &Operation| it.returned.as_ref().is_some_and(|(_, event, _)| events.contains(event));
    let is_shown = |it: &&Operation| events.contains(&it.invoked.1) || (!is_late && has_ended(it));
    let ordinary = run.world().history().operations().iter().filter(is_shown).map(|it| exchange(own, it, verdict, &errors));
    let finals = final_reads(run).into_iter().filter_map(|read| {
        let (_, _, response) = read.result.filter(|(_, event, _)| events.contains(event))?;
        let outcome = match (response, &missing) {
            (Response::Set(values), Some(missing)) => format!("a set of {} without {}", values.len(), missing.value),
            (Response::Set(values), None) => format!("a set of {}", values.len()),
            _ => response_text(response),
        };
        let [client, server] = [NodeId(own.design.first_client()), read.server].map(|node| own.design.address(node));
        Some(Exchange { at_us: read.invoked_us, client, server, request: "final read".to_owned(), outcome })
    });
    ordinary.chain(finals).collect()
}

fn exchange(own: &Own, operation: &Operation, verdict: &Verdict, errors: &Errors) -> Exchange {
    let (at_us, Request { op, target, .. }) = (operation.invoked.0, operation.request.clone());
    let request = match (&op, &operation.returned) {
        (Op::Txn(_), Some((.., Outcome::Ok(_)))) => op.type_name().to_owned(),
        (Op::Send { key, message }, _) => format!("send {message} to key {key}"),
        _ => operations::request(Lang::En, "own", &request_text(&Request { op, target: None, probe: None })),
    };
    let outcome = match &operation.returned {
        Some((.., Outcome::Ok(Response::Number(offset)))) if verdict.property == property::KafkaLogs => {
            format!("offset {offset}")
        }
        Some((.., Outcome::Ok(response))) => response_text(response),
        Some((.., Outcome::Fail)) => "refused".to_owned(),
        Some(_) if verdict.property == property::ReplyShape => "a malformed reply".to_owned(),
        Some((end_us, ..)) if end_us - at_us < own.timing.timeout_us => "an error that leaves the outcome unknown".to_owned(),
        _ => "no reply".to_owned(),
    };
    let outcome = match operation.returned.as_ref().and_then(|(_, event, _)| errors.get(event)) {
        Some((code, text)) if text.is_empty() => format!("{outcome} (code {code})"),
        Some((code, text)) => format!("{outcome} (code {code}: {text})"),
        None => outcome,
    };
    let server = target.map(|server| own.design.address(server)).unwrap_or_default();
    Exchange { at_us, client: own.design.address(operation.op.client), server, request, outcome }
}
