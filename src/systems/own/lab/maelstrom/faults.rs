//! The faults that have struck a run, each with its times.

use super::Own;
use netsplit_base::NodeId;
use netsplit_sim::World;
use netsplit_sim::plan::{Action, Cut, PlannedAction};
use serde::Serialize;
use std::collections::BTreeSet;
use std::mem::discriminant;

/// A fault from its start to its repair.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct FaultSpan {
    /// `partition`, `ring`, `kill` or `pause`.
    pub kind: &'static str,
    /// The smaller side of a partition, the order of a ring, or the nodes that were stopped.
    pub nodes: Vec<String>,
    /// The time of the fault.
    pub start_us: u64,
    /// The time of the repair, unless the run ended first.
    pub end_us: Option<u64>,
}

pub(super) fn of(world: &World<Own>) -> Vec<FaultSpan> {
    let past = Vec::from_iter(world.plan().faults.iter().filter(|planned| planned.at_us <= world.kernel().now_us()));
    let span = |together: &[&PlannedAction]| {
        let (start_us, (kind, _, repair)) = (together[0].at_us, parts(&together[0].action)?);
        let nodes = together.iter().filter_map(|planned| parts(&planned.action)).flat_map(|(_, nodes, _)| nodes);
        let end_us = past.iter().find(|later| later.at_us > start_us && later.action == repair).map(|later| later.at_us);
        Some(FaultSpan { kind, nodes: nodes.map(|node| world.deployment().design.address(node)).collect(), start_us, end_us })
    };
    past.chunk_by(|a, b| a.at_us == b.at_us && discriminant(&a.action) == discriminant(&b.action)).filter_map(span).collect()
}

/// A fault's kind, nodes and repair.
fn parts(action: &Action) -> Option<(&'static str, Vec<NodeId>, Action)> {
    Some(match action {
        Action::Cut(Cut::Links(links)) => {
            let opposite = |node| BTreeSet::from_iter(links.iter().filter(|link| link.0 == node).map(|link| link.1));
            let side = <[NodeId; 2]>::from(*links.first()?).map(opposite).into_iter().min_by_key(BTreeSet::len)?;
            ("partition", Vec::from_iter(side), Action::Heal(Vec::new()))
        }
        Action::Cut(Cut::Ring(order)) => ("ring", order.clone(), Action::Heal(Vec::new())),
        &Action::Crash(node) => ("kill", vec![node], Action::Restart { node, empty: false }),
        &Action::Pause(node) => ("pause", vec![node], Action::Resume(node)),
        _ => return None,
    })
}
