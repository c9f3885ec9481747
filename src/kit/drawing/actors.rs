//! Nodes and messages at the cursor: their state, their ids and their highlights. `node` and `message` have their shapes.

use super::chip::Fill;
use super::emblem::Emblem;
use super::geometry::{Area, Point};
use super::label::Label;
use super::layout::{Naming, Placement, ViewOptions};
use super::node::{BADGE_TURNS, Contour, Disc, client, time_ring};
use super::room::beside;
use super::scene::{Dash, Role, STAND, Scene, Shape};
use super::selectable::Selectable;
use super::sheet::{Sheet, rounded};
use super::sides::sides_of;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{MessageView, NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_words::Names;

/// Opacity of everything that is not part of the evidence.
pub const DIMMED: f64 = 0.35;
/// The part of its way at which a message starts. Nearer to the sender, a broadcast's messages would cover each other.
const START: f64 = 0.25;
/// The part of its time after which a lost message is shown as lost, and the part of its way that it has then covered.
const VANISHES: f64 = 0.85;
const LOST_AT: f64 = 0.75;
/// The distance between two messages that wait on one link.
const QUEUE_PITCH: f64 = 20.0;

/// The moment and the viewer's options, on which the looks of nodes and messages depend.
#[derive(Clone, Copy)]
pub struct Actors<'a> {
    pub names: Names,
    pub now_us: f64,
    pub options: &'a ViewOptions,
}

impl Actors<'_> {
    /// The outline that shows the selection, the keyboard's focus or the pointer on a shape: its color and width.
    pub fn highlight(&self, id: impl FnOnce() -> String) -> Option<(Role, f64)> {
        let ViewOptions { selected, focus, hover, .. } = self.options;
        let looks = [(selected, Role::Ink, 3.0), (focus, Role::Ink, 2.0), (hover, Role::Line, 1.5)];
        let id = looks.iter().any(|(id, ..)| id.is_some()).then(id)?;
        looks.into_iter().find(|(other, ..)| other.as_ref() == Some(&id)).map(|(_, role, width)| (role, width))
    }

    /// The outline of a node, which may be one of several that are chosen together.
    pub fn node_highlight(&self, node: NodeId) -> Option<(Role, f64)> {
        self.options.chosen.contains(&node).then_some((Role::Ink, 3.0)).or_else(|| self.highlight(|| Selectable::Node(node).id()))
    }

    /// Makes a box selectable, describes it, and outlines it while it is highlighted.
    pub fn select_box(&self, sheet: &mut Sheet, area: Area, id: impl Fn() -> String, text: impl FnOnce() -> String) {
        sheet.outline(area.inset(-2.0), 8.0, self.highlight(&id));
        sheet.describe(area, id, text);
    }

    /// The sides of the partition, or of the one that the user is drawing.
    pub fn sides(&self, run: &dyn Run) -> Vec<Vec<NodeId>> {
        let count = run.cluster().nodes();
        let known = |side: &Vec<NodeId>| (0..count as u16).map(NodeId).filter(|node| side.contains(node)).collect();
        match &self.options.draft {
            Some(draft) => draft.iter().map(known).collect(),
            None => sides_of(count, &run.cut_links(), &run.cuts()),
        }
    }

    /// Says where a node stands, so that a dragged line can cut it off. The area is a point, or a lane without height or width.
    pub fn stand(&self, scene: &mut Scene, node: NodeId, area: Area) {
        if self.options.naming != Naming::None {
            scene.push(Shape::rect(area.corner(), area.width, area.height, 0.0).named(format!("{STAND}{}", node.0), ""));
        }
    }

    /// Gives a shape an object's id and a label, if the options ask for them.
    pub fn named(&self, shape: Shape, object: Selectable, label: impl FnOnce() -> String) -> Shape {
        match self.options.naming {
            Naming::Full => shape.named(object.id(), label()),
            Naming::Ids => shape.named(object.id(), ""),
            Naming::None => shape,
        }
    }
}

