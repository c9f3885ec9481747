//! The workloads' operations as the judge's calls.

use super::{Operation, Own};
use crate::core::kafka::find;
use crate::core::txn::TxnStep;
use crate::core::workload::{Op, Response};
use netsplit_contract::consistency::Meaning;
use netsplit_judge::{self as judge, Batch, Call, History, Value};
use netsplit_node::Outcome;
use netsplit_sim::world::HistoryOf;

type KeyedCall<'a> = &'a dyn Fn(&Operation) -> Option<(u32, Call)>;

/// An operation with its result, if it has one yet.
pub(crate) fn meaning(op: &Op, response: Option<&Response>) -> Meaning {
    let number = if let Some(Response::Number(number)) = response { Some(*number) } else { None };
    let set = if let Some(Response::Set(values)) = response { &values[..] } else { &[] };
    match *op {
        Op::Broadcast(value) | Op::Insert(value) => Meaning::Call(0, Call::Insert(Value(value))),
        Op::ReadMessages | Op::ReadSet => Meaning::Call(0, Call::ReadSet(set.iter().copied().map(Value).collect())),
        Op::Add(delta) => Meaning::Call(0, Call::Add(delta)),
        Op::ReadCounter => Meaning::Call(0, Call::ReadCounter(number.unwrap_or(0))),
        Op::Read { key } => Meaning::Call(key, Call::Read(number.map_or(Value::NIL, Value))),
        Op::Write { key, value } => Meaning::Call(key, Call::Write(Value(value))),
        Op::Cas { key, from, to } => {
            let swapped = response != Some(&Response::NotSwapped);
            Meaning::Call(key, Call::Cas { expected: Value(from), new: Value(to), swapped })
        }
        _ => Meaning::Irrelevant,
    }
}

/// The calls and outcomes in the order of time, each as an operation's place and whether it is the outcome.
///
/// Within a microsecond, calls come first, unless their own client's previous outcome is among them.
pub(crate) fn moments(history: &HistoryOf<Own>) -> Vec<(usize, bool)> {
    let (operations, mut moments) = (history.operations(), Vec::new());
    let end_us = |place: &u32| operations[*place as usize].returned.as_ref().map_or(0, |(at_us, ..)| *at_us);
    let mut ended = 0;
    for (place, operation) in operations.iter().enumerate() {
        let (at_us, returns) = (operation.invoked.0, history.returns().iter_from(ended));
        let due: Vec<u32> = returns.copied().take_while(|other| (*other as usize) < place && end_us(other) <= at_us).collect();
        let precedes = |other: &u32| {
            let earlier = &operations[*other as usize];
            let is_earlier_event = earlier.returned.as_ref().is_some_and(|(_, event, _)| *event < operation.invoked.1);
            end_us(other) < at_us || (earlier.op.client == operation.op.client && is_earlier_event)
        };
        let count = due.iter().rposition(precedes).map_or(0, |last| last + 1);
        moments.extend(due[..count].iter().map(|other| (*other as usize, true)).chain([(place, false)]));
        ended += count;
    }
    moments.extend(history.returns().iter_from(ended).map(|place| (*place as usize, true)));
    moments
}

/// The result of an operation that has succeeded.
pub(crate) fn response(operation: &Operation) -> Option<&Response> {
    if let Some((.., Outcome::Ok(response))) = &operation.returned { Some(response) } else { None }
}

/// Whether an operation was meant to change something, and has done so.
pub(crate) fn is_update(operation: &Operation) -> bool {
    !operation.request.op.is_read() && response(operation).is_some_and(|response| *response != Response::NotSwapped)
}

/// The transactions, sends and polls, for the judge and as the run has them. Clients keep their node numbers.
pub(super) fn history(history: &HistoryOf<Own>, trusts_final_polls: bool) -> (History, Vec<&Operation>) {
    history_of(history, &|operation| call(operation, trusts_final_polls))
}

/// The operations to which `call` gives a key and a call, for the judge and as the run has them.
pub(super) fn history_of<'a>(history: &'a HistoryOf<Own>, call: KeyedCall<'_>) -> (History, Vec<&'a Operation>) {
    let mut spans = vec![[judge::Operation::OPEN; 2]; history.operations().len()];
    for ((place, is_outcome), moment) in moments(history).into_iter().zip(0..) {
        spans[place][usize::from(is_outcome)] = moment;
    }
    let pairs = history.operations().iter().zip(spans).filter_map(|(operation, [invoked, returned])| {
        let (key, call) = call(operation)?;
        let outcome = match operation.returned {
            Some((.., Outcome::Ok(_))) => judge::Outcome::Ok,
            Some((.., Outcome::Fail)) => judge::Outcome::Fail,
            _ => judge::Outcome::Unknown,
        };
        Some((judge::Operation { client: operation.op.client.0.into(), key, call, outcome, invoked, returned }, operation))
    });
    let (operations, originals) = pairs.unzip();
    (History { operations, initial: Vec::new() }, originals)
}

fn call(operation: &Operation, trusts_final_polls: bool) -> Option<(u32, Call)> {
    Some(match (&operation.request.op, response(operation)) {
        (_, Some(Response::Txn(steps))) | (Op::Txn(steps), _) => (0, Call::Transaction(steps.iter().map(step).collect())),
        (Op::Send { key, message }, response) => {
            let offset = if let Some(Response::Number(offset)) = response { Value(*offset) } else { Value::NIL };
            (*key, Call::Send { message: Value(*message), offset })
        }
        (Op::Poll { from, is_final }, Some(Response::Batches(batches))) => {
            // A server may leave some keys for the next poll.
            let is_empty = batches.iter().all(|(_, pairs)| pairs.is_empty());
            let empty = from.iter().filter(|(key, _)| is_empty && find(batches, *key).is_none()).map(|(key, _)| (*key, &[][..]));
            let steps = batches.iter().map(|(key, pairs)| (*key, &pairs[..])).chain(empty).map(|(key, pairs)| {
                let (from, messages) =
                    (find(from, key).copied(), pairs.iter().map(|&(offset, it)| (offset, Value(it))).collect());
                (key, Call::Poll(Batch { from, messages, is_final: *is_final && trusts_final_polls && from.is_some() }.into()))
            });
            (0, Call::Transaction(steps.collect()))
        }
        (Op::Poll { is_final: true, .. }, None) if trusts_final_polls => {
            (0, Call::Poll(Batch { is_final: true, ..Batch::default() }.into()))
        }
        _ => return None,
    })
}

fn step(step: &TxnStep) -> (u32, Call) {
    match *step {
        TxnStep::Read(key, value) => (key, Call::Read(value.map_or(Value::NIL, Value))),
        TxnStep::ReadList(key, ref list) => {
            (key, Call::ReadList(list.as_deref().unwrap_or(&[]).iter().copied().map(Value).collect()))
        }
        TxnStep::Write(key, value) => (key, Call::Write(Value(value))),
        TxnStep::Append(key, value) => (key, Call::Append([Value(value)].into())),
    }
}
