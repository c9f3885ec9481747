//! Messages in flight, in the color of their request. Those of the speaker follow its arrows.

use super::arrows::Arrow;
use super::layout::Layout;
use super::story::Story;
use crate::byzantine::core::signature::Digest;
use crate::core::message::Message;
use crate::views::frame::{Frame, hue_of, name_of};
use netsplit_base::NodeId;
use netsplit_drawing::actors::Caption;
use netsplit_drawing::curve::Curve;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::message::Way;
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_words::render;

/// The greatest number of messages that are drawn in full. More become dots.
const GLYPHS_MAX: usize = 60;
/// The number of dots above which only a sample is drawn.
const DOTS_MAX: usize = 2_000;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) -> Vec<Caption> {
    let kernel = frame.world.kernel();
    if kernel.flights().nth(GLYPHS_MAX).is_some() {
        draw_dots(sheet, frame, story, layout);
        return Vec::new();
    }
    let half = if layout.is_wide && layout.rows.len() <= 6 { 7.0 } else { 5.0 };
    let mut captions = Vec::new();
    for message in frame.run.messages() {
        let request = kernel.find(message.id).and_then(|slot| frame.world.payload(slot)).and_then(request);
        let point = |part| around_replicas(frame, layout, place(frame, story, layout, (message.from, message.to), part), half);
        let part = frame.actors.way(&message);
        let at = point(part);
        let hue = request.map_or(Role::Muted, hue_of);
        frame.actors.draw_on_way(sheet, &message, Way { point: &point, part }, half, hue);
        let is_answer = message.to == story.speaker && layout.row(message.from).is_some();
        let kind = render::message_kind(frame.options.lang, &frame.actors.names, message.kind.into());
        let name = format!("{}{kind}", if is_answer { "← " } else { "" });
        captions.push((request.map_or(name.clone(), |request| format!("{name} {}", name_of(request))), hue, at));
    }
    captions
}

fn draw_dots(sheet: &mut Sheet, frame: &Frame<'_>, story: &Story<'_>, layout: &Layout) {
    let mut groups: Vec<(Role, Vec<Point>)> = Vec::new();
    // A message keeps its slot, so it stays in the sample while the stride does not change.
    let stride = frame.world.kernel().flights().count().div_ceil(DOTS_MAX).next_power_of_two() as u32;
    for (slot, flight) in frame.world.kernel().flights().filter(|(slot, _)| slot % stride == 0) {
        let hue = frame.world.payload(slot).and_then(request).map_or(Role::Muted, hue_of);
        let part = frame.actors.part_between(flight.sent_us, flight.due_us);
        let at = place(frame, story, layout, (flight.envelope.from, flight.envelope.to), part);
        match groups.iter_mut().find(|(known, _)| *known == hue) {
            Some((_, dots)) => dots.push(at),
            None => groups.push((hue, vec![at])),
        }
    }
    groups.into_iter().for_each(|(hue, dots)| sheet.push(Shape::dots(dots, 1.5).filled(hue).faded(0.5)));
}

/// The request that a message is about.
fn request(message: &Message) -> Option<Digest> {
    match message {
        Message::Reply(reply) => Some(Digest::of_request(Some(reply.request))),
        Message::Checkpoint(_) | Message::ViewChange(_) | Message::NewView(_) | Message::State(..) => None,
        _ => message.statement().map(|statement| statement.digest),
    }
}

/// A message of this radius passes around a replica that is in its way.
fn around_replicas(frame: &Frame<'_>, layout: &Layout, at: Point, radius: f64) -> Point {
    let disc = frame.config.group.ids().map(|node| layout.disc(node)).find(|it| it.center.distance(at) < it.radius + radius);
    disc.map_or(at, |disc| disc.center.along(disc.center.direction(at), disc.radius + radius))
}

/// The point at a part of the way between two nodes.
fn place(frame: &Frame<'_>, story: &Story<'_>, layout: &Layout, (from, to): (NodeId, NodeId), part: f64) -> Point {
    let arrow = |one, other| layout.row(other).filter(|_| one == story.speaker).and_then(|row| Arrow::new(layout, row));
    if let Some(arrow) = arrow(from, to) {
        return arrow.at(part);
    }
    if let Some(arrow) = arrow(to, from) {
        // An answer runs beside the arrow, so that it is not taken for a message of the speaker.
        return arrow.at(1.0 - part).by(if layout.is_wide { 10.0 } else { 8.0 }, (layout.disc(from).radius * 0.7).min(34.0));
    }
    let ((start, leaves), (end, arrives)) = (port(frame, story, layout, from, to), port(frame, story, layout, to, from));
    // The two directions between two replicas bulge differently, so that their messages do not meet.
    let reach = (start.distance(end) * if from < to { 0.12 } else { 0.24 }).min(if layout.is_wide { 90.0 } else { 36.0 });
    Curve([start, start.by(leaves * reach, 0.0), end.by(arrives * reach, 0.0), end]).at(part)
}

/// The point at which a node's messages to and from another one meet it, and their direction there: -1 left, 1 right.
fn port(frame: &Frame<'_>, story: &Story<'_>, layout: &Layout, node: NodeId, other: NodeId) -> (Point, f64) {
    match node.index().checked_sub(frame.config.group.replicas.into()).map(|client| layout.clients[client]) {
        Some(tile) if other == story.speaker || !layout.is_wide => (Point::new(tile.left, tile.middle().y), -1.0),
        Some(tile) => (Point::new(tile.right(), tile.middle().y), 1.0),
        None => {
            let (disc, side) = (layout.disc(node), if node == story.speaker { 1.0 } else { -1.0 });
            (disc.center.by(side * disc.radius, 0.0), side)
        }
    }
}
