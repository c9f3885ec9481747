//! The signs that mean the same in every system, and on the course's cards.

use super::geometry::{Area, Point, direction_at};
use super::label::Label;
use super::scene::{Anchor, Role, Shape};
use super::sheet::Sheet;
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_contract::roles::RoleEmblem;

/// The room that an emblem takes before a name, pixels.
pub const NAME_INDENT: f64 = 16.0;
/// Outlines are given around the origin, for this radius.
const UNIT: f64 = 10.0;
const CROWN: [(f64, f64); 7] = [(-8.0, 7.0), (-10.0, -6.0), (-4.5, -1.0), (0.0, -9.0), (4.5, -1.0), (10.0, -6.0), (8.0, 7.0)];
const SHACKLE: [(f64, f64); 8] =
    [(-4.7, -2.5), (-4.7, -5.2), (-3.7, -7.6), (-1.4, -9.0), (1.4, -9.0), (3.7, -7.6), (4.7, -5.2), (4.7, -2.5)];
const TORSO: [(f64, f64); 10] = [
    (-8.0, 10.0),
    (-8.0, 5.5),
    (-7.3, 3.0),
    (-5.5, 1.2),
    (-3.0, 0.5),
    (3.0, 0.5),
    (5.5, 1.2),
    (7.3, 3.0),
    (8.0, 5.5),
    (8.0, 10.0),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Emblem {
    /// A client, or users.
    Person,
    /// A leader.
    Crown,
    /// A lock, or its holder.
    Padlock,
    /// The end of a lost message.
    Burst,
}

impl Emblem {
    /// A person for a client, and a crown for a node that is up and whose role wears one.
    pub fn of(node: &NodeView) -> Option<Emblem> {
        if node.client {
            return Some(Emblem::Person);
        }
        let is_up = matches!(node.status, NodeStatus::Running | NodeStatus::Paused);
        (is_up && node.emblem == Some(RoleEmblem::Crown)).then_some(Emblem::Crown)
    }

    /// The emblem in one color, about twice `radius` wide and high.
    pub fn shapes(self, center: Point, radius: f64, role: Role) -> Vec<Shape> {
        let scale = radius / UNIT;
        let at = |x: f64, y: f64| center.by(x * scale, y * scale);
        let outline = |corners: &[(f64, f64)]| Shape::polygon(corners.iter().map(|&(x, y)| at(x, y)).collect()).filled(role);
        match self {
            Emblem::Person => vec![Shape::circle(at(0.0, -5.5), 4.6 * scale).filled(role), outline(&TORSO)],
            Emblem::Crown => vec![outline(&CROWN)],
            Emblem::Padlock => vec![
                Shape::polyline(SHACKLE.iter().map(|&(x, y)| at(x, y)).collect()).outlined(role, 2.4 * scale),
                Shape::rect(at(-8.0, -2.5), 16.0 * scale, 12.5 * scale, 2.0 * scale).filled(role),
            ],
            // A rim of paper keeps it apart from the line or the rift on which it lies.
            Emblem::Burst => vec![star(center, radius * 1.35).filled(Role::Paper), star(center, radius).filled(role)],
        }
    }
}

fn star(center: Point, radius: f64) -> Shape {
    const CORNERS: u8 = 16;
    let corner = |n: u8| {
        let reach = if n.is_multiple_of(2) { radius } else { radius * 0.48 };
        center.along(direction_at(f64::from(n) / f64::from(CORNERS)), reach)
    };
    Shape::polygon((0..CORNERS).map(corner).collect())
}

impl Sheet {
    /// Draws an emblem and keeps labels off it. Returns its area.
    pub fn emblem(&mut self, emblem: Emblem, center: Point, radius: f64, role: Role) -> Area {
        self.scene().shapes.extend(emblem.shapes(center, radius, role));
        let area = Area::around(center, radius, radius);
        self.reserve(area);
        area
    }

    /// Writes a name in the middle of an area, after its emblem if both have room.
    pub fn write_name(&mut self, name: &Label, emblem: Option<Emblem>, area: Area, role: Role) {
        const RADIUS: f64 = 6.0;
        let Some(emblem) = emblem.filter(|_| NAME_INDENT + name.width() <= area.width) else {
            return self.write(name, area.middle(), Anchor::Middle);
        };
        self.emblem(emblem, area.middle().by(RADIUS - (NAME_INDENT + name.width()) / 2.0, 0.0), RADIUS, role);
        self.write(name, area.middle().by(NAME_INDENT / 2.0, 0.0), Anchor::Middle);
    }
}
