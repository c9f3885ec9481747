//! The faults of all views with lanes.
//!
//! A partition is a rift between the lanes of its sides, from the time of its cut to that of its repair. A cut that the lanes cannot
//! show as sides is a thin crack. A crash, a pause or a clock skew is a hatched band.

use super::TimeAxis;
use crate::actors::Actors;
use crate::chip::Fill;
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::rift;
use crate::scene::Role;
use crate::sheet::{Sheet, rounded};
use netsplit_base::NodeId;

/// The least width of a rift, pixels.
const WIDTH_MIN: f64 = 16.0;
/// The greatest height of a thin crack, pixels.
const CRACK_HEIGHT: f64 = 14.0;
/// The distance by which a lasting rift passes the cursor, so that it shows from its first moment, pixels.
pub const LEAD: f64 = 56.0;
/// The distance from a rift's middle to the tips of its dark part, as a multiple of its size.
const REACH: f64 = 1.2;

/// A period in which the same links are cut. Times are in microseconds.
#[derive(Clone, Debug)]
pub struct Partition {
    pub from_us: u64,
    /// `u64::MAX` if it lasts at the cursor.
    pub until_us: u64,
    /// Empty if all nodes still reach each other somehow, as after a cut of one link.
    pub sides: Vec<Vec<NodeId>>,
    /// The nodes outside the largest side or, without sides, one end of the cut links.
    pub apart: Vec<NodeId>,
    /// Its name: `S1 cut off`.
    pub text: String,
}

/// A fault in the picture that has yet to get its name.
#[derive(Clone, Debug)]
pub struct Mark {
    pub text: String,
    /// The band, or the strip of the first crack.
    pub area: Area,
    /// Whether it names nodes above that strip, so that its name belongs there too.
    pub is_about_upper: bool,
}

impl Mark {
    pub fn new(text: String, area: Area) -> Mark {
        Mark { text, area, is_about_upper: false }
    }
}

/// The place of a node. Several nodes may share one.
#[derive(Clone, Copy, Debug)]
pub struct Lane {
    pub node: NodeId,
    /// The y of the lane's middle.
    pub y: f64,
    /// The y at which a rift passes above the lane.
    pub border: f64,
}

/// The lanes of a view, between which rifts run.
#[derive(Clone, Debug)]
pub struct Lanes {
    /// The ground that a rift divides.
    pub area: Area,
    /// Half the greatest width of a rift, pixels.
    pub size: f64,
    /// From top to bottom.
    pub lanes: Vec<Lane>,
}

impl Lanes {
    /// Lanes of equal height for the first nodes.
    pub fn even(area: Area, count: usize) -> Lanes {
        let pitch = area.height / count.max(1) as f64;
        let mut lanes = Vec::new();
        for index in 0..count {
            let border = area.top + pitch * index as f64;
            lanes.push(Lane { node: NodeId(index as u16), y: border + pitch / 2.0, border });
        }
        Lanes { area, size: (pitch / 13.0 + 3.0).clamp(6.0, 15.0), lanes }
    }

    /// The y of each border between two sides, from the top. Empty unless each lane is on exactly one side.
    pub fn borders(&self, sides: &[Vec<NodeId>]) -> Vec<f64> {
        let side_of = |lane: Lane| sides.iter().position(|side| side.contains(&lane.node));
        let mut borders = Vec::new();
        for pair in self.lanes.windows(2) {
            let (Some(upper), Some(lower)) = (side_of(pair[0]), side_of(pair[1])) else { return Vec::new() };
            if upper == lower {
                continue;
            }
            if pair[0].y == pair[1].y {
                return Vec::new();
            }
            borders.push(pair[1].border);
        }
        borders
    }

