//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::message::Message;
use super::core::rules::Rules;
use netsplit_base::rule;
use netsplit_contract::requirements::Condition::{Broken, Is};
use netsplit_contract::requirements::Subject::{self, Disks, Settings, WallClocks};
use netsplit_contract::requirements::{Condition, Requirement, servers};
use netsplit_sim::plan::Cluster;

const REDLOCK: &[Condition] = &[Is("raft", 0)];
const ON_RAFT: &[Condition] = &[Is("raft", 1)];

pub(super) const ALL: &[Requirement] = &[
    WallClocks(servers).need(&[Broken("wall_clock_expiry"), Broken("absolute_expiry")]),
    WallClocks(Cluster::is_client).need(&[Broken("absolute_expiry"), Broken("token_from_time"), Broken("fence_from_time")]),
    Disks(Cluster::is_client).need(&[]),
    Settings(&["node_timeout_us", "attempts", "retry_us_max", "extensions", "persist"]).need(REDLOCK),
    Subject::Rules(&[
        rule!(token),
        rule!(token_to_release),
        rule!(asked_at_once),
        rule!(wait_us),
        rule!(quorum),
        rule!(retry_us),
        rule!(may_set),
        rule!(may_delete),
        rule!(may_release),
        rule!(may_extend),
        rule!(extension_counts),
        rule!(is_of_this_round),
        rule!(alarms_left),
        rule!(alarm_after_extension),
        rule!(stay_away_us),
    ])
    .need(REDLOCK),
    Subject::messages::<Message>(&["Set", "SetReply", "Raise", "RaiseReply", "Delete", "DeleteReply", "Extend", "ExtendReply"])
        .need(REDLOCK),
    Settings(&["dead_leader_bars"]).need(ON_RAFT),
    Subject::Rules(&[
        rule!(holds_after_wait),
        rule!(entry_number),
        rule!(permits),
        rule!(wakes),
        rule!(fence),
        rule!(decides_expiry),
        rule!(lease_since),
        rule!(keep_alive_needs_log),
    ])
    .need(ON_RAFT),
    Subject::messages::<Message>(&[
        "PreVote",
        "PreVoteResponse",
        "RequestVote",
        "RequestVoteResponse",
        "AppendEntries",
        "Heartbeat",
        "AppendEntriesResponse",
        "AppendEntriesRejection",
        "ClientRequest",
        "ClientResponse",
        "ClientRedirect",
        "Watch",
        "Gone",
    ])
    .need(ON_RAFT),
    Subject::Rules(&[rule!(asks_about)]).need(&[Is("sequencers", 1)]),
];
