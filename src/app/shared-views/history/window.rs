//! The part of a live history that a picture shows: all of it in several bands, or the same times as the other run of a pair.

use super::layout::{AXIS, Layout, ROW_MAX, ROW_MIN, fullest};
use super::{HistoryView, Position};
use std::ops::Range;

/// Longer histories are not wrapped into bands.
const WRAPPED_MAX: u32 = 48;
/// The space between two bands.
const GAP: f64 = 12.0;

impl HistoryView<'_> {
    /// Lays out the history as bands of lanes, which wrap like lines of text: all operations if they fit, or else one band around
    /// `position`. The last band has the caption.
    pub(super) fn bands(&self, position: Position, width: f64, height: f64) -> Vec<Layout> {
        let other = self.other.as_deref();
        // The runs of a pair show the same times, so one is shown whole only if both fit.
        if let Some(bands) = self.wrapped_bands(other, width, height)
            && other.is_none_or(|other| other.wrapped_bands(Some(self), width, height).is_some())
        {
            return bands;
        }
        vec![self.excerpt(position, width, height)]
    }

    /// One band with the operations around a position. At the evidence, two compared runs show the same times, which the run with
    /// the higher precedence chooses. If both have a violation, each shows its own.
    fn excerpt(&self, position: Position, width: f64, height: f64) -> Layout {
        let Some(other) = self.other.as_deref() else { return self.layout(position, None, width, height) };
        let has_evidence_in_both = self.is_violated() && other.is_violated();
        if position != Position::Evidence || has_evidence_in_both {
            return self.layout(position, None, width, height);
        }
        if other.precedence() > self.precedence() {
            return self.layout_following(other, width, height);
        }
        self.layout(position, Some(other), width, height)
    }

    fn is_violated(&self) -> bool {
        self.evidence().is_some()
    }

    /// The run of a pair with the higher precedence chooses the times.
    fn precedence(&self) -> (bool, u32, bool) {
        (self.is_violated(), self.source.count(), self.is_first)
    }

    /// All operations of a live run, wrapped into bands like lines of text. `None` if the history is not live, is empty or does
    /// not fit legibly. A band ends only where no operation is open, and at the same place as in an `other` history of the same
    /// length.
    fn wrapped_bands(&self, other: Option<&HistoryView<'_>>, width: f64, height: f64) -> Option<Vec<Layout>> {
        let count = self.source.count();
        if !self.is_live() || !(1..=WRAPPED_MAX).contains(&count) {
            return None;
        }
        let twin = other.filter(|other| other.source.count() == count);
        let mut bands = Vec::new();
        let mut first = 0;
        let mut rows = 0;
        let mut row_height = 0.0;
        while first < count {
            let band = self.longest_band(first, twin, width, height)?;
            first += band.bars.len() as u32;
            rows += band.rows.len();
            bands.push(band);
            let height_for_rows = height + GAP - bands.len() as f64 * (AXIS + GAP);
            row_height = height_for_rows / rows as f64;
            let is_legible = row_height >= ROW_MIN;
            if !is_legible {
                return None;
            }
        }
        stack(&mut bands, row_height.floor().min(ROW_MAX));
        bands.last_mut()?.caption = self.range_caption(0, count - 1);
        Some(bands)
    }

    /// The longest band from the operation `first` that fits and cuts no operation, both in this history and in its `twin`.
    fn longest_band(&self, first: u32, twin: Option<&HistoryView<'_>>, width: f64, height: f64) -> Option<Layout> {
        let mut longest = None;
        for end in first + 1..=self.source.count() {
            let can_end = self.can_end_band(end) && twin.is_none_or(|twin| twin.can_end_band(end));
            if !can_end {
                continue;
            }
            let band = self.band_of(first..end, width, height);
            let fits = band.fits && twin.is_none_or(|twin| twin.band_of(first..end, width, height).fits);
            if !fits {
                break;
            }
            longest = Some(band);
        }
        longest
    }

    fn band_of(&self, operations: Range<u32>, width: f64, height: f64) -> Layout {
        self.place(operations.collect(), false, width, height)
    }

    /// Whether a band can end after this many operations: no other follows, or all of them returned before the next call.
    fn can_end_band(&self, end: u32) -> bool {
        if end == self.source.count() {
            return true;
        }
        let next_call = self.source.operation(end).invoked;
        (0..end).all(|earlier| self.source.operation(earlier).returned < next_call)
    }

    /// The operations that were called in the times that the other run shows.
    fn layout_following(&self, leader: &HistoryView<'_>, width: f64, height: f64) -> Layout {
        let led = leader.layout(Position::Evidence, Some(self), width, height);
        let indexes = self.called_during(leader, &led);
        let Some(&last) = indexes.last() else { return self.layout(Position::Evidence, None, width, height) };
        let latest = |count: u32| self.place(indexes[indexes.len() - count as usize..].to_vec(), led.stacked, width, height);
        let layout = fullest(indexes.len() as u32, latest);
        let first = layout.bars[0].index;
        let shown = layout.bars.len();
        let is_consecutive = (last - first) as usize + 1 == shown;
        let caption = if is_consecutive {
            self.range_caption(first, last)
        } else {
            self.say_counted("selection.beside", self.source.count() as usize, &[("n", &shown.to_string())])
        };
        Layout { caption, ..layout }
    }

    /// The indexes of this run's operations that belong beside the `other` run's `layout`, so that both show the same times. Each
    /// bar there covers the time from its call to that run's next call.
    pub(super) fn called_during(&self, other: &HistoryView<'_>, layout: &Layout) -> Vec<u32> {
        let mut indexes = Vec::new();
        for bar in &layout.bars {
            let start = self.matching_index(other, bar.index);
            let end = self.matching_index(other, bar.index + 1);
            indexes.extend(start..end);
        }
        indexes
    }

    /// The number of this history's calls before the `other` history calls its operation `index`. The other's start and end map
    /// to this one's start and end, so that no operation is left out.
    fn matching_index(&self, other: &HistoryView<'_>, index: u32) -> u32 {
        if index == 0 {
            0
        } else if index == other.source.count() {
            self.source.count()
        } else {
            self.calls_before(other.called_us(index))
        }
    }

    fn called_us(&self, index: u32) -> Option<u64> {
        self.source.time_us(self.source.operation(index).invoked)
    }

    /// The number of operations that were called before a time. They are in the order of their calls.
    fn calls_before(&self, us: Option<u64>) -> u32 {
        let mut low = 0u32;
        let mut high = self.source.count();
        while low < high {
            let middle = low.midpoint(high);
            if self.called_us(middle) < us {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }
}

/// Places the bands below each other, with room for an axis under each.
fn stack(bands: &mut [Layout], row_height: f64) {
    let mut top = 0.0;
    for band in bands {
        band.top = top;
        band.row_height = row_height;
        top = band.bottom() + AXIS + GAP;
    }
}
