//! The course of one crack: a jagged line that follows a straight one, and bends around whatever must stay on either side of it.

use super::Obstacle;
use crate::geometry::{Area, Point, direction_at};
use netsplit_base::sorted;

/// The steepest slope at which a crack leaves its line to pass a node.
const SLOPE: f64 = 1.1;
/// The least gap through which a crack that nobody drew may pass, pixels.
const GAP_MIN: f64 = 9.0;
/// The farthest that such a crack may swing from side to side, as a fraction of the area's shorter edge.
const DETOUR_MAX: f64 = 0.3;
/// The number of directions that the search for a line compares, and the number of those that it then tries.
const DIRECTIONS: u8 = 24;
const TRIED: usize = 5;
/// The offsets of consecutive corners from the line, in units of a crack's size.
pub(super) const ZIGZAG: [f64; 17] =
    [-0.6, 0.0, 0.6, 0.3, 0.0, -0.3, -0.6, 0.1, 0.8, 0.2, -0.4, -0.15, 0.1, 0.35, 0.6, 0.2, -0.2];
/// The widths at consecutive corners, as fractions of the greatest.
pub(super) const WIDTHS: [f64; 5] = [1.0, 0.8, 0.95, 0.7, 0.85];

/// A directed straight line. The side that a crack splits off lies to its left.
#[derive(Clone, Copy, Debug)]
pub(super) struct Line {
    pub(super) origin: Point,
    /// Of length 1.
    pub(super) way: Point,
}

/// A point on a crack's middle line.
#[derive(Clone, Copy, Debug)]
pub(super) struct Corner {
    pub(super) at: Point,
    /// The direction from the crack's left edge to its right one.
    pub(super) across: Point,
    /// The distance from there to either edge, pixels.
    pub(super) half_width: f64,
}

/// A crack that runs right through an area, or ends where it began.
#[derive(Clone, Debug)]
pub(super) struct Crack {
    pub(super) corners: Vec<Corner>,
}

/// What a crack must do.
pub(super) struct Task<'a> {
    /// The side that it splits off.
    pub(super) side: usize,
    /// What stands on that side, and on those that later cracks split off.
    pub(super) obstacles: &'a [Obstacle],
    pub(super) area: Area,
    /// Half its greatest width, pixels.
    pub(super) size: f64,
}

/// A part of an obstacle.
struct Disc {
    at: Point,
    radius: f64,
    is_left: bool,
    is_node: bool,
}

/// The offsets from a line between which a crack is clear of all discs. It is empty if `low` exceeds `high`.
#[derive(Clone, Copy)]
struct Passage {
    low: f64,
    high: f64,
}

impl Line {
    pub(super) fn through(from: Point, to: Point) -> Line {
        Line { origin: from, way: from.direction(to) }
    }

    /// A point's distance along the line, and to its right.
    fn local(self, point: Point) -> Point {
        let offset = point.by(-self.origin.x, -self.origin.y);
        Point::new(offset.dot(self.way), offset.dot(self.way.right()))
    }
}

