//! A rift of closed cracks, for sides that no crack from edge to edge can part.

use super::crack::{Corner, Crack, WIDTHS, ZIGZAG};
use super::{Ground, Obstacle, Rift, clipped, size_in};
use crate::geometry::{Area, edges};

/// The radius of a box's corners, pixels.
const BOX_ROUNDING: f64 = 6.0;

/// Neighbors on one side, which share a crack.
struct Group {
    side: usize,
    area: Area,
    /// The radius of the area's corners, pixels.
    rounding: f64,
}

impl Rift {
    /// A rift whose cracks close around all obstacles that are not on the `outer` side. `None` if there are none.
    pub fn enclosing(area: Area, obstacles: Vec<Obstacle>, outer: usize) -> Option<Rift> {
        let size = (size_in(area) / 2.0).max(6.0);
        let mut grounds = Vec::new();
        for group in groups(&obstacles, outer, size) {
            let crack = group.crack(&obstacles, size);
            let outline = clipped(crack.middle(), area);
            grounds.push(Ground { side: group.side, outline, crack: Some(crack), frame: area, home: area });
        }
        if grounds.is_empty() {
            return None;
        }
        join(&mut grounds);
        grounds.push(Ground::new(outer, None, area, area));
        Some(Rift { grounds, obstacles, size, is_enclosing: true })
    }
}

/// Puts each obstacle into the first group nearby that can take it without covering anything of another side.
fn groups(obstacles: &[Obstacle], outer: usize, size: f64) -> Vec<Group> {
    let mut groups: Vec<Group> = Vec::new();
    for &Obstacle { area, side, .. } in obstacles {
        if side == outer {
            continue;
        }
        // A round node has a square area.
        let rounding = if (area.width - area.height).abs() < 1.0 { area.width / 2.0 } else { BOX_ROUNDING };
        let host = groups.iter_mut().find(|group| {
            let is_near = group.side == side && group.area.distance(area) < 6.0 * size;
            is_near && clearance(group.area.union(area), side, obstacles) > 1.0
        });
        if let Some(group) = host {
            group.area = group.area.union(area);
            group.rounding = group.rounding.min(rounding);
        } else {
            groups.push(Group { side, area, rounding });
        }
    }
    groups
}

/// The distance from an area to the nearest obstacle of another side.
fn clearance(area: Area, side: usize, obstacles: &[Obstacle]) -> f64 {
    let mut clearance = f64::MAX;
    for obstacle in obstacles {
        if obstacle.side != side {
            clearance = clearance.min(area.distance(obstacle.area));
        }
    }
    clearance
}

impl Group {
    /// The crack around the group. Near another side, it narrows and keeps to the middle of the gap.
    fn crack(&self, obstacles: &[Obstacle], size: f64) -> Crack {
        let core = self.area.inset(self.rounding);
        // A box has texts beside it, and a round node needs some ground to show.
        let distance_max = if self.rounding > BOX_ROUNDING { 1.4 * size } else { size };
        let mut corners = Vec::new();
        for (from, to) in edges(&self.area.inset(-size).corners()) {
            let steps = (from.distance(to) / (1.25 * size)).ceil() as u16;
            for step in 0..steps {
                let toward = from.towards(to, f64::from(step) / f64::from(steps));
                let across = core.nearest(toward).direction(toward);
                let on_edge = core.nearest(toward).along(across, self.rounding);
                let room = clearance(Area::around(on_edge, 0.0, 0.0), self.side, obstacles) / 2.0;
                let distance = room.clamp(size / 3.0, distance_max);
                let half_width = WIDTHS[corners.len() % WIDTHS.len()] * distance.clamp(0.7 * size, size);
                let swing = 0.7 * distance * ZIGZAG[corners.len() % ZIGZAG.len()];
                corners.push(Corner { at: on_edge.along(across, distance + swing), across, half_width });
            }
        }
        corners.push(corners[0]);
        Crack { corners }
    }
}

/// Closes each crack where it runs over another ground of its own side, so that the two grounds become one.
fn join(grounds: &mut [Ground]) {
    for own in 0..grounds.len() {
        let Some(mut crack) = grounds[own].crack.take() else { continue };
        for (other, ground) in grounds.iter().enumerate() {
            if other == own || ground.side != grounds[own].side {
                continue;
            }
            for corner in &mut crack.corners {
                if ground.contains(corner.at) {
                    corner.half_width = 0.0;
                }
            }
        }
        grounds[own].crack = Some(crack);
    }
}
