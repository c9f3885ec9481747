//! A region's card: its name and badges, a row for each key, and a remark.

use super::finding::Finding;
use super::state::{self, Badge, BadgeKind};
use super::values::{Row, Style};
use super::{DATA, Frame, joined};
use crate::contract::keys;
use crate::drawing::chip::Fill;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::Label;
use crate::drawing::scene::{Anchor, Role, Shape};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::Sheet;
use crate::systems::router::core::places::PLACES;

/// The least width of a card whose badges stand beside its name, and whose rows have one line. Pixels, as all lengths here.
const WIDE: f64 = 230.0;
const ROW: f64 = 38.0;
const ROWS_UP_TO: usize = 3;
const BADGE: f64 = 18.0;
/// The height of one line of the remark.
const LINE: f64 = 15.0;
/// The margin below a card's contents.
const FOOT: f64 = 4.0;

/// The contents of a card.
pub(super) struct Card {
    region: u8,
    name: String,
    badges: Vec<Badge>,
    rows: Vec<Row>,
    remark: String,
}

fn head_height(width: f64) -> f64 {
    if width >= WIDE { 38.0 } else { 44.0 }
}

fn remark_lines(width: f64) -> usize {
    if width >= WIDE { 1 } else { 2 }
}

/// The number of rows and the height of cards that should stay within `wanted`. Below `most` they leave out the remark.
pub(super) fn fit(width: f64, wanted: f64, most: f64) -> (usize, f64) {
    let (bare, remark) = (head_height(width) + FOOT, LINE * remark_lines(width) as f64 + 6.0);
    let rows = (((wanted - bare - remark) / ROW) as usize).clamp(1, ROWS_UP_TO);
    let height = bare + ROW * rows as f64;
    (rows, if height + remark + 24.0 <= most { height + remark } else { height })
}

pub(super) fn pill(area: Area) -> Shape {
    Shape::rect(area.corner(), area.width, area.height, area.height / 2.0)
}

/// Writes a label that starts at `at`, with a line through it.
pub(super) fn strike(sheet: &mut Sheet, label: &Label, at: Point) {
    sheet.write(label, at, Anchor::Start);
    let width = (label.height() / 16.0).max(1.5);
    sheet.push(Shape::line(at.by(-2.0, 1.0), at.by(label.width() + 1.0, 1.0)).outlined(Role::Ink, width));
}

impl Badge {
    fn label(&self) -> Label {
        let role = match self.kind {
            BadgeKind::Fault => Role::Paper,
            BadgeKind::Main => Role::OnEpoch,
            BadgeKind::Plain => Role::Ink,
        };
        let label = Label::new(&self.text, 12.0, role);
        if self.kind == BadgeKind::Plain { label } else { label.bold() }
    }

    pub(super) fn width(&self) -> f64 {
        self.label().width() + 12.0
    }

    /// Draws the badge with the middle of its left end at `at`.
    pub(super) fn draw(&self, sheet: &mut Sheet, at: Point) {
        let area = Area { left: at.x, top: at.y - BADGE / 2.0, width: self.width(), height: BADGE };
        sheet.push(match self.kind {
            BadgeKind::Fault => pill(area).filled(Role::Ink),
            BadgeKind::Main => pill(area).filled(DATA),
            BadgeKind::Plain => pill(area).outlined(Role::Line, 1.0),
        });
        sheet.write(&self.label(), area.middle(), Anchor::Middle);
    }
}

impl Card {
    pub(super) fn new(frame: &Frame<'_>, region: u8, keys: &[u32], finding: &Finding) -> Card {
        let rows = keys.iter().map(|key| Row::new(frame, region, *key, finding)).collect();
        Card { rows, remark: state::remark(frame, region, finding), ..Card::without_values(frame, region) }
    }

    pub(super) fn without_values(frame: &Frame<'_>, region: u8) -> Card {
        Card { region, name: frame.name(region), badges: state::badges(frame, region), rows: Vec::new(), remark: String::new() }
    }

    /// The card for screen readers: `Tokyo, cut off; seat 14A: free (stale); 3 writes wait to be sent`.
    pub(super) fn text(&self, frame: &Frame<'_>) -> String {
        let head = joined([&self.name].into_iter().chain(self.badges.iter().map(|badge| &badge.text)), ", ");
        let rows: Vec<String> = self.rows.iter().map(|row| row.text(frame)).collect();
        joined([&head].into_iter().chain(&rows).chain([&self.remark]), "; ")
    }

