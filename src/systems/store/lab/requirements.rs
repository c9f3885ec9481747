//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::ap::Conflicts;
use super::core::config::Mode;
use super::core::node::Message;
use super::requests::{data_type, has_quorum};
use netsplit_contract::requirements::Condition::{Above, BelowServers, Broken, Is};
use netsplit_contract::requirements::Subject::{self, Disks, Requests, Rules, Settings, WallClocks};
use netsplit_contract::requirements::{Condition, Requirement, servers};
use netsplit_sim::plan::Cluster;

const CP: Condition = Is("mode", Mode::Cp as i64);
const AP: Condition = Is("mode", Mode::Ap as i64);
const BY_WALL_CLOCK: Condition = Is("conflicts", Conflicts::WallClock as i64);
const BY_HYBRID_CLOCK: Condition = Is("conflicts", Conflicts::HybridClock as i64);
const BY_CRDT: Condition = Is("conflicts", Conflicts::Crdt as i64);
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
    Rules(&[
        "majority_of",
        "replies_to_write",
        "replies_to_read",
        "writes_back",
        "after_timeout",
        "counter_without_query",
        "new_tag",
        "retry_keeps_tag",
        "adopts",
        "reply_after",
        "may_rejoin",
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
    Rules(&[
        "unanswered_write",
        "read_may_return",
        "repairs",
        "may_drop_hint",
        "merkle_leaf",
        "merged",
        "survives",
        "last_writer",
        "after_write",
        "removal_marker",
        "when_old",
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
