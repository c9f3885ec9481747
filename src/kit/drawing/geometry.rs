//! Points, lines and areas, with operations that are exact to the bit on every machine.

/// A point in logical pixels: x to the right, y down.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// Distance from the left edge.
    pub x: f64,
    /// Distance from the top edge.
    pub y: f64,
}

impl Point {
    /// A point.
    pub const fn new(x: f64, y: f64) -> Point {
        Point { x, y }
    }

    /// This point moved by `dx`, `dy`.
    pub fn by(self, dx: f64, dy: f64) -> Point {
        Point { x: self.x + dx, y: self.y + dy }
    }

    /// The point `length` away in the direction of `unit`.
    pub fn along(self, unit: Point, length: f64) -> Point {
        self.by(unit.x * length, unit.y * length)
    }

    /// Distance between two points.
    pub fn distance(self, other: Point) -> f64 {
        let (dx, dy) = (other.x - self.x, other.y - self.y);
        (dx * dx + dy * dy).sqrt()
    }

    /// The point at `part` (0 to 1) of the way to `other`.
    pub fn towards(self, other: Point, part: f64) -> Point {
        self.by((other.x - self.x) * part, (other.y - self.y) * part)
    }

    /// The direction to `other`, of length 1; to the right if they are the same.
    pub fn direction(self, other: Point) -> Point {
        let length = self.distance(other);
        if length == 0.0 { Point::new(1.0, 0.0) } else { Point::new((other.x - self.x) / length, (other.y - self.y) / length) }
    }

    /// The scalar product.
    pub fn dot(self, other: Point) -> f64 {
        self.x * other.x + self.y * other.y
    }

    /// Turned by a quarter, clockwise on the screen.
    pub fn right(self) -> Point {
        Point::new(-self.y, self.x)
    }
}

/// The direction at `turns` clockwise from twelve o'clock, of length 1.
///
/// `sin` of the standard library differs between platforms in the last bit; this polynomial does not. It is exact at quarter
/// turns and elsewhere off by less than 1e-8.
pub fn direction_at(turns: f64) -> Point {
    let turns = turns - turns.floor();
    let quarter = (turns * 4.0).floor();
    let (sin, cos) = quarter_sine(turns * 4.0 - quarter);
    match quarter as u8 {
        0 => Point::new(sin, -cos),
        1 => Point::new(cos, sin),
        2 => Point::new(-sin, cos),
        _ => Point::new(-cos, -sin),
    }
}

/// Sine and cosine of `part` (0 to 1) of a right angle.
fn quarter_sine(part: f64) -> (f64, f64) {
    let small = |part: f64| {
        let x = part * std::f64::consts::FRAC_PI_2;
        let xx = x * x;
        let sin = x * (1.0 - xx / 6.0 * (1.0 - xx / 20.0 * (1.0 - xx / 42.0 * (1.0 - xx / 72.0))));
        (sin, (1.0 - sin * sin).sqrt())
    };
    // The series is short: keep it below an eighth of a turn.
    if part <= 0.5 {
        small(part)
    } else {
        let (sin, cos) = small(1.0 - part);
        (cos, sin)
    }
}

/// The box around points: left, top, right, bottom.
pub fn bounds(points: impl Iterator<Item = Point>) -> (f64, f64, f64, f64) {
    points.fold((f64::INFINITY, f64::INFINITY, f64::NEG_INFINITY, f64::NEG_INFINITY), |(left, top, right, bottom), p| {
        (left.min(p.x), top.min(p.y), right.max(p.x), bottom.max(p.y))
    })
}

/// Distance from `p` to the segment from `a` to `b`.
pub fn segment_distance(p: Point, a: Point, b: Point) -> f64 {
    p.distance(nearest_on_segment(p, a, b))
}

/// The point of the segment from `a` to `b` that is nearest to `p`.
pub(crate) fn nearest_on_segment(p: Point, a: Point, b: Point) -> Point {
    let (dx, dy) = (b.x - a.x, b.y - a.y);
    let length = dx * dx + dy * dy;
    if length == 0.0 {
        return a;
    }
    let part = ((p.x - a.x) * dx + (p.y - a.y) * dy) / length;
    a.towards(b, part.clamp(0.0, 1.0))
}

/// True if `p` is inside of the polygon.
pub(crate) fn inside(p: Point, polygon: &[Point]) -> bool {
    let mut inside = false;
    for (a, b) in edges(polygon) {
        if (a.y > p.y) != (b.y > p.y) && p.x < (b.x - a.x) * (p.y - a.y) / (b.y - a.y) + a.x {
            inside = !inside;
        }
    }
    inside
}