    /// The y at which a message meets the first rift on its way, if one lasts between the times of its sending and its end.
    pub fn edge(&self, partitions: &[Partition], (sent_us, end_us): (u64, u64), from_y: f64, to_y: f64) -> Option<f64> {
        let mut borders = Vec::new();
        for partition in partitions.iter().filter(|partition| partition.from_us <= end_us && sent_us <= partition.until_us) {
            borders.extend(self.borders(&partition.sides));
        }
        let on_way = borders.into_iter().filter(|y| from_y.min(to_y) < *y && *y < from_y.max(to_y));
        if from_y < to_y { Some(on_way.reduce(f64::min)? - self.size) } else { Some(on_way.reduce(f64::max)? + self.size) }
    }

    /// Lets the reader cut between the lanes, and shows the partition that they are preparing. Returns whether there is one.
    pub fn draw_draft(&self, sheet: &mut Sheet, actors: Actors<'_>) -> bool {
        for lane in &self.lanes {
            actors.stand(sheet.scene(), lane.node, Area { left: 0.0, top: lane.y, width: actors.options.width, height: 0.0 });
        }
        let Some(sides) = &actors.options.draft else { return false };
        let borders = self.borders(sides);
        if !borders.is_empty() {
            rift::draw_level(sheet, actors, self.area, &borders, self.size, true);
            return true;
        }
        for lane in &self.lanes {
            if let Some(side) = sides.iter().position(|side| side.contains(&lane.node)) {
                sheet.tint_side(Area { top: lane.y - self.size, height: 2.0 * self.size, ..self.area }, side);
            }
        }
        true
    }

    /// Draws partitions, or else the one that the reader is preparing. They must be the first thing in the lanes, because their
    /// ground is opaque. `x` places a time, and gives the right end of a lasting rift for `u64::MAX`.
    pub fn draw(&self, sheet: &mut Sheet, actors: Actors<'_>, partitions: &[Partition], x: &dyn Fn(u64) -> f64) -> Vec<Mark> {
        let mut marks = Vec::new();
        if self.draw_draft(sheet, actors) {
            return marks;
        }
        for (index, partition) in partitions.iter().enumerate() {
            let left = x(partition.from_us);
            let period = Area { left, width: (x(partition.until_us) - left).max(WIDTH_MIN), ..self.area };
            let borders = self.borders(&partition.sides);
            let y = borders.first().copied().unwrap_or_else(|| self.border_beside(&partition.apart));
            let area = Area { top: y - REACH * self.size, height: 2.0 * REACH * self.size, ..period };
            sheet.describe(area, || format!("partition:{index}"), || partition.text.clone());
            if borders.is_empty() {
                sheet.crack(area);
            } else {
                rift::draw_level(sheet, actors, period, &borders, self.size, partition.until_us == u64::MAX);
            }
            if partition.until_us < u64::MAX {
                sheet.mark_repair(partition.until_us, area);
            }
            let is_about_upper = self.lanes.first().is_some_and(|lane| partition.apart.contains(&lane.node));
            marks.push(Mark { text: partition.text.clone(), area, is_about_upper });
        }
        marks
    }

    /// The same for those partitions that a time axis shows.
    pub fn draw_on(&self, sheet: &mut Sheet, actors: Actors<'_>, partitions: &[Partition], axis: &TimeAxis) -> Vec<Mark> {
        let (first_us, last_us) = axis.span();
        let mut shown = partitions.to_vec();
        shown.retain(|partition| partition.from_us as f64 <= last_us && partition.until_us as f64 > first_us);
        let end = (axis.x(actors.now_us) + LEAD).min(self.area.right());
        self.draw(sheet, actors, &shown, &|at_us| if at_us == u64::MAX { end } else { axis.x(at_us as f64) })
    }

    /// A border of the first lane among these nodes, or the top if none has a lane.
    fn border_beside(&self, nodes: &[NodeId]) -> f64 {
        let index = self.lanes.iter().position(|lane| nodes.contains(&lane.node));
        index.and_then(|index| self.lanes.get(index.max(1))).map_or(self.area.top, |lane| lane.border)
    }
}

impl Sheet {
    /// Draws a thin crack along a strip, and keeps labels off it.
    pub fn crack(&mut self, strip: Area) {
        let height = strip.height.clamp(6.0, CRACK_HEIGHT);
        let area = Area { top: strip.middle().y - height / 2.0, height, width: strip.width.max(WIDTH_MIN), ..strip };
        rift::draw_level_crack(self.scene(), area);
        self.room.cracks.push(area.inset(1.0));
    }

