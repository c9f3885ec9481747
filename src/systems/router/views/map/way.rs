//! Curves between two places on the map.

use super::stage::Stage;
use crate::traffic::PLACES;
use netsplit_drawing::geometry::{Point, segment_distance};
use netsplit_drawing::layout::Placement;

/// The length of a curve's straight pieces, pixels.
const PIECE: f64 = 16.0;
/// Half the globe, in tenths of a degree.
const HALF_GLOBE: i32 = 1_800;

/// One end of a way: its point in the picture, and its index in [`PLACES`].
pub(super) type End = (Point, u8);

/// A curve: one line, or two if it leaves by one Pacific edge and returns by the other. Each line runs in the way's direction.
#[derive(Clone)]
pub(super) struct Way(pub(super) Vec<Vec<Point>>);

impl Way {
    /// The shorter way around the globe. `bow` is the northward distance of its middle from the straight line, as a share of
    /// its length.
    pub(super) fn new(stage: &Stage, from: End, to: End, bow: f64) -> Way {
        let longitude = |(_, place): End| PLACES[usize::from(place)].longitude;
        if (longitude(from) - longitude(to)).abs() <= HALF_GLOBE {
            return Way(vec![curve(from.0, to.0, bow)]);
        }
        let (west, east) = if longitude(from) < longitude(to) { (from.0, to.0) } else { (to.0, from.0) };
        let (left, right) = stage.edges;
        let (out, back) = (right - east.x, west.x - left);
        let y = east.y + (west.y - east.y) * out / (out + back).max(1.0) - bow * (out + back) / 2.0;
        let mut lines = vec![curve(east, Point::new(right, y), bow / 2.0), curve(Point::new(left, y), west, bow / 2.0)];
        if longitude(from) < longitude(to) {
            lines.iter_mut().for_each(|line| line.reverse());
        }
        Way(lines)
    }

    /// Points along the way, so close together that no label fits between them.
    pub(super) fn points(&self) -> impl Iterator<Item = Point> {
        let pieces = self.0.iter().flat_map(|line| line.windows(2));
        pieces.flat_map(|ends| [0.25, 0.75].map(|part| ends[0].towards(ends[1], part)))
    }

    /// The middle of its longest line.
    pub(super) fn middle(&self) -> Point {
        self.0.iter().max_by_key(|line| line.len()).map_or(Point::default(), |line| line[line.len() / 2])
    }

    /// The distance of a point from the way.
    pub(super) fn distance(&self, point: Point) -> f64 {
        let pieces = self.0.iter().flat_map(|line| line.windows(2));
        pieces.map(|ends| segment_distance(point, ends[0], ends[1])).fold(f64::MAX, f64::min)
    }

    /// Whether it passes through a node.
    pub(super) fn touches(&self, spot: &Placement) -> bool {
        self.distance(spot.center) < spot.radius + 3.0
    }
}

/// An odd number of points on a parabola.
pub fn curve(from: Point, to: Point, bow: f64) -> Vec<Point> {
    let length = from.distance(to);
    let right = from.direction(to).right();
    let north = if right.y < 0.0 || (right.y == 0.0 && right.x > 0.0) { 1.0 } else { -1.0 };
    let over = from.towards(to, 0.5).along(right, 2.0 * bow * length * north);
    let pieces = 2.0 * (length / PIECE / 2.0).ceil().clamp(1.0, 12.0);
    let at = |n: f64| from.towards(over, n / pieces).towards(over.towards(to, n / pieces), n / pieces);
    (0..=pieces as u32).map(|n| at(f64::from(n))).collect()
}
