//! The decisive quantity of a view, large, on a card.

use super::chip::Fill;
use super::geometry::{Area, Point};
use super::label::Label;
use super::scene::{Anchor, Role, Shape, Text};
use super::sheet::Sheet;
use super::text::wrap;

/// The least height of a card whose lines are stacked, pixels. In a lower card they stand beside the value.
const STACKED_FROM: f64 = 120.0;
/// The room for the violation sign, pixels.
const SIGN: f64 = 26.0;

/// A quantity and what it means.
#[derive(Clone, Debug, Default)]
pub(crate) struct Figure {
    /// The quantity's name: `Balance`.
    pub(crate) title: String,
    pub(crate) value: String,
    /// A lost value, struck through beside the present one; may be empty.
    pub(crate) struck: String,
    /// The finding in a few bold words: `Charged twice`; may be empty.
    pub(crate) finding: String,
    /// A further remark, shown if there is room: `It should be 5.`
    pub(crate) remark: String,
    /// True if the value shows a violation, which makes the card red.
    pub(crate) is_violated: bool,
}

impl Figure {
    /// The figure as one text for screen readers.
    pub(crate) fn text(&self) -> String {
        let head = format!("{}: {}", self.title, self.value);
        let parts = [&head, &self.finding, &self.remark].into_iter().filter(|part| !part.is_empty());
        parts.map(|part| format!("{}.", part.trim_end_matches('.'))).collect::<Vec<_>>().join(" ")
    }

    /// Draws the card, with the id `figure`. A column of 200 by 180 pixels suits it, and so does a strip 56 pixels high.
    pub(crate) fn draw(&self, sheet: &mut Sheet, area: Area) {
        if self.is_violated {
            sheet.panel(area, Fill::Tinted(Role::Violated));
            sheet.violation_sign(Point::new(area.right() - 18.0, area.top + 18.0));
        } else {
            sheet.panel(area, Fill::Solid(Role::Raised));
        }
        sheet.reserve(area);
        sheet.describe(area, || "figure".to_owned(), || self.text());
        if area.height >= STACKED_FROM { self.draw_stacked(sheet, area.inset(12.0)) } else { self.draw_beside(sheet, area) }
    }

    fn role(&self) -> Role {
        if self.is_violated { Role::Violated } else { Role::Ink }
    }

    fn title_room(&self, width: f64) -> f64 {
        if self.is_violated { width - SIGN } else { width }
    }

    fn draw_stacked(&self, sheet: &mut Sheet, inner: Area) {
        let title = Label::new(&self.title, 15.0, Role::Ink).bold().within(self.title_room(inner.width));
        sheet.write(&title, inner.corner().by(0.0, 7.0), Anchor::Start);
        let lines = wrap(&self.finding, 14.0 * Text::BOLD, inner.width, 3);
        let add = |label: Label, line| label.line(line, 14.0, self.role()).bold().within(inner.width);
        let finding = lines.into_iter().fold(Label::new("", 14.0, Role::Ink), add);
        let whole = finding.clone().wrapped(&self.remark, 13.0, Role::Ink, inner.width, 2);
        let foot = if inner.height - whole.height() >= 62.0 { whole } else { finding };
        sheet.write(&foot, Point::new(inner.left, inner.bottom() - foot.height() / 2.0), Anchor::Start);
        let (_, below) = inner.split_top(18.0);
        self.draw_value(sheet, below.split_top(below.height - foot.height()).0);
    }

    fn draw_beside(&self, sheet: &mut Sheet, area: Area) {
        let inner = Area { left: area.left + 10.0, width: area.width - 18.0, ..area };
        let left = self.draw_value(sheet, inner.split_left(inner.width * 0.45).0.inset(2.0)) + 10.0;
        let room = self.title_room(inner.right() - left);
        let title = Label::new(&self.title, 13.0, Role::Ink).within(room);
        let finding = title.line(&self.finding, 14.0, self.role()).bold().within(room);
        let whole = finding.clone().wrapped(&self.remark, 12.0, Role::Ink, room, 2);
        let label = if whole.height() <= area.height - 4.0 { whole } else { finding };
        sheet.write(&label, Point::new(left, area.middle().y), Anchor::Start);
    }

    /// Draws the value as large as the area allows, and returns its right edge.
    fn draw_value(&self, sheet: &mut Sheet, area: Area) -> f64 {
        let size = (area.height / 1.25).min(76.0).floor();
        let struck = Label::new(&self.struck, (size * 0.45).floor(), Role::Muted).within(area.width * 0.35);
        let room = area.width - if self.struck.is_empty() { 0.0 } else { struck.width() + 8.0 };
        let value = Label::new(&self.value, size, self.role()).bold().within(room);
        let at = Point::new(area.left, area.middle().y);
        sheet.write(&value, at, Anchor::Start);
        if self.struck.is_empty() {
            return at.x + value.width();
        }
        let at = at.by(value.width() + 8.0, (value.height() - struck.height()) * 0.25);
        sheet.write(&struck, at, Anchor::Start);
        sheet.push(Shape::line(at.by(-2.0, 0.0), at.by(struck.width() + 2.0, 0.0)).outlined(Role::Muted, 2.0));
        at.x + struck.width()
    }
}
