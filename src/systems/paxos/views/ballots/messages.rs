//! Messages in flight, with the looks and ids that they have in the cluster view. Messages that say the same share one label.

use super::layout::Layout;
use super::{Frame, hue};
use crate::base::sorted;
use crate::contract::inspect::{FieldValue, MessageView};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::glyph::glyph;
use crate::drawing::lanes::{Label, Sheet};
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::node::Class;
use crate::words;

/// The greatest number of messages that are drawn in full. More become dots.
const GLYPHS_MAX: usize = 150;
/// The part of its way at which a message starts. Nearer to the sender, a broadcast's messages would cover each other.
const START: f64 = 0.25;
/// The part of its time after which a lost message is shown as lost, and the part of its way that it has then covered.
const VANISHES: f64 = 0.85;
const LOST_AT: f64 = 0.75;

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    if frame.messages.len() > GLYPHS_MAX {
        let dot = |message: &MessageView| {
            let (from, to) = layout.ends(message.from, message.to, 0.0);
            from.towards(to, way(frame, message))
        };
        return sheet.push(Shape::dots(frame.messages.iter().map(dot).collect(), 1.5).filled(Role::Muted));
    }
    let half = if layout.table.top < 170.0 { 5.5 } else { 8.0 };
    let mut placed: Vec<(&MessageView, Point)> = Vec::new();
    for message in &frame.messages {
        let (from, to) = layout.ends(message.from, message.to, 0.0);
        let wanted = from.towards(to, way(frame, message));
        // A message that would cover another one steps aside.
        let places = [0.0, 1.0, -1.0, 2.0, -2.0].map(|steps| wanted.by(steps * 2.4 * half, 0.0));
        let is_clear = |at: &Point| placed.iter().all(|(_, other)| other.distance(*at) >= 1.5 * half);
        let at = if message.waiting || frame.options.reduced_motion || part(frame, message) == 0.0 || message.copy {
            places.into_iter().find(is_clear).unwrap_or(wanted)
        } else {
            wanted
        };
        draw_one(sheet, frame, message, at, half);
        placed.push((message, at));
    }
    // The outermost messages have the most room beside them.
    let is_pointed_at = |message: &MessageView| frame.highlight(|| Selectable::Message(message.id).id()).is_some();
    let outward =
        |(message, at): &(&MessageView, Point)| (at.x - layout.nodes[message.from.max(message.to).index()].center.x) as i64;
    sorted::sort_by_key(&mut placed, |one| (!is_pointed_at(one.0), -outward(one).abs(), -outward(one)));
    let mut written: Vec<String> = Vec::new();
    for one @ &(message, at) in &placed {
        let text = text(frame, message);
        let label = Label::new(&text, if half < 8.0 { 12.0 } else { 14.0 }, hue(message.epoch.unwrap_or(0))).bold();
        let (room, above) = (half + 7.0, half + 11.0);
        let right = (at.by(room + if message.waiting { 7.0 } else { 0.0 }, 0.0), Anchor::Start);
        let left = (at.by(-room, 0.0), Anchor::End);
        let [first, second] = if outward(one) < 0 { [left, right] } else { [right, left] };
        let places = [first, second, (at.by(0.0, -above), Anchor::Middle), (at.by(0.0, above), Anchor::Middle)];
        if !written.contains(&text) && sheet.label(&label, &places).is_some() {
            written.push(text);
        }
    }
}

/// The part of its time that a message has behind it. With reduced motion it hops.
fn part(frame: &Frame<'_>, message: &MessageView) -> f64 {
    let (sent, due) = (message.sent_us as f64, message.due_us.unwrap_or(message.sent_us) as f64);
    let part = if due > sent { ((frame.now_us - sent) / (due - sent)).clamp(0.0, 1.0) } else { 1.0 };
    if frame.options.reduced_motion { ((part * 3.0).floor().min(2.0) + 0.5) / 3.0 } else { part }
}

/// The part of its way that a message has behind it.
fn way(frame: &Frame<'_>, message: &MessageView) -> f64 {
    match part(frame, message) {
        _ if message.waiting || message.due_us.is_none() => 0.6,
        part if message.lost => START + (LOST_AT - START) * (part / VANISHES).min(1.0),
        part => START + (0.95 - START) * part,
    }
}

fn is_vanishing(frame: &Frame<'_>, message: &MessageView) -> bool {
    message.lost && !message.waiting && part(frame, message) >= VANISHES
}

fn draw_one(sheet: &mut Sheet, frame: &Frame<'_>, message: &MessageView, at: Point, half: f64) {
    let (kind, object) = (&frame.names.messages[usize::from(message.kind)], Selectable::Message(message.id));
    let (hue, strength) = (hue(message.epoch.unwrap_or(0)), if is_vanishing(frame, message) { 0.3 } else { 1.0 });
    if message.copy {
        sheet.push(glyph(kind.shape, at, half + 3.5).outlined(hue, 1.5).faded(strength));
    }
    let shape = glyph(kind.shape, at, half).filled(if kind.class == Class::Reply { Role::Paper } else { hue });
    let label = || words::message_label(frame.options.lang, message, &frame.names);
    sheet.push(frame.named(shape.outlined(hue, 2.0).faded(strength), object, label));
    if let Some(is_yes) = message.answer {
        let arm = half * 0.42;
        let marks = [(at.by(-arm, 0.0), at.by(arm, 0.0)), (at.by(0.0, -arm), at.by(0.0, arm))];
        sheet.push(Shape::hatch(marks[..1 + usize::from(is_yes)].to_vec()).outlined(hue, 1.5).faded(strength));
    }
    if message.waiting {
        let bars = [half + 4.0, half + 8.0].map(|x| (at.by(x, -5.0), at.by(x, 5.0)));
        sheet.push(Shape::hatch(bars.into()).outlined(Role::Ink, 2.0));
    }
    if is_vanishing(frame, message) {
        sheet.cross(at, half);
    }
    if let Some((role, width)) = frame.highlight(|| object.id()) {
        sheet.push(Shape::circle(at, half + 7.0).outlined(role, width));
    }
    sheet.reserve(Area::around(at, half + 1.0, half + 1.0));
}

/// A message's kind with its ballot and value: `Accept(2, Paris)`.
fn text(frame: &Frame<'_>, message: &MessageView) -> String {
    let name = frame.names.messages[usize::from(message.kind)].name;
    if is_vanishing(frame, message) {
        return frame.say("lost", &[("message", name)]);
    }
    let values = message
        .fields
        .iter()
        .filter_map(|field| if let FieldValue::Data(data) = &field.value { Some(data.clone()) } else { None });
    let parts: Vec<String> = message.epoch.map(|ballot| ballot.to_string()).into_iter().chain(values).collect();
    if parts.is_empty() { name.to_owned() } else { format!("{name}({})", parts.join(", ")) }
}
