//! The way of a line between two bodies. A line that passed beneath a third body would seem to end there.

use super::Body;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::links::Route;

/// The distance that a line keeps from other bodies.
const CLEARANCE: f64 = 2.0;
/// The depths of the curves that are tried, in pixels.
const BULGES: [f64; 16] =
    [10.0, -10.0, 20.0, -20.0, 30.0, -30.0, 40.0, -40.0, 50.0, -50.0, 60.0, -60.0, 70.0, -70.0, 80.0, -80.0];

/// The simplest route that touches no other body, or else the straight one.
pub(super) fn between(from: &Body, to: &Body, bodies: &[Body], stage: Area) -> Route {
    let direct = Route::straight(from.edge(to.area.middle()), to.edge(from.area.middle()));
    let others: Vec<&Body> = bodies.iter().filter(|body| body.node() != from.node() && body.node() != to.node()).collect();
    if is_clear(direct, &others) {
        return direct;
    }
    let mut candidates = facing(from, to);
    if candidates.is_empty() {
        return direct;
    }
    let straight = candidates[0];
    let right = straight.from.direction(straight.to).right();
    let arc = arc(from, to);
    candidates.extend(arc);
    candidates.extend(BULGES.map(|depth| Route { bulge: Point::default().along(right, depth), ..straight }));
    candidates.retain(|route| stage.contains(Area::around(route.at(0.5), 1.0, 1.0)));
    candidates.into_iter().find(|route| is_clear(*route, &others)).unwrap_or(straight)
}

/// The middle of one of a body's sides.
fn port(body: &Body, direction: Point) -> Point {
    body.edge(body.area.middle().along(direction, 1.0))
}

/// The lines between the sides that face each other.
fn facing(from: &Body, to: &Body) -> Vec<Route> {
    let (a, b) = (from.area, to.area);
    let directions = [
        (a.right() < b.left, Point::new(1.0, 0.0)),
        (b.right() < a.left, Point::new(-1.0, 0.0)),
        (a.bottom() < b.top, Point::new(0.0, 1.0)),
        (b.bottom() < a.top, Point::new(0.0, -1.0)),
    ];
    let ways = directions.into_iter().filter(|(is_facing, _)| *is_facing).map(|(_, way)| way);
    ways.map(|way| Route::straight(port(from, way), port(to, Point::new(-way.x, -way.y)))).collect()
}

/// A curve to the right of the column, or below the row, in which both bodies stand.
fn arc(from: &Body, to: &Body) -> Option<Route> {
    let (a, b) = (from.area.middle(), to.area.middle());
    let outward = if (a.x - b.x).abs() < 1.0 {
        Point::new(1.0, 0.0)
    } else if (a.y - b.y).abs() < 1.0 {
        Point::new(0.0, 1.0)
    } else {
        return None;
    };
    let depth = (a.distance(b) * if outward.x > 0.0 { 0.16 } else { 0.06 }).clamp(8.0, 40.0);
    Some(Route { from: port(from, outward), to: port(to, outward), bulge: Point::default().along(outward, depth) })
}

fn is_clear(route: Route, others: &[&Body]) -> bool {
    const SAMPLES: u8 = 24;
    let mut points = (1..SAMPLES).map(|n| route.at(f64::from(n) / f64::from(SAMPLES)));
    points.all(|at| !others.iter().any(|body| touches(body, at)))
}

fn touches(body: &Body, at: Point) -> bool {
    let is_near = body.area.overlaps(Area::around(at, CLEARANCE, CLEARANCE));
    is_near && (!body.is_round || at.distance(body.area.middle()) < body.placement().radius + CLEARANCE)
}
