//! The arrows between events. An arrow bends around the events in its way, because it would seem to end at them.

use super::super::diagram::Diagram;
use super::events::disc;
use super::layout::Layout;
use super::{Item, hue};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::sheet::Sheet;

/// The number of straight pieces in an arrow.
const PIECES: u32 = 48;
/// The sideways shifts of an arrow's middle that are tried, pixels.
const BENDS: [f64; 11] = [0.0, 8.0, -8.0, 16.0, -16.0, 24.0, -24.0, 36.0, -36.0, 52.0, -52.0];

pub(super) struct Route {
    /// From the middle of the send to the rim of the receipt.
    points: Vec<Point>,
    hue: Role,
}

/// Finds the arrows' ways, and asks labels to avoid them.
pub(super) fn routes(sheet: &mut Sheet, diagram: &Diagram<'_>, items: &[Item<'_>], layout: &Layout) -> Vec<Route> {
    let discs = Vec::from_iter(diagram.marks.iter().zip(items).map(|(mark, item)| disc(mark, item, layout.style)));
    let mut routes = Vec::new();
    for (receipt, target) in diagram.marks.iter().zip(&discs) {
        let Some(send) = diagram.marks.iter().find(|mark| Some(mark.index) == receipt.entry.source) else { continue };
        let mut points = clearest(send.at, receipt.at, &discs, diagram.plot);
        points.retain(|point| distance(*target, *point) > 1.0);
        for piece in points.chunks(12) {
            sheet.room.arrows.push((piece[0], piece[piece.len() - 1]));
        }
        routes.push(Route { points, hue: hue(send.entry.node) });
    }
    routes
}

/// Draws the arrows up to their heads. The timestamps then cover them.
pub(super) fn draw_shafts(sheet: &mut Sheet, routes: &[Route], layout: &Layout) {
    for Route { points, hue } in routes.iter().filter(|route| neck(&route.points) > 0) {
        let pieces = Vec::from_iter(points[..=neck(points)].windows(2).map(|pair| (pair[0], pair[1])));
        sheet.push(Shape::hatch(pieces).outlined(*hue, line_width(layout)));
    }
}

pub(super) fn draw_heads(sheet: &mut Sheet, routes: &[Route], layout: &Layout) {
    for Route { points, hue } in routes {
        let Some(tip) = points.last() else { continue };
        sheet.arrow(points[neck(points)], *tip, *hue, line_width(layout), Head::Filled);
    }
}

/// The index of the point at which an arrow's head begins.
fn neck(points: &[Point]) -> usize {
    let Some(tip) = points.last() else { return 0 };
    points.iter().rposition(|point| point.distance(*tip) > 12.0).unwrap_or(0)
}

fn line_width(layout: &Layout) -> f64 {
    (layout.style.radius / 7.0).max(1.4)
}

/// The least bent of the curves that touch the fewest discs.
fn clearest(from: Point, to: Point, discs: &[Area], plot: Area) -> Vec<Point> {
    let mut best = Vec::new();
    let mut fewest = usize::MAX;
    for bend in BENDS {
        let points = curve(from, to, bend);
        let touched = discs.iter().filter(|disc| touches(&points, **disc)).count();
        if touched < fewest && points.iter().all(|point| (plot.left..=plot.right()).contains(&point.x)) {
            fewest = touched;
            best = points;
        }
        // Every arrow touches its two ends.
        if fewest <= 2 {
            break;
        }
    }
    best
}

fn curve(from: Point, to: Point, bend: f64) -> Vec<Point> {
    let aside = from.direction(to).right();
    let parts = (0..=PIECES).map(|piece| f64::from(piece) / f64::from(PIECES));
    parts.map(|part| from.towards(to, part).along(aside, 4.0 * bend * part * (1.0 - part))).collect()
}

fn touches(points: &[Point], disc: Area) -> bool {
    points.iter().any(|point| distance(disc, *point) < 5.0)
}

/// The distance from the rim of a disc, which may be stretched.
fn distance(disc: Area, point: Point) -> f64 {
    let radius = disc.height / 2.0;
    let x = point.x.max(disc.left + radius).min(disc.right() - radius);
    point.distance(Point::new(x, disc.middle().y)) - radius
}
