//! A horizontal axis that keeps the order of time and gives every event room for its clock.
//!
//! The distance between two events grows with the square root of their time apart, so long waits stay short. In a lesson,
//! each event keeps its place instead, as long as all of them fit. A span that the viewer asks for is linear.

use netsplit_drawing::geometry::Area;
use netsplit_drawing::sheet::Sheet;

/// The part of the plot that a fixed span takes. The rest is for events that others push to the right.
const FIXED_SHARE: f64 = 0.95;
/// A fixed span begins at least this part of its length before its first event.
const LEAD_PARTS: u64 = 20;
/// The least room of any event where the axis is stretched, as a share of the plot. Half of it is the left margin.
const MARGIN_SHARE: f64 = 0.1;
/// The greatest scale, in pixels per square root of a microsecond, and the number of bisections that find the best one.
const SCALE_MAX: f64 = 4.0;
const BISECTIONS: u32 = 16;

/// An event that needs a place on the axis.
pub(super) struct Stop {
    pub(super) at_us: u64,
    pub(super) lane: usize,
    /// The room that it needs in its lane, pixels.
    pub(super) width: f64,
}

/// The positions of the latest events that fit, and of the times between them.
pub(super) struct OrderAxis {
    /// The left edge, each visible event, and the cursor.
    knots: Vec<Knot>,
    /// The last time of the axis.
    end: Knot,
}

/// A time with its place. The axis is linear between two knots.
#[derive(Clone, Copy)]
struct Knot {
    at_us: f64,
    x: f64,
}

/// Places stops from the cursor to the left.
struct Spacing {
    now_us: f64,
    /// The least distance between two events, pixels.
    step: f64,
}

impl OrderAxis {
    /// Places `stops`, oldest first. `start_us` is the time of the event before them, or 0. Events are at least `step` pixels apart.
    pub(super) fn new(plot: Area, stops: &[Stop], (start_us, now_us): (u64, f64), step: f64) -> OrderAxis {
        let spacing = Spacing { now_us, step };
        let (hidden, visible) = stops.split_at(stops.len() - spacing.count_fitting(stops, plot.width));
        let start_us = hidden.last().map_or(start_us, |stop| stop.at_us);
        let distances = spacing.distances(visible, spacing.widest_scale(visible, plot.width));

        let mut knots = vec![Knot { at_us: start_us as f64, x: plot.left }];
        for (stop, distance) in visible.iter().zip(distances) {
            knots.push(Knot { at_us: stop.at_us as f64, x: plot.right() - distance });
        }
        let cursor = Knot { at_us: now_us, x: plot.right() };
        knots.push(cursor);
        OrderAxis { knots, end: cursor }
    }

    /// Places `stops`, which lie within the span, in proportion to their times. No event moves this axis.
    pub(super) fn linear(plot: Area, stops: &[Stop], (from_us, to_us): (f64, f64), now_us: f64) -> OrderAxis {
        let knot = |at_us| Knot { at_us, x: linear_x(plot, at_us - from_us, to_us - from_us) };
        let mut knots = vec![knot(from_us)];
        knots.extend(stops.iter().map(|stop| knot(stop.at_us as f64)));
        knots.push(knot(now_us.min(to_us).max(from_us)));
        OrderAxis { knots, end: knot(to_us) }
    }

    /// Places `stops` in proportion to their times, on an axis from `from_us` to the cursor. So all of them glide at one speed.
    pub(super) fn sliding(plot: Area, stops: &[Stop], from_us: f64, now_us: f64) -> OrderAxis {
        let wider = Area { width: plot.width / FIXED_SHARE, ..plot };
        OrderAxis::linear(wider, stops, (from_us, now_us), now_us)
    }

    /// Places `stops` in proportion to their times within a span, and further right where they lack room. `None` if they do not fit.
    pub(super) fn fixed(plot: Area, stops: &[Stop], (from_us, to_us): (u64, u64), now_us: f64, step: f64) -> Option<OrderAxis> {
        let lead_us = (to_us - from_us) / LEAD_PARTS;
        let from_us = stops.first().map_or(from_us, |first| from_us.min(first.at_us.saturating_sub(lead_us)));
        let usual_x = |at_us: f64| linear_x(plot, at_us - from_us as f64, (to_us - from_us) as f64);

        let mut knots = vec![Knot { at_us: from_us as f64, x: plot.left }];
        let mut lane_edges = vec![plot.left; lane_count(stops)];
        let mut x = plot.left;
        for stop in stops {
            let least_x = (x + step).max(lane_edges[stop.lane] + stop.width / 2.0);
            x = usual_x(stop.at_us as f64).max(least_x);
            lane_edges[stop.lane] = x + stop.width / 2.0;
            knots.push(Knot { at_us: stop.at_us as f64, x });
        }
        let cursor = Knot { at_us: now_us, x: usual_x(now_us).max(x) };
        if cursor.x > plot.right() {
            return None;
        }
        knots.push(cursor);
        let end = Knot { at_us: to_us as f64, x: usual_x(to_us as f64).max(x + step) };
        Some(OrderAxis { knots, end })
    }

