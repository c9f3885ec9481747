//! The way of a line between two bodies. A line that passed beneath a third body would seem to end there.

use super::Body;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::links::Route;

/// The distance that a line keeps from other bodies.
const CLEARANCE: f64 = 2.0;
/// Neighbors that are closer than this leave no room for a message between them.
const GAP_MIN: f64 = 34.0;
pub(super) const RIGHT: Point = Point::new(1.0, 0.0);
pub(super) const DOWN: Point = Point::new(0.0, 1.0);

/// In tiers, a line starts at the side of the box around a body and its attachment, and keeps clear of all such boxes.
pub(super) fn between_tiers(from: &Body, to: &Body, bodies: &[Body], stage: Area, flow: Point) -> Route {
    let boxed = |body: &Body| Body::card(&[body.node()], body.whole());
    between(&boxed(from), &boxed(to), &Vec::from_iter(bodies.iter().map(boxed)), stage, Some(flow))
}

/// The simplest route that touches no other body. In tiers that follow each other in the direction `flow`, lines start at the sides.
pub(super) fn between(from: &Body, to: &Body, bodies: &[Body], stage: Area, flow: Option<Point>) -> Route {
    let others: Vec<&Body> = bodies.iter().filter(|body| body.node() != from.node() && body.node() != to.node()).collect();
    let direct = Route::straight(from.edge(to.area.middle()), to.edge(from.area.middle()));
    let best = match flow.map(|flow| facing(from, to, flow)) {
        Some(Some(route)) => route,
        Some(None) if direct.from.distance(direct.to) < GAP_MIN => arc(from, to, stage).unwrap_or(direct),
        _ => direct,
    };
    if is_clear(best, &others) {
        return best;
    }
    let mut candidates: Vec<Route> = [RIGHT, DOWN].into_iter().filter_map(|axis| facing(from, to, axis)).collect();
    let straight = if flow.is_some() { best } else { candidates.first().copied().unwrap_or(direct) };
    candidates.extend(arc(from, to, stage));
    if let Some(flow) = flow
        && let Some(route) = facing(from, to, flow)
    {
        candidates.extend(detours(from, to, route, flow));
    }
    candidates.retain(|route| stage.contains(Area::around(route.at(0.5), 1.0, 1.0)));
    candidates.into_iter().find(|route| is_clear(*route, &others)).unwrap_or(straight)
}

/// Lines and ever deeper curves between several points of the facing sides, one of which may pass between the boxes of a tier.
fn detours(from: &Body, to: &Body, straight: Route, flow: Point) -> Vec<Route> {
    const SLIDES: [f64; 5] = [0.0, 0.22, -0.22, 0.44, -0.44];
    let across = flow.right();
    let breadth = |body: &Body| if flow == RIGHT { body.area.height } else { body.area.width };
    let mut routes = Vec::new();
    for depth in [0.0, 12.0, -12.0, 24.0, -24.0] {
        for start in SLIDES.map(|slide| straight.from.along(across, slide * breadth(from))) {
            for end in SLIDES.map(|slide| straight.to.along(across, slide * breadth(to))) {
                routes.push(Route { from: start, to: end, bulge: Point::default().along(across, depth) });
            }
        }
    }
    routes
}

/// The middle of one of a body's sides.
fn port(body: &Body, direction: Point) -> Point {
    body.edge(body.area.middle().along(direction, 1.0))
}

/// The line between the sides that face each other along an axis, if the bodies are apart on it.
fn facing(from: &Body, to: &Body, axis: Point) -> Option<Route> {
    let back = Point::new(-axis.x, -axis.y);
    for (way, opposite) in [(axis, back), (back, axis)] {
        let route = Route::straight(port(from, way), port(to, opposite));
        if (route.to.x - route.from.x) * way.x + (route.to.y - route.from.y) * way.y > 0.0 {
            return Some(route);
        }
    }
    None
}

/// A curve to the right of the column, or below the row, in which both bodies stand.
fn arc(from: &Body, to: &Body, stage: Area) -> Option<Route> {
    let (a, b) = (from.area.middle(), to.area.middle());
    let outward = if (a.x - b.x).abs() < 1.0 {
        RIGHT
    } else if (a.y - b.y).abs() < 1.0 {
        DOWN
    } else {
        return None;
    };
    let (from, to) = (port(from, outward), port(to, outward));
    let (share, room) = if outward == RIGHT { (0.22, stage.right() - from.x) } else { (0.06, stage.bottom() - from.y) };
    let depth = (a.distance(b) * share).clamp(10.0, 56.0).min(room - 3.0);
    Some(Route { from, to, bulge: Point::default().along(outward, depth) })
}

fn is_clear(route: Route, others: &[&Body]) -> bool {
    const SAMPLES: u8 = 24;
    let mut points = (1..SAMPLES).map(|n| route.at(f64::from(n) / f64::from(SAMPLES)));
    points.all(|at| !others.iter().any(|body| touches(body, at)))
}

fn touches(body: &Body, at: Point) -> bool {
    let is_near = body.area.overlaps(Area::around(at, CLEARANCE, CLEARANCE));
    is_near && (!body.is_round() || at.distance(body.area.middle()) < body.placement().radius + CLEARANCE)
}
