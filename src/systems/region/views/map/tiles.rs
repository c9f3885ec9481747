//! The tiles below the map: those of the finding, and the figures of the run.

use super::cards::strike;
use super::finding::Finding;
use super::{DATA, Frame, answers, figures, joined};
use crate::drawing::chip::{Chip, Fill};
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::layout::ViewOptions;
use crate::drawing::scene::{Anchor, Role};
use crate::drawing::sheet::Sheet;

/// The distance between tiles, pixels.
const GAP: f64 = 6.0;
/// The height of a row whose tiles have one line, pixels.
const STRIP: f64 = 28.0;

/// A write or a figure, with a few words on it.
pub(super) struct Tile {
    pub(super) value: String,
    pub(super) badge: Option<Chip>,
    /// The lines below the value, each in alternative wordings, longest first.
    pub(super) lines: Vec<Vec<String>>,
    pub(super) style: Style,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Style {
    Plain,
    Lasts,
    Lost,
    /// A placeholder, such as a user without an answer yet.
    Faint,
    /// A counter at zero, which a short picture leaves out.
    Zero,
}

impl Finding {
    /// The finding for screen readers.
    pub(super) fn text(&self) -> String {
        let tiles: Vec<String> = self.tiles.iter().map(Tile::text).collect();
        joined([&format!("{}.", self.title), &self.remark].into_iter().chain(&tiles), " ")
    }
}

/// The rows of the picture. A row without room has no height.
pub(super) struct Rows {
    pub(super) map: Area,
    heading: Area,
    tiles: Area,
    figures: Area,
}

/// Whether the finding and the figures stand in one row.
fn is_one_row(options: &ViewOptions) -> bool {
    options.is_short() && options.width >= 560.0 && options.height >= 220.0
}

fn slots(options: &ViewOptions) -> usize {
    ((options.width / 120.0) as usize).clamp(4, 6)
}

/// The number of tiles that a finding can have without displacing a figure.
pub(super) fn room(options: &ViewOptions) -> usize {
    slots(options) - if is_one_row(options) { 3 } else { 0 }
}

impl Rows {
    pub(super) fn new(options: &ViewOptions) -> Rows {
        let &ViewOptions { width, height, .. } = options;
        let (tiles, figures) = match height {
            _ if is_one_row(options) => (if height < 380.0 { 68.0 } else { 82.0 }, 0.0),
            _ if !options.is_short() => (if height < 540.0 { 62.0 } else { 82.0 }, 68.0),
            240.0.. => (58.0, STRIP),
            _ => (0.0, STRIP),
        };
        let mut top = height - 4.0;
        let [figures, tiles, heading] = [figures, tiles, if height < 380.0 { 0.0 } else { 18.0 }].map(|height: f64| {
            let row = Area { left: GAP, top: top - height, width: width - 2.0 * GAP, height };
            top -= height + height.min(5.0);
            row
        });
        Rows { map: Area { left: 0.0, top: 0.0, width, height: top.max(1.0) }, heading, tiles, figures }
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, finding: &Finding) {
        let (options, awaited) = (frame.options, answers::awaited(frame));
        let tiles = finding.tiles.iter().filter(|tile| tile.style != Style::Zero || !options.is_short());
        let mut tiles: Vec<&Tile> = tiles.take(slots(options)).collect();
        tiles.extend(awaited.iter().take(3_usize.saturating_sub(tiles.len())));
        let figures = figures::of(frame, finding);
        let is_shown = |at: &usize| figures[*at].1 || !options.is_short();
        let most = slots(options).saturating_sub(if is_one_row(options) { tiles.len() } else { 0 }).max(1);
        let (shown, numbers): (Vec<_>, Vec<_>) =
            (0..figures.len()).filter(is_shown).take(most).map(|at| (at, figures[at].0.tile())).unzip();
        sheet.describe(self.heading.union(self.tiles), || "finding".to_owned(), || finding.text());
        let is_empty = tiles.is_empty() && numbers.is_empty() && self.heading.height == 0.0;
        draw_heading(sheet, finding, if is_empty { self.tiles } else { self.heading });
        let areas = if is_one_row(options) {
            draw_row(sheet, tiles.iter().copied().chain(&numbers).collect(), self.tiles).into_iter().skip(tiles.len()).collect()
        } else {
            draw_row(sheet, tiles, self.tiles);
            draw_row(sheet, numbers.iter().collect(), self.figures)
        };
        // Screen readers also get the figures that are left out.
        for (at, (figure, _)) in figures.iter().enumerate() {
            let area = shown.iter().zip(&areas).find(|(own, _)| **own == at).map(|(_, area)| *area);
            figure.describe(sheet, area.unwrap_or(Area { height: 0.0, ..self.tiles }));
        }
    }
}

fn draw_heading(sheet: &mut Sheet, finding: &Finding, area: Area) {
    let mut at = Point::new(area.left + 2.0, area.middle().y);
    let labels = [Label::new(&finding.title, 14.0, Role::Ink).bold(), Label::new(&finding.remark, 13.0, Role::Muted)];
    for label in labels.into_iter().filter(|_| area.height > 0.0) {
        let label = Label::first_within([label], area.right() - at.x);
        sheet.write(&label, at, Anchor::Start);
        at.x += label.width() + 14.0;
    }
}

/// Draws tiles side by side and returns their areas. A strip has only those whose value and name fit.
fn draw_row(sheet: &mut Sheet, mut tiles: Vec<&Tile>, mut row: Area) -> Vec<Area> {
    let is_strip = row.height <= STRIP;
    let need = |tile: &Tile| GAP + if is_strip { tile.head_width(15.0) + 11.0 } else { 0.0 };
    let spare = |tiles: &[&Tile]| row.width + GAP - tiles.iter().map(|tile| need(tile)).sum::<f64>();
    while (spare(&tiles) < 0.0 || row.height == 0.0) && tiles.pop().is_some() {}
    let share = spare(&tiles) / tiles.len().max(if row.width < 540.0 { 1 } else { 3 }) as f64;
    let draw = |tile: &Tile| {
        let area = Area { width: need(tile) + share - GAP, ..row };
        tile.draw(sheet, area);
        row.left += area.width + GAP;
        area
    };
    tiles.into_iter().map(draw).collect()
}

impl Tile {
    pub(super) fn figure(value: String, meaning: String) -> Tile {
        Tile { value, badge: None, lines: vec![vec![meaning]], style: Style::Plain }
    }

