//! The English texts by key.
//!
//! `build.rs` gathers the `words.rs` of every system, as it gathers the other languages. So the catalog is complete without a call to
//! set it up, and imports no system.

use super::{common, judge};
use crate::base::linked::replaceable;
use crate::pattern;
use rustc_hash::FxHashMap;
use std::sync::LazyLock;

/// A table of keys and texts.
type Texts = &'static [(&'static str, &'static str)];

include!(concat!(env!("OUT_DIR"), "/english.rs"));

/// The text with this key.
pub(super) fn text(key: &str) -> Option<&'static str> {
    // Sorting all keys would take longer than judging a small history.
    static INDEX: LazyLock<FxHashMap<&'static str, &'static str>> = LazyLock::new(|| {
        let mut texts = FxHashMap::default();
        texts.reserve(all().count());
        texts.extend(all());
        texts
    });
    INDEX.get(key).copied()
}

/// The common texts, followed by each system's and those of event patterns.
pub(super) fn all() -> impl Iterator<Item = (&'static str, &'static str)> {
    common::TEXTS.iter().chain(judge::TEXTS).chain(system_texts().iter().copied().flatten()).copied()
}
