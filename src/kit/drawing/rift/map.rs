//! The rift on a map, whose nodes cannot leave their places.

use super::crack::{Line, Task};
use super::{Ground, Obstacle, Rift, size_in};
use crate::geometry::{Area, Point, edges};
use crate::layout::ViewOptions;
use crate::links::Route;
use netsplit_base::sorted;

impl Rift {
    /// A rift between those sides that have an obstacle. If they are entangled, it encloses all but the side with the most nodes.
    /// `None` for a single side.
    pub fn on_map(area: Area, mut obstacles: Vec<Obstacle>, options: &ViewOptions) -> Option<Rift> {
        let sides = sorted::distinct(obstacles.iter().map(|obstacle| obstacle.side).collect());
        for obstacle in &mut obstacles {
            obstacle.side = sides.partition_point(|side| *side < obstacle.side);
        }
        if sides.len() == 2
            && !Rift::is_drawn(&obstacles, options)
            && let Some(rift) = Rift::notch(area, &obstacles)
        {
            return Some(rift);
        }
        if let Some(rift) = Rift::around(area, obstacles.clone(), sides.len(), options) {
            return Some(rift);
        }
        let mut largest = 0;
        for side in 1..sides.len() {
            if node_count(&obstacles, side) > node_count(&obstacles, largest) {
                largest = side;
            }
        }
        Rift::enclosing(area, obstacles, largest)
    }

    /// A crack that comes in from an edge and passes around a node that is alone on its side. It spares the rest of the world.
    fn notch(area: Area, obstacles: &[Obstacle]) -> Option<Rift> {
        let size = size_in(area);
        let side = (0..2).find(|side| node_count(obstacles, *side) == 1)?;
        let task = Task { side, obstacles, area, size };
        let outside = area.inset(-3.0 * size).corners();
        let mut lines = edges(&outside).map(|(from, to)| Line::through(from, to));
        let crack = task.crack_along(lines.find(|line| task.has_room_along(*line))?);
        let grounds = vec![Ground::new(side, Some(crack), area, area), Ground::new(1 - side, None, area, area)];
        Some(Rift { grounds, obstacles: obstacles.to_vec(), size, is_enclosing: false })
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

fn node_count(obstacles: &[Obstacle], side: usize) -> usize {
    obstacles.iter().filter(|obstacle| obstacle.is_node && obstacle.side == side).count()
}
