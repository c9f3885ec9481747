//! Lost messages that stay in the picture, so that the reader can select them: those that held a missing value, or the latest.

use super::super::frame::Frame;
use super::super::{link, travel};
use netsplit_drawing::emblem::Emblem;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::scene::{Anchor, Dash, Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_toolkit::programs::{Lost, ProgramFacts, SentMessage};

/// The time for which a paused picture shows a loss, microseconds.
const SHOWN_US: u64 = 1_000_000;
/// The number of losses that are searched for those of one sending.
const RECENT_MAX: usize = 24;
const ARM: f64 = 6.0;

/// Draws the losses, with a label for the one that the reader points at or else the first. Returns whether there are any.
pub(in crate::cluster) fn draw(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>, facts: &dyn ProgramFacts) -> bool {
    let mut labeled = None;
    for lost in losses_to_draw(frame, facts) {
        let Some(sent) = facts.sent(lost.id) else { continue };
        let burst = draw_way(sheet, labels, frame, lost, sent);
        if labeled.is_none() || frame.is_selected(Selectable::Message(lost.id)) {
            labeled = Some((lost, sent, burst));
        }
    }
    let Some((lost, sent, burst)) = labeled else { return false };
    draw_label(labels, frame, lost, sent, burst);
    true
}

/// The losses that explain a missing value and, in a paused picture, those of one recent broadcast. Any other loss that the
/// reader selects is shown alone.
fn losses_to_draw(frame: &Frame<'_>, facts: &dyn ProgramFacts) -> Vec<Lost> {
    let mut losses = facts.harmful_losses();
    if !frame.is_playing && !frame.has_banner() {
        let since_us = (frame.now_us as u64).saturating_sub(SHOWN_US);
        for lost in facts.losses_since(since_us).take(RECENT_MAX) {
            if losses.iter().all(|other| is_same_broadcast(facts, other, &lost)) {
                losses.push(lost);
            }
        }
    }
    let selected = frame.options.selected.as_deref().and_then(Selectable::parse);
    if let Some(Selectable::Message(id)) = selected
        && losses.iter().all(|lost| lost.id != id)
        && let Some(lost) = facts.loss(id)
    {
        return vec![lost];
    }
    losses
}

/// Whether one node sent two messages at the same time to different receivers.
fn is_same_broadcast(facts: &dyn ProgramFacts, one: &Lost, other: &Lost) -> bool {
    let sent_us = |lost: &Lost| facts.sent(lost.id).map(|sent| sent.at_us());
    let link = one.id.place();
    let other_link = other.id.place();
    link.node() == other_link.node() && link.to() != other_link.to() && sent_us(one) == sent_us(other)
}

/// The place on a lost message's way for the burst that marks the loss: a free one, near the middle if possible. If none is free,
/// the burst covers whatever is near the middle.
fn free_cross_place(labels: &Labels, from: Point, to: Point) -> Point {
    const PARTS_OF_WAY: [f64; 8] = [0.45, 0.55, 0.7, 0.38, 0.8, 0.3, 0.9, 0.2];
    const REACH: f64 = ARM + 2.0;
    let places = PARTS_OF_WAY.map(|part| from.towards(to, part));
    let free = places.into_iter().find(|at| labels.sheet.is_free(Area::around(*at, REACH, REACH)));
    free.unwrap_or(places[0])
}

/// Draws the way up to a burst, and returns the place of the burst.
fn draw_way(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>, lost: Lost, sent: &dyn SentMessage) -> Point {
    let sender = lost.id.place().node();
    let receiver = lost.id.place().to();
    let object = Selectable::Message(lost.id);
    let (from, to) = link::ends(frame, sender, receiver, 0.0);
    let at = if frame.are_apart(sender, receiver) {
        from.towards(to, travel::lost_at(frame, from, to))
    } else {
        free_cross_place(labels, from, to)
    };
    let way = from.direction(to);
    let gap = (2.0 * ARM).min(from.distance(at));
    let text = || {
        let [from, to] = [sender, receiver].map(|node| frame.name(node));
        frame.say("fate.lost", &[("message", &sent.summary()), ("from", &from), ("to", &to), ("at", &frame.time(lost.at_us))])
    };
    // A keyboard and a finger get the box of the first shape with the id.
    sheet.push(frame.actors().named(Shape::circle(at, 2.0 * ARM), object, text));
    sheet.push(frame.actors().named(Shape::line(from, at.along(way, -gap)).outlined(Role::Epoch(0), 2.5), object, text));
    sheet.push(Shape::line(at, to).stroked(Role::Line, 1.5, Dash::Dotted));
    let burst = labels.sheet.emblem(Emblem::Burst, at, 1.5 * ARM, Role::Ink).inset(-ARM / 2.0);
    labels.sheet.outline(burst, 2.0 * ARM, frame.actors().highlight(|| object.id()));
    labels.sheet.reserve(burst);
    labels.sheet.room.arrows.push((from, at));
    at
}

/// Writes the longest wording that has room near a burst.
fn draw_label(labels: &mut Labels, frame: &Frame<'_>, lost: Lost, sent: &dyn SentMessage, at: Point) {
    let when = frame.say("program.lost", &[("at", &frame.time(lost.at_us))]);
    let never = if lost.is_final { frame.word("program.never-again") } else { String::new() };
    let summary = sent.summary();
    let name = sent.name();
    let none = String::new();
    let wordings = [[&summary, &when, &never], [&summary, &when, &none], [&name, &when, &none], [&name, &none, &none]];
    for [title, when, never] in wordings {
        let label = Label::new(title, 12.0, Role::Ink).bold().line(when, 12.0, Role::Muted).line(never, 12.0, Role::Muted);
        let Some(area) = label_place(labels, &label, at) else { continue };
        let plate = rounded(area, 4.0).filled(Role::Paper).faded(0.85);
        labels.sheet.push(frame.actors().named(plate, Selectable::Message(lost.id), || format!("{title} {when} {never}")));
        labels.sheet.write(&label, area.middle(), Anchor::Middle);
        labels.protect(area);
        return;
    }
}

/// The clearest free area for a label near the burst that marks a lost message, preferably right below it. `None` if no area is
/// free.
fn label_place(labels: &Labels, label: &Label, burst: Point) -> Option<Area> {
    const MARGINS: f64 = 4.0;
    const GAP: f64 = 14.0;
    // At an offset of 1, the label just clears the burst.
    const ROWS: [f64; 7] = [1.0, 0.0, -1.0, 0.5, -0.5, 1.4, -1.4];
    const COLUMNS: [f64; 9] = [0.0, -0.2, 0.2, -0.4, 0.4, -0.6, 0.6, -1.0, 1.0];
    let width = label.width() + MARGINS;
    let across = width / 2.0 + GAP;
    let down = label.height() / 2.0 + GAP;
    let centers = ROWS.map(|row| COLUMNS.map(|column| burst.by(column * across, row * down)));
    labels.sheet.room.clearest((width, label.height()), centers.as_flattened())
}
