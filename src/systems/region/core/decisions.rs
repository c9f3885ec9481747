//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    /// A region stamps a write. The latest timestamp that it has seen is `ahead` of its wall clock, and the new one by `lead`.
    STAMPS = "region.stamps", ["ahead": DurationUs, "lead": DurationUs];
    /// A region compares a user's write with a stored one, whose timestamp is `later`.
    COMPARES_LOCAL_WRITE = "region.compares-local-write", ["key": Key, "later": OffsetUs, "discards": Int];
    /// A region logs a write without storing it.
    SKIPS_DATABASE = "region.skips-database", ["key": Key];
    /// A region decides whether an acknowledgment waits for the disk.
    ACKNOWLEDGES = "region.acknowledges", ["client": Node, "waits": Int];
    /// A region compares its copy with a session token.
    CHECKS_SESSION = "region.checks-session", ["client": Node, "key": Key, "reflects": Int, "serves": Int];
    /// A region answers a write from its cache.
    ANSWERS_WRITE_FROM_CACHE = "region.answers-write-from-cache", ["client": Node];
    /// A region answers a read from its database.
    READS_DATABASE = "region.reads-database", ["client": Node, "key": Key];
    /// A region sends a batch of its log.
    SHIPS = "region.ships", ["peer": Node, "count": Int];
    /// A region compares the stored write of one user with the incoming write of another, whose timestamp is `later`.
    COMPARES_STAMPS = "region.compares-stamps",
        ["sender": Node, "holder": Node, "later": OffsetUs, "wins_tie": Int, "replaces": Int];
    /// A region merges a key whose latest value is not on disk yet.
    MEETS_UNSAVED_WRITE = "region.meets-unsaved-write", ["key": Key, "uses_it": Int];
    /// A region caches a key after a merge whose result is not the incoming value.
    CACHES_MERGE = "region.caches-merge", ["key": Key, "caches_result": Int];
    /// The writer checks whether its successor has caught up.
    CHECKS_BACKLOG = "region.checks-backlog", ["successor": Node, "backlog": Int, "hands_over": Int];
    /// The leader puts a call into the log.
    PROPOSES = "region.proposes", ["client": Node];
    /// A region executes a committed call.
    EXECUTES = "region.executes", ["index": Int, "client": Node];
    /// A region starts from its disk.
    LOADS = "region.loads", ["records": Int];
}
