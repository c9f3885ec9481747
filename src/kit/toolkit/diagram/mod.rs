//! The cluster view of a system that is more than a ring of equal circles.
//!
//! The system's `cluster` hook gathers its facts, makes a [`Layout`], and calls [`draw`] with its [`Content`]. It lays out with
//! `columns::grid`, within [`Layout::side_by_side`], or on its own. This module adds what is the same everywhere: sides, lines,
//! faulty links, crashes, pauses, skew, selection, moved nodes, messages, evidence and ids. The caller of the hook adds chips and
//! zoom, so the whole stage of the options is free.
//!
//! A partition's rift runs between the bodies where it can ([`Layout::parted`]), and else between the layout's panels. Without either,
//! it encloses the smaller sides, and the nodes carry their side's letter.

mod bodies;
pub mod cards;
pub mod columns;
mod frame;
mod layout;
mod lines;
mod messages;
mod routes;
mod sides;

pub use frame::Diagram;
pub use layout::{Body, Heading, Layout};

use super::ViewInput;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{LinkView, MessageView, ViolationEvidence};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::labels::{Labels, remove_halos};
use netsplit_drawing::layout::{Naming, ViewOptions};
use netsplit_drawing::links::Route;
use netsplit_drawing::quorum::Share;
use netsplit_drawing::scene::{Role, Scene};
use netsplit_drawing::sheet::Sheet;
use netsplit_words as words;

/// Draws a system's own cluster view, usually with [`draw`].
pub type DrawCluster = fn(&DiagramInput<'_>) -> Scene;

/// What a system's own cluster view is drawn from.
#[derive(Clone, Copy)]
pub struct DiagramInput<'a> {
    pub view_input: ViewInput<'a>,
    /// The evidence that is shown. Other nodes are dimmed.
    pub evidence: Option<&'a ViolationEvidence>,
    /// True if the nodes outside the evidence are not dimmed.
    pub shows_all: bool,
    /// The faulty links, without a fault that all links share.
    pub links: &'a [LinkView],
    /// The sides of the partition, or of the one that the user is drawing. A bridge is on none of them.
    pub sides: &'a [Vec<NodeId>],
}

impl DiagramInput<'_> {
    /// The sides that have nodes.
    pub fn sides(&self) -> Vec<Vec<NodeId>> {
        self.sides.iter().filter(|side| !side.is_empty()).cloned().collect()
    }
}

/// The look of the line between two bodies that talk.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum LineLook {
    Hairline,
    /// A color and a width in pixels.
    Strong(Role, f64),
    /// The system shows this connection and its cuts in [`Content::draw_beneath`].
    Own,
    /// No line unless the link is faulty, and then a faint one.
    OnlyFaults,
}

/// The look of a message in flight.
#[derive(Clone, Debug, PartialEq)]
pub enum MessageLook {
    /// Steady traffic that the system shows in another way. It still appears while it is held or selected.
    Hidden,
    /// It names its kind while there are few messages.
    Named(Role),
    /// A disc without a label.
    Quiet(Role),
    /// It carries a word or a value.
    Pill(Role, String),
    /// [`Content::draw_payload`] fills a box of this size. Where the box has no room, the message is a disc.
    Payload { hue: Role, width: f64, height: f64 },
}

/// A system's part of its diagram, in the order of drawing. The user may move a body, so take positions from [`Diagram`].
pub trait Content {
    fn line(&self, _a: &Body, _b: &Body) -> LineLook {
        LineLook::Hairline
    }

    /// More faulty links than this are only counted.
    fn faults_max(&self) -> usize {
        lines::HAIRLINES_UP_TO
    }

    /// The way of messages and faulty links along a line that the system draws itself.
    fn route(&self, _diagram: &Diagram<'_>, _from: &Body, _to: &Body) -> Option<Route> {
        None
    }

    /// The direction in which tiers of boxes follow each other. Lines then start at their sides, and not at their middles.
    fn flow(&self) -> Option<Point> {
        None
    }

