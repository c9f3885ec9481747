//! The queues and their consumers.

use super::layout::Layout;
use super::nodes::Station;
use super::panel::{Panel, fact_size, sizes};
use crate::core::config::QueueType;
use crate::core::event::Queued;
use crate::core::queue::Queue;
use crate::views::canvas::{Canvas, LINE, Phrase, Ticket, Tone, fitting, padded, spread};
use crate::views::frame::{Frame, READ_MAX};
use crate::views::outcome::Outcome;
use netsplit_base::NodeId;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::scene::{Anchor, Text};
use netsplit_drawing::text::joined;

/// The most chips of other orders that are considered for a row.
const CHIPS_MAX: usize = 10;
/// The least height of a queue whose texts grow with it, pixels.
const LARGE_TEXT_FROM: f64 = 90.0;

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    for (n, lane) in layout.lanes.iter().enumerate() {
        if let Some(queue) = frame.queue(lane.queue).filter(|_| n == 0 || layout.lanes[n - 1].queue != lane.queue) {
            draw_queue(canvas, lane.queue_station, lane.queue, queue);
        }
        if let Some(consumer) = lane.consumer {
            draw_consumer(
                canvas,
                lane.consumer_station,
                consumer,
                if layout.is_downward { Anchor::Middle } else { Anchor::Start },
            );
        }
    }
}

/// A consumer with its status, and with its result for the followed order.
fn draw_consumer(canvas: &mut Canvas<'_>, station: Station, consumer: usize, anchor: Anchor) {
    let frame = canvas.frame;
    let area = station.texts;
    let (node, outcome) = (frame.design.consumer_node(consumer), Outcome::new(frame, &frame.traces, consumer));
    let is_long = outcome.tone.of(&outcome.verdict).width() > padded(area).width;
    let result = match order_in_progress(frame, node) {
        Some(order) if outcome.verdict.is_empty() => Tone::Plain.of(frame.counted("working", order)),
        _ => outcome.tone.of(if is_long { outcome.effect } else { outcome.verdict }),
    };
    let panel = Panel { title: frame.short_name(node), facts: [Tone::Strong.of(canvas.state(node).unwrap_or_default()), result] };
    let tone = if outcome.is_violated {
        Tone::Violated
    } else if outcome.delivered > 0 {
        Tone::Followed
    } else {
        Tone::Plain
    };
    canvas.node(station, node, tone, || panel.text());
    panel.draw_anchored(canvas, area, anchor);
}

/// The followed order, if a consumer is working on it.
fn order_in_progress(frame: &Frame<'_>, node: NodeId) -> Option<u32> {
    if frame.is_down(node) {
        return None;
    }
    let messages = frame.consumer(node)?.working.iter().flat_map(|(_, batch)| batch);
    messages.take(READ_MAX).map(|message| message.envelope.event.order).find(|order| frame.follows(*order))
}

/// The first messages of a list, and those of the followed order among its first and last ones.
fn sample<'a>(frame: &Frame<'_>, mut messages: impl DoubleEndedIterator<Item = &'a Queued>) -> Vec<&'a Queued> {
    let is_followed = |message: &&Queued| frame.follows(message.envelope.event.order);
    let mut sample: Vec<&Queued> = messages.by_ref().take(CHIPS_MAX).collect();
    sample.extend(messages.by_ref().take(READ_MAX).filter(is_followed));
    sample.extend(messages.rev().take(READ_MAX).filter(is_followed));
    sample
}

