//! Reports the operands of a replica's writes and merges. Nothing here changes what the replica does.

use super::super::update::Update;
use super::super::{Conflicts, Node, Object, Version};
use crate::core::decisions;
use crate::core::request::Op;
use netsplit_node::Effects;

/// The copies that a write or a merge has joined, and its result.
#[derive(Clone, Copy)]
pub(super) struct Copies<'a> {
    pub(super) ours: &'a Object,
    /// The received copy, or the one that the writer intends.
    pub(super) theirs: &'a Object,
    pub(super) after: &'a Object,
}

pub(super) fn write(key: u32, update: &Update<'_>, conflicts: Conflicts, copies: Copies<'_>, out: &mut Effects<Node>) {
    let client = update.id.client.0.into();
    match conflicts {
        Conflicts::Siblings => overwritten_versions(update, copies, out),
        Conflicts::Crdt => out.decision(&decisions::UPDATES_CRDT, [client, key.into()]),
        Conflicts::WallClock | Conflicts::HybridClock => {
            out.decision(&decisions::STAMPS, [client, milliseconds(update.stamp.wall_us)]);
            last_writer(copies, out);
        }
    }
}

pub(super) fn merge(conflicts: Conflicts, copies: Copies<'_>, out: &mut Effects<Node>) {
    if conflicts.by_clock() {
        return last_writer(copies, out);
    }
    shares(copies, out);
    lone_versions(copies.ours, copies.theirs, copies.after, out);
    lone_versions(copies.theirs, copies.ours, copies.after, out);
}

fn overwritten_versions(update: &Update<'_>, copies: Copies<'_>, out: &mut Effects<Node>) {
    if !matches!(update.op, Op::Put(_) | Op::Delete) {
        return;
    }
    let client = update.id.client.0.into();
    for version in &copies.ours.versions {
        let is_known = !copies.theirs.has(version.dot);
        let replaces = !copies.after.has(version.dot);
        out.decision(
            &decisions::CHECKS_CONTEXT,
            [client, actor(version), version.dot.n.into(), is_known.into(), replaces.into()],
        );
    }
}

/// Timestamps that differ by less than the shown unit are not reported.
fn last_writer(copies: Copies<'_>, out: &mut Effects<Node>) {
    let ([own], [new]) = (&copies.ours.versions[..], &copies.theirs.versions[..]) else { return };
    let takes = copies.after.has(new.dot).into();
    let stamp = milliseconds(new.stamp.wall_us);
    let own_stamp = milliseconds(own.stamp.wall_us);
    if stamp != own_stamp {
        out.decision(&decisions::COMPARES_STAMPS, [new.op.client.0.into(), stamp, own.op.client.0.into(), own_stamp, takes]);
    } else if new.stamp == own.stamp && actor(new) != actor(own) {
        out.decision(&decisions::BREAKS_TIE, [actor(new), actor(own), takes]);
    }
}

/// The versions that `copy` has and `other` lacks.
fn lone_versions(copy: &Object, other: &Object, after: &Object, out: &mut Effects<Node>) {
    for version in copy.versions.iter().filter(|version| !other.has(version.dot)) {
        let seen = other.seen.get(version.dot.actor);
        let drops = !after.has(version.dot);
        out.decision(&decisions::WEIGHS_VERSION, [actor(version), version.dot.n.into(), seen.into(), drops.into()]);
    }
}

fn shares(copies: Copies<'_>, out: &mut Effects<Node>) {
    for version in &copies.after.versions {
        let Some(share) = version.share() else { continue };
        let source = if copies.ours.has(version.dot) { copies.ours } else { copies.theirs };
        let latest = source.versions.iter().find(|original| original.dot == version.dot).and_then(Version::share);
        out.decision(&decisions::MERGES_SHARE, [actor(version), latest.unwrap_or(share).cast_unsigned(), share.cast_unsigned()]);
    }
}

fn actor(version: &Version) -> u64 {
    version.dot.actor.node.0.into()
}

/// The bits of a signed number.
fn milliseconds(wall_us: i64) -> u64 {
    wall_us.div_euclid(1_000).cast_unsigned()
}
