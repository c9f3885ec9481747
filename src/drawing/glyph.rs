//! The outline of a message in flight.

use super::geometry::Point;
use super::scene::Shape;
use netsplit_node::Shape as Glyph;

/// A square, a circle or a diamond that looks about twice `half` wide.
pub fn glyph(glyph: Glyph, at: Point, half: f64) -> Shape {
    match glyph {
        Glyph::Data => Shape::rect(at.by(-half * 0.86, -half * 0.86), half * 1.72, half * 1.72, 1.5),
        Glyph::Control => Shape::circle(at, half * 0.95),
        Glyph::Election => {
            let corner = half * 1.22;
            Shape::polygon(vec![at.by(0.0, -corner), at.by(corner, 0.0), at.by(0.0, corner), at.by(-corner, 0.0)])
        }
    }
}
