//! The periods in which the followed order is half done, and the length of the latest one.

use super::facts::Saga;
use super::layout::Layout;
use crate::views::canvas::{Canvas, anchored};
use crate::views::frame::Frame;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Shape};

const FILL: Fill = Fill::Solid(Role::Ink);
/// The height of the figure's box, as a share of its row.
const HEIGHT_SHARE: f64 = 0.84;

// Font sizes and gaps, as shares of the box's height.
const VALUE_SHARE: f64 = 0.68;
const CAPTION_SHARE: f64 = 0.28;
const GAP_SHARE: f64 = 0.26;

// Sizes, in pixels.
const HEIGHT_MIN: f64 = 18.0;
const HEIGHT_MAX: f64 = 64.0;
const ARROW_WIDTH: f64 = 1.5;

/// A period in which some of a saga's steps are in effect, but not all.
pub(super) struct Period {
    from_us: f64,
    to_us: f64,
}

/// The periods in which some of the saga's steps are in effect, but not all, oldest first. A period without an end lasts until a
/// lost disk erased the last of those steps, or else until the cursor.
pub(super) fn periods(frame: &Frame<'_>, saga: &Saga) -> Vec<Period> {
    let erased_us = frame.checks.journal().erased_us(&saga.progress);
    let mut periods = Vec::new();
    for &(from_us, to_us) in saga.progress.half_done_us.iter() {
        let to_us = to_us.or(erased_us).map_or(frame.input.now_us, |end_us| end_us as f64);
        periods.push(Period { from_us: from_us as f64, to_us });
    }
    periods
}

impl Period {
    /// Hatches the visible part of the period, over the whole height of the plot.
    pub(super) fn draw_band(&self, canvas: &mut Canvas<'_>, layout: &Layout) {
        let plot = layout.figure.union(layout.money);
        let Some(band) = layout.axis.bar((self.from_us, self.to_us), plot.middle().y, plot.height) else { return };
        canvas.sheet.push(Shape::rect(band.corner(), band.width, band.height, 0.0).filled(Role::Raised));
        canvas.sheet.hatch(band);
    }

    /// Draws the length of the period in a box, between arrows to its ends.
    pub(super) fn draw_length(&self, canvas: &mut Canvas<'_>, layout: &Layout) {
        let frame = canvas.frame;
        let length = frame.duration((self.to_us - self.from_us) as u64);
        let lines = [frame.word("saga.half-done"), frame.word("saga.visible")];

        let row = layout.figure;
        let height = (row.height * HEIGHT_SHARE).clamp(HEIGHT_MIN, HEIGHT_MAX);
        let value = Label::new(&length, (height * VALUE_SHARE).floor(), FILL.ink()).bold();
        let caption = caption(&lines, height);
        let gap = height * GAP_SHARE;
        let width = value.width() + caption.width() + 3.0 * gap;
        let start = Point::new(layout.axis.x(self.from_us), row.middle().y);
        let end = Point::new(layout.axis.x(self.to_us), row.middle().y);
        let mut area = Area::around(start.towards(end, 0.5), width / 2.0, height / 2.0);
        // The box of a period near an end of the axis moves back into the row.
        area.left += row.pull(area).x;

        let sheet = &mut canvas.sheet;
        for tip in [start, end] {
            sheet.arrow(area.nearest(tip), tip, Role::Ink, ARROW_WIDTH, Head::Filled);
        }
        sheet.panel(area, FILL);
        sheet.reserve(area);
        let left_edge = anchored(area, Anchor::Start);
        sheet.write(&value, left_edge.by(gap, 0.0), Anchor::Start);
        sheet.write(&caption, left_edge.by(value.width() + 2.0 * gap, 0.0), Anchor::Start);
        sheet.describe(area, || "figure".to_owned(), || format!("{length} {}", lines.join(" ")));
    }
}

/// The words beside the length: stacked if a box of this height has room for that, or else on one line.
fn caption(lines: &[String], height: f64) -> Label {
    let size = (height * CAPTION_SHARE).floor();
    let mut stacked = Label::default();
    for line in lines {
        stacked = stacked.line(line, size, FILL.ink()).bold();
    }
    if stacked.height() < height { stacked } else { Label::new(lines.join(" "), size, FILL.ink()) }
}
