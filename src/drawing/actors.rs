//! Nodes and messages in a system's own view, with the looks and ids that they have in the cluster view.

use super::chip::Fill;
use super::geometry::{Area, Point, direction_at};
use super::glyph::glyph;
use super::label::{Label, fitting};
use super::layout::{Naming, Placement, ViewOptions};
use super::marks::crash_marks;
use super::room::beside;
use super::scene::{Anchor, Dash, Role, Shape};
use super::selectable::Selectable;
use super::sheet::{Sheet, rounded};
use super::sides::sides_of;
use netsplit_base::NodeId;
use netsplit_contract::inspect::{MessageView, NodeStatus, NodeView};
use netsplit_contract::run::Run;
use netsplit_node::Class;
use netsplit_words::{self as words, Names};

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

    /// Gives a shape an object's id and a label, if the options ask for them.
    pub fn named(&self, shape: Shape, object: Selectable, label: impl FnOnce() -> String) -> Shape {
        match self.options.naming {
            Naming::Full => shape.named(object.id(), label()),
            Naming::Ids => shape.named(object.id(), ""),
            Naming::None => shape,
        }
    }
}

/// The look of a node's circle while the node is up.
pub struct Disc<'a> {
    pub place: Placement,
    pub fill: Fill,
    pub name: &'a str,
    /// The wordings of the line below the name, longest first.
    pub remarks: &'a [&'a str],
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
        let Placement { center, radius } = disc.place;
        let fill = if self.is_down(node) { Fill::Dashed(Role::Line) } else { disc.fill };
        let (circle, line) = (Shape::circle(center, radius).filled(Role::Paper), (radius / 6.0).min(2.0));
        let (circle, ink) = match fill {
            Fill::Solid(role) => (circle.filled(role), fill.ink()),
            Fill::Tinted(role) => (circle.outlined(role, line * 1.6), Role::Ink),
            Fill::Hollow(role) => (circle.outlined(role, line), Role::Ink),
            Fill::Hatched => (circle.stroked(Role::Muted, line, Dash::Dotted), Role::Muted),
            Fill::Dashed(role) => (circle.stroked(role, line, Dash::Dashed), Role::Muted),
        };
        self.draw_rings(sheet, node, disc.place);
        sheet.push(self.named(circle, Selectable::Node(node.id), text));
        if let Fill::Tinted(role) = fill {
            sheet.push(Shape::circle(center, radius).filled(role).faded(0.14));
        }
        self.draw_status(sheet, node, disc.place);
        sheet.reserve(Area::around(center, radius, radius));
        disc.write(sheet, ink)
    }

    /// Draws the ring of a node's main timer, and that of the selection.
    pub(crate) fn draw_rings(&self, sheet: &mut Sheet, node: &NodeView, Placement { center, radius }: Placement) {
        let timer = node.timers.iter().find(|timer| timer.main);
        if let Some(timer) = timer.filter(|_| radius >= Placement::NAMED && !self.is_down(node)) {
            let left = (timer.due_us as f64 - self.now_us) / timer.due_us.saturating_sub(timer.set_us).max(1) as f64;
            let left = if self.options.reduced_motion { (left * 4.0).ceil() / 4.0 } else { left };
            sheet.push(Shape::arc(center, radius + 5.0, 1.0 - left.clamp(0.004, 0.996), 1.0).outlined(Role::Line, 2.5));
        }
        if let Some((role, width)) = self.node_highlight(node.id) {
            sheet.push(Shape::circle(center, radius + if radius < Placement::NAMED { 4.0 } else { 8.5 }).outlined(role, width));
        }
    }

    /// Marks a crashed or a paused node.
    pub fn draw_status(&self, sheet: &mut Sheet, node: &NodeView, Placement { center, radius }: Placement) {
        if node.status == NodeStatus::Crashed {
            sheet.scene().shapes.extend(crash_marks(Placement { center, radius }, 0.0));
        }
        if node.status == NodeStatus::Paused {
            let (at, half) = (center.along(direction_at(0.875), radius + 1.0), (radius * 0.25).min(4.5));
            sheet.push(Shape::circle(at, half * 2.1).filled(Role::Ink));
            let bar = |x: f64| (at.by(x * half, -half), at.by(x * half, half));
            sheet.push(Shape::hatch(vec![bar(-0.6), bar(0.6)]).outlined(Role::Paper, half * 0.65));
        }
    }
}

impl Disc<'_> {
    /// Writes the name with a remark, or else alone, or else only its number. Returns whether a remark had room.
    fn write(&self, sheet: &mut Sheet, ink: Role) -> bool {
        let Placement { center, radius } = self.place;
        let name = |share: f64| Label::new(self.name, (radius * share).floor(), ink).bold();
        let remarks = self.remarks.iter().filter(|_| radius >= Placement::TITLED);
        let titled = remarks.map(|remark| name(0.48).line(*remark, (radius * 0.28).floor().min(14.0), ink));
        let titled = fitting(titled, 2.0 * radius - 6.0, 2.0 * radius);
        let plain = [self.name, self.name.trim_start_matches(char::is_alphabetic)].map(|text| Label::new(text, 12.0, ink));
        let plain = fitting([name(0.62)].into_iter().chain(plain), 2.0 * radius - 2.0, 2.0 * radius).unwrap_or_default();
        sheet.write(titled.as_ref().unwrap_or(&plain), center.by(0.0, if titled.is_some() { -4.0 } else { 0.0 }), Anchor::Middle);
        titled.is_some()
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

    pub fn draw_message(&self, sheet: &mut Sheet, message: &MessageView, at: Point, half: f64, hue: Role) {
        let (kind, object) = (&self.names.messages[usize::from(message.kind)], Selectable::Message(message.id));
        let strength = if self.is_vanishing(message) { 0.3 } else { 1.0 };
        if message.copy {
            sheet.push(glyph(kind.shape, at, half + 3.5).outlined(hue, 1.5).faded(strength));
        }
        let shape = glyph(kind.shape, at, half).filled(if kind.class == Class::Reply { Role::Paper } else { hue });
        let label = || words::message_label(self.options.lang, message, &self.names);
        sheet.push(self.named(shape.outlined(hue, 2.0).faded(strength), object, label));
        if let Some(is_yes) = message.answer {
            let arm = half * 0.42;
            let marks = [(at.by(-arm, 0.0), at.by(arm, 0.0)), (at.by(0.0, -arm), at.by(0.0, arm))];
            sheet.push(Shape::hatch(marks[..1 + usize::from(is_yes)].to_vec()).outlined(hue, 1.5).faded(strength));
        }
        if message.waiting {
            let bars = [half + 4.0, half + 8.0].map(|x| (at.by(x, -5.0), at.by(x, 5.0)));
            sheet.push(Shape::hatch(bars.into()).outlined(Role::Ink, 2.0));
            sheet.reserve(Area::around(at.by(half + 6.0, 0.0), 3.0, 5.0));
        }
        if self.is_vanishing(message) {
            sheet.cross(at, half);
        }
        if let Some((role, width)) = self.highlight(|| object.id()) {
            sheet.push(Shape::circle(at, half + 7.0).outlined(role, width));
        }
        sheet.reserve(Area::around(at, half + 1.0, half + 1.0));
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