    /// Draws the band of a crash, a pause or a clock skew. The reader can drag its end, if it has been repaired.
    pub fn fault_band(&mut self, area: Area, repaired_us: Option<u64>) {
        const OUTLINED_HEIGHT_MAX: f64 = 60.0;
        // A higher band is the background of other things.
        if area.height > OUTLINED_HEIGHT_MAX {
            self.push(rounded(area, 0.0).filled(Role::Line).faded(0.08));
            self.hatch(area);
        } else {
            self.panel(area, Fill::Hatched);
        }
        if let Some(at_us) = repaired_us {
            self.mark_repair(at_us, area);
        }
    }

    /// Names a fault below, above or before its strip, or else after it. Returns whether there was room.
    pub fn name_fault(&mut self, mark: &Mark, size: f64) -> bool {
        const GAP: f64 = 6.0;
        let strip = mark.area;
        let label = Label::new(&mark.text, size, Role::Ink).bold();
        let half = label.width() / 2.0;
        let y = strip.middle().y;
        let aside = (strip.height + label.height()) / 2.0 + 3.0;
        let aside = if mark.is_about_upper { -aside } else { aside };
        let mut places = Vec::new();
        for x in [strip.middle().x, strip.right() - half, strip.left + half] {
            places.extend([Point::new(x, y + aside), Point::new(x, y - aside)]);
        }
        places.push(Point::new(strip.left - half - GAP, y));
        self.label_clear(&label, &places) || self.label_clear(&label, &[Point::new(strip.right() + half + GAP, y)])
    }

    /// Names a rift beside its strip, or else on a plate in its middle.
    pub fn name_rift(&mut self, mark: &Mark, size: f64) {
        if self.name_fault(mark, size) {
            return;
        }
        let Mark { text, area, .. } = mark;
        let label = Label::new(text, size, Role::Ink).bold();
        let plate = Area::around(area.middle(), label.width() / 2.0 + 4.0, label.height() / 2.0);
        if plate.width + WIDTH_MIN <= area.width && !self.has_text_on(plate) {
            self.panel(plate, Fill::Solid(Role::Paper));
            self.write_rimmed(&label, plate.middle());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lanes() -> Lanes {
        Lanes::even(Area { left: 0.0, top: 0.0, width: 400.0, height: 300.0 }, 3)
    }

    fn sides(sides: &[&[u16]]) -> Vec<Vec<NodeId>> {
        sides.iter().map(|side| side.iter().copied().map(NodeId).collect()).collect()
    }

    #[test]
    fn a_rift_runs_wherever_neighbors_are_on_different_sides() {
        assert_eq!(lanes().borders(&sides(&[&[0, 1], &[2]])), [200.0]);
        assert_eq!(lanes().borders(&sides(&[&[0, 2], &[1]])), [100.0, 200.0]);
    }

    #[test]
    fn a_bridge_or_a_lane_on_both_sides_leaves_no_place_for_a_rift() {
        assert!(lanes().borders(&sides(&[&[0], &[2]])).is_empty());
        let mut shared = lanes();
        shared.lanes[2] = Lane { node: NodeId(2), ..shared.lanes[1] };
        assert!(shared.borders(&sides(&[&[0, 2], &[1]])).is_empty());
    }

    #[test]
    fn a_message_ends_at_the_near_edge_of_the_first_rift() {
        let lanes = lanes();
        let all = [Partition { from_us: 10, until_us: 20, sides: sides(&[&[0, 2], &[1]]), apart: vec![], text: String::new() }];
        assert_eq!(lanes.edge(&all, (5, 15), 50.0, 250.0), Some(100.0 - lanes.size));
        assert_eq!(lanes.edge(&all, (5, 15), 250.0, 50.0), Some(200.0 + lanes.size));
        assert_eq!(lanes.edge(&all, (21, 25), 50.0, 250.0), None);
    }
}
