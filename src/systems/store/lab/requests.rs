//! Requests outside the cores: parsed from plans, generated, and translated for the judge.

use super::core::config::{Config, Mode};
use super::core::request::{Op, Request, Response};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::consistency::Meaning;
use netsplit_contract::keys;
use netsplit_judge::{Call, Value};
use netsplit_sim::plan::{Generator, Operation};

/// Leaves room for a counter's sum in an `i64`.
const NUMBER_MAX: u64 = 1_000_000_000_000;
/// Generated amounts, set elements and map fields go up to this.
const SMALL_MAX: u64 = 8;

/// One more number than the verb takes is the request's own R or W; 0 stands for the setting.
pub(super) fn parse(config: &Config, operation: &Operation) -> Result<Request, String> {
    let Operation { verb, key, args, target } = operation;
    let op = Op::new(verb, [0, 1].map(|at| args.get(at).copied().unwrap_or(0)))
        .ok_or_else(|| format!("\"{verb}\" is not an operation of the store; known: {}", Op::VERBS.join(", ")))?;
    let takes = op.numbers().count();
    let copies = if config.mode == Mode::Ap { config.ap.n } else { config.replicas };
    let quorum = match args.get(takes..) {
        Some([] | [0]) => None,
        Some(&[quorum]) if quorum <= u64::from(copies) => Some(quorum as u16),
        Some([quorum]) => return Err(format!("a request cannot wait for {quorum} of N = {copies} copies")),
        _ => {
            let numbers = ["a key", "a key and a number", "a key and two numbers"][takes];
            return Err(format!("{verb} takes {numbers}, then optionally the number of replicas to wait for"));
        }
    };
    if op.numbers().any(|number| number > NUMBER_MAX) {
        return Err(format!("{verb} takes numbers up to {NUMBER_MAX}"));
    }
    if target.is_some_and(|node| node.0 >= config.replicas) {
        return Err("a request can only be sent to a replica".to_owned());
    }
    Ok(Request { key: keys::number(key, "key")?, op, quorum, target: *target })
}

/// Whether a request names its own R or W.
pub(super) fn has_quorum(operation: &Operation) -> bool {
    let Some(op) = Op::new(&operation.verb, [0, 0]) else { return false };
    operation.args.get(op.numbers().count()).is_some_and(|quorum| *quorum > 0)
}

/// The request without a quorum that this store ignores.
pub(super) fn as_heeded(config: &Config, request: Request) -> Request {
    if config.mode == Mode::Cp { Request { quorum: None, ..request } } else { request }
}

/// Written values are unique, and each data type in the mix has keys of its own.
pub(super) fn generate(
    config: &Config,
    first_value: u64,
    generator: &Generator,
    client: NodeId,
    n: u32,
    draws: &mut Sequence,
) -> Request {
    let verb = generator.verb(draws).unwrap_or("get");
    let in_mix = |kind: &u8| generator.mix.iter().any(|(verb, _)| data_type(verb) == *kind);
    let first_key = generator.keys.saturating_mul((0..data_type(verb)).filter(in_mix).count() as u32);
    let key = first_key.saturating_add(draws.range(0, generator.keys.saturating_sub(1).into()) as u32);
    let unique = first_value + u64::from(n) * u64::from(config.clients) + u64::from(client.0.saturating_sub(config.replicas));
    let first = if data_type(verb) == 0 { unique } else { draws.range(1, SMALL_MAX) };
    Request { key, op: Op::new(verb, [first, unique]).unwrap_or(Op::Get), quorum: None, target: None }
}

/// Register, counter, set or map, numbered from 0.
pub(super) fn data_type(verb: &str) -> u8 {
    match verb {
        "add" | "subtract" | "sum" => 1,
        "insert" | "remove" | "members" => 2,
        "assign" | "unassign" | "fields" => 3,
        _ => 0,
    }
}

/// A read of siblings returns a list that no write has stored, so it is never linearizable. The judge knows no maps.
pub(super) fn meaning(request: &Request, response: Option<&Response>) -> Meaning {
    let value = |number: u64| Value(number.cast_signed());
    let read = match response {
        Some(Response::Values(numbers) | Response::ValuesAndTombstone(numbers) | Response::Members(numbers)) => &numbers[..],
        _ => &[],
    };
    let mut read = read.iter().copied().map(value);
    let call = match request.op {
        // The answer is neither a value nor the absence of one.
        _ if matches!(response, Some(Response::OtherType)) => return Meaning::Unsupported,
        Op::Get if matches!(response, Some(Response::ValuesAndTombstone(_))) => {
            Call::ReadList(read.chain([Value::NIL]).collect())
        }
        Op::Get if read.len() > 1 => Call::ReadList(read.collect()),
        Op::Get => Call::Read(read.next().unwrap_or(Value::NIL)),
        Op::Put(new) | Op::Resolve(new) => Call::Write(value(new)),
        Op::Delete => Call::Write(Value::NIL),
        Op::Add(amount) => Call::Add(amount.cast_signed()),
        Op::Subtract(amount) => Call::Add(-amount.cast_signed()),
        Op::Sum => Call::ReadCounter(if let Some(Response::Sum(sum)) = response { *sum } else { 0 }),
        Op::Insert(element) => Call::Insert(value(element)),
        Op::Remove(element) => Call::Remove(value(element)),
        Op::Members => Call::ReadSet(read.collect()),
        Op::Assign(..) | Op::Unassign(_) | Op::Fields => return Meaning::Unsupported,
    };
    Meaning::Call(request.key, call)
}
