//! The English texts of the Replicas view and the glossary.

pub(super) const TEXTS: &[(&str, &str)] = &[
    ("view.replicas.name", "Replicas"),
    ("legend.replicas.hollow-bar", "A value and its version. R1 #2 is the second write that R1 accepted"),
    ("legend.replicas.split-bar", "Siblings: concurrent values that a replica keeps side by side"),
    ("legend.replicas.struck-bar", "A tombstone: the key was deleted"),
    ("legend.replicas.dashed-bar", "A hint: a copy kept for an unreachable replica"),
    ("store.replicas.empty", "No replica stores anything."),
    ("store.replicas.says", "Table of replicas. Keys: {keys}. Keys whose copies differ: {differ}."),
    ("store.replicas.agree", "{key}: all copies agree"),
    ("store.replicas.differ", "{key}: the copies differ"),
    ("store.replicas.missing", "no copy"),
    ("store.replicas.tombstone", "tombstone"),
    ("store.replicas.sibling", "sibling"),
    ("store.replicas.hint", "hint for {node}"),
    ("store.replicas.tag", "version {n} by {node}"),
    ("store.replicas.stamp", "{time} on {node}'s clock"),
    ("store.replicas.rows", "rows {from} to {to} of {rows}"),
    ("glossary.store.replica", "Replica: A server that keeps a copy of the data."),
    (
        "glossary.store.cap",
        "CAP theorem: During a partition, a store cannot both stay linearizable (CP) and answer at every running replica (AP). It is not a choice of two out of three, because partitions are not optional.",
    ),
    (
        "glossary.store.linearizable",
        "Linearizable: Every operation appears to take effect at one moment between its request and its reply.",
    ),
    ("glossary.store.stale", "Stale read: A read that misses a write acknowledged before the read began."),
    ("glossary.store.unknown", "Unknown outcome: A write timed out and may still take effect. A refused write never does."),
    (
        "glossary.store.pacelc",
        "PACELC: In a partition, a store trades availability against consistency; else, latency against consistency.",
    ),
    ("glossary.store.quorum", "Quorum (N, R, W): Of the N replicas of a key, a read waits for R and a write for W."),
    ("glossary.store.tag", "Tag: The version of a value in the CP store, made of a counter and the writer."),
    (
        "glossary.store.sloppy",
        "Sloppy quorum: Other servers stand in for unreachable replicas, keep their writes as hints, and hand them over later.",
    ),
    ("glossary.store.last-writer", "Last writer wins: Of two values, the one with the later timestamp stays."),
    ("glossary.store.sibling", "Siblings: Values kept side by side because a client wrote without reading the other value."),
    (
        "glossary.store.crdt",
        "CRDT (conflict-free replicated data type): A data type whose copies merge to the same result in any order.",
    ),
    ("glossary.store.read-repair", "Read repair: A read updates the outdated copies that it finds."),
    (
        "glossary.store.anti-entropy",
        "Anti-entropy: Replicas regularly compare a tree of hashes of their data (a Merkle tree) and exchange what differs.",
    ),
    ("glossary.store.tombstone", "Tombstone: The marker that a delete leaves, so that old copies do not come back."),
];
