//! The copies between lanes.

use super::{Painter, in_two_lines, shape_id};
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::lanes::chart::{Arrow, ArrowEnd, ArrowKind, HatchLook, HatchPlace};
use crate::layout::Naming;
use crate::marks::Head;
use crate::scene::{Dash, Role, Shape};
use crate::sheet::Sheet;

/// The distance between arrows with the same ends, pixels.
const PARALLEL: f64 = 5.0;
/// The clear ground on both sides of an arrow together.
const HALO: f64 = 3.0;
/// The solid end of a dashed arrow, which carries its head.
const NECK: f64 = 10.0;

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

fn is_twin(one: &Arrow, other: &Arrow) -> bool {
    one.from == other.from && one.to == other.to && one.end == other.end
}

/// Whether a time lies in a period, including both ends.
fn is_during(at_us: u64, from_us: u64, to_us: Option<u64>) -> bool {
    from_us <= at_us && to_us.is_none_or(|to_us| at_us <= to_us)
}

fn duration_us(arrow: &Arrow) -> f64 {
    arrow.to.1.saturating_sub(arrow.from.1) as f64
}

/// The part of its way that an arrow has covered at a time, from 0 to 1.
fn progress(arrow: &Arrow, at_us: f64) -> f64 {
    // With this head start, an arrow that takes no time is complete at once.
    const HEAD_START_US: f64 = 0.5;
    let elapsed_us = at_us - arrow.from.1 as f64 + HEAD_START_US;
    (elapsed_us / duration_us(arrow).max(HEAD_START_US)).clamp(0.0, 1.0)
}

/// The centers for a label on both sides of a stroke, best first.
fn centers_along(label: &Label, &Stroke { from, to, .. }: &Stroke<'_>) -> [[Point; 2]; 5] {
    const PARTS_OF_WAY: [f64; 5] = [0.68, 0.5, 0.82, 0.32, 0.18];
    const SLANT_MAX: f64 = 60.0;
    const GAP: f64 = 7.0;
    // A slanted line comes nearer to the label's corner than to its middle.
    let x_per_y = (to.x - from.x).abs() / (to.y - from.y).abs().max(1.0);
    let slant = (x_per_y * label.height() / 2.0).min(SLANT_MAX);
    let across = label.width() / 2.0 + slant + GAP;
    PARTS_OF_WAY.map(|part| {
        let at = from.towards(to, part);
        [at.by(across, 0.0), at.by(-across, 0.0)]
    })
}