/// Distance from `p` to the outline of a polygon.
pub(crate) fn outline_distance(p: Point, polygon: &[Point]) -> f64 {
    edges(polygon).map(|(a, b)| segment_distance(p, a, b)).fold(f64::INFINITY, f64::min)
}

/// The edges of a closed polygon.
pub(crate) fn edges(polygon: &[Point]) -> impl Iterator<Item = (Point, Point)> + '_ {
    (0..polygon.len()).map(|i| (polygon[i], polygon[(i + 1) % polygon.len()]))
}

/// The corners of an upright octagon whose flat sides are `radius` from its center.
pub fn octagon(center: Point, radius: f64) -> Vec<Point> {
    let corner = radius * 1.0824;
    (0..8).map(|i| center.along(direction_at((i as f64 + 0.5) / 8.0), corner)).collect()
}

/// An upright rectangle.
#[derive(Clone, Copy, Debug)]
pub struct Area {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

impl Area {
    pub fn around(center: Point, half_width: f64, half_height: f64) -> Area {
        Area { left: center.x - half_width, top: center.y - half_height, width: 2.0 * half_width, height: 2.0 * half_height }
    }

    /// The top left corner.
    pub fn corner(self) -> Point {
        Point::new(self.left, self.top)
    }

    /// Clockwise from the top left.
    pub fn corners(self) -> [Point; 4] {
        [(0.0, 0.0), (self.width, 0.0), (self.width, self.height), (0.0, self.height)].map(|(x, y)| self.corner().by(x, y))
    }

    pub fn middle(self) -> Point {
        self.corner().by(self.width / 2.0, self.height / 2.0)
    }

    pub fn right(self) -> f64 {
        self.left + self.width
    }

    pub fn bottom(self) -> f64 {
        self.top + self.height
    }

    /// Smaller by a margin on every side, but at least one pixel wide and high.
    pub fn inset(self, by: f64) -> Area {
        Area::around(self.middle(), (self.width / 2.0 - by).max(0.5), (self.height / 2.0 - by).max(0.5))
    }

    /// The upper part of this height, and the rest.
    pub fn split_top(self, height: f64) -> (Area, Area) {
        (Area { height, ..self }, Area { top: self.top + height, height: self.height - height, ..self })
    }

    /// The left part of this width, and the rest.
    pub fn split_left(self, width: f64) -> (Area, Area) {
        (Area { width, ..self }, Area { left: self.left + width, width: self.width - width, ..self })
    }

    pub fn union(self, other: Area) -> Area {
        let (left, top) = (self.left.min(other.left), self.top.min(other.top));
        Area { left, top, width: self.right().max(other.right()) - left, height: self.bottom().max(other.bottom()) - top }
    }

    /// The part of another area that lies in this one.
    pub fn intersection(self, other: Area) -> Area {
        other.projected(&|corner| self.nearest(corner))
    }

    /// The area between the images of its top left and bottom right corners.
    pub fn projected(self, project: &dyn Fn(Point) -> Point) -> Area {
        let near = project(self.corner());
        let far = project(self.corner().by(self.width, self.height));
        Area { left: near.x, top: near.y, width: far.x - near.x, height: far.y - near.y }
    }

    /// The gap between two areas, which is 0 if they overlap.
    pub fn distance(self, other: Area) -> f64 {
        let own = self.nearest(other.middle());
        own.distance(other.nearest(own))
    }

    pub fn overlaps(self, other: Area) -> bool {
        self.left < other.right() && other.left < self.right() && self.top < other.bottom() && other.top < self.bottom()
    }

    pub fn contains(self, other: Area) -> bool {
        self.left <= other.left && other.right() <= self.right() && self.top <= other.top && other.bottom() <= self.bottom()
    }

    /// The point of the area that is nearest to `to`.
    pub fn nearest(self, to: Point) -> Point {
        Point::new(to.x.min(self.right()).max(self.left), to.y.min(self.bottom()).max(self.top))
    }

    /// The shortest move that brings another area inside.
    pub fn pull(self, other: Area) -> Point {
        let corner = Area { width: self.width - other.width, height: self.height - other.height, ..self }.nearest(other.corner());
        corner.by(-other.left, -other.top)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directions_are_exact_at_quarters_and_of_length_one_between() {
        assert_eq!(direction_at(0.0), Point::new(0.0, -1.0));
        assert_eq!(direction_at(0.25), Point::new(1.0, 0.0));
        assert_eq!(direction_at(0.5), Point::new(-0.0, 1.0));
        for i in 0..100 {
            let turns = i as f64 / 100.0;
            let p = direction_at(turns);
            let angle = turns * std::f64::consts::TAU;
            assert!((p.x - angle.sin()).abs() < 1e-6 && (p.y + angle.cos()).abs() < 1e-6, "{turns}");
        }
    }
}