    /// Draws bands and other shapes that lie beneath the bodies.
    fn draw_beneath(&self, _sheet: &mut Sheet, _diagram: &Diagram<'_>) {}

    /// Draws a body's [`Body::attachment`], which the body and its marks may overlap.
    fn draw_attachment(&self, _sheet: &mut Sheet, _diagram: &Diagram<'_>, _body: &Body, _area: Area) {}

    /// Draws a body, its name, and what stands beside it. A body that is down should be hollow, because it gets a hatching.
    fn draw_body(&self, sheet: &mut Sheet, diagram: &Diagram<'_>, body: &Body);

    /// Draws the callout and other labels that look for a free place. They are never dimmed.
    fn draw_above(&self, _sheet: &mut Sheet, _diagram: &Diagram<'_>) {}

    fn message(&self, _message: &MessageView) -> MessageLook {
        MessageLook::Named(Role::Muted)
    }

    /// Whether a message stands at its sender, because the hold on its link stands for the sender's pause.
    fn is_unsent(&self, _message: &MessageView) -> bool {
        false
    }

    /// Draws what a message carries, such as a stamp.
    fn draw_payload(&self, _sheet: &mut Sheet, _message: &MessageView, _area: Area) {}

    /// The count of a side, such as `2 of 5 lock nodes`.
    fn share(&self, diagram: &Diagram<'_>, side: &[NodeId]) -> Share {
        sides::share(diagram, side)
    }

    /// What a screen reader says about a node after its name, role and status. May be empty.
    fn describe(&self, node: NodeId) -> String;

    /// The sentences for screen readers about the whole picture. They follow those about the cluster and its sides.
    fn sentences(&self) -> Vec<String> {
        Vec::new()
    }
}

/// Draws a system's diagram.
pub fn draw(input: &DiagramInput<'_>, layout: Layout, content: &dyn Content) -> Scene {
    let options = input.view_input.options;
    let diagram = &Diagram::new(*input, layout, content);
    let mut scene = Scene::new(options.width, options.height, "");
    let mut labels = Labels::new(options);
    for body in &diagram.layout.bodies {
        labels.sheet.reserve(body.area);
    }
    sides::draw_rift(&mut scene, &mut labels, diagram, content);
    scene.shapes.extend_from_slice(&diagram.layout.grounds);
    lines::draw(&mut scene, diagram, content);
    content.draw_beneath(&mut labels.sheet, diagram);
    bodies::draw(&mut labels.sheet, diagram, content);
    sides::draw_letters(&mut labels.sheet, diagram);
    diagram.layout.draw_headings(&mut labels.sheet);
    content.draw_above(&mut labels.sheet, diagram);
    labels.protect_texts();
    lines::draw_faults(&mut scene, &mut labels, diagram, content);
    messages::draw(&mut scene, &mut labels, diagram, content);
    if let Some(rift) = &diagram.rift {
        rift.draw_hint(&mut labels, diagram.actors());
    }
    scene.shapes.extend(labels.sheet.finish(String::new()).shapes);
    if !diagram.sides.is_empty() || diagram.layout.grounds.iter().any(|ground| ground.fill != Some(Role::Paper)) {
        remove_halos(&mut scene.shapes);
    }
    if options.naming == Naming::Full {
        scene.label = summary(diagram, content);
    }
    scene
}

/// Gives a detail the id `kind:n`, by which a text beside the picture can mark it. Without such a text it gets none, because
/// clicks and keys should reach the node that it belongs to.
pub fn name_detail(sheet: &mut Sheet, options: &ViewOptions, area: Area, kind: &str, n: usize, text: &str) {
    if options.callout_elsewhere {
        sheet.describe(area, || format!("{kind}:{n}"), || text.to_owned());
    }
}

fn summary(diagram: &Diagram<'_>, content: &dyn Content) -> String {
    let ViewInput { names, now_us, options, .. } = diagram.input.view_input;
    let mut sentences = vec![words::cluster_label(options.lang, &diagram.nodes, diagram.messages.len(), now_us as u64, &names)];
    sentences.extend(sides::sentences(diagram, content));
    sentences.extend(content.sentences());
    sentences.join(" ")
}
