//! The pseudocode that the page shows beside the picture. Each store shows only its own handlers.

use super::requirements::{AP, BY_CRDT, BY_HYBRID_CLOCK, BY_WALL_CLOCK, CP};
use super::setup::SETTINGS;
use crate::core::ap::notes as ap;
use crate::core::cp::notes as cp;
use crate::core::decisions;
use crate::core::rules::MUTANTS;
use netsplit_contract::requirements::Condition::{BelowServers, Broken, Is};
use netsplit_toolkit::algorithm;

const ABD: &str = "Attiya, Bar-Noy and Dolev 1995";
const MULTI_WRITER: &str = "Lynch and Shvartsman 1997";
const RECOVERY: &str = "Michael et al. 2017";
const DYNAMO: &str = "DeCandia et al. 2007";
const DOTS: &str = "Preguiça et al. 2012";
const CRDTS: &str = "Shapiro et al. 2011";

algorithm! {
    system: "store", settings: SETTINGS, mutants: MUTANTS;

    handler request "Client, to read or write a register" if [CP] {
        line query "phase 1: ask all replicas for value and tag (version)" {
            rust: "cp/client.rs#on_request rules.rs#counter_without_query",
            paper: ABD,
            broken "wall_clock_tag": "phase 1: ask the replicas only for a read",
            also: [cp::ONLY_REGISTERS],
            case asks of [decisions::QUERIES] () {
                says: "{me} asks all replicas for their copy of {key}.",
            }
        }
        line new_tag "write: new tag = (highest counter + 1, own id)" {
            rust: "cp/client.rs#begin_write rules.rs#new_tag rules.rs#counter_without_query",
            paper: MULTI_WRITER,
            broken "wall_clock_tag": "write: new tag = (wall-clock time, own id)",
            broken "tag_without_client": "write: new tag = highest counter + 1, without an id",
            also: [cp::UPDATES],
            case next of [decisions::CHOOSES_TAG] (highest) {
                says: "{me} has found counters up to {highest}, so its write gets counter {counter}.",
                result: counter = highest + 1,
                detail: "Its id breaks a tie with a concurrent write.",
            }
        }
        line write_back "read: take the newest; skip phase 2 if all agree" {
            rust: "cp/client.rs#advance rules.rs#writes_back",
            paper: ABD,
            broken "no_write_back": "read: take the newest, and always skip phase 2",
            also: [cp::WRITES_BACK],
            case differ of [decisions::COMPARES_REPLIES] (agree, writes_back) {
                when: agree == 0,
                asks: "does a reply lack the newest tag, {tag}?", test: true, answer: writes_back,
                yes: "it writes that value back first",
                no: "it returns that value at once",
                detail: "Otherwise a later read could return an older value.",
            }
            case agree of [decisions::COMPARES_REPLIES] (writes_back) {
                asks: "does a reply lack the newest tag, {tag}?", test: false, answer: writes_back,
                no: "it skips phase 2",
            }
        }
        line update "phase 2: send the value and its tag to all replicas" {
            rust: "cp/client.rs#send",
            paper: ABD,
            case sends of [decisions::SENDS_UPDATE] () {
                says: "{me} offers {key} with tag {tag} to all replicas.",
            }
        }
        line finish "then acknowledge the write, or return the value" {
            rust: "cp/client.rs#succeed",
            paper: ABD,
            also: [cp::WRITTEN, cp::READS, cp::READS_NOTHING],
        }
    }

    handler phase "Client, in each phase" if [CP] {
        line majority "wait for replies from a majority of all replicas" {
            rust: "rules.rs#majority_of rules.rs#replies_to_write rules.rs#replies_to_read",
            paper: ABD,
            broken "percent_quorum": "wait for replies from 51 %, rounded up",
            broken "half_quorum": "wait for replies from half of the replicas",
            broken "reachable_majority": "wait for a majority of the reachable replicas",
            broken "empty_quorum": "wait for a majority, unless nobody replies",
            broken "uncounted_acks": "in a write, wait for one reply, and then for none",
            broken "waits_for_all": "wait for a majority, but for all to save a write",
            broken "no_read_quorum": "wait for a majority, but in a read for one reply",
            also: [cp::COUNTS],
            case tally of [decisions::TALLIES] (count, replicas, ends_phase) {
                asks: "is {count} of {replicas} a majority?", test: 2 * count > replicas, answer: ends_phase,
                yes: "it ends phase {phase}",
                no: "it waits for more replies",
                detail: "Any two majorities overlap in at least one replica.",
            }
        }
        line resend "ask silent replicas again; a write keeps its tag" {
            rust: "cp/client.rs#on_timeout rules.rs#retry_keeps_tag",
            paper: MULTI_WRITER,
            broken "retry_new_tag": "ask again; a write starts over with a new tag",
            case again of [decisions::RESENDS] () {
                says: "{me} repeats phase {phase} for the replicas that have not replied.",
            }
            case new_tag of [cp::STARTS_OVER] () {
                asks: "does its write of {key} already have a tag?", test: true, answer: false,
                no: "it starts over and takes a new one",
            }
        }
        line refuse "without a majority by the deadline, refuse" {
            rust: "cp/client.rs#give_up",
            paper: ABD,
            decides: ["partition": cp::REFUSED],
            case too_few of [cp::REFUSED] (count, needs) {
                asks: "does {count} reach the quorum of {needs}?", test: count >= needs, answer: false,
                no: "it refuses the request",
                detail: "Too few replicas have replied before the deadline.",
            }
        }
        line unknown "but report a write in phase 2 as unknown" {
            rust: "rules.rs#after_timeout",
            paper: "Herlihy and Wing 1990",
            broken "unknown_as_failed": "report even a write in phase 2 as refused",
            also: [cp::UNKNOWN],
            case sent of [decisions::JUDGES_TIMEOUT] (has_sent, is_unknown) {
                when: has_sent == 1,
                asks: "has it sent a new value of {key}?", test: true, answer: is_unknown,
                yes: "it reports an unknown outcome",
                no: "it reports the write as refused",
                detail: "A replica may have saved that value.",
            }
            case unsent of [decisions::JUDGES_TIMEOUT] (is_unknown) {
                asks: "has it sent a new value of {key}?", test: false, answer: is_unknown,
                no: "the request has had no effect",
            }
        }
    }

    handler query "Replica, in phase 1" if [CP] {
        line report "reply with its value and tag, once they are on disk" {
            rust: "cp/replica.rs#on_message rules.rs#reply_after",
            paper: ABD,
            broken "ack_before_disk": "reply with its value and tag, saved or not",
            also: [cp::REPORTS],
        }
    }

    handler update "Replica, in phase 2" if [CP] {
        line adopt "if the tag is higher than its own, take the value" {
            rust: "rules.rs#adopts",
            paper: ABD,
            broken "ignores_tags": "take the value, whatever its tag",
            also: [cp::ADOPTS, cp::KEEPS],
            case counter of [decisions::COMPARES_TAGS] (tag, own_tag, adopts) {
                asks: "is tag {tag} higher than its tag {own_tag}?", test: tag > own_tag, answer: adopts,
                yes: "it takes the value",
                no: "it keeps its own value",
            }
            case writer of [decisions::COMPARES_WRITERS] (writer, own_writer, adopts) {
                asks: "does {writer} rank above {own_writer}?", test: writer > own_writer, answer: adopts,
                yes: "it takes the value",
                no: "it keeps its own value",
                detail: "Both tags have counter {tag}, so the writers' ids decide.",
            }
        }
        line acknowledge "acknowledge, once its value is on disk" {
            rust: "rules.rs#reply_after cp/replica.rs#handle",
            paper: RECOVERY,
            broken "ack_before_disk": "acknowledge at once, before its value is on disk",
            also: [cp::DISK_FULL],
            case saved of [decisions::ACKNOWLEDGES] (is_saved) {
                when: is_saved == 1,
                says: "{me} has tag {tag} on disk, so it acknowledges at once.",
            }
            case unsaved of [decisions::ACKNOWLEDGES] (waits) {
                asks: "is tag {tag} still on its way to the disk?", test: true, answer: waits,
                yes: "its acknowledgment waits",
                no: "it acknowledges at once",
            }
        }
    }

    rare start "Replica, on a start" if [CP] {
        line rejoin "if it has lost records, never reply again" {
            rust: "cp/replica.rs#recover rules.rs#may_rejoin",
            paper: RECOVERY,
            broken "rejoins_empty": "reply again, even if it has lost records",
            also: [cp::STAYS_OUT, cp::IGNORES],
            case lost of [decisions::FINDS_RECORDS_LOST] (stays_out) {
                asks: "has its disk lost records?", test: true, answer: stays_out,
                yes: "it no longer serves",
                no: "it counts toward quorums again",
                detail: "It may have acknowledged them.",
            }
        }
    }

    handler call "Client, on a read or a write" if [AP] {
        line send "send it to one replica, the coordinator" {
            rust: "ap/client.rs#call ap/client.rs#coordinator",
            paper: DYNAMO,
            case picks of [decisions::PICKS_COORDINATOR] () {
                says: "{me} sends its request for {key} to {coordinator}.",
            }
        }
        line fail_over "if that one is silent, try another where possible" {
            rust: "ap/client.rs#retry",
            paper: DYNAMO,
            also: [ap::FAILS_OVER, ap::WRITES_AGAIN],
        }
        line result "return the coordinator's reply" {
            rust: "ap/client.rs#finish",
            paper: DYNAMO,
            also: [ap::ACKNOWLEDGED, ap::READS, ap::READS_NOTHING, ap::READS_OTHER_TYPE, ap::READS_SIBLINGS, ap::READS_ENTRIES],
        }
        line give_up "without a reply, a read fails and a write is unknown" {
            rust: "ap/client.rs#give_up rules.rs#unanswered_write",
            paper: DYNAMO,
            broken "swallow_errors": "without a reply, report a write as done",
            also: [ap::READ_FAILS, ap::WRITE_UNKNOWN],
            case assumes of [ap::ASSUMES_SUCCESS] () {
                asks: "is its write to {key} still unacknowledged?", test: true, answer: false,
                no: "it reports the write as done",
            }
        }
    }

    handler write "Coordinator, on a write" if [AP] {
        line timestamp "mark it with a timestamp from the clock" if [BY_WALL_CLOCK, BY_HYBRID_CLOCK] {
            rust: "ap/replica/coordinator.rs#write ap/vector.rs#next",
            paper: CRDTS,
            case stamps of [decisions::STAMPS] () {
                says: "{me} marks the write of {client} with timestamp {stamp} ms.",
            }
        }
        line overwrite "replace the versions that the client has seen" if [Is("conflicts", 0)] {
            rust: "ap/update.rs#replaces rules.rs#after_write",
            paper: DOTS,
            decides: ["siblings": decisions::CHECKS_CONTEXT, "siblings.remedy": decisions::CHECKS_CONTEXT],
            broken "server_vectors": "replace no version if the client has missed one",
            case known of [decisions::CHECKS_CONTEXT] (is_known, replaces) {
                when: is_known == 1,
                asks: "has {client} seen write {n} of {actor}?", test: true, answer: replaces,
                yes: "the new value replaces it",
                no: "that version stays as a sibling",
            }
            case unknown of [decisions::CHECKS_CONTEXT] (replaces) {
                asks: "has {client} seen write {n} of {actor}?", test: false, answer: replaces,
                yes: "the new value replaces it",
                no: "that version stays as a sibling",
            }
        }
        line apply "update its CRDT; remove only what it has seen" if [BY_CRDT] {
            rust: "ap/update.rs#intended rules.rs#removal_marker",
            paper: CRDTS,
            broken "remove_by_value": "update its CRDT; a removal bans the element",
            case applies of [decisions::UPDATES_CRDT] () {
                says: "{me} applies the update of {client} to its own copy of {key}.",
            }
        }
        line replicate "save it, and send its copy to the key's N replicas" {
            rust: "ap/replica/coordinator.rs#coordinate ap/replica/mod.rs#commit",
            paper: "DeCandia et al. 2007, section 4.5",
            also: [ap::WRITES, ap::CANNOT_WRITE],
        }
        line stand_in "for a silent replica, let a stand-in keep a hint"
            if [Is("sloppy", 1)] if [BelowServers("n")]
        {
            rust: "ap/replica/stand_ins.rs#add_stand_ins ap/replica/mod.rs#keep_hint",
            paper: "DeCandia et al. 2007, section 4.6",
            also: [ap::KEEPS_HINT],
        }
        line write_quorum "acknowledge once W replicas have saved it" {
            rust: "ap/replica/coordinator.rs#count_reply",
            paper: "DeCandia et al. 2007, section 4.5",
            case count of [decisions::COUNTS_ACKS] (count, w, is_enough) {
                asks: "is {count} at least W = {w}?", test: count >= w, answer: is_enough,
                yes: "it acknowledges the write",
                no: "it waits for more replicas",
                detail: "It counts the replicas that have the write.",
            }
        }
    }

    handler read "Coordinator, on a read" if [AP] {
        line read_quorum "ask the N replicas; merge and return the first R" {
            rust: "ap/replica/coordinator.rs#count_reply rules.rs#read_may_return",
            paper: "DeCandia et al. 2007, section 4.5",
            decides: ["stale": decisions::COUNTS_COPIES, "stale.remedy": decisions::COUNTS_COPIES],
            broken "first_copy": "ask the N replicas; return the first copy",
            also: [ap::ANSWERS_FROM],
            case count of [decisions::COUNTS_COPIES] (count, r, is_enough) {
                asks: "is {count} at least R = {r}?", test: count >= r, answer: is_enough,
                yes: "it answers the read",
                no: "it waits for more copies",
                detail: "It counts the copies that it has received.",
            }
        }
        line session "but wait for all writes that the session depends on" if [Is("sessions", 1)] {
            rust: "rules.rs#read_may_return",
            paper: "Terry et al. 1994",
            broken "first_copy": "do not wait for writes that the session depends on",
            also: [ap::WAITS],
            case behind of [decisions::MISSES_DEPENDENCY] (waits) {
                asks: "is a write missing that {client} depends on?", test: true, answer: waits,
                yes: "it waits for a newer copy",
                no: "it answers the read",
            }
        }
        line read_repair "send the result to replicas with a stale copy" if [Is("read_repair", 1)] {
            rust: "ap/replica/coordinator.rs#read_repair rules.rs#repairs",
            paper: DYNAMO,
            broken "no_repair": "leave stale copies as they are",
            also: [ap::READ_REPAIR],
        }
    }

    handler merge "Replica, on another copy of a key" if [AP] {
        line last_writer "keep only the write with the later timestamp" if [BY_WALL_CLOCK, BY_HYBRID_CLOCK] {
            rust: "rules.rs#last_writer rules.rs#merged",
            paper: CRDTS,
            decides: ["partition": ap::DISCARDS, "zombie.remedy": ap::MERGES],
            broken "no_tie_break": "keep the later write, but on a tie its own",
            also: [ap::MERGES, ap::DISCARDS],
            case later of [decisions::COMPARES_STAMPS] (stamp, own_stamp, takes) {
                asks: "is timestamp {stamp} ms later than {own_stamp} ms?", test: stamp > own_stamp, answer: takes,
                yes: "the write of {writer} replaces that of {own_writer}",
                no: "it keeps the write of {own_writer}",
                detail: "Even an acknowledged write is dropped.",
            }
            case tie of [decisions::BREAKS_TIE] (actor, own_actor, takes) {
                asks: "in a tie, does {actor} rank above {own_actor}?", test: actor > own_actor, answer: takes,
                yes: "it takes the write of {actor}",
                no: "it keeps the write of {own_actor}",
                detail: "The timestamps are equal, so the coordinators' ids decide.",
            }
        }
        line merge "merge them; drop only versions that were replaced" unless [BY_WALL_CLOCK, BY_HYBRID_CLOCK] {
            rust: "rules.rs#survives rules.rs#merged ap/object.rs#join",
            paper: DOTS,
            broken "last_arrival": "in a conflict, drop all of its own versions",
            broken "set_union": "merge them; keep even a set's removed elements",
            broken "remove_by_value": "merge them; drop every insertion of a banned element",
            also: [ap::MERGES],
            case covered of [decisions::WEIGHS_VERSION] (n, seen, drops) {
                asks: "does vector entry {seen} cover write {n} of {actor}?", test: seen >= n, answer: drops,
                yes: "it drops that version",
                no: "it keeps that version",
                detail: "The vector is that of the copy without this version.",
            }
        }
        line siblings "keep concurrent values side by side, as siblings" if [Is("conflicts", 0)] {
            rust: "rules.rs#survives ap/object.rs#has_conflict",
            paper: DOTS,
            decides: ["partition.remedy": ap::CONFLICT],
            broken "last_arrival": "of concurrent copies, keep the last to arrive",
            also: [ap::CONFLICT],
        }
        line shares "of a counter, keep each replica's latest share" if [BY_CRDT, Broken("counter_sum")] {
            rust: "rules.rs#merged ap/object.rs#sum",
            paper: CRDTS,
            broken "counter_sum": "of a counter, add up the shares of both copies",
            case latest of [decisions::MERGES_SHARE] (latest, share) {
                asks: "is {latest} the latest share of {actor}?", test: true, answer: share == latest,
                yes: "it counts {share}",
                no: "it counts {share}",
                detail: "The counter is the sum of all shares.",
            }
        }
    }

    handler sync "Replica, at regular intervals" if [AP] {
        line handoff "send hints home; delete them once acknowledged" if [Is("sloppy", 1)] if [BelowServers("n")] {
            rust: "ap/replica/sync.rs#hand_off rules.rs#may_drop_hint rules.rs#repairs",
            paper: "DeCandia et al. 2007, section 4.6",
            broken "no_repair": "never send hints home",
            broken "no_handoff": "never send hints home",
            broken "hint_dropped_early": "send hints home, and delete them at once",
            also: [ap::HANDS_OFF],
            case withheld of [decisions::WITHHOLDS_HINTS] () {
                asks: "does it have a hint for another replica?", test: true, answer: false,
                no: "it hands nothing over",
            }
            case unacknowledged of [decisions::AWAITS_HANDOFF] (keeps) {
                asks: "has {home} yet to acknowledge the hint?", test: true, answer: keeps,
                yes: "it keeps the hint",
                no: "it deletes the hint",
                detail: "The hint may be the only copy of a write.",
            }
        }
        line anti_entropy "compare hashes with a peer; exchange what differs" {
            rust: "ap/replica/sync.rs#send_roots ap/replica/sync.rs#compare rules.rs#merkle_leaf rules.rs#repairs",
            paper: DYNAMO,
            broken "no_repair": "never compare copies with a peer",
            broken "no_anti_entropy": "never compare copies with a peer",
            broken "hash_values_only": "compare hashes of the values, without keys or versions",
            also: [ap::DIFFERS],
            case starts of [decisions::SENDS_HASHES] () {
                says: "{me} sends the hashes of its data to {peer}.",
            }
            case skipped of [decisions::SKIPS_ANTI_ENTROPY] () {
                asks: "is a round of anti-entropy due?", test: true, answer: false,
                no: "it compares nothing",
            }
        }
    }

    rare forward "Replica, on a write to a key that it does not store" if [AP] if [BelowServers("n")] {
        line forward "forward it to the first of the N replicas to reply" {
            rust: "ap/replica/forward.rs#look_for_home ap/replica/forward.rs#forward_to",
            paper: "DeCandia et al. 2007, section 4.5",
            also: [ap::LOOKS_FOR_HOME, ap::FORWARDS, ap::RELAYS],
        }
    }

    rare aging "Replica, when a copy is old" if [AP] {
        line keep_old "keep its tombstone and its whole version vector" {
            rust: "rules.rs#when_old",
            paper: CRDTS,
            decides: ["zombie": ap::PURGES],
            broken "purge_by_age": "purge it if it is a tombstone",
            broken "prune_by_age": "prune the old entries from its version vector",
            case purges of [ap::PURGES] () {
                asks: "does its copy of {key} record a deletion?", test: true, answer: false,
                no: "it purges that tombstone",
            }
            case prunes of [ap::PRUNES] () {
                asks: "does the vector of {key} record a replaced write?", test: true, answer: false,
                no: "it prunes that entry",
            }
        }
    }
}
