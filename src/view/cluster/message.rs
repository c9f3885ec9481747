//! Draws messages in flight and their labels.
//!
//! Messages become dots if they are routine traffic in a large cluster, or too many to tell apart. Many messages on one link form
//! a band whose width grows with their number.

use super::frame::Frame;
use super::travel::{BAND_FROM, HALF, Placed};
use super::{DIMMED, faded, votes};
use netsplit_contract::inspect::MessageView;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::glyph::glyph;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::room::beside;
use netsplit_drawing::scene::{Anchor, Dash, Role, Scene, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::Sheet;
use netsplit_drawing::value::{Value, ValueState};
use netsplit_node::{Class, Shape as Glyph};
use netsplit_toolkit::replicated::log_grid::live::Refusal;
use netsplit_words as words;

/// Kinds are written while no more than this many messages that are not routine are in view.
const WRITTEN_UP_TO: usize = 12;
/// A batch shows at most this many of its entries.
const STACKED: u64 = 3;
const FAINT: f64 = 0.4;
/// Opacity of a message while it passes a text.
const BEHIND_TEXT: f64 = 0.15;

pub(super) fn hue(message: &MessageView) -> Role {
    message.epoch.filter(|&epoch| epoch > 0).map_or(Role::Muted, Role::epoch)
}

/// Whether a point, with a glyph around it, is in view.
fn in_view(frame: &Frame<'_>, at: Point) -> bool {
    let inside = |at: f64, extent: f64| at >= -20.0 && at <= extent + 20.0;
    inside(at.x, frame.options.width) && inside(at.y, frame.options.height)
}

/// The width of a band with this many messages.
fn band_width(count: u32) -> f64 {
    (2.0 * (count.max(1).ilog2() + 1) as f64).min(16.0)
}

/// What lies beneath the nodes: bands of many requests, dotted tails of delayed messages, arrows.
pub(super) fn draw_beneath(scene: &mut Scene, frame: &Frame<'_>, all: &[Placed<'_>]) {
    for &Placed { message, from, to, at, crowd, first, dot, .. } in all {
        let strength = strength(frame, message);
        if crowd > BAND_FROM && first {
            scene.push(Shape::line(from, to).outlined(hue(message), band_width(crowd as u32)).faded(0.3 * strength));
        }
        if message.count > 1 {
            scene.push(Shape::line(from, at).outlined(hue(message), band_width(message.count)).faded(0.3 * strength));
        }
        let ends_at_cut = message.lost && frame.are_apart(message.from, message.to);
        if ends_at_cut && !dot && !message.faint && !frame.crosses_node(from, at) {
            scene.push(Shape::line(from, at).stroked(Role::Line, 1.0, Dash::Dashed).faded(0.5 * strength));
        }
        if message.delayed {
            scene.push(Shape::line(from, at).stroked(hue(message), 2.0, Dash::Dotted).faded(strength));
        }

        if frame.options.reduced_motion && !message.waiting && !dot && !ends_at_cut {
            let way = from.direction(to);
            let head = |side: f64| to.along(way, -8.0).along(way.right(), side * 4.0);
            scene.push(Shape::line(from, to).outlined(hue(message), 1.0).faded(0.7 * strength));
            scene.push(Shape::polygon(vec![to, head(1.0), head(-1.0)]).filled(hue(message)).faded(0.7 * strength));
        }
    }
}

fn strength(frame: &Frame<'_>, message: &MessageView) -> f64 {
    let shown = if message.faint && !frame.points_at(Selectable::Message(message.id)) { FAINT } else { 1.0 };
    if frame.witness.is_some() || frame.is_calm() { shown * DIMMED } else { shown }
}

