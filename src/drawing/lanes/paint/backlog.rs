//! The writes that wait for a lane, as an area or as stripes.

use super::{Painter, bands};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::lanes::chart::{Backlog, Band, CONTEXT};
use crate::drawing::scene::{Role, Shape};
use crate::drawing::sheet::Sheet;

/// The greatest height of a stripe with its gap, pixels.
const STRIPE_MAX: f64 = 14.0;

impl Painter<'_> {
    pub(super) fn draw_backlog(&self, sheet: &mut Sheet, lane: usize) {
        let Some(backlog) = &self.chart.lanes[lane].backlog else { return };
        let (area, outline) = (self.layout.lanes[lane], self.outline(lane, backlog));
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

    fn outline(&self, lane: usize, backlog: &Backlog) -> Vec<Point> {
        let visible = backlog.counts.iter().filter(|(at_us, _)| self.shows(*at_us));
        let (body, full) = (self.body(lane), visible.clone().map(|(_, count)| *count).fold(backlog.full.max(1), u64::max) as f64);
        visible.map(|&(at_us, count)| Point::new(self.x(at_us), body.bottom() - body.height * count as f64 / full)).collect()
    }

    /// The point of the outline that the probe measures.
    fn probe(&self, backlog: &Backlog, outline: &[Point]) -> Option<Point> {
        let x = self.x(backlog.probe.as_ref().filter(|(at_us, _)| self.shows(*at_us))?.0);
        let ends = outline.windows(2).find(|ends| x <= ends[1].x)?;
        Some(ends[0].towards(ends[1], ((x - ends[0].x) / (ends[1].x - ends[0].x).max(0.01)).max(0.0)))
    }

    fn stripes<'b>(&self, lane: usize, backlog: &'b Backlog) -> Vec<(&'b Band, Area)> {
        let (body, rows) = (self.body(lane), backlog.stripes.iter().map(|stripe| stripe.row + 1).fold(1, usize::max));
        let pitch = (body.height / rows as f64).min(STRIPE_MAX);
        let row = |row: usize| Area { top: body.bottom() - (row as f64 + 0.78) * pitch, height: pitch * 0.78, ..body };
        let area = |stripe: &Band| self.period(row(stripe.row), stripe.from_us, stripe.to_us, 0.0);
        backlog.stripes.iter().filter_map(|stripe| Some((stripe, area(stripe)?))).collect()
    }

    pub(super) fn label_backlog(&self, sheet: &mut Sheet, lane: usize) {
        let Some(backlog) = &self.chart.lanes[lane].backlog else { return };
        let outline = self.outline(lane, backlog);
        let stripes = self.stripes(lane, backlog).into_iter().filter(|(stripe, _)| stripe.hue != CONTEXT);
        let stack = stripes.map(|(_, area)| area).reduce(Area::union);
        let label = Label::new(&backlog.label, self.layout.font + if stack.is_some() { 0.0 } else { 3.0 }, backlog.hue).bold();
        let (across, up) = (label.width() / 2.0, -label.height() / 2.0 - 1.0);
        let peak = outline.iter().copied().reduce(|peak, point| if point.y <= peak.y { point } else { peak });
        if let Some(at) = stack.map(|area| Point::new(area.middle().x, area.top)).or(peak) {
            let aside = if at.x - label.width() < self.layout.plot.left { across + 16.0 } else { -across - 16.0 };
            let shifts = if stack.is_some() { [0.0, across, -across] } else { [aside, -aside, 0.0] };
            let pulled = |x: f64| sheet.room.pulled_in(Area::around(at.by(x, up), across, 1.0)).middle();
            let centers = shifts.map(pulled);
            sheet.label_clear(&label, &centers);
        }
        if let Some(((_, text), at)) = backlog.probe.as_ref().zip(self.probe(backlog, &outline)) {
            let label = self.words(text, Role::Ink);
            let label = label.clone().flowed(label.width() * 0.68);
            let (across, up) = (label.width() / 2.0 + 12.0, -label.height() / 2.0);
            sheet.label_clear(
                &label,
                &[(across, up), (across, 0.0), (-across, 8.0 - up), (-across, 0.0)].map(|(x, y)| at.by(x, y)),
            );
        }
    }
}
