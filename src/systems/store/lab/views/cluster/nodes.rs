//! Replicas with their values, and clients.

use super::layout::Layout;
use crate::views::frame::{Frame, Shown};
use netsplit_base::NodeId;
use netsplit_contract::inspect::{FieldValue, NodeView};
use netsplit_contract::keys;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::layout::Placement;
use netsplit_drawing::node::{Disc, client};
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::value::{Value, ValueState};
use netsplit_toolkit::diagram::Body;
use netsplit_words as words;

/// The least width of each of several values side by side, pixels.
pub(super) const SIBLING: f64 = 24.0;
/// The least height of a value that shows its version in a phone's playground, pixels.
const VERSION_FROM: f64 = 52.0;
/// The room around a client that its remarks leave for a badge, pixels.
const BADGE: f64 = 5.0;
/// The width of a value that has room for a remark beside its replica's circle, pixels.
const REMARK_BESIDE_FROM: f64 = 120.0;

/// Draws a replica's circle with its name.
pub(super) fn draw_replica(sheet: &mut Sheet, frame: &Frame<'_>, body: &Body, is_down: bool) {
    let fill = if is_down { Fill::Dashed(Role::Muted) } else { Fill::Hollow(Role::Ink) };
    Disc { place: body.placement(), fill, name: &frame.name(body.node()), remarks: &[] }.draw(sheet, None);
}

/// Draws a client's circle, and its name in the rest of the area.
pub(super) fn draw_client(sheet: &mut Sheet, frame: &Frame<'_>, body: &Body, area: Area, is_down: bool) {
    sheet.scene().shapes.extend(client(body.placement(), is_down));
    let role = if is_down { Role::Muted } else { Role::Ink };
    let names = [frame.name(body.node()), format!("c{}", body.node().0 + 1 - frame.config().replicas)];
    let left = body.area.right() + 3.0;
    let label = Label::first_within(names.map(|name| Label::new(name, 12.0, role)), area.right() - left);
    sheet.write(&label, Point::new(left, area.middle().y), Anchor::Start);
    sheet.reserve(area);
}

pub(super) fn draw_copy(sheet: &mut Sheet, frame: &Frame<'_>, node: &NodeView, area: Area) {
    let mut values = frame.copy(node.id, frame.key);
    for value in values.iter_mut().filter(|value| value.look == ValueState::Followed) {
        if value.hint_for.is_some() || frame.actors().is_down(node) {
            value.look = ValueState::Context;
        }
    }
    let mut homes = Vec::from_iter(values.iter().filter_map(|value| value.hint_for).map(|home| frame.name(home)));
    homes.dedup();
    let notes = match &homes[..] {
        _ if frame.input.run.abstains(node.id) => vec![frame.word("stays-out")],
        [] if frame.input.options.is_compact() && area.height < VERSION_FROM => other_keys(frame, node.id),
        [] => other_keys(frame, node.id).into_iter().chain(frame.version_at(node.id)).collect(),
        _ => Vec::from(["hint", "hint.short"].map(|key| frame.say(key, &[("node", &homes.join(", "))]))),
    };
    // Hints for several homes are often the same value.
    values.dedup_by(|one, other| one.content == other.content);
    if values.is_empty() {
        let text = frame.say("missing", &[("key", &keys::name(frame.key))]);
        values.push(Shown { content: None, text, hue: Role::Muted, look: ValueState::Missing, hint_for: None });
    }
    let note = notes.into_iter().find(|note| Text::width_of(note, Text::LEAST) <= area.width * 0.87);
    draw_values(sheet, area, &keys::name(frame.key), &values, &note.unwrap_or_default());
}

/// The wordings for a replica's other keys, longest first.
fn other_keys(frame: &Frame<'_>, replica: NodeId) -> Vec<String> {
    let followed = [FieldValue::Data(keys::name(frame.key)), FieldValue::Word("store.stored.cart")];
    let mut items = frame.input.run.stored(replica).items;
    items.retain(|item| !followed[..if frame.key == 0 { 2 } else { 1 }].contains(&item.key));
    let text = |value: &FieldValue| words::field_value(frame.lang(), value, &frame.input.names);
    let only = match &items[..] {
        [] => return Vec::new(),
        [item] if item.values.len() == 1 => Some(format!("{} = {}", text(&item.key), text(&item.values[0]))),
        _ => None,
    };
    only.into_iter().chain([words::format(frame.lang(), "stored.more", &[("n", &items.len().to_string())])]).collect()
}

/// Draws values side by side. Those without room are counted. The key and the note, which may be empty, go to a single value.
pub(super) fn draw_values(sheet: &mut Sheet, area: Area, key: &str, values: &[Shown], note: &str) {
    let count = values.len().min(((area.width / SIBLING) as usize).max(2));
    let step = (area.width + 3.0) / count as f64;
    for (n, shown) in values.iter().take(count).enumerate() {
        let area = Area { left: area.left + step * n as f64, width: step - 3.0, ..area };
        if n + 1 == count && count < values.len() {
            return Value::new(&format!("+{}", values.len() - n), Role::Muted, ValueState::Context).draw(sheet, area);
        }
        let is_long = shown.text.contains(' ') || Text::width_of(&shown.text, Text::LEAST * Text::BOLD) > area.width * 0.85;
        let text = match shown.look {
            _ if is_long => String::new(),
            ValueState::Missing => shown.text.clone(),
            _ if key.is_empty() || count > 1 => shown.text.clone(),
            _ => format!("{key} = {}", shown.text),
        };
        Value { note: if count == 1 { note } else { "" }, ..Value::new(&text, shown.hue, shown.look) }.draw(sheet, area);
        if is_long {
            write_long(sheet, area, shown);
        }
    }
}

