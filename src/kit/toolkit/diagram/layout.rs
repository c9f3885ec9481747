//! The places of a diagram's nodes, headings and sides.

use super::DiagramInput;
use crate::ViewInput;
use netsplit_base::NodeId;
use netsplit_drawing::arrangement::{Arrangement, Panel, Subject};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::layout::{Placement, ViewOptions};
use netsplit_drawing::node::{Contour, inscribed};
use netsplit_drawing::rift::{Obstacle, Rift};
use netsplit_drawing::scene::{Anchor, Shape};
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::sides::{largest_side, side_of};

/// The distance that a rift keeps from a body, pixels.
const BODY_MARGIN: f64 = 2.0;

/// Where everything is. A node without a body is not drawn, and neither are its lines and messages.
#[derive(Default)]
pub struct Layout {
    pub bodies: Vec<Body>,
    pub headings: Vec<Heading>,
    /// The sides' areas, if the layout moves the sides apart. The top of each is for its name: see [`Panel::header`].
    pub panels: Vec<Panel>,
    /// Filled shapes that lie on the panels, and beneath all lines.
    pub grounds: Vec<Shape>,
    /// The room for what stands beside a node. A rift keeps it on that node's side.
    pub notes: Vec<(NodeId, Area)>,
    /// True if the room between the bodies is too full for a rift from edge to edge.
    pub is_dense: bool,
}

/// The circle or box of a node, or of several nodes that are drawn as one. Lines end at it, and a click on it selects its first node.
#[derive(Clone, Debug)]
pub struct Body {
    /// Never empty.
    pub nodes: Vec<NodeId>,
    pub area: Area,
    pub contour: Contour,
    /// A box beside it, such as its value, that moves with it. A click on the box selects the body.
    pub attachment: Option<Area>,
}

/// The name of a column or a row.
pub struct Heading {
    pub label: Label,
    pub at: Point,
    pub anchor: Anchor,
}

impl Layout {
    /// A layout without bodies, and with the panels that a ring would have. Without a partition, one panel has all nodes.
    pub fn side_by_side(input: &DiagramInput<'_>) -> Layout {
        let ViewInput { run, options, .. } = input.view_input;
        let panels = Arrangement::in_panels(Subject::Servers, run.cluster(), options, 0.0, &input.sides(), &[]).panels;
        Layout { panels, ..Layout::default() }
    }

