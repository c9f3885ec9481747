//! Tests of the fields that a user's program shows. No system declares them, so their names in a predicate have a prefix.

use super::predicate::{Compare, Operand, Test};
use super::watch::satisfies;
use netsplit_base::NodeId;
use netsplit_contract::run::Run;
use netsplit_toolkit::program_facts;

/// The start of a shown field's name, as in `shown.members`.
pub const PREFIX: &str = "shown.";

/// The program's own name for a field, such as `members` or `config.size`.
pub fn path_in(field: &str) -> Option<&str> {
    field.strip_prefix(PREFIX)
}

/// Whether a test compares a shown field with the same field of another node. Such a test has that node as its operand.
pub fn is_of_agreement(test: &Test) -> bool {
    matches!(test.with, Operand::Node(_)) && path_in(&test.field).is_some()
}

/// A field without a value passes only the test `= missing`.
pub(super) fn passes(run: &dyn Run, node: NodeId, path: &str, test: &Test) -> bool {
    let Some(facts) = program_facts(run) else { return false };
    let value = match test.with {
        Operand::Node(other) => return facts.show_the_same(node, other, path),
        Operand::Int(_) => facts.shown_number(node, path),
        Operand::Name(_) => facts.shown_value(node, path),
    };
    if test.is_of_presence() {
        return value.is_none() == (test.compare == Compare::Equal);
    }
    value.is_some_and(|value| satisfies(run, &value, test))
}
