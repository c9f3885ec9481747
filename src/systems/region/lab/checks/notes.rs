//! The sentences of verdicts.

use netsplit_base::note_kinds;

note_kinds! {
    /// Every acknowledged write is on disk.
    WRITE_SAVED_HOLDS = "region.write-saved.holds", [];
    /// A user's write is acknowledged, and no region has it on disk.
    NOT_SAVED = "region.write-saved.violated", ["at": TimeUs, "client": Node, "key": Key];
    /// A user's write is acknowledged, and the database of the region that executed it does not have it.
    NOT_STORED = "region.write-saved.violated-region", ["at": TimeUs, "client": Node, "key": Key, "region": Node];
    /// A user's write is acknowledged before a second region has it on disk.
    NO_QUORUM = "region.write-saved.violated-quorum", ["at": TimeUs, "client": Node, "key": Key];
    /// A region restarts without a write to a key that it had saved.
    GONE_AFTER_RESTART = "region.write-saved.violated-restart", ["at": TimeUs, "region": Node, "key": Key];
    /// No region has stopped sending a write that another one lacks.
    LOGS_DRAIN_HOLDS = "region.logs-drain.holds", [];
    /// A region's log has nothing left for a peer, which lacks some of its writes.
    NEVER_SENT = "region.logs-drain.violated", ["at": TimeUs, "from": Node, "to": Node, "count": Int];
    /// A switchover makes a region the writer that lacks some writes.
    SWITCHOVER_LOSES = "region.logs-drain.violated-switchover", ["at": TimeUs, "to": Node, "count": Int];
    /// The verdict must wait, because writes have not reached a region yet.
    OVERDUE = "region.overdue", ["from": Node, "to": Node, "count": Int];
    /// Whenever all writes to a key had arrived everywhere, its copies were equal.
    CONVERGE_HOLDS = "region.regions-converge.holds", [];
    /// All writes to a key have arrived everywhere, and two regions differ.
    REGIONS_DIFFER = "region.regions-converge.violated", ["at": TimeUs, "key": Key, "one": Node, "other": Node];
    /// All writes to a key have arrived everywhere, and a region's cache differs from its database.
    CACHE_DIFFERS = "region.regions-converge.violated-cache", ["at": TimeUs, "key": Key, "region": Node];
    /// No region has gone back to an older version, except in a rebuild.
    VERSIONS_GROW_HOLDS = "region.versions-grow.holds", [];
    /// A region replaces a key's version with an older one.
    GOES_BACK = "region.versions-grow.violated", ["at": TimeUs, "region": Node, "key": Key];
    /// Regions that had applied the same writes to a key had the same value.
    ANY_ORDER_HOLDS = "region.any-order.holds", [];
    /// Two regions have applied the same writes to a key, and differ.
    ORDER_MATTERS = "region.any-order.violated", ["at": TimeUs, "key": Key, "one": Node, "other": Node];
    /// A region applies a write to a key again, and its value changes.
    REPEAT_MATTERS = "region.any-order.violated-repeat", ["at": TimeUs, "key": Key, "region": Node];
    /// Every read reflected its user's earlier writes, except those lost in a failover or a conflict.
    SESSION_READS_HOLDS = "region.session-reads.holds", [];
    /// A read misses its user's own acknowledged write.
    MISSES_OWN_WRITE = "region.session-reads.violated", ["at": TimeUs, "client": Node, "key": Key, "region": Node];
}
