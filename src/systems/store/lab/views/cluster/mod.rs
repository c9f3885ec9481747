//! The stores' cluster view: the replicas in a row with their values of one key, and below them each client's last request.
//!
//! A hue stands for a write. The shared cluster view draws the clusters that have no room here.

mod layout;
mod nodes;
mod payload;
mod quorums;
mod requests;

use super::frame::Frame;
use super::wording;
use crate::Store;
use crate::core::config::Mode;
use layout::Layout;
use netsplit_base::{NodeId, sorted};
use netsplit_contract::inspect::MessageView;
use netsplit_contract::run::Run;
use netsplit_contract::system::CheckedWorld;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::LayoutKind;
use netsplit_drawing::links::Route;
use netsplit_drawing::quorum::{Quorum, Share};
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::ViewInput;
use netsplit_toolkit::diagram::DrawCluster;
use netsplit_toolkit::diagram::{self, Body, Content, Diagram, DiagramInput, LineLook, MessageLook};
use netsplit_toolkit::topology::{Topology, clients, servers};
use quorums::Quorums;

/// The clients of the CP store gather their quorums themselves, so its replicas never talk to each other.
pub(crate) fn topology(run: &dyn Run) -> Option<Topology> {
    let mode = CheckedWorld::<Store>::of(run)?.world().deployment().config().mode;
    let replicas = servers(run.cluster());
    let clients = clients(run.cluster());
    let topology = Topology::default()
        .group("store.group.replicas", &replicas)
        .group(Topology::CLIENTS, &clients)
        .connect(&clients, &replicas);
    Some(if mode == Mode::Cp { topology } else { topology.connect(&replicas, &replicas) })
}

/// The view, if the run is a store's and its nodes fit into a row.
pub(crate) fn of(view_input: &ViewInput<'_>) -> Option<DrawCluster> {
    CheckedWorld::<Store>::of(view_input.run)?;
    if view_input.options.layout == LayoutKind::TwoSites || !Layout::fits(view_input) {
        return None;
    }
    Some(scene as DrawCluster)
}

fn scene(input: &DiagramInput<'_>) -> Scene {
    let view_input = &input.view_input;
    let Some(frame) = &Frame::new(view_input, input.view_input.past.attention()) else {
        return Scene::new(view_input.options.width, view_input.options.height, "");
    };
    let mut layout = Layout::new(view_input);
    let mut shared = layout.for_diagram(view_input);
    layout.follow(&shared.bodies);
    let quorums = Quorums::new(frame, &layout);
    shared.grounds.extend(quorums.grounds(frame, &layout));
    // The values of all replicas explain a violation, so its evidence is outlined and nothing is dimmed.
    let in_evidence = input.evidence.map_or(&[][..], |evidence| &evidence.nodes);
    diagram::draw(&DiagramInput { evidence: None, ..*input }, shared, &Picture { frame, layout: &layout, quorums, in_evidence })
}

/// The store's part of the diagram.
struct Picture<'a> {
    frame: &'a Frame<'a>,
    layout: &'a Layout,
    quorums: Quorums<'a>,
    in_evidence: &'a [NodeId],
}

