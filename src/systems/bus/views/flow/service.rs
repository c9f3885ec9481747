//! The order service with its saved orders, and the relay. Without an outbox, the service's memory replaces the relay.

use super::layout::Layout;
use super::panel::Panel;
use crate::drawing::frame::ViewFrame;
use crate::drawing::scene::Role as Color;
use crate::systems::bus::core::config::{ORDERS, RELAY};
use crate::systems::bus::core::event::BusinessEvent;
use crate::systems::bus::core::node::Role;
use crate::systems::bus::views::canvas::{Canvas, Phrase, Ticket, Tone};
use crate::systems::bus::views::frame::Frame;
use crate::systems::bus::views::outcome;

/// The most events that are read from the publisher's memory.
const HELD_MAX: usize = 10;
/// The distance from the followed order's number within which its neighbors are looked for.
const NEAR: u32 = 40;

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    let database = database(frame);
    canvas.node(layout.database, ORDERS, Color::Raised, Tone::Plain, || database.text());
    database.draw(canvas, layout.database);
    let panel = publisher(frame);
    let tone = if outcome::is_lost(frame, &frame.traces) {
        Tone::Violated
    } else if outcome::times_published(&frame.traces) > 0 || panel.chips.iter().any(|chip| chip.is_followed) {
        Tone::Followed
    } else {
        Tone::Plain
    };
    canvas.node(layout.relay, frame.publisher(), Color::Paper, tone, || panel.text());
    panel.draw(canvas, layout.relay);
}

/// The followed order's state, with the saved orders next to it. The chip of an unsent event is dashed.
fn database(frame: &Frame<'_>) -> Panel {
    let (title, state) = (frame.name(ORDERS), Tone::Strong.of(frame.state(ORDERS).unwrap_or_default()));
    let Some(order) = frame.order else { return Panel { title, verdict: state, ..Panel::default() } };
    let saved = |order: u32| frame.ledger.traces_of(order).next().filter(|trace| trace.saved.is_some());
    let after = (1..NEAR).find_map(|by| saved(order.checked_add(by)?));
    let before = (1..NEAR).find_map(|by| saved(order.checked_sub(by)?));
    let rows = [after, saved(order), before].into_iter().flatten();
    let chips = rows.map(|trace| Ticket::of_order(frame, trace.event.order).open(trace.in_outbox)).collect();
    let verdict = outcome::in_database(frame, &frame.traces);
    let verdict = verdict.tone.of(format!("#{order} {}", verdict.text));
    Panel { title, verdict, chips, note: state, is_note_urgent: true, ..Panel::default() }
}

/// The events in the publisher's memory, and the fate of the followed order's event on its way to the bus.
fn publisher(frame: &Frame<'_>) -> Panel {
    let (node, is_lost) = (frame.publisher(), outcome::is_lost(frame, &frame.traces));
    let held: Vec<&BusinessEvent> = match frame.role(node) {
        _ if frame.is_down(node) => Vec::new(),
        Role::Relay(relay) => relay.waiting.iter().chain(&relay.published).take(HELD_MAX).collect(),
        Role::Orders(orders) => orders.outbox.rows.iter().take(HELD_MAX).collect(),
        _ => Vec::new(),
    };
    let note = match outcome::times_published(&frame.traces) {
        _ if is_lost => Tone::Violated.of(frame.counted("lost-event", frame.order.unwrap_or(0))),
        0 => Phrase::default(),
        copies => Tone::Plain.of(frame.repeated("has-published", copies)),
    };
    Panel {
        title: if node == RELAY { frame.name(RELAY) } else { frame.word("memory") },
        verdict: Tone::Strong.of(frame.state(RELAY).filter(|_| node == RELAY).unwrap_or_default()),
        chips: held.into_iter().rev().map(|event| Ticket::of(frame, event)).collect(),
        is_note_urgent: is_lost,
        note,
        ..Panel::default()
    }
}