    /// Lays out the undivided cluster, and keeps that layout if a rift can part its sides. Otherwise it lays out the sides apart.
    pub fn parted<T>(input: &DiagramInput<'_>, lay_out: impl Fn(&DiagramInput<'_>) -> (Layout, T)) -> (Layout, T) {
        let (mut whole, rest) = lay_out(&DiagramInput { sides: &[], ..*input });
        whole.apply_moves(input.view_input.options);
        if input.sides.is_empty() || whole.rift(input).is_some() { (whole, rest) } else { lay_out(input) }
    }

    /// The rift between the panels or, without any, between the bodies. `None` if it cannot run from edge to edge.
    pub(super) fn rift(&self, input: &DiagramInput<'_>) -> Option<Rift> {
        let sides = input.sides();
        let obstacles = self.obstacles(&sides, None);
        if self.panels.iter().any(|panel| panel.side.is_some()) {
            return Rift::between(&self.panels, obstacles);
        }
        if self.is_dense || self.bodies.iter().any(|body| body.side(&sides).is_none()) {
            return None;
        }
        Rift::around(ground(input), obstacles, sides.len(), input.view_input.options)
    }

    /// The rift around the bodies that lie wholly outside the largest side.
    pub(super) fn enclosing_rift(&self, input: &DiagramInput<'_>) -> Option<Rift> {
        let sides = input.sides();
        let largest = largest_side(&sides);
        Rift::enclosing(ground(input), self.obstacles(&sides, Some(largest)), largest)
    }

    /// All that must stay on its side. A body without a single side stands on the `shared` one, or else on that of its first node.
    fn obstacles(&self, sides: &[Vec<NodeId>], shared: Option<usize>) -> Vec<Obstacle> {
        let mut obstacles = Vec::new();
        for body in &self.bodies {
            let Some(side) = body.side(sides).or(shared).or(side_of(sides, body.node())) else { continue };
            obstacles.push(Obstacle { area: body.area.inset(-BODY_MARGIN), side, is_node: true });
            obstacles.extend(body.attachment.map(|area| Obstacle { area, side, is_node: false }));
        }
        for &(node, area) in &self.notes {
            obstacles.extend(side_of(sides, node).map(|side| Obstacle { area, side, is_node: false }));
        }
        obstacles
    }

    fn panel_of(&self, node: NodeId) -> Option<&Panel> {
        self.panels.iter().find(|panel| panel.servers.contains(&node) || panel.clients.contains(&node))
    }

    /// A body that the user moved stays on its side. A second call changes nothing.
    pub fn apply_moves(&mut self, options: &ViewOptions) {
        let stage = Area { left: 0.0, top: 0.0, width: options.width, height: options.height };
        for &(node, x, y) in &options.moved {
            let limits = self.panel_of(node).map_or(stage, |panel| panel.area);
            let Some(body) = self.bodies.iter_mut().find(|body| body.nodes.contains(&node)) else { continue };
            let wanted = Anchor::Middle.area(Point::new(x * stage.width, y * stage.height), body.area.width, body.area.height);
            body.move_to(wanted.corner());
            let shift = limits.pull(body.whole());
            body.move_to(wanted.corner().by(shift.x, shift.y));
        }
    }

    pub(super) fn draw_headings(&self, sheet: &mut Sheet) {
        for heading in &self.headings {
            sheet.label(&heading.label, &[(heading.at, heading.anchor)]);
        }
    }
}

/// The area that a rift divides.
fn ground(input: &DiagramInput<'_>) -> Area {
    let options = input.view_input.options;
    Area { left: 0.0, top: 0.0, width: options.width, height: options.height }.inset(1.0)
}

impl Body {
    pub fn circle(node: NodeId, center: Point, radius: f64) -> Body {
        Body { nodes: vec![node], area: Area::around(center, radius, radius), contour: Contour::Circle, attachment: None }
    }

    pub fn card(nodes: &[NodeId], area: Area) -> Body {
        Body { nodes: nodes.to_vec(), area, contour: Contour::Card, attachment: None }
    }

    pub fn is_round(&self) -> bool {
        self.contour == Contour::Circle
    }

    /// The box around it and its attachment.
    pub(super) fn whole(&self) -> Area {
        self.attachment.map_or(self.area, |attachment| attachment.union(self.area))
    }

    /// Its first node.
    pub fn node(&self) -> NodeId {
        self.nodes[0]
    }

    /// The side that has all its nodes.
    fn side(&self, sides: &[Vec<NodeId>]) -> Option<usize> {
        let side = side_of(sides, self.node())?;
        self.nodes.iter().all(|node| sides[side].contains(node)).then_some(side)
    }

    fn move_to(&mut self, corner: Point) {
        if let Some(attachment) = &mut self.attachment {
            attachment.left += corner.x - self.area.left;
            attachment.top += corner.y - self.area.top;
        }
        self.area = Area { left: corner.x, top: corner.y, ..self.area };
    }

    /// The largest circle in it.
    pub fn placement(&self) -> Placement {
        inscribed(self.area)
    }

    /// Its form without fill and outline, larger by `margin` on every side.
    pub fn shape(&self, margin: f64) -> Shape {
        self.contour.shape(self.area, margin)
    }

    /// The point at which a line from its middle to `toward` leaves it.
    pub fn edge(&self, toward: Point) -> Point {
        let Placement { center, radius } = self.placement();
        let way = center.direction(toward);
        if self.is_round() {
            return center.along(way, radius);
        }
        center.along(way, 0.5 / f64::max(way.x.abs() / self.area.width, way.y.abs() / self.area.height))
    }
}
