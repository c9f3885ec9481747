//! The decisions of both stores, one small pure function each, and their broken versions.
//!
//! The page shows these functions as they stand. A mutant is an `if` of its own that returns, and what follows is the right rule.

use super::ap::{Conflicts, Content, Object, Repair, Version};
use super::cp::{Phase, Tag};
use super::request::Response;
use netsplit_base::{Encoder, OpId, WriteId};
use netsplit_node::Outcome;
use netsplit_node::mutants::mutants;
use std::sync::Arc;

mutants! {
    PercentQuorum, "percent_quorum", majority_of, "majority-serves", "a quorum is 51 % of the members, rounded up";
    HalfQuorum, "half_quorum", majority_of, "write-on-majority", "half of the members are a quorum";
    ReachableMajority, "reachable_majority", majority_of, "minority-refuses", "a majority of the reachable replicas is enough";
    EmptyQuorum, "empty_quorum", majority_of, "write-on-majority", "with no replica left, the quorum is 0";
    UncountedAcks, "uncounted_acks", replies_to_write, "minority-refuses", "a write is done as soon as it is sent";
    WaitsForAll, "waits_for_all", replies_to_write, "majority-serves", "a write waits for every replica";
    NoReadQuorum, "no_read_quorum", replies_to_read, "linearizable", "a read returns the first reply";
    NoWriteBack, "no_write_back", writes_back, "read-on-majority", "a read never writes back";
    UnknownAsFailed, "unknown_as_failed", after_timeout, "linearizable", "every timeout is reported as a failure";
    WallClockTag, "wall_clock_tag", counter_without_query, "linearizable", "a write takes its tag from the wall clock";
    TagWithoutClient, "tag_without_client", new_tag, "unique-tags", "a tag is only a counter";
    RetryNewTag, "retry_new_tag", retry_keeps_tag, "linearizable", "a retried write gets a new tag";
    IgnoresTags, "ignores_tags", adopts, "tags-grow", "a replica keeps the value that arrives last";
    AckBeforeDisk, "ack_before_disk", reply_after, "write-on-majority", "a replica replies before the value is on disk";
    RejoinsEmpty, "rejoins_empty", may_rejoin, "write-on-majority", "a replica that lost its disk serves again";
    SwallowErrors, "swallow_errors", unanswered_write, "acknowledged-stored", "a write without an answer counts as done";
    FirstCopy, "first_copy", read_may_return, "session-guarantees", "a read returns the first copy, whatever its version";
    NoRepair, "no_repair", repairs, "convergence", "nothing repairs a stale copy";
    NoAntiEntropy, "no_anti_entropy", repairs, "convergence", "replicas never compare their copies";
    NoHandoff, "no_handoff", repairs, "hints-drain", "a stand-in never hands its hints over";
    HintDroppedEarly, "hint_dropped_early", may_drop_hint, "acknowledged-stored", "a hint is deleted as soon as it is sent";
    HashValuesOnly, "hash_values_only", merkle_leaf, "convergence", "the Merkle tree hashes only values";
    CounterSum, "counter_sum", merged, "merge-laws", "merging adds up both copies of a counter";
    LastArrival, "last_arrival", survives, "no-lost-writes", "the copy that arrives last wins a conflict";
    SetUnion, "set_union", survives, "no-resurrection", "sets merge by plain union";
    NoTieBreak, "no_tie_break", last_writer, "convergence", "on equal timestamps, a replica keeps its own version";
    ServerVectors, "server_vectors", after_write, "true-conflicts", "a write replaces either all siblings or none";
    RemoveByValue, "remove_by_value", removal_marker, "no-lost-writes", "a removal also cancels unseen insertions";
    PurgeByAge, "purge_by_age", when_old, "no-resurrection", "old tombstones are purged";
    PruneByAge, "prune_by_age", when_old, "true-conflicts", "old entries are pruned from version vectors";
}

/// CP quorums.
impl Rules {
    /// A quorum is a majority of the configured members, reachable or not, so any two quorums overlap (see Attiya, Bar-Noy and
    /// Dolev 1995).
    pub fn majority_of(self, members: usize, reachable: Option<usize>) -> usize {
        if self.has(Mutant::PercentQuorum) {
            return (members * 51).div_ceil(100);
        }
        if self.has(Mutant::HalfQuorum) {
            return members / 2;
        }
        if self.has(Mutant::ReachableMajority) {
            return reachable.unwrap_or(members) / 2 + 1;
        }
        if self.has(Mutant::EmptyQuorum) {
            return if reachable == Some(0) { 0 } else { members / 2 + 1 };
        }
        members / 2 + 1
    }

