//! The servers and clients left of the rows, with the sides of a partition, votes and messages.

use super::Frame;
use crate::core::{Message, Role as ServerRole};
use crate::show;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{self, MessageView, NodeStatus, NodeView};
use netsplit_drawing::chip::Fill;
use netsplit_drawing::curve::Curve;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::marks::Head;
use netsplit_drawing::message::Way;
use netsplit_drawing::node::Disc;
use netsplit_drawing::rift;
use netsplit_drawing::scene::{Anchor, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::replicated::text::spaced;
use netsplit_words::{self as words, render};

/// The height that a client needs.
const CLIENT: f64 = 30.0;
/// The greatest number of messages that are drawn.
const MESSAGES_MAX: usize = 40;

/// Sides.
impl Frame<'_> {
    /// Each run of neighboring rows on one side, with that side.
    fn bands(&self) -> Vec<(Option<usize>, Area)> {
        let runs = self.facts.servers.chunk_by(|upper, lower| self.side_of(upper.id()) == self.side_of(lower.id()));
        let band = |first: NodeId, last: NodeId| (self.side_of(first), self.layout.row(first).union(self.layout.row(last)));
        runs.map(|run| band(run[0].id(), run[run.len() - 1].id())).collect()
    }

    fn clients(&self) -> impl Iterator<Item = NodeId> {
        self.nodes.iter().filter(|node| node.client && self.layout.clients > 0.0).map(|node| node.id)
    }

    /// A client's place in the first band of its side; `None` if there is no such band, or no room in it.
    fn place_in_band(&self, client: NodeId) -> Option<Point> {
        let (side, band) = self.bands().into_iter().find(|(side, _)| *side == self.side_of(client))?;
        let band = band.split_top(if side.is_some() { 20.0 } else { 0.0 }).1;
        self.place_among(client, self.clients().filter(|other| self.side_of(*other) == side).collect(), band)
    }

    fn place_among(&self, client: NodeId, all: Vec<NodeId>, area: Area) -> Option<Point> {
        let (pitch, n) = (area.height / all.len() as f64, all.iter().position(|other| *other == client)?);
        (pitch >= CLIENT).then(|| Point::new(self.layout.clients / 2.0 + 6.0, area.top + pitch * (n as f64 + 0.5)))
    }

    /// Whether the bands reach under the clients. If not, each client names its side.
    fn bands_hold_clients(&self) -> bool {
        self.clients().all(|client| self.place_in_band(client).is_some())
    }

    fn client_box(&self, client: NodeId) -> Option<Area> {
        let (center, height) = match self.bands_hold_clients() {
            true => (self.place_in_band(client), 13.0),
            false => (self.place_among(client, self.clients().collect(), self.layout.body), 16.0),
        };
        Some(Area::around(center?, 32.0, height))
    }

    pub(super) fn draw_sides(&self, sheet: &mut Sheet) {
        const CRACK: f64 = 7.0;
        let left = if self.bands_hold_clients() { 0.0 } else { self.layout.clients };
        for (n, (side, band)) in self.bands().into_iter().enumerate() {
            let band = band.split_left(left).1;
            if n > 0 {
                rift::draw_level_crack(sheet.scene(), Area { top: band.top - CRACK / 2.0, height: CRACK, ..band });
            }
            let Some(names) = side.map(|side| [words::side_letter(self.lang(), side), words::bare_side_letter(side)]) else {
                continue;
            };
            let ground = Area::around(band.middle(), band.width / 2.0 - 2.0, band.height / 2.0 - CRACK / 2.0);
            sheet.push(rounded(ground, 8.0).filled(Role::Raised));
            let wordings = names.map(|text| Label::new(text, 13.0, Role::Muted));
            let first = self.layout.server(NodeId(0));
            let label = Label::first_within(wordings, (first.center.x - first.radius - left).max(24.0) - 10.0);
            sheet.write(&label, band.corner().by(8.0, 13.0), Anchor::Start);
        }
    }

    /// Says in a free corner of each side whether it has a majority.
    pub(super) fn draw_side_counts(&self, sheet: &mut Sheet) {
        for (size, band) in self.bands().into_iter().filter_map(|(side, band)| Some((self.size_of(side?)?, band))) {
            let key = if size < self.majority() { "minority" } else { "majority" };
            let [n, all] = [size, self.facts.servers.len()].map(|n| n.to_string());
            let (count, place) =
                (self.say("copies.short", &[("n", &n), ("all", &all)]), Point::new(band.right() - 10.0, band.bottom() - 14.0));
            let wordings = [format!("{count}: {}", self.word(key)), count].map(|text| Label::new(text, 13.0, Role::Muted));
            if let Some(label) = wordings
                .iter()
                .find(|label| sheet.is_free(label.area(place, Anchor::End).union(label.area(place.by(-10.0, 0.0), Anchor::End))))
            {
                sheet.write(label, place, Anchor::End);
            }
        }
    }
}

