//! The log as seen from outside: a card for each slot, and the arrow of execution that stops at a hole.

use super::facts::Facts;
use super::layout::Layout;
use super::{Frame, command, write_left, write_remarked};
use crate::core::value::SlotNumber;
use netsplit_drawing::chip::Fill;
use netsplit_drawing::frame::ViewFrame;
use netsplit_drawing::geometry::{Area, Point};
use netsplit_drawing::label::Label;
use netsplit_drawing::scene::{Dash, Role, Shape};
use netsplit_drawing::sheet::{Sheet, rounded};

pub(super) fn draw(sheet: &mut Sheet, frame: &Frame<'_>, facts: &Facts<'_>, layout: &Layout) {
    for (key, row) in [("execution", layout.execution), ("log", layout.chosen), ("votes", layout.heading)] {
        let label = Label::new(frame.word(key), (10.0 * layout.page.scale).floor(), Role::Ink).bold();
        write_left(sheet, &label.within(layout.gutter - 6.0), row);
    }
    for slot in layout.slots.clone() {
        if facts.is_or_was_hole(slot) {
            let band = || rounded(layout.column(slot, layout.chosen.union(layout.servers)), 8.0);
            sheet.push(band().filled(Role::Ink).faded(0.08));
            sheet.push(band().stroked(Role::Ink, 1.5, Dash::Dashed));
        }
        draw_card(sheet, frame, facts, slot, layout.cell(slot, layout.chosen));
    }
    draw_execution(sheet, frame, facts, layout);
}

fn draw_card(sheet: &mut Sheet, frame: &Frame<'_>, facts: &Facts<'_>, slot: SlotNumber, area: Area) {
    let (round, is_hole) = (facts.votes.chosen(slot), facts.is_or_was_hole(slot));
    let (text, fill) = match round {
        Some(round) => (command(round.proposal.value), Fill::Solid(Role::epoch(round.ballot))),
        None if is_hole => (frame.word("hole"), Fill::Hatched),
        None => (String::new(), Fill::Dashed(Role::Line)),
    };
    let key = match round {
        None => "open",
        Some(_) if slot > facts.votes.holes.complete => "blocked",
        Some(_) if is_hole => "filled",
        Some(_) => "chosen",
    };
    let remarks = [key, &format!("{key}.short")].map(|key| frame.numbered(key, round.map_or(0, |round| round.ballot)));
    let title = frame.numbered("slot", slot);
    let label = Label::new(&title, (area.height * 0.15).floor().min(15.0), fill.ink());
    let label = label.line(&text, (area.height * 0.32).floor(), fill.ink()).bold().within(area.width - 8.0);
    sheet.panel(area, fill);
    write_remarked(sheet, label, &remarks, fill.ink(), area);
    let state = || if text.is_empty() { remarks[0].clone() } else { format!("{text}, {}", remarks[0]) };
    sheet.describe(area, || format!("slot:{slot}"), || format!("{title}: {}", state()));
}

fn draw_execution(sheet: &mut Sheet, frame: &Frame<'_>, facts: &Facts<'_>, layout: &Layout) {
    let (row, executed) = (layout.execution, facts.executed());
    if executed >= layout.slots.start {
        let (left, last) = (layout.cell(layout.slots.start, row).left, layout.cell(executed.min(layout.slots.end - 1), row));
        let (tip, half) = (Point::new(last.right(), row.middle().y), row.height / 2.0 - 1.0);
        let height = (half * 1.4).max(15.0);
        let shaft = Area { left, top: tip.y - height / 2.0, width: tip.x - half * 0.6 - left, height };
        sheet.push(Shape::polygon(vec![tip, tip.by(-half, -half), tip.by(-half, half)]).filled(Role::Ink));
        sheet.span(shaft, Fill::Solid(Role::Ink), &[&frame.word("executed"), "✓"]);
        sheet.describe(shaft, || "execution".to_owned(), || frame.numbered("executed.long", executed));
    }
    if let Some(hole) = facts.votes.holes.open() {
        let column = layout.column(hole, row);
        let wall = column.corner();
        sheet.push(Shape::line(wall, Point::new(wall.x, layout.chosen.bottom())).outlined(Role::Ink, 4.0));
        let label = Label::new(frame.word("stops"), (10.0 * layout.page.scale).floor(), Role::Ink).bold();
        write_left(sheet, &Label::first_within([label], row.right() - wall.x - 8.0), column.split_left(8.0).1);
    }
}
