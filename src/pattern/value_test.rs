//! The tests in a field's array, and the values that each accepts.

use super::Json;
use super::cidr::Block;
use super::number::{Number, Numeric};
use super::strings::StringTest;
use std::cmp::Ordering;

#[derive(Clone, Debug)]
pub(super) enum Test {
    Null,
    Bool(bool),
    Number(Number),
    String(StringTest),
    /// One or two comparisons that must all hold.
    Numeric(Vec<Comparison>),
    Cidr(Block),
    Exists(bool),
    AnythingBut(Vec<Test>),
}

/// A bound, and whether an order relative to it is accepted.
pub(super) type Comparison = (f64, fn(Ordering) -> bool);

impl Test {
    /// Whether the test accepts a string, number, boolean or null.
    pub(super) fn accepts<N: Numeric>(&self, leaf: &Json<'_, N>) -> bool {
        match (self, leaf) {
            (Test::Null, Json::Null) => true,
            (Test::Bool(own), Json::Bool(value)) => own == value,
            (Test::Number(own), Json::Number(value)) => *own == *value.number(),
            (Test::String(test), Json::String(text)) => test.accepts(text),
            (Test::Numeric(comparisons), Json::Number(value)) => {
                comparisons.iter().all(|(bound, accepts)| value.number().compare(*bound).is_some_and(accepts))
            }
            (Test::Cidr(block), Json::String(text)) => block.contains(text),
            (Test::Exists(exists), _) => *exists,
            (Test::AnythingBut(tests), _) => !tests.iter().any(|test| test.accepts(leaf)),
            _ => false,
        }
    }
}