/// Nodes.
impl Frame<'_> {
    pub(super) fn draw_nodes(&self, sheet: &mut Sheet) {
        self.nodes
            .iter()
            .for_each(|node| if node.client { self.draw_client(sheet, node) } else { self.draw_server(sheet, node) });
    }

    fn description(&self, node: &NodeView) -> String {
        let side = self.side_of(node.id).map(|side| format!("; {}", words::side_letter(self.lang(), side)));
        words::node_label(self.lang(), node, &self.input.names) + &side.unwrap_or_default()
    }

    fn draw_server(&self, sheet: &mut Sheet, node: &NodeView) {
        let (place, term) = (self.layout.server(node.id), node.epoch.unwrap_or(0));
        let hue = if term == 0 { Role::Line } else { Role::epoch(term) };
        let fill = match node.role.fill {
            inspect::Fill::Solid => Fill::Solid(hue),
            inspect::Fill::Half => Fill::Tinted(hue),
            _ => Fill::Hollow(hue),
        };
        self.draw_timer(sheet, node, place);
        let disc = Disc { place, fill, name: &self.name(node.id), remarks: &[] };
        self.actors().draw_node(sheet, &NodeView { timers: Vec::new(), ..node.clone() }, disc, || self.description(node));
        let role = words::name(self.lang(), &format!("{}.short", node.role.key), words::word(self.lang(), node.role.key));
        let (role, term) = (render::capital(role.to_owned()), words::epoch(self.lang(), "raft", term));
        let is_follower = matches!(self.facts.servers[node.id.index()].role(), ServerRole::Follower { .. });
        let wordings = match self.actors().status(node) {
            NodeStatus::Running if is_follower && self.is_still => vec![Label::new(&term, 12.0, Role::Muted)],
            NodeStatus::Running if is_follower => Vec::new(),
            NodeStatus::Running => {
                let names =
                    [Label::new(&role, 14.0, hue).bold(), Label::new(&role, 12.0, hue).bold(), Label::new(&role, 12.0, hue)];
                names.iter().map(|name| name.clone().line(&term, 12.0, hue)).chain(names.clone()).collect()
            }
            status => vec![Label::new(words::status(self.lang(), status), 12.0, Role::Muted)],
        };
        let label = fitting(wordings, self.layout.role, self.layout.pitch - 2.0).unwrap_or_default();
        sheet.write(&label, Point::new(self.layout.role_left(), place.center.y), Anchor::Start);
    }

    /// Draws the rest of a server's election timeout as a ring, once a heartbeat is overdue.
    fn draw_timer(&self, sheet: &mut Sheet, node: &NodeView, Placement { center, radius }: Placement) {
        let Some(timer) = node.timers.iter().find(|timer| timer.main && !self.actors().is_down(node)) else { return };
        if (timer.set_us + 2 * self.facts.world.deployment().config.heartbeat_us) as f64 <= self.input.now_us {
            let spent = self.actors().part_between(timer.set_us, timer.due_us).clamp(0.004, 0.996);
            sheet.push(Shape::arc(center, radius * 1.12 + 1.5, spent, 1.0).outlined(Role::Line, 2.5));
        }
    }

    fn draw_client(&self, sheet: &mut Sheet, node: &NodeView) {
        let Some(area) = self.client_box(node.id) else { return };
        let radius = if self.bands_hold_clients() { 10.0 } else { 15.0 };
        let center = Point::new(area.right() - radius, area.middle().y);
        self.actors().draw_client(sheet, node, Placement { center, radius }, || self.description(node));
        let name = Label::new(self.name(node.id), 12.0, Role::Ink);
        if self.bands_hold_clients() {
            sheet.write(&name.within(area.right() - 2.0 * radius - 2.0), center.by(-radius - 2.0, 0.0), Anchor::End);
        } else {
            let side = self.side_of(node.id).map(|side| words::side_letter(self.lang(), side));
            let label = name.within(area.width).line(side.unwrap_or_default(), 12.0, Role::Muted);
            sheet.write(&label, Point::new(area.right(), area.bottom() + label.height() / 2.0), Anchor::End);
        }
        sheet.reserve(area);
    }
}

