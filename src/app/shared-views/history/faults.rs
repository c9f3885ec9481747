//! The faults of a file's history: bands above and behind its lanes, and their names in the verdict.

use super::HistoryView;
use super::draw::text;
use super::layout::{AXIS, BOLD, Layout, MARGIN, PADDING, ROW_MIN, SIZE};
use super::report::FaultRow;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::scene::{Dash, Role, Shape, Text};
use netsplit_drawing::text::abridged_within;
use netsplit_judge::{Fault, FaultRecord, Operation};
use netsplit_words::{self as words, render};

/// The height of a lane of faults.
pub(super) const FAULT_ROW: f64 = 20.0;
/// The most lanes of faults. The last one takes all further kinds.
const LANES_MAX: usize = 5;
/// The least width of a band.
const WIDTH_MIN: f64 = 4.0;
/// A sentence names this many kinds of faults, and a report lists this many faults.
const NAMED: usize = 4;
const LISTED: usize = 20;

/// The visible faults of one kind.
pub(super) struct FaultLane {
    pub(super) name: String,
    /// The indexes of its faults, in the order of their starts.
    faults: Vec<usize>,
}

/// The faults of a lane that the axis cannot tell apart, as those between the same two calls.
struct Band<'a> {
    index: usize,
    first: &'a Fault,
    count: usize,
    /// `None` where the band goes on beyond the picture.
    left: Option<f64>,
    right: Option<f64>,
}

/// A view of a history with its faults.
pub(super) struct Faults<'a> {
    pub(super) view: &'a HistoryView<'a>,
    pub(super) all: &'a [Fault],
    /// Words a time in nanoseconds.
    pub(super) time: &'a dyn Fn(u64) -> String,
}

