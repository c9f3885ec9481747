//! The fields of the nodes.

use super::DEFAULT_CLOCKS;
use netsplit_contract::fields::TextPart::{self, Number, Sign, Word};
use netsplit_contract::fields::{FieldMeaning, STORED_KEY};
use netsplit_contract::node_fields;
use netsplit_contract::requirements::Condition::{self, Is};

/// Only numbers.
const NUMBERS: &[TextPart] = &[Number];
/// Numbers in parentheses.
const NESTED_NUMBERS: &[TextPart] = &[Number, Sign('('), Sign(')')];
/// Keys, values and the readings of clocks.
const STAMPED_VALUES: &[TextPart] =
    &[Number, Word, Sign(':'), Sign('|'), Sign('('), Sign(')'), Sign('{'), Sign('}'), Sign('\''), Sign('±')];

const WITH_LAMPORT: &[Condition] = &[Is("lamport", 1), DEFAULT_CLOCKS];
const WITH_VECTOR: &[Condition] = &[Is("vector", 1), DEFAULT_CLOCKS];
const WITH_HYBRID: &[Condition] = &[Is("hybrid", 1)];
pub(crate) const WITH_TREE: &[Condition] = &[Is("itc", 1)];
const WITH_PARTIAL_ORDER: &[Condition] = &[Is("vector", 1), Is("itc", 1), DEFAULT_CLOCKS];
const WITH_TOTAL_ORDER: &[Condition] = &[Is("lamport", 1), Is("hybrid", 1), DEFAULT_CLOCKS];

node_fields! {
    pub(crate) const ALL;
    EVENTS = "clock.field.events", Int;
    LAMPORT = "clock.field.lamport", Int, [OnlyIf(WITH_LAMPORT), Means(FieldMeaning::Clock)];
    VECTOR = "clock.field.vector", Data, [Vector, OnlyIf(WITH_VECTOR), Means(FieldMeaning::Clock)];
    ENTRIES = "clock.field.entries", Int, [OnlyIf(WITH_VECTOR)];
    HYBRID = "clock.field.hybrid", Data, [MadeOf(NUMBERS), OnlyIf(WITH_HYBRID), Means(FieldMeaning::Clock)];
    AHEAD = "clock.field.ahead", Duration, [OnlyIf(WITH_HYBRID)];
    COUNTER = "clock.field.counter", Int, [OnlyIf(WITH_HYBRID)];
    IDENTITY = "clock.field.identity", Data, [MadeOf(NESTED_NUMBERS), OnlyIf(WITH_TREE)];
    TREE = "clock.field.tree", Data, [MadeOf(NESTED_NUMBERS), OnlyIf(WITH_TREE), Means(FieldMeaning::Clock)];
    AFTER = "clock.field.after", Nodes, [Unprompted, OnlyIf(WITH_PARTIAL_ORDER)];
    CONCURRENT = "clock.field.concurrent", Nodes, [Unprompted, OnlyIf(WITH_PARTIAL_ORDER)];
    ABOVE = "clock.field.above", Nodes, [Unprompted, OnlyIf(WITH_TOTAL_ORDER)];
    STAMP = "clock.field.stamp", Data, [Timed, MadeOf(STAMPED_VALUES), Means(FieldMeaning::Stamp)];
    DELIVERED = "clock.field.delivered", Int;
    DELIVERED_OF = "clock.field.delivered-of", Data, [Vector, Means(FieldMeaning::Clock)];
    NEWEST = "clock.field.newest", Data, [MadeOf(STAMPED_VALUES)];
    WAITING = "clock.field.waiting", Int;
    KEPT = "clock.field.kept", Int;
    COLLECTED = "clock.field.collected", Data, [Vector];
    MATRIX = "clock.field.matrix", Data, [MadeOf(NESTED_NUMBERS)];
    SIBLINGS = "clock.field.siblings", Int;
    VALUES = "clock.field.values", Data, [MadeOf(STAMPED_VALUES)];
    VERSIONS = "clock.field.versions", Data, [MadeOf(STAMPED_VALUES), Means(FieldMeaning::Clock)];
    INTERVAL = "clock.field.interval", Data, [Timed, MadeOf(NUMBERS), Means(FieldMeaning::Clock)];
    WIDTH = "clock.field.width", Duration;
    LAST_TIMESTAMP = "clock.field.last-timestamp", Data, [MadeOf(NUMBERS)];
    WAIT_LEFT = "clock.field.wait-left", Duration;
    WALL = "clock.field.wall", Data, [Timed, MadeOf(NUMBERS)];
    EXCHANGES = "clock.field.exchanges", Int;
    CORRECTION = "clock.field.correction", Data, [Timed, MadeOf(NUMBERS)];
    ROUND_TRIP = "clock.field.round-trip", Duration;
    BOUND = "clock.field.bound", Duration;
    OFF = "clock.field.off", Duration;
    QUEUE = "clock.field.queue", Int, [Means(FieldMeaning::QueuedRequests)];
    OPEN = "clock.field.open", Data, [MadeOf(STAMPED_VALUES)];
    ASKED = "clock.field.asked", Node;
    ANSWER = "clock.field.answer", Data, [MadeOf(STAMPED_VALUES)];
    HAS_READ = "clock.field.has-read", Data, [MadeOf(STAMPED_VALUES)];
    REVERSED = "clock.field.reversed", Int;
    /// The values that a node stores, which conditions read as `stored.KEY`.
    STORED_VALUES = STORED_KEY, Data, [MadeOf(STAMPED_VALUES)];
}
