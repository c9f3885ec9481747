//! The rules of locking, each a small pure function, and their broken versions (mutants).
//!
//! A mutant replaces exactly one rule, here and nowhere else. Many are common bugs in lock managers: cleanup that releases by
//! resource name, a timer that is never canceled or reset, an expired key that is never removed, a timestamp as lock value.
//!
//! The page shows these functions verbatim, with correct and broken lines side by side, and `tests/tools/sources/rules.rs` checks their shape:
//! each mutant is a separate `if` that returns, followed by the correct rule. Each doc comment ends with the rule's source:
//! `(see Kleppmann 2016)`.

use super::config::drift_us;
use super::message::{Entry, Token};
use super::session::Alarm;
use netsplit_base::LocalTime;
use netsplit_base::time::MS;
use netsplit_node::mutants::mutants;
use netsplit_replicated::locks::command::Revision;

mutants! {
    ReleaseByResource, "release_by_resource", token_to_release, "exclusion-by-belief", "a failed attempt releases any lock of that name on the client";
    ReleaseIgnoresOwner, "release_ignores_owner", may_release, "own-release", "a release does not check ownership";
    StaleTimer, "stale_timer", alarms_left, "exclusion-by-belief", "a released lock's timer keeps running";
    TimerNotMoved, "timer_not_moved", alarm_after_extension, "covered-belief", "a renewal does not reset the timer";
    ExpiredStays, "expired_stays", may_set, "leases-end", "an expired key blocks the lock forever";
    NoElapsed, "no_elapsed", validity_us, "valid-grant", "the time spent acquiring is not subtracted";
    NoNodeTimeout, "no_node_timeout", wait_us, "bounded-attempt", "an attempt waits for nodes without a timeout";
    NoReleaseOnFailure, "no_release_on_failure", token_to_release, "clean-failure", "a failed attempt leaves its keys behind";
    TokenFromTime, "token_from_time", token, "unique-tokens", "a lock value is the client and the time in milliseconds";
    AbsoluteExpiry, "absolute_expiry", left_us, "exclusion-by-belief", "the client's clock sets the expiry time";
    ExtendForever, "extend_forever", may_extend, "bounded-extension", "a lock can be renewed without limit";
    ExtendAfterExpiry, "extend_after_expiry", extension_counts, "valid-grant", "a renewal counts even after the lock has expired";
    Unfenced, "unfenced", accepts, "exclusion-by-effect", "the resource ignores fencing tokens";
    NoDelayedRestart, "no_delayed_restart", stay_away_us, "exclusion-by-belief", "a node that lost its keys votes again immediately";
    PlainDelete, "plain_delete", may_delete, "own-release", "a key is deleted without checking its lock value";
    NoDrift, "no_drift", validity_us, "exclusion-by-belief", "clock drift is ignored";
    SequentialAcquire, "sequential_acquire", asked_at_once, "bounded-attempt", "nodes are asked one at a time";
    HalfQuorum, "half_quorum", quorum, "exclusion-by-belief", "half of the nodes are enough";
    WallClockExpiry, "wall_clock_expiry", left_us, "exclusion-by-belief", "nodes expire keys by the wall clock, as Redis does";
    ExtendByMinority, "extend_by_minority", extension_counts, "covered-belief", "one node is enough for a renewal";
    LateAnswers, "late_answers", is_of_this_round, "valid-grant", "a reply to a failed renewal counts toward the next one";
    FenceAboveOnly, "fence_above_only", accepts, "holder-served", "an equal fencing token is rejected";
    SequencerUnasked, "sequencer_unasked", asks_about, "valid-sequencer", "the resource never verifies a sequencer";
    SequencerCached, "sequencer_cached", asks_about, "valid-sequencer", "the resource verifies a sequencer only once";
    FenceForgotten, "fence_forgotten", fence_after_restart, "exclusion-by-effect", "the resource loses its fencing token in a crash";
    FixedRetryDelay, "fixed_retry_delay", retry_us, "no-livelock", "all clients retry after the same delay";
    WriteWithoutRecheck, "write_without_recheck", may_write, "exclusion-by-belief", "a holder writes without checking its clock";
    NoReread, "no_reread", holds_after_wait, "exclusion-by-belief", "a client does not check its own entry after waiting";
    NoGuid, "no_guid", entry_number, "one-entry", "every retry creates a new entry";
    OnePermitMore, "one_permit_more", permits, "queue-order", "the servers hand out one permit too many";
    WatchParent, "watch_parent", wakes, "one-woken", "every client watches the whole queue";
    FenceFromTime, "fence_from_time", fence, "unique-tokens", "fencing tokens come from the client's clock";
    FollowerExpires, "follower_expires", decides_expiry, "same-table", "every server expires leases on its own";
    KeepAliveIgnored, "keep_alive_ignored", lease_since, "exclusion-by-belief", "keep-alives are acknowledged but renew nothing";
    KeepAliveAlone, "keep_alive_alone", keep_alive_needs_log, "exclusion-by-belief", "a leader acknowledges keep-alives without a majority";
}

