//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::config::Mode;
use super::core::message::Message;
use super::core::rules::Rules;
use netsplit_base::rule;
use netsplit_contract::keys;
use netsplit_contract::requirements::Condition::Is;
use netsplit_contract::requirements::Subject::{self, Disks, Requests, Settings, WallClocks};
use netsplit_contract::requirements::{Condition, Requirement, all_nodes};
use netsplit_sim::plan::Cluster;
use netsplit_store::core::ap::Conflicts;

const MULTI_ACTIVE: Condition = Is("mode", Mode::MultiActive as i64);
const STRONG: Condition = Is("mode", Mode::Strong as i64);
const ONE_WRITER: Condition = Is("mode", Mode::OneWriter as i64);
const HOME_REGION: Condition = Is("mode", Mode::HomeRegion as i64);
const ASYNCHRONOUS: &[Condition] = &[MULTI_ACTIVE, ONE_WRITER, HOME_REGION];
const BY_WALL_CLOCK: Condition = Is("conflicts", Conflicts::WallClock as i64);
const BY_HYBRID_CLOCK: Condition = Is("conflicts", Conflicts::HybridClock as i64);

pub(super) const ALL: &[Requirement] = &[
    WallClocks(Cluster::is_client).need(&[]),
    WallClocks(all_nodes).need(ASYNCHRONOUS),
    Disks(Cluster::is_client).need(&[]),
    Requests("region.no-effect.spelling", |request| is_respelled_seat(&request.key)).need(&[]),
    Settings(&["conflicts"]).need(&[MULTI_ACTIVE]),
    Settings(&["witness"]).need(&[STRONG]),
    Settings(&["batch_us", "window", "cache_us", "sessions"]).need(ASYNCHRONOUS),
    Settings(&["auto_failover", "promotion_us"]).need(&[ONE_WRITER]),
    Subject::Rules(&[
        rule!(cache_may_answer),
        rule!(writes_own_database),
        rule!(acknowledge_after),
        rule!(timestamp),
        rule!(keeps_backlog),
        rule!(may_read),
    ])
    .need(ASYNCHRONOUS),
    Subject::Rules(&[rule!(timestamp)]).need(&[BY_HYBRID_CLOCK, ONE_WRITER, HOME_REGION]),
    Subject::Rules(&[rule!(after_local_write), rule!(after_remote_write), rule!(copy_to_merge), rule!(copy_to_cache)])
        .need(&[MULTI_ACTIVE]),
    Subject::Rules(&[rule!(after_local_write)]).need(&[BY_WALL_CLOCK]),
    Subject::Rules(&[rule!(may_hand_over)]).need(&[ONE_WRITER]),
    Subject::Rules(&[rule!(may_read)]).need(&[Is("sessions", 1)]),
    Subject::messages::<Message>(&["Replicate", "Replicated"]).need(ASYNCHRONOUS),
    Subject::messages::<Message>(&["Forward", "ForwardReply"]).need(&[STRONG, ONE_WRITER, HOME_REGION]),
    Subject::messages::<Message>(&["Rebuild", "Assign", "Assigned", "Health"]).need(&[ONE_WRITER]),
    Subject::messages::<Message>(&[
        "Trim",
        "PreVote",
        "PreVoteResponse",
        "RequestVote",
        "RequestVoteResponse",
        "AppendEntries",
        "Heartbeat",
        "AppendEntriesResponse",
        "AppendEntriesRejection",
    ])
    .need(&[STRONG]),
];

fn is_respelled_seat(key: &str) -> bool {
    keys::seat(key).is_some_and(|seat| keys::name(seat) != key)
}
