//! The queues and their consumers.

use super::layout::Layout;
use super::panel::{Panel, sizes};
use crate::base::NodeId;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::scene::{Anchor, Dash, Role, Shape};
use crate::systems::bus::core::config::QueueType;
use crate::systems::bus::core::consumer::Consumer;
use crate::systems::bus::core::event::Queued;
use crate::systems::bus::core::jobs::Job;
use crate::systems::bus::core::queue::Queue;
use crate::systems::bus::views::canvas::{Canvas, LINE, Phrase, Ticket, Tone, fitting, padded, spread};
use crate::systems::bus::views::frame::{Frame, READ_MAX, joined};
use crate::systems::bus::views::outcome::Outcome;

/// The most chips of other orders that are considered for a row.
const CHIPS_MAX: usize = 10;

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    for (n, lane) in layout.lanes.iter().enumerate() {
        if let Some(queue) = frame.queue(lane.queue).filter(|_| n == 0 || layout.lanes[n - 1].queue != lane.queue) {
            draw_queue(canvas, lane.queue_area, lane.queue, queue);
        }
        let Some(consumer) = lane.consumer else { continue };
        let (node, outcome) = (frame.design.consumer_node(consumer), Outcome::new(frame, &frame.traces, consumer));
        let Some(panel) = frame.consumer(node).map(|core| consumer_panel(frame, node, core, &outcome)) else {
            continue;
        };
        let tone = match outcome.tone {
            Tone::Violated => Tone::Violated,
            _ if outcome.delivered > 0 => Tone::Followed,
            _ => Tone::Plain,
        };
        canvas.node(lane.consumer_area, node, Role::Paper, tone, || panel.text());
        panel.draw(canvas, lane.consumer_area);
    }
}

/// The first messages of a list, and those of the followed order among its first and last ones.
fn sample<'a>(frame: &Frame<'_>, mut messages: impl DoubleEndedIterator<Item = &'a Queued>) -> Vec<&'a Queued> {
    let is_followed = |message: &&Queued| frame.follows(message.envelope.event.order);
    let mut sample: Vec<&Queued> = messages.by_ref().take(CHIPS_MAX).collect();
    sample.extend(messages.by_ref().take(READ_MAX).filter(is_followed));
    sample.extend(messages.rev().take(READ_MAX).filter(is_followed));
    sample
}

fn draw_queue(canvas: &mut Canvas<'_>, area: Area, index: usize, queue: &Queue) {
    let (frame, node) = (canvas.frame, canvas.frame.design.queue_node(index));
    let mut waiting = (sample(frame, queue.waiting.values()), queue.waiting.len());
    let mut hidden = (sample(frame, queue.in_flight.iter().map(|(_, own)| own)), queue.in_flight.len());
    let messages = [&hidden.0[..], &waiting.0].concat();
    if frame.is_down(node) {
        // Only the queue's memory knew which messages were hidden.
        (waiting, hidden) = ((messages.clone(), waiting.1 + hidden.1), (Vec::new(), 0));
    }
    let remark = frame.state(node).map_or_else(|| receive_count(frame, queue, &messages), |state| Tone::Strong.of(state));
    let fifo = Tone::Strong.of(if queue.config.queue_type == QueueType::Standard { "" } else { "FIFO" });
    let count = |name, n: usize| if n > 0 { Tone::Plain } else { Tone::Quiet }.of(frame.counted(name, n));
    let counts = [count("waiting", waiting.1), count("in-flight", hidden.1)];
    let has_passed = frame.design.readers_of(index).any(|reader| frame.traces.iter().any(|own| own.at(reader).delivered > 0));
    let is_lit = has_passed || messages.iter().any(|message| frame.follows(message.envelope.event.order));
    let about = || joined([&fifo.text, &counts[0].text, &counts[1].text, &remark.text], ", ");
    canvas.node(area, node, Role::Paper, if is_lit { Tone::Followed } else { Tone::Quiet }, about);

    let (inner, chip_height) = (padded(area), sizes(area).1);
    let has_third_row = area.height >= 2.0 * LINE + chip_height + 9.0;
    let rows = spread(inner, &[LINE - 0.4, chip_height, LINE][..2 + usize::from(has_third_row)]);
    let [on_left, on_right] =
        counts.map(|count| if count.tone == Tone::Quiet && frame.input.options.is_short() { Phrase::default() } else { count });
    let remark = Some(&remark).filter(|remark| !remark.text.is_empty());
    // A long remark may use the margins.
    let roomy = |row: Area| {
        if remark.is_some_and(|it| it.width() > row.width) {
            Area { left: area.left + 1.0, width: area.width - 2.0, ..row }
        } else {
            row
        }
    };
    let tag = if frame.design.is_named_fifo(index) { &Phrase::default() } else { &fifo };
    let rest = canvas.write(roomy(rows[0]), Anchor::End, remark.filter(|_| !has_third_row).unwrap_or(tag));
    let name = Tone::Plain.of(frame.short_name(node));
    if name.is_identifier() {
        canvas.write(rest, Anchor::Start, &name);
    } else {
        canvas.write_whole(rest, Anchor::Start, &[&name, &Tone::Quiet.of(frame.word("queue"))]);
    }
    if let Some(row) = rows.get(2) {
        let rest = remark.map_or(*row, |remark| canvas.write(roomy(*row), Anchor::End, remark));
        let rest = canvas.write_whole(rest, Anchor::Start, &[&on_left]);
        canvas.write_whole(rest, Anchor::End, &[&on_right]);
    }
    draw_messages(canvas, rows[1], [waiting, hidden]);
}

