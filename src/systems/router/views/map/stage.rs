//! Where things are on the map.

use super::MapInput;
use super::foot::Foot;
use super::land::{LAND, project};
use crate::drawing::geometry::Point;
use crate::drawing::layout::{Camera, NARROW, Placement, ViewOptions};
use crate::drawing::scene::{Role, Scene, Shape};
use crate::systems::router::traffic::PLACES;

/// A part of the world, as [`project`] gives places: left, top, right, bottom.
type Part = (f64, f64, f64, f64);

/// All coasts but the farthest north and south.
const WORLD: Part = (-2.2, -1.42, 2.6, 1.0);
/// On narrow stages: where there are places, with a little room around, and above for the cards of the north.
const PLACED: Part = (-2.0, -1.5, 2.36, 0.8);
/// Between the edges of two nodes: some of what is between them is seen.
const GAP: f64 = 8.0;

/// The part of the picture in which the map is.
pub(super) struct Stage {
    width: f64,
    height: f64,
    /// Where the foot begins.
    pub(super) bottom: f64,
    part: Part,
    scale: f64,
    camera: Camera,
}

impl Stage {
    pub(super) fn new(options: &ViewOptions, foot: f64) -> Stage {
        let &ViewOptions { width, height, camera, .. } = options;
        let bottom = (height - foot).max(1.0);
        let part = if width < NARROW { PLACED } else { WORLD };
        let scale = (width / (part.2 - part.0)).min(bottom / (part.3 - part.1));
        Stage { width, height, bottom, part, scale, camera }
    }

    pub(super) fn is_narrow(&self) -> bool {
        self.width < NARROW
    }

    pub(super) fn width(&self) -> f64 {
        self.width
    }

    /// Where a place is, by tenths of a degree to the east and north.
    fn at(&self, east: i32, north: i32) -> Point {
        let (left, top, right, bottom) = self.part;
        let p = project(east, north);
        let x = self.width / 2.0 + (p.x - (left + right) / 2.0) * self.scale;
        let y = self.bottom / 2.0 + (p.y - (top + bottom) / 2.0) * self.scale;
        self.camera.look(Point::new(x, y), self.width, self.height)
    }

    /// Whether a point is in view, and not beneath the foot.
    pub(super) fn sees(&self, p: Point) -> bool {
        (0.0..=self.width).contains(&p.x) && (0.0..=self.bottom).contains(&p.y)
    }

    pub(super) fn draw_land(&self, scene: &mut Scene) {
        for ring in LAND {
            let corners: Vec<Point> = ring.iter().map(|(east, north)| self.at((*east).into(), (*north).into())).collect();
            scene.push(Shape::polygon(corners).filled(Role::Line).faded(0.24));
        }
    }
}

/// Where every node stands, by number. At places where there are several they stand beside each other.
pub(super) fn spots(input: &MapInput<'_>, stage: &Stage, foot: &Foot) -> Vec<Placement> {
    let (region, users, single) = if stage.is_narrow() { (7.0, 4.5, 3.5) } else { (10.0, 6.0, 4.5) };
    let traffic = input.traffic;
    let regions = traffic.regions.iter().map(|at| (at.node, at.place, region));
    let all_users = traffic.users.iter().map(|at| (at.node, at.place, if at.is_single { single } else { users }));
    let (nodes, mut placed): (Vec<_>, Vec<Placement>) = regions
        .chain(all_users)
        .map(|(node, place, radius)| {
            let place = &PLACES[usize::from(place)];
            (node, Placement { center: stage.at(place.longitude, place.latitude), radius })
        })
        .unzip();
    part(&mut placed, stage);
    let mut spots = vec![Placement { center: Point::new(-100.0, -100.0), radius: 0.0 }; input.names.cluster.nodes()];
    for (node, spot) in nodes.into_iter().zip(placed).chain(foot.spots(stage)) {
        if let Some(at) = spots.get_mut(node.index()) {
            *at = spot;
        }
    }
    spots
}

/// Moves nodes apart that touch each other, and none out of view: a few rounds settle it.
fn part(spots: &mut [Placement], stage: &Stage) {
    const ROUNDS: usize = 40;
    let in_view: Vec<bool> = spots.iter().map(|spot| stage.sees(spot.center)).collect();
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
            let inside = |at: f64, extent: f64| at.clamp(edge, (extent - edge).max(edge));
            spot.center = Point::new(inside(spot.center.x, stage.width), inside(spot.center.y, stage.bottom));
        }
        if !moved {
            break;
        }
    }
}
