//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::message::Message;
use netsplit_contract::requirements::Condition::{Broken, Is};
use netsplit_contract::requirements::Subject::{self, Disks, Rules, Settings, WallClocks};
use netsplit_contract::requirements::{Condition, Requirement, servers};
use netsplit_sim::plan::Cluster;

const REDLOCK: &[Condition] = &[Is("raft", 0)];
const ON_RAFT: &[Condition] = &[Is("raft", 1)];

pub(super) const ALL: &[Requirement] = &[
    WallClocks(servers).need(&[Broken("wall_clock_expiry"), Broken("absolute_expiry")]),
    WallClocks(Cluster::is_client).need(&[Broken("absolute_expiry"), Broken("token_from_time"), Broken("fence_from_time")]),
    Disks(Cluster::is_client).need(&[]),
    Settings(&["node_timeout_us", "attempts", "retry_us_max", "extensions", "persist"]).need(REDLOCK),
    Rules(&[
        "token",
        "token_to_release",
        "asked_at_once",
        "wait_us",
        "quorum",
        "retry_us",
        "may_set",
        "may_delete",
        "may_release",
        "may_extend",
        "extension_counts",
        "is_of_this_round",
        "alarms_left",
        "alarm_after_extension",
        "stay_away_us",
    ])
    .need(REDLOCK),
    Subject::messages::<Message>(&["Set", "SetReply", "Raise", "RaiseReply", "Delete", "DeleteReply", "Extend", "ExtendReply"])
        .need(REDLOCK),
    Settings(&["dead_leader_bars"]).need(ON_RAFT),
    Rules(&[
        "holds_after_wait",
        "entry_number",
        "permits",
        "wakes",
        "fence",
        "decides_expiry",
        "lease_since",
        "keep_alive_needs_log",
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
    Rules(&["asks_about"]).need(&[Is("sequencers", 1)]),
];