/// A queue with its oldest message on the right. Those that a consumer has are dashed.
fn draw_queue(canvas: &mut Canvas<'_>, station: Station, index: usize, queue: &Queue) {
    let area = station.texts;
    let (frame, node) = (canvas.frame, canvas.frame.design.queue_node(index));
    if !frame.input.options.shows_node(node) {
        return;
    }
    // Only the queue's memory knew which messages were hidden.
    let (all, hidden) =
        (queue.waiting.len() + queue.in_flight.len(), if frame.is_down(node) { 0 } else { queue.in_flight.len() });
    let chip = |message: &Queued| Ticket::of_order(frame, message.envelope.event.order);
    let handed_out = sample(frame, queue.in_flight.iter().map(|(_, own)| own)).into_iter().map(|own| chip(own).open(hidden > 0));
    let chips = Vec::from_iter(handed_out.chain(sample(frame, queue.waiting.values()).into_iter().map(chip)));
    let size = if area.height >= LARGE_TEXT_FROM { fact_size(area) } else { Text::LEAST };
    let counts = [("waiting", all - hidden), ("in-flight", hidden)]
        .map(|(name, n)| Tone::Plain.of(if n > 0 { frame.counted(name, n) } else { String::new() }).sized(size));
    let is_fifo = queue.config.queue_type != QueueType::Standard && !frame.design.is_named_fifo(index);
    let tag = Tone::Strong.of(canvas.state(node).unwrap_or_else(|| if is_fifo { "FIFO" } else { "" }.to_owned())).sized(size);
    let has_passed = frame.design.readers_of(index).any(|reader| frame.traces.iter().any(|own| own.at(reader).delivered > 0));
    let tone = if has_passed || chips.iter().any(|chip| chip.is_followed) { Tone::Followed } else { Tone::Quiet };
    canvas.node(station, node, tone, || joined([&tag.text, &counts[0].text, &counts[1].text], ", "));

    if station.card.is_none() {
        let remark = [&tag, &counts[0], &counts[1]].into_iter().find(|phrase| !phrase.text.is_empty());
        return fill_cylinder(canvas, area, remark.unwrap_or(&tag), &chips, all);
    }
    let chip_height = sizes(area).1;
    let line = LINE * size / Text::LEAST;
    let has_third_row = area.height >= 2.0 * line + chip_height + 9.0;
    let rows = spread(padded(area), &[line - 0.4, chip_height, line][..2 + usize::from(has_third_row)]);
    let (rest, name) = (canvas.write(rows[0], Anchor::End, &tag), Tone::Plain.of(frame.short_name(node)).sized(size));
    if name.is_identifier() {
        canvas.write(rest, Anchor::Start, &name);
    } else {
        canvas.write_whole(rest, Anchor::Start, &[&name, &Tone::Quiet.of(frame.word("queue"))]);
    }
    if all == 0 {
        canvas.write_whole(rows[1], Anchor::End, &[&Tone::Quiet.of(frame.word("empty")).sized(size)]);
    }
    draw_messages(canvas, rows[1], &chips, all);
    if let Some(row) = rows.get(2) {
        let rest = canvas.write_whole(*row, Anchor::Start, &[&counts[0]]);
        canvas.write_whole(rest, Anchor::End, &[&counts[1]]);
    } else if all == 1 {
        // A single chip leaves room for its state.
        let state = if hidden == 0 { &counts[0] } else { &counts[1] };
        canvas.write_whole(rows[1], Anchor::Start, &[state]);
    }
}

/// Writes into a small queue's cylinder: its messages, and above them a remark. With one row, only an empty queue has
/// its remark.
fn fill_cylinder(canvas: &mut Canvas<'_>, area: Area, remark: &Phrase, chips: &[Ticket], all: usize) {
    const MARGIN: f64 = 2.5;
    let inner = Area { left: area.left + MARGIN, width: area.width - 2.0 * MARGIN, ..area };
    let chip_height = (area.height - 2.0).clamp(LINE, 20.0);
    let has_two_rows = area.height >= LINE + chip_height;
    let (top, rest) = inner.split_top(if has_two_rows { LINE } else { 0.0 });
    if has_two_rows {
        canvas.write_whole(top, Anchor::Middle, &[remark]);
    }
    let row = spread(rest, &[chip_height])[0];
    if all == 0 {
        let empty = Tone::Quiet.of(canvas.frame.word("empty"));
        let shows_remark = !has_two_rows && !remark.text.is_empty();
        canvas.write_whole(row, Anchor::Middle, &[if shows_remark { remark } else { &empty }, &empty]);
    }
    draw_messages(canvas, row, chips, all);
}

/// Draws the chips that fit, and counts the rest of all messages.
pub(super) fn draw_messages(canvas: &mut Canvas<'_>, area: Area, chips: &[Ticket], all: usize) {
    let (more, fit) = (|n: usize| Tone::Quiet.of(format!("+{n}")), |row| fitting(chips, row).len());
    let narrower = area.split_left(more(all).width() + 4.0).1;
    let row = if fit(area) == all || fit(narrower) == 0 { area } else { narrower };
    let rest = canvas.chips(row, Anchor::End, chips);
    if fit(row) < all {
        canvas.write_whole(Area { width: rest.right() - area.left, ..area }, Anchor::End, &[&more(all - fit(row))]);
    }
}
