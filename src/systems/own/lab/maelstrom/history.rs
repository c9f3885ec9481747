//! A run's history as Jepsen's records, one JSON object per line, which `netsplit check` reads.

use super::{FaultSpan, FinalRead, Own, causes, faults, final_reads};
use crate::checks::{Operation, calls};
use crate::core::client::final_read;
use crate::core::workload::{Op, Response, key_json};
use crate::core::{kafka, txn};
use crate::lab::checks::property;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_contract::verdict::Status;
use netsplit_json::{Value, json};
use netsplit_node::Outcome;
use std::io::{self, Write};

/// Writes all requests, outcomes and faults in the order of time, then the final reads.
///
/// Final reads and polls that have decided nothing for the test get no result here, so that they decide nothing for a checker.
pub fn write_history(run: &dyn Run, out: &mut dyn Write) -> io::Result<()> {
    let Some(run) = CheckedWorld::<Own>::of(run) else { return Ok(()) };
    let (history, design) = (run.world().history(), &run.world().deployment().design);
    let (errors, mut nemesis) = (causes::errors(run), nemesis_records(faults::of(run.world())).into_iter().peekable());
    let is_undecided = is_end_undecided(run);
    for (place, is_outcome) in calls::moments(history) {
        let operation = &history.operations()[place];
        let (at_us, kind, response) = match operation.returned.as_ref().filter(|_| is_outcome) {
            None => (operation.invoked.0, "invoke", None),
            Some((at_us, _, Outcome::Ok(response))) => (*at_us, "ok", Some(response)),
            Some((at_us, _, Outcome::Fail)) => (*at_us, "fail", None),
            Some((at_us, ..)) => (*at_us, "info", None),
        };
        while let Some((_, record)) = nemesis.next_if(|(fault_us, _)| *fault_us <= at_us) {
            writeln!(out, "{record}")?;
        }
        if !is_outcome {
            write_assignment(operation, out)?;
        }
        let has_result = matches!(operation.returned, Some((_, _, Outcome::Ok(_))));
        if is_undecided && has_result && matches!(operation.request.op, Op::Poll { is_final: true, .. }) {
            continue;
        }
        let mut head = head(process(operation), kind, at_us);
        head["node"] = operation.request.target.map(|server| design.address(server)).into();
        if let Some((code, text)) = operation.returned.as_ref().filter(|_| is_outcome).and_then(|(_, event, _)| errors.get(event))
        {
            (head["error-code"], head["error-text"]) = (json!(code), json!(text));
        }
        if place == 0 && !is_outcome && design.workload.has_transactions() {
            head["consistency-models"] = run.world().deployment().levels.to_string().into();
        }
        write_record(head, &operation.request.op, response, out)?;
    }
    nemesis.try_for_each(|(_, record)| writeln!(out, "{record}"))?;
    let mut finals = final_reads(run);
    if finals.is_empty() {
        finals = missed_final_reads(run);
    }
    let outcome = if is_undecided { "info" } else { "ok" };
    finals.sort_by_key(|read| read.result.map(|(at_us, ..)| at_us));
    let calls = finals.iter().map(|read| (read, "invoke", read.invoked_us, None));
    let results = finals.iter().filter_map(|read| read.result.map(|(at_us, _, response)| (read, outcome, at_us, Some(response))));
    for (read, kind, at_us, response) in calls.chain(results) {
        let mut head = head(design.address(read.server).into(), kind, at_us);
        head["final?"] = true.into();
        write_record(head, &read.op, response, out)?;
    }
    Ok(())
}

/// Whether the check that relies on the final reads or polls is unknown.
fn is_end_undecided(run: &CheckedWorld<Own>) -> bool {
    let properties = [property::ValuesSpread, property::CounterTotal, property::KafkaLogs];
    run.verdicts().iter().any(|verdict| verdict.status == Status::Unknown && properties.contains(&verdict.property))
}

