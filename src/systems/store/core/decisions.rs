//! The operands of decisions that no note has, for the lines of `lab/algorithm.rs`. A flag is 1 for yes.

use netsplit_base::note_kinds;

note_kinds! {
    // The CP store
    /// A client begins a request's first phase.
    QUERIES = "store.cp.queries", ["key": Key];
    /// A client chooses the counter of a write's tag.
    CHOOSES_TAG = "store.cp.chooses-tag", ["highest": Int, "counter": Int];
    /// A read compares the tags of its replies.
    COMPARES_REPLIES = "store.cp.compares-replies", ["tag": Int, "agree": Int, "writes_back": Int];
    /// A client begins a request's second phase.
    SENDS_UPDATE = "store.cp.sends-update", ["key": Key, "tag": Int];
    /// A client counts the replies of a phase.
    TALLIES = "store.cp.tallies", ["phase": Int, "count": Int, "replicas": Int, "ends_phase": Int];
    /// A client repeats a phase's message.
    RESENDS = "store.cp.resends", ["phase": Int];
    /// A client chooses the outcome of a request that has timed out.
    JUDGES_TIMEOUT = "store.cp.judges-timeout", ["key": Key, "has_sent": Int, "is_unknown": Int];
    /// A replica compares the counter of an offered tag with its own.
    COMPARES_TAGS = "store.cp.compares-tags", ["tag": Int, "own_tag": Int, "adopts": Int];
    /// A replica compares the writers of two tags with the same counter.
    COMPARES_WRITERS = "store.cp.compares-writers", ["tag": Int, "writer": Node, "own_writer": Node, "adopts": Int];
    /// A replica acknowledges an update, at once or after a write to its disk.
    ACKNOWLEDGES = "store.cp.acknowledges", ["tag": Int, "is_saved": Int, "waits": Int];
    /// A replica starts with an incomplete disk.
    FINDS_RECORDS_LOST = "store.cp.finds-records-lost", ["stays_out": Int];

    // The AP store
    /// A client sends a new request.
    PICKS_COORDINATOR = "store.ap.picks-coordinator", ["key": Key, "coordinator": Node];
    /// A write gets its timestamp, in milliseconds.
    STAMPS = "store.ap.stamps", ["client": Node, "stamp": Signed];
    /// A write meets a stored version, which is the `n`-th write of `actor`.
    CHECKS_CONTEXT = "store.ap.checks-context", ["client": Node, "actor": Node, "n": Int, "is_known": Int, "replaces": Int];
    /// A coordinator applies a write to a CRDT.
    UPDATES_CRDT = "store.ap.updates-crdt", ["client": Node, "key": Key];
    /// A coordinator counts the replicas that have a write.
    COUNTS_ACKS = "store.ap.counts-acks", ["count": Int, "w": Int, "is_enough": Int];
    /// A coordinator counts the copies that a read has found.
    COUNTS_COPIES = "store.ap.counts-copies", ["count": Int, "r": Int, "is_enough": Int];
    /// A read has its quorum, but lacks a write on which the session depends.
    MISSES_DEPENDENCY = "store.ap.misses-dependency", ["client": Node, "waits": Int];
    /// A replica compares the timestamp of a write with that of its own copy, in milliseconds.
    COMPARES_STAMPS = "store.ap.compares-stamps",
        ["writer": Node, "stamp": Signed, "own_writer": Node, "own_stamp": Signed, "takes": Int];
    /// A replica compares the coordinators of two writes with the same timestamp.
    BREAKS_TIE = "store.ap.breaks-tie", ["actor": Node, "own_actor": Node, "takes": Int];
    /// A merge meets a version that only one copy has. `seen` is the other copy's vector entry for its actor.
    WEIGHS_VERSION = "store.ap.weighs-version", ["actor": Node, "n": Int, "seen": Int, "drops": Int];
    /// A merge keeps a replica's share of a counter.
    MERGES_SHARE = "store.ap.merges-share", ["actor": Node, "latest": Signed, "share": Signed];
    /// A stand-in has hints, and sends none.
    WITHHOLDS_HINTS = "store.ap.withholds-hints", [];
    /// A stand-in has sent a hint that is not acknowledged yet.
    AWAITS_HANDOFF = "store.ap.awaits-handoff", ["home": Node, "keeps": Int];
    /// A replica begins a round of anti-entropy.
    SENDS_HASHES = "store.ap.sends-hashes", ["peer": Node];
    /// A replica leaves out a round of anti-entropy.
    SKIPS_ANTI_ENTROPY = "store.ap.skips-anti-entropy", [];
}
