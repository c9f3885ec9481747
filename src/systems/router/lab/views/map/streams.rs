//! Traffic from users to regions: a thin line with flowing dots, and a burst where requests fail.

use super::dots::Dots;
use super::way::{End, Way};
use super::{Frame, TRAFFIC, says};
use crate::core::places::round_trip_us;
use crate::traffic::{Rate, RegionTraffic, UsersTraffic};
use netsplit_base::NodeId;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;

/// The bows that a stream tries, in this order, to pass no other node and stay in the picture.
const BOWS: [f64; 6] = [0.1, 0.2, -0.1, 0.3, -0.2, 0.0];
/// The most pairs of users and regions for which streams avoid nodes, and labels avoid streams.
const FEW_PAIRS: usize = 100;

// Sizes, in pixels.
const LARGE_DOT_RADIUS: f64 = 3.2;
const SMALL_DOT_RADIUS: f64 = 2.0;
const BURST_RADIUS_PER_DOT_RADIUS: f64 = 2.6;
const IDLE_WIDTH: f64 = 2.5;
const POINTED_WIDTH: f64 = 3.0;

const LINE_OPACITY: f64 = 0.45;

/// The requests of some users to a region.
pub(super) struct Stream {
    pub(super) users: NodeId,
    pub(super) region: NodeId,
    rate: Rate,
    pub(super) way: Way,
    /// The point at which a rift ends it.
    pub(super) stop: Option<Point>,
    /// Whether it fails, leads to the subject, or avoids a nearer region that is in trouble.
    pub(super) matters: bool,
}

/// Whether the map has so few streams that it can afford to route each one.
fn is_sparse(frame: &Frame<'_>) -> bool {
    frame.input.traffic.users.len() * frame.input.traffic.regions.len() <= FEW_PAIRS
}

/// A stream for each flow of requests from users to a region. Failing ones come last, so that they are drawn on top. Unless the map
/// is crowded, a stream is emphasized (`matters`) if it fails, leads to the headline's region, or avoids a region in trouble.
fn traffic_streams(frame: &Frame<'_>) -> Vec<Stream> {
    let traffic = frame.input.traffic;
    let mut streams = Vec::new();
    let mut failing = Vec::new();
    for users in &traffic.users {
        for &(index, rate) in &users.flows {
            let Some(region) = traffic.regions.get(usize::from(index)) else { continue };
            let fails = rate.errors > 0;
            let matters = is_sparse(frame) && (fails || frame.is_subject(region) || is_diverted(frame, users, region));
            let mut way = way(frame, users, region);
            let stop = if frame.input.is_cut(users.node, region.node) { end_at_rift(frame, &mut way) } else { None };
            let stream = Stream { users: users.node, region: region.node, rate, matters, way, stop };
            if fails {
                failing.push(stream);
            } else {
                streams.push(stream);
            }
        }
    }
    streams.append(&mut failing);
    streams
}

/// Shortens a way that meets the rift, and returns its new end.
fn end_at_rift(frame: &Frame<'_>, way: &mut Way) -> Option<Point> {
    let rift = frame.rift.as_ref()?;
    let last = way.lines.iter_mut().position(|line| rift.stop(line))?;
    way.lines.truncate(last + 1);
    way.lines[last].last().copied()
}

/// Whether users send requests to this region while their nearest one is another, and in trouble.
fn is_diverted(frame: &Frame<'_>, users: &UsersTraffic, region: &RegionTraffic) -> bool {
    let nearest = frame.input.traffic.regions.iter().min_by_key(|other| round_trip_us(users.place, other.place));
    nearest.is_some_and(|nearest| nearest.node != region.node && frame.is_troubled(nearest))
}

/// The curve from users to a region, with the first curvature in [`BOWS`] that avoids other nodes and the headline. It takes the
/// first of all if none does, or if the map has too many streams to afford the search.
fn way(frame: &Frame<'_>, users: &UsersTraffic, region: &RegionTraffic) -> Way {
    let from = frame.spots[users.node.index()].center;
    let to = frame.spots[region.node.index()].center;
    let bowed =
        |bow| Way::new(&frame.stage, End { point: from, place: users.place }, End { point: to, place: region.place }, bow);
    if is_sparse(frame) {
        for bow in BOWS {
            let way = bowed(bow);
            if is_clear(frame, &way, [from, to]) {
                return way;
            }
        }
    }
    bowed(BOWS[0])
}

