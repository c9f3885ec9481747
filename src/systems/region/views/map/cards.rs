//! A region's card: its name and badges, its copy of one key, and a remark.

use super::state;
use super::values::Row;
use super::{DATA, Frame, joined};
use crate::contract::keys;
use crate::drawing::chip::Chip;
use crate::drawing::frame::ViewFrame;
use crate::drawing::geometry::{Area, Point};
use crate::drawing::label::{Label, fitting};
use crate::drawing::scene::{Anchor, Role, Text};
use crate::drawing::selectable::Selectable;
use crate::drawing::sheet::{Sheet, rounded};
use crate::systems::router::core::places::PLACES;

/// The least width of a card whose badges stand beside its name, and whose rows have one line. Pixels, as all lengths here.
const WIDE: f64 = 190.0;

/// The contents of a card.
pub(super) struct Contents {
    region: u8,
    name: String,
    badges: Vec<Chip>,
    row: Option<Row>,
    remark: String,
}

/// The heights of a card's parts.
#[derive(Clone, Copy)]
pub(super) struct Heights {
    head: f64,
    row: f64,
    remark: f64,
}

impl Heights {
    /// The heights for cards of this width on a map of this height.
    pub(super) fn new(width: f64, map: f64) -> Heights {
        let (head, row, remark) = match (width >= WIDE, map >= 250.0) {
            (true, true) => (34.0, 36.0, 18.0),
            (true, false) => (28.0, 32.0, 0.0),
            (false, is_high) => (42.0, 38.0, if is_high { 32.0 } else { 0.0 }),
        };
        Heights { head, row, remark }
    }

    pub(super) fn total(self) -> f64 {
        self.head + self.row + self.remark + 3.0
    }
}

impl Contents {
    pub(super) fn new(frame: &Frame<'_>, region: u8, key: Option<u32>) -> Contents {
        let row = key.map(|key| Row::new(frame, region, key));
        Contents { row, remark: state::remark(frame, region), ..Contents::without_values(frame, region) }
    }

    pub(super) fn without_values(frame: &Frame<'_>, region: u8) -> Contents {
        Contents {
            region,
            name: frame.region_name(region),
            badges: state::badges(frame, region),
            row: None,
            remark: String::new(),
        }
    }

    /// The card for screen readers: `Tokyo, cut off; seat 14A: free (stale); 3 writes wait to be sent`.
    pub(super) fn text(&self, frame: &Frame<'_>) -> String {
        let head = joined([&self.name].into_iter().chain(self.badges.iter().map(|badge| &badge.text)), ", ");
        let row = self.row.as_ref().map(|row| row.text(frame));
        joined([&head].into_iter().chain(&row).chain([&self.remark]), "; ")
    }

    pub(super) fn draw(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area, heights: Heights) {
        let (works, is_selected, is_wide) = (frame.works(self.region), frame.is_selected(self.region), area.width >= WIDE);
        let rim = if works && !frame.is_cut_off(self.region) && !is_selected { DATA } else { Role::Ink };
        let body = rounded(area, 8.0).filled(if works { Role::Paper } else { Role::Raised });
        sheet.push(body.outlined(rim, if is_selected { 3.0 } else { 1.5 }));
        sheet.describe(area, || Selectable::Node(frame.config.node(self.region)).id(), || self.text(frame));

        let margin = if is_wide { 8.0 } else { 4.0 };
        let (top, rest) = Area { left: area.left + margin, width: area.width - 2.0 * margin, ..area }.split_top(heights.head);
        let hidden = self.draw_head(sheet, frame, top, is_wide);
        if let Some(row) = &self.row {
            draw_row(sheet, frame, row, Area { height: heights.row - 3.0, ..rest }, is_wide);
        } else {
            let label = Label::new(frame.word("no-data"), 13.0, Role::Muted).within(rest.width);
            sheet.write(&label, rest.corner().by(0.0, heights.row / 2.0 - 2.0), Anchor::Start);
        }
        let text = joined(hidden.iter().map(|badge| &badge.text).chain([&self.remark]), "; ");
        let remarks = [&text, &self.remark].map(|text| Label::new(text, 12.0, Role::Muted).flowed(rest.width));
        let remark = fitting(remarks, rest.width, heights.remark).unwrap_or_default();
        sheet.write(&remark, Point::new(rest.left, area.bottom() - 3.0 - heights.remark / 2.0), Anchor::Start);
    }

    /// Draws the name and the badges, or without badges the region's code. Returns the badges that have no room.
    fn draw_head(&self, sheet: &mut Sheet, frame: &Frame<'_>, area: Area, is_wide: bool) -> &[Chip] {
        let name = Label::new(&self.name, if area.width >= 260.0 { 18.0 } else { 15.0 }, Role::Ink).bold().within(area.width);
        let has_code = self.badges.is_empty() && !frame.options.is_short();
        let y = if is_wide || (self.badges.is_empty() && !has_code) { area.middle().y + 1.0 } else { area.top + 12.0 };
        sheet.write(&name, Point::new(area.left, y), Anchor::Start);
        let room = if is_wide { area.width - name.width() - 6.0 } else { area.width };
        let start = |width: f64| if is_wide { Point::new(area.right() - width, y) } else { area.corner().by(0.0, 31.0) };
        if has_code {
            let code = Label::new(PLACES[usize::from(frame.place(self.region))].code, 12.0, Role::Muted).within(room);
            sheet.write(&code, start(code.width()), Anchor::Start);
        }
        let width = |count: usize| self.badges[..count].iter().map(|badge| badge.width() + 3.0).sum::<f64>() - 3.0;
        let count = (0..=self.badges.len()).rfind(|count| width(*count) <= room).unwrap_or(0);
        let mut at = start(width(count));
        for badge in &self.badges[..count] {
            at.x = badge.draw(sheet, at, Anchor::Start).right() + 3.0;
        }
        &self.badges[count..]
    }
}

/// Draws the key, the values and the tag: in one line, or with the values in a second one.
fn draw_row(sheet: &mut Sheet, frame: &Frame<'_>, row: &Row, area: Area, is_wide: bool) {
    sheet.push(rounded(area, 5.0).outlined(Role::Line, 1.0));
    let margin = if is_wide { 8.0 } else { 4.0 };
    let (left, right) = (area.left + margin, area.right() - margin);
    let (upper, lower) = if is_wide { (area.middle().y, area.middle().y) } else { (area.top + 9.0, area.top + 25.0) };
    let tag = Label::new(&row.tag, 12.0, Role::Ink).within((right - left) * if is_wide { 0.42 } else { 0.72 });
    let values = Text::width_of(&row.value, 16.0) + 16.0;
    let [whole, brief] = [frame.key_name(row.key), keys::name(row.key)].map(|name| Label::new(name, 12.0, Role::Muted));
    let room = right - left - tag.width() - 3.0;
    let key = if whole.width() + if is_wide { values } else { 0.0 } <= room { whole } else { brief.within(room) };
    sheet.write(&key, Point::new(left, upper), Anchor::Start);
    sheet.write(&tag, Point::new(right, upper), Anchor::End);
    let (left, right) = if is_wide { (left + key.width().max(18.0) + 12.0, right - tag.width() - 4.0) } else { (left, right) };
    let value = Label::new(&row.value, if is_wide { 18.0 } else { 14.0 }, Role::Ink).bold().within(right - left);
    sheet.write(&value, Point::new(left, lower), Anchor::Start);
}
