//! The search for a seed under which a run fails. `seeds.txt` has the results of earlier searches, which are tried first.

use crate::nemesis::swarm;
use std::sync::atomic::{AtomicU64, Ordering};

/// A seed below `limit` that `fails`. If the stored one no longer does, the search prints the line to store instead.
pub(crate) fn failing(name: &str, limit: u64, fails: impl Fn(u64) -> bool + Sync) -> Option<u64> {
    let stored = include_str!("seeds.txt").lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' ')?.parse().ok());
    stored.filter(|seed| *seed < limit && fails(*seed)).or_else(|| {
        let first = AtomicU64::new(limit);
        swarm(0..limit, |seed| {
            if seed < first.load(Ordering::Relaxed) && fails(seed) {
                first.fetch_min(seed, Ordering::Relaxed);
            }
        });
        Some(first.into_inner()).filter(|seed| *seed < limit).inspect(|seed| println!("for seeds.txt: {name} {seed}"))
    })
}
