//! The calls of a test that only read the run at the cursor.

use super::{Conditions, Failure, Tested};
use crate::inspect::availability::Availability;
use crate::playback::Playback;
use crate::rows::ServiceRow;
use netsplit_base::NodeId;
use netsplit_contract::inspect::FieldValue;
use netsplit_contract::run::Run;
use netsplit_contract::stored;
use netsplit_json::Value;
use netsplit_scenario::diagnostic::{did_you_mean, nearest};
use netsplit_scenario::lesson::roles;
use netsplit_scenario::predicate::actual::{field_values, value_text};
use netsplit_scenario::predicate::{names_of, tested_field};
use netsplit_sim::naming::NodeNames;
use netsplit_timeline::predicate::{Compare, Operand, Test};
use netsplit_timeline::shown;
use netsplit_toolkit::program_facts;

/// The node with this name, or else the first running node with this role.
pub(crate) fn node(playback: &Playback, name: &str) -> Tested<NodeId> {
    let names = playback.run.session().run().naming();
    if let Some(node) = names.node(name) {
        return Ok(node);
    }
    match all(playback, name).as_deref() {
        Ok([first, ..]) => Ok(*first),
        Ok([]) => Err(vacant(name)),
        Err(_) => {
            let hint = match nearest(name, playback.run.session().run().info().roles.iter().map(|role| role.name())) {
                Some(role) => format!("Did you mean the role `{role}`? The {}", names_of(&names)),
                None => format!("The {}", names_of(&names)),
            };
            Err(Failure::mistake(&format!("No node is named `{name}`"), &hint))
        }
    }
}

pub(super) fn vacant(role: &str) -> Failure {
    Failure::unmet(format!("No running node has the role `{role}` now. `one` waits for such a node."))
}

/// The running nodes with this role: servers first, then by falling term, then by number.
pub(super) fn all(playback: &Playback, role: &str) -> Tested<Vec<NodeId>> {
    let run = playback.run.session().run();
    let known = run.info().roles.iter().map(|known| known.name());
    if !known.clone().any(|known| known.eq_ignore_ascii_case(role)) {
        return Err(Failure::mistake(&format!("There is no role `{role}`"), &did_you_mean(role, known)));
    }
    let running = roles(&run.nodes()).into_iter();
    Ok(running.filter(|(own, _)| own.eq_ignore_ascii_case(role)).map(|(_, node)| node).collect())
}

/// Like `all`, for the test itself. The list would always be empty for a role that no node can have.
pub fn with_role(playback: &Playback, conditions: &mut Conditions, role: &str) -> Tested<Vec<NodeId>> {
    let found = all(playback, role)?;
    let session = playback.run.session();
    let nodes = Vec::from_iter((0..session.run().cluster().nodes() as u16).map(NodeId));
    conditions.check_reading(&nodes, &equality("role", role), session)?;
    Ok(found)
}

/// A field as plain data. `duration` turns microseconds into the caller's form. A stored key without a value is null, and
/// siblings are a list.
pub fn field(
    playback: &Playback,
    conditions: &mut Conditions,
    node_name: &str,
    field: &str,
    duration: fn(u64) -> Value,
) -> Tested<Value> {
    let run = playback.run.session().run();
    let id = node(playback, node_name)?;
    if let Err(unknown) = tested_field(field, run.info()) {
        return shown_field(run, id, shown::path_in(field).unwrap_or(field)).unwrap_or(Err(unknown.into()));
    }
    // A node's own role and status have words that the lab's do not.
    if let Some(Ok(own)) = shown_field(run, id, field).filter(|_| matches!(field, "role" | "status")) {
        return Ok(own);
    }
    let names = run.naming();
    match &field_values(run, id, field)[..] {
        [] if stored::key_in(field).is_some() => {
            conditions.check_reading(&[id], &equality(field, "missing"), playback.run.session())?;
            Ok(Value::Null)
        }
        [] => Err(lacks_field(playback, id, field)),
        [value] => Ok(plain(value, &names, duration)),
        siblings => Ok(siblings.iter().map(|value| plain(value, &names, duration)).collect()),
    }
}

/// A field that a program shows; `None` if the node runs no program.
fn shown_field(run: &dyn Run, node: NodeId, field: &str) -> Option<Tested<Value>> {
    let facts = program_facts(run)?;
    let shown = facts.shown(node)?;
    if let Some(json) = facts.shown_json(node, field) {
        return Some(Ok(netsplit_json::parse(json).unwrap_or_default()));
    }
    let message = format!("There is no field `{field}` among those that {} shows", run.naming().name(node));
    Some(Err(Failure::mistake(&message, &did_you_mean(field, shown.iter().map(|(name, _)| *name)))))
}

pub fn service(playback: &Playback) -> Tested<ServiceRow> {
    Availability::of(playback.run())
        .service(playback.run().focus())
        .ok_or_else(|| Failure::mistake("This system does not say whether its service works", ""))
}

fn equality(field: &str, value: &str) -> Test {
    Test { field: field.to_owned(), compare: Compare::Equal, with: Operand::Name(value.to_owned()) }
}

fn plain(value: &FieldValue, names: &NodeNames, duration: fn(u64) -> Value) -> Value {
    match value {
        FieldValue::Int(number) => Value::from(*number),
        FieldValue::Bool(is_true) => Value::from(*is_true),
        FieldValue::DurationUs(us) => duration(*us),
        FieldValue::Node(None) => Value::Null,
        FieldValue::Nodes(nodes) => nodes.iter().map(|node| names.name(*node)).collect(),
        FieldValue::Node(Some(_)) | FieldValue::Word(_) | FieldValue::Data(_) => Value::from(value_text(value, names)),
    }
}

fn lacks_field(playback: &Playback, node: NodeId, field: &str) -> Failure {
    let run = playback.run.session().run();
    let mut present = vec!["role", "status"];
    for (key, _) in run.info().fields {
        let name = key.rsplit('.').next().unwrap_or(key);
        if !present.contains(&name) && !field_values(run, node, name).is_empty() {
            present.push(name);
        }
    }
    let message = format!("{} has no field `{field}` now", run.naming().name(node));
    Failure { is_mistake: false, ..Failure::mistake(&message, &format!("It has: {}", present.join(", "))) }
}
