//! Input for `porcupine/main.go`.

use super::register::split_by_key;
use netsplit_judge::{Call, History, Operation, Outcome, Value};

/// JSON: a list of histories, each a list of keys, each a list of operations.
pub fn input(histories: &[History]) -> String {
    list(histories, |history| list(&split_by_key(history), |key| list(key, operation)))
}

fn list<T>(items: &[T], json: impl Fn(&T) -> String) -> String {
    format!("[{}]", items.iter().map(json).collect::<Vec<_>>().join(","))
}

fn operation(operation: &Operation) -> String {
    let text = |values: &[Value]| values.iter().map(|value| format!("{} ", value.0)).collect::<String>();
    let (kind, value) = match &operation.call {
        Call::Read(value) => ("read", text(&[*value])),
        Call::ReadList(values) => ("read", text(values)),
        Call::Write(value) => ("write", text(&[*value])),
        Call::WriteList(values) => ("write", text(values)),
        Call::Append(values) => ("append", text(values)),
        Call::Cas { new, .. } => ("cas", text(&[*new])),
        call => unreachable!("no workload has {call:?}"),
    };
    let cas = match operation.call {
        Call::Cas { expected, swapped, .. } => format!(r#","expected":"{}","swapped":{swapped}"#, text(&[expected])),
        _ => String::new(),
    };
    let (invoked, returned, crashed) = (operation.invoked, operation.returned, operation.outcome == Outcome::Unknown);
    format!(r#"{{"kind":"{kind}","value":"{value}"{cas},"crashed":{crashed},"invoked":{invoked},"returned":{returned}}}"#)
}