/// Acquire.
impl Rules {
    /// The lock value that the nodes store. It must be unique across all clients and requests (see redis.io, Distributed locks
    /// with Redis, Correct implementation with a single instance).
    pub fn token(self, unique: Token, wall_us: i64) -> Token {
        if self.has(Mutant::TokenFromTime) {
            return Token { client: unique.client, op: (wall_us.unsigned_abs() / MS) as u32, attempt: 0 };
        }
        unique
    }

    /// A client asks all nodes in parallel. A slower attempt leaves less time on the lock and makes split votes more likely
    /// (see redis.io, Distributed locks with Redis, Retry on failure).
    pub fn asked_at_once(self, nodes: u16) -> u16 {
        if self.has(Mutant::SequentialAcquire) {
            return nodes.min(1);
        }
        nodes
    }

    /// An attempt's timeout is much shorter than the time to live, so that a node that is down cannot use up the lock's time
    /// (see redis.io, Distributed locks with Redis, The Redlock algorithm, step 2).
    pub fn wait_us(self, node_timeout_us: u64) -> Option<u64> {
        if self.has(Mutant::NoNodeTimeout) {
            return None;
        }
        Some(node_timeout_us)
    }

    /// A lock needs votes from more than half of the nodes, so that two clients cannot both get enough (see redis.io,
    /// Distributed locks with Redis, The Redlock algorithm, step 3).
    pub fn quorum(self, nodes: u16) -> u32 {
        if self.has(Mutant::HalfQuorum) {
            return u32::from(nodes / 2).max(1);
        }
        u32::from(nodes / 2) + 1
    }

    /// A lock is valid for its time to live, minus the time spent acquiring it and an allowance for clock drift. If acquiring
    /// took too long, no time is left (see redis.io, Distributed locks with Redis, The Redlock algorithm, steps 3 and 4).
    pub fn validity_us(self, ttl_us: u64, elapsed_us: u64, drift_us: u64) -> u64 {
        if self.has(Mutant::NoElapsed) {
            return ttl_us;
        }
        if self.has(Mutant::NoDrift) {
            return ttl_us.saturating_sub(elapsed_us);
        }
        ttl_us.saturating_sub(elapsed_us).saturating_sub(drift_us)
    }

    /// A client retries after a random delay, so that clients that split the vote do not collide again (see redis.io,
    /// Distributed locks with Redis, Retry on failure).
    pub fn retry_us(self, retry_us_max: u64) -> (u64, u64) {
        if self.has(Mutant::FixedRetryDelay) {
            return (retry_us_max, retry_us_max);
        }
        (0, retry_us_max)
    }
}

/// Hold and renew.
impl Rules {
    /// A holder may write only while the lock is still valid by its own clock (see Gray and Cheriton 1989, section 2).
    pub fn may_write(self, valid_for_us: u64) -> bool {
        if self.has(Mutant::WriteWithoutRecheck) {
            return true;
        }
        valid_for_us > 0
    }

