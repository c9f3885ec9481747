//! Says what a run has where a condition looks, for the message of a failed wait or expectation.

use crate::names;
use crate::schema::Time;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{FieldValue, NodeStatus};
use netsplit_contract::run::Run;
use netsplit_contract::{consistency, pair, stored};
use netsplit_sim::naming::NodeNames;
use netsplit_timeline::predicate::{Operand, Predicate, SERVICE, Test};
use netsplit_timeline::shown;
use netsplit_timeline::watch::{Watch, field_of, passes};
use netsplit_toolkit as toolkit;

/// The most nodes that are listed for one condition.
const NODES_MAX: usize = 12;

/// The values that a condition tests, such as `S1 has term = 2`. It leaves out counts of events, which a run does not keep.
pub fn actual_values(condition: &Predicate, whole: &dyn Run, now_us: u64) -> Vec<String> {
    let mut lines = Vec::new();
    for (which, atom) in condition.atoms() {
        let prefix = if which == RunSide::Second { "second " } else { "" };
        for value in values_of_atom(&atom, pair::part(whole, which), now_us) {
            let line = format!("{prefix}{value}");
            if !lines.contains(&line) {
                lines.push(line);
            }
        }
    }
    lines
}

/// The end of a failure's sentence, such as ` (found: S1 has term = 2)`. It is empty for a condition on the time alone.
pub(crate) fn found(label: &str, watch: &Watch, whole: &dyn Run, now_us: u64) -> String {
    let mut values = actual_values(watch.predicate(), whole, now_us);
    add_event_counts(watch, &whole.naming(), &mut values);
    if values.is_empty() { String::new() } else { format!(" ({label}: {})", values.join("; ")) }
}

fn add_event_counts(watch: &Watch, names: &NodeNames, lines: &mut Vec<String>) {
    if let (Predicate::Event { key, node, .. }, Some(count)) = (watch.predicate(), watch.events_seen()) {
        let (which, key) = RunSide::split(key);
        let run = if which == RunSide::Second { "second " } else { "" };
        let place = node.map(|node| format!(" at {}", names.name(node)));
        lines.push(format!("{run}{count} x event {key}{}", place.unwrap_or_default()));
    }
    for operand in watch.operands() {
        add_event_counts(&operand, names, lines);
    }
}

/// Warns of a condition on a role that overlooks a client, or that only a stopped node meets.
pub fn role_hint(condition: &Predicate, whole: &dyn Run) -> Option<String> {
    for (which, atom) in condition.atoms() {
        let Predicate::Nodes { of, tests, .. } = atom else { continue };
        if !tests.iter().any(|test| test.field == "role") || !of.is_empty() {
            continue;
        }
        let run = pair::part(whole, which);
        let matching: Vec<_> = run.nodes().into_iter().filter(|node| passes(run, node.id, &tests)).collect();
        let Some(first) = matching.first() else { continue };
        let name = run.naming().name(first.id);
        if first.client {
            return Some(format!(
                "This condition counts only servers, but {name} would meet it. Write `client` to count clients."
            ));
        }
        let tests_status = tests.iter().any(|test| test.field == "status");
        if !tests_status && matching.iter().all(|node| node.status != NodeStatus::Running) {
            let status = first.status.name();
            return Some(format!("{name} is {status}, but keeps its last role. Add `status = running` to leave it out."));
        }
    }
    None
}

/// The values of a node's field, by its name in conditions. There is none if the node lacks it, and a stored key may have several.
pub fn field_values(run: &dyn Run, id: NodeId, field: &str) -> Vec<FieldValue> {
    if let Some(key) = stored::key_in(field) {
        return run.stored(id).values_of(key).collect();
    }
    if let Some(path) = shown::path_in(field) {
        return Vec::from_iter(toolkit::program_facts(run).and_then(|facts| facts.shown_value(id, path)));
    }
    let Some(node) = run.node(id) else { return Vec::new() };
    if field == "status" {
        return vec![FieldValue::Word(node.status.name())];
    }
    field_of(&node, field).into_iter().map(|value| value.into_owned()).collect()
}

fn values_of_atom(atom: &Predicate, run: &dyn Run, now_us: u64) -> Vec<String> {
    match atom {
        Predicate::Nodes { of, tests, .. } => values_of_nodes(of, tests, run),
        Predicate::Verdict { property, .. } => verdict_value(property, run, now_us).into_iter().collect(),
        Predicate::Operations { outcome, .. } => vec![format!("{} operations {outcome}", run.results_with(outcome))],
        Predicate::Event { .. } | Predicate::Time { .. } | Predicate::And(_) | Predicate::Or(_) | Predicate::Not(_) => Vec::new(),
    }
}

pub fn verdict_value(property: &str, run: &dyn Run, now_us: u64) -> Option<String> {
    if property == SERVICE {
        return Some(format!("service = {}", toolkit::service_at(run, now_us)?.state.name()));
    }
    let status = match consistency::model(property) {
        Some(model) => run.consistency()?.status(model),
        None => run.verdicts().iter().find(|verdict| verdict.property == property)?.status,
    };
    Some(format!("verdict {property} = {}", status.name()))
}

fn values_of_nodes(of: &[NodeId], tests: &[Test], run: &dyn Run) -> Vec<String> {
    let nodes = if of.is_empty() { (0..run.cluster().servers).map(NodeId).collect() } else { of.to_vec() };
    let mut lines = Vec::new();
    for &node in nodes.iter().take(NODES_MAX) {
        let fields: Vec<String> = tests.iter().map(|test| field_text(run, node, &test.field)).collect();
        lines.push(format!("{} has {}", run.naming().name(node), fields.join(", ")));
    }
    if nodes.len() > NODES_MAX {
        lines.push(format!("and {} more", nodes.len() - NODES_MAX));
    }
    lines.extend(tests.iter().filter_map(|test| field_as_text(test, run)));
    lines
}

/// Explains a test such as `S1.store = S2.store`, whose value only looks like a node's field.
pub fn field_as_text(test: &Test, run: &dyn Run) -> Option<String> {
    let Operand::Name(text) = &test.with else { return None };
    let (node, field) = text.rsplit_once('.')?;
    let is_field = run.naming().node(node).is_some() && names::field(field, run.info()).is_ok();
    is_field.then(|| format!("`{text}` is compared as text, not as a field"))
}

fn field_text(run: &dyn Run, node: NodeId, field: &str) -> String {
    let values: Vec<String> = field_values(run, node, field).iter().map(|value| value_text(value, &run.naming())).collect();
    let field = shown::path_in(field).unwrap_or(field);
    if values.is_empty() { format!("no {field}") } else { format!("{field} = {}", values.join(" and ")) }
}

/// A value as a condition would write it.
pub fn value_text(value: &FieldValue, names: &NodeNames) -> String {
    match value {
        FieldValue::Int(number) => number.to_string(),
        FieldValue::Node(Some(node)) => names.name(*node),
        FieldValue::Node(None) => "none".to_owned(),
        FieldValue::Nodes(nodes) => format!("[{}]", nodes.iter().map(|node| names.name(*node)).collect::<Vec<_>>().join(", ")),
        FieldValue::Bool(true) => "yes".to_owned(),
        FieldValue::Bool(false) => "no".to_owned(),
        FieldValue::DurationUs(us) => Time { us: *us }.to_string(),
        FieldValue::Word(key) => key.rsplit('.').next().unwrap_or(key).to_owned(),
        FieldValue::Data(text) => text.clone(),
    }
}
