//! The places of the lanes, their names and the card.

use crate::drawing::geometry::Area;
use crate::drawing::label::Label;
use crate::drawing::lanes::chart::{Chart, HatchPlace, Lane, PinKind};
use crate::drawing::layout::{NARROW, ViewOptions};
use crate::drawing::scene::Role;

/// The height of the axis with its labels, pixels.
const TICKS: f64 = 21.0;
/// The height of the card on a narrow stage, where it is a strip below the axis.
const STRIP: f64 = 40.0;
/// The gap between two rows of one lane.
const ROW_GAP: f64 = 3.0;

pub(super) struct Layout {
    /// The area between the bracket and the axis.
    pub(super) plot: Area,
    /// The column in which the card is centered or, on a narrow stage, its strip.
    pub(super) card: Area,
    pub(super) is_narrow: bool,
    /// The size of small words.
    pub(super) font: f64,
    /// The area of each lane's rows or backlog.
    pub(super) lanes: Vec<Area>,
    /// The height of a row, with the gap above it.
    pitch: f64,
}

/// A part of the plot's height. It gets its share of the free height, but no less than it needs.
#[derive(Clone, Copy)]
struct Slot {
    need: f64,
    share: f64,
}

fn rows(lane: &Lane) -> usize {
    lane.bands.iter().map(|band| band.row + 1).fold(lane.rows.max(1), usize::max)
}

impl Layout {
    pub(super) fn new(chart: &Chart, options: &ViewOptions) -> Layout {
        let (width, height, is_narrow) = (options.width, options.height, options.width < NARROW);
        let font = if height >= 370.0 && width >= 480.0 { 14.0 } else { 12.0 };
        let name_width = |lane: &Lane| {
            let remark = if is_narrow { "" } else { lane.remark.as_str() };
            Label::new(&lane.name, font + if is_narrow { 0.0 } else { 1.0 }, Role::Ink)
                .bold()
                .line(remark, 12.0, Role::Ink)
                .width()
        };
        // A long word cannot wrap, so it gets more room.
        let words = chart.lanes.iter().flat_map(|lane| lane.name.split(' '));
        let longest = words.map(|word| Label::new(word, 12.0, Role::Ink).width() + 1.0).fold(0.0, f64::max);
        let most = (width * if is_narrow { 0.2 } else { 0.15 }).max(longest.min(width * 0.28));
        let names = chart.lanes.iter().map(name_width).fold(20.0, f64::max).min(most);
        let left = names + if is_narrow { 12.0 } else { 26.0 };
        let card_width = (width * 0.165).clamp(124.0, 170.0).floor();
        let (right, bottom, card) = if is_narrow {
            (width - 6.0, height - STRIP - 4.0, Area { left: 5.0, top: height - STRIP - 3.0, width: width - 10.0, height: STRIP })
        } else {
            (width - card_width - 22.0, height, Area { left: width - card_width - 8.0, top: 0.0, width: card_width, height })
        };
        let top = font * 2.0 + if font > 12.0 { 14.0 } else { 7.0 };
        let plot = Area { left, top, width: (right - left).max(1.0), height: (bottom - TICKS - top).max(1.0) };
        let mut layout = Layout { plot, card, is_narrow, font, lanes: Vec::new(), pitch: 0.0 };
        layout.stack(chart, height);
        layout
    }

    /// The part of the plot that the span covers. The rest gives a value that begins at the span's end room for its text.
    pub(super) fn axis(&self) -> Area {
        Area { width: self.plot.width * 0.96, ..self.plot }
    }

    /// The height of a pin's box.
    pub(super) fn pin_height(&self) -> f64 {
        self.font * 2.0 - 4.0
    }

    /// The height of a strip along a lane, with the gap below it.
    pub(super) fn strip_height(&self) -> f64 {
        self.font + 6.0
    }

    fn strip_above(&self, chart: &Chart, lane: usize) -> f64 {
        if chart.hatches.iter().any(|hatch| hatch.place == HatchPlace::Along(lane)) { self.strip_height() } else { 0.0 }
    }

    /// The distance between a lane and the boxes of its pins.
    pub(super) fn stem(&self, chart: &Chart, lane: usize) -> f64 {
        let has_cross = chart.lanes[lane].pins.iter().any(|pin| matches!(pin.kind, PinKind::Discarded { .. }));
        let own = if has_cross { self.font * 2.0 } else { self.font * 2.0 - 14.0 };
        own + if lane == 0 { self.strip_above(chart, 0) } else { 0.0 }
    }

    fn pin_room(&self, chart: &Chart, lane: usize) -> f64 {
        self.stem(chart, lane) + self.pin_height() + 3.0
    }

    /// The part of the gap above a lane that the pins of the previous lane and its own strip take.
    fn gap_margins(&self, chart: &Chart, lane: usize) -> (f64, f64) {
        let has_pins = lane > 1 && !chart.lanes[lane - 1].pins.is_empty();
        (if has_pins { self.pin_room(chart, lane - 1) } else { 0.0 }, self.strip_above(chart, lane))
    }

