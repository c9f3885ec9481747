//! The Ledger view: a row for each order, newest first, with its path from the database to each consumer.

use super::canvas::{Canvas, HUE, LINE, Phrase, Ticket, Tone};
use super::frame::Frame;
use super::outcome::{self, Outcome};
use crate::checks::ledger::EventTrace;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::layout::{NARROW, ViewOptions};
use netsplit_drawing::scene::{Anchor, Role, Scene, Shape};
use netsplit_drawing::sheet::rounded;
use netsplit_toolkit::{Axis, Tab, View, ViewInput};
use std::ops::Range;

/// The view.
pub(crate) const VIEW: View = View { id: "ledger", tab: Tab::First, axis: Axis::Positions, draw };

#[derive(Clone, Copy)]
enum Column {
    Database,
    Published,
    Replayed,
    Consumer(usize),
}

struct Layout {
    head: Area,
    foot: Area,
    row_height: f64,
    /// The width of the orders' chips, which stand before the columns.
    indent: f64,
    columns: Vec<Column>,
    /// The rows in view, counted from the newest order.
    visible: Range<usize>,
}

impl Layout {
    fn new(frame: &Frame<'_>) -> Layout {
        let ViewOptions { width, height, log, .. } = *frame.input.options;
        let is_narrow = width < NARROW;
        let (margin, indent, least) = if is_narrow { (6.0, 52.0, 72.0) } else { (16.0, 92.0, 104.0) };
        let (head, rest) = Area { left: 0.0, top: 0.0, width, height }.inset(margin).split_top(26.0);
        let (body, foot) = rest.split_top(rest.height - 2.0 * LINE - 2.0);
        let row_height = 2.0 * LINE + if is_narrow { 3.0 } else { 11.0 };
        let (orders, rows) = (frame.ledger.known.len(), (body.height / row_height) as usize);
        let first = log.row.min(orders.saturating_sub(rows));

        let (room, consumers) = (((head.width - indent) / least) as usize, frame.design.consumers.len());
        let own = &[Column::Published, Column::Database, Column::Replayed][..room.saturating_sub(consumers).clamp(1, 3)];
        let mut columns = own.to_vec();
        columns[..own.len().min(2)].reverse();
        columns.extend((0..consumers.min(room.saturating_sub(own.len()))).map(Column::Consumer));
        Layout { head, foot, row_height, indent, columns, visible: first..orders.min(first + rows) }
    }

    /// The two lines of a row's cell.
    fn cell(&self, row: Area, column: usize) -> (Area, Area) {
        let width = ((row.width - self.indent) / self.columns.len() as f64).min(200.0);
        let cell = Area { left: row.left + self.indent + width * column as f64, width, ..row }.inset(1.5);
        cell.split_top(cell.height - LINE)
    }
}

/// The rows in view, and the number of all rows.
pub(crate) fn rows(input: &ViewInput<'_>) -> Option<(Range<usize>, usize)> {
    Frame::new(input).map(|frame| (Layout::new(&frame).visible, frame.ledger.known.len()))
}

fn draw(input: &ViewInput<'_>) -> Scene {
    let Some(frame) = &Frame::new(input) else { return Scene::new(input.options.width, input.options.height, "") };
    let (mut canvas, layout, known) = (Canvas::new(frame), Layout::new(frame), &frame.ledger.known);
    canvas.write(layout.head, Anchor::Start, &Tone::Strong.of(frame.word("column.order")).sized(14.0));
    for (n, column) in layout.columns.iter().enumerate() {
        let heading = match *column {
            Column::Database => frame.word("database"),
            Column::Published => frame.word("column.published"),
            Column::Replayed => frame.word("column.replayed"),
            Column::Consumer(consumer) => frame.short_name(frame.design.consumer_node(consumer)),
        };
        let (upper, lower) = layout.cell(layout.head, n);
        canvas.write(upper.union(lower), Anchor::Middle, &Tone::Strong.of(heading).sized(14.0));
    }
    let row =
        |n: usize| Area { top: layout.head.bottom() + layout.row_height * n as f64, height: layout.row_height, ..layout.head };
    for (n, at) in layout.visible.clone().enumerate() {
        draw_row(&mut canvas, &layout, row(n), known[known.len() - 1 - at]);
    }
    if known.is_empty() {
        canvas.write(row(0), Anchor::Middle, &Tone::Quiet.of(frame.word("no-order")).sized(14.0));
    }
    let totals = totals(frame);
    let shown = layout.columns.iter().filter(|column| matches!(column, Column::Consumer(_))).count();
    let (upper, lower) = layout.foot.split_top(LINE + 1.0);
    let more = |name, n: usize| Tone::Quiet.of(if n > 0 { frame.counted(name, n) } else { String::new() });
    let (orders, consumers) = (known.len() - layout.visible.end, frame.design.consumers.len() - shown);
    canvas.write_ends(upper, &more("more-orders", orders), &more("more-consumers", consumers));
    let with_lead = Tone::Plain.of(format!("{}: {totals}", frame.word("deliveries")));
    let line = if with_lead.width() <= lower.width { with_lead.clone() } else { Tone::Plain.of(totals) };
    canvas.write(lower, Anchor::Start, &line);
    canvas
        .finish(format!("{}. {}.", frame.counted("orders", known.len()), with_lead.text), |order| outcome::describe(frame, order))
}