/// Whether a way stays below the picture's top and off the headline's figure and DNS, and touches no visible node between its ends.
/// Between two nodes on one side of a rift, it must also stay on that side.
fn is_clear(frame: &Frame<'_>, way: &Way, ends: [Point; 2]) -> bool {
    let side_at = |point: Point| frame.rift.as_ref()?.side_at(point);
    let stays_on_side = side_at(ends[0]) == side_at(ends[1]);
    for point in way.points() {
        if stays_on_side && side_at(point) != side_at(ends[0]) {
            return false;
        }
        let is_covered = [frame.stage.figure, frame.stage.dns.area].iter().any(|card| card.nearest(point) == point);
        if point.y <= 0.0 || is_covered {
            return false;
        }
    }
    let mut other_nodes = frame.spots.iter().filter(|spot| !ends.contains(&spot.center) && frame.stage.sees(spot.center));
    !other_nodes.any(|spot| way.touches(spot))
}

/// Draws all streams, and returns them. `speed` is that of playback.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, speed: f64) -> Vec<Stream> {
    let streams = traffic_streams(frame);
    let radius = if frame.stage.is_large() && is_sparse(frame) { LARGE_DOT_RADIUS } else { SMALL_DOT_RADIUS };
    let mut dots = Dots::new(frame.input, radius, speed);
    for stream in &streams {
        if is_sparse(frame) {
            // Labels that are placed later keep off these points if they can.
            sheet.room.avoided.extend(stream.way.points());
        }
        for line in &stream.way.lines {
            draw_line(sheet, frame, stream, line);
            dots.add(line, stream.rate, f64::from(stream.users.0) + f64::from(stream.region.0));
        }
    }
    dots.draw(sheet, frame.stage.area);
    // The cross on a cut stream shows where its requests end.
    for stream in streams.iter().filter(|stream| stream.matters && !frame.input.is_cut(stream.users, stream.region)) {
        if stream.rate.errors > 0 {
            draw_burst(sheet, frame, stream, radius * BURST_RADIUS_PER_DOT_RADIUS);
        }
    }
    streams
}

/// Draws a dashed line for each idle route whose latency the headline compares with the present one.
pub(super) fn draw_idle(sheet: &mut Sheet, frame: &Frame<'_>) {
    let traffic = frame.input.traffic;
    let Some(users) = frame.headline.users.and_then(|index| traffic.users.get(index)) else { return };
    for (index, region) in traffic.regions.iter().enumerate() {
        let is_compared = frame.headline.routes.iter().any(|route| route.region == region.node);
        let is_used = users.flows.iter().any(|(used, _)| usize::from(*used) == index);
        if !is_compared || is_used {
            continue;
        }
        let way = way(frame, users, region);
        sheet.room.avoided.extend(way.points());
        for line in way.lines {
            sheet.push(Shape::polyline(line).stroked(Role::Muted, IDLE_WIDTH, Dash::Dashed));
        }
    }
}

/// Draws one line of a stream. It is red if all requests fail.
fn draw_line(sheet: &mut Sheet, frame: &Frame<'_>, stream: &Stream, line: &[Point]) {
    let &Stream { users, region, rate, .. } = stream;
    let link = Selectable::Link(region.min(users), region.max(users));
    let color = if rate.errors < rate.requests { TRAFFIC } else { Role::Violated };
    let line = Shape::polyline(line.to_vec());
    // Without a GPU, browsers draw a line of one pixel much faster than a slightly wider one.
    let shape = if frame.points_at(link) {
        line.outlined(Role::Ink, POINTED_WIDTH)
    } else {
        line.outlined(color, 1.0).faded(LINE_OPACITY)
    };
    sheet.push(frame.input.actors().named(shape, link, || says::stream(frame.input, users, region, rate)));
}

/// Draws a burst where a failing stream meets its region, so that the failure does not depend on color.
fn draw_burst(sheet: &mut Sheet, frame: &Frame<'_>, stream: &Stream, radius: f64) {
    let spot = frame.spots[stream.region.index()];
    let reach = spot.radius + radius + 3.0;
    let nearest = stream.way.points().min_by_key(|point| (point.distance(spot.center) - reach).abs() as u32);
    let Some(point) = nearest else { return };
    let center = spot.center.along(spot.center.direction(point), reach);
    if frame.stage.area.inset(radius).contains(Area::around(center, radius, radius)) {
        sheet.emblem(Emblem::Burst, center, radius, Role::Violated);
    }
}
