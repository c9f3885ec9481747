//! The card below the lanes: a table of A's and B's entries, and the verdict beside it.

use super::Frame;
use super::comparison::{Column, Comparison};
use netsplit_base::sorted;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Anchor, Role, Shape, Text};
use netsplit_drawing::sheet::Sheet;
use netsplit_toolkit::diagram::name_detail;
use std::cmp::Ordering;

/// The card's height at which its type has the full size, pixels.
const FULL_HEIGHT: f64 = 190.0;
/// The room for the number of columns that are left out, pixels.
const MORE_WIDTH: f64 = 28.0;

/// Draws the disc with the letter of A (0) or B (1).
pub(super) fn draw_letter(sheet: &mut Sheet, frame: &Frame<'_>, at: Point, radius: f64, letter: usize, is_solid: bool) {
    let (fill, rim, text) = if is_solid {
        (frame.hues[letter], Role::Ink, Role::OnEpoch)
    } else {
        (Role::Paper, frame.hues[letter], frame.hues[letter])
    };
    sheet.push(Shape::circle(at, radius).filled(fill).outlined(rim, (radius / 7.0).max(1.5)));
    sheet.write(&Label::new(frame.letters[letter], radius.round(), text).bold(), at, Anchor::Middle);
}

/// Draws the card.
pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, comparison: &Comparison, card: Area) {
    // A clock's name alone is only a title.
    let has_text = !comparison.headline.is_empty() || !comparison.reason.is_empty();
    if !comparison.rows.is_empty() || (has_text && !frame.has_heads) {
        sheet.panel(card, Fill::Solid(Role::Raised));
    }
    let scale = (card.height / FULL_HEIGHT).min(card.width / 1000.0).clamp(0.45, 1.0);
    let inner = card.inset(10.0 * scale);
    let mut rest = inner;
    if !comparison.rows.is_empty() {
        let gap = if frame.is_narrow() { 7.0 } else { 30.0 * scale };
        let right = draw_table(sheet, frame, comparison, inner, scale) + gap;
        let table = inner.split_left(right - gap - inner.left).0;
        name_detail(sheet, frame.input.options, table, "table", 0, &comparison.reason);
        let divider = Shape::line(Point::new(right, inner.top + 6.0), Point::new(right, inner.bottom() - 6.0));
        sheet.push(divider.outlined(Role::Line, 1.0).faded(0.5));
        rest = inner.split_left(right + gap - inner.left).1;
    }
    draw_verdict(sheet, frame, comparison, rest, scale);
    sheet.reserve(card);
}

/// Draws the rows of A and B, and returns the table's right edge.
fn draw_table(sheet: &mut Sheet, frame: &Frame<'_>, comparison: &Comparison, area: Area, scale: f64) -> f64 {
    let has_footer = !frame.is_narrow() && area.height >= 130.0;
    let line = if frame.is_low() { 2.0 } else { 14.0 + 8.0 * scale };
    let cell_height = ((area.height - line * if has_footer { 3.0 } else { 2.0 }) / 2.0).max(1.0);
    let row_y = |row: usize| area.top + line + cell_height / 2.0 + row as f64 * (cell_height + line);
    let radius = (17.0 * scale).max(9.0);
    let mut left = area.left + if frame.is_narrow() { 0.0 } else { 8.0 };
    let mut names_width: f64 = 0.0;
    for (row, [what, when]) in comparison.rows.iter().enumerate() {
        draw_letter(sheet, frame, Point::new(left + radius, row_y(row)), radius, row, true);
        if !frame.is_narrow() && !frame.is_low() {
            let label = Label::new(what, 15.0 * scale, Role::Ink).bold().within(170.0).line(when, 13.0 * scale, Role::Muted);
            sheet.write(&label, Point::new(left + 2.0 * radius + 10.0, row_y(row)), Anchor::Start);
            names_width = names_width.max(label.width() + 14.0);
        }
    }
    left += 2.0 * radius + 3.0 + names_width;
    let room = area.left + area.width * if frame.is_narrow() { 0.42 } else { 0.57 } - left;
    let texts = comparison.columns.iter().flat_map(|column| &column.values);
    let least = texts.map(|text| Text::width_of(text, Text::LEAST) * Text::BOLD + 12.0).fold(36.0, f64::max);
    let slots = |room: f64| ((room / least) as usize).max(2);
    let room = if comparison.columns.len() > slots(room) { room - MORE_WIDTH } else { room };
    let (columns, hidden) = fitting(&comparison.columns, slots(room));
    let widest = if columns.len() < 3 { 190.0 } else { 150.0 } * scale;
    let width = (room / columns.len().max(1) as f64).min(widest).max(least);
    let has_room = |column: &&Column| Text::width_of(&column.headings[0], Text::LEAST) < width - 4.0;
    let heading = usize::from(!columns.iter().all(has_room));
    for column in columns {
        let x = left + width / 2.0;
        if !frame.is_low() {
            let label = Label::new(&column.headings[heading], 13.0 * scale, Role::Muted).within(width - 2.0);
            sheet.write(&label, Point::new(x, area.top + line / 2.0 - 1.0), Anchor::Middle);
            draw_sign(sheet, column, Point::new(x, (row_y(0) + row_y(1)) / 2.0), width, 15.0 * scale);
        }
        let ahead = [Ordering::Greater, Ordering::Less].into_iter().position(|order| order == column.order);
        if let Some(letter) = ahead.filter(|_| has_footer) {
            let label =
                Label::new(frame.say("ahead", &[("letter", frame.letters[letter])]), 14.0 * scale, frame.hues[letter]).bold();
            if label.width() < width {
                sheet.write(&label, Point::new(x, area.bottom() - line / 2.0 + 2.0), Anchor::Middle);
            }
        }
        for (row, value) in column.values.iter().enumerate() {
            let half_width = (width - 4.0).min((102.0 * scale).max(least * 1.4)) / 2.0;
            let cell = Area::around(Point::new(x, row_y(row)), half_width, cell_height / 2.0);
            let fill = if ahead == Some(row) { Fill::Solid(frame.hues[row]) } else { Fill::Hollow(Role::Line) };
            let label = Label::new(value, (cell.height * 0.66).round(), fill.ink()).bold().within(cell.width - 6.0);
            sheet.panel(cell, fill);
            sheet.write(&label, cell.middle(), Anchor::Middle);
        }
        left += width;
    }
    if hidden > 0 {
        let label = Label::new(format!("+{hidden}"), Text::LEAST, Role::Muted);
        sheet.write(&label, Point::new(left + MORE_WIDTH / 2.0, (row_y(0) + row_y(1)) / 2.0), Anchor::Middle);
        left += MORE_WIDTH;
    }
    left
}

