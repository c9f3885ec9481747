//! Traffic from users to regions, and broken links.

use super::{Frame, TRAFFIC, says};
use crate::base::NodeId;
use crate::contract::inspect::LinkView;
use crate::drawing::geometry::Point;
use crate::drawing::scene::{Dash, Role, Scene, Shape};
use crate::drawing::selectable::Selectable;
use crate::systems::router::traffic::{Rate, UsersTraffic};
use crate::words;

/// No more broken links than this are drawn, each between two nodes; of more, the picture says how many there are.
pub(super) const FAULTS_UP_TO: usize = 60;
/// Shorter links have no room for a cross.
const CROSSED: f64 = 36.0;
/// How far the middle of a band is from the straight line, in parts of its length.
const BOW: f64 = 0.14;
/// Length of a band's straight pieces, pixels.
const PIECE: f64 = 22.0;
/// How thick the bars across failing traffic are, and the gaps between them.
pub(super) const BAR: f64 = 3.0;

/// The way between two points, bowed to the north.
fn way(from: Point, to: Point) -> Vec<Point> {
    let length = from.distance(to);
    let right = from.direction(to).right();
    let north = if right.y < 0.0 || (right.y == 0.0 && right.x > 0.0) { 1.0 } else { -1.0 };
    let over = from.towards(to, 0.5).along(right, 2.0 * BOW * length * north);
    let pieces = (length / PIECE).ceil().clamp(2.0, 24.0);
    let at = |n: f64| from.towards(over, n / pieces).towards(over.towards(to, n / pieces), n / pieces);
    (0..=pieces as u32).map(|n| at(f64::from(n))).collect()
}

/// Draws traffic: the width is the rate. Across what fails there are bars of ink, as long as its share is wide.
pub(super) fn draw(scene: &mut Scene, frame: &Frame<'_>) {
    let users = &frame.input.traffic.users;
    let widest = if frame.stage.is_narrow() { 6.0 } else { 9.0 };
    let most = users.iter().map(|users| users.rate().requests).max().unwrap_or(0);
    let scale = widest / f64::from(most.max(1));
    let flows = || users.iter().flat_map(|users| users.flows.iter().map(move |(region, rate)| (users, *region, *rate)));
    let fails = |(_, _, rate): &(&UsersTraffic, u8, Rate)| rate.errors > 0;
    // Failing traffic is drawn on top.
    for (users, region, rate) in flows().filter(|flow| !fails(flow)).chain(flows().filter(fails)) {
        let Some(region) = frame.input.traffic.regions.get(usize::from(region)).map(|region| region.node) else { continue };
        draw_band(scene, frame, (users.node, region), rate, scale);
    }
}

fn draw_band(scene: &mut Scene, frame: &Frame<'_>, (users, region): (NodeId, NodeId), rate: Rate, scale: f64) {
    let points = way(frame.spots[users.index()].center, frame.spots[region.index()].center);
    let (requests, errors) = (f64::from(rate.requests.max(rate.errors)), f64::from(rate.errors));
    let thing = Selectable::Link(region.min(users), region.max(users));
    // Without a GPU, browsers draw a line of one pixel much faster than a slightly wider one.
    let (width, opacity) = if requests * scale < 1.5 { (1.0, 0.9) } else { (requests * scale, 0.6) };
    if frame.points_at(thing) {
        scene.push(Shape::polyline(points.clone()).outlined(Role::Ink, width + 4.0));
        scene.push(Shape::polyline(points.clone()).outlined(Role::Paper, width + 1.0));
    }
    let band =
        Shape::polyline(points.clone()).outlined(if errors < requests { TRAFFIC } else { Role::Paper }, width).faded(opacity);
    scene.push(frame.named(band, thing, || says::band(frame.input, users, region, rate)));
    if errors > 0.0 {
        scene.push(Shape::hatch(bars(&points, (errors * scale).max(4.0))).outlined(Role::Ink, BAR));
    }
}

/// Bars across a way, each so long.
pub(super) fn bars(way: &[Point], length: f64) -> Vec<(Point, Point)> {
    let mut bars = Vec::new();
    let mut next = BAR;
    for ends in way.windows(2) {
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

/// The links with something wrong, each once for both directions.
pub(super) fn faults(links: &[LinkView]) -> Vec<&LinkView> {
    let is_first = |link: &&LinkView| {
        let back = || links.iter().any(|other| (other.from, other.to) == (link.to, link.from));
        link.from < link.to || !back()
    };
    links.iter().filter(is_first).collect()
}

/// Draws links with something wrong as dashes; across one on which nothing passes there is a cross.
pub(super) fn draw_faults(scene: &mut Scene, frame: &Frame<'_>) {
    let links = faults(frame.input.links);
    let all = links.len() <= FAULTS_UP_TO;
    for link in links {
        let thing = Selectable::Link(link.from, link.to);
        let pointed = frame.points_at(thing) || frame.points_at(Selectable::Link(link.to, link.from));
        let (Some(from), Some(to)) = (frame.spots.get(link.from.index()), frame.spots.get(link.to.index())) else { continue };
        if !all && !pointed {
            continue;
        }
        let points = way(from.center, to.center);
        let middle = points[points.len() / 2];
        let line = Shape::polyline(points).stroked(Role::Ink, if pointed { 3.0 } else { 1.5 }, Dash::Dashed);
        scene.push(frame.named(line, thing, || words::link_label(frame.input.options.lang, link, &frame.input.names)));
        if link.cut && from.center.distance(to.center) > CROSSED {
            scene.push(Shape::circle(middle, 7.0).filled(Role::Paper));
            for side in [-4.5, 4.5] {
                scene.push(Shape::line(middle.by(-4.5, -side), middle.by(4.5, side)).outlined(Role::Ink, 2.0));
            }
        }
    }
}
