//! The sentences of the verdicts on locks. Their words are in the catalog, under these keys.
//!
//! For each property: `lock.<property>.holds`, in everything so far; and `.violated`, or a key that starts so, with the moment first.
//! That events were not checked is said in the same words of every property.

use netsplit_base::note_kinds;

note_kinds! {
    /// At most one client believes it holds a lock.
    BELIEF_HOLDS = "lock.exclusion-by-belief.holds", [];
    /// `a` and `b` both believe they hold the lock.
    BELIEF_VIOLATED = "lock.exclusion-by-belief.violated", ["at": TimeUs, "a": Node, "b": Node, "key": Key];

    /// No older holder's write is accepted after a newer one's.
    EFFECT_HOLDS = "lock.exclusion-by-effect.holds", [];
    /// Not known: two holders wrote whose grants are so old that it is forgotten which came first.
    EFFECT_UNKNOWN_FAR = "lock.exclusion-by-effect.unknown-far", [];
    /// A write of `a` is accepted after one of `b`, whose lock is newer.
    EFFECT_VIOLATED = "lock.exclusion-by-effect.violated", ["at": TimeUs, "a": Node, "b": Node, "key": Key];

    /// No majority would grant a held lock to another client.
    COVERED_HOLDS = "lock.covered-belief.holds", [];
    /// `free` nodes would grant the lock to another client.
    COVERED_VIOLATED = "lock.covered-belief.violated", ["at": TimeUs, "node": Node, "free": Int, "nodes": Int, "key": Key];

    /// Grants have a majority and are valid no longer than they may be.
    VALID_GRANT_HOLDS = "lock.valid-grant.holds", [];
    /// The same in the consensus variant, which has no votes to count.
    VALID_GRANT_HOLDS_LEASE = "lock.valid-grant.holds-lease", [];
    /// Too few votes.
    VALID_GRANT_VIOLATED_VOTES = "lock.valid-grant.violated-votes", ["at": TimeUs, "node": Node, "votes": Int, "nodes": Int];
    /// It takes the lock to be valid for too long.
    VALID_GRANT_VIOLATED_LONG = "lock.valid-grant.violated-long", ["at": TimeUs, "node": Node, "by": DurationUs];
    /// It extends a lock that had expired.
    VALID_GRANT_VIOLATED_OVER = "lock.valid-grant.violated-over", ["at": TimeUs, "node": Node];

    /// No token is used twice, and fencing tokens grow.
    UNIQUE_TOKENS_HOLDS = "lock.unique-tokens.holds", [];
    /// Not known: a token may have been used so long ago that it is forgotten.
    UNIQUE_TOKENS_UNKNOWN_FAR = "lock.unique-tokens.unknown-far", [];
    /// A token is used a second time.
    UNIQUE_TOKENS_VIOLATED = "lock.unique-tokens.violated", ["at": TimeUs, "node": Node, "n": Int];
    /// A grant has no higher fencing token than one before.
    UNIQUE_TOKENS_VIOLATED_FENCE = "lock.unique-tokens.violated-fence", ["at": TimeUs, "node": Node, "fence": Int, "greatest": Int, "other": Node];

    /// Only owners release their locks.
    OWN_RELEASE_HOLDS = "lock.own-release.holds", [];
    /// An owner releases the lock of another one.
    OWN_RELEASE_VIOLATED_OWNER = "lock.own-release.violated-owner", ["at": TimeUs, "node": Node, "asker": Int, "owner": Int];
    /// A node deletes the key of another client.
    OWN_RELEASE_VIOLATED_TOKEN = "lock.own-release.violated-token", ["at": TimeUs, "node": Node, "holder": Node, "client": Node];

    /// Failed attempts leave nothing.
    CLEAN_FAILURE_HOLDS = "lock.clean-failure.holds", [];
    /// `node` still keeps a key of a failed attempt of `client`, which the request to delete it did not reach in time.
    CLEAN_FAILURE_OPEN = "lock.clean-failure.open", ["node": Node, "client": Node, "key": Key, "left": DurationUs];
    /// `missed` keeps a key of a failed attempt, and was never asked to delete it.
    CLEAN_FAILURE_VIOLATED = "lock.clean-failure.violated", ["at": TimeUs, "node": Node, "missed": Node];

    /// No expired key blocks a client.
    LEASES_END_HOLDS = "lock.leases-end.holds", [];
    /// A node refuses because of a key that has expired.
    LEASES_END_VIOLATED = "lock.leases-end.violated", ["at": TimeUs, "node": Node, "holder": Node, "since": DurationUs];

    /// Renewals stay within their limit.
    BOUNDED_EXTENSION_HOLDS = "lock.bounded-extension.holds", [];
    /// A lock is renewed too often.
    BOUNDED_EXTENSION_VIOLATED = "lock.bounded-extension.violated", ["at": TimeUs, "node": Node, "nth": Int, "most": Int];

    /// Attempts ask all nodes at once and end in time.
    BOUNDED_ATTEMPT_HOLDS = "lock.bounded-attempt.holds", [];
    /// An attempt goes on for too long.
    BOUNDED_ATTEMPT_VIOLATED = "lock.bounded-attempt.violated", ["at": TimeUs, "node": Node, "open": DurationUs, "most": DurationUs];
    /// An attempt begins with fewer than all nodes.
    BOUNDED_ATTEMPT_VIOLATED_ASKED = "lock.bounded-attempt.violated-asked", ["at": TimeUs, "node": Node, "asked": Int, "nodes": Int];

    /// The newest holder is served.
    HOLDER_SERVED_HOLDS = "lock.holder-served.holds", [];
    /// A write with the highest fencing token is rejected.
    HOLDER_SERVED_VIOLATED = "lock.holder-served.violated", ["at": TimeUs, "node": Node, "client": Node, "fence": Int];

    /// Split votes do not go on forever.
    NO_LIVELOCK_HOLDS = "lock.no-livelock.holds", [];
    /// A client has given up after a split vote, and no client has had the lock since.
    NO_LIVELOCK_GIVEN_UP = "lock.no-livelock.given-up", ["key": Key];
    /// `splits` attempts in a row split the vote.
    NO_LIVELOCK_VIOLATED = "lock.no-livelock.violated", ["at": TimeUs, "splits": Int, "key": Key];

    /// Grants follow the order of creation.
    QUEUE_ORDER_HOLDS = "lock.queue-order.holds", [];
    /// An older entry is granted after a newer one.
    QUEUE_ORDER_VIOLATED = "lock.queue-order.violated", ["at": TimeUs, "node": Node, "created": Int, "greatest": Int, "other": Node];

    /// An entry is granted although there is no room: an older one is in its way.
    QUEUE_ORDER_VIOLATED_BEFORE = "lock.queue-order.violated-before", ["at": TimeUs, "node": Node, "created": Int, "before": Int, "other": Node];

    /// A release wakes at most one client.
    ONE_WOKEN_HOLDS = "lock.one-woken.holds", [];
    /// A release wakes several clients.
    ONE_WOKEN_VIOLATED = "lock.one-woken.violated", ["at": TimeUs, "node": Node, "woken": Int];

    /// No lease queues twice.
    ONE_ENTRY_HOLDS = "lock.one-entry.holds", [];
    /// A lease has two entries in one queue.
    ONE_ENTRY_VIOLATED = "lock.one-entry.violated", ["at": TimeUs, "node": Node, "client": Node, "key": Key];

    /// No write is accepted whose lock had expired.
    VALID_SEQUENCER_HOLDS = "lock.valid-sequencer.holds", [];
    /// A write is accepted although its lock had ended.
    VALID_SEQUENCER_VIOLATED = "lock.valid-sequencer.violated", ["at": TimeUs, "client": Node, "key": Key, "since": DurationUs];

    /// Servers agree.
    SAME_TABLE_HOLDS = "lock.same-table.holds", [];
    /// Two servers have different lock tables.
    SAME_TABLE_VIOLATED = "lock.same-table.violated", ["at": TimeUs, "node": Node, "other": Node, "applied": Int];
}
