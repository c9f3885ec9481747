//! The part of a live history that a picture shows: all of it in several bands, or the same times as the other run of a pair.

use super::layout::{AXIS, Layout, ROW_MAX, ROW_MIN, fullest};
use super::{HistoryView, Position};

/// Longer histories are not wrapped into bands.
const WRAPPED_MAX: u32 = 48;
/// The space between two bands.
const GAP: f64 = 12.0;

impl HistoryView<'_> {
    /// The bands of lanes from top to bottom; at least one. The last has the caption.
    pub(super) fn bands(&self, position: Position, width: f64, height: f64) -> Vec<Layout> {
        let other = self.other.as_deref();
        let whole = self
            .whole(other, width, height)
            .filter(|_| other.is_none_or(|other| other.whole(Some(self), width, height).is_some()));
        whole.unwrap_or_else(|| match other.filter(|_| position == Position::Evidence) {
            // Each run needs its own evidence.
            Some(other) if self.is_violated() && other.is_violated() => vec![self.layout(position, None, width, height)],
            Some(other) if other.weight() > self.weight() => vec![self.following(other, width, height)],
            other => vec![self.layout(position, other, width, height)],
        })
    }

    fn is_violated(&self) -> bool {
        self.evidence().is_some()
    }

    /// The run of a pair with the greater weight chooses the times.
    fn weight(&self) -> (bool, u32, bool) {
        (self.is_violated(), self.source.count(), self.is_first)
    }

    /// All operations of a live run, if they fit. A band ends only where no operation is open, and at the same place as in
    /// an `other` history of the same length.
    fn whole(&self, other: Option<&HistoryView<'_>>, width: f64, height: f64) -> Option<Vec<Layout>> {
        let count = Some(self.source.count()).filter(|count| self.is_live() && (1..=WRAPPED_MAX).contains(count))?;
        let twin = other.filter(|other| other.source.count() == count);
        let is_gap =
            |end: &u32| *end == count || (self.is_idle_before(*end) && twin.is_none_or(|twin| twin.is_idle_before(*end)));
        let (mut bands, mut first, mut rows, mut row_height) = (Vec::new(), 0, 0, 0.0);
        while first < count {
            let place = |view: &HistoryView<'_>, end: u32| view.place((first..end).collect(), false, width, height);
            let fits = |end: &u32| place(self, *end).fits && twin.is_none_or(|twin| place(twin, *end).fits);
            let band = place(self, (first + 1..=count).filter(is_gap).take_while(fits).last()?);
            first += band.bars.len() as u32;
            rows += band.rows.len();
            bands.push(band);
            row_height =
                Some((height + GAP - bands.len() as f64 * (AXIS + GAP)) / rows as f64).filter(|each| *each >= ROW_MIN)?;
        }
        let mut top = 0.0;
        for band in &mut bands {
            (band.top, band.row_height) = (top, row_height.floor().min(ROW_MAX));
            top = band.bottom() + AXIS + GAP;
        }
        bands.last_mut()?.caption = self.range_caption(0, count - 1);
        Some(bands)
    }

    /// Whether all earlier operations had returned when this one was called.
    fn is_idle_before(&self, index: u32) -> bool {
        (0..index).all(|earlier| self.source.operation(earlier).returned < self.source.operation(index).invoked)
    }

    /// The operations that were called in the times that the other run shows.
    fn following(&self, leader: &HistoryView<'_>, width: f64, height: f64) -> Layout {
        let led = leader.layout(Position::Evidence, Some(self), width, height);
        let indexes = self.called_during(leader, &led);
        let Some(&last) = indexes.last() else { return self.layout(Position::Evidence, None, width, height) };
        let latest = |count: u32| self.place(indexes[indexes.len() - count as usize..].to_vec(), led.stacked, width, height);
        let layout = fullest(indexes.len() as u32, latest);
        let (first, shown) = (layout.bars[0].index, layout.bars.len());
        let caption = if (last - first) as usize + 1 == shown {
            self.range_caption(first, last)
        } else {
            self.say("selection.beside", &[("n", &shown.to_string()), ("all", &self.source.count().to_string())])
        };
        Layout { caption, ..layout }
    }

    /// The operations that were called between the call of any bar of the other run and that run's next call.
    pub(super) fn called_during(&self, other: &HistoryView<'_>, layout: &Layout) -> Vec<u32> {
        let boundary = |index: u32| match index {
            0 => 0,
            _ if index == other.source.count() => self.source.count(),
            _ => self.calls_before(other.called_us(index)),
        };
        layout.bars.iter().flat_map(|bar| boundary(bar.index)..boundary(bar.index + 1)).collect()
    }

    fn called_us(&self, index: u32) -> Option<u64> {
        self.source.time_us(self.source.operation(index).invoked)
    }

    fn calls_before(&self, us: Option<u64>) -> u32 {
        let (mut low, mut high) = (0, self.source.count());
        while low < high {
            let middle = low.midpoint(high);
            (low, high) = if self.called_us(middle) < us { (middle + 1, high) } else { (low, middle) };
        }
        low
    }
}