impl<'a> Painter<'a> {
    /// Draws the visible arrows without their labels. Returns their strokes, which are labeled once all shapes are drawn.
    pub(super) fn draw_arrows(&self, sheet: &mut Sheet) -> Vec<Stroke<'a>> {
        let mut strokes: Vec<Stroke<'a>> = Vec::new();
        for arrow in &self.chart.arrows {
            // Arrows that would cover each other run side by side, and share one cross.
            if let Some(twin) = strokes.iter().rfind(|other| is_twin(other.arrow, arrow)) {
                let from = twin.from.by(PARALLEL, 0.0);
                let to = twin.to.by(PARALLEL, 0.0);
                strokes.push(Stroke { arrow, from, to, has_cross: false });
            } else if let Some(stroke) = self.stroke(arrow) {
                strokes.push(stroke);
            }
        }
        // A halo erases what lies beneath it, so all halos come before the first arrow.
        for stroke in &strokes {
            self.draw_halo(sheet, stroke);
        }
        for stroke in &strokes {
            self.draw_stroke(sheet, stroke);
        }
        for stroke in strokes.iter().filter(|stroke| stroke.has_cross) {
            self.cross(sheet, stroke.to);
        }
        strokes
    }

    /// The y coordinate at which an arrow meets a lane from above or below: on the line of a lane without bands, at the edge of a
    /// backlog or an outage, or else at the edge of a band, preferably one of this hue.
    fn meeting_y(&self, (lane, at_us): (usize, u64), hue: Option<Role>, is_above: bool) -> f64 {
        const GAP: f64 = 1.0;
        if self.is_bare_line(lane, at_us) {
            return self.layout.row(lane, 0).middle().y;
        }
        let area = if self.is_one_block(lane, at_us) {
            self.layout.lanes[lane]
        } else {
            self.layout.row(lane, self.meeting_row(lane, at_us, hue, is_above))
        };
        if is_above { area.top - GAP } else { area.bottom() + GAP }
    }

    /// Whether a backlog, a crash or a pause takes a lane's whole height at a time.
    fn is_one_block(&self, lane: usize, at_us: u64) -> bool {
        let mut outages = self.chart.hatches.iter().filter(|hatch| hatch.place == HatchPlace::On(lane));
        self.chart.lanes[lane].backlog.is_some() || outages.any(|hatch| is_during(at_us, hatch.from_us, hatch.to_us))
    }

    fn is_bare_line(&self, lane: usize, at_us: u64) -> bool {
        self.chart.lanes[lane].bands.is_empty() && !self.is_one_block(lane, at_us)
    }

    /// The row of the band that an arrow touches: the nearest one of its hue, or else the nearest one. It is row 0 if the lane
    /// has no band at that time.
    fn meeting_row(&self, lane: usize, at_us: u64, hue: Option<Role>, is_above: bool) -> usize {
        const VALUE_WIDTH: f64 = 24.0;
        let bands = self.chart.lanes[lane].bands.iter().filter(|band| is_during(at_us, band.from_us, band.to_us));
        let touched = bands.clone().max_by_key(|band| {
            let nearness = if is_above { band.row } else { usize::MAX - band.row };
            (Some(band.hue) == hue, nearness)
        });
        let Some(touched) = touched else { return 0 };
        if is_above {
            return touched.row;
        }
        // An arrow that would cross the value of a lower band leaves from that band.
        let in_the_way = bands.filter(|band| self.x(at_us) - self.x(band.from_us) < VALUE_WIDTH);
        in_the_way.map(|band| band.row).fold(touched.row, usize::min)
    }

    /// The start and the end of an arrow's whole way. A discarded copy stops short of its receiver, to leave room for the cross.
    fn whole_way(&self, arrow: &Arrow) -> (Point, Point) {
        let points_down = arrow.from.0 < arrow.to.0;
        let start_y = self.meeting_y(arrow.from, Some(arrow.hue), !points_down);
        let end_y = if arrow.end == ArrowEnd::Discarded {
            let edge = self.meeting_y(arrow.to, None, points_down);
            let cross_room = self.layout.font - 3.0;
            if points_down { edge - cross_room } else { edge + cross_room }
        } else {
            self.meeting_y(arrow.to, Some(arrow.hue), points_down)
        };
        (Point::new(self.x(arrow.from.1), start_y), Point::new(self.x(arrow.to.1), end_y))
    }

    /// Clips an arrow to the span, the cursor and the place of its loss. `None` if nothing remains.
    fn stroke(&self, arrow: &'a Arrow) -> Option<Stroke<'a>> {
        let &Arrow { from: (source, from_us), to: (target, _), .. } = arrow;
        if source == target || source.max(target) >= self.chart.lanes.len() || from_us > self.now_us {
            return None;
        }
        let (start, end) = self.whole_way(arrow);
        let (first_us, last_us) = self.axis.span();
        // An implied step, such as a timeout, is not a message in flight, so the cursor does not clip it.
        let shown_until_us = if arrow.kind == ArrowKind::Implied { last_us } else { self.actors.now_us.min(last_us) };

        let is_stopped = arrow.end == ArrowEnd::Lost || (arrow.end == ArrowEnd::Arrives && self.is_held_by_rift(arrow));
        let final_part = if is_stopped { self.lost_at(arrow, start.y, end.y) } else { 1.0 };
        let from_part = if (from_us as f64) < first_us { progress(arrow, first_us) } else { 0.0 };
        let to_part = progress(arrow, shown_until_us).min(final_part);
        if from_part >= to_part {
            return None;
        }
        // The axis may be compressed, so x follows from the time.
        let point_at = |part: f64| {
            let at_us = from_us as f64 + part * duration_us(arrow);
            Point::new(self.axis.x(at_us), start.towards(end, part).y)
        };
        let has_cross = arrow.end != ArrowEnd::Arrives && to_part == final_part;
        Some(Stroke { arrow, from: point_at(from_part), to: point_at(to_part), has_cross })
    }

    /// Whether an arrow in flight has a lasting rift before its receiver. Across two rifts, it may return to its own side.
    fn is_held_by_rift(&self, arrow: &Arrow) -> bool {
        let crossed = arrow.from.0.min(arrow.to.0) + 1..=arrow.from.0.max(arrow.to.0);
        let lasting = self.chart.hatches.iter().filter(|hatch| hatch.look == HatchLook::Rift && hatch.to_us.is_none());
        let on_way = lasting.filter(|hatch| matches!(hatch.place, HatchPlace::Above(lane) if crossed.contains(&lane)));
        arrow.kind != ArrowKind::Implied && arrow.to.1 > self.now_us && on_way.count() == 1
    }

    /// Where a lost arrow ends in its cross, from 0 at the sender to 1 at the receiver: at the edge of the first partition that
    /// it meets, or else in the gap before the receiver's lane.
    fn lost_at(&self, arrow: &Arrow, from_y: f64, to_y: f64) -> f64 {
        const UNCROSSED_SHARE_OF_GAP: f64 = 0.4;
        let &Arrow { from: (source, sent_us), to: (target, due_us), .. } = arrow;
        let mut first_partition = 1.0;
        for hatch in &self.chart.hatches {
            let is_partition = matches!(hatch.place, HatchPlace::Above(_));
            let is_during_flight = hatch.from_us <= due_us && hatch.to_us.is_none_or(|to_us| to_us >= sent_us);
            if !is_partition || !is_during_flight {
                continue;
            }
            let Some(row) = self.layout.hatch_row(self.chart, hatch.place) else { continue };
            let near_edge = if from_y < to_y { row.top } else { row.bottom() };
            let part = (near_edge - from_y) / (to_y - from_y);
            if 0.0 < part && part < first_partition {
                first_partition = part;
            }
        }
        if first_partition < 1.0 {
            return first_partition;
        }
        let last_gap_y = if source < target { self.layout.lanes[target - 1].bottom() } else { self.layout.lanes[target + 1].top };
        let last_gap_part = (to_y - last_gap_y).abs() / (to_y - from_y).abs().max(1.0);
        1.0 - UNCROSSED_SHARE_OF_GAP * last_gap_part.min(1.0)
    }

    fn line_width(&self, arrow: &Arrow) -> f64 {
        if arrow.kind == ArrowKind::Copy { self.layout.font / 6.0 } else { 1.3 }
    }

    /// Clears an arrow's way across other lanes, and makes it selectable.
    fn draw_halo(&self, sheet: &mut Sheet, &Stroke { arrow, from, to, .. }: &Stroke<'_>) {
        let id = || shape_id(format_args!("copy-{}-{}-{}", arrow.from.0, arrow.to.0, arrow.from.1), arrow.message, arrow.event);
        let width = self.line_width(arrow) + HALO;
        if let Some((role, extra)) = self.actors.highlight(id) {
            sheet.push(Shape::line(from, to).outlined(role, width + 2.0 * extra));
        }
        let ground = Shape::line(from.towards(to, 0.06), from.towards(to, 0.94)).outlined(Role::Paper, width);
        sheet.push(match self.actors.options.naming {
            Naming::Full => ground.named(id(), self.tell_arrow(arrow)),
            Naming::Ids => ground.named(id(), ""),
            Naming::None => ground,
        });
    }

    fn draw_stroke(&self, sheet: &mut Sheet, &Stroke { arrow, from, to, has_cross }: &Stroke<'_>) {
        let width = self.line_width(arrow);
        // A discarded twin has no cross of its own, and no head either.
        let is_headless = has_cross || (arrow.end == ArrowEnd::Discarded && arrow.to.1 <= self.now_us);
        match arrow.kind {
            _ if is_headless => {
                let dash = if arrow.kind == ArrowKind::Implied { Dash::Dashed } else { Dash::Solid };
                sheet.push(Shape::line(from, to).stroked(arrow.hue, width, dash));
            }
            ArrowKind::Copy => sheet.arrow(from, to, arrow.hue, width, Head::Filled),
            ArrowKind::Reply => sheet.arrow(from, to, arrow.hue, width, Head::Hollow),
            ArrowKind::Implied => {
                let neck = from.towards(to, (1.0 - NECK / from.distance(to).max(1.0)).max(0.0));
                sheet.push(Shape::line(from, neck).stroked(arrow.hue, width, Dash::Dashed));
                sheet.arrow(neck, to, arrow.hue, width, Head::Hollow);
            }
        }
        let has_arrived = arrow.end == ArrowEnd::Arrives && arrow.kind != ArrowKind::Implied && arrow.to.1 <= self.now_us;
        if has_arrived && self.shows(arrow.to.1) && self.is_bare_line(arrow.to.0, arrow.to.1) {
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
    fn label_along(&self, sheet: &mut Sheet, label: &Label, stroke: &Stroke<'_>) {
        let wrapped = in_two_lines(label.clone());
        let mut best = None;
        let mut fewest_covered = usize::MAX;
        for label in [label, &wrapped] {
            let centers = centers_along(label, stroke);
            let Some(area) = sheet.room.clearest((label.width(), label.height()), centers.as_flattened()) else { continue };
            let covered = sheet.room.covered(area);
            if covered < fewest_covered {
                fewest_covered = covered;
                best = Some((label, area));
            }
        }
        if let Some((label, area)) = best {
            sheet.label_clear(label, &[area.middle()]);
        }
    }
}
