//! The order service with its outbox, and the relay. Without an outbox, the service's memory replaces the relay.

use super::lanes::draw_messages;
use super::layout::Layout;
use super::panel::{Panel, fact_size};
use crate::core::config::{ORDERS, RELAY};
use crate::core::node::Role as Core;
use crate::views::canvas::{Canvas, Phrase, Ticket, Tone, padded};
use crate::views::frame::Frame;
use crate::views::outcome;
use netsplit_base::NodeId;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::scene::{Anchor, Role};

/// The most events of the outbox that may get a chip.
const CHIPS_MAX: usize = 10;

/// Draws each with its status, and with the followed order's fate there.
pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let (frame, node) = (canvas.frame, canvas.frame.publisher());
    let saved = outcome::in_database(frame, &frame.traces);
    let tone = saved.tone;
    let saved = frame.order.map(|order| saved.tone.of(format!("#{order} {}", saved.text))).unwrap_or_default();
    let database = Panel { title: frame.name(ORDERS), facts: [state(canvas, ORDERS), saved] };
    let (texts, outbox) = divide(frame, layout.orders.texts);
    let outbox = outbox.filter(|_| frame.input.options.shows("outbox"));
    if let Some(area) = outbox {
        // The service's id lies on top, so a click on the outbox selects the service.
        canvas.sheet.describe(
            area,
            || "outbox".to_owned(),
            || format!("{}: {}", frame.word("outbox"), frame.counted("events", unsent(frame).0)),
        );
    }
    canvas.node(layout.orders, ORDERS, tone, || database.text());
    database.draw(canvas, texts);
    if let Some(area) = outbox {
        draw_outbox(canvas, area, fact_size(texts));
    }

    if !frame.input.options.shows_node(node) {
        return;
    }
    let (tone, fate) = match outcome::times_published(&frame.traces) {
        _ if outcome::is_lost(frame, &frame.traces) => (Tone::Violated, Tone::Violated.of(frame.word("event-lost"))),
        0 if is_in_memory(frame) => (Tone::Followed, Tone::Followed.of(frame.word("event-waits"))),
        0 => (Tone::Plain, Phrase::default()),
        copies => (Tone::Followed, Tone::Plain.of(frame.repeated("has-published", copies))),
    };
    let title = if node == RELAY { frame.name(RELAY) } else { frame.word("memory") };
    let publisher = Panel { title, facts: [state(canvas, node), fate] };
    if node == RELAY {
        canvas.node(layout.relay, node, tone, || publisher.text());
    } else {
        // The memory is no node, but a second card of the service.
        canvas.card(layout.relay.body, tone);
        canvas.describe_node(layout.relay.body, node, || publisher.text());
    }
    publisher.draw(canvas, layout.relay.texts);
}

/// Whether the service has no outbox, and has yet to publish the followed order's event.
fn is_in_memory(frame: &Frame<'_>) -> bool {
    let (_, waiting) = unsent(frame);
    !frame.has_outbox() && !frame.is_down(ORDERS) && waiting.iter().any(|ticket| ticket.is_followed)
}

fn state(canvas: &Canvas<'_>, node: NodeId) -> Phrase {
    Tone::Strong.of(canvas.state(node).unwrap_or_default())
}

/// Divides the service's card into the area of its texts and, if it has one and there is room, that of its outbox.
fn divide(frame: &Frame<'_>, area: Area) -> (Area, Option<Area>) {
    const STACKED_FROM: f64 = 76.0;
    const SIDE_BY_SIDE_FROM: f64 = 240.0;
    const MARGIN: f64 = 6.0;
    let is_tall = area.height >= STACKED_FROM;
    if !frame.has_outbox() || !(is_tall || area.width >= SIDE_BY_SIDE_FROM) {
        return (area, None);
    }
    let (texts, rest) =
        if is_tall { area.split_top(area.height - (area.height * 0.37).max(34.0)) } else { area.split_left(area.width / 2.0) };
    (texts, Some(rest.inset(MARGIN)))
}

/// The number of events in the outbox, and the chips of the oldest ones.
fn unsent(frame: &Frame<'_>) -> (usize, Vec<Ticket>) {
    let Core::Orders(orders) = frame.role(ORDERS) else { return (0, Vec::new()) };
    let rows = &orders.outbox.rows;
    (rows.len(), rows.iter().take(CHIPS_MAX).map(|event| Ticket::of_order(frame, event.order)).collect())
}

fn draw_outbox(canvas: &mut Canvas<'_>, area: Area, size: f64) {
    let frame = canvas.frame;
    let (count, chips) = unsent(frame);
    canvas.sheet.panel(area, Fill::Hollow(Role::Line));
    let row = Area { top: area.top + 2.5, height: area.height - 5.0, ..padded(area) };
    let rest = canvas.write(row, Anchor::Start, &Tone::Plain.of(frame.word("outbox")).sized(size));
    if count == 0 {
        canvas.write(rest, Anchor::End, &Tone::Quiet.of(frame.word("empty")).sized(size));
    } else {
        draw_messages(canvas, rest, &chips, count);
    }
}