impl Content for Picture<'_> {
    /// A line for each link would hide the arrows of the requests.
    fn line(&self, _a: &Body, _b: &Body) -> LineLook {
        LineLook::OnlyFaults
    }

    fn faults_max(&self) -> usize {
        12
    }

    fn route(&self, _diagram: &Diagram<'_>, from: &Body, to: &Body) -> Option<Route> {
        Some(self.layout.route(from, to))
    }

    fn draw_beneath(&self, sheet: &mut Sheet, diagram: &Diagram<'_>) {
        for replica in (0..self.frame.config().replicas).map(NodeId) {
            let area = self.layout.column(replica);
            diagram::name_detail(sheet, self.frame.input.options, area, "copy", replica.index(), &self.frame.name(replica));
        }
        if self.layout.has_payloads {
            payload::draw_ways(sheet, diagram, self.frame.input.run);
        }
        self.quorums.label_outlines(sheet, self.frame, self.layout);
        for node in diagram.nodes.iter().filter(|node| self.in_evidence.contains(&node.id)) {
            sheet.push(rounded(self.layout.area(node.id).inset(-3.0), 9.0).outlined(Role::Violated, 2.0));
        }
    }

    fn draw_attachment(&self, sheet: &mut Sheet, diagram: &Diagram<'_>, body: &Body, area: Area) {
        let node = &diagram.nodes[body.node().index()];
        if !node.client {
            nodes::draw_copy(sheet, self.frame, node, area);
        }
    }

    fn draw_body(&self, sheet: &mut Sheet, diagram: &Diagram<'_>, body: &Body) {
        if diagram.nodes[body.node().index()].client {
            nodes::draw_client(sheet, self.frame, body, self.layout.area(body.node()), diagram.is_down(body));
        } else {
            nodes::draw_replica(sheet, self.frame, body, diagram.is_down(body));
        }
    }

    /// The order matters, because each label avoids what is already on the sheet.
    fn draw_above(&self, sheet: &mut Sheet, diagram: &Diagram<'_>) {
        let tally = draw_requests(sheet, self.frame, self.layout, &self.quorums);
        nodes::draw_remarks(sheet, self.frame, self.layout, &diagram.nodes);
        if let Some((callout, subjects)) = self.quorums.callout(self.frame, self.layout, tally) {
            callout.draw(sheet, &subjects);
        }
        self.quorums.reserve_outlines(sheet);
    }

    fn message(&self, message: &MessageView) -> MessageLook {
        let pill = if self.layout.has_payloads { payload::pill(self.frame, message) } else { None };
        pill.unwrap_or(MessageLook::Named(Role::Muted))
    }

    /// The AP store needs no majority, but counts a side like the CP store beside it.
    fn share(&self, diagram: &Diagram<'_>, side: &[NodeId]) -> Share {
        let run = self.frame.input.run;
        let replicas = servers(run.cluster());
        let on_sides = diagram.sides.concat();
        let bridge = Vec::from_iter(replicas.iter().copied().filter(|node| !on_sides.contains(node)));
        let mut share = Quorum { run, nodes: &diagram.nodes, voters: &replicas }.share(diagram.lang(), side, &bridge);
        if self.frame.config().mode != Mode::Cp {
            share.has_majority = None;
        }
        share
    }

    fn describe(&self, node: NodeId) -> String {
        nodes::describe(self.frame, node)
    }

    fn sentences(&self) -> Vec<String> {
        let frame = self.frame;
        let mut sentences = Vec::new();
        for group in &self.layout.groups {
            let Some(place) = group.place else { continue };
            let names = Vec::from_iter(group.replicas.iter().chain(&group.clients).map(|node| frame.name(*node)));
            sentences.push(format!("{place}: {}.", names.join(", ")));
        }
        sentences.extend(frame.requests.iter().map(|request| wording::sentence(frame, request)));
        sentences.extend(self.quorums.callout(frame, self.layout, None).map(|(callout, _)| callout.text()));
        sentences
    }
}

/// Draws each request's outcome and the replicas that replied to it. Arrows show those, unless an outline around them does, or
/// the tally, a table that compares a write quorum with a read quorum. Returns the tally's area, if it is drawn.
fn draw_requests(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, quorums: &Quorums<'_>) -> Option<Area> {
    for request in &frame.requests {
        requests::draw_outcome(sheet, frame, layout, request);
    }
    let without_outline = frame.requests.iter().filter(|request| !quorums.is_outlined(request));
    let (compared, mut others): (Vec<_>, Vec<_>) = without_outline.partition(|request| quorums.is_compared(request));
    // A request without a quorum comes last, so that its count keeps clear of all other arrows.
    sorted::sort_by_key(&mut others, |request| !request.has_quorum());
    for request in others {
        requests::draw_arrows(sheet, frame, layout, request);
    }
    let tally = quorums.draw_tally(sheet, frame, layout);
    if tally.is_none() {
        for request in compared {
            requests::draw_arrows(sheet, frame, layout, request);
        }
    }
    tally
}
