//! The remarks beside a server on the stage: its part in a change of members, its snapshot, its lease and its reads.

use super::core::rules::Mutant;
use super::core::{Membership, Reads, Server};
use super::features::{installation, lease_left_us};
use super::{Raft, members};
use netsplit_contract::inspect::{FieldValue, int};
use netsplit_contract::stored::Remark;
use netsplit_sim::World;

pub(super) fn of(world: &World<Raft>, server: &Server) -> Vec<Remark> {
    let standing = members::newest(world).and_then(|newest| standing(server, newest)).map(|key| remark(key, []));
    let mut remarks = Vec::from_iter(standing);
    let is_up = members::is_up(world, server);
    if is_up && server.is_leader() {
        remarks.extend(leadership(world, server));
    }
    remarks.extend(reads(server).filter(|_| is_up));
    remarks.extend(snapshot(world, server));
    remarks
}

fn remark<const N: usize>(key: &'static str, args: [(&'static str, FieldValue); N]) -> Remark {
    Remark { key, args: args.into() }
}

/// What a server's role does not say about its place in the cluster's newest configuration.
fn standing(server: &Server, newest: &Membership) -> Option<&'static str> {
    let id = server.id();
    let is_shown_as_member = server.is_leader() || server.membership().is_member(id);
    match (newest.outgoing().contains(id), newest.voters().contains(id)) {
        (true, false) => Some("raft.remark.old-voter"),
        (false, true) if newest.is_joint() => Some("raft.remark.new-voter"),
        _ if newest.joining().contains(id) => Some("raft.remark.joining"),
        _ if is_shown_as_member && !newest.is_member(id) => Some("raft.remark.outside"),
        _ => None,
    }
}

fn leadership(world: &World<Raft>, leader: &Server) -> Vec<Remark> {
    let (mut remarks, membership, config) = (Vec::new(), leader.membership(), leader.config());
    if let Some(target) = leader.transfer_target() {
        remarks.push(remark("raft.remark.transfer", [("target", FieldValue::Node(Some(target)))]));
    }
    if membership.is_joint() {
        let is_union = config.rules.has(Mutant::JointAsUnion);
        remarks.push(remark(if is_union { "raft.remark.union" } else { "raft.remark.joint" }, []));
    }
    if config.reads == Reads::Lease {
        remarks.push(match lease_left_us(world, leader) {
            0 => remark("raft.remark.no-lease", []),
            left_us => remark("raft.remark.lease", [("left", FieldValue::DurationUs(left_us.div_ceil(1_000) * 1_000))]),
        });
    }
    let full = leader.followers().filter(|(_, progress)| progress.inflight() >= u64::from(config.max_inflight));
    let full: Vec<_> = full.map(|(follower, _)| follower).collect();
    if !full.is_empty() {
        remarks.push(remark("raft.remark.window", [("followers", FieldValue::Nodes(full))]));
    }
    remarks
}

/// What the oldest waiting read waits for.
fn reads(server: &Server) -> Option<Remark> {
    let read = server.waiting_reads().next()?;
    Some(match read.index {
        Some(index) if read.is_confirmed => remark("raft.remark.read-applying", [("index", int(index))]),
        Some(_) => remark("raft.remark.read-confirming", []),
        None => remark("raft.remark.read-asking", []),
    })
}

fn snapshot(world: &World<Raft>, server: &Server) -> Option<Remark> {
    if let Some(installation) = installation(world, server) {
        let [received, items] = [installation.received, installation.items].map(|count| int(count.into()));
        return Some(remark("raft.remark.installing", [("received", received), ("items", items)]));
    }
    Some(remark("raft.remark.snapshot", [("index", int(server.log().snapshot()?.last_index()))]))
}
