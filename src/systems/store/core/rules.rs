//! The decisions of both stores, one small pure function each, and their broken versions.
//!
//! The page shows these functions as they stand. A mutant is an `if` of its own that returns, and what follows is the right rule.

use super::cp::{Phase, Tag};
use super::request::Response;
use crate::base::{OpId, WriteId};
use crate::contract::core::Outcome;
use crate::contract::mutants::mutants;

mutants! {
    PercentQuorum, "percent_quorum", "majority_of", "majority-serves", "a quorum is 51 % of the members, rounded up";
    HalfQuorum, "half_quorum", "majority_of", "write-on-majority", "half of the members are a quorum";
    ReachableMajority, "reachable_majority", "majority_of", "minority-refuses", "a majority of the reachable replicas is enough";
    EmptyQuorum, "empty_quorum", "majority_of", "write-on-majority", "with no replica left, the quorum is 0";
    UncountedAcks, "uncounted_acks", "replies_to_write", "minority-refuses", "a write is done as soon as it is sent";
    WaitsForAll, "waits_for_all", "replies_to_write", "majority-serves", "a write waits for every replica";
    NoReadQuorum, "no_read_quorum", "replies_to_read", "linearizable", "a read returns the first reply";
    NoWriteBack, "no_write_back", "writes_back", "read-on-majority", "a read never writes back";
    UnknownAsFailed, "unknown_as_failed", "after_timeout", "linearizable", "every timeout is reported as a failure";
    WallClockTag, "wall_clock_tag", "counter_without_query", "linearizable", "a write takes its tag from the wall clock";
    TagWithoutClient, "tag_without_client", "new_tag", "unique-tags", "a tag is only a counter";
    RetryNewTag, "retry_new_tag", "retry_keeps_tag", "linearizable", "a retried write gets a new tag";
    IgnoresTags, "ignores_tags", "adopts", "tags-grow", "a replica keeps the value that arrives last";
    AckBeforeDisk, "ack_before_disk", "reply_after", "write-on-majority", "a replica replies before the value is on disk";
    RejoinsEmpty, "rejoins_empty", "may_rejoin", "write-on-majority", "a replica that lost its disk serves again";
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
