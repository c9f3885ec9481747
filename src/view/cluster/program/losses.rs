//! Lost messages that stay in the picture, so that the reader can select them: those that held a missing value, or the latest.

use super::super::frame::Frame;
use super::super::{link, travel};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::labels::Labels;
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::{Sheet, rounded};
use crate::systems::programs::{Lost, ProgramFacts, Sent};

/// The time for which a paused picture shows a loss, microseconds.
const SHOWN_US: u64 = 1_000_000;
/// The number of losses that are searched for those of one sending.
const RECENT_MAX: usize = 24;
const ARM: f64 = 6.0;

/// Draws the losses, with a label for the one that the reader points at or else the first. Returns whether there are any.
pub(in crate::view::cluster) fn draw(
    sheet: &mut Sheet,
    labels: &mut Labels,
    frame: &Frame<'_>,
    facts: &dyn ProgramFacts,
    is_playing: bool,
) -> bool {
    let losses = chosen(frame, facts, is_playing);
    let drawn = losses.into_iter().filter_map(|lost| {
        let sent = facts.journal().sent(lost.id)?;
        Some((lost, sent, draw_way(sheet, labels, frame, lost, sent)))
    });
    let drawn = Vec::from_iter(drawn);
    let Some(&(lost, sent, at)) =
        drawn.iter().find(|(lost, ..)| frame.is_selected(Selectable::Message(lost.id))).or(drawn.first())
    else {
        return false;
    };
    draw_label(labels, frame, lost, sent, at);
    true
}

fn chosen(frame: &Frame<'_>, facts: &dyn ProgramFacts, is_playing: bool) -> Vec<Lost> {
    let journal = facts.journal();
    let mut losses = journal.absence().map(|absence| absence.losses.clone()).unwrap_or_default();
    if !is_playing && !frame.has_banner() {
        let sending = |lost: &Lost| (lost.id.place().node(), journal.sent(lost.id).map(|sent| sent.at_us));
        for lost in journal.losses_since((frame.now_us as u64).saturating_sub(SHOWN_US)).take(RECENT_MAX) {
            if losses.iter().all(|other| sending(other) == sending(&lost) && other.id.place().to() != lost.id.place().to()) {
                losses.push(lost);
            }
        }
    }
    match frame.options.selected.as_deref().and_then(Selectable::parse) {
        Some(Selectable::Message(id)) if losses.iter().all(|lost| lost.id != id) => {
            journal.loss(id).map_or(losses, |lost| vec![lost])
        }
        _ => losses,
    }
}

/// Draws the way up to a cross, and returns the place of the cross.
fn draw_way(sheet: &mut Sheet, labels: &mut Labels, frame: &Frame<'_>, lost: Lost, sent: &Sent) -> Point {
    let (sender, receiver, object) = (lost.id.place().node(), lost.id.place().to(), Selectable::Message(lost.id));
    let (from, to) = link::ends(frame, sender, receiver, 0.0);
    let is_across = frame.panel(sender).side != frame.panel(receiver).side;
    let best = if is_across { travel::lost_at(frame, sender, from, to) } else { 0.45 };
    let places = [best, 0.55, 0.7, 0.38, 0.8, 0.3, 0.9, 0.2].map(|part| from.towards(to, part));
    let at = places
        .into_iter()
        .find(|at| is_across || labels.sheet.is_free(Area::around(*at, ARM + 2.0, ARM + 2.0)))
        .unwrap_or(places[0]);
    let (way, gap) = (from.direction(to), (2.0 * ARM).min(from.distance(at)));
    let text = || {
        let [from, to] = [sender, receiver].map(|node| frame.name(node));
        frame.say("fate.lost", &[("message", &sent.summary()), ("from", &from), ("to", &to), ("at", &frame.time(lost.at_us))])
    };
    // A keyboard and a finger get the box of the first shape with the id.
    sheet.push(frame.actors().named(Shape::circle(at, 2.0 * ARM), object, text));
    sheet.push(frame.actors().named(Shape::line(from, at.along(way, -gap)).outlined(Role::Epoch(0), 2.5), object, text));
    sheet.push(Shape::line(at, to).stroked(Role::Line, 1.5, Dash::Dotted));
    let cross = labels.sheet.cross(at, ARM).inset(-ARM);
    labels.sheet.outline(cross, 2.0 * ARM, frame.actors().highlight(|| object.id()));
    labels.sheet.reserve(cross);
    labels.sheet.room.arrows.push((from, at));
    at
}

/// Writes the longest wording that has room near a cross.
fn draw_label(labels: &mut Labels, frame: &Frame<'_>, lost: Lost, sent: &Sent, at: Point) {
    let when = frame.say("program.lost", &[("at", &frame.time(lost.at_us))]);
    let never = if lost.is_final { frame.word("program.never-again") } else { String::new() };
    let (summary, name, none) = (sent.summary(), sent.name(), String::new());
    let wordings = [[&summary, &when, &never], [&summary, &when, &none], [&name, &when, &none], [&name, &none, &none]];
    for [title, when, never] in wordings {
        let label = Label::new(title, 12.0, Role::Ink).bold().line(when, 12.0, Role::Muted).line(never, 12.0, Role::Muted);
        let (width, height) = (label.width() + 4.0, label.height());
        let center = |x: f64, y: f64| at.by(x * (width / 2.0 + 14.0), y * (height / 2.0 + 14.0));
        let centers = [1.0, 0.0, -1.0, 0.5, -0.5, 1.4, -1.4]
            .map(|y| [0.0, -0.2, 0.2, -0.4, 0.4, -0.6, 0.6, -1.0, 1.0].map(|x| center(x, y)));
        let Some(area) = labels.sheet.room.clearest((width, height), centers.as_flattened()) else { continue };
        let plate = rounded(area, 4.0).filled(Role::Paper).faded(0.85);
        labels.sheet.push(frame.actors().named(plate, Selectable::Message(lost.id), || format!("{title} {when} {never}")));
        labels.sheet.write(&label, area.middle(), Anchor::Middle);
        return labels.protect(area);
    }
}