    /// An axis through these times with their x, of which there are at least two. It ends at the cursor.
    pub(super) fn through(places: Vec<(f64, f64)>, now_us: f64) -> OrderAxis {
        let knots = Vec::from_iter(places.into_iter().map(|(at_us, x)| Knot { at_us, x }));
        let mut axis = OrderAxis { end: knots[knots.len() - 1], knots };
        let cursor = Knot { at_us: now_us, x: axis.x(now_us) };
        let passed = axis.knots.partition_point(|knot| knot.at_us <= now_us);
        axis.knots.truncate(passed.max(1));
        axis.knots.push(cursor);
        axis
    }

    /// Tells the page where the times are.
    pub(super) fn mark(&self, sheet: &mut Sheet, plot: Area) {
        for knot in self.knots.iter().chain([&self.end]) {
            sheet.mark_time(knot.at_us, knot.x, plot);
        }
    }

    /// Whether a time comes after the axis.
    pub(super) fn ends_before(&self, at_us: u64) -> bool {
        self.end.at_us < at_us as f64
    }

    /// The x position of the cursor.
    pub(super) fn cursor(&self) -> f64 {
        self.knots[self.knots.len() - 1].x
    }

    /// The x positions of the visible events, which are the last of the stops.
    pub(super) fn stops(&self) -> impl ExactSizeIterator<Item = f64> {
        self.knots[1..self.knots.len() - 1].iter().map(|knot| knot.x)
    }

    /// The time at the left edge, microseconds.
    pub(super) fn start_us(&self) -> u64 {
        self.knots[0].at_us as u64
    }

    /// The x position of a time, clamped to the plot.
    pub(super) fn x(&self, at_us: f64) -> f64 {
        let next = self.knots.partition_point(|knot| knot.at_us < at_us).clamp(1, self.knots.len() - 1);
        let left = self.knots[next - 1];
        let right = self.knots[next];
        let share = (at_us - left.at_us) / (right.at_us - left.at_us).max(1.0);
        left.x + (right.x - left.x) * share.clamp(0.0, 1.0)
    }
}

impl Spacing {
    /// The number of latest stops that fit into a width if they stand as close as they can.
    fn count_fitting(&self, stops: &[Stop], width: f64) -> usize {
        let placed = stops.iter().zip(self.distances(stops, 0.0));
        placed.rev().take_while(|(stop, distance)| distance + stop.width / 2.0 <= width).count()
    }

    /// The greatest scale at which the stops fit into a width with a margin, or else 0.
    fn widest_scale(&self, stops: &[Stop], width: f64) -> f64 {
        let mut fitting = 0.0;
        let mut too_wide = SCALE_MAX;
        for _ in 0..BISECTIONS {
            let scale = (fitting + too_wide) / 2.0;
            if self.fits(stops, scale, width) {
                fitting = scale;
            } else {
                too_wide = scale;
            }
        }
        fitting
    }

    fn fits(&self, stops: &[Stop], scale: f64, width: f64) -> bool {
        let mut placed = stops.iter().zip(self.distances(stops, scale));
        placed.all(|(stop, distance)| distance + stop.width.max(width * MARGIN_SHARE) / 2.0 <= width)
    }

    /// The distance of each stop from the cursor. `scale` is in pixels per square root of a microsecond.
    fn distances(&self, stops: &[Stop], scale: f64) -> Vec<f64> {
        let mut distances = Vec::new();
        // For each lane, the distance up to which later stops have taken it.
        let mut lane_edges = vec![f64::MIN; lane_count(stops)];
        let mut distance = 0.0;
        let mut later_us = self.now_us;
        for stop in stops.iter().rev() {
            let wait_us = (later_us - stop.at_us as f64).max(0.0);
            // The latest event may stand at the cursor.
            let least_gap = if distances.is_empty() { 0.0 } else { self.step };
            distance += (scale * wait_us.sqrt()).max(least_gap);
            distance = f64::max(distance, lane_edges[stop.lane] + stop.width / 2.0);
            lane_edges[stop.lane] = distance + stop.width / 2.0;
            later_us = stop.at_us as f64;
            distances.push(distance);
        }
        distances.reverse();
        distances
    }
}

/// The x of a time that is `offset_us` into a fixed span.
fn linear_x(plot: Area, offset_us: f64, span_us: f64) -> f64 {
    plot.left + plot.width * FIXED_SHARE * offset_us / span_us.max(1.0)
}

fn lane_count(stops: &[Stop]) -> usize {
    stops.iter().map(|stop| stop.lane + 1).max().unwrap_or(0)
}
