//! A card beside each server, with its shown fields and what is wrong with it. All cards have one size, so that they compare.

use super::super::frame::Frame;
use super::super::{faded, inscription};
use netsplit_contract::inspect::{NodeStatus, NodeView};
use netsplit_drawing::arrangement::Panel;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::Naming;
use netsplit_drawing::scene::{Anchor, Role, Text};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::programs::{ProgramFacts, ShownField};

/// The greatest width and number of rows, best first.
const FORMS: [(f64, usize); 13] = [
    (192.0, 5),
    (168.0, 4),
    (144.0, 4),
    (120.0, 4),
    (120.0, 3),
    (96.0, 3),
    (120.0, 2),
    (96.0, 2),
    (120.0, 1),
    (96.0, 1),
    (72.0, 1),
    (48.0, 1),
    (48.0, 0),
];
/// The least width at which a name is shortened rather than left out.
const NAMED: f64 = 96.0;
/// The greatest width of a card inside the ring.
const INTRUDING_MAX: f64 = 120.0;
const ROW: f64 = 16.0;
const PADDING: f64 = 5.0;
const SIZE: f64 = Text::LEAST;

/// The contents of one node's card.
struct Card<'a> {
    node: &'a NodeView,
    /// A service's name, if that does not fit on it.
    title: Label,
    fields: &'a [ShownField],
    /// The wordings of the red line below, longest first.
    fault: Vec<String>,
}

/// The size of all cards.
#[derive(Clone, Copy, Default)]
struct Form {
    /// The width of the box with the fields.
    width: f64,
    /// The greatest width of the red line.
    fault_width: f64,
    rows: usize,
    /// Whether a card may lie inside the ring, where the messages are.
    intrudes: bool,
}

type Places<'a> = Vec<(&'a Card<'a>, Area)>;

/// Draws the cards. Those with a fault choose their places first.
pub(in crate::cluster) fn draw(labels: &mut Labels, frame: &Frame<'_>, facts: &dyn ProgramFacts) {
    const WIDTH_STEP: f64 = 24.0;
    let mut cards = Vec::new();
    let mut faultless = Vec::new();
    for (node, fields) in frame.nodes.iter().zip(&frame.shown) {
        let placement = frame.placement(node.id);
        if !frame.sees(&placement) {
            continue;
        }
        let name = inscription::long_name(frame, node, placement).unwrap_or_default();
        let card = Card { node, title: Label::new(name, SIZE, Role::Ink).bold(), fields, fault: fault(frame, facts, node) };
        if card.fault.is_empty() {
            faultless.push(card);
        } else {
            cards.push(card);
        }
    }
    cards.extend(faultless);
    let widest_field = frame.shown.iter().flatten().map(full_width).fold(0.0, f64::max);
    // The width grows in steps, so that cards do not move with every new value.
    let needed = (widest_field / WIDTH_STEP).ceil() * WIDTH_STEP;
    let (form, places) = best_form(labels, frame, &cards, needed);
    for (card, area) in places {
        let strength = if card.node.status == NodeStatus::Crashed { 0.5 } else { 1.0 };
        faded(&mut labels.sheet, strength, |sheet| card.draw(sheet, frame, area, form));
        labels.protect(area);
    }
}

/// A node's fields and fault, for screen readers.
pub(in crate::cluster) fn phrases(frame: &Frame<'_>, facts: &dyn ProgramFacts, node: &NodeView) -> Vec<String> {
    let mut phrases = Vec::new();
    for field in frame.shown.get(node.id.index()).into_iter().flatten() {
        if let Some(value) = field.wordings().next() {
            phrases.push(format!("{} = {value}", field.name));
        }
    }
    phrases.extend(fault(frame, facts, node).into_iter().next());
    if let Some(halt) = facts.halt(node.id) {
        phrases.push(halt.reason(frame.lang()));
    }
    phrases
}

/// The wordings of a node's fault, longest first: why and where it halted, or else the value that it lacks. Empty without a
/// fault.
fn fault(frame: &Frame<'_>, facts: &dyn ProgramFacts, node: &NodeView) -> Vec<String> {
    if let Some(halt) = facts.halt(node.id) {
        let reason = frame.word(&format!("{}.short", halt.key));
        let Some(line) = halt.line else { return vec![reason, frame.word("status.halted")] };
        let line = frame.numbered("program.line", line.into());
        return vec![format!("{reason}, {line}"), reason, line];
    }
    let Some(value) = facts.lacks(node.id) else { return Vec::new() };
    let value = value.to_string();
    vec![frame.say("program.missing", &[("value", &value)]), frame.say("program.missing.short", &[("value", &value)])]
}