/// Writes a set or a long number on as many lines as it needs, or else only an ellipsis.
fn write_long(sheet: &mut Sheet, area: Area, Shown { text, hue, look, .. }: &Shown) {
    let label = |size: f64| match look {
        ValueState::Missing => Label::default().paragraph(text, size.min(14.0), Role::Muted, false, area.width - 6.0),
        ValueState::Followed => Label::default().paragraph(text, size, Role::Paper, true, area.width - 6.0),
        _ => Label::default().paragraph(text, size, *hue, true, area.width - 6.0),
    };
    let fitted = fitting([22.0, 18.0, 15.0, 13.0, 12.0].map(label), area.width - 4.0, area.height * 0.75);
    let ellipsis = || Label::new("…", 14.0, if *look == ValueState::Followed { Role::Paper } else { Role::Muted });
    sheet.write(&fitted.unwrap_or_else(ellipsis), area.middle(), Anchor::Middle);
}

/// Writes each node's status, queue and clock beside or above it, and names the key's homes.
pub(super) fn draw_remarks(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout, nodes: &[NodeView]) {
    for node in nodes.iter().filter(|node| frame.actors().status(node) == node.status) {
        let Placement { center, radius } = layout.disc(node.id);
        let at = if node.client {
            layout.area(node.id).inset(-BADGE)
        } else {
            Area::around(center.by(0.0, -3.0), radius + 2.0, radius)
        };
        let (y, top) = (at.middle().y, at.top - 9.0);
        let mut places =
            [(at.right() + 3.0, y, Anchor::Start), (at.middle().x, top, Anchor::Middle), (at.left - 3.0, y, Anchor::End)];
        // Beside a narrow value, a remark would reach over the next replica.
        if !node.client && layout.has_payloads && layout.area(node.id).width < REMARK_BESIDE_FROM {
            places[0] = (at.middle().x, top - 4.0, Anchor::Middle);
        }
        for remark in words::node_remarks(frame.lang(), node, &frame.input.names) {
            sheet.label(&Label::new(remark, 12.0, Role::Ink), &places.map(|(x, y, anchor)| (Point::new(x, y), anchor)));
        }
    }
    draw_homes(sheet, frame, layout);
}

/// Draws a bracket above the key's homes, if they are neighbors and there are other replicas.
fn draw_homes(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    let homes = Vec::from_iter((0..frame.config().replicas).map(NodeId).filter(|node| frame.is_home(*node)));
    let Some(area) = layout.around(&homes).filter(|_| homes.len() < usize::from(frame.config().replicas)) else { return };
    let (y, tick) = (area.top - 12.0 - 14.0 * layout.scale, 5.0 + 6.0 * layout.scale);
    let [left, right] = [area.left, area.right()].map(|x| Point::new(x, y));
    let text = frame.say("homes", &[("key", &keys::name(frame.key)), ("n", &homes.len().to_string())]);
    let label = Label::new(text, (12.0 + 3.0 * layout.scale).floor(), Role::Ink).bold();
    // On a low stage, a side's name leaves room only on the bracket itself.
    let places = [-2.0 - label.height() / 2.0, 1.0]
        .map(|down| [0.5, 0.35, 0.65].map(|part| (left.towards(right, part).by(0.0, down), Anchor::Middle)));
    let Some(written) = sheet.label(&label, places.as_flattened()) else { return };
    let bracket = Shape::polyline(vec![left.by(0.0, tick), left, right, right.by(0.0, tick)]);
    sheet.reserve(bracket.area());
    sheet.push(bracket.outlined(Role::Ink, 1.25));
    // A plate keeps the cut and faulty links out of the text.
    let plate = Area::around(written.middle(), written.width / 2.0 + 3.0, written.height / 2.0 - 1.0);
    sheet.push(rounded(plate, 4.0).filled(Role::Paper));
}

/// A node's stored values and latest requests, for screen readers.
pub(super) fn describe(frame: &Frame<'_>, node: NodeId) -> String {
    let (lang, run, names) = (frame.lang(), frame.input.run, &frame.input.names);
    let mut parts = Vec::from_iter(words::stage::stored(lang, &run.stored(node), names));
    let homes = frame.copy(node, frame.key).into_iter().filter_map(|value| value.hint_for);
    parts.extend(homes.map(|home| frame.say("hint", &[("node", &frame.name(home))])));
    for operation in run.latest_operations(node) {
        let [_, short] = words::stage::result(lang, run, &operation, 0);
        parts.push(short);
    }
    parts.join(", ")
}
