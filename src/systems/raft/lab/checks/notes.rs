//! The verdict notes for Raft. Their sentences are in `words.rs`, under these keys.
//!
//! Each property has `raft.<property>.holds` and one or more `.violated` keys, whose first argument is the time. All properties
//! share one sentence for unchecked events.

use netsplit_base::note_kinds;

note_kinds! {
    /// At most one leader in each term.
    ELECTION_SAFETY_HOLDS = "raft.election-safety.holds", [];
    /// Two servers lead one term; `a` was elected first.
    ELECTION_SAFETY_VIOLATED = "raft.election-safety.violated", ["at": TimeUs, "a": Node, "b": Node, "term": Int];

    /// Leaders only append to their logs.
    LEADER_APPEND_ONLY_HOLDS = "raft.leader-append-only.holds", [];
    /// A leader removes or overwrites its entry at an index.
    LEADER_APPEND_ONLY_VIOLATED = "raft.leader-append-only.violated",
        ["at": TimeUs, "leader": Node, "term": Int, "index": Int];

    /// Logs that share an entry are identical up to that entry.
    LOG_MATCHING_HOLDS = "raft.log-matching.holds", [];
    /// Two logs have an entry of this index and term, and differ there or before; `a` had it first.
    LOG_MATCHING_VIOLATED = "raft.log-matching.violated",
        ["at": TimeUs, "a": Node, "b": Node, "index": Int, "term": Int];

    /// Leaders have everything that was committed in earlier terms.
    LEADER_COMPLETENESS_HOLDS = "raft.leader-completeness.holds", [];
    /// Not known: an entry was committed in an old term, and the elections since are forgotten.
    LEADER_COMPLETENESS_UNKNOWN_FAR = "raft.leader-completeness.unknown-far", [];
    /// The leader of `term` was elected without the entry at `index`, which is committed in `committed_term`.
    LEADER_COMPLETENESS_VIOLATED = "raft.leader-completeness.violated",
        ["at": TimeUs, "leader": Node, "term": Int, "index": Int, "committed_term": Int];
    /// A server is asked to remove entries from `index` on, which it knows are committed up to `commit_index`, and halts.
    LEADER_COMPLETENESS_VIOLATED_BY_REMOVAL = "raft.leader-completeness.violated-by-removal",
        ["at": TimeUs, "node": Node, "leader": Node, "index": Int, "commit_index": Int];

    /// All servers apply the same entry at each index.
    STATE_MACHINE_SAFETY_HOLDS = "raft.state-machine-safety.holds", [];
    /// Two servers apply different entries at an index; `a` was first.
    STATE_MACHINE_SAFETY_VIOLATED = "raft.state-machine-safety.violated",
        ["at": TimeUs, "a": Node, "b": Node, "index": Int];
    /// A server is asked to apply up to `commit_index`, beyond the end of its log, and halts.
    STATE_MACHINE_SAFETY_VIOLATED_BY_GAP = "raft.state-machine-safety.violated-by-gap",
        ["at": TimeUs, "node": Node, "commit_index": Int, "last_index": Int];
    /// A server loads or installs a snapshot up to `index` with other entries or another store than were applied up to there.
    STATE_MACHINE_SAFETY_VIOLATED_BY_SNAPSHOT = "raft.state-machine-safety.violated-by-snapshot",
        ["at": TimeUs, "node": Node, "index": Int];
    /// A server fails an internal assertion and halts.
    STATE_MACHINE_SAFETY_VIOLATED_BY_ASSERTION = "raft.state-machine-safety.violated-by-assertion",
        ["at": TimeUs, "node": Node];

    /// Terms never go back, and no server forgets its vote.
    MONOTONIC_TERM_HOLDS = "raft.monotonic-term.holds", [];
    /// Not known: a server lost its term and vote with its disk.
    MONOTONIC_TERM_UNKNOWN_DISK = "raft.monotonic-term.unknown-disk", ["node": Node, "term": Int];
    /// A server's term goes back.
    MONOTONIC_TERM_VIOLATED = "raft.monotonic-term.violated", ["at": TimeUs, "node": Node, "before": Int, "after": Int];
    /// A server forgets or changes its vote within a term.
    MONOTONIC_TERM_VIOLATED_VOTE = "raft.monotonic-term.violated-vote",
        ["at": TimeUs, "node": Node, "term": Int, "voted_for": Node];

    /// Commit indexes never go back while a server runs.
    MONOTONIC_COMMIT_HOLDS = "raft.monotonic-commit.holds", [];
    /// A server's commit index goes back.
    MONOTONIC_COMMIT_VIOLATED = "raft.monotonic-commit.violated",
        ["at": TimeUs, "node": Node, "before": Int, "after": Int];

    /// Applied indexes never go back while a server runs.
    MONOTONIC_APPLIED_HOLDS = "raft.monotonic-applied.holds", [];
    /// A server's applied index goes back.
    MONOTONIC_APPLIED_VIOLATED = "raft.monotonic-applied.violated",
        ["at": TimeUs, "node": Node, "before": Int, "after": Int];

    /// Two honest servers have different logs up to an index, after a traitor got a second face.
    SPLIT_BY_TRAITOR = "raft.split-by-traitor", ["at": TimeUs, "a": Node, "b": Node, "index": Int, "traitor": Node];
    /// Two honest servers apply different entries at an index, after a traitor got a second face.
    DIVERGED_BY_TRAITOR = "raft.diverged-by-traitor", ["at": TimeUs, "a": Node, "b": Node, "index": Int, "traitor": Node];
    /// Any other violation after a traitor got a second face.
    BROKEN_BY_TRAITOR = "raft.broken-by-traitor", ["at": TimeUs, "traitor": Node];
}
