//! The operations of a run as the History view lists them, with the final reads and the check that judges them.

use super::Own;
use super::checks::{Operation, calls, notes};
use super::core::client::{Client, final_read};
use super::core::design::Design;
use super::core::message::Message;
use super::core::node::Node;
use super::core::workload::{Op, Request, Response};
use super::excerpt;
use super::journal::Journal;
use super::requests::{plain, response_text};
use crate::lab::checks::property;
use netsplit_base::{EventId, NodeId, OpId};
use netsplit_contract::verdict::{Status, Verdict};
use netsplit_judge as judge;
use netsplit_node::Outcome;
use netsplit_sim::World;
use netsplit_sim::trace::Event;
use netsplit_toolkit::programs::Listed;
use netsplit_words::{self as words, Lang};

/// The properties that all workloads have.
const GENERAL: [&str; 3] = [property::CodeRuns, property::ReplyShape, property::RequestsSucceed];
/// The properties of a whole history. The reply at which one fails need not be a part of its evidence.
const WHOLE: [&str; 4] = [property::KafkaLogs, property::TxnIsolation, property::EnoughSucceed, property::RequestsResume];

/// The latest round of final reads, or the one that failed. Each read has the cause of its outcome, or else its own event.
#[derive(Clone, Default)]
pub(super) struct FinalReads(Vec<(Operation, EventId)>);

impl FinalReads {
    /// The round that a client starts in this event.
    pub(super) fn begin(event: &Event, design: &Design) -> FinalReads {
        let read = |server| {
            let request = Request { op: final_read(design.workload)?, target: Some(NodeId(server)), probe: None };
            let (op, invoked) = (OpId { client: event.node()?, n: 0 }, (event.at_us, event.id));
            Some((Operation { op, process: 0, request, invoked, returned: None }, event.id))
        };
        FinalReads((0..design.servers).filter_map(read).collect())
    }

    /// Ends the reads that the client no longer waits for. `reply` is the message that it has just received.
    pub(super) fn follow(&mut self, event: &Event, client: &Client, reply: Option<&Message>) {
        for (read, cause) in self.0.iter_mut().filter(|(read, _)| read.returned.is_none() && Some(read.op.client) == event.node())
        {
            if read.request.target.is_some_and(|server| !client.awaits_final_read(server)) {
                let outcome = reply.and_then(|reply| read.request.op.outcome(reply, &reply.body()).ok());
                (read.returned, *cause) = (Some((event.at_us, event.id, outcome.unwrap_or(Outcome::Unknown))), event.cause);
            }
        }
    }
}

/// Whether the operation is a part of a violation's evidence. `final_reply` is the cause of a final read's outcome.
fn is_evidence(operation: &Operation, final_reply: Option<EventId>, verdict: &Verdict) -> bool {
    let reply = operation.returned.as_ref().filter(|_| !WHOLE.contains(&verdict.property)).map(|(_, event, _)| *event);
    let event = final_reply.or(reply).unwrap_or(operation.invoked.1);
    let Some(evidence) = &verdict.evidence else { return false };
    let is_silent = final_reply.is_some() && calls::response(operation).is_none() && !GENERAL.contains(&verdict.property);
    evidence.events.contains(&event)
        || (is_silent && operation.request.target.is_some_and(|server| evidence.nodes.contains(&server)))
}

pub(super) fn listed(world: &World<Own>, journal: &Journal, verdict: &Verdict) -> Vec<Listed> {
    let requested = world.history().operations().iter().map(|operation| row(operation, None, verdict));
    let reads = journal.final_reads.0.iter().map(|(read, reply)| row(read, Some(*reply), verdict));
    requested.chain(reads).collect()
}

fn row(operation: &Operation, final_reply: Option<EventId>, verdict: &Verdict) -> Listed {
    Listed {
        client: operation.op.client,
        invoked: operation.invoked,
        returned: operation.returned.as_ref().map(|(at_us, event, _)| (*at_us, *event)),
        outcome: match operation.returned {
            Some((.., Outcome::Ok(_))) => judge::Outcome::Ok,
            Some((.., Outcome::Fail)) => judge::Outcome::Fail,
            _ => judge::Outcome::Unknown,
        },
        is_evidence: is_evidence(operation, final_reply, verdict),
    }
}

pub(super) fn label(world: &World<Own>, journal: &Journal, lang: Lang, place: usize) -> String {
    let requested = world.history().operations();
    let (operation, final_reply) = match requested.get(place) {
        Some(operation) => (operation, None),
        None => {
            let (read, reply) = &journal.final_reads.0[place - requested.len()];
            (read, Some(*reply))
        }
    };
    let (Request { op, target, .. }, response) = (&operation.request, calls::response(operation));
    let mut label = if final_reply.is_some() { words::word(lang, "own.final-read") } else { op.type_name() }.to_owned();
    // The result of a transaction repeats its steps.
    if !matches!((op, response), (Op::Txn(_), Some(_))) {
        label.extend(op.fields().iter().map(|(_, value)| format!(" {}", plain(value))));
    }
    if let Node::Client(client) = world.core(operation.op.client) {
        label += &format!(" (n{})", target.unwrap_or(client.own_server).0);
    }
    match response {
        None | Some(Response::Done) => label,
        Some(Response::Set(values)) => {
            let missing = final_reply.and(journal.absence()).map(|absence| absence.value);
            format!("{label}: {}", set_text(values, missing))
        }
        Some(result) => format!("{label}: {}", response_text(result)),
    }
}

/// A set as on a server's card: its end, or the part around a missing value.
fn set_text(values: &[i64], missing: Option<i64>) -> String {
    let json = netsplit_json::to_value(values).to_string();
    let around = missing.filter(|_| !values.is_empty()).and_then(|value| excerpt::field_around("", &json, value));
    around.unwrap_or_else(|| excerpt::field("", &json)).wordings().next().unwrap_or_default()
}

pub(super) fn decisive(verdicts: Vec<Verdict>) -> Option<Verdict> {
    verdicts
        .into_iter()
        .filter(|it| it.note.kind.key != notes::TEST_OPEN.key)
        .min_by_key(|it| (it.status != Status::Violated, it.status == Status::Holds, GENERAL.contains(&it.property)))
}
