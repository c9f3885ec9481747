//! The nodes in the forms that all systems share: a person, circles for servers, cylinders for queues and a capsule for the bus.
//! Each stands on the edge of a pale card with its facts.

use super::layout::Layout;
use crate::core::config::RELAY;
use crate::core::design::Part;
use crate::views::canvas::{Canvas, Tone};
use crate::views::followed::requests;
use crate::views::frame::Frame;
use netsplit_base::NodeId;
use netsplit_contract::inspect::NodeStatus;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::node::{BADGE_TURNS, Contour, Disc, client, inscribed, lid_edge};
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::rounded;
use netsplit_node::Outcome;

/// The place of a node.
#[derive(Clone, Copy)]
pub(super) struct Station {
    pub(super) contour: Contour,
    /// The node itself, at which wires end.
    pub(super) body: Area,
    /// `None` if the node stands alone.
    pub(super) card: Option<Area>,
    /// The room for its facts.
    pub(super) texts: Area,
}

impl Station {
    /// A node on the left edge of its card, which together fill an area.
    pub(super) fn beside_card(contour: Contour, area: Area, radius: f64) -> Station {
        let radius = radius.min(area.height / 2.0);
        let half_width = if contour == Contour::Cylinder { 0.85 * radius } else { radius };
        let body = Area::around(Point::new(area.left + half_width, area.middle().y), half_width, radius);
        Station { contour, body, card: Some(area.split_left(half_width).1), texts: area.split_left(body.width).1 }
    }

    /// A node without a card.
    pub(super) fn alone(contour: Contour, body: Area, texts: Area) -> Station {
        Station { contour, body, card: None, texts }
    }

    /// The box around the node and its card.
    pub(super) fn whole(self) -> Area {
        self.card.map_or(self.body, |card| card.union(self.body))
    }
}

impl Canvas<'_> {
    /// Draws a node with its empty card, and makes both selectable. `about` describes the card's contents.
    pub(super) fn node(&mut self, station: Station, node: NodeId, tone: Tone, about: impl FnOnce() -> String) {
        let is_down = self.frame.is_down(node);
        if let Some(card) = station.card {
            self.card(card, tone);
        }
        if let Some((role, width)) = self.frame.actors().node_highlight(node) {
            self.sheet.push(station.contour.shape(station.body, 4.0).outlined(role, width));
        }
        let hue = matches!(tone, Tone::Followed | Tone::Violated).then(|| tone.color());
        match station.contour {
            Contour::Circle if matches!(self.frame.design.part(node), Part::Client(_)) => {
                self.sheet.scene().shapes.extend(client(inscribed(station.body), is_down));
            }
            Contour::Circle => self.server(station.body, node, hue),
            _ => self.hollow_body(station, if is_down { Role::Muted } else { hue.unwrap_or(Role::Ink) }),
        }
        self.status(station, node);
        self.describe_node(station.whole(), node, about);
        // Pills keep off the node, unless its own texts stand on it.
        if !station.body.contains(station.texts.inset(1.0)) {
            self.sheet.reserve(station.body);
        }
    }

    /// Draws an empty card. That of a violation has a red edge.
    pub(super) fn card(&mut self, area: Area, tone: Tone) {
        let card = rounded(area, 8.0);
        self.sheet.push(card.clone().filled(Role::Raised));
        self.sheet.push(match tone {
            Tone::Violated => card.outlined(Role::Violated, 2.0),
            _ => card.outlined(Role::Line, 1.0).faded(0.45),
        });
    }

    /// A circle with the initial of the node's name.
    fn server(&mut self, area: Area, node: NodeId, hue: Option<Role>) {
        let fill =
            if self.frame.is_down(node) { Fill::Dashed(Role::Line) } else { hue.map_or(Fill::Hollow(Role::Ink), Fill::Tinted) };
        let name = self.frame.short_name(node);
        let initial = String::from_iter(name.trim_start_matches('…').chars().take(1).flat_map(char::to_uppercase));
        // On a tiny stage, the circle may stick out of the picture or lie on another.
        let name = if self.sheet.is_free(area.inset(1.0)) { &initial } else { "" };
        Disc { place: inscribed(area), fill, name, remarks: &[] }.draw(&mut self.sheet, None);
    }

    /// A cylinder or a capsule.
    fn hollow_body(&mut self, Station { contour, body, .. }: Station, ink: Role) {
        self.sheet.push(contour.shape(body, 0.0).filled(Role::Paper).outlined(ink, 1.75));
        if contour == Contour::Cylinder {
            self.sheet.push(lid_edge(body).outlined(ink, 1.75));
        }
    }

    /// Marks a node that is down or paused.
    fn status(&mut self, Station { contour, body, .. }: Station, node: NodeId) {
        let status = self.frame.status(node);
        if status == NodeStatus::Halted {
            self.sheet.push(contour.shape(body, 0.0).outlined(Role::Violated, 4.0));
        }
        if status == NodeStatus::Crashed && contour != Contour::Circle {
            self.sheet.hatch(body.inset((body.height / 6.0).min(8.0)));
        }
        self.sheet.scene().shapes.extend(contour.status_marks(body, status, BADGE_TURNS));
    }
}

/// Draws the first client, which stands for all. A wide stage has room for its name, and for a single client's reply.
pub(super) fn draw_clients(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    let clients = frame.clients();
    let Some((&first, others)) = clients.split_first() else { return };
    if !frame.input.options.shows_node(first) {
        return;
    }
    let station = layout.client;
    // The first client's id lies on top, so a click selects it.
    for &other in others {
        canvas.describe_node(station.body, other, String::new);
    }
    canvas.node(station, first, Tone::Plain, String::new);
    let rest = canvas.write_whole(station.texts, Anchor::Start, &[&Tone::Strong.of(frame.short_name(first))]);
    if !others.is_empty() {
        canvas.write_whole(rest, Anchor::Start, &[&Tone::Quiet.of(format!("+{}", others.len()))]);
    } else if is_acknowledged(frame) {
        canvas.write_whole(rest, Anchor::Start, &[&Tone::Followed.of(frame.word("acknowledged"))]);
    }
}

/// Whether the latest request about the followed order has succeeded, whatever happens to its event.
fn is_acknowledged(frame: &Frame<'_>) -> bool {
    let latest = requests(frame.world).find(|(_, order)| Some(*order) == frame.order);
    latest.is_some_and(|(request, _)| matches!(request.returned, Some((.., Outcome::Ok(_)))))
}

/// Gives the nodes that are not drawn an id, so that keys reach them and a dragged line puts them on a side. An idle relay lies
/// beneath the order service, and a queue or a consumer without room at the count of such nodes.
pub(super) fn describe_undrawn(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    if !frame.has_outbox() {
        canvas.describe_node(layout.orders.whole(), RELAY, String::new);
    }
    let [_, queues, consumers] = layout.headings;
    for queue in (0..frame.design.queues.len()).filter(|queue| layout.lane(*queue).is_none()) {
        canvas.describe_node(queues, frame.design.queue_node(queue), String::new);
    }
    for consumer in (0..frame.design.consumers.len()).filter(|consumer| layout.lane_of(*consumer).is_none()) {
        canvas.describe_node(consumers, frame.design.consumer_node(consumer), String::new);
    }
}
