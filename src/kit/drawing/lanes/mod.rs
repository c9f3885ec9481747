//! The parts of views that show lanes on a time axis.
//!
//! A view divides the stage into [`Columns`], maps time to x with a [`TimeAxis`], and draws on a [`Sheet`]: first the [`faults`], the
//! axis and the lanes, then spans and arrows, then the figure, and last the [`Label`]s, the most important one first. A label takes the first
//! of its places that is free, or is left out.
//!
//! A view of data that is copied between nodes only fills a [`Chart`](chart::Chart), which paints itself.

mod axis;
pub mod chart;
pub mod faults;
pub mod marks;
mod paint;

pub use axis::TimeAxis;

use super::actors::Actors;
use super::geometry::{Area, Point};
use super::label::Label;
use super::layout::{NARROW, ViewOptions};
use super::scene::{Anchor, Role, Shape};
use super::sheet::Sheet;

/// The space around the picture, pixels.
const MARGIN: f64 = 14.0;
/// The height of the tick labels below the lanes.
const TICKS: f64 = 22.0;
/// The height of the figure's strip on a narrow stage.
const STRIP: f64 = 56.0;

/// The areas of a view with lanes.
#[derive(Clone, Copy, Debug)]
pub struct Columns {
    /// The lanes, without their names and the tick labels.
    pub plot: Area,
    /// The area for the state at the cursor: a column right of the lanes or, on a narrow stage, a strip above them.
    pub side: Area,
    /// True on a narrow stage, where the name of a lane stands at its top left corner instead of beside it.
    pub is_narrow: bool,
}

impl Columns {
    /// Divides the stage. Without `has_side` the lanes take the room of the side area, which is then empty.
    pub fn new(options: &ViewOptions, has_side: bool) -> Columns {
        let is_narrow = options.width < NARROW;
        let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height };
        if is_narrow {
            let (side, rest) = stage.inset(6.0).split_top(if has_side { STRIP } else { 0.0 });
            let height = (rest.height - TICKS).max(1.0);
            let plot = Area { left: rest.left + 4.0, top: rest.top + 6.0, width: (rest.width - 8.0).max(1.0), height };
            return Columns { plot, side, is_narrow };
        }
        let inner =
            Area { left: MARGIN, top: 8.0, width: stage.width - 2.0 * MARGIN, height: (stage.height - 10.0 - TICKS).max(1.0) };
        let (_, rest) = inner.split_left((stage.width * 0.135).clamp(112.0, 150.0));
        let width = if has_side { (stage.width * 0.19).clamp(140.0, 210.0) } else { 0.0 };
        let (plot, rest) = rest.split_left(rest.width - width - if has_side { 20.0 } else { 6.0 });
        Columns { plot, side: Area { left: rest.right() - width, width, ..rest }, is_narrow }
    }

    /// Stacks lanes in the plot, with heights in proportion to their weights.
    pub fn lanes(&self, weights: &[f64]) -> Vec<Area> {
        let unit = self.plot.height / weights.iter().sum::<f64>().max(f64::MIN_POSITIVE);
        let mut rest = self.plot;
        let mut lanes = Vec::with_capacity(weights.len());
        for weight in weights {
            let (lane, below) = rest.split_top(weight * unit);
            lanes.push(lane);
            rest = below;
        }
        lanes
    }

    /// On a narrow stage, makes room for names of this width beside the lanes.
    pub fn with_names(self, width: f64) -> Columns {
        let plot = self.plot.split_left(width.min(self.plot.width / 3.0)).1;
        if self.is_narrow { Columns { plot, ..self } } else { self }
    }

    /// Writes a lane's name and, if there is room, a remark. Without room beside the lane, the name stands at its top.
    pub fn name(&self, sheet: &mut Sheet, lane: Area, (name, about): (&str, &str), role: Role) {
        if self.plot.left < MARGIN {
            sheet.label(&Label::new(name, 12.0, role).bold(), &[(lane.corner().by(0.0, 6.0), Anchor::Start)]);
            return;
        }
        let left = if self.is_narrow { 4.0 } else { MARGIN };
        let largest = if self.is_narrow { 12.0 } else { 17.0 };
        let about = if self.is_narrow { "" } else { about };
        let is_low = lane.height < 34.0 || self.plot.height < 300.0;
        let size = if is_low { (lane.height * 0.75).floor().min(14.0) } else { largest };
        let name = Label::new(name, size.min(largest), role).bold();
        let area = Area { left, width: self.plot.left - left * 1.5, ..lane };
        if !sheet.caption(area, name.clone(), about) {
            sheet.label(&name.within(area.width), &[(Point::new(left, lane.middle().y), Anchor::Start)]);
        }
    }
}

impl Actors<'_> {
    /// Makes a lane selectable, and outlines it while it is selected or pointed at.
    pub fn describe_lane(&self, sheet: &mut Sheet, area: Area, id: String, text: impl FnOnce() -> String) {
        sheet.outline(area, 6.0, self.highlight(|| id.clone()));
        sheet.describe(area, || id, text);
    }
}

impl Sheet {
    /// Writes a heading into an area, with a remark below if there is room. Returns whether the heading had room.
    pub fn caption(&mut self, area: Area, heading: Label, remark: &str) -> bool {
        const MARGINS: f64 = 6.0;
        const TOLERANCE: f64 = 0.1;
        let heading = heading.flowed(area.width);
        let mut whole = heading.clone();
        for line in remark.lines() {
            whole = whole.line(line, 13.0, Role::Muted).flowed(area.width);
        }
        let limits = area.inset(-TOLERANCE);
        let place = [(Point::new(area.left, area.middle().y), Anchor::Start)];
        if whole.height() + MARGINS <= area.height && self.label_inside(limits, &whole, &place).is_some() {
            return true;
        }
        self.label_inside(limits, &heading, &place).is_some()
    }

    /// Writes a label at the first free place within limits.
    pub fn label_inside(&mut self, limits: Area, label: &Label, places: &[(Point, Anchor)]) -> Option<Area> {
        let mut inside = places.iter().filter(|(at, anchor)| limits.contains(label.area(*at, *anchor)));
        inside.find_map(|place| self.label(label, &[*place]))
    }

    /// Draws the hairline through the middle of a lane.
    pub fn lane_line(&mut self, lane: Area) {
        let left = Point::new(lane.left, lane.middle().y);
        self.push(Shape::line(left, left.by(lane.width, 0.0)).outlined(Role::Line, 1.0).faded(0.5));
    }
}
