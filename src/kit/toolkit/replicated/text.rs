//! Short display texts for operations and their results.

use netsplit_contract::keys;
use netsplit_replicated::kv;
use netsplit_replicated::locks::command;
use netsplit_replicated::machine::{ApplyResult, Op};
use std::fmt::Write;

/// An operation in short: `put x 7`.
pub fn op_text(op: &Op) -> String {
    let Op::Kv(op) = op else { return label_of(op) };
    let (verb, name) = (op.verb(), keys::name(op.key().0));
    match op {
        kv::Op::Get(_) | kv::Op::Delete(_) | kv::Op::Sum(_) | kv::Op::Dequeue(_) | kv::Op::Members(_) => format!("{verb} {name}"),
        kv::Op::Put(_, value) | kv::Op::Append(_, value) | kv::Op::Enqueue(_, value) | kv::Op::Insert(_, value) => {
            format!("{verb} {name} {value}")
        }
        kv::Op::Add(_, amount) => format!("{verb} {name} {amount}"),
        kv::Op::CompareAndSwap { expected, new, .. } => format!("{verb} {name} {expected} {new}"),
    }
}

/// A command's label as the lessons write it: `x = 1`. A long label stays compact.
pub fn spaced(label: &str) -> String {
    if label.len() > 6 || label.contains('+') { label.to_owned() } else { label.replace('=', " = ") }
}

/// A `put` as sentences name it: `x = 7`. `None` for any other operation.
pub fn assignment(op: &Op) -> Option<String> {
    let Op::Kv(kv::Op::Put(key, value)) = op else { return None };
    Some(format!("{} = {value}", keys::name(key.0)))
}

/// An operation in the width of a log cell: `x=7`.
pub fn label_of(op: &Op) -> String {
    let name = op.key().map_or_else(String::new, |key| keys::name(key.0));
    match op {
        Op::Lock(command) => format!("{} {name}", command.verb()).trim_end().to_owned(),
        Op::Kv(op) => match op {
            kv::Op::Get(_) | kv::Op::Sum(_) | kv::Op::Members(_) => format!("{name}?"),
            kv::Op::Delete(_) => format!("{name}=_"),
            kv::Op::Put(_, value) => format!("{name}={value}"),
            kv::Op::Append(_, value) | kv::Op::Enqueue(_, value) | kv::Op::Insert(_, value) => format!("{name}+{value}"),
            kv::Op::Add(_, amount) => format!("{name}+={amount}"),
            kv::Op::Dequeue(_) => format!("{name}-"),
            kv::Op::CompareAndSwap { expected, new, .. } => format!("{name}:{expected}>{new}"),
        },
    }
}

/// All keys of a store with their values: `x=7, y=1 2`.
pub fn store_text(store: &kv::Store) -> String {
    // One buffer, because a lesson's conditions describe a server after each of its events.
    let mut text = String::with_capacity(64);
    for (key, items) in store.iter() {
        text.extend([if text.is_empty() { "" } else { ", " }, &keys::name(key.0), "="]);
        for (index, item) in items.iter().enumerate() {
            text.push_str(if index == 0 { "" } else { " " });
            write!(text, "{item}").expect("a string takes any text");
        }
    }
    text
}

fn value_text(value: &kv::Value) -> String {
    match value {
        None => "nothing".to_owned(),
        Some(items) => items.iter().map(u64::to_string).collect::<Vec<_>>().join(" "),
    }
}

/// An answer in short: `7`.
pub fn answer_text(answer: &ApplyResult) -> String {
    match answer {
        ApplyResult::Kv(kv::KvResult::Done) => "done".to_owned(),
        ApplyResult::Kv(kv::KvResult::Value(value)) => value_text(value),
        ApplyResult::Kv(kv::KvResult::Swapped(true)) => "swapped".to_owned(),
        ApplyResult::Kv(kv::KvResult::Swapped(false)) => "not swapped".to_owned(),
        ApplyResult::Lock(command::CommandResult::Done) => "done".to_owned(),
        ApplyResult::Lock(command::CommandResult::Lives { lives: true, .. }) => "renewed".to_owned(),
        ApplyResult::Lock(command::CommandResult::Lives { lives: false, .. }) => "expired".to_owned(),
        ApplyResult::Lock(command::CommandResult::Ended(_)) => "ended".to_owned(),
        ApplyResult::Lock(command::CommandResult::Checked { valid: true, .. }) => "valid".to_owned(),
        ApplyResult::Lock(command::CommandResult::Checked { valid: false, .. }) => "not valid".to_owned(),
        ApplyResult::Lock(command::CommandResult::Place(place)) => match place.before {
            _ if !place.exists => "no entry".to_owned(),
            None => format!("first, {}", place.created),
            Some(command::DELAY) => format!("{} behind a delay", place.created),
            Some(before) => format!("{} behind {before}", place.created),
        },
    }
}
