//! The state of each node, with its fields under the names that conditions and `field` take.

use super::text::{VALUE_MAX, abridged, columns, field_text, listed, named};
use crate::playback::Playback;
use netsplit_base::{NodeId, RunSide};
use netsplit_contract::inspect::{FieldValue, NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_scenario::predicate::actual::value_text;
use netsplit_sim::naming::NodeNames;
use netsplit_toolkit::program_facts;

/// The number of nodes in a report.
const NODES_MAX: usize = 9;
/// How many of them are chosen for their part in the violation or in the last messages.
const INVOLVED_MAX: usize = 6;

/// The greatest number of characters for one field of a program, and for all of them.
const SHOWN_VALUE_MAX: usize = 200;
const SHOWN_MAX: usize = 360;

/// A heading and a line for each node.
pub(super) fn node_lines(playback: &Playback, which: RunSide, involved: &[NodeId]) -> Vec<String> {
    let run = playback.run.session().part(which);
    let count = run.cluster().nodes();
    let ids = chosen_nodes(run, involved);
    let heading = if ids.len() < count { format!("Nodes ({} of {count}):", ids.len()) } else { "Nodes:".to_owned() };
    let mut lines = vec![playback.run.labels().with_run_name(which, heading)];
    let names = run.naming();
    let nodes = ids.into_iter().filter_map(|id| run.node(id));
    lines.extend(columns(nodes.map(|node| cells(run, &node, &names)).collect()));
    lines
}

/// Of a large cluster, this takes the first `involved` nodes, then those that do not run, and then any others.
fn chosen_nodes(run: &dyn Run, involved: &[NodeId]) -> Vec<NodeId> {
    let all = (0..run.cluster().nodes() as u16).map(NodeId);
    let stopped = all.clone().filter(|id| run.status(*id) != Some(NodeStatus::Running));
    let mut chosen = Vec::new();
    fill(&mut chosen, involved.iter().copied(), INVOLVED_MAX);
    fill(&mut chosen, stopped.chain(all), NODES_MAX);
    chosen.sort();
    chosen
}

fn fill(chosen: &mut Vec<NodeId>, candidates: impl Iterator<Item = NodeId>, most: usize) {
    for id in candidates {
        if chosen.len() < most && !chosen.contains(&id) {
            chosen.push(id);
        }
    }
}

fn cells(run: &dyn Run, node: &NodeView, names: &NodeNames) -> [String; 3] {
    let fields = match program_facts(run).and_then(|facts| facts.shown(node.id)) {
        Some(shown) => shown_text(&shown),
        None => listed(&core_fields(run, node, names)),
    };
    [names.name(node.id), node.status.name().to_owned(), fields]
}

/// A program's value is JSON, which has its own quotes. Its author chose these fields, so they get more room.
fn shown_text(shown: &[(&str, &str)]) -> String {
    let mut fields = Vec::new();
    for (name, json) in shown {
        fields.push(format!("{}={}", abridged(name, VALUE_MAX), abridged(json, SHOWN_VALUE_MAX)));
    }
    abridged(&fields.join(" "), SHOWN_MAX)
}

/// The role, the node's own fields, and its committed keys.
fn core_fields(run: &dyn Run, node: &NodeView, names: &NodeNames) -> Vec<String> {
    let mut fields = vec![field_text("role", &FieldValue::Word(node.role.key), names)];
    fields.extend(node.fields.iter().map(|field| field_text(field.key, &field.value, names)));
    for item in run.stored(node.id).items {
        if let FieldValue::Data(key) = &item.key
            && !item.pending
            && !item.deleted
        {
            let siblings = Vec::from_iter(item.values.iter().map(|value| value_text(value, names)));
            fields.push(named(&format!("stored.{key}"), &siblings.join("|")));
        }
    }
    fields
}