    fn gap(&self, chart: &Chart, lane: usize) -> Slot {
        let (pins, strip) = self.gap_margins(chart, lane);
        let is_cut = chart.hatches.iter().any(|hatch| hatch.place == HatchPlace::Above(lane));
        let (least, share) = match (&chart.lanes[lane - 1].backlog, &chart.lanes[lane].backlog) {
            (Some(backlog), _) if !backlog.counts.is_empty() => (4.0, 0.0),
            (Some(_), _) => (18.0, 1.0),
            (_, Some(_)) => (6.0, 0.4),
            _ => (14.0, 1.0),
        };
        Slot { need: (pins + strip + if is_cut { self.strip_height() + 6.0 } else { 0.0 }).max(least), share }
    }

    /// Divides the plot's height among the lanes and the gaps around them.
    fn stack(&mut self, chart: &Chart, stage_height: f64) {
        let Some(last) = chart.lanes.len().checked_sub(1) else { return };
        let has_backlog = |lane: &&Lane| lane.backlog.is_some();
        let all_rows = chart.lanes.iter().filter(|lane| !has_backlog(lane)).map(rows).sum::<usize>().max(1) as f64;
        let units = all_rows + 1.7 * last as f64 + 1.5 * chart.lanes.iter().filter(has_backlog).count() as f64;
        let usual = (self.plot.height - 2.0 * (self.pin_height() + self.font)) / units;
        // Room for pins below the last lane keeps the lanes in place when the first pin appears.
        let below = if last > 0 && (usual >= 22.0 || !chart.lanes[last].pins.is_empty()) {
            self.pin_room(chart, last) + 3.0
        } else {
            6.0
        };
        let edge = |need| Slot { need, share: if last == 0 { 1.0 } else { 0.0 } };
        let mut slots = vec![edge(self.pin_room(chart, 0))];
        for (index, lane) in chart.lanes.iter().enumerate() {
            slots.push(if lane.backlog.is_some() { Slot { need: 36.0, share: 2.6 } } else { Slot { need: 0.0, share: 0.0 } });
            slots.push(if index == last { edge(below) } else { self.gap(chart, index + 1) });
        }
        let spare = self.plot.height - slots.iter().map(|slot| slot.need).sum::<f64>();
        self.pitch = (usual + ROW_GAP).max(22.0).min(stage_height * 0.12).min(60.0).min(spare / all_rows).max(18.0).floor();
        for (index, lane) in chart.lanes.iter().enumerate().filter(|(_, lane)| !has_backlog(lane)) {
            slots[2 * index + 1].need = rows(lane) as f64 * self.pitch - ROW_GAP;
        }
        let (heights, scale) = divide(&slots, self.plot.height);
        self.pitch *= scale;
        let mut rest = self.plot;
        for pair in heights.chunks_exact(2) {
            let (lane, below) = rest.split_top(pair[0]).1.split_top(pair[1]);
            self.lanes.push(lane);
            rest = below;
        }
    }

    /// A row of a lane, across the plot.
    pub(super) fn row(&self, lane: usize, row: usize) -> Area {
        let (lane, height) = (self.lanes[lane], (self.pitch - ROW_GAP).max(1.0));
        Area { top: lane.bottom() - row as f64 * self.pitch - height, height, ..lane }
    }

    /// The row for the hatches of one place.
    pub(super) fn hatch_row(&self, chart: &Chart, place: HatchPlace) -> Option<Area> {
        match place {
            HatchPlace::On(lane) => self.lanes.get(lane).copied(),
            HatchPlace::Along(lane) => {
                let lane = self.lanes.get(lane)?;
                Some(Area { top: lane.top - self.strip_height(), height: self.strip_height() - 2.0, ..*lane })
            }
            HatchPlace::Above(lane) => {
                let (upper, lower) = (self.lanes.get(lane.checked_sub(1)?)?, self.lanes.get(lane)?);
                let (pins, strip) = self.gap_margins(chart, lane);
                let (top, bottom) = (upper.bottom() + pins, lower.top - strip);
                let height = ((bottom - top) * 0.38).clamp(self.strip_height() - 1.0, 46.0);
                Some(Area { top: (top + bottom - height) / 2.0, height, ..*lower })
            }
        }
    }
}

/// The heights of the slots, and the factor by which all had to shrink below their needs.
fn divide(slots: &[Slot], height: f64) -> (Vec<f64>, f64) {
    let heights = |unit: f64| slots.iter().map(move |slot| slot.need.max(slot.share * unit));
    let (mut low, mut high) = (0.0, height);
    for _ in 0..12 {
        let unit = (low + high) / 2.0;
        if heights(unit).sum::<f64>() > height { high = unit } else { low = unit }
    }
    let scale = (height / heights(low).sum::<f64>()).min(1.0);
    (heights(low).map(|height| height * scale).collect(), scale)
}
