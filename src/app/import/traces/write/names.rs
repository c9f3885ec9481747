//! Makes names valid and unique for an output format.

use super::RESERVED_KEYS;
use crate::regex::spaces;
use crate::traces::trace::Trace;
use netsplit_base::sorted;
use std::collections::{BTreeMap, BTreeSet};

/// Makes names unique. Each candidate is a name and whether it was valid unchanged; those have priority. Duplicates get
/// `between` and a number appended.
fn unique(candidates: &[(String, bool)], between: char) -> Vec<String> {
    let mut taken: BTreeSet<String> = BTreeSet::new();
    let mut names: Vec<Option<String>> =
        candidates.iter().map(|(wish, fits)| (*fits && taken.insert(wish.clone())).then(|| wish.clone())).collect();
    let mut last: BTreeMap<&str, u32> = BTreeMap::new();
    for (name, (wish, _)) in names.iter_mut().zip(candidates) {
        if name.is_some() {
            continue;
        }
        let mut own = wish.clone();
        while !taken.insert(own.clone()) {
            let n = last.entry(wish).or_insert(1);
            *n += 1;
            own = format!("{wish}{between}{n}");
        }
        *name = Some(own);
    }
    names.into_iter().flatten().collect()
}

/// Names executions for output. A single one keeps its name, even if empty; several get unique names.
pub(super) fn of_executions(traces: &[&Trace], written: fn(&str) -> String) -> Vec<String> {
    if let [alone] = traces {
        return vec![written(&alone.name)];
    }
    let wish = |(n, trace): (usize, &&Trace)| match written(&trace.name) {
        name if name.is_empty() => (format!("execution {}", n + 1), false),
        name => (name.clone(), name == trace.name),
    };
    unique(&traces.iter().enumerate().map(wish).collect::<Vec<_>>(), ' ')
}

/// Names of a trace's hosts without white space and control characters.
pub(super) fn of_hosts(trace: &Trace) -> Vec<String> {
    let space = spaces();
    let wish = |name: &String| {
        let plain: String = name.chars().map(|letter| if space(letter) || letter.is_control() { '-' } else { letter }).collect();
        (if plain.is_empty() { "-".to_owned() } else { plain.clone() }, plain == *name && !plain.is_empty())
    };
    unique(&trace.hosts.iter().map(|host| wish(&host.name)).collect::<Vec<_>>(), '-')
}

/// The maximum length of a group name in characters, before any prefix or number is added.
const GROUP_MAX: usize = 40;

/// Field names converted to valid, unique group names.
pub(super) fn of_groups(fields: &[&str]) -> Vec<String> {
    let allowed = |letter: char| letter.is_ascii_digit() || letter.is_alphabetic() || letter == '_';
    let wish = |field: &&str| {
        let plain: String = field.chars().take(GROUP_MAX).map(|letter| if allowed(letter) { letter } else { '_' }).collect();
        let begins = plain.starts_with(|letter: char| !letter.is_ascii_digit());
        let plain = if begins && !PARSER_GROUPS.contains(&plain.as_str()) { plain } else { format!("field_{plain}") };
        (plain.clone(), plain == **field)
    };
    unique(&fields.iter().map(wish).collect::<Vec<_>>(), '_')
}

/// The group names that the ShiViz reader reserves.
const PARSER_GROUPS: [&str; 4] = ["host", "clock", "event", "timestamp"];

/// Field names converted to unique JSON keys that are not reserved.
pub(super) fn of_keys(fields: &[&str]) -> Vec<String> {
    let wish = |field: &&str| {
        let reserved = RESERVED_KEYS.contains(field);
        (if reserved { format!("{field}_") } else { (*field).to_owned() }, !reserved)
    };
    unique(&fields.iter().map(wish).collect::<Vec<_>>(), '_')
}

/// The sorted field names of all traces, and for each trace the indexes of its fields among them.
pub(super) fn all_fields<'a>(traces: &[&'a Trace]) -> (Vec<&'a str>, Vec<Vec<usize>>) {
    let all = sorted::set_of(traces.iter().flat_map(|trace| trace.fields.iter().map(String::as_str)));
    let all: Vec<&str> = all.into_iter().collect();
    let place = |field: &String| all.binary_search(&field.as_str()).unwrap_or_default();
    let places = traces.iter().map(|trace| trace.fields.iter().map(place).collect()).collect();
    (all, places)
}
