//! The conditions under which this system's settings, broken rules and faults take effect.

use crate::contract::requirements::Condition::Is;
use crate::contract::requirements::Subject::{Disks, Messages, Rules, WallClocks};
use crate::contract::requirements::{Requirement, all_nodes};
use crate::sim::plan::Cluster;

pub(super) const ALL: &[Requirement] = &[
    WallClocks(all_nodes).need(&[]),
    Disks(Cluster::is_client).need(&[]),
    Rules(&["term_of_a_refused_pre_vote"]).need(&[Is("pre_vote", 1)]),
    Messages(&["PreVote", "PreVoteResponse"]).need(&[Is("pre_vote", 1)]),
];
