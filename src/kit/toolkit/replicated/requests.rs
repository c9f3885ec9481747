//! Reads and generates the requests to the key-value store.

use crate::{DefaultValue, Number, VALUE};
use netsplit_base::NodeId;
use netsplit_base::random::Sequence;
use netsplit_contract::keys;
use netsplit_replicated::kv::{Key, Op};
use netsplit_sim::plan::{Cluster, Generator, Operation};

pub const VERBS: &[&str] = &["get", "put", "delete", "cas", "append", "add", "sum", "enqueue", "dequeue", "insert", "members"];

const EXPECTED: Number = Number { key: "ask.expected", usual: DefaultValue::Last };
const NEW: Number = Number { key: "ask.new", usual: DefaultValue::New };

/// The request form's numbers, by verb.
pub const NUMBERS: &[(&str, &[Number])] = &[
    ("put", &[VALUE]),
    ("append", &[VALUE]),
    ("cas", &[EXPECTED, NEW]),
    ("add", &[VALUE]),
    ("enqueue", &[VALUE]),
    ("insert", &[VALUE]),
];

pub fn generate(cluster: Cluster, generator: &Generator, client: NodeId, n: u32, draws: &mut Sequence) -> Op {
    let verb = generator.verb(draws);
    let key = Key(draws.range(0, generator.keys.saturating_sub(1) as u64) as u32);
    // Unique among all generated operations, and small enough to read.
    let value = n as u64 * cluster.clients as u64 + (client.0 - cluster.servers) as u64 + 1;
    let expected = draws.range(0, value.saturating_sub(1));
    // Each data type has its own keys, because a key of mixed types cannot be judged.
    let stride = generator.keys.max(keys::LETTERS);
    let [counter, queue, set] = [1, 2, 3].map(|nth| Key(key.0.wrapping_add(stride.wrapping_mul(nth))));
    match verb.unwrap_or("put") {
        "get" => Op::Get(key),
        "delete" => Op::Delete(key),
        "cas" => Op::CompareAndSwap { key, expected, new: value },
        "append" => Op::Append(key, value),
        "add" => Op::Add(counter, 1),
        "sum" => Op::Sum(counter),
        "enqueue" => Op::Enqueue(queue, value),
        "dequeue" => Op::Dequeue(queue),
        "insert" => Op::Insert(set, value),
        "members" => Op::Members(set),
        _ => Op::Put(key, value),
    }
}

pub fn parse(cluster: Cluster, operation: &Operation) -> Result<Op, String> {
    let key = keys::number(&operation.key, "key").map(Key)?;
    let numbers = |count: usize, words: &str| match operation.args.len() == count {
        true => Ok(()),
        false => Err(format!("{} takes {words}, found {}", operation.verb, operation.args.len())),
    };
    let arg = |n: usize| operation.args.get(n).copied().unwrap_or(0);
    let op = match operation.verb.as_str() {
        "get" => numbers(0, "no number").map(|()| Op::Get(key))?,
        "delete" => numbers(0, "no number").map(|()| Op::Delete(key))?,
        "put" => numbers(1, "one number").map(|()| Op::Put(key, arg(0)))?,
        "append" => numbers(1, "one number").map(|()| Op::Append(key, arg(0)))?,
        "cas" => numbers(2, "two numbers").map(|()| Op::CompareAndSwap { key, expected: arg(0), new: arg(1) })?,
        "add" => {
            numbers(1, "one number")?;
            Op::Add(key, u32::try_from(arg(0)).map_err(|_| format!("add takes a number up to {}", u32::MAX))?)
        }
        "sum" => numbers(0, "no number").map(|()| Op::Sum(key))?,
        "enqueue" => numbers(1, "one number").map(|()| Op::Enqueue(key, arg(0)))?,
        "dequeue" => numbers(0, "no number").map(|()| Op::Dequeue(key))?,
        "insert" => numbers(1, "one number").map(|()| Op::Insert(key, arg(0)))?,
        "members" => numbers(0, "no number").map(|()| Op::Members(key))?,
        other => return Err(format!("\"{other}\" is not an operation; known: {}", VERBS.join(", "))),
    };
    match operation.target {
        Some(target) if cluster.is_client(target) || target.index() >= cluster.nodes() => {
            Err("the target must be a server".to_owned())
        }
        _ => Ok(op),
    }
}
