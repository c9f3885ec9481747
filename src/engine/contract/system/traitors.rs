//! Describes a world's traitors and their drafts in the terms of its system.

use super::System;
use crate::byzantine::{CONVICTED, Choice, HAS_TURN, TRAITOR, Turn};
use crate::inspect::{Field, FieldValue, field};
use netsplit_base::{NodeId, Note};
use netsplit_node::Message;
use netsplit_sim::World;
use netsplit_sim::traitor::{LieKind, SILENT, TRUTH, Version, all_lies, find_lie, notes};
use netsplit_sim::world::MessageOf;

/// The fields that a node has as a traitor; none if it is honest.
pub(super) fn fields<S: System>(world: &World<S>, checks: &S::Checks, node: NodeId) -> Vec<Field> {
    let Some(traitor) = world.traitor(node) else { return Vec::new() };
    vec![
        field(TRAITOR.key, FieldValue::Bool(true)),
        field(CONVICTED.key, FieldValue::Bool(S::conviction(checks, node).is_some())),
        field(HAS_TURN.key, FieldValue::Bool(!traitor.drafts.is_empty())),
    ]
}

/// The note about the draft that a traitor sent last; `None` unless labels show what each receiver was told.
pub(super) fn told<S: System>(world: &World<S>, node: NodeId) -> Option<Note> {
    let turn = last_turn(world, node)?;
    let truth = &turn.claim.as_ref()?.label;
    let mut labels = Vec::new();
    for choice in turn.receivers.iter().flat_map(|(_, choices)| choices) {
        let label = choice.claim.as_ref().map(|claim| claim.label.as_str());
        let shows_choice =
            |label: &&str| !label.is_empty() && (choice.lie == TRUTH || label != truth && choice.kind != LieKind::Forgery);
        labels.push(if choice.lie == SILENT { "" } else { label.filter(shows_choice)? });
    }
    notes::tells(turn.kind, &labels)
}

/// The choices for a traitor's oldest draft.
pub(super) fn turn<S: System>(world: &World<S>, node: NodeId) -> Option<Turn> {
    let (draft, lies) = (world.traitor(node)?.drafts.front()?, S::LIES?);
    let choices = |to: &NodeId| {
        let versions = all_lies(lies).filter_map(|lie| world.version(node, lie.id, *to, &draft.message));
        (*to, versions.map(|version| choice::<S>(&version)).collect())
    };
    Some(Turn {
        kind: draft.message.kind(),
        claim: S::claim(&draft.message),
        receivers: draft.receivers.iter().map(choices).collect(),
    })
}

/// The choices that were made for the draft that a traitor sent last.
pub(super) fn last_turn<S: System>(world: &World<S>, node: NodeId) -> Option<Turn> {
    let sent = world.traitor(node)?.sent.back()?;
    let receivers = sent.versions.iter().map(|version| (version.to, vec![choice::<S>(version)])).collect();
    Some(Turn { kind: sent.truth.kind(), claim: S::claim(&sent.truth), receivers })
}

fn choice<S: System>(version: &Version<MessageOf<S>>) -> Choice {
    let kind = find_lie(version.lie, S::LIES.unwrap_or_default()).map_or(LieKind::Behavior, |lie| lie.kind);
    Choice { lie: version.lie, kind, claim: version.message.as_ref().and_then(S::claim) }
}
