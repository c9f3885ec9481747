//! The sides of a partition, faulty links, and messages in flight. Between replicas, links arch above the row.

use super::frame::Frame;
use super::layout::{Group, Layout};
use super::put;
use crate::base::NodeId;
use crate::contract::inspect::{LinkView, MessageView};
use crate::contract::shared_fault;
use crate::drawing::actors::Caption;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Point;
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::{Sheet, rounded};
use crate::systems::topology_of;
use crate::words;

/// The greatest number of messages that are drawn, and that are labeled.
const MESSAGES_MAX: usize = 120;
const LABELED_MAX: usize = 12;
/// The greatest number of faulty links that are drawn. More of them are only counted.
const LINKS_MAX: usize = 12;

/// Draws each side or place on gray, and a dashed line between two sides. A draft has dashed outlines instead.
pub(super) fn draw_sides(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    for Group { area, title, .. } in &layout.groups {
        let Some(title) = title else { continue };
        sheet.push(rounded(*area, 14.0).filled(Role::Raised));
        if frame.look.options.draft.is_some() || frame.look.options.hueless {
            sheet.push(rounded(*area, 14.0).stroked(Role::Muted, 1.5, Dash::Dashed));
        }
        let is_last = layout.groups.len() == 2 && area.left > layout.groups[0].area.left;
        let (x, anchor) = if is_last { (area.right() - 10.0, Anchor::End) } else { (area.left + 10.0, Anchor::Start) };
        let label = Label::first_within([Label::new(title, (12.0 + 2.0 * layout.scale).floor(), Role::Muted)], area.width - 12.0);
        sheet.write(&label, Point::new(x, area.top + 11.0 + 6.0 * layout.scale), anchor);
    }
    for pair in layout.groups.windows(2).filter(|pair| pair.iter().all(|group| group.side.is_some())) {
        let (x, area) = (pair[0].area.right().midpoint(pair[1].area.left), pair[0].area);
        // The bracket of a key's homes may cross the cut above the replicas.
        let top = if layout.has_quorums { layout.column(NodeId(0)).top - 8.0 } else { area.top };
        sheet.push(Shape::line(Point::new(x, top), Point::new(x, area.bottom())).stroked(Role::Muted, 1.5, Dash::Dashed));
    }
}

/// A side or a place in a sentence for screen readers.
pub(super) fn sentence(frame: &Frame<'_>, group: &Group) -> Option<String> {
    let nodes = frame.nodes.iter().filter(|node| group.has(node.id)).map(|node| frame.name(node.id));
    Some(format!("{}: {}.", group.title.as_ref()?, Vec::from_iter(nodes).join(", ")))
}

/// The point at a part of the way between two nodes. The two directions have different lanes.
fn along(frame: &Frame<'_>, layout: &Layout, (from, to): (NodeId, NodeId), part: f64) -> Point {
    let is_client = |node: NodeId| node.0 >= frame.config().replicas;
    if !is_client(from) && !is_client(to) {
        let [from, to] = [from, to].map(|node| layout.disc(node)).map(|disc| disc.center.by(0.0, -disc.radius));
        let ceiling = if layout.groups.len() > 1 { 32.0 + 12.0 * layout.scale } else { 10.0 };
        let rise =
            (10.0 + from.distance(to) * 0.09).min((from.y.min(to.y) - ceiling).max(0.0)) * if from.x < to.x { 1.0 } else { 0.6 };
        return from.towards(to, part).by(0.0, -4.0 * rise * part * (1.0 - part));
    }
    let [from, to] = [from, to].map(|node| {
        let area = layout.area(node);
        Point::new(area.middle().x, if is_client(node) { area.top - 2.0 } else { area.bottom() + 2.0 })
    });
    from.towards(to, part).along(from.direction(to).right(), 8.0)
}

/// Draws the faults of links that the sides do not show, and names each kind of fault once.
pub(super) fn draw_faulty_links(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    let (lang, names, options) = (frame.lang(), &frame.look.names, frame.look.options);
    let mut links = shared_fault::remove(frame.look.run, frame.look.run.links());
    links.retain(|link| !(link.cut && (options.draft.is_some() || layout.cut_between(link.from, link.to).is_some())));
    let topology = topology_of(frame.look.run);
    links.retain(|link| topology.talks(link.from, link.to));
    let mut faults: Vec<(String, &LinkView, usize)> = Vec::new();
    for link in &links {
        let fault = words::link_fault(lang, link, names);
        match faults.iter_mut().find(|(other, ..)| *other == fault) {
            Some((.., count)) => *count += 1,
            None => faults.push((fault, link, 1)),
        }
        if links.len() <= LINKS_MAX {
            let is_severed = link.cut && links.iter().any(|back| back.cut && (back.to, back.from) == (link.from, link.to));
            if !is_severed || link.from < link.to {
                draw_link(sheet, frame, layout, link, is_severed);
            }
        }
    }
    let rows = [options.height - 12.0, 12.0, options.height - 28.0, 28.0];
    let corners = rows.map(|y| [(Point::new(options.width - 12.0, y), Anchor::End), (Point::new(12.0, y), Anchor::Start)]);
    for (fault, link, count) in faults {
        let text = if count == 1 { words::link_label(lang, link, names) } else { words::links_summary(lang, &fault, count) };
        put(sheet, &Label::new(text, 12.0, Role::Muted), corners.as_flattened());
    }
}

/// Draws a dashed line, with a cross if both directions are cut, or else a bar in front of the node that it does not reach.
fn draw_link(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, link: &LinkView, is_severed: bool) {
    let (object, actors) = (Selectable::Link(link.from, link.to), frame.actors());
    let points = Vec::from_iter((1..12).map(|n| along(frame, layout, (link.from, link.to), f64::from(n) / 12.0)));
    let (role, width) = actors.highlight(|| object.id()).unwrap_or((Role::Line, 1.25));
    if is_severed {
        sheet.cross(points[points.len() / 2], 4.0);
    } else if let ([.., before, end], true) = (&points[..], link.cut) {
        let across = before.direction(*end).right();
        sheet.push(Shape::line(end.along(across, -6.0), end.along(across, 6.0)).outlined(Role::Ink, 2.5));
    }
    let line = Shape::polyline(points).stroked(role, width, Dash::Dashed);
    sheet.push(actors.named(line, object, || words::link_label(frame.lang(), link, &frame.look.names)));
}

pub(super) fn draw_messages(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, messages: &[MessageView]) {
    let (actors, half) = (frame.actors(), (5.0 + 2.0 * layout.scale).floor());
    let mut captions: Vec<Caption> = Vec::new();
    for message in messages.iter().take(MESSAGES_MAX) {
        let at = |part: f64| along(frame, layout, (message.from, message.to), part);
        let part = match layout.cut_between(message.from, message.to).filter(|_| message.lost) {
            Some(x) => ((x - at(0.0).x) / (at(1.0).x - at(0.0).x)).clamp(0.0, 1.0) * (actors.part(message) / 0.85).min(1.0),
            None => actors.way(message),
        };
        let (half, role) = if message.faint { (2.5, Role::Line) } else { (half, Role::Muted) };
        actors.draw_message(sheet, message, at(part), half, role);
        if !message.faint && !actors.is_vanishing(message) {
            captions
                .extend(words::stage::message(frame.lang(), message, &frame.look.names).pop().map(|text| (text, role, at(part))));
        }
    }
    if captions.len() <= LABELED_MAX {
        sheet.label_messages(&captions, half.min(6.0));
    }
}
