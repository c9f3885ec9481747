//! The tests in a field's array, and the values that each accepts.

use super::Json;
use super::cidr::Block;
use super::number::{Number, Numeric};
use super::strings::StringTest;
use netsplit_base::sorted;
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
    AnythingBut(AnyOf),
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
            (Test::AnythingBut(tests), _) => !tests.accepts(leaf),
            _ => false,
        }
    }
}

/// Tests of which one must accept. Plain strings and numbers are sorted, because a list can have thousands of them.
#[derive(Clone, Debug, Default)]
pub(super) struct AnyOf {
    strings: Vec<String>,
    numbers: Vec<f64>,
    pub(super) others: Vec<Test>,
}

impl AnyOf {
    pub(super) fn new(tests: impl IntoIterator<Item = Test>) -> AnyOf {
        let mut all = AnyOf::default();
        for test in tests {
            match test {
                Test::String(StringTest::Equals(text)) => all.strings.push(text),
                Test::Number(number) if let Some(exact) = number.exact() => all.numbers.push(exact + 0.0),
                other => all.others.push(other),
            }
        }
        sorted::sort_by(&mut all.strings, Ord::cmp);
        sorted::sort_by(&mut all.numbers, f64::total_cmp);
        all
    }

    pub(super) fn has_literal_star(&self) -> bool {
        let has_star = |test: &Test| matches!(test, Test::String(test) if test.literal().is_some_and(|text| text.contains('*')));
        self.strings.iter().any(|text| text.contains('*')) || self.others.iter().any(has_star)
    }

    pub(super) fn accepts<N: Numeric>(&self, leaf: &Json<'_, N>) -> bool {
        // Adding 0.0 turns -0 into 0.
        let has_number = |number: f64| self.numbers.binary_search_by(|own| own.total_cmp(&(number + 0.0))).is_ok();
        let is_listed = match leaf {
            Json::String(text) => self.strings.binary_search_by(|own| own.as_str().cmp(text)).is_ok(),
            Json::Number(number) => number.number().exact().is_some_and(has_number),
            _ => false,
        };
        is_listed || self.others.iter().any(|test| test.accepts(leaf))
    }
}
