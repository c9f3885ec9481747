//! The roles and fields for snapshots, changing members, fast reads and transfers.
//!
//! A run shows only those of the features that it uses, and the systems that are built on Raft's log show none.

use super::checks::RaftChecks;
use super::core::{Reads, Server};
use super::{Raft, members};
use crate::{fields, roles};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{Field, FieldValue, RoleView, field, int};
use netsplit_replicated::quorum::NodeSet;
use netsplit_sim::World;
use netsplit_toolkit::replicated::log_grid::Installation;

/// The role of a follower that does not vote, by its own log.
pub(super) fn voteless_role(server: &Server) -> Option<RoleView> {
    match server.membership() {
        membership if membership.is_voter(server.id()) => None,
        membership if membership.is_member(server.id()) => Some(roles::LEARNER.view),
        _ if server.was_member() => Some(roles::REMOVED.view),
        _ => Some(roles::SPARE.view),
    }
}

/// Whether a server knows of a configuration in which not all servers vote.
pub(super) fn has_own_members(server: &Server) -> bool {
    server.membership_index() > 0 || server.config().spare_servers > 0
}

/// The fields that painters need too, to count a candidate's votes.
pub(super) fn voter_fields(server: &Server) -> Vec<Field> {
    let membership = server.membership();
    let voters = has_own_members(server).then(|| field(fields::VOTERS.key, nodes(membership.voters())));
    let old = membership.is_joint().then(|| field(fields::OLD_VOTERS.key, nodes(membership.outgoing())));
    voters.into_iter().chain(old).collect()
}

pub(super) fn fields(world: &World<Raft>, server: &Server) -> Vec<Field> {
    let (mut fields, log, config) = (voter_fields(server), server.log(), server.config());
    let mut add = |key, value| fields.push(field(key, value));
    if has_own_members(server) {
        let is_changing = server.membership().is_changing() || server.membership_index() > server.commit_index();
        add(fields::LEARNERS.key, nodes(server.membership().learners()));
        add(fields::CONFIGURATION_INDEX.key, int(server.membership_index()));
        add(fields::CHANGING.key, FieldValue::Bool(is_changing));
    }
    if config.snapshot_entries > 0 || log.snapshot().is_some() {
        add(fields::SNAPSHOT_INDEX.key, int(log.snapshot_index()));
        add(fields::FIRST_INDEX.key, int(log.first_index()));
    }
    if let Some((_, received)) = server.snapshot_received() {
        add(fields::SNAPSHOT_RECEIVED.key, int(received.into()));
    }
    if config.reads != Reads::Log {
        add(fields::WAITING_READS.key, int(server.waiting_reads().count() as u64));
    }
    if let Some(index) = server.waiting_reads().filter_map(|read| read.index).max() {
        add(fields::READ_INDEX.key, int(index));
    }
    if config.reads == Reads::Lease && server.is_leader() {
        add(fields::LEASE_LEFT.key, FieldValue::DurationUs(lease_left_us(world, server)));
    }
    if let Some(target) = server.transfer_target() {
        add(fields::TRANSFER_TARGET.key, FieldValue::Node(Some(target)));
    }
    if let Some(most) = server.followers().map(|(_, progress)| progress.inflight()).max() {
        add(fields::IN_FLIGHT.key, int(most));
    }
    let (intact, damaged, _) = world.hosts()[server.id().index()].disk.counts();
    add(fields::DISK_RECORDS.key, int((intact + damaged).into()));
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
    Some(field(fields::WRITE_PAUSE.key, FieldValue::DurationUs(pause.length_us(end_us))))
}

/// The rest of a leader's lease, by its own clock.
pub(super) fn lease_left_us(world: &World<Raft>, server: &Server) -> u64 {
    let now_us = world.kernel().node(server.id()).map_or(0, |state| state.clock.read(world.kernel().now_us()).monotonic_us);
    server.lease_end_us().map_or(0, |end_us| end_us.saturating_sub(now_us))
}

fn nodes(set: &NodeSet) -> FieldValue {
    FieldValue::Nodes(set.iter().collect())
}
