//! The sentences of verdicts. `n` numbers a transaction.

netsplit_base::note_kinds! {
    /// All decisions agree.
    ATOMIC_HOLDS = "commit.atomic-commit.holds", [];
    /// One node saved a commit and another, or the same one, an abort.
    ATOMIC_VIOLATED = "commit.atomic-commit.violated", ["at": TimeUs, "n": Int, "committer": Node, "aborter": Node];
    /// Every commit had all votes.
    UNANIMOUS_HOLDS = "commit.unanimous-commit.holds", [];
    /// A node saved a commit without a participant's yes.
    UNANIMOUS_VIOLATED = "commit.unanimous-commit.violated", ["at": TimeUs, "n": Int, "committer": Node, "participant": Node];
    /// No saved decision contradicts what a client heard.
    OUTCOME_HOLDS = "commit.true-outcome.holds", [];
    /// The client heard of a commit, and a node saved an abort.
    OUTCOME_VIOLATED_COMMITTED = "commit.true-outcome.violated-committed", ["at": TimeUs, "n": Int, "client": Node, "node": Node];
    /// The client heard of an abort, and a node saved a commit.
    OUTCOME_VIOLATED_ABORTED = "commit.true-outcome.violated-aborted", ["at": TimeUs, "n": Int, "client": Node, "node": Node];
    /// No doubt has outlasted the faults.
    DOUBT_HOLDS = "commit.doubt-ends.holds", [];
    /// A participant stays in doubt without a fault.
    DOUBT_VIOLATED = "commit.doubt-ends.violated", ["at": TimeUs, "n": Int, "participant": Node];
    /// A participant is in doubt while a server is down.
    BLOCKED_DOWN = "commit.doubt-ends.down", ["n": Int, "participant": Node, "server": Node];
    /// A participant is in doubt while a server is paused or slow.
    BLOCKED_STALLED = "commit.doubt-ends.stalled", ["n": Int, "participant": Node, "server": Node];
    /// A participant is in doubt, and a server has lost its log.
    BLOCKED_LOG_LOST = "commit.doubt-ends.log-lost", ["n": Int, "participant": Node, "server": Node];
    /// A participant is in doubt while the network is partitioned, or holds or loses messages.
    BLOCKED_NETWORK = "commit.doubt-ends.network", ["n": Int, "participant": Node];
}
