//! The order service and the relay. Without an outbox, the service's memory replaces the relay.

use super::layout::Layout;
use super::panel::Panel;
use crate::drawing::frame::ViewFrame;
use crate::drawing::scene::Role;
use crate::systems::bus::core::config::{ORDERS, RELAY};
use crate::systems::bus::views::canvas::{Canvas, Phrase, Tone};
use crate::systems::bus::views::outcome;

/// Draws each with its status, and with the followed order's fate there.
pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let (frame, node) = (canvas.frame, canvas.frame.publisher());
    let state = |node| Tone::Strong.of(frame.state(node).unwrap_or_default());
    let saved = outcome::in_database(frame, &frame.traces);
    let saved = frame.order.map(|order| saved.tone.of(format!("#{order} {}", saved.text))).unwrap_or_default();
    let database = Panel { title: frame.name(ORDERS), facts: [state(ORDERS), saved] };
    canvas.node(layout.database, ORDERS, Role::Raised, Tone::Plain, || database.text());
    database.draw(canvas, layout.database);

    let (tone, fate) = match outcome::times_published(&frame.traces) {
        _ if outcome::is_lost(frame, &frame.traces) => (Tone::Violated, Tone::Violated.of(frame.word("event-lost"))),
        0 => (Tone::Plain, Phrase::default()),
        copies => (Tone::Followed, Tone::Plain.of(frame.repeated("has-published", copies))),
    };
    let title = if node == RELAY { frame.name(RELAY) } else { frame.word("memory") };
    let publisher = Panel { title, facts: [state(node), fate] };
    canvas.node(layout.relay, node, Role::Paper, tone, || publisher.text());
    publisher.draw(canvas, layout.relay);
}
