//! The painter of nodes in all views: their contours, what stands on them, their timers, and the marks of their faults.
//!
//! A server or a region is a circle, a client is a person, a leader has a crown, and a storage is a cylinder.

use super::chip::Fill;
use super::emblem::Emblem;
use super::geometry::{Area, Point, direction_at, octagon};
use super::label::{Label, fitting};
use super::layout::{Placement, ViewOptions};
use super::scene::{Anchor, Dash, Role, Shape};
use super::sheet::{Sheet, rounded};
use netsplit_contract::inspect::NodeStatus;

/// The place of the badges on a circle, in turns from twelve o'clock.
pub const BADGE_TURNS: f64 = 0.125;

/// The outer form of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Contour {
    Circle,
    /// A box for a node with several lines of text.
    Card,
    /// A storage.
    Cylinder,
    /// A bus.
    Capsule,
    /// A service that is no member of the cluster.
    Diamond,
    /// A node that a violation has halted.
    Octagon,
}

impl Contour {
    /// The form in an area without fill and outline, larger by `margin` on every side.
    pub fn shape(self, area: Area, margin: f64) -> Shape {
        let Placement { center, radius } = inscribed(area);
        let outer = radius + margin;
        match self {
            Contour::Circle => Shape::circle(center, outer),
            Contour::Card => rounded(area.inset(-margin), (radius * 0.42).min(12.0) + margin),
            Contour::Cylinder => cylinder(area.inset(-margin)),
            Contour::Capsule => rounded(area.inset(-margin), outer),
            Contour::Diamond => {
                let reach = outer + (outer * 0.3).min(9.0);
                Shape::polygon((0..4).map(|n| center.along(direction_at(f64::from(n) / 4.0), reach)).collect())
            }
            Contour::Octagon => Shape::polygon(octagon(center, outer * 1.04)),
        }
    }

    /// The middle of a badge on the upper edge. Negative `turns` put it on the left.
    pub fn badge_center(self, area: Area, turns: f64) -> Point {
        let Placement { center, radius } = inscribed(area);
        match self {
            Contour::Card | Contour::Cylinder | Contour::Capsule => {
                center.by(turns.signum() * area.width * 0.49, -area.height * 0.49)
            }
            _ => center.along(direction_at(turns), radius.max(15.0) + 1.0),
        }
    }

    /// The marks of a crashed or a paused node. A tiny node has them on its middle, and any other in a badge.
    pub fn status_marks(self, area: Area, status: NodeStatus, turns: f64) -> Vec<Shape> {
        let place = inscribed(area);
        let is_box = matches!(self, Contour::Card | Contour::Cylinder | Contour::Capsule);
        let is_tiny = !is_box && place.radius < Placement::LETTERED;
        let size = badge_radius(area);
        match status {
            NodeStatus::Crashed if is_tiny => vec![cross(place.center, place.radius * 0.86).outlined(Role::Ink, 1.5)],
            NodeStatus::Paused if is_tiny => badge(place.center, place.radius * 0.85, bars).into(),
            NodeStatus::Crashed => {
                let mut shapes = if is_box { Vec::new() } else { vec![hatching(place)] };
                shapes.extend(badge(self.badge_center(area, BADGE_TURNS), size, cross));
                shapes
            }
            NodeStatus::Paused => badge(self.badge_center(area, -turns), size, bars).into(),
            _ => Vec::new(),
        }
    }

    /// A dial whose hand is ahead of twelve or behind it. A clock that is off by less than a millisecond has none.
    pub fn skew_marks(self, area: Area, skew_us: i64, turns: f64) -> Vec<Shape> {
        if skew_us.unsigned_abs() < 1_000 {
            return Vec::new();
        }
        let at = self.badge_center(area, turns);
        let radius = badge_radius(area) - 1.0;
        let hand = radius - 2.5;
        vec![
            Shape::circle(at, radius).filled(Role::Paper).outlined(Role::Ink, 1.5),
            Shape::line(at, at.by(0.0, -hand)).outlined(Role::Line, 1.5),
            Shape::line(at, at.along(direction_at(if skew_us > 0 { 0.17 } else { 0.83 }), hand)).outlined(Role::Ink, 2.0),
        ]
    }
}

/// The largest circle in an area.
pub fn inscribed(area: Area) -> Placement {
    Placement { center: area.middle(), radius: area.width.min(area.height) / 2.0 }
}

fn badge_radius(area: Area) -> f64 {
    (inscribed(area).radius * 0.42).clamp(6.5, 9.5)
}

