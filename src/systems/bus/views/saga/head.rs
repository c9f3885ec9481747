//! The followed order and its state, the other orders, the orchestrator, and the faults.

use super::facts::{Saga, Status};
use super::layout::Layout;
use super::{UNDO, steps};
use crate::base::{NodeId, sorted};
use crate::drawing::chip::{Chip, Fill};
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::Area;
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role};
use crate::drawing::text::joined;
use crate::systems::bus::core::jobs::{Job, Step};
use crate::systems::bus::views::canvas::{Canvas, HUE, Ticket, Tone, anchored};
use crate::systems::bus::views::frame::Frame;
use crate::systems::bus::views::outcome;

/// The number of latest orders that can be selected.
const ORDERS_MAX: usize = 8;

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga) {
    let (frame, (state, reason, role)) = (canvas.frame, state(canvas.frame, saga));
    let mut row = layout.head;
    if layout.is_wide {
        let (left, right) = layout.sides(Area::around(layout.cards.middle(), layout.cards.width / 2.0, 44.0));
        let price = frame.traces.first().map(|trace| frame.counted("dollars", trace.event.basket.total));
        canvas.sheet.caption(left, Label::new(title(frame), 17.0, Role::Ink).bold(), &price.unwrap_or_default());
        canvas.sheet.caption(right, Label::new(state, if role == Role::Muted { 16.0 } else { 28.0 }, role).bold(), &reason);
        row = row.split_left(left.left - row.left).1;
    } else {
        let title = if frame.ledger.known.len() == 1 { title(frame) } else { String::new() };
        row = canvas.label(row, Anchor::Start, &Label::new(joined([title, state], ": "), 13.0, role).bold());
    }
    let orders = orders(frame);
    let free = canvas.chips(row.split_left(row.width * 0.6).1, Anchor::End, &orders);
    draw_parts(canvas, Area { width: free.right() - row.left, ..row }, saga);
}

/// The whole picture in a few sentences.
pub(super) fn summary(frame: &Frame<'_>, saga: &Saga) -> String {
    let (state, reason, _) = state(frame, saga);
    let head = joined([title(frame), format!("{state}, {reason}")], ": ");
    joined([head].into_iter().chain(saga.tasks.iter().map(|task| steps::text(frame, task))), ". ") + "."
}

fn title(frame: &Frame<'_>) -> String {
    frame.traces.first().map(|trace| frame.counted("order.title", trace.event.order)).unwrap_or_default()
}

/// The order's state, its explanation and its color.
fn state(frame: &Frame<'_>, saga: &Saga) -> (String, String, Role) {
    let has = |wanted: fn(Status) -> bool| saga.tasks.iter().any(|task| wanted(task.status));
    let (key, role) = match saga.progress.in_effect() {
        _ if saga.placed_us.is_none() => ("none", Role::Muted),
        _ if has(|status| status == Status::Unfounded) => ("unfounded", Role::Violated),
        _ if has(|status| matches!(status, Status::Repeated(_))) => ("repeated", Role::Violated),
        0 if outcome::is_lost(frame, &frame.traces) => ("lost", Role::Violated),
        0 if saga.progress.commits.iter().any(|commit| commit.result == Step::Undone) => ("undone", UNDO),
        0 if saga.has_ended => ("ended", Role::Ink),
        0 => ("placed", Role::Ink),
        steps if steps == Job::STEPS.len() => ("done", HUE),
        _ if saga.has_ended => ("abandoned", Role::Violated),
        _ => ("half-done", Role::Ink),
    };
    (frame.word(&format!("saga.state.{key}")), frame.counted(&format!("saga.state.{key}.why"), saga.progress.in_effect()), role)
}

/// The latest orders and the followed one, newest first; none if there is no choice.
fn orders(frame: &Frame<'_>) -> Vec<Ticket> {
    let mut orders: Vec<u32> = frame.ledger.known.latest(ORDERS_MAX).copied().chain(frame.order).collect();
    sorted::sort_by_key(&mut orders, |order| *order);
    orders.dedup();
    orders.iter().rev().filter(|_| orders.len() > 1).map(|order| Ticket::of_order(frame, *order)).collect()
}

/// Names the faults, and then the orchestrator, as far as the row has room.
fn draw_parts(canvas: &mut Canvas<'_>, mut row: Area, saga: &Saga) {
    let frame = canvas.frame;
    let nodes = (0..frame.input.run.cluster().nodes() as u16).map(NodeId);
    let faults = nodes.filter_map(|node| Some((Some(node), format!("{}: {}", frame.short_name(node), frame.state(node)?))));
    let cut = (!frame.input.run.cut_links().is_empty()).then(|| (None, frame.word("saga.cut")));
    let lead = match saga.orchestrator {
        Some(node) => frame.say("saga.orchestrator", &[("node", &frame.short_name(node))]),
        None => frame.word("saga.no-orchestrator"),
    };
    let faults = faults.chain(cut).map(|(node, text)| (node, text, Fill::Hollow(Role::Ink)));
    for (node, text, fill) in faults.chain([(saga.orchestrator, lead, Fill::Solid(Role::Raised))]) {
        let Some(chip) = Chip::fitting([text], fill, row.width, row.height) else { continue };
        let area = chip.draw(&mut canvas.sheet, anchored(row, Anchor::Start), Anchor::Start);
        node.into_iter().for_each(|node| canvas.selects_node(area, node, String::new));
        row = row.split_left(area.width + 6.0).1;
    }
    if let Some(node) = saga.orchestrator {
        let trouble = outcome::trouble_at(frame, node).map(|trouble| format!("{}: {trouble}", frame.short_name(node)));
        canvas.write_whole(row, Anchor::Start, &[&Tone::Strong.of(trouble.unwrap_or_default())]);
    }
}
