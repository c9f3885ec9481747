//! The part of the world that a map shows: the places in use, as large as they fit.

use super::land::{LAND, project};
use crate::traffic::PLACES;
use netsplit_drawing::geometry::{Area, Point, bounds};
use netsplit_drawing::layout::{Placement, ViewOptions};
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// The least width of the cropped part, in units of the projection. A smaller part would not be recognized.
const LEAST_SPAN: f64 = 1.5;
/// The least distance between the edges of two nodes, pixels.
const GAP: f64 = 9.0;

/// The position and the scale of the world in a picture.
#[derive(Clone, Copy)]
pub struct Atlas {
    /// The point of longitude 0 on the equator.
    origin: Point,
    /// Pixels per unit of the projection, across and down.
    scale: Point,
}

fn projected(place: u8) -> Point {
    let place = &PLACES[usize::from(place)];
    project(place.longitude, place.latitude)
}

impl Atlas {
    /// Fits places, given by their index in [`PLACES`], into an area. `flattening` is the most that the world is widened for it.
    pub fn cropped(places: impl Iterator<Item = u8>, area: Area, flattening: f64) -> Atlas {
        let (left, top, right, bottom) = bounds(places.map(projected));
        let across = area.width.max(1.0) / (right - left).max(LEAST_SPAN);
        let down = across.min(area.height.max(1.0) / (bottom - top).max(0.01));
        let scale = Point::new(across.min(down * flattening), down);
        Atlas { origin: area.middle().by(-(left + right) / 2.0 * scale.x, -(top + bottom) / 2.0 * scale.y), scale }
    }

    /// The same world through the viewer's camera.
    pub(super) fn zoomed(self, options: &ViewOptions) -> Atlas {
        let look = |unit| options.camera.look(self.at(Point::new(unit, unit)), options.width, options.height);
        let origin = look(0.0);
        Atlas { origin, scale: look(1.0).by(-origin.x, -origin.y) }
    }

    fn at(&self, projected: Point) -> Point {
        self.origin.by(projected.x * self.scale.x, projected.y * self.scale.y)
    }

    pub fn place(&self, place: u8) -> Point {
        self.at(projected(place))
    }

    /// The positions of nodes, each given by its place and radius. Nodes that would touch stand beside each other.
    pub fn spots(&self, nodes: impl Iterator<Item = (u8, f64)>, view: Area) -> Vec<Placement> {
        let mut spots: Vec<_> = nodes.map(|(place, radius)| Placement { center: self.place(place), radius }).collect();
        part(&mut spots, view);
        spots
    }

    pub fn draw_land(&self, sheet: &mut Sheet, area: Area) {
        for ring in LAND {
            let corner = |(east, north): &(i16, i16)| area.nearest(self.at(project((*east).into(), (*north).into())));
            let mut corners: Vec<Point> = ring.iter().map(corner).collect();
            corners.dedup();
            sheet.push(Shape::polygon(corners).filled(Role::Line).faded(0.2));
        }
    }
}

/// Moves nodes apart that touch each other, and none out of view: a few rounds settle it.
fn part(spots: &mut [Placement], view: Area) {
    const ROUNDS: usize = 40;
    let in_view: Vec<bool> = spots.iter().map(|spot| view.nearest(spot.center) == spot.center).collect();
    for _ in 0..ROUNDS {
        let mut moved = false;
        for b in 1..spots.len() {
            for a in 0..b {
                let (near, far) = (spots[a], spots[b]);
                let missing = near.radius + far.radius + GAP - near.center.distance(far.center);
                if missing <= 0.1 {
                    continue;
                }
                // Of two at the same point the later one goes to the right, and others a little lower, not all in one row.
                let way = near.center.by(0.0, -0.1 * a as f64).direction(far.center);
                spots[a].center = near.center.along(way, -missing / 2.0);
                spots[b].center = far.center.along(way, missing / 2.0);
                moved = true;
            }
        }
        for (spot, _) in spots.iter_mut().zip(&in_view).filter(|(_, in_view)| **in_view) {
            let edge = spot.radius + 3.0;
            let inside = |at: f64, from: f64, to: f64| at.min(to - edge).max(from + edge);
            spot.center =
                Point::new(inside(spot.center.x, view.left, view.right()), inside(spot.center.y, view.top, view.bottom()));
        }
        if !moved {
            break;
        }
    }
}
