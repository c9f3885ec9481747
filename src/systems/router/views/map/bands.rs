//! Traffic from users to regions.

use super::way::Way;
use super::{Frame, TRAFFIC, says};
use crate::core::places::round_trip_us;
use crate::traffic::{Rate, RegionTraffic, UsersTraffic};
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;

/// The bows that a band tries, in this order, to pass no other node and stay in the picture.
const BOWS: [f64; 6] = [0.1, 0.2, -0.1, 0.3, -0.2, 0.0];
/// The most pairs of users and regions for which bands avoid nodes, and labels avoid bands.
const FEW_PAIRS: usize = 100;
/// The thickness of the bars across failing traffic, and of the gaps between them.
const BAR: f64 = 3.0;
/// The least length of those bars.
const BAR_LENGTH_MIN: f64 = 3.0;

/// The width of the busiest users' traffic on a large stage, pixels.
const WIDEST_ON_LARGE: f64 = 4.5;
const WIDEST_ON_SMALL: f64 = 3.0;
/// Up to this many groups of users, bands are wider by [`FEW_USERS_WIDENING`].
const FEW_USERS: usize = 6;
const FEW_USERS_WIDENING: f64 = 1.4;
/// A band narrower than this is drawn one pixel wide.
const HAIRLINE_BELOW: f64 = 1.5;
const IDLE_WIDTH: f64 = 2.5;
/// The widths that the outline of a band that is pointed at, and the gap inside it, add to the band's.
const OUTLINE_EXTRA: f64 = 4.0;
const OUTLINE_GAP_EXTRA: f64 = 1.0;

const STRONG_OPACITY: f64 = 0.95;
const USUAL_OPACITY: f64 = 0.6;
const FAINT_OPACITY: f64 = 0.3;
const HAIRLINE_OPACITY: f64 = 0.9;

/// The requests of some users to a region.
pub(super) struct Band {
    pub(super) users: NodeId,
    pub(super) region: NodeId,
    rate: Rate,
    pub(super) way: Way,
    /// Whether it fails, leads to the subject, or avoids a nearer region that is in trouble.
    pub(super) matters: bool,
}

/// Whether the map has so few bands that it can afford to route each one.
fn is_sparse(frame: &Frame<'_>) -> bool {
    frame.input.traffic.users.len() * frame.input.traffic.regions.len() <= FEW_PAIRS
}

/// A band for each flow of requests from users to a region. Failing ones come last, so that they are drawn on top. Unless the map
/// is crowded, a band is emphasized (`matters`) if it fails, leads to the headline's region, or avoids a region in trouble.
fn traffic_bands(frame: &Frame<'_>) -> Vec<Band> {
    let traffic = frame.input.traffic;
    let mut bands = Vec::new();
    let mut failing = Vec::new();
    for users in &traffic.users {
        for &(index, rate) in &users.flows {
            let Some(region) = traffic.regions.get(usize::from(index)) else { continue };
            let fails = rate.errors > 0;
            let matters = is_sparse(frame) && (fails || frame.is_subject(region) || is_diverted(frame, users, region));
            let band = Band { users: users.node, region: region.node, rate, matters, way: way(frame, users, region) };
            if fails {
                failing.push(band);
            } else {
                bands.push(band);
            }
        }
    }
    bands.append(&mut failing);
    bands
}

/// Whether users send requests to this region while their nearest one is another, and in trouble.
fn is_diverted(frame: &Frame<'_>, users: &UsersTraffic, region: &RegionTraffic) -> bool {
    let nearest = frame.input.traffic.regions.iter().min_by_key(|other| round_trip_us(users.place, other.place));
    nearest.is_some_and(|nearest| nearest.node != region.node && frame.is_troubled(nearest))
}

