//! The outline of a group of servers: one shape if that touches no other node, or else a disc behind each member.

use crate::base::NodeId;
use crate::drawing::geometry::{Point, direction_at, edges, inside, outline_distance};
use crate::drawing::scene::{Role, Scene, Shape};
use crate::view::cluster::frame::Frame;
use crate::view::cluster::label::Labels;

/// The number of corners in a full turn of an outline.
const CORNERS: u32 = 60;

/// All points within a distance of the members.
pub(super) struct Outline {
    /// The corners of each convex part, which are centers of servers.
    parts: Vec<Vec<Point>>,
    margin: f64,
    pub(super) middle: Point,
}

impl Outline {
    pub(super) fn around(frame: &Frame<'_>, members: &[NodeId]) -> Outline {
        let centers = Vec::from_iter(members.iter().map(|member| frame.placements[member.index()].center));
        let middle = centers.iter().fold(Point::default(), |sum, center| sum.along(*center, 1.0 / centers.len() as f64));
        let mut hull = Vec::from_iter(extremes(&centers).map(|(center, _)| center));
        hull.dedup();
        let whole = Outline { parts: vec![hull], margin: frame.placements[0].reach() + 2.0, middle };
        let mut others = frame.nodes.iter().zip(&frame.placements).filter(|(node, _)| !members.contains(&node.id));
        if others.any(|(_, other)| whole.reaches(other.center, other.radius)) {
            return Outline { parts: centers.into_iter().map(|center| vec![center]).collect(), ..whole };
        }
        whole
    }

    /// Whether a point lies inside, or at most this far outside.
    pub(super) fn reaches(&self, point: Point, distance: f64) -> bool {
        self.parts.iter().any(|part| inside(point, part) || outline_distance(point, part) < self.margin + distance)
    }

    /// Draws the tint, and an edge that leaves out the labels.
    pub(super) fn draw(&self, scene: &mut Scene, labels: &Labels, role: Role) {
        for part in &self.parts {
            let corners = Vec::from_iter(extremes(part).map(|(center, way)| center.along(way, self.margin)));
            let (short, long): (Vec<_>, Vec<_>) = edges(&corners).partition(|(from, to)| from.distance(*to) < self.margin);
            let lines = long.into_iter().flat_map(|(from, to)| labels.clear_parts(from, to)).chain(short).collect();
            scene.shapes.extend([Shape::polygon(corners).filled(role).faded(0.12), Shape::hatch(lines).outlined(role, 1.5)]);
        }
    }
}

/// For each direction, clockwise, the point that lies farthest that way.
fn extremes(points: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    (0..CORNERS).map(|n| direction_at((f64::from(n) + 0.5) / f64::from(CORNERS))).filter_map(|way| {
        let extent = |point: &Point| point.x * way.x + point.y * way.y;
        Some((*points.iter().max_by(|a, b| extent(a).total_cmp(&extent(b)))?, way))
    })
}