/// The waiting messages with the oldest on the right, and beyond a dashed line those in flight. Each list comes with its full length.
fn draw_messages(canvas: &mut Canvas<'_>, row: Area, [waiting, hidden]: [(Vec<&Queued>, usize); 2]) {
    let frame = canvas.frame;
    let chips = |messages: &[&Queued], is_hidden| -> Vec<Ticket> {
        messages.iter().map(|message| Ticket::of(frame, &message.envelope.event).open(is_hidden)).collect()
    };
    let lists = [(chips(&waiting.0, false), waiting.1), (chips(&hidden.0, true), hidden.1)];
    let width = |chips: &[Ticket]| chips.iter().map(|chip| chip.width(row.height) + 4.0).sum::<f64>();
    let least = lists[1].0.iter().map(|chip| chip.width(row.height)).fold(row.height + 4.0, f64::max) + 4.0;
    let right = width(&lists[1].0).min((row.width - width(&lists[0].0)).max(row.width / 2.0)).max(least).min(row.width);
    let (left, right) = row.split_left(row.width - right);
    let line = Shape::line(Point::new(right.left, row.top - 1.0), Point::new(right.left, row.bottom() + 1.0));
    canvas.sheet.push(line.stroked(Role::Line, 1.0, Dash::Dashed));
    for (area, (chips, all)) in [Area { width: left.width - 4.0, ..left }, right.split_left(4.0).1].into_iter().zip(lists) {
        let (more, fit) = (|n: usize| Tone::Quiet.of(format!("+{n}")), |row| fitting(&chips, row).len());
        let narrower = area.split_left(more(all).width() + 4.0).1;
        let row = if fit(area) == all || fit(narrower) == 0 { area } else { narrower };
        let rest = canvas.chips(row, Anchor::End, &chips);
        if fit(row) < all {
            canvas.write_whole(Area { width: rest.right() - area.left, ..area }, Anchor::End, &[&more(all - fit(row))]);
        }
    }
}

/// The receive count of the followed order's message, if that has come back.
fn receive_count(frame: &Frame<'_>, queue: &Queue, messages: &[&Queued]) -> Phrase {
    let returned = messages.iter().find(|message| message.receives > 1 && frame.follows(message.envelope.event.order));
    let Some(message) = returned else { return Phrase::default() };
    let (n, most) = (message.receives.to_string(), queue.config.max_receives);
    Tone::Followed.of(frame.say(if most == 0 { "receive" } else { "receive-of" }, &[("n", &n), ("most", &most.to_string())]))
}

fn consumer_panel(frame: &Frame<'_>, node: NodeId, core: &Consumer, outcome: &Outcome) -> Panel {
    let (state, effects) = (frame.state(node), frame.ledger.totals[node.index()].effects);
    let skipped: u32 = frame.traces.iter().map(|trace| trace.at(node).skipped).sum();
    let batch = core.working.front().map_or(&[][..], |(_, batch)| batch);
    let working = batch.iter().map(|message| message.envelope.event.order).min_by_key(|order| !frame.follows(*order));
    let note = match (&state, working) {
        (Some(state), _) => Tone::Strong.of(state),
        (_, Some(order)) if frame.follows(order) => Tone::Plain.of(frame.counted("working", order)),
        _ if skipped > 0 => Tone::Plain.of(frame.counted("skipped", skipped)),
        _ if core.state.job.step().is_some() => Tone::Quiet.of(balance(frame, core)),
        (_, Some(order)) => Tone::Quiet.of(frame.counted("working", order)),
        _ if effects > 1 && core.state.job != Job::Orchestrate => Tone::Quiet.of(frame.counted("handled-events", effects)),
        _ => Tone::Quiet.of(frame.word("idle")),
    };
    Panel {
        title: frame.short_name(node),
        verdict: outcome.phrase(),
        short_verdict: outcome.effect.clone(),
        aside: if state.is_some() && !outcome.verdict.is_empty() { note.clone() } else { Phrase::default() },
        note,
        ..Panel::default()
    }
}

/// A participant's balance, for all orders.
fn balance(frame: &Frame<'_>, core: &Consumer) -> String {
    let name = match core.state.job {
        Job::Stock => "balance.stock",
        Job::Payment if core.state.balance < 0 => return frame.counted("balance.debt", -core.state.balance),
        Job::Payment => "balance.money",
        _ => "balance.shipped",
    };
    frame.counted(name, core.state.balance)
}
