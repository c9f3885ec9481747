//! The nodes of the Votes view, the links between them, and the messages in flight.

use super::layout::Layout;
use super::state::Frame;
use super::table;
use crate::base::NodeId;
use crate::contract::inspect::{MessageView, NodeStatus};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Dash, Role, Shape, Text};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::node::Class;
use crate::systems::commit::core::config::COORDINATOR;
use crate::systems::commit::core::message::Decision;
use crate::words;

/// The most messages that are drawn.
const MESSAGES_MAX: usize = 200;
/// The part of its way at which a lost message ends.
const LOST_AT: f64 = 0.5;

/// The way from one node to another: straight, or between participants a bow above their row.
struct Way {
    from: Point,
    to: Point,
    /// The height of the bow, pixels.
    lift: f64,
}

impl Way {
    fn between(frame: &Frame<'_>, layout: &Layout, from: NodeId, to: NodeId) -> Option<Way> {
        let cluster = frame.world.plan().cluster;
        let center = |node| match layout.client {
            _ if !cluster.is_client(node) => Some(layout.center(node)),
            Some(area) if frame.client() == Some(node) => Some(Point::new(area.right() - layout.radius, area.middle().y)),
            _ => None,
        };
        let (a, b) = (center(from)?, center(to)?);
        if from == COORDINATOR || to == COORDINATOR {
            return Some(Way {
                from: a.along(a.direction(b), layout.radius),
                to: b.along(b.direction(a), layout.radius),
                lift: 0.0,
            });
        }
        // Opposite directions get different bows, and a bow passes above the participants in between.
        let lift = layout.radius * if from.0.abs_diff(to.0) > 1 { 1.4 } else { 0.1 } + if from < to { 16.0 } else { 0.0 };
        let edge = |at: Point, other: Point| at.by((other.x - at.x).signum() * layout.radius * 0.95, -layout.radius * 0.3);
        Some(Way { from: edge(a, b), to: edge(b, a), lift })
    }

    fn at(&self, part: f64) -> Point {
        self.from.towards(self.to, part).by(0.0, -4.0 * self.lift * part * (1.0 - part))
    }

    fn line(&self) -> Shape {
        let steps = if self.lift == 0.0 { 1 } else { 16 };
        Shape::polyline((0..=steps).map(|step| self.at(f64::from(step) / f64::from(steps))).collect())
    }
}

fn cross(at: Point, half: f64) -> Shape {
    Shape::hatch(vec![(at.by(-half, -half), at.by(half, half)), (at.by(-half, half), at.by(half, -half))])
}

/// The coordinator's links, and the cut links between neighboring participants.
pub(super) fn draw_links(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    let links = &frame.world.kernel().links;
    let is_cut = |(a, b): (NodeId, NodeId)| links.is_cut((a, b)) || links.is_cut((b, a));
    let spokes = frame.participants().chain(frame.client()).map(|node| (COORDINATOR, node));
    let neighbors = frame.participants().skip(1).zip(frame.participants()).filter(|link| is_cut(*link));
    for (a, b) in spokes.chain(neighbors) {
        let Some(way) = Way::between(frame, layout, a, b) else { continue };
        sheet.push(way.line().stroked(Role::Line, 1.0, if is_cut((a, b)) { Dash::Dashed } else { Dash::Solid }));
        if is_cut((a, b)) {
            sheet.push(cross(way.at(LOST_AT), 6.0).outlined(Role::Ink, 2.5));
        }
    }
    let center = layout.center(COORDINATOR);
    sheet.push(Shape::line(center, Point::new(layout.disk.left, center.y)).outlined(Role::Ink, 2.0));
}

pub(super) fn draw_nodes(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    for server in frame.world.deployment().config.servers() {
        draw_server(sheet, frame, server, layout.center(server), layout.radius);
    }
    if let Some((client, area)) = frame.client().zip(layout.client) {
        draw_client(sheet, frame, client, area);
    }
}

fn draw_server(sheet: &mut Sheet, frame: &Frame<'_>, node: NodeId, center: Point, radius: f64) {
    let (lang, status) = (frame.input.options.lang, frame.input.run.status(node).unwrap_or(NodeStatus::NotStarted));
    let (circle, area) = (Shape::circle(center, radius).filled(Role::Paper), Area::around(center, radius, radius));
    let is_down = matches!(status, NodeStatus::Crashed | NodeStatus::Halted);
    if is_down {
        sheet.push(circle.stroked(Role::Muted, 1.5, Dash::Dashed));
        sheet.push(cross(center, radius * 0.7).outlined(Role::Line, 3.0).faded(0.45));
    } else {
        sheet.push(circle.stroked(Role::Ink, 2.0, if status == NodeStatus::Paused { Dash::Dotted } else { Dash::Solid }));
    }
    let role = words::word(lang, if node == COORDINATOR { "commit.role.coordinator" } else { "commit.role.participant" });
    let state = match status {
        NodeStatus::Running | NodeStatus::NotStarted => frame.has_lost_log(node).then(|| frame.text("log-lost", &[])),
        _ => Some(words::status(lang, status).to_owned()),
    };
    // While the reader draws a partition, a server shows its side.
    let side = frame.input.options.draft.iter().flatten().position(|side| side.contains(&node));
    if let Some(side @ 1..) = side {
        sheet.push(Shape::circle(center, radius).filled(Role::Epoch(1 + ((side - 1) % 3) as u8)).faded(0.25));
    }
    let side = side.map(|side| words::side_letter(lang, side));
    let below = side.as_deref().or(state.as_deref()).unwrap_or(role);
    let is_inside = Text::width_of(below, Text::LEAST) <= radius * 1.8;
    let name =
        Label::new(frame.name(node), radius * 0.55, if is_down { Role::Muted } else { Role::Ink }).bold().within(radius * 2.0);
    sheet.write(&name.line(if is_inside { below } else { "" }, Text::LEAST, Role::Ink), center, Anchor::Middle);
    sheet.reserve(area);
    if !is_inside && node == COORDINATOR {
        sheet.label(&Label::new(below, Text::LEAST, Role::Ink), &[(center.by(0.0, radius + 16.0), Anchor::Middle)]);
    }
    select(sheet, frame, Selectable::Node(node), area, || {
        let head = [Some(frame.name(node)), Some(role.to_owned()), state].into_iter().flatten().collect::<Vec<_>>().join(", ");
        if node == COORDINATOR { head } else { format!("{head}. {}", table::column_text(frame, node)) }
    });
}

