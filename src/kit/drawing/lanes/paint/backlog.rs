//! The writes that wait for a lane, as an area or as stripes.

use super::{Painter, bands, in_two_lines};
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::lanes::chart::{Backlog, Band, CONTEXT};
use crate::scene::{Role, Shape};
use crate::sheet::Sheet;

/// The greatest height of a stripe with its gap, pixels.
const STRIPE_MAX: f64 = 14.0;

impl Painter<'_> {
    pub(super) fn draw_backlog(&self, sheet: &mut Sheet, lane: usize) {
        let Some(backlog) = &self.chart.lanes[lane].backlog else { return };
        let area = self.layout.lanes[lane];
        let outline = self.outline(lane, backlog);
        if let [first, .., last] = outline[..] {
            let feet = [last, first].map(|end| Point::new(end.x, area.bottom()));
            sheet.push(Shape::polygon([&outline[..], &feet[..]].concat()).filled(backlog.hue).faded(0.1));
            sheet.push(Shape::polyline(outline.clone()).outlined(backlog.hue, 2.5));
            sheet.room.arrows.extend(outline.windows(2).map(|ends| (ends[0], ends[1])));
        }
        if let Some(at) = self.probe(backlog, &outline) {
            sheet.push(Shape::line(at, Point::new(at.x, area.bottom() + 4.0)).outlined(CONTEXT, 1.5));
            sheet.push(Shape::circle(at, 4.0).filled(Role::Paper).outlined(CONTEXT, 1.5));
        }
        for (stripe, area) in self.stripes(lane, backlog) {
            bands::fill(sheet, area, stripe);
            if !stripe.loss.is_empty() {
                sheet.cross(Point::new(area.right() + 8.0, area.middle().y), (area.height * 0.36).min(4.0));
            }
        }
    }

    /// The part of a lane below the room for its label.
    fn body(&self, lane: usize) -> Area {
        let area = self.layout.lanes[lane];
        area.split_top((self.layout.font + 6.0).min(area.height / 2.0)).1
    }

    /// The curve of a backlog's size over the visible time. Its full height stands for `backlog.full`, or for the greatest
    /// visible count if that is more.
    fn outline(&self, lane: usize, backlog: &Backlog) -> Vec<Point> {
        let visible = backlog.counts.iter().filter(|(at_us, _)| self.shows(*at_us));
        let full = visible.clone().map(|(_, count)| *count).fold(backlog.full.max(1), u64::max) as f64;
        let body = self.body(lane);
        visible.map(|&(at_us, count)| Point::new(self.x(at_us), body.bottom() - body.height * count as f64 / full)).collect()
    }

    /// The point on the outline at which the backlog is measured, for example by a read. `None` if the backlog has no such probe,
    /// or if its time is not visible or lies after the outline's end.
    fn probe(&self, backlog: &Backlog, outline: &[Point]) -> Option<Point> {
        let &(at_us, _) = backlog.probe.as_ref()?;
        if !self.shows(at_us) {
            return None;
        }
        let x = self.x(at_us);
        let segment = outline.windows(2).find(|segment| x <= segment[1].x)?;
        // A vertical segment must not cause a division by zero.
        let width = (segment[1].x - segment[0].x).max(0.01);
        let part = ((x - segment[0].x) / width).max(0.0);
        Some(segment[0].towards(segment[1], part))
    }

    /// The visible stripes with their areas, stacked from the lane's bottom.
    fn stripes<'b>(&self, lane: usize, backlog: &'b Backlog) -> Vec<(&'b Band, Area)> {
        const FILLED_SHARE: f64 = 0.78;
        let body = self.body(lane);
        let rows = backlog.stripes.iter().map(|stripe| stripe.row + 1).fold(1, usize::max);
        let pitch = (body.height / rows as f64).min(STRIPE_MAX);
        let mut visible = Vec::new();
        for stripe in &backlog.stripes {
            let top = body.bottom() - (stripe.row as f64 + FILLED_SHARE) * pitch;
            let row = Area { top, height: pitch * FILLED_SHARE, ..body };
            if let Some(area) = self.period(row, stripe.from_us, stripe.to_us, 0.0) {
                visible.push((stripe, area));
            }
        }
        visible
    }

    /// Writes a backlog's size above its stripes or else at its peak, and then the words of its probe.
    pub(super) fn label_backlog(&self, sheet: &mut Sheet, lane: usize) {
        let Some(backlog) = &self.chart.lanes[lane].backlog else { return };
        let outline = self.outline(lane, backlog);
        // The label does not count the stripes that are only context, so it stands above the others.
        let stripes = self.stripes(lane, backlog).into_iter().filter(|(stripe, _)| !stripe.is_context());
        if let Some(stack) = stripes.map(|(_, area)| area).reduce(Area::union) {
            let label = self.words(&backlog.label, backlog.hue).bold();
            let half_width = label.width() / 2.0;
            label_above(sheet, &label, Point::new(stack.middle().x, stack.top), [0.0, half_width, -half_width]);
        } else {
            self.label_peak(sheet, backlog, &outline);
        }
        self.label_probe(sheet, backlog, &outline);
    }

    /// Labels the last of the highest points. The label prefers the left side, if the plot has room there.
    fn label_peak(&self, sheet: &mut Sheet, backlog: &Backlog, outline: &[Point]) {
        const GAP: f64 = 16.0;
        let peak = outline.iter().copied().reduce(|peak, point| if point.y <= peak.y { point } else { peak });
        let Some(peak) = peak else { return };
        let label = Label::new(&backlog.label, self.layout.font + 3.0, backlog.hue).bold();
        let aside = label.width() / 2.0 + GAP;
        let is_near_left_edge = peak.x - label.width() < self.layout.plot.left;
        let shifts = if is_near_left_edge { [aside, -aside, 0.0] } else { [-aside, aside, 0.0] };
        label_above(sheet, &label, peak, shifts);
    }

    /// Writes the probe's words right of its point, or else left of it.
    fn label_probe(&self, sheet: &mut Sheet, backlog: &Backlog, outline: &[Point]) {
        const SIDE_GAP: f64 = 12.0;
        const GAP_BELOW: f64 = 8.0;
        let Some((_, text)) = &backlog.probe else { return };
        let Some(at) = self.probe(backlog, outline) else { return };
        let label = in_two_lines(self.words(text, Role::Ink));
        let across = label.width() / 2.0 + SIDE_GAP;
        let half_height = label.height() / 2.0;
        let centers =
            [at.by(across, -half_height), at.by(across, 0.0), at.by(-across, GAP_BELOW + half_height), at.by(-across, 0.0)];
        sheet.label_clear(&label, &centers);
    }
}

/// Writes a label just above a point and within the stage, at the horizontal shift that covers the fewest lines.
fn label_above(sheet: &mut Sheet, label: &Label, at: Point, shifts: [f64; 3]) {
    let up = -label.height() / 2.0 - 1.0;
    let centers = shifts.map(|shift| {
        let extent = Area::around(at.by(shift, up), label.width() / 2.0, 1.0);
        sheet.room.pulled_in(extent).middle()
    });
    sheet.label_clear(label, &centers);
}
