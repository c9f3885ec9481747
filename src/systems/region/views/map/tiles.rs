//! Draws a finding: a heading, and tiles side by side.

use super::cards::strike;
use super::finding::Finding;
use super::state::Badge;
use super::{DATA, joined};
use crate::drawing::chip::Fill;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role, Text};
use crate::drawing::sheet::Sheet;

/// The height of a line of small text, pixels.
const LINE: f64 = 15.0;
/// The greatest width of a tile, pixels.
const WIDEST: f64 = 280.0;

/// A write or a figure, with a few words on it.
pub(super) struct Tile {
    pub(super) value: String,
    pub(super) badge: Option<Badge>,
    /// The lines below the value, each in alternative wordings, longest first.
    pub(super) lines: Vec<Vec<String>>,
    pub(super) style: Style,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Style {
    Plain,
    Lasts,
    Lost,
}

impl Finding {
    /// The finding for screen readers.
    pub(super) fn text(&self) -> String {
        let tiles: Vec<String> = self.tiles.iter().map(Tile::text).collect();
        joined([&format!("{}.", self.title), &self.remark].into_iter().chain(&tiles), " ")
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, area: Area) {
        sheet.describe(area, || "finding".to_owned(), || self.text());
        let is_low = area.height < 100.0;
        let title = Label::new(&self.title, if is_low { 13.0 } else { 15.0 }, Role::Ink).bold().within(area.width);
        let (head, mut rest) = area.split_top(if is_low { 18.0 } else { 24.0 });
        let at = Point::new(area.left, head.middle().y - 1.0);
        sheet.write(&title, at, Anchor::Start);
        let remark = Label::new(&self.remark, 12.0, Role::Muted);
        if title.width() + 14.0 + remark.width() <= area.width && !self.tiles.is_empty() {
            sheet.write(&remark, at.by(title.width() + 14.0, 1.0), Anchor::Start);
        } else if !is_low || self.tiles.is_empty() {
            sheet.write(&remark.within(area.width), rest.corner().by(0.0, 5.0), Anchor::Start);
            rest = rest.split_top(LINE + 2.0).1;
        }
        let gap = if area.width < 400.0 { 5.0 } else { 9.0 };
        let width = ((area.width + gap) / self.tiles.len().max(1) as f64 - gap).min(WIDEST);
        for tile in &self.tiles {
            tile.draw(sheet, Area { width, ..rest });
            rest.left += width + gap;
        }
    }
}

impl Tile {
    pub(super) fn figure(value: String, meaning: String) -> Tile {
        Tile { value, badge: None, lines: vec![vec![meaning]], style: Style::Plain }
    }

    fn text(&self) -> String {
        let badge = self.badge.iter().map(|badge| &badge.text);
        format!("{}: {}.", self.value, joined(badge.chain(self.lines.iter().filter_map(|line| line.first())), ", "))
    }

    fn draw(&self, sheet: &mut Sheet, area: Area) {
        let (style, role) = match self.style {
            Style::Plain => (Fill::Solid(Role::Raised), Role::Ink),
            Style::Lasts => (Fill::Tinted(DATA), DATA),
            Style::Lost => (Fill::Dashed(Role::Line), Role::Muted),
        };
        sheet.panel(area, style);
        let margin = if area.width < 200.0 { 6.0 } else { 14.0 };
        let (left, width) = (area.left + margin, area.width - 2.0 * margin);
        let lines = if area.height < 56.0 { 1 } else { 2 };
        let badge = self.badge.as_ref().filter(|badge| badge.width() < width * 0.55);
        let foot = self.foot(width, lines, if area.height < 90.0 { 12.0 } else { 14.0 }, badge.is_some());
        let bottom = area.bottom() - if area.height < 80.0 { 2.0 } else { 8.0 };
        // The values of all tiles stand on one line.
        let top = bottom - foot.height().max(LINE * lines as f64);
        sheet.write(&foot, Point::new(left, top + foot.height() / 2.0), Anchor::Start);

        let height = top - area.top - 2.0;
        let at = Point::new(left, area.top + 3.0 + height / 2.0);
        badge.inspect(|badge| badge.draw(sheet, at.by(width - badge.width(), 0.0)));
        let room = width - badge.map_or(0.0, |badge| badge.width() + 6.0);
        let value = Label::new(&self.value, (height / 1.3).floor().min(36.0), role);
        match self.style {
            Style::Lost => strike(sheet, &value.within(room), at),
            _ => sheet.write(&value.bold().within(room), at, Anchor::Start),
        }
    }

    /// The lines below the value. A single text may wrap, and a badge without room takes the place of the first line.
    fn foot(&self, width: f64, most: usize, size: f64, has_badge: bool) -> Label {
        let label = Label::new("", size, Role::Ink);
        if let [only] = &self.lines[..] {
            return label.wrapped(&only[0], 12.0, Role::Ink, width, most);
        }
        let verdict = self.badge.as_ref().filter(|_| !has_badge).map(|badge| vec![badge.text.clone()]);
        verdict.iter().chain(self.lines.iter().skip(usize::from(verdict.is_some()))).take(most).fold(label, |label, wordings| {
            let text = wordings.iter().find(|text| Text::width_of(text, Text::LEAST) <= width).or(wordings.last());
            label.line(text.cloned().unwrap_or_default(), size, Role::Ink).within(width)
        })
    }
}