/// The columns for this many slots, and the number of those left out. The columns that decide the order are always among them.
fn fitting(all: &[Column], slots: usize) -> (Vec<&Column>, usize) {
    let shown = all.len().min(slots);
    let first = |order| all.iter().position(|column| column.order == order);
    let deciding = [first(Ordering::Greater), first(Ordering::Less)];
    let mut indexes: Vec<usize> = (0..all.len()).collect();
    sorted::sort_by_key(&mut indexes, |at| (!deciding.contains(&Some(*at)), all[*at].order == Ordering::Equal, *at));
    ((0..all.len()).filter(|at| indexes[..shown].contains(at)).map(|at| &all[at]).collect(), all.len() - shown)
}

/// Writes `2 > 1` between the two cells of a column, or only the sign if that is too wide.
fn draw_sign(sheet: &mut Sheet, column: &Column, at: Point, width: f64, size: f64) {
    let [a, b] = &column.values[..] else { return };
    let sign = match column.order {
        Ordering::Greater => ">",
        Ordering::Equal => "=",
        Ordering::Less => "<",
    };
    let full = Label::new(format!("{a} {sign} {b}"), size, Role::Ink).bold();
    sheet.write(&if full.width() < width { full } else { Label::new(sign, 14.0, Role::Ink).bold() }, at, Anchor::Middle);
}

fn draw_verdict(sheet: &mut Sheet, frame: &Frame<'_>, comparison: &Comparison, area: Area, scale: f64) {
    let Comparison { claim, headline, reason, is_violation, .. } = comparison;
    let alarm = |usual| if *is_violation { Role::Violated } else { usual };
    let large = ((if claim.is_empty() { 54.0 } else { 42.0 }) * scale).round();
    let label = Label::new(claim, (24.0 * scale).round().max(14.0), alarm(Role::Muted)).bold().within(area.width);
    let role = if claim.is_empty() { alarm(Role::Ink) } else { Role::Ink };
    // A long headline takes two lines instead of a small size.
    let size = (large * 0.75).round();
    let is_long = Text::width_of(headline, size) * Text::BOLD > area.width && claim.is_empty();
    let label = match headline.match_indices(' ').find(|(at, _)| is_long && 2 * at >= headline.len()) {
        Some((at, _)) => [&headline[..at], &headline[at + 1..]]
            .into_iter()
            .fold(label, |label, line| label.line(line, size, role).bold().within(area.width)),
        None => label.line(headline, large, role).bold().within(area.width),
    };
    let size = (17.0 * scale).round().max(Text::LEAST);
    let role = if headline.is_empty() { Role::Muted } else { Role::Ink };
    let with_reason = label.clone().wrapped(reason, size, role, area.width, usize::MAX);
    let mut label = if with_reason.height() <= area.height + 6.0 { with_reason } else { label };
    let hint = Label::new(frame.word("hint.two"), Text::LEAST, Role::Muted);
    let wants_hint = frame.has_hints && comparison.rows.len() == 2 && frame.only.is_none();
    if wants_hint && !frame.is_narrow() && label.height() + 24.0 < area.height && hint.width() < area.width {
        sheet.write(&hint, Point::new(area.right() - 4.0, area.bottom() - 6.0), Anchor::End);
        label = label.line(" ", Text::LEAST, Role::Muted);
    }
    let (at, anchor) = match comparison.rows.is_empty() {
        true => (area.middle(), Anchor::Middle),
        false => (Point::new(area.left, area.middle().y), Anchor::Start),
    };
    sheet.write(&label, at, anchor);
    if !headline.is_empty() {
        name_detail(sheet, frame.input.options, label.area(at, anchor), "result", 0, headline);
    }
}
