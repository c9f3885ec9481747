//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::Message;
use super::core::rules::Rules;
use netsplit_base::rule;
use netsplit_contract::requirements::Condition::{Above, Is};
use netsplit_contract::requirements::Subject::{self, Disks, Settings, WallClocks};
use netsplit_contract::requirements::{Requirement, all_nodes};
use netsplit_sim::plan::Cluster;

pub(super) const ALL: &[Requirement] = &[
    WallClocks(all_nodes).need(&[]),
    Disks(Cluster::is_client).need(&[]),
    Subject::Rules(&[rule!(term_of_a_refused_pre_vote)]).need(&[Is("pre_vote", 1)]),
    Subject::messages::<Message>(&["PreVote", "PreVoteResponse"]).need(&[Is("pre_vote", 1)]),
    Subject::Rules(&[rule!(electorates)]).need(&[Is("joint_consensus", 1)]),
    Subject::Rules(&[rule!(read_index)]).need(&[Above("reads", 0)]),
    Subject::Rules(&[rule!(trusts_lease)]).need(&[Is("reads", 2)]),
    Settings(&["follower_reads"]).need(&[Above("reads", 0)]),
    Settings(&["lease_percent"]).need(&[Is("reads", 2)]),
    Subject::messages::<Message>(&["ReadHeartbeat", "ReadHeartbeatResponse", "ReadIndex", "ReadIndexResponse"])
        .need(&[Above("reads", 0)]),
    Subject::messages::<Message>(&["ReadIndex", "ReadIndexResponse"]).need(&[Is("follower_reads", 1)]),
];
