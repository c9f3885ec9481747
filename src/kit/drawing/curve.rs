//! Curved lines.

use super::geometry::Point;

/// The number of straight pieces in which a curve is drawn.
const PIECES: u32 = 24;

/// A cubic Bézier curve.
#[derive(Clone, Copy)]
pub struct Curve(pub [Point; 4]);

impl Curve {
    /// The curve that leaves `from` toward a corner, and reaches `to` from there.
    pub fn around(from: Point, corner: Point, to: Point) -> Curve {
        Curve([from, from.towards(corner, 2.0 / 3.0), to.towards(corner, 2.0 / 3.0), to])
    }

    pub fn at(self, part: f64) -> Point {
        let [a, b, c, d] = self.0;
        let (near, middle, far) = (a.towards(b, part), b.towards(c, part), c.towards(d, part));
        near.towards(middle, part).towards(middle.towards(far, part), part)
    }

    pub fn points(self) -> impl Iterator<Item = Point> {
        (0..=PIECES).map(move |n| self.at(f64::from(n) / f64::from(PIECES)))
    }
}