    /// A holder may renew only while its lock is valid, and only a limited number of times, so that other clients get their
    /// turn (see redis.io, Distributed locks with Redis, Making the algorithm more reliable).
    pub fn may_extend(self, valid_for_us: u64, done: u32, most: u32) -> bool {
        if self.has(Mutant::ExtendForever) {
            return valid_for_us > 0;
        }
        valid_for_us > 0 && done < most
    }

    /// A renewal counts only if a majority acknowledges it before the lock expires. Otherwise the original expiry time applies
    /// (see redis.io, Distributed locks with Redis, Making the algorithm more reliable).
    pub fn extension_counts(self, extended: u32, quorum: u32, valid_for_us: u64) -> bool {
        if self.has(Mutant::ExtendByMinority) {
            return extended > 0 && valid_for_us > 0;
        }
        if self.has(Mutant::ExtendAfterExpiry) {
            return extended >= quorum;
        }
        extended >= quorum && valid_for_us > 0
    }

    /// A reply counts only toward the request it belongs to. Requests are numbered because replies to a failed renewal may
    /// arrive late (see redis.io, Distributed locks with Redis, Making the algorithm more reliable).
    pub fn is_of_this_round(self, answered: u32, asked: u32) -> bool {
        if self.has(Mutant::LateAnswers) {
            return true;
        }
        answered == asked
    }

    /// A renewal resets the holder's timer to the new expiry time (see redis.io, Distributed locks with Redis, Making the
    /// algorithm more reliable).
    pub fn alarm_after_extension(self, old_us: u64, new_us: u64) -> u64 {
        if self.has(Mutant::TimerNotMoved) {
            return old_us;
        }
        new_us
    }

    /// When a lock ends, its timer is canceled and all others keep running. A timer belongs to a lock value, not to a resource
    /// name (see node-redlock, release).
    pub fn alarms_left(self, alarms: &[Alarm], ended: Token) -> Vec<Alarm> {
        if self.has(Mutant::StaleTimer) {
            return alarms.to_vec();
        }
        alarms.iter().filter(|alarm| alarm.token != ended).copied().collect()
    }
}

/// Release.
impl Rules {
    /// A failed attempt deletes its own lock value on every node, even those that never said yes. It leaves the client's other
    /// locks of the same name alone (see redis.io, Distributed locks with Redis, The Redlock algorithm, step 5).
    pub fn token_to_release(self, own: Token, held_here: Option<Token>) -> Option<Token> {
        if self.has(Mutant::ReleaseByResource) {
            return held_here;
        }
        if self.has(Mutant::NoReleaseOnFailure) {
            return None;
        }
        Some(own)
    }

    /// Only the owner of a lock may release it (see redis.io, Distributed locks with Redis, Correct implementation with a
    /// single instance).
    pub fn may_release(self, asker: u64, owner: u64) -> bool {
        if self.has(Mutant::ReleaseIgnoresOwner) {
            return true;
        }
        asker == owner
    }
}

/// Lock nodes.
impl Rules {
    /// The time until a key expires. The node measures it on its monotonic clock, because the client's clock may be wrong and a
    /// wall clock may jump (see Kleppmann 2016, Breaking Redlock with bad timings).
    pub fn left_us(self, entry: &Entry, now: LocalTime) -> u64 {
        if self.has(Mutant::AbsoluteExpiry) {
            return u64::try_from(entry.until_wall_us.saturating_sub(now.wall_us)).unwrap_or(0);
        }
        if self.has(Mutant::WallClockExpiry) {
            let passed_us = u64::try_from(now.wall_us.saturating_sub(entry.since.wall_us)).unwrap_or(0);
            return entry.ttl_us.saturating_sub(passed_us);
        }
        entry.ttl_us.saturating_sub(now.monotonic_us.saturating_sub(entry.since.monotonic_us))
    }

