//! The English texts by key.

use super::{common, judge};
use netsplit_base::linked::{self, Linked};
use rustc_hash::FxHashMap;
use std::sync::LazyLock;

/// A table of keys and texts.
pub struct Texts(pub &'static [(&'static str, &'static str)]);

impl Linked for Texts {}

/// The text with this key.
pub fn text(key: &str) -> Option<&'static str> {
    // Sorting all keys would take longer than judging a small history.
    static INDEX: LazyLock<FxHashMap<&'static str, &'static str>> = LazyLock::new(|| {
        let mut texts = FxHashMap::default();
        texts.reserve(all().count());
        texts.extend(all());
        texts
    });
    let added = |texts: &Texts| texts.0.iter().find(|(known, _)| *known == key).map(|(_, text)| *text);
    INDEX.get(key).copied().or_else(|| linked::find_added(added))
}

/// The common texts, followed by the linked ones.
pub fn all() -> impl Iterator<Item = (&'static str, &'static str)> {
    common::TEXTS.iter().chain(judge::TEXTS).chain(linked::all::<Texts>().flat_map(|texts| texts.0)).copied()
}
