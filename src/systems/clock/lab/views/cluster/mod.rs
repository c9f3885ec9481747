//! The Cluster view of clocks: each server with its clock as a row of large cells, and each message with its stamp.
//!
//! `logical`, `wall` and `other_modes` read a run into a `Reading` per server and message. `layout` gives each server a position,
//! `cells` draws a reading, and `insight` is the callout. Each server has a hue.

pub(crate) mod captions;
mod cells;
mod insight;
mod layout;
mod logical;
mod other_modes;
mod reading;
mod wall;

use self::insight::Insight;
use self::layout::{Direction, Position};
use self::reading::{Cell, Reader, Reading};
use crate::Clocks;
use crate::core::config::Mode;
use crate::core::time_node::TIME_SERVER;
use netsplit_base::{EventId, NodeId};
use netsplit_contract::inspect::{LinkView, MessageView};
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::{LayoutKind, NARROW};
use netsplit_drawing::scene::{Anchor, Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::diagram::DrawCluster;
use netsplit_toolkit::diagram::{self, Body, Content, Diagram, DiagramInput, LineLook, MessageLook};
use netsplit_toolkit::topology::{self, Topology};
use netsplit_words as words;

pub(super) use self::reading::hue;

/// TrueTime's servers talk only to clients, and servers that synchronize talk only to the time server. All others are peers.
pub(crate) fn topology(run: &dyn Run) -> Option<Topology> {
    let mode = CheckedWorld::<Clocks>::of(run)?.world().deployment().mode();
    let servers = topology::servers(run.cluster());
    let clients = topology::clients(run.cluster());
    let tiers = Topology::default().group(Topology::CLIENTS, &clients);
    Some(match mode {
        Mode::TrueTime => tiers.group(Topology::SERVERS, &servers).connect(&clients, &servers),
        Mode::Sync => tiers
            .group("clock.cluster.time-server", &[TIME_SERVER])
            .group(Topology::SERVERS, &servers[1..])
            .connect(&[TIME_SERVER], &servers[1..]),
        Mode::Processes(_) | Mode::Broadcast | Mode::Versions => Topology::peers(run.cluster()),
    })
}

/// This view, if the run has clocks and they have room. The shared view draws a row and two sites.
pub(crate) fn view(view_input: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<Clocks>::of(view_input.run)?;
    (view_input.options.layout == LayoutKind::Ring && layout::fits(view_input)).then_some(scene as DrawCluster)
}

/// Draws a server's clock as this view does, for a server on the left of `plate`. Returns it as a text.
pub(super) fn draw_clock(sheet: &mut Sheet, view_input: &ViewInput<'_>, server: NodeId, plate: Area) -> String {
    let Some(reader) = Reader::of(*view_input) else { return String::new() };
    let reading = reader.server(server);
    cells::draw_reading(sheet, &reading, Direction::Right, plate);
    reading.spoken()
}

fn scene(input: &DiagramInput<'_>) -> Scene {
    let view_input = input.view_input;
    let Some(reader) = Reader::of(view_input) else { return Scene::new(view_input.options.width, view_input.options.height, "") };
    let mode = reader.config.mode;
    let (layout, positions) = diagram::Layout::parted(input, |input| layout::of(input, mode));
    let picture = Picture {
        view_input,
        is_ring: layout::is_ring(mode),
        faulty_links: input.links,
        readings: topology::servers(view_input.run.cluster()).into_iter().map(|server| reader.server(server)).collect(),
        stamps: reader.stamps_in_flight(),
        insight: insight::of(&reader, &input.sides()),
        positions,
    };
    diagram::draw(input, layout, &picture)
}

/// What all parts of the picture are drawn from.
struct Picture<'a> {
    view_input: ViewInput<'a>,
    is_ring: bool,
    faulty_links: &'a [LinkView],
    /// By server.
    readings: Vec<Reading>,
    stamps: Vec<(EventId, Vec<Cell>)>,
    insight: Option<Insight>,
    positions: Vec<Position>,
}

