//! The followed order and its state, the other orders, the orchestrator, and the faults.

use super::facts::{Saga, Status};
use super::layout::Layout;
use super::{UNDO, steps};
use crate::core::jobs::{Job, Step};
use crate::views::canvas::{Canvas, HUE, Ticket, Tone, anchored};
use crate::views::frame::Frame;
use crate::views::outcome;
use netsplit_base::{NodeId, sorted};
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::text::joined;

/// The number of latest orders that can be selected.
const ORDERS_MAX: usize = 8;
/// The share of the head row that the orders' chips leave free on their left.
const NOTICES_SHARE: f64 = 0.6;

// Sizes, in pixels.
const CAPTION_HALF_HEIGHT: f64 = 44.0;
const TITLE_SIZE: f64 = 17.0;
const STATE_SIZE: f64 = 28.0;
const NO_ORDER_SIZE: f64 = 16.0;
const NARROW_TITLE_SIZE: f64 = 13.0;
const CHIP_GAP: f64 = 6.0;

/// The state of the followed order's saga as a whole.
#[derive(Clone, Copy, PartialEq)]
enum State {
    NoOrder,
    /// A compensation has undone a step that was not done.
    Unfounded,
    /// A task was committed more than once.
    Repeated,
    /// One of the order's events will never be published.
    Lost,
    Undone,
    /// The saga has ended before any step took effect.
    Ended,
    Placed,
    Done,
    /// The saga has ended half done.
    Abandoned,
    HalfDone,
}

impl State {
    /// The state of a saga, by how many of its steps are in effect: all, some or none. Two errors take precedence: the
    /// compensation of a step that was never done, and a task that was committed more than once.
    fn of(frame: &Frame<'_>, saga: &Saga) -> State {
        if saga.placed_us.is_none() {
            return State::NoOrder;
        }
        if saga.tasks.iter().any(|task| task.status == Status::Unfounded) {
            return State::Unfounded;
        }
        if saga.tasks.iter().any(|task| matches!(task.status, Status::Repeated(_))) {
            return State::Repeated;
        }
        let steps_in_effect = saga.progress.in_effect();
        if steps_in_effect == Job::STEPS.len() {
            return State::Done;
        }
        if steps_in_effect > 0 {
            return if saga.has_ended { State::Abandoned } else { State::HalfDone };
        }
        if outcome::is_lost(frame, &frame.traces) {
            State::Lost
        } else if saga.progress.commits.iter().any(|commit| commit.result == Step::Undone) {
            State::Undone
        } else if saga.has_ended {
            State::Ended
        } else {
            State::Placed
        }
    }

    /// The state's name within the keys of the text catalog.
    fn key(self) -> &'static str {
        match self {
            State::NoOrder => "none",
            State::Unfounded => "unfounded",
            State::Repeated => "repeated",
            State::Lost => "lost",
            State::Undone => "undone",
            State::Ended => "ended",
            State::Placed => "placed",
            State::Done => "done",
            State::Abandoned => "abandoned",
            State::HalfDone => "half-done",
        }
    }

    fn color(self) -> Role {
        match self {
            State::NoOrder => Role::Muted,
            State::Unfounded | State::Repeated | State::Lost | State::Abandoned => Role::Violated,
            State::Undone => UNDO,
            State::Done => HUE,
            State::Ended | State::Placed | State::HalfDone => Role::Ink,
        }
    }

    fn name(self, frame: &Frame<'_>) -> String {
        frame.word(&format!("saga.state.{}", self.key()))
    }

    fn explanation(self, frame: &Frame<'_>, saga: &Saga) -> String {
        frame.counted(&format!("saga.state.{}.why", self.key()), saga.progress.in_effect())
    }
}

/// Draws the order's state, then the selectable orders at the right of the head row, and notices in the room that remains.
pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga) {
    let frame = canvas.frame;
    let state = State::of(frame, saga);
    let row =
        if layout.is_wide { write_beside_cards(canvas, layout, saga, state) } else { write_in_row(canvas, layout.head, state) };
    let (_, orders_area) = row.split_left(row.width * NOTICES_SHARE);
    let free = canvas.chips(orders_area, Anchor::End, &selectable_orders(frame));
    draw_notices(canvas, Area { width: free.right() - row.left, ..row }, saga);
}

