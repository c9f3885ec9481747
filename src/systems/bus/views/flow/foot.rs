//! The row below the flow: the dead letters, and the decisive figure.

use super::layout::Layout;
use super::panel::Panel;
use crate::drawing::chip::Fill;
use crate::drawing::figure::Figure;
use crate::drawing::frame::ViewFrame;
use crate::drawing::scene::Role;
use crate::systems::bus::checks::ledger::IncidentKind;
use crate::systems::bus::core::jobs::Job;
use crate::systems::bus::views::canvas::{Canvas, HUE, LINE, Phrase, Tone};
use crate::systems::bus::views::followed::incidents;
use crate::systems::bus::views::frame::{DeadLetter, Frame};
use crate::systems::bus::views::outcome;

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout) {
    let frame = canvas.frame;
    if let Some(area) = layout.dead_letters {
        let (panel, is_lit) =
            (dead_panel(frame, area.height < 3.0 * LINE), frame.dead.iter().any(|letter| frame.follows(letter.event.order)));
        canvas.sheet.panel(area, Fill::Dashed(if is_lit { HUE } else { Role::Line }));
        panel.draw(canvas, area);
        canvas.sheet.describe(area, || "dead-letters".to_owned(), || format!("{}: {}", panel.title, panel.text()));
    }
    figure(frame).draw(&mut canvas.sheet, layout.figure);
}

/// The work of the consumer that has trouble, or else that of the first one.
fn figure(frame: &Frame<'_>) -> Figure {
    let (design, consumer, orders) = (frame.design, frame.troubled().unwrap_or(0), frame.ledger.known.len());
    let count = |key: &str, n: i64, what: &str| {
        let value = n.to_string();
        let title = frame.say(&format!("figure.{key}"), &[("n", &value), ("all", &orders.to_string()), ("what", what)]);
        Figure { title, value, is_value_first: true, ..Figure::default() }
    };
    let Some(plan) = design.consumers.get(consumer).filter(|_| orders > 0) else { return count("orders", orders as i64, "") };
    let node = design.consumer_node(consumer);
    let effects = frame.ledger.totals[node.index()].effects.into();
    let figure = match plan.job {
        _ if design.has_saga() => {
            let shipping = design.node_with(Job::Shipping).and_then(|node| frame.consumer(node));
            count("parcels", shipping.map_or(0, |core| core.state.balance), "")
        }
        Job::Charge => count("charges", effects, ""),
        Job::Ship => count("parcels", effects, ""),
        Job::Check => count("checks", effects, ""),
        _ => {
            let waiting = frame.queue(plan.queue).map_or(0, |queue| queue.waiting.len());
            return count("backlog", waiting as i64, &frame.short_name(design.queue_node(plan.queue)));
        }
    };
    let mut evidence = frame.violations.iter().filter_map(|verdict| verdict.witness.as_ref());
    let is_blamed = evidence.any(|evidence| evidence.nodes.contains(&node));
    let is_harmed = outcome::Outcome::new(frame, &frame.traces, consumer).tone == Tone::Violated;
    Figure { is_violated: is_blamed || is_harmed || outcome::is_lost(frame, &frame.traces), ..figure }
}

/// Whether a dead-letter queue has been used.
pub(super) fn has_dead_letters(frame: &Frame<'_>) -> bool {
    !frame.dead.is_empty() || incidents(frame.ledger).any(|incident| incident.kind == IncidentKind::DeadLettered)
}

/// The dead letters of all queues and of the bus. The facts are about the followed order's, or else the last one.
/// A low box has room for one fact, the reason.
fn dead_panel(frame: &Frame<'_>, is_low: bool) -> Panel {
    let in_queues = (0..frame.design.queues.len()).filter_map(|queue| frame.queue(queue)).map(|queue| queue.dead.len());
    let count = in_queues.sum::<usize>() + frame.bus().map_or(0, |bus| bus.dead.len());
    let is_followed = |letter: &&DeadLetter<'_>| frame.follows(letter.event.order);
    let facts = match frame.dead.iter().find(is_followed).or(frame.dead.last()) {
        None => [Tone::Quiet.of(frame.word("empty-again")), Phrase::default()],
        Some(letter) => {
            let queue = frame.short_name(frame.design.queue_node(letter.queue));
            let origin = frame.say(if letter.receives.is_some() { "from-queue" } else { "for-queue" }, &[("queue", &queue)]);
            let reason = letter.receives.map_or_else(|| frame.word("undeliverable"), |n| frame.counted("after-receives", n));
            let is_alike = frame
                .dead
                .iter()
                .all(|other| (other.queue, other.receives.is_some()) == (letter.queue, letter.receives.is_some()));
            let origin = if is_alike { format!("{count} {origin}") } else { frame.counted("messages", count) };
            if is_low { [reason, origin] } else { [origin, reason] }.map(|text| Tone::Plain.of(text))
        }
    };
    Panel { title: frame.word("dead-letters"), facts }
}
