//! The events on their lanes, with their names and timestamps.

use super::super::Frame;
use super::super::diagram::{Diagram, Mark, activity};
use super::layout::{Form, Layout, Style};
use super::{Item, hue};
use crate::core::Order;
use crate::given::events::name_of;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role};
use netsplit_drawing::sheet::{Sheet, rounded};

pub(super) fn disc(mark: &Mark<'_>, item: &Item<'_>, style: Style) -> Area {
    Area::around(mark.at, style.disc_width(&item.event.name) / 2.0, style.radius)
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>, items: &[Item<'_>], layout: &Layout) {
    let style = layout.style;
    let mut sides = vec![1.0; frame.servers()];
    for (mark, item) in diagram.marks.iter().zip(items) {
        let area = disc(mark, item, style);
        let hue = hue(mark.entry.node);
        let (fill, ink) = if item.order == Some(Order::Concurrent) { (Role::Paper, Role::Ink) } else { (hue, Role::OnEpoch) };
        sheet.push(rounded(area, area.height).filled(fill).outlined(hue, (style.radius / 7.0).max(1.5)));
        if style.form == Form::Dot {
            let side = &mut sides[mark.entry.node.index()];
            *side *= -1.0;
            name_dot(sheet, diagram, mark, &Label::new(&item.event.name, style.size, Role::Ink).bold(), *side);
        } else {
            sheet.write(&Label::new(&item.event.name, style.size, ink).bold(), mark.at, Anchor::Middle);
        }
        let violation = frame.violations.contains(&mark.entry.event).then_some((Role::Violated, 3.0));
        if let Some((role, width)) = frame.actors().highlight(|| item.event.id.clone()).or(violation) {
            let ring = area.inset(-(style.radius * 0.3).max(3.0));
            sheet.push(rounded(ring, ring.height).outlined(role, width.min(style.size / 6.0)));
        }
        sheet.reserve(area);
        sheet.describe(area, || item.event.id.clone(), || spoken(frame, item));
    }
    if style.form == Form::Cells {
        label_concurrent(sheet, frame, diagram, items, style);
    }
}

/// Writes a name on its side of the lane. Far from its neighbors, it takes the side with fewer arrows.
fn name_dot(sheet: &mut Sheet, diagram: &Diagram<'_>, mark: &Mark<'_>, label: &Label, side: f64) {
    let [usual, other] = [side, -side].map(|side| label.area(mark.at.by(0.0, side * 12.5), Anchor::Middle));
    let (left, right) = reach(diagram, mark);
    let is_alone = left <= other.left && other.right() <= right && sheet.is_free(other);
    let area = if is_alone && sheet.room.covered(other) < sheet.room.covered(usual) { other } else { usual };
    sheet.write_rimmed(label, area.middle());
}

/// Labels the concurrent events if all have room. Otherwise an event without a label would seem ordered.
fn label_concurrent(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>, items: &[Item<'_>], style: Style) {
    let label = Label::new(frame.word("concurrent"), style.size - 4.0, Role::Muted);
    let mut places = Vec::new();
    for (mark, item) in diagram.marks.iter().zip(items) {
        if item.order == Some(Order::Concurrent) {
            places.push(mark.at.by((disc(mark, item, style).width + label.width()) / 2.0 + 5.0, -10.0));
        }
    }
    if places.iter().all(|at| sheet.is_free(label.area(*at, Anchor::Middle))) {
        for at in places {
            sheet.write_rimmed(&label, at);
        }
    }
}

fn spoken(frame: &Frame<'_>, item: &Item<'_>) -> String {
    let entry = item.event.entry;
    let does = match entry.source.and_then(|index| Some(name_of(frame.run, index, frame.log.get(index)?))) {
        Some(send) => frame.say("does.receive-from", &[("name", &send)]),
        None => activity(frame, entry),
    };
    let mut parts = vec![format!("{}: {} {does}", item.event.name, frame.name(entry.node))];
    if !frame.hides_answers() {
        parts.push(item.stamps(frame));
    }
    if item.order == Some(Order::Concurrent) {
        parts.push(frame.word("concurrent"));
    }
    parts.join("; ")
}

/// Draws the timestamps above and below the events, or blanks for them.
pub(super) fn draw_stamps(sheet: &mut Sheet, frame: &Frame<'_>, diagram: &Diagram<'_>, items: &[Item<'_>], layout: &Layout) {
    let style = layout.style;
    if !style.has_stamps() {
        return;
    }
    let (height, gap) = if style.form == Form::Cells { (style.size * 1.5, style.size - 7.0) } else { (15.0, 3.0) };
    let dy = style.radius + gap + height / 2.0;
    for (mark, item) in diagram.marks.iter().zip(items) {
        let reach = reach(diagram, mark);
        if let Some(time) = &item.lamport {
            let usual = Area::around(mark.at.by(0.0, -dy), style.size * 0.8, height / 2.0);
            let area = beside_arrows(sheet, usual, reach, style.size);
            let size = if style.form == Form::Cells { style.size + 2.0 } else { style.size };
            draw_text(sheet, frame, &Label::new(time, size, Role::Ink).bold(), area);
            name_clock(sheet, &frame.word("lamport"), area, mark);
        }
        if item.cells.is_empty() {
            continue;
        }
        let usual = Area::around(mark.at.by(0.0, dy), layout.stamp_width / 2.0, height / 2.0);
        let area = beside_arrows(sheet, usual, reach, usual.width / 2.0);
        if style.form == Form::Cells {
            draw_cells(sheet, frame, item, area, style.size);
        } else {
            draw_text(sheet, frame, &Label::new(item.tuple(), style.size, Role::Ink), area);
        }
        if item.has_vector() {
            name_clock(sheet, &frame.word("vector"), area, mark);
        }
    }
}

/// The part of a lane that is nearer to an event than to its neighbors: its left and right edge.
fn reach(diagram: &Diagram<'_>, mark: &Mark<'_>) -> (f64, f64) {
    let mut left = diagram.plot.left;
    let mut right = diagram.plot.right();
    for other in diagram.marks.iter().filter(|other| other.entry.node == mark.entry.node) {
        let middle = (other.at.x + mark.at.x) / 2.0;
        if other.index < mark.index {
            left = middle + 4.0;
        } else if other.index > mark.index {
            right = right.min(middle - 4.0);
        }
    }
    (left, right)
}

/// Shifts an area sideways by at most `most` pixels, if fewer arrows then cross it.
fn beside_arrows(sheet: &Sheet, usual: Area, (left, right): (f64, f64), most: f64) -> Area {
    let shifted = [0.0, -0.35, 0.35, -0.7, 0.7, -1.0, 1.0].map(|part| Area { left: usual.left + part * most, ..usual });
    let within = shifted.into_iter().filter(|area| left <= area.left && area.right() <= right);
    within.min_by_key(|area| sheet.room.covered(*area)).unwrap_or(usual)
}

fn draw_text(sheet: &mut Sheet, frame: &Frame<'_>, label: &Label, area: Area) {
    if frame.hides_answers() {
        sheet.panel(area, Fill::Hollow(Role::Line));
        sheet.reserve(area);
    } else {
        // A halo alone would let an arrow show between the digits.
        let plate = label.area(area.middle(), Anchor::Middle);
        if sheet.room.covered(plate) > 0 {
            sheet.push(rounded(plate, 3.0).filled(Role::Paper));
        }
        sheet.write_rimmed(label, area.middle());
    }
}

fn draw_cells(sheet: &mut Sheet, frame: &Frame<'_>, item: &Item<'_>, area: Area, size: f64) {
    let width = area.width / item.cells.len() as f64;
    for (column, (text, actor)) in item.cells.iter().zip(&frame.actors).enumerate() {
        let hue = hue(if item.has_vector() { actor.node } else { item.event.entry.node });
        let cell = Area { left: area.left + width * column as f64 + 1.0, width: width - 2.0, ..area };
        sheet.push(rounded(cell, size / 3.0).filled(Role::Paper).outlined(hue, 1.0));
        if !frame.hides_answers() {
            sheet.push(rounded(cell, size / 3.0).filled(hue).faded(0.1));
            sheet.write(&Label::new(text, size, Role::Ink), cell.middle(), Anchor::Middle);
        }
    }
    sheet.reserve(area);
}

/// Names the clock beside the first event's timestamp.
fn name_clock(sheet: &mut Sheet, name: &str, stamp: Area, mark: &Mark<'_>) {
    if mark.index == 0 {
        sheet.label(&Label::new(name, 12.0, Role::Muted), &[(stamp.middle().by(-stamp.width / 2.0 - 5.0, 0.0), Anchor::End)]);
    }
}
