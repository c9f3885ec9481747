//! How much a slow test tries. It takes a fixed sample, unless `NETSPLIT_ALL_CASES=1` asks for all cases.
//! A greater number also multiplies the seeds of the random tests.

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

/// The first of every `n` cases, or all of them.
pub(crate) fn one_in<T>(n: usize, cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    cases.into_iter().step_by(if all_cases() { 1 } else { n })
}

fn factor() -> Option<u64> {
    let value = std::env::var("NETSPLIT_ALL_CASES").ok()?;
    let factor: std::num::NonZeroU64 = value.parse().expect("NETSPLIT_ALL_CASES is 1 or a greater number");
    Some(factor.get())
}