fn full_width(field: &ShownField) -> f64 {
    Text::width_of(&field.name, SIZE) + value_label(field.wordings().next().unwrap_or_default()).width() + 4.0 * PADDING
}

fn value_label(text: String) -> Label {
    Label::new(text, SIZE, Role::Ink).bold()
}

/// The first form that has room for all cards, or else the one that has room for most. The fields need a width of `needed`.
fn best_form<'a>(labels: &Labels, frame: &Frame<'_>, cards: &'a [Card<'a>], needed: f64) -> (Form, Places<'a>) {
    let wanted = cards.iter().filter(|card| card.size(Form { rows: 1, ..Form::default() }).1 > 0.0).count();
    let outside = FORMS.iter().filter(|(width, _)| *width >= NAMED).map(|size| (size, false));
    let inside = FORMS.iter().filter(|(width, _)| *width <= INTRUDING_MAX).map(|size| (size, true));
    let mut best = (Form::default(), Vec::new());
    for (&(width, rows), intrudes) in outside.chain(inside) {
        let form = Form { width: width.min(needed), fault_width: width, rows, intrudes };
        let places = places(labels, frame, cards, form);
        if places.len() == wanted {
            return (form, places);
        } else if places.len() > best.1.len() {
            best = (form, places);
        }
    }
    best
}

/// Gives each card, in order, the first free area beside its node. Cards that are empty in this `form` or find no room are left
/// out, so that the caller can compare how many cards each form shows.
fn places<'a>(labels: &Labels, frame: &Frame<'_>, cards: &'a [Card<'a>], form: Form) -> Places<'a> {
    const CARD_GAP: f64 = 3.0;
    let mut placed: Places<'_> = Vec::new();
    for card in cards {
        let (width, height) = card.size(form);
        if height == 0.0 {
            continue;
        }
        let around = Surroundings::of(frame, card.node);
        for area in around.places(width, height) {
            if !around.panel.area.contains(area) || (!form.intrudes && around.is_inside_ring(area)) {
                continue;
            }
            let is_apart = placed.iter().all(|(_, other)| !other.inset(-CARD_GAP).overlaps(area));
            if is_apart && around.is_clearly_nearest(frame, area) && labels.sheet.room.is_free_for_card(area) {
                placed.push((card, area));
                break;
            }
        }
    }
    placed
}

/// The areas that decide where a node's card may stand.
struct Surroundings<'a> {
    node: Area,
    panel: &'a Panel,
    /// The box around the centers of the panel's servers.
    ring: Area,
}

impl<'a> Surroundings<'a> {
    /// The areas that limit where a node's card can go. `ring` is the bounding box of the centers of its panel's servers.
    fn of(frame: &'a Frame<'_>, node: &NodeView) -> Surroundings<'a> {
        let panel = frame.panel(node.id);
        let node = frame.area(node);
        let centers = panel.servers.iter().map(|server| Area::around(frame.placement(*server).center, 0.0, 0.0));
        Surroundings { node, panel, ring: centers.reduce(Area::union).unwrap_or(node) }
    }

    /// The areas to try for a card of this size, best first: two on the side of the node that faces away from the ring, two
    /// below it and two above it. All are shifted into the panel.
    fn places(&self, width: f64, height: f64) -> [Area; 6] {
        const SIDE_GAP: f64 = 3.0;
        const MIDDLE_TOLERANCE: f64 = 8.0;
        let node = self.node;
        let outward = if node.middle().x < self.ring.middle().x - MIDDLE_TOLERANCE { -1.0 } else { 1.0 };
        let aside = outward * ((node.width + width) / 2.0 + SIDE_GAP);
        let flush = outward * (width - node.width).max(0.0) / 2.0;
        let down = (node.height + height) / 2.0 + 1.0;
        let offsets = [(aside, 0.0), (aside, -node.height / 3.0), (0.0, down), (flush, down), (0.0, -down), (flush, -down)];
        offsets.map(|(x, y)| {
            let area = Area::around(node.middle().by(x, y), width / 2.0, height / 2.0);
            let shift = self.panel.area.inset(1.0).pull(area);
            Area { left: area.left + shift.x, top: area.top + shift.y, ..area }
        })
    }

    /// Whether a card would cover the middle of the ring, where the messages are.
    fn is_inside_ring(&self, card: Area) -> bool {
        const RING_SERVERS_MIN: usize = 4;
        let half_width = self.ring.width * 0.36;
        let half_height = self.ring.height * 0.3;
        self.panel.servers.len() >= RING_SERVERS_MIN && Area::around(self.ring.middle(), half_width, half_height).overlaps(card)
    }

    /// Whether no other server is about as near to a card as its own, so that it cannot be misread.
    fn is_clearly_nearest(&self, frame: &Frame<'_>, card: Area) -> bool {
        const LEAD: f64 = 4.0;
        let distance = |point: Point| point.distance(card.nearest(point));
        let limit = distance(self.node.middle()) + LEAD;
        self.panel.servers.iter().filter(|server| distance(frame.placement(**server).center) < limit).count() <= 1
    }
}

