//! The English texts by key, from the tables of all systems.

use super::{common, judge};
use crate::systems::SYSTEMS;
use std::sync::LazyLock;

/// The text with this key.
pub(super) fn text(key: &str) -> Option<&'static str> {
    /// All texts, sorted by key.
    static INDEX: LazyLock<Vec<(&'static str, &'static str)>> = LazyLock::new(|| {
        let mut texts: Vec<_> = all().collect();
        texts.sort_unstable();
        texts
    });
    INDEX.binary_search_by_key(&key, |(each, _)| each).ok().map(|n| INDEX[n].1)
}

/// The common texts, followed by each system's.
pub(super) fn all() -> impl Iterator<Item = (&'static str, &'static str)> {
    common::TEXTS.iter().chain(judge::TEXTS).chain(SYSTEMS.iter().flat_map(|entry| entry.words)).copied()
}
