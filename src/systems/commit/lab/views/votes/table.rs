//! The table of participants by vote, decision and lock, and the cards that it consists of.

use super::layout::{Layout, ROWS};
use super::state::{Fact, Frame, Style};
use netsplit_base::NodeId;
use netsplit_drawing::card::{Card, PADDING};
use netsplit_drawing::geometry::Area;
use netsplit_drawing::label::{Label, fitting};
use netsplit_drawing::scene::{Anchor, Role, Text};
use netsplit_drawing::sheet::Sheet;

const HEADINGS: [&str; ROWS] = ["row.vote", "row.decision", "row.lock"];

/// A participant's cells, from the top.
pub(super) fn column(frame: &Frame<'_>, participant: NodeId) -> [Fact; ROWS] {
    [frame.vote(participant), frame.decision(participant), frame.lock(participant)]
}

/// A participant's cells in words.
pub(super) fn column_text(frame: &Frame<'_>, participant: NodeId) -> String {
    let cells = HEADINGS.iter().zip(column(frame, participant));
    cells.map(|(heading, fact)| format!("{}: {}", frame.text(heading, &[]), fact.text())).collect::<Vec<_>>().join(". ")
}

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, layout: &Layout) {
    for (row, heading) in HEADINGS.into_iter().enumerate() {
        let area = layout.heading(row);
        // The lock's cells name their own transactions.
        let is_named = frame.has_two_transactions() && heading != "row.lock";
        let wordings = [if is_named { format!("{heading}.of") } else { heading.to_owned() }, heading.to_owned()];
        let title = |size| wordings.each_ref().map(|key| Label::new(frame.text(key, &[]), size, Role::Ink));
        let label = if layout.is_narrow || area.height < 40.0 {
            Label::first_within(title(Text::LEAST), area.width)
        } else {
            let large = Label::first_within(title(17.0).map(Label::bold), area.width);
            large.line(frame.text(&format!("{heading}.about"), &[]), 13.0, Role::Muted).within(area.width)
        };
        sheet.write(&label, area.corner().by(0.0, area.height / 2.0), Anchor::Start);
    }
    for participant in frame.participants() {
        for (row, fact) in column(frame, participant).iter().enumerate() {
            draw_card(sheet, frame, layout.cell(row, participant), fact);
        }
    }
}

/// Draws a fact's card, with as many of its small lines as fit.
pub(super) fn draw_card(sheet: &mut Sheet, frame: &Frame<'_>, area: Area, fact: &Fact) {
    let (fill, size) = (fact.fill(frame.hue()), if area.height > 62.0 { 14.0 } else { Text::LEAST });
    let [above, below] = [&fact.above, &fact.below].map(|text| Label::new(text, size, fill.ink()));
    let main = Label::new(&fact.main, (area.height * 0.32).floor().min(22.0), fill.ink());
    let main =
        fitting([main.clone().bold()], area.width - PADDING, f64::MAX).filter(|_| fact.style != Style::Empty).unwrap_or(main);
    let is_first = fact.above.is_empty() || above.height() + main.height() + 3.0 > area.height;
    let (title, lines) = if is_first { (main, vec![below]) } else { (above, vec![main, below]) };
    Card { lines, ..Card::new(fill, title) }.draw(sheet, area, Anchor::Middle);
}
