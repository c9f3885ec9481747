//! Chooses the operations that fit a rectangle, and places them.

use super::HistoryView;
use super::faults::{FAULT_ROW, FaultLane};
use netsplit_base::sorted;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::scene::Text;
use netsplit_drawing::text::wrap;
use netsplit_judge::{Evidence, Operation, Outcome};

pub(super) const SIZE: f64 = Text::LEAST;
/// The font size at which a plain text is as wide as a bold label.
pub(super) const BOLD: f64 = SIZE * Text::BOLD;
/// The distance between the lines of a label.
pub(super) const LEADING: f64 = 15.0;
pub(super) const MARGIN: f64 = 12.0;
/// Between a bar's end and its label.
pub(super) const PADDING: f64 = 6.0;
/// The dotted line after an operation without an answer.
pub(super) const TAIL: f64 = 14.0;
/// The height of the axis below the lanes.
pub(super) const AXIS: f64 = 20.0;
/// The least distance between two moments.
const STEP: f64 = 8.0;
pub(super) const ROW_MIN: f64 = 22.0;
pub(super) const ROW_MAX: f64 = 44.0;
const STRETCH_MAX: f64 = 1.6;
const BARS_MAX: u32 = 400;

/// Which part of a history is in view.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Position {
    /// The evidence. Without any, the start of a file or the end of a live run.
    #[default]
    Evidence,
    /// This operation and those called after it.
    From(u32),
    /// This operation, or the last one, and those called before it.
    UpTo(u32),
}

pub(super) struct Bar {
    pub(super) index: u32,
    label: String,
    /// The lines of a label of the evidence that is too wide for one; otherwise empty.
    broken: Vec<String>,
    pub(super) rank: Option<String>,
    left: f64,
    right: f64,
    pub(super) row: usize,
}

impl Bar {
    pub(super) fn rank_width(&self) -> f64 {
        self.rank.as_deref().map_or(0.0, |rank| text_width(rank) + PADDING)
    }

    pub(super) fn lines(&self) -> &[String] {
        if self.broken.is_empty() { std::slice::from_ref(&self.label) } else { &self.broken }
    }

    fn least_width(&self) -> f64 {
        self.rank_width() + text_width(&self.label) + 2.0 * PADDING
    }
}

#[derive(Default)]
pub(super) struct Layout {
    /// In the order of their calls.
    pub(super) bars: Vec<Bar>,
    /// The client of each row. Overlapping operations of one client take several rows.
    pub(super) rows: Vec<u32>,
    /// Where operations are left out, and their number as a label.
    pub(super) gaps: Vec<(f64, String)>,
    /// The calls and answers in their order, each with its offset.
    pub(super) moments: Vec<(u32, f64)>,
    /// The lanes above the first row.
    pub(super) faults: Vec<FaultLane>,
    /// Each bar has its own row and its label to the right, because the evidence is too wide otherwise.
    pub(super) stacked: bool,
    pub(super) caption: String,
    /// Where the names end and the lanes begin.
    pub(super) gutter: f64,
    pub(super) row_height: f64,
    /// The top of the first row.
    pub(super) top: f64,
    pub(super) scale: f64,
    pub(super) fits: bool,
}

impl Layout {
    pub(super) fn x(&self, offset: f64) -> f64 {
        self.gutter + offset * self.scale
    }

    pub(super) fn y(&self, row: usize) -> f64 {
        self.top + (row as f64 + 0.5) * self.row_height
    }

    pub(super) fn bottom(&self) -> f64 {
        self.top + self.rows.len() as f64 * self.row_height
    }

    pub(super) fn area(&self, bar: &Bar) -> Area {
        let inner_lines = if self.stacked { 1 } else { bar.lines().len() };
        let height = (self.row_height - 4.0).min(13.0 + LEADING * inner_lines as f64);
        Area { left: self.x(bar.left), top: self.y(bar.row) - height / 2.0, width: (bar.right - bar.left) * self.scale, height }
    }

    /// The width that a bar's label may take, in a picture of this width.
    pub(super) fn label_room(&self, bar: &Bar, width: f64) -> f64 {
        let area = self.area(bar);
        if self.stacked { width - area.left - area.width - 2.0 * PADDING } else { area.width - bar.rank_width() - PADDING }
    }
}

/// With room for the bold weight.
pub(super) fn text_width(text: &str) -> f64 {
    Text::width_of(text, SIZE) * Text::BOLD
}