/// A dark disc with a sign.
fn badge(at: Point, radius: f64, sign: fn(Point, f64) -> Shape) -> [Shape; 2] {
    let disc = Shape::circle(at, radius).filled(Role::Ink).outlined(Role::Paper, 1.5);
    [disc, sign(at, radius * 0.4).outlined(Role::Paper, radius * 0.25)]
}

pub(crate) fn cross(at: Point, arm: f64) -> Shape {
    Shape::hatch(vec![(at.by(-arm, -arm), at.by(arm, arm)), (at.by(-arm, arm), at.by(arm, -arm))])
}

fn bars(at: Point, half: f64) -> Shape {
    let bar = |x: f64| (at.by(x * half, -half * 1.15), at.by(x * half, half * 1.15));
    Shape::hatch(vec![bar(-0.65), bar(0.65)])
}

fn hatching(Placement { center, radius }: Placement) -> Shape {
    let along = direction_at(0.125);
    let chord = |n: i32| {
        let offset = f64::from(n) * radius / 4.0;
        let middle = center.along(along.right(), offset);
        let half = (radius * radius - offset * offset).sqrt() - 1.0;
        (middle.along(along, -half), middle.along(along, half))
    };
    Shape::hatch((-3..=3).map(chord).collect()).outlined(Role::Line, 1.0).faded(0.5)
}

/// The points of the ellipse in an area, clockwise between two turns from twelve o'clock.
fn ellipse(area: Area, from: f64, to: f64) -> Vec<Point> {
    const SEGMENTS: u8 = 24;
    let point = |n: u8| {
        let way = direction_at(from + (to - from) * f64::from(n) / f64::from(SEGMENTS));
        area.middle().by(way.x * area.width / 2.0, way.y * area.height / 2.0)
    };
    (0..=SEGMENTS).map(point).collect()
}

/// The area of the ellipse on top of a cylinder.
pub fn lid(cylinder: Area) -> Area {
    Area { height: (cylinder.height * 0.28).min(26.0), ..cylinder }
}

/// The front edge of a cylinder's lid, without an outline.
pub fn lid_edge(cylinder: Area) -> Shape {
    Shape::polyline(ellipse(lid(cylinder), 0.25, 0.75))
}

fn cylinder(area: Area) -> Shape {
    let lid = lid(area);
    let mut corners = ellipse(lid, 0.75, 1.25);
    corners.extend(ellipse(Area { top: area.bottom() - lid.height, ..lid }, 0.25, 0.75));
    Shape::polygon(corners)
}

/// The lower part of a circle, up to a `share` (0 to 1) of its height.
pub fn level(place: Placement, share: f64) -> Shape {
    let surface = place.center.y + place.radius * (1.0 - 2.0 * share);
    let half_width = 2.0 * place.radius * (share * (1.0 - share)).sqrt();
    let mut corners = vec![Point::new(place.center.x + half_width, surface)];
    corners.extend(ellipse(place.area(), 0.0, 1.0).into_iter().filter(|corner| corner.y > surface));
    corners.push(Point::new(place.center.x - half_width, surface));
    Shape::polygon(corners)
}

/// The part of a timer or a lease that is `left` (0 to 1), in steps if motion is reduced.
pub fn time_left(left: f64, options: &ViewOptions) -> f64 {
    const STEPS: f64 = 4.0;
    let left = left.clamp(0.0, 1.0);
    if options.reduced_motion { (left * STEPS).ceil() / STEPS } else { left }
}

/// A ring without an outline that runs out clockwise from twelve o'clock.
pub fn time_ring(center: Point, radius: f64, left: f64, options: &ViewOptions) -> Shape {
    Shape::arc(center, radius, 1.0 - time_left(left, options).clamp(0.004, 0.996), 1.0)
}

/// The person that fills a client's circle.
pub fn person(Placement { center, radius }: Placement, ink: Role) -> Vec<Shape> {
    const RADIUS_MIN: f64 = 5.0;
    if radius < RADIUS_MIN { Vec::new() } else { Emblem::Person.shapes(center.by(0.0, -radius * 0.04), radius * 0.56, ink) }
}

/// A client's opaque circle with its person. The first shape is the circle.
pub fn client(place: Placement, is_down: bool) -> Vec<Shape> {
    let ink = if is_down { Role::Line } else { Role::Ink };
    let mut shapes = vec![Shape::circle(place.center, place.radius).filled(Role::Paper).outlined(ink, 1.5)];
    shapes.extend(person(place, ink));
    shapes
}

