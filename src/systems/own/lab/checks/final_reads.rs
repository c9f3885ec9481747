//! Puts one round of final reads before the judge of eventual consistency, and words its findings.

use super::calls::{history_of, meaning, response};
use super::{Operation, Own, node_set, notes};
use crate::core::node::Node;
use crate::core::workload::{Op, Response};
use netsplit_base::{EventId, NodeId, Note, sorted};
use netsplit_contract::consistency::Meaning;
use netsplit_judge::{self as judge, Budget, History, Judgment, converges};
use netsplit_node::Outcome;
use netsplit_sim::World;

/// An acknowledged value that some servers lack in the end.
#[derive(Clone, Debug)]
pub(crate) struct Missing {
    pub(crate) value: i64,
    pub(crate) nodes: Vec<NodeId>,
}

/// A fault in the results, with the servers that gave them and the events of the update concerned.
pub(super) struct Finding {
    pub(super) note: Note,
    pub(super) nodes: Vec<NodeId>,
    pub(super) events: Vec<EventId>,
    pub(super) missing: Option<Missing>,
}

impl Finding {
    fn new(note: Note, nodes: &[NodeId]) -> Finding {
        Finding { note, nodes: nodes.to_vec(), events: Vec::new(), missing: None }
    }
}

/// The results of the servers that have answered, and their run.
pub(super) struct Round<'a> {
    pub(super) world: &'a World<Own>,
    pub(super) results: &'a [(NodeId, Response)],
}

impl Round<'_> {
    /// Two servers with different results.
    pub(super) fn disagreement(&self) -> Option<Finding> {
        let (first, result) = self.results.first()?;
        let (other, _) = self.results.iter().find(|(_, other)| other != result)?;
        Some(Finding::new(Note::new(&notes::FINAL_DIFFER, [node_set(self.world, &[*first, *other])]), &[*first, *other]))
    }

    /// A result that lacks an update acknowledged until `due_us`, or holds one that never took effect.
    pub(super) fn wrong_result(&self, due_us: u64) -> Option<Finding> {
        let is_effective = |it: &&Operation| !it.request.op.is_read() && !matches!(it.returned, Some((.., Outcome::Fail)));
        let updates: Vec<&Operation> = self.world.history().operations().iter().filter(is_effective).collect();
        self.results.chunk_by(|a, b| a.1 == b.1).map(|equal| &equal[0]).find_map(|(server, result)| {
            let history = with_read(&updates, due_us, result);
            let judgment = converges(&history, &[updates.len() as u32], Budget::default()).judgment;
            let Judgment::Violated(evidence) = judgment else { return None };
            match (result, updates.get(*evidence.operations.first()? as usize)) {
                (Response::Number(sum), _) => Some(wrong_sum(*server, *sum, &updates)),
                (_, Some(missed)) => self.missing(missed),
                (_, None) => refused_value(*server, result, &updates),
            }
        })
    }

    /// An earlier read that holds a refused update, or a count that no selection of the additions gives.
    pub(super) fn invention(&self) -> Option<Finding> {
        let call = |operation: &Operation| match meaning(&operation.request.op, response(operation)) {
            Meaning::Call(key, call) => Some((key, call)),
            _ => None,
        };
        let (history, operations) = history_of(self.world.history(), &call);
        // No read of this history is final, so the judge looks only for invented values.
        let Judgment::Violated(evidence) = converges(&history, &[u32::MAX], Budget::default()).judgment else { return None };
        let read = operations[*evidence.operations.first()? as usize];
        let Node::Client(client) = self.world.core(read.op.client) else { return None };
        let (server, (_, answered, _)) = (read.request.target.unwrap_or(client.own_server), read.returned.as_ref()?);
        let note = match response(read)? {
            Response::Number(sum) => Note::new(&notes::COUNTER_TOTAL_INVENTED, [server.0.into(), *sum as u64]),
            _ => {
                let refused = number(operations[*evidence.sources.first()? as usize])?;
                Note::new(&notes::VALUES_SPREAD_REFUSED, [server.0.into(), refused as u64])
            }
        };
        Some(Finding { events: vec![read.invoked.1, *answered], ..Finding::new(note, &[server]) })
    }

    fn missing(&self, update: &Operation) -> Option<Finding> {
        let (value, (acknowledged_us, acknowledged)) = (number(update)?, acknowledgment(update)?);
        let lacking = self.results.iter().filter(|(_, result)| !elements(result).contains(&value));
        let mut nodes: Vec<NodeId> = lacking.map(|(server, _)| *server).collect();
        sorted::sort_by(&mut nodes, Ord::cmp);
        Some(Finding {
            note: Note::new(&notes::VALUES_SPREAD_VIOLATED, [value as u64, node_set(self.world, &nodes), acknowledged_us]),
            events: vec![update.invoked.1, acknowledged],
            missing: Some(Missing { value, nodes: nodes.clone() }),
            nodes,
        })
    }
}

/// The updates one after the other, then the read. Updates that were not acknowledged until `due_us` are optional.
fn with_read(updates: &[&Operation], due_us: u64, result: &Response) -> History {
    let read = if matches!(result, Response::Set(_)) { Op::ReadSet } else { Op::ReadCounter };
    let is_due = |update| acknowledgment(update).is_some_and(|(at_us, _)| at_us <= due_us);
    let calls = updates.iter().map(|update| (&update.request.op, is_due(update))).chain([(&read, true)]);
    let operations = calls.zip(0..).filter_map(|((op, is_required), n)| {
        let Meaning::Call(key, call) = meaning(op, Some(result)) else { return None };
        let outcome = if is_required { judge::Outcome::Ok } else { judge::Outcome::Unknown };
        Some(judge::Operation { client: n, key, call, outcome, invoked: 2 * n, returned: 2 * n + 1 })
    });
    History { operations: operations.collect(), initial: Vec::new() }
}

fn wrong_sum(server: NodeId, sum: i64, updates: &[&Operation]) -> Finding {
    let expected: i64 = updates.iter().filter_map(|update| acknowledgment(update).and(number(update))).sum();
    Finding::new(Note::new(&notes::COUNTER_TOTAL_VIOLATED, [server.0.into(), sum as u64, expected as u64]), &[server])
}

fn refused_value(server: NodeId, result: &Response, updates: &[&Operation]) -> Option<Finding> {
    let mut effective: Vec<i64> = updates.iter().filter_map(|update| number(update)).collect();
    sorted::sort_by(&mut effective, Ord::cmp);
    let value = elements(result).iter().find(|value| effective.binary_search(value).is_err())?;
    Some(Finding::new(Note::new(&notes::VALUES_SPREAD_REFUSED, [server.0.into(), *value as u64]), &[server]))
}

fn acknowledgment(update: &Operation) -> Option<(u64, EventId)> {
    if let Some((at_us, event, Outcome::Ok(_))) = update.returned { Some((at_us, event)) } else { None }
}

/// The value or the amount of an update.
fn number(update: &Operation) -> Option<i64> {
    if let Op::Broadcast(number) | Op::Insert(number) | Op::Add(number) = update.request.op { Some(number) } else { None }
}

fn elements(result: &Response) -> &[i64] {
    if let Response::Set(values) = result { values } else { &[] }
}
