//! A card beside each server, with its shown fields and what is wrong with it. All cards have one size, so that they compare.

use super::super::frame::Frame;
use super::super::{faded, inscription};
use crate::contract::inspect::{NodeStatus, NodeView};
use crate::drawing::chip::Fill;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::labels::Labels;
use crate::drawing::layout::Naming;
use crate::drawing::scene::{Anchor, Role, Text};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::systems::programs::{ProgramFacts, ShownField};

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
pub(in crate::view::cluster) fn draw(labels: &mut Labels, frame: &Frame<'_>, facts: &dyn ProgramFacts) {
    let cards = frame.nodes.iter().zip(&frame.shown).map(|(node, fields)| {
        let name = inscription::long_name(frame, node, frame.placements[node.id.index()]).unwrap_or_default();
        Card { node, title: Label::new(name, SIZE, Role::Ink).bold(), fields, fault: fault(frame, facts, node) }
    });
    let is_in_view = |card: &Card<'_>| frame.sees(&frame.placements[card.node.id.index()]);
    let (mut cards, others): (Vec<_>, Vec<_>) = cards.filter(is_in_view).partition(|card| !card.fault.is_empty());
    cards.extend(others);
    // The width grows in steps, so that cards do not move with every new value.
    let needed = (frame.shown.iter().flatten().map(full_width).fold(0.0, f64::max) / 24.0).ceil() * 24.0;
    let (form, places) = best_form(labels, frame, &cards, needed);
    for (card, area) in places {
        let strength = if card.node.status == NodeStatus::Crashed { 0.5 } else { 1.0 };
        faded(&mut labels.sheet, strength, |sheet| card.draw(sheet, frame, area, form));
        labels.protect(area);
    }
}

/// A node's fields and fault, for screen readers.
pub(in crate::view::cluster) fn phrases(frame: &Frame<'_>, facts: &dyn ProgramFacts, node: &NodeView) -> Vec<String> {
    let fields = frame.shown.get(node.id.index()).into_iter().flatten();
    let fields = fields.filter_map(|field| Some(format!("{} = {}", field.name, field.wordings().next()?)));
    fields
        .chain(fault(frame, facts, node).into_iter().take(1))
        .chain(facts.halt(node.id).map(|halt| halt.reason(frame.lang())))
        .collect()
}

fn fault(frame: &Frame<'_>, facts: &dyn ProgramFacts, node: &NodeView) -> Vec<String> {
    if let Some(halt) = facts.halt(node.id) {
        let line = halt.failure.line.map(|line| frame.numbered("program.line", line.into()));
        let reason = frame.word(&format!("{}.short", halt.failure.reason.key));
        let both = line.as_ref().map(|line| format!("{reason}, {line}"));
        return both.into_iter().chain([reason, line.unwrap_or_else(|| frame.word("status.halted"))]).collect();
    }
    let say =
        |value: i64| ["program.missing", "program.missing.short"].map(|key| frame.say(key, &[("value", &value.to_string())]));
    facts.lacks(node.id).into_iter().flat_map(say).collect()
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
    let inside = FORMS.iter().filter(|(width, _)| *width <= 120.0).map(|size| (size, true));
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

/// The cards that find a place: on the outer side of their node, or else below it or above it.
fn places<'a>(labels: &Labels, frame: &Frame<'_>, cards: &'a [Card<'a>], form: Form) -> Places<'a> {
    let mut placed: Places<'_> = Vec::new();
    for card in cards {
        let ((width, height), node, panel) = (card.size(form), frame.area(card.node), frame.panel(card.node.id));
        let centers = || panel.servers.iter().map(|server| frame.placements[server.index()].center);
        let (own, ring) =
            (node.middle(), centers().map(|center| Area::around(center, 0.0, 0.0)).reduce(Area::union).unwrap_or(node));
        let inside = Area::around(ring.middle(), ring.width * 0.36, ring.height * 0.3);
        let aside = ((node.width + width) / 2.0 + 3.0) * if own.x < ring.middle().x - 8.0 { -1.0 } else { 1.0 };
        let down = (node.height + height) / 2.0 + 1.0;
        let outward = aside.signum() * (width - node.width).max(0.0) / 2.0;
        let area = |(right, down): (f64, f64)| {
            let area = Area::around(own.by(right, down), width / 2.0, height / 2.0);
            let shift = panel.area.inset(1.0).pull(area);
            Area { left: area.left + shift.x, top: area.top + shift.y, ..area }
        };
        let fits = |area: &Area| {
            let distance = |point: Point| point.distance(area.nearest(point));
            let is_nearest = centers().filter(|center| distance(*center) < distance(own) + 4.0).count() <= 1;
            let is_apart = placed.iter().all(|(_, other)| !other.inset(-3.0).overlaps(*area));
            let is_allowed = height > 0.0 && (form.intrudes || panel.servers.len() < 4 || !inside.overlaps(*area));
            is_allowed && is_nearest && is_apart && panel.area.contains(*area) && labels.sheet.is_free(*area)
        };
        let found = [(aside, 0.0), (aside, -node.height / 3.0), (0.0, down), (outward, down), (0.0, -down), (outward, -down)]
            .map(area)
            .into_iter()
            .find(fits);
        placed.extend(found.map(|area| (card, area)));
    }
    placed
}

impl Card<'_> {
    /// The size with the title and the fault.
    fn size(&self, form: Form) -> (f64, f64) {
        let (fault, height) = (self.fault_label(form.fault_width), self.box_height(form.rows));
        let width = if height > 0.0 { form.width } else { 0.0 };
        (width.max(self.title.width()).max(fault.width()), self.title.height() + height + fault.height())
    }

    fn box_height(&self, rows: usize) -> f64 {
        let rows = self.fields.len().min(rows) as f64;
        rows * ROW + rows.min(1.0) * PADDING
    }

    fn fault_label(&self, width: f64) -> Label {
        let labels = self.fault.iter().map(|text| Label::new(text, SIZE, Role::Violated).bold());
        labels.reduce(|longer, shorter| if longer.width() <= width + 0.1 { longer } else { shorter }).unwrap_or_default()
    }

    fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area, Form { width, rows, .. }: Form) {
        let (head, rest) = area.split_top(self.title.height());
        let (body, foot) = rest.split_top(self.box_height(rows));
        sheet.write(&self.title, head.middle(), Anchor::Middle);
        sheet.scene().shapes.extend(self.fault_label(area.width).shapes(foot.middle().by(0.0, 1.0), Anchor::Middle));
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
