//! The values of one key on each region's disk, as bands.

use super::Reader;
use crate::checks::ledger::Write;
use crate::core::config::{Mode, RESEND_US};
use crate::journal::changes::KeyChange;
use netsplit_base::EventId;
use netsplit_base::time::MS;
use netsplit_contract::keys;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::lanes::chart::{Band, BandState, Bracket, Chart};
use netsplit_store::core::ap::{Conflicts, Object, Version};
use netsplit_toolkit::lanes;
use netsplit_toolkit::past::Past;
use netsplit_words as words;

/// The most siblings that get a row each.
const ROWS_MAX: usize = 3;

impl<'a> Reader<'a> {
    pub(super) fn add_values(&self, chart: &mut Chart, past: Past<'_>) {
        let frame = self.frame;
        for (lane, region) in self.shown() {
            let nothing = || vec![Band::missing(0, frame.word("empty"))];
            chart.lanes[lane].bands = self.lane_key(region).map_or_else(nothing, |key| self.bands(region, key));
            chart.lanes[lane].rows = if frame.config.settings.conflicts == Conflicts::Siblings { 2 } else { 1 };
        }
        let first_us = self.requests.first().map_or(frame.now_us, |request| request.at_us);
        let flights = past.flights(frame.run, lanes::times_from(chart, first_us));
        let trip = self.add_trips(chart, &flights);
        let copy = self.add_copies(chart, &flights);
        chart.compresses = self.requests.iter().any(|it| it.end_us.unwrap_or(frame.now_us) - it.at_us > RESEND_US);
        chart.bracket = self.future_timestamp().or(trip).or(copy).or_else(|| self.latest_wait());
    }

    /// The key of a region's lane. It differs from the view's key if the region's latest write to another key is stuck.
    pub(super) fn lane_key(&self, region: u8) -> Option<u32> {
        let latest = self.requests.iter().rfind(|request| request.region == region && !request.op.is_read());
        let is_newest = |at_us| self.requests.iter().all(|request| request.at_us <= at_us || request.op.is_read());
        latest.filter(|it| it.object.is_none() && it.write.is_none() && is_newest(it.at_us)).map(|it| it.key()).or(self.key)
    }

    pub(super) fn changes(&self, region: u8, key: u32) -> impl Iterator<Item = &'a KeyChange> + use<'a> {
        self.frame.checks.journal.changes.iter().filter(move |change| change.region == region && change.key == key)
    }

    fn bands(&self, region: u8, key: u32) -> Vec<Band> {
        let (checks, mut bands) = (self.frame.checks, Vec::new());
        let present = checks.saved(region).get(&key).cloned().unwrap_or_default();
        let mut start = (checks.journal.forgotten_us, EventId::NONE);
        for change in self.changes(region, key).filter(|change| change.before.versions != change.after.versions) {
            if change.at_us >= self.span_us.0.max(start.0) {
                bands.extend(self.held(region, key, &change.before, start, Some(change)));
            }
            start = (start.0.max(change.at_us), change.event);
        }
        let mut last = self.held(region, key, &present, start, None);
        if let Some((band, cache)) = last.last_mut().zip(self.frame.wrong_cache(region, key)) {
            band.remark = cache;
        }
        bands.extend(last);
        bands
    }

    /// The bands of one copy, from a time and an event until the change that replaces it.
    fn held(
        &self,
        region: u8,
        key: u32,
        object: &Object,
        (from_us, event): (u64, EventId),
        end: Option<&KeyChange>,
    ) -> Vec<Band> {
        let (frame, to_us) = (self.frame, end.map(|change| change.at_us));
        let Some(newest) = object.versions.iter().max_by_key(|version| version.stamp) else {
            return self.empty(region, key, (from_us, event), to_us);
        };
        let shows_timestamps = self.has_skewed_write() || (self.is_decided_by_clock() && self.has_several_writers());
        let band = |row: usize, version: &Version, value: String| {
            let is_gone = end.is_some_and(|change| !change.after.has(version.dot));
            let is_lost =
                is_gone && frame.checks.ledger.find(key, version.dot).is_some_and(|it| frame.checks.ledger.get(it).is_lost());
            Band {
                to_us,
                row,
                event,
                remark: if shows_timestamps { self.timestamp(version) } else { String::new() },
                short_remark: if shows_timestamps { self.stamp_time(version) } else { String::new() },
                loss: if is_lost { frame.word("lost") } else { String::new() },
                short: value.clone(),
                ..Band::new(from_us, self.hue(version.op), self.with_key(key, value))
            }
        };
        if object.has_conflict() && object.versions.len() <= ROWS_MAX {
            return object.versions.iter().enumerate().map(|(row, it)| band(row, it, frame.short_value(key, it))).collect();
        }
        vec![band(0, newest, frame.copy_text(key, object))]
    }

