//! The row below the flow: the dead letters, and the decisive figure.

use super::layout::Layout;
use super::panel::Panel;
use crate::core::config::{BUS, ORDERS};
use crate::core::event::Kind;
use crate::core::jobs::{Change, Job};
use crate::views::canvas::{Canvas, HUE, LINE, Phrase, Tone};
use crate::views::followed::{dead_letters, requests};
use crate::views::frame::{DeadLetter, Frame, READ_MAX};
use crate::views::outcome;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::figure::Figure;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::scene::Role;
use netsplit_node::Outcome;

/// The height that a panel needs for its title and two facts.
const TWO_FACTS_HEIGHT: f64 = 3.0 * LINE;

/// Draws the row below the flow: the dead letters, if the layout has a box for them, and the headline number.
pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    if let Some(area) = layout.dead_letters {
        draw_dead_letters(canvas, area);
    }
    let frame = canvas.frame;
    let usual = figure(frame);
    let wait = if usual.is_violated { None } else { unanswered(frame).or_else(|| held_at_bus(frame)) };
    let figure = wait.unwrap_or(usual);
    figure.draw(&mut canvas.sheet, layout.figure);
}

/// The latest request, if it has no reply and its client cannot reach the order service.
fn unanswered(frame: &Frame<'_>) -> Option<Figure> {
    let (request, order) = requests(frame.world).next()?;
    let has_reply = matches!(request.returned, Some((.., Outcome::Ok(_) | Outcome::Fail)));
    if has_reply || !(frame.is_down(ORDERS) || frame.is_cut(request.op.client, ORDERS)) {
        return None;
    }
    Some(worded_figure(frame.word("figure.no-reply"), frame.counted("figure.no-reply.why", order)))
}

/// The number of orders whose events a cut link keeps from a queue. `None` if there are none, or more than a frame reads.
fn held_at_bus(frame: &Frame<'_>) -> Option<Figure> {
    let mut orders = Vec::new();
    for pending in &frame.stuck {
        let event = pending.delivery.envelope.event;
        let queue = frame.target(pending).queue;
        let has_arrived = frame.ledger.trace(event.id).is_some_and(|trace| trace.queues >> queue & 1 == 1);
        if !has_arrived && frame.is_cut(BUS, frame.design.queue_node(queue)) && !orders.contains(&event.order) {
            orders.push(event.order);
        }
    }
    if orders.is_empty() || frame.bus()?.pending.len() > READ_MAX {
        return None;
    }
    Some(worded_figure(frame.counted("figure.held", orders.len()), frame.counted("figure.held.why", orders.len())))
}

/// A large value that its title continues.
fn worded_figure(value: String, title: String) -> Figure {
    Figure { title, value, is_value_first: true, ..Figure::default() }
}

/// The view's headline number: the charges, parcels or checks of the consumer in trouble, or else of the first one. Other jobs
/// show a status or a backlog, and a saga shows its parcels. Without an order or a consumer, it is the number of orders.
fn figure(frame: &Frame<'_>) -> Figure {
    let design = frame.design;
    let consumer = frame.troubled().unwrap_or(0);
    let orders = frame.ledger.known.len();
    if orders == 0 || consumer >= design.consumers.len() {
        return count_figure(frame, "orders", orders as i64, "");
    }
    let effects = frame.ledger.totals[design.consumer_node(consumer).index()].effects.into();
    let (key, count) = if design.has_saga() {
        let shipping = design.node_with(Job::Shipping).and_then(|node| frame.consumer(node));
        ("parcels", shipping.map_or(0, |core| core.state.balance))
    } else {
        match design.consumers[consumer].job {
            Job::Charge => ("charges", effects),
            Job::Ship => ("parcels", effects),
            Job::Check => ("checks", effects),
            _ => {
                return status_figure(frame, consumer).unwrap_or_else(|| backlog_figure(frame, design.consumers[consumer].queue));
            }
        }
    };
    Figure { is_violated: is_harmed(frame, consumer), ..count_figure(frame, key, count, "") }
}

