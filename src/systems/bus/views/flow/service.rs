//! The order service: its database with the orders and the outbox, and the relay. Without an outbox, its memory replaces the relay.

use super::layout::Layout;
use super::panel::Panel;
use crate::base::sorted;
use crate::drawing::card::Card;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role as Color};
use crate::systems::bus::checks::ledger::EventTrace;
use crate::systems::bus::core::config::{ORDERS, RELAY};
use crate::systems::bus::core::event::BusinessEvent;
use crate::systems::bus::core::node::Role;
use crate::systems::bus::views::canvas::{Canvas, LINE, Phrase, Ticket, Tone, padded, spread};
use crate::systems::bus::views::frame::Frame;
use crate::systems::bus::views::outcome::{self, changes};
use std::collections::vec_deque;

/// The most rows of a table, and the most chips of the relay.
const ROWS_MAX: usize = 5;
/// The distance from the followed order's number within which its neighbors are looked for.
const NEAR: u32 = 40;

/// A row of the database.
type Row = (Ticket, String);

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    let summary = summary(frame);
    canvas.node(layout.database, ORDERS, Color::Raised, Tone::Plain, || summary.text());
    if layout.is_wide {
        draw_database(canvas, layout.database);
    } else {
        summary.draw(canvas, layout.database);
    }
    let (node, panel) = if frame.has_outbox() { (RELAY, relay(frame)) } else { (ORDERS, memory(frame)) };
    let is_passed = outcome::times_published(&frame.traces) > 0 || panel.chips.iter().any(|chip| chip.is_followed);
    let tone = if outcome::is_lost(frame, &frame.traces) {
        Tone::Violated
    } else if is_passed {
        Tone::Followed
    } else {
        Tone::Plain
    };
    canvas.node(layout.relay, node, Color::Paper, tone, || panel.text());
    panel.draw(canvas, layout.relay);
}

/// The followed order's state in the database, for a narrow stage and for screen readers.
fn summary(frame: &Frame<'_>) -> Panel {
    let state = Tone::Strong.of(frame.state(ORDERS).unwrap_or_default());
    let Some(order) = frame.order else { return Panel { title: frame.name(ORDERS), verdict: state, ..Panel::default() } };
    let saved = outcome::in_database(frame, &frame.traces);
    let row = changes(&frame.traces).next_back().filter(|trace| frame.has_outbox() && trace.saved.is_some());
    let outbox = row.map(|trace| format!("{}: {}", frame.word("outbox"), outbox_row(frame, trace).1));
    Panel {
        title: frame.name(ORDERS),
        verdict: saved.tone.of(format!("#{order} {}", saved.text)),
        note: if state.text.is_empty() { Tone::Plain.of(outbox.unwrap_or_default()) } else { state },
        ..Panel::default()
    }
}

fn draw_database(canvas: &mut Canvas<'_>, area: Area) {
    let (frame, inner) = (canvas.frame, padded(area));
    let (tables, row_height) = (1 + usize::from(frame.has_outbox()), if area.height > 220.0 { 25.0 } else { 20.0 });
    let count = ((area.height - 32.0 - tables as f64 * (LINE + 4.0)) / tables as f64 / (row_height + 3.0))
        .clamp(1.0, ROWS_MAX as f64) as usize;
    let table_height = LINE + 1.0 + count as f64 * (row_height + 3.0);
    let parts = spread(inner, &[20.0, table_height, table_height][..=tables]);
    let state = Tone::Strong.of(frame.state(ORDERS).unwrap_or_default());
    canvas.write_ends(parts[0], &Tone::Strong.of(frame.word("database")).sized(14.0), &state);
    let orders = neighbors(frame, count);
    let unsent = unsent(frame).len();
    let unsent = Tone::Plain.of(if unsent > 0 { frame.counted("unsent", unsent) } else { String::new() });
    let contents = [
        ("table.orders", Phrase::default(), orders.iter().map(|order| order_row(frame, *order)).collect()),
        ("outbox", unsent, outbox_rows(frame, &orders, count)),
    ];
    for (part, (name, remark, rows)) in parts[1..].iter().zip(contents) {
        canvas.write_ends(part.split_top(LINE).0, &Tone::Quiet.of(frame.word(name)), &remark);
        for (n, row) in rows.iter().enumerate() {
            let top = part.top + LINE + 2.0 + n as f64 * (row_height + 3.0);
            draw_row(canvas, Area { top, height: row_height, ..*part }, row);
        }
    }
}

fn draw_row(canvas: &mut Canvas<'_>, area: Area, (chip, text): &Row) {
    let fill = chip.chip(area.height).fill;
    let label = |text| Label::new(text, if area.width < 140.0 { 12.0 } else { 13.0 }, fill.ink());
    Card { value: label(text), ..Card::new(fill, label(&chip.text).bold()) }.draw(&mut canvas.sheet, area, Anchor::Start);
    canvas.selects(area, chip.order);
}

