//! The places of the lanes, their names and the card.

use crate::geometry::Area;
use crate::label::Label;
use crate::lanes::chart::{Chart, HatchPlace, Lane, PinKind};
use crate::layout::{NARROW, ViewOptions};
use crate::scene::Role;

/// The height of the axis with its labels, pixels.
const TICKS: f64 = 21.0;
/// The height of the card on a narrow stage, where it is a strip below the axis.
const STRIP: f64 = 40.0;
/// The gap between two rows of one lane.
const ROW_GAP: f64 = 3.0;
/// The height of a row with its gap, below which it shrinks only for lack of room.
const PITCH_COMFORTABLE: f64 = 22.0;

pub(super) struct Layout {
    /// The area between the bracket and the axis.
    pub(super) plot: Area,
    /// The column in which the card is centered or, on a narrow stage, its strip.
    pub(super) card: Area,
    pub(super) is_narrow: bool,
    /// The size of small words.
    pub(super) font: f64,
    /// The size of a lane's name.
    pub(super) name_font: f64,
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

/// The width of the column with the lanes' names and remarks, up to a share of the stage.
fn names_width(chart: &Chart, stage_width: f64, name_font: f64) -> f64 {
    const WIDTH_MIN: f64 = 20.0;
    const LONG_WORD_SHARE_MAX: f64 = 0.28;
    let is_narrow = stage_width < NARROW;
    let mut widest_name = WIDTH_MIN;
    let mut widest_word: f64 = 0.0;
    for lane in &chart.lanes {
        let remark = if is_narrow { "" } else { lane.remark.as_str() };
        let name = Label::new(&lane.name, name_font, Role::Ink).bold().line(remark, 12.0, Role::Ink);
        widest_name = widest_name.max(name.width());
        for word in lane.name.split(' ') {
            widest_word = widest_word.max(Label::new(word, 12.0, Role::Ink).width() + 1.0);
        }
    }
    let usual_share = if is_narrow { 0.2 } else { 0.15 };
    // A long word cannot wrap, so it gets more room.
    let word_room = widest_word.min(stage_width * LONG_WORD_SHARE_MAX);
    widest_name.min(word_room.max(stage_width * usual_share))
}

impl Layout {
    /// Divides the stage among the lanes' names, the plot with its lanes, and the card. The card is a column on the right or, on
    /// a narrow stage, a strip at the bottom.
    pub(super) fn new(chart: &Chart, options: &ViewOptions) -> Layout {
        let ViewOptions { width, height, .. } = *options;
        let is_narrow = width < NARROW;
        let is_roomy = height >= 370.0 && width >= 480.0;
        let font = if is_roomy { 14.0 } else { 12.0 };
        let name_font = if is_narrow { font } else { font + 1.0 };

        let card_width = if chart.omits_card { 0.0 } else { (width * 0.165).clamp(124.0, 170.0).floor() };
        let strip = if chart.omits_card { 0.0 } else { STRIP };
        let card = if is_narrow {
            Area { left: 5.0, top: height - strip - 3.0, width: width - 10.0, height: strip }
        } else {
            Area { left: width - card_width - 8.0, top: 0.0, width: card_width, height }
        };

        // The plot gets what the names, the bracket, the card and the axis leave.
        let name_margins = if is_narrow { 12.0 } else { 26.0 };
        let bracket_margins = if is_roomy { 14.0 } else { 7.0 };
        let left = names_width(chart, width, name_font) + name_margins;
        let top = font * 2.0 + bracket_margins;
        let right = if is_narrow { width - 6.0 } else { width - card_width - 22.0 };
        let bottom = if is_narrow { height - strip - 4.0 } else { height };
        let plot = Area { left, top, width: (right - left).max(1.0), height: (bottom - TICKS - top).max(1.0) };
        let mut layout = Layout { plot, card, is_narrow, font, name_font, lanes: Vec::new(), pitch: 0.0 };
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

    /// The part of the gap above a lane that the previous lane's pins take. Those of the first lane stand above it.
    fn pins_above(&self, chart: &Chart, lane: usize) -> f64 {
        let has_pins = lane > 1 && !chart.lanes[lane - 1].pins.is_empty();
        if has_pins { self.pin_room(chart, lane - 1) } else { 0.0 }
    }

    /// The gap above a lane, with room for the pins, the clock skew and the partition that it holds.
    fn gap(&self, chart: &Chart, lane: usize) -> Slot {
        const BELOW_AREA: Slot = Slot { need: 4.0, share: 0.0 };
        const BELOW_STRIPES: Slot = Slot { need: 18.0, share: 1.0 };
        const ABOVE_BACKLOG: Slot = Slot { need: 6.0, share: 0.4 };
        const BETWEEN_BANDS: Slot = Slot { need: 14.0, share: 1.0 };
        const PARTITION_MARGINS: f64 = 6.0;
        let empty = match (&chart.lanes[lane - 1].backlog, &chart.lanes[lane].backlog) {
            (Some(backlog), _) if !backlog.counts.is_empty() => BELOW_AREA,
            (Some(_), _) => BELOW_STRIPES,
            (None, Some(_)) => ABOVE_BACKLOG,
            (None, None) => BETWEEN_BANDS,
        };
        let mut contents = self.pins_above(chart, lane) + self.strip_above(chart, lane);
        if chart.hatches.iter().any(|hatch| hatch.place == HatchPlace::Above(lane)) {
            contents += self.strip_height() + PARTITION_MARGINS;
        }
        Slot { need: contents.max(empty.need), ..empty }
    }

    /// A first estimate of a row's height, for which each gap and each backlog counts as a fixed number of rows. It leaves room
    /// for pins above and below the lanes. The chart must have a lane.
    fn usual_row_height(&self, chart: &Chart, all_rows: f64) -> f64 {
        const ROWS_PER_GAP: f64 = 1.7;
        const ROWS_PER_BACKLOG: f64 = 1.5;
        let gaps = chart.lanes.len() - 1;
        let backlogs = chart.lanes.iter().filter(|lane| lane.backlog.is_some()).count();
        let units = all_rows + ROWS_PER_GAP * gaps as f64 + ROWS_PER_BACKLOG * backlogs as f64;
        (self.plot.height - 2.0 * (self.pin_height() + self.font)) / units
    }

    /// The height requirements of the top margin, of the lanes and the gaps between them, and of the bottom margin, from top to
    /// bottom. A lane with bands asks for nothing yet, because its height depends on what the others leave.
    fn slots(&self, chart: &Chart, usual_row_height: f64) -> Vec<Slot> {
        const BACKLOG: Slot = Slot { need: 36.0, share: 2.6 };
        const BANDS: Slot = Slot { need: 0.0, share: 0.0 };
        let last = chart.lanes.len() - 1;
        // Equal shares above and below center a single lane.
        let margin_share = if last == 0 { 1.0 } else { 0.0 };
        // Room for pins below the last lane keeps the lanes in place when the first pin appears.
        let keeps_pin_room = last > 0 && (usual_row_height >= PITCH_COMFORTABLE || !chart.lanes[last].pins.is_empty());
        let bottom_margin = if keeps_pin_room { self.pin_room(chart, last) + 3.0 } else { 6.0 };

        let mut slots = vec![Slot { need: self.pin_room(chart, 0), share: margin_share }];
        for (index, lane) in chart.lanes.iter().enumerate() {
            if index > 0 {
                slots.push(self.gap(chart, index));
            }
            slots.push(if lane.backlog.is_some() { BACKLOG } else { BANDS });
        }
        slots.push(Slot { need: bottom_margin, share: margin_share });
        slots
    }

    /// Divides the plot's height among the lanes and the gaps around them. Sets `self.lanes`, and `self.pitch`, which is the
    /// distance from one row of bands to the next.
    fn stack(&mut self, chart: &Chart, stage_height: f64) {
        const PITCH_MIN: f64 = 18.0;
        const PITCH_MAX: f64 = 60.0;
        const PITCH_SHARE_MAX: f64 = 0.12;
        if chart.lanes.is_empty() {
            return;
        }
        let all_rows = chart.lanes.iter().filter(|lane| lane.backlog.is_none()).map(rows).sum::<usize>().max(1) as f64;
        let usual_row_height = self.usual_row_height(chart, all_rows);
        let mut slots = self.slots(chart, usual_row_height);

        let spare = self.plot.height - slots.iter().map(|slot| slot.need).sum::<f64>();
        let wanted_pitch = (usual_row_height + ROW_GAP).max(PITCH_COMFORTABLE);
        let possible_pitch = (stage_height * PITCH_SHARE_MAX).min(PITCH_MAX).min(spare / all_rows);
        self.pitch = wanted_pitch.min(possible_pitch).max(PITCH_MIN).floor();
        for (index, lane) in chart.lanes.iter().enumerate().filter(|(_, lane)| lane.backlog.is_none()) {
            // Each lane's slot follows that of the gap or margin above it.
            slots[2 * index + 1].need = rows(lane) as f64 * self.pitch - ROW_GAP;
        }
        let (heights, scale) = divide(&slots, self.plot.height);
        self.pitch *= scale;
        let mut rest = self.plot;
        for gap_and_lane in heights.chunks_exact(2) {
            let (_, below_gap) = rest.split_top(gap_and_lane[0]);
            let (lane, below) = below_gap.split_top(gap_and_lane[1]);
            self.lanes.push(lane);
            rest = below;
        }
    }

    /// A row of a lane, across the plot. Row 0 is the lowest.
    pub(super) fn row(&self, lane: usize, row: usize) -> Area {
        let lane = self.lanes[lane];
        let height = (self.pitch - ROW_GAP).max(1.0);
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
                const SHARE_OF_GAP: f64 = 0.38;
                const HEIGHT_MAX: f64 = 46.0;
                let upper = self.lanes.get(lane.checked_sub(1)?)?;
                let lower = self.lanes.get(lane)?;
                let top = upper.bottom() + self.pins_above(chart, lane);
                let bottom = lower.top - self.strip_above(chart, lane);
                let height = ((bottom - top) * SHARE_OF_GAP).clamp(self.strip_height() - 1.0, HEIGHT_MAX);
                Some(Area { top: (top + bottom - height) / 2.0, height, ..*lower })
            }
        }
    }
}

/// Divides a height among slots in proportion to their shares, giving each at least its need. If the needs do not fit, all slots
/// shrink by one factor. Returns the heights and that factor, which is 1 if they fit.
fn divide(slots: &[Slot], height: f64) -> (Vec<f64>, f64) {
    const BISECTIONS: usize = 12;
    let heights = |unit: f64| slots.iter().map(move |slot| slot.need.max(slot.share * unit));
    // A bisection finds the greatest height per share at which all slots fit.
    let mut low = 0.0;
    let mut high = height;
    for _ in 0..BISECTIONS {
        let unit = (low + high) / 2.0;
        if heights(unit).sum::<f64>() > height { high = unit } else { low = unit }
    }
    let scale = (height / heights(low).sum::<f64>()).min(1.0);
    (heights(low).map(|height| height * scale).collect(), scale)
}