    /// The band of a copy without a value. In the strong mode, its end shows the write that waits in the region's log.
    fn empty(&self, region: u8, key: u32, (from_us, event): (u64, EventId), to_us: Option<u64>) -> Vec<Band> {
        let (frame, word) = (self.frame, self.frame.no_value(key));
        let text = if self.has_other_keys() { format!("{}: {word}", keys::name(key)) } else { word.clone() };
        let empty = Band { to_us, event, short: word, ..Band::missing(from_us, text) };
        let mut pending = frame.checks.journal.pending.iter();
        let Some(pending) = pending.find(|it| (it.region, it.key, it.to_us) == (region, key, to_us) && it.from_us >= from_us)
        else {
            return vec![empty];
        };
        let waiting = Band::new(pending.from_us, self.hue(pending.op), frame.word("pending"));
        vec![
            Band { to_us: Some(pending.from_us), ..empty },
            Band { to_us, event: pending.event, state: BandState::Pending, ..waiting },
        ]
    }

    fn has_other_keys(&self) -> bool {
        self.requests.iter().any(|request| Some(request.key()) != self.key)
    }

    pub(super) fn with_key(&self, key: u32, value: String) -> String {
        match keys::is_seat(key) {
            true if !self.has_other_keys() => value,
            true => format!("{}: {value}", keys::name(key)),
            false => format!("{} = {value}", keys::name(key)),
        }
    }

    /// The latest writes to the view's key, newest first.
    pub(super) fn writes(&self) -> impl Iterator<Item = &'a Write> + use<'a> {
        let key = self.key;
        self.frame.latest_writes().filter(move |write| Some(write.key) == key)
    }

    fn is_decided_by_clock(&self) -> bool {
        self.frame.mode() == Mode::MultiActive && self.frame.config.settings.conflicts.by_clock()
    }

    /// Whether more than one region has taken a write to the view's key.
    fn has_several_writers(&self) -> bool {
        let mut regions = self.writes().map(|write| write.region);
        let Some(latest) = regions.next() else { return false };
        regions.any(|region| region != latest)
    }

    /// The distance of a write's timestamp from the true time, if that can decide a conflict and exceeds the rounding.
    fn skew_us(&self, write: &Write) -> Option<i64> {
        let counts = self.is_decided_by_clock();
        Some(write.version.stamp.wall_us.saturating_sub(write.written_us.cast_signed()))
            .filter(|us| counts && us.unsigned_abs() > MS)
    }

    pub(super) fn has_skewed_write(&self) -> bool {
        self.writes().any(|write| self.skew_us(write).is_some())
    }

    pub(super) fn timestamp(&self, version: &Version) -> String {
        self.frame.say("timestamp", &[("time", &self.stamp_time(version))])
    }

    fn stamp_time(&self, Version { stamp, .. }: &Version) -> String {
        words::stage::timestamp(self.frame.lang(), (stamp.wall_us, stamp.count), words::time)
    }

    /// The bracket over the user's wait, if the latest request is an acknowledged write.
    fn latest_wait(&self) -> Option<Bracket> {
        let request = self.requests.last()?;
        if !request.is_acknowledged() {
            return None;
        }
        let lane = self.lane_of(request.region)?;
        Some(self.bracket("bracket.wait", request.user, (lane, request.at_us), (lane, request.end_us?)))
    }

    /// The bracket from the latest write that a fast clock stamped to its timestamp. A hybrid clock's own lead does not count.
    fn future_timestamp(&self) -> Option<Bracket> {
        let write = self.writes().find(|write| write.version.stamp.count == 0 && self.skew_us(write).is_some_and(|us| us > 0))?;
        let (lane, stamp_us) = (self.lane_of(write.region)?, write.version.stamp.wall_us.cast_unsigned());
        Some(self.bracket("bracket.future", write.version.op.client, (lane, write.written_us / MS * MS), (lane, stamp_us)))
    }
}