/// The status of the followed order at a tracking consumer, once it has one.
fn status_figure(frame: &Frame<'_>, consumer: usize) -> Option<Figure> {
    let order = frame.order?;
    let core = frame.consumer(frame.design.consumer_node(consumer))?;
    let Change::Status(kind, _) = core.state.orders.value(order) else { return None };
    let status = frame.word(if kind == Kind::ORDER_CANCELED { "canceled" } else { "placed" });
    Some(Figure { is_violated: is_harmed(frame, consumer), ..worded_figure(status, frame.counted("figure.status", order)) })
}

/// The number of messages that wait in the queue with this index.
fn backlog_figure(frame: &Frame<'_>, queue: usize) -> Figure {
    let waiting = frame.queue(queue).map_or(0, |core| core.waiting.len());
    let name = frame.short_name(frame.design.queue_node(queue));
    count_figure(frame, "backlog", waiting as i64, &name)
}

/// A count, followed by a title that may mention the number of all orders or a queue's name.
fn count_figure(frame: &Frame<'_>, key: &str, count: i64, queue_name: &str) -> Figure {
    let value = count.to_string();
    let orders = frame.ledger.known.len().to_string();
    let title = frame.say(&format!("figure.{key}"), &[("n", &value), ("all", &orders), ("what", queue_name)]);
    worded_figure(value, title)
}

/// Whether a violation names a consumer, or the followed order has gone wrong there or was lost before the bus.
fn is_harmed(frame: &Frame<'_>, consumer: usize) -> bool {
    let node = frame.design.consumer_node(consumer);
    let mut evidence = frame.violations.iter().filter_map(|verdict| verdict.evidence.as_ref());
    evidence.any(|evidence| evidence.nodes.contains(&node))
        || outcome::Outcome::new(frame, &frame.traces, consumer).is_violated
        || outcome::is_lost(frame, &frame.traces)
}

/// Whether a dead-letter queue has been used.
pub(super) fn has_dead_letters(frame: &Frame<'_>) -> bool {
    !frame.dead.is_empty() || dead_letters(frame.ledger).next().is_some()
}

/// Draws one box for the dead letters of all queues and of the bus. It describes the followed order's, or else the last one.
fn draw_dead_letters(canvas: &mut Canvas<'_>, area: Area) {
    let frame = canvas.frame;
    let followed = frame.dead.iter().find(|letter| frame.follows(letter.event.order));
    let facts = match followed.or(frame.dead.last()) {
        Some(letter) => {
            let count = Tone::Plain.of(count_text(frame, letter));
            let reason = Tone::Plain.of(reason_text(frame, letter));
            // A low box shows only the first fact.
            if area.height < TWO_FACTS_HEIGHT { [reason, count] } else { [count, reason] }
        }
        None => [Tone::Quiet.of(frame.word("empty-again")), Phrase::default()],
    };
    let panel = Panel { title: frame.word("dead-letters"), facts };
    canvas.sheet.panel(area, Fill::Dashed(if followed.is_some() { HUE } else { Role::Line }));
    panel.draw(canvas, area);
    canvas.sheet.describe(area, || "dead-letters".to_owned(), || format!("{}: {}", panel.title, panel.text()));
}

/// The number of all dead letters, with this letter's origin if they all share it.
fn count_text(frame: &Frame<'_>, letter: &DeadLetter<'_>) -> String {
    let queues = (0..frame.design.queues.len()).filter_map(|queue| frame.queue(queue));
    let in_queues: usize = queues.map(|queue| queue.dead.len()).sum();
    let count = in_queues + frame.bus().map_or(0, |bus| bus.dead.len());

    let reached_queue = letter.receives.is_some();
    let share_origin = frame.dead.iter().all(|other| other.queue == letter.queue && other.receives.is_some() == reached_queue);
    if !share_origin {
        return frame.counted("messages", count);
    }
    let queue = frame.short_name(frame.design.queue_node(letter.queue));
    let origin = frame.say(if reached_queue { "from-queue" } else { "for-queue" }, &[("queue", &queue)]);
    format!("{count} {origin}")
}

/// The reason why a message became a dead letter.
fn reason_text(frame: &Frame<'_>, letter: &DeadLetter<'_>) -> String {
    match letter.receives {
        Some(receives) => frame.counted("after-receives", receives),
        None => frame.word("undeliverable"),
    }
}
