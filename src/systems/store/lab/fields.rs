//! The fields of the nodes of both stores.

use super::core::config::Mode;
use netsplit_contract::fields::STORED_KEY;
use netsplit_contract::fields::TextPart::{self, Number, Sign, Word};
use netsplit_contract::node_fields;
use netsplit_contract::requirements::Condition;

pub(crate) const PHASES: &[&str] = &["store.cp.phase.query", "store.cp.phase.update"];

/// Values with their siblings and versions.
const VERSIONED_VALUES: &[TextPart] = &[Number, Word, Sign(':'), Sign('|'), Sign('('), Sign(')'), Sign('{'), Sign('}')];

const IN_CP_STORE: &[Condition] = &[Condition::Is("mode", Mode::Cp as i64)];

node_fields! {
    pub(crate) const ALL;
    /// A replica's value of key x; 0 if it has none.
    VALUE = "store.field.value", Int, [Unbounded];
    /// The result of a client's last read.
    READ = "store.field.read", Int, [Unbounded];
    STALE = "store.field.stale", Int;
    WAITED = "store.field.waited", Duration;
    LOST = "store.field.lost", Bool, [Unprompted];
    SERVING = "store.cp.field.serving", Bool;
    PHASE = "store.cp.field.phase", Word(PHASES), [OnlyIf(IN_CP_STORE)];
    REPLIED = "store.cp.field.replied", Nodes, [OnlyIf(IN_CP_STORE)];
    SIBLINGS = "store.field.siblings", Int;
    HINTS = "store.field.hints", Int;
    TOMBSTONES = "store.field.tombstones", Int;
    /// The values that a node stores, which conditions read as `stored.KEY`.
    STORED_VALUES = STORED_KEY, Data, [MadeOf(VERSIONED_VALUES)];
}