    /// A write waits for a quorum in both phases, and for no further replica (see Lynch and Shvartsman 1997).
    pub fn replies_to_write(self, phase: Phase, quorum: usize, members: usize) -> usize {
        if self.has(Mutant::UncountedAcks) {
            return if phase == Phase::Update { 0 } else { 1 };
        }
        if self.has(Mutant::WaitsForAll) {
            return if phase == Phase::Update { members } else { quorum };
        }
        quorum
    }

    /// A read waits for a quorum, which includes a replica with the last acknowledged write (see Attiya, Bar-Noy and Dolev 1995).
    pub fn replies_to_read(self, quorum: usize) -> usize {
        if self.has(Mutant::NoReadQuorum) {
            return 1;
        }
        quorum
    }

    /// A read stores its value on a quorum before it returns. If all replies had the same tag, the value is already there (see
    /// Attiya, Bar-Noy and Dolev 1995).
    pub fn writes_back(self, unanimous: bool) -> bool {
        if self.has(Mutant::NoWriteBack) {
            return false;
        }
        !unanimous
    }

    /// A write that has sent its value may still take effect, so its outcome is unknown. Any other request that times out is
    /// refused (see Herlihy and Wing 1990).
    pub fn after_timeout(self, value_sent: bool) -> Outcome<Response> {
        if self.has(Mutant::UnknownAsFailed) {
            return Outcome::Fail;
        }
        if value_sent { Outcome::Unknown } else { Outcome::Fail }
    }
}

/// CP tags.
impl Rules {
    /// Only a quorum can tell a writer which counter is high enough. A clock cannot (see Lynch and Shvartsman 1997).
    pub fn counter_without_query(self, wall_us: i64) -> Option<u64> {
        if self.has(Mutant::WallClockTag) {
            return Some((wall_us / 1_000).max(1).cast_unsigned());
        }
        None
    }

    /// Concurrent writes may choose the same counter. The client and its request id break the tie (see Lynch and Shvartsman 1997).
    pub fn new_tag(self, counter: u64, id: OpId) -> Tag {
        if self.has(Mutant::TagWithoutClient) {
            return Tag { counter, ..Tag::default() };
        }
        Tag { counter, writer: id.client, request: id.n }
    }

    /// A write has one tag, however often it is sent. With a second tag it could take effect twice (see Lynch and Shvartsman 1997).
    pub fn retry_keeps_tag(self) -> bool {
        if self.has(Mutant::RetryNewTag) {
            return false;
        }
        true
    }

    /// A replica adopts only a higher tag, so the order of arrival does not matter (see Attiya, Bar-Noy and Dolev 1995).
    pub fn adopts(self, offered: Tag, stored: Tag) -> bool {
        if self.has(Mutant::IgnoresTags) {
            return true;
        }
        offered > stored
    }
}

/// CP disks.
impl Rules {
    /// A replica replies only when the key's value and tag are on disk (see Michael et al. 2017).
    pub fn reply_after(self, write: Option<WriteId>) -> Option<WriteId> {
        if self.has(Mutant::AckBeforeDisk) {
            return None;
        }
        write
    }

    /// A replica that has lost records may have acknowledged them. It counts as failed from then on (see Michael et al. 2017).
    pub fn may_rejoin(self, disk_complete: bool) -> bool {
        if self.has(Mutant::RejoinsEmpty) {
            return true;
        }
        disk_complete
    }
}

/// AP requests.
impl Rules {
    /// A write is done only when W replicas have stored it. Without an answer, its outcome is unknown (see DeCandia et al.
    /// 2007).
    pub fn unanswered_write(self) -> Outcome<Response> {
        if self.has(Mutant::SwallowErrors) {
            return Outcome::Ok(Response::Done);
        }
        Outcome::Unknown
    }

    /// A read waits for R copies. With session guarantees, they must also reflect every write that the client's session depends
    /// on (see Terry et al. 1994).
    pub fn read_may_return(self, copies: usize, r: usize, covers_session: bool) -> bool {
        if self.has(Mutant::FirstCopy) {
            return true;
        }
        copies >= r && covers_session
    }
}

