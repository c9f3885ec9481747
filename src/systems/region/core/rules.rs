//! The decisions of replication between regions, one small pure function each, and their broken versions.
//!
//! The page shows these functions as they stand. A mutant is an `if` of its own that returns, and what follows is the right rule.

use netsplit_base::WriteId;
use netsplit_node::mutants::mutants;
use netsplit_store::core::ap::{Conflicts, Object, Stamp};
use netsplit_store::core::rules::{Mutant as StoreMutant, Rules as StoreRules};
use std::sync::Arc;

mutants! {
    CacheAnswersWrites, "cache_answers_writes", cache_may_answer, "write-saved", "a cached key also answers writes";
    SkipsLocalWrite, "skips_local_write", writes_own_database, "write-saved", "a region writes only to the other regions";
    AckBeforeCommit, "ack_before_commit", acknowledge_after, "write-saved", "a write is acknowledged before it is on disk";
    WallClockStamps, "wall_clock_stamps", timestamp, "write-saved", "a hybrid clock ignores the timestamps that it has seen";
    LocalWriteWins, "local_write_wins", after_local_write, "versions-grow", "a local write is stored whatever its timestamp";
    SkipsUnhealthy, "skips_unhealthy", keeps_backlog, "logs-drain", "nothing is queued for a region that does not reply";
    NoVersionCheck, "no_version_check", after_remote_write, "versions-grow", "the write that arrives last is stored";
    StrictlyNewer, "strictly_newer", after_remote_write, "regions-converge", "on equal timestamps, a region keeps its own write";
    ReadThenWrite, "read_then_write", copy_to_merge, "versions-grow", "comparing and storing are two separate steps";
    CachesIncoming, "caches_incoming", copy_to_cache, "regions-converge", "the cache takes the incoming write, even if it loses";
    HastySwitchover, "hasty_switchover", may_hand_over, "logs-drain", "a switchover does not wait for replication";
    IgnoresToken, "ignores_token", may_read, "session-reads", "a region ignores session tokens";
}

/// Accept writes.
impl Rules {
    /// Only a read may be answered from the cache. A write must reach the database (see Amazon DynamoDB, DAX and DynamoDB
    /// consistency models).
    pub fn cache_may_answer(self, is_read: bool) -> bool {
        if self.has(Mutant::CacheAnswersWrites) {
            return true;
        }
        is_read
    }

    /// A write enters the region's own database and its replication log in one step (see Amazon DynamoDB, How global tables
    /// work).
    pub fn writes_own_database(self) -> bool {
        if self.has(Mutant::SkipsLocalWrite) {
            return false;
        }
        true
    }

    /// A region acknowledges a write when it is on the region's disk. It waits for no other region (see Amazon DynamoDB, How
    /// global tables work).
    pub fn acknowledge_after(self, write: Option<WriteId>) -> Option<WriteId> {
        if self.has(Mutant::AckBeforeCommit) {
            return None;
        }
        write
    }

    /// A hybrid timestamp exceeds every timestamp that the region has seen, so a write wins against the value that it replaces.
    /// A wall clock gives no such guarantee (see Kulkarni et al. 2014).
    pub fn timestamp(self, conflicts: Conflicts, latest_seen: Stamp, wall_us: i64) -> Stamp {
        if self.has(Mutant::WallClockStamps) {
            return Stamp::MIN.next(wall_us);
        }
        if conflicts == Conflicts::WallClock { Stamp::MIN.next(wall_us) } else { latest_seen.next(wall_us) }
    }

    /// A local write must win by the same rule as in every other region. Otherwise the regions keep different values (see
    /// Shapiro et al. 2011).
    pub fn after_local_write(self, conflicts: Conflicts, stored: &Arc<Object>, written: Arc<Object>) -> Arc<Object> {
        if self.has(Mutant::LocalWriteWins) {
            return written;
        }
        StoreRules::RIGHT.merged(conflicts, stored, &written)
    }
}

/// Replicate.
impl Rules {
    /// The log keeps a peer's entries until that peer has acknowledged them, however long its outage lasts (see Amazon DynamoDB,
    /// How global tables work).
    pub fn keeps_backlog(self) -> bool {
        if self.has(Mutant::SkipsUnhealthy) {
            return false;
        }
        true
    }

    /// An incoming write is merged with the stored copy by the conflict rule. Equal timestamps are ordered by region, so every
    /// region chooses the same winner (see Shapiro et al. 2011).
    pub fn after_remote_write(self, conflicts: Conflicts, stored: &Arc<Object>, incoming: &Arc<Object>) -> Arc<Object> {
        if self.has(Mutant::NoVersionCheck) {
            return incoming.clone();
        }
        if self.has(Mutant::StrictlyNewer) {
            return StoreRules::RIGHT.with(StoreMutant::NoTieBreak).merged(conflicts, stored, incoming);
        }
        StoreRules::RIGHT.merged(conflicts, stored, incoming)
    }

    /// Comparing and storing are one atomic step, so the comparison sees writes that are still on their way to disk (see Berenson
    /// et al. 1995).
    pub fn copy_to_merge(self, latest: Arc<Object>, on_disk: Arc<Object>) -> Arc<Object> {
        if self.has(Mutant::ReadThenWrite) {
            return on_disk;
        }
        latest
    }

    /// The cache takes the value that the database has after the merge, so both converge (see Shapiro et al. 2011).
    pub fn copy_to_cache(self, incoming: &Arc<Object>, merged: &Arc<Object>) -> Arc<Object> {
        if self.has(Mutant::CachesIncoming) {
            return incoming.clone();
        }
        merged.clone()
    }
}

/// Change regions.
impl Rules {
    /// In a switchover, the writer stops accepting writes and waits until its successor has all of them (see Amazon Aurora,
    /// Using switchover or failover).
    pub fn may_hand_over(self, successor_has_all: bool) -> bool {
        if self.has(Mutant::HastySwitchover) {
            return true;
        }
        successor_has_all
    }

    /// A region serves a read only from a copy that reflects the writes in the user's session token (see Terry et al. 1994).
    pub fn may_read(self, reflects_token: bool) -> bool {
        if self.has(Mutant::IgnoresToken) {
            return true;
        }
        reflects_token
    }
}
