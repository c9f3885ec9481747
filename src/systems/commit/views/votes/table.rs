//! The table of participants by vote, decision and lock, and the cards that it consists of.

use super::layout::{Layout, ROWS};
use super::state::{Card, Frame, Style};
use crate::base::NodeId;
use crate::drawing::geometry::Area;
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Dash, Role, Shape, Text};
use crate::drawing::sheet::Sheet;

const HEADINGS: [&str; ROWS] = ["row.vote", "row.decision", "row.lock"];

/// A participant's cells, from the top.
pub(super) fn column(frame: &Frame<'_>, participant: NodeId) -> [Card; ROWS] {
    [frame.vote(participant), frame.decision(participant), frame.lock(participant)]
}

/// A participant's cells in words.
pub(super) fn column_text(frame: &Frame<'_>, participant: NodeId) -> String {
    let cells = HEADINGS.iter().zip(column(frame, participant));
    cells.map(|(heading, card)| format!("{}: {}", frame.text(heading, &[]), card.text())).collect::<Vec<_>>().join(". ")
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    for (row, heading) in HEADINGS.into_iter().enumerate() {
        let area = layout.heading(row);
        let label = if layout.is_narrow || area.height < 40.0 {
            Label::new(frame.text(heading, &[]), Text::LEAST, Role::Ink).within(area.width)
        } else {
            let title = Label::new(frame.text(heading, &[]), 17.0, Role::Ink).bold().within(area.width);
            title.line(frame.text(&format!("{heading}.about"), &[]), 13.0, Role::Muted).within(area.width)
        };
        sheet.write(&label, area.corner().by(0.0, area.height / 2.0), Anchor::Start);
    }
    for participant in frame.participants() {
        for (row, card) in column(frame, participant).iter().enumerate() {
            draw_card(sheet, frame, layout.cell(row, participant), card);
        }
    }
}

/// Draws a card, with as many of its small lines as fit.
pub(super) fn draw_card(sheet: &mut Sheet, frame: &Frame<'_>, area: Area, card: &Card) {
    let (color, shape) = (card.color(frame), Shape::rect(area.corner(), area.width, area.height, 6.0));
    let (shape, main, small) = match card.style {
        Style::Empty => (shape.filled(Role::Paper).stroked(Role::Line, 1.0, Dash::Dashed), color, Role::Muted),
        Style::Open => (shape.filled(Role::Paper).outlined(color, 2.0), color, Role::Ink),
        Style::Negative => (shape.filled(Role::Raised).outlined(Role::Line, 1.0), color, Role::Muted),
        Style::Saved | Style::Violated => (shape.filled(color), Role::OnEpoch, Role::OnEpoch),
        Style::Locked => (shape.filled(color), Role::Paper, Role::Paper),
    };
    sheet.push(shape);
    sheet.reserve(area);
    let (width, small_size) = (area.width - 6.0, if area.height > 56.0 && area.width > 160.0 { 14.0 } else { Text::LEAST });
    let fits = |text: &str, lines: f64| area.height >= lines * 15.0 && Text::width_of(text, small_size) <= width;
    let above = if fits(&card.above, 3.0) { &card.above } else { "" };
    let below = if fits(&card.below, 2.0) { &card.below } else { "" };
    let taken = [above, below].iter().filter(|line| !line.is_empty()).count() as f64 * small_size * 1.25;
    let size = ((area.height - taken) / 1.25).min(area.height * 0.32).clamp(Text::LEAST, 32.0);
    let label = Label::new(above, small_size, small).line(&card.main, size, main);
    let is_bold = card.style != Style::Empty && Text::width_of(&card.main, Text::LEAST) * Text::BOLD <= width;
    let label = if is_bold { label.bold() } else { label }.within(width);
    sheet.write(&label.line(below, small_size, small), area.middle(), Anchor::Middle);
}
