//! How much a slow test tries. It takes a fixed sample, unless `NETSPLIT_ALL_CASES=1` asks for all cases.
//! A greater number also multiplies the seeds of the random tests.
//!
//! A sample may drop seeds, sizes and some built-in scenarios. It never drops a behavior, a mode or a system that the test names.

use netsplit_scenario::schema::Scenario;
use std::collections::BTreeMap;

/// Whether the tests try all cases. Only then can they demand complete coverage.
pub(crate) fn all_cases() -> bool {
    factor().is_some()
}

/// The number of seeds or other random cases to try.
pub(crate) fn case_count(sample: u64, all: u64) -> u64 {
    match factor() {
        Some(factor) => all * factor,
        None => sample,
    }
}

/// The first of every `n` cases, or all of them. The cases must be of one kind, such as widths or seeds.
pub(crate) fn one_in<T>(n: usize, cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if all_cases() { 1 } else { n })
}

/// The first of every `n` scenarios of each system, or all of them.
pub(crate) fn scenario_sample<'a>(
    n: usize,
    scenarios: impl IntoIterator<Item = &'a Scenario>,
) -> impl Iterator<Item = &'a Scenario> {
    let mut by_system: BTreeMap<&str, Vec<&Scenario>> = BTreeMap::new();
    for scenario in scenarios {
        by_system.entry(&scenario.system).or_default().push(scenario);
    }
    by_system.into_values().flat_map(move |own| one_in(n, own))
}

fn factor() -> Option<u64> {
    let value = std::env::var("NETSPLIT_ALL_CASES").ok()?;
    let factor: std::num::NonZeroU64 = value.parse().expect("NETSPLIT_ALL_CASES is 1 or a greater number");
    Some(factor.get())
}