/// The followed order and the saved ones nearest to it, in ascending order.
fn neighbors(frame: &Frame<'_>, count: usize) -> Vec<u32> {
    let Some(order) = frame.order else { return Vec::new() };
    let is_saved = |order: &u32| frame.ledger.traces_of(*order).next().is_some_and(|trace| trace.saved.is_some());
    let near = (1..NEAR).flat_map(|distance| [order.checked_add(distance), order.checked_sub(distance)]).flatten();
    let mut orders: Vec<u32> = std::iter::once(order).chain(near.filter(is_saved)).take(count).collect();
    sorted::sort_by_key(&mut orders, |order| *order);
    orders
}

fn order_row(frame: &Frame<'_>, order: u32) -> Row {
    let traces = frame.traces_of(order);
    let (state, saved) = (outcome::in_database(frame, &traces), changes(&traces).rfind(|trace| trace.saved.is_some()));
    let chip = saved.map_or_else(|| Ticket::of_order(frame, order).open(true), |trace| Ticket::of(frame, &trace.event));
    let is_violated = state.tone == Tone::Violated;
    let total = saved
        .filter(|trace| trace.event.version == 1 && !is_violated)
        .map(|trace| frame.counted("dollars", trace.event.basket.total));
    (Ticket { is_violated, ..chip }, total.unwrap_or(state.text))
}

/// The events that the service still has to publish, oldest first.
fn unsent<'a>(frame: &Frame<'a>) -> vec_deque::Iter<'a, BusinessEvent> {
    if let Role::Orders(orders) = frame.role(ORDERS) { orders.outbox.rows.iter() } else { Default::default() }
}

/// The rows of the followed order, then the oldest unsent ones, then those of these orders.
fn outbox_rows(frame: &Frame<'_>, orders: &[u32], count: usize) -> Vec<Row> {
    let unsent = unsent(frame).take(count).filter_map(|event| frame.ledger.trace(event.id));
    let others = orders.iter().rev().flat_map(|order| frame.ledger.traces_of(*order).next());
    let mut traces: Vec<&EventTrace> = Vec::new();
    for trace in changes(&frame.traces).rev().chain(unsent).chain(others) {
        if traces.len() < count && trace.saved.is_some() && traces.iter().all(|own| own.event.id != trace.event.id) {
            traces.push(trace);
        }
    }
    sorted::sort_by_key(&mut traces, |trace| trace.event.id.serial);
    traces.into_iter().map(|trace| outbox_row(frame, trace)).collect()
}

fn outbox_row(frame: &Frame<'_>, trace: &EventTrace) -> Row {
    let chip = Ticket { is_violated: frame.checks.publications.is_lost(trace), ..Ticket::of(frame, &trace.event) };
    (chip.open(trace.in_outbox), frame.word(if trace.in_outbox { "row.unsent" } else { "row.sent" }))
}

/// The fate of the followed order's event on its way to the bus.
fn publication(frame: &Frame<'_>) -> Phrase {
    let order = frame.order.unwrap_or(0).to_string();
    let events = changes(&frame.traces).filter(|trace| trace.published > 0).count();
    match outcome::times_published(&frame.traces) {
        _ if outcome::is_lost(frame, &frame.traces) => Tone::Violated.of(frame.counted("lost-event", order)),
        0 => Phrase::default(),
        1 if events > 1 => Tone::Plain.of(frame.counted("published-events", events)),
        copies => Tone::Plain.of(frame.repeated("has-published", copies)),
    }
}

fn relay(frame: &Frame<'_>) -> Panel {
    let held = match frame.role(RELAY) {
        Role::Relay(relay) if !frame.is_down(RELAY) => relay.waiting.iter().chain(&relay.published).take(2 * ROWS_MAX).collect(),
        _ => Vec::new(),
    };
    Panel {
        title: frame.name(RELAY),
        verdict: Tone::Strong.of(frame.state(RELAY).unwrap_or_default()),
        chips: held.into_iter().rev().map(|event| Ticket::of(frame, event)).collect(),
        is_note_urgent: outcome::is_lost(frame, &frame.traces),
        note: publication(frame),
        ..Panel::default()
    }
}

/// The events that exist only in the service's memory.
fn memory(frame: &Frame<'_>) -> Panel {
    let held = unsent(frame).take(if frame.is_down(ORDERS) { 0 } else { ROWS_MAX });
    let lost = changes(&frame.traces).filter(|trace| frame.checks.publications.is_lost(trace));
    let lost = lost.map(|trace| Ticket { is_violated: true, ..Ticket::of(frame, &trace.event) });
    let chips: Vec<Ticket> = held.map(|event| Ticket::of(frame, event)).chain(lost).map(|chip| chip.open(true)).collect();
    let is_waiting =
        chips.iter().any(|chip| chip.is_followed && !chip.is_violated) && outcome::times_published(&frame.traces) == 0;
    let note = if is_waiting { Tone::Followed.of(frame.word("only-in-memory")) } else { publication(frame) };
    Panel { title: frame.word("memory"), chips, note, is_note_urgent: true, ..Panel::default() }
}
