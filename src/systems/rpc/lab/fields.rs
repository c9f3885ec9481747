//! The fields of the nodes.

use netsplit_contract::fields::TextPart::{self, Number, Sign, Word};
use netsplit_contract::fields::{FieldMeaning, STORED_KEY};
use netsplit_contract::node_fields;
use netsplit_contract::requirements::Condition;

/// Text keys of the circuit breaker's states.
pub(crate) const BREAKER_STATES: &[&str] = &["rpc.breaker.closed", "rpc.breaker.open", "rpc.breaker.half-open"];

/// Calls with their numbers.
const CALLS: &[TextPart] = &[Number, Word, Sign(':'), Sign('#')];

node_fields! {
    pub(crate) const ALL;
    QUEUE = "rpc.field.queue", Int;
    OLDEST_WAITS = "rpc.field.oldest-waits", Duration;
    WORKS_FOR = "rpc.field.works-for", Node;
    WAITED_FOR = "rpc.field.waited-for", Duration;
    ARRIVED = "rpc.field.arrived", Int;
    WORKED = "rpc.field.worked", Int;
    CHARGES = "rpc.field.charges", Int;
    RECOGNISED = "rpc.field.recognised", Int;
    DROPPED = "rpc.field.dropped", Int;
    TURNED_AWAY = "rpc.field.turned-away", Int;
    KNOWN = "rpc.field.known", Int;
    RECOVERED_AFTER = "rpc.field.recovered-after", Duration;
    FAILED = "rpc.field.failed", Int;
    UPDATES = "rpc.field.updates", Int;
    CHANGED = "rpc.field.changed", Int;
    SET_ASIDE = "rpc.field.set-aside", Int;
    DEAD_LETTER = "rpc.field.dead-letter", Data, [MadeOf(CALLS)];
    VALUE = "rpc.field.value", Int;
    STAMP = "rpc.field.stamp", Data, [MadeOf(CALLS), Means(FieldMeaning::Stamp)];
    OPEN = "rpc.field.open", Int;
    ATTEMPTS = "rpc.field.attempts", Int;
    OK = "rpc.field.ok", Int;
    GIVEN_UP = "rpc.field.given-up", Int;
    TIMEOUTS = "rpc.field.timeouts", Int;
    TOKENS = "rpc.field.tokens", Int;
    HEDGES = "rpc.field.hedges", Int;
    JOINED = "rpc.field.joined", Int;
    BREAKER = "rpc.field.breaker", Word(BREAKER_STATES);
    TRIES_AGAIN_IN = "rpc.field.tries-again-in", Duration, [OnlyIf(&[Condition::Above("breaker_percent", 0)])];
    KEPT_BACK = "rpc.field.kept-back", Int;
    RATE = "rpc.field.rate", Int;
    MEDIAN = "rpc.field.median", Duration;
    P95 = "rpc.field.p95", Duration;
    P99 = "rpc.field.p99", Duration;
    CALL = "rpc.field.call", Data, [MadeOf(CALLS)];
    ATTEMPT = "rpc.field.attempt", Int;
    WAITS_FOR = "rpc.field.waits-for", Duration;
    RETRIES_IN = "rpc.field.retries-in", Duration;
    HELD = "rpc.field.held", Bool;
    WAITS_WITH = "rpc.field.waits-with", Int, [OnlyIf(&[Condition::Is("collapse", 1)])];
    DEADLINE_IN = "rpc.field.deadline-in", Duration;
    /// The values that a node stores, which conditions read as `stored.KEY`.
    STORED_VALUES = STORED_KEY, Data, [MadeOf(CALLS)];
}
