//! The fields of the nodes.

use netsplit_contract::fields::STORED_KEY;
use netsplit_contract::fields::TextPart::{self, Number};
use netsplit_contract::node_fields;

pub(crate) const NONE: &str = "commit.decision.none";
pub(crate) const COMMIT: &str = "commit.decision.commit";
pub(crate) const ABORT: &str = "commit.decision.abort";

/// Only numbers.
const NUMBERS: &[TextPart] = &[Number];

node_fields! {
    pub(crate) const ALL;
    OPEN = "commit.field.open", Int;
    LOCKS = "commit.field.locks", Int;
    DECISION = "commit.field.decision", Word(&[NONE, COMMIT, ABORT]), [Unprompted];
    DOUBT = "commit.field.doubt", Duration;
    /// The values that a node stores, which conditions read as `stored.KEY`.
    STORED_VALUES = STORED_KEY, Data, [MadeOf(NUMBERS)];
}
