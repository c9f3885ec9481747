//! Compares the fields of two matched events, except those that differ between any two executions: times and the ids of spans.

use crate::time::{self, Unit};
use crate::traces::jsonl::time_suffix;
use crate::traces::{Event, Trace};

/// A field that has other values in the two executions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FieldDifference<'a> {
    /// The field's name.
    pub name: &'a str,
    /// The value on each side; empty if the event lacks the field.
    pub values: [&'a str; 2],
}

/// The first field in which two events differ.
pub fn differing_field<'a>([a, b]: [&'a Trace; 2], [of_a, of_b]: [&Event; 2]) -> Option<FieldDifference<'a>> {
    if a.details(of_a).eq(b.details(of_b)) {
        return None;
    }
    let (here, there) = (compared(a, of_a), compared(b, of_b));
    let value_in =
        |fields: &[(&str, &'a str)], name: &str| fields.iter().find(|(own, _)| *own == name).map_or("", |field| field.1);
    for (name, _) in here.iter().chain(&there) {
        let values = [value_in(&here, name), value_in(&there, name)];
        if values[0] != values[1] {
            return Some(FieldDifference { name, values });
        }
    }
    None
}

fn compared<'a>(trace: &'a Trace, event: &Event) -> Vec<(&'a str, &'a str)> {
    let mut fields = Vec::new();
    for (name, value) in trace.details(event) {
        // An export appends `_` to a name that its format reserves.
        let name = name.trim_end_matches('_');
        if !is_time(event, name, value) && !is_span_id(trace.message(event), name) {
            fields.push((name, value));
        }
    }
    fields
}

/// The name alone does not tell, because `t` may be a term and `ts` a Lamport clock.
fn is_time(event: &Event, name: &str, value: &str) -> bool {
    let Some(suffix) = time_suffix(name).or((name == "date").then_some("")) else { return false };
    let gave_time = |unit: Unit| event.at_us.is_some() && unit.read(value) == event.at_us;
    let mut units = Unit::SUFFIXES.into_iter().filter_map(|(_, unit)| unit);
    !suffix.is_empty() || time::whole(value).is_some() || Unit::of_unix(value).is_some() || units.any(gave_time)
}

/// The reader of spans gives these fields to the start and the end of each.
fn is_span_id(message: &str, name: &str) -> bool {
    matches!(name, "span" | "links") && matches!(message.split(' ').next(), Some("start" | "end"))
}
