//! The decisive figure and the verdict: a card beside the lanes or, on a narrow stage, a strip below them.

use super::Painter;
use crate::drawing::figure::Figure;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::sheet::{Sheet, rounded};

/// The room for the sign of a violation, pixels.
const SIGN: f64 = 22.0;

/// The color of a card's value and finding, and the room for its sign.
fn look(card: &Figure) -> (Role, f64) {
    if card.is_violated { (Role::Violated, SIGN) } else { (Role::Ink, 0.0) }
}

fn draw_box(sheet: &mut Sheet, card: &Figure, area: Area) {
    if card.is_violated {
        sheet.push(rounded(area, 8.0).filled(Role::Violated).faded(0.07));
        sheet.push(rounded(area, 8.0).outlined(Role::Violated, 1.25));
        sheet.violation_sign(Point::new(area.right() - 16.0, area.top + 19.0));
    } else {
        sheet.push(rounded(area, 8.0).filled(Role::Raised));
    }
    sheet.describe(area, || "figure".to_owned(), || card.text());
}

fn write_struck(sheet: &mut Sheet, label: &Label, at: Point) {
    if label.width() > 0.0 {
        sheet.write(label, at, Anchor::Start);
        sheet.push(Shape::line(at.by(-3.0, 1.0), at.by(label.width() * 0.95 + 3.0, 1.0)).outlined(Role::Muted, 1.5));
    }
}

impl Painter<'_> {
    /// Draws the card in the middle of its column, as high as its lines are.
    pub(super) fn draw_card(&self, sheet: &mut Sheet, card: &Figure) {
        let (column, font, (role, sign)) = (self.layout.card, self.layout.font, look(card));
        let (pad, width) = (font - 3.0, column.width - 2.0 * (font - 3.0));
        let title = Label::new(&card.title, font, Role::Ink).bold().flowed(width - sign + 2.0).within(width + pad);
        let value = Label::new(&card.value, font * 3.0, role).bold().flowed(width - 4.0);
        let struck = Label::first_within([Label::new(&card.struck, font * 1.7, Role::Muted)], width);
        let finding = Label::default().paragraph(&card.finding, font, role, true, width);
        let finding = finding.paragraph(&card.remark, font - 1.0, Role::Ink, false, width);
        let is_beside = value.width() + 16.0 + struck.width() <= width;
        let below = if is_beside { 0.0 } else { struck.height() };
        let height = title.height() + value.height() + below + finding.height() + 2.0 * pad + 4.0;
        let area = Area { top: self.layout.plot.middle().y - height / 2.0, height, ..column };
        draw_box(sheet, card, area);
        let mut top = area.top + pad;
        let mut next = |height: f64| {
            top += height;
            Point::new(area.left + pad, top - height / 2.0)
        };
        sheet.write(&title, next(title.height()), Anchor::Start);
        let [at, under] = [value.height() + 2.0, below].map(&mut next);
        sheet.write(&value, at, Anchor::Start);
        write_struck(sheet, &struck, if is_beside { at.by(value.width() + 16.0, 4.0) } else { under });
        sheet.write(&finding, next(finding.height() + 2.0), Anchor::Start);
    }

    /// Draws the value, and beside it the title above the finding. The value gets the room that they leave.
    pub(super) fn draw_strip(&self, sheet: &mut Sheet, card: &Figure) {
        let (area, (role, sign)) = (self.layout.card, look(card));
        draw_box(sheet, card, area);
        let width = area.width - 28.0 - sign;
        let (title, finding) = (Label::new(&card.title, 12.0, Role::Ink).bold(), Label::new(&card.finding, 12.0, role).bold());
        let room = (width - title.width().max(finding.width())).max(width * 0.25);
        let struck = Label::first_within([Label::new(&card.struck, 15.0, Role::Muted)], room * 0.36 - 8.0);
        let struck_width = if struck.width() > 0.0 { struck.width() + 10.0 } else { 0.0 };
        let value = Label::first_within([Label::new(&card.value, 24.0, role).bold()], room - struck_width);
        let at = Point::new(area.left + 10.0, area.middle().y);
        sheet.write(&value, at, Anchor::Start);
        write_struck(sheet, &struck, at.by(value.width() + 10.0, 1.0));
        let used = value.width() + struck_width;
        let both = title.clone().line(&card.finding, 12.0, role).bold();
        let wordings = [both, finding.flowed(width - used), title.flowed(width - used)];
        let fits = |label: &Label| label.width() > 0.0 && label.width() <= width - used + 0.5 && label.height() < area.height;
        sheet.write(&wordings.into_iter().find(fits).unwrap_or_default(), at.by(used + 12.0, 0.0), Anchor::Start);
    }
}
