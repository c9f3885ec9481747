//! The facts that all parts of a diagram share.

use super::{Body, Content, DiagramInput, Layout, LineLook, routes};
use crate::topology::{NodeSet, Topology};
use crate::topology_of;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{MessageView, NodeView};
use netsplit_drawing::actors::{Actors, DIMMED};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::links::{LinkFrame, Route};
use netsplit_drawing::rift::Rift;
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::sides::side_of;
use std::cell::OnceCell;

/// In a cluster of more nodes, messages come without their content.
const LABELED_UP_TO: usize = 100;
/// The opacity of a link with [`LineLook::OnlyFaults`].
const FAINT: f64 = 0.55;

/// A diagram at one moment, with the bodies where the user has put them.
pub struct Diagram<'a> {
    pub input: DiagramInput<'a>,
    pub layout: Layout,
    /// The brief views of all nodes, by number.
    pub nodes: Vec<NodeView>,
    pub sides: Vec<Vec<NodeId>>,
    pub rift: Option<Rift>,
    pub(super) messages: Vec<MessageView>,
    pub(super) topology: Topology,
    content: &'a dyn Content,
    /// The place of each node's body in the layout.
    body_of: Vec<Option<usize>>,
    /// The routes that were needed so far, by line number.
    routes: Vec<OnceCell<Route>>,
    /// For each node, the nodes that it cannot reach.
    unreachable: Vec<NodeSet>,
    /// The objects of the selection, the pointer and the keyboard's focus.
    highlighted: [Option<Selectable>; 3],
}

impl<'a> Diagram<'a> {
    pub(super) fn new(input: DiagramInput<'a>, mut layout: Layout, content: &'a dyn Content) -> Diagram<'a> {
        let run = input.view_input.run;
        let options = input.view_input.options;
        layout.bodies.retain(|body| options.shows_node(body.node()));
        layout.apply_moves(options);
        let mut body_of = vec![None; run.cluster().nodes()];
        for (n, body) in layout.bodies.iter().enumerate() {
            for node in &body.nodes {
                body_of[node.index()] = Some(n);
            }
        }
        let mut unreachable = vec![NodeSet::default(); body_of.len()];
        for (from, to) in run.cut_links() {
            unreachable[from.index()].insert(to);
        }
        Diagram {
            input,
            rift: layout.rift(&input).or_else(|| layout.enclosing_rift(&input)),
            routes: vec![OnceCell::new(); layout.bodies.len().pow(2)],
            layout,
            nodes: run.brief_nodes(),
            sides: input.sides(),
            messages: if body_of.len() <= LABELED_UP_TO { run.messages() } else { run.brief_messages() },
            topology: topology_of(run),
            content,
            body_of,
            unreachable,
            highlighted: [&options.selected, &options.hover, &options.focus].map(|id| id.as_deref().and_then(Selectable::parse)),
        }
    }

    pub fn body(&self, node: NodeId) -> Option<&Body> {
        let place = (*self.body_of.get(node.index())?)?;
        Some(&self.layout.bodies[place])
    }

    /// Whether all nodes of a body are crashed, halted or not yet started.
    pub fn is_down(&self, body: &Body) -> bool {
        body.nodes.iter().all(|node| self.actors().is_down(&self.nodes[node.index()]))
    }

    /// Whether a partition stops the messages in this direction.
    pub(crate) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.unreachable[from.index()].contains(to)
    }

    /// A body's opacity: below 1 if evidence is shown that involves none of its nodes.
    pub(crate) fn strength(&self, body: &Body) -> f64 {
        match self.input.evidence {
            Some(evidence) if self.input.shows_all || evidence.nodes.is_empty() => 1.0,
            Some(evidence) if !body.nodes.iter().any(|node| evidence.nodes.contains(node)) => DIMMED,
            _ => 1.0,
        }
    }

    /// Makes a later callout prefer a place that covers no line.
    pub fn avoid_lines(&self, sheet: &mut Sheet) {
        for (n, first) in self.layout.bodies.iter().enumerate() {
            for second in &self.layout.bodies[..n] {
                if self.topology.talks(first.node(), second.node()) && !self.is_cut(first.node(), second.node()) {
                    sheet.room.arrows.push((first.area.middle(), second.area.middle()));
                }
            }
        }
    }

    pub(super) fn side_of(&self, node: NodeId) -> Option<usize> {
        side_of(&self.sides, node)
    }

    /// Whether two nodes are on different sides. A bridge is apart from nobody.
    pub(super) fn are_apart(&self, a: NodeId, b: NodeId) -> bool {
        matches!((self.side_of(a), self.side_of(b)), (Some(here), Some(there)) if here != there)
    }

    /// The bodies at both ends of a link, if they are two.
    pub(super) fn ends(&self, from: NodeId, to: NodeId) -> Option<(&Body, &Body)> {
        let ends = (self.body(from)?, self.body(to)?);
        (ends.0.node() != ends.1.node()).then_some(ends)
    }

    /// A number for the line that a link's messages take, below the square of the number of bodies.
    pub(super) fn line_number(&self, from: NodeId, to: NodeId) -> Option<usize> {
        self.ends(from, to)?;
        Some(self.body_of[from.index()]? * self.layout.bodies.len() + self.body_of[to.index()]?)
    }

    /// The way from one body to another, around the other bodies.
    pub fn route_between(&self, from: &Body, to: &Body) -> Route {
        if let Some(route) = self.content.route(self, from, to) {
            return route;
        }
        if from.node() > to.node() {
            let back = self.route_between(to, from);
            return Route { from: back.to, to: back.from, ..back };
        }
        let Some(line) = self.line_number(from.node(), to.node()) else { return Route::default() };
        let options = self.input.view_input.options;
        let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height };
        *self.routes[line].get_or_init(|| match self.content.flow() {
            Some(flow) => routes::between_tiers(from, to, &self.layout.bodies, stage, flow),
            None => routes::between(from, to, &self.layout.bodies, stage, None),
        })
    }
}

impl ViewFrame for Diagram<'_> {
    const WORDS: &'static str = "";

    fn actors(&self) -> Actors<'_> {
        self.input.view_input.actors()
    }
}

impl LinkFrame for Diagram<'_> {
    fn route(&self, from: NodeId, to: NodeId, lane: f64) -> Route {
        self.ends(from, to).map(|(from, to)| self.route_between(from, to).lane(lane)).unwrap_or_default()
    }

    fn is_pointed_at(&self, object: Selectable) -> bool {
        self.highlighted.contains(&Some(object))
    }

    fn link_strength(&self, from: NodeId, to: NodeId) -> f64 {
        let Some((from, to)) = self.ends(from, to) else { return 1.0 };
        let strength = self.strength(from).min(self.strength(to));
        if self.content.line(from, to) == LineLook::OnlyFaults { strength * FAINT } else { strength }
    }
}