    /// A node stores a key only if none exists or the existing one has expired. It checks and stores in one atomic step
    /// (see redis.io, SET with NX and PX).
    pub fn may_set(self, left_us: Option<u64>) -> bool {
        if self.has(Mutant::ExpiredStays) {
            return left_us.is_none();
        }
        left_us.is_none_or(|left_us| left_us == 0)
    }

    /// A node deletes a key only if the request carries the same lock value as the key (see redis.io, Distributed locks with
    /// Redis, Correct implementation with a single instance).
    pub fn may_delete(self, stored: Token, asked: Token) -> bool {
        if self.has(Mutant::PlainDelete) {
            return true;
        }
        stored == asked
    }

    /// A node that has lost its keys does not vote until all of them would have expired (see redis.io, Distributed locks with
    /// Redis, Performance, crash recovery and fsync).
    pub fn stay_away_us(self, forgot: bool, ttl_us: u64, drift_us: u64) -> u64 {
        if self.has(Mutant::NoDelayedRestart) {
            return 0;
        }
        if forgot { ttl_us.saturating_add(drift_us) } else { 0 }
    }
}

/// Consensus: clients.
impl Rules {
    /// Every attempt uses the same id for its queue entry. After a lost reply, the retry finds the existing entry instead of
    /// queuing behind it (see ZooKeeper Recipes, Locks, Recoverable errors and the GUID).
    pub fn entry_number(self, attempts: u32) -> u32 {
        if self.has(Mutant::NoGuid) {
            return attempts;
        }
        0
    }

    /// After waiting, a client holds the lock only if its entry still exists, no entry blocks it, and its lease is valid by its
    /// own clock. The wait may have outlasted the lease (see etcd, concurrency.Mutex and issue 11456).
    pub fn holds_after_wait(self, exists: bool, is_first: bool, valid_for_us: u64) -> bool {
        if self.has(Mutant::NoReread) {
            return is_first;
        }
        exists && is_first && valid_for_us > 0
    }

    /// A holder's fencing token is the revision at which its entry was created. Revisions increase regardless of clocks
    /// (see Burrows 2006, section 2.4).
    pub fn fence(self, created: Revision, wall_us: i64) -> u64 {
        if self.has(Mutant::FenceFromTime) {
            return u64::try_from(wall_us).unwrap_or(0) / MS;
        }
        created
    }
}

/// Consensus: servers.
impl Rules {
    /// A lock has at most as many holders as it has permits (see Dijkstra 1965, Cooperating sequential processes).
    pub fn permits(self, permits: u32) -> u32 {
        if self.has(Mutant::OnePermitMore) {
            return permits.saturating_add(1);
        }
        permits
    }

    /// A waiting client is notified only when the entry directly ahead of it is removed. Otherwise every release would wake all
    /// clients, although only one can get the lock (see ZooKeeper Recipes, Locks).
    pub fn wakes(self, predecessor_is_gone: bool, queue_has_changed: bool) -> bool {
        if self.has(Mutant::WatchParent) {
            return queue_has_changed;
        }
        predecessor_is_gone
    }

    /// Only the leader expires leases. It does so through the log, so that every server ends a lease at the same log position
    /// (see Gray and Cheriton 1989, section 2).
    pub fn decides_expiry(self, leads: bool) -> bool {
        if self.has(Mutant::FollowerExpires) {
            return true;
        }
        leads
    }

    /// Every keep-alive restarts the lease timer (see Gray and Cheriton 1989, section 2).
    pub fn lease_since(self, before: Option<LocalTime>, now: LocalTime) -> LocalTime {
        if self.has(Mutant::KeepAliveIgnored) {
            return before.unwrap_or(now);
        }
        now
    }

    /// A keep-alive counts only once it is in the log. A leader may have been replaced without knowing it, and the new leader
    /// runs its own lease timers (see Gray and Cheriton 1989, section 2).
    pub fn keep_alive_needs_log(self) -> bool {
        if self.has(Mutant::KeepAliveAlone) {
            return false;
        }
        true
    }
}

