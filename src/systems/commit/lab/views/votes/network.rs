//! The nodes of the Votes view, the links between them, and the messages in flight.

use super::layout::Layout;
use super::state::Frame;
use super::table;
use crate::core::config::COORDINATOR;
use crate::core::message::Decision;
use crate::roles;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{MessageView, NodeStatus, NodeView};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::curve::Curve;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::message::Way;
use netsplit_drawing::node::Disc;
use netsplit_drawing::rift;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape, Text};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::sides::separated_nodes;
use netsplit_words as words;

/// The most messages that are drawn.
const MESSAGES_MAX: usize = 200;
/// The part of a cut link at which its crack stands. No lost message passes it.
const CUT_AT: f64 = 0.5;

/// The way from one node to another: straight, or between participants a bow above their row.
fn way(frame: &Frame<'_>, layout: &Layout, from: NodeId, to: NodeId) -> Option<Curve> {
    let center = |node| match layout.client {
        _ if !frame.world.plan().cluster.is_client(node) => Some(layout.center(node)),
        Some(area) if frame.client() == Some(node) => Some(Point::new(area.right() - layout.radius, area.middle().y)),
        _ => None,
    };
    let (a, b) = (center(from)?, center(to)?);
    if from == COORDINATOR || to == COORDINATOR {
        let edge = |at: Point, other| at.along(at.direction(other), layout.radius);
        return Some(Curve::around(edge(a, b), a.towards(b, 0.5), edge(b, a)));
    }
    // Opposite directions get different bows, and a bow passes above the participants in between.
    let lift = layout.radius * if from.0.abs_diff(to.0) > 1 { 3.1 } else { 0.5 } + if from < to { 32.0 } else { 0.0 };
    let edge = |at: Point, other: Point| at.by((other.x - at.x).signum() * layout.radius * 0.95, -layout.radius * 0.3);
    Some(Curve::around(edge(a, b), a.towards(b, 0.5).by(0.0, -lift), edge(b, a)))
}

/// The coordinator's links, the cut links between neighboring participants, and a crack around each separated server.
pub(super) fn draw_links(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    let links = &frame.world.kernel().links;
    let is_cut = |(a, b): (NodeId, NodeId)| links.is_cut((a, b)) || links.is_cut((b, a));
    let spokes = frame.participants().chain(frame.client()).map(|node| (COORDINATOR, node));
    let neighbors = frame.participants().skip(1).zip(frame.participants()).filter(|link| is_cut(*link));
    for (a, b) in spokes.chain(neighbors) {
        let Some(way) = way(frame, layout, a, b) else { continue };
        let dash = if is_cut((a, b)) { Dash::Dashed } else { Dash::Solid };
        sheet.push(Shape::polyline(way.points().collect()).stroked(Role::Line, 1.0, dash));
        if is_cut((a, b)) {
            rift::draw_break(sheet.scene(), way.at(CUT_AT), way.at(CUT_AT - 0.05).direction(way.at(CUT_AT)), 1.0);
        }
    }
    for (_, node) in separated_nodes(&frame.actors().sides(frame.input.run)) {
        if !frame.world.plan().cluster.is_client(node) {
            let reach = layout.radius + 5.0;
            rift::draw_cut_off(sheet.scene(), frame.actors(), Area::around(layout.center(node), reach, reach));
        }
    }
    let center = layout.center(COORDINATOR);
    sheet.push(Shape::line(center, Point::new(layout.disk.left, center.y)).outlined(Role::Ink, 2.0));
}

pub(super) fn draw_nodes(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    let nodes = frame.input.run.brief_nodes();
    for server in frame.world.deployment().config.servers() {
        draw_server(sheet, frame, &nodes[server.index()], layout.center(server), layout.radius);
    }
    if let Some((client, area)) = frame.client().zip(layout.client) {
        draw_client(sheet, frame, &nodes[client.index()], area);
    }
}