/// The whole picture in a few sentences.
pub(super) fn summary(frame: &Frame<'_>, saga: &Saga) -> String {
    let state = State::of(frame, saga);
    let verdict = format!("{}, {}", state.name(frame), state.explanation(frame, saga));
    let head = joined([title(frame), verdict], ": ");
    let tasks = saga.tasks.iter().map(|task| steps::text(frame, task));
    joined([head].into_iter().chain(tasks), ". ") + "."
}

/// The followed order's title; empty before the first order.
fn title(frame: &Frame<'_>) -> String {
    frame.traces.first().map(|trace| frame.counted("order.title", trace.event.order)).unwrap_or_default()
}

/// Writes the order and its price left of the cards, and its state right of them. Returns the head row, aligned with the title.
fn write_beside_cards(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga, state: State) -> Area {
    let frame = canvas.frame;
    let title = Label::new(title(frame), TITLE_SIZE, Role::Ink).bold();
    let price = frame.traces.first().map(|trace| frame.counted("dollars", trace.event.basket.total));
    let state_size = if state == State::NoOrder { NO_ORDER_SIZE } else { STATE_SIZE };
    let state_label = Label::new(state.name(frame), state_size, state.color()).bold();

    let (left, right) = layout.sides(Area::around(layout.cards.middle(), layout.cards.width / 2.0, CAPTION_HALF_HEIGHT));
    canvas.sheet.caption(left, title, &price.unwrap_or_default());
    canvas.sheet.caption(right, state_label, &state.explanation(frame, saga));
    layout.head.split_left(left.left - layout.head.left).1
}

/// Writes the order's state at the start of a row. Returns the rest of the row.
fn write_in_row(canvas: &mut Canvas<'_>, row: Area, state: State) -> Area {
    let frame = canvas.frame;
    // With several orders, their chips tell which one is followed.
    let title = if frame.ledger.known.len() == 1 { title(frame) } else { String::new() };
    let text = joined([title, state.name(frame)], ": ");
    canvas.label(row, Anchor::Start, &Label::new(text, NARROW_TITLE_SIZE, state.color()).bold())
}

/// The latest orders and the followed one, newest first; none if there is no choice.
fn selectable_orders(frame: &Frame<'_>) -> Vec<Ticket> {
    let mut orders: Vec<u32> = frame.ledger.known.latest(ORDERS_MAX).copied().chain(frame.order).collect();
    sorted::sort_by_key(&mut orders, |order| *order);
    orders.dedup();
    if orders.len() < 2 {
        return Vec::new();
    }
    orders.iter().rev().map(|order| Ticket::of_order(frame, *order)).collect()
}

/// Names the faults, and then the orchestrator and its trouble, as far as the row has room.
fn draw_notices(canvas: &mut Canvas<'_>, mut row: Area, saga: &Saga) {
    let frame = canvas.frame;
    for node in (0..frame.input.run.cluster().nodes() as u16).map(NodeId) {
        if let Some(state) = frame.state(node) {
            let text = format!("{}: {state}", frame.short_name(node));
            row = draw_chip(canvas, row, text, Fill::Hollow(Role::Ink), Some(node));
        }
    }
    if !frame.input.run.cut_links().is_empty() {
        row = draw_chip(canvas, row, frame.word("saga.cut"), Fill::Hollow(Role::Ink), None);
    }
    let coordination = match saga.orchestrator {
        Some(node) => frame.say("saga.orchestrator", &[("node", &frame.short_name(node))]),
        None => frame.word("saga.no-orchestrator"),
    };
    row = draw_chip(canvas, row, coordination, Fill::Solid(Role::Raised), saga.orchestrator);
    if let Some(node) = saga.orchestrator
        && let Some(trouble) = outcome::trouble_at(frame, node)
    {
        let phrase = Tone::Strong.of(format!("{}: {trouble}", frame.short_name(node)));
        canvas.write_whole(row, Anchor::Start, &[&phrase]);
    }
}

/// Draws a chip at the start of a row if it fits, and lets it select a node. Returns the rest of the row.
fn draw_chip(canvas: &mut Canvas<'_>, row: Area, text: String, fill: Fill, node: Option<NodeId>) -> Area {
    let Some(chip) = Chip::fitting([text], fill, row.width, row.height) else { return row };
    let area = chip.draw(&mut canvas.sheet, anchored(row, Anchor::Start), Anchor::Start);
    if let Some(node) = node {
        canvas.selects_node(area, node, String::new);
    }
    row.split_left(area.width + CHIP_GAP).1
}
