//! Requests outside the cores: parsed from plans, generated, and translated for the judge.

use super::core::config::{Config, Mode};
use super::core::message::{ABSENT, Request};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::consistency::Meaning;
use netsplit_contract::keys;
use netsplit_judge::{Call, Value};
use netsplit_replicated::kv::{Key, KvResult, Op};
use netsplit_router::core::places::PLACES;
use netsplit_sim::plan::{Generator, Operation};
use netsplit_toolkit::replicated::{calls, text};

/// The verbs. `book` writes a value only if the key has none.
pub(super) const VERBS: &[&str] = &["get", "put", "delete", "book", "cas", "add", "sum"];

/// The greatest value or amount. It leaves room for a counter's sum.
const NUMBER_MAX: u64 = 1_000_000_000;

pub(super) fn parse(config: &Config, operation: &Operation) -> Result<Request, String> {
    let Operation { verb, key, args, target } = operation;
    let key = keys::seat(key).map_or_else(|| keys::number(key, "key or a seat such as 14A"), Ok)?;
    if args.iter().any(|number| *number > NUMBER_MAX) {
        return Err(format!("{verb} takes numbers up to {NUMBER_MAX}"));
    }
    let op = op_of(verb, Key(key), args)?;
    if let Op::Put(_, ABSENT) | Op::CompareAndSwap { new: ABSENT, .. } = op {
        return Err("values start at 1; an expected value of 0 stands for no value".to_owned());
    }
    if let Some(region) = target.map(|node| region_of(config, node)).transpose()?
        && config.witness() == Some(region)
    {
        return Err(format!("{} is the witness, which stores data but serves no reads or writes", name(config, region)));
    }
    Ok(Request::Data { op, target: *target, is_generated: false })
}

fn op_of(verb: &str, key: Key, args: &[u64]) -> Result<Op, String> {
    match (verb, args) {
        ("get", []) => Ok(Op::Get(key)),
        ("delete", []) => Ok(Op::Delete(key)),
        ("sum", []) => Ok(Op::Sum(key)),
        ("put", &[value]) => Ok(Op::Put(key, value)),
        ("add", &[amount]) => Ok(Op::Add(key, amount as u32)),
        ("book", &[new]) => Ok(Op::CompareAndSwap { key, expected: ABSENT, new }),
        ("cas", &[expected, new]) => Ok(Op::CompareAndSwap { key, expected, new }),
        ("get" | "delete" | "sum", _) => Err(format!("{verb} takes only a key")),
        ("put" | "add" | "book", _) => Err(format!("{verb} takes a key and a number, for example `{verb} x 7`")),
        ("cas", _) => Err("cas takes a key, the expected value and the new one, for example `cas x 7 8`".to_owned()),
        _ => Err(format!("\"{verb}\" is not an operation on regions; known: {}", VERBS.join(", "))),
    }
}

/// The request of a failover or a switchover to a region.
pub(super) fn order(config: &Config, verb: &str, node: NodeId, args: &[u64]) -> Result<Request, String> {
    if config.settings.mode != Mode::OneWriter {
        return Err(format!("a {verb} changes the writer region, which only the mode one_writer has"));
    }
    if !args.is_empty() {
        return Err(format!("{verb} takes no number"));
    }
    region_of(config, node).map(if verb == "failover" { Request::Failover } else { Request::Switchover })
}

fn region_of(config: &Config, node: NodeId) -> Result<u8, String> {
    config.routing.region_at(node).ok_or_else(|| {
        let known: Vec<&str> = config.regions().iter().map(|region| name(config, region)).collect();
        format!("that node is not a region; the regions are {}", known.join(", "))
    })
}

fn name(config: &Config, region: u8) -> &'static str {
    PLACES[usize::from(config.routing.regions[usize::from(region)].place)].name
}

/// Written values are unique, and counters have keys of their own if registers are in the mix.
pub(super) fn generate(
    config: &Config,
    first_value: u64,
    generator: &Generator,
    client: NodeId,
    n: u32,
    draws: &mut Sequence,
) -> Request {
    let is_counter = |verb: &str| matches!(verb, "add" | "sum");
    let verb = generator.verb(draws).unwrap_or("get");
    let has_registers = generator.mix.iter().any(|(verb, _)| !is_counter(verb));
    let first_key = if is_counter(verb) && has_registers { generator.keys } else { 0 };
    let key = Key(first_key.saturating_add(draws.range(0, generator.keys.saturating_sub(1).into()) as u32));
    let (users, at) = (config.routing.users.len() as u64, config.routing.users_at(client).unwrap_or(0) as u64);
    let value = |n: u32| first_value + u64::from(n) * users + at;
    let args = match verb {
        "put" | "book" => vec![value(n)],
        "cas" => vec![n.checked_sub(1).map_or(ABSENT, value), value(n)],
        "add" => vec![draws.range(1, 8)],
        _ => Vec::new(),
    };
    Request::Data { op: op_of(verb, key, &args).unwrap_or(Op::Get(key)), target: None, is_generated: true }
}

pub(super) fn meaning(request: &Request, response: Option<&KvResult>) -> Meaning {
    let Request::Data { op, .. } = request else { return Meaning::Irrelevant };
    match calls::meaning(*op, response) {
        Meaning::Call(key, Call::Cas { expected: Value(0), new, swapped }) => {
            Meaning::Call(key, Call::Cas { expected: Value::NIL, new, swapped })
        }
        meaning => meaning,
    }
}

pub(super) fn text(request: &Request) -> String {
    match *request {
        Request::Data { op, .. } => op_text(op),
        Request::Failover(_) => "failover".to_owned(),
        Request::Switchover(_) => "switchover".to_owned(),
    }
}

pub(super) fn op_text(op: Op) -> String {
    match op {
        Op::CompareAndSwap { key, expected: ABSENT, new } => format!("book {} {new}", keys::name(key.0)),
        op => text::op_text(&op.into()),
    }
}