fn draw_server(sheet: &mut Sheet, frame: &Frame<'_>, view: &NodeView, center: Point, radius: f64) {
    let (node, lang, status) = (view.id, frame.lang(), view.status);
    let role = words::word(lang, if node == COORDINATOR { roles::COORDINATOR.view.key } else { roles::PARTICIPANT.view.key });
    let state = match status {
        NodeStatus::Running | NodeStatus::NotStarted => frame.has_lost_log(node).then(|| frame.text("log-lost", &[])),
        _ => Some(words::status(lang, status).to_owned()),
    };
    // While the reader draws a partition, a server shows its side.
    let side = frame.input.options.draft.iter().flatten().position(|side| side.contains(&node));
    let fill = side.filter(|side| *side > 0).map_or(Fill::Hollow(Role::Ink), |side| Fill::Tinted(Role::epoch(side as u64 + 1)));
    let side = side.map(|side| words::side_letter(lang, side));
    let below = side.as_deref().or(state.as_deref()).unwrap_or(role);
    let disc = Disc { place: Placement { center, radius }, fill, name: &frame.name(node), remarks: &[below] };
    let is_inside = frame.actors().draw_node(sheet, view, disc, || {
        let head = [&frame.name(node), role].into_iter().chain(state.as_deref()).collect::<Vec<_>>().join(", ");
        if node == COORDINATOR { head } else { format!("{head}. {}", table::column_text(frame, node)) }
    });
    if !is_inside && node == COORDINATOR {
        let places = [(center.by(-radius - 9.0, 0.0), Anchor::End), (center.by(-radius - 5.0, radius + 15.0), Anchor::Start)];
        sheet.label(&Label::new(below, Text::LEAST, Role::Ink), &places);
    }
}

/// The transaction's client, with the outcome that it has heard.
fn draw_client(sheet: &mut Sheet, frame: &Frame<'_>, client: &NodeView, area: Area) {
    const RADIUS: f64 = 20.0;
    let told = match frame.entry.map(|entry| entry.told.map(|told| told.value)) {
        _ if frame.unanswered.is_some() => frame.text("not-told", &[]),
        Some(Some(Decision::Commit)) => frame.text("told-committed", &[]),
        Some(Some(Decision::Abort)) => frame.text("told-aborted", &[]),
        Some(None) => frame.text("not-told", &[]),
        None => String::new(),
    };
    let name = frame.name(client.id);
    let center = Point::new(area.right() - RADIUS, area.middle().y);
    frame.actors().draw_client(sheet, client, Placement { center, radius: RADIUS }, || format!("{name} {told}"));
    let width = area.width - 2.0 * RADIUS - 6.0;
    let label = Label::new(&name, 14.0, Role::Ink).bold().within(width).paragraph(&told, Text::LEAST, Role::Ink, false, width);
    sheet.write(&label, center.by(-RADIUS - 6.0, 0.0), Anchor::End);
}

pub(super) fn draw_messages(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    let (actors, half) = (frame.actors(), if layout.is_narrow { 5.0 } else { 7.0 });
    let mut captions = Vec::new();
    for message in frame.input.run.brief_messages().iter().take(MESSAGES_MAX) {
        let Some(way) = way(frame, layout, message.from, message.to) else { continue };
        let part = actors.way(message).min(if message.lost { CUT_AT } else { 1.0 });
        let at = way.at(part);
        let hue = message.epoch.map_or(Role::Muted, Role::epoch);
        if ![message.from, message.to].contains(&COORDINATOR) {
            sheet.push(Shape::polyline(way.points().collect()).outlined(Role::Line, 1.0).faded(0.4));
        }
        actors.draw_on_way(sheet, message, Way { point: &|part| way.at(part), part }, half, hue);
        let kind = words::message_short(frame.lang(), &MessageView { epoch: None, ..message.clone() }, &actors.names);
        let of_other = message.epoch.filter(|number| Some(*number) != frame.entry.map(|entry| entry.transaction.number.into()));
        captions.push((of_other.map_or(kind.clone(), |number| format!("{kind} T{number}")), hue, at));
    }
    sheet.label_messages(&captions, half);
}
