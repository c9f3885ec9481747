//! A ready-made diagram for a system with tiers: each node stands on a pale card with its value and a few lines on its state.

mod facts;
mod head;
mod paint;
mod places;

pub use facts::{CardValue, NodeCard, count};

use super::columns::Grid;
use super::{Body, Content, Diagram, DiagramInput, Layout, LineLook, MessageLook, routes};
use crate::ViewInput;
use crate::topology::{Group, Topology};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{MessageView, NodeView};
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::layout::LayoutKind;
use netsplit_drawing::node::Contour;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_words::{self as words, Lang};

/// A column of cards.
pub struct Tier {
    pub heading: String,
    /// A group without room for all its cards becomes one stack.
    pub groups: Vec<Group>,
    /// The key of a group that is always a stack.
    pub stacked: Option<&'static str>,
    /// The form of its nodes.
    pub contour: Contour,
}

impl Tier {
    pub fn of(lang: Lang, group: Group) -> Tier {
        Tier { heading: words::word(lang, group.key).to_owned(), groups: vec![group], stacked: None, contour: Contour::Circle }
    }

    /// A tier of several groups. The heading and the groups are given by their keys.
    pub fn joining(lang: Lang, heading: &str, topology: &Topology, keys: &[&str]) -> Tier {
        let groups = topology.groups.iter().filter(|group| keys.contains(&group.key)).cloned().collect();
        Tier { heading: words::word(lang, heading).to_owned(), groups, stacked: None, contour: Contour::Circle }
    }
}

/// Adds a system's own facts to a node's card.
pub type Complete = fn(&ViewInput<'_>, &NodeView, &mut NodeCard);

/// Whether the viewer leaves the layout to the system. In a row or at two sites, all nodes are circles.
pub fn are_wanted(view_input: &ViewInput<'_>) -> bool {
    view_input.options.layout == LayoutKind::Ring
}

/// Draws the tiers from left to right.
pub fn draw(input: &DiagramInput<'_>, tiers: &[Tier], complete: Complete) -> Scene {
    let (layout, has_rows) = Layout::parted(input, |input| {
        let Grid { layout, has_rows, .. } = places::grid(input, tiers);
        (layout, has_rows)
    });
    let nodes = input.view_input.run.brief_nodes();
    let mut content = Cards { input: *input, tiers, has_rows, complete, nodes, cards: Vec::new() };
    content.cards = layout.bodies.iter().map(|body| (body.node(), content.gather(body))).collect();
    super::draw(input, layout, &content)
}

struct Cards<'a> {
    input: DiagramInput<'a>,
    tiers: &'a [Tier],
    has_rows: bool,
    complete: Complete,
    nodes: Vec<NodeView>,
    /// Each body's card, with its first node.
    cards: Vec<(NodeId, NodeCard)>,
}

impl Cards<'_> {
    fn gather(&self, body: &Body) -> NodeCard {
        let mut groups = self.tiers.iter().flat_map(|tier| &tier.groups);
        match groups.find(|group| body.nodes.len() > 1 && group.nodes.contains(&body.node())) {
            Some(group) => {
                let members: Vec<&NodeView> = body.nodes.iter().map(|node| &self.nodes[node.index()]).collect();
                NodeCard::of_stack(&self.input.view_input, group, &members)
            }
            None => NodeCard::of_node(&self.input.view_input, &self.nodes[body.node().index()], self.complete),
        }
    }

    fn card(&self, body: &Body) -> Option<&NodeCard> {
        self.cards.iter().find(|(first, _)| *first == body.node()).map(|(_, card)| card)
    }

    fn uses(&self, body: &Body, other: &Body) -> bool {
        self.card(body).and_then(|card| card.uses).is_some_and(|node| other.nodes.contains(&node))
    }
}

impl Content for Cards<'_> {
    fn line(&self, a: &Body, b: &Body) -> LineLook {
        if self.uses(a, b) || self.uses(b, a) { LineLook::Strong(Role::Muted, 2.5) } else { LineLook::Hairline }
    }

    fn flow(&self) -> Option<Point> {
        Some(if self.has_rows { routes::DOWN } else { routes::RIGHT })
    }

    fn draw_attachment(&self, sheet: &mut Sheet, _diagram: &Diagram<'_>, body: &Body, area: Area) {
        paint::ground(sheet, area, body.nodes.len());
    }

    fn draw_body(&self, sheet: &mut Sheet, diagram: &Diagram<'_>, body: &Body) {
        if let (Some(card), Some(area)) = (self.card(body), body.attachment) {
            head::draw(sheet, body, card, diagram.is_down(body));
            paint::contents(sheet, body, area, card, diagram.is_down(body));
        }
    }

    fn message(&self, message: &MessageView) -> MessageLook {
        let hue = hue_of(message);
        if !self.cards.iter().any(|(node, card)| *node == message.from && card.spells_messages) {
            return MessageLook::Named(hue);
        }
        let ViewInput { names, options, .. } = self.input.view_input;
        MessageLook::Pill(hue, words::message_short(options.lang, &MessageView { epoch: None, ..message.clone() }, &names))
    }

    fn describe(&self, node: NodeId) -> String {
        NodeCard::of_node(&self.input.view_input, &self.nodes[node.index()], self.complete).spoken()
    }
}

fn hue_of(message: &MessageView) -> Role {
    message.epoch.filter(|epoch| *epoch > 0).map_or(Role::Muted, Role::epoch)
}
