//! Says what each message in flight shows of itself, and hands it to the painter.
//!
//! Messages become dots if they are routine traffic in a large cluster, or too many to tell apart. Many messages on one link form
//! a band whose width grows with their number.

use super::frame::Frame;
use super::travel::{BAND_FROM, Placed};
use super::{DIMMED, votes};
use netsplit_contract::inspect::MessageView;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::layout::NARROW;
use netsplit_drawing::links::Route;
use netsplit_drawing::message::{Cargo, Flight, Painter, WRITTEN_UP_TO, label_places};
use netsplit_drawing::scene::{Role, Shape};
use netsplit_drawing::selectable::Selectable;
use netsplit_node::Shape as Purpose;
use netsplit_toolkit::replicated::log_grid::live::Refusal;
use netsplit_words as words;

/// The opacity of a routine message.
const FAINT: f64 = 0.75;

pub(super) fn hue(message: &MessageView) -> Role {
    message.epoch.filter(|&epoch| epoch > 0).map_or(Role::Muted, Role::epoch)
}

/// Whether a point, with a message around it, is in view.
fn in_view(frame: &Frame<'_>, at: Point) -> bool {
    let inside = |at: f64, extent: f64| at >= -20.0 && at <= extent + 20.0;
    inside(at.x, frame.options.width) && inside(at.y, frame.options.height)
}

/// The width of a band with this many messages.
fn band_width(count: u32) -> f64 {
    (2.0 * (count.max(1).ilog2() + 1) as f64).min(16.0)
}

/// The bands of many requests.
fn bands(frame: &Frame<'_>, all: &[Placed<'_>]) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for &Placed { message, from, to, at, crowd, first, .. } in all {
        let band =
            |to, count| Shape::line(from, to).outlined(hue(message), band_width(count)).faded(0.3 * strength(frame, message));
        if crowd > BAND_FROM && first {
            shapes.push(band(to, crowd as u32));
        }
        if message.count > 1 {
            shapes.push(band(at, message.count));
        }
    }
    shapes
}

fn strength(frame: &Frame<'_>, message: &MessageView) -> f64 {
    let shown = if message.faint && !frame.points_at(Selectable::Message(message.id)) { FAINT } else { 1.0 };
    if frame.evidence.is_some() || frame.is_calm() { shown * DIMMED } else { shown }
}

/// Draws the messages and their labels, and returns what lies beneath the nodes. `has_lost_mark` tells that the gap between the
/// sides already says "lost".
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, all: &[Placed<'_>], has_lost_mark: bool) -> Vec<Shape> {
    label_bands(labels, frame, all);
    let lost = words::word(frame.options.lang, "message.lost");
    let written = if has_lost_mark { vec![lost.to_owned()] } else { Vec::new() };
    let mut ground = bands(frame, all);
    ground.extend(Painter { actors: frame.actors(), labels, written, draw_own: &|_, _, _| {} }.draw(&flights(frame, all)));
    ground
}

/// The messages in view. They name their kinds while they are few. Routine ones come last, so they get the places that remain.
fn flights<'a>(frame: &Frame<'_>, all: &[Placed<'a>]) -> Vec<Flight<'a>> {
    let in_view = all.iter().filter(|placed| in_view(frame, placed.at));
    let (routine, notable): (Vec<&Placed<'_>>, Vec<_>) = in_view.partition(|placed| placed.message.faint);
    let unnamed = |all: &[&Placed<'_>]| all.iter().filter(|it| !it.dot && payload(frame, it.message).is_none()).count();
    // Labels would distract from evidence or from a new leader's votes, and routine ones also from a write or a traitor.
    let names_notable = unnamed(&notable) <= WRITTEN_UP_TO && frame.evidence.is_none() && !frame.is_calm();
    let has_room_for_all = unnamed(&notable) + unnamed(&routine) <= WRITTEN_UP_TO && frame.options.width >= NARROW;
    let names_routine = names_notable && has_room_for_all && frame.followed_write().is_none() && frame.traitors.is_empty();

    let mut flights = Vec::with_capacity(all.len());
    for placed @ &Placed { message, from, to, at, .. } in notable.into_iter().chain(routine) {
        flights.push(Flight {
            message,
            route: Route::straight(from, to),
            part: from.distance(at) / from.distance(to).max(0.01),
            hue: hue(message),
            strength: strength(frame, message),
            cargo: cargo(frame, placed, if message.faint { names_routine } else { names_notable }),
            is_pointed_at: frame.points_at(Selectable::Message(message.id)),
        });
    }
    flights
}

fn cargo(frame: &Frame<'_>, &Placed { message, dot, .. }: &Placed<'_>, may_be_named: bool) -> Cargo {
    if dot {
        return Cargo::Dot;
    }
    if let Some(text) = payload(frame, message) {
        return if has_room(frame, text) { Cargo::Text(text.to_owned()) } else { Cargo::Nothing };
    }
    if !may_be_named || !deserves_label(frame, message) {
        return Cargo::Nothing;
    }
    match message.answer {
        Some(is_yes) if is_of_election(frame, message) && frame.has_grid() => {
            Cargo::Text(words::word(frame.lang(), if is_yes { "yes" } else { "no" }).to_owned())
        }
        _ => {
            let mut wordings = wordings(frame, message);
            wordings.retain(|text| has_room(frame, text));
            if wordings.is_empty() { Cargo::Nothing } else { Cargo::Kind(wordings) }
        }
    }
}

/// On a phone, no message is wider than a server with its timer ring.
fn has_room(frame: &Frame<'_>, text: &str) -> bool {
    !frame.is_compact() || frame.actors().pill_size(text).0 <= 2.0 * frame.placements[0].reach()
}

/// The entries or the request that a message carries, in a picture of logs.
fn payload<'a>(frame: &'a Frame<'_>, message: &MessageView) -> Option<&'a str> {
    let (_, text) = frame.live_logs.as_ref()?.payloads.iter().find(|(id, _)| *id == message.id)?;
    // Beside the votes for a new leader, its first entries would hide the arrows.
    let is_distracting = frame.evidence.is_some() || frame.elections.iter().any(|it| it.node == message.from);
    if is_distracting { None } else { Some(text) }
}

fn is_of_election(frame: &Frame<'_>, message: &MessageView) -> bool {
    frame.kind(message).is_some_and(|kind| kind.shape == Purpose::Election)
}

/// Whether a message is worth a label. While the picture follows one write through steady traffic, only election messages are,
/// because the others repeat all the time.
fn deserves_label(frame: &Frame<'_>, message: &MessageView) -> bool {
    // The line of a refused vote has a label, which the message's name would seem to contradict.
    if votes::refusals(frame).contains(&Refusal { voter: message.from, candidate: message.to }) {
        return false;
    }
    frame.followed_write().is_none() || !frame.has_steady_traffic() || is_of_election(frame, message)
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
        let route = Route::straight(band.from, band.to);
        let places = [0.5, 0.3, 0.7].map(|part| label_places(route, route.at(part)));
        labels.put(places.as_flattened(), &words::message_short(frame.options.lang, &all, &frame.names));
    }
}
