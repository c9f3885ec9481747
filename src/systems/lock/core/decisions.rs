//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A client begins an attempt.
    ASKS_NODES = "lock.asks-nodes", ["asked": Int, "nodes": Int];
    /// A client counts the keys that it has been granted.
    COUNTS_KEYS = "lock.counts-keys", ["count": Int, "nodes": Int, "wins": Int];
    /// A client chooses its fencing token.
    PICKS_TOKEN = "lock.picks-token", ["fence": Int, "highest": Int];
    /// A client counts the nodes that have saved its fencing token.
    COUNTS_SAVED_TOKENS = "lock.counts-saved-tokens", ["count": Int, "nodes": Int, "wins": Int];
    /// A client works out how long it may rely on a lock or a lease.
    COMPUTES_VALIDITY = "lock.computes-validity",
        ["validity": DurationUs, "ttl": DurationUs, "elapsed": DurationUs, "drift": DurationUs];
    /// A client deletes keys after a failed attempt, or does not.
    CLEANS_UP = "lock.cleans-up", ["deletes_own": Int];
    /// A client waits before its next attempt.
    BACKS_OFF = "lock.backs-off", ["delay": DurationUs, "most": DurationUs];
    /// A node takes a stored key for expired. The age is that on its monotonic clock.
    FINDS_KEY_EXPIRED = "lock.finds-key-expired", ["holder": Node, "age": DurationUs, "ttl": DurationUs];
    /// A node takes a stored key for valid.
    FINDS_KEY_VALID = "lock.finds-key-valid", ["holder": Node, "age": DurationUs, "ttl": DurationUs];
    /// A node takes a stored key for valid, although it has expired by the wall clock.
    IGNORES_WALL_CLOCK = "lock.ignores-wall-clock",
        ["holder": Node, "age": DurationUs, "ttl": DurationUs, "wall_age": DurationUs];
    /// A node compares the value in a delete request with that of its key.
    COMPARES_VALUES = "lock.compares-values", ["client": Node, "holder": Node, "is_same": Int, "deletes": Int];
    /// A holder checks its lock before a write.
    CHECKS_LOCK = "lock.checks-lock", ["left": DurationUs, "writes": Int];
    /// A holder whose lock is valid checks whether it may renew again.
    COUNTS_RENEWALS = "lock.counts-renewals", ["done": Int, "most": Int, "asks": Int];
    /// A holder counts the nodes that have renewed its key.
    COUNTS_RENEWED_KEYS = "lock.counts-renewed-keys", ["count": Int, "nodes": Int, "left": DurationUs, "counts": Int];
    /// A holder counts a reply to an earlier renewal.
    COUNTS_OLD_REPLY = "lock.counts-old-reply", ["answered": Int, "asked": Int];
    /// A client releases a lock for a thread that does not own it.
    RELEASES_FOR_ANOTHER = "lock.releases-for-another", ["asker": Int, "owner": Int];
    /// A holder deletes its keys because a timer has fired.
    ENDS_LOCK = "lock.ends-lock", ["left": DurationUs];
    /// A client repeats its request for a queue entry.
    ENQUEUES_AGAIN = "lock.enqueues-again", ["attempt": Int, "number": Int];
    /// A client that no entry blocks checks its own entry and its lease.
    RECHECKS = "lock.rechecks", ["exists": Int, "left": DurationUs, "holds": Int];
    /// A client derives its fencing token from its entry.
    TAKES_TOKEN = "lock.takes-token", ["fence": Int, "created": Int];
    /// A server has applied a grant or a keep-alive, and its lease has this age afterward.
    RENEWS_LEASE = "lock.renews-lease", ["client": Node, "age": DurationUs];
    /// A leader answers a keep-alive without the log.
    RENEWS_ALONE = "lock.renews-alone", ["client": Node];
    /// A server takes a lease for expired. The age is that on its monotonic clock.
    ENDS_LEASE = "lock.ends-lease", ["client": Node, "age": DurationUs, "ttl": DurationUs, "leads": Int];
    /// A leader wakes a client whose turn has not come.
    WAKES_TOO_EARLY = "lock.wakes-too-early", ["client": Node];
    /// The resource gets a write that is no duplicate.
    FINDS_WRITE_NEW = "lock.finds-write-new", ["client": Node];
    /// The resource does not verify a sequencer.
    TRUSTS_SEQUENCER = "lock.trusts-sequencer", ["client": Node, "generation": Int];
    /// The resource accepts a write's fencing token.
    ADMITS_TOKEN = "lock.admits-token", ["value": Int, "client": Node, "key": Key, "fence": Int, "greatest": Int];
    /// The resource restarts with a fencing token.
    LOADS_TOKEN = "lock.loads-token", ["key": Key, "saved": Int, "fence": Int];
}
