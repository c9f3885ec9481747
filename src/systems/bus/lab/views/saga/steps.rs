//! The chain of tasks: a card for each, and an arrow from each compensation back to its step.

use super::UNDO;
use super::facts::{PAYMENT, Saga, Status, Task, Work};
use super::layout::Layout;
use crate::views::canvas::{Canvas, HUE, anchored, spread};
use crate::views::frame::Frame;
use crate::views::outcome;
use netsplit_drawing::chip::{Chip, Fill};
use netsplit_drawing::curve::Curve;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::marks::Head;
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::text::joined;

pub(super) fn draw(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga) {
    let (frame, areas) = (canvas.frame, places(canvas.frame, layout, saga));
    for (task, &area) in saga.tasks.iter().zip(&areas) {
        if let Some(at_us) = task.effect_us() {
            let foot = Point::new(layout.x(at_us), layout.figure.top);
            canvas.sheet.push(Shape::line(area.inset(4.0).nearest(foot), foot).outlined(color(task), 2.0));
        }
        draw_card(canvas, area, task);
        let own = saga.tasks.iter().filter(|other| other.node == task.node);
        canvas.selects_node(area, task.node, || joined(own.map(|own| text(frame, own)), ". "));
    }
    let mut from = draw_start(canvas, layout, saga);
    for (task, &area) in saga.tasks.iter().zip(&areas) {
        if let Some(from) = from {
            canvas.sheet.arrow(from, anchored(area, Anchor::Start), color(task), 2.0, Head::Filled);
        }
        from = Some(anchored(area, Anchor::End));
        if let Work::Compensation(step) = task.work
            && task.effect_us().is_some()
            && let Some(undone) = saga.position(Work::Step(step))
        {
            draw_arc(canvas, layout, (area, areas[undone]), step, task);
        }
    }
    draw_skipped(canvas, layout, saga, &areas);
}

/// A task for screen readers.
pub(super) fn text(frame: &Frame<'_>, task: &Task) -> String {
    format!("{}: {}", verb(frame, task.work), status(frame, task).1)
}

fn verb(frame: &Frame<'_>, work: Work) -> String {
    frame.word(match work {
        Work::Step(step) => ["saga.reserve", "saga.charge", "saga.ship"][step],
        Work::Compensation(PAYMENT) => "saga.refund",
        Work::Compensation(_) => "saga.release",
        Work::Timeout => "saga.timeout",
    })
}

/// The sign and the words for a task's status.
fn status(frame: &Frame<'_>, task: &Task) -> (&'static str, String) {
    let obstacle = || outcome::trouble_at(frame, task.node).or_else(|| frame.state(task.node));
    match (task.status, task.work) {
        (Status::Planned, _) => ("", obstacle().unwrap_or_else(|| frame.word("saga.planned"))),
        (Status::Requested, _) => ("", obstacle().unwrap_or_else(|| frame.word("saga.requested"))),
        (Status::Committed, _) => ("✓", frame.word("saga.committed")),
        (Status::Repeated(times), _) => ("!", frame.times(times)),
        (Status::Refused, Work::Timeout) => ("×", frame.word("saga.no-reply")),
        (Status::Refused, Work::Step(PAYMENT)) => ("×", frame.word("step.declined")),
        (Status::Refused, _) => ("×", frame.word("step.refused")),
        (Status::Abandoned, _) => ("!", frame.word("saga.abandoned")),
        (Status::Needless, _) => ("–", frame.word("saga.needless")),
        (Status::Unfounded, _) => ("!", frame.word("saga.committed")),
    }
}

pub(super) fn color(task: &Task) -> Role {
    match (task.status, task.work) {
        (Status::Planned, _) => Role::Line,
        (Status::Repeated(_) | Status::Abandoned | Status::Unfounded, _) => Role::Violated,
        (Status::Refused, _) => Role::Ink,
        (_, Work::Compensation(_)) => UNDO,
        _ => HUE,
    }
}

fn fill(task: &Task) -> Fill {
    match task.status {
        Status::Planned | Status::Requested => Fill::Dashed(color(task)),
        Status::Refused | Status::Needless => Fill::Hollow(color(task)),
        _ => Fill::Solid(color(task)),
    }
}

/// The areas of the cards, each as near to its time as its neighbors allow. An outstanding one stays ahead of the cursor.
fn places(frame: &Frame<'_>, layout: &Layout, saga: &Saga) -> Vec<Area> {
    let (row, count) = (layout.cards, saga.tasks.len() as f64);
    let least = |task: &Task| Text::width_of(&verb(frame, task.work), Text::LEAST).max(52.0) + 4.0;
    let spare = (row.width - saga.tasks.iter().map(least).sum::<f64>()) / count;
    let (gap, mut left, mut areas) = ((spare * 0.3).clamp(3.0, 26.0), row.left, Vec::new());
    for (n, task) in (1..).zip(&saga.tasks) {
        let width = (least(task) + spare - gap).clamp(1.0, 60.0 + row.height);
        let ahead =
            (layout.stock.left + layout.stock.width * (0.08 + 0.26 * f64::from(n))).max(layout.axis.x(frame.input.now_us));
        left = left.max(task.at_us.map_or(ahead, |at_us| layout.x(at_us)) - width / 2.0);
        areas.push(Area { left, width, ..row });
        left += width + gap;
    }
    let mut right = row.right();
    for area in areas.iter_mut().rev() {
        area.left = area.left.min(right - area.width);
        right = area.left - gap;
    }
    areas
}

