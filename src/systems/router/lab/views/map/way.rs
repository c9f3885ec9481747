//! Curves between two places on the map.

use super::stage::Stage;
use crate::traffic::PLACES;
use netsplit_drawing::geometry::{Point, segment_distance};
use netsplit_drawing::layout::Placement;

/// The length of a curve's straight pieces, pixels.
const PIECE: f64 = 16.0;
/// The most pieces in each half of a curve.
const HALF_PIECES_MAX: f64 = 12.0;
/// Half the globe, in tenths of a degree.
const HALF_GLOBE: i32 = 1_800;
/// A way that comes nearer to a node than this touches it, pixels.
const CLEARANCE: f64 = 3.0;

/// One end of a way.
#[derive(Clone, Copy)]
pub(super) struct End {
    pub(super) point: Point,
    /// An index into [`PLACES`].
    pub(super) place: u8,
}

/// The path between two places.
#[derive(Clone)]
pub(super) struct Way {
    /// One line, or two if the way leaves by one Pacific edge and returns by the other. Each runs in the way's direction.
    pub(super) lines: Vec<Vec<Point>>,
}

impl End {
    fn longitude(self) -> i32 {
        PLACES[usize::from(self.place)].longitude
    }
}

impl Way {
    /// The shorter way around the globe. `bow` is the northward distance of its middle from the straight line, as a share of
    /// its length.
    pub(super) fn new(stage: &Stage, from: End, to: End, bow: f64) -> Way {
        if (from.longitude() - to.longitude()).abs() <= HALF_GLOBE {
            return Way { lines: vec![curve(from.point, to.point, bow)] };
        }
        if from.longitude() > to.longitude() {
            return Way { lines: across_pacific(stage, from.point, to.point, bow) };
        }
        let mut lines = across_pacific(stage, to.point, from.point, bow);
        for line in &mut lines {
            line.reverse();
        }
        Way { lines }
    }

    /// Points along the way, so close together that no label fits between them.
    pub(super) fn points(&self) -> impl Iterator<Item = Point> {
        self.pieces().flat_map(|(from, to)| [from.towards(to, 0.25), from.towards(to, 0.75)])
    }

    /// The middle of its longest line.
    pub(super) fn middle(&self) -> Point {
        let longest = self.lines.iter().max_by_key(|line| line.len());
        longest.map_or(Point::default(), |line| line[line.len() / 2])
    }

    /// The distance of a point from the way.
    pub(super) fn distance(&self, point: Point) -> f64 {
        self.pieces().map(|(from, to)| segment_distance(point, from, to)).fold(f64::MAX, f64::min)
    }

    /// Whether it passes through a node.
    pub(super) fn touches(&self, spot: &Placement) -> bool {
        self.distance(spot.center) < spot.radius + CLEARANCE
    }

    /// The ends of each straight piece.
    fn pieces(&self) -> impl Iterator<Item = (Point, Point)> {
        self.lines.iter().flat_map(|line| line.windows(2)).map(|ends| (ends[0], ends[1]))
    }
}

/// The lines from a point in the map's east to its right edge, and from its left edge to a point in the west.
fn across_pacific(stage: &Stage, east: Point, west: Point, bow: f64) -> Vec<Vec<Point>> {
    let (left, right) = stage.edges;
    let first_width = right - east.x;
    let width = first_width + (west.x - left);
    // Both lines meet their edge at the same height.
    let straight_y = east.y + (west.y - east.y) * first_width / width.max(1.0);
    let edge_y = straight_y - bow * width / 2.0;
    vec![curve(east, Point::new(right, edge_y), bow / 2.0), curve(Point::new(left, edge_y), west, bow / 2.0)]
}

/// An odd number of points on a parabola.
pub fn curve(from: Point, to: Point, bow: f64) -> Vec<Point> {
    let length = from.distance(to);
    let right = from.direction(to).right();
    let is_north_on_right = right.y < 0.0 || (right.y == 0.0 && right.x > 0.0);
    let rightward_bow = if is_north_on_right { bow } else { -bow };
    // A parabola reaches halfway to its control point.
    let control = from.towards(to, 0.5).along(right, 2.0 * rightward_bow * length);
    let pieces = 2.0 * (length / PIECE / 2.0).ceil().clamp(1.0, HALF_PIECES_MAX);
    let mut points = Vec::new();
    for n in 0..=pieces as u32 {
        let share = f64::from(n) / pieces;
        points.push(from.towards(control, share).towards(control.towards(to, share), share));
    }
    points
}
