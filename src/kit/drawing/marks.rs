//! Arrows, hatching and signs.

use super::geometry::{Area, Point, octagon};
use super::label::Label;
use super::node::cross;
use super::scene::{Anchor, Dash, Role, Shape};
use super::sheet::Sheet;

/// The distance between the lines of a hatching, pixels.
const HATCH_GAP: f64 = 9.0;

/// The head of an arrow.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Head {
    /// A request.
    Filled,
    /// A reply.
    Hollow,
}

impl Sheet {
    /// Covers an area with faint diagonal lines.
    pub fn hatch(&mut self, area: Area) {
        let line = |offset: f64| {
            let upper = Point::new(offset.min(area.width), (offset - area.width).max(0.0));
            let lower = Point::new((offset - area.height).max(0.0), offset.min(area.height));
            (upper.by(area.left, area.top), lower.by(area.left, area.top))
        };
        let offsets = (1..).map(|n| HATCH_GAP * f64::from(n)).take_while(|offset| *offset < area.width + area.height);
        self.push(Shape::hatch(offsets.map(line).collect()).outlined(Role::Line, 1.0).faded(0.4));
    }

    /// Draws an arrow whose tip is at `to`. The head grows with the line's width.
    pub fn arrow(&mut self, from: Point, to: Point, role: Role, width: f64, head: Head) {
        let length = (5.0 + 3.0 * width).min(from.distance(to));
        if length < 1.0 {
            return;
        }
        let direction = from.direction(to);
        let base = to.along(direction, -length);
        self.push(Shape::line(from, base).outlined(role, width));
        let tip =
            Shape::polygon(vec![to, base.along(direction.right(), length * 0.45), base.along(direction.right(), -length * 0.45)]);
        self.push(match head {
            Head::Filled => tip.filled(role),
            Head::Hollow => tip.filled(Role::Paper).outlined(role, width.min(2.0)),
        });
    }

    /// Draws a message that vanishes halfway to `to`: a line, a cross, and dots for the rest. Returns the cross's area.
    pub fn lost(&mut self, from: Point, to: Point, role: Role, width: f64) -> Area {
        let (at, arm) = (from.towards(to, 0.5), 2.0 + 3.5 * width);
        let clear = ((arm + 3.0) / from.distance(to).max(1.0)).min(0.5);
        self.push(Shape::line(from, from.towards(to, 0.5 - clear)).outlined(role, width));
        self.push(Shape::line(from.towards(to, 0.5 + clear), to).stroked(Role::Line, 1.5, Dash::Dotted));
        self.cross(at, arm)
    }

    /// Draws a cross in ink and keeps labels off it. Returns its area.
    pub fn cross(&mut self, at: Point, arm: f64) -> Area {
        self.push(cross(at, arm).outlined(Role::Ink, (arm * 0.36).max(1.5)));
        let area = Area::around(at, arm, arm);
        self.reserve(area);
        area
    }

    /// Draws the disc behind a sign, and keeps labels off it.
    pub fn sign_disc(&mut self, at: Point, radius: f64) {
        self.push(Shape::circle(at, radius).filled(Role::Paper).outlined(Role::Ink, 1.5));
        self.reserve(Area::around(at, radius, radius));
    }

    /// Draws a filled disc with a tick.
    pub fn tick_disc(&mut self, at: Point, radius: f64, hue: Role) {
        self.push(Shape::circle(at, radius).filled(hue));
        self.push(tick(at, radius).outlined(Role::Paper, (radius / 6.0).max(1.5)));
    }

    /// Draws the red octagon of a violation.
    pub fn violation_sign(&mut self, at: Point) {
        self.push(Shape::polygon(octagon(at, 10.0)).filled(Role::Violated));
        self.write(&Label::new("!", 14.0, Role::OnEpoch).bold(), at, Anchor::Middle);
    }
}

/// A tick without an outline, for a disc of this radius.
pub fn tick(at: Point, radius: f64) -> Shape {
    Shape::polyline([(-0.42, 0.02), (-0.12, 0.32), (0.42, -0.28)].map(|(x, y)| at.by(x * radius, y * radius)).into())
}