impl Picture<'_> {
    fn stamp(&self, message: &MessageView) -> Option<&[Cell]> {
        self.stamps.iter().find(|(id, _)| *id == message.id).map(|(_, cells)| &cells[..])
    }

    /// The wordings of the result of a client's latest request, longest first.
    fn result(&self, client: NodeId) -> Option<[String; 2]> {
        let run = self.view_input.run;
        let operation = run.latest_operations(client).pop()?;
        Some(words::stage::result(self.view_input.options.lang, run, &operation, self.view_input.now_us as u64))
    }

    fn draw_result(&self, sheet: &mut Sheet, client: &Body) {
        let area = client.area;
        let beside = (Point::new(area.right() + 8.0, area.middle().y), Anchor::Start);
        let below = (Point::new(area.middle().x, area.bottom() + 12.0), Anchor::Middle);
        let place = if self.is_ring { beside } else { below };
        for text in self.result(client.node()).into_iter().flatten() {
            if sheet.label(&Label::new(text, 12.0, Role::Muted), &[place]).is_some() {
                return;
            }
        }
    }
}

impl Content for Picture<'_> {
    /// A client's lines would cross the ring, so only a faulty one is drawn.
    fn line(&self, a: &Body, b: &Body) -> LineLook {
        let ends = [a.node(), b.node()];
        let has_client = !(a.is_round() && b.is_round());
        let is_faulty = self.faulty_links.iter().any(|link| ends.contains(&link.from) && ends.contains(&link.to));
        if self.is_ring && has_client && !is_faulty { LineLook::Own } else { LineLook::Hairline }
    }

    fn draw_body(&self, sheet: &mut Sheet, diagram: &Diagram<'_>, body: &Body) {
        let id = body.node();
        let position = self.positions.iter().find(|position| position.node == id);
        let (outline, ink) = match position {
            _ if diagram.is_down(body) => (Role::Line, Role::Muted),
            Some(_) => (hue(id), Role::Ink),
            None => (Role::Muted, Role::Ink),
        };
        sheet.push(body.shape(0.0).outlined(outline, 2.0));
        let short = match id.0.checked_sub(self.view_input.names.cluster.servers) {
            Some(client) => format!("c{}", client + 1),
            None => (id.0 + 1).to_string(),
        };
        let names = [diagram.name(id), short].map(|name| Label::new(name, (body.area.height * 0.33).floor(), ink).bold());
        let emblem = Emblem::of(&diagram.nodes[id.index()]);
        sheet.write_name(&Label::first_within(names, body.area.width - 2.0), emblem, body.area.inset(1.0), ink);
        if let Some(position) = position {
            cells::draw_reading(sheet, &self.readings[id.index()], position.clock_at, position.plate(body));
        }
    }

    fn draw_above(&self, sheet: &mut Sheet, diagram: &Diagram<'_>) {
        for client in diagram.layout.bodies.iter().filter(|body| !body.is_round()) {
            self.draw_result(sheet, client);
        }
        let Some(Insight { subject, callout }) = &self.insight else { return };
        diagram.avoid_lines(sheet);
        callout.draw(sheet, diagram.body(*subject).map(|body| body.area).as_slice());
    }

    fn message(&self, message: &MessageView) -> MessageLook {
        let hue = if self.view_input.names.cluster.is_client(message.from) { Role::Muted } else { hue(message.from) };
        if message.waiting {
            return MessageLook::Quiet(hue);
        }
        let Some(stamp) = self.stamp(message) else { return MessageLook::Named(hue) };
        let height = if self.view_input.options.width < NARROW || stamp.len() > 5 { 18.0 } else { 27.0 };
        MessageLook::Payload { hue, width: cells::stamp_width(stamp, height), height }
    }

    fn draw_payload(&self, sheet: &mut Sheet, message: &MessageView, area: Area) {
        cells::draw_stamp(sheet, self.stamp(message).unwrap_or_default(), area);
    }

    fn describe(&self, node: NodeId) -> String {
        match self.readings.get(node.index()) {
            Some(reading) => reading.spoken(),
            None => self.result(node).map(|[_, short]| short).unwrap_or_default(),
        }
    }

    fn sentences(&self) -> Vec<String> {
        self.insight.iter().map(|insight| insight.callout.text()).collect()
    }
}
