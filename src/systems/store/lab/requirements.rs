//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::ap::Conflicts;
use super::core::config::Mode;
use super::core::node::Message;
use super::core::rules::Rules;
use super::requests::{data_type, has_quorum};
use netsplit_base::rule;
use netsplit_contract::requirements::Condition::{Above, BelowServers, Broken, Is};
use netsplit_contract::requirements::Subject::{self, Disks, Requests, Settings, WallClocks};
use netsplit_contract::requirements::{Condition, Requirement, servers};
use netsplit_sim::plan::Cluster;

pub(super) const CP: Condition = Is("mode", Mode::Cp as i64);
pub(super) const AP: Condition = Is("mode", Mode::Ap as i64);
pub(super) const BY_WALL_CLOCK: Condition = Is("conflicts", Conflicts::WallClock as i64);
pub(super) const BY_HYBRID_CLOCK: Condition = Is("conflicts", Conflicts::HybridClock as i64);
pub(super) const BY_CRDT: Condition = Is("conflicts", Conflicts::Crdt as i64);
const CLOCK_TAGS: Condition = Broken("wall_clock_tag");
const PURGED: Condition = Broken("purge_by_age");
const PRUNED: Condition = Broken("prune_by_age");

pub(super) const ALL: &[Requirement] = &[
    WallClocks(servers).need(&[AP]),
    WallClocks(servers).need(&[BY_WALL_CLOCK, BY_HYBRID_CLOCK, BY_CRDT, PURGED, PRUNED]),
    WallClocks(servers).need(&[Is("client_timestamps", 0), PURGED, PRUNED]),
    WallClocks(Cluster::is_client).need(&[AP, CLOCK_TAGS]),
    WallClocks(Cluster::is_client).need(&[Is("client_timestamps", 1), CLOCK_TAGS]),
    WallClocks(Cluster::is_client).need(&[BY_WALL_CLOCK, BY_HYBRID_CLOCK, BY_CRDT, PURGED, PRUNED, CLOCK_TAGS]),
    Disks(Cluster::is_client).need(&[]),
    Subject::Rules(&[
        rule!(majority_of),
        rule!(replies_to_write),
        rule!(replies_to_read),
        rule!(writes_back),
        rule!(after_timeout),
        rule!(counter_without_query),
        rule!(new_tag),
        rule!(retry_keeps_tag),
        rule!(adopts),
        rule!(reply_after),
        rule!(may_rejoin),
    ])
    .need(&[CP]),
    Subject::messages::<Message>(&["Query", "QueryOk", "Update", "UpdateOk"]).need(&[CP]),
    Settings(&["conflicts", "client_timestamps", "n", "r", "w", "sloppy", "read_repair", "sessions", "sync_us", "max_age_us"])
        .need(&[AP]),
    Requests("store.no-effect.quorum", has_quorum).need(&[AP]),
    Requests("store.no-effect.target", |request| request.target.is_some()).need(&[AP]),
    Requests("store.no-effect.data-type", |request| data_type(&request.verb) > 0).need(&[AP]),
    Settings(&["client_timestamps"]).need(&[BY_WALL_CLOCK, BY_HYBRID_CLOCK, BY_CRDT, PURGED, PRUNED]),
    Settings(&["sloppy"]).need(&[BelowServers("n")]),
    Settings(&["read_repair"]).need(&[Above("n", 1)]),
    Settings(&["max_age_us"]).need(&[PURGED, PRUNED]),
    Subject::Rules(&[
        rule!(unanswered_write),
        rule!(read_may_return),
        rule!(repairs),
        rule!(may_drop_hint),
        rule!(merkle_leaf),
        rule!(merged),
        rule!(survives),
        rule!(last_writer),
        rule!(after_write),
        rule!(removal_marker),
        rule!(when_old),
    ])
    .need(&[AP]),
    Subject::messages::<Message>(&[
        "Read",
        "Write",
        "ReadOk",
        "WriteOk",
        "Fetch",
        "FetchOk",
        "Replicate",
        "ReplicateOk",
        "Repair",
        "Handoff",
        "HandoffOk",
        "Compare",
        "Exchange",
        "Ping",
        "Pong",
    ])
    .need(&[AP]),
];
