//! The row of a card: a region's copy of one key.

use super::Frame;
use crate::drawing::frame::ViewFrame;
use crate::systems::region::checks::ledger::{Fate, Write};
use crate::systems::region::core::config::Mode;
use crate::systems::router::core::config::Regions;

/// A region's copy of one key.
pub(super) struct Row {
    pub(super) key: u32,
    /// The value, or the siblings.
    pub(super) value: String,
    /// A remark such as `stale`; may be empty.
    pub(super) tag: String,
}

impl Row {
    pub(super) fn new(frame: &Frame<'_>, region: u8, key: u32) -> Row {
        if frame.has_lost_disk(region) {
            return Row { key, value: "–".to_owned(), tag: String::new() };
        }
        let (ledger, object) = (&frame.checks.ledger, frame.checks.saved(region).get(&key).cloned().unwrap_or_default());
        let writes = || object.versions.iter().filter_map(|it| ledger.find(key, it.dot)).map(|it| ledger.get(it));
        let is_alone = |write: &Write| write.reached == Regions::only(region) && frame.config.region_count() > 1;
        let tags = [
            (writes().any(|write| write.fate == Fate::Stranded), "lost"),
            (writes().any(is_alone), "only-here"),
            (object.has_conflict(), "siblings"),
            (ledger.missing(key, &object).any(|write| matches!(write.fate, Fate::Current | Fate::Superseded)), "stale"),
            (frame.mode() == Mode::HomeRegion && frame.config.home(key) == region, "home"),
        ];
        let tag =
            frame.wrong_cache(region, key).or_else(|| tags.iter().find(|(applies, _)| *applies).map(|(_, tag)| frame.word(tag)));
        Row { key, value: frame.copy_text(key, &object), tag: tag.unwrap_or_default() }
    }

    /// The row for screen readers: `seat 14A: Bob (stale)`.
    pub(super) fn text(&self, frame: &Frame<'_>) -> String {
        let head = format!("{}: {}", frame.key_name(self.key), self.value);
        if self.tag.is_empty() { head } else { format!("{head} ({})", self.tag) }
    }
}