/// The curve from users to a region, with the first curvature in [`BOWS`] that avoids other nodes and the headline. It takes the
/// first of all if none does, or if the map has too many bands to afford the search.
fn way(frame: &Frame<'_>, users: &UsersTraffic, region: &RegionTraffic) -> Way {
    let from = frame.spots[users.node.index()].center;
    let to = frame.spots[region.node.index()].center;
    let bowed = |bow| Way::new(&frame.stage, (from, users.place), (to, region.place), bow);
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

/// Whether a way stays below the picture's top and off the headline's figure, and touches no visible node between its ends.
fn is_clear(frame: &Frame<'_>, way: &Way, ends: [Point; 2]) -> bool {
    for point in way.points() {
        let is_on_figure = frame.stage.figure.nearest(point) == point;
        if point.y <= 0.0 || is_on_figure {
            return false;
        }
    }
    let mut other_nodes = frame.spots.iter().filter(|spot| !ends.contains(&spot.center) && frame.stage.sees(spot.center));
    !other_nodes.any(|spot| way.touches(spot))
}

/// Draws traffic as bands whose width is the rate. Beside the bands that matter, the others are faint. Returns all bands.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>) -> Vec<Band> {
    let bands = traffic_bands(frame);
    let width_per_request = width_per_request(frame);
    let others_opacity = if bands.iter().any(|band| band.matters) { FAINT_OPACITY } else { USUAL_OPACITY };
    for band in &bands {
        if is_sparse(frame) {
            // Labels that are placed later keep off these points if they can.
            sheet.room.avoided.extend(band.way.points());
        }
        let opacity = if band.matters { STRONG_OPACITY } else { others_opacity };
        for line in &band.way.0 {
            draw_line(sheet, frame, band, line, width_per_request, opacity);
        }
    }
    bands
}

/// The width of one request per second, pixels. The busiest group of users gets the widest band that the stage allows.
fn width_per_request(frame: &Frame<'_>) -> f64 {
    let groups = &frame.input.traffic.users;
    let mut widest = if frame.stage.is_large() { WIDEST_ON_LARGE } else { WIDEST_ON_SMALL };
    if groups.len() <= FEW_USERS {
        widest *= FEW_USERS_WIDENING;
    }
    let most_requests = groups.iter().map(|users| users.rate().requests).max().unwrap_or(0);
    widest / f64::from(most_requests.max(1))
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
        for line in way.0 {
            sheet.push(Shape::polyline(line).stroked(Role::Muted, IDLE_WIDTH, Dash::Dashed));
        }
    }
}

/// Draws one line of a band. Bars of ink cross its failing share, and it loses its color if all requests fail.
fn draw_line(sheet: &mut Sheet, frame: &Frame<'_>, band: &Band, line: &[Point], width_per_request: f64, mut opacity: f64) {
    let &Band { users, region, rate, .. } = band;
    let link = Selectable::Link(region.min(users), region.max(users));
    let color = if rate.errors < rate.requests { TRAFFIC } else { Role::Paper };
    let mut width = f64::from(rate.requests.max(rate.errors)) * width_per_request;
    // Without a GPU, browsers draw a line of one pixel much faster than a slightly wider one.
    if width < HAIRLINE_BELOW {
        width = 1.0;
        opacity = HAIRLINE_OPACITY;
    }

    let stroke = |role, width| Shape::polyline(line.to_vec()).outlined(role, width);
    if frame.points_at(link) {
        sheet.push(stroke(Role::Ink, width + OUTLINE_EXTRA));
        sheet.push(stroke(Role::Paper, width + OUTLINE_GAP_EXTRA));
    }
    let shape = stroke(color, width).faded(opacity);
    sheet.push(frame.input.actors().named(shape, link, || says::band(frame.input, users, region, rate)));
    if rate.errors > 0 {
        let bar_length = (f64::from(rate.errors) * width_per_request).max(BAR_LENGTH_MIN);
        sheet.push(Shape::hatch(bars(line, bar_length)).outlined(Role::Ink, BAR));
    }
}

/// The ends of evenly spaced bars of this length across a line.
fn bars(line: &[Point], length: f64) -> Vec<(Point, Point)> {
    let mut bars = Vec::new();
    // The distance of the next bar from the start of the present segment.
    let mut next = BAR;
    for segment in line.windows(2) {
        let segment_length = segment[0].distance(segment[1]);
        let direction = segment[0].direction(segment[1]);
        let across = direction.right();
        while next < segment_length {
            let center = segment[0].along(direction, next);
            bars.push((center.along(across, -length / 2.0), center.along(across, length / 2.0)));
            next += 2.0 * BAR;
        }
        next -= segment_length;
    }
    bars
}