impl Card<'_> {
    /// The size with the title and the fault.
    fn size(&self, form: Form) -> (f64, f64) {
        let fault = self.fault_label(form.fault_width);
        let height = self.box_height(form.rows);
        let width = if height > 0.0 { form.width } else { 0.0 };
        (width.max(self.title.width()).max(fault.width()), self.title.height() + height + fault.height())
    }

    fn box_height(&self, rows: usize) -> f64 {
        let rows = self.fields.len().min(rows) as f64;
        if rows == 0.0 { 0.0 } else { rows * ROW + PADDING }
    }

    /// The longest wording of the fault that fits a width, or else the shortest one.
    fn fault_label(&self, width: f64) -> Label {
        let labels = self.fault.iter().map(|text| Label::new(text, SIZE, Role::Violated).bold());
        labels.reduce(|longer, shorter| if longer.width() <= width + 0.1 { longer } else { shorter }).unwrap_or_default()
    }

    fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area, Form { width, rows, .. }: Form) {
        let (head, rest) = area.split_top(self.title.height());
        let (body, foot) = rest.split_top(self.box_height(rows));
        let fault = self.fault_label(area.width);
        let fault_at = foot.middle().by(0.0, 1.0);
        cover_rift(sheet, self.title.area(head.middle(), Anchor::Middle));
        cover_rift(sheet, fault.area(fault_at, Anchor::Middle));
        sheet.write(&self.title, head.middle(), Anchor::Middle);
        sheet.scene().shapes.extend(fault.shapes(fault_at, Anchor::Middle));
        let body = Area::around(body.middle(), width / 2.0, body.height / 2.0);
        if body.height > 0.0 {
            sheet.panel(body, Fill::Hollow(if self.fault.is_empty() { Role::Line } else { Role::Violated }));
        }
        for (n, field) in self.fields.iter().take(rows).enumerate() {
            let start = body.corner().by(PADDING, (PADDING + ROW) / 2.0 + ROW * n as f64);
            let needs_name = width > NAMED || (width == NAMED && self.fields.len() > 1);
            draw_field(sheet, field, start, width - 2.0 * PADDING, needs_name);
        }
        if frame.options.naming == Naming::Ids {
            sheet.describe(area, || Selectable::Node(self.node.id).id(), String::new);
        }
    }
}

/// A card may lie on a rift. Its title and its fault stand outside its box, so there they need a ground of their own.
fn cover_rift(sheet: &mut Sheet, text: Area) {
    let ground = Area { left: text.left - 3.0, width: text.width + 6.0, ..text };
    if text.width > 0.0 && sheet.room.cracks.iter().any(|crack| crack.overlaps(ground.inset(-PADDING))) {
        sheet.panel(ground, Fill::Solid(Role::Paper));
    }
}

/// Writes a name and as much of its value as fits.
fn draw_field(sheet: &mut Sheet, field: &ShownField, start: Point, width: f64, needs_name: bool) {
    let name = Label::new(&field.name, SIZE, Role::Muted);
    let spare = width - PADDING - field.wordings().next().map_or(0.0, |text| value_label(text).width());
    let name = if needs_name { name.within(spare.max(width * 0.45)) } else { Label::first_within([name], spare) };
    let room = width - name.width() - name.width().min(PADDING);
    let value = field.wordings().map(value_label).find(|label| label.width() <= room + 0.1);
    let value = value.unwrap_or_else(|| value_label(field.wordings().last().unwrap_or_default()).within(room));
    sheet.scene().shapes.extend(name.shapes(start, Anchor::Start).chain(value.shapes(start.by(width, 0.0), Anchor::End)));
}