/// The badge of a node that holds a lock.
pub fn padlock_badge(place: Placement, hue: Role) -> Vec<Shape> {
    let at = Contour::Circle.badge_center(place.area(), BADGE_TURNS);
    let radius = (place.radius * 0.45).max(8.0);
    let mut shapes = vec![Shape::circle(at, radius).filled(Role::Paper).outlined(hue, 1.5)];
    shapes.extend(Emblem::Padlock.shapes(at.by(0.0, -0.5), radius * 0.6, hue));
    shapes
}

/// A leader's crown above the texts on its circle, which move down for it. It is left out if the circle has no room.
pub fn crown(texts: &mut [Shape], Placement { center, radius }: Placement, ink: Role) -> Vec<Shape> {
    let Some(block) = texts.iter().map(Shape::area).reduce(Area::union) else {
        return Emblem::Crown.shapes(center, radius * 0.6, ink);
    };
    let size = (radius * 0.28).clamp(4.5, 12.0).min(if texts.len() > 1 { radius * 0.2 } else { radius });
    // The lower edge of the circle may carry a capsule.
    let lowest = center.y + (radius * 0.66).min(radius - 8.0).max(7.0);
    let shift = (size * 0.75).min(lowest - block.bottom()).max(0.0);
    let middle = Point::new(center.x, block.top + shift - size * 0.95);
    if middle.y - size * 0.6 < center.y - radius * 0.92 {
        return Vec::new();
    }
    for text in texts {
        *text = text.clone().moved(0.0, shift);
    }
    Emblem::Crown.shapes(middle, size, ink)
}

/// The circle of a node, with its name.
pub struct Disc<'a> {
    pub place: Placement,
    pub fill: Fill,
    pub name: &'a str,
    /// The wordings of the line below the name, longest first.
    pub remarks: &'a [&'a str],
}

impl Disc<'_> {
    /// The opaque circle.
    pub fn circle(&self) -> Shape {
        let circle = Shape::circle(self.place.center, self.place.radius).filled(Role::Paper);
        let line = (self.place.radius / 6.0).min(2.0);
        match self.fill {
            Fill::Solid(role) => circle.filled(role),
            Fill::Tinted(role) => circle.outlined(role, line * 1.6),
            Fill::Hollow(role) => circle.outlined(role, line),
            Fill::Hatched => circle.stroked(Role::Muted, line, Dash::Dotted),
            Fill::Dashed(role) => circle.stroked(role, line, Dash::Dashed),
        }
    }

    /// Draws the circle with its name, and with the crown of a leader.
    pub fn draw(&self, sheet: &mut Sheet, emblem: Option<Emblem>) {
        sheet.push(self.circle());
        self.write(sheet, emblem);
    }

    /// Writes the name with a remark, or else alone, or else only its number. Returns whether a remark had room.
    pub(crate) fn write(&self, sheet: &mut Sheet, emblem: Option<Emblem>) -> bool {
        let Placement { center, radius } = self.place;
        let ink = match self.fill {
            Fill::Solid(_) => self.fill.ink(),
            Fill::Tinted(_) | Fill::Hollow(_) => Role::Ink,
            Fill::Hatched | Fill::Dashed(_) => Role::Muted,
        };
        let name = |share: f64| Label::new(self.name, (radius * share).floor(), ink).bold();
        let remarks = self.remarks.iter().filter(|_| radius >= Placement::TITLED);
        let titled = remarks.map(|remark| name(0.48).line(*remark, (radius * 0.28).floor().min(14.0), ink));
        let titled = fitting(titled, 2.0 * radius - 6.0, 2.0 * radius);
        let plain = [self.name, self.name.trim_start_matches(char::is_alphabetic)].map(|text| Label::new(text, 12.0, ink));
        let plain = fitting([name(0.62)].into_iter().chain(plain), 2.0 * radius - 2.0, 2.0 * radius).unwrap_or_default();
        let middle = center.by(0.0, if titled.is_some() { -4.0 } else { 0.0 });
        let mut texts = Vec::from_iter(titled.as_ref().unwrap_or(&plain).shapes(middle, Anchor::Middle));
        if emblem == Some(Emblem::Crown) {
            sheet.scene().shapes.extend(crown(&mut texts, self.place, ink));
        }
        sheet.write_shapes(texts);
        titled.is_some()
    }
}