/// The layout of the most operations that fit, and of at least one. The count doubles until it is too large, then bisects.
pub(super) fn fullest(available: u32, layout: impl Fn(u32) -> Layout) -> Layout {
    let (mut fitting, mut excessive) = (1, available.min(BARS_MAX) + 1);
    while fitting + 1 < excessive {
        let count = (2 * fitting).min(fitting.midpoint(excessive));
        if layout(count).fits {
            fitting = count;
        } else {
            excessive = count;
        }
    }
    layout(fitting)
}

impl HistoryView<'_> {
    /// One band. It takes only as many operations as leave room for those of the `other` run in the same times.
    pub(super) fn layout(&self, position: Position, other: Option<&HistoryView<'_>>, width: f64, height: f64) -> Layout {
        let Some(end) = self.source.count().checked_sub(1) else { return Layout::default() };
        let place = |indexes: Vec<u32>, stacked: bool| {
            let layout = self.place(indexes, stacked, width, height);
            let has_room = |other: &HistoryView<'_>| {
                let theirs = other.called_during(self, &layout);
                theirs.len() <= BARS_MAX as usize && other.place(theirs, stacked, width, height).fits
            };
            Layout { fits: layout.fits && other.is_none_or(has_room), ..layout }
        };
        let range =
            |first: u32, last: u32| Layout { caption: self.range_caption(first, last), ..place((first..=last).collect(), false) };
        let from = |first: u32| fullest(end - first + 1, |count| range(first, first + count - 1));
        let up_to = |last: u32| fullest(last + 1, |count| range(last + 1 - count, last));
        let shows = |layout: &Layout, index: u32| layout.bars.iter().any(|bar| bar.index == index);
        // At either end of the history, fill the picture from that end.
        let ending_at = |last: u32| Some(up_to(last)).filter(|layout| !shows(layout, 0)).unwrap_or_else(|| from(0));
        match (position, self.evidence()) {
            (Position::From(first), _) => {
                Some(from(first.min(end))).filter(|layout| !shows(layout, end)).unwrap_or_else(|| up_to(end))
            }
            (Position::UpTo(last), _) => ending_at(last.min(end)),
            (Position::Evidence, Some(evidence)) => {
                let by_weight = evidence.operations.iter().rev().chain(&evidence.sources).copied();
                let wanted: Vec<u32> = by_weight.take(BARS_MAX as usize + 1).collect();
                let in_context = ending_at(wanted.iter().copied().max().unwrap_or(end));
                if wanted.iter().all(|index| shows(&in_context, *index)) {
                    return in_context;
                }
                self.selection(&wanted, evidence, &place)
            }
            (Position::Evidence, _) => self.layout(self.stuck_at().map_or(self.home, Position::UpTo), other, width, height),
        }
    }

    pub(super) fn range_caption(&self, first: u32, last: u32) -> String {
        let [first, last] = [first + 1, last + 1].map(|n| n.to_string());
        self.say_counted("range", self.source.count() as usize, &[("first", &first), ("last", &last)])
    }

    /// The evidence without the operations in between. If it is too large, the first ones of `wanted`.
    fn selection(&self, wanted: &[u32], evidence: &Evidence, place: &dyn Fn(Vec<u32>, bool) -> Layout) -> Layout {
        let size = evidence.operations.len() + evidence.sources.len();
        let [in_lanes, stacked] =
            [false, true].map(|stacked| fullest(wanted.len() as u32, |count| place(wanted[..count as usize].to_vec(), stacked)));
        // A run's lanes keep their form as long as the contradiction fits, even without its sources.
        let suffices = self.is_live() && in_lanes.bars.len() >= evidence.operations.len().max(2);
        let layout = if stacked.bars.len() > in_lanes.bars.len() && !suffices { stacked } else { in_lanes };
        let (key, all) =
            if layout.bars.len() < size { ("selection.part", size) } else { ("selection", self.source.count() as usize) };
        Layout { caption: self.say_counted(key, all, &[("n", &layout.bars.len().to_string())]), ..layout }
    }

    pub(super) fn place(&self, mut indexes: Vec<u32>, stacked: bool, width: f64, height: f64) -> Layout {
        sorted::sort_by(&mut indexes, Ord::cmp);
        let bar = |index: u32| {
            let (label, rank) = (self.bar_label(index), self.rank(index).map(|rank| rank.to_string()));
            Bar { index, label, broken: Vec::new(), rank, left: 0.0, right: 0.0, row: 0 }
        };
        let mut layout = Layout { bars: indexes.into_iter().map(bar).collect(), stacked, ..Layout::default() };
        let length = self.spread(&mut layout);
        self.assign_rows(&mut layout);
        let names = layout.rows.iter().map(|client| text_width(&self.client(*client))).fold(0.0, f64::max);
        layout.faults = self.source.fault_lanes(self, &layout, height);
        layout.top = layout.faults.len() as f64 * FAULT_ROW;
        let names = layout.faults.iter().map(|lane| text_width(&lane.name)).fold(names, f64::max);
        layout.gutter = MARGIN + names.min(width / 4.0) + PADDING;
        let mut room = (width - layout.gutter - MARGIN).max(1.0);
        if stacked {
            room = (room - layout.bars.iter().map(Bar::least_width).fold(0.0, f64::max)).max(room / 4.0);
        }
        let row_height = ((height - AXIS - layout.top) / layout.rows.len() as f64).floor();
        layout.fits = row_height >= ROW_MIN && (stacked || length <= room);
        layout.row_height = row_height.clamp(ROW_MIN, ROW_MAX);
        layout.scale = (room / length).min(STRETCH_MAX);
        self.break_evidence(&mut layout, width, row_height);
        layout
    }

    /// Gives the evidence several lines where one is too narrow, because any step of a transaction may be the decisive one.
    fn break_evidence(&self, layout: &mut Layout, width: f64, row_height_max: f64) {
        let most = ((row_height_max - 4.0) / LEADING) as usize;
        for n in 0..layout.bars.len() {
            let (bar, room) = (&layout.bars[n], layout.label_room(&layout.bars[n], width));
            if most > 1 && text_width(&bar.label) > room + 0.5 && self.is_evidence(bar.index) {
                let lines = wrap(&bar.label, BOLD, room, most);
                layout.row_height = layout.row_height.max(row_height_max.min(LEADING * (lines.len() + 1) as f64));
                layout.bars[n].broken = lines;
            }
        }
    }

    /// Puts each call and answer as far left as their order and the labels allow. Returns the total length.
    fn spread(&self, layout: &mut Layout) -> f64 {
        let Layout { bars, gaps, stacked, moments: placed, .. } = layout;
        let operations: Vec<&Operation> = bars.iter().map(|bar| self.source.operation(bar.index)).collect();
        let mut moments: Vec<_> =
            operations.iter().enumerate().flat_map(|(n, each)| [(each.invoked, false, n), (each.returned, true, n)]).collect();
        sorted::sort_by(&mut moments, Ord::cmp);
        let mut x = 0.0;
        for (moment, is_answer, n) in moments {
            x += STEP;
            if is_answer {
                x = f64::max(x, bars[n].left + if *stacked { 3.0 * STEP } else { bars[n].least_width() });
                bars[n].right = x;
                placed.extend((moment != Operation::OPEN).then_some((moment, x)));
                if operations[n].outcome == Outcome::Unknown && moment != Operation::OPEN {
                    x += TAIL;
                }
                continue;
            }
            if n > 0 && bars[n].index > bars[n - 1].index + 1 {
                let label = self.say("omitted", &[("n", &(bars[n].index - bars[n - 1].index - 1).to_string())]);
                let width = text_width(&label);
                gaps.push((x + width / 2.0, label));
                x += width + STEP;
            }
            bars[n].left = x;
            placed.push((moment, x));
        }
        for (bar, _) in bars.iter_mut().zip(operations).filter(|(_, each)| each.returned == Operation::OPEN) {
            bar.right = x;
        }
        x + PADDING
    }

    fn assign_rows(&self, layout: &mut Layout) {
        let mut bars = Vec::new();
        for bar in &mut layout.bars {
            let client = self.source.operation(bar.index).client;
            let name = self.client(client);
            // Shorter names first, so that client 9 is above client 10.
            bars.push(((name.len(), name, client), bar));
        }
        sorted::sort_by(&mut bars, |(a, _), (b, _)| a.cmp(b));
        let mut ends: Vec<f64> = Vec::new();
        for ((_, _, client), bar) in bars {
            let free = (0..ends.len()).find(|row| !layout.stacked && layout.rows[*row] == client && ends[*row] < bar.left);
            bar.row = free.unwrap_or(ends.len());
            if free.is_none() {
                layout.rows.push(client);
                ends.push(0.0);
            }
            ends[bar.row] = bar.right;
        }
    }
}
