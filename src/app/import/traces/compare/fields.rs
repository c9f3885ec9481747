//! Compares the fields of two matched events. Each reader marks those to ignore: the one that gave the time, and the ids of spans.

use crate::traces::trace::ValueKind;
use crate::traces::write::RESERVED_KEYS;
use crate::traces::{Event, Trace};

/// A field that has other values in the two executions.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldDifference<'a> {
    /// The field's name.
    pub name: &'a str,
    /// The value on each side; `None` if the event lacks the field. It has quotes if the difference would not show without them.
    pub values: [Option<String>; 2],
}

#[derive(Clone, Copy)]
struct Field<'a> {
    name: &'a str,
    value: &'a str,
    kind: ValueKind,
}

/// The first field in which two events differ.
pub fn differing_field<'a>([a, b]: [&'a Trace; 2], [of_a, of_b]: [&Event; 2]) -> Option<FieldDifference<'a>> {
    if a.details(of_a).eq(b.details(of_b)) && a.value_kinds(of_a).eq(b.value_kinds(of_b)) {
        return None;
    }
    let (here, there) = (fields_of(a, of_a), fields_of(b, of_b));
    for &Field { name, .. } in here.iter().chain(&there) {
        let [in_a, in_b] = [&here, &there].map(|fields| fields.iter().find(|field| field.name == name).copied());
        if differ(in_a, in_b) {
            return Some(FieldDifference { name, values: [shown(in_a, in_b), shown(in_b, in_a)] });
        }
    }
    None
}

fn fields_of<'a>(trace: &'a Trace, event: &Event) -> Vec<Field<'a>> {
    let mut fields = Vec::new();
    for ((mut name, value), kind) in trace.details(event).zip(trace.value_kinds(event)) {
        // An export appends `_` to a name that its format reserves.
        if let Some(plain) = name.strip_suffix('_')
            && RESERVED_KEYS.contains(&plain)
            && trace.details(event).all(|(other, _)| other != plain)
        {
            name = plain;
        }
        fields.push(Field { name, value, kind });
    }
    fields
}

/// A field that only one side ignores is compared, because it means something else on the other side.
fn differ(a: Option<Field<'_>>, b: Option<Field<'_>>) -> bool {
    if [a, b].iter().flatten().all(|field| field.kind == ValueKind::Ignored) {
        return false;
    }
    let (Some(a), Some(b)) = (a, b) else { return true };
    let kinds = [a.kind, b.kind];
    a.value != b.value || (kinds.contains(&ValueKind::String) && kinds.contains(&ValueKind::Literal))
}

fn shown(field: Option<Field<'_>>, other: Option<Field<'_>>) -> Option<String> {
    let Field { value, kind, .. } = field?;
    let looks_alike = other.is_some_and(|other| other.value == value);
    let needs_quotes = value.is_empty() || (looks_alike && kind == ValueKind::String);
    Some(if needs_quotes { format!("\"{value}\"") } else { value.to_owned() })
}
