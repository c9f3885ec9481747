//! The roles and fields for snapshots, changing members, fast reads and transfers.
//!
//! A run shows only those of the features that it uses, and the systems that are built on Raft's log show none.

use super::checks::RaftChecks;
use super::core::{Reads, Server};
use super::{Raft, members};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Field, FieldKind, FieldValue, Fill, RoleView, field, int};
use netsplit_replicated::quorum::NodeSet;
use netsplit_sim::World;
use netsplit_toolkit::replicated::log_grid::Installation;

const LEARNER: RoleView = RoleView { key: "raft.role.learner", letter: 'E', fill: Fill::Outline };
const SPARE: RoleView = RoleView { key: "raft.role.spare", letter: 'N', fill: Fill::Outline };
const REMOVED: RoleView = RoleView { key: "raft.role.removed", letter: 'N', fill: Fill::Outline };

pub(super) const ROLES: &[RoleView] = &[LEARNER, SPARE, REMOVED];

pub(super) const FIELDS: &[(&str, FieldKind)] = &[
    // Of the latest configuration in the server's own log.
    ("raft.field.voters", FieldKind::Nodes),
    ("raft.field.old-voters", FieldKind::Nodes),
    ("raft.field.learners", FieldKind::Nodes),
    ("raft.field.configuration-index", FieldKind::Int),
    // Whether that configuration is uncommitted, or a step on the way to another.
    ("raft.field.changing", FieldKind::Bool),
    // The longest time between two leaders' commits in the latest change of members. Only the second leader has it.
    ("raft.field.write-pause", FieldKind::Duration),
    ("raft.field.snapshot-index", FieldKind::Int),
    ("raft.field.first-index", FieldKind::Int),
    // The keys and sessions that have arrived of a snapshot.
    ("raft.field.snapshot-received", FieldKind::Int),
    ("raft.field.waiting-reads", FieldKind::Int),
    ("raft.field.read-index", FieldKind::Int),
    // By the leader's own clock; 0 without a lease.
    ("raft.field.lease-left", FieldKind::Duration),
    ("raft.field.transfer-target", FieldKind::Node),
    // The most unacknowledged entries that a leader has sent to one follower.
    ("raft.field.in-flight", FieldKind::Int),
    ("raft.field.disk-records", FieldKind::Int),
];

/// The role of a follower that does not vote, by its own log.
pub(super) fn voteless_role(server: &Server) -> Option<RoleView> {
    match server.membership() {
        membership if membership.is_voter(server.id()) => None,
        membership if membership.is_member(server.id()) => Some(LEARNER),
        _ if server.was_member() => Some(REMOVED),
        _ => Some(SPARE),
    }
}

/// Whether a server knows of a configuration in which not all servers vote.
pub(super) fn has_own_members(server: &Server) -> bool {
    server.membership_index() > 0 || server.config().spare_servers > 0
}

/// The fields that painters need too, to count a candidate's votes.
pub(super) fn voter_fields(server: &Server) -> Vec<Field> {
    let membership = server.membership();
    let voters = has_own_members(server).then(|| field("raft.field.voters", nodes(membership.voters())));
    let old = membership.is_joint().then(|| field("raft.field.old-voters", nodes(membership.outgoing())));
    voters.into_iter().chain(old).collect()
}

pub(super) fn fields(world: &World<Raft>, server: &Server) -> Vec<Field> {
    let (mut fields, log, config) = (voter_fields(server), server.log(), server.config());
    let mut add = |key, value| fields.push(field(key, value));
    if has_own_members(server) {
        let is_changing = server.membership().is_changing() || server.membership_index() > server.commit_index();
        add("raft.field.learners", nodes(server.membership().learners()));
        add("raft.field.configuration-index", int(server.membership_index()));
        add("raft.field.changing", FieldValue::Bool(is_changing));
    }
    if config.snapshot_entries > 0 || log.snapshot().is_some() {
        add("raft.field.snapshot-index", int(log.snapshot_index()));
        add("raft.field.first-index", int(log.first_index()));
    }
    if let Some((_, received)) = server.snapshot_received() {
        add("raft.field.snapshot-received", int(received.into()));
    }
    if config.reads != Reads::Log {
        add("raft.field.waiting-reads", int(server.waiting_reads().count() as u64));
    }
    if let Some(index) = server.waiting_reads().filter_map(|read| read.index).max() {
        add("raft.field.read-index", int(index));
    }
    if config.reads == Reads::Lease && server.is_leader() {
        add("raft.field.lease-left", FieldValue::DurationUs(lease_left_us(world, server)));
    }
    if let Some(target) = server.transfer_target() {
        add("raft.field.transfer-target", FieldValue::Node(Some(target)));
    }
    if let Some(most) = server.followers().map(|(_, progress)| progress.inflight()).max() {
        add("raft.field.in-flight", int(most));
    }
    let (intact, damaged, _) = world.hosts()[server.id().index()].disk.counts();
    add("raft.field.disk-records", int((intact + damaged).into()));
    fields
}

/// The snapshot that a server is receiving, or whose first chunk is on its way.
pub(super) fn installation(world: &World<Raft>, server: &Server) -> Option<Installation> {
    if server.is_leader() || !members::is_up(world, server) {
        return None;
    }
    let leader = || world.hosts().get(server.leader()?.index())?.core.as_server().filter(|leader| members::is_up(world, leader));
    let offered = || leader()?.snapshot_sent_to(server.id()).map(|header| (header, 0));
    // A server that has lost its leader keeps the chunks, but receives no more.
    let partial = server.snapshot_received().filter(|_| server.leader().is_some());
    let (header, received) = partial.or_else(offered).filter(|(header, _)| header.index > server.commit_index())?;
    Some(Installation { index: header.index, received, items: header.item_count })
}

/// The longest pause of the latest change of members, if this server ended it.
pub(super) fn write_pause(world: &World<Raft>, checks: &RaftChecks, node: NodeId) -> Option<Field> {
    let pause = checks.change(world.kernel().executed())?.longest_pause(world.kernel().now_us())?;
    let (end_us, _) = pause.end.filter(|(_, leader)| *leader == node)?;
    Some(field("raft.field.write-pause", FieldValue::DurationUs(pause.length_us(end_us))))
}

/// The rest of a leader's lease, by its own clock.
pub(super) fn lease_left_us(world: &World<Raft>, server: &Server) -> u64 {
    let now_us = world.kernel().node(server.id()).map_or(0, |state| state.clock.read(world.kernel().now_us()).monotonic_us);
    server.lease_end_us().map_or(0, |end_us| end_us.saturating_sub(now_us))
}

fn nodes(set: &NodeSet) -> FieldValue {
    FieldValue::Nodes(set.iter().collect())
}
