//! A partition in a cluster picture: a ground for each side, and jagged cracks between them.
//!
//! One crack after the other splits a side off the rest, so an earlier ground lies on top of the later ones. [`Rift::around`] leaves
//! all nodes in their places. Where it finds no way, a layout moves the sides into panels, and [`Rift::between`] parts those.
//! If the nodes cannot move, [`Rift::enclosing`] closes a crack around them.
//!
//! The line that a reader has drawn is a display option, so it changes no run and no link.

mod crack;
mod enclosure;
mod level;
mod map;
mod paint;
#[cfg(test)]
mod tests;

pub(crate) use level::draw_level;
pub use paint::{draw_break, draw_level_crack, tint};

use crate::arrangement::Panel;
use crate::geometry::{self, Area, Point};
use crate::layout::ViewOptions;
use crate::links::Route;
use crack::{Crack, Line, Task};
use netsplit_base::sorted;

/// The id of the shape on which a press heals the partition.
pub const ID: &str = "rift";
/// A partition with more sides always moves them into panels.
const SIDES_IN_PLACE_MAX: usize = 4;

/// Something that must stay on its side.
#[derive(Clone, Copy, Debug)]
pub struct Obstacle {
    pub area: Area,
    pub side: usize,
    /// False for what only stands beside a node.
    pub is_node: bool,
}

/// The sides of a partition on the stage.
#[derive(Clone, Debug)]
pub struct Rift {
    /// The topmost first.
    grounds: Vec<Ground>,
    obstacles: Vec<Obstacle>,
    /// Half the greatest width of a crack, pixels.
    size: f64,
    /// Whether its cracks are closed. Their grounds have no room for labels, and a side may have several.
    pub is_enclosing: bool,
}

/// The ground of one side.
#[derive(Clone, Debug)]
struct Ground {
    side: usize,
    outline: Vec<Point>,
    /// The crack that splits it off the later grounds. The last one has none.
    crack: Option<Crack>,
    /// The area to which it and its crack are cut.
    frame: Area,
    /// The area in whose corners its label looks for a place.
    home: Area,
}

impl Rift {
    /// A rift that leaves every obstacle on its side, of which there are `sides`. It follows the line that the reader drew, if that
    /// parts them. `None` if the sides are too entangled.
    pub fn around(area: Area, obstacles: Vec<Obstacle>, sides: usize, options: &ViewOptions) -> Option<Rift> {
        let is_seen = |side: usize| obstacles.iter().any(|obstacle| obstacle.side == side);
        if !(2..=SIDES_IN_PLACE_MAX).contains(&sides) || !(0..sides).all(is_seen) {
            return None;
        }
        let size = size_in(area);
        let mut grounds = Vec::new();
        let mut remaining = obstacles.clone();
        for _ in 1..sides {
            let (side, crack) = next_crack(&remaining, area, size, options.drawn_line())?;
            remaining.retain(|obstacle| obstacle.side != side);
            grounds.push(Ground::new(side, Some(crack), area, area));
        }
        grounds.push(Ground::new(remaining[0].side, None, area, area));
        Some(Rift { grounds, obstacles, size, is_enclosing: false })
    }

    /// The rift between panels that stand in rows. It runs through a bridge's panel. `None` unless two of them are sides.
    pub fn between(panels: &[Panel], obstacles: Vec<Obstacle>) -> Option<Rift> {
        let sides = Vec::from_iter(panels.iter().filter_map(|panel| Some((panel.side?, panel.area))));
        let [(_, first), (_, second), ..] = sides[..] else { return None };
        let whole = sides.iter().map(|(_, area)| *area).fold(first, Area::union);
        let gap = f64::max(second.left - first.right(), second.top - first.bottom());
        let size = (gap / 2.0 + 3.0).clamp(6.0, 18.0);
        let mut grounds = Vec::new();
        for (n, &(side, area)) in sides.iter().enumerate() {
            // The room between a band's nodes belongs to its arrows and notes, so its label stays at its head.
            let home = if panels[0].is_band { area.split_top((area.height * 0.13).clamp(22.0, 60.0)).0 } else { area };
            let Some(&(next_side, next)) = sides.get(n + 1) else {
                grounds.push(Ground::new(side, None, whole, home));
                break;
            };
            let (line, frame) = if next.top == area.top {
                let x = area.right().midpoint(next.left);
                (Line::through(Point::new(x, 1.0), Point::new(x, 0.0)), Area { top: area.top, height: area.height, ..whole })
            } else {
                let y = area.bottom().midpoint(next.top);
                (Line::through(Point::new(0.0, y), Point::new(1.0, y)), whole)
            };
            let near =
                Vec::from_iter(obstacles.iter().copied().filter(|obstacle| obstacle.side == side || obstacle.side == next_side));
            let crack = Task { side, obstacles: &near, area: frame, size }.crack_along(line);
            grounds.push(Ground::new(side, Some(crack), frame, home));
        }
        Some(Rift { grounds, obstacles, size, is_enclosing: false })
    }

    /// Whether the line that the reader drew parts the nodes among these obstacles into their two sides.
    pub(crate) fn is_drawn(obstacles: &[Obstacle], options: &ViewOptions) -> bool {
        let task = Task { side: 0, obstacles, area: Area::around(Point::default(), 0.0, 0.0), size: 0.0 };
        options.drawn_line().is_some_and(|(from, to)| task.oriented(from, to).is_some())
    }

