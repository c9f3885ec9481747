//! The pseudocode that the page shows beside the picture.

use super::setup::SETTINGS;
use crate::core::rules::MUTANTS;
use crate::core::{Mode, decisions, notes};
use netsplit_contract::requirements::Condition::{self, Is};
use netsplit_raft::core::notes as raft_notes;
use netsplit_router::core::notes as router_notes;
use netsplit_store::core::ap::Conflicts;
use netsplit_toolkit::algorithm;

const MULTI_ACTIVE: Condition = Is("mode", Mode::MultiActive as i64);
const STRONG: Condition = Is("mode", Mode::Strong as i64);
const ONE_WRITER: Condition = Is("mode", Mode::OneWriter as i64);
const HOME_REGION: Condition = Is("mode", Mode::HomeRegion as i64);
const SIBLINGS: Condition = Is("conflicts", Conflicts::Siblings as i64);
const WALL_CLOCK: Condition = Is("conflicts", Conflicts::WallClock as i64);
const HYBRID_CLOCK: Condition = Is("conflicts", Conflicts::HybridClock as i64);
const CRDT: Condition = Is("conflicts", Conflicts::Crdt as i64);

algorithm! {
    system: "region", settings: SETTINGS, mutants: MUTANTS;

    handler user "User" {
        line send "send each request to the region that DNS names" {
            rust: "user.rs#send_due user.rs#move_to",
            paper: "Amazon Route 53, Latency-based routing",
            also: [notes::REQUESTS, notes::MOVES],
        }
        line finish "repeat it until a reply comes or the timeout ends it" {
            rust: "user.rs#finish user.rs#give_up",
            paper: "Amazon DynamoDB, How global tables work",
            also: [
                notes::READS, notes::READS_NOTHING, notes::READS_SIBLINGS, notes::CONDITION_FAILS, notes::WRITE_UNKNOWN,
                notes::REQUEST_FAILS,
            ],
        }
    }

    handler write "Region, on a write" unless [STRONG] {
        line to_writer "unless it is the writer region, forward it there" if [ONE_WRITER] {
            rust: "region/mod.rs#call region/replica/calls.rs#executor",
            paper: "Amazon Aurora, Using write forwarding",
            also: [notes::FORWARDS, notes::CANNOT_SERVE],
        }
        line to_home "unless it is the key's home region, forward it there" if [HOME_REGION] {
            rust: "region/mod.rs#call region/replica/calls.rs#executor",
            paper: "Cooper and others 2008",
            also: [notes::FORWARDS, notes::CANNOT_SERVE],
        }
        line wall_clock "timestamp = its own wall clock" if [MULTI_ACTIVE] if [WALL_CLOCK] {
            rust: "rules.rs#timestamp",
            paper: "Amazon DynamoDB, How global tables work",
            case own of [decisions::STAMPS] () {
                says: "{me} stamps the write with its own wall clock.",
                detail: "The clocks of other regions may be ahead or behind.",
            }
        }
        line hybrid_clock "timestamp = max(wall clock, latest one seen + 1)" if [HYBRID_CLOCK, ONE_WRITER, HOME_REGION] {
            rust: "rules.rs#timestamp",
            paper: "Kulkarni and others 2014",
            decides: ["clock.remedy": decisions::STAMPS],
            broken "wall_clock_stamps": "timestamp = its own wall clock",
            case own of [decisions::STAMPS] (ahead) {
                when: ahead == 0,
                says: "{me} has seen no timestamp ahead of its wall clock, so it uses that clock.",
            }
            case ahead of [decisions::STAMPS] (ahead, lead) {
                asks: "has it seen a timestamp {ahead} ahead of its clock?", test: ahead > 0, answer: lead > 0,
                yes: "it stamps the write just after that one",
                no: "it uses its wall clock",
            }
        }
        line too_old "discard it if the stored value has a later timestamp" if [MULTI_ACTIVE] if [WALL_CLOCK, HYBRID_CLOCK] {
            rust: "rules.rs#after_local_write",
            paper: "Shapiro and others 2011",
            decides: ["clock": notes::DISCARDS_LOCAL],
            broken "local_write_wins": "keep it even if the stored value is later",
            also: [notes::DISCARDS_LOCAL],
            case tie of [decisions::COMPARES_LOCAL_WRITE] (later) {
                when: later == 0,
                says: "{me} finds the same millisecond on both values of {key}, so a tie-break decides.",
            }
            case stamps of [decisions::COMPARES_LOCAL_WRITE] (later, discards) {
                asks: "is the stored {key} later than the new write ({later})?", test: later > 0, answer: discards,
                yes: "it discards the new write",
                no: "it keeps the new write",
            }
        }
        line store "put it into its database and its replication log" {
            rust: "region/replica/calls.rs#commit rules.rs#writes_own_database",
            paper: "Amazon DynamoDB, How global tables work",
            broken "skips_local_write": "put it into its replication log only",
            also: [notes::WRITES],
            case skipped of [decisions::SKIPS_DATABASE] () {
                asks: "has it accepted the write to {key}?", test: true, answer: false,
                no: "it leaves its own database unchanged",
            }
        }
        line acknowledge "acknowledge it once it is on this region's disk" {
            rust: "region/replica/calls.rs#execute rules.rs#acknowledge_after",
            paper: "Amazon DynamoDB, How global tables work",
            decides: ["failover": decisions::ACKNOWLEDGES],
            broken "ack_before_commit": "acknowledge it before it is on disk",
            also: [notes::ACKNOWLEDGED],
            case disk of [decisions::ACKNOWLEDGES] (waits) {
                asks: "is the write of {client} on its disk yet?", test: false, answer: waits == 0,
                yes: "it acknowledges the write",
                no: "the acknowledgment waits for the disk",
                detail: "It waits for no other region.",
            }
        }
    }

    handler read "Region, on a read" unless [STRONG] {
        line session "drop it if its copy lacks a write of the session" if [Is("sessions", 1)] {
            rust: "region/replica/calls.rs#reflects_token rules.rs#may_read",
            paper: "Terry and others 1994",
            decides: ["own-write.remedy": notes::LACKS_SESSION],
            broken "ignores_token": "ignore the session token",
            also: [notes::LACKS_SESSION],
            case current of [decisions::CHECKS_SESSION] (reflects, serves) {
                when: reflects == 1,
                asks: "does its {key} include all that {client} has written or read?", test: true, answer: serves,
                yes: "it answers",
                no: "it drops the read",
            }
            case stale of [decisions::CHECKS_SESSION] (serves) {
                asks: "does its {key} include all that {client} has written or read?", test: false, answer: serves,
                yes: "it answers",
                no: "it drops the read",
                detail: "The user will try again.",
            }
        }
        line local_read "answer from its cache, or else from its own database" {
            rust: "region/replica/calls.rs#execute rules.rs#cache_may_answer",
            paper: "Amazon DynamoDB, DAX and DynamoDB consistency models",
            decides: ["own-write": notes::USES_CACHE],
            broken "cache_answers_writes": "answer from its cache, and do so for writes too",
            also: [notes::USES_CACHE],
            case write of [decisions::ANSWERS_WRITE_FROM_CACHE] () {
                asks: "is the request of {client} a read?", test: false, answer: true,
                yes: "it answers from the cache",
            }
            case database of [decisions::READS_DATABASE] () {
                says: "{me} reads {key} for {client} from its own database.",
                detail: "Writes in other regions may not have arrived yet.",
            }
        }
    }

    handler replicate "Region, in the background" unless [STRONG] {
        line ship "send its log to the other regions, in batches" {
            rust: "region/log.rs#take_due",
            paper: "Amazon DynamoDB, How global tables work",
            case batch of [decisions::SHIPS] () {
                says: "{me} sends {count} {count|write|writes} to {peer}.",
            }
        }
        line resend "keep and resend each write until it is acknowledged" {
            rust: "region/log.rs#time_out rules.rs#keeps_backlog",
            paper: "Amazon DynamoDB, How global tables work",
            broken "skips_unhealthy": "drop the writes for a region that does not reply",
            also: [notes::RESENDS, notes::CAUGHT_UP],
            case drops of [notes::DROPS_BACKLOG] () {
                asks: "has {peer} acknowledged the last {count|write|writes}?", test: false, answer: true,
                yes: "it drops {count} from the backlog",
            }
        }
    }

    handler merge "Region, on a write from another region" unless [STRONG] {
        line last_writer "the later timestamp wins; the region id breaks a tie" if [WALL_CLOCK, HYBRID_CLOCK, ONE_WRITER, HOME_REGION] {
            rust: "region/replica/incoming.rs#merge rules.rs#after_remote_write",
            paper: "Shapiro and others 2011",
            decides: ["conflict": notes::REPLACES],
            broken "no_version_check": "the write that arrives last wins",
            broken "strictly_newer": "the later timestamp wins; on a tie, its own write",
            also: [notes::APPLIES, notes::REPLACES, notes::REPLACES_NOT_LATER, notes::DISCARDS],
            case wins_tie of [decisions::COMPARES_STAMPS] (later, wins_tie, replaces) {
                when: later == 0 && wins_tie == 1,
                asks: "at equal times, does the tie-break favor the write of {sender}?", test: true, answer: replaces,
                yes: "it replaces that of {holder}",
                no: "it keeps that of {holder}",
            }
            case loses_tie of [decisions::COMPARES_STAMPS] (later, replaces) {
                when: later == 0,
                asks: "at equal times, does the tie-break favor the write of {sender}?", test: false, answer: replaces,
                yes: "it replaces that of {holder}",
                no: "it keeps that of {holder}",
            }
            case stamps of [decisions::COMPARES_STAMPS] (later, replaces) {
                asks: "is the write of {sender} later than the stored one ({later})?", test: later > 0, answer: replaces,
                yes: "it overwrites that of {holder}",
                no: "it keeps that of {holder}",
                detail: "Only the timestamps count.",
            }
        }
        line siblings "replace what it has seen; keep concurrent writes too" if [MULTI_ACTIVE] if [SIBLINGS] {
            rust: "region/replica/incoming.rs#merge rules.rs#after_remote_write",
            paper: "DeCandia and others 2007, section 4.4",
            decides: ["conflict.remedy": notes::KEEPS_SIBLINGS],
            broken "no_version_check": "the write that arrives last wins",
            also: [notes::APPLIES, notes::KEEPS_SIBLINGS, notes::REPLACES, notes::REPLACES_NOT_LATER, notes::DISCARDS],
        }
        line crdt "merge both copies, so that every increment counts" if [MULTI_ACTIVE] if [CRDT] {
            rust: "region/replica/incoming.rs#merge rules.rs#after_remote_write",
            paper: "Shapiro and others 2011",
            broken "no_version_check": "the write that arrives last wins",
            also: [notes::APPLIES, notes::KEEPS_SIBLINGS, notes::REPLACES, notes::REPLACES_NOT_LATER, notes::DISCARDS],
        }
    }

    handler writer "To change the writer region" if [ONE_WRITER] {
        line failover "in a failover, promote a region with what it has" {
            rust: "controller.rs#watch controller.rs#fail_over region/replica/writer.rs#prepare",
            paper: "Amazon Aurora, Using switchover or failover",
            also: [notes::FAILS_OVER, notes::PREPARES],
        }
        line switchover "in a switchover, stop writes until it has caught up" {
            rust: "region/replica/writer.rs#confirm controller.rs#confirm rules.rs#may_hand_over",
            paper: "Amazon Aurora, Using switchover or failover",
            broken "hasty_switchover": "in a switchover, do not wait for it to catch up",
            also: [notes::STARTS_SWITCHOVER, notes::STOPS_WRITES, notes::ENDS_SWITCHOVER, notes::CANCELS_SWITCHOVER],
            case backlog of [decisions::CHECKS_BACKLOG] (backlog, hands_over) {
                asks: "has {successor} caught up, with {backlog} {backlog|write|writes} unacknowledged?",
                test: backlog == 0, answer: hands_over,
                yes: "it hands over",
                no: "it waits",
            }
        }
        line rebuild "the new writer takes over; all others copy its data" {
            rust: "region/replica/writer.rs#adopt region/replica/writer.rs#rebuild",
            paper: "Amazon Aurora, Using switchover or failover",
            also: [notes::BECOMES_WRITER, notes::IS_WRITER, notes::STEPS_DOWN, notes::REBUILDS],
        }
    }

    handler request "Region, on a read or a write" if [STRONG] {
        line to_leader "unless it leads, forward the request to the leader" {
            rust: "region/mod.rs#call",
            paper: "Ongaro and Ousterhout 2014, section 8",
            also: [notes::FORWARDS, notes::CANNOT_SERVE],
        }
        line propose "as the leader, append it to the log" {
            rust: "region/consensus.rs#propose",
            paper: "Ongaro and Ousterhout 2014, section 5.3",
            case appends of [decisions::PROPOSES] () {
                says: "{me} appends the request of {client} to the log.",
                detail: "Reads take this way too, so they are never stale.",
            }
        }
    }

    handler log "All regions together" if [STRONG] {
        line raft "elect a leader and copy its log, with Raft" {
            rust: "region/consensus.rs#step",
            paper: "Ongaro and Ousterhout 2014",
            also_all: raft_notes::basic(),
        }
        line commit "commit an entry that a majority of regions has" {
            rust: "region/consensus.rs#step",
            paper: "Ongaro and Ousterhout 2014, section 5.3",
            decides: ["failover.remedy": raft_notes::COMMITS],
            case majority of [raft_notes::COMMITS] (count, voters) {
                when: voters > 0,
                asks: "is {count} of {voters} a majority?", test: 2 * count > voters, answer: true,
                yes: "it commits entry {index}",
                detail: "The entry is saved in {copies}.",
            }
        }
        line execute "execute committed entries in order, and then reply" {
            rust: "region/consensus.rs#execute",
            paper: "Ongaro and Ousterhout 2014, section 5.3",
            also: [notes::ACKNOWLEDGED],
            case entry of [decisions::EXECUTES] () {
                says: "{me} executes entry {index}, a request of {client}.",
                detail: "Every region executes the same entries in the same order.",
            }
        }
    }

    handler dns "DNS and its health checkers" {
        line route "check all regions, and name the nearest healthy one" {
            rust: "routing.rs#handle",
            paper: "Amazon Route 53, How health checks work",
            also: [
                router_notes::CHECK_FAILS, router_notes::TAKES_FOR_DOWN, router_notes::TAKES_FOR_HEALTHY, router_notes::TAKES_OUT,
                router_notes::PUTS_BACK, router_notes::FINDS_NONE_HEALTHY, router_notes::DROPS_VOTES, router_notes::HEARS_NO_CHECKER,
                router_notes::HAS_NO_ANSWER,
            ],
        }
    }

    rare merging "Region, while it merges a write" unless [STRONG] {
        line atomic "compare and store in one atomic step" {
            rust: "rules.rs#copy_to_merge",
            paper: "Berenson and others 1995",
            broken "read_then_write": "compare with the copy on disk, and store later",
            case unsaved of [decisions::MEETS_UNSAVED_WRITE] (uses_it) {
                asks: "is a newer value of {key} on its way to disk?", test: true, answer: uses_it,
                yes: "it compares with that value",
                no: "it compares with the old one",
            }
        }
        line cache_result "put the result of the merge into the cache" {
            rust: "rules.rs#copy_to_cache",
            paper: "Shapiro and others 2011",
            broken "caches_incoming": "put the incoming write into the cache, even if it lost",
            case differs of [decisions::CACHES_MERGE] (caches_result) {
                asks: "does the merged {key} differ from the incoming one?", test: true, answer: caches_result,
                yes: "it caches the merged value",
                no: "it caches the incoming value",
            }
        }
    }

    rare start "On a start" {
        line recover "load the saved state; halt if the disk has failed" {
            rust: "region/mod.rs#start controller.rs#start",
            paper: "Ongaro 2014 (thesis), section 3.8",
            also: [notes::HAS_LOST_DISK, router_notes::DNS_DISK_CORRUPT, router_notes::CANNOT_WRITE],
            case records of [decisions::LOADS] () {
                says: "{me} starts from {records} saved {records|record|records}.",
            }
        }
    }
}
