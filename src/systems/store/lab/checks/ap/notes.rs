//! The notes of the AP store's verdicts. Their sentences are in `words.rs`.

use netsplit_base::note_kinds;

note_kinds! {
    /// No version has returned, but one request has two.
    WRITTEN_TWICE = "store.no-resurrection.twice", ["key": Key, "client": Node];
    /// The check passes.
    STORED_HOLDS = "store.acknowledged-stored.holds", [];
    /// The last copy is gone.
    STORED_VIOLATED = "store.acknowledged-stored.violated", ["at": TimeUs, "key": Key];
    /// Success without an answer.
    STORED_UNCONFIRMED = "store.acknowledged-stored.unconfirmed", ["at": TimeUs, "key": Key, "client": Node];
    /// The check passes.
    CONVERGENCE_HOLDS = "store.convergence.holds", [];
    /// The check passes, while a stand-in keeps a hint.
    CONVERGENCE_HOMES = "store.convergence.homes", [];
    /// Copies differ for now.
    CONVERGENCE_PENDING = "store.convergence.pending", ["key": Key, "a": Node, "b": Node];
    /// Copies differ for too long.
    CONVERGENCE_VIOLATED = "store.convergence.violated", ["at": TimeUs, "key": Key, "a": Node, "b": Node, "rounds": Int];
    /// The check passes.
    NO_LOSS_HOLDS = "store.no-lost-writes.holds", [];
    /// A merge drops a current version.
    NO_LOSS_VIOLATED = "store.no-lost-writes.violated", ["at": TimeUs, "key": Key, "replica": Node, "client": Node];
    /// The check passes.
    TRUE_CONFLICTS_HOLDS = "store.true-conflicts.holds", [];
    /// Two siblings are ordered.
    TRUE_CONFLICTS_VIOLATED = "store.true-conflicts.violated", ["at": TimeUs, "key": Key, "replica": Node];
    /// The check passes.
    HINTS_HOLDS = "store.hints-drain.holds", [];
    /// A hint waits for now.
    HINTS_PENDING = "store.hints-drain.pending", ["key": Key, "replica": Node, "home": Node];
    /// A hint waits for too long.
    HINTS_VIOLATED = "store.hints-drain.violated", ["at": TimeUs, "key": Key, "replica": Node, "home": Node, "rounds": Int];
    /// The check passes.
    LAWS_HOLDS = "store.merge-laws.holds", [];
    /// Merging is not idempotent.
    LAWS_REPEATED = "store.merge-laws.repeated", ["at": TimeUs, "key": Key, "replica": Node];
    /// Merging is not commutative or not associative.
    LAWS_ORDER = "store.merge-laws.order", ["at": TimeUs, "key": Key, "replica": Node];
    /// The check passes.
    NO_RESURRECTION_HOLDS = "store.no-resurrection.holds", [];
    /// A removed version returns to a replica that has lost records.
    NO_RESURRECTION_LOST_RECORDS = "store.no-resurrection.lost-records", ["key": Key, "replica": Node];
    /// A removed version returns.
    NO_RESURRECTION_VIOLATED = "store.no-resurrection.violated", ["at": TimeUs, "key": Key, "replica": Node];
    /// The check passes.
    SESSIONS_HOLDS = "store.session-guarantees.holds", [];
    /// The versions were right, but the judge finds a violation in the answers.
    SESSIONS_ANSWERS = "store.session-guarantees.answers", [];
    /// Violates read-your-writes.
    SESSIONS_OWN_WRITE = "store.session-guarantees.own-write", ["at": TimeUs, "key": Key, "client": Node];
    /// Violates monotonic reads.
    SESSIONS_EARLIER_READ = "store.session-guarantees.earlier-read", ["at": TimeUs, "key": Key, "client": Node];
    /// Violates monotonic writes or writes-follow-reads.
    SESSIONS_CAUSE = "store.session-guarantees.cause", ["at": TimeUs, "key": Key, "client": Node];
}