    /// Draws the card at the top of an area, no higher than its contents need.
    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area) {
        let (head, margin) = (head_height(area.width), if area.width >= WIDE { 12.0 } else { 5.0 });
        let bare = head + ROW * self.rows.len().max(1) as f64 + FOOT;
        let full = bare + LINE * remark_lines(area.width) as f64 + 6.0;
        let area = Area { height: if full <= area.height { full } else { bare }, ..area };
        let is_well = frame.works(self.region) && !frame.is_cut_off(self.region);
        let is_selected = frame.is_selected(self.region);
        let body = Shape::rect(area.corner(), area.width, area.height, 9.0);
        let body = body.filled(if frame.works(self.region) { Role::Paper } else { Role::Raised });
        sheet.push(body.outlined(if is_well && !is_selected { DATA } else { Role::Ink }, if is_selected { 3.0 } else { 1.8 }));
        sheet.describe(area, || Selectable::Node(frame.config.node(self.region)).id(), || self.text(frame));

        let (top, mut rest) = Area { left: area.left + margin, width: area.width - 2.0 * margin, ..area }.split_top(head);
        let hidden = self.draw_head(sheet, frame, top, area.width >= WIDE);
        if self.rows.is_empty() {
            let label = Label::new(frame.word("region.map.no-data"), 13.0, Role::Muted).within(rest.width);
            sheet.write(&label, rest.corner().by(0.0, ROW / 2.0 - 2.0), Anchor::Start);
            rest = rest.split_top(ROW).1;
        }
        for row in &self.rows {
            draw_row(sheet, frame, row, Area { height: ROW - 3.0, ..rest }, area.width >= WIDE);
            rest = rest.split_top(ROW).1;
        }
        if area.height > bare {
            let text = joined(hidden.iter().map(|badge| &badge.text).chain([&self.remark]), "; ");
            let label = Label::new("", 12.0, Role::Muted).wrapped(&text, 12.0, Role::Muted, rest.width, remark_lines(area.width));
            sheet.write(&label, rest.corner().by(0.0, 2.0 + label.height() / 2.0), Anchor::Start);
        }
    }

    /// Draws the name and the badges, or without badges the region's code. Returns the badges that have no room.
    fn draw_head(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area, is_wide: bool) -> &[Badge] {
        let name = Label::new(&self.name, if is_wide { 18.0 } else { 14.0 }, Role::Ink).bold().within(area.width);
        sheet.write(&name, area.corner().by(0.0, if is_wide { 20.0 } else { 12.0 }), Anchor::Start);
        let room = if is_wide { area.width - name.width() - 6.0 } else { area.width };
        let start =
            |width: f64| area.corner().by(if is_wide { area.width - width } else { 0.0 }, if is_wide { 20.0 } else { 31.0 });
        if self.badges.is_empty() {
            let code = Label::new(PLACES[usize::from(frame.place(self.region))].code, 12.0, Role::Muted).within(room);
            sheet.write(&code, start(code.width()), Anchor::Start);
        }
        let width = |count: usize| self.badges[..count].iter().map(|badge| badge.width() + 3.0).sum::<f64>() - 3.0;
        let count = (0..=self.badges.len()).rfind(|count| width(*count) <= room).unwrap_or(0);
        let mut at = start(width(count));
        for badge in &self.badges[..count] {
            badge.draw(sheet, at);
            at.x += badge.width() + 3.0;
        }
        &self.badges[count..]
    }
}

/// Draws the key, the values and the tag: in one line, or with the values in a second one.
fn draw_row(sheet: &mut Sheet, frame: &Frame<'_>, row: &Row, area: Area, is_wide: bool) {
    match row.style {
        Style::Winner => sheet.panel(area, Fill::Tinted(DATA)),
        Style::Lost => sheet.panel(area, Fill::Dashed(Role::Line)),
        _ => sheet.push(Shape::rect(area.corner(), area.width, area.height, 5.0).outlined(Role::Line, 1.0)),
    }
    let margin = if is_wide { 8.0 } else { 4.0 };
    let (left, right) = (area.left + margin, area.right() - margin);
    let (upper, lower) = if is_wide { (area.middle().y, area.middle().y) } else { (area.top + 9.0, area.top + 25.0) };
    let tag = Label::new(&row.tag, 12.0, Role::Ink).within((right - left) * if is_wide { 0.42 } else { 0.72 });
    let room = if is_wide { 70.0 } else { right - left - tag.width() - 3.0 };
    let whole = Label::new(frame.key_name(row.key), 12.0, Role::Muted);
    let key = if whole.width() <= room { whole } else { Label::new(keys::name(row.key), 12.0, Role::Muted).within(room) };
    sheet.write(&key, Point::new(left, upper), Anchor::Start);
    sheet.write(&tag, Point::new(right, upper), Anchor::End);
    let (left, right) = if is_wide { (left + key.width().max(18.0) + 12.0, right - tag.width() - 4.0) } else { (left, right) };
    draw_values(sheet, row, Point::new(left, lower), right - left, if is_wide { 18.0 } else { 14.0 });
}

fn draw_values(sheet: &mut Sheet, row: &Row, mut at: Point, mut room: f64, size: f64) {
    let text = row.values.join(" | ");
    let value = match row.style {
        Style::Plain => Label::new(text, size, Role::Ink),
        Style::Winner => Label::new(text, size, DATA).bold(),
        Style::OnlyHere => Label::new(text, size, Role::Ink).bold(),
        Style::Lost => return strike(sheet, &Label::new(text, size, Role::Muted).within(room), at),
    };
    let struck = Label::new(&row.struck, size, Role::Muted).within((room - value.width() - 8.0).max(room * 0.4));
    if struck.width() > 0.0 {
        strike(sheet, &struck, at);
        at.x += struck.width() + 8.0;
        room -= struck.width() + 8.0;
    }
    sheet.write(&value.within(room), at, Anchor::Start);
}
