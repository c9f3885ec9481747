//! Highlights for selection, hover and search: cones, chain and matches.

use super::Drawing;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_timeline::causal_graph::Process;

/// The stroke of a cone's stripe, and of the marks of a search.
const MARK_STROKE: f64 = 2.0;
const HOVER_STROKE: f64 = 1.5;
const SELECTED_STROKE: f64 = 3.0;
const SELECTED_RADIUS: f64 = 9.0;
const FOUND_RADIUS: f64 = 8.0;

/// The space between two lanes.
const LANE_GAP: f64 = 2.0;
/// The distance of a stripe or a flag from the edge of its lane.
const LANE_INSET: f64 = 3.0;
/// How far a stripe reaches beyond the outermost event of its cone.
const STRIPE_OVERHANG: f64 = 5.0;
/// How far outside the plot a stripe ends if the graph lacks that event.
const OUTSIDE_PLOT: f64 = 4.0;

/// With this many matches in the window, only a sample gets flags.
const FLAGS_MAX: usize = 400;
const FLAG_HEIGHT_MAX: f64 = 16.0;
const FLAG_HALF_WIDTH: f64 = 3.0;
/// The distance from the center of an event to the foot of its flag.
const FLAG_GAP: f64 = 6.0;

impl Drawing<'_> {
    /// Underlines the selected event's past with a solid stripe in each lane, and its future with a dashed one. So a reader can
    /// tell the cones apart without color or dimming.
    pub(super) fn cone_stripes(&mut self) {
        let Some(cones) = self.diagram.cones() else { return };
        let (past, future) = (cones.past_parts(self.graph), cones.future_parts(self.graph));
        for (row, lane) in self.visible_rows() {
            let lane_height = self.metrics.row - LANE_GAP;
            let y = self.metrics.y(row) + lane_height / 2.0 - LANE_INSET;
            for Process { positions, .. } in past.iter().filter(|part| part.lane == lane) {
                let left = if positions.start == 0 { self.metrics.left } else { self.stripe_start(lane, positions.start) };
                let line = stripe(left, self.stripe_end(lane, positions.end), y);
                self.lines(vec![line], |shape| shape.outlined(Role::Ink, MARK_STROKE));
            }
            for Process { positions, .. } in future.iter().filter(|part| part.lane == lane) {
                let goes_on = self.graph.at(lane, positions.end).is_none();
                let right = if goes_on { self.metrics.right } else { self.stripe_end(lane, positions.end) };
                let line = stripe(self.stripe_start(lane, positions.start), right, y);
                self.lines(vec![line], |shape| shape.stroked(Role::Ink, MARK_STROKE, Dash::Dashed));
            }
        }
    }

    /// The left end of a stripe that begins with the event at this position.
    fn stripe_start(&self, lane: u16, position: u32) -> f64 {
        let first = self.graph.at(lane, position);
        self.clamped(first.map_or(self.metrics.right + OUTSIDE_PLOT, |event| self.x(event) - STRIPE_OVERHANG))
    }

    /// The right end of a stripe that ends before the event at this position.
    fn stripe_end(&self, lane: u16, position: u32) -> f64 {
        let last = self.graph.at(lane, position - 1);
        self.clamped(last.map_or(self.metrics.left - OUTSIDE_PLOT, |event| self.x(event) + STRIPE_OVERHANG))
    }

    /// Draws a small flag above each visible match of the search, and rings around the events of the current match.
    pub(super) fn matches(&mut self) {
        let hits = self.diagram.sought.hits();
        let first = hits.partition_point(|event| *event < self.window.start);
        let count = hits[first..].partition_point(|event| *event < self.window.end);
        // Very many matches are thinned out evenly, which limits the number of lines to draw.
        let step = count / FLAGS_MAX + 1;
        let flag_height = (self.metrics.row / 2.0 - LANE_INSET).min(FLAG_HEIGHT_MAX);
        let mut lines = Vec::new();
        for event in hits[first..first + count].iter().step_by(step) {
            let Some(at) = self.point(*event) else { continue };
            let top = at.y - flag_height;
            lines.push((Point::new(at.x, top), Point::new(at.x, at.y - FLAG_GAP)));
            lines.push((Point::new(at.x - FLAG_HALF_WIDTH, top), Point::new(at.x + FLAG_HALF_WIDTH, top)));
        }
        self.lines(lines, |shape| shape.outlined(Role::Ink, MARK_STROKE));
        for event in self.options.found.iter() {
            self.ring_around(*event, FOUND_RADIUS, MARK_STROKE);
        }
    }

    /// Draws the causal chain between the two selected events.
    pub(super) fn chain(&mut self) {
        let Some(chain) = self.diagram.chain() else { return };
        let mut points = Vec::new();
        for link in chain.iter() {
            if let Some(at) = self.point(link.event) {
                points.push(Point::new(self.clamped(at.x), at.y));
            }
        }
        if points.len() > 1 {
            self.scene.push(Shape::polyline(points).outlined(Role::Ink, SELECTED_STROKE));
        }
    }

    /// Draws a thin ring around the hovered event, and a thick one around each selected event.
    pub(super) fn selection_rings(&mut self) {
        if let Some(event) = self.options.hover {
            self.ring_around(event, SELECTED_RADIUS, HOVER_STROKE);
        }
        for event in [self.options.other, self.options.selected].into_iter().flatten() {
            self.ring_around(event, SELECTED_RADIUS, SELECTED_STROKE);
        }
    }

    fn ring_around(&mut self, event: u32, radius: f64, stroke: f64) {
        if let Some(at) = self.point(event) {
            self.scene.push(Shape::circle(at, radius).outlined(Role::Ink, stroke));
        }
    }
}

/// The ends of a horizontal line. It has no length if `right` lies left of `left`.
fn stripe(left: f64, right: f64, y: f64) -> (Point, Point) {
    (Point::new(left, y), Point::new(right.max(left), y))
}
