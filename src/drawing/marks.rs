//! Arrows, hatching and signs.

use super::geometry::{Area, Point, direction_at, octagon};
use super::label::Label;
use super::layout::Placement;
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
        let lines = vec![(at.by(-arm, -arm), at.by(arm, arm)), (at.by(-arm, arm), at.by(arm, -arm))];
        self.push(Shape::hatch(lines).outlined(Role::Ink, (arm * 0.36).max(1.5)));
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
        let tick = [(-0.42, 0.02), (-0.12, 0.32), (0.42, -0.28)].map(|(x, y)| at.by(x * radius, y * radius));
        self.push(Shape::circle(at, radius).filled(hue));
        self.push(Shape::polyline(tick.into()).outlined(Role::Paper, (radius / 6.0).max(1.5)));
    }

    /// Draws the red octagon of a violation.
    pub fn violation_sign(&mut self, at: Point) {
        self.push(Shape::polygon(octagon(at, 10.0)).filled(Role::Violated));
        self.write(&Label::new("!", 14.0, Role::OnEpoch).bold(), at, Anchor::Middle);
    }
}

/// A crashed node's hatching, and the small cross on its edge, which lies `wider` pixels further right. A tiny node is crossed out.
pub fn crash_marks(Placement { center, radius }: Placement, wider: f64) -> Vec<Shape> {
    if radius < Placement::LETTERED {
        return vec![cross(center, radius * 0.86).outlined(Role::Ink, 1.5)];
    }
    let (along, across) = (direction_at(0.125), direction_at(0.375));
    let chord = |n: i32| {
        let offset = f64::from(n) * radius / 4.0;
        let (middle, half) = (center.along(across, offset), (radius * radius - offset * offset).sqrt() - 1.0);
        (middle.along(along, -half), middle.along(along, half))
    };
    let (at, size) = (center.by(wider, 0.0).along(along, radius.max(15.0) + 1.0), (radius * 0.27).clamp(6.0, 10.0));
    let mut shapes = vec![Shape::hatch((-3..=3).map(chord).collect()).outlined(Role::Line, 1.0).faded(0.4)];
    shapes.extend(crash_badge(at, size));
    shapes
}

fn cross(at: Point, arm: f64) -> Shape {
    Shape::hatch(vec![(at.by(-arm, -arm), at.by(arm, arm)), (at.by(-arm, arm), at.by(arm, -arm))])
}

/// A dark disc with a cross.
pub fn crash_badge(at: Point, radius: f64) -> Vec<Shape> {
    vec![
        Shape::circle(at, radius).filled(Role::Ink).outlined(Role::Paper, 1.5),
        cross(at, radius * 0.38).outlined(Role::Paper, 2.0),
    ]
}

/// A dark disc with two bars.
pub fn pause_badge(at: Point, radius: f64) -> Vec<Shape> {
    let mut shapes = vec![Shape::circle(at, radius).filled(Role::Ink)];
    draw_pause(&mut shapes, at, (radius - 0.5) / 2.0, Role::Paper);
    shapes
}

/// A dial whose hand is ahead of twelve or behind it.
pub fn skew_badge(at: Point, radius: f64, skew_us: i64) -> Vec<Shape> {
    let hand = radius - 2.5;
    vec![
        Shape::circle(at, radius).filled(Role::Paper).outlined(Role::Ink, 1.5),
        Shape::line(at, at.by(0.0, -hand)).outlined(Role::Line, 1.5),
        Shape::line(at, at.along(direction_at(if skew_us > 0 { 0.17 } else { 0.83 }), hand)).outlined(Role::Ink, 2.0),
    ]
}

/// Two bars, each as high as twice `half`.
pub fn draw_pause(shapes: &mut Vec<Shape>, at: Point, half: f64, role: Role) {
    for side in [-half, half / 3.0] {
        shapes.push(Shape::rect(at.by(side, -half), half / 1.5, half * 2.0, 0.0).filled(role));
    }
}
