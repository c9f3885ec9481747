//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A participant that can do its part looks for a lock on the key.
    CHECKS_LOCK = "commit.checks-lock", ["n": Int, "key": Key, "locks": Int, "refuses": Int];
    /// A participant sends a yes vote that is not on disk.
    VOTES_UNSAVED = "commit.votes-unsaved", ["n": Int];
    /// The coordinator counts the yes votes.
    TALLIES = "commit.tallies", ["n": Int, "votes": Int, "all": Int, "commits": Int];
    /// The coordinator announces a commit that is not on disk.
    ANNOUNCES_UNSAVED = "commit.announces-unsaved", ["n": Int];
    /// The coordinator counts the acknowledgments of a commit.
    COUNTS_ACKS = "commit.counts-acks", ["n": Int, "acks": Int, "all": Int, "forgets": Int];
    /// A participant that has voted or decided answers an inquiry.
    ANSWERS_PEER = "commit.answers-peer", ["n": Int, "peer": Node, "knows": Int];
    /// A server starts with a complete log.
    REPLAYS = "commit.replays", [];
}
