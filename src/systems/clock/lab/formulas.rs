//! The right rules on packed timestamps, for the cases of `algorithm.rs`. They share no code with the core.

use netsplit_base::{HybridArg, VectorArg, VectorEntry};

/// A vector with one more event of a node.
pub(super) fn raised(vector: i64, node: i64) -> i64 {
    let mut entries = entries(vector);
    if let Some(own) = entries.get_mut(node as usize) {
        own.count += 1;
    }
    packed(entries)
}

/// The maximum of two vectors in each entry.
pub(super) fn merged(a: i64, b: i64) -> i64 {
    packed(entries(a).into_iter().zip(entries(b)).map(|(a, b)| a.max(b)).collect())
}

/// Whether the first vector is higher in some entry.
pub(super) fn exceeds(a: i64, b: i64) -> bool {
    entries(a).into_iter().zip(entries(b)).any(|(a, b)| a > b)
}

/// Whether a message's vector is higher than the delivered ones only in its origin's entry, and there by 1.
pub(super) fn is_next(message: i64, delivered: i64, origin: i64) -> bool {
    let pairs = entries(message).into_iter().zip(entries(delivered));
    pairs.zip(0..).all(|((its, own), node)| if node == origin { its.count == own.count + 1 } else { its.count <= own.count })
}

/// The lowest hybrid timestamp that is above a known one and not behind the wall clock.
pub(super) fn hybrid_after(known: i64, wall_us: i64) -> i64 {
    let of_wall = HybridArg { time_us: wall_us.cast_unsigned(), count: 0 }.packed().unwrap_or(0);
    known.saturating_add(1).max(of_wall.cast_signed())
}

/// The time part `l` of a hybrid timestamp.
pub(super) fn time_of(stamp: i64) -> i64 {
    HybridArg::read(stamp.cast_unsigned()).time_us.cast_signed()
}

/// The timestamp with the time of `after` and the right counter, given the timestamps that the event follows.
pub(super) fn counted(after: i64, known: &[i64]) -> i64 {
    let same_time = known.iter().copied().filter(|stamp| time_of(*stamp) == time_of(after));
    hybrid_after(same_time.max().unwrap_or(-1), time_of(after))
}

fn entries(vector: i64) -> Vec<VectorEntry> {
    VectorArg::read(vector.cast_unsigned()).0
}

fn packed(entries: Vec<VectorEntry>) -> i64 {
    VectorArg(entries).packed().unwrap_or(0).cast_signed()
}
