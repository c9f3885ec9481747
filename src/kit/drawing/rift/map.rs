//! The rift on a map, whose nodes cannot leave their places.

use super::crack::{Line, Task};
use super::{Ground, Obstacle, Rift, size_in};
use crate::geometry::{Area, Point, edges};
use crate::layout::ViewOptions;
use crate::links::Route;
use netsplit_base::sorted;

impl Rift {
    /// A rift between those sides that have an obstacle. Where they stand too close, it passes beneath the edges of nodes.
    /// `None` for a single side, and if the sides are too entangled.
    pub fn on_map(area: Area, mut obstacles: Vec<Obstacle>, options: &ViewOptions) -> Option<Rift> {
        let sides = sorted::distinct(obstacles.iter().map(|obstacle| obstacle.side).collect());
        for obstacle in &mut obstacles {
            obstacle.side = sides.partition_point(|side| *side < obstacle.side);
        }
        if let Some(rift) = Rift::of_places(area, &obstacles, sides.len(), options) {
            return Some(rift);
        }
        obstacles.retain(|obstacle| obstacle.is_node);
        for obstacle in &mut obstacles {
            obstacle.area = Area::around(obstacle.area.middle(), 2.0, 2.0);
        }
        Rift::of_places(area, &obstacles, sides.len(), options)
    }

    fn of_places(area: Area, obstacles: &[Obstacle], sides: usize, options: &ViewOptions) -> Option<Rift> {
        if sides == 2
            && !Rift::is_drawn(obstacles, options)
            && let Some(rift) = Rift::notch(area, obstacles)
        {
            return Some(rift);
        }
        Rift::around(area, obstacles.to_vec(), sides, options)
    }

    /// A crack that comes in from an edge and passes around a node that is alone on its side. It spares the rest of the world.
    fn notch(area: Area, obstacles: &[Obstacle]) -> Option<Rift> {
        let size = size_in(area);
        let is_alone = |side: &usize| obstacles.iter().filter(|obstacle| obstacle.is_node && obstacle.side == *side).count() == 1;
        let side = (0..2).find(is_alone)?;
        let task = Task { side, obstacles, area, size };
        let outside = area.inset(-3.0 * size).corners();
        let mut lines = edges(&outside).map(|(from, to)| Line::through(from, to));
        let crack = task.crack_along(lines.find(|line| task.has_room_along(*line))?);
        let grounds = vec![Ground::new(side, Some(crack), area, area), Ground::new(1 - side, None, area, area)];
        Some(Rift { grounds, obstacles: obstacles.to_vec(), size })
    }

    /// Shortens a line so that it ends before the first crack. Returns whether it met one.
    pub fn stop(&self, line: &mut Vec<Point>) -> bool {
        for n in 1..line.len() {
            let route = Route::straight(line[n - 1], line[n]);
            if self.side_at(route.from).is_some()
                && self.side_at(route.to).is_some()
                && let Some(part) = self.edge(route)
            {
                line.truncate(n);
                line.push(route.at(part));
                return true;
            }
        }
        false
    }
}