/// The resource.
impl Rules {
    /// The resource rejects a write whose fencing token is lower than the highest it has seen. An equal token comes from the
    /// same holder (see Kleppmann 2016, Making the lock safe with fencing).
    pub fn accepts(self, fence: u64, greatest: u64) -> bool {
        if self.has(Mutant::Unfenced) {
            return true;
        }
        if self.has(Mutant::FenceAboveOnly) {
            return fence > greatest;
        }
        fence >= greatest
    }

    /// On every write, the resource asks the lock service to verify the sequencer, the writer's proof of holding the lock. A
    /// sequencer that was valid a moment ago may be stale now (see Burrows 2006, section 2.4).
    pub fn asks_about(self, was_valid: bool) -> bool {
        if self.has(Mutant::SequencerUnasked) {
            return false;
        }
        if self.has(Mutant::SequencerCached) {
            return !was_valid;
        }
        true
    }

    /// After a crash, the resource restores the highest fencing token from disk (see Kleppmann 2016, Making the lock safe with
    /// fencing).
    pub fn fence_after_restart(self, kept: u64) -> u64 {
        if self.has(Mutant::FenceForgotten) {
            return 0;
        }
        kept
    }
}

/// Remaining validity in microseconds, with the drift allowance that client libraries use. For tables and tests.
pub fn validity_of(ttl_us: u64, elapsed_us: u64) -> u64 {
    Rules::RIGHT.validity_us(ttl_us, elapsed_us, drift_us(ttl_us, 10_000, 2_000))
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_base::NodeId;
    use netsplit_base::time::SECOND;

    #[test]
    fn validity_is_what_the_redis_page_says() {
        assert_eq!(validity_of(10 * SECOND, 50 * MS), 9_848 * MS);
        assert_eq!(validity_of(30 * SECOND, 50 * MS), 29_648 * MS);
        assert_eq!(validity_of(SECOND, 50 * MS), 938 * MS);
        assert_eq!(validity_of(10 * SECOND, 0), 9_898 * MS, "a clock jump is survived no longer than this");
        assert_eq!(validity_of(10 * SECOND, 30 * SECOND), 0, "a pause before the check is rejected");
        assert_eq!(validity_of(0, 0), 0);
    }

    #[test]
    fn any_two_quorums_share_a_node_and_halves_do_not() {
        let half = Rules::RIGHT.with(Mutant::HalfQuorum);
        for nodes in 1..200u16 {
            assert!(2 * Rules::RIGHT.quorum(nodes) > u32::from(nodes), "{nodes}");
            assert!(nodes == 1 || 2 * half.quorum(nodes) <= u32::from(nodes), "{nodes}");
        }
        assert_eq!((Rules::RIGHT.quorum(5), half.quorum(5)), (3, 2));
    }

    #[test]
    fn a_key_expires_by_its_nodes_clock() {
        let token = Token { client: NodeId(6), op: 0, attempt: 1 };
        let since = LocalTime { monotonic_us: 1_000, wall_us: 5_000 };
        let entry = Entry { token, since, ttl_us: 300, until_wall_us: 5_100 };
        let now = LocalTime { monotonic_us: 1_100, wall_us: 9_000 };
        assert_eq!(Rules::RIGHT.left_us(&entry, now), 200);
        assert_eq!(Rules::RIGHT.with(Mutant::WallClockExpiry).left_us(&entry, now), 0, "the wall clock has jumped");
        assert_eq!(Rules::RIGHT.with(Mutant::AbsoluteExpiry).left_us(&entry, since), 100);
        let back = LocalTime { monotonic_us: 0, wall_us: i64::MIN };
        assert_eq!(Rules::RIGHT.left_us(&entry, back), 300);
        assert_eq!(Rules::RIGHT.with(Mutant::WallClockExpiry).left_us(&entry, back), 300);
    }

    #[test]
    fn mutants_are_ordered_and_have_unique_names() {
        for (n, info) in MUTANTS.iter().enumerate() {
            assert_eq!(info.mutant as usize, n, "{}", info.id);
            assert_eq!(Mutant::from_id(info.id), Some(info.mutant));
        }
    }
}