/// Votes and messages.
impl Frame<'_> {
    /// The way between two nodes; `None` if one is not drawn.
    fn route(&self, from: NodeId, to: NodeId) -> Option<Curve> {
        let end = |node: NodeId| match self.input.run.cluster().is_client(node) {
            true => self.client_box(node).map(|area| area.middle().by(area.width / 2.0 + 2.0, 0.0)),
            false => Some(self.layout.server(node)).map(|Placement { center, radius }| center.by(-radius - 3.0, 0.0)),
        };
        let (start, end) = (end(from)?, end(to)?);
        let bend =
            if start.x == end.x { ((start.y - end.y).abs() * 0.7).min(1.7 * (start.x - self.layout.clients)) } else { 0.0 };
        Some(Curve::around(start, start.towards(end, 0.5).by(-bend, 0.0), end))
    }

    /// Draws an arrow for each vote, and a line that ends in a cross for each refusal.
    pub(super) fn draw_votes(&self, sheet: &mut Sheet) {
        let Some(candidate) = self.facts.candidate() else { return };
        let hue = Role::epoch(candidate.term());
        for voter in self.facts.servers.iter().filter(|server| server.id() != candidate.id()) {
            let Some(route) = self.route(voter.id(), candidate.id()) else { continue };
            let points = Vec::from_iter(route.points());
            let (key, role) = if (voter.term(), voter.voted_for()) == (candidate.term(), Some(candidate.id())) {
                sheet.push(Shape::polyline(points[..22].to_vec()).outlined(hue, 2.0));
                sheet.arrow(points[20], points[24], hue, 2.0, Head::Filled);
                ("vote", hue)
            } else if self.facts.refusers.contains(&voter.id()) {
                sheet.push(Shape::polyline(points[..15].to_vec()).outlined(Role::Ink, 2.0));
                sheet.cross(points[17], 6.0);
                ("refusal", Role::Ink)
            } else {
                continue;
            };
            if self.facts.servers.len() <= 3 {
                sheet.label(&Label::new(self.word(key), 13.0, role).bold(), &[(route.at(0.4).by(-6.0, 0.0), Anchor::End)]);
            }
        }
    }

    pub(super) fn draw_messages(&self, sheet: &mut Sheet) {
        let mut captions = Vec::new();
        for message in self.input.run.messages().into_iter().take(MESSAGES_MAX) {
            let Some(route) = self.route(message.from, message.to) else { continue };
            let part = self.way(&message, route);
            let at = route.at(part);
            let hue = message.epoch.map_or(Role::Ink, |term| Role::epoch(term.max(1)));
            let payload = if message.faint { None } else { self.payload(&message) };
            if message.faint || payload.is_some_and(show::is_lone_no_op) {
                self.draw_routine(sheet, &message, at, hue);
                continue;
            }
            sheet.push(Shape::polyline(route.points().collect()).outlined(hue, 1.0).faded(0.35));
            self.actors().draw_on_way(sheet, &message, Way { point: &|part| route.at(part), part }, 6.0, hue);
            captions.extend(payload.and_then(show::caption).map(|text| (spaced(&text), hue, at)));
        }
        sheet.label_messages(&captions, 6.0);
    }

    fn payload(&self, message: &MessageView) -> Option<&Message> {
        let world = self.facts.world;
        let (slot, _) = world.kernel().flights().find(|(_, flight)| flight.id == message.id)?;
        world.payload(slot)
    }

    /// Draws a heartbeat, a no-op or an acknowledgment as a faint dot.
    fn draw_routine(&self, sheet: &mut Sheet, message: &MessageView, at: Point, hue: Role) {
        let label = || words::message_label(self.lang(), message, &self.input.names);
        sheet.push(self.actors().named(Shape::circle(at, 3.0).filled(hue).faded(0.4), Selectable::Message(message.id), label));
        if self.actors().is_vanishing(message) {
            sheet.emblem(Emblem::Burst, at, 6.0, hue);
        }
    }

    /// The part of its route that a message has behind it. A lost one gets no farther than the edge of its side.
    fn way(&self, message: &MessageView, Curve([from, .., to]): Curve) -> f64 {
        let is_cut = message.lost && self.side_of(message.from) != self.side_of(message.to) && from.y != to.y;
        let band = is_cut.then(|| self.bands()).into_iter().flatten().find(|(_, band)| from.y < band.bottom());
        let edge = band.map(|(_, band)| (band.nearest(to).y - from.y) / (to.y - from.y));
        self.actors().way(message) * edge.map_or(1.0, |edge| edge.min(0.75) / 0.75)
    }
}
