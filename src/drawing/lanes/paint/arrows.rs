//! The copies between lanes.

use super::{Painter, shape_id};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::lanes::chart::{Arrow, ArrowEnd, ArrowKind, Band, HatchPlace};
use crate::drawing::layout::Naming;
use crate::drawing::marks::Head;
use crate::drawing::scene::{Dash, Role, Shape};
use crate::drawing::sheet::Sheet;

/// The distance between arrows with the same ends, pixels.
const PARALLEL: f64 = 5.0;

/// The part of an arrow that is on the stage.
pub(super) struct Stroke<'a> {
    arrow: &'a Arrow,
    from: Point,
    to: Point,
    has_cross: bool,
}

/// The strokes that may get a label, the newest first.
fn labeled<'s, 'a>(strokes: &'s [Stroke<'a>]) -> impl Iterator<Item = &'s Stroke<'a>> {
    const LABELED_MAX: usize = 16;
    strokes.iter().rev().filter(|stroke| !stroke.arrow.label.is_empty()).take(LABELED_MAX)
}

impl<'a> Painter<'a> {
    /// Draws the visible arrows without their labels.
    pub(super) fn draw_arrows(&self, sheet: &mut Sheet) -> Vec<Stroke<'a>> {
        let mut strokes: Vec<Stroke<'a>> = Vec::new();
        for arrow in &self.chart.arrows {
            let is_twin =
                |other: &&Stroke<'_>| (other.arrow.from, other.arrow.to, other.arrow.end) == (arrow.from, arrow.to, arrow.end);
            let stroke = match strokes.iter().rfind(is_twin) {
                Some(twin) => {
                    Some(Stroke { arrow, from: twin.from.by(PARALLEL, 0.0), to: twin.to.by(PARALLEL, 0.0), has_cross: false })
                }
                None => self.stroke(arrow),
            };
            strokes.extend(stroke);
        }
        strokes.iter().for_each(|stroke| self.draw_ground(sheet, stroke));
        strokes.iter().for_each(|stroke| self.draw_stroke(sheet, stroke));
        strokes.iter().filter(|stroke| stroke.has_cross).for_each(|stroke| self.cross(sheet, stroke.to));
        strokes
    }

    /// The height at which an arrow meets a lane from above or below; `None` if the lane holds nothing then.
    fn edge(&self, (lane, at_us): (usize, u64), hue: Option<Role>, is_above: bool) -> Option<f64> {
        let covers = |from_us: u64, to_us: Option<u64>| from_us <= at_us && to_us.is_none_or(|to_us| at_us <= to_us);
        let bands = self.chart.lanes[lane].bands.iter().filter(|band| covers(band.from_us, band.to_us));
        let is_down = self.chart.hatches.iter().any(|it| it.place == HatchPlace::On(lane) && covers(it.from_us, it.to_us));
        let nearness = |band: &&Band| (Some(band.hue) == hue, if is_above { band.row } else { usize::MAX - band.row });
        let area = match bands.max_by_key(nearness) {
            _ if is_down || self.chart.lanes[lane].backlog.is_some() => self.layout.lanes[lane],
            Some(band) if is_above => self.layout.row(lane, band.row),
            Some(band) => {
                // An arrow that would cross the value of a lower band leaves from that band.
                let is_in_way = |own: &&Band| covers(own.from_us, own.to_us) && self.x(at_us) - self.x(own.from_us) < 24.0;
                let rows = self.chart.lanes[lane].bands.iter().filter(is_in_way).map(|own| own.row);
                self.layout.row(lane, rows.fold(band.row, usize::min))
            }
            None if self.chart.lanes[lane].bands.is_empty() => return None,
            None => self.layout.row(lane, 0),
        };
        Some(if is_above { area.top - 1.0 } else { area.bottom() + 1.0 })
    }

    fn stroke(&self, arrow: &'a Arrow) -> Option<Stroke<'a>> {
        let &Arrow { from: (source, from_us), to: (target, to_us), .. } = arrow;
        if source == target || source.max(target) >= self.chart.lanes.len() || from_us > self.now_us {
            return None;
        }
        let (is_down, is_discarded) = (source < target, arrow.end == ArrowEnd::Discarded);
        let y = |end: (usize, u64), hue, is_above| {
            self.edge(end, hue, is_above).unwrap_or_else(|| self.layout.row(end.0, 0).middle().y)
        };
        let start = Point::new(self.x(from_us), y(arrow.from, Some(arrow.hue), !is_down));
        let short = if is_discarded { (self.layout.font - 3.0) * if is_down { -1.0 } else { 1.0 } } else { 0.0 };
        let end = Point::new(self.x(to_us), y(arrow.to, Some(arrow.hue).filter(|_| !is_discarded), is_down) + short);
        let part =
            |at_us: f64| ((at_us - from_us as f64 + 0.5) / (to_us.saturating_sub(from_us) as f64).max(0.5)).clamp(0.0, 1.0);
        let whole = if arrow.end == ArrowEnd::Lost { self.lost_at(arrow, start.y, end.y) } else { 1.0 };
        let (first_us, last_us) = self.axis.span();
        let shown_us = if arrow.kind == ArrowKind::Implied { last_us } else { self.actors.now_us.min(last_us) };
        let (first, last) = (if (from_us as f64) < first_us { part(first_us) } else { 0.0 }, part(shown_us).min(whole));
        let at = |part: f64| {
            let at_us = from_us as f64 + part * to_us.saturating_sub(from_us) as f64;
            Point::new(self.axis.x(at_us), start.towards(end, part).y)
        };
        (first < last).then(|| Stroke {
            arrow,
            from: at(first),
            to: at(last),
            has_cross: arrow.end != ArrowEnd::Arrives && last == whole,
        })
    }

    /// The part of its way at which an arrow is lost: the edge of the first partition that it meets, or else in the last gap.
    fn lost_at(&self, arrow: &Arrow, from_y: f64, to_y: f64) -> f64 {
        let during =
            self.chart.hatches.iter().filter(|it| it.from_us <= arrow.to.1 && it.to_us.is_none_or(|us| us >= arrow.from.1));
        let rows = during
            .filter(|it| matches!(it.place, HatchPlace::Above(_)))
            .filter_map(|it| self.layout.hatch_row(self.chart, it.place));
        let parts = rows.map(|row| (if from_y < to_y { row.top } else { row.bottom() } - from_y) / (to_y - from_y));
        let last_gap = if arrow.from.0 < arrow.to.0 {
            self.layout.lanes[arrow.to.0 - 1].bottom()
        } else {
            self.layout.lanes[arrow.to.0 + 1].top
        };
        let otherwise = 1.0 - 0.4 * ((to_y - last_gap).abs() / (to_y - from_y).abs().max(1.0)).min(1.0);
        parts.filter(|part| 0.0 < *part && *part < 1.0).reduce(f64::min).unwrap_or(otherwise)
    }

    fn line_width(&self, arrow: &Arrow) -> f64 {
        if arrow.kind == ArrowKind::Copy { self.layout.font / 6.0 } else { 1.3 }
    }

    /// Clears an arrow's way across other lanes, and makes it selectable.
    fn draw_ground(&self, sheet: &mut Sheet, &Stroke { arrow, from, to, .. }: &Stroke<'_>) {
        let id = || shape_id(format_args!("copy-{}-{}-{}", arrow.from.0, arrow.to.0, arrow.from.1), arrow.message, arrow.event);
        let width = self.line_width(arrow);
        if let Some((role, extra)) = self.actors.highlight(id) {
            sheet.push(Shape::line(from, to).outlined(role, width + 3.0 + 2.0 * extra));
        }
        let ground = Shape::line(from.towards(to, 0.06), from.towards(to, 0.94)).outlined(Role::Paper, width + 3.0);
        sheet.push(match self.actors.options.naming {
            Naming::Full => ground.named(id(), self.tell_arrow(arrow)),
            Naming::Ids => ground.named(id(), ""),
            Naming::None => ground,
        });
    }

    fn draw_stroke(&self, sheet: &mut Sheet, &Stroke { arrow, from, to, has_cross }: &Stroke<'_>) {
        let width = self.line_width(arrow);
        match arrow.kind {
            _ if has_cross || (arrow.end == ArrowEnd::Discarded && arrow.to.1 <= self.now_us) => {
                let dash = if arrow.kind == ArrowKind::Implied { Dash::Dashed } else { Dash::Solid };
                sheet.push(Shape::line(from, to).stroked(arrow.hue, width, dash));
            }
            ArrowKind::Copy => sheet.arrow(from, to, arrow.hue, width, Head::Filled),
            ArrowKind::Reply => sheet.arrow(from, to, arrow.hue, width, Head::Hollow),
            ArrowKind::Implied => {
                let neck = from.towards(to, (1.0 - 10.0 / from.distance(to).max(1.0)).max(0.0));
                sheet.push(Shape::line(from, neck).stroked(arrow.hue, width, Dash::Dashed));
                sheet.arrow(neck, to, arrow.hue, width, Head::Hollow);
            }
        }
        let has_arrived = arrow.end == ArrowEnd::Arrives && arrow.kind != ArrowKind::Implied && arrow.to.1 <= self.now_us;
        if has_arrived && self.shows(arrow.to.1) && self.edge(arrow.to, None, true).is_none() {
            sheet.push(Shape::circle(to, 4.0).filled(arrow.hue));
        }
        sheet.room.arrows.push((from, to));
    }

    /// Labels the crosses, the newest first. A label without room beside its cross is shortened, and then moves along its arrow.
    pub(super) fn label_crosses(&self, sheet: &mut Sheet, strokes: &[Stroke<'_>]) {
        const CLEAR_HALF_WIDTH: f64 = 22.0;
        const CLEAR_HALF_HEIGHT: f64 = 5.0;
        for stroke in labeled(strokes).filter(|stroke| stroke.has_cross) {
            let Arrow { label, short, .. } = stroke.arrow;
            if self.label_beside(sheet, &self.words(label, Role::Ink).bold(), stroke.to) {
                continue;
            }
            let shortest = self.words(if short.is_empty() { label } else { short }, Role::Ink).bold();
            if !self.label_beside(sheet, &shortest, stroke.to) {
                self.label_along(sheet, &shortest, stroke);
            }
        }
        // Any other words beside a cross would seem to explain it.
        for stroke in strokes.iter().filter(|stroke| stroke.has_cross) {
            sheet.reserve(Area::around(stroke.to, CLEAR_HALF_WIDTH, CLEAR_HALF_HEIGHT));
        }
    }

    pub(super) fn label_arrows(&self, sheet: &mut Sheet, strokes: &[Stroke<'_>]) {
        for stroke in labeled(strokes).filter(|stroke| stroke.arrow.end == ArrowEnd::Arrives) {
            self.label_along(sheet, &self.words(&stroke.arrow.label, stroke.arrow.hue), stroke);
        }
    }

    /// Writes a label beside an arrow, on one line or two, where it covers the fewest arrows.
    fn label_along(&self, sheet: &mut Sheet, label: &Label, &Stroke { from, to, .. }: &Stroke<'_>) {
        let mut best = None;
        for label in [label.clone(), label.clone().flowed(label.width() * 0.68)] {
            let slant = ((to.x - from.x).abs() / (to.y - from.y).abs().max(1.0) * label.height() / 2.0).min(60.0);
            let across = label.width() / 2.0 + slant + 7.0;
            let centers = [0.68, 0.5, 0.82, 0.32, 0.18].map(|part| [across, -across].map(|x| from.towards(to, part).by(x, 0.0)));
            let Some(area) = sheet.room.clearest((label.width(), label.height()), centers.as_flattened()) else { continue };
            let covered = sheet.room.covered(area);
            if best.as_ref().is_none_or(|(fewest, _, _)| covered < *fewest) {
                best = Some((covered, label, area));
            }
        }
        if let Some((_, label, area)) = best {
            sheet.label_clear(&label, &[area.middle()]);
        }
    }
}
