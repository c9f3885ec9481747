//! Two replicated stores behind the same requests: [`cp`] refuses without a majority, [`ap`] answers and lets copies diverge.

pub mod ap;
pub mod config;
pub(crate) mod count;
pub mod cp;
pub(crate) mod decisions;
pub mod node;
pub mod request;
pub mod rules;

/// Joins two tables at compile time. `N` is the sum of their lengths, and `first` is not empty.
pub(super) const fn joined<T: Copy, const N: usize>(first: &[T], second: &[T]) -> [T; N] {
    let mut all = [first[0]; N];
    let (head, tail) = all.split_at_mut(first.len());
    head.copy_from_slice(first);
    tail.copy_from_slice(second);
    all
}

/// A static table with the rows of all the given ones.
macro_rules! join {
    ($only:expr) => { $only };
    ($first:expr, $($rest:expr),+) => {
        &$crate::core::joined::<_, { $first.len() $(+ $rest.len())+ }>($first, join!($($rest),+))
    };
}
pub(super) use join;
