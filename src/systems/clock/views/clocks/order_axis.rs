//! A horizontal axis that keeps the order of time and gives every event room for its clock.
//!
//! The distance between two events grows with the square root of their time apart, so long waits stay short. In a lesson,
//! each event keeps its place instead, as long as all of them fit. A span that the viewer asks for is linear.

use netsplit_drawing::geometry::Area;
use netsplit_drawing::sheet::Sheet;

/// The part of the plot that a fixed span takes. The rest is for events that others push to the right.
const FIXED_SHARE: f64 = 0.95;

/// An event that needs a place on the axis.
pub(super) struct Stop {
    pub(super) at_us: u64,
    pub(super) lane: usize,
    /// The room that it needs in its lane, pixels.
    pub(super) width: f64,
}

/// The positions of the latest events that fit, and of the times between them.
pub(super) struct OrderAxis {
    /// Times in microseconds with their x: the left edge, each visible event, and the cursor.
    knots: Vec<(f64, f64)>,
    /// The last time of the axis, with its x.
    end: (f64, f64),
}

impl OrderAxis {
    /// Places `stops`, oldest first. `start_us` is the time of the event before them, or 0. Events are at least `step` pixels apart.
    pub(super) fn new(plot: Area, stops: &[Stop], (start_us, now_us): (u64, f64), step: f64) -> OrderAxis {
        let tightest = distances(stops, now_us, step, 0.0);
        let fitting = stops.iter().rev().zip(&tightest).take_while(|(stop, far)| **far + stop.width / 2.0 <= plot.width).count();
        let (hidden, stops) = stops.split_at(stops.len() - fitting);
        let start_us = hidden.last().map_or(start_us, |stop| stop.at_us) as f64;
        let fits = |scale: f64| {
            let all = distances(stops, now_us, step, scale);
            stops.iter().rev().zip(all).all(|(stop, far)| far + stop.width.max(plot.width * 0.1) / 2.0 <= plot.width)
        };
        let (mut low, mut high) = (0.0, 4.0);
        for _ in 0..16 {
            let scale = (low + high) / 2.0;
            (low, high) = if fits(scale) { (scale, high) } else { (low, scale) };
        }
        let xs = distances(stops, now_us, step, low).into_iter().rev().map(|far| plot.right() - far);
        let mut knots = vec![(start_us, plot.left)];
        knots.extend(stops.iter().map(|stop| stop.at_us as f64).zip(xs));
        knots.push((now_us, plot.right()));
        OrderAxis { knots, end: (now_us, plot.right()) }
    }

    /// Places `stops`, which lie within the span, in proportion to their times. No event moves this axis.
    pub(super) fn linear(plot: Area, stops: &[Stop], (from_us, to_us): (f64, f64), now_us: f64) -> OrderAxis {
        let knot = |at_us: f64| (at_us, plot.left + plot.width * FIXED_SHARE * (at_us - from_us) / (to_us - from_us).max(1.0));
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
        let lead_us = (to_us - from_us) / 20;
        let from_us = stops.first().map_or(from_us, |first| from_us.min(first.at_us.saturating_sub(lead_us)));
        let linear =
            |at_us: f64| plot.left + plot.width * FIXED_SHARE * (at_us - from_us as f64) / (to_us - from_us).max(1) as f64;
        let mut taken = vec![plot.left; stops.iter().map(|stop| stop.lane + 1).max().unwrap_or(0)];
        let (mut knots, mut x) = (vec![(from_us as f64, plot.left)], plot.left);
        for stop in stops {
            x = linear(stop.at_us as f64).max(x + step).max(taken[stop.lane] + stop.width / 2.0);
            taken[stop.lane] = x + stop.width / 2.0;
            knots.push((stop.at_us as f64, x));
        }
        knots.push((now_us, linear(now_us).max(x)));
        let axis = OrderAxis { knots, end: (to_us as f64, linear(to_us as f64).max(x + step)) };
        (axis.cursor() <= plot.right()).then_some(axis)
    }

    /// An axis through these times with their x, of which there are at least two. It ends at the cursor.
    pub(super) fn through(knots: Vec<(f64, f64)>, now_us: f64) -> OrderAxis {
        let mut axis = OrderAxis { end: knots[knots.len() - 1], knots };
        let cursor = (now_us, axis.x(now_us));
        axis.knots.truncate(axis.knots.partition_point(|(at_us, _)| *at_us <= now_us).max(1));
        axis.knots.push(cursor);
        axis
    }

    /// Tells the page where the times are.
    pub(super) fn mark(&self, sheet: &mut Sheet, plot: Area) {
        for (at_us, x) in self.knots.iter().chain([&self.end]) {
            sheet.mark_time(*at_us, *x, plot);
        }
    }

    /// Whether a time comes after the axis.
    pub(super) fn ends_before(&self, at_us: u64) -> bool {
        self.end.0 < at_us as f64
    }

    /// The x position of the cursor.
    pub(super) fn cursor(&self) -> f64 {
        self.knots[self.knots.len() - 1].1
    }

    /// The x positions of the visible events, which are the last of the stops.
    pub(super) fn stops(&self) -> impl ExactSizeIterator<Item = f64> {
        self.knots[1..self.knots.len() - 1].iter().map(|(_, x)| *x)
    }

    /// The time at the left edge, microseconds.
    pub(super) fn start_us(&self) -> u64 {
        self.knots[0].0 as u64
    }

    /// The x position of a time, clamped to the plot.
    pub(super) fn x(&self, at_us: f64) -> f64 {
        let next = self.knots.partition_point(|(knot_us, _)| *knot_us < at_us).clamp(1, self.knots.len() - 1);
        let ((from_us, left), (to_us, right)) = (self.knots[next - 1], self.knots[next]);
        left + (right - left) * ((at_us - from_us) / (to_us - from_us).max(1.0)).clamp(0.0, 1.0)
    }
}

/// The distances of the stops from the cursor, newest first. `scale` is in pixels per square root of a microsecond.
fn distances(stops: &[Stop], now_us: f64, step: f64, scale: f64) -> Vec<f64> {
    let mut taken: Vec<Option<f64>> = vec![None; stops.iter().map(|stop| stop.lane + 1).max().unwrap_or(0)];
    let (mut far, mut later_us, mut least) = (0.0, now_us, 0.0);
    let place = |stop: &Stop| {
        far += (scale * (later_us - stop.at_us as f64).max(0.0).sqrt()).max(least);
        far = taken[stop.lane].map_or(far, |edge| f64::max(far, edge + stop.width / 2.0));
        taken[stop.lane] = Some(far + stop.width / 2.0);
        (later_us, least) = (stop.at_us as f64, step);
        far
    };
    stops.iter().rev().map(place).collect()
}