/// The messages themselves, and their labels. `has_lost_mark` tells that the gap between the sides already says "lost".
pub(super) fn draw(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>, all: &[Placed<'_>], has_lost_mark: bool) {
    draw_dots(sheet.scene(), frame, all);
    label_bands(labels, frame, all);
    let unlabeled = draw_glyphs(sheet, labels, frame, all);
    label_glyphs(labels, frame, unlabeled, has_lost_mark);
}

/// Draws the messages that are not dots. Returns those that may get a label, because they neither pass a text nor show a write.
fn draw_glyphs<'a>(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>, all: &'a [Placed<'a>]) -> Vec<&'a Placed<'a>> {
    let mut unlabeled = Vec::new();
    for placed in all.iter().filter(|placed| !placed.dot && in_view(frame, placed.at)) {
        let area = Area::around(placed.at, HALF, HALF);
        let is_pointed_at = frame.points_at(Selectable::Message(placed.message.id));
        let is_behind = (labels.covers(area) || frame.crosses_node(placed.at, placed.at)) && !is_pointed_at;
        let strength = strength(frame, placed.message) * if is_behind { BEHIND_TEXT } else { 1.0 };
        faded(sheet, strength, |sheet| draw_glyph(sheet, frame, placed));
        if is_behind {
            continue;
        }
        let shows_write = !is_pointed_at && draw_payload(labels, frame, placed);
        if !shows_write {
            labels.sheet.reserve(area);
            unlabeled.push(placed);
        }
    }
    unlabeled
}

/// Labels a message that is pointed at, and the others while they are few. Routine messages get the places that remain.
fn label_glyphs(labels: &mut Labels, frame: &Frame<'_>, glyphs: Vec<&Placed<'_>>, has_lost_mark: bool) {
    let has_room_for_all = glyphs.len() <= WRITTEN_UP_TO && frame.options.width >= NARROW;
    let (routine, notable): (Vec<&Placed<'_>>, Vec<_>) = glyphs.into_iter().partition(|placed| placed.message.faint);
    // Labels would distract from evidence or from a new leader's votes, and routine ones also from a write or a traitor.
    let labels_notable = notable.len() <= WRITTEN_UP_TO && frame.witness.is_none() && !frame.is_calm();
    let labels_routine = labels_notable && has_room_for_all && frame.followed_write().is_none() && frame.traitors.is_empty();

    let lost = words::word(frame.options.lang, "message.lost");
    let mut written = if has_lost_mark { vec![lost.to_owned()] } else { Vec::new() };
    for placed in notable.into_iter().chain(routine) {
        let message = placed.message;
        let is_labeled = if message.faint { labels_routine } else { labels_notable };
        if frame.points_at(Selectable::Message(message.id)) {
            labels.insist(&label_places(placed), &wordings(frame, message)[0]);
        } else if is_labeled && deserves_label(frame, message) {
            let wordings = if frame.actors().is_vanishing(message) { vec![lost.to_owned()] } else { wordings(frame, message) };
            label_once(labels, placed, wordings, &mut written);
        }
    }
}

/// Whether a message is worth a label. While the picture follows one write through steady traffic, only election messages are,
/// because the others repeat all the time.
fn deserves_label(frame: &Frame<'_>, message: &MessageView) -> bool {
    // The line of a refused vote has a label, which the message's name would seem to contradict.
    if votes::refusals(frame).contains(&Refusal { voter: message.from, candidate: message.to }) {
        return false;
    }
    if frame.followed_write().is_none() || !frame.has_steady_traffic() {
        return true;
    }
    frame.kind(message).is_some_and(|kind| kind.shape == Glyph::Election)
}

/// Labels a message with the first wording that fits, and adds its longest wording to `written`. Does nothing if that is already
/// there, so that messages that say the same share one label.
fn label_once(labels: &mut Labels, placed: &Placed<'_>, mut wordings: Vec<String>, written: &mut Vec<String>) {
    if written.contains(&wordings[0]) {
        return;
    }
    let places = label_places(placed);
    if wordings.iter().any(|text| labels.put(&places, text)) {
        written.push(wordings.swap_remove(0));
    }
}

/// Covers a message with the entries or the request that it carries, if there is room.
fn draw_payload(labels: &mut Labels, frame: &Frame<'_>, &Placed { message, at, .. }: &Placed<'_>) -> bool {
    let Some(logs) = &frame.live_logs else { return false };
    let Some((_, text)) = logs.payloads.iter().find(|(id, _)| *id == message.id) else { return false };
    let area = Area::around(at, Value::least_width(text) / 2.0, 10.0);
    // Beside the votes for a new leader, its first entries would hide the arrows.
    let is_plain = !(message.waiting || message.copy || message.lost || frame.elections.iter().any(|it| it.node == message.from));
    let fits = is_plain && frame.witness.is_none() && area.left >= 0.0 && !labels.covers(area);
    if fits {
        labels.protect(area);
        Value::new(text, hue(message), ValueState::Context).draw(&mut labels.sheet, area);
    }
    fits
}

/// The possible labels of a message, longest first. In a picture of logs and majorities, they name the epoch only if the sender
/// has since moved on to a later one.
fn wordings(frame: &Frame<'_>, message: &MessageView) -> Vec<String> {
    let is_old = frame.nodes.get(message.from.index()).is_some_and(|sender| sender.epoch > message.epoch);
    if frame.majorities.is_some() && !is_old {
        let without_epoch = MessageView { epoch: None, ..message.clone() };
        return words::stage::message(frame.options.lang, &without_epoch, &frame.names);
    }
    words::stage::message(frame.options.lang, message, &frame.names)
}

/// What there is on a band, and how much, while there are few bands.
fn label_bands(labels: &mut Labels, frame: &Frame<'_>, all: &[Placed<'_>]) {
    const WORDS_UP_TO: usize = 6;
    let bands: Vec<&Placed<'_>> = all.iter().filter(|placed| placed.crowd > BAND_FROM && placed.first).collect();
    if bands.len() > WORDS_UP_TO {
        return;
    }
    for band in bands {
        let mut all = MessageView { count: band.crowd as u32, ..band.message.clone() };
        all.fields.retain(|field| field.key == words::MESSAGE_TYPE);
        let places = [0.5, 0.3, 0.7].map(|part| label_places(&Placed { at: band.from.towards(band.to, part), ..*band }));
        labels.put(places.as_flattened(), &words::message_short(frame.options.lang, &all, &frame.names));
    }
}

/// Dots that share a style.
struct Dots {
    hue: Role,
    reply: bool,
    faint: bool,
    at: Vec<Point>,
}

/// All dots: those that look alike are one shape. Requests are full, replies hollow.
fn draw_dots(scene: &mut Scene, frame: &Frame<'_>, all: &[Placed<'_>]) {
    let mut looks: Vec<Dots> = Vec::new();
    for &Placed { message, at, .. } in all.iter().filter(|placed| placed.dot && in_view(frame, placed.at)) {
        let reply = frame.kind(message).is_some_and(|kind| kind.class == Class::Reply);
        let hue = hue(message);
        let faint = message.faint;
        match looks.iter_mut().find(|dots| (dots.hue, dots.reply, dots.faint) == (hue, reply, faint)) {
            Some(dots) => dots.at.push(at),
            None => looks.push(Dots { hue, reply, faint, at: vec![at] }),
        }
    }
    for Dots { hue, reply, faint, at } in looks {
        let strength = if faint { 0.7 } else { 1.0 } * if frame.witness.is_some() { DIMMED } else { 1.0 };
        let radius = if faint { 2.0 } else { 3.0 };
        let dots = Shape::dots(at, radius);
        let dots = if reply { dots.filled(Role::Paper).outlined(hue, 1.0) } else { dots.filled(hue) };
        scene.push(dots.faded(strength));
    }
}

/// Draws the symbol of a message's kind, smaller for a routine message.
fn draw_glyph(sheet: &mut Sheet, frame: &Frame<'_>, &Placed { message, at, .. }: &Placed<'_>) {
    let Some(kind) = frame.kind(message) else { return };
    // Outlines behind the symbol make a batch of entries look like a stack.
    for depth in (1..words::batch_size(message).min(STACKED)).rev().map(|n| 3.5 * n as f64) {
        sheet.push(glyph(kind.shape, at.by(depth, -depth), HALF).filled(Role::Paper).outlined(hue(message), 1.5));
    }
    frame.actors().draw_message(sheet, message, at, if message.faint { HALF - 2.0 } else { HALF }, hue(message));
}

/// Places for a message's label, first on the outer side of its lane.
fn label_places(placed: &Placed<'_>) -> [(Point, Anchor); 4] {
    let [right, left, above, below] = beside(placed.at, HALF + 6.0, 12.0);
    match placed.from.direction(placed.to).right() {
        Point { x: 0.5.., .. } => [right, left, below, above],
        Point { x: ..-0.5, .. } => [left, right, below, above],
        Point { y: 0.0.., .. } => [below, above, right, left],
        _ => [above, below, right, left],
    }
}
