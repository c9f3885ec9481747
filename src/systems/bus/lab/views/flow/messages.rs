//! The messages on the wires. An event carries its order's number, and long polls are left out.

use super::layout::Layout;
use super::wires::{Path, path_between, shows_ends};
use crate::core::message::{Message, Purchase};
use crate::views::canvas::HUE;
use crate::views::frame::Frame;
use netsplit_contract::inspect::MessageView;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Point;
use netsplit_drawing::labels::Labels;
use netsplit_drawing::links::Route;
use netsplit_drawing::message::{Cargo, Flight, Painter};
use netsplit_drawing::rift::Rift;
use netsplit_drawing::scene::Role;
use netsplit_drawing::selectable::Selectable;

/// The most messages that are drawn.
const MESSAGES_MAX: usize = 60;
/// The part of a wire that messages use. The rest belongs to its arrowhead.
const USED: f64 = 0.9;

/// Draws the messages above all shapes so far.
pub(super) fn draw(labels: &mut Labels, frame: &Frame<'_>, layout: &Layout, rift: Option<&Rift>) {
    let views = frame.input.run.brief_messages();
    let notable = views.iter().filter(|view| !view.faint && shows_ends(frame, (view.from, view.to)));
    let flights = Vec::from_iter(notable.take(MESSAGES_MAX).filter_map(|view| flight(frame, layout, rift, view)));
    let first = labels.sheet.scene().shapes.len();
    let trails = Painter { actors: frame.actors(), labels, written: Vec::new(), draw_own: &|_, _, _| {} }.draw(&flights);
    labels.sheet.scene().shapes.splice(first..first, trails);
}

/// A message on its wire; `None` if that is not in view. An acknowledgment travels against the wire, and carries nothing.
fn flight<'a>(frame: &Frame<'_>, layout: &Layout, rift: Option<&Rift>, view: &'a MessageView) -> Option<Flight<'a>> {
    let (slot, _) = frame.world.kernel().flights().find(|(_, flight)| flight.id == view.id)?;
    let message = frame.world.payload(slot)?;
    let orders = orders_of(message);
    let (path, cargo) = match path_between(frame, layout, (view.from, view.to), message) {
        Some(path) => (path, cargo(frame, &orders)),
        None => (reversed(path_between(frame, layout, (view.to, view.from), message)?), Cargo::Nothing),
    };
    let mut distance = USED * frame.actors().way(view) * length(&path);
    if view.lost
        && let Some(edge) = rift.and_then(|rift| distance_to_rift(&path, rift))
    {
        distance = frame.actors().progress(view, None, edge, 0, 1.0) * edge;
    }
    let (route, part) = piece_at(&path, distance)?;
    Some(Flight {
        message: view,
        route,
        part,
        hue: if orders.iter().any(|order| frame.follows(*order)) { HUE } else { Role::Muted },
        strength: 1.0,
        cargo,
        is_pointed_at: frame.actors().highlight(|| Selectable::Message(view.id).id()).is_some(),
    })
}

/// The orders that a message is about.
fn orders_of(message: &Message) -> Vec<u32> {
    match message {
        Message::Order(_, Purchase::Cancel(order)) | Message::Order(order, _) => vec![*order],
        _ => message.events().iter().map(|event| event.order).collect(),
    }
}

/// The followed order if it is among them, or else the first one, with the number of further events.
fn cargo(frame: &Frame<'_>, orders: &[u32]) -> Cargo {
    match orders.iter().find(|order| frame.follows(**order)).or(orders.first()) {
        None => Cargo::Nothing,
        Some(order) if orders.len() == 1 => Cargo::Text(order.to_string()),
        Some(order) => Cargo::Text(format!("{order}+{}", orders.len() - 1)),
    }
}

fn reversed(mut path: Path) -> Path {
    path.reverse();
    path
}

fn length(path: &[Point]) -> f64 {
    path.windows(2).map(|ends| ends[0].distance(ends[1])).sum()
}

/// The straight piece of a path at a distance from its start, and the part of that piece before it. `None` beyond its end.
fn piece_at(path: &[Point], mut distance: f64) -> Option<(Route, f64)> {
    for ends in path.windows(2) {
        let length = ends[0].distance(ends[1]);
        if distance < length {
            return Some((Route::straight(ends[0], ends[1]), distance / length));
        }
        distance -= length;
    }
    None
}

/// The distance along a path at which it leaves its side; `None` if it stays there.
fn distance_to_rift(path: &[Point], rift: &Rift) -> Option<f64> {
    let mut before = 0.0;
    for ends in path.windows(2) {
        let length = ends[0].distance(ends[1]);
        if let Some(part) = rift.edge(Route::straight(ends[0], ends[1])) {
            return Some(before + part * length);
        }
        before += length;
    }
    None
}
