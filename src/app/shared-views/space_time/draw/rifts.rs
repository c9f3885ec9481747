//! The partitions up to the cursor, as rifts between the lanes.

use super::super::Now;
use super::super::axis::partition;
use super::{Drawing, ends};
use netsplit_base::NodeId;
use netsplit_drawing::actors::Actors;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::lanes::faults::{LEAD, Lanes, Mark, Partition};
use netsplit_drawing::layout::ViewOptions;
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::sides::side_of;
use netsplit_timeline::causal_graph::{Edge, Fate};
use netsplit_toolkit::partitions;

/// Of more partitions in the window, none gets a rift, because they would cover each other.
const RIFTS_MAX: usize = 40;

/// The partitions in the window, and the lanes between which they run.
pub(super) struct Rifts {
    partitions: Vec<Partition>,
    lanes: Lanes,
    /// The number of events before the cursor. Nothing is known about later cuts.
    known: u32,
}

impl Drawing<'_> {
    /// Draws the rifts beneath all else, and returns them for naming.
    pub(super) fn draw_rifts(&mut self, sheet: &mut Sheet, options: &ViewOptions, now: Now) -> Vec<Mark> {
        let Some((past, names)) = self.texts.past() else { return Vec::new() };
        let Some(lanes) = self.visible_lanes() else { return Vec::new() };
        let (left, right) = (self.metrics.left, self.metrics.right);
        let end = self.metrics.x(self.now_place(now)) + LEAD;
        let x = |at_us: u64| if at_us == u64::MAX { end } else { self.x_of_time(at_us) };

        let from_us = self.window.start.checked_sub(1).and_then(|event| self.graph.at_us(event)).unwrap_or(0);
        let mut partitions = Vec::new();
        for partition in partitions::since(from_us, past, self.graph.lanes().len(), options.lang, names) {
            if x(partition.from_us) <= right && x(partition.until_us) > left {
                partitions.push(partition);
            }
        }
        if partitions.len() > RIFTS_MAX {
            return Vec::new();
        }
        let actors = Actors { names, now_us: now.at_us, options };
        let marks = lanes.draw(sheet, actors, &partitions, &|at_us| self.clamped(x(at_us)));
        self.rifts = Some(Rifts { partitions, lanes, known: now.event });
        marks
    }

    fn visible_lanes(&self) -> Option<Lanes> {
        let rows = self.visible_rows();
        let top = self.metrics.y(rows.first()?.0) - self.metrics.row / 2.0;
        let width = self.metrics.right - self.metrics.left;
        let area = Area { left: self.metrics.left, top, width, height: self.metrics.row * rows.len() as f64 };
        let mut lanes = Lanes::even(area, rows.len());
        for (lane, (_, node)) in lanes.lanes.iter_mut().zip(&rows) {
            lane.node = NodeId(*node);
        }
        Some(lanes)
    }

    /// Along the order, a time stands at the first event that is not before it.
    fn x_of_time(&self, at_us: u64) -> f64 {
        if self.diagram.projection.by_time(self.graph) {
            return self.metrics.x(at_us as f64);
        }
        let event = partition(0, self.graph.len(), |event| self.graph.at_us(event) < Some(at_us));
        if event < self.graph.len() { self.x(event) } else { self.metrics.right }
    }

    /// The ends of a message as it is drawn. One that was sent into a rift ends there.
    pub(super) fn visible_ends(&self, edge: Edge) -> Option<(Point, Point)> {
        let (start, end) = ends(self.diagram, self.graph, &self.metrics, &self.rows, edge)?;
        match self.rift_edge(edge, start.y, end.y) {
            Some(y) => Some((start, start.towards(end, (y - start.y) / (end.y - start.y)))),
            None => Some((start, end)),
        }
    }

    /// The y at which a lost message meets the rift that parted its ends when it was sent.
    fn rift_edge(&self, edge: Edge, from_y: f64, to_y: f64) -> Option<f64> {
        let rifts = self.rifts.as_ref()?;
        if edge.fate != Fate::Lost || edge.from >= rifts.known {
            return None;
        }
        let sent_us = self.graph.at_us(edge.from)?;
        let partition = rifts.partitions.iter().find(|partition| (partition.from_us..partition.until_us).contains(&sent_us))?;
        let sender = NodeId(self.graph.lane_of(edge.from)?);
        if side_of(&partition.sides, sender) == side_of(&partition.sides, NodeId(edge.to_lane)) {
            return None;
        }
        rifts.lanes.edge(std::slice::from_ref(partition), (sent_us, sent_us), from_y, to_y)
    }
}
