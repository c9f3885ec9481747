//! Spans, arrows and signs on lanes.

use super::{Label, Sheet};
use crate::drawing::geometry::{Area, Point, octagon};
use crate::drawing::scene::{Anchor, Dash, Role, Shape, Text};

/// The distance between the lines of a hatching, pixels.
const HATCH_GAP: f64 = 9.0;

/// The look of a span.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum SpanStyle {
    /// A fact, such as a granted lease or a stored value.
    Solid(Role),
    /// A belief or a wait.
    Tinted(Role),
    /// A fault or a delay, such as a pause or a backoff.
    Hatched,
    /// Something that is missing or has not happened yet.
    Dashed(Role),
}

/// The head of an arrow.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Head {
    /// A request.
    Filled,
    /// A reply.
    Hollow,
}

impl Sheet {
    /// Draws a bar and keeps labels off it. The first of `texts` that fits is written inside; returns whether one did.
    pub(crate) fn span(&mut self, area: Area, style: SpanStyle, texts: &[&str]) -> bool {
        self.panel(area, style);
        self.reserve(area);
        let role = match style {
            SpanStyle::Solid(_) => Role::OnEpoch,
            SpanStyle::Tinted(role) | SpanStyle::Dashed(role) => role,
            SpanStyle::Hatched => Role::Ink,
        };
        if area.height < Text::LEAST + 2.0 {
            return false;
        }
        let size = (area.height * 0.55).floor().clamp(Text::LEAST, 16.0);
        let mut labels = texts.iter().flat_map(|text| [size, Text::LEAST].map(|size| Label::new(*text, size, role).bold()));
        let Some(label) = labels.find(|label| label.width() <= area.width - 6.0) else { return false };
        self.write(&label, area.middle(), Anchor::Middle);
        true
    }

    /// Draws a bar without a text. Labels may stand on it.
    pub(crate) fn panel(&mut self, area: Area, style: SpanStyle) {
        let rect = || Shape::rect(area.corner(), area.width, area.height, (area.width.min(area.height) / 4.0).min(6.0));
        match style {
            SpanStyle::Solid(role) => self.push(rect().filled(role)),
            SpanStyle::Tinted(role) => {
                self.push(rect().filled(Role::Paper));
                self.push(rect().filled(role).faded(0.1));
                self.push(rect().outlined(role, 1.5));
            }
            SpanStyle::Hatched => {
                self.push(rect().filled(Role::Raised));
                self.hatch(area);
                self.push(rect().outlined(Role::Ink, 1.5));
            }
            SpanStyle::Dashed(role) => self.push(rect().stroked(role, 1.5, Dash::Dashed)),
        }
    }

    /// Covers an area with faint diagonal lines.
    pub(crate) fn hatch(&mut self, area: Area) {
        let line = |offset: f64| {
            let upper = Point::new(offset.min(area.width), (offset - area.width).max(0.0));
            let lower = Point::new((offset - area.height).max(0.0), offset.min(area.height));
            (upper.by(area.left, area.top), lower.by(area.left, area.top))
        };
        let offsets = (1..).map(|n| HATCH_GAP * f64::from(n)).take_while(|offset| *offset < area.width + area.height);
        self.push(Shape::hatch(offsets.map(line).collect()).outlined(Role::Line, 1.0).faded(0.4));
    }

    /// Draws an arrow whose tip is at `to`. The head grows with the line's width.
    pub(crate) fn arrow(&mut self, from: Point, to: Point, role: Role, width: f64, head: Head) {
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
    pub(crate) fn lost(&mut self, from: Point, to: Point, role: Role, width: f64) -> Area {
        let (at, arm) = (from.towards(to, 0.5), 2.0 + 3.5 * width);
        let clear = ((arm + 3.0) / from.distance(to).max(1.0)).min(0.5);
        self.push(Shape::line(from, from.towards(to, 0.5 - clear)).outlined(role, width));
        self.push(Shape::line(from.towards(to, 0.5 + clear), to).stroked(Role::Line, 1.5, Dash::Dotted));
        self.cross(at, arm)
    }

    /// Draws a cross in ink and keeps labels off it. Returns its area.
    pub(crate) fn cross(&mut self, at: Point, arm: f64) -> Area {
        let lines = vec![(at.by(-arm, -arm), at.by(arm, arm)), (at.by(-arm, arm), at.by(arm, -arm))];
        self.push(Shape::hatch(lines).outlined(Role::Ink, (arm * 0.36).max(1.5)));
        let area = Area::around(at, arm, arm);
        self.reserve(area);
        area
    }

    /// Draws the red octagon of a violation.
    pub(crate) fn violation_sign(&mut self, at: Point) {
        self.push(Shape::polygon(octagon(at, 10.0)).filled(Role::Violated));
        self.write(&Label::new("!", 14.0, Role::OnEpoch).bold(), at, Anchor::Middle);
    }
}