/// The transaction's client, with the outcome that it has heard.
fn draw_client(sheet: &mut Sheet, frame: &Frame<'_>, client: NodeId, area: Area) {
    let told = frame.entry.map_or_else(String::new, |entry| match entry.told.map(|told| told.value) {
        Some(Decision::Commit) => frame.text("told-committed", &[]),
        Some(Decision::Abort) => frame.text("told-aborted", &[]),
        None => frame.text("not-told", &[]),
    });
    sheet.push(Shape::rect(area.corner(), area.width, area.height, 8.0).filled(Role::Raised).outlined(Role::Line, 1.0));
    let name = Label::new(frame.name(client), 14.0, Role::Ink).bold().within(area.width - 6.0);
    sheet.write(&name.line(&told, Text::LEAST, Role::Ink).within(area.width - 6.0), area.middle(), Anchor::Middle);
    sheet.reserve(area);
    select(sheet, frame, Selectable::Node(client), area, || format!("{} {told}", frame.name(client)));
}

/// Messages glide along their ways. Those that say the same share one label.
pub(super) fn draw_messages(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    let (lang, names) = (frame.input.options.lang, &frame.input.names);
    let half = if layout.is_narrow { 5.0 } else { 7.0 };
    let mut labels: Vec<(String, Role, Point)> = Vec::new();
    for message in frame.input.run.message_sketches().iter().take(MESSAGES_MAX) {
        let Some(way) = Way::between(frame, layout, message.from, message.to) else { continue };
        let part = progress(frame, message);
        let at = way.at(if message.lost { part * LOST_AT } else { part });
        let hue = message.epoch.map_or(Role::Muted, Role::epoch);
        if way.lift > 0.0 {
            sheet.push(way.line().outlined(Role::Line, 1.0).faded(0.4));
        }
        let is_reply = names.messages.get(usize::from(message.kind)).is_some_and(|kind| kind.class == Class::Reply);
        sheet.push(Shape::circle(at, half).filled(if is_reply { Role::Paper } else { hue }).outlined(hue, 2.0));
        let area = Area::around(at, half, half);
        sheet.reserve(area);
        select(sheet, frame, Selectable::Message(message.id), area, || words::message_label(lang, message, names));
        let kind = words::message_short(lang, &MessageView { epoch: None, ..message.clone() }, names);
        let of_other = message.epoch.filter(|number| Some(*number) != frame.entry.map(|entry| entry.transaction.number.into()));
        labels.push((of_other.map_or(kind.clone(), |number| format!("{kind} T{number}")), hue, at));
    }
    let mut written = Vec::new();
    for (text, hue, at) in labels {
        let gap = half + 5.0;
        let places =
            [(at.by(gap, 0.0), Anchor::Start), (at.by(-gap, 0.0), Anchor::End), (at.by(0.0, -gap - 6.0), Anchor::Middle)];
        let label = Label::new(&text, if layout.is_narrow { Text::LEAST } else { 14.0 }, hue).bold();
        if !written.contains(&text) && sheet.label(&label, &places).is_some() {
            written.push(text);
        }
    }
}

/// The part of its time that a message has traveled. One that is held waits halfway.
fn progress(frame: &Frame<'_>, message: &MessageView) -> f64 {
    let Some(due_us) = message.due_us.filter(|due_us| *due_us > message.sent_us && !message.waiting) else { return 0.5 };
    let part = ((frame.input.now_us - message.sent_us as f64) / (due_us - message.sent_us) as f64).clamp(0.0, 1.0);
    if frame.input.options.reduced_motion { ((part * 3.0).floor().min(2.0) + 0.5) / 3.0 } else { part }
}

/// Makes an object selectable, and outlines it while it is selected or has the focus.
fn select(sheet: &mut Sheet, frame: &Frame<'_>, object: Selectable, area: Area, text: impl FnOnce() -> String) {
    let options = frame.input.options;
    let is_object = |id: &Option<String>| id.as_deref().and_then(Selectable::parse) == Some(object);
    if is_object(&options.selected) || is_object(&options.focus) {
        let ring = area.inset(-4.0);
        sheet.push(Shape::rect(ring.corner(), ring.width, ring.height, ring.height / 2.0).outlined(Role::Ink, 3.0));
    }
    sheet.describe(area, || object.id(), text);
}
