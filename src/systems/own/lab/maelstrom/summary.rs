//! The verdicts and figures of a run.

use super::{Exchange, Latencies, Own, evidence, final_reads, latency};
use crate::lab::checks::property;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_node::Outcome;
use netsplit_words::{Lang, Names, final_verdict_sentence, property_name};
use serde::{Serialize, Serializer};

/// The result of a test.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Summary {
    /// The worst status among the checks.
    #[serde(serialize_with = "status_name")]
    pub status: Status,
    /// The workload's name.
    pub workload: &'static str,
    /// The number of programs.
    pub nodes: u16,
    /// The number of clients.
    pub clients: u16,
    /// The isolation levels, if the workload has transactions.
    pub consistency_models: Option<String>,
    /// The checks, the most telling first.
    pub checks: Vec<Check>,
    /// The body of the first reply that a client could not read.
    pub malformed_reply: Option<String>,
    /// All operations, with the final reads.
    pub operations: Operations,
    /// The operations of each type, in alphabetical order.
    pub operations_by_type: Vec<Operations>,
    /// The messages that arrived or were lost.
    pub messages: Messages,
    /// The times until no read missed a value any more, if the workload has a set.
    pub stable_latency: Option<Latencies>,
    /// The time of the last outcome.
    pub ended_us: u64,
}

/// The verdict on one property.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Check {
    /// The property's id.
    pub property: &'static str,
    /// The property's name for readers.
    pub name: &'static str,
    /// The result of the check.
    #[serde(serialize_with = "status_name")]
    pub status: Status,
    /// The reason for the status.
    pub sentence: String,
    /// The operations that show a violation.
    pub evidence: Vec<Exchange>,
}

/// Operations by outcome.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Operations {
    /// The type of their requests, or `all`.
    pub name: &'static str,
    /// The number of requests.
    pub count: usize,
    /// The number with a result.
    pub ok: usize,
    /// The number that certainly had no effect.
    pub fail: usize,
    /// The number that may have had an effect.
    pub unknown: usize,
    /// The times from request to result.
    pub latency: Option<Latencies>,
}

/// Counts of messages.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Messages {
    /// The number with those of clients.
    pub all: u64,
    /// The number between servers or services.
    pub servers: u64,
    /// `servers` divided by the operations. As in Maelstrom, a commit of offsets counts as a part of its poll.
    pub per_operation: f64,
}

/// An operation's type, its outcome, and the times of its request and its end.
type Span = (&'static str, Outcome<()>, u64, u64);

impl Summary {
    /// `None` for a run of another system.
    pub fn of(run: &dyn Run) -> Option<Summary> {
        let run = CheckedWorld::<Own>::of(run)?;
        let (design, seen, checks, spans) = (&run.world().deployment().design, &run.checks().checks, checks(run), spans(run));
        let requests = spans.iter().filter(|(name, ..)| *name != "commit_offsets").count().max(1);
        Some(Summary {
            status: checks.first()?.status,
            workload: design.workload.name(),
            nodes: design.servers,
            clients: design.clients,
            consistency_models: design.workload.has_transactions().then(|| run.world().deployment().levels.to_string()),
            checks,
            malformed_reply: seen.malformed.as_ref().map(|message| message.text().to_owned()),
            operations: operations("all", &spans),
            operations_by_type: spans.chunk_by(|a, b| a.0 == b.0).map(|spans| operations(spans[0].0, spans)).collect(),
            messages: Messages {
                all: seen.messages,
                servers: seen.server_messages,
                per_operation: seen.server_messages as f64 / requests as f64,
            },
            stable_latency: latency::stable(run),
            ended_us: spans.iter().map(|(.., end_us)| *end_us).max().unwrap_or(0),
        })
    }
}

fn checks(run: &CheckedWorld<Own>) -> Vec<Check> {
    let (mut verdicts, names) = (run.verdicts(), Names::of(run));
    verdicts.sort_by_key(|verdict| match (verdict.status, verdict.property) {
        (Status::Violated, _) => 0,
        (Status::Unknown, property::RequestsSucceed) => 1,
        (Status::Unknown, _) => 2,
        (Status::Holds, property::CodeRuns | property::ReplyShape | property::RequestsSucceed | property::EnoughSucceed) => 4,
        (Status::Holds, _) => 3,
    });
    let check = |verdict: &Verdict| Check {
        property: verdict.property,
        name: property_name(Lang::En, verdict.property),
        status: verdict.status,
        sentence: final_verdict_sentence(Lang::En, verdict, &names),
        evidence: evidence::of(run, verdict),
    };
    verdicts.iter().map(check).collect()
}

/// All operations, sorted by type.
fn spans(run: &CheckedWorld<Own>) -> Vec<Span> {
    let ordinary = run.world().history().operations().iter().map(|it| {
        let (outcome, end_us) = match it.returned {
            Some((at_us, _, Outcome::Ok(_))) => (Outcome::Ok(()), at_us),
            Some((at_us, _, Outcome::Fail)) => (Outcome::Fail, at_us),
            Some((at_us, ..)) => (Outcome::Unknown, at_us),
            None => (Outcome::Unknown, it.invoked.0),
        };
        (it.request.op.type_name(), outcome, it.invoked.0, end_us)
    });
    let finals = final_reads(run).into_iter().map(|it| match it.result {
        Some((at_us, ..)) => (it.op.type_name(), Outcome::Ok(()), it.invoked_us, at_us),
        None => (it.op.type_name(), Outcome::Unknown, it.invoked_us, it.invoked_us),
    });
    let mut spans: Vec<Span> = ordinary.chain(finals).collect();
    spans.sort_by_key(|(name, ..)| *name);
    spans
}

fn operations(name: &'static str, spans: &[Span]) -> Operations {
    let with = |outcome: Outcome<()>| spans.iter().filter(move |span| span.1 == outcome);
    let [ok, fail, unknown] = [Outcome::Ok(()), Outcome::Fail, Outcome::Unknown].map(|outcome| with(outcome).count());
    let latency = Latencies::of(with(Outcome::Ok(())).map(|(.., start_us, end_us)| end_us - start_us).collect());
    Operations { name, count: spans.len(), ok, fail, unknown, latency }
}

/// The names that `netsplit check` prints.
fn status_name<S: Serializer>(status: &Status, to: S) -> Result<S::Ok, S::Error> {
    to.serialize_str(if *status == Status::Holds { "passes" } else { status.name() })
}
