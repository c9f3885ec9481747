//! The decisive figure and the verdict: a card beside the lanes or, on a narrow stage, a strip below them.

use super::Painter;
use crate::figure::Figure;
use crate::geometry::{Area, Point};
use crate::label::Label;
use crate::scene::{Anchor, Role, Shape};
use crate::sheet::{Sheet, rounded};

/// The room for the sign of a violation, pixels.
const SIGN: f64 = 22.0;

/// The color of a card's value and finding.
fn ink(card: &Figure) -> Role {
    if card.is_violated { Role::Violated } else { Role::Ink }
}

fn sign_width(card: &Figure) -> f64 {
    if card.is_violated { SIGN } else { 0.0 }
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
    /// Draws the card with the run's result, centered in its column: the title, the value with any lost value struck through, and
    /// the finding. The card is as high as these texts.
    pub(super) fn draw_card(&self, sheet: &mut Sheet, card: &Figure) {
        const STRUCK_GAP: f64 = 16.0;
        const ROW_GAP: f64 = 2.0;
        let column = self.layout.card;
        let font = self.layout.font;
        let role = ink(card);
        let pad = font - 3.0;
        let width = column.width - 2.0 * pad;
        let title = Label::new(&card.title, font, Role::Ink).bold().flowed(width - sign_width(card) + 2.0).within(width + pad);
        let value = Label::new(&card.value, font * 3.0, role).bold().flowed(width - 4.0);
        let struck = Label::first_within([Label::new(&card.struck, font * 1.7, Role::Muted)], width);
        let finding = Label::default().paragraph(&card.finding, font, role, true, width);
        let finding = finding.paragraph(&card.remark, font - 1.0, Role::Ink, false, width);

        // The struck value gets a row of its own only if it has no room beside the value.
        let is_beside = value.width() + STRUCK_GAP + struck.width() <= width;
        let struck_row = if is_beside { 0.0 } else { struck.height() };
        let height = title.height() + value.height() + struck_row + finding.height() + 2.0 * pad + 2.0 * ROW_GAP;
        let area = Area { top: self.layout.plot.middle().y - height / 2.0, height, ..column };

        draw_box(sheet, card, area);
        let mut top = area.top + pad;
        let mut next_row = |height: f64| {
            top += height;
            Point::new(area.left + pad, top - height / 2.0)
        };
        sheet.write(&title, next_row(title.height()), Anchor::Start);
        let at = next_row(value.height() + ROW_GAP);
        let under = next_row(struck_row);
        sheet.write(&value, at, Anchor::Start);
        write_struck(sheet, &struck, if is_beside { at.by(value.width() + STRUCK_GAP, 4.0) } else { under });
        sheet.write(&finding, next_row(finding.height() + ROW_GAP), Anchor::Start);
    }

    /// Draws the card with the run's result as a flat strip, for a narrow stage. The value and any lost value are on the left.
    /// Beside them are the title and the finding, or only one of the two if both do not fit.
    pub(super) fn draw_strip(&self, sheet: &mut Sheet, card: &Figure) {
        const PADDING: f64 = 10.0;
        const MARGINS: f64 = 28.0;
        const VALUES_SHARE_MIN: f64 = 0.25;
        const STRUCK_SHARE_MAX: f64 = 0.36;
        const STRUCK_GAP: f64 = 10.0;
        const TITLE_GAP: f64 = 12.0;
        let area = self.layout.card;
        let role = ink(card);
        let width = area.width - MARGINS - sign_width(card);
        let title = Label::new(&card.title, 12.0, Role::Ink).bold();
        let finding = Label::new(&card.finding, 12.0, role).bold();

        let room = (width - title.width().max(finding.width())).max(width * VALUES_SHARE_MIN);
        let struck = Label::first_within([Label::new(&card.struck, 15.0, Role::Muted)], room * STRUCK_SHARE_MAX - 8.0);
        let struck_width = if struck.width() > 0.0 { struck.width() + STRUCK_GAP } else { 0.0 };
        let value = Label::first_within([Label::new(&card.value, 24.0, role).bold()], room - struck_width);

        let used = value.width() + struck_width;
        let both = title.clone().line(&card.finding, 12.0, role).bold();
        let wordings = [both, finding.flowed(width - used), title.flowed(width - used)];
        let fits = |label: &Label| label.width() > 0.0 && label.width() <= width - used + 0.5 && label.height() < area.height;
        let caption = wordings.into_iter().find(fits).unwrap_or_default();

        let at = Point::new(area.left + PADDING, area.middle().y);
        draw_box(sheet, card, area);
        sheet.write(&value, at, Anchor::Start);
        write_struck(sheet, &struck, at.by(value.width() + STRUCK_GAP, 1.0));
        sheet.write(&caption, at.by(used + TITLE_GAP, 0.0), Anchor::Start);
    }
}
