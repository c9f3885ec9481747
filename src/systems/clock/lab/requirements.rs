//! The conditions under which this system's settings, broken rules and faults take effect.

use super::core::message::Message;
use super::core::rules::Rules;
use netsplit_base::rule;
use netsplit_contract::requirements::Condition::{Broken, Is};
use netsplit_contract::requirements::Subject::{Disks, Settings, WallClocks};
use netsplit_contract::requirements::{Requirement, Subject, servers};
use netsplit_sim::plan::Cluster;

/// The rules of plain processes, which run if no other mode is on.
const PROCESSES: Subject = Subject::Rules(&[
    rule!(lamport_of_receive),
    rule!(vector_of_send),
    rule!(vector_of_receive),
    rule!(actor),
    rule!(kept_entries),
]);
const OWN_ACTIONS: Subject = Settings(&["every_us_min", "every_us_max"]);

pub(super) const ALL: &[Requirement] = &[
    WallClocks(servers).need(&[Is("hybrid", 1), Is("truetime", 1), Is("sync", 1)]),
    WallClocks(Cluster::is_client).need(&[]),
    Disks(servers).need(&[Is("truetime", 0)]),
    Disks(servers).need(&[Is("sync", 0)]),
    Disks(Cluster::is_client).need(&[]),
    PROCESSES.need(&[Is("broadcast", 0)]),
    PROCESSES.need(&[Is("versions", 0)]),
    PROCESSES.need(&[Is("truetime", 0)]),
    PROCESSES.need(&[Is("sync", 0)]),
    OWN_ACTIONS.need(&[Is("versions", 0)]),
    OWN_ACTIONS.need(&[Is("truetime", 0)]),
    OWN_ACTIONS.need(&[Is("sync", 0)]),
    Settings(&["deadline_us"]).need(&[Is("versions", 1), Is("truetime", 1)]),
    Settings(&["prune_to"]).need(&[Broken("prune_oldest")]),
    Settings(&["members"]).need(&[Is("itc", 1)]),
    Subject::Rules(&[rule!(fork)]).need(&[Is("itc", 1)]),
    Subject::messages::<Message>(&["Join", "Share", "Leave"]).need(&[Is("itc", 1)]),
    Settings(&["max_offset_us", "wall"]).need(&[Is("hybrid", 1)]),
    Settings(&["max_offset_us"]).need(&[Is("wall", 0)]),
    Subject::Rules(&[rule!(hybrid_time), rule!(hybrid_accepts)]).need(&[Is("wall", 0)]),
    Subject::Rules(&[rule!(hybrid_time), rule!(hybrid_accepts)]).need(&[Is("hybrid", 1)]),
    Settings(&["gossip_us"]).need(&[Is("broadcast", 1), Is("versions", 1)]),
    Subject::Rules(&[rule!(may_deliver), rule!(collectable)]).need(&[Is("broadcast", 1)]),
    Subject::messages::<Message>(&["Broadcast", "Gossip"]).need(&[Is("broadcast", 1)]),
    Subject::Rules(&[rule!(context_of_write), rule!(dot_after_read)]).need(&[Is("versions", 1)]),
    Subject::messages::<Message>(&["Get", "Put", "Values", "Stored", "Sync"]).need(&[Is("versions", 1)]),
    Settings(&["epsilon_us"]).need(&[Is("truetime", 1)]),
    Subject::Rules(&[rule!(commit_wait_us), rule!(commit_timestamp)]).need(&[Is("truetime", 1)]),
    Subject::messages::<Message>(&["Commit", "Committed"]).need(&[Is("truetime", 1)]),
    Settings(&["poll_us", "samples", "drift_ppm"]).need(&[Is("sync", 1)]),
    Subject::Rules(&[rule!(offset_error_us)]).need(&[Is("sync", 1)]),
    Subject::messages::<Message>(&["TimeRequest", "TimeReply"]).need(&[Is("sync", 1)]),
];
