//! Faulty links: one dashed line for all those between two places. A fault without a line or a rift is a mark on its nodes.

use super::Frame;
use super::faults::{FaultLine, LINES_UP_TO};
use super::streams::Stream;
use super::way::{End, Way};
use netsplit_base::NodeId;
use netsplit_contract::inspect::LinkView;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The bow of a line, which sets it apart from a stream between the same places.
const BOW: f64 = -0.06;
/// Shorter lines have no room for a cross.
const CROSSED_LINE_LENGTH_MIN: f64 = 36.0;
/// The radius of the disc behind a cross.
const CROSS: f64 = 7.0;

// Further sizes, in pixels.
const LINE_WIDTH: f64 = 1.5;
const POINTED_LINE_WIDTH: f64 = 3.0;
const END_DOT_SIZE: f64 = 3.0;
const CROSS_ARM: f64 = 4.5;
const MARK_RADIUS: f64 = 5.5;
const MARK_CROSS_ARM: f64 = 2.5;

/// The name of a checker, which is written near a point once the regions' cards have their places.
pub(super) struct LinkName {
    pub(super) near: Point,
    pub(super) text: String,
}

/// Draws the lines of faulty links, and a cross on each line or traffic stream that is cut. Returns the labels that remain to be
/// placed: the names of health checkers that have a line.
pub(super) fn draw_lines(sheet: &mut Sheet, frame: &Frame<'_>, streams: &[Stream]) -> Vec<LinkName> {
    let input = frame.input;
    let mut names = Vec::new();
    let mut crosses = Vec::new();
    for &FaultLine { link, .. } in &frame.faults.lines {
        // The cross on the stream shows this cut.
        if link.cut && streams.iter().any(|stream| joins(stream, link.from, link.to)) {
            continue;
        }
        let from = line_end(frame, link.from);
        let to = line_end(frame, link.to);
        let way = draw_line(sheet, frame, link, from, to);
        let near = clearest_point(frame, &way, streams, None);
        if link.cut && from.point.distance(to.point) > CROSSED_LINE_LENGTH_MIN {
            crosses.push(near);
        }
        if let Some(checker) = input.traffic.checkers.iter().find(|checker| [link.from, link.to].contains(&checker.node)) {
            names.push(LinkName { near, text: input.name(checker.node) });
        }
    }
    for stream in streams.iter().filter(|stream| input.is_cut(stream.users, stream.region)).take(LINES_UP_TO) {
        crosses.push(stream.stop.unwrap_or_else(|| clearest_point(frame, &stream.way, streams, Some(stream))));
    }
    for center in crosses {
        sheet.push(Shape::circle(center, CROSS).filled(Role::Paper));
        sheet.cross(center, CROSS_ARM);
    }
    names
}

/// Whether a stream runs between two nodes, in either direction.
fn joins(stream: &Stream, a: NodeId, b: NodeId) -> bool {
    (stream.users == a && stream.region == b) || (stream.users == b && stream.region == a)
}

/// The point and the place at which a line to a node ends. For a node that is drawn in the footer below the map, the line leads
/// to its location in the world.
pub(super) fn line_end(frame: &Frame<'_>, node: NodeId) -> End {
    let place = frame.places[node.index()].unwrap_or_default();
    if frame.input.is_on_map(node) {
        return End { point: frame.spots[node.index()].center, place };
    }
    // A checker's place may lie outside the cropped map.
    End { point: frame.stage.area.nearest(frame.stage.atlas.place(place)), place }
}

/// Draws the dashed line of a faulty link with a dot at each end, and lets labels avoid it. Returns its way.
fn draw_line(sheet: &mut Sheet, frame: &Frame<'_>, link: &LinkView, from: End, to: End) -> Way {
    let is_pointed =
        frame.points_at(Selectable::Link(link.from, link.to)) || frame.points_at(Selectable::Link(link.to, link.from));
    let width = if is_pointed { POINTED_LINE_WIDTH } else { LINE_WIDTH };
    let way = Way::new(&frame.stage, from, to, BOW);
    for line in &way.lines {
        let shape = Shape::polyline(line.clone()).stroked(Role::Ink, width, Dash::Dashed);
        sheet.push(named(frame, shape, link));
    }
    sheet.room.avoided.extend(way.points());
    sheet.push(Shape::dots(vec![from.point, to.point], END_DOT_SIZE).filled(Role::Ink));
    way
}

/// The place for a cross on a way: the visible point with the most clearance, and of those the nearest to its middle.
/// `own` is the stream that the way belongs to, if any.
fn clearest_point(frame: &Frame<'_>, way: &Way, streams: &[Stream], own: Option<&Stream>) -> Point {
    let middle = way.middle();
    let visible = way.points().filter(|point| frame.stage.sees(*point));
    let best = visible.max_by_key(|point| {
        let clear_pixels = clearance(frame, *point, streams, own) as i32;
        let pixels_from_middle = point.distance(middle) as i32;
        (clear_pixels, -pixels_from_middle)
    });
    best.unwrap_or(middle)
}

/// The room for a cross at a point: the distance to the nearest node or traffic stream other than `own`. It is capped at the
/// cross's width, so that all points with enough room tie. With many groups of users, only highlighted streams count.
fn clearance(frame: &Frame<'_>, point: Point, streams: &[Stream], own: Option<&Stream>) -> f64 {
    let has_few_users = frame.input.traffic.users.len() <= LINES_UP_TO;
    let mut clearance = 2.0 * CROSS;
    for spot in &frame.spots {
        clearance = clearance.min(point.distance(spot.center) - spot.radius);
    }
    for stream in streams.iter().filter(|stream| stream.matters || has_few_users) {
        let is_own = own.is_some_and(|own| joins(stream, own.users, own.region));
        if !is_own {
            clearance = clearance.min(stream.way.distance(point));
        }
    }
    clearance
}

/// Draws a small cross at the upper right of each node on the map that has a fault without a line.
pub(super) fn draw_marks(sheet: &mut Sheet, frame: &Frame<'_>) {
    for (spot, mark) in frame.spots.iter().zip(&frame.faults.marks) {
        if let Some(link) = mark
            && frame.stage.sees(spot.center)
            && !(link.cut && frame.rift.is_some())
        {
            let center = spot.center.by(spot.radius + 1.0, -spot.radius - 1.0);
            let disc = Shape::circle(center, MARK_RADIUS).filled(Role::Paper).outlined(Role::Ink, 1.0);
            sheet.push(named(frame, disc, link));
            sheet.cross(center, MARK_CROSS_ARM);
        }
    }
}

/// Lets a shape select a link, and describes it for screen readers.
fn named(frame: &Frame<'_>, shape: Shape, link: &LinkView) -> Shape {
    let label = || words::link_label(frame.input.options.lang, link, &frame.input.names);
    frame.input.actors().named(shape, Selectable::Link(link.from, link.to), label)
}