impl Task<'_> {
    /// A drawn line, in the direction that has the side on its left. `None` unless it parts that side's nodes from the others.
    pub(super) fn oriented(&self, from: Point, to: Point) -> Option<Line> {
        [Line::through(from, to), Line::through(to, from)].into_iter().find(|line| self.is_parted_by(*line))
    }

    fn is_parted_by(&self, line: Line) -> bool {
        let mut nodes = self.obstacles.iter().filter(|obstacle| obstacle.is_node);
        nodes.all(|obstacle| (line.local(obstacle.area.middle()).y < 0.0) == (obstacle.side == self.side))
    }

    /// The line with the most room along which a crack touches nothing. `None` if there is none.
    pub(super) fn best_line(&self) -> Option<Line> {
        let cover = self.cover();
        let mut lines = Vec::new();
        for n in 0..DIRECTIONS {
            let mut line = Line { origin: self.area.middle(), way: direction_at(f64::from(n) / f64::from(DIRECTIONS)) };
            let Passage { low, high } = straight_passage(&cover, line);
            line.origin = line.origin.along(line.way.right(), low.midpoint(high));
            lines.push(((low - high) as i32, line));
        }
        lines.retain(|(overlap, _)| f64::from(*overlap) <= DETOUR_MAX * self.area.width.min(self.area.height));
        sorted::sort_by_key(&mut lines, |(overlap, _)| *overlap);
        lines.into_iter().take(TRIED).map(|(_, line)| line).find(|line| self.has_room_along(*line))
    }

    pub(super) fn has_room_along(&self, line: Line) -> bool {
        let discs = self.discs(line);
        self.distances(line).into_iter().all(|distance| passage(discs.iter(), distance).width() >= GAP_MIN)
    }

    /// The crack along a line. Where it has no room, it narrows, and rather touches a note than a node.
    pub(super) fn crack_along(&self, line: Line) -> Crack {
        let discs = self.discs(line);
        let across = line.way.right();
        let mut corners = Vec::new();
        for (n, distance) in self.distances(line).into_iter().enumerate() {
            let free = passage(discs.iter(), distance);
            let half_width = (self.size * WIDTHS[n % WIDTHS.len()]).min(free.width() / 2.0).max(self.size / 3.0);
            let swing = (free.width() / 2.0 - half_width).clamp(0.0, self.size);
            let wanted = free.nearest(0.0, half_width + swing) + swing * ZIGZAG[n % ZIGZAG.len()];
            let offset = passage(discs.iter().filter(|disc| disc.is_node), distance).nearest(wanted, half_width / 2.0);
            corners.push(Corner { at: line.origin.along(line.way, distance).along(across, offset), across, half_width });
        }
        self.keep_out(&mut corners, line, &discs);
        taper(&mut corners, self.area);
        Crack { corners }
    }

    /// Once a crack has left the area, its zigzag must not bring it back. Where there is room, this moves such corners outside.
    fn keep_out(&self, corners: &mut [Corner], line: Line, discs: &[Disc]) {
        let is_within = |at: Point, margin: f64| self.area.inset(-margin).nearest(at) == at;
        let mut longest = 0..0;
        let mut start = 0;
        for (n, corner) in corners.iter().enumerate() {
            if !is_within(corner.at, 0.0) {
                start = n + 1;
            } else if n + 1 - start > longest.len() {
                longest = start..n + 1;
            }
        }
        for (n, corner) in corners.iter_mut().enumerate() {
            if longest.contains(&n) || !is_within(corner.at, self.size / 2.0) {
                continue;
            }
            let local = line.local(corner.at);
            let free = passage(discs.iter(), local.x);
            for shift in [1.0, -1.0, 2.5, -2.5].map(|steps| steps * self.size) {
                let moved = corner.at.along(line.way.right(), shift);
                if !is_within(moved, self.size / 2.0) && (free.low..free.high).contains(&(local.y + shift)) {
                    corner.at = moved;
                    break;
                }
            }
        }
    }

    /// The distances along a line at which a crack has its corners. They reach beyond the area at both ends.
    fn distances(&self, line: Line) -> Vec<f64> {
        let step = self.size * 1.25;
        let mut first = f64::MAX;
        let mut last = f64::MIN;
        for corner in self.area.corners() {
            first = first.min(line.local(corner).x);
            last = last.max(line.local(corner).x);
        }
        (-1..=((last - first) / step) as i32 + 2).map(|n| first + step * f64::from(n)).collect()
    }

    /// The discs that cover the obstacles, in coordinates along a line and to its right.
    fn discs(&self, line: Line) -> Vec<Disc> {
        let mut discs = self.cover();
        for disc in &mut discs {
            disc.at = line.local(disc.at);
        }
        discs
    }

    /// Covers each obstacle with a row of discs.
    fn cover(&self) -> Vec<Disc> {
        let mut discs = Vec::new();
        for &Obstacle { area, side, is_node } in self.obstacles {
            let radius = (area.width.min(area.height) / 2.0).max(1.0);
            let mut cover = |center: Point, radius: f64| {
                discs.push(Disc { at: center, radius, is_left: side == self.side, is_node });
            };
            // A round node has a square area. The corners of a box need discs of their own.
            if (area.width - area.height).abs() > radius / 2.0 {
                for center in area.inset(radius / 2.0).corners() {
                    cover(center, radius / 2.0);
                }
            }
            let first = area.corner().by(radius, radius);
            let last = area.corner().by(area.width - radius, area.height - radius);
            let steps = (first.distance(last) / radius).ceil().min(12.0) as u8;
            for n in 0..=steps {
                cover(first.towards(last, f64::from(n) / f64::from(steps.max(1))), radius);
            }
        }
        discs
    }
}

