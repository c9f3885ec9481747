//! The fields of the nodes. A replica also has those of a Raft server.

use netsplit_contract::fields::TextPart::{self, Number, Sign, Word};
use netsplit_contract::fields::{FieldMeaning, STORED_KEY};
use netsplit_contract::node_fields;
use netsplit_contract::requirements::Condition;

/// Locks with their owners, such as `x: client 1 #3.1`.
const LOCKS_AND_OWNERS: &[TextPart] = &[Number, Word, Sign(':'), Sign('#'), Sign('('), Sign(')')];

const WITH_SEQUENCERS: &[Condition] = &[Condition::Is("sequencers", 1)];
const IN_REDLOCK: &[Condition] = &[Condition::Is("raft", 0)];
const ON_RAFT: &[Condition] = &[Condition::Is("raft", 1)];

node_fields! {
    pub(crate) const ALL;
    KEYS = "lock.field.keys", Int, [Timed];
    STORED = "lock.field.stored", Data, [Timed, MadeOf(LOCKS_AND_OWNERS)];
    HOLDER = "lock.field.holder", Node, [Timed];
    LEFT = "lock.field.left", Duration;
    FENCE = "lock.field.fence", Int;
    STAMP = "lock.field.stamp", Data, [Timed, MadeOf(LOCKS_AND_OWNERS), Means(FieldMeaning::Stamp)];
    ACCEPTED = "lock.field.accepted", Int;
    REJECTED = "lock.field.rejected", Int;
    ASKS_ABOUT = "lock.field.asks-about", Node, [OnlyIf(WITH_SEQUENCERS)];
    SEQUENCER = "lock.field.sequencer", Int, [OnlyIf(WITH_SEQUENCERS)];
    GREATEST_FENCE = "lock.field.greatest-fence", Int;
    VALUE = "lock.field.value", Int;
    WRITER = "lock.field.writer", Node;
    HELD = "lock.field.held", Data, [MadeOf(LOCKS_AND_OWNERS)];
    QUEUE = "lock.field.queue", Data, [MadeOf(LOCKS_AND_OWNERS)];
    DELAYED = "lock.field.delayed", Data, [MadeOf(LOCKS_AND_OWNERS)];
    QUEUED = "lock.field.queued", Int;
    LEASES = "lock.field.leases", Int;
    LEASE_OF = "lock.field.lease-of", Node;
    WATCHES = "lock.field.watches", Int;
    BELIEVES = "lock.field.believes", Bool, [Timed];
    LOCKS = "lock.field.locks", Int, [Timed];
    ASKS_FOR = "lock.field.asks-for", Data, [MadeOf(LOCKS_AND_OWNERS), OnlyIf(IN_REDLOCK)];
    VOTES = "lock.field.votes", Nodes;
    RAISES = "lock.field.raises", Int, [OnlyIf(IN_REDLOCK)];
    ATTEMPTS_LEFT = "lock.field.attempts-left", Int;
    HOLDS = "lock.field.holds", Data, [MadeOf(LOCKS_AND_OWNERS)];
    VALID_FOR = "lock.field.valid-for", Duration;
    OWN_FENCE = "lock.field.own-fence", Int;
    EXTENSIONS = "lock.field.extensions", Int;
    RELEASES = "lock.field.releases", Data, [MadeOf(LOCKS_AND_OWNERS)];
    QUEUES_FOR = "lock.field.queues-for", Data, [MadeOf(LOCKS_AND_OWNERS), OnlyIf(ON_RAFT)];
    WAITS_FOR = "lock.field.waits-for", Data, [MadeOf(LOCKS_AND_OWNERS), OnlyIf(ON_RAFT)];
    CREATED = "lock.field.created", Int, [OnlyIf(ON_RAFT)];
    BEHIND = "lock.field.behind", Int, [OnlyIf(ON_RAFT)];
    HELD_FOR = "lock.field.held-for", Duration;
    BLOCKED_FOR = "lock.field.blocked-for", Duration;
    /// The values that a node stores, which conditions read as `stored.KEY`.
    STORED_VALUES = STORED_KEY, Data, [Timed, MadeOf(LOCKS_AND_OWNERS)];
}
