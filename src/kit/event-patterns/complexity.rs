//! Estimates the complexity of a field's wildcards as Event Ruler defines it: the most prefixes of wildcards that one value can match.
//!
//! Trying all values takes exponential time. A few values made of the wildcards' own texts give a lower bound.

use super::strings::StringTest;
use super::value_test::{AnyOf, Test};

/// The lowest complexity that AWS is known to refuse.
const REFUSED_FROM: usize = 11;
/// The most values that are tried.
const VALUES_MAX: usize = 16;

/// The bytes of a wildcard, with `None` for a star.
type Wildcard = Vec<Option<u8>>;

pub(super) fn is_excessive(tests: &AnyOf) -> bool {
    let mut wildcards = Vec::new();
    collect(tests, &mut wildcards);
    wildcards.iter().take(VALUES_MAX).any(|own| {
        let mut value = own.iter().chain(wildcards.iter().flatten()).chain(own).flatten();
        let mut prefixes = Vec::new();
        (0..wildcards.len()).for_each(|wildcard| add(&wildcards, &mut prefixes, wildcard, 0));
        value.any(|byte| {
            prefixes = advance(&wildcards, &prefixes, *byte);
            prefixes.len() >= REFUSED_FROM
        })
    })
}

fn collect(tests: &AnyOf, wildcards: &mut Vec<Wildcard>) {
    for test in &tests.others {
        match test {
            Test::AnythingBut(excluded) => collect(excluded, wildcards),
            Test::String(StringTest::Wildcard(first, middle, last)) => {
                let parts = [first].into_iter().chain(middle).chain([last]);
                let wildcard = parts.flat_map(|part| [None].into_iter().chain(part.bytes().map(Some))).skip(1).collect();
                if !wildcards.contains(&wildcard) {
                    wildcards.push(wildcard);
                }
            }
            _ => {}
        }
    }
}

/// The prefixes that match after one more byte, each as the index of its wildcard and its length.
fn advance(wildcards: &[Wildcard], prefixes: &[(usize, usize)], byte: u8) -> Vec<(usize, usize)> {
    let mut next = Vec::new();
    for &(wildcard, length) in prefixes {
        if wildcards[wildcard][..length].last() == Some(&None) {
            add(wildcards, &mut next, wildcard, length);
        }
        if wildcards[wildcard].get(length) == Some(&Some(byte)) {
            add(wildcards, &mut next, wildcard, length + 1);
        }
    }
    next
}

/// Adds a prefix, and also the next longer one if that ends in a star. The list stays in ascending order.
fn add(wildcards: &[Wildcard], prefixes: &mut Vec<(usize, usize)>, wildcard: usize, length: usize) {
    for length in length..=length + usize::from(wildcards[wildcard].get(length) == Some(&None)) {
        if prefixes.last() < Some(&(wildcard, length)) {
            prefixes.push((wildcard, length));
        }
    }
}