/// Nodes.
impl Actors<'_> {
    /// A node that is about to start for the first time counts as running.
    pub fn status(&self, node: &NodeView) -> NodeStatus {
        match node.status {
            NodeStatus::NotStarted if self.now_us == 0.0 => NodeStatus::Running,
            status => status,
        }
    }

    pub fn is_down(&self, node: &NodeView) -> bool {
        !matches!(self.status(node), NodeStatus::Running | NodeStatus::Paused)
    }

    /// Draws a node with its rings and its status. `text` is for screen readers. Returns whether a remark had room.
    pub fn draw_node(&self, sheet: &mut Sheet, node: &NodeView, disc: Disc<'_>, text: impl FnOnce() -> String) -> bool {
        let disc = if self.is_down(node) { Disc { fill: Fill::Dashed(Role::Line), ..disc } } else { disc };
        self.draw_rings(sheet, node, disc.place);
        sheet.push(self.named(disc.circle(), Selectable::Node(node.id), text));
        if let Fill::Tinted(role) = disc.fill {
            sheet.push(Shape::circle(disc.place.center, disc.place.radius).filled(role).faded(0.14));
        }
        self.draw_status(sheet, node, disc.place);
        sheet.reserve(disc.place.area());
        disc.write(sheet, Emblem::of(node))
    }

    /// Draws a client with its status. `text` is for screen readers.
    pub fn draw_client(&self, sheet: &mut Sheet, node: &NodeView, place: Placement, text: impl FnOnce() -> String) {
        let mut shapes = client(place, self.is_down(node));
        sheet.push(self.named(shapes.remove(0), Selectable::Node(node.id), text));
        sheet.scene().shapes.extend(shapes);
        self.draw_highlight(sheet, node.id, place);
        self.draw_status(sheet, node, place);
        sheet.reserve(place.area());
    }

    /// Draws the ring of a node's main timer, and that of the selection.
    pub(crate) fn draw_rings(&self, sheet: &mut Sheet, node: &NodeView, Placement { center, radius }: Placement) {
        let timer = node.timers.iter().find(|timer| timer.main);
        if let Some(timer) = timer.filter(|_| radius >= Placement::NAMED && !self.is_down(node)) {
            let left = (timer.due_us as f64 - self.now_us) / timer.due_us.saturating_sub(timer.set_us).max(1) as f64;
            sheet.push(time_ring(center, radius + 5.0, left, self.options).outlined(Role::Line, 2.5));
        }
        self.draw_highlight(sheet, node.id, Placement { center, radius });
    }

    fn draw_highlight(&self, sheet: &mut Sheet, node: NodeId, Placement { center, radius }: Placement) {
        if let Some((role, width)) = self.node_highlight(node) {
            sheet.push(Shape::circle(center, radius + if radius < Placement::NAMED { 4.0 } else { 8.5 }).outlined(role, width));
        }
    }

    /// Marks a crashed or a paused node.
    pub fn draw_status(&self, sheet: &mut Sheet, node: &NodeView, place: Placement) {
        sheet.scene().shapes.extend(Contour::Circle.status_marks(place.area(), node.status, BADGE_TURNS));
    }
}

/// Messages.
impl Actors<'_> {
    /// The part of its time that a message has behind it. With reduced motion it hops.
    pub fn part(&self, message: &MessageView) -> f64 {
        self.part_between(message.sent_us, message.due_us.unwrap_or(message.sent_us))
    }

    pub fn part_between(&self, sent_us: u64, due_us: u64) -> f64 {
        let (sent, due) = (sent_us as f64, due_us as f64);
        let part = if due > sent { ((self.now_us - sent) / (due - sent)).clamp(0.0, 1.0) } else { 1.0 };
        if self.options.reduced_motion { ((part * 3.0).floor().min(2.0) + 0.5) / 3.0 } else { part }
    }

    /// The part of its way that a message has behind it.
    pub fn way(&self, message: &MessageView) -> f64 {
        match self.part(message) {
            _ if message.waiting || message.due_us.is_none() => 0.6,
            part if message.lost => START + (LOST_AT - START) * (part / VANISHES).min(1.0),
            part => START + (0.95 - START) * part,
        }
    }

    /// The part of a link of this length that lies behind a message in a cluster view. A lost one gets as far as `lost_at`.
    pub fn progress(
        &self,
        message: &MessageView,
        receiver: Option<&NodeView>,
        length: f64,
        waiting_before: usize,
        lost_at: f64,
    ) -> f64 {
        if message.waiting || message.due_us.is_none() {
            // A message queued at a paused or slow node waits next to that node; others wait in the middle of the link.
            let at_door = receiver.is_some_and(|node| node.status == NodeStatus::Paused || node.queue.is_some());
            let back = waiting_before as f64 * QUEUE_PITCH / length.max(1.0);
            let way = if at_door { 1.0 - 12.0 / length.max(12.0) - back } else { 0.5 - back };
            return way.max(0.05);
        }
        let part = self.part(message);
        if message.lost { part.min(VANISHES) / VANISHES * lost_at } else { part }
    }

    pub fn is_vanishing(&self, message: &MessageView) -> bool {
        message.lost && !message.waiting && self.part(message) >= VANISHES
    }
}

/// The words for a message in flight, with its color and place.
pub type Caption = (String, Role, Point);

impl Sheet {
    /// Draws a box's highlight, if it has one.
    pub fn outline(&mut self, area: Area, radius: f64, highlight: Option<(Role, f64)>) {
        self.scene().shapes.extend(highlight.map(|(role, width)| rounded(area, radius).outlined(role, width)));
    }

    /// Shades the area around nodes on one side of a partition. Neighboring sides differ in their gray.
    pub fn tint_side(&mut self, area: Area, side: usize) {
        self.push(rounded(area, 8.0).filled(Role::Line).faded(if side.is_multiple_of(2) { 0.08 } else { 0.16 }));
        self.push(rounded(area, 8.0).stroked(Role::Ink, 1.5, Dash::Dotted));
    }

    /// Labels messages of this half width, the first one first. Those that say the same share one label.
    pub fn label_messages(&mut self, captions: &[Caption], half: f64) {
        let mut written: Vec<&str> = Vec::new();
        for (text, hue, at) in captions {
            let label = Label::new(text, if half < 7.0 { 12.0 } else { 14.0 }, *hue).bold();
            // The second distance clears the bars of a held message.
            let places = [6.0, 13.0].map(|gap| beside(*at, half + gap, label.height()));
            if !written.contains(&text.as_str()) && self.label(&label, places.as_flattened()).is_some() {
                written.push(text);
            }
        }
    }
}
