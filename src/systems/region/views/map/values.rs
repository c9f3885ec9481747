//! The keys that the cards show, and what each region has for them.

use super::finding::Finding;
use super::{Frame, joined};
use crate::base::sorted;
use crate::contract::keys;
use crate::drawing::frame::ViewFrame;
use crate::systems::region::checks::ledger::{Fate, Write};
use crate::systems::region::core::config::Mode;
use crate::systems::router::core::config::Regions;
use crate::systems::store::core::ap::Object;

/// The number of writes, keys or planned operations that one search reads.
pub(super) const SEARCHED: usize = 64;

/// A region's copy of one key.
pub(super) struct Row {
    pub(super) key: u32,
    /// The value, or the siblings.
    pub(super) values: Vec<String>,
    /// An acknowledged value that this region had and has lost; may be empty.
    pub(super) struck: String,
    /// A remark such as `stale`; may be empty.
    pub(super) tag: String,
    pub(super) style: Style,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Style {
    Plain,
    /// The copy has a write that the finding shows as lasting.
    Winner,
    OnlyHere,
    /// The copy has a write that the other regions have gone on without.
    Lost,
}

/// The keys to show, in order. Those of the finding are chosen first, then those whose copies differ.
pub(super) fn keys(frame: &Frame<'_>, regions: &[u8], rows: usize, finding: &Finding) -> Vec<u32> {
    let writes = frame.checks.ledger.writes();
    let recent = writes.iter_from(writes.len().saturating_sub(SEARCHED)).map(|write| write.key);
    let stored = regions.iter().flat_map(|region| frame.checks.saved(*region).keys().take(SEARCHED).copied());
    let planned = frame.world.plan().workload.operations.iter().take(SEARCHED).filter_map(|it| keys::seat(&it.operation.key));
    let mut all: Vec<u64> = finding.keys.iter().copied().chain(recent).chain(stored).chain(planned).map(u64::from).collect();
    sorted::sort(&mut all);
    all.dedup();
    let rank = |key: u32| {
        let copy = |at: usize| frame.checks.saved(regions[at]).get(&key).map(|object| &object.versions);
        let differs = (1..regions.len()).any(|at| copy(at) != copy(0));
        (finding.keys.iter().position(|known| *known == key).unwrap_or(usize::MAX), !differs, key)
    };
    let mut ranked: Vec<_> = all.into_iter().map(|key| rank(key as u32)).collect();
    sorted::sort_by_key(&mut ranked, |rank| *rank);
    let mut chosen: Vec<u32> = ranked.into_iter().take(rows).map(|(.., key)| key).collect();
    sorted::sort_few(&mut chosen, |a, b| a < b);
    chosen
}

impl Row {
    pub(super) fn new(frame: &Frame<'_>, region: u8, key: u32, finding: &Finding) -> Row {
        if frame.has_lost_disk(region) {
            return Row { key, values: vec!["–".to_owned()], struck: String::new(), tag: String::new(), style: Style::Plain };
        }
        let (ledger, object) = (&frame.checks.ledger, frame.checks.saved(region).get(&key).cloned().unwrap_or_default());
        let writes: Vec<&Write> =
            object.versions.iter().filter_map(|it| ledger.find(key, it.dot)).map(|it| ledger.get(it)).collect();
        let is_alone = |write: &&Write| write.reached == Regions::only(region) && frame.config.region_count() > 1;
        let is_stale = ledger.missing(key, &object).any(|write| matches!(write.fate, Fate::Current | Fate::Superseded));
        let is_winner = finding.keys.first() == Some(&key) && finding.winners.iter().any(|dot| object.has(*dot));
        let style = match () {
            () if writes.iter().any(|write| write.fate == Fate::Stranded) => Style::Lost,
            () if writes.iter().any(is_alone) => Style::OnlyHere,
            () if is_winner => Style::Winner,
            () => Style::Plain,
        };
        let tags = [
            (style == Style::Lost, "lost"),
            (style == Style::OnlyHere, "only-here"),
            (object.has_conflict(), "siblings"),
            (is_stale, "stale"),
            (frame.mode() == Mode::HomeRegion && frame.config.home(key) == region, "home"),
        ];
        let tag =
            wrong_cache(frame, region, key).or_else(|| tags.iter().find(|(applies, _)| *applies).map(|(_, tag)| frame.word(tag)));
        let struck = replaced(frame, region, key, &object, &writes).map(|write| frame.short_value(key, &write.version));
        Row { key, values: texts(frame, key, &object), struck: struck.unwrap_or_default(), tag: tag.unwrap_or_default(), style }
    }

    /// The row for screen readers: `seat 14A: Bob (Ann is lost, stale)`.
    pub(super) fn text(&self, frame: &Frame<'_>) -> String {
        let struck = if self.struck.is_empty() { String::new() } else { frame.say("is-lost", &[("value", &self.struck)]) };
        let (head, remarks) =
            (format!("{}: {}", frame.key_name(self.key), self.values.join(" | ")), joined([&struck, &self.tag], ", "));
        if remarks.is_empty() { head } else { format!("{head} ({remarks})") }
    }
}

pub(super) fn texts(frame: &Frame<'_>, key: u32, object: &Object) -> Vec<String> {
    if object.versions.is_empty() {
        return vec![frame.no_value(key)];
    }
    if !object.versions.iter().all(|version| version.is_register()) {
        return object.texts();
    }
    let mut texts: Vec<String> = object.versions.iter().map(|version| frame.short_value(key, version)).collect();
    texts.dedup();
    texts
}

/// The tag of a cache entry that differs from the database.
fn wrong_cache(frame: &Frame<'_>, region: u8, key: u32) -> Option<String> {
    let table = frame.core(region).filter(|_| frame.works(region))?.table();
    let cached = table.cached(key, frame.world.local_time(frame.config.node(region)).monotonic_us)?;
    let tag = || frame.say("cache", &[("value", &texts(frame, key, cached).join(" | "))]);
    (cached.versions != table.database().get(key).versions).then(tag)
}

/// The region's own latest lost write to a key, unless the key has been written again since.
fn replaced<'a>(frame: &Frame<'a>, region: u8, key: u32, object: &Object, current: &[&Write]) -> Option<&'a Write> {
    let lost = frame.latest_lost().find(|write| write.key == key && write.region == region)?;
    (!object.has(lost.version.dot) && current.iter().all(|write| write.written_us <= lost.fate_us)).then_some(lost)
}

impl<'a> Frame<'a> {
    /// The writes that were lost last, newest first.
    pub(super) fn latest_lost(&self) -> impl Iterator<Item = &'a Write> + use<'a> {
        let ledger = &self.checks.ledger;
        (0..ledger.lost.len()).rev().take(SEARCHED).map(move |at| ledger.get(ledger.lost[at]))
    }

    /// The latest writes, newest first.
    pub(super) fn latest_writes(&self) -> impl Iterator<Item = &'a Write> + use<'a> {
        let ledger = &self.checks.ledger;
        (0..ledger.writes().len() as u32).rev().take(SEARCHED).map(move |number| ledger.get(number))
    }
}
