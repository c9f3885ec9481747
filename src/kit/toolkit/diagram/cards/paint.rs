//! Draws a card: the name unless its node has it, below or beside that the values, and then as many lines as fit.

use super::facts::{CardValue, Line, NodeCard};
use super::head;
use crate::diagram::Body;
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Role, Text};
use netsplit_drawing::sheet::{Sheet, rounded};
use netsplit_drawing::text::abridged_within;
use netsplit_drawing::value::{Value, ValueState};

/// The room around a value.
const GAP: f64 = 4.0;
/// A lower and wide card has its values beside its name, if they fit there.
const STACKED_FROM: f64 = 58.0;
const VALUE_HEIGHT_MIN: f64 = 16.0;

/// Draws an empty card. That of several nodes is a stack.
pub(super) fn ground(sheet: &mut Sheet, area: Area, nodes: usize) {
    for behind in (0..nodes.min(3)).rev() {
        let offset = 2.5 * behind as f64;
        let card = rounded(area, 8.0).moved(offset, -offset);
        sheet.push(card.clone().filled(Role::Raised));
        sheet.push(card.outlined(Role::Line, 1.0).faded(0.45));
    }
    sheet.reserve(area);
}

pub(super) fn contents(sheet: &mut Sheet, body: &Body, area: Area, card: &NodeCard, is_down: bool) {
    let area = free_part(area, body.area);
    let name = if head::holds_name(body, card) { Label::default() } else { name(&card.name, area, ink(is_down)) };
    let is_low = name.width() > 0.0 && area.height < STACKED_FROM && area.width > 1.8 * area.height;
    let beside = area.split_left(name.width() + 2.0 * GAP).1;
    if is_low && fitting_values(&card.values, beside.width) > 0 {
        draw_beside(sheet, area, &name, card, is_down);
    } else {
        draw_below(sheet, area, &name, card, is_down);
    }
}

fn ink(is_down: bool) -> Role {
    if is_down { Role::Muted } else { Role::Ink }
}

/// The part of a card that its node, on the upper or the left edge, leaves for texts.
fn free_part(card: Area, node: Area) -> Area {
    let rest = if node.top < card.top {
        card.split_top(node.bottom() - card.top).1
    } else {
        card.split_left(node.right() - card.left).1
    };
    let margin = if rest.width > 140.0 { 9.0 } else { 3.0 };
    Area::around(rest.middle(), rest.width / 2.0 - margin, rest.height / 2.0 - 1.0)
}

fn name(text: &str, area: Area, role: Role) -> Label {
    let size = f64::min(area.height * 0.26, area.width / 8.0).floor().clamp(Text::LEAST, 16.0);
    let bold = Label::new(text, size, role).bold();
    // One line leaves more room for the state.
    let one_line = Label::first_within([bold.clone(), Label::new(text, Text::LEAST, role)], area.width);
    if one_line.width() > 0.0 {
        return one_line;
    }
    let whole = [bold.flowed(area.width), Label::new(text, Text::LEAST, role).bold().flowed(area.width)];
    fitting(whole, area.width, area.height.max(15.0))
        .unwrap_or_else(|| Label::new(abridged_within(text, Text::LEAST, area.width), Text::LEAST, role))
}

/// The name and the values share the first row.
fn draw_beside(sheet: &mut Sheet, area: Area, name: &Label, card: &NodeCard, is_down: bool) {
    let lines = lines(card, None, area.split_top(name.height().max(VALUE_HEIGHT_MIN) + 1.5 * GAP).1);
    let (row, foot) = area.split_top(area.height - height_of(&lines));
    let (head, rest) = row.split_left(name.width());
    sheet.write(name, head.middle(), Anchor::Middle);
    let beside = rest.split_left(2.0 * GAP).1;
    let height = (row.height - 2.0 * GAP).clamp(VALUE_HEIGHT_MIN, 28.0);
    draw_values(sheet, Anchor::Middle.area(beside.middle(), beside.width, height), &card.values, is_down);
    write_lines(sheet, Area { top: foot.top - 2.0, ..foot }, &lines);
}

fn draw_below(sheet: &mut Sheet, area: Area, name: &Label, card: &NodeCard, is_down: bool) {
    let free = area.height - name.height();
    let has_values = free >= VALUE_HEIGHT_MIN + 1.0 && fitting_values(&card.values, area.width) > 0;
    let row_height = if has_values { (free * 0.54).clamp(VALUE_HEIGHT_MIN + GAP, 38.0).min(free) } else { 0.0 };
    let unboxed = card.values.first().filter(|_| !has_values).map(CardValue::as_line);
    let lines = lines(card, unboxed.as_ref(), area.split_top(name.height() + row_height).1);
    let spare = free - row_height - height_of(&lines);
    // The name stays in place while lines come and go.
    let above = if free < VALUE_HEIGHT_MIN { spare / 2.0 } else { spare.min(free * 0.12) };
    let (head, rest) = area.split_top(above).1.split_top(name.height());
    sheet.write(name, head.middle(), Anchor::Middle);
    let (row, foot) = rest.split_top(row_height);
    if has_values {
        let height = (row.height * 0.86).max(VALUE_HEIGHT_MIN);
        draw_values(sheet, Anchor::Middle.area(row.middle(), row.width, height), &card.values, is_down);
    }
    write_lines(sheet, foot, &lines);
}

/// The number of values that have room side by side.
fn fitting_values(values: &[CardValue], width: f64) -> usize {
    let mut widest = 0.0_f64;
    for (n, value) in values.iter().enumerate() {
        widest = widest.max(Text::width_of(&value.text, Text::LEAST * Text::BOLD) * 1.15 + GAP);
        if widest * (n + 1) as f64 > width + GAP {
            return n;
        }
    }
    values.len()
}

fn draw_values(sheet: &mut Sheet, row: Area, values: &[CardValue], is_down: bool) {
    let shown = &values[..fitting_values(values, row.width)];
    let pitch = (row.width + GAP) / shown.len() as f64;
    for (n, value) in shown.iter().enumerate() {
        let state = if is_down && value.state == ValueState::Followed { ValueState::Context } else { value.state };
        let area = Area { left: row.left + pitch * n as f64, width: pitch - GAP, ..row };
        Value::new(&value.text, value.hue, state).draw(sheet, area);
    }
}

/// The lines that have room in an area, faults first. `value` stands for a box without room.
fn lines(card: &NodeCard, value: Option<&Line>, area: Area) -> Vec<Label> {
    let size = if area.height >= 36.0 && area.width >= 120.0 { 13.0 } else { Text::LEAST };
    let mut labels = Vec::new();
    let request = if area.height < 30.0 { card.brief_request.as_slice() } else { &card.request };
    for Line { wordings, role } in card.faults.iter().chain(value).chain(request).chain(&card.lines) {
        let plain = wordings.iter().map(|text| Label::new(text, size, *role));
        let flowed = plain.clone().map(|label| label.flowed(area.width));
        let free = area.height - height_of(&labels);
        labels.extend(fitting(plain.chain(flowed), area.width, free));
    }
    labels
}

fn height_of(lines: &[Label]) -> f64 {
    lines.iter().map(Label::height).sum()
}

fn write_lines(sheet: &mut Sheet, mut area: Area, lines: &[Label]) {
    for line in lines {
        let (row, rest) = area.split_top(line.height());
        sheet.write(line, row.middle(), Anchor::Middle);
        area = rest;
    }
}
