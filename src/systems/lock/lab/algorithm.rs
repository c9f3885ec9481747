//! The pseudocode that the page shows beside the picture: Redlock, or locks on Raft.

use super::SETTINGS;
use crate::core::rules::MUTANTS;
use crate::core::{decisions, notes};
use netsplit_contract::requirements::Condition::{self, Above, Is};
use netsplit_toolkit::algorithm;

const REDLOCK: Condition = Is("raft", 0);
const ON_RAFT: Condition = Is("raft", 1);
const FENCING: Condition = Is("fencing", 1);

algorithm! {
    system: "lock", settings: SETTINGS, mutants: MUTANTS;

    handler acquire "Client, to take the lock" if [REDLOCK] {
        line ask "ask all nodes at once for a key with a unique value" {
            rust: "client/acquire.rs#attempt rules.rs#asked_at_once rules.rs#token",
            paper: "redis.io, Distributed locks with Redis",
            broken "sequential_acquire": "ask the nodes for a key, one after the other",
            broken "token_from_time": "ask all nodes for a key with the time as its value",
            also: [notes::ASKS],
            case nodes of [decisions::ASKS_NODES] (nodes) {
                says: "{me} asks {asked} {asked|node|nodes} at once for a key.",
                result: asked = nodes,
                detail: "It needs the keys of a majority of the {nodes}.",
            }
        }
        line majority "wait for keys from a majority, until a timeout" {
            rust: "client/acquire.rs#count rules.rs#quorum rules.rs#wait_us",
            paper: "redis.io, Distributed locks with Redis",
            decides: ["majority": notes::FAILS],
            broken "half_quorum": "wait for keys from half of the nodes",
            broken "no_node_timeout": "wait for keys from a majority, without a timeout",
            case tally of [decisions::COUNTS_KEYS] (count, nodes, wins) {
                asks: "is {count} of {nodes} a majority?", test: 2 * count > nodes, answer: wins,
                yes: "it has enough keys",
                no: "it waits for more keys",
                detail: "Any two majorities share a node, and that node gives its key to one client.",
            }
            case timeout of [notes::FAILS] (yes, nodes, silent) {
                when: silent > 0,
                asks: "is {yes} of {nodes} a majority?", test: 2 * yes > nodes, answer: false,
                no: "the attempt fails",
                detail: "{silent} {silent|node has|nodes have} not replied in time.",
            }
            case refused of [notes::FAILS] (refusals, nodes) {
                when: refusals > 0,
                asks: "can it get a majority if {refusals} of {nodes} refuse?", test: 2 * (nodes - refusals) > nodes, answer: false,
                no: "the attempt fails",
            }
        }
        line token "save token = highest token + 1 on a majority" if [FENCING] {
            rust: "client/acquire.rs#raise node.rs#raise",
            paper: "Kleppmann 2016",
            broken "half_quorum": "save token = highest token + 1 on half of the nodes",
            also: [notes::HAS_MAJORITY, notes::RAISES],
            case next of [decisions::PICKS_TOKEN] (highest) {
                says: "{me} asks the nodes to save fencing token {fence}.",
                result: fence = highest.saturating_add(1),
                detail: "The highest token in their replies is {highest}.",
            }
            case tally of [decisions::COUNTS_SAVED_TOKENS] (count, nodes, wins) {
                asks: "is {count} of {nodes} a majority?", test: 2 * count > nodes, answer: wins,
                yes: "its token counts",
                no: "it waits for more nodes",
                detail: "It counts the nodes that have saved its token.",
            }
        }
        line validity "hold the lock for TTL − time spent − clock drift" {
            rust: "client/acquire.rs#has_majority rules.rs#validity_us",
            paper: "redis.io, Distributed locks with Redis",
            broken "no_elapsed": "hold the lock for the whole TTL",
            broken "no_drift": "hold the lock for TTL − time spent",
            also: [notes::HOLDS, notes::TOO_LATE],
            case left of [decisions::COMPUTES_VALIDITY] (ttl, elapsed, drift) {
                says: "{me} may rely on the lock for {validity}.",
                result: validity = (ttl - elapsed - drift).max(0),
                detail: "That is the TTL of {ttl}, minus {elapsed} spent and {drift} for clock drift.",
            }
            case late of [notes::FAILS] (refusals, silent) {
                when: refusals == 0 && silent == 0,
                says: "{me} has its majority too late, so the attempt fails.",
            }
        }
        line clean_up "if that fails, delete its own keys on all nodes" {
            rust: "client/acquire.rs#has_no_majority rules.rs#token_to_release",
            paper: "redis.io, Distributed locks with Redis",
            broken "release_by_resource": "if that fails, release any lock of that name",
            broken "no_release_on_failure": "if that fails, leave its keys behind",
            case failed of [decisions::CLEANS_UP] (deletes_own) {
                asks: "has the attempt failed?", test: true, answer: deletes_own,
                yes: "it deletes that attempt's keys",
                no: "it leaves that attempt's keys behind",
                detail: "They would block other clients until they expire.",
            }
        }
        line retry "and try again after a random delay" {
            rust: "client/acquire.rs#retry rules.rs#retry_us",
            paper: "redis.io, Distributed locks with Redis",
            broken "fixed_retry_delay": "and try again after the same delay as all others",
            also: [notes::GIVES_UP],
            case delay of [decisions::BACKS_OFF] () {
                says: "{me} tries again in {delay}.",
                detail: "Random delays of up to {most} keep clients from colliding again.",
            }
        }
    }

    handler queue "Client, to take the lock" if [ON_RAFT] {
        line enqueue "get a lease, and add one entry to the lock's queue" {
            rust: "consensus/contender.rs#acquire rules.rs#entry_number",
            paper: "ZooKeeper Recipes, Locks",
            broken "no_guid": "get a lease, and add a new entry with every retry",
            also: [notes::QUEUES],
            case again of [decisions::ENQUEUES_AGAIN] (attempt, number) {
                asks: "is attempt {attempt} a retry?", test: attempt > 1, answer: number == 0,
                yes: "it asks for the same entry",
                no: "it asks for a new entry",
                detail: "An earlier attempt may have created the entry already.",
            }
        }
        line keep_alive "send keep-alives; each lasts TTL − delay − drift" {
            rust: "consensus/contender.rs#on_renewed rules.rs#validity_us",
            paper: "Gray and Cheriton 1989, section 2",
            broken "no_elapsed": "send keep-alives; each lasts the whole TTL",
            broken "no_drift": "send keep-alives; each lasts TTL − delay",
            also: [notes::LIVES_ON],
            case left of [decisions::COMPUTES_VALIDITY] (ttl, elapsed, drift) {
                says: "{me} may rely on its lease for {validity}.",
                result: validity = (ttl - elapsed - drift).max(0),
                detail: "That is the TTL of {ttl}, minus {elapsed} for the reply and {drift} for clock drift.",
            }
        }
        line wait "while another entry blocks its own, wait" {
            rust: "consensus/contender.rs#found",
            paper: "ZooKeeper Recipes, Locks",
            also: [notes::WAITS_FOR_DELAY],
            case behind of [notes::WAITS] (before, created) {
                asks: "is entry {before} ahead of its entry {created}?", test: before < created, answer: true,
                yes: "it waits",
                detail: "The leader will notify it when the queue moves.",
            }
        }
        line recheck "check that its entry and its lease still exist" {
            rust: "consensus/contender.rs#found rules.rs#holds_after_wait",
            paper: "etcd, concurrency.Mutex",
            broken "no_reread": "assume that its entry and its lease still exist",
            also: [notes::LOOKS_AGAIN, notes::LEASE_LOST],
            case gone of [decisions::RECHECKS] (exists, holds) {
                when: exists == 0,
                asks: "is its entry still in the queue?", test: false, answer: holds,
                yes: "it takes the lock",
                no: "it gives up",
                detail: "The entry was removed when its lease expired.",
            }
            case lease of [decisions::RECHECKS] (left, holds) {
                asks: "is its lease, with {left} left, still valid?", test: left > 0, answer: holds,
                yes: "it takes the lock",
                no: "it gives up",
                detail: "Its entry is still in the queue, and no other blocks it.",
            }
        }
        line first "hold the lock once its entry is first in the queue" unless [Above("permits", 1)] {
            rust: "consensus/contender.rs#grant rules.rs#permits",
            paper: "ZooKeeper Recipes, Locks",
            broken "one_permit_more": "hold the lock once its entry is first or second",
            also: [notes::HOLDS],
        }
        line permit "with n permits, the first n entries hold the lock" if [Above("permits", 1)] {
            rust: "consensus/contender.rs#grant rules.rs#permits",
            paper: "Dijkstra 1965",
            broken "one_permit_more": "with n permits, the first n + 1 entries hold it",
            also: [notes::HOLDS],
        }
        line revision "token = the revision that created its entry" if [FENCING] {
            rust: "rules.rs#fence",
            paper: "Burrows 2006, section 2.4",
            broken "fence_from_time": "token = the time on its own wall clock",
            case created of [decisions::TAKES_TOKEN] (created) {
                says: "{me} gets fencing token {fence}.",
                result: fence = created,
                detail: "Its entry was created at revision {created}, and revisions only grow.",
            }
        }
    }

    handler node "Node, on a request" if [REDLOCK] {
        line expire "a key expires after its TTL, by the monotonic clock" {
            rust: "rules.rs#left_us",
            paper: "Kleppmann 2016",
            decides: [
                "crash": decisions::FINDS_KEY_EXPIRED,
                "crash.remedy": decisions::FINDS_KEY_EXPIRED,
                "clock": decisions::FINDS_KEY_EXPIRED,
                "clock.remedy": decisions::IGNORES_WALL_CLOCK
            ],
            broken "wall_clock_expiry": "a key expires after its TTL, by the wall clock",
            broken "absolute_expiry": "a key expires at a time that the client's clock sets",
            case expired of [decisions::FINDS_KEY_EXPIRED] (age, ttl) {
                asks: "has the key's age of {age} reached the TTL of {ttl}?", test: age >= ttl, answer: true,
                yes: "it treats the key of {holder} as expired",
                detail: "Nobody had deleted it.",
            }
            case valid of [decisions::FINDS_KEY_VALID] (age, ttl) {
                asks: "has the key's age of {age} reached the TTL of {ttl}?", test: age >= ttl, answer: false,
                no: "it keeps the key of {holder}",
            }
            case jump of [decisions::IGNORES_WALL_CLOCK] (age, ttl) {
                asks: "has the key's age of {age} reached the TTL of {ttl}?", test: age >= ttl, answer: false,
                no: "it keeps the key of {holder}",
                detail: "It ignores its wall clock, which says {wall_age}.",
            }
        }
        line grant "grant the key, unless it stores a valid one" {
            rust: "node.rs#set rules.rs#may_set",
            paper: "redis.io, SET with NX and PX",
            broken "expired_stays": "grant the key, unless it stores one, even if expired",
            also: [notes::STORES],
            case taken of [notes::REFUSES] (left) {
                asks: "is the key of {holder}, with {left} left, still valid?", test: left > 0, answer: true,
                yes: "it refuses {client}",
            }
        }
        line same_value "renew or delete a key only if the value matches" {
            rust: "node.rs#extend node.rs#delete rules.rs#may_delete",
            paper: "redis.io, Distributed locks with Redis",
            broken "plain_delete": "renew a key if the value matches; delete any key",
            also: [notes::REMOVES, notes::LETS_LIVE, notes::CANNOT_EXTEND],
            case same of [decisions::COMPARES_VALUES] (is_same, deletes) {
                when: is_same == 1,
                asks: "does the value from {client} match the stored key?", test: true, answer: deletes,
                yes: "it deletes the key",
                no: "it keeps the key",
            }
            case other of [decisions::COMPARES_VALUES] (deletes) {
                asks: "does the value from {client} match the stored key?", test: false, answer: deletes,
                yes: "it deletes the key of {holder}",
                no: "it keeps the key of {holder}",
            }
        }
    }

    handler restart "Node, on a restart" if [REDLOCK] {
        line stay_away "if its keys are lost, do not vote for TTL + drift" {
            rust: "node.rs#start rules.rs#stay_away_us",
            paper: "redis.io, Distributed locks with Redis",
            decides: ["forgets": notes::HAS_FORGOTTEN, "forgets.remedy": notes::STAYS_AWAY],
            broken "no_delayed_restart": "vote again at once, even if its keys are lost",
            also: [notes::STAYS_SILENT, notes::COMES_BACK, notes::HAS_LOST_FENCES],
            case waits of [notes::STAYS_AWAY] () {
                asks: "has it lost its keys?", test: true, answer: true,
                yes: "it does not vote for {for}",
                detail: "By then, every key that it granted has expired.",
            }
            case votes of [notes::HAS_FORGOTTEN] () {
                asks: "has it lost its keys?", test: true, answer: false,
                no: "it votes again at once",
            }
        }
    }

    handler holder "As the holder" {
        line write "write only while the lock is valid by its own clock" {
            rust: "writes.rs#send rules.rs#may_write",
            paper: "Gray and Cheriton 1989, section 2",
            broken "write_without_recheck": "write without checking whether the lock is valid",
            also: [notes::WRITES, notes::WRITES_SHOWING, notes::WRITES_NOT],
            case check of [decisions::CHECKS_LOCK] (left, writes) {
                asks: "is its lock, with {left} left, still valid?", test: left > 0, answer: writes,
                yes: "it sends its write",
                no: "it does not write",
                detail: "A lock can still expire between this check and the write's arrival.",
            }
            case cancels of [notes::CANCELS_JOB] () {
                asks: "is its lock still valid?", test: false, answer: false,
                no: "it cancels its job",
            }
            case works of [notes::WORKS_ON] () {
                asks: "is its lock still valid?", test: false, answer: true,
                yes: "it keeps working",
            }
            case refuses of [notes::HOLDS_NOTHING] (expired) {
                when: expired == 1,
                asks: "is its lock still valid?", test: false, answer: false,
                no: "it refuses the request",
            }
        }
        line renewal_limit "ask for a renewal only a limited number of times" if [REDLOCK] {
            rust: "client/hold.rs#extend rules.rs#may_extend",
            paper: "redis.io, Distributed locks with Redis",
            broken "extend_forever": "ask for a renewal as often as it likes",
            also: [notes::ASKS_TO_EXTEND, notes::MAY_NOT_EXTEND],
            case count of [decisions::COUNTS_RENEWALS] (done, most, asks) {
                asks: "is {done} below the limit of {most} {most|renewal|renewals}?", test: done < most, answer: asks,
                yes: "it asks all nodes to renew",
                no: "it may not renew",
                detail: "The limit lets other clients have their turn.",
            }
        }
        line renew "a renewal needs a majority before the lock expires" if [REDLOCK] {
            rust: "client/hold.rs#count_extension rules.rs#extension_counts rules.rs#is_of_this_round",
            paper: "redis.io, Distributed locks with Redis",
            broken "extend_by_minority": "a renewal needs one node before the lock expires",
            broken "extend_after_expiry": "a renewal needs a majority, however late",
            broken "late_answers": "a renewal also counts replies to an earlier one",
            broken "half_quorum": "a renewal needs half of the nodes",
            also: [notes::EXTENDED, notes::NOT_EXTENDED],
            case old of [decisions::COUNTS_OLD_REPLY] (answered, asked) {
                asks: "does a reply to renewal {answered} belong to renewal {asked}?", test: answered == asked, answer: true,
                yes: "it counts the reply",
            }
            case late of [decisions::COUNTS_RENEWED_KEYS] (left, counts) {
                when: left == 0,
                asks: "is its lock, with {left} left, still valid?", test: left > 0, answer: counts,
                yes: "the renewal counts",
                no: "the renewal does not count",
            }
            case tally of [decisions::COUNTS_RENEWED_KEYS] (count, nodes, counts) {
                asks: "is {count} of {nodes} a majority?", test: 2 * count > nodes, answer: counts,
                yes: "the renewal counts",
                no: "the old expiry still applies",
                detail: "Its lock had {left} left.",
            }
        }
        line release "when its work is done, delete its keys on all nodes" if [REDLOCK] {
            rust: "client/hold.rs#release rules.rs#may_release",
            paper: "redis.io, Distributed locks with Redis",
            broken "release_ignores_owner": "delete the keys when any of its threads releases",
            also: [notes::RELEASES],
            case foreign of [decisions::RELEASES_FOR_ANOTHER] (asker, owner) {
                asks: "does thread {asker} own the lock of thread {owner}?", test: asker == owner, answer: true,
                yes: "it deletes the keys",
            }
        }
        line time_up "when the lock's time is up, delete them too" if [REDLOCK] {
            rust: "client/hold.rs#ring rules.rs#alarms_left rules.rs#alarm_after_extension",
            paper: "node-redlock, release",
            broken "stale_timer": "delete them when an earlier lock's timer fires",
            broken "timer_not_moved": "delete them at the first expiry, despite a renewal",
            also: [notes::IS_OVER],
            case timer of [decisions::ENDS_LOCK] (left) {
                asks: "has its lock, with {left} left, expired?", test: left == 0, answer: true,
                yes: "it deletes its keys",
            }
        }
        line end_lease "when its work is done, end the lease and its entry" if [ON_RAFT] {
            rust: "consensus/contender.rs#release",
            paper: "etcd, concurrency.Mutex",
            also: [notes::RELEASES],
        }
        line lease_over "when its lease may have expired, give up the lock" if [ON_RAFT] {
            rust: "consensus/contender.rs#ring consensus/contender.rs#leave",
            paper: "Gray and Cheriton 1989, section 2",
            also: [notes::LEASE_OVER],
        }
    }

    handler leader "The servers and their leader" if [ON_RAFT] {
        line raft "keep leases and queues in a log that Raft replicates" {
            rust: "consensus/replica.rs#handle",
            paper: "Ongaro and Ousterhout 2014",
            also_all: netsplit_raft::core::notes::basic(),
        }
        line renew_lease "restart a lease's timer on a committed keep-alive" {
            rust: "consensus/lessor.rs#renew rules.rs#lease_since rules.rs#keep_alive_needs_log",
            paper: "Gray and Cheriton 1989, section 2",
            broken "keep_alive_ignored": "acknowledge a keep-alive, but let the timer run on",
            broken "keep_alive_alone": "acknowledge a keep-alive without committing it",
            case committed of [decisions::RENEWS_LEASE] (age) {
                asks: "is the request of {client} for more time committed?", test: true, answer: age == 0,
                yes: "it measures the lease from now",
                no: "the lease's timer runs on from {age}",
            }
            case alone of [decisions::RENEWS_ALONE] () {
                asks: "is the keep-alive of {client} committed?", test: false, answer: true,
                yes: "it replies on its own",
            }
        }
        line expire_lease "after a TTL without one, the leader logs the expiry" {
            rust: "consensus/replica.rs#expire rules.rs#decides_expiry rules.rs#left_us",
            paper: "Gray and Cheriton 1989, section 2",
            broken "follower_expires": "after a TTL without one, each server ends the lease",
            broken "wall_clock_expiry": "log the expiry after a TTL by the wall clock",
            broken "absolute_expiry": "log the expiry at a time that the client's clock sets",
            also: [notes::EXPIRES, notes::REVOKES],
            case follower of [decisions::ENDS_LEASE] (leads) {
                when: leads == 0,
                asks: "is it the leader?", test: false, answer: true,
                yes: "it ends the lease of {client}",
            }
            case age of [decisions::ENDS_LEASE] (age, ttl) {
                asks: "has {age} without a renewal reached the TTL of {ttl}?", test: age >= ttl, answer: true,
                yes: "it proposes to end the lease of {client}",
            }
        }
        line lock_delay "after an expiry, block the lock for the lock-delay" if [Above("lock_delay_us", 0)] {
            rust: "consensus/lessor.rs#take_undelayed",
            paper: "Burrows 2006, section 2.4",
            also: [notes::UNDELAYS],
        }
        line wake "when an entry goes, wake only the client behind it" {
            rust: "consensus/replica.rs#wake rules.rs#wakes",
            paper: "ZooKeeper Recipes, Locks",
            broken "watch_parent": "when an entry goes, wake all waiting clients",
            also: [notes::WAKES],
            case herd of [decisions::WAKES_TOO_EARLY] () {
                asks: "is the entry that {client} waits for gone?", test: false, answer: true,
                yes: "it wakes that client",
            }
        }
        line new_leader "a new leader gives every lease a whole TTL again" {
            rust: "consensus/lessor.rs#restart",
            paper: "etcd, lessor",
            also: [notes::RESTARTS_LEASES, notes::RESTARTS_LOGGED_LEASES],
        }
    }

    handler storage "Storage, on a write" {
        line sequencer "ask the log whether the writer still holds the lock" if [Is("sequencers", 1)] {
            rust: "resource.rs#answered rules.rs#asks_about",
            paper: "Burrows 2006, section 2.4",
            broken "sequencer_unasked": "trust that the writer still holds the lock",
            broken "sequencer_cached": "ask the log only about a holder's first write",
            also: [notes::ASKS_ABOUT, notes::ACCEPTS_SHOWN, notes::REFUSES_SHOWN, notes::REFUSES_UNPROVED],
            case unasked of [decisions::TRUSTS_SEQUENCER] () {
                asks: "has the log confirmed sequencer {generation} for this write?", test: false, answer: true,
                yes: "it trusts {client}",
            }
        }
        line fence "reject it if its token is below the highest one seen" if [FENCING] {
            rust: "resource.rs#judge rules.rs#accepts",
            paper: "Kleppmann 2016",
            decides: ["paused-holder.remedy": notes::REJECTS],
            broken "unfenced": "accept it, whatever its token",
            broken "fence_above_only": "reject it unless its token is above the highest one",
            also: [notes::ACCEPTS],
            case lower of [notes::REJECTS] (fence, greatest) {
                asks: "is token {fence} below token {greatest}?", test: fence < greatest, answer: true,
                yes: "it rejects {key} = {value} from {client}",
                detail: "A later holder has already written.",
            }
            case current of [decisions::ADMITS_TOKEN] (fence, greatest) {
                asks: "is token {fence} below token {greatest}?", test: fence < greatest, answer: false,
                no: "it accepts {key} = {value} from {client}",
                detail: "From now on, it rejects tokens below {fence}.",
            }
        }
        line accept "accept it, without knowing who holds the lock" unless [FENCING, Is("sequencers", 1)] {
            rust: "resource.rs#judge rules.rs#accepts",
            paper: "Kleppmann 2016",
            decides: ["paused-holder": notes::ACCEPTS],
            broken "fence_above_only": "reject it, because it has no higher token",
            also: [notes::REJECTS],
            case any of [notes::ACCEPTS] () {
                says: "{me} accepts {key} = {value} from {client}.",
                detail: "Without a fencing token, it cannot tell whether that client's lock has expired.",
            }
        }
    }

    rare request "Client, on any request" {
        line owner "refuse it if the thread may not use that lock" {
            rust: "session.rs#held_by rules.rs#may_release",
            paper: "redis.io, Distributed locks with Redis",
            broken "release_ignores_owner": "let a thread release another thread's lock",
            also: [notes::ONLY_SHARES, notes::HAS_TOO_MANY],
            case foreign of [decisions::RELEASES_FOR_ANOTHER] (asker, owner) {
                asks: "does thread {asker} own the lock of thread {owner}?", test: asker == owner, answer: true,
                yes: "it releases the lock",
            }
            case none of [notes::HOLDS_NOTHING] (expired) {
                when: expired == 0,
                says: "{me} refuses the request, because it has no lock on {key} that allows it.",
            }
        }
        line deadline "without a reply in time, the outcome is unknown" {
            rust: "client.rs#stop_waiting consensus/contender.rs#ask_again",
            paper: "Kleppmann 2016",
            also: [notes::WRITE_UNKNOWN, notes::RELEASE_UNKNOWN, notes::END_UNKNOWN],
        }
    }

    rare faults "On a duplicate, a restart or a disk fault" {
        line duplicate "the storage decides on each write only once" {
            rust: "resource.rs#arrive",
            paper: "Birrell and Nelson 1984",
            also: [notes::IGNORES_COPY],
            case new of [decisions::FINDS_WRITE_NEW] () {
                says: "{me} has not seen this write from {client} before, so it decides on it.",
            }
        }
        line recover "load the saved tokens; halt if the disk has failed" {
            rust: "resource.rs#start rules.rs#fence_after_restart",
            paper: "Kleppmann 2016",
            broken "fence_forgotten": "the storage restarts without its highest token",
            also: [notes::DISK_CORRUPT, notes::CANNOT_WRITE],
            case token of [decisions::LOADS_TOKEN] (saved, fence) {
                asks: "has it saved token {saved} for {key}?", test: true, answer: fence == saved,
                yes: "it keeps rejecting lower ones",
                no: "it restarts with token {fence}",
            }
        }
    }
}