/// AP repair.
impl Rules {
    /// Reads repair the keys that they touch, and stand-ins hand over their hints. Anti-entropy finds all remaining differences
    /// (see DeCandia et al. 2007).
    pub fn repairs(self, by: Repair) -> bool {
        if self.has(Mutant::NoRepair) {
            return false;
        }
        if self.has(Mutant::NoAntiEntropy) {
            return by != Repair::AntiEntropy;
        }
        if self.has(Mutant::NoHandoff) {
            return by != Repair::Handoff;
        }
        true
    }

    /// A hint may be a write's only copy, so a stand-in keeps it until the home replica has acknowledged it (see DeCandia et
    /// al. 2007).
    pub fn may_drop_hint(self, acknowledged: bool) -> bool {
        if self.has(Mutant::HintDroppedEarly) {
            return true;
        }
        acknowledged
    }

    /// Anti-entropy skips branches with equal hashes, so a hash must cover the key and its versions as well as the values (see
    /// DeCandia et al. 2007).
    pub fn merkle_leaf(self, key: u32, object: &Object, hashed: &mut Encoder) {
        if self.has(Mutant::HashValuesOnly) {
            return hashed.list(object.versions.iter().map(|version| &version.content));
        }
        hashed.u32(key);
        hashed.put(object);
    }
}

/// AP conflicts.
impl Rules {
    /// Merging keeps the surviving versions unchanged, such as each replica's latest share of a counter. Merging twice
    /// therefore changes nothing (see Shapiro et al. 2011).
    pub fn merged(self, conflicts: Conflicts, ours: &Arc<Object>, theirs: &Arc<Object>) -> Arc<Object> {
        let winner = conflicts.by_clock().then(|| self.last_writer(ours, theirs)).flatten();
        let keeps =
            |version: &Version| winner.as_ref().map_or_else(|| self.survives(version, ours, theirs), |last| last == version);
        if self.has(Mutant::CounterSum) {
            return Arc::new(Object::join(ours, theirs, keeps).with_shares_added(ours, theirs));
        }
        Object::join(ours, theirs, keeps)
    }

    /// A version survives a merge unless one of the copies has seen and replaced it (see Preguiça et al. 2012).
    pub fn survives(self, version: &Version, ours: &Object, theirs: &Object) -> bool {
        let replaced = ours.has_replaced(version) || theirs.has_replaced(version);
        if self.has(Mutant::LastArrival) {
            return if ours.seen.includes(&theirs.seen) { ours.has(version.dot) } else { theirs.has(version.dot) };
        }
        if self.has(Mutant::SetUnion) {
            return !replaced || !version.elements().is_empty();
        }
        !replaced
    }

    /// The latest timestamp wins. The coordinator's id breaks a tie, so all replicas choose the same version (see Shapiro et
    /// al. 2011).
    pub fn last_writer(self, ours: &Object, theirs: &Object) -> Option<Version> {
        let versions = theirs.versions.iter().chain(&ours.versions);
        if self.has(Mutant::NoTieBreak) {
            return versions.max_by_key(|version| version.stamp).cloned();
        }
        versions.max_by_key(|version| (version.stamp, version.dot)).cloned()
    }

    /// Each sibling has a dot, so a write replaces exactly the siblings that its client knew. One vector for the whole key
    /// cannot tell them apart (see Preguiça et al. 2012).
    pub fn after_write(self, before: &Arc<Object>, known: &Object, intended: Arc<Object>) -> Arc<Object> {
        if self.has(Mutant::ServerVectors) {
            let is_stale = !known.seen.includes(&before.seen);
            return Object::join(before, &intended, |version| intended.has(version.dot) || (is_stale && version.is_register()));
        }
        intended
    }

    /// A removal drops the insertions that it has seen and leaves no marker, so a concurrent insertion survives (see Shapiro et
    /// al. 2011).
    pub fn removal_marker(self, element: u64) -> Option<Content> {
        if self.has(Mutant::RemoveByValue) {
            return Some(Content::Banned(element));
        }
        None
    }

    /// Age does not prove that every replica has seen a write, so tombstones and vector entries stay (see Shapiro et al. 2011).
    pub fn when_old(self, object: Arc<Object>) -> Arc<Object> {
        if self.has(Mutant::PurgeByAge) {
            return if object.is_deleted() { Arc::default() } else { object };
        }
        if self.has(Mutant::PruneByAge) {
            return Arc::new(Arc::unwrap_or_clone(object).pruned());
        }
        object
    }
}

impl Rules {
    /// Whether replicas must scan their keys for [`Rules::when_old`].
    pub(super) fn forgets_by_age(self) -> bool {
        self.mutants().any(|mutant| mutant.info().rule == "when_old")
    }
}
