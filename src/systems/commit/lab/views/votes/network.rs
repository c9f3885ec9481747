//! The nodes of the Votes view, the links between them, and the messages in flight.

use super::layout::Layout;
use super::partition::Partition;
use super::state::Frame;
use super::table;
use crate::core::config::COORDINATOR;
use crate::roles;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{MessageView, NodeStatus, NodeView};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::curve::Curve;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::Placement;
use netsplit_drawing::links::Route;
use netsplit_drawing::message::Way;
use netsplit_drawing::node::Disc;
use netsplit_drawing::rift;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape, Text};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// The most messages that are drawn.
const MESSAGES_MAX: usize = 200;
/// The part of a cut link at which its break stands where no rift crosses it. No lost message passes it.
const CUT_AT: f64 = 0.5;

/// A node's circle. Only the transaction's client has one.
fn place(frame: &Frame<'_>, layout: &Layout, node: NodeId) -> Option<Placement> {
    if frame.world.plan().cluster.is_client(node) {
        return (frame.client() == Some(node)).then_some(layout.client);
    }
    Some(Placement { center: layout.center(node), radius: layout.radius })
}

/// The way from one node to another: straight, or between participants a bow above their row.
fn way(frame: &Frame<'_>, layout: &Layout, from: NodeId, to: NodeId) -> Option<Curve> {
    let (start, end) = (place(frame, layout, from)?, place(frame, layout, to)?);
    let (a, b) = (start.center, end.center);
    if from == COORDINATOR || to == COORDINATOR {
        let [a, b] = [a.along(a.direction(b), start.radius), b.along(b.direction(a), end.radius)];
        return Some(Curve::around(a, a.towards(b, 0.5), b));
    }
    // Opposite directions get different bows, and a bow passes above the participants in between.
    let lift = layout.radius * if a.distance(b) > 1.5 * layout.cell(0, from).width { 3.1 } else { 0.5 }
        + if from < to { 32.0 } else { 0.0 };
    let edge = |at: Point, other: Point| at.by((other.x - at.x).signum() * layout.radius * 0.95, -layout.radius * 0.3);
    Some(Curve::around(edge(a, b), a.towards(b, 0.5).by(0.0, -lift), edge(b, a)))
}

/// Keeps labels off the level link between the client and the coordinator, which would strike them through.
pub(super) fn reserve_clients_link(sheet: &mut Sheet, layout: &Layout) {
    let left = layout.client.center;
    sheet.reserve(Area { left: left.x, top: left.y - 1.0, width: layout.center(COORDINATOR).x - left.x, height: 2.0 });
}

/// The coordinator's links and the cut links between neighboring participants, unless the rift crosses them.
pub(super) fn draw_links(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, partition: &Partition) {
    let links = &frame.world.kernel().links;
    let is_cut = |(a, b): (NodeId, NodeId)| links.is_cut((a, b)) || links.is_cut((b, a));
    let spokes = frame.participants().chain(frame.client()).map(|node| (COORDINATOR, node));
    let neighbors = layout.columns.windows(2).map(|pair| (pair[1], pair[0])).filter(|link| is_cut(*link));
    for (a, b) in spokes.chain(neighbors).filter(|(a, b)| !partition.parts(*a, *b)) {
        let Some(way) = way(frame, layout, a, b) else { continue };
        let dash = if is_cut((a, b)) { Dash::Dashed } else { Dash::Solid };
        sheet.push(Shape::polyline(way.points().collect()).stroked(Role::Line, 1.0, dash));
        if is_cut((a, b)) {
            rift::draw_break(sheet.scene(), way.at(CUT_AT), way.at(CUT_AT - 0.05).direction(way.at(CUT_AT)), 1.0);
        }
    }
    let center = layout.center(COORDINATOR);
    sheet.push(Shape::line(center, Point::new(layout.disk.left, center.y)).outlined(Role::Ink, 2.0));
}

/// Keeps labels off the servers and the disk, which are drawn later.
pub(super) fn reserve_servers(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    sheet.reserve(layout.disk);
    for server in frame.participants().chain([COORDINATOR]) {
        sheet.reserve(Area::around(layout.center(server), layout.radius, layout.radius));
    }
}

pub(super) fn draw_nodes(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, partition: &Partition) {
    for view in &frame.input.run.brief_nodes() {
        let place = place(frame, layout, view.id);
        frame.actors().stand(sheet.scene(), view.id, Area::around(place.unwrap_or(layout.client).center, 0.0, 0.0));
        match place {
            Some(place) if view.client => draw_client(sheet, frame, view, place),
            Some(place) => draw_server(sheet, frame, view, place, partition.unseen_side(view.id)),
            None => {}
        }
    }
}

fn draw_server(sheet: &mut Sheet, frame: &Frame<'_>, view: &NodeView, place: Placement, side: Option<usize>) {
    let Placement { center, radius } = place;
    let (node, lang, status) = (view.id, frame.lang(), view.status);
    let role = words::word(lang, if node == COORDINATOR { roles::COORDINATOR.view.key } else { roles::PARTICIPANT.view.key });
    let state = match status {
        NodeStatus::Running if frame.is_blocked(node) => Some(frame.word("blocked")),
        NodeStatus::Running | NodeStatus::NotStarted => frame.has_lost_log(node).then(|| frame.text("log-lost", &[])),
        _ => Some(words::status(lang, status).to_owned()),
    };
    let fill = if frame.is_blocked(node) { Fill::Tinted(Role::Violated) } else { Fill::Hollow(Role::Ink) };
    let side = side.map(|side| words::side_letter(lang, side));
    let below = side.as_deref().or(state.as_deref()).unwrap_or(role);
    let disc = Disc { place, fill, name: &frame.name(node), remarks: &[below] };
    let is_inside = frame.actors().draw_node(sheet, view, disc, || {
        let head = [&frame.name(node), role].into_iter().chain(state.as_deref()).collect::<Vec<_>>().join(", ");
        if node == COORDINATOR { head } else { format!("{head}. {}", table::column_text(frame, node)) }
    });
    if !is_inside && node == COORDINATOR {
        let places = [(center.by(-radius - 7.0, -12.0), Anchor::End), (center.by(-radius - 5.0, radius + 15.0), Anchor::Start)];
        sheet.label(&Label::new(below, Text::LEAST, Role::Ink), &places);
    }
}

fn draw_client(sheet: &mut Sheet, frame: &Frame<'_>, client: &NodeView, place: Placement) {
    let name = frame.name(client.id);
    frame.actors().draw_client(sheet, client, place, || format!("{name} {}", frame.result().0));
    sheet.label(&Label::new(&name, Text::LEAST, Role::Ink), &[(place.center.by(0.0, place.radius + 9.0), Anchor::Middle)]);
}

/// The part of its way at which a lost message ends.
fn lost_at(way: Curve, partition: &Partition) -> f64 {
    let (from, to) = (way.at(0.0), way.at(1.0));
    let middle = from.towards(to, 0.5);
    let route = Route { from, to, bulge: way.at(0.5).by(-middle.x, -middle.y) };
    partition.rift.as_ref().and_then(|rift| rift.edge(route)).unwrap_or(CUT_AT)
}

pub(super) fn draw_messages(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, partition: &Partition) {
    let (actors, half) = (frame.actors(), if layout.is_narrow { 5.0 } else { 7.0 });
    let mut captions = Vec::new();
    for message in frame.input.run.brief_messages().iter().take(MESSAGES_MAX) {
        let Some(way) = way(frame, layout, message.from, message.to) else { continue };
        let part = actors.way(message).min(if message.lost { lost_at(way, partition) } else { 1.0 });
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