fn draw_row(canvas: &mut Canvas<'_>, layout: &Layout, row: Area, order: u32) {
    let (frame, chip) = (canvas.frame, Ticket::of_order(canvas.frame, order));
    canvas.sheet.push(Shape::line(row.corner(), row.corner().by(row.width, 0.0)).outlined(Role::Line, 1.0).faded(0.5));
    if chip.is_followed {
        canvas.sheet.push(rounded(row, 0.0).filled(HUE).faded(0.1));
    }
    chip.chip(24.0).place(&mut canvas.sheet, &[(row.corner().by(3.0, row.height / 2.0), Anchor::Start)]);
    let traces = frame.traces_of(order);
    for (n, column) in layout.columns.iter().enumerate() {
        let ((mut main, below), (upper, lower)) =
            (cell(frame, &traces, *column, layout.cell(row, n).0.width), layout.cell(row, n));
        if main.tone == Tone::Followed && !chip.is_followed {
            main.tone = Tone::Plain;
        }
        canvas.write(if below.is_empty() { upper.union(lower) } else { upper }, Anchor::Middle, &main.sized(14.0));
        canvas.write(lower, Anchor::Middle, &Tone::Quiet.of(below));
    }
    canvas.selects(row, order);
}

/// A result, and a small line below it.
fn cell(frame: &Frame<'_>, traces: &[&EventTrace], column: Column, width: f64) -> (Phrase, String) {
    let count = |n: u32| if n == 0 { Tone::Quiet.of("0") } else { Tone::Followed.of(frame.times(n)) };
    let fitting = |long: String, short: String| if Tone::Strong.of(&long).width() <= width { long } else { short };
    match column {
        Column::Database => {
            let total = traces.first().map(|trace| frame.counted("dollars", trace.event.basket.total));
            (outcome::in_database(frame, traces), total.unwrap_or_default())
        }
        Column::Published if outcome::is_lost(frame, traces) => (Tone::Violated.of(frame.word("lost")), String::new()),
        Column::Published => {
            let events = if traces.len() > 1 { frame.counted("events", traces.len()) } else { String::new() };
            (count(outcome::times_published(traces)), events)
        }
        Column::Replayed => (count(traces.iter().map(|trace| trace.replayed).max().unwrap_or(0)), String::new()),
        Column::Consumer(consumer) => match Outcome::new(frame, traces, consumer) {
            Outcome { is_routed: false, .. } => (Tone::Quiet.of("–"), String::new()),
            Outcome { delivered, effect, verdict, tone, .. } => {
                let long = if delivered == 0 { frame.word("not-delivered") } else { frame.repeated("delivered", delivered) };
                let verdict = if verdict.is_empty() { frame.word("no-effect") } else { verdict };
                (tone.of(fitting(verdict, effect)), fitting(long, frame.counted("copies", delivered)))
            }
        },
    }
}

/// The states of all deliveries of the run. The dead letters include those of the queues.
fn totals(frame: &Frame<'_>) -> String {
    let count = frame.checks.deliveries.count();
    let [pending, delivered, dead, dropped] =
        [count.pending, count.delivered, frame.checks.dead_letters(), count.dropped].map(|n| n.to_string());
    frame.say("totals", &[("pending", &pending), ("delivered", &delivered), ("dead", &dead), ("dropped", &dropped)])
}
