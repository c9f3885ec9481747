//! Describes the drafts of a world's traitors in the terms of its system.

use super::System;
use crate::base::NodeId;
use crate::contract::treason::{Choice, Turn};
use crate::node::Message;
use crate::sim::World;
use crate::sim::traitor::{LieKind, Version, all_lies, find_lie};
use crate::sim::world::MessageOf;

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