fn draw_card(canvas: &mut Canvas<'_>, area: Area, task: &Task) {
    let (frame, fill, size) = (canvas.frame, fill(task), (area.height * 0.28).floor().min(22.0));
    let small = |text: &str| Label::new(text, (size * 0.66).floor(), fill.ink());
    let (name, (sign, status)) = (frame.short_name(task.node), status(frame, task));
    let numbered = if let Work::Step(step) = task.work { format!("{}. {name}", step + 1) } else { name.clone() };
    let verb = Label::new(verb(frame, task.work), size, fill.ink());
    let lines = [
        vec![small(&numbered), small(&name)],
        vec![verb.clone().bold().flowed(area.width - 14.0), verb.flowed(area.width - 14.0)],
        vec![small(&joined([sign, &status], " ")), small(&status), small(sign)],
    ];
    canvas.sheet.panel(area, fill);
    canvas.sheet.reserve(area);
    for (wordings, row) in lines.into_iter().zip(spread(area, &[15.0, size * 1.2, 15.0])) {
        canvas.sheet.write(&Label::first_within(wordings, area.width - 3.0), row.middle(), Anchor::Middle);
    }
}

/// Marks the moment of the order, and returns its place, unless the cards need the room.
fn draw_start(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga) -> Option<Point> {
    let at = Point::new(layout.x(saga.placed_us?), layout.cards.middle().y);
    let label = Label::new(canvas.frame.word("placed"), 13.0, Role::Ink);
    canvas.sheet.label(&label, &[(at.by(0.0, -16.0), Anchor::Middle)])?;
    canvas.sheet.push(Shape::circle(at, 6.0).filled(Role::Ink));
    Some(at.by(6.0, 0.0))
}

/// The middle line and the height of the chips in a row above the cards.
fn arc_row(layout: &Layout, row: usize) -> (f64, f64) {
    (layout.arcs.top + layout.arcs.height * (0.25 + 0.45 * row as f64), (layout.arcs.height * 0.36).max(16.0))
}

/// Draws the arrow from a compensation's card to that of its step. A red one has had nothing to undo.
fn draw_arc(canvas: &mut Canvas<'_>, layout: &Layout, (from, to): (Area, Area), step: usize, compensation: &Task) {
    let role = color(compensation);
    let (frame, (y, height)) = (canvas.frame, arc_row(layout, step));
    let (start, end) = (Point::new(from.middle().x, y), Point::new(to.middle().x, y));
    let radius = (to.top - y - 11.0).clamp(0.0, 20.0);
    let inward = radius.copysign(end.x - start.x);
    let bends = [
        Curve::around(start.by(0.0, radius), start, start.by(inward, 0.0)),
        Curve::around(end.by(-inward, 0.0), end, end.by(0.0, radius)),
    ];
    let points = [Point::new(start.x, from.top)].into_iter().chain(bends.into_iter().flat_map(Curve::points));
    canvas.sheet.push(Shape::polyline(points.collect()).outlined(role, 2.5));
    canvas.sheet.arrow(end.by(0.0, radius), Point::new(end.x, to.top), role, 2.5, Head::Filled);
    let is_sound = compensation.status == Status::Committed;
    let keys = if is_sound { &["saga.undoes", "saga.compensation"][..] } else { &["saga.nothing-to-undo"] };
    let texts = keys.iter().map(|key| frame.counted(key, step + 1));
    if let Some(chip) = Chip::fitting(texts, Fill::Solid(role), start.distance(end) - 10.0, height) {
        chip.draw(&mut canvas.sheet, start.towards(end, 0.5), Anchor::Middle);
    }
    for (a, b) in [(start, end), (start, from.middle()), (end, to.middle())] {
        canvas.sheet.reserve(Area::around(a, 6.0, 1.0).union(Area::around(b, 6.0, 1.0)));
    }
}

/// Names the steps that the saga has left out, near the task at which it turned back.
fn draw_skipped(canvas: &mut Canvas<'_>, layout: &Layout, saga: &Saga, areas: &[Area]) {
    let (frame, (y, height)) = (canvas.frame, arc_row(layout, 1));
    let turn = saga.tasks.iter().position(|task| task.status == Status::Refused).map_or(layout.cards, |at| areas[at]);
    let offsets = (0..40).chain((-40..0).rev()).map(|n| f64::from(n) * 12.0);
    let mut places: Vec<_> = offsets.map(|offset| (Point::new(turn.middle().x + offset, y), Anchor::Middle)).collect();
    places.push((Point::new(turn.middle().x, arc_row(layout, 0).0), Anchor::Middle));
    for (step, &node) in saga.participants.iter().enumerate().filter(|(step, _)| saga.position(Work::Step(*step)).is_none()) {
        let text = frame.say("saga.skipped", &[("n", &(step + 1).to_string()), ("step", &verb(frame, Work::Step(step)))]);
        if let Some(area) = Chip::new(&text, Fill::Dashed(Role::Line), height.min(23.0)).place(&mut canvas.sheet, &places) {
            canvas.selects_node(area, node, || text);
        }
    }
}
