//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A server counts a reply of another term.
    COUNTS_OLD_REPLY = "raft.counts-old-reply", ["its_term": Int, "term": Int];
    /// A server that has a leader gets a request for a vote.
    PROTECTS_LEADER = "raft.protects-leader", ["leader": Node, "silent": DurationUs, "timeout": DurationUs, "refuses": Int];
    /// A voter compares the candidate's last entry with its own.
    COMPARES_LOGS = "raft.compares-logs",
        ["its_last_term": Int, "its_last_index": Int, "last_term": Int, "last_index": Int, "refuses": Int];
    /// A candidate checks whether it has won.
    TALLIES = "raft.tallies", ["count": Int, "voters": Int, "wins": Int];
    /// The same in a pre-vote.
    TALLIES_PRE_VOTES = "raft.tallies-pre-votes", ["count": Int, "voters": Int, "wins": Int];
    /// A leader sends its heartbeats.
    SENDS_HEARTBEATS = "raft.sends-heartbeats", ["term": Int];
    /// A follower hears from its leader again.
    HEARS_LEADER = "raft.hears-leader", ["leader": Node];
    /// A follower compares the entry before the new ones with the leader's.
    COMPARES_PREVIOUS = "raft.compares-previous", ["index": Int, "term": Int, "its_term": Int, "refuses": Int];
    /// A follower deletes from an entry on, at whose index the request has one.
    DELETES = "raft.deletes", ["index": Int, "term": Int, "its_term": Int];
    /// A follower acknowledges its log.
    CONFIRMS = "raft.confirms", ["index": Int, "verified": Int];
    /// A follower moves its commit index.
    MOVES_COMMIT = "raft.moves-commit", ["index": Int, "before": Int, "leader_commit": Int, "verified": Int];
    /// A server compares a committed request with the client's latest one.
    COMPARES_REQUESTS = "raft.compares-requests", ["client": Node, "seq": Int, "latest": Int, "skips": Int];
    /// A leader sends no snapshot to a follower that needs an entry of it.
    WITHHOLDS_SNAPSHOT = "raft.withholds-snapshot", ["next": Int, "index": Int];
    /// A leader finds too few copies of its first uncommitted entry.
    AWAITS_COPIES = "raft.awaits-copies", ["index": Int, "count": Int, "voters": Int];
    /// A leader finds an entry of an earlier term on a majority.
    FINDS_OLD_ENTRY = "raft.finds-old-entry", ["index": Int, "entry_term": Int, "term": Int, "commits": Int];
}