    fn text(&self) -> String {
        let badge = self.badge.iter().map(|badge| &badge.text);
        format!("{}: {}.", self.value, joined(badge.chain(self.lines.iter().filter_map(|line| line.first())), ", "))
    }

    /// The width of the value in this font size, with the badge beside it.
    fn head_width(&self, size: f64) -> f64 {
        Label::new(&self.value, size, Role::Ink).bold().width() + self.badge.as_ref().map_or(0.0, |badge| badge.width() + 2.0)
    }

    fn draw(&self, sheet: &mut Sheet, area: Area) {
        let fill = match self.style {
            Style::Plain | Style::Zero => Fill::Solid(Role::Raised),
            Style::Lasts => Fill::Tinted(DATA),
            Style::Lost | Style::Faint => Fill::Dashed(Role::Line),
        };
        sheet.panel(area, fill);
        let is_strip = area.height <= STRIP;
        let margin = if area.width < 180.0 || is_strip { 5.0 } else { 10.0 };
        let inner = Area { left: area.left + margin, width: area.width - 2.0 * margin, ..area.inset(2.0) };
        let (head, rest) = inner.split_top(if is_strip { inner.height } else { (inner.height - 31.0).min(42.0) });
        let size = (head.height / 1.25).floor();
        let badge = self.badge.as_ref().filter(|_| is_strip || self.head_width(size * 0.8) <= head.width);
        let room = head.width - badge.map_or(0.0, |badge| badge.width() + 2.0);
        let (value, at) = (Label::new(&self.value, size, fill.ink()), Point::new(head.left, head.middle().y));
        let value = if matches!(fill, Fill::Dashed(_)) { value } else { value.bold() }.within(room);
        if self.style == Style::Lost {
            strike(sheet, &value, at)
        } else {
            sheet.write(&value, at, Anchor::Start)
        }
        if let Some(badge) = badge {
            // A figure's name follows its value, and a verdict stands at the edge.
            badge.draw(sheet, at.by(2.0 + if badge.fill == fill { value.width() } else { room }, 0.0), Anchor::Start);
        }
        self.draw_lines(sheet, rest, self.badge.as_ref().filter(|_| badge.is_none()));
    }

    /// Draws the lines that fit. A badge without room beside the value comes first, in place of one of them.
    fn draw_lines(&self, sheet: &mut Sheet, mut area: Area, badge: Option<&Chip>) {
        let size = if area.height < 35.0 { 12.0 } else { 13.0 };
        let label = |text: &String| Label::new(text, size, Role::Ink);
        let lines = self.lines.iter().skip(usize::from(badge.is_some() && self.lines.len() > 1));
        let lines = lines.map(|wordings| match &wordings[..] {
            [only] => label(only).flowed(area.width),
            _ => Label::first_within(wordings.iter().map(label), area.width),
        });
        let lines: Vec<_> = badge.map(|badge| label(&badge.text).bold().flowed(area.width)).into_iter().chain(lines).collect();
        for line in lines {
            if line.height() <= area.height && line.width() <= area.width + 3.0 {
                sheet.write(&line, area.corner().by(0.0, line.height() / 2.0), Anchor::Start);
                area = area.split_top(line.height()).1;
            }
        }
    }
}