/// The final reads of a test that ended before them. Without any, a checker would demand more than convergence.
fn missed_final_reads(run: &CheckedWorld<Own>) -> Vec<FinalRead<'_>> {
    let design = &run.world().deployment().design;
    let Some(op) = final_read(design.workload) else { return Vec::new() };
    let missed = |server| FinalRead { op: op.clone(), server: NodeId(server), invoked_us: run.now_us(), result: None };
    (0..design.servers).map(missed).collect()
}

/// The start and the end of each fault, with their times.
fn nemesis_records(faults: Vec<FaultSpan>) -> Vec<(u64, Value)> {
    let mut records = Vec::new();
    for FaultSpan { kind, nodes, start_us, end_us } in faults {
        for (verb, at_us) in [("start", start_us)].into_iter().chain(end_us.map(|end_us| ("stop", end_us))) {
            let mut record = head("nemesis".into(), "info", at_us);
            (record["f"], record["value"]) = (format!("{verb}-{kind}").into(), json!(nodes));
            records.push((at_us, record));
        }
    }
    records.sort_by_key(|(at_us, _)| *at_us);
    records
}

/// `c1` is process 1. As in Jepsen, the number grows by the number of clients after each unknown outcome.
fn process(operation: &Operation) -> Value {
    (operation.process + 1).into()
}

fn head(process: Value, kind: &str, at_us: u64) -> Value {
    json!({ "time": at_us * 1_000, "process": process, "type": kind })
}

/// Jepsen's polls have no offsets, so a change of a consumer's keys needs records of its own.
fn write_assignment(operation: &Operation, out: &mut dyn Write) -> io::Result<()> {
    let (keys, is_final): (Value, _) = match &operation.request.op {
        Op::ListCommitted(keys) => (keys.iter().copied().map(kafka::key_text).collect(), false),
        Op::Poll { from, is_final: true } => (from.iter().map(|(key, _)| kafka::key_text(*key)).collect(), true),
        _ => return Ok(()),
    };
    ["invoke", "ok"].into_iter().try_for_each(|kind| {
        let mut record = head(process(operation), kind, operation.invoked.0);
        (record["f"], record["value"], record["seek-to-beginning?"]) = ("assign".into(), keys.clone(), is_final.into());
        writeln!(out, "{record}")
    })
}

/// The value is spliced in as text, so that an id keeps all its digits.
fn write_record(mut head: Value, op: &Op, response: Option<&Response>, out: &mut dyn Write) -> io::Result<()> {
    head["f"] = op.type_name().into();
    if let Op::Read { key } | Op::Write { key, .. } | Op::Cas { key, .. } = op {
        head["key"] = key_json(*key);
    }
    let value = if let Some(Response::Json(text)) = response { text.to_string() } else { value(op, response).to_string() };
    writeln!(out, r#"{},"value":{value}}}"#, head.to_string().trim_end_matches('}'))
}

fn value(op: &Op, response: Option<&Response>) -> Value {
    match (op, response) {
        (Op::Send { key, message }, Some(Response::Number(offset))) => {
            json!([["send", kafka::key_text(*key), [offset, message]]])
        }
        (Op::Send { key, message }, _) => json!([["send", kafka::key_text(*key), message]]),
        (_, Some(Response::Batches(batches))) => json!([["poll", kafka::json(batches)]]),
        (_, Some(Response::Offsets(offsets))) => kafka::json(offsets),
        (_, Some(Response::Txn(steps))) => txn::json(steps),
        (_, Some(Response::Number(number))) => json!(number),
        (_, Some(Response::Set(values))) => json!(values[..]),
        (_, Some(Response::NotSwapped)) => json!(false),
        (Op::Poll { .. }, _) => json!([["poll"]]),
        (Op::Cas { from, to, .. }, _) => json!([from, to]),
        (Op::Read { .. }, _) => Value::Null,
        _ => op.fields().pop().map(|(_, value)| value).unwrap_or_default(),
    }
}