impl Faults<'_> {
    /// The faults that are active at some point from the first call of the evidence and its sources to their last answer.
    fn of_evidence(&self) -> Vec<&Fault> {
        let Some(evidence) = self.view.evidence() else { return Vec::new() };
        let (mut first, mut last) = (u32::MAX, 0);
        for index in evidence.operations.iter().chain(&evidence.sources) {
            let Operation { invoked, returned, .. } = *self.view.source.operation(*index);
            first = first.min(invoked);
            last = last.max(if returned == Operation::OPEN { invoked } else { returned });
        }
        self.all.iter().filter(|fault| fault.overlaps(first, last)).collect()
    }

    /// Says which kinds of faults overlap the evidence. `None` without faults or without evidence.
    pub(super) fn sentence(&self) -> Option<String> {
        if self.all.is_empty() || self.view.evidence().is_none() {
            return None;
        }
        let overlapping = self.of_evidence();
        let mut names: Vec<String> = Vec::new();
        for fault in &overlapping {
            if names.len() <= NAMED && !names.contains(&fault.name) {
                names.push(fault.name.clone());
            }
        }
        if let Some(last) = names.get_mut(NAMED) {
            *last = self.view.say("faults.others", &[]);
        }
        let key = if overlapping.is_empty() { "faults.none" } else { "faults.overlap" };
        Some(self.view.say_counted(key, overlapping.len(), &[("names", &render::listed(self.view.lang, &names))]))
    }

    /// The last faults that overlap the evidence.
    pub(super) fn evidence_rows(&self) -> Vec<FaultRow> {
        let overlapping = self.of_evidence();
        overlapping[overlapping.len().saturating_sub(LISTED)..].iter().map(|fault| self.row(fault)).collect()
    }

    /// The first faults of each lane in a picture.
    pub(super) fn visible_rows(&self, layout: &Layout) -> Vec<FaultRow> {
        layout.faults.iter().flat_map(|lane| lane.faults.iter().take(LISTED)).map(|index| self.row(&self.all[*index])).collect()
    }

    fn row(&self, fault: &Fault) -> FaultRow {
        let targets = if fault.targets.is_empty() { String::new() } else { format!(" ({})", fault.targets.join(", ")) };
        let mut parts = vec![self.view.say("fault", &[("what", &format!("{}{targets}", fault.name))])];
        parts.extend(self.times(fault));
        parts.push(self.lines(fault));
        FaultRow {
            name: fault.name.clone(),
            line: fault.start.line,
            end_line: fault.end.map(|end| end.line),
            text: parts.join(", "),
        }
    }

    fn times(&self, fault: &Fault) -> Option<String> {
        let time = |record: FaultRecord| record.time_ns.map(self.time);
        let from = time(fault.start)?;
        let Some(end) = fault.end else { return Some(self.view.say("fault.from", &[("from", &from)])) };
        let to = time(end)?;
        Some(if from == to { from } else { self.view.say("times", &[("from", &from), ("to", &to)]) })
    }

    fn lines(&self, fault: &Fault) -> String {
        let key = match fault.end {
            None => "fault.from-line",
            Some(end) if end.line == fault.start.line => "line",
            Some(_) => "fault.lines",
        };
        let [from, to] = [fault.start, fault.end.unwrap_or(fault.start)].map(|record| record.line.to_string());
        self.view.say(key, &[("from", &from), ("to", &to)])
    }

    /// The lanes of the faults that a layout's operations span. At either end of the history, the faults beyond it count too.
    pub(super) fn lanes(&self, layout: &Layout, height: f64) -> Vec<FaultLane> {
        let (first, last) = self.visible_moments(layout);
        let most = (((height - AXIS - 2.0 * ROW_MIN) / FAULT_ROW) as usize).clamp(1, LANES_MAX);
        let mut lanes: Vec<FaultLane> = Vec::new();
        for (index, fault) in self.all.iter().enumerate() {
            if fault.start.next_moment > last || fault.end.is_some_and(|end| end.next_moment < first) {
                continue;
            }
            match lanes.iter().position(|lane| lane.name == fault.name) {
                Some(at) => lanes[at].faults.push(index),
                None if lanes.len() < most => lanes.push(FaultLane { name: fault.name.clone(), faults: vec![index] }),
                None => {
                    lanes[most - 1].name = self.view.say(if most == 1 { "faults" } else { "faults.others" }, &[]);
                    lanes[most - 1].faults.push(index);
                }
            }
        }
        lanes
    }

    /// The least and the greatest [`FaultRecord::next_moment`] that lie within a layout.
    fn visible_moments(&self, layout: &Layout) -> (u32, u32) {
        let shows_start = layout.bars.first().is_some_and(|bar| bar.index == 0);
        let shows_end = layout.bars.last().is_some_and(|bar| bar.index + 1 == self.view.source.count());
        let first = layout.moments.first().map_or(0, |(moment, _)| moment + 1);
        let last = layout.moments.last().map_or(0, |(moment, _)| *moment);
        (if shows_start { 0 } else { first }, if shows_end { u32::MAX } else { last })
    }

    /// The x of a record, halfway between its neighbors. `None` if it lies outside the layout.
    fn x(&self, layout: &Layout, record: FaultRecord) -> Option<f64> {
        let (first, last) = self.visible_moments(layout);
        if !(first..=last).contains(&record.next_moment) {
            return None;
        }
        let next = layout.moments.partition_point(|(moment, _)| *moment < record.next_moment);
        let before = next.checked_sub(1).map_or(0.0, |at| layout.moments[at].1);
        let after = layout.moments.get(next).map_or(before + PADDING, |(_, offset)| *offset);
        Some(layout.x(before.midpoint(after)))
    }

    fn bands(&self, layout: &Layout, lane: &FaultLane) -> Vec<Band<'_>> {
        let mut bands: Vec<Band<'_>> = Vec::new();
        for &index in &lane.faults {
            let fault = &self.all[index];
            let (left, right) = (self.x(layout, fault.start), fault.end.and_then(|end| self.x(layout, end)));
            match bands.last_mut() {
                Some(last) if last.right.is_none() || left <= last.right => {
                    last.count += 1;
                    last.right = last.right.zip(right).map(|(one, other)| one.max(other));
                }
                _ => bands.push(Band { index, first: fault, count: 1, left, right }),
            }
        }
        bands
    }

    /// Draws each band as a labeled strip in its lane, and as a shade behind the operations.
    pub(super) fn draw(&self, shapes: &mut Vec<Shape>, layout: &Layout, options: &ViewOptions) {
        let end = options.width - MARGIN;
        let mut strips = Vec::new();
        for (row, lane) in layout.faults.iter().enumerate() {
            let (top, bands) = (row as f64 * FAULT_ROW + 2.0, self.bands(layout, lane));
            let (height, y) = (FAULT_ROW - 4.0, top + FAULT_ROW / 2.0 - 2.0);
            strips.push(text(MARGIN, y, abridged_within(&lane.name, BOLD, layout.gutter - MARGIN - PADDING)));
            for (at, band) in bands.iter().enumerate() {
                let (from, to) = (band.left.unwrap_or(layout.gutter), band.right.unwrap_or(end));
                let width = (to - from).max(WIDTH_MIN);
                let left = from.midpoint(to) - width / 2.0;
                shapes.push(Shape::rect(Point::new(left, top), width, layout.bottom() - top, 0.0).filled(Role::Muted).faded(0.1));
                for x in band.left.into_iter().chain(band.right.filter(|_| to > from)) {
                    let edge = Shape::line(Point::new(x, y), Point::new(x, layout.bottom()));
                    shapes.push(edge.stroked(Role::Muted, 1.0, Dash::Dashed));
                }
                let strip = Shape::rect(Point::new(left, top), width, height, 2.0).filled(Role::Muted);
                strips.push(match options.naming {
                    Naming::Full => strip.named(format!("fault:{}", band.index), self.description(band)),
                    _ => strip,
                });
                let next = bands.get(at + 1).and_then(|next| next.left).unwrap_or(end);
                strips.extend(self.label(band, Point::new(left, y), width, next - left - width));
            }
        }
        shapes.append(&mut strips);
    }

    fn description(&self, band: &Band<'_>) -> String {
        let first = self.row(band.first).text;
        let others = words::format(self.view.lang, "list.others", &[("n", &(band.count - 1).to_string())]);
        if band.count == 1 { first } else { render::listed(self.view.lang, &[first, others]) }
    }

    /// The longest label that fits into a strip of this width, or else into the `gap` behind it.
    fn label(&self, band: &Band<'_>, start: Point, width: f64, gap: f64) -> Option<Shape> {
        let mut labels = Vec::new();
        if band.count > 1 {
            labels.push(self.view.say_counted("faults.count", band.count, &[]));
        } else {
            let span = self.times(band.first).unwrap_or_else(|| self.lines(band.first));
            labels.extend((!band.first.targets.is_empty()).then(|| format!("{}: {span}", band.first.targets.join(", "))));
            labels.push(span);
        }
        let fitting = |room: f64| labels.iter().find(|label| Text::width_of(label, SIZE) + 2.0 * PADDING <= room);
        match fitting(width) {
            Some(label) => Some(text(start.x + PADDING, start.y, label).filled(Role::Paper)),
            None => fitting(gap).map(|label| text(start.x + width + PADDING, start.y, label).filled(Role::Muted).rimmed()),
        }
    }
}
