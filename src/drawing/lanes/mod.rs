//! The parts of views that show lanes on a time axis.
//!
//! A view divides the stage into [`Columns`], maps time to x with a [`TimeAxis`], and draws on a [`Sheet`]: first the axis and the
//! lanes, then spans and arrows, then the figure, and last the [`Label`]s, the most important one first. A label takes the first
//! of its places that is free, or is left out.

mod axis;

pub(crate) use axis::TimeAxis;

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
pub(crate) struct Columns {
    /// The lanes, without their names and the tick labels.
    pub(crate) plot: Area,
    /// The area for the state at the cursor: a column right of the lanes or, on a narrow stage, a strip above them.
    pub(crate) side: Area,
    /// True on a narrow stage, where the name of a lane stands at its top left corner instead of beside it.
    pub(crate) is_narrow: bool,
}

impl Columns {
    /// Divides the stage. Without `has_side` the lanes take the room of the side area, which is then empty.
    pub(crate) fn new(options: &ViewOptions, has_side: bool) -> Columns {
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
    pub(crate) fn lanes(&self, weights: &[f64]) -> Vec<Area> {
        let unit = self.plot.height / weights.iter().sum::<f64>().max(f64::MIN_POSITIVE);
        let mut rest = self.plot;
        let next = |weight: &f64| {
            let (lane, below) = rest.split_top(weight * unit);
            rest = below;
            lane
        };
        weights.iter().map(next).collect()
    }

    /// Writes a lane's name and a second, smaller line. On a narrow stage only the name is written, at the lane's top.
    pub(crate) fn name(&self, sheet: &mut Sheet, lane: Area, (name, about): (&str, &str), role: Role) {
        if self.is_narrow {
            sheet.label(&Label::new(name, 12.0, role).bold(), &[(lane.corner().by(0.0, 6.0), Anchor::Start)]);
            return;
        }
        let room = self.plot.left - MARGIN - 6.0;
        let mut label = Label::new(name, if lane.height < 34.0 { 13.0 } else { 17.0 }, role).bold().within(room);
        if lane.height >= 40.0 {
            label = label.wrapped(about, 13.0, Role::Muted, room, if lane.height < 64.0 { 1 } else { 2 });
        }
        sheet.label(&label, &[(Point::new(MARGIN, lane.middle().y), Anchor::Start)]);
    }
}

impl Sheet {
    /// Draws the hairline through the middle of a lane.
    pub(crate) fn lane_line(&mut self, lane: Area) {
        let left = Point::new(lane.left, lane.middle().y);
        self.push(Shape::line(left, left.by(lane.width, 0.0)).outlined(Role::Line, 1.0).faded(0.5));
    }
}