impl Passage {
    const OPEN: Passage = Passage { low: -1e6, high: 1e6 };

    fn width(self) -> f64 {
        self.high - self.low
    }

    /// Leaves out all offsets up to this distance beyond a disc's center.
    fn pass(&mut self, disc: &Disc, distance: f64) {
        if disc.is_left {
            self.low = self.low.max(disc.at.y + distance);
        } else {
            self.high = self.high.min(disc.at.y - distance);
        }
    }

    /// The offset nearest to the wanted one that keeps a margin to both ends, or else the middle.
    fn nearest(self, wanted: f64, margin: f64) -> f64 {
        if self.width() <= 2.0 * margin {
            return self.low.midpoint(self.high);
        }
        wanted.max(self.low + margin).min(self.high - margin)
    }
}

/// The room for a straight line.
fn straight_passage(cover: &[Disc], line: Line) -> Passage {
    let mut passage = Passage::OPEN;
    for disc in cover {
        passage.pass(&Disc { at: line.local(disc.at), ..*disc }, disc.radius);
    }
    passage
}

/// The room at one distance along the line. A disc blocks a trapezoid around it, so that a crack gives way gradually.
fn passage<'a>(discs: impl Iterator<Item = &'a Disc>, distance: f64) -> Passage {
    let mut passage = Passage::OPEN;
    for disc in discs {
        let flank = disc.radius * (1.0 + SLOPE * SLOPE).sqrt() - SLOPE * (distance - disc.at.x).abs();
        passage.pass(disc, flank.min(disc.radius));
    }
    passage
}

/// Narrows a crack toward the places where it leaves the area.
fn taper(corners: &mut [Corner], area: Area) {
    let is_inside = |corner: &Corner| area.nearest(corner.at) == corner.at;
    let (Some(first), Some(last)) = (corners.iter().position(is_inside), corners.iter().rposition(is_inside)) else { return };
    for (n, corner) in corners.iter_mut().enumerate() {
        let from_end = n.saturating_sub(first).min(last.saturating_sub(n));
        corner.half_width *= (0.3 + 2.2 * from_end as f64 / (last - first + 1) as f64).min(1.0);
    }
}

impl Crack {
    /// Its middle line.
    pub(super) fn middle(&self) -> Vec<Point> {
        self.corners.iter().map(|corner| corner.at).collect()
    }

    /// The points of that line within an area.
    pub(super) fn middle_within(&self, area: Area) -> Vec<Point> {
        let mut points = self.middle();
        points.retain(|at| area.nearest(*at) == *at);
        points
    }

    /// The outline of its middle, at this fraction of its width.
    pub(super) fn outline(&self, fraction: f64) -> Vec<Point> {
        let edge = |corner: &Corner, sign: f64| corner.at.along(corner.across, sign * fraction * corner.half_width);
        let mut points = Vec::from_iter(self.corners.iter().map(|corner| edge(corner, -1.0)));
        points.extend(self.corners.iter().rev().map(|corner| edge(corner, 1.0)));
        points
    }

    /// The outline of all that lies to its left, up to a distance.
    pub(super) fn left(&self, distance: f64) -> Vec<Point> {
        let mut points = self.middle();
        for end in [points[points.len() - 1], points[0]] {
            points.push(end.along(self.corners[0].across, -distance));
        }
        points
    }
}