    /// The same rift, whose labels keep off these obstacles instead.
    pub(crate) fn with_obstacles(self, obstacles: Vec<Obstacle>) -> Rift {
        Rift { obstacles, ..self }
    }

    /// The side on whose ground a point lies.
    pub fn side_at(&self, point: Point) -> Option<usize> {
        self.grounds.iter().find(|ground| ground.contains(point)).map(|ground| ground.side)
    }

    /// Whether an area lies on one side's ground, clear of the cracks.
    pub fn holds(&self, side: usize, area: Area) -> bool {
        let is_on_ground = area.corners().into_iter().all(|corner| self.side_at(corner) == Some(side));
        is_on_ground && !self.cracks().iter().any(|crack| crack.overlaps(area))
    }

    /// The part of a route, from 0 to 1, after which it reaches the edge of the side on which it starts. `None` if it ends there too.
    pub fn edge(&self, route: Route) -> Option<f64> {
        const HALVINGS: usize = 8;
        let own = self.side_at(route.from);
        if self.side_at(route.to) == own {
            return None;
        }
        let mut inside = 0.0_f64;
        let mut outside = 1.0;
        for _ in 0..HALVINGS {
            let part = inside.midpoint(outside);
            if self.side_at(route.at(part)) == own {
                inside = part;
            } else {
                outside = part;
            }
        }
        Some((inside - self.size / route.from.distance(route.to).max(1.0)).max(0.0))
    }

    /// Moves every point, as a camera does.
    pub fn project(&mut self, project: &dyn Fn(Point) -> Point) {
        for ground in &mut self.grounds {
            ground.frame = ground.frame.projected(project);
            ground.home = ground.home.projected(project);
            for point in &mut ground.outline {
                *point = project(*point);
            }
            for corner in ground.crack.iter_mut().flat_map(|crack| &mut crack.corners) {
                corner.at = project(corner.at);
            }
        }
        for obstacle in &mut self.obstacles {
            obstacle.area = obstacle.area.projected(project);
        }
    }

    /// Small squares that cover the dark middle of all cracks, where no earlier ground hides them.
    fn cracks(&self) -> Vec<Area> {
        let mut areas = Vec::new();
        for (n, ground) in self.grounds.iter().enumerate() {
            let Some(crack) = &ground.crack else { continue };
            for pair in crack.corners.windows(2) {
                let half = pair[0].half_width * paint::DARK_PART + 2.0;
                for at in [pair[0].at, pair[0].at.towards(pair[1].at, 0.5)] {
                    let is_hidden = self.grounds[..n].iter().any(|above| above.contains(at));
                    if pair[0].half_width > 0.0 && ground.frame.nearest(at) == at && !is_hidden {
                        areas.push(Area::around(at, half, half));
                    }
                }
            }
        }
        areas
    }
}

/// Half the greatest width of a crack through an area, pixels.
fn size_in(area: Area) -> f64 {
    (area.width.min(area.height) / 22.0).clamp(9.0, 20.0)
}

/// Finds a side that one crack can split off all others.
fn next_crack(obstacles: &[Obstacle], area: Area, size: f64, drawn: Option<(Point, Point)>) -> Option<(usize, Crack)> {
    let sides = sorted::distinct(obstacles.iter().map(|obstacle| obstacle.side).collect());
    for &side in &sides[..if sides.len() == 2 { 1 } else { sides.len() }] {
        let task = Task { side, obstacles, area, size };
        let drawn = drawn.and_then(|(from, to)| task.oriented(from, to));
        if let Some(line) = drawn.or_else(|| task.best_line()) {
            return Some((side, task.crack_along(line)));
        }
    }
    None
}

impl Ground {
    fn new(side: usize, crack: Option<Crack>, frame: Area, home: Area) -> Ground {
        let outline = match &crack {
            Some(crack) => clipped(crack.left(2.0 * (frame.width + frame.height)), frame),
            None => rounded_outline(frame),
        };
        Ground { side, outline, crack, frame, home }
    }

    fn contains(&self, point: Point) -> bool {
        geometry::inside(point, &self.outline)
    }
}

/// The outline of an area with round corners, clockwise.
fn rounded_outline(area: Area) -> Vec<Point> {
    let radius = (area.width.min(area.height) / 8.0).min(14.0);
    let mut points = Vec::new();
    for (quarter, center) in (0..).zip(area.inset(radius).corners()) {
        for step in 0..4 {
            let turns = (f64::from(quarter + 3) + f64::from(step) / 3.0) / 4.0;
            points.push(center.along(geometry::direction_at(turns), radius));
        }
    }
    points
}

/// The part of a polygon that lies in an area with round corners, by the algorithm of Sutherland and Hodgman.
fn clipped(mut polygon: Vec<Point>, area: Area) -> Vec<Point> {
    for (start, end) in geometry::edges(&rounded_outline(area)) {
        let inward = start.direction(end).right();
        let depth = |point: Point| point.by(-start.x, -start.y).dot(inward);
        let mut kept = Vec::new();
        for (from, to) in geometry::edges(&polygon) {
            if depth(from) >= 0.0 {
                kept.push(from);
            }
            if (depth(from) >= 0.0) != (depth(to) >= 0.0) {
                kept.push(from.towards(to, depth(from) / (depth(from) - depth(to))));
            }
        }
        polygon = kept;
    }
    polygon
}
