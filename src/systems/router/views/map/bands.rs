//! Traffic from users to regions.

use super::way::Way;
use super::{Frame, TRAFFIC, says};
use crate::base::NodeId;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Point;
use crate::drawing::scene::{Dash, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::systems::router::core::places::round_trip_us;
use crate::systems::router::traffic::{Rate, RegionTraffic, UsersTraffic};

/// The bows that a band tries, in this order, to pass no other node and stay in the picture.
const BOWS: [f64; 6] = [0.1, 0.2, -0.1, 0.3, -0.2, 0.0];
/// The most pairs of users and regions for which bands avoid nodes, and labels avoid bands.
const FEW_PAIRS: usize = 100;
/// The thickness of the bars across failing traffic, and of the gaps between them.
const BAR: f64 = 3.0;

/// The requests of some users to a region.
pub(super) struct Band {
    pub(super) users: NodeId,
    pub(super) region: NodeId,
    rate: Rate,
    pub(super) way: Way,
    /// Whether it fails, leads to the subject, or avoids a nearer region that is in trouble.
    pub(super) matters: bool,
}

fn is_sparse(frame: &Frame<'_>) -> bool {
    frame.input.traffic.users.len() * frame.input.traffic.regions.len() <= FEW_PAIRS
}

/// All bands. Failing ones come last, so that they are drawn on top.
fn all(frame: &Frame<'_>) -> Vec<Band> {
    let traffic = frame.input.traffic;
    let flows = || traffic.users.iter().flat_map(|users| users.flows.iter().map(move |(region, rate)| (users, *region, *rate)));
    let band = |(users, region, rate): (&UsersTraffic, u8, Rate)| {
        let region = traffic.regions.get(usize::from(region))?;
        let nearest = || traffic.regions.iter().min_by_key(|region| round_trip_us(users.place, region.place));
        let is_moved = || nearest().is_some_and(|nearest| nearest.node != region.node && frame.is_troubled(nearest));
        let matters = is_sparse(frame) && (rate.errors > 0 || frame.is_subject(region) || is_moved());
        Some(Band { users: users.node, region: region.node, rate, matters, way: way(frame, users, region) })
    };
    flows().filter(|flow| flow.2.errors == 0).chain(flows().filter(|flow| flow.2.errors > 0)).filter_map(band).collect()
}

fn way(frame: &Frame<'_>, users: &UsersTraffic, region: &RegionTraffic) -> Way {
    let (from, to) = (frame.spots[users.node.index()].center, frame.spots[region.node.index()].center);
    let bowed = |bow| Way::new(&frame.stage, (from, users.place), (to, region.place), bow);
    let is_clear = |way: &Way| {
        let mut others =
            frame.spots.iter().filter(|spot| spot.center != from && spot.center != to && frame.stage.sees(spot.center));
        way.points().all(|point| point.y > 0.0 && frame.stage.figure.nearest(point) != point)
            && !others.any(|spot| way.touches(spot))
    };
    let tried = if is_sparse(frame) { &BOWS[..] } else { &[] };
    tried.iter().map(|bow| bowed(*bow)).find(is_clear).unwrap_or_else(|| bowed(BOWS[0]))
}

/// Draws traffic: the width is the rate. Across failing traffic there are bars of ink, as long as its share is wide.
/// Beside the bands that matter, the others are faint. Returns all bands.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>) -> Vec<Band> {
    let users = &frame.input.traffic.users;
    let widest = if frame.stage.is_large() { 4.5 } else { 3.0 } * if users.len() <= 6 { 1.4 } else { 1.0 };
    let most = users.iter().map(|users| users.rate().requests).max().unwrap_or(0);
    let scale = widest / f64::from(most.max(1));
    let bands = all(frame);
    let usual = if bands.iter().any(|band| band.matters) { 0.3 } else { 0.6 };
    for band in &bands {
        if is_sparse(frame) {
            sheet.room.avoided.extend(band.way.points());
        }
        band.way.0.iter().for_each(|line| draw_line(sheet, frame, band, line, scale, if band.matters { 0.95 } else { usual }));
    }
    bands
}

/// Draws a dashed line for each idle route whose latency the headline compares with the present one.
pub(super) fn draw_idle(sheet: &mut Sheet, frame: &Frame<'_>) {
    let traffic = frame.input.traffic;
    let Some(users) = frame.headline.users.and_then(|at| traffic.users.get(at)) else { return };
    for (n, region) in (0..).zip(&traffic.regions) {
        let is_compared = frame.headline.routes.iter().any(|route| route.region == region.node);
        if is_compared && users.flows.iter().all(|(used, _)| *used != n) {
            let way = way(frame, users, region);
            sheet.room.avoided.extend(way.points());
            way.0.into_iter().for_each(|line| sheet.push(Shape::polyline(line).stroked(Role::Muted, 2.5, Dash::Dashed)));
        }
    }
}

fn draw_line(sheet: &mut Sheet, frame: &Frame<'_>, band: &Band, line: &[Point], scale: f64, opacity: f64) {
    let &Band { users, region, rate, .. } = band;
    let (requests, errors) = (f64::from(rate.requests.max(rate.errors)), f64::from(rate.errors));
    let thing = Selectable::Link(region.min(users), region.max(users));
    // Without a GPU, browsers draw a line of one pixel much faster than a slightly wider one.
    let (width, opacity) = if requests * scale < 1.5 { (1.0, 0.9) } else { (requests * scale, opacity) };
    let stroke = |role, width| Shape::polyline(line.to_vec()).outlined(role, width);
    if frame.points_at(thing) {
        sheet.push(stroke(Role::Ink, width + 4.0));
        sheet.push(stroke(Role::Paper, width + 1.0));
    }
    let shape = stroke(if errors < requests { TRAFFIC } else { Role::Paper }, width).faded(opacity);
    sheet.push(frame.input.actors().named(shape, thing, || says::band(frame.input, users, region, rate)));
    if errors > 0.0 {
        sheet.push(Shape::hatch(bars(line, (errors * scale).max(3.0))).outlined(Role::Ink, BAR));
    }
}

/// Bars of this length across a line.
fn bars(line: &[Point], length: f64) -> Vec<(Point, Point)> {
    let mut bars = Vec::new();
    let mut next = BAR;
    for ends in line.windows(2) {
        let (piece, along) = (ends[0].distance(ends[1]), ends[0].direction(ends[1]));
        while next < piece {
            let at = ends[0].along(along, next);
            bars.push((at.along(along.right(), -length / 2.0), at.along(along.right(), length / 2.0)));
            next += 2.0 * BAR;
        }
        next -= piece;
    }
    bars
}
